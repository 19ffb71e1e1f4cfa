//! The arguments of `cpcap schema`.

use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Args, ValueEnum};

use crate::cli::flags::SilentArgs;
use crate::output::schemas;

/// Print a JSON Schema: for editors, of an output, or of the configuration file.
///
/// The schemas for editors know every field, and accept everything that the server can decode;
/// `cpcap lint` checks the values.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct SchemaArgs {
    /// What it describes.
    #[arg(value_name = "NAME", value_parser = schemas(), ignore_case = true)]
    pub of: String,
    #[command(flatten)]
    pub silent: SilentArgs,
}

const EXAMPLES: &str = "\
Examples:
  cpcap schema cloudprofile > cloudprofile.schema.json
  cpcap schema manifest > gardener.schema.json       for files with several kinds
  cpcap schema config > cpcap.schema.json            for .cpcap.yaml
  cpcap schema lint                                  what `cpcap lint --format json` prints

In YAML files the first line names the schema, for editors with the YAML language server:
  # yaml-language-server: $schema=cloudprofile.schema.json";

/// The names of all schemas.
fn schemas() -> PossibleValuesParser {
    let outputs = SchemaOf::value_variants()
        .iter()
        .filter_map(ValueEnum::to_possible_value);
    let editors = schemas::names()
        .into_iter()
        .map(|(name, about)| PossibleValue::new(name).help(about));
    PossibleValuesParser::new(editors.chain(outputs))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum SchemaOf {
    /// What `cpcap lint --format json` prints
    Lint,
    /// What `cpcap match --format json` prints
    Match,
    /// What `cpcap rules --format json` prints
    Rules,
    /// What `cpcap table --format json` prints
    Table,
    /// What `cpcap verbs --format json` prints
    Verbs,
    /// What `cpcap uses --format json` prints
    Uses,
    /// What `cpcap diff --format json` prints
    Diff,
    /// What `cpcap maintain --format json` prints
    Maintain,
    /// What `cpcap migrate --format json` prints
    Migrate,
    /// What `cpcap resolve --format json` prints
    Resolve,
    /// What `cpcap retire --format json` prints
    Retire,
    /// What `cpcap add --format json` prints
    Add,
    /// The configuration file, `.cpcap.yaml`
    Config,
    /// What `cpcap config --format json` prints
    Settings,
    /// A baseline: the findings that `cpcap lint` accepts
    Baseline,
}
