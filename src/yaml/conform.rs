//! Validates a tree against the JSON schema of its kind, and converts it to the value that the schema describes.
//!
//! Supports only the parts of JSON schema that schemars derives from our structs: `type`, `properties`, `required`, `additionalProperties`,
//! `items`, `$ref` into `$defs`, `anyOf` (with null, or of a string and a mapping), `enum`, `oneOf` with `const`. `x-hint` is the hint for
//! an invalid number, and `x-hints` has those for unknown keys.

use serde_json::{Map, Value};

use super::node::{KeyValue, Mapping, NodeContent, Position, Scalar, YamlNode};
use super::path::nearest;
use super::signs::OddText;
use super::{Problem, Segment, YamlPath, scalar};

/// A problem and its position.
pub struct SchemaProblem {
    pub at: Position,
    pub problem: Problem,
}

/// The result of reading a tree with a schema.
pub struct Conformed {
    /// The value without its invalid parts. Missing required fields are empty.
    pub value: Value,
    pub found: Vec<SchemaProblem>,
    /// Warnings: valid input that may be unintended.
    pub doubts: Vec<SchemaProblem>,
    /// Some parts are misplaced, so the value lacks them.
    pub is_misplaced: bool,
}

/// Reads a tree with a schema, and reports all problems, not only the first.
pub fn conform(node: &YamlNode, schema: &Value) -> Conformed {
    let mut reader = SchemaReader {
        root: schema,
        found: Vec::new(),
        doubts: Vec::new(),
        above: Vec::new(),
        moved: Vec::new(),
        is_misplaced: false,
    };
    let schema = reader.resolve(schema);
    let value = reader.value(node, &schema, &YamlPath::default());
    let SchemaReader { found, doubts, is_misplaced, .. } = reader;
    Conformed { value: value.unwrap_or_else(|| empty(&schema)), found, doubts, is_misplaced }
}

/// Fields for logins and host settings, which are expected to be typed on a Latin keyboard.
const LOGINS: [&str; 3] = ["user", "username", "timezone"];

struct SchemaReader<'s> {
    root: &'s Value,
    found: Vec<SchemaProblem>,
    doubts: Vec<SchemaProblem>,
    /// The enclosing mappings, outermost first: their paths, allowed keys and actual keys.
    above: Vec<EnclosingMapping<'s>>,
    /// The correct paths of keys that wrong indentation has misplaced.
    moved: Vec<YamlPath>,
    is_misplaced: bool,
}

struct EnclosingMapping<'s> {
    path: YamlPath,
    properties: Option<&'s Map<String, Value>>,
    keys: Vec<String>,
}

/// One level of a schema, with references followed.
struct Schema<'s> {
    object: Option<&'s Map<String, Value>>,
    kind: Option<&'s str>,
}

impl<'s> Schema<'s> {
    fn get(&self, key: &str) -> Option<&'s Value> {
        self.object?.get(key)
    }

    fn properties(&self) -> Option<&'s Map<String, Value>> {
        self.get("properties")?.as_object()
    }
}

impl<'s> SchemaReader<'s> {
    fn resolve(&self, schema: &'s Value) -> Schema<'s> {
        let mut schema = schema;
        // Reference chains in derived schemas are never this long, so the limit stops only cycles.
        for _ in 0..16 {
            if let Some(name) =
                schema.get("$ref").and_then(Value::as_str).and_then(|path| path.strip_prefix("#/$defs/"))
            {
                schema = self.root.get("$defs").and_then(|definitions| definitions.get(name)).unwrap_or(&Value::Null);
            } else if let Some(choices) = schema.get("anyOf").and_then(Value::as_array) {
                let not_null = |choice: &&Value| choice.get("type").and_then(Value::as_str) != Some("null");
                schema = choices.iter().find(not_null).unwrap_or(&Value::Null);
            } else {
                break;
            }
        }
        let kind = match schema.get("type") {
            Some(Value::String(kind)) => Some(kind.as_str()),
            Some(Value::Array(kinds)) => kinds.iter().filter_map(Value::as_str).find(|kind| *kind != "null"),
            // An enum of strings with a description for each.
            _ => schema.get("oneOf").map(|_| "string"),
        };
        Schema { object: schema.as_object(), kind }
    }

    /// Picks the first alternative of a schema that fits the node. If none fits, picks the first, which the error then asks for.
    fn resolve_for(&self, schema: &'s Value, node: &YamlNode) -> Schema<'s> {
        let mut whole = schema;
        while let Some(name) = whole.get("$ref").and_then(Value::as_str).and_then(|path| path.strip_prefix("#/$defs/"))
        {
            whole = self.root.get("$defs").and_then(|definitions| definitions.get(name)).unwrap_or(&Value::Null);
        }
        let fits = |choice: &&Value| match (&node.content, self.resolve(choice).kind) {
            (NodeContent::Mapping(_), kind) => kind == Some("object"),
            (NodeContent::Sequence(_), kind) => kind == Some("array"),
            (NodeContent::Scalar(_), kind) => !matches!(kind, Some("object" | "array" | "null")),
        };
        let choices = whole.get("anyOf").and_then(Value::as_array).into_iter().flatten();
        let choice = choices.into_iter().find(fits);
        self.resolve(choice.unwrap_or(schema))
    }

    fn problem(&mut self, at: Position, problem: Problem) {
        self.found.push(SchemaProblem { at, problem });
    }

    /// Returns the value of a node; `None` if it is empty or invalid.
    fn value(&mut self, node: &YamlNode, schema: &Schema<'s>, path: &YamlPath) -> Option<Value> {
        let Some(kind) = schema.kind else { return self.open(node) };
        if node.is_null() {
            return None;
        }
        match (kind, &node.content) {
            ("string", NodeContent::Scalar(scalar)) => {
                self.look(node.at, scalar, schema, path);
                match choices(schema) {
                    Some(known) => self.choice(node.at, scalar, &known, path),
                    None => Some(Value::String(scalar.text.clone())),
                }
            }
            ("boolean", NodeContent::Scalar(scalar)) => self.boolean(node.at, scalar, path),
            ("integer", NodeContent::Scalar(scalar)) => self.integer(node.at, scalar, schema, path),
            ("array", NodeContent::Sequence(items)) => self.array(items, schema, path),
            ("object", NodeContent::Mapping(mapping)) => self.object(node.at, mapping, schema, path),
            ("array", NodeContent::Scalar(_)) => {
                let hint = "write each element on its own line after \"- \", or all in [ ]";
                self.problem(node.at, Problem::new(path.clone(), format!("{path} must be a list")).hint(hint));
                None
            }
            (kind, content) => {
                let wanted = describe(kind);
                let is = match content {
                    NodeContent::Scalar(_) => "a single value",
                    NodeContent::Sequence(_) => "a list",
                    NodeContent::Mapping(_) => "keys with values",
                };
                let problem = Problem::new(path.clone(), format!("{path} must be {wanted}, not {is}"));
                // `- - name: node1`
                let is_dash = |items: &[YamlNode]| {
                    items
                        .first()
                        .is_some_and(|first| (first.at.line, first.at.column) == (node.at.line, node.at.column + 2))
                };
                let two_dashes = matches!((content, kind), (NodeContent::Sequence(items), "object") if is_dash(items));
                self.is_misplaced |= two_dashes;
                self.problem(node.at, if two_dashes { problem.hint("remove one of the two dashes") } else { problem });
                None
            }
        }
    }

    /// Checks for characters that a login or a host would take literally, but that the author did not intend.
    fn look(&mut self, at: Position, scalar: &Scalar, schema: &Schema<'s>, path: &YamlPath) {
        let is_secret = schema.get("writeOnly").is_some();
        let name = match path.0.last() {
            Some(Segment::Key(name)) => name.as_str(),
            _ => "",
        };
        let (message, hint) = match scalar.odd {
            _ if (is_secret || LOGINS.contains(&name)) && scalar.has_escaped_control => (
                format!(
                    "{path} has a tab, a line break or another control character: in double quotes, a backslash begins an escape"
                ),
                "use single quotes for text with a backslash in it".into(),
            ),
            Some(OddText::Quotes(sign)) => (
                format!("{path} begins with {sign}, which is not a quote of YAML"),
                "write \" before and after it".into(),
            ),
            Some(OddText::Unseen(sign)) => {
                let code = u32::from(sign);
                let message = format!("{path} has a character that cannot be seen (U+{code:04X})");
                (message, format!("type it again; if it belongs there, write \"\\u{code:04x}\" in double quotes"))
            }
            // Other texts may be Chinese.
            Some(OddText::FullWidth(sign)) if is_secret || LOGINS.contains(&name) => {
                let code = u32::from(sign);
                let message = format!("{path} has a full-width sign (U+{code:04X}), as a Chinese keyboard types it");
                (message, format!("type it again; if it belongs there, write \"\\u{code:04x}\" in double quotes"))
            }
            _ if is_secret && scalar.is_cut => (
                format!("{path} ends before #: what follows is a comment"),
                "text with # in it needs quotes around it; a comment has a space after its #".into(),
            ),
            _ => return,
        };
        self.doubts.push(SchemaProblem { at, problem: Problem::new(path.clone(), message).hint(hint) });
    }

    /// Reads an enum value. An invalid one is replaced by the nearest, so that dependent fields are checked as intended.
    fn choice(&mut self, at: Position, scalar: &Scalar, known: &[&str], path: &YamlPath) -> Option<Value> {
        let given = scalar.text.as_str();
        if known.contains(&given) {
            return Some(given.into());
        }
        let named: Vec<&str> = known.iter().copied().filter(|known| !known.is_empty()).collect();
        let message = format!("{path} cannot be {given:?}; supported: {}", named.join(", "));
        self.problem(at, Problem::new(path.clone(), message).did_you_mean(given, named.iter().copied()));
        nearest(given, named).map(Value::from)
    }

    fn boolean(&mut self, at: Position, scalar: &Scalar, path: &YamlPath) -> Option<Value> {
        // Accept it in quotes too, because it cannot mean anything else.
        let meant = scalar::boolean(&scalar.text);
        if meant.is_none() {
            let message = format!("{path} must be true or false, not {}", quoted(scalar));
            self.problem(at, Problem::new(path.clone(), message));
        }
        meant.map(Value::Bool)
    }

    fn integer(&mut self, at: Position, scalar: &Scalar, schema: &Schema<'s>, path: &YamlPath) -> Option<Value> {
        let Some(number) = scalar::integer(&scalar.text) else {
            let message = format!("{path} must be an integer, not {}", quoted(scalar));
            let hint = schema.get("x-hint").and_then(Value::as_str).map(str::to_owned);
            self.problem(at, Problem { hint, ..Problem::new(path.clone(), message) });
            return None;
        };
        let format = schema.get("format").and_then(Value::as_str);
        let (low, high) = match format {
            Some("uint8") => (0, i128::from(u8::MAX)),
            Some("uint16") => (0, i128::from(u16::MAX)),
            Some("uint32") => (0, i128::from(u32::MAX)),
            Some("uint64") => (0, i128::from(u64::MAX)),
            _ => (i128::from(i64::MIN), i128::from(i64::MAX)),
        };
        if number < low || number > high {
            let message = format!("{path} must be between {low} and {high}, and is {number}");
            self.problem(at, Problem::new(path.clone(), message));
            return None;
        }
        match u64::try_from(number) {
            Ok(number) => Some(number.into()),
            Err(_) => i64::try_from(number).ok().map(Value::from),
        }
    }

    fn array(&mut self, items: &[YamlNode], schema: &Schema<'s>, path: &YamlPath) -> Option<Value> {
        let items_schema = schema.get("items").unwrap_or(&Value::Null);
        let mut values = Vec::new();
        if let Some(index) = torn(items)
            && let Some(item) = items.get(index)
        {
            let message = format!("{} has only a part of its keys: each dash begins a new element", path.index(index));
            self.problem(item.at, Problem::new(path.clone(), message).hint("replace this dash with a space"));
            self.is_misplaced = true;
            return None;
        }
        for (index, item) in items.iter().enumerate() {
            let path = path.index(index);
            let element = self.resolve_for(items_schema, item);
            if item.is_null() && element.kind.is_some() {
                self.problem(item.at, Problem::new(path.clone(), format!("{path} is empty")));
            }
            // An invalid element keeps its position, so that the paths of later elements stay correct.
            values.push(self.value(item, &element, &path).unwrap_or_else(|| empty(&element)));
        }
        Some(Value::Array(values))
    }

    fn object(&mut self, at: Position, mapping: &Mapping, schema: &Schema<'s>, path: &YamlPath) -> Option<Value> {
        let properties = schema.properties();
        let others = schema.get("additionalProperties").filter(|others| **others != Value::Bool(false));
        let mut object = Map::new();
        let keys = mapping.entries.iter().map(|entry| entry.key.clone()).collect();
        self.above.push(EnclosingMapping { path: path.clone(), properties, keys });
        for (index, entry) in mapping.entries.iter().enumerate() {
            let known = properties.and_then(|properties| properties.get(&entry.key));
            let Some(property) = known.or(others) else {
                self.unknown_key(mapping, index, entry, schema, path);
                continue;
            };
            if entry.is_comment && property.get("writeOnly").is_some() {
                let path = path.key(&entry.key);
                let problem = Problem::new(path.clone(), format!("{path} is empty: what follows # is a comment"))
                    .hint("text that begins with # needs quotes around it; a comment has a space after its #");
                self.problem(entry.key_at, problem);
            }
            let property_schema = self.resolve_for(property, &entry.value);
            // In a map with user-defined keys, a key whose value has the wrong shape may belong to an enclosing mapping.
            let is_misshapen = matches!(entry.value.content, NodeContent::Mapping(_))
                && property_schema.kind.is_some_and(|kind| kind != "object");
            if known.is_none() && is_misshapen && self.is_moved(mapping, index, entry, schema, path) {
                continue;
            }
            let value = self.value(&entry.value, &property_schema, &path.key(&entry.key));
            match value {
                Some(value) => {
                    object.insert(entry.key.clone(), value);
                }
                // In a map with user-defined keys, an empty value is a value. Elsewhere it means the default.
                None if known.is_none() => {
                    object.insert(entry.key.clone(), empty(&property_schema));
                }
                None => {}
            }
        }
        self.above.pop();
        let required = schema.get("required").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
        for key in required {
            if object.contains_key(key) {
                continue;
            }
            if let Some(property) = properties.and_then(|properties| properties.get(key)) {
                object.insert(key.to_owned(), empty(&self.resolve(property)));
            }
            if self.moved.contains(&path.key(key)) {
                continue;
            }
            match mapping.entry(key) {
                Some(entry) if entry.value.is_null() => {
                    let path = path.key(key);
                    self.problem(entry.key_at, Problem::new(path.clone(), format!("{path} is empty")));
                }
                Some(_) => {}
                None => {
                    let message = match path.0.is_empty() {
                        true => format!("the key \"{key}\" is missing"),
                        false => format!("the key \"{key}\" is missing in {path}"),
                    };
                    self.problem(at, Problem::new(path.key(key), message));
                }
            }
        }
        Some(Value::Object(object))
    }

    fn unknown_key(&mut self, mapping: &Mapping, index: usize, entry: &KeyValue, schema: &Schema<'s>, path: &YamlPath) {
        let properties = schema.properties();
        let before = index.checked_sub(1).and_then(|before| mapping.entries.get(before));
        let is_secret = |key: &str| {
            let property = properties.and_then(|properties| properties.get(key));
            property.and_then(|property| property.get("writeOnly")).is_some()
        };
        // `{password: se,cret}`: what follows the comma is part of a secret, and must not be shown.
        if let Some(before) = before.filter(|before| mapping.flow && entry.value.is_null() && is_secret(&before.key)) {
            let problem = Problem::new(path.key(&before.key), format!("the value of {} ends at a comma", before.key))
                .hint("text with a comma in it needs quotes around it");
            return self.problem(entry.key_at, problem);
        }
        let hint = schema.get("x-hints").and_then(|hints| hints[&entry.key].as_str());
        if hint.is_none() && self.is_moved(mapping, index, entry, schema, path) {
            return;
        }
        let taken: Vec<&str> = mapping.entries.iter().map(|entry| entry.key.as_str()).collect();
        let free = properties.into_iter().flat_map(Map::keys).map(String::as_str).filter(|key| !taken.contains(key));
        let near = nearest(&entry.key, free);
        let place = if path.0.is_empty() { String::new() } else { format!(" in {path}") };
        // A key without a value may be the rest of an unquoted value, which may be a secret.
        let stray = entry.value.is_null() && near.is_none();
        let message = match entry.key.split_once(char::is_whitespace) {
            _ if stray => format!("unknown key{place}, without a value"),
            Some((word, _)) => format!("unknown key that begins with {word:?}{place}"),
            None => format!("unknown key {:?}{place}", entry.key),
        };
        let problem = Problem::new(path.key(&entry.key), message);
        let problem = match (hint, near) {
            (Some(hint), _) => problem.hint(hint),
            (None, Some(near)) => problem.hint(format!("did you mean \"{near}\"?")),
            (None, None) if stray => problem,
            (None, None) => match self.elsewhere(self.root, &entry.key, &YamlPath::default(), 0) {
                Some(place) => problem.hint(format!("\"{}\" is a key of {place}", entry.key)),
                None => problem,
            },
        };
        self.problem(entry.key_at, problem);
    }

    /// Detects a key with wrong indentation. Reports one error for each misplaced part of the file.
    fn is_moved(
        &mut self,
        mapping: &Mapping,
        index: usize,
        entry: &KeyValue,
        schema: &Schema<'s>,
        path: &YamlPath,
    ) -> bool {
        let key = entry.key.as_str();
        let knows = |properties: Option<&Map<String, Value>>| properties.is_some_and(|all| all.contains_key(key));
        let outer = self.above.iter().rev().skip(1);
        let lacking =
            |around: &&EnclosingMapping<'s>| knows(around.properties) && around.keys.iter().all(|other| other != key);
        if let Some(home) = outer.into_iter().find(lacking).map(|around| around.path.key(key)) {
            let beside = path.0.get(home.0.len() - 1).map(|beside| YamlPath(vec![beside.clone()]).to_string());
            let message =
                format!("\"{key}\" is indented too far: it belongs beside \"{}\"", beside.unwrap_or_default());
            self.problem(
                entry.key_at,
                Problem::new(home.clone(), message).hint("move it and all below it to the left"),
            );
            self.moved.push(home);
            self.is_misplaced = true;
            return true;
        }
        // The nearest key above that is empty, or contains keys that belong with this one.
        let before = mapping.entries.iter().take(index).rev();
        let home = before.map(|before| (before, self.inside(schema, &before.key))).find(|(before, inside)| {
            let lacks = match &before.value.content {
                NodeContent::Mapping(inner) => inner.entry(key).is_none(),
                _ => before.value.is_null(),
            };
            // An empty map with user-defined keys accepts a key that has the fields of its values.
            let values =
                schema.properties().and_then(|all| self.resolve(all.get(&before.key)?).get("additionalProperties"));
            let fields = values.and_then(|values| self.resolve(values).properties()).filter(|_| before.value.is_null());
            let fits =
                |inner: &Mapping| fields.is_some_and(|all| inner.entries.iter().any(|one| all.contains_key(&one.key)));
            lacks && (knows(*inside) || matches!(&entry.value.content, NodeContent::Mapping(inner) if fits(inner)))
        });
        let Some((parent, _)) = home else { return false };
        let (name, home) = (parent.key.clone(), path.key(&parent.key));
        if !self.moved.contains(&home) {
            let message = format!("\"{key}\" is indented too little: it belongs below \"{name}\"");
            self.problem(
                entry.key_at,
                Problem::new(home.clone(), message).hint("move it and all below it to the right"),
            );
            self.moved.push(home);
            self.is_misplaced = true;
        }
        true
    }

    /// Returns the properties allowed below a key of a mapping.
    fn inside(&self, schema: &Schema<'s>, key: &str) -> Option<&'s Map<String, Value>> {
        self.resolve(schema.properties()?.get(key)?).properties()
    }

    /// Finds another place in the schema where the key is valid.
    fn elsewhere(&self, schema: &'s Value, key: &str, path: &YamlPath, depth: usize) -> Option<YamlPath> {
        let properties = self.resolve(schema).properties().filter(|_| depth < 5)?;
        // `name`, `type` and similar keys are valid in many places.
        if properties.contains_key(key) && depth > 0 && key.len() > 5 {
            return Some(path.clone());
        }
        properties.iter().find_map(|(name, property)| self.elsewhere(property, key, &path.key(name), depth + 1))
    }

    /// Converts a value whose type the schema leaves open.
    fn open(&mut self, node: &YamlNode) -> Option<Value> {
        Some(match &node.content {
            NodeContent::Scalar(scalar) if scalar.is_null() => Value::Null,
            NodeContent::Scalar(scalar) if scalar.plain => scalar::open(&scalar.text),
            NodeContent::Scalar(scalar) => Value::String(scalar.text.clone()),
            NodeContent::Sequence(items) => items.iter().filter_map(|item| self.open(item)).collect(),
            NodeContent::Mapping(mapping) => {
                let entries = mapping.entries.iter();
                Value::Object(entries.filter_map(|entry| Some((entry.key.clone(), self.open(&entry.value)?))).collect())
            }
        })
    }
}

/// Returns the strings that a schema allows, if it lists them. schemars writes `enum`, or `oneOf` if the values have descriptions.
fn choices<'s>(schema: &Schema<'s>) -> Option<Vec<&'s str>> {
    let described = |one: &'s Value| one.get("const").map_or_else(|| one.get("enum"), Some);
    let values: Vec<&Value> = match (schema.get("enum"), schema.get("oneOf")) {
        (Some(Value::Array(values)), _) => values.iter().collect(),
        (None, Some(Value::Array(choices))) => choices.iter().filter_map(described).collect(),
        _ => return None,
    };
    let texts =
        values.into_iter().flat_map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice));
    Some(texts.filter_map(Value::as_str).collect())
}

/// Detects a list of mappings with a stray dash before each key. Returns the first element that shares no key with those before it.
fn torn(items: &[YamlNode]) -> Option<usize> {
    let keys = |node: &YamlNode| match &node.content {
        NodeContent::Mapping(mapping) => mapping.entries.iter().map(|entry| entry.key.clone()).collect::<Vec<_>>(),
        _ => Vec::new(),
    };
    let first = items.first().map(keys).filter(|keys| keys.len() == 1)?;
    let second = items.get(1).map(keys).filter(|keys| !keys.is_empty())?;
    // In a real list of differing elements, such as `{name: a}` and `{path: b}`, later elements repeat those keys.
    let alone = items.iter().skip(1).all(|item| !keys(item).iter().any(|key| first.contains(key)));
    (alone && !second.iter().any(|key| first.contains(key))).then_some(1)
}

/// Returns a placeholder for an invalid value, so that the rest of the file can still be checked.
fn empty(schema: &Schema) -> Value {
    match schema.kind {
        Some("string") => Value::String(String::new()),
        Some("boolean") => Value::Bool(false),
        Some("integer" | "number") => 0.into(),
        Some("array") => Value::Array(Vec::new()),
        Some("object") => {
            let required = schema.get("required").and_then(Value::as_array).into_iter().flatten();
            let required = required.filter_map(Value::as_str);
            Value::Object(required.map(|key| (key.to_owned(), Value::String(String::new()))).collect())
        }
        _ => Value::Null,
    }
}

fn describe(kind: &str) -> &'static str {
    match kind {
        "string" => "text",
        "boolean" => "true or false",
        "integer" | "number" => "a whole number",
        "array" => "a list",
        _ => "keys with values",
    }
}

/// Quotes a scalar for a message. Use only if the schema expects a number or a boolean, which is never a secret.
fn quoted(scalar: &Scalar) -> String {
    match scalar.text.chars().count() > 40 {
        true => "a long text".into(),
        false => format!("the text {:?}", scalar.text),
    }
}

#[cfg(test)]
mod tests;
