//! The arguments of `cpcap config`.

use clap::{Args, ValueEnum};

use crate::cli::flags::FileArgs;
use crate::cli::settings::args::SettingsArgs;

/// Print the settings that `lint` would use, and where each comes from.
///
/// The output is a configuration file with the same settings. Its comments name the source of each:
/// a flag, a line of the configuration file, or the default.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct ConfigArgs {
    /// Form of the output.
    #[arg(
        long,
        short = 'f',
        value_enum,
        default_value_t,
        help_heading = "Output"
    )]
    pub format: ConfigFormat,
    /// Print the settings only, without the comments on where they come from.
    #[arg(long, short = 'q', help_heading = "Output")]
    pub quiet: bool,
    #[command(flatten)]
    pub settings: SettingsArgs,
    #[command(flatten)]
    pub file: FileArgs,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ConfigFormat {
    /// A configuration file that says the same, with comments.
    #[default]
    Yaml,
    /// JSON; its schema is printed by `cpcap schema settings`.
    Json,
}

const EXAMPLES: &str = "\
Examples:
  cpcap config                                     which settings hold here?
  cpcap config --select capability --deny warning  which would hold with these flags?
  cpcap config --no-config                         the defaults";
