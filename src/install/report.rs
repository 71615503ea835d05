//! The page of `kk report`. Its template can be overridden like the templates for hosts.

use super::concern::{Concern, NOTHING};
use super::templates::embedded;

/// The template of the page that `kk report` writes.
pub const PAGE: &str = "report.html";

/// The concern of the cluster report, which installs nothing on any host.
pub const REPORT: Concern = Concern { name: "report", templates: embedded!["report.html"], ..NOTHING };
