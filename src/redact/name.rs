//! Names that indicate a secret value.

/// Matched anywhere in a name, after lower-casing it and removing `-`, `_` and dots.
const SECRET: [&str; 24] = [
    "password",
    "passwort",
    "dockerconfigjson",
    "dockercfg",
    "jsessionid",
    "sessid",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "privatekey",
    "credential",
    "apikey",
    "accesskey",
    "accountkey",
    "encryptionkey",
    "signingkey",
    "sharedkey",
    "masterkey",
    "keydata",
    "certificatekey",
    "cookie",
    "htpasswd",
    "authkey",
];

/// Matched only as a whole word: `DB_PASS`, but not `bypass`.
const WORDS: [&str; 7] = ["pass", "pwd", "psk", "auth", "authorization", "creds", "pw"];

/// Name suffixes that mean the value describes a secret, but is not one.
const ABOUT: [&str; 32] = [
    "path",
    "file",
    "files",
    "dir",
    "name",
    "names",
    "ttl",
    "ref",
    "type",
    "mode",
    "url",
    "uri",
    "endpoint",
    "age",
    "expiration",
    "expiry",
    "lifetime",
    "timeout",
    "length",
    "size",
    "count",
    "version",
    "review",
    "reviews",
    "policy",
    "provider",
    "enabled",
    "resource",
    "namespace",
    "controller",
    "cleaner",
    "hit",
];

/// Whether a value with this name is probably a secret itself, rather than the path of one.
pub fn names_secret(name: &str) -> bool {
    // In a field path, a flag or a resource with its group, only the last part counts.
    let last = name.trim_matches(['.', '-', '_']).rsplit('.').next().unwrap_or_default();
    if name.ends_with(".go") || name.ends_with(".io") {
        return false;
    }
    let flat: String = last.to_ascii_lowercase().chars().filter(|letter| !matches!(letter, '-' | '_')).collect();
    if ABOUT.iter().any(|word| flat.ends_with(word)) {
        return false;
    }
    SECRET.iter().any(|word| flat.contains(word)) || last_word(last).is_some_and(|word| WORDS.contains(&word.as_str()))
}

/// `dbPass`, `DB_PASS`, `db-pass` → `pass`.
fn last_word(name: &str) -> Option<String> {
    let word = name.rsplit(['-', '_']).next()?;
    let capital = word.char_indices().rev().find(|(_, letter)| letter.is_ascii_uppercase());
    let word = match capital {
        Some((at, _)) if word.contains(|letter: char| letter.is_ascii_lowercase()) => &word[at..],
        _ => word,
    };
    Some(word.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_told_apart() {
        for name in [
            "password",
            "DB_PASS",
            "dbPass",
            "apiKey",
            "API-KEY",
            "client-key-data",
            "X-Auth-Token",
            "Authorization",
            "auth",
            "Set-Cookie",
            "--oidc-client-secret",
            "spec.auth.password",
            "AWS_SECRET_ACCESS_KEY",
            "PGPASSWORD",
            "_password",
            "aws_secret",
            "psk",
            "--certificate-key",
        ] {
            assert!(names_secret(name), "{name}");
        }
        for name in [
            "bypass",
            "compass",
            "secretName",
            "tokenFile",
            "token-ttl",
            "authorization-mode",
            "key",
            "cacert",
            "secret.go",
            "keys",
            "author",
            "client-certificate-data",
            "certificate-authority-data",
            "passed",
            "authorization.k8s.io",
            "imagePullPolicy",
            "",
            "secretRef",
        ] {
            assert!(!names_secret(name), "{name}");
        }
    }
}
