//! The arguments of `cpcap schema`.

use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Args, ValueEnum};
use cpcap_input::flags::IgnoredQuietArgs;
use cpcap_output::schemas;

/// Print a JSON Schema for manifests, output or configuration.
///
/// The manifest schemas provide field completion in editors. They accept everything that the API
/// server can decode; use `cpcap lint` to validate the values.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct SchemaArgs {
    /// Schema to print.
    #[arg(value_name = "NAME", value_parser = schema_name_parser(), ignore_case = true)]
    pub of: String,
    #[command(flatten)]
    pub silent: IgnoredQuietArgs,
}

const EXAMPLES: &str = "\
Examples:
  cpcap schema cloudprofile > cloudprofile.schema.json
  cpcap schema manifest > gardener.schema.json  # For files that mix kinds
  cpcap schema config > cpcap.schema.json       # For .cpcap.yaml
  cpcap schema lint                             # For the JSON output of lint

To use a schema with the YAML language server, start the manifest with:
  # yaml-language-server: $schema=cloudprofile.schema.json";

/// Builds the parser for schema names.
fn schema_name_parser() -> PossibleValuesParser {
    let outputs = OutputSchema::value_variants().iter().filter_map(ValueEnum::to_possible_value);
    let editors =
        schemas::names().into_iter().map(|(name, about)| PossibleValue::new(name).help(about));
    PossibleValuesParser::new(editors.chain(outputs))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum OutputSchema {
    /// Output of `cpcap lint --format json`
    Lint,
    /// Output of `cpcap match --format json`
    Match,
    /// Output of `cpcap rules --format json`
    Rules,
    /// Output of `cpcap table --format json`
    Table,
    /// Output of `cpcap verbs --format json`
    Verbs,
    /// Output of `cpcap uses --format json`
    Uses,
    /// Output of `cpcap diff --format json`
    Diff,
    /// Output of `cpcap check --format json`
    Check,
    /// Output of `cpcap maintain --format json`
    Maintain,
    /// Output of `cpcap maintain --summary --format json`
    MaintainSummary,
    /// Output of `cpcap migrate --format json`
    Migrate,
    /// Output of `cpcap resolve --format json`
    Resolve,
    /// Output of `cpcap retire --format json`
    Retire,
    /// Output of `cpcap retire capability --format json`
    RetireCapability,
    /// Output of `cpcap add --format json`
    Add,
    /// Output of `cpcap add machine-type --format json`
    AddMachineType,
    /// The configuration file, `.cpcap.yaml`
    Config,
    /// Output of `cpcap config --format json`
    Settings,
    /// A baseline file
    Baseline,
}
