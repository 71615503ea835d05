//! Checks each request of a registry client against its [`Egress`], before any connection or DNS lookup.

use reqwest::Url;

use super::egress::{Barred, Egress, RegistryHosts};
use super::registry::RegistryAccess;

/// Whether a request may include the credentials.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ShownLogin {
    Credentials,
    Nothing,
}

/// The rules for one registry.
pub(super) struct Gate {
    base: Url,
    egress: Egress,
    hosts: RegistryHosts,
    /// Every connection goes to the registry, whatever the URL says.
    one_way: bool,
    /// The user has disabled TLS or its verification.
    lenient: bool,
}

impl Gate {
    pub fn new(access: &RegistryAccess, base: &Url) -> Self {
        Self {
            base: base.clone(),
            hosts: RegistryHosts::new(access.egress.hosts()),
            egress: access.egress.clone(),
            one_way: access.socket.is_some(),
            lenient: access.plain_http || access.skip_tls_verify,
        }
    }

    /// Whether this URL has the registry's own origin.
    pub fn is_own(&self, url: &Url) -> bool {
        url.origin() == self.base.origin()
    }

    /// Checks whether a request to `url` is allowed, and whether it may include the credentials. For a token request, `realm` is the URL of
    /// the token server, which may see the user name and password like the registry.
    pub fn check(&self, url: &Url, realm: Option<&Url>) -> Result<ShownLogin, Barred> {
        if self.is_own(url) {
            return Ok(ShownLogin::Credentials);
        }
        if self.one_way {
            return Err(Barred::Jump);
        }
        let known = self.hosts.may_lead(&self.base, url);
        if let Egress::Inside { setting, .. } = &self.egress
            && !known
        {
            return Err(Barred::Host { setting: setting.clone() });
        }
        // Signed blob store URLs reject a second authorization, and other hosts must not see it.
        match realm {
            Some(realm) if realm.origin() == url.origin() => {
                let safe = url.scheme() == "https" || self.lenient && known;
                if safe { Ok(ShownLogin::Credentials) } else { Err(Barred::PlainPassword) }
            }
            _ => Ok(ShownLogin::Nothing),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::image::AllowedHost;

    fn gate(access: RegistryAccess) -> Gate {
        let scheme = if access.plain_http { "http" } else { "https" };
        let base = Url::parse(&format!("{scheme}://{}/", access.host)).unwrap();
        Gate::new(&access, &base)
    }

    fn check(gate: &Gate, url: &str, token: bool) -> Result<ShownLogin, Barred> {
        let url = Url::parse(url).unwrap();
        gate.check(&url, token.then_some(&url))
    }

    fn registry() -> RegistryAccess {
        RegistryAccess { host: "reg.local:5000".into(), ..Default::default() }
    }

    #[test]
    fn inside_only_known_hosts_are_asked() {
        let allowed = vec![
            AllowedHost::named("Auth.Local"),
            AllowedHost::named("10.0.0.7"),
            AllowedHost::named("fd00:0::7"),
            AllowedHost::named("no host"),
        ];
        let egress = Egress::Inside { allowed, setting: "the field".into() };
        let gate = gate(RegistryAccess { egress, ..registry() });
        let known = [
            "https://reg.local:5000/v2/",
            "https://reg.local/token",
            "https://auth.local:8443/token",
            "https://10.0.0.7/token",
            "https://[fd00::7]/token",
        ];
        for url in known {
            assert_eq!(check(&gate, url, true), Ok(ShownLogin::Credentials), "{url}");
        }
        assert_eq!(check(&gate, "https://auth.local/blob", false), Ok(ShownLogin::Nothing));
        let barred = [
            "https://evil.example/",
            "https://reg.local.evil.example/",
            "https://auth.local@evil.example/",
            "https://10.0.0.8/",
            "https://xauth.local/",
            "https://127.0.0.1/",
            "https://[::ffff:10.0.0.8]/",
        ];
        for url in barred {
            for token in [false, true] {
                assert_eq!(check(&gate, url, token), Err(Barred::Host { setting: "the field".into() }), "{url}");
            }
        }
        assert_eq!(check(&gate, "http://auth.local/token", true), Err(Barred::PlainPassword));
    }

    #[test]
    fn outside_passwords_need_tls_or_the_same_host() {
        let outside = gate(RegistryAccess { egress: Egress::connected(), ..registry() });
        assert_eq!(check(&outside, "https://auth.example/token", true), Ok(ShownLogin::Credentials));
        assert_eq!(check(&outside, "https://store.example/blob", false), Ok(ShownLogin::Nothing));
        assert_eq!(check(&outside, "http://auth.example/token", true), Err(Barred::PlainPassword));
        assert_eq!(check(&outside, "http://reg.local/token", true), Err(Barred::PlainPassword));

        let plain = RegistryAccess { plain_http: true, egress: Egress::connected(), ..registry() };
        let trusted = vec![AllowedHost::named("auth.local")];
        let named = gate(RegistryAccess { egress: Egress::Connected { trusted }, ..plain.clone() });
        let plain = gate(plain);
        assert_eq!(check(&plain, "http://reg.local:5001/token", true), Ok(ShownLogin::Credentials));
        assert_eq!(check(&plain, "http://auth.local/token", true), Err(Barred::PlainPassword));
        assert_eq!(check(&named, "http://auth.local/token", true), Ok(ShownLogin::Credentials));
    }

    #[test]
    fn a_token_server_that_redirects_gives_no_credentials_away() {
        let gate = gate(RegistryAccess { egress: Egress::connected(), ..registry() });
        let [realm, next] =
            ["https://auth.example/token", "https://other.example/token"].map(|url| Url::parse(url).unwrap());
        assert_eq!(gate.check(&next, Some(&realm)), Ok(ShownLogin::Nothing));
    }

    #[test]
    fn behind_a_jump_host_there_is_the_registry_alone() {
        let egress = Egress::Inside { allowed: vec![AllowedHost::named("auth.local")], setting: String::new() };
        let gate = gate(RegistryAccess { egress, socket: Some("/run/x".into()), ..registry() });
        assert_eq!(check(&gate, "https://reg.local:5000/v2/", false), Ok(ShownLogin::Credentials));
        assert_eq!(check(&gate, "https://auth.local/", true), Err(Barred::Jump));
        assert_eq!(check(&gate, "https://reg.local:5001/token", true), Err(Barred::Jump));
    }
}
