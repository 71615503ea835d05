//! A vendor's changes to a generated object: a JSON merge patch, except that the items of lists are merged by name.

use serde_json::{Map, Value};

use crate::application::fill::KnownSettings;

/// Fields that identify an item of a list. A volume can be mounted twice, so the path comes first.
const KEYS: [&str; 3] = ["mountPath", "containerPort", "name"];

pub(super) fn apply(object: &mut Value, patch: &Value, known: &KnownSettings) {
    match patch {
        Value::Object(changes) => {
            if !object.is_object() {
                *object = Value::Object(Map::new());
            }
            let Value::Object(fields) = object else { return };
            for (key, change) in changes {
                match change {
                    Value::Null => drop(fields.shift_remove(key)),
                    change => apply(fields.entry(key).or_insert(Value::Null), change, known),
                }
            }
        }
        Value::Array(changes) => {
            let merges = !changes.is_empty() && changes.iter().all(|change| key(change).is_some());
            let mut items = object.as_array().filter(|_| merges).cloned().unwrap_or_default();
            for change in changes {
                let found = items.iter().position(|item| merges && key(item) == key(change));
                let index = found.unwrap_or_else(|| {
                    items.push(Value::Null);
                    items.len() - 1
                });
                apply(&mut items[index], change, known);
            }
            *object = Value::Array(items);
        }
        Value::String(text) => *object = Value::String(known.plainly(text)),
        other => *object = other.clone(),
    }
}

fn key(item: &Value) -> Option<&Value> {
    KEYS.iter().find_map(|key| item.get(key))
}

/// The images of the containers in a patch.
pub fn images(patch: &mut Value) -> Vec<&mut String> {
    let fields = patch.as_object_mut().into_iter().flatten();
    let found = fields.flat_map(|(key, value)| match (key.as_str(), value) {
        ("containers" | "initContainers", Value::Array(containers)) => {
            let images = containers.iter_mut().filter_map(|container| match container.get_mut("image") {
                Some(Value::String(image)) => Some(image),
                _ => None,
            });
            images.collect()
        }
        (_, value) => images(value),
    });
    found.collect()
}
