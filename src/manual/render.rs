//! Renders a section of the manual for a terminal or a browser. Links between files become references to topics.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::{Section, anchor, topics};

pub(super) fn parser(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Returns the name of the section that a link on the page `from` points to; `None` if it is not in the manual.
fn target(link: &str, from: &str) -> Option<String> {
    let (path, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
    let topic = if path.is_empty() { from } else { path.rsplit('/').next()?.strip_suffix(".md")? };
    (!path.contains("://") && topics().any(|known| known == topic)).then(|| format!("{topic}{anchor}"))
}

/// Renders for a terminal: the Markdown with a command in place of each link, and without images.
pub fn text(section: &Section) -> String {
    let (markdown, mut text, mut copied) = (section.markdown, String::new(), 0);
    for (event, range) in parser(markdown).into_offset_iter() {
        let replacement = match event {
            _ if range.start < copied => continue,
            Event::Start(Tag::Image { .. }) => String::new(),
            Event::Start(Tag::Link { dest_url, .. }) => {
                let Some((label, _)) = markdown[range.start + 1..range.end].rsplit_once("](") else { continue };
                match target(&dest_url, section.topic) {
                    Some(name) => format!("{label} (kk docs {name})"),
                    None if dest_url.contains("://") => format!("{label} ({dest_url})"),
                    None => label.to_owned(),
                }
            }
            _ => continue,
        };
        text.extend([&markdown[copied..range.start], &replacement]);
        copied = range.end;
    }
    // Generated tables escape `<`.
    (text + &markdown[copied..]).trim_end().replace("&lt;", "<")
}

/// Renders an HTML fragment with relative links, which assume that all topics are in one directory.
pub fn html(section: &Section) -> String {
    let (mut events, mut heading) = (Vec::new(), None);
    let (mut in_picture, mut in_dead_link) = (false, false);
    for mut event in parser(section.markdown) {
        match &mut event {
            Event::Start(Tag::Image { .. }) => in_picture = true,
            Event::End(TagEnd::Image) => {
                in_picture = false;
                continue;
            }
            Event::Start(Tag::Link { dest_url, .. }) => match target(dest_url, section.topic) {
                Some(name) => *dest_url = name.into(),
                None => {
                    in_dead_link = true;
                    continue;
                }
            },
            Event::End(TagEnd::Link) if std::mem::take(&mut in_dead_link) => continue,
            Event::Start(Tag::Heading { .. }) => heading = Some((events.len(), String::new())),
            Event::Text(text) | Event::Code(text) => heading.iter_mut().for_each(|(_, title)| title.push_str(text)),
            Event::End(TagEnd::Heading(_)) => {
                if let Some((index, title)) = heading.take()
                    && let Some(Event::Start(Tag::Heading { id, .. })) = events.get_mut(index)
                {
                    *id = Some(anchor(&title).into());
                }
            }
            // Placeholders such as <cluster> are text.
            Event::InlineHtml(text) => event = Event::Text(text.clone()),
            _ => {}
        }
        if !in_picture {
            events.push(event);
        }
    }
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_topics_or_become_text() {
        let markdown = "## A `b`\n\n[x](../guide/etcd.md#status), [y](#a-b), [z](../build.md), ![p](p.webp) in <dir>\n";
        let section = Section { topic: "nodes", anchor: String::new(), heading: String::new(), markdown, own: "" };
        assert_eq!(text(&section), "## A `b`\n\nx (kk docs etcd#status), y (kk docs nodes#a-b), z,  in <dir>");
        assert_eq!(
            html(&section),
            "<h2 id=\"a-b\">A <code>b</code></h2>\n<p><a href=\"etcd#status\">x</a>, <a href=\"nodes#a-b\">y</a>, z,  in &lt;dir&gt;</p>\n"
        );
    }
}
