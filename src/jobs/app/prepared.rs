//! A version of an application, prepared for one cluster: its Secrets, its releases, and its ledger record.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::bundled::Bundled;
use super::source::Source;
use crate::application::answers::Answers;
use crate::application::fill::KnownSettings;
use crate::application::objects::{ApplicationObjects, has_secret, secret_item};
use crate::application::{VersionRecord, duration};
use crate::digest::Digest;
use crate::error::JobError;
use crate::install::application::{self, ClusterState, of_chart, stores};
use crate::install::release::{Release, Tools, packed_objects};
use crate::kube::{Delivery, PULL_SECRET, Secrets};
use crate::ledger::{BundleId, Ledger, ReleaseDigest, Version};
use crate::site::password;

type Values = BTreeMap<String, SecretString>;

/// The application at the site that a version is prepared for.
#[derive(Clone, Copy)]
pub struct Place<'a> {
    pub name: &'a str,
    pub tools: &'a Tools,
    pub state: &'a ClusterState,
    pub secrets: &'a Secrets,
    pub ledger: &'a Ledger,
}

pub struct PreparedVersion {
    pub version: Arc<Version>,
    pub delivery: Delivery,
}

impl PreparedVersion {
    pub fn of(
        source: &Source,
        bundle: Option<BundleId>,
        answers: &Answers,
        place: Place<'_>,
    ) -> Result<Self, JobError> {
        let bundled = &source.bundled;
        let (name, spec, mut known) = (place.name, &bundled.spec, answers.known(place.name));
        let mut delivery = Delivery {
            kubernetes: place.state.kubernetes.clone(),
            cluster: place.state.cluster.clone(),
            has_pull_secret: source.has_pull_secret,
            lacks_ingress: !place.state.has_ingress,
            ..Delivery::default()
        };
        let values = secret_values(answers, place)?;
        let hidden = files_with_secrets(bundled, &known, &values);
        let secret = delivery.add_secret(name, "settings", values, place.secrets);
        let secret_files =
            if hidden.is_empty() { String::new() } else { delivery.add_secret(name, "files", hidden, place.secrets) };
        let oldest = |setting: &str| Some((setting.to_owned(), delivery.values.oldest_like(name, &secret, setting)?));
        // Pods deployed by an earlier kk release stay unchanged, unless the namespace requires restricted pods.
        let restricted =
            place.state.restricted || place.ledger.versions().next().is_none_or(|last| last.record.restricted);
        let record = VersionRecord {
            product: bundled.name.clone(),
            application: spec.clone(),
            answers: answers.plain.clone(),
            store_secrets: spec.secrets_of_stores(&known).into_iter().filter_map(oldest).collect(),
            restricted,
            non_root: source.non_root.iter().filter(|_| restricted).cloned().collect(),
            secret,
            secret_files,
        };
        known.add_for_charts(&record.secret, &source.registry, if source.has_pull_secret { PULL_SECRET } else { "" });

        let objects = ApplicationObjects {
            name,
            record: &record,
            known: &known,
            files: &bundled.texts,
            cluster: &place.state.cluster,
        };
        let (of_stores, of_services) = (objects.stores(), objects.services());
        let mut add = |release: String, chart: Vec<u8>, values: Option<String>| {
            let release = Release {
                key: release.clone(),
                name: release,
                namespace: name.to_owned(),
                tools: place.tools.clone(),
                chart,
                values: values.into_iter().map(SecretString::from).collect(),
                wait: true,
                tries: 1,
                pause: Duration::ZERO,
                timeout: duration::or(&spec.within, duration::START),
                before: Vec::new(),
                after: Vec::new(),
            };
            let digest = ReleaseDigest { name: release.name.clone(), digest: release.digest() };
            delivery.releases.insert(release.name.clone(), release);
            digest
        };
        let (mut store_releases, mut services) = (Vec::new(), Vec::new());
        if !of_stores.is_empty() {
            // Omit the version, so that a database is not touched just because the other services are updated.
            store_releases.push(add(stores(name), packed(&stores(name), "", &of_stores)?, None));
        }
        for chart in spec.charts.iter().filter(|chart| known.is_wanted(&chart.when)) {
            let archive = bundled.charts.get(&chart.name).and_then(|text| BASE64.decode(text).ok()).unwrap_or_default();
            let release = add(
                of_chart(name, &chart.name),
                archive,
                bundled.texts.get(&chart.values).map(|text| known.plainly(text)),
            );
            if chart.store.is_some() { &mut store_releases } else { &mut services }.push(release);
        }
        // Earlier kk releases read the record from here; without it, they would treat the application as new.
        services.push(add(
            name.to_owned(),
            packed(name, &spec.version, &of_services)?,
            Some(json!({ "kk": record }).to_string()),
        ));
        delivery.objects = [of_stores, of_services].concat();
        let digests =
            bundled.texts.iter().map(|(path, text)| (path.clone(), Digest::of(text.as_bytes()).hex()[..16].to_owned()));
        let files = digests.collect();
        let version = Version { bundle, stores: store_releases, services, files, ..application::version(name, record) };
        Ok(Self { version: Arc::new(version), delivery })
    }
}

fn packed(release: &str, version: &str, objects: &[Value]) -> Result<Vec<u8>, JobError> {
    packed_objects(release, version, objects)
        .map_err(|error| JobError::internal("the application's objects cannot be packed", error))
}

/// Returns the values of the secret settings. A password that the site does not set keeps its current value, or is generated.
fn secret_values(answers: &Answers, Place { name, secrets, ledger, .. }: Place<'_>) -> Result<Values, JobError> {
    let numbered = secrets.numbered(&format!("{name}-settings-"));
    let mut values = Values::new();
    for (setting, answer) in &answers.secret {
        let of_store = ledger.credentials.get(setting).map(|credential| credential.secret.as_str());
        let of_versions = ledger.versions().map(|version| version.record.secret.as_str());
        // A version that was rolled back may have initialized a volume with its password.
        let mut sources =
            of_store.into_iter().chain(of_versions).chain(numbered.iter().rev().map(|(_, secret, _)| *secret));
        let kept = answer.as_ref().or_else(|| sources.find_map(|secret| secrets.value(secret, setting)));
        values.insert(setting.clone(), kept.map_or_else(password, |value| Ok(value.clone()))?);
    }
    Ok(values)
}

/// Renders the vendor's files that contain secret settings.
fn files_with_secrets(bundled: &Bundled, known: &KnownSettings, values: &Values) -> Values {
    let secret = |name: &str| values.get(name).map(|value| value.expose_secret().to_owned());
    let sources = bundled.spec.parts().flat_map(|(_, one)| one.files.values());
    let texts = sources.filter_map(|source| Some((source, bundled.texts.get(source)?)));
    let hidden = texts.filter(|(_, text)| has_secret(text, known));
    hidden.map(|(source, text)| (secret_item(source), SecretString::from(known.with(text, secret)))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::answers::{self, GivenAnswer, GivenAnswers};
    use crate::application::{Setting, sample};
    use crate::install::release::HelmHome;

    fn prepared(change: impl FnOnce(&mut Bundled), secrets: &Secrets) -> PreparedVersion {
        let sample = sample::sample();
        let mut bundled =
            Bundled { name: "shop".into(), spec: sample.spec, texts: sample.files, charts: BTreeMap::new() };
        change(&mut bundled);
        let given = GivenAnswers::from([("domain".to_owned(), GivenAnswer::Text("shop.example".into()))]);
        let answers = answers::complete(&bundled.spec.settings, &given, |_| Ok::<_, ()>(String::new())).unwrap();
        let (tools, state, ledger) =
            (Tools::on_control_plane(HelmHome::Applications), ClusterState::default(), Ledger::default());
        let place = Place { name: "shop", tools: &tools, state: &state, secrets, ledger: &ledger };
        let source = Source { bundled, registry: String::new(), has_pull_secret: false, non_root: Default::default() };
        PreparedVersion::of(&source, None, &answers, place).unwrap()
    }

    #[test]
    fn a_second_run_has_the_password_and_the_releases_of_the_first() {
        let first = prepared(|_| (), &Secrets::default());
        let again = prepared(|_| (), &first.delivery.values);
        assert_eq!((first.delivery.secrets.len(), again.delivery.secrets.len()), (2, 0));
        assert_eq!((&again.version.stores, &again.version.services), (&first.version.stores, &first.version.services));
    }

    #[test]
    fn a_new_secret_setting_leaves_the_store_alone() {
        let first = prepared(|_| (), &Secrets::default());
        let setting = Setting { name: "apiKey".into(), secret: true, ..Setting::default() };
        let second = prepared(|bundled| bundled.spec.settings.push(setting), &first.delivery.values);
        assert_eq!(second.version.record.secret, "shop-settings-2");
        assert_eq!(
            (&second.version.stores, &second.version.credentials),
            (&first.version.stores, &first.version.credentials)
        );
    }

    #[test]
    fn files_with_passwords_are_in_a_secret_of_their_own() {
        let first = prepared(|_| (), &Secrets::default());
        let value =
            |secret: &str, key: &str| first.delivery.values.value(secret, key).unwrap().expose_secret().to_owned();
        assert_eq!(
            value("shop-files-1", &secret_item("db.conf")),
            format!("password={}\n", value("shop-settings-1", "dbPassword"))
        );
        let change =
            |bundled: &mut Bundled| drop(bundled.texts.insert("db.conf".into(), "new={{dbPassword}}\n".into()));
        let record = prepared(change, &first.delivery.values).version.record.clone();
        assert_eq!([record.secret, record.secret_files], ["shop-settings-1", "shop-files-2"]);
    }
}
