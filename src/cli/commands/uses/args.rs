//! The arguments of `cpcap uses`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_input::flags::{ClockArgs, ContextArgs, DisplayArgs, InputArgs, ProfileArgs};
use cpcap_input::settings::args::ReleaseArgs;
use cpcap_input::values::parse_flavor;
use cpcap_output::views::uses::UsageFilter;

use crate::cli::destination::parse_format;
use crate::cli::shoot_selection::ShootArgs;

/// Show which Shoots use each version and machine type.
///
/// Lists each profile's Kubernetes versions, image versions, machine types and volume types. For
/// each entry, shows the NamespacedCloudProfiles, Shoots and worker pools that use it. Shoots that
/// use a NamespacedCloudProfile are also listed under that profile's parent. Only objects in the
/// input are considered.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit the summary")))]
pub(in crate::cli) struct UsesArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,
    #[command(flatten)]
    pub shoots: ShootArgs,
    #[command(flatten)]
    pub clock: ClockArgs,

    /// Show only entries that are in use.
    #[arg(long, conflicts_with = "unused", help_heading = "Filters")]
    pub used: bool,
    /// Show only unused entries.
    #[arg(long, conflicts_with = "shoots", help_heading = "Filters")]
    pub unused: bool,
    /// List the pools that get a flavor, given its name or NAME=VALUE.
    ///
    /// Takes a name as cpcap prints it, such as `amd64 gen1`, or NAME=VALUE, which the machine type
    /// must have too. The flavor is the one that Gardener chooses for the pool, in its region and its
    /// project's profile. With several values, all must apply.
    #[arg(long, value_name = "FLAVOR", value_parser = parse_flavor, value_delimiter = ',', conflicts_with = "unused", help_heading = "Filters")]
    pub flavor: Vec<String>,
    /// List the pools that get a provider image, such as an AMI.
    #[arg(long, value_name = "GLOB", conflicts_with = "unused", help_heading = "Filters")]
    pub provider_image: Option<String>,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<UsesFormat>(), default_value_t, help_heading = "Output")]
    pub format: UsesFormat,
    /// Do not truncate long lists.
    ///
    /// CSV and JSON are never truncated.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    #[command(flatten)]
    pub display: DisplayArgs,

    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub release: ReleaseArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  Success
  2  No profile was found, none has the given value or image, or the input is unreadable

Examples:
  cpcap uses landscape/
  cpcap uses --unused profile.yaml --with landscape/  # Find entries to remove
  cpcap uses landscape/ --shoot 'garden-shop/*'
  cpcap uses --flavor generation=gen1 --stored export.yaml
  cpcap uses --provider-image 'ami-0a1b*' --live
  cpcap uses --format csv landscape/ > uses.csv
  kubectl get cloudprofiles,namespacedcloudprofiles,shoots -A -o yaml | cpcap uses -";

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum UsesFormat {
    /// A human-readable table.
    #[default]
    #[value(alias = "human")]
    Table,
    /// A Markdown table.
    Markdown,
    /// CSV with one row per reference; unused entries are included.
    Csv,
    /// JSON (see `cpcap schema uses`).
    Json,
}

impl UsesArgs {
    pub(crate) fn filter(&self) -> UsageFilter {
        let selects_images = !self.flavor.is_empty() || self.provider_image.is_some();
        match (self.used || selects_images || self.shoots.is_set(), self.unused) {
            (true, _) => UsageFilter::Used,
            (false, true) => UsageFilter::Unused,
            (false, false) => UsageFilter::All,
        }
    }
}
