//! Registry authentication: discovers the scheme, and fetches a token if one is required.

use reqwest::header::{ACCEPT, HeaderValue};
use reqwest::{Method, Response, Url};
use secrecy::{ExposeSecret, SecretString};

use super::auth::{self, Authorization, Scheme, TokenScope};
use super::client::RegistryClient;
use super::error::{FailedAction, RegistryError, RegistryReason};
use super::retry;
use super::transport::{Call, CallBody, challenges};

/// A token is a few kilobytes.
const LARGEST_TOKEN: u64 = 1 << 20;

impl RegistryClient {
    /// Returns the authorization for a call, logging in if needed.
    pub(super) async fn authorization(
        &self,
        call: &Call<'_>,
        scope: &TokenScope,
    ) -> Result<Option<Authorization>, RegistryError> {
        let auth = &self.inner.auth;
        let scheme = match auth.scheme() {
            Some(scheme) => scheme,
            None => {
                let _one_at_a_time = auth.login.lock().await;
                match auth.scheme() {
                    Some(scheme) => scheme,
                    None => self.discover().await?,
                }
            }
        };
        if auth.refused() {
            return Err(self.refused_before(&call.subject));
        }
        match scheme {
            Scheme::Open => Ok(None),
            Scheme::Basic => Ok(auth.basic().map(|value| Authorization { value, fresh: true })),
            Scheme::Bearer { realm, service } => {
                if let Some(value) = auth.token(scope) {
                    return Ok(Some(Authorization { value, fresh: false }));
                }
                let _one_at_a_time = auth.login.lock().await;
                if auth.refused() {
                    return Err(self.refused_before(&call.subject));
                }
                match auth.token(scope) {
                    Some(value) => Ok(Some(Authorization { value, fresh: false })),
                    None => self.fetch_token(&realm, service.as_deref(), scope, &call.subject).await.map(Some),
                }
            }
        }
    }

    fn refused_before(&self, subject: &FailedAction) -> RegistryError {
        let (subject, said) = (Box::new(subject.clone()), Box::new(RegistryReason::default()));
        RegistryError::Unauthorized { subject, credentials: true, said }
    }

    /// Discovers the authentication scheme (distribution specification, "Determining Support"). Tries the password immediately, so that a
    /// wrong one is sent once and not with every call.
    async fn discover(&self) -> Result<Scheme, RegistryError> {
        let auth = &self.inner.auth;
        let subject = self.subject("", "asking how to log in");
        let probe = Call::new(Method::GET, self.transport().url("")?, subject.clone());
        let response = self.patiently(&probe, None).await?;
        let scheme = match response.status().as_u16() {
            401 => auth::choose_scheme(&challenges(&response)).ok_or_else(|| RegistryError::Protocol {
                subject: Box::new(subject.clone()),
                reason: "it requires an unsupported authentication scheme (Basic and Bearer are supported)".into(),
            })?,
            // Some registries do not serve this endpoint; the actual call will show whether a login is needed.
            _ => Scheme::Open,
        };
        if let (Scheme::Basic, Some(value)) = (&scheme, auth.basic()) {
            let response = self.patiently(&probe, Some(&value)).await?;
            if response.status().as_u16() == 401 {
                auth.refuse();
                auth.learn(scheme);
                return Err(self.transport().refusal(response, &subject, true).await);
            }
        }
        auth.learn(scheme.clone());
        Ok(scheme)
    }

    /// Sends a login request, retrying on transient failures.
    async fn patiently(&self, call: &Call<'_>, value: Option<&HeaderValue>) -> Result<Response, RegistryError> {
        let mut attempt = 1;
        loop {
            let (error, asked) = match self.transport().send(call, value).await {
                Ok(response) if !matches!(response.status().as_u16(), 408 | 429 | 500..) => return Ok(response),
                Ok(response) => {
                    let asked = crate::retry::asked(response.headers());
                    (self.transport().refusal(response, &call.subject, value.is_some()).await, asked)
                }
                Err(error) => (error, None),
            };
            match retry::next(&self.transport().patience, &error, attempt, asked) {
                Some(pause) => tokio::time::sleep(pause).await,
                None => return Err(error),
            }
            attempt += 1;
        }
    }

    async fn fetch_token(
        &self,
        realm: &Url,
        service: Option<&str>,
        scope: &TokenScope,
        subject: &FailedAction,
    ) -> Result<Authorization, RegistryError> {
        let auth = &self.inner.auth;
        let mut url = realm.clone();
        let identity = auth.identity_token();
        if identity.is_none() {
            let mut query = url.query_pairs_mut();
            query.extend_pairs(service.map(|service| ("service", service)));
            query.extend_pairs(scope.0.iter().map(|scope| ("scope", scope)));
        }
        let basic = auth.basic();
        let subject = FailedAction {
            action: format!("asking {} for a token for {}", realm.host_str().unwrap_or_default(), subject.action),
            ..subject.clone()
        };
        let protocol =
            |reason: &str| RegistryError::Protocol { subject: Box::new(subject.clone()), reason: reason.into() };
        let mut call =
            Call::new(Method::GET, url, subject.clone()).header(ACCEPT, HeaderValue::from_static("application/json"));
        call.token_server = true;
        if let Some(token) = identity {
            (call.method, call.body) = (Method::POST, CallBody::Login(refreshing(realm, service, scope, token)));
        }
        let response = self.patiently(&call, basic.as_ref()).await?;
        if response.status().as_u16() >= 300 {
            // RFC 6749, 5.2: an expired or revoked token results in 400.
            if response.status().as_u16() == 401 && basic.is_some() || identity.is_some() {
                auth.refuse();
            }
            return Err(self.transport().refusal(response, &subject, auth.has_credentials()).await);
        }
        let body = self.transport().body(response, LARGEST_TOKEN, &subject).await?;
        let body = body.ok_or_else(|| protocol("its token is too large"))?;
        let (value, life) = auth::read_token(&body).ok_or_else(|| protocol("its token server sent no token"))?;
        auth.keep(scope, value.clone(), life);
        Ok(Authorization { value, fresh: true })
    }
}

/// Builds the form that exchanges an identity token for an access token (distribution project, "Docker Registry v2 authentication using
/// OAuth2").
fn refreshing(realm: &Url, service: Option<&str>, scope: &TokenScope, token: &SecretString) -> SecretString {
    let mut form = realm.clone();
    form.set_query(None);
    form.query_pairs_mut()
        .append_pair("grant_type", "refresh_token")
        .append_pair("client_id", "kk")
        .append_pair("service", service.unwrap_or_default())
        .append_pair("scope", &scope.0.join(" "))
        .append_pair("refresh_token", token.expose_secret());
    SecretString::from(form.query().unwrap_or_default())
}
