//! `kk sites add`

use std::path::PathBuf;

use super::SitesFlag;
use crate::cli::report::Lang;
use crate::error::JobError;
use crate::jobs::fleet::add;
use crate::ui;

/// Register a site with the key that signs its receipts
///
/// Writes sites/NAME with site.yaml and the key. In a directory without records, this begins them.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Name of the site, as you call it
    #[arg(value_name = "NAME")]
    site: String,
    /// The site's public key: .kk/CLUSTER/receipt-key.pub at the site
    #[arg(long, value_name = "FILE")]
    key: PathBuf,
    /// Whom advisories go to: a name, an address, a telephone number
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    contact: String,
    /// Language of advisories
    #[arg(long, value_enum, default_value_t = Lang::En)]
    lang: Lang,
    #[command(flatten)]
    records: SitesFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let language = args.lang.into();
    let records = args.records.sites.unwrap_or_else(|| PathBuf::from("."));
    let options = add::AddSiteOptions { records, name: args.site, key: args.key, contact: args.contact, language };
    ui::print_line(&add::run(&options)?.display().to_string())
}
