//! `kk relay`

use std::net::SocketAddr;
use std::path::PathBuf;

use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::relay;

/// Forward alerts to webhooks of DingTalk, WeCom and Feishu groups
///
/// Runs in the cluster beside Alertmanager, if spec.monitoring.receivers names such webhooks.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Receivers, as JSON
    #[arg(long, value_name = "FILE")]
    pub config: PathBuf,
    /// Address to listen on
    #[arg(long, value_name = "ADDRESS", default_value = "0.0.0.0:9095")]
    pub listen: SocketAddr,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = relay::RelayOptions { config: args.config, listen: args.listen };
    context.runtime.block_on(relay::run(&options, context.events.clone()))
}
