//! The arguments of `cpcap add`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_input::flags::{CatalogArgs, ClockArgs, DisplayArgs, EditArgs, ProfileArgs};
use cpcap_input::values::{self, TimeArg};

use crate::cli::destination::parse_format;
use crate::cli::edits::EditInputArgs;

/// Add a version or machine types, or promote a version from preview.
///
/// Uses an existing version as a template. The new version gets the same flavors, architectures and
/// regions, and its own `providerConfig` entry. The expiration date and image references such as
/// AMIs are not copied; pass the references with `--artifacts`, or fill them in afterwards. With
/// `check.promotion-order`, they are copied from the previous landscape if it has the version.
///
/// The first version of an image is written from `--artifacts` alone. A version that is already listed
/// gets the regions and flavors that it lacks; its references are never replaced.
///
/// With `--classification supported`, a version that is already listed as a preview is promoted.
///
/// The output shows which flavor each machine type gets, which default versions change, and which
/// Shoots will be upgraded automatically.
///
/// A machine type gets its sizes and capabilities from `--machine-catalog`, and then from the cloud's
/// naming scheme. A glob such as 'm7i.*' adds a family, without its obsolete, restricted and Mac
/// types. Nothing is written while a value is unknown.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(override_usage = "cpcap add [OPTIONS] <KIND> <NAME>... [PATH]...")]
#[command(mut_arg("quiet", |arg| arg.help("Omit summaries")))]
pub(in crate::cli) struct AddArgs {
    /// Kind of entry to add.
    #[arg(value_enum, value_name = "KIND")]
    pub what: AddWhat,
    /// Entry to add, such as `1.34.1`, `gardenlinux 1877.3.0` or `m7i.large`.
    ///
    /// Any further arguments are paths to profiles.
    #[arg(value_name = "NAME", required = true, num_args = 1..)]
    pub names: Vec<String>,
    /// Existing version or machine type to copy.
    ///
    /// Defaults to the nearest lower version.
    ///
    /// A machine type supplies the GPUs and capabilities that the catalog and the name leave open, and
    /// fields such as `storage`. The report lists them.
    #[arg(long, value_name = "NAME")]
    pub like: Option<String>,
    /// Read image references from release manifests or lists.
    ///
    /// Takes a file, a directory or a quoted glob, and can be repeated. Each profile takes its own
    /// images from Garden Linux's release manifests, of the build that the version needs.
    ///
    /// A list in CSV, YAML or JSON needs one row for each offered region of each flavor. Use a `region`
    /// column, one column per capability, and a column for the image reference, such as `ami`. Other
    /// columns, and regions that the profile does not offer, are ignored. The flavors of the new version
    /// get the capability values of their rows, so a list can restrict, split or add a flavor.
    #[arg(long, value_name = "FILE")]
    pub artifacts: Vec<PathBuf>,
    /// Leave out the flavors for which `--artifacts` has no rows.
    ///
    /// The output lists the machine types that lose their image.
    #[arg(long, requires = "artifacts")]
    pub allow_missing_flavors: bool,
    /// Leave out the regions in which `--artifacts` has no image.
    ///
    /// The output lists the affected machine types and Shoots.
    #[arg(long, requires = "artifacts")]
    pub allow_missing_regions: bool,
    /// Deprecate the previous version in the same edit.
    #[arg(long)]
    pub deprecate_previous: bool,
    /// Expiration date for the previous version.
    ///
    /// Takes a date or a duration such as 90d. An earlier expiration date is kept. Without this
    /// option, the expiration date is not changed.
    #[arg(long, value_name = "TIME", value_parser = values::parse_time, requires = "deprecate_previous")]
    pub notice: Option<TimeArg>,
    /// Classification of the version; `supported` promotes a listed preview.
    ///
    /// Defaults to `preview` for a copy of a preview version and for a patch of a minor that is
    /// only in preview, and otherwise to `supported`.
    #[arg(long, value_enum, value_name = "WORD")]
    pub classification: Option<NewClassification>,

    #[command(flatten)]
    pub profile: ProfileArgs,
    /// Choose one of several profiles in a `--profile` file.
    ///
    /// Takes NAME or NAMESPACE/NAME.
    #[arg(long, value_name = "NAME", help_heading = "Input")]
    pub profile_name: Option<String>,
    /// Edit every matching CloudProfile.
    ///
    /// All edits are validated before any file is written. JSON output becomes an array.
    #[arg(long, help_heading = "Input")]
    pub all_profiles: bool,
    #[command(flatten)]
    pub inputs: EditInputArgs,
    #[command(flatten)]
    pub catalogs: CatalogArgs,

    #[command(flatten)]
    pub clock: ClockArgs,

    #[command(flatten)]
    pub edit: EditArgs,
    /// Write the edit even if it is rejected or breaks maintenance.
    #[arg(long, requires = "write", conflicts_with_all = ["diff", "format"], help_heading = "Output")]
    pub force: bool,
    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<AddFormat>(), default_value_t, help_heading = "Output")]
    pub format: AddFormat,
    /// List every new machine type, and show the whole review.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

impl AddArgs {
    /// Whether a version that is already listed is promoted.
    pub(super) fn promotes(&self) -> bool {
        self.classification == Some(NewClassification::Supported)
    }
}

/// Kind of entry to add.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum AddWhat {
    /// A Kubernetes version.
    Kubernetes,
    /// A version of a machine image.
    Image,
    /// Machine types from a catalog.
    MachineType,
    /// Only accepted in order to point to `cpcap migrate`.
    #[value(hide = true)]
    Capability,
}

/// How a new version is classified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum NewClassification {
    /// Available for testing, but never a default or an automatic upgrade target.
    Preview,
    /// Generally available.
    Supported,
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum AddFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "human")]
    Table,
    /// Markdown.
    Markdown,
    /// JSON (see `cpcap schema add`).
    Json,
}

const EXAMPLES: &str = "\
Exit codes:
  0  Success
  1  The edit is rejected or breaks maintenance (blank image references do not count), or a new
     machine type gets no image that boots
  2  The entry cannot be added or promoted, or the input is unreadable

Examples:
  cpcap add image gardenlinux 1877.3.0 --all-profiles --artifacts release/
  cpcap add kubernetes 1.34.4 --all-profiles --deprecate-previous --notice 90d --write
  cpcap add image gardenlinux 1877.3.0 -p profile.yaml --artifacts amis.csv --write
  cpcap add kubernetes 1.34.1 --like 1.33.4 -p profile.yaml --classification preview --diff
  cpcap add image gardenlinux 1877.3.0 --classification supported --deprecate-previous --write
  cpcap add machine-type 'Standard_D*s_v6' --machine-catalog skus.json --diff";
