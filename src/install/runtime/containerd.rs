//! containerd with runc, the CNI plugins and crictl.

use serde_json::{Value, json};

use super::mirrors::CERTS;
use crate::cluster::{ContainerManager, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Archive, Part};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, KernelFeature, Leftovers, NOTHING};
use crate::install::fields::{MOUNT, MadeWith, fixed, followed};
use crate::install::folders::{self, ProgramFolder};
use crate::install::templates::embedded;
use crate::install::{Inputs, InstallError, config};

/// The directory for images and containers.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "containerd",
    field: "spec.registry.containerdDataDir",
    path: |cluster| match cluster.spec.registry.containerd_data_dir.as_str() {
        "" => "/var/lib/containerd",
        folder => folder,
    },
    settings: "/etc/containerd/config.toml",
    // Each plugin has a directory named after its ID.
    names: "'io.containerd.*' tmpmounts",
};

pub const CONTAINERD: Concern = Concern {
    name: "runtime/containerd",
    scope: ConcernHosts::Nodes,
    fields: &[
        followed("spec.kubernetes.containerd.config", "containerd restarts; pods keep running"),
        followed("spec.kubernetes.nvidiaRuntime", "containerd restarts; pods keep running"),
        fixed(
            DATA.field,
            ("the new directory would not have the images and containers", MOUNT),
            MadeWith::Settings,
            |cluster, _| (DATA.path)(cluster).to_owned(),
        ),
    ],
    components: &["containerd", "runc", "cni", "crictl"],
    kernel: |_| vec![KernelFeature::OVERLAY],
    room: |cluster| match cluster.spec.kubernetes.container_manager {
        // Docker stores its images itself.
        ContainerManager::Docker => Vec::new(),
        _ => vec![FilledFolder { folder: (DATA.path)(cluster).into(), with: FilledBy::PulledImages }],
    },
    data: Some(&DATA),
    install: |inputs, host| install(inputs, host).map(Some),
    services: &["containerd"],
    support: |_, _| {
        let settings = "cat /etc/containerd/config.toml; tail -n +1 /etc/containerd/certs.d/*/hosts.toml";
        vec![("containerd/config.toml", settings.into())]
    },
    leaves: Leftovers {
        paths: &[
            "/etc/containerd",
            "/etc/crictl.yaml",
            "/run/containerd",
            "/etc/systemd/system/containerd.service",
            "/usr/local/sbin/runc",
            "/usr/local/bin/crictl",
            "/usr/local/bin/containerd",
            "/usr/local/bin/containerd-shim-runc-v2",
            "/usr/local/bin/containerd-stress",
            "/usr/local/bin/ctr",
        ],
        ..Leftovers::NOTHING
    },
    templates: embedded!["containerd.service", "crictl.yaml", "hosts.toml"],
    ..NOTHING
};

/// Installs and starts containerd, with runc, the CNI plugins and crictl. [`super::mirrors()`] configures pulls from the private registry.
fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let unit = inputs.templates.render("containerd.service", json!({}))?;
    let merged = containerd_config(inputs)?;
    let settings = toml::to_string(&merged)
        .map_err(|source| InstallError::Encode { what: "config.toml", source: Box::new(source) })?;
    let version = Digest::of(format!("{unit}{settings}{}", inputs.source("containerd", host)?.sha256).as_bytes());
    let mut parts = vec![
        Part::Archive(Archive {
            name: "containerd".into(),
            source: inputs.source("containerd", host)?,
            directory: "/usr/local".into(),
            strip: 0,
            members: Vec::new(),
        }),
        Part::binary("/usr/local/sbin/runc", inputs.source("runc", host)?),
        Part::directory("/opt/cni/bin"),
        Part::Archive(Archive {
            name: "cni".into(),
            source: inputs.source("cni", host)?,
            directory: "/opt/cni/bin".into(),
            strip: 0,
            members: Vec::new(),
        }),
        Part::Archive(Archive {
            name: "crictl".into(),
            source: inputs.source("crictl", host)?,
            directory: "/usr/local/bin".into(),
            strip: 0,
            members: vec!["crictl".into()],
        }),
        Part::file(
            "/etc/crictl.yaml",
            inputs.templates.render(
                "crictl.yaml",
                json!({ "socket": inputs.cluster.spec.kubernetes.container_manager.socket() }),
            )?,
        ),
        Part::directory("/etc/containerd"),
        config::file("/etc/containerd/config.toml", settings, &[merged]),
    ];
    parts.push(folders::marked(inputs.cluster, &DATA));
    parts.push(config::unit("/etc/systemd/system/containerd.service", unit));
    parts.push(Part::service("containerd.service", version.hex()));
    Ok(Step::new(
        "runtime/containerd",
        format!("Install containerd {}", inputs.component("containerd", host)?.version),
        parts,
    ))
}

/// Returns `config.toml` in configuration version 3 (containerd 2.0 and later), with the user's tables merged on top.
fn containerd_config(inputs: &Inputs) -> Result<Value, InstallError> {
    let spec = &inputs.cluster.spec;
    let systemd = super::has_systemd_cgroups(inputs.cluster);
    let data = (DATA.path)(inputs.cluster);
    let runtime = |program: &str| {
        json!({
            "runtime_type": "io.containerd.runc.v2",
            "options": { "BinaryName": program, "SystemdCgroup": systemd },
        })
    };
    let mut runtimes = json!({ "runc": runtime("/usr/local/sbin/runc") });
    if spec.kubernetes.nvidia_runtime {
        // The path used by the NVIDIA Container Toolkit packages.
        runtimes["nvidia"] = runtime("/usr/bin/nvidia-container-runtime");
    }
    let base = json!({
        "version": 3,
        "root": data,
        "state": "/run/containerd",
        "plugins": {
            "io.containerd.cri.v1.images": {
                "pinned_images": { "sandbox": inputs.image_of_release("registry.k8s.io/pause")? },
                "registry": { "config_path": CERTS },
                // Without this, an image counts as pulled up to 30 seconds before its files reach the disk. A power loss in that time
                // leaves them permanently empty.
                "image_pull_with_sync_fs": true,
            },
            "io.containerd.cri.v1.runtime": {
                "cni": { "bin_dirs": ["/opt/cni/bin"], "conf_dir": "/etc/cni/net.d" },
                "containerd": {
                    "default_runtime_name": "runc",
                    "runtimes": runtimes,
                },
            },
        },
    });
    let mut settings = base.as_object().cloned().unwrap_or_default();
    config::merge(&mut settings, &spec.kubernetes.containerd.config);
    Ok(Value::Object(settings))
}
