use serde_json::json;

use super::bill::BillPage;
use super::page;
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::language::Language;
use crate::plan::tests::inventory;
use crate::sbom;

const NOW: i64 = 1_795_000_000;

/// Text that a bundle could use to break the page. It must never appear unescaped.
const HOSTILE: &str = "</td></li><script>alert('x')</script>\"&\u{202e}";

fn bill(document: &serde_json::Value, inventory: &Inventory) -> BillPage {
    let bill = BillPage::of(document.to_string().as_bytes(), inventory, &Digest::of(b"bundle"), NOW).unwrap();
    // Make the page independent of the kk version.
    BillPage { kk: "0.1.0".into(), ..bill }
}

/// Builds a document with this text in every non-structural field.
fn document(text: &str) -> serde_json::Value {
    let licenses = json!([{"license": {"name": text}}, {"expression": "MIT OR Apache-2.0"}]);
    let hashes = json!([{"alg": "BLAKE3", "content": "no"}, {"alg": "SHA-256", "content": text}]);
    let property = |name: &str| json!({"name": name, "value": text});
    let thing = |reference: &str, kind: &str, properties: serde_json::Value| {
        json!({"bom-ref": reference, "type": kind, "name": text, "version": text, "description": text, "licenses": licenses,
            "hashes": hashes, "properties": properties})
    };
    json!({
        "metadata": {"properties": [{"name": "kk:packages", "value": "read"}]},
        "components": [
            thing("a", "application", json!([property("kk:arch")])),
            thing("b", "application", json!([{"name": "kk:kind", "value": "chart"}])),
            thing("c", "file", json!([])),
            thing("d", "container", json!([property("kk:reference")])),
            thing("e", "container", json!([{"name": "kk:reference", "value": "another name"}])),
            thing("f", "container", json!([property("kk:platform"), property("kk:packages:unread")])),
            thing("g", "operating-system", json!([])),
            thing("h", "library", json!([])),
            thing("i", "data", json!([property("kk:reference"), property("kk:artifactType")])),
        ],
        // Self-references and dangling references are harmless.
        "dependencies": [
            {"ref": "d", "dependsOn": ["f"]}, {"ref": "e", "dependsOn": ["f", "nowhere"]}, {"ref": "f", "dependsOn": ["f", "g", "h"]},
        ],
    })
}

#[test]
fn an_image_with_two_names_is_described_once() {
    let bill = bill(&document("x"), &inventory());
    assert_eq!((bill.components.len(), bill.charts.len(), bill.files.len(), bill.packages), (1, 1, 1, 1));
    assert_eq!(bill.contents.len(), 1);
    assert_eq!(bill.contents[0].images, ["x", "another name"]);
    let places: Vec<_> = bill.images.iter().map(|image| image.contents).collect();
    assert_eq!(places, [Some(1), Some(1), None]);
    assert_eq!(bill.licenses, [("x, MIT OR Apache-2.0".to_owned(), 3)]);
}

#[test]
fn nothing_that_a_bundle_says_becomes_markup() {
    let mut inventory = inventory();
    inventory.name = HOSTILE.into();
    inventory.arches = vec![HOSTILE.into()];
    let bill = bill(&document(HOSTILE), &inventory);
    for language in [Language::English, Language::Chinese] {
        let page = page(&bill, language).unwrap();
        check_markup(&page);
        assert_eq!(page.matches("<script").count(), 1);
        assert!(!page.contains('\u{202e}') && !page.contains("alert('x')"), "{page}");
        assert!(!page.contains("http://") && !page.contains("src=") && !page.contains("url("), "it loads nothing");
    }
    let page = page(&bill, Language::English).unwrap();
    let body = page.split_once("<body>").unwrap().1.split_once("<script>").unwrap().0;
    insta::assert_snapshot!(body);
}

/// The page shows the document that an export writes.
#[test]
fn the_document_of_a_bundle_fills_the_page() {
    let inventory = inventory();
    let document = serde_json::from_slice(&sbom::document(&inventory, None).unwrap()).unwrap();
    let bill = bill(&document, &inventory);
    assert_eq!(bill.components.len(), inventory.components.len());
    let kubeadm = bill.components.iter().find(|one| one.name == "kubeadm").unwrap();
    assert!(kubeadm.license == "Apache-2.0" && kubeadm.sha256.len() == 64, "{kubeadm:?}");
    assert!(!bill.read && bill.images.iter().all(|image| image.contents.is_none()));
    let page = page(&bill, Language::Chinese).unwrap();
    check_markup(&page);
    assert!(page.contains("没有读取镜像里的软件包"));
}

/// Asserts that every tag comes from the template and is closed in the right place.
pub fn check_markup(page: &str) {
    const KNOWN: &str = " html head meta title style body h1 h2 h3 p ul li a b i span label input output section table thead tbody \
                         tr th td div small script ";
    let mut open = Vec::new();
    let rest = page.strip_prefix("<!DOCTYPE html>\n").expect("it begins with its type");
    let (rest, script) = rest.split_once("<script>").expect("it has a script");
    let end = script.split_once("</script>").expect("the script ends").1;
    for piece in rest.split('<').chain(end.split('<')).filter(|piece| !piece.trim().is_empty()) {
        let (tag, text) = piece.split_once('>').expect("a tag ends");
        assert!(!text.contains('>') || open.last() == Some(&"style"), "{piece}");
        let name = tag.trim_matches('/').split(' ').next().unwrap();
        assert!(KNOWN.contains(&format!(" {name} ")), "{tag}");
        match (tag.starts_with('/'), tag.ends_with('/')) {
            (true, _) => assert_eq!(open.pop(), Some(name), "{piece}"),
            (false, true) => {}
            (false, false) => open.push(name),
        }
    }
    assert!(open.is_empty(), "{open:?}");
}
