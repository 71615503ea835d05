//! Redacts secrets when a file is displayed.

use secrecy::SecretString;
use serde::Serializer;
use serde_json::Value;

pub use crate::redact::{HIDDEN, names_secret};

/// Serialises a secret as [`HIDDEN`].
pub fn hidden<S: Serializer>(secret: &Option<SecretString>, serializer: S) -> Result<S::Ok, S::Error> {
    match secret {
        Some(_) => serializer.serialize_str(HIDDEN),
        None => serializer.serialize_none(),
    }
}

/// Redacts likely secrets in free-form values: values under keys such as `password`, flags such as `oidc-client-secret=…`, and passwords in
/// URLs.
pub fn hide(value: &mut Value) {
    match value {
        Value::Object(object) => {
            // Name and value pairs, as in container environments and kubeadm arguments.
            let named = object.get("name").and_then(Value::as_str).is_some_and(names_secret);
            for (key, value) in object {
                match names_secret(key) || (named && key == "value") {
                    true => hide_all(value),
                    false => hide(value),
                }
            }
        }
        Value::Array(items) => {
            for item in items {
                if let Value::String(text) = item
                    && let Some((flag, _)) = text.split_once('=')
                    && names_secret(flag)
                {
                    *text = format!("{flag}={HIDDEN}");
                }
                hide(item);
            }
        }
        Value::String(text) => hide_in_urls(text),
        _ => {}
    }
}

/// Redacts every string and number in a value that is entirely secret.
fn hide_all(value: &mut Value) {
    match value {
        Value::String(text) if text.is_empty() => {}
        Value::String(_) | Value::Number(_) => *value = HIDDEN.into(),
        Value::Array(items) => items.iter_mut().for_each(hide_all),
        Value::Object(_) => hide(value),
        Value::Bool(_) | Value::Null => {}
    }
}

/// Whether [`hide`] would redact anything. Whatever such a value is merged into is secret too.
pub fn holds_secret(value: &Value) -> bool {
    let mut shown = value.clone();
    hide(&mut shown);
    shown != *value
}

/// Whether the text of a systemd unit has a secret in its variables, such as `DB_PASSWORD=x` or a proxy URL with a password.
pub fn unit_holds_secret(text: &str) -> bool {
    let mut shown = text.to_owned();
    hide_in_urls(&mut shown);
    let words = text
        .lines()
        .filter(|line| !line.starts_with(['#', ';']))
        .flat_map(|line| line.split(|letter: char| letter.is_whitespace() || matches!(letter, '"' | '\'')));
    let mut named = words.filter_map(|word| word.rsplit_once('=')).filter(|(_, value)| !value.is_empty());
    shown != text || named.any(|(names, _)| names.split('=').any(names_secret))
}

/// Redacts the password in URLs such as `https://user:secret@host`.
pub fn hide_in_urls(text: &mut String) {
    let mut shown = String::new();
    let mut rest = text.as_str();
    while let Some((before, after)) = rest.split_once("://") {
        shown.push_str(before);
        shown.push_str("://");
        let end = after.find(|character: char| character == '/' || character.is_whitespace()).unwrap_or(after.len());
        let (authority, behind) = after.split_at(end);
        match authority.rsplit_once('@') {
            Some((user, host)) if user.contains(':') => {
                let user = user.split(':').next().unwrap_or_default();
                shown.push_str(&format!("{user}:{HIDDEN}@{host}"));
            }
            _ => shown.push_str(authority),
        }
        rest = behind;
    }
    shown.push_str(rest);
    *text = shown;
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn secrets_of_free_fields_are_hidden_and_the_rest_is_not() {
        let mut value = json!({
            "jwtSecret": "x",
            "adminPassword": "",
            "keyFile": "/etc/key",
            "tokenFile": "/etc/token",
            "enableTokens": true,
            "args": ["oidc-client-secret=x", "v=2", "token-auth-file=/etc/tokens"],
            "deep": [{"client_secret": "x"}],
            "proxy": "curl http://user:x:y@proxy:3128/a http://open/b@c",
            "registry": {"auth": {"auth": "dTpw", "username": "u"}, "password": 1234, "tokens": ["x"]},
            "extraArgs": [{"name": "oidc-client-secret", "value": "x"}, {"name": "v", "value": "2"}],
        });
        assert!(holds_secret(&value));
        hide(&mut value);
        let expected = json!({
            "jwtSecret": HIDDEN,
            "adminPassword": "",
            "keyFile": "/etc/key",
            "tokenFile": "/etc/token",
            "enableTokens": true,
            "args": [format!("oidc-client-secret={HIDDEN}"), "v=2", "token-auth-file=/etc/tokens"],
            "deep": [{"client_secret": HIDDEN}],
            "proxy": format!("curl http://user:{HIDDEN}@proxy:3128/a http://open/b@c"),
            "registry": {"auth": {"auth": HIDDEN, "username": "u"}, "password": HIDDEN, "tokens": [HIDDEN]},
            "extraArgs": [{"name": "oidc-client-secret", "value": HIDDEN}, {"name": "v", "value": "2"}],
        });
        assert_eq!(value, expected);
        assert!(!holds_secret(&json!({"a": ["v=2"], "auth": {"plainHTTP": true}})));
    }

    #[test]
    fn variables_of_units_may_be_secrets() {
        for secret in ["Environment=DB_PASSWORD=x", "Environment=\"A=b\" 'HTTPS_PROXY=http://user:x@proxy:3128'"] {
            assert!(unit_holds_secret(secret), "{secret}");
        }
        for open in
            ["Environment=HTTPS_PROXY=http://proxy:3128", "ExecStart=/x --token-file=/etc/token", "# PASSWORD=x"]
        {
            assert!(!unit_holds_secret(open), "{open}");
        }
    }
}
