//! The arguments of `cpcap render`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_analysis::resolution::rendered::RenderShape;
use cpcap_input::flags::{ClockArgs, ContextArgs, DisplayArgs, OperationArg, ProfileArgs};
use cpcap_input::flags::{InputArgs, ProviderArgs};
use cpcap_input::settings::args::GateArgs;

use crate::cli::destination::parse_format;

/// Merge NamespacedCloudProfiles with their parents.
///
/// Prints each object with the `status.cloudProfileSpec` that the Gardener controller computes.
/// Parent entries come first, architectures are defaulted, and quantities and timestamps are
/// normalized. `providerConfig` is merged as the provider extension would merge it, and is omitted
/// for unknown providers.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit notes on stderr")))]
pub(in crate::cli) struct RenderArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Defaults to the current directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,

    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub gates: GateArgs,
    #[command(flatten)]
    pub provider: ProviderArgs,

    /// Output format.
    ///
    /// Each object is printed as a separate document.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<RenderFormat>(), default_value_t, help_heading = "Output")]
    pub format: RenderFormat,
    /// What to print.
    #[arg(long = "as", value_name = "SHAPE", value_enum, default_value_t, help_heading = "Output")]
    pub shape: ShapeArg,
    /// Annotate each entry with its origin.
    ///
    /// A comment says whether the entry comes from the parent, the NamespacedCloudProfile or both.
    /// Values that Gardener computes are marked too.
    #[arg(long, help_heading = "Output")]
    pub provenance: bool,
    /// Show only the differences from the parent.
    #[arg(long, conflicts_with_all = ["format", "shape", "provenance"], help_heading = "Output")]
    pub diff: bool,
    #[command(flatten)]
    pub display: DisplayArgs,

    /// API operation to simulate.
    #[arg(long, value_enum, default_value_t, help_heading = "Server")]
    pub operation: OperationArg,
    /// Render as an update of the objects in PATH.
    ///
    /// If the update adds a version that has expired or is not yet available, that version is
    /// dropped.
    #[arg(long, value_name = "PATH", conflicts_with = "operation", help_heading = "Server")]
    pub old: Vec<PathBuf>,
    #[command(flatten)]
    pub clock: ClockArgs,
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum RenderFormat {
    /// YAML.
    #[default]
    Yaml,
    /// JSON.
    Json,
}

/// The part of each object that `render` prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ShapeArg {
    /// The whole NamespacedCloudProfile with its status, as `kubectl get` shows it.
    #[default]
    Object,
    /// Only the status.
    Status,
    /// A CloudProfile with the merged spec, for use with other commands.
    Cloudprofile,
}

impl From<ShapeArg> for RenderShape {
    fn from(shape: ShapeArg) -> Self {
        match shape {
            ShapeArg::Object => Self::Object,
            ShapeArg::Status => Self::Status,
            ShapeArg::Cloudprofile => Self::CloudProfile,
        }
    }
}

const EXAMPLES: &str = "\
Expired and unavailable versions are kept by default. With `--operation create`, they are \
dropped. With `--old`, such a version is kept only if the old object lists it.

Exit codes:
  0  Success
  1  The API server would reject an object; run `cpcap lint` for details
  2  An object is unreadable or its parent is missing; the other objects are still printed

Examples:
  cpcap render --with landscape/ project.yaml
  cpcap render --with landscape/ --provenance project.yaml  # Show the origin of each entry
  cpcap render --with landscape/ --diff project.yaml        # Compare with the parent
  cpcap render --with landscape/ --as cloudprofile project.yaml | cpcap match -m m5.large -";
