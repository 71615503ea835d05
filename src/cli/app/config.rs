//! `kk app config`

use std::path::PathBuf;

use super::which::ClusterFlags;
use crate::cli::{ArtifactFlag, Context, OutputFormat};
use crate::error::JobError;
use crate::event::Event;
use crate::jobs::app::config;
use crate::{say, ui};

/// Configure an application for this site
///
/// Writes the values into NAME.settings.yaml beside the cluster file or the kubeconfig. Asks only for settings that the file lacks. The file
/// has no passwords: `kk app deploy` generates them, or takes them from files of your own.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub site: AtSiteFlags,
    /// Ask nothing: take the defaults, and leave the other settings open
    #[arg(short = 'y', long)]
    pub yes: bool,
}

/// The application of a bundle at a site: what it is called there, and where its answers are.
#[derive(clap::Args, Clone, Debug)]
pub struct AtSiteFlags {
    #[command(flatten)]
    pub cluster: ClusterFlags,
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// With --kubeconfig: accept only a bundle that this key has signed; may be repeated
    #[arg(long = "key", value_name = "FILE", requires = "kubeconfig")]
    pub keys: Vec<PathBuf>,
    /// Name at this site, such as shop-test: the same application a second time, in a namespace of its own
    #[arg(long = "as", value_name = "NAME")]
    pub name: Option<String>,
    /// File with the site's settings, instead of NAME.settings.yaml beside the cluster file or the kubeconfig
    #[arg(long, value_name = "FILE")]
    pub settings: Option<PathBuf>,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(OutputFormat::Text)?;
    let ask: config::AskAnswer =
        if args.yes { Box::new(|_, default| default.map(str::to_owned)) } else { Box::new(ui::ask) };
    let options = config::AppConfigOptions {
        cluster: args.site.cluster.into_cluster(),
        keys: args.site.keys,
        bundle: args.site.bundle.artifact,
        name: args.site.name,
        settings: args.site.settings,
        ask,
    };
    let outcome = context.runtime.block_on(config::run(&options, &context.events))?;
    let path = outcome.path.display();
    let new = outcome.new;
    let message = match new {
        0 => say!("{path} answers all questions.", path),
        _ => say!("{path} has {new} new settings.", path, new),
    };
    context.events.emit(Event::Note { message });
    if !outcome.unanswered.is_empty() {
        let message = format!("These settings still need a value in {path}: {}.", outcome.unanswered.join(", "));
        context.events.emit(Event::Warning { message });
    }
    Ok(())
}
