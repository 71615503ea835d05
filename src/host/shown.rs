//! Fetches the certificate that a host presents on a port. Sends nothing after the handshake.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

use super::{Machine, PortStream};
use crate::handshake::AcceptAnyCertificate;

/// Returns the first certificate that the server presents, or `None` if there is none within `limit`. Uses the route of the host's session,
/// if given.
///
/// The certificate is not verified. Servers that require a client certificate present their own first.
pub async fn shown(session: Option<&dyn Machine>, address: &str, port: u16, limit: Duration) -> Option<Vec<u8>> {
    let name = ServerName::try_from(address.to_owned()).ok()?;
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = Arc::new(AcceptAnyCertificate::new(provider.clone()));
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .ok()?
        .dangerous()
        .with_custom_certificate_verifier(verifier.clone())
        .with_no_client_auth();
    let handshake = async {
        let detour = match session {
            Some(machine) => machine.detour(port).await.map_err(io::Error::other)?,
            None => None,
        };
        let stream = match detour {
            Some(wire) => wire,
            None => Box::new(TcpStream::connect((address, port)).await?) as Box<dyn PortStream>,
        };
        TlsConnector::from(Arc::new(config)).connect(name, stream).await
    };
    // Ignore the handshake result: only the presented certificate matters.
    let _ = tokio::time::timeout(limit, handshake).await;
    verifier.seen()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn where_nothing_listens_nothing_is_shown() {
        let limit = Duration::from_millis(500);
        assert_eq!(shown(None, "127.0.0.1", 1, limit).await, None);
        assert_eq!(shown(None, "no address", 1, limit).await, None);
        // A server that listens but never responds.
        let mute = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        assert_eq!(shown(None, "127.0.0.1", mute.local_addr().unwrap().port(), limit).await, None);
    }
}
