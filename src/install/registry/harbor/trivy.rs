//! Installs Trivy's vulnerability databases from the bundle. By default, Harbor downloads them from the Internet every six hours.

use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::host::part::{Archive, BundleFile, Part};
use crate::host::quote;
use crate::install::sources::image_in;
use crate::install::{Inputs, InstallError};

/// An artifact with one layer: a `.tar.gz` of a database and its metadata.
struct TrivyDatabase {
    /// The repository that Trivy pulls (`pkg/db`, `pkg/javadb` of Trivy).
    repository: &'static str,
    /// Relative to the adapter's data directory.
    folder: &'static str,
    file: &'static str,
}

/// The image with the index of Java libraries.
pub const JAVA: &str = "ghcr.io/aquasecurity/trivy-java-db";

const VULNERABILITIES: TrivyDatabase =
    TrivyDatabase { repository: "ghcr.io/aquasecurity/trivy-db", folder: "db", file: "trivy.db" };

/// Maps Java archives to libraries. Without it, Trivy fails on every image that contains a Java archive.
const LIBRARIES: TrivyDatabase = TrivyDatabase { repository: JAVA, folder: "java-db", file: "trivy-java.db" };

/// The user of Trivy's container.
const OWNER: &str = "10000:10000";

/// Whether Trivy is enabled but cannot scan images with Java archives.
pub fn lacks_java(cluster: &Cluster, inventory: &Inventory) -> bool {
    let wanted = cluster.spec.registry.kind.is_harbor() && cluster.spec.registry.harbor.trivy;
    wanted && image_in(inventory, JAVA).is_none()
}

/// Installs the databases where Trivy expects them. `data` is Harbor's data directory. Fails if the bundle lacks the vulnerability
/// database.
pub(super) fn databases(inputs: &Inputs, data: &str) -> Result<Vec<Part>, InstallError> {
    let missing = || InstallError::MissingImage { reference: format!("{}:2", VULNERABILITIES.repository) };
    let mut parts = parts(inputs, data, &VULNERABILITIES).ok_or_else(missing)?;
    parts.extend(self::parts(inputs, data, &LIBRARIES).into_iter().flatten());
    Ok(parts)
}

fn parts(inputs: &Inputs, data: &str, database: &TrivyDatabase) -> Option<Vec<Part>> {
    let image = inputs.inventory.image(image_in(inputs.inventory, database.repository)?)?;
    // The first blob of an artifact is its configuration.
    let layer = image.parts().find_map(|(_, blobs)| blobs.get(1))?;
    let blob = inputs.inventory.blob(layer)?;
    let folder = format!("{}/trivy-adapter/trivy/{}", data.trim_end_matches('/'), database.folder);
    let word = quote(&folder);
    Some(vec![
        Part::Archive(Archive {
            name: format!("trivy-{}", database.folder),
            source: BundleFile { path: blob.path(), sha256: blob.digest, size: blob.size },
            directory: folder.clone(),
            strip: 0,
            members: vec![database.file.into(), "metadata.json".into()],
        }),
        Part::command(
            format!("Let Trivy read {}", database.file),
            format!("[ -z \"$(find {word} ! -user 10000)\" ]"),
            format!("chown -R {OWNER} {word}"),
        ),
    ])
}
