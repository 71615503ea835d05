//! An application for tests: a shop with a database, a migration and optional parts.

use std::collections::BTreeMap;

use super::answers::{self, GivenAnswers};
use super::fill::KnownSettings;
use super::objects::{ApplicationObjects, ClusterFacts};
use super::{ApplicationSpec, VersionRecord, read};
use crate::yaml;

/// A secret value that must not appear in any object.
pub const SECRET: &str = "hunter2";

pub const TEXT: &str = r#"
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: shop}
spec:
  version: 2026.12.0
  release: 12
  needs: {kubernetes: ">=1.33"}
  settings:
    - {name: domain, ask: Address of the shop}
    - {name: withSearch, default: false}
    - {name: dbPassword, secret: true}
  stores:
    db:
      image: docker.io/library/postgres:17.6
      port: 5432
      data: {path: /var/lib/postgresql/data, size: 8Gi}
      env: {POSTGRES_PASSWORD: "{{ dbPassword }}"}
  migrate:
    image: registry.example/shop/orders:412
    run: [./orders, migrate]
    env: {DB: "postgres://postgres:{{ dbPassword }}@db/shop"}
    back: restore
    backup: {store: db, run: [pg_dump, shop], restore: [psql, shop]}
  services:
    gateway:
      image: registry.example/shop/gateway:362
      copies: 2
      port: 8000
      address: "{{ domain }}"
      ready: /health
      spread: hosts
    nightly:
      image: registry.example/shop/orders:412
      run: [./orders, bill]
      schedule: "0 3 * * *"
    orders:
      image: registry.example/shop/orders:412
      port: 8080
      data: {path: /home/app/data, size: 1Gi}
      env: {DB: "postgres://postgres:{{ dbPassword }}@db/shop", MODE: site}
      files: {/etc/orders.conf: orders.conf, /etc/db.conf: db.conf}
      resources: {cpu: 100m, memory: 64Mi}
    search:
      image: registry.example/shop/search:77
      when: "{{ withSearch }}"
  check: {service: gateway, path: /health, within: 5m}
"#;

pub struct SampleApplication {
    pub spec: ApplicationSpec,
    pub known: KnownSettings,
    pub files: BTreeMap<String, String>,
    pub cluster: ClusterFacts,
}

pub fn sample() -> SampleApplication {
    of_file(TEXT, &[("domain", "shop.example")])
}

/// Returns an Application file with this spec.
pub fn text(spec: &str) -> String {
    format!(
        "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Application, metadata: {{name: shop}}, spec: {{version: 1.0.0, {spec}}}}}"
    )
}

pub fn of(spec: &str, answers: &[(&str, &str)]) -> SampleApplication {
    of_file(&text(spec), answers)
}

pub fn of_file(text: &str, answers: &[(&str, &str)]) -> SampleApplication {
    let spec = read(&yaml::parse("shop.yaml", text.as_bytes()).unwrap()).unwrap().spec;
    let given = answers.iter().map(|(name, text)| ((*name).to_owned(), answers::GivenAnswer::Text((*text).to_owned())));
    let given: GivenAnswers = given.collect();
    let answers = answers::complete(&spec.settings, &given, |_| Ok::<_, ()>(SECRET.to_owned())).unwrap();
    let files = [("orders.conf", "site={{domain}}\n"), ("db.conf", "password={{dbPassword}}\n")];
    SampleApplication {
        known: answers.known("shop"),
        spec,
        files: files.map(|(name, text)| (name.to_owned(), text.to_owned())).into(),
        cluster: ClusterFacts { kubernetes: (1, 34), ingress_class: None },
    }
}

impl SampleApplication {
    pub fn record(&self) -> VersionRecord {
        VersionRecord {
            application: self.spec.clone(),
            answers: self.known.plain.clone(),
            secret: "shop-settings-1".into(),
            secret_files: "shop-files-1".into(),
            ..VersionRecord::default()
        }
    }

    pub fn objects<'a>(&'a self, record: &'a VersionRecord) -> ApplicationObjects<'a> {
        ApplicationObjects { name: "shop", record, known: &self.known, files: &self.files, cluster: &self.cluster }
    }
}
