//! The arguments of `cpcap table`.

use std::path::PathBuf;

use clap::builder::PossibleValuesParser;
use clap::{Args, ValueEnum};
use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::capability::ARCHITECTURES;
use cpcap_gardener::matching::{NamePattern, VersionPattern};
use cpcap_input::flags::{
    CatalogArgs, ClockArgs, ContextArgs, DisplayArgs, InputArgs, ProfileArgs, ProviderArgs,
};
use cpcap_input::settings::args::ReleaseArgs;
use cpcap_input::values::{self, ImageSelector};
use cpcap_ops::table::{TableFilters, TableKind};

use crate::cli::destination::parse_format;
use crate::cli::selector::SelectorArgs;

/// Show a compatibility or availability matrix.
///
/// Prints one table per profile. NamespacedCloudProfiles are merged with their parents. Machine
/// types share a row if they get the same flavors for the same reason. Image versions share a column
/// if they have the same flavors and classification.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit legends")))]
#[command(mut_arg("selector", |arg| arg.help_heading("Filters")))]
pub(in crate::cli) struct TableArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,

    /// What each column represents.
    #[arg(long, value_enum, default_value_t, help_heading = "Table")]
    pub by: ColumnsArg,
    /// Show availability by zone.
    #[arg(
        long,
        value_enum,
        value_name = "TYPES",
        num_args = 0..=1,
        require_equals = true,
        default_missing_value = "machines",
        conflicts_with = "by",
        help_heading = "Table"
    )]
    pub availability: Option<AvailabilityArg>,
    /// Show which regions have each image version.
    ///
    /// Based on the flavors or architectures in `providerConfig`.
    #[arg(long, conflicts_with_all = ["by", "availability"], help_heading = "Table")]
    pub regions: bool,
    /// Do not group identical rows and columns.
    ///
    /// CSV is never grouped.
    #[arg(long, help_heading = "Table")]
    pub expand: bool,

    /// Filter by machine type name or glob.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long, short = 'm', value_name = "NAME", value_delimiter = ',', value_parser = NamePattern::new, help_heading = "Filters")]
    pub machine_type: Vec<NamePattern>,
    #[command(flatten)]
    pub selector: SelectorArgs,
    /// Filter by image name or glob, or by NAME:VERSION.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long, short = 'i', value_name = "NAME", value_delimiter = ',', value_parser = ImageSelector::parse, help_heading = "Filters")]
    pub image: Vec<ImageSelector>,
    /// Filter by image version, version prefix or glob.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long, value_name = "VERSION", value_delimiter = ',', value_parser = VersionPattern::new, help_heading = "Filters")]
    pub version: Vec<VersionPattern>,
    /// Filter image versions by current classification.
    ///
    /// Takes a comma-separated list of unavailable, preview, supported, deprecated and expired.
    #[arg(long, value_name = "LIST", value_delimiter = ',', value_parser = values::parse_classification, help_heading = "Filters")]
    pub classification: Vec<Classification>,
    /// Show only what is available in this region.
    ///
    /// Prints one compatibility table per region, with the machine types and provider images that it
    /// has. Takes a comma-separated list. Can be repeated.
    #[arg(long, short = 'r', value_name = "NAME", value_delimiter = ',', value_parser = NamePattern::new, help_heading = "Filters")]
    pub region: Vec<NamePattern>,
    /// Filter by architecture.
    #[arg(long, value_name = "ARCH", value_parser = PossibleValuesParser::new(ARCHITECTURES), help_heading = "Filters")]
    pub architecture: Option<String>,
    /// Hide machine and volume types with `usable: false`.
    #[arg(long, help_heading = "Filters")]
    pub usable: bool,

    #[command(flatten)]
    pub profile: ProfileArgs,
    #[command(flatten)]
    pub clock: ClockArgs,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<MatrixFormat>(), default_value_t, help_heading = "Output")]
    pub format: MatrixFormat,
    /// Use only ASCII symbols and borders.
    #[arg(long, help_heading = "Output")]
    pub ascii: bool,
    #[command(flatten)]
    pub display: DisplayArgs,

    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub catalogs: CatalogArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub release: ReleaseArgs,
    #[command(flatten)]
    pub provider: ProviderArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  Success, even if some entries are invalid and shown as unknown
  2  No profile was found, a filter matches nothing, the input is unreadable, or an error leaves no result

Examples:
  cpcap table profile.yaml
  cpcap table --image gardenlinux --classification supported,preview profile.yaml
  cpcap table --region eu-west-1 profile.yaml
  cpcap table --by image profile.yaml      # Show default image versions
  cpcap table --by flavor --machine-type 'm5.*' profile.yaml
  cpcap table --availability profile.yaml  # Show machine types by zone
  cpcap table --regions profile.yaml       # Show image versions by region
  cpcap table --format csv profiles/ > matrix.csv";

/// What each column represents.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ColumnsArg {
    /// Image versions.
    #[default]
    Version,
    /// Flavors of image versions.
    Flavor,
    /// The default version of each image.
    Image,
}

/// The subject of an availability table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum AvailabilityArg {
    /// Machine types.
    Machines,
    /// Volume types.
    Volumes,
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum MatrixFormat {
    /// A human-readable table.
    #[default]
    #[value(alias = "human")]
    Table,
    /// A Markdown table.
    Markdown,
    /// CSV with one row per table cell.
    Csv,
    /// JSON (see `cpcap schema table`).
    Json,
    /// An interactive HTML report with filters and explanations.
    Html,
}

impl TableArgs {
    pub(crate) fn kind(&self) -> TableKind {
        match (self.availability, self.by) {
            _ if self.regions => TableKind::Regions,
            (Some(AvailabilityArg::Machines), _) => TableKind::MachineTypes,
            (Some(AvailabilityArg::Volumes), _) => TableKind::VolumeTypes,
            (None, ColumnsArg::Version) => TableKind::Versions,
            (None, ColumnsArg::Flavor) => TableKind::Flavors,
            (None, ColumnsArg::Image) => TableKind::Images,
        }
    }

    pub(crate) fn filters(&self) -> TableFilters {
        TableFilters {
            machine_types: self.machine_type.clone(),
            selector: self.selector.to_selector(),
            images: ImageSelector::names(&self.image),
            versions: ImageSelector::versions(&self.image, &self.version),
            classifications: self.classification.clone(),
            architecture: self.architecture.clone(),
            usable: self.usable,
        }
    }
}
