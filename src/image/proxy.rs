//! Proxy settings from the environment, used on the connected side. Loopback addresses always bypass the proxy.

use std::env;

use hyper::Uri;
use hyper_util::client::proxy::matcher::Matcher;
use reqwest::{ClientBuilder, NoProxy, Proxy, Url};

/// Always excluded, even if `NO_PROXY` does not list them.
const LOOPBACK: &str = "localhost,127.0.0.0/8,::1";

/// Selects the proxy for each request.
#[derive(Clone, Debug)]
pub struct Proxies {
    http: String,
    https: String,
    none: String,
    matcher: std::sync::Arc<Matcher>,
}

impl Proxies {
    /// Reads `HTTP_PROXY`, `HTTPS_PROXY`, `ALL_PROXY` and `NO_PROXY`, in upper or lower case.
    pub fn of_environment() -> Self {
        let set = |name: &str| [name.to_owned(), name.to_lowercase()].into_iter().find_map(|name| env::var(name).ok());
        let all = set("ALL_PROXY").unwrap_or_default();
        let or_all = |name| set(name).filter(|value| !value.trim().is_empty()).unwrap_or_else(|| all.clone());
        Self::new(or_all("HTTP_PROXY"), or_all("HTTPS_PROXY"), &set("NO_PROXY").unwrap_or_default())
    }

    fn new(http: String, https: String, none: &str) -> Self {
        let none = [none, LOOPBACK].into_iter().filter(|one| !one.trim().is_empty()).collect::<Vec<_>>().join(",");
        let matcher = Matcher::builder().http(http.clone()).https(https.clone()).no(none.clone()).build();
        Self { http, https, none, matcher: matcher.into() }
    }

    /// Configures a client to use these proxies.
    pub fn apply(&self, builder: ClientBuilder) -> ClientBuilder {
        let made = [(&self.http, Proxy::http as fn(String) -> _), (&self.https, Proxy::https)];
        let made = made.into_iter().filter(|(address, _)| !address.trim().is_empty());
        // Ignore an unparsable proxy address, as other tools do.
        let made = made.filter_map(|(address, make)| make(address.trim().to_owned()).ok());
        made.fold(builder.no_proxy(), |builder, proxy| builder.proxy(proxy.no_proxy(NoProxy::from_string(&self.none))))
    }

    /// Returns the host and port of the proxy used for a URL, for messages.
    pub fn of(&self, url: &Url) -> Option<String> {
        let asked: Uri = url.as_str().parse().ok()?;
        let proxy = self.matcher.intercept(&asked)?;
        let host = proxy.uri().host()?.to_owned();
        Some(proxy.uri().port_u16().map_or(host.clone(), |port| format!("{host}:{port}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_machine_is_asked_itself() {
        let proxies = Proxies::new("http://me:hush@proxy.example.com:3128".into(), String::new(), "example.org");
        let of = |url: &str| proxies.of(&Url::parse(url).unwrap());
        assert_eq!(of("http://example.com/a").as_deref(), Some("proxy.example.com:3128"));
        for url in ["http://localhost:5000/", "http://127.0.0.1/", "http://127.1.2.3:80/", "http://[::1]:5000/"] {
            assert_eq!(of(url), None, "{url}");
        }
        assert_eq!((of("http://sub.example.org/"), of("https://example.com/")), (None, None));
    }
}
