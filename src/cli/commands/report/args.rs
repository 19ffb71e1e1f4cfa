//! The arguments of `cpcap report`.

use std::path::PathBuf;

use clap::Args;
use cpcap_input::flags::{ClockArgs, InputArgs, OperationArg, ProfileArgs};
use cpcap_input::settings::args::SettingsArgs;

/// Generate an HTML report for a set of profiles.
///
/// Each profile gets a page with its lint findings, compatibility tables and version calendar. An
/// index summarizes the status of all profiles. The pages are self-contained and work offline.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct ReportArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,

    /// Output directory.
    ///
    /// Must be new, empty, or contain an earlier report.
    #[arg(long, short = 'o', value_name = "DIR", required = true, help_heading = "Output")]
    pub output: PathBuf,
    /// Omit legends and the summary on stderr.
    #[arg(long, short = 'q', help_heading = "Output")]
    pub quiet: bool,

    /// API operation to simulate.
    #[arg(long, value_enum, default_value_t, help_heading = "Server")]
    pub operation: OperationArg,
    #[command(flatten)]
    pub clock: ClockArgs,
    #[command(flatten)]
    pub settings: SettingsArgs,
    #[command(flatten)]
    pub input: InputArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  No findings at or above the --deny severity
  1  Findings at or above that severity; the report is still written
  2  No profile was found, or a file could not be read or written

Examples:
  cpcap report profiles/ -o site/
  cpcap report profiles/ --with parents/ --level note -o site/";
