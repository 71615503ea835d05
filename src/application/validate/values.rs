//! Checks values after templates are filled in. An export uses defaults and examples; a site uses its own setting values.

use std::collections::BTreeSet;

use super::service::{is_schedule, located_ports};
use crate::application::fill::{KnownSettings, named};
use crate::application::monitoring::{is_template, query_error};
use crate::application::{ApplicationSpec, Resources, Service, duration};
use crate::cluster::names;
use crate::cluster::validate::Problems;
use crate::quantity::parse_amount;
use crate::yaml::{Problem, YamlPath};

/// No container starts with less memory than this, in bytes.
const LEAST_MEMORY: f64 = (4 << 20) as f64;

struct Checker<'a> {
    known: &'a KnownSettings,
    problems: Problems,
    /// The host names with paths, and node ports with protocols, that are already in use.
    taken: BTreeSet<String>,
}

/// Returns the values that Kubernetes or Prometheus would reject. Skips values that depend on an unknown setting.
pub fn invalid_values(spec: &ApplicationSpec, known: &KnownSettings) -> Vec<Problem> {
    let (all, mut checker) = (YamlPath::of("spec"), Checker::new(known));
    spec.wanted(known).for_each(|(name, service)| checker.service(&path_of(spec, name), service));
    if let Some(migrate) = &spec.migrate {
        checker.resources(&all.key("migrate").key("resources"), &migrate.resources);
    }
    for (name, external) in spec.external.iter().filter(|(_, one)| known.is_wanted(&one.when)) {
        let address = known.word(&external.address);
        if spec.wanted(known).any(|(other, _)| other == name) && named(&known.plainly(&external.when)).is_empty() {
            checker
                .problems
                .add(all.key("external").key(name), format!("a service or a store has the name {name:?} too"));
        } else if named(&address).is_empty() && external.target(known).is_none() {
            let hint =
                "write a host name, or IP addresses with commas between them; only an IP address can have another port";
            checker.refuse(
                all.key("external").key(name).key("address"),
                format!("invalid server address {address:?}"),
                hint,
            );
        }
    }
    checker.monitoring(spec);
    checker.problems.0
}

/// Checks the services that these settings disable. They may be alternatives, so each is checked separately.
pub(super) fn of_unwanted(spec: &ApplicationSpec, known: &KnownSettings) -> Vec<Problem> {
    let check = |(name, service): (&String, &Service)| {
        let mut checker = Checker::new(known);
        checker.service(&path_of(spec, name), service);
        checker.problems.0
    };
    spec.parts().filter(|(_, one)| !known.is_wanted(&one.when)).flat_map(check).collect()
}

pub(super) fn path_of(spec: &ApplicationSpec, name: &str) -> YamlPath {
    YamlPath::of(if spec.stores.contains_key(name) { "spec.stores" } else { "spec.services" }).key(name)
}

impl<'a> Checker<'a> {
    fn new(known: &'a KnownSettings) -> Self {
        Self { known, problems: Problems::default(), taken: BTreeSet::new() }
    }

    /// Returns `None` if the value is empty or unknown.
    fn value(&self, text: &str) -> Option<String> {
        let is_known = named(text).into_iter().all(|name| self.known.plain.contains_key(name));
        Some(self.known.word(text)).filter(|value| is_known && !value.is_empty())
    }

    fn refuse(&mut self, path: YamlPath, message: String, hint: &str) {
        self.problems.push(Problem::new(path, message).hint(hint));
    }

    fn service(&mut self, path: &YamlPath, service: &Service) {
        if let Some(copies) = self.value(&service.copies).filter(|copies| copies.parse::<u16>().is_err()) {
            self.problems.add(path.key("copies"), format!("invalid number of pods {copies:?}"));
        }
        if let Some(schedule) = self.value(&service.schedule).filter(|schedule| !is_schedule(schedule)) {
            self.problems.add(path.key("schedule"), format!("invalid schedule {schedule:?}"));
        }
        let size = service.data.as_ref().and_then(|data| self.value(&data.size));
        if let Some(size) = size.filter(|size| parse_amount(size).is_none_or(|bytes| bytes < 1024.0)) {
            self.refuse(
                path.key("data").key("size"),
                format!("invalid volume size {size:?}"),
                "write one such as 10Gi",
            );
        }
        for (place, source) in &service.host_paths {
            if let Some(source) = Some(self.known.word(source)).filter(|source| named(source).is_empty()) {
                self.problems.absolute(path.key("hostPaths").key(place), &source);
            }
        }
        for (key, value) in &service.node_selector {
            if let Some(value) = self.value(value).filter(|value| !names::is_label_value(value)) {
                self.problems
                    .add(path.key("nodeSelector").key(key), format!("{value:?} cannot be the value of a label"));
            }
        }
        self.resources(&path.key("resources"), &service.resources);
        self.ports(path, service);
    }

    fn ports(&mut self, path: &YamlPath, service: &Service) {
        for (path, port) in located_ports(path, service) {
            if let Some(number) = self.value(&port.node_port) {
                if !number.parse::<u16>().is_ok_and(|number| (30000..=32767).contains(&number)) {
                    self.problems.add(
                        path.key("nodePort"),
                        format!("invalid node port {number:?}: the range is 30000 to 32767"),
                    );
                } else if !self.taken.insert(format!("{number}/{}", port.protocol.name())) && service.port.is_none() {
                    self.problems.add(path.key("nodePort"), format!("the node port {number} is used twice"));
                }
            }
            let prefix = self.value(&port.path).unwrap_or_else(|| "/".to_owned());
            self.problems.absolute(path.key("path"), &prefix);
            let Some(address) = self.value(&port.address) else { continue };
            let host = address.strip_prefix("*.").unwrap_or(&address);
            if !names::is_dns_name(host) || host.parse::<std::net::Ipv4Addr>().is_ok() {
                let hint = "write a lower-case host name without a scheme or a port; for an IP address, use nodePort";
                self.refuse(path.key("address"), format!("invalid host name {address:?}"), hint);
            } else if !self.taken.insert(format!("{address}{prefix}"))
                && service.port.is_none()
                && named(&port.path).is_empty()
            {
                self.problems.add(path.key("address"), format!("{address}{prefix} leads to two ports"));
            }
        }
    }

    fn resources(&mut self, path: &YamlPath, resources: &Resources) {
        let limits = resources.limits.clone().unwrap_or_default();
        for (key, request, limit) in
            [("cpu", &resources.cpu, &limits.cpu), ("memory", &resources.memory, &limits.memory)]
        {
            let (request, limit) =
                (self.amount(path.key(key), key, request), self.amount(path.key("limits").key(key), key, limit));
            if request.zip(limit).is_some_and(|(request, limit)| request > limit) {
                self.problems.add(path.key(key), "the request is higher than the limit");
            }
        }
    }

    fn amount(&mut self, path: YamlPath, resource: &str, text: &str) -> Option<f64> {
        let text = self.value(text)?;
        let amount = parse_amount(&text);
        if resource == "cpu" {
            let amount = amount.filter(|_| !text.ends_with(|last: char| last.is_alphabetic() && last != 'm'));
            if amount.is_none() {
                self.refuse(path, format!("invalid CPU quantity {text:?}"), "write one such as 500m or 2");
            }
            return amount;
        }
        let amount = amount.filter(|bytes| *bytes >= LEAST_MEMORY || *bytes == 0.0);
        if amount.is_none() {
            // Docker reads 512m and 2g as binary units.
            let number = text.trim_end_matches(char::is_alphabetic).trim();
            let unit = if text.to_lowercase().contains('g') { "Gi" } else { "Mi" };
            let example = if number.parse::<f64>().is_ok() { format!("{number}{unit}") } else { "512Mi".to_owned() };
            let hint = format!("write {example}; in Kubernetes, m means a thousandth and a plain number means bytes");
            self.refuse(path, format!("invalid memory quantity {text:?}"), &hint);
        }
        amount
    }

    fn monitoring(&mut self, spec: &ApplicationSpec) {
        for (index, alert) in spec.alerts.iter().enumerate() {
            let path = YamlPath::of("spec.alerts").index(index);
            self.query(path.key("expr"), &alert.expr);
            if let Some(time) = self.value(&alert.pending).filter(|time| duration::parse(time).is_none()) {
                self.refuse(
                    path.key("for"),
                    format!("invalid duration {time:?}"),
                    "write 90s, 10m or 2h, a week at most",
                );
            }
            for (key, text) in alert.annotations() {
                if self.value(text).is_some_and(|text| !is_template(&text)) {
                    let hint = "between braces, write a setting, $labels.NAME or $value, with at most one function such as humanize";
                    self.refuse(path.key(&key.replace("_zh", "Zh")), "invalid template".to_owned(), hint);
                }
            }
        }
        for (index, dashboard) in spec.dashboards.iter().enumerate() {
            let path = YamlPath::of("spec.dashboards").index(index).key("panels");
            dashboard
                .panels
                .iter()
                .enumerate()
                .for_each(|(at, panel)| self.query(path.index(at).key("query"), &panel.query));
        }
    }

    fn query(&mut self, path: YamlPath, query: &str) {
        if let Some(reason) = self.value(query).and_then(|query| query_error(&query)) {
            self.problems.add(path, format!("invalid query: {reason}"));
        }
    }
}
