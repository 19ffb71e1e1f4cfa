//! The arguments of `cpcap rules`.

use clap::{Args, ValueEnum};
use cpcap_input::flags::DisplayArgs;
use cpcap_input::values;

use crate::cli::destination::parse_format;

/// List the lint rules.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Print only rule names")))]
pub(in crate::cli) struct RulesArgs {
    /// Rules or groups to list.
    #[arg(value_name = "RULE", value_parser = values::parse_rule_selector)]
    pub rules: Vec<String>,
    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<RulesFormat>(), default_value_t)]
    pub format: RulesFormat,
    #[command(flatten)]
    pub display: DisplayArgs,
}

const EXAMPLES: &str = "\
Examples:
  cpcap rules                       # List all rules
  cpcap rules capability lifecycle  # List two groups";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum RulesFormat {
    /// A human-readable table.
    #[default]
    #[value(alias = "human")]
    Table,
    /// A Markdown table.
    Markdown,
    /// JSON (see `cpcap schema rules`).
    Json,
}
