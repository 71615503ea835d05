//! `kk config …`

use std::path::PathBuf;

use clap::{Subcommand, ValueEnum};

use crate::error::JobError;
use crate::jobs::config::{template, view};
use crate::ui;

/// Show and describe cluster files and manifests
#[derive(Subcommand, Debug)]
pub enum ConfigCommand {
    View(ConfigViewArgs),
    Schema(ConfigSchemaArgs),
    Template(ConfigTemplateArgs),
}

pub fn run(command: ConfigCommand) -> Result<(), JobError> {
    match command {
        ConfigCommand::View(args) => view(args),
        ConfigCommand::Schema(args) => schema(args),
        ConfigCommand::Template(args) => template(args),
    }
}

/// Show a cluster file or a manifest with every default filled in
///
/// Shows secrets as ********. Reports all errors of the file at once, each with its line and column. Notes name settings
/// that `kk create cluster` refuses, and omitted fields whose default differs from KubeKey 3.
#[derive(clap::Args, Debug)]
pub struct ConfigViewArgs {
    /// Cluster file or manifest
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    filename: PathBuf,
}

fn view(args: ConfigViewArgs) -> Result<(), JobError> {
    let shown = view::run(&args.filename)?;
    shown.notes.into_iter().for_each(ui::note);
    ui::print_line(shown.text.trim_end())
}

/// Print the JSON schema of cluster files, manifests or Applications, for editors
#[derive(clap::Args, Debug)]
pub struct ConfigSchemaArgs {
    /// Kind of file
    #[arg(value_enum, default_value_t = SchemaKind::Cluster)]
    kind: SchemaKind,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum SchemaKind {
    Cluster,
    Manifest,
    Application,
}

fn schema(args: ConfigSchemaArgs) -> Result<(), JobError> {
    let schema = match args.kind {
        SchemaKind::Cluster => view::cluster_schema(),
        SchemaKind::Manifest => view::manifest_schema(),
        SchemaKind::Application => view::application_schema(),
    };
    ui::print_line(&format!("{schema:#}"))
}

/// List the built-in templates, or print one
///
/// A file of the same name in .kk/NAME-OF-THE-CLUSTER/templates/ beside the cluster file replaces the built-in template
/// for that site.
#[derive(clap::Args, Debug)]
pub struct ConfigTemplateArgs {
    /// Template to print, such as haproxy.cfg
    name: Option<String>,
}

fn template(args: ConfigTemplateArgs) -> Result<(), JobError> {
    match args.name {
        Some(name) => ui::print_line(template::text(&name)?.trim_end()),
        None => ui::print_line(&template::names().collect::<Vec<_>>().join("\n")),
    }
}
