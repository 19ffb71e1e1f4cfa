//! The arguments of `cpcap rules`.

use clap::{Args, ValueEnum};

use crate::cli::flags::DisplayArgs;
use crate::cli::values;

/// List the rules with their origin and severity.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Print only rule names")))]
pub(in crate::cli) struct RulesArgs {
    /// Only these rules or groups.
    #[arg(value_name = "RULE", value_parser = values::selector)]
    pub rules: Vec<String>,
    /// Form of the output.
    #[arg(long, short = 'f', value_enum, default_value_t)]
    pub format: TableFormat,
    #[command(flatten)]
    pub display: DisplayArgs,
}

const EXAMPLES: &str = "\
Examples:
  cpcap rules                       all of them
  cpcap rules capability lifecycle  those of two groups
  cpcap explain capability/unregistered-name";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum TableFormat {
    /// A table for people.
    #[default]
    #[value(alias = "human")]
    Table,
    /// A Markdown table.
    Markdown,
    /// JSON; its schema is printed by `cpcap schema rules`.
    Json,
}
