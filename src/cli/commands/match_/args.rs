//! The arguments of `cpcap match`.

use std::path::PathBuf;

use clap::{ArgGroup, Args, ValueEnum};
use cpcap_gardener::matching::{NamePattern, Query, VersionPattern};
use cpcap_input::flags::{
    CatalogArgs, ClockArgs, ContextArgs, DisplayArgs, InputArgs, PreviewArgs, ProfileArgs,
    ProviderArgs,
};
use cpcap_input::settings::args::ReleaseArgs;
use cpcap_input::values::ImageSelector;

use crate::cli::destination::parse_format;
use crate::cli::selector::SelectorArgs;

const USAGE: &str = "\
cpcap match [OPTIONS] --machine-type <NAME> [PATH]...
       cpcap match [OPTIONS] --image <NAME> [PATH]...
       cpcap match [OPTIONS] --region <REGION> [PATH]...
       cpcap match [OPTIONS] --bastion [PATH]...";

/// Find compatible machine types and images.
///
/// Given a machine type and an image, compares their capabilities and shows which flavor Gardener
/// selects for each version, and why. Given only one of the two, lists everything that is
/// compatible with it, as the Gardener Dashboard does.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES, override_usage = USAGE)]
#[command(group(ArgGroup::new("names").args(["machine_types", "selector", "images", "regions", "bastion"]).required(true).multiple(true)))]
#[command(mut_arg("quiet", |arg| arg.help("Print only compatible names, one per line")))]
pub(in crate::cli) struct MatchArgs {
    /// Files, directories or globs with profiles, or `-` for stdin.
    ///
    /// Defaults to the paths in $CPCAP_PROFILE, separated by `:` (`;` on Windows). If that is
    /// unset, cpcap searches below the current directory for a profile with the requested machine
    /// types and images, and prefers a CloudProfile. NamespacedCloudProfiles are merged with their parents.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    /// Machine type name or glob.
    ///
    /// Quote globs to protect them from the shell. Can be repeated.
    #[arg(long = "machine-type", short = 'm', value_delimiter = ',', value_name = "NAME", value_parser = NamePattern::new)]
    pub machine_types: Vec<NamePattern>,
    #[command(flatten)]
    pub selector: SelectorArgs,
    /// Image name or glob, optionally with :VERSION.
    ///
    /// Can be repeated.
    #[arg(long = "image", short = 'i', value_delimiter = ',', value_name = "NAME", value_parser = ImageSelector::parse)]
    pub images: Vec<ImageSelector>,
    /// Image version, version prefix or glob.
    ///
    /// A prefix such as 1592 or 1592.9 selects all versions that start with it. Can be repeated.
    #[arg(long = "version", value_delimiter = ',', value_name = "VERSION", value_parser = VersionPattern::new)]
    pub versions: Vec<VersionPattern>,
    /// Show the machine type and image for a bastion.
    ///
    /// Add `--explain` to list the rejected candidates.
    #[arg(long, conflicts_with_all = ["machine_types", "selector", "images", "versions", "secure_boot", "in_place", "gpu"])]
    pub bastion: bool,
    /// Require the image to be available in REGION.
    ///
    /// Shows the CPUs, memory, GPUs and unavailable zones of each machine type. On its own, lists all
    /// machine types. With `--image` or `--explain`, also shows the image reference, such as the AMI.
    /// By default, all regions are checked and identical results are grouped. Can be repeated.
    #[arg(long = "region", short = 'r', value_delimiter = ',', value_name = "REGION")]
    pub regions: Vec<String>,

    /// Require secure boot (preview).
    ///
    /// Requires `--preview worker-capabilities`.
    #[arg(long)]
    pub secure_boot: bool,
    /// Require in-place updates (preview).
    ///
    /// Requires `--preview worker-capabilities`.
    #[arg(long)]
    pub in_place: bool,
    /// Require a GPU type, such as nvidia (preview).
    ///
    /// Requires `--preview worker-capabilities`.
    #[arg(long, value_name = "TYPE")]
    pub gpu: Option<String>,

    #[command(flatten)]
    pub profile: ProfileArgs,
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
    #[command(flatten)]
    pub preview: PreviewArgs,
    #[command(flatten)]
    pub clock: ClockArgs,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<MatchFormat>(), default_value_t, help_heading = "Output")]
    pub format: MatchFormat,
    /// Show why each flavor is selected or rejected.
    ///
    /// Lists the capability values of each flavor, and shows why the other flavors were not
    /// selected.
    #[arg(long, help_heading = "Output")]
    pub explain: bool,
    /// List every machine type and version, without grouping.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

impl MatchArgs {
    pub(crate) fn query(&self) -> Query {
        let mut machine_types = self.machine_types.clone();
        if machine_types.is_empty() && self.images.is_empty() && !self.bastion {
            machine_types.extend(NamePattern::new("*"));
        }
        Query {
            machine_types,
            images: ImageSelector::names(&self.images),
            versions: ImageSelector::versions(&self.images, &self.versions),
        }
    }
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum MatchFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "table")]
    Human,
    /// JSON (see `cpcap schema match`).
    Json,
}

const EXAMPLES: &str = "\
A machine type and an image version are compatible if their capabilities match. Profiles without \
capabilities compare architectures instead. Unusable machine types and expired or unavailable \
versions never count as compatible.

`!` marks a version that is compatible, but gives no working machine, and says why. It still counts \
as compatible.

A bastion is a temporary SSH host. It can start only in regions where both its machine type and \
its image are available.

`--quiet` prints one line per result:
  IMAGE VERSION               For one machine type (newest first)
  MACHINE-TYPE IMAGE VERSION  For several machine types, a glob or --bastion
  MACHINE-TYPE                If you pass --image without --machine-type

With several profiles, each line starts with the profile name. If two profiles have the same name, \
the line starts with NAME:FILE. With several landscapes, each gets a heading, unless \
--landscape selects one.

Exit codes:
  0  At least one combination is compatible
  1  No combination is compatible
  2  Unknown machine type, image, version or profile, unreadable input, or an error in the profile
     that the answer depends on

Examples:
  cpcap match --machine-type m5.large --image gardenlinux
  cpcap match --machine-type m5.large profile.yaml     # List compatible images
  cpcap match --image gardenlinux:1592                 # List machine types for 1592.x
  cpcap match -m m5.large -i gardenlinux -r eu-west-1  # Show the AMI in a region
  cpcap match -m 'm5.*' -i '*' --explain --profile aws
  cpcap match -m m5.large -i gardenlinux -q            # List the versions, newest first
  cpcap match -m m5.large --now 2027-01-01             # Check a future date
  cpcap match --bastion --region eu-west-1";
