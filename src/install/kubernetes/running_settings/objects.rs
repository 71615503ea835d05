//! Replaces objects of a running cluster using the resource version that was read. An object that has changed since is not overwritten, and
//! the next run starts from its new state.

use serde_json::{Value, json};

use super::document;
use super::live::{ConfigMapDocument, LiveCluster, LiveConfigMap};
use crate::digest::Digest;
use crate::host::part::{Content, Part};
use crate::install::InstallError;
use crate::install::kubernetes::KUBECTL;

impl ConfigMapDocument {
    /// Replaces the document with `wanted`; `None` if both are equivalent.
    pub fn write(self, live: &LiveCluster, wanted: &Value) -> Result<Option<Part>, InstallError> {
        let (Some(map), Some(now)) = (live.maps.get(self.map), live.read(self)) else { return Ok(None) };
        if document::same(&now, wanted) {
            return Ok(None);
        }
        let text = document::text(wanted)?;
        let part = self.replace(map, &text, &[&now, wanted]).showing(document::change(&now, wanted)?);
        Ok(Some(part))
    }

    /// The ConfigMap as it was read, with this text.
    pub fn object(self, map: &LiveConfigMap, text: &str) -> Value {
        let mut data = map.data.clone();
        data.insert(self.key.to_owned(), text.to_owned());
        json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {
                "name": self.map,
                "namespace": "kube-system",
                "resourceVersion": map.version,
                "labels": map.labels,
                "annotations": map.annotations,
            },
            "data": data,
        })
    }

    /// `settings` are the inputs from which the text was generated.
    fn replace(self, map: &LiveConfigMap, text: &str, settings: &[&Value]) -> Part {
        let Self { map: name, key } = self;
        let object = self.object(map, text);
        let (digest, path) = (Digest::of(text.as_bytes()).hex(), key.replace('.', "\\."));
        let check = format!(
            "[ \"$({KUBECTL} -n kube-system get configmap {name} -o 'jsonpath={{.data.{path}}}' | sha256sum | cut -d' ' -f1)\" = {digest} ]"
        );
        let input = match document::content(String::new(), settings) {
            Content::Secret(_) => Content::Secret(object.to_string().into()),
            Content::Plain(_) => Content::Plain(object.to_string()),
        };
        Part::command(format!("Change {key} in {name}"), check, format!("kk_input | {KUBECTL} replace -f - >/dev/null"))
            .reading(input)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::super::live::{KUBE_PROXY, KUBELET};
    use super::*;

    fn live(text: &str) -> LiveCluster {
        let data = BTreeMap::from([("kubelet".to_owned(), text.to_owned()), ("other".to_owned(), "x".to_owned())]);
        let map = LiveConfigMap { version: "17".into(), data, ..LiveConfigMap::default() };
        LiveCluster { maps: BTreeMap::from([("kubelet-config".to_owned(), map)]), ..LiveCluster::default() }
    }

    #[test]
    fn an_object_is_replaced_as_it_was_read() {
        let live = live("maxPods: 110\nsyncFrequency: 0s\n");
        assert!(KUBELET.write(&live, &json!({"syncFrequency": "0s", "maxPods": 110})).unwrap().is_none());
        let Some(Part::Command(part)) = KUBELET.write(&live, &json!({"maxPods": 120, "syncFrequency": "0s"})).unwrap()
        else {
            panic!("a command")
        };
        let change = part.change.unwrap();
        assert_eq!(change.now.unwrap(), "maxPods: 110\nsyncFrequency: 0s\n");
        assert_eq!(change.then, "maxPods: 120\nsyncFrequency: 0s\n");
        let Some(Content::Plain(object)) = part.input else { panic!("no secret") };
        let object: Value = serde_json::from_str(&object).unwrap();
        assert_eq!(object["metadata"]["resourceVersion"], "17");
        assert_eq!(object["data"], json!({"kubelet": "maxPods: 120\nsyncFrequency: 0s\n", "other": "x"}));
        assert!(KUBE_PROXY.write(&live, &json!({})).unwrap().is_none(), "a cluster without kube-proxy");
    }
}
