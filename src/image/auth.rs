//! Registry authentication: anonymous, a password with each request, or tokens from a token server.
//!
//! Formats: RFC 7235 for challenges, RFC 7617 for Basic, and the distribution project's token authentication specification for Bearer. A
//! wrong password is tried only once, so that the account is not locked.

use std::collections::{BTreeMap, HashMap};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use reqwest::Url;
use reqwest::header::HeaderValue;
use secrecy::{ExposeSecret, SecretString};

use super::registry::RegistryAccess;

/// The user name that marks the password as an identity token, as in Docker's credential helpers.
pub const IDENTITY_TOKEN: &str = "<token>";

/// The default token lifetime in seconds (token specification, "expires_in").
const USUAL_LIFE: u64 = 60;

/// The permissions that a request needs, as scopes of the token specification.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct TokenScope(pub Vec<String>);

impl TokenScope {
    pub fn pull(repository: &str) -> Self {
        Self(vec![format!("repository:{repository}:pull")])
    }

    pub fn push(repository: &str) -> Self {
        Self(vec![format!("repository:{repository}:pull,push")])
    }

    /// Adds pull access to another repository, for mounting a blob from it.
    pub fn and_pull(mut self, repository: &str) -> Self {
        self.0.push(format!("repository:{repository}:pull"));
        self
    }
}

/// The authentication scheme that a registry requires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Scheme {
    Open,
    Basic,
    Bearer { realm: Url, service: Option<String> },
}

/// The authorization sent with a request.
#[derive(Clone)]
pub(super) struct Authorization {
    pub value: HeaderValue,
    /// Whether it was obtained for this very request, so that renewing it would not help.
    pub fresh: bool,
}

/// The credentials and authentication state for one registry.
pub(super) struct Auth {
    username: Option<String>,
    password: Option<SecretString>,
    state: Mutex<AuthState>,
    /// Held during a login, so that concurrent requests share one login.
    pub login: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct AuthState {
    scheme: Option<Scheme>,
    /// The credentials were refused; they are not tried again.
    refused: bool,
    tokens: HashMap<TokenScope, RegistryToken>,
}

struct RegistryToken {
    value: HeaderValue,
    until: Instant,
}

impl Auth {
    pub fn new(access: &RegistryAccess) -> Self {
        Self {
            username: access.username.clone().filter(|name| !name.is_empty()),
            password: access.password.clone(),
            state: Mutex::new(AuthState::default()),
            login: tokio::sync::Mutex::new(()),
        }
    }

    fn state(&self) -> std::sync::MutexGuard<'_, AuthState> {
        // The state is consistent between any two statements, so a poisoned lock is safe to use.
        self.state.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    /// Returns the identity token, which replaces a password for getting access tokens (OAuth 2.0, "Refreshing an Access Token").
    pub fn identity_token(&self) -> Option<&SecretString> {
        self.password.as_ref().filter(|_| self.username.as_deref() == Some(IDENTITY_TOKEN))
    }

    pub fn has_credentials(&self) -> bool {
        self.username.is_some()
    }

    pub fn scheme(&self) -> Option<Scheme> {
        self.state().scheme.clone()
    }

    pub fn learn(&self, scheme: Scheme) {
        self.state().scheme = Some(scheme);
    }

    pub fn refused(&self) -> bool {
        self.state().refused
    }

    pub fn refuse(&self) {
        self.state().refused = true;
    }

    /// Returns the Basic authorization header.
    pub fn basic(&self) -> Option<HeaderValue> {
        let username = self.username.as_deref().filter(|name| *name != IDENTITY_TOKEN)?;
        let password = self.password.as_ref().map_or("", |password| password.expose_secret());
        let text = STANDARD.encode(format!("{username}:{password}"));
        let mut value = HeaderValue::from_str(&format!("Basic {text}")).ok()?;
        value.set_sensitive(true);
        Some(value)
    }

    /// Returns an unexpired token for this scope.
    pub fn token(&self, scope: &TokenScope) -> Option<HeaderValue> {
        let state = self.state();
        state.tokens.get(scope).filter(|token| token.until > Instant::now()).map(|token| token.value.clone())
    }

    pub fn keep(&self, scope: &TokenScope, value: HeaderValue, life: Duration) {
        let until = Instant::now() + life;
        self.state().tokens.insert(scope.clone(), RegistryToken { value, until });
    }

    /// Forgets a token that the registry rejected, unless it has already been replaced.
    pub fn forget(&self, scope: &TokenScope, value: &HeaderValue) {
        let mut state = self.state();
        if state.tokens.get(scope).is_some_and(|token| token.value == *value) {
            state.tokens.remove(scope);
        }
    }
}

/// The response of a token server.
#[derive(serde::Deserialize)]
struct TokenAnswer {
    token: Option<SecretString>,
    access_token: Option<SecretString>,
    expires_in: Option<u64>,
}

/// Parses a token response into the header to send and its lifetime.
pub(super) fn read_token(body: &[u8]) -> Option<(HeaderValue, Duration)> {
    let answer: TokenAnswer = serde_json::from_slice(body).ok()?;
    let usable = |token: &SecretString| !token.expose_secret().is_empty();
    let token = answer.token.filter(usable).or(answer.access_token.filter(usable))?;
    let mut value = HeaderValue::from_str(&format!("Bearer {}", token.expose_secret())).ok()?;
    value.set_sensitive(true);
    // Some servers send 0 or omit the field to mean the default lifetime.
    let life = answer.expires_in.unwrap_or(USUAL_LIFE).clamp(USUAL_LIFE, 24 * 3600);
    // Expire early, so that the token is still valid when the request reaches the registry.
    Some((value, Duration::from_secs(life - life.min(100) / 10)))
}

/// Chooses among the schemes that a 401 offers. Returns `None` if none is supported.
pub(super) fn choose_scheme(headers: &[String]) -> Option<Scheme> {
    let offers: Vec<Challenge> = headers.iter().flat_map(|header| read_challenges(header)).collect();
    let bearer = offers.iter().filter(|offer| offer.scheme == "bearer").find_map(|offer| {
        let realm = Url::parse(offer.parameters.get("realm")?).ok()?;
        matches!(realm.scheme(), "http" | "https")
            .then(|| Scheme::Bearer { realm, service: offer.parameters.get("service").cloned() })
    });
    bearer.or_else(|| offers.iter().any(|offer| offer.scheme == "basic").then_some(Scheme::Basic))
}

#[derive(Debug, Default, PartialEq)]
struct Challenge {
    /// In lower case.
    scheme: String,
    /// Names in lower case.
    parameters: BTreeMap<String, String>,
}

/// Parses one `WWW-Authenticate` header, which may have several challenges (RFC 7235, section 4.1).
fn read_challenges(header: &str) -> Vec<Challenge> {
    let mut found: Vec<Challenge> = Vec::new();
    let mut rest = header;
    loop {
        rest = rest.trim_start_matches([' ', '\t', ',']);
        let end = rest.find([' ', '\t', ',', '=', '"']).unwrap_or(rest.len());
        let (word, after) = rest.split_at(end);
        if word.is_empty() {
            // The rest is empty or malformed.
            return found;
        }
        rest = after.trim_start_matches([' ', '\t']);
        match (rest.strip_prefix('='), found.last_mut()) {
            (Some(value), Some(challenge)) => {
                let (text, after) = read_value(value.trim_start_matches([' ', '\t']));
                challenge.parameters.entry(word.to_ascii_lowercase()).or_insert(text);
                rest = after;
            }
            (Some(_), None) => return found,
            (None, _) => found.push(Challenge { scheme: word.to_ascii_lowercase(), ..Default::default() }),
        }
    }
}

fn read_value(text: &str) -> (String, &str) {
    let Some(quoted) = text.strip_prefix('"') else {
        let end = text.find([',', ' ', '\t']).unwrap_or(text.len());
        return (text[..end].to_string(), &text[end..]);
    };
    let mut value = String::new();
    let mut escaped = false;
    for (position, letter) in quoted.char_indices() {
        match letter {
            '\\' if !escaped => escaped = true,
            '"' if !escaped => return (value, &quoted[position + 1..]),
            letter => {
                value.push(letter);
                escaped = false;
            }
        }
    }
    (value, "")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scheme(header: &str) -> Option<Scheme> {
        choose_scheme(&[header.to_string()])
    }

    #[test]
    fn challenges_are_read() {
        let hub = r#"Bearer realm="https://auth.docker.io/token",service="registry.docker.io",scope="repository:a/b:pull,push""#;
        let Some(Scheme::Bearer { realm, service }) = scheme(hub) else { panic!("bearer") };
        assert_eq!((realm.as_str(), service.as_deref()), ("https://auth.docker.io/token", Some("registry.docker.io")));
        assert_eq!(scheme(r#"Basic realm="x""#), Some(Scheme::Basic));
        assert_eq!(scheme(r#"basic Realm=x"#), Some(Scheme::Basic));
        assert_eq!(scheme("Basic"), Some(Scheme::Basic));
        let both = r#"Basic realm="say \"hi\", you", Bearer realm="https://t.example/", error=insufficient_scope"#;
        assert!(matches!(scheme(both), Some(Scheme::Bearer { service: None, .. })));
        let first = &read_challenges(both)[0];
        assert_eq!(first.parameters["realm"], "say \"hi\", you");
    }

    proptest::proptest! {
        #[test]
        fn any_header_is_read(header in "\\PC{0,60}", close in "(Bearer|Basic|[a-z =,\"\\\\]){0,20}") {
            let _ = (scheme(&header), scheme(&close));
        }
    }

    #[test]
    fn nonsense_is_no_scheme() {
        for header in
            ["", "=", "\"", "Negotiate abc==", "Bearer", "Bearer realm=nonsense", "Bearer realm=\"file:///etc\"", "a=b"]
        {
            assert_eq!(scheme(header), None, "{header}");
        }
    }

    #[test]
    fn a_tokens_life_is_bounded() {
        let (value, life) = read_token(br#"{"access_token":"abc"}"#).unwrap();
        assert_eq!((value.to_str().unwrap(), life.as_secs()), ("Bearer abc", 54));
        assert!(value.is_sensitive());
        let (_, life) = read_token(br#"{"token":"abc","expires_in":300}"#).unwrap();
        assert_eq!(life.as_secs(), 290);
        for body in ["", "{}", r#"{"token":""}"#, r#"{"token":"a\nb"}"#] {
            assert!(read_token(body.as_bytes()).is_none(), "{body}");
        }
    }

    #[test]
    fn a_forgotten_token_is_not_sent_again() {
        let auth = Auth::new(&RegistryAccess::default());
        let scope = TokenScope::pull("a");
        auth.keep(&scope, HeaderValue::from_static("Bearer 1"), Duration::from_secs(60));
        auth.forget(&scope, &HeaderValue::from_static("Bearer 0"));
        assert!(auth.token(&scope).is_some());
        auth.forget(&scope, &HeaderValue::from_static("Bearer 1"));
        assert!(auth.token(&scope).is_none());
        auth.keep(&scope, HeaderValue::from_static("Bearer 2"), Duration::ZERO);
        assert!(auth.token(&scope).is_none());
    }
}
