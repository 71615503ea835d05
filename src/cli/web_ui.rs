//! `kk ui`

use std::path::PathBuf;

use crate::cli::Context;
use crate::cli::hosts::LookFlags;
use crate::cli::report::Lang;
use crate::error::JobError;
use crate::event;
use crate::jobs::web_ui::{self, SitePageOptions};
use crate::ui;

/// Show a cluster as a page in the browser: what needs you, applications, alerts, hosts
///
/// Serves the page on 127.0.0.1 until Ctrl-C, and refreshes it while it is open. With -o it writes the
/// page to a file instead. Changes nothing on hosts. --output json prints the content as JSON.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub look: LookFlags,
    /// Port to listen on; 0 takes a free one
    #[arg(long, value_name = "PORT", default_value_t = 8099)]
    pub port: u16,
    /// Write the page to this file, and serve nothing
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output_file: Option<PathBuf>,
    /// Language of the page [default: that of the terminal]
    #[arg(long, value_enum)]
    pub lang: Option<Lang>,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = SitePageOptions {
        cluster_file: args.look.filename,
        language: Lang::or_spoken(args.lang),
        connect: args.look.hosts.into_options(),
    };
    let run = async {
        match args.output_file {
            Some(path) => {
                let path = web_ui::write(&options, path, &context.events).await?;
                ui::print_line(&path.display().to_string())
            }
            None if context.json() => ui::print_json(&web_ui::look(&options, &event::silent()).await?),
            None => {
                let ready = |address| ui::print_line(&format!("http://{address}/"));
                web_ui::serve(options, args.port, &context.events, ready).await
            }
        }
    };
    context.runtime.block_on(run)
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use crate::cli::Cli;
    use crate::jobs::web_ui::commands;

    /// People on site copy them as they are.
    #[test]
    fn commands_of_the_page_are_taken() {
        for command in commands().filter(|command| command.starts_with("kk ")) {
            let words = command.split(' ');
            assert!(Cli::try_parse_from(words).is_ok(), "{command}");
        }
    }
}
