
"use strict";
(() => {
  const bar = document.getElementById("filter");
  const [input, count] = [bar.querySelector("input"), bar.querySelector("output")];
  const sections = Array.from(document.querySelectorAll("section"), (section) => ({
    section,
    // What is inside an image is found by the image's name too.
    title: (section.querySelector("h3")?.textContent ?? "").toLowerCase(),
    items: Array.from(section.querySelectorAll("tbody tr, li"), (item) => ({ item, text: item.textContent.toLowerCase() })),
  }));
  const all = sections.reduce((sum, { items }) => sum + items.length, 0);
  const apply = () => {
    const words = input.value.toLowerCase().split(/\s+/).filter((word) => word);
    let found = 0;
    for (const { section, title, items } of sections) {
      let shown = 0;
      for (const { item, text } of items) {
        const fits = words.every((word) => text.includes(word) || title.includes(word));
        item.hidden = !fits;
        shown += fits ? 1 : 0;
      }
      section.hidden = words.length > 0 && shown === 0;
      found += shown;
    }
    count.textContent = words.length > 0 ? `${found} / ${all}` : "";
  };
  bar.hidden = false;
  input.addEventListener("input", apply);
  // Browsers keep what was typed when a page is loaded again.
  apply();
})();
