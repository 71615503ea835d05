//! Converts one service of a Compose file.

use serde_json::Value;

use super::variables::env_file;
use super::{Converter, Neighbor, dns_name, is_secret, list, scalar};
use crate::application::fill::named;
use crate::application::{Port, PortEntry, Probe, ProbeEntry, Protocol, Service, Setting};

/// Stateful servers, identified by a word in the image name, and their ports.
const STORES: [(&str, u16); 15] = [
    ("postgres", 5432),
    ("postgresql", 5432),
    ("postgis", 5432),
    ("pgvector", 5432),
    ("mysql", 3306),
    ("mariadb", 3306),
    ("redis", 6379),
    ("valkey", 6379),
    ("mongo", 27017),
    ("mongodb", 27017),
    ("rabbitmq", 5672),
    ("elasticsearch", 9200),
    ("opensearch", 9200),
    ("clickhouse-server", 8123),
    ("memcached", 11211),
];

fn known_port(image: &str) -> Option<u16> {
    let name = image.split('@').next()?.rsplit('/').next()?.split(':').next()?;
    STORES.iter().find(|(known, _)| *known == name).map(|(_, port)| *port)
}

/// `512m` and `1gb` are binary units in Compose.
fn memory(text: &str) -> String {
    let lower = text.to_lowercase();
    let number = lower.trim_end_matches(char::is_alphabetic);
    let unit = lower[number.len()..].chars().next().filter(|unit| "kmg".contains(*unit));
    unit.map_or_else(|| number.to_owned(), |unit| format!("{}{}i", number.trim(), unit.to_ascii_uppercase()))
}

impl Converter<'_> {
    pub(super) fn service(&mut self, original: &str, fields: &Value) {
        let (path, mut service) = (format!("services.{original}"), Service::default());
        let name = dns_name(original);
        if name != original {
            self.open(&path, format!("renamed to {name}: change it where other services connect to it"));
        }
        // `environment` overrides them.
        self.env_files(&format!("{path}.env_file"), &fields["env_file"], &mut service);
        for (field, value) in fields.as_object().into_iter().flatten().filter(|(field, _)| !field.starts_with("x-")) {
            self.field(&format!("{path}.{field}"), original, field, value, &mut service);
        }
        if fields.get("image").is_none() {
            self.open(&path, "it has no image: build one, and write its name");
        }
        self.inner_ports(&path, original, &mut service);
        let is_store = known_port(&service.image).is_some() && service.data.is_some() && service.copies.is_empty();
        if is_store {
            self.mention(&path, "a store: add its backup and restore commands to backups");
        }
        if self.spec.parts().any(|(known, _)| *known == name) {
            return self.open(&path, format!("left out: another service has the name {name} too"));
        }
        if is_store { &mut self.spec.stores } else { &mut self.spec.services }.insert(name, service);
    }

    fn field(&mut self, key: &str, name: &str, field: &str, value: &Value, service: &mut Service) {
        match field {
            "image" => service.image = self.fixed(key, value).unwrap_or_default(),
            "entrypoint" => service.run = self.words(key, value),
            "command" => service.args = self.words(key, value),
            "environment" => self.environment(key, value, service),
            "ports" => list(value).iter().for_each(|port| self.published(key, name, port, service)),
            "expose" => {
                for text in list(value).iter().filter_map(|port| self.fixed(key, port)).collect::<Vec<_>>() {
                    match PortEntry::Short(text.clone()).port() {
                        Some(port) => add_port(service, Port { name: String::new(), ..port }),
                        None => self.open(key, format!("{text} is left out: write each port of a range")),
                    }
                }
            }
            "volumes" => self.volumes(key, name, value, service),
            "secrets" | "configs" => list(value).iter().for_each(|one| self.granted(key, field, one, service)),
            "healthcheck" => self.healthcheck(key, value, service),
            "user" => self.user(key, value, service),
            "deploy" => self.deploy(key, value, service),
            "mem_limit" | "cpus" | "mem_reservation" | "scale" => self.amount(key, field, value, service),
            "profiles" => {
                let profile = list(value)
                    .first()
                    .and_then(scalar)
                    .unwrap_or_default()
                    .replace(|one: char| !one.is_ascii_alphanumeric(), "_");
                service.when = self.setting(Setting {
                    name: format!("with_{profile}"),
                    default: false.into(),
                    ..Setting::default()
                });
            }
            "env_file" => {}
            "container_name" | "hostname" if value == name => {}
            "container_name" | "hostname" | "links" => {
                self.mention(key, format!("other services reach it only as {}", dns_name(name)))
            }
            "depends_on" => {
                self.mention(key, "stores start first; other pods are restarted until what they need is ready")
            }
            "restart" if value == "no" => {
                self.open(key, "pods are always restarted: use migrate or schedule for a task that ends")
            }
            "networks" if value.to_string().contains("\"aliases\"") => {
                self.open(key, "aliases are left out: use the name of the service")
            }
            "restart" | "networks" | "build" | "logging" | "labels" | "pull_policy" | "platform" => {
                self.mention(key, "not needed")
            }
            "extends" => self.open(key, "not converted; docker compose config prints a file without it"),
            _ => self.open(key, "not converted: if the pods need it, set it with patch"),
        }
    }

    /// Converts a command given as a list or as a string.
    fn words(&mut self, key: &str, value: &Value) -> Vec<String> {
        let words = match value.as_str() {
            Some(text) => shlex::split(text).unwrap_or_else(|| {
                self.open(key, "left out: its quotes do not match");
                Vec::new()
            }),
            None => list(value).iter().filter_map(scalar).collect(),
        };
        words.iter().map(|word| self.templated(key, word)).collect()
    }

    fn env_files(&mut self, key: &str, files: &Value, service: &mut Service) {
        for file in list(files) {
            let Some(path) = self.fixed(key, file.get("path").unwrap_or(file)) else { continue };
            match (self.beside)(path.trim_start_matches("./")) {
                // Every variable in `.env` becomes a site setting.
                Neighbor::File(text) if path.trim_start_matches("./") == ".env" => {
                    env_file(&text).into_iter().for_each(|(name, _)| self.variable(key, name, None, service));
                }
                Neighbor::File(text) => {
                    env_file(&text)
                        .into_iter()
                        .for_each(|(name, value)| self.variable(key, name, Some(value), service));
                }
                _ if file["required"] == false => {}
                _ => self.open(key, format!("there is no file {path}: create it, and convert again")),
            }
        }
    }

    fn environment(&mut self, key: &str, value: &Value, service: &mut Service) {
        let of_map = value.as_object().into_iter().flatten().map(|(name, value)| (name.clone(), scalar(value)));
        let of_list =
            value.as_array().into_iter().flatten().filter_map(scalar).map(|entry| match entry.split_once('=') {
                Some((name, value)) => (name.to_owned(), Some(value.to_owned())),
                None => (entry, None),
            });
        of_map.chain(of_list).for_each(|(name, value)| self.variable(key, name, value, service));
    }

    /// If there is no value, Compose passes through the variable of that name, if it is set.
    fn variable(&mut self, key: &str, name: String, value: Option<String>, service: &mut Service) {
        let Some(value) = value.or_else(|| self.env.contains_key(&name).then(|| format!("${{{name}}}"))) else {
            return self.mention(key, format!("{name} has no value and is left out"));
        };
        let value = self.templated(key, &value);
        if is_secret(&name) && named(&value).is_empty() && !value.is_empty() {
            self.open(key, format!("{name} is the same at all sites: make it a setting with secret: true"));
        }
        service.env.insert(name, value);
    }

    /// Converts `[IP:][PUBLISHED:]TARGET[/PROTOCOL]`, or the long syntax.
    fn published(&mut self, key: &str, name: &str, entry: &Value, service: &mut Service) {
        let text = match entry.as_object() {
            Some(_) => {
                let [ip, published, target, protocol] =
                    ["host_ip", "published", "target", "protocol"].map(|part| self.fixed(key, &entry[part]));
                let protocol = protocol.unwrap_or_else(|| "tcp".into());
                format!(
                    "{}:{}:{}/{protocol}",
                    ip.unwrap_or_default(),
                    published.unwrap_or_default(),
                    target.unwrap_or_default()
                )
            }
            None => {
                // The host port may be an unset variable.
                let target = scalar(entry).and_then(|text| Some(text.rsplit_once("}:")?.1.to_owned()));
                let target = target.filter(|target| PortEntry::Short(target.clone()).port().is_some());
                let resolved = scalar(entry).and_then(|text| super::resolve(&super::pieces(&text), &self.env).ok());
                let Some(text) = resolved.or(target).or_else(|| self.fixed(key, entry)) else { return };
                text
            }
        };
        let mut parts = text.rsplitn(3, ':');
        let Some(mut port) = parts.next().and_then(|target| PortEntry::Short(target.to_owned()).port()) else {
            return self.open(key, format!("{text} is left out: write each port of a range"));
        };
        let published = parts.next().and_then(|published| published.parse::<u16>().ok()).unwrap_or(port.port);
        if !parts.next().is_some_and(|ip| ip.starts_with("127.") || ip == "[::1]") {
            let wanted = if (30000..=32767).contains(&published) { published } else { 30000 + published % 1000 };
            let free = (wanted..=32767).find(|number| self.node_ports.insert(*number)).unwrap_or(wanted);
            let suffix = if port.protocol == Protocol::Udp { "_udp" } else { "" };
            let setting = format!("{}_port_{}{suffix}", dns_name(name).replace('-', "_"), port.port);
            let (default, min, max) = (free.into(), Some(30000), Some(32767));
            port.node_port = self.setting(Setting { name: setting, default, min, max, ..Setting::default() });
        }
        add_port(service, Port { name: String::new(), ..port });
    }

    /// Compose services can reach each other on any port, but Kubernetes needs every port declared.
    fn inner_ports(&mut self, path: &str, name: &str, service: &mut Service) {
        let others = self.document["services"].as_object().into_iter().flatten().filter(|(other, _)| *other != name);
        let text: String = others.map(|(_, other)| format!("{}{}", other["environment"], other["command"])).collect();
        let prefix = format!("{name}:");
        let named = text.match_indices(&prefix).filter(|(at, _)| text[..*at].ends_with(['"', '=', '@', '/', ' ', ',']));
        let named = named.filter_map(|(at, _)| {
            text[at + prefix.len()..].split(|one: char| !one.is_ascii_digit()).next()?.parse().ok()
        });
        for port in known_port(&service.image).into_iter().chain(named).filter(|port| *port != 0).collect::<Vec<u16>>()
        {
            add_port(service, Port { port, ..Port::default() });
        }
        if service.ports.is_empty() {
            self.mention(path, "it has no port: if other services connect to it, add that to ports");
        }
    }

    fn healthcheck(&mut self, key: &str, check: &Value, service: &mut Service) {
        let words: Vec<String> = list(&check["test"]).iter().filter_map(scalar).collect();
        let words = match (check["test"].is_string(), words.split_first()) {
            _ if check["disable"] == true => return,
            (true, _) => [vec!["sh".into(), "-c".into()], words].concat(),
            (_, Some((kind, rest))) if kind == "CMD-SHELL" => vec!["sh".into(), "-c".into(), rest.join(" ")],
            (_, Some((kind, rest))) if kind == "CMD" => rest.to_vec(),
            _ => return self.mention(key, "Kubernetes does not run the health check of an image: write ready"),
        };
        let run: Vec<String> = words.iter().map(|word| self.templated(key, word)).collect();
        let is_secret = |name: &str| self.spec.settings.iter().any(|setting| setting.name == name && setting.secret);
        if run.iter().flat_map(|word| named(word)).any(is_secret) {
            return self
                .open(key, "left out, as it has a secret: write ready with a command that reads it from a variable");
        }
        service.ready = ProbeEntry::Long(Probe { run, ..Probe::default() });
        if check.as_object().is_some_and(|fields| fields.len() > 1) {
            self.mention(key, "its intervals are replaced by those of kk");
        }
    }

    fn user(&mut self, key: &str, value: &Value, service: &mut Service) {
        let Some(text) = self.fixed(key, value) else { return };
        let (user, group) = text.split_once(':').unwrap_or((&text, &text));
        service.user = if user == "root" { Some(0) } else { user.parse().ok() };
        if service.user.is_none() || user != group {
            self.open(key, format!("user must be one number, which is also the group, not {text}"));
        }
    }

    fn deploy(&mut self, key: &str, value: &Value, service: &mut Service) {
        for (field, value) in value.as_object().into_iter().flatten() {
            let key = format!("{key}.{field}");
            match (field.as_str(), value.as_object()) {
                ("resources" | "limits" | "reservations", Some(_)) => self.deploy(&key, value, service),
                _ => self.amount(&key, key.rsplit_once(".deploy.").map_or("", |(_, field)| field), value, service),
            }
        }
    }

    fn amount(&mut self, key: &str, field: &str, value: &Value, service: &mut Service) {
        let (text, resources) = (self.fixed(key, value).unwrap_or_default(), &mut service.resources);
        match field {
            "scale" | "replicas" => service.copies = text,
            "cpus" | "resources.limits.cpus" => resources.limits.get_or_insert_default().cpu = text,
            "mem_limit" | "resources.limits.memory" => resources.limits.get_or_insert_default().memory = memory(&text),
            "resources.reservations.cpus" => resources.cpu = text,
            // On its own, `memory` would also set the limit.
            "mem_reservation" | "resources.reservations.memory" => {
                self.mention(key, "left out: write memory in resources")
            }
            _ => self.open(key, "not converted: if the pods need it, set it with patch"),
        }
    }
}

fn add_port(service: &mut Service, port: Port) {
    let same = |entry: &PortEntry| {
        entry.port().is_some_and(|known| (known.port, known.protocol) == (port.port, port.protocol))
    };
    match service.ports.iter().position(same) {
        Some(_) if port.node_port.is_empty() => {}
        Some(index) => service.ports[index] = PortEntry::Long(port),
        None => service.ports.push(PortEntry::Long(port)),
    }
}
