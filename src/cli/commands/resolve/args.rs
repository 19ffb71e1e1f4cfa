//! The arguments of `cpcap resolve`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_input::flags::{
    CatalogArgs, ClockArgs, ContextArgs, DisplayArgs, InputArgs, OperationArg, PreviewArgs,
    ProfileArgs, ProviderArgs,
};
use cpcap_input::settings::args::GateArgs;

use crate::cli::destination::parse_format;
use crate::cli::shoot_selection::ShootArgs;

/// Show Shoots after defaulting.
///
/// For each worker pool, shows the Kubernetes version, the architecture, and the image with its
/// version and flavor. Explains every defaulted value. Also shows whether the API server would
/// accept the Shoot.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit the legend and the explanations of defaults")))]
pub(in crate::cli) struct ResolveArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "SHOOT")]
    pub paths: Vec<PathBuf>,

    #[command(flatten)]
    pub profile: ProfileArgs,
    #[command(flatten)]
    pub shoots: ShootArgs,
    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub catalogs: CatalogArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub gates: GateArgs,
    #[command(flatten)]
    pub provider: ProviderArgs,
    #[command(flatten)]
    pub preview: PreviewArgs,
    #[command(flatten)]
    pub clock: ClockArgs,
    /// API operation to simulate.
    #[arg(long, value_enum, default_value_t, help_heading = "Input")]
    pub operation: OperationArg,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<ResolveFormat>(), default_value_t, help_heading = "Output")]
    pub format: ResolveFormat,
    /// Print the defaulted manifests to stdout.
    ///
    /// Comments are preserved. No file is modified.
    #[arg(long, conflicts_with = "format", help_heading = "Output")]
    pub print: bool,
    /// Explain how each pool's flavor and provider image are selected.
    ///
    /// Shows the capability comparison and the tie-break, as `cpcap match` does. Supports the table
    /// and Markdown formats.
    #[arg(long, conflicts_with = "print", help_heading = "Output")]
    pub explain: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

const EXAMPLES: &str = "\
A Shoot's profile is looked up by name in all input files. If several match, the one in the \
nearest directory is used.

Exit codes:
  0  The API server would admit all Shoots
  1  At least one Shoot would be rejected
  2  No Shoot was found, a profile is missing, or the input is unreadable

Examples:
  cpcap resolve shoot.yaml --profile profile.yaml
  cpcap resolve live.yaml --shoot garden-shop/web --explain
  cpcap resolve shoots/ --with landscape/ --format csv > pools.csv
  cpcap resolve shoot.yaml --profile profile.yaml --print > resolved.yaml
  cpcap resolve shoot.yaml -p profile.yaml --now 2027-01-01";

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ResolveFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "human")]
    Table,
    /// Markdown tables.
    Markdown,
    /// CSV with one row per worker pool.
    Csv,
    /// JSON (see `cpcap schema resolve`).
    Json,
}
