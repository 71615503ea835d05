//! The plan of `kk certs renew`.

use std::path::PathBuf;

use secrecy::SecretString;

use super::stages::{StageId, Stages};
use super::{OperatorWork, Order, Plan};
use crate::host::Step;
use crate::install::certs::CertificateName;
use crate::install::renew::{self, Renewal};
use crate::install::{InstallError, nodes};

/// Stages that renew what is due, and see to it that what runs uses what is there.
///
/// What others depend upon comes first: etcd, and kubelets, which have to start what is stopped on control planes. Only
/// one member of etcd and one control plane is restarted at a time, and the next not before it is well again.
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
    // Asked with the administrator's certificate, which may have run out where it is not renewed.
    if renewal.any([CertificateName::AdminConf])
        && let Some(first) = cluster.control_planes().first()
    {
        let ready = Step::new("renew/ready", "Wait for the cluster", vec![nodes::nodes_ready(cluster)]);
        stages.stage("ready", "Wait for the cluster").after(&[control_planes, kubelets]).on(&first.name, [ready]);
    }
    Ok(stages.plan(cluster))
}

/// New pairs on all members of etcd, then one member after the other starts with its own.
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

/// The certificate of the registry that kk installed.
pub(super) fn registry(stages: &mut Stages, renewal: &Renewal, after: StageId) -> Result<StageId, InstallError> {
    stages
        .stage("registry", "Renew the certificate of the registry")
        .after(&[after])
        .try_each(renewal.cluster.registry_hosts(), |_| renew::registry(renewal).map(Some))
}

/// The operator's access, where it is another one.
pub(super) fn kubeconfig(stages: &mut Stages, file: Option<(PathBuf, SecretString)>, after: StageId) {
    let work = file.map(|(path, content)| OperatorWork::KeepFile { path, content });
    stages.stage("kubeconfig", "Write the kubeconfig").after(&[after]).operator(work);
}
