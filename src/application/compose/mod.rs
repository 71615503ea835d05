//! Converts a Compose file into an Application, and lists what it could not convert. Pure.

mod mounts;
mod service;
mod variables;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use super::{ApplicationSpec, Setting};
use variables::{Piece, env_file, pieces, resolve};

/// Maximum number of services; more than any real Compose file has.
const MOST_SERVICES: usize = 500;

/// The content of a path next to the Compose file.
pub enum Neighbor {
    File(String),
    /// The relative paths of the files in the directory.
    Directory(Vec<String>),
    Nothing,
}

/// An error that prevents the whole conversion.
#[derive(Debug, thiserror::Error)]
pub enum ComposeError {
    #[error("invalid YAML: {0}")]
    Yaml(String),
    #[error("it has no services, or more than {MOST_SERVICES}")]
    Services,
}

/// A Compose key that was dropped or changed in the conversion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leftover {
    /// `services.web.cap_add`
    pub key: String,
    pub reason: String,
    /// Whether the vendor must act on it. Otherwise it is informational.
    pub open: bool,
}

pub struct Converted {
    /// The project's name, if the file has one.
    pub name: Option<String>,
    pub spec: ApplicationSpec,
    pub leftovers: Vec<Leftover>,
}

/// Whether a document is a Compose file.
pub fn is_compose(document: &Value) -> bool {
    document.get("kind").is_none()
        && document["services"].as_object().is_some_and(|all| all.values().any(Value::is_object))
}

/// Returns the image of each service that has one, or the name of the unset variable that the image needs.
pub fn images(document: &Value) -> Vec<(&str, Result<String, String>)> {
    let services = document["services"].as_object().into_iter().flatten();
    let image = |service: &Value| Some(resolve(&pieces(service["image"].as_str()?), &BTreeMap::new()));
    services.filter_map(|(name, service)| Some((name.as_str(), image(service)?))).collect()
}

/// Converts a name to a valid Kubernetes Service name.
pub fn dns_name(name: &str) -> String {
    let name = name.to_lowercase().replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
    let name = name.trim_start_matches(|first: char| !first.is_ascii_alphabetic()).chars().take(40).collect::<String>();
    Some(name.trim_end_matches('-')).filter(|name| !name.is_empty()).unwrap_or("app").to_owned()
}

pub fn convert(text: &str, beside: &dyn Fn(&str) -> Neighbor) -> Result<Converted, ComposeError> {
    let invalid = |error: &dyn std::error::Error| ComposeError::Yaml(crate::printable::value(&error.to_string()));
    let mut document: serde_yaml::Value = serde_yaml::from_str(text).map_err(|error| invalid(&error))?;
    document.apply_merge().map_err(|error| invalid(&error))?;
    let document = serde_json::to_value(document).map_err(|error| invalid(&error))?;
    let services = document["services"].as_object().filter(|all| (1..=MOST_SERVICES).contains(&all.len()));
    let services = services.ok_or(ComposeError::Services)?;
    let mut converter = Converter {
        document: &document,
        beside,
        env: BTreeMap::new(),
        spec: ApplicationSpec::default(),
        leftovers: Vec::new(),
        node_ports: BTreeSet::new(),
    };
    if let Neighbor::File(text) = beside(".env") {
        for (name, value) in env_file(&text) {
            let value = resolve(&pieces(&value), &converter.env).unwrap_or(value);
            converter.env.insert(name, value);
        }
    }
    for key in document.as_object().into_iter().flat_map(Map::keys).filter(|key| !key.starts_with("x-")) {
        match key.as_str() {
            "services" | "name" | "version" | "volumes" | "secrets" | "configs" => {}
            "networks" => converter.mention(key, "all services of an application share one network"),
            _ => converter.open(key, "not converted; docker compose config prints a file without it"),
        }
    }
    services.iter().for_each(|(name, service)| converter.service(name, service));
    let name = document["name"].as_str().and_then(|name| resolve(&pieces(name), &converter.env).ok());
    let Converter { spec, leftovers, .. } = converter;
    Ok(Converted { name, spec: ApplicationSpec { version: "1.0.0".into(), release: Some(1), ..spec }, leftovers })
}

struct Converter<'a> {
    document: &'a Value,
    beside: &'a dyn Fn(&str) -> Neighbor,
    /// The values of `.env`.
    env: BTreeMap<String, String>,
    spec: ApplicationSpec,
    leftovers: Vec<Leftover>,
    node_ports: BTreeSet<u16>,
}

/// A scalar as text.
fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

/// The items of a list, or one value as a list.
fn list(value: &Value) -> &[Value] {
    match value {
        Value::Array(items) => items,
        Value::Null => &[],
        one => std::slice::from_ref(one),
    }
}

/// Whether a variable name suggests a password or a key.
fn is_secret(name: &str) -> bool {
    let name = name.to_uppercase();
    let last = name.rsplit('_').next().unwrap_or_default();
    ["PASSWORD", "PASSWD", "SECRET", "TOKEN", "SALT"].iter().any(|word| last.ends_with(word))
        || ["PASS", "KEY"].contains(&last)
}

impl Converter<'_> {
    fn leave(&mut self, key: &str, reason: String, open: bool) {
        let leftover = Leftover { key: key.to_owned(), reason, open };
        if !self.leftovers.contains(&leftover) {
            self.leftovers.push(leftover);
        }
    }

    fn open(&mut self, key: &str, reason: impl Into<String>) {
        self.leave(key, reason.into(), true);
    }

    fn mention(&mut self, key: &str, reason: impl Into<String>) {
        self.leave(key, reason.into(), false);
    }

    /// Adds a setting unless it exists, and returns its placeholder.
    fn setting(&mut self, setting: Setting) -> String {
        let place = format!("{{{{ {} }}}}", setting.name);
        if self.spec.settings.iter().all(|known| known.name != setting.name) {
            self.spec.settings.push(setting);
        }
        place
    }

    /// Resolves a value that cannot vary by site, such as an image.
    fn fixed(&mut self, key: &str, value: &Value) -> Option<String> {
        let resolved = resolve(&pieces(&scalar(value)?), &self.env);
        resolved
            .map_err(|variable| {
                self.open(key, format!("{variable} has no value: write one in .env, and convert again"))
            })
            .ok()
    }

    /// Converts each variable in `text` to a setting placeholder.
    fn templated(&mut self, key: &str, text: &str) -> String {
        let (mut result, mut literal) = (String::new(), String::new());
        // Kubernetes reads `$$` as `$`, and `$(NAME)` as a variable.
        let escaped = |literal: String| literal.replace("$$", "$$$$").replace("$(", "$$(");
        for piece in pieces(text) {
            match &piece {
                Piece::Text(text) => literal += text,
                Piece::Unsupported(text) => self.open(key, format!("{text} is left out: settings have no conditions")),
                Piece::Variable { name, .. } => {
                    let default = resolve(std::slice::from_ref(&piece), &self.env).ok();
                    // An empty default means that the secret is optional, so it must not be generated.
                    let secret = is_secret(name) && default.as_ref().is_none_or(|default| !default.is_empty());
                    if secret {
                        self.mention(name, "a secret setting: kk generates a password unless the site gives one");
                    }
                    let default = default.filter(|_| !secret).map_or(Value::Null, Value::from);
                    result += &escaped(std::mem::take(&mut literal));
                    result += &self.setting(Setting { name: name.clone(), secret, default, ..Setting::default() });
                }
            }
        }
        result + &escaped(literal)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::{ApplicationFile, read_for_export};
    use crate::cluster::Metadata;
    use crate::yaml;

    const COMPOSE: &str = r#"
x-common: &common {restart: always, env_file: [common.env]}
services:
  web_app:
    <<: *common
    image: registry.example.com/wiki:${TAG:-3}
    entrypoint: /init
    command: serve --title "My wiki" --price '$$$$5'
    ports: ["8080:80", "127.0.0.1:9090:9090", {target: 53, published: 5353, protocol: udp}, "7000-7001:7000-7001"]
    environment:
      - DB=postgres://wiki:${DB_PASSWORD}@db/wiki
      - CACHE=cache:11222
      - MODE
    volumes: [uploads:/uploads, ./cache:/var/cache/wiki, ./conf:/etc/wiki:ro, /srv/media:/media:ro, /var/run/docker.sock:/var/run/docker.sock]
    secrets: [license]
    healthcheck: {test: curl -f localhost, interval: 5s}
    deploy: {resources: {limits: {cpus: "0.5", memory: 512m}}, placement: {}}
    user: "1000:1000"
    cap_add: [NET_ADMIN]
    depends_on: [db]
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: "${DB_PASSWORD:?}", ADMIN_PASSWORD: admin}
    volumes: [{type: volume, source: data, target: /var/lib/postgresql/data}]
  cache: {image: "cache:${CACHE_TAG}", container_name: wiki-cache}
  worker: {build: ., volumes: [uploads:/uploads], profiles: [jobs]}
volumes: {uploads: {}, data: {}}
secrets: {license: {file: ./license.txt}}
networks: {default: {}}
"#;

    fn beside(path: &str) -> Neighbor {
        match path {
            ".env" => Neighbor::File("MODE=fast\nDB_PASSWORD=changeme\n".into()),
            "common.env" => Neighbor::File("TZ=UTC\n".into()),
            "conf" => Neighbor::Directory(vec!["wiki.ini".into()]),
            _ => Neighbor::Nothing,
        }
    }

    #[test]
    fn every_key_is_converted_or_listed() {
        let Converted { spec, leftovers, .. } = convert(COMPOSE, &beside).unwrap();
        let text = yaml::to_string(&spec).unwrap();
        assert!(!text.contains("changeme"));
        let lines =
            leftovers.iter().map(|one| format!("{} {}: {}\n", if one.open { "!" } else { "-" }, one.key, one.reason));
        insta::assert_snapshot!(format!("{text}\n{}", lines.collect::<String>()));
    }

    #[test]
    fn the_result_is_valid_once_it_has_its_images() {
        let mut spec = convert(COMPOSE, &beside).unwrap().spec;
        spec.services
            .values_mut()
            .filter(|service| service.image.is_empty())
            .for_each(|service| service.image = "a:1".into());
        let metadata = Metadata { name: "wiki".into(), ..Metadata::default() };
        let file = ApplicationFile {
            api_version: "kubekey.kubesphere.io/v1alpha2".into(),
            kind: "Application".into(),
            metadata,
            spec,
        };
        read_for_export(&yaml::parse("a", yaml::to_string(&file).unwrap().as_bytes()).unwrap()).unwrap();
        for text in ["", "services: []", "services: {a: [", "a: &a [*a]"] {
            assert!(convert(text, &beside).is_err(), "{text}");
        }
    }
}
