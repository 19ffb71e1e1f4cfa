//! The arguments of `cpcap config`.

use clap::{Args, ValueEnum};
use cpcap_input::flags::ConfigFileArgs;
use cpcap_input::settings::args::SettingsArgs;

use crate::cli::destination::parse_format;

/// Show the effective configuration.
///
/// The output is a valid configuration file. Comments give the source of each setting: a flag, a
/// line of the configuration file, or the default. Defaults that depend on the input, such as the
/// Gardener version, are listed only in comments and in JSON.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct ConfigArgs {
    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<ConfigFormat>(), default_value_t, help_heading = "Output")]
    pub format: ConfigFormat,
    /// Omit the comments.
    #[arg(long, short = 'q', help_heading = "Output")]
    pub quiet: bool,
    #[command(flatten)]
    pub settings: SettingsArgs,
    #[command(flatten)]
    pub file: ConfigFileArgs,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ConfigFormat {
    /// A commented configuration file.
    #[default]
    Yaml,
    /// JSON (see `cpcap schema settings`).
    Json,
}

const EXAMPLES: &str = "\
Examples:
  cpcap config                                     # Show the current settings
  cpcap config --select capability --deny warning  # Show the effect of flags
  cpcap config --no-config                         # Show the defaults";
