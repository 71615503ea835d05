//! The schema's description of one field, for `kk explain`.

use serde::Serialize;
use serde_json::Value;

use super::nearest;

/// Depth limit for recursive schemas, deeper than any real file.
const DEEPEST: usize = 12;

/// A field of a file kind.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct YamlField {
    /// As the reference writes it: `spec.hosts[].address`. Empty for the file itself.
    pub path: String,
    /// `string`, `list of object`, …
    #[serde(rename = "type")]
    pub kind: String,
    pub required: bool,
    /// Never shown, logged or journalled.
    pub secret: bool,
    /// `None` if the field has no default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default: Option<Value>,
    pub meaning: String,
    /// The allowed values, if they are restricted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<FieldChoice>,
    /// The subfields.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<YamlField>,
}

/// A value that a field may have.
#[derive(Clone, Debug, Serialize)]
pub struct FieldChoice {
    pub value: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub meaning: String,
}

/// A path that matches no field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unknown {
    /// The field that has no child with this name; empty for the file itself.
    pub parent: String,
    pub name: String,
    /// Paths that were probably meant.
    pub near: Vec<String>,
}

/// Returns the field at a path such as `spec.hosts.address`, with its subfields. Lists need no index, and maps may have a user-defined key.
/// Fails if there is no such field.
pub fn field(schema: &Value, path: &str) -> Result<YamlField, Unknown> {
    let root = describe(schema, &FieldSchema { path: String::new(), schema, required: true }, 0);
    let mut found = &root;
    for name in path.split('.').map(|name| name.split('[').next().unwrap_or_default()).filter(|name| !name.is_empty()) {
        found = match found.fields.iter().find(|field| field.name() == name) {
            Some(field) => field,
            // The key of an entry, such as the name of a registry in `spec.registry.auths`.
            None if found.kind.starts_with("map of ") && nearest(name, found.names()).is_none() => continue,
            None => {
                let near = near(&root, found, name).into_iter().map(|field| field.path.clone()).collect();
                return Err(Unknown { parent: found.path.clone(), name: name.to_owned(), near });
            }
        };
    }
    Ok(found.clone())
}

/// Returns the fields that were probably meant: a sibling with a similar name, fields elsewhere with the same name, or fields elsewhere
/// with a similar name.
fn near<'f>(root: &'f YamlField, parent: &'f YamlField, name: &str) -> Vec<&'f YamlField> {
    let called = |name: &str| root.all().filter(|field| field.name() == name).collect::<Vec<_>>();
    if let Some(near) = nearest(name, parent.names()) {
        return parent.fields.iter().filter(|field| field.name() == near).collect();
    }
    match called(name) {
        exact if !exact.is_empty() => exact,
        _ => nearest(name, root.all().map(YamlField::name)).map(called).unwrap_or_default(),
    }
}

impl YamlField {
    /// The last part of its path.
    pub fn name(&self) -> &str {
        let path = self.path.trim_end_matches("[]").trim_end_matches(".*");
        path.rsplit('.').next().unwrap_or_default()
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.fields.iter().map(Self::name)
    }

    /// This field and all below it.
    fn all(&self) -> Box<dyn Iterator<Item = &Self> + '_> {
        Box::new(std::iter::once(self).chain(self.fields.iter().flat_map(Self::all)))
    }
}

struct FieldSchema<'s> {
    path: String,
    schema: &'s Value,
    required: bool,
}

fn describe(root: &Value, place: &FieldSchema, depth: usize) -> YamlField {
    let shape = Shape::of(root, place.schema);
    let text = |schema: &Value| schema["description"].as_str().map(ToOwned::to_owned);
    let meaning = text(place.schema).or_else(|| text(resolve(root, place.schema))).unwrap_or_default();
    let below = format!("{}{}", place.path, shape.step);
    let required = shape.object["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let required: Vec<&str> = required.collect();
    let properties = shape.object["properties"].as_object().filter(|_| depth < DEEPEST);
    let fields = properties.into_iter().flatten().map(|(name, schema)| {
        let path = if below.is_empty() { name.clone() } else { format!("{below}.{name}") };
        describe(root, &FieldSchema { path, schema, required: required.contains(&name.as_str()) }, depth + 1)
    });
    YamlField {
        path: place.path.clone(),
        fields: fields.collect(),
        choices: choices(shape.object),
        kind: shape.kind,
        required: place.required,
        secret: place.schema["writeOnly"].as_bool().unwrap_or_default(),
        default: place.schema.get("default").filter(|value| says_something(value)).cloned(),
        meaning: prose(&meaning),
    }
}

/// Joins a doc comment into one line, without backticks.
fn prose(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").replace('`', "")
}

/// What a schema allows.
struct Shape<'s> {
    kind: String,
    /// The schema whose properties are the subfields. For a list or a map, that of its elements.
    object: &'s Value,
    /// The path suffix from the field to its subfields: `[]` for each list, `.*` for each map.
    step: String,
}

impl<'s> Shape<'s> {
    fn of(root: &'s Value, schema: &'s Value) -> Self {
        let schema = resolve(root, schema);
        let types = match &schema["type"] {
            Value::Array(types) => types.iter().filter_map(Value::as_str).find(|kind| *kind != "null"),
            one => one.as_str(),
        };
        let inner = |step: &str, words: &str, element: &'s Value| {
            let element = Self::of(root, element);
            Self { kind: format!("{words} of {}", element.kind), step: format!("{step}{}", element.step), ..element }
        };
        match types {
            Some("array") if schema["items"].is_object() => inner("[]", "list", &schema["items"]),
            Some("object") if schema["additionalProperties"].is_object() => {
                inner(".*", "map", &schema["additionalProperties"])
            }
            kind => {
                let any = if choices(schema).is_empty() { "any value" } else { "string" };
                Self { kind: kind.unwrap_or(any).to_owned(), object: schema, step: String::new() }
            }
        }
    }
}

/// Resolves a reference, or picks the non-null alternative. Among several, prefers the one with fields.
fn resolve<'s>(root: &'s Value, schema: &'s Value) -> &'s Value {
    let mut schema = schema;
    for _ in 0..DEEPEST {
        if let Some(name) = schema["$ref"].as_str().and_then(|path| path.strip_prefix("#/$defs/")) {
            schema = &root["$defs"][name];
        } else if let Some(choices) = schema["anyOf"].as_array() {
            let not_null = || choices.iter().filter(|choice| choice["type"] != "null");
            let with_fields = not_null().find(|choice| resolve(root, choice)["properties"].is_object());
            schema = with_fields.or_else(|| not_null().next()).unwrap_or(&Value::Null);
        } else {
            break;
        }
    }
    schema
}

/// Returns the strings that a schema allows. schemars writes `enum`, or `oneOf` if the values have descriptions.
fn choices(schema: &Value) -> Vec<FieldChoice> {
    let texts = |values: &Value, meaning: &Value| -> Vec<FieldChoice> {
        let values = values.as_array().into_iter().flatten().filter_map(Value::as_str).filter(|text| !text.is_empty());
        let meaning = prose(meaning.as_str().unwrap_or_default());
        values.map(|value| FieldChoice { value: value.to_owned(), meaning: meaning.clone() }).collect()
    };
    let mut found = texts(&schema["enum"], &Value::Null);
    for one in schema["oneOf"].as_array().into_iter().flatten() {
        let value = one.get("const").cloned().into_iter().collect::<Vec<_>>();
        found.extend(texts(&Value::Array(value), &one["description"]));
        found.extend(texts(&one["enum"], &one["description"]));
    }
    found
}

fn says_something(default: &Value) -> bool {
    match default {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
        // An object's defaults are shown on its fields.
        Value::Object(_) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::ClusterFile;

    fn cluster(path: &str) -> Result<YamlField, Unknown> {
        field(&schemars::schema_for!(ClusterFile).into(), path)
    }

    #[test]
    fn lists_and_maps_are_gone_through() {
        for path in ["spec.hosts.address", "spec.hosts[].address", "spec.hosts[0].address"] {
            let field = cluster(path).unwrap();
            assert_eq!((field.path.as_str(), field.kind.as_str()), ("spec.hosts[].address", "string"));
        }
        for path in
            ["spec.registry.auths.password", "spec.registry.auths.*.password", "spec.registry.auths.harbor-1.password"]
        {
            let field = cluster(path).unwrap();
            assert_eq!((field.path.as_str(), field.secret), ("spec.registry.auths.*.password", true));
        }
        let plugin = cluster("spec.network.plugin").unwrap();
        assert_eq!((plugin.kind.as_str(), plugin.default), ("string", Some("calico".into())));
        assert!(plugin.choices.iter().any(|choice| choice.value == "flannel"));
        let backends = cluster("spec.etcd.type").unwrap().choices;
        assert!(backends.iter().any(|choice| choice.value == "external" && !choice.meaning.is_empty()), "{backends:?}");
    }

    #[test]
    fn a_wrong_name_is_told_where_the_field_is() {
        let near = |path: &str| cluster(path).unwrap_err();
        assert_eq!(near("spec.network.calcio").near, ["spec.network.calico"]);
        assert_eq!(near("calico").near, ["spec.network.calico"]);
        assert_eq!(near("calcio").near, ["spec.network.calico"]);
        assert_eq!(near("spec.network.proxyMode").near, ["spec.kubernetes.proxyMode"]);
        let unknown = near("spec.zebra.address");
        assert_eq!((unknown.parent.as_str(), unknown.name.as_str(), unknown.near.len()), ("spec", "zebra", 0));
    }
}
