//! The plan of one pass of `kk certs rotate-ca`.

use std::path::PathBuf;

use secrecy::SecretString;

use super::stages::{StageId, Stages};
use super::{Order, Plan, renew as renewed};
use crate::install::certs::{Authority, Pass};
use crate::install::renew::{self, Renewal};
use crate::install::rotate::{self, RotationPass};
use crate::install::{InstallError, nodes};

/// Plans one pass: first the CAs that hosts trust, then the certificates that they present, then the services that use them, one etcd
/// member and one control plane at a time.
///
/// Hosts still in the previous pass and hosts in this one trust each other. So the order within a pass keeps the cluster running, and an
/// interrupted pass can be repeated.
pub fn rotate(
    turn: &RotationPass,
    renewal: &Renewal,
    kubeconfig: Option<(PathBuf, SecretString)>,
) -> Result<Plan, InstallError> {
    let cluster = turn.cluster;
    let mut stages = Stages::default();
    let kubernetes = turn.has(Authority::KubernetesCa);
    let [mut signing, mut etcd, mut registry, mut kubelets, mut control_planes, mut usual] = [StageId::default(); 6];

    if rotate::has_own_signing(turn) {
        signing = stages
            .stage("signing", "Set the signing CA of controller managers")
            .order(Order::OneByOne)
            .each(cluster.control_planes(), |_| [rotate::sign_with_one(turn)]);
    }
    let trust = stages
        .stage("trust", "Install the trusted CAs")
        .after(&[signing])
        .each(&cluster.spec.hosts, |host| [rotate::trust(turn, host)]);
    if turn.has(Authority::EtcdCa) {
        etcd = renewed::etcd(&mut stages, renewal, trust)?;
    }
    if turn.has(Authority::RegistryCa) {
        registry = renewed::registry(&mut stages, renewal, trust)?;
    }
    if kubernetes {
        kubelets = stages
            .stage("kubelets", "Update kubelets")
            .after(&[trust])
            .each(cluster.nodes(), |host| [renew::kubelet(renewal, host), rotate::restart_kubelet()]);
    }
    if turn.rotation.authorities.iter().any(|authority| *authority != Authority::RegistryCa) {
        control_planes = stages
            .stage("control-planes", "Update control planes")
            .after(&[trust, etcd, kubelets])
            .order(Order::OneByOne)
            .each(cluster.control_planes(), |host| {
                let mut steps = vec![renew::control_plane(renewal, host)];
                steps.extend(kubernetes.then(|| rotate::trust_in_kubeconfigs(turn)));
                steps.push(renew::restart_control_plane(renewal, host));
                steps
            });
    }
    if kubernetes && turn.rotation.pass == Pass::Forget {
        usual = stages
            .stage("signing-as-usual", "Reset the signing CA of controller managers")
            .after(&[control_planes])
            .order(Order::OneByOne)
            .each(cluster.control_planes(), |_| [rotate::sign_as_usual()]);
    }
    renewed::kubeconfig(&mut stages, kubeconfig, trust);
    if let Some(first) = cluster.control_planes().first() {
        stages
            .stage("cluster", "Wait for the cluster")
            .after(&[trust, etcd, registry, kubelets, control_planes, usual])
            .on(&first.name, [rotate::tell(turn), nodes::all_ready(cluster)]);
    }
    Ok(stages.plan(cluster))
}
