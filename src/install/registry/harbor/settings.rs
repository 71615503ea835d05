//! Converts the cluster file's settings for Harbor's database, cache and storage to `harbor.yml` values.

use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use crate::cluster::{Cluster, HarborDatabase, HarborRedis, HarborS3};
use crate::digest::Digest;

/// The region used for S3 services that have no regions.
const REGION: &str = "us-east-1";

/// Formats a password.
pub(super) type PasswordFormat<'a> = &'a dyn Fn(Option<&SecretString>) -> String;

/// Returns the plain password, for the file itself.
pub(super) fn plain(secret: Option<&SecretString>) -> String {
    secret.map(|secret| secret.expose_secret().to_owned()).unwrap_or_default()
}

/// Returns a digest that changes with the password and cannot be brute-forced without `key`.
pub(super) fn digest(key: &SecretString, secret: Option<&SecretString>) -> String {
    Digest::of(format!("{}\n{}", key.expose_secret(), plain(secret)).as_bytes()).hex()
}

/// Returns the template values `database`, `redis` and `s3`; null for each that Harbor runs itself. `s3_ca` is the path of the storage CA
/// on the host.
pub(super) fn services(cluster: &Cluster, s3_ca: &str, written: PasswordFormat) -> Value {
    let harbor = &cluster.spec.registry.harbor;
    let database = |database: &HarborDatabase| {
        json!({
            "host": database.host, "port": database.port, "name": database.name, "username": database.username,
            "password": written(database.password.as_ref()), "ssl_mode": database.ssl_mode.name(),
        })
    };
    let redis = |redis: &HarborRedis| {
        json!({
            "host": redis.address.replace(' ', ""), "username": redis.username, "master": redis.sentinel_master,
            "password": written(redis.password.as_ref()),
        })
    };
    let s3 = |s3: &HarborS3| {
        json!({
            "endpoint": s3.endpoint.trim_end_matches('/'), "bucket": s3.bucket, "access_key": s3.access_key,
            "region": if s3.region.is_empty() { REGION } else { &s3.region },
            "secret_key": written(s3.secret_key.as_ref()), "folder": s3.folder,
            "ca": (!s3.ca_file.is_empty()).then_some(s3_ca),
        })
    };
    json!({
        "database": harbor.external_database().map(database),
        "redis": harbor.external_redis().map(redis),
        "s3": harbor.bucket().map(s3),
    })
}

/// Describes where Harbor stores its persistent data. Data is not moved if the cluster file changes the location.
pub(super) fn places(cluster: &Cluster) -> String {
    let harbor = &cluster.spec.registry.harbor;
    let database = harbor.external_database();
    let database = database.map_or("on this host".into(), |one| format!("{} on {}:{}", one.name, one.host, one.port));
    let images = harbor.bucket();
    let images = images.map_or("on this host".into(), |one| {
        format!("in bucket {} at {}, directory \"{}\"", one.bucket, one.endpoint, one.folder)
    });
    format!("its database {database}, its images {images}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn a_digest_of_a_password_depends_on_a_secret() {
        let text = |text: &str| SecretString::from(text.to_owned());
        let of = |key: &str, password: &str| digest(&text(key), Some(&text(password)));
        assert_eq!(of("key", "one"), of("key", "one"));
        assert_ne!(of("key", "one"), of("key", "two"));
        assert_ne!(of("key", "one"), of("other", "one"));
    }

    #[test]
    fn data_that_lies_elsewhere_is_named_without_a_login() {
        let mut cluster = cluster();
        assert_eq!(places(&cluster), "its database on this host, its images on this host");
        cluster.spec.registry.harbor.database = HarborDatabase {
            host: "192.0.2.40".into(),
            username: "harbor".into(),
            password: Some(SecretString::from("hush".to_owned())),
            ..HarborDatabase::default()
        };
        assert_eq!(places(&cluster), "its database registry on 192.0.2.40:5432, its images on this host");
    }
}
