//! `kk artifact images …`: the images of a bundle.

use std::path::PathBuf;

use clap::Subcommand;

use crate::cli::{ArtifactFlag, Context, OutputFlag, OutputFormat};
use crate::error::JobError;
use crate::jobs::artifact::images::push::{self, Destination, NamedRegistry};
use crate::jobs::artifact::images::{export, list};
use crate::{quantity, say, ui};

/// List a bundle's images, push them to a registry, or write them for docker load
#[derive(Subcommand, Debug)]
pub enum ImagesCommand {
    Export(ImagesExportArgs),
    List(ImagesListArgs),
    Push(ImagesPushArgs),
}

pub fn run(command: ImagesCommand) -> Result<(), JobError> {
    match command {
        ImagesCommand::Export(args) => export(args),
        ImagesCommand::List(args) => list(args),
        ImagesCommand::Push(args) => push(args),
    }
}

/// Which images are meant.
#[derive(clap::Args, Clone, Debug)]
pub struct ChosenImages {
    /// Images, by the end of their names or with * as a wildcard: pause:3.10, 'registry.k8s.io/*'; without it, all
    /// images
    #[arg(value_name = "IMAGE")]
    pub images: Vec<String>,
}

/// Write a bundle's images as a tar for docker load
///
/// The tar has one platform. nerdctl, podman, ctr and skopeo (docker-archive) read it too. The same images always give
/// the same bytes.
#[derive(clap::Args, Debug)]
pub struct ImagesExportArgs {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    #[command(flatten)]
    pub chosen: ChosenImages,
    /// Tar to write
    #[arg(short = 'o', long = "file", value_name = "FILE")]
    pub file: PathBuf,
    /// Platform, such as linux/arm64; needed if the bundle has several architectures
    #[arg(long, value_name = "PLATFORM")]
    pub platform: Option<String>,
    /// Answer yes to every question: replace the tar if it exists
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn export(args: ImagesExportArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let question = || format!("{} exists. Replace it?", args.file.display());
    let overwrite = args.yes || (args.file.is_file() && ui::can_ask() && ui::confirm(&question()));
    let options = export::ImagesExportOptions {
        bundle: args.bundle.artifact,
        output: args.file,
        overwrite,
        images: args.chosen.images,
        platform: args.platform,
    };
    let exported = context.runtime.block_on(export::run(options, context.events.clone()))?;
    if context.json() {
        return ui::print_json(&exported);
    }
    let (path, size) = (exported.path.display(), quantity::bytes(exported.size));
    let (images, platform) = (exported.images, &exported.platform);
    ui::print_line(&say!("{path}: {size}, {images} images for {platform}", path, size, images, platform))
}

/// List the images of a bundle
///
/// Reads only the inventory. The size of an image is the sum of its blobs; shared blobs count for each image.
#[derive(clap::Args, Debug)]
pub struct ImagesListArgs {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    #[command(flatten)]
    pub chosen: ChosenImages,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn list(args: ImagesListArgs) -> Result<(), JobError> {
    let images = list::run(&args.bundle.artifact, &args.chosen.images)?;
    match args.output.output {
        OutputFormat::Json => ui::print_json(&images),
        OutputFormat::Text => ui::print_line(&ui::images(&images)),
    }
}

/// Push a bundle's images to a registry
///
/// Pushes directly from the bundle, several blobs at a time. Skips blobs that the registry has, and mounts those of its
/// other repositories. An image's source registry becomes a directory: HOST/docker.io/library/nginx. To continue an
/// interrupted push, run the same command again. The credentials are those of --username, or of docker login.
#[derive(clap::Args, Debug)]
#[command(group = clap::ArgGroup::new("registry").required(true))]
pub struct ImagesPushArgs {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    #[command(flatten)]
    pub chosen: ChosenImages,
    /// Registry to push to, and a directory in it
    #[arg(long, value_name = "HOST[:PORT][/PATH]", group = "registry")]
    pub to: Option<String>,
    /// Cluster file: push to its registry, with the site's account
    #[arg(short = 'f', long = "filename", value_name = "FILE", group = "registry")]
    pub filename: Option<PathBuf>,
    /// Leave out the source registry: HOST/library/nginx
    #[arg(long)]
    pub flat: bool,
    /// User name in the registry
    #[arg(long, value_name = "NAME", requires = "password_file", conflicts_with = "filename")]
    pub username: Option<String>,
    /// File that contains only the password
    #[arg(long, value_name = "FILE", requires = "username")]
    pub password_file: Option<PathBuf>,
    /// Use HTTP without TLS
    #[arg(long, conflicts_with_all = ["filename", "ca_cert", "insecure"])]
    pub plain_http: bool,
    /// CA certificate to trust, PEM
    #[arg(long, value_name = "FILE", conflicts_with_all = ["filename", "insecure"])]
    pub ca_cert: Option<PathBuf>,
    /// Accept any certificate of the registry
    #[arg(long, conflicts_with = "filename")]
    pub insecure: bool,
    /// Another host that belongs to the registry, such as its token server; may be repeated
    ///
    /// kk connects to no other host that the registry names.
    #[arg(long, value_name = "HOST", conflicts_with = "filename")]
    pub allow_host: Vec<String>,
    /// Number of blobs to push in parallel
    #[arg(long, value_name = "N", default_value_t = 8)]
    pub concurrency: usize,
    /// List what the registry lacks, and stop
    #[arg(long)]
    pub dry_run: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn push(args: ImagesPushArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let destination = match args.filename {
        Some(path) => Destination::Cluster(path),
        None => Destination::Registry(NamedRegistry {
            to: args.to.unwrap_or_default(),
            username: args.username,
            password_file: args.password_file,
            plain_http: args.plain_http,
            ca_cert: args.ca_cert,
            insecure: args.insecure,
            allowed_hosts: args.allow_host,
        }),
    };
    let options = push::ImagesPushOptions {
        bundle: args.bundle.artifact,
        destination,
        images: args.chosen.images,
        flat: args.flat,
        concurrency: args.concurrency,
        dry_run: args.dry_run,
    };
    let outcome = context.runtime.block_on(push::run(options, context.events.clone()))?;
    if context.json() { ui::print_json(&outcome) } else { ui::print_line(&ui::pushed(&outcome)) }
}
