//! The charts that are built into `kk`. The support page calls them "rendered" on the strength of this test.

use std::fs;

use kk::chart::{self, Helm, RenderOptions};
use kk::preset;

use super::carried::real_helm;
use crate::docs::pages::checkout;

#[tokio::test(flavor = "multi_thread")]
async fn every_built_in_chart_renders_and_names_only_images_of_its_addon() {
    let Some(archive) = real_helm() else { return };
    let helm = Helm::unpack(fs::File::open(archive).unwrap()).unwrap();
    for name in preset::names().into_iter().filter(|name| preset::chart(name).is_some()) {
        let addon = preset::read(name, preset::text(name).unwrap()).unwrap();
        let packed = chart::folder::pack(&checkout().join("manifests/charts").join(name)).unwrap();
        let chart = helm.keep(&format!("{name}.tgz"), packed.as_slice()).unwrap();
        let release = RenderOptions { name, namespace: &addon.namespace, kubernetes: "v1.34.3", ..Default::default() };
        let objects = helm.template(&chart, &release).await.unwrap_or_else(|error| panic!("{name}: {error:?}"));
        let found = chart::images::in_yaml(&objects);
        assert!(found.faults.is_empty() && !found.images.is_empty(), "{name}: {:?}", found.faults);
        for one in found.images {
            assert!(addon.images.contains(&one.image.to_string()), "the addon {name} lacks {}", one.image);
        }
    }
}
