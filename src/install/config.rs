//! Configuration documents: merges user settings over kk's, and serializes them.

use secrecy::SecretString;
use serde_json::{Map, Value};

use super::InstallError;
use crate::cluster::expose;
use crate::host::part::Part;
use crate::host::printable;

/// Merges `over` into `base`: objects are merged key by key, everything else is replaced.
pub fn merge(base: &mut Map<String, Value>, over: &Map<String, Value>) {
    for (key, value) in over {
        match (base.get_mut(key), value) {
            (Some(Value::Object(below)), Value::Object(above)) => merge(below, above),
            _ => {
                base.insert(key.clone(), value.clone());
            }
        }
    }
}

/// Returns a configuration file that includes user settings. The file is secret if any of them is.
pub fn file(path: &str, text: String, settings: &[Value]) -> Part {
    secret_where(settings.iter().any(expose::holds_secret), path, text)
}

/// Returns a systemd unit file, which is secret if it contains a password from a user's template.
pub fn unit(path: &str, text: String) -> Part {
    secret_where(expose::unit_holds_secret(&text), path, text)
}

fn secret_where(secret: bool, path: &str, text: String) -> Part {
    match secret {
        true => Part::secret_file(path, SecretString::from(text)),
        false => Part::file(path, text),
    }
}

/// Serializes documents as one YAML stream that the Kubernetes YAML parser reads unambiguously.
pub fn yaml_stream(what: &'static str, documents: &[Value]) -> Result<String, InstallError> {
    let mut text = String::new();
    for document in documents {
        let json = document.to_string();
        // YAML parsers disagree on which characters end a line. JSON, which is valid YAML, can escape them.
        let written = match printable(&json) {
            escaped if escaped != json => escaped,
            _ => serde_saphyr::to_string(document)
                .map_err(|source| InstallError::Encode { what, source: Box::new(source) })?,
        };
        text.push_str("---\n");
        text.push_str(&written);
        if !text.ends_with('\n') {
            text.push('\n');
        }
    }
    Ok(text)
}

/// Converts `flag=value` strings to kubeadm's `extraArgs` (kubeadm.k8s.io/v1beta4), a list of names and values. User flags override kk's
/// but not each other: an API server accepts several `service-account-issuer` flags.
pub fn extra_args(args: &[String], base: &[(&str, String)]) -> Value {
    let users: Vec<(&str, &str)> = args
        .iter()
        .map(|arg| arg.trim_start_matches("--"))
        .map(|arg| arg.split_once('=').unwrap_or((arg, "true")))
        .collect();
    let ours = base.iter().map(|(name, value)| (*name, value.as_str()));
    let ours = ours.filter(|(name, _)| !users.iter().any(|(users, _)| users == name));
    let pairs = ours.chain(users.iter().copied());
    Value::Array(pairs.map(|(name, value)| serde_json::json!({ "name": name, "value": value })).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn settings_of_the_user_win_key_by_key() {
        let mut base = json!({"a": {"b": 1, "c": 2}, "d": [1]}).as_object().cloned().unwrap();
        merge(&mut base, json!({"a": {"b": 3}, "d": [2], "e": null}).as_object().unwrap());
        assert_eq!(Value::Object(base), json!({"a": {"b": 3, "c": 2}, "d": [2], "e": null}));
    }

    #[test]
    fn a_users_flag_replaces_ours() {
        let args =
            extra_args(&["bind-address=127.0.0.1".into(), "--v=2".into()], &[("bind-address", "0.0.0.0".into())]);
        assert_eq!(args, json!([{"name": "bind-address", "value": "127.0.0.1"}, {"name": "v", "value": "2"}]));
    }

    #[test]
    fn a_flag_that_the_user_repeats_counts_each_time() {
        let issuer = |value: &str| format!("service-account-issuer=https://{value}.example.com");
        let args = extra_args(&[issuer("new"), issuer("old")], &[("service-account-issuer", "ours".into())]);
        let named =
            |value: &str| json!({"name": "service-account-issuer", "value": format!("https://{value}.example.com")});
        assert_eq!(args, json!([named("new"), named("old")]));
    }

    #[test]
    fn letters_that_end_a_line_for_some_are_escaped() {
        let text = yaml_stream("test", &[json!({"a": "x\u{85}y\u{2028}z"})]).unwrap();
        assert_eq!(text, "---\n{\"a\":\"x\\u0085y\\u2028z\"}\n");
    }

    #[test]
    fn text_that_reads_like_something_else_is_quoted() {
        let text = yaml_stream("test", &[json!({"a": "yes", "b": "1_000", "c": "1e3", "d": true})]).unwrap();
        insta::assert_snapshot!(text, @r#"
        ---
        a: "yes"
        b: "1_000"
        c: "1e3"
        d: true
        "#);
    }
}
