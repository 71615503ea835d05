//! Checks that the required ports are free, or used by a service that kk started.

use super::{Finding, HostUnderCheck};
use crate::install::concerns;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    for port in concerns::on(look.cluster, look.host).flat_map(|concern| (concern.ports)(look.cluster, look.host)) {
        let holders = look.facts.listening.iter().filter(|listener| listener.port == port.number);
        let foreign = holders.into_iter().find(|listener| {
            let ours = listener.process.as_deref().is_none_or(|process| process == port.process);
            !(look.facts.kk && ours)
        });
        let Some(foreign) = foreign else { continue };
        let holder = match &foreign.process {
            Some(process) => format!("the process {process} listens there"),
            None => "something listens there".to_string(),
        };
        findings.push(look.error(
            "ports",
            format!("port {} is for {}, and {holder}", port.number, port.what),
            format!("`ss -ltnp sport = :{}` on the host shows it; stop it, or give it another port.", port.number),
        ));
    }
}
