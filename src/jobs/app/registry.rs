//! The registry for an application's images in a cluster that `kk` did not install. Such nodes have no mirror from `kk`, so the objects
//! refer to the site's registry directly.

use std::collections::BTreeMap;
use std::path::PathBuf;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use crate::application::ApplicationSpec;
use crate::bundle::Inventory;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::install::registry::PlacedImage;
use crate::jobs::artifact::images::push::NamedRegistry;
use crate::jobs::password;
use crate::oci::Reference;
use crate::plan::PushImages;

/// The registry options of the command.
#[derive(Clone, Debug, Default)]
pub struct AppRegistryOptions {
    /// The registry that nodes pull from.
    pub registry: Option<NamedRegistry>,
    /// Keep the image names, because the nodes have mirrors for the source registries.
    pub keep_names: bool,
    /// The user name and password file of the account that pods pull with.
    pub pull: Option<(String, PathBuf)>,
}

/// The images of a bundle in the site's registry.
#[derive(Default)]
pub struct Images {
    /// The images to push.
    pub push: Option<PushImages>,
    /// The account that pods pull with, in Docker's config format.
    pub account: Option<SecretString>,
    /// The prefix of image names in chart values: `hub.example/shop/`.
    pub prefix: String,
    /// Maps bundle references to names in the registry; `None` if the names are kept.
    names: Option<BTreeMap<String, String>>,
}

impl AppRegistryOptions {
    /// Determines the registry and each image's path in it. Makes no requests.
    pub fn images(&self, inventory: &Inventory, push: bool, events: &Events) -> Result<Images, JobError> {
        let Some(registry) = &self.registry else {
            if !push && self.keep_names {
                return Ok(Images::default());
            }
            let message = "name the registry that the cluster's nodes pull from: --registry HOST[:PORT][/PATH]";
            return Err(JobError::new(Kind::Usage, message)
                .hint("no registry is needed with --skip-push-images and --keep-image-names, if every node already has the images"));
        };
        let (access, naming) = registry.resolve(false, events)?;
        let images = naming.places(&inventory.images.iter().collect::<Vec<_>>())?;
        let host = access.host.clone();
        let named = |one: &PlacedImage| (one.image.clone(), format!("{host}/{}", one.place));
        let names: BTreeMap<String, String> = images.iter().map(named).collect();
        let folder = if naming.prefix.is_empty() { String::new() } else { format!("{}/", naming.prefix) };
        let account = match &self.pull {
            Some((username, file)) => Some(docker_config(&host, username, &password::of_account(file)?)),
            None => None,
        };
        Ok(Images {
            account,
            prefix: if self.keep_names { String::new() } else { format!("{host}/{folder}") },
            names: (!self.keep_names).then_some(names),
            push: push.then_some(PushImages { registry: access, runs_on: None, images, every_blob: false }),
        })
    }
}

impl Images {
    /// Returns the application with its images renamed to the names that nodes pull.
    pub fn name(&self, spec: ApplicationSpec) -> Result<ApplicationSpec, JobError> {
        let Some(names) = &self.names else { return Ok(spec) };
        let named = |image: &str| names.get(&image.parse::<Reference>().ok()?.to_string()).cloned();
        spec.with_images(named)
            .map_err(|image| JobError::new(Kind::Bundle, format!("the bundle lacks the image {image}")))
    }
}

/// Encodes an account as `docker login` stores it.
fn docker_config(host: &str, username: &str, password: &SecretString) -> SecretString {
    let password = password.expose_secret();
    let auth = BASE64.encode(format!("{username}:{password}"));
    let account = json!({ "username": username, "password": password, "auth": auth });
    SecretString::from(json!({ "auths": { host: account } }).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::sample;
    use crate::digest::Digest;
    use crate::event::silent;
    use crate::oci::Image;
    use crate::plan::tests::inventory;

    fn options(to: &str) -> AppRegistryOptions {
        let registry = NamedRegistry { to: to.into(), username: Some("ann".into()), ..NamedRegistry::default() };
        AppRegistryOptions { registry: Some(registry), ..AppRegistryOptions::default() }
    }

    fn bundled() -> Inventory {
        let sample = sample::sample().spec;
        let of_migration = sample.migrate.iter().map(|migrate| migrate.image.clone());
        let images = sample.parts().map(|(_, one)| one.image.clone()).chain(of_migration);
        let images = images.map(|image| Image::new(&image, Digest::of(image.as_bytes()), "", Vec::new()));
        Inventory { images: images.collect(), ..inventory() }
    }

    #[test]
    fn pods_ask_for_what_was_pushed() {
        let images = options("hub.example:5000/shop").images(&bundled(), true, &silent()).unwrap();
        let spec = images.name(sample::sample().spec).unwrap();
        let db = &spec.stores["db"].image;
        assert_eq!(db, "hub.example:5000/shop/docker.io/library/postgres:17.6");
        assert_eq!(images.prefix, "hub.example:5000/shop/");
        let pushed = images.push.unwrap();
        assert!(pushed.images.iter().any(|one| db.ends_with(&one.place.to_string())), "{:?}", pushed.images);
        let lacking = Images { names: Some(BTreeMap::new()), ..Images::default() };
        assert!(lacking.name(sample::sample().spec).unwrap_err().to_string().starts_with("the bundle lacks the image"));
    }

    #[test]
    fn names_stay_where_nodes_have_mirrors() {
        let options = AppRegistryOptions { keep_names: true, ..options("hub.example") };
        let images = options.images(&bundled(), true, &silent()).unwrap();
        assert_eq!(images.name(sample::sample().spec).unwrap().stores["db"].image, "docker.io/library/postgres:17.6");
        assert!(images.prefix.is_empty() && images.push.is_some());
        let none = AppRegistryOptions { keep_names: true, ..AppRegistryOptions::default() };
        assert!(none.images(&bundled(), false, &silent()).is_ok());
        assert_eq!(none.images(&bundled(), true, &silent()).err().unwrap().kind, Kind::Usage);
    }

    #[test]
    fn an_account_is_as_docker_keeps_it() {
        let config = docker_config("hub.example", "ann", &SecretString::from("geheim"));
        let config: serde_json::Value = serde_json::from_str(config.expose_secret()).unwrap();
        assert_eq!(config["auths"]["hub.example"]["auth"], "YW5uOmdlaGVpbQ==");
    }
}
