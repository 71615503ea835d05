//! Checks of `spec.backups`.

use super::Problems;
use crate::application::duration;
use crate::cluster::{Backups, ClusterSpec};
use crate::yaml::{Problem, YamlPath};

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let (path, host) = (YamlPath::of("spec.backups"), &spec.backups.host);
    let hosts = || spec.hosts.iter().map(|host| host.name.as_str());
    if !host.is_empty() && hosts().all(|name| name != host) {
        let problem = Problem::new(path.key("host"), format!("there is no host {host:?} in spec.hosts"));
        problems.push(problem.did_you_mean(host, hosts()));
    }
    settings(&path, &spec.backups, problems);
}

/// The checks that need no cluster file.
pub fn settings(path: &YamlPath, backups: &Backups, problems: &mut Problems) {
    problems.absolute(path.key("directory"), &backups.directory);
    if backups.every != "never" && duration::parse(&backups.every).is_none_or(|every| every.as_secs() < 60) {
        let problem = Problem::new(path.key("every"), format!("invalid interval {:?}", backups.every));
        problems.push(problem.hint("write one from 1m to 168h, or never"));
    }
    let below = |text: &str, limit: u8| {
        text.len() == 2 && !text.starts_with('+') && text.parse::<u8>().is_ok_and(|number| number < limit)
    };
    if !backups.at.split_once(':').is_some_and(|(hour, minute)| below(hour, 24) && below(minute, 60)) {
        let problem = Problem::new(path.key("at"), format!("invalid time of day {:?}", backups.at));
        problems.push(problem.hint("write one such as \"02:00\""));
    }
    if backups.keep == 0 {
        problems.add(path.key("keep"), "at least one backup must be kept");
    }
    if !backups.recipient.is_empty() && backups.recipient.parse::<age::pq::Recipient>().is_err() {
        problems.add(path.key("recipient"), "this is not a public key from age-keygen -pq: it begins with age1pq");
    }
    let (path, s3) = (path.key("s3"), &backups.s3);
    let given = [&s3.endpoint, &s3.bucket, &s3.access_key_id].map(|field| !field.is_empty());
    if !given.contains(&true) {
        return;
    }
    if given.contains(&false) || s3.secret_access_key.is_none() {
        problems.add(path.clone(), "S3 storage needs endpoint, bucket, accessKeyId and secretAccessKey");
    } else if !["https://", "http://"].iter().any(|scheme| s3.endpoint.starts_with(scheme)) {
        problems.add(path.key("endpoint"), "the endpoint must begin with https:// or http://");
    }
}
