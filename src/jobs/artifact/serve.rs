//! `kk artifact serve`: serves a bundle as a read-only registry, directly from its file.

use std::io::{self, Read};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use tokio::net::TcpListener;
use tokio::sync::watch;

use crate::bundle::{Bundle, Verified};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::image::manifest::LARGEST_DOCUMENT;
use crate::image::referrer::Referrer;
use crate::image::serve::listen::{BlobSource, RequestWatcher};
use crate::image::serve::{RegistryServer, Served, ServerLimits, Shelf, tls};
use crate::jobs::bundle::open_bundle;
use crate::quantity;

/// The options of `kk artifact serve`.
pub struct ArtifactServeOptions {
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    pub listen: SocketAddr,
    /// The PEM files of the certificate and its key.
    pub tls: Option<(PathBuf, PathBuf)>,
}

/// A running registry.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Serving {
    pub path: PathBuf,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    /// `http://127.0.0.1:5000`
    pub url: String,
    /// The address and port that clients use.
    pub address: SocketAddr,
    pub tls: bool,
    /// Names of repositories, with their source registry.
    pub repositories: Vec<String>,
    pub images: usize,
}

/// Verifies the bundle, serves it, and shuts down gracefully on SIGINT or SIGTERM. Calls `ready` once it is listening.
pub async fn run(
    options: ArtifactServeOptions,
    events: Events,
    ready: impl FnOnce(&Serving) -> Result<(), JobError>,
) -> Result<(), JobError> {
    let tls = options.tls.as_ref().map(|(certificate, key)| certificate_of(certificate, key)).transpose()?;
    // Bind before reading the bundle, so that a port in use is reported immediately.
    let listener = TcpListener::bind(options.listen).await.map_err(|source| {
        JobError::internal(format!("cannot listen on {}", options.listen), source)
            .hint("--listen 127.0.0.1:0 takes any port that is free")
    })?;
    let address = listener.local_addr().map_err(|source| JobError::internal("cannot read the port", source))?;
    let mut stop = stopped()?;
    let bundle = tokio::select! {
        bundle = open_bundle::proven_bundle(&options.bundle, open_bundle::Proof::Before, &events) => bundle?,
        _ = stop.wait_for(|stop| *stop) => return Ok(()),
    };
    let shelf = shelf(&bundle)?;
    let scheme = if tls.is_some() { "https" } else { "http" };
    let serving = Serving {
        path: bundle.path().to_owned(),
        digest: bundle.digest(),
        url: format!("{scheme}://{address}"),
        address,
        tls: tls.is_some(),
        repositories: shelf.names().into_iter().map(str::to_owned).collect(),
        images: bundle.inventory().images.len(),
    };
    if !address.ip().is_loopback() && tls.is_none() {
        let message = format!("Anyone who can reach {address} can read the images, over plain HTTP.");
        events.emit(Event::Warning { message });
    }
    ready(&serving)?;
    let (source, limits) = (Arc::new(BundleBlobs(bundle)), ServerLimits::default());
    RegistryServer { shelf, source, tls, watch: tell(events), limits }.run(listener, stop).await;
    Ok(())
}

fn certificate_of(certificate: &Path, key: &Path) -> Result<Arc<rustls::ServerConfig>, JobError> {
    let unreadable = |path: &Path| {
        let message = format!("cannot read {}", path.display());
        move |source: io::Error| JobError::new(Kind::File, message).because(source)
    };
    let chain = disk::read_text(certificate, DocumentKind::Certificates).map_err(unreadable(certificate))?;
    let key_text = disk::read_secret(key, DocumentKind::PrivateKey).map_err(unreadable(key))?;
    tls::server_config(&chain, &key_text).map_err(|error| {
        let message = format!("{} and {} cannot be served with", certificate.display(), key.display());
        JobError::new(Kind::File, message).because(error)
    })
}

/// Returns a flag that becomes true on SIGINT or SIGTERM.
fn stopped() -> Result<watch::Receiver<bool>, JobError> {
    use tokio::signal::unix::{SignalKind, signal};
    let handle = |kind| signal(kind).map_err(|source| JobError::internal("cannot watch for signals", source));
    let (mut interrupt, mut terminate) = (handle(SignalKind::interrupt())?, handle(SignalKind::terminate())?);
    let (sender, receiver) = watch::channel(false);
    tokio::spawn(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
        let _ = sender.send(true);
    });
    Ok(receiver)
}

/// Builds the catalog of the bundle's images and referrers.
fn shelf(bundle: &Bundle<Verified>) -> Result<Shelf, JobError> {
    let inventory = bundle.inventory();
    // The other given bundles contain whatever a delta omits, or it would have been rejected.
    let mut shelf = Shelf::of(inventory, |_| true);
    let mut found = Vec::new();
    for (digest, object) in shelf.manifests().filter(|(_, object)| object.size <= LARGEST_DOCUMENT) {
        let unreadable = |source: io::Error| {
            JobError::new(Kind::Bundle, format!("the bundle {} cannot be read", bundle.path().display()))
                .because(source)
        };
        let mut bytes = Vec::new();
        let reader = bundle.open_blob(&digest).map_err(|error| unreadable(io::Error::other(error)))?;
        reader.take(LARGEST_DOCUMENT).read_to_end(&mut bytes).map_err(unreadable)?;
        found.extend(Referrer::read(digest, &object.media_type, &bytes));
    }
    for (subject, referrer) in &found {
        shelf.refer(*subject, referrer);
    }
    Ok(shelf)
}

/// Returns a callback that reports requests as events.
fn tell(events: Events) -> RequestWatcher {
    Arc::new(move |served: Served| {
        let Served { peer, method, address, status, bytes, failure } = served;
        let title = format!("{method} {address}");
        if let Some(failure) = failure {
            events.emit(Event::Warning { message: format!("{title} of {peer} was cut off: {failure}") });
        }
        events.emit(Event::ItemDone { title, detail: format!("{status}, {} to {peer}", quantity::bytes(bytes)) });
    })
}

/// Serves blobs from a bundle.
struct BundleBlobs(Arc<Bundle<Verified>>);

impl BlobSource for BundleBlobs {
    fn open(&self, digest: &Digest, from: u64) -> io::Result<Box<dyn Read + Send>> {
        if from == 0 {
            return Ok(Box::new(self.0.open_blob(digest).map_err(io::Error::other)?));
        }
        Ok(Box::new(self.0.open_blob_at(digest, from).map_err(io::Error::other)?))
    }

    fn reader_memory(&self, digest: &Digest) -> u64 {
        self.0.reader_memory(&crate::bundle::inventory::blob_path(digest))
    }
}
