//! One file for each first word of a command (`kk certs …`), a directory where that would be too long: flags in, one job called. Only here
//! does clap exist.

mod add;
mod addon;
mod adopt;
mod app;
mod apply;
mod artifact;
mod cache;
mod certs;
mod change;
mod chinese;
mod completion;
mod config;
mod create;
mod cri;
mod delete;
mod docs;
mod etcd;
mod examples;
mod explain;
mod flags;
mod history;
mod host;
mod hosts;
mod init;
mod key;
mod kubeconfig;
mod kubekey;
mod lease;
mod man;
mod manifest;
mod move_cluster;
mod overview;
mod plan;
mod plugin;
mod precheck;
mod receipt;
mod registry;
mod relay;
mod report;
mod sites;
mod status;
mod support_bundle;
mod upgrade;
mod version;
mod web_ui;

use std::path::Path;
use std::process::ExitCode;

use clap::{Parser, Subcommand, ValueEnum};
use log::LevelFilter;

use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::language::Language;
use crate::{debug_log, disk, ui, yaml};

pub use flags::{ArtifactFlag, ExecutablesFlag, OutputFlag, OutputFormat, PassphraseFlag, SiteArtifactFlag};

/// Delivers Kubernetes platforms across an air gap.
///
/// On a connected machine, `kk artifact export` packs everything into one file. Inside the air gap, `kk create cluster`
/// installs from that file over SSH. It connects only to the hosts and the registry of the cluster file.
#[derive(Parser, Debug)]
#[command(name = "kk", version, propagate_version = true, arg_required_else_help = true)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Log every action on a host and every request to a file, with times and without secrets
    #[arg(long, global = true)]
    debug: bool,
    /// Write a log file at this level: `info` logs phases and steps, `debug` adds every command and request
    #[arg(long, global = true, value_name = "LEVEL", conflicts_with = "debug")]
    log_level: Option<LogLevel>,
}

/// The detail of a log file.
#[derive(ValueEnum, Clone, Copy, Debug)]
enum LogLevel {
    Info,
    Debug,
}

impl Cli {
    /// How much to write down; `None` where no file was asked for.
    fn level(&self) -> Option<LevelFilter> {
        match (self.debug, self.log_level) {
            (true, _) | (_, Some(LogLevel::Debug)) => Some(LevelFilter::Debug),
            (_, Some(LogLevel::Info)) => Some(LevelFilter::Info),
            (false, None) => None,
        }
    }
}

#[derive(Subcommand, Debug)]
enum Command {
    #[command(subcommand)]
    Add(add::AddCommand),
    #[command(subcommand)]
    Addon(addon::AddonCommand),
    Adopt(adopt::Args),
    #[command(subcommand)]
    App(app::AppCommand),
    Apply(apply::Args),
    #[command(subcommand)]
    Artifact(artifact::ArtifactCommand),
    #[command(subcommand)]
    Cache(cache::CacheCommand),
    #[command(subcommand)]
    Certs(certs::CertsCommand),
    Completion(completion::Args),
    #[command(subcommand)]
    Config(config::ConfigCommand),
    #[command(subcommand)]
    Create(create::CreateCommand),
    #[command(subcommand)]
    Cri(cri::CriCommand),
    #[command(subcommand)]
    Delete(delete::DeleteCommand),
    Docs(docs::Args),
    #[command(subcommand)]
    Etcd(etcd::EtcdCommand),
    Explain(explain::Args),
    History(history::Args),
    #[command(subcommand, hide = true)]
    Host(host::HostCommand),
    #[command(subcommand)]
    Init(init::InitCommand),
    #[command(subcommand)]
    Key(key::KeyCommand),
    Kubeconfig(kubeconfig::Args),
    #[command(subcommand)]
    Lease(lease::LeaseCommand),
    Man(man::Args),
    #[command(subcommand)]
    Manifest(manifest::ManifestCommand),
    Move(move_cluster::Args),
    Plan(plan::Args),
    #[command(subcommand)]
    Plugin(plugin::PluginCommand),
    Precheck(precheck::Args),
    Receipt(receipt::Args),
    #[command(subcommand)]
    Registry(registry::RegistryCommand),
    Relay(relay::Args),
    Report(report::Args),
    Sites(sites::Args),
    Status(status::Args),
    SupportBundle(support_bundle::Args),
    Ui(web_ui::Args),
    Upgrade(Box<upgrade::Args>),
    Version(version::Args),
}

impl Command {
    /// Runs the command in its own file.
    fn run(self) -> Result<(), JobError> {
        match self {
            Self::Add(command) => add::run(command),
            Self::Addon(command) => addon::run(command),
            Self::Adopt(args) => adopt::run(args),
            Self::App(command) => app::run(command),
            Self::Apply(args) => apply::run(args),
            Self::Artifact(command) => artifact::run(command),
            Self::Cache(command) => cache::run(command),
            Self::Certs(command) => certs::run(command),
            Self::Completion(args) => completion::run(args),
            Self::Config(command) => config::run(command),
            Self::Create(command) => create::run(command),
            Self::Cri(command) => cri::run(command),
            Self::Delete(command) => delete::run(command),
            Self::Docs(args) => docs::run(args),
            Self::Etcd(command) => etcd::run(command),
            Self::Explain(args) => explain::run(args),
            Self::History(args) => history::run(args),
            Self::Host(command) => host::run(command),
            Self::Init(command) => init::run(command),
            Self::Key(command) => key::run(command),
            Self::Kubeconfig(args) => kubeconfig::run(args),
            Self::Lease(command) => lease::run(command),
            Self::Man(args) => man::run(args),
            Self::Plan(args) => plan::run(args),
            Self::Plugin(command) => plugin::run(command),
            Self::Precheck(args) => precheck::run(args),
            Self::Receipt(args) => receipt::run(args),
            Self::Registry(command) => registry::run(command),
            Self::Relay(args) => relay::run(args),
            Self::Report(args) => report::run(args),
            Self::Sites(args) => sites::run(args),
            Self::Status(args) => status::run(args),
            Self::SupportBundle(args) => support_bundle::run(args),
            Self::Ui(args) => web_ui::run(args),
            Self::Manifest(command) => manifest::run(command),
            Self::Move(args) => move_cluster::run(args),
            Self::Upgrade(args) => upgrade::run(*args),
            Self::Version(args) => version::run(args),
        }
    }
}

/// What every command works with besides its own flags.
pub struct Context {
    pub output: OutputFormat,
    pub events: Events,
    /// Runs the asynchronous parts of jobs.
    pub runtime: tokio::runtime::Runtime,
}

impl Context {
    /// Starts the worker threads and the sink for events.
    pub fn new(output: OutputFormat) -> Result<Self, JobError> {
        if output == OutputFormat::Json {
            Language::English.speak();
        }
        // Fails only where a provider is installed already, which is then as good.
        let _ = rustls::crypto::ring::default_provider().install_default();
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .enable_all()
            .build()
            .map_err(|source| JobError::internal("cannot start worker threads", source))?;
        Ok(Self { output, events: debug_log::told(ui::events(output == OutputFormat::Json)), runtime })
    }

    /// Prints a result as JSON, or as this text.
    pub fn print<T: serde::Serialize>(&self, result: &T, text: impl FnOnce(&T) -> String) -> Result<(), JobError> {
        if self.json() { ui::print_json(result) } else { ui::print_line(&text(result)) }
    }

    /// Whether results are wanted as JSON.
    pub fn json(&self) -> bool {
        self.output == OutputFormat::Json
    }
}

/// Runs the command line of this process.
pub fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().collect();
    // Before anything of this process is settled: the program is to find it as the user's shell left it.
    if let Err(error) = plugin::run_in_place(&arguments) {
        return failed(&error);
    }
    disk::settle_umask();
    let language = Language::of_process();
    language.speak();
    let translated = match kubekey::translate(arguments) {
        Ok(translated) => translated,
        Err(instead) => return failed(&JobError::new(Kind::Usage, instead)),
    };
    let cli = match language {
        Language::English => overview::parse(&translated.arguments),
        Language::Chinese => match chinese::parse(&translated.arguments) {
            Ok(cli) => cli,
            Err(error) => return failed(&error),
        },
    };
    if let Some(level) = cli.level()
        && let Err(error) = debug_log::begin(Path::new("."), level)
    {
        let message = "--debug and --log-level need a file in this directory, and it cannot be written";
        return failed(&JobError::new(Kind::Usage, message).because(error));
    }
    translated.notes.into_iter().for_each(ui::note);
    let outcome = cli.command.run();
    ui::close();
    disk::exposed_secrets().into_iter().for_each(|secret| ui::note(secret.to_string()));
    yaml::doubts().into_iter().for_each(ui::note);
    if let Some(path) = debug_log::path() {
        ui::note(format!("What was done in detail is in {}.", path.display()));
    }
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => failed(&examples::with_topic(error, &translated.arguments)),
    }
}

fn failed(error: &JobError) -> ExitCode {
    ui::report(error);
    ExitCode::from(error.exit_code())
}
