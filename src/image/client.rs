//! The client for one registry: requests with authentication, timeouts and retries.

use std::sync::Arc;
use std::time::Duration;

use reqwest::{Method, Response};

use super::auth::{self, Auth, Authorization, Scheme, TokenScope};
use super::error::{FailedAction, RegistryError};
use super::registry::RegistryAccess;
use super::retry;
use super::transport::{Call, Transport, challenges};

/// A client for one registry and one set of credentials. Cheap to clone; all clones share connections and tokens.
#[derive(Clone)]
pub struct RegistryClient {
    pub(super) inner: Arc<Inner>,
}

pub(super) struct Inner {
    transport: Transport,
    pub auth: Auth,
}

impl RegistryClient {
    /// Sets up TLS without connecting.
    pub fn new(access: &RegistryAccess) -> Result<Self, RegistryError> {
        let transport = Transport::new(access)?;
        Ok(Self { inner: Arc::new(Inner { transport, auth: Auth::new(access) }) })
    }

    /// Returns the registry host as written in image references.
    pub fn host(&self) -> &str {
        self.transport().host()
    }

    /// Checks that the registry responds and accepts the credentials, if any.
    ///
    /// A registry with a token server checks credentials when it issues a token, so this requests one without a scope.
    pub async fn login(&self) -> Result<(), RegistryError> {
        let call = Call::new(Method::GET, self.transport().url("")?, self.subject("", "logging in"));
        self.call(&call, &TokenScope::default()).await.map(|_| ())
    }

    pub(super) fn transport(&self) -> &Transport {
        &self.inner.transport
    }

    pub(super) fn subject(&self, repository: &str, action: impl Into<String>) -> FailedAction {
        let (host, proxy) = (self.host().to_string(), self.transport().proxy.clone());
        FailedAction { host, repository: repository.to_string(), action: action.into(), proxy }
    }

    /// Sends a request, retrying while that may help. Returns only successful responses.
    pub(super) async fn call(&self, call: &Call<'_>, scope: &TokenScope) -> Result<Response, RegistryError> {
        let mut renewed = false;
        let mut attempt = 1;
        loop {
            let (error, asked) = match self.attempt(call, scope, &mut renewed).await {
                Ok(Some(response)) => return Ok(response),
                // The authorization was renewed, which does not count as a failed attempt.
                Ok(None) => continue,
                Err(failed) => failed,
            };
            match retry::next(&self.transport().patience, &error, attempt, asked) {
                Some(pause) if call.repeat => tokio::time::sleep(pause).await,
                _ => return Err(error),
            }
            attempt += 1;
        }
    }

    /// Calls the registry's own API, which takes the user name and password with each request. Retries until the status is a success or one
    /// of `but`.
    pub(super) async fn call_with_password(&self, call: &Call<'_>, but: &[u16]) -> Result<Response, RegistryError> {
        let password = self.inner.auth.basic();
        let mut attempt = 1;
        loop {
            let (error, asked) = match self.transport().send(call, password.as_ref()).await {
                Ok(response) if response.status().is_success() || but.contains(&response.status().as_u16()) => {
                    return Ok(response);
                }
                Ok(response) => {
                    let asked = crate::retry::asked(response.headers());
                    (self.transport().refusal(response, &call.subject, password.is_some()).await, asked)
                }
                Err(error) => (error, None),
            };
            match retry::next(&self.transport().patience, &error, attempt, asked) {
                Some(pause) if call.repeat => tokio::time::sleep(pause).await,
                _ => return Err(error),
            }
            attempt += 1;
        }
    }

    /// Makes one attempt. `None` means that the authorization was renewed and the caller should retry immediately. An error includes the
    /// delay that the server requested.
    async fn attempt(
        &self,
        call: &Call<'_>,
        scope: &TokenScope,
        renewed: &mut bool,
    ) -> Result<Option<Response>, (RegistryError, Option<Duration>)> {
        let plain = |error| (error, None);
        let auth = &self.inner.auth;
        let authorization = self.authorization(call, scope).await.map_err(plain)?;
        let value = authorization.as_ref().map(|authorization| &authorization.value);
        let response = self.transport().send(call, value).await.map_err(plain)?;
        // A redirect that is not followed is a valid response too; see Transport::send.
        if response.status().is_success() || call.method == Method::HEAD && response.status().is_redirection() {
            return Ok(Some(response));
        }
        let status = response.status().as_u16();
        if status == 401 && !*renewed && self.renew(&response, scope, authorization.as_ref()) {
            *renewed = true;
            return Ok(None);
        }
        let asked = crate::retry::asked(response.headers());
        let sent = authorization.is_some() && auth.has_credentials();
        let error = match self.transport().refusal(response, &call.subject, sent).await {
            // The token server accepted the credentials, so the password is not the problem.
            RegistryError::Unauthorized { subject, said, credentials: true }
                if matches!(auth.scheme(), Some(Scheme::Bearer { .. })) =>
            {
                RegistryError::Forbidden { subject, said }
            }
            error => error,
        };
        Err((error, asked))
    }

    /// Handles a 401. Returns whether there is a new authorization to try.
    fn renew(&self, response: &Response, scope: &TokenScope, sent: Option<&Authorization>) -> bool {
        let auth = &self.inner.auth;
        if !self.transport().is_own(response.url()) {
            return false;
        }
        let offered = auth::choose_scheme(&challenges(response));
        match (sent, offered) {
            // The registry allows anonymous access in general, but not for this request.
            (None, Some(scheme @ Scheme::Bearer { .. })) => {
                auth.learn(scheme);
                true
            }
            (None, Some(Scheme::Basic)) if auth.has_credentials() => {
                auth.learn(Scheme::Basic);
                true
            }
            (Some(sent), _) if !sent.fresh && auth.scheme() != Some(Scheme::Basic) => {
                auth.forget(scope, &sent.value);
                true
            }
            _ => false,
        }
    }
}
