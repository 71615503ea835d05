//! Validates the Harbor settings.

use secrecy::{ExposeSecret, SecretString};

use super::Problems;
use crate::cluster::{Harbor, names};
use crate::quantity::parse_quantity;
use crate::yaml::{Problem, YamlPath};

pub fn check(path: &YamlPath, harbor: &Harbor, problems: &mut Problems) {
    for (name, project) in &harbor.projects {
        let path = path.key("projects").key(name);
        if !is_project(name) {
            let message = format!("{name:?} cannot be the name of a project in Harbor");
            problems.push(
                Problem::new(path.clone(), message)
                    .hint("use lower-case letters, digits, and single . _ - between them"),
            );
        }
        if !project.quota.is_empty() && parse_quantity(&project.quota).is_none_or(|bytes| bytes == 0) {
            let message = format!("{:?} is not a size", project.quota);
            problems.push(Problem::new(path.key("quota"), message).hint("write 50Gi"));
        }
        if project.keep_tags == Some(0) {
            problems.add(path.key("keepTags"), format!("{path}.keepTags must be 1 or more"));
        }
    }
    if let Some(database) = harbor.external_database() {
        let path = path.key("database");
        if !names::is_host(&database.host) {
            problems.add(path.key("host"), format!("{path}.host must be an address or a host name"));
        }
        problems.port(path.key("port"), database.port);
        for (key, text) in [("name", &database.name), ("username", &database.username)] {
            plain(&path.key(key), text, problems);
        }
        secret(&path.key("password"), database.password.as_ref(), problems);
    }
    if let Some(redis) = harbor.external_redis() {
        let path = path.key("redis");
        let is_address = |text: &str| text.contains(':') && names::is_host_with_port(text);
        if !redis.address.split(',').all(|address| is_address(address.trim())) {
            problems.add(path.key("address"), format!("{path}.address must be host:port"));
        } else if redis.address.contains(',') && redis.sentinel_master.is_empty() {
            problems.add(path.key("address"), format!("{path} has several addresses, and no sentinelMaster"));
        }
        if redis.password.is_some() {
            secret(&path.key("password"), redis.password.as_ref(), problems);
        }
    }
    if let Some(s3) = harbor.bucket() {
        let path = path.key("s3");
        let rest = s3.endpoint.strip_prefix("https://").or_else(|| s3.endpoint.strip_prefix("http://"));
        if rest.is_none_or(|rest| !names::is_host_with_port(rest.trim_end_matches('/'))) {
            problems
                .add(path.key("endpoint"), format!("{path}.endpoint must be a URL such as https://s3.example:9000"));
        }
        for (key, text) in [("bucket", &s3.bucket), ("accessKey", &s3.access_key)] {
            plain(&path.key(key), text, problems);
        }
        secret(&path.key("secretKey"), s3.secret_key.as_ref(), problems);
    }
}

/// Harbor's rule for projects (`src/server/v2.0/handler/project.go`).
fn is_project(name: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());
    name.len() <= 255 && name.split(['.', '_', '-']).all(is_word)
}

/// Harbor writes these values unquoted into files for Compose, where `$` starts a variable and `#` a comment.
const UNFIT: [char; 6] = ['$', '#', '\'', '"', '\\', '`'];

fn fits(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|letter| letter.is_ascii_graphic() && !UNFIT.contains(&letter))
}

fn plain(path: &YamlPath, text: &str, problems: &mut Problems) {
    if !fits(text) {
        problems.push(Problem::new(path.clone(), format!("{path} cannot be {text:?}")).hint(RULE));
    }
}

fn secret(path: &YamlPath, secret: Option<&SecretString>, problems: &mut Problems) {
    match secret {
        None => {
            problems.add(path.clone(), format!("{path} is missing"));
        }
        Some(secret) if !fits(secret.expose_secret()) => {
            problems.push(
                Problem::new(path.clone(), format!("{path} contains characters that Harbor does not allow")).hint(RULE),
            );
        }
        Some(_) => {}
    }
}

const RULE: &str = "use ASCII letters, digits and punctuation, without spaces, quotes, $, # and backslashes";

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_harbor_would_misread_is_refused() {
        let harbor = serde_json::from_value(json!({
            "projects": {"a--b": {}, "team.web": {"quota": "50 GB", "keepTags": 0}, "fine": {"quota": "50Gi"}},
            "database": {"host": "db_1", "username": "harbor", "password": "a$b"},
            "redis": {"address": "192.0.2.40:6379,192.0.2.41:6379"},
            "s3": {"endpoint": "s3.example", "bucket": "images", "accessKey": "key"},
        }));
        let mut problems = Problems::default();
        check(&YamlPath::of("harbor"), &harbor.unwrap(), &mut problems);
        let told: String =
            problems.0.iter().map(|problem| format!("{}: {}\n", problem.path, problem.message)).collect();
        insta::assert_snapshot!(told, @r#"
        harbor.projects.a--b: "a--b" cannot be the name of a project in Harbor
        harbor.projects["team.web"].quota: "50 GB" is not a size
        harbor.projects["team.web"].keepTags: harbor.projects["team.web"].keepTags must be 1 or more
        harbor.database.host: harbor.database.host must be an address or a host name
        harbor.database.password: harbor.database.password contains characters that Harbor does not allow
        harbor.redis.address: harbor.redis has several addresses, and no sentinelMaster
        harbor.s3.endpoint: harbor.s3.endpoint must be a URL such as https://s3.example:9000
        harbor.s3.secretKey: harbor.s3.secretKey is missing
        "#);
    }
}
