//! Checks that role groups name existing hosts, and enough of them.

use crate::cluster::{ClusterSpec, EtcdKind, Role, ranges};
use crate::yaml::{Problem, YamlPath, nearest};

use super::Problems;

/// KubeKey's older name for the control plane role.
pub const MASTER: &str = "master";

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let all = YamlPath::of("spec.roleGroups");
    let known: Vec<&str> = spec.hosts.iter().map(|host| host.name.as_str()).collect();
    // An invalid host name has its own error, whose hint suggests the name that the roles use.
    let corrected: Vec<String> = known.iter().map(|name| name.to_lowercase().replace('_', "-")).collect();
    for (role, members) in &spec.role_groups.0 {
        let mut seen: Vec<String> = Vec::new();
        for (index, member) in members.iter().enumerate() {
            let path = all.key(role).index(index);
            let names = match ranges::expand(member) {
                Ok(names) => names,
                Err(error) => {
                    let hint = "a range looks like node[1:10]";
                    problems.push(Problem::new(path, error.to_string()).hint(hint));
                    continue;
                }
            };
            for name in names {
                if seen.contains(&name) {
                    problems.add(path.clone(), format!("role {role} names host {name:?} twice"));
                } else if !known.contains(&name.as_str()) && !corrected.contains(&name) {
                    let message = format!("role {role} names host {name:?}, which is not in spec.hosts");
                    problems.push(Problem::new(path.clone(), message).did_you_mean(&name, known.iter().copied()));
                }
                seen.push(name);
            }
        }
        misspelt(spec, role, problems);
    }

    if members(spec, Role::ControlPlane).is_empty() {
        let hint = "name at least one host in spec.roleGroups.control-plane";
        problems.push(Problem::new(all.clone(), "the cluster has no control plane").hint(hint));
    }
    if spec.etcd.kind == EtcdKind::Kubekey {
        // The odd member count of a new etcd is checked later, on the hosts: an existing etcd may have lost a member.
        if members(spec, Role::Etcd).is_empty() {
            let hint = "name one, three or five hosts in spec.roleGroups.etcd";
            problems.push(Problem::new(all.clone(), "the cluster has no etcd").hint(hint));
        }
    }
}

/// The hosts of a role, ranges expanded; control planes include KubeKey's role `master`.
pub fn members(spec: &ClusterSpec, role: Role) -> Vec<String> {
    let mut members: Vec<String> = Vec::new();
    let older = (role == Role::ControlPlane).then_some(MASTER);
    for role in [Some(role.name()), older].into_iter().flatten() {
        for name in spec.role_groups.0.get(role).into_iter().flatten() {
            for name in ranges::expand(name).unwrap_or_default() {
                if !members.contains(&name) {
                    members.push(name);
                }
            }
        }
    }
    members
}

/// Custom roles are for scripts, so a role that no script uses may be a typo.
fn misspelt(spec: &ClusterSpec, role: &str, problems: &mut Problems) {
    let known = [&Role::ALL.map(Role::name)[..], &[MASTER]].concat();
    let system = &spec.system;
    let scripts = system.pre_install.iter().chain(&system.post_cluster_install).chain(&system.post_install);
    if known.contains(&role) || scripts.into_iter().any(|script| script.role == role) {
        return;
    }
    if let Some(near) = nearest(role, known) {
        let message = format!("there is no role {role:?} for a script");
        let path = YamlPath::of("spec.roleGroups").key(role);
        problems.push(Problem::new(path, message).hint(format!("did you mean \"{near}\"?")));
    }
}
