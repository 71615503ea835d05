//! What a plan does to an application and its data, in a few lines for the approver. Every line follows from the plan.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::application::answers::default_of;
use crate::application::fill::KnownSettings;
use crate::application::{Back, VersionRecord};
use crate::install::application::{Resized, of_chart};
use crate::install::certs::{Pair, read_pem};
use crate::language::Language;
use crate::ledger::{Action, Ledger, Plan, Version};
use crate::plan::application::keys;
use crate::{printable, quantity, say};

/// Lines in one language. A saved plan has English ones, because it is compared with another plan later.
struct Lines(Language, String);

impl Lines {
    fn add(&mut self, line: String) {
        self.1 += &(line + "\n");
    }
}

/// A certificate, and where it is from.
pub struct Certificate {
    pub pair: Pair,
    /// The file of kk's CA, which clients must trust; `None` for a certificate that the site supplied.
    pub ca: Option<PathBuf>,
}

/// What a deployment brings besides its plan.
#[derive(Default)]
pub struct Extras<'a> {
    /// The vendor's release notes.
    pub notes: Option<&'a str>,
    /// A certificate that the cluster does not have yet.
    pub certificate: Option<&'a Certificate>,
}

/// The summary of a deployment.
pub fn deployment(language: Language, name: &str, ledger: &Ledger, plan: &Plan, extras: &Extras<'_>) -> String {
    let mut lines = Lines(language, String::new());
    let Some(new) = &plan.version else { return lines.1 };
    let record = &new.record;
    let (version, previous) = (&record.application.version, ledger.current().map(|current| &current.version.record));
    match previous.map(|previous| &previous.application.version) {
        Some(from) if ledger.removed => {
            lines.add(say!(in lines.0, "{name} {version}, on the kept data of {from}", name, version, from))
        }
        Some(from) => lines.add(format!("{name} {from} → {version}")),
        None if ledger.data.exists && ledger.data.newest().is_none() => {
            lines.add(say!(in lines.0, "{name} {version}, on kept data of an UNKNOWN version", name, version));
        }
        None => lines.add(say!(in lines.0, "{name} {version}, new at this site", name, version)),
    }
    components(&mut lines, name, ledger.current().filter(|_| !ledger.removed).map(|current| &*current.version), new);
    extras.certificate.into_iter().for_each(|new| certificate(&mut lines, new));
    if let Some(previous) = previous {
        settings(&mut lines, name, previous, record);
    }
    if ledger.data.exists {
        data(&mut lines, plan, previous, record);
    }
    for line in extras.notes.unwrap_or_default().lines().take(40) {
        lines.1 += &format!("  | {line}\n");
    }
    lines.1
}

/// A component's fields by path, with setting values filled in. Secret settings appear by name only.
type Fields = BTreeMap<String, String>;

fn flatten(path: &str, value: &Value, known: &KnownSettings, fields: &mut Fields) {
    let mut below = |key: &str, value| flatten(format!("{path}.{key}").trim_start_matches('.'), value, known, fields);
    match value {
        Value::Object(all) => all.iter().for_each(|(key, value)| below(key, value)),
        Value::Array(all) if all.iter().any(Value::is_object) => {
            all.iter()
                .enumerate()
                .for_each(|(index, value)| below(value["name"].as_str().unwrap_or(&index.to_string()), value));
        }
        Value::String(text) => drop(fields.insert(path.to_owned(), known.plainly(text))),
        other => drop(fields.insert(path.to_owned(), known.plainly(&other.to_string()))),
    }
}

/// Name → the text shown if the component is new, and its fields.
fn parts(name: &str, version: &Version) -> BTreeMap<String, (String, Fields)> {
    let (spec, known) = (&version.record.application, version.record.known(name));
    let part = |name: String, shown: &str, value: Value| {
        let mut fields = Fields::new();
        flatten("", &value, &known, &mut fields);
        (name, (known.plainly(shown), fields))
    };
    let services = spec.wanted(&known).map(|(name, one)| part(name.clone(), &one.image, json!(one)));
    let charts = spec.charts.iter().filter(|chart| known.is_wanted(&chart.when));
    let charts = charts.map(|one| part(format!("chart/{}", one.name), &one.version, json!({ "version": one.version })));
    let external = spec.external.iter().filter(|(_, one)| known.is_wanted(&one.when));
    let external = external.map(|(name, one)| part(format!("external/{name}"), &one.address, json!(one)));
    let alerts = spec.alerts.iter().map(|one| part(format!("alert/{}", one.name), &one.expr, json!(one)));
    let dashboards = spec
        .dashboards
        .iter()
        .enumerate()
        .map(|(at, one)| part(format!("dashboard/{}", at + 1), &one.title, json!(one)));
    let https = spec.uses_https(&known).then(|| part("https".to_owned(), "true", json!({})));
    services.chain(charts).chain(external).chain(alerts).chain(dashboards).chain(https).collect()
}

fn components(lines: &mut Lines, name: &str, previous: Option<&Version>, version: &Version) {
    let (before, now) = (previous.map(|previous| parts(name, previous)).unwrap_or_default(), parts(name, version));
    let digest = |version: &Version, chart: &str| {
        let mut releases = version.stores.iter().chain(&version.services);
        releases.find(|release| release.name == of_chart(name, chart)).map(|release| release.digest.clone())
    };
    let mut same = 0;
    for part in before.keys().chain(now.keys()).collect::<BTreeSet<_>>() {
        let chart = part.strip_prefix("chart/").zip(previous);
        match (before.get(part), now.get(part)) {
            (None, Some((new, _))) => lines.add(say!(in lines.0, "  new      {part}: {new}", part, new)),
            (Some(_), None) if chart.is_some() || !(part.contains('/') || part == "https") => {
                lines.add(say!(in lines.0, "  removed  {part}; its volumes are kept", part));
            }
            (Some(_), None) => lines.add(say!(in lines.0, "  removed  {part}", part)),
            (Some((_, old)), Some((_, new))) if old != new => fields(lines, part, old, new),
            _ if chart.is_some_and(|(chart, previous)| digest(previous, chart) != digest(version, chart)) => {
                lines.add(say!(in lines.0, "  changed  {part}: its values or templates", part));
            }
            _ => same += 1,
        }
    }
    for (path, digest) in version.files.iter().filter(|(path, _)| **path != version.record.application.notes) {
        if previous.and_then(|previous| previous.files.get(path)).is_some_and(|old| old != digest) {
            lines.add(say!(in lines.0, "  changed  the file {path}", path));
        }
    }
    if same > 0 {
        lines.add(say!(in lines.0, "  same     images and fields of {same} others", same));
    }
}

fn fields(lines: &mut Lines, part: &str, old: &Fields, new: &Fields) {
    for field in old.keys().chain(new.keys()).collect::<BTreeSet<_>>().into_iter().filter(|field| *field != "when") {
        let shown = |fields: &Fields| fields.get(field).map_or_else(|| "-".to_owned(), |value| printable::value(value));
        if old.get(field) != new.get(field) {
            let (old, new) = (shown(old), shown(new));
            lines.add(say!(in lines.0, "  changed  {part} {field}: {old} → {new}", part, field, old, new));
        }
    }
}

fn certificate(lines: &mut Lines, certificate: &Certificate) {
    match &certificate.ca {
        // A saved plan is compared with this text, and a dry run issues another certificate.
        Some(ca) => {
            let ca = ca.display();
            lines.add(say!(in lines.0, "  https    a new certificate from kk's CA; clients must trust {ca}", ca));
        }
        None => {
            let read = read_pem(&certificate.pair.certificate).ok();
            let (issuer, end) = read.map(|read| (read.issuer, quantity::moment(read.not_after))).unwrap_or_default();
            lines.add(
                say!(in lines.0, "  https    the site's certificate from {issuer}, valid until {end}", issuer, end),
            );
        }
    }
}

fn settings(lines: &mut Lines, name: &str, previous: &VersionRecord, record: &VersionRecord) {
    for Resized { name, from, to, .. } in Resized::between(name, previous, record) {
        let (from, to) = (from.size, to.size);
        lines.add(say!(in lines.0, "  volume   {name}: {from} → {to}; it cannot shrink again", name, from, to));
    }
    for setting in &record.application.settings {
        let value = |record: &VersionRecord| record.answers.get(&setting.name).map(|value| printable::value(value));
        let former = previous.application.settings.iter().find(|one| one.name == setting.name);
        let name = &setting.name;
        match (value(previous), value(record), former.and_then(default_of).zip(default_of(setting))) {
            (Some(old), Some(new), _) if old != new => {
                lines.add(say!(in lines.0, "  setting  {name}: {old} → {new}", name, old = format!("{old:?}"), new = format!("{new:?}")))
            }
            (_, Some(here), Some((old, new))) if old != new => lines.add(say!(in lines.0, "  default  {name}: the vendor has changed it from {old} to {new}; here it is {here}", name, old = format!("{old:?}"), new = format!("{new:?}"), here = format!("{here:?}"))),
            _ => {}
        }
    }
    if previous.secret != record.secret {
        lines.add(say!(in lines.0, "  secrets  have changed; the pods that use them restart"));
    }
}

fn data(lines: &mut Lines, plan: &Plan, previous: Option<&VersionRecord>, record: &VersionRecord) {
    effects(lines, plan);
    let backup = keys(
        plan.backs_up()
            .collect::<Vec<_>>()
            .into_iter()
            .rev()
            .take(plan.version.as_ref().map_or(1, |one| one.dumps.len().max(1))),
    );
    match (plan.migration(), backup.is_empty()) {
        (Some(_), true) => lines.add(say!(in lines.0, "  migrate  WITHOUT A BACKUP")),
        (Some(_), false) => lines.add(say!(in lines.0, "  migrate  after a backup of {backup}", backup)),
        (None, false) => lines.add(say!(in lines.0, "  backup   of {backup}, before the stores change", backup)),
        (None, true) => {}
    }
    if plan.stops_services() {
        lines.add(say!(in lines.0, "  downtime the services are stopped until the new version starts"));
    }
    let spec = &record.application;
    let unproven = previous
        .is_some_and(|previous| previous.application.migrate.is_some() && previous.application.version != spec.version);
    match plan.migration() {
        Some(Back::Compatible) => lines.add(say!(in lines.0, "  rollback the previous version works with the new data")),
        Some(Back::Command) => lines.add(say!(in lines.0, "  rollback a command of the new version undoes the migration")),
        Some(Back::Restore) => lines.add(say!(in lines.0, "  rollback the backup is restored; later writes are then only in a safety copy")),
        Some(Back::Never) => {
            lines.add(say!(in lines.0, "  rollback IS NOT POSSIBLE once the migration has started"))
        }
        None if unproven && spec.migrate.is_none() && spec.upgrades_from.is_empty() && spec.data_version.is_none() => {
            lines.add(say!(in lines.0, "  warning  this version has no migration: if you skip a release that has one, deploy that first"))
        }
        None => {}
    }
}

/// Lists the actions that the approver must know about, whatever the goal.
fn effects(lines: &mut Lines, plan: &Plan) {
    for action in &plan.actions {
        match action {
            Action::ChangeSecret { setting, by: Some(_), .. } => {
                lines.add(
                    say!(in lines.0, "  password {setting} is changed in the store, by the vendor's command", setting),
                );
            }
            Action::DeleteBackup(backup) if backup.complete => {
                let (id, time) = (&backup.id, quantity::moment(backup.taken));
                lines.add(say!(in lines.0, "  delete   the old backup {id} of {time}", id, time));
            }
            Action::ReplaceVolumes { claims, .. } => {
                let claims = claims.join(", ");
                lines.add(say!(in lines.0, "  replace  the lost volumes {claims} by empty ones", claims));
            }
            _ => {}
        }
    }
    if plan.keeps_stores {
        lines.add(say!(in lines.0, "  stores   keep their newer image, which has already run on their volumes"));
    }
}

/// The summary of a rollback or a restore.
pub fn return_to(language: Language, name: &str, ledger: &Ledger, plan: &Plan) -> String {
    let mut lines = Lines(language, String::new());
    let from = ledger.versions().next().map_or("", |version| version.name());
    match plan.version.as_ref().map(|version| version.name()) {
        Some(to) if to != from => lines.add(format!("{name} {from} → {to}")),
        _ => lines.add(format!("{name} {from}")),
    }
    effects(&mut lines, plan);
    let copied = keys(plan.backs_up());
    if let Some(backup) = plan.restores() {
        let (parts, id, time) = (keys(backup.parts()), &backup.id, quantity::moment(backup.taken));
        lines.add(say!(in lines.0, "  restore  {parts} from the backup {id} of {time}; later writes are no longer in the application", parts, id, time));
    } else if plan.actions.iter().any(|action| matches!(action, Action::Revert { .. })) {
        lines.add(say!(in lines.0, "  data     a command of {from} undoes its migration", from));
    } else {
        lines.add(say!(in lines.0, "  data     stays as it is"));
    }
    if !copied.is_empty() {
        lines.add(
            say!(in lines.0, "  copy     of the current {copied} is taken first, and kept until you delete it", copied),
        );
    }
    if plan.migration().is_some() {
        lines.add(say!(in lines.0, "  migrate  the restored data to the deployed version"));
    }
    if plan.stops_services() {
        lines.add(say!(in lines.0, "  downtime the services are stopped meanwhile"));
    }
    lines.1
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::application::sample;
    use crate::install::application::version;
    use crate::ledger::plan::{DeployOptions, deploy};
    use crate::ledger::{Data, Deployment, Observed};

    #[test]
    fn the_summary_says_what_the_plan_does() {
        let mut record = sample::sample().record();
        record.application.version = "2026.11.0".into();
        let before = Arc::new(version("shop", record));
        let mut record = sample::sample().record();
        record.application.services.get_mut("gateway").unwrap().image = "registry.example/shop/gateway:363".into();
        record.application.services.get_mut("gateway").unwrap().copies = "3".into();
        record.application.services.remove("nightly");
        record.application.settings[1].default = true.into();
        record.answers.insert("domain".into(), "other.example".into());
        let data = Data { exists: true, readers: [before.schema.clone()].into(), ..Data::default() };
        let deployed = Deployment {
            version: before,
            since: Some(0),
            services: BTreeMap::new(),
            stores: None,
            backup: None,
            migration: None,
        };
        let (ledger, new) =
            (Ledger { deployments: vec![deployed], data, ..Ledger::default() }, Arc::new(version("shop", record)));
        let told = |skip_backup| {
            let plan =
                deploy(&ledger, &Observed::default(), &new, &DeployOptions { skip_backup, ..DeployOptions::default() });
            deployment(
                Language::English,
                "shop",
                &ledger,
                &plan.unwrap(),
                &Extras { notes: Some("Faster."), certificate: None },
            )
        };
        insta::assert_snapshot!(told(false));
        assert!(told(true).contains("WITHOUT A BACKUP") && told(true).contains("IS NOT POSSIBLE"), "{}", told(true));
    }
}
