//! The commands that work on a site, as its lock, its journal and the leases on its hosts name them.

use std::fmt;

/// A command that works on a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    AddNodes,
    AddonApply,
    AddonRemove,
    AddonRollback,
    Adopt,
    AppBackup,
    AppDeploy,
    AppRemove,
    AppRestart,
    AppRestore,
    AppRollback,
    AppSet,
    Apply,
    ArtifactImport,
    ArtifactStorePrune,
    CertsRenew,
    CertsRotateCa,
    CreateCluster,
    CriMigrate,
    DeleteCluster,
    DeleteNode,
    DeleteRegistry,
    EtcdBackup,
    EtcdRestore,
    InitOs,
    InitRegistry,
    LeaseBreak,
    Move,
    RegistryBackup,
    RegistryGc,
    RegistryRepair,
    RegistryRestore,
    Upgrade,
}

impl Command {
    pub const ALL: [Self; 33] = [
        Self::AddNodes,
        Self::AddonApply,
        Self::AddonRemove,
        Self::AddonRollback,
        Self::Adopt,
        Self::AppBackup,
        Self::AppDeploy,
        Self::AppRemove,
        Self::AppRestart,
        Self::AppRestore,
        Self::AppRollback,
        Self::AppSet,
        Self::Apply,
        Self::ArtifactImport,
        Self::ArtifactStorePrune,
        Self::CertsRenew,
        Self::CertsRotateCa,
        Self::CreateCluster,
        Self::CriMigrate,
        Self::DeleteCluster,
        Self::DeleteNode,
        Self::DeleteRegistry,
        Self::EtcdBackup,
        Self::EtcdRestore,
        Self::InitOs,
        Self::InitRegistry,
        Self::LeaseBreak,
        Self::Move,
        Self::RegistryBackup,
        Self::RegistryGc,
        Self::RegistryRepair,
        Self::RegistryRestore,
        Self::Upgrade,
    ];

    /// Returns the command as typed, which is also how site and host files record it.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::AddNodes => "add nodes",
            Self::AddonApply => "addon apply",
            Self::AddonRemove => "addon remove",
            Self::AddonRollback => "addon rollback",
            Self::Adopt => "adopt",
            Self::AppBackup => "app backup",
            Self::AppRestore => "app restore",
            Self::AppDeploy => "app deploy",
            Self::AppRemove => "app remove",
            Self::AppRollback => "app rollback",
            Self::AppRestart => "app restart",
            Self::AppSet => "app set",
            Self::Apply => "apply",
            Self::ArtifactImport => "artifact import",
            Self::ArtifactStorePrune => "artifact store prune",
            Self::CertsRenew => "certs renew",
            Self::CertsRotateCa => "certs rotate-ca",
            Self::CreateCluster => "create cluster",
            Self::CriMigrate => "cri migrate",
            Self::DeleteCluster => "delete cluster",
            Self::DeleteNode => "delete node",
            Self::DeleteRegistry => "delete registry",
            Self::EtcdBackup => "etcd backup",
            Self::EtcdRestore => "etcd restore",
            Self::InitOs => "init os",
            Self::InitRegistry => "init registry",
            Self::LeaseBreak => "lease break",
            Self::Move => "move",
            Self::RegistryBackup => "registry backup",
            Self::RegistryGc => "registry gc",
            Self::RegistryRepair => "registry repair",
            Self::RegistryRestore => "registry restore",
            Self::Upgrade => "upgrade",
        }
    }

    /// Whether the command may run during a CA rotation: it gives hosts nothing signed by the CAs, or is the rotation itself.
    pub fn runs_during_rotation(self) -> bool {
        match self {
            Self::CertsRotateCa
            | Self::AppBackup
            | Self::EtcdBackup
            | Self::RegistryBackup
            // Needed to deal with a permanently lost host, so that the rotation can continue.
            | Self::EtcdRestore
            | Self::DeleteNode
            | Self::DeleteCluster
            | Self::DeleteRegistry
            | Self::LeaseBreak
            | Self::ArtifactImport
            | Self::ArtifactStorePrune => true,
            Self::AddNodes
            | Self::AddonApply
            | Self::AddonRemove
            | Self::AddonRollback
            | Self::Adopt
            | Self::AppDeploy
            | Self::AppRemove
            | Self::AppRestart
            | Self::AppRestore
            | Self::AppSet
            | Self::AppRollback
            | Self::Apply
            | Self::CertsRenew
            | Self::CreateCluster
            | Self::CriMigrate
            | Self::InitOs
            | Self::InitRegistry
            | Self::Move
            | Self::RegistryGc
            | Self::RegistryRepair
            | Self::RegistryRestore
            | Self::Upgrade => false,
        }
    }

    /// Whether `spec.approval.keys` applies. A rollback and a restart must be possible at night, without a second person.
    pub fn needs_signature(self) -> bool {
        matches!(self, Self::AppDeploy | Self::AppRemove | Self::AppRestore | Self::AppSet)
    }

    /// Adds the command's subject, such as a host or a release.
    pub fn about(self, what: impl Into<String>) -> Invocation {
        Invocation { command: self, about: what.into() }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.as_str())
    }
}

/// A command with its subject, such as "delete node node4".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    command: Command,
    about: String,
}

impl Invocation {
    /// Adds the key that signed the plan.
    pub fn approved_by(self, key: &impl fmt::Display) -> Self {
        Self { about: format!("{}, approved by {key}", self.about), ..self }
    }
}

impl From<Command> for Invocation {
    fn from(command: Command) -> Self {
        command.about("")
    }
}

impl fmt::Display for Invocation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.command)?;
        if self.about.is_empty() { Ok(()) } else { write!(out, " {}", self.about) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn journals_name_commands_as_they_always_did() {
        assert_eq!(Invocation::from(Command::CreateCluster).to_string(), "create cluster");
        assert_eq!(Command::DeleteNode.about("node4").to_string(), "delete node node4");
        assert_eq!(Command::Upgrade.about("to v1.35.4: images").to_string(), "upgrade to v1.35.4: images");
    }
}
