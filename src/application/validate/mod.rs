//! Validates an Application beyond its schema. Pure: problems refer to YAML paths, not to positions in the file.

mod service;
mod values;

use std::collections::BTreeMap;

use serde_json::Value;

use super::answers::{Answers, CERTIFICATE, default_of, unfit};
use super::fill::{self, NAME, REGISTRY, SECRETS};
use super::{ApplicationFile, ApplicationSpec, Back, Migrate, StoreBackup, duration, variants};
use crate::cluster::names;
use crate::cluster::validate::{Problems, architecture, header};
use crate::yaml::{Problem, YamlPath};
pub use values::invalid_values;

/// Maximum length of an application name, so that the names of its releases and Jobs fit.
const LONGEST: usize = 40;
/// All applications share one ConfigMap of alerts, and one of dashboards.
const MOST_QUERIES: usize = 200;

/// Returns all problems of an Application.
pub fn validate(file: &ApplicationFile) -> Vec<Problem> {
    let (spec, all) = (&file.spec, YamlPath::of("spec"));
    let mut problems = Problems::default();
    header(&file.api_version, &file.metadata.name, &mut problems);
    object_name(YamlPath::of("metadata.name"), &file.metadata.name, LONGEST, &mut problems);
    if spec.version.is_empty() || !names::is_label_value(&spec.version) {
        let message = format!("invalid version {:?}", spec.version);
        problems.push(Problem::new(all.key("version"), message).hint("write one such as 2026.12.0"));
    }
    for (index, arch) in spec.arches.iter().enumerate() {
        architecture(all.key("arches").index(index), arch, &mut problems);
    }
    let wanted = &spec.needs.kubernetes;
    if !wanted.is_empty() && semver::VersionReq::parse(wanted).is_err() {
        let path = all.key("needs").key("kubernetes");
        problems.push(Problem::new(path, format!("invalid version range {wanted:?}")).hint("write them as \">=1.33\""));
    }
    for (key, program, version) in [("helm", "Helm", &spec.helm), ("kubectl", "kubectl", &spec.kubectl)] {
        if !version.is_empty() && !names::is_label_value(version) {
            problems.add(all.key(key), format!("invalid {program} version {version:?}"));
        }
    }
    settings(spec, &mut problems);
    for (key, services) in [("stores", &spec.stores), ("services", &spec.services)] {
        for (name, one) in services {
            service::check(spec, &all.key(key).key(name), name, one, &mut problems);
        }
    }
    for (name, _) in spec.stores.iter().filter(|(_, store)| !["", "1"].contains(&store.copies.trim())) {
        let message = format!("{name} is a store, so each of its pods would have its own, different data");
        let hint = "remove copies; deliver a replicated database as a chart, and mark it with store";
        problems.push(Problem::new(all.key("stores").key(name).key("copies"), message).hint(hint));
    }
    for name in spec.services.keys().filter(|name| spec.stores.contains_key(*name)) {
        problems.add(all.key("services").key(name), format!("a store has the name {name:?} too"));
    }
    if let Some(migrate) = &spec.migrate {
        migration(spec, migrate, &mut problems);
    }
    charts(spec, &mut problems);
    backups(spec, &mut problems);
    if spec.services.is_empty() && spec.charts.is_empty() {
        problems.add(all.clone(), "the application has neither services nor charts");
    }
    check(spec, &mut problems);
    externals(spec, &mut problems);
    monitoring(spec, &mut problems);
    text(spec, &all.key("https"), &spec.https, true, &mut problems);
    time(all.key("within"), &spec.within, &mut problems);
    problems.0
}

/// Checks an object name that also becomes a DNS name.
fn object_name(path: YamlPath, name: &str, longest: usize, problems: &mut Problems) {
    if name.contains('.') || !names::is_dns_name(name) || name.len() > longest {
        let hint = format!("lower-case letters, digits and \"-\", at most {longest} of them");
        problems.push(Problem::new(path, format!("invalid name {name:?}")).hint(hint));
    }
}

fn time(path: YamlPath, text: &str, problems: &mut Problems) {
    if !text.is_empty() && duration::parse(text).is_none() {
        problems.push(
            Problem::new(path, format!("invalid duration {text:?}")).hint("write 90s, 10m or 2h, a week at most"),
        );
    }
}

fn settings(spec: &ApplicationSpec, problems: &mut Problems) {
    let mut seen: Vec<&str> = vec![NAME, SECRETS, REGISTRY];
    seen.extend(CERTIFICATE.into_iter().filter(|_| !spec.https.is_empty()));
    for (index, setting) in spec.settings.iter().enumerate() {
        let path = YamlPath::of("spec.settings").index(index);
        if !fill::is_name(&setting.name) {
            let hint = "letters, digits and \"_\", a letter first";
            problems.push(Problem::new(path.key("name"), format!("invalid name {:?}", setting.name)).hint(hint));
        } else if seen.contains(&setting.name.as_str()) {
            problems.add(path.key("name"), format!("another setting has the name {:?}", setting.name));
        }
        seen.push(&setting.name);
        if let Some(change) = &setting.change {
            let path = path.key("change");
            store(spec, path.key("store"), &change.store, problems);
            change.run.iter().for_each(|word| text(spec, &path.key("run"), word, true, problems));
            if change.run.is_empty() || !setting.secret || setting.file {
                problems.add(path, "change needs a command in run, and a setting that is secret and not a file");
            }
        }
        if setting.secret && setting.default != Value::Null {
            let hint = "leave the default out: kk generates a password for each site";
            let message = format!("{} is a secret, and its default would be the same at all sites", setting.name);
            problems.push(Problem::new(path.key("default"), message).hint(hint));
        } else if let Some(reason) = default_of(setting).and_then(|text| unfit(setting, &text)) {
            problems.add(path.key("default"), format!("the default of {} {reason}", setting.name));
        } else if let Some(reason) = unfit(setting, &setting.example).filter(|_| !setting.example.is_empty()) {
            problems.add(path.key("example"), format!("the value of {} {reason}", setting.name));
        }
    }
}

/// Checks that a template refers only to known settings, and to no secret ones if `plain` is set.
fn text(spec: &ApplicationSpec, path: &YamlPath, text: &str, plain: bool, problems: &mut Problems) {
    for name in fill::named(text) {
        let setting = spec.settings.iter().find(|setting| setting.name == name);
        match setting {
            None if name == NAME => {}
            None => {
                let known = spec.settings.iter().map(|setting| setting.name.as_str());
                let message = format!("{{{{ {name} }}}} is not a setting");
                problems.push(Problem::new(path.clone(), message).did_you_mean(name, known));
            }
            Some(setting) if setting.secret && plain => {
                let message = format!("{name} is a secret, and everybody in the cluster can read {path}");
                problems.push(Problem::new(path.clone(), message).hint("use it in env, run or files"));
            }
            Some(_) => {}
        }
    }
}

fn variables(spec: &ApplicationSpec, path: &YamlPath, env: &BTreeMap<String, String>, problems: &mut Problems) {
    for (name, value) in env {
        let path = path.key(name);
        if name.is_empty() || name.contains('=') || !name.bytes().all(|byte| byte.is_ascii_graphic()) {
            problems.add(path.clone(), format!("invalid environment variable name {name:?}"));
        }
        text(spec, &path, value, false, problems);
    }
}

fn migration(spec: &ApplicationSpec, migrate: &Migrate, problems: &mut Problems) {
    let path = YamlPath::of("spec.migrate");
    if migrate.image.is_empty() || (migrate.run.is_empty() && migrate.args.is_empty()) {
        problems.add(path.clone(), format!("{path} needs an image, and run or args"));
    }
    let words = migrate.run.iter().chain(&migrate.args).chain(&migrate.back_run);
    words.for_each(|value| text(spec, &path.key("run"), value, false, problems));
    service::resources(spec, &path.key("resources"), &migrate.resources, problems);
    variables(spec, &path.key("env"), &migrate.env, problems);
    time(path.key("within"), &migrate.within, problems);
    match migrate.back {
        None => {
            let hint = "write compatible, command, restore or never to define how the migration is rolled back";
            problems.push(Problem::new(path.key("back"), format!("{path} does not define a rollback")).hint(hint));
        }
        Some(Back::Command) if migrate.back_run.is_empty() => {
            problems.add(path.key("backRun"), "back: command needs the command in backRun");
        }
        Some(Back::Restore) if migrate.backup.is_none() => {
            let hint = "write backup with store, run and restore";
            problems.push(Problem::new(path.key("backup"), "back: restore needs a backup").hint(hint));
        }
        Some(_) => {}
    }
    if let Some(backup) = &migrate.backup {
        store_backup(spec, &path.key("backup"), backup, problems);
        if migrate.back == Some(Back::Restore) && backup.restore.is_empty() {
            problems.add(path.key("backup").key("restore"), "back: restore needs the command that restores the backup");
        }
    }
}

fn store(spec: &ApplicationSpec, path: YamlPath, name: &str, problems: &mut Problems) {
    let charts = spec.charts.iter().filter(|chart| chart.store.is_some()).map(|chart| chart.name.as_str());
    let known = spec.stores.keys().map(String::as_str).chain(charts);
    if !known.clone().any(|known| known == name) {
        problems.push(Problem::new(path, format!("there is no store {name:?}")).did_you_mean(name, known));
    } else if spec.stores.get(name).is_some_and(|store| store.data.is_none()) {
        problems.add(path, format!("the store {name} has no data"));
    }
}

fn store_backup(spec: &ApplicationSpec, path: &YamlPath, backup: &StoreBackup, problems: &mut Problems) {
    store(spec, path.key("store"), &backup.store, problems);
    if backup.run.is_empty() {
        problems.add(path.key("run"), format!("{path} has no command"));
    }
}

fn backups(spec: &ApplicationSpec, problems: &mut Problems) {
    for (index, backup) in spec.backups.iter().enumerate() {
        let path = YamlPath::of("spec.backups").index(index);
        store_backup(spec, &path, backup, problems);
        if backup.restore.is_empty() {
            problems.add(path.key("restore"), "a backup needs the command that restores it");
        }
        if spec.store_backups().filter(|other| other.store == backup.store).count() > 1 {
            problems.add(path.key("store"), format!("the store {} has more than one backup", backup.store));
        }
    }
}

fn check(spec: &ApplicationSpec, problems: &mut Problems) {
    let Some(check) = &spec.check else { return };
    let (path, name) = (YamlPath::of("spec.check"), &check.service);
    match (spec.services.get(name), spec.check_port()) {
        (None, Some(_)) if !spec.charts.is_empty() => object_name(path.key("service"), name, 63, problems),
        (None, _) => {
            let problem = problems.add(path.key("service"), format!("there is no service {name:?}"));
            problem.hint =
                (!spec.charts.is_empty()).then(|| "for a Service of a chart, add its port to check".to_owned());
        }
        (Some(service), Some(port)) if service.all_ports().iter().any(|one| one.port == port) => {}
        (Some(_), Some(port)) => drop(problems.add(path.key("port"), format!("{name} has no port {port}"))),
        (Some(_), None) => drop(problems.add(path.key("service"), format!("{name} has no port"))),
    }
    problems.absolute(path.key("path"), &check.path);
    service::as_it_is(&path.key("path"), &check.path, problems);
    time(path.key("within"), &check.within, problems);
}

fn externals(spec: &ApplicationSpec, problems: &mut Problems) {
    for (name, external) in &spec.external {
        let path = YamlPath::of("spec.external").key(name);
        object_name(path.clone(), name, LONGEST, problems);
        problems.port(path.key("port"), external.port);
        text(spec, &path.key("address"), &external.address, true, problems);
        text(spec, &path.key("when"), &external.when, true, problems);
        // With conditions, a site can choose between a store and its own server.
        if spec.parts().any(|(other, one)| other == name && (one.when.is_empty() || external.when.is_empty())) {
            problems.add(path, format!("a service or a store has the name {name:?} too"));
        }
    }
}

fn monitoring(spec: &ApplicationSpec, problems: &mut Problems) {
    let panels: usize = spec.dashboards.iter().map(|dashboard| dashboard.panels.len()).sum();
    if spec.alerts.len().max(panels) > MOST_QUERIES {
        problems
            .add(YamlPath::of("spec"), format!("an application has at most {MOST_QUERIES} alerts, and as many panels"));
    }
    for (index, alert) in spec.alerts.iter().enumerate() {
        let path = YamlPath::of("spec.alerts").index(index);
        if !fill::is_name(&alert.name) || alert.expr.trim().is_empty() || alert.summary.is_empty() {
            problems.add(path.clone(), "an alert needs expr, summary, and a name of letters, digits and \"_\"");
        }
        let texts = alert.annotations().map(|(_, text)| text).chain([&alert.expr, &alert.pending]);
        texts.for_each(|value| text(spec, &path, value, true, problems));
    }
    for (index, dashboard) in spec.dashboards.iter().enumerate() {
        let path = YamlPath::of("spec.dashboards").index(index);
        if dashboard.title.is_empty() || dashboard.panels.iter().any(|panel| panel.query.trim().is_empty()) {
            problems.add(path.clone(), "a dashboard needs a title, and a query in each panel");
        }
        dashboard.panels.iter().for_each(|panel| text(spec, &path, &panel.query, true, problems));
    }
}

/// Like [`validate`], but also reports mistakes that bundles of earlier releases may contain.
pub fn validate_new(file: &ApplicationFile) -> Vec<Problem> {
    let (spec, mut problems) = (&file.spec, Problems(validate(file)));
    let listed = spec.backups.iter().enumerate().map(|(index, one)| (YamlPath::of("spec.backups").index(index), one));
    let own = spec.migrate.iter().flat_map(|migrate| &migrate.backup);
    for (path, backup) in own.map(|one| (YamlPath::of("spec.migrate.backup"), one)).chain(listed) {
        for (key, command) in [("run", &backup.run), ("restore", &backup.restore)] {
            command.iter().for_each(|word| text(spec, &path.key(key), word, true, &mut problems));
        }
    }
    let services = spec.parts().map(|(name, one)| (values::path_of(spec, name), &one.run));
    for (path, run) in services.chain(spec.migrate.iter().map(|migrate| (YamlPath::of("spec.migrate"), &migrate.run))) {
        if run.first().is_some_and(|first| first.starts_with('-')) {
            let hint = "write args for the arguments of the image's entry point, or run to replace it";
            problems.push(Problem::new(path.key("run"), "run must begin with a command").hint(hint));
        }
    }
    let given = spec.settings.iter().filter_map(|setting| Some((setting.name.clone(), variants::given(setting)?)));
    let known = Answers { plain: given.collect(), ..Answers::default() }.known(&file.metadata.name);
    let mut invalid = invalid_values(spec, &known);
    invalid.extend(values::of_unwanted(spec, &known));
    invalid.retain(|problem| problems.0.iter().all(|earlier| earlier.path != problem.path));
    problems.0.extend(invalid);
    problems.0
}

fn charts(spec: &ApplicationSpec, problems: &mut Problems) {
    for (index, chart) in spec.charts.iter().enumerate() {
        let path = YamlPath::of("spec.charts").index(index);
        object_name(path.key("name"), &chart.name, LONGEST, problems);
        if chart.name == "stores" {
            problems.add(path.key("name"), "a release of the application has the name \"stores\" already");
        }
        text(spec, &path.key("when"), &chart.when, true, problems);
        if let Some(store) = &chart.store {
            let path = path.key("store");
            text(spec, &path.key("pod"), &store.pod, true, problems);
            if store.pod.is_empty() || store.pod.starts_with('-') {
                problems.add(path.key("pod"), "a chart that is a store needs the name of its pod");
            }
            if spec.stores.contains_key(&chart.name) {
                problems.add(path, format!("a store has the name {:?} too", chart.name));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{read_for_export as read, sample};
    use crate::yaml;

    /// Returns the problems of the sample after replacing `text` with `other`.
    fn told(text: &str, other: &str) -> String {
        assert!(sample::TEXT.contains(text), "{text}");
        let source = yaml::parse("shop.yaml", sample::TEXT.replacen(text, other, 1).as_bytes()).unwrap();
        let errors = read(&source).err().map(|errors| errors.0).unwrap_or_default();
        errors.into_iter().map(|one| one.message).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn what_a_site_would_reject_is_rejected_at_export() {
        let service = |fields: &str| format!("services: {{web: {{image: 'a:1', {fields}}}}}");
        let beside = |fields: &str| format!("{fields}, {}", service("port: 80"));
        let cases = [
            service("resources: {memory: 512m}"),
            service("resources: {memory: 2g, cpu: 1Gi}"),
            service("resources: {cpu: 2, limits: {cpu: 1500m, memory: 1.5Gi}}"),
            service("when: 'false', resources: {memory: 512}"),
            service("port: 1700/udp"),
            service("command: [-c, a]"),
            service("run: [-c, a]"),
            service("ports: ['80:8080', 90, 90/tcp, 90/udp]"),
            service("ports: [{port: 53, protocol: udp, address: a.example}], ready: {path: /}"),
            service("ports: [{port: 1, nodePort: 30080}, {port: 2, nodePort: 30080}, {port: 3, nodePort: 80}]"),
            service("ports: [{port: 1, address: 'https://a.example'}, {port: 2, address: 192.0.2.1}]"),
            service("ports: [{port: 1, address: a.example}, {port: 2, address: a.example, path: /}]"),
            service("hostPaths: {/a: data}, data: {path: /a, size: 1Gi}"),
            service("patch: {StatefulSet: {spec: {}}, Pod: {containers: []}}"),
            beside("external: {db: {address: 'db.example:6380', port: 6379}, lo: {address: 127.0.0.1, port: 1}}"),
            beside("alerts: [{name: A, expr: 'rate(x) > 1', for: 5x, summary: '{{ $label.pod }}'}]"),
            beside("check: {service: web, port: 81, path: /}"),
        ];
        let told = cases.map(|spec| {
            let errors = read(&yaml::parse("a", sample::text(&spec).as_bytes()).unwrap()).unwrap_err().0.into_iter();
            errors
                .map(|one| format!("{} [{}]", one.message, one.hint.unwrap_or_default()))
                .collect::<Vec<_>>()
                .join("\n")
        });
        insta::assert_snapshot!(told.join("\n\n"));
    }

    #[test]
    fn mistakes_are_told_before_anything_is_packed() {
        assert_eq!(told("version: 2026.12.0", "version: 2026.12.0"), "");
        assert_eq!(told("{{ domain }}", "{{ domian }}"), "{{ domian }} is not a setting");
        assert!(
            told("address: \"{{ domain }}\"", "address: \"{{ dbPassword }}\"")
                .contains("everybody in the cluster can read")
        );
        assert!(told("back: restore", "within: 1h").contains("does not define a rollback"));
        assert!(
            told("      port: 5432\n", "      port: 5432\n      copies: 3\n").starts_with("db is a store, so each")
        );
        assert!(told("store: db", "store: bd").contains("there is no store \"bd\""));
        assert_eq!(told("[psql, shop]", "[psql, \"{{ dbName }}\"]"), "{{ dbName }} is not a setting");
        assert!(told("[pg_dump, shop]", "[\"{{ dbPassword }}\"]").starts_with("dbPassword is a secret"));
        assert!(told("size: 8Gi", "size: much").contains("invalid volume size"));
        assert!(told("service: gateway", "service: nobody").contains("there is no service \"nobody\""));
        assert!(
            told("{name: dbPassword, secret: true}", "{name: dbPassword, secret: true, default: x}")
                .contains("same at all sites")
        );
        assert!(told("kubernetes: \">=1.33\"", "kubernetes: new").contains("invalid version range"));
        assert!(told("back: restore", "back: restroe").contains("supported: compatible, command, restore, never"));
        assert!(told("0 3 * * *", "03:00").contains("invalid schedule"));
        assert!(told("ready: /health", "ready: \"/{{ domain }}\"").contains("settings cannot be used there"));
        assert!(
            told("orders.conf: orders.conf", "orders.conf: ../orders.conf").contains("must be beside the Application")
        );
    }
}
