//! The plan of `kk certs renew`.

use std::path::PathBuf;

use secrecy::SecretString;

use super::stages::{StageId, Stages};
use super::{OperatorWork, Order, Plan};
use crate::host::Step;
use crate::install::certs::CertificateName;
use crate::install::renew::{self, Renewal};
use crate::install::{InstallError, nodes};

/// Renews the certificates that are due, and makes running services use them.
///
/// Dependencies come first: etcd, and the kubelets, which must restart what is stopped on control planes. etcd members and control planes
/// restart one at a time, and each must be healthy before the next.
pub fn renew(renewal: &Renewal, kubeconfig: Option<(PathBuf, SecretString)>) -> Result<Plan, InstallError> {
    let cluster = renewal.cluster;
    let mut stages = Stages::default();
    let (mut etcd, mut kubelets, mut control_planes) = (StageId::default(), StageId::default(), StageId::default());

    if renewal.any([CertificateName::Etcd]) {
        etcd = self::etcd(&mut stages, renewal, StageId::default())?;
    }
    if renewal.any([CertificateName::Registry]) {
        registry(&mut stages, renewal, StageId::default())?;
    }
    if renewal.any([CertificateName::Kubelet, CertificateName::KubeletServing]) {
        kubelets = stages
            .stage("kubelets", "Renew the certificates of kubelets")
            .each(cluster.nodes(), |host| [renew::kubelet(renewal, host)]);
    }
    if renewal.any(
        CertificateName::ALL
            .into_iter()
            .filter(|name| name.is_kubeadms() || *name == CertificateName::ApiserverEtcdClient),
    ) {
        control_planes = stages
            .stage("control-planes", "Renew the control planes")
            .after(&[etcd, kubelets])
            .order(Order::OneByOne)
            .each(cluster.control_planes(), |host| {
                [renew::control_plane(renewal, host), renew::restart_control_plane(renewal, host)]
            });
    }
    self::kubeconfig(&mut stages, kubeconfig, StageId::default());
    // This uses the admin certificate, which may have expired if it is not being renewed.
    if renewal.any([CertificateName::AdminConf])
        && let Some(first) = cluster.control_planes().first()
    {
        let ready = Step::new("renew/ready", "Wait for the cluster", vec![nodes::nodes_ready(cluster)]);
        stages.stage("ready", "Wait for the cluster").after(&[control_planes, kubelets]).on(&first.name, [ready]);
    }
    Ok(stages.plan(cluster))
}

/// Writes new key pairs to all etcd members, then restarts them one at a time.
pub(super) fn etcd(stages: &mut Stages, renewal: &Renewal, after: StageId) -> Result<StageId, InstallError> {
    let members = || renewal.cluster.etcd_hosts();
    let files = stages
        .stage("etcd-files", "Install the certificates of etcd")
        .after(&[after])
        .try_each(members(), |host| renew::etcd_files(renewal, host).map(Some))?;
    Ok(stages
        .stage("etcd", "Restart etcd")
        .after(&[files])
        .order(Order::OneByOne)
        .each(members(), |_| [renew::restart_etcd(renewal)]))
}

/// Renews the certificate of the registry that kk installed.
pub(super) fn registry(stages: &mut Stages, renewal: &Renewal, after: StageId) -> Result<StageId, InstallError> {
    stages
        .stage("registry", "Renew the certificate of the registry")
        .after(&[after])
        .try_each(renewal.cluster.registry_hosts(), |_| renew::registry(renewal).map(Some))
}

/// Writes the operator's kubeconfig if it has changed.
pub(super) fn kubeconfig(stages: &mut Stages, file: Option<(PathBuf, SecretString)>, after: StageId) {
    let work = file.map(|(path, content)| OperatorWork::KeepFile { path, content });
    stages.stage("kubeconfig", "Write the kubeconfig").after(&[after]).operator(work);
}
