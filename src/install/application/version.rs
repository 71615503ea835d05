//! Reduces an Application and a site's settings to the input of the ledger's state machine. No I/O.

use serde_json::json;

use super::{of_chart, stores};
use crate::application::fill::KnownSettings;
use crate::application::{Migrate, StoreBackup, VersionRecord};
use crate::digest::Digest;
use crate::ledger::{Dump, Version};

/// Returns the version for a record, without its bundle and releases. `name` is the application's name at the site.
pub fn version(name: &str, record: VersionRecord) -> Version {
    let (spec, known) = (&record.application, record.known(name));
    let short = |value: serde_json::Value| Digest::of(value.to_string().as_bytes()).hex()[..16].to_owned();
    // The image is left out: its name differs between the registries of two sites.
    let command = |migrate: &Migrate| [migrate.run.as_slice(), &migrate.args].concat();
    let migration = spec.migrate.as_ref().map(|migrate| json!([migrate.image.rsplit('/').next(), command(migrate)]));
    let own = spec.stores.iter().filter(|(_, store)| known.is_wanted(&store.when));
    let charts = spec.charts.iter().filter(|chart| chart.store.is_some() && known.is_wanted(&chart.when));
    let engines = own.map(|(name, store)| (name.clone(), store.image.clone()));
    let is_password = |setting: &str| spec.settings.iter().any(|one| one.name == setting && !one.file);
    let credentials = record.store_secrets.iter().filter(|(setting, _)| is_password(setting));
    Version {
        schema: format!("{}#{}", spec.version, short(json!([migration, spec.data_version]))),
        fingerprint: short(json!([spec, record.answers, record.secret, record.secret_files])),
        engines: engines.chain(charts.map(|chart| (chart.name.clone(), chart.version.clone()))).collect(),
        credentials: credentials.map(|(setting, secret)| (setting.clone(), secret.clone())).collect(),
        dumps: spec.store_backups().filter_map(|backup| dump(name, &record, &known, backup)).collect(),
        record,
        ..Version::default()
    }
}

/// Returns the pod in which a store's commands run, as a [`Dump`] without commands; `None` if the site does not have the store.
pub fn store_pod(name: &str, record: &VersionRecord, known: &KnownSettings, store: &str) -> Option<Dump> {
    let spec = &record.application;
    let (release, pod, container, size) = match spec.stores.get(store) {
        Some(own) if known.is_wanted(&own.when) => {
            let size = own.data.as_ref().map(|data| known.plainly(&data.size)).unwrap_or_default();
            (stores(name), format!("{store}-0"), store.to_owned(), size)
        }
        Some(_) => return None,
        None => {
            let chart = spec.charts.iter().find(|chart| chart.name == store && known.is_wanted(&chart.when))?;
            let place = chart.store.as_ref()?;
            (of_chart(name, store), known.plainly(&place.pod), place.container.clone(), String::new())
        }
    };
    Some(Dump { store: store.to_owned(), release, pod, container, size, ..Dump::default() })
}

fn dump(name: &str, record: &VersionRecord, known: &KnownSettings, backup: &StoreBackup) -> Option<Dump> {
    let place = store_pod(name, record, known, &backup.store)?;
    let filled = |command: &[String]| command.iter().map(|word| known.plainly(word)).collect();
    let size = if backup.size.is_empty() { place.size.clone() } else { known.plainly(&backup.size) };
    Some(Dump { run: filled(&backup.run), restore: filled(&backup.restore), size, ..place })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::{AppChart, ChartStore, sample};

    fn record() -> VersionRecord {
        let sample = sample::sample();
        VersionRecord { application: sample.spec, answers: sample.known.plain, ..VersionRecord::default() }
    }

    #[test]
    fn backup_commands_get_the_answers_and_the_pod_of_their_store() {
        let mut record = record();
        let store = Some(ChartStore { pod: "{{ application }}-cache-0".into(), container: String::new() });
        record.application.charts.push(AppChart { name: "cache".into(), store, ..AppChart::default() });
        let run = vec!["dump".into(), "{{ domain }}".into()];
        record.application.backups.push(StoreBackup { store: "cache".into(), run, ..StoreBackup::default() });
        let dumps = version("test", record).dumps;
        let places: Vec<_> = dumps.iter().map(|dump| (&*dump.release, &*dump.pod, &*dump.size)).collect();
        assert_eq!(places, [("test-stores", "db-0", "8Gi"), ("test-cache", "test-cache-0", "")]);
        assert_eq!(dumps[1].run, ["dump", "shop.example"]);
    }

    #[test]
    fn another_migration_is_another_schema_and_another_answer_is_not() {
        let changed = |change: fn(&mut VersionRecord)| {
            let (before, mut after) = (version("shop", record()), record());
            change(&mut after);
            let after = version("shop", after);
            (before.schema != after.schema, before.fingerprint != after.fingerprint)
        };
        assert_eq!(changed(|_| ()), (false, false));
        assert_eq!(changed(|record| drop(record.answers.insert("domain".into(), "x".into()))), (false, true));
        assert_eq!(changed(|record| record.application.migrate.as_mut().unwrap().image += "1"), (true, true));
        assert_eq!(changed(|record| record.application.data_version = Some(2)), (true, true));
    }
}
