//! Harbor's accounts, permissions and projects.

use std::collections::BTreeMap;

use secrecy::SecretString;

use crate::cluster::Cluster;
use crate::image::harbor::{HarborSetup, NO_LIMIT, Project, RobotAccount};
use crate::install::{InstallError, RegistryAccounts};
use crate::oci::RegistryPath;
use crate::quantity::parse_quantity;

/// Harbor's administrator.
pub const ADMIN: &str = "admin";

/// The name of the site file with the administrator's password, without its extension.
pub const ADMIN_FILE: &str = "harbor-admin";

/// The login names of the robot accounts. Harbor prefixes the names they are created with by `robot$`.
pub const OPERATOR: &str = "robot$kk-operator";
pub const NODES: &str = "robot$kk-nodes";

const PREFIX: &str = "robot$";

/// Harbor writes passwords unquoted into a file that Compose reads, where these characters are special.
const UNFIT: [char; 6] = ['$', '#', '\'', '"', '\\', '`'];

/// The password rule: Harbor's own, plus no characters that are special to Compose.
pub(super) const RULE: &str = "Harbor needs 8 to 128 letters, digits and signs, with an upper-case letter, a lower-case letter and a digit; without blanks, quotes, $, # and backslashes.";

/// Whether a password satisfies [`RULE`].
pub fn fits(password: &str) -> bool {
    let has = |kind: fn(&char) -> bool| password.chars().any(|letter| kind(&letter));
    (8..=128).contains(&password.len())
        && password.chars().all(|letter| letter.is_ascii_graphic() && !UNFIT.contains(&letter))
        && has(char::is_ascii_uppercase)
        && has(char::is_ascii_lowercase)
        && has(char::is_ascii_digit)
}

/// Returns the projects for these registry paths and from the cluster file, and the robot accounts for nodes and the operator.
pub fn wanted<'a>(
    cluster: &Cluster,
    places: impl Iterator<Item = &'a RegistryPath>,
    accounts: &RegistryAccounts,
) -> HarborSetup {
    let project = |place: &RegistryPath| Some((place.project()?.to_owned(), Project::default()));
    let mut projects: BTreeMap<String, Project> = places.filter_map(project).collect();
    for (name, named) in &cluster.spec.registry.harbor.projects {
        let quota = parse_quantity(&named.quota).and_then(|bytes| i64::try_from(bytes).ok()).unwrap_or(NO_LIMIT);
        // Harbor would remove images that the cluster needs: see `check_projects`.
        let keep_tags = named.keep_tags.filter(|_| !projects.contains_key(name));
        projects.insert(name.clone(), Project { public: Some(named.public), quota: Some(quota), keep_tags });
    }
    let robot = |name: &str, secret: &SecretString, may_push: bool| RobotAccount {
        name: name.trim_start_matches(PREFIX).to_owned(),
        login: name.to_owned(),
        secret: secret.clone(),
        may_push,
    };
    HarborSetup {
        projects,
        password_before: accounts.harbor.as_ref().and_then(|secrets| secrets.admin_before.clone()),
        robots: vec![robot(NODES, &accounts.nodes.password, false), robot(OPERATOR, &accounts.operator.password, true)],
    }
}

/// Fails if a project with `keepTags` contains bundle images (at `places`), because Harbor could delete their tags.
pub fn check_projects(cluster: &Cluster, places: &[RegistryPath]) -> Result<(), InstallError> {
    let projects = &cluster.spec.registry.harbor.projects;
    let keeps = |project: &str| projects.get(project).is_some_and(|project| project.keep_tags.is_some());
    match places.iter().filter_map(RegistryPath::project).find(|project| keeps(project)) {
        Some(project) => Err(InstallError::KeepTags { project: project.to_owned() }),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passwords_that_harbor_takes() {
        for (password, is_fine) in [
            ("Harbor12345", true),
            ("Harbor@2026", true),
            ("Ab1", false),
            ("nocapital12345", false),
            ("NOSMALL12345", false),
            ("NoDigitAtAll", false),
            ("Pa$s7wordX", false),
            ("Pass word 1", false),
        ] {
            assert_eq!(fits(password), is_fine, "{password}");
        }
    }
}
