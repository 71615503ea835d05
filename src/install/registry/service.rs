//! Shared parts of the registry's services: the certificate, and waiting until they listen.

use std::time::Duration;

use crate::host::part::Part;
use crate::install::InstallError;
use crate::install::certs::Keys;

/// The certificate and key that the services use.
pub(super) const CERTIFICATES: &[&str] = &["/etc/registry/ssl/registry.crt", "/etc/registry/ssl/registry.key"];

/// The registry's certificate and its key.
pub fn pair(keys: &Keys) -> Result<Vec<Part>, InstallError> {
    let pair = keys.registry()?;
    Ok(vec![
        Part::file("/etc/registry/ssl/registry.crt", pair.certificate.clone()),
        Part::secret_file("/etc/registry/ssl/registry.key", pair.key.clone()),
    ])
}

/// Waits until the port is open: systemd reports the service as active before it listens.
pub fn listening(port: u16) -> Part {
    Part::wait(
        format!("Wait until the registry listens on port {port}"),
        // One of the two files may be missing.
        format!("cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -qiE ':{port:04X} [0-9A-F]+:0000 0A'"),
        Duration::from_secs(30),
    )
}
