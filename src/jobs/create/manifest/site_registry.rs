//! Maps the images that a KubeKey cluster pulls from its site's registry to their public names, which the connected side can fetch.

use crate::catalog::Catalog;
use crate::oci::Reference;
use crate::oci::reference::DOCKER_HUB;

/// The public location with all KubeKey images in one namespace, as in a registry with `namespaceOverride`.
const ALL_IN_ONE: &str = "registry.cn-beijing.aliyuncs.com/kubesphereio";

/// The Docker Hub namespaces that KubeKey copies entirely.
const COPIED: [&str; 2] = ["library", "kubesphere"];

/// The registry that KubeKey was configured to pull from.
pub(super) struct SiteRegistry<'a> {
    pub host: String,
    /// The namespace of the control plane's images.
    namespace: String,
    catalog: &'a Catalog,
}

impl<'a> SiteRegistry<'a> {
    /// Detects the registry from the API server's image; `None` if that image comes from a public registry.
    pub fn of<'i>(images: impl IntoIterator<Item = &'i Reference>, catalog: &'a Catalog) -> Option<Self> {
        let (image, namespace) = images.into_iter().find_map(|image| {
            let (namespace, name) = image.repository().rsplit_once('/')?;
            (name == "kube-apiserver").then_some((image, namespace))
        })?;
        let is_public = catalog.original(&image.to_string()).is_some();
        (!is_public).then(|| Self { host: image.host().to_owned(), namespace: namespace.to_owned(), catalog })
    }

    /// Returns the public name of an image in this registry; `None` if only the site has it.
    pub fn published(&self, image: &Reference) -> Option<String> {
        let path = format!("{}:{}", image.repository(), image.tag()?);
        let (namespace, name) = path.rsplit_once('/')?;
        let on_hub = format!("{DOCKER_HUB}/{path}");
        let in_one = format!("{ALL_IN_ONE}/{name}");
        let is_known = |image: &String| self.catalog.original(image).is_some();
        match () {
            () if is_known(&on_hub) => Some(on_hub),
            () if namespace == self.namespace && is_known(&in_one) => Some(in_one),
            () => COPIED.contains(&namespace).then_some(on_hub),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_of_a_site_are_found_outside() {
        let catalog = Catalog::built_in().unwrap();
        let published = |server: &str, image: &str| {
            let server: Reference = server.parse().unwrap();
            let registry = SiteRegistry::of([&server], &catalog)?;
            Some(registry.published(&image.parse().unwrap()).unwrap_or_default())
        };
        let usual = |image: &str| published("hub.local/kubesphere/kube-apiserver:v1.33.4", image).unwrap();
        assert_eq!(usual("hub.local/calico/node:v3.27.4"), "docker.io/calico/node:v3.27.4");
        assert_eq!(usual("hub.local/library/haproxy:2.9.6-alpine"), "docker.io/library/haproxy:2.9.6-alpine");
        assert_eq!(usual("hub.local/kubesphere/ks-console:v4.1.2"), "docker.io/kubesphere/ks-console:v4.1.2");
        assert_eq!([usual("hub.local/shop/node:1"), usual("hub.local/shop/web:1")], ["", ""]);

        let in_one = |image: &str| published("hub.local/platform/kube-apiserver:v1.33.4", image).unwrap();
        assert_eq!(in_one("hub.local/platform/node:v3.27.4"), format!("{ALL_IN_ONE}/node:v3.27.4"));
        assert_eq!(in_one("hub.local/platform/web:1"), "");

        let public = format!("{ALL_IN_ONE}/kube-apiserver:v1.33.4");
        assert_eq!(published(&public, "docker.io/library/nginx:1"), None);
        assert_eq!(published("docker.io/kubesphere/kube-apiserver:v1.33.4", "docker.io/library/nginx:1"), None);
    }
}
