//! The arguments of `cpcap migrate`.

use std::path::PathBuf;

use clap::{ArgAction, Args, ValueEnum};
use cpcap_input::flags::{ClockArgs, DisplayArgs, EditArgs, ProfileArgs};
use cpcap_ops::migrate::{CapabilityAssignment, CapabilitySpec, ImageAssignment, MigrationStep};

use crate::cli::destination::parse_format;
use crate::cli::edits::EditInputArgs;

/// Migrate profiles to machine capabilities, or add a capability.
///
/// Legacy profiles describe hardware only by architecture. This command defines an `architecture`
/// capability in `spec.machineCapabilities`. It then adds capabilities to the machine types, and
/// adds flavors to the image versions and `providerConfig`. The rest of each file is preserved. The
/// legacy fields are kept unless you pass `--drop-legacy` or `--stage finish`.
///
/// Machine types and flavors get the values that you or a catalog state. The name of an image gives
/// only its architecture and Azure's generation. The report on stderr ends with the values that remain
/// unknown, and with the option that states them.
///
/// The result is verified: every pair of machine type and image version that ran must keep its image,
/// as must every worker pool, and the profile must be valid both as an update and as a new object.
/// A pair that did not boot may get a different image, or none. If verification fails, nothing is written
/// unless you pass `--force`.
///
/// If a profile is partly migrated, the remaining steps are run. Use `--capability` to add a
/// capability to a profile that is already migrated. NamespacedCloudProfiles are
/// migrated after their parents. Files read with `--with` are not modified.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Print the verification only if it fails")))]
pub(in crate::cli) struct MigrateArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Defaults to the current directory.
    #[arg(value_name = "PROFILE")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,
    /// Migrate only this profile of a chart or file.
    ///
    /// Takes NAME or NAMESPACE/NAME. A CloudProfile includes its NamespacedCloudProfiles in the input.
    #[arg(long, value_name = "NAME", help_heading = "Input")]
    pub profile_name: Option<String>,

    /// Define a capability, preferred value first.
    ///
    /// Can be repeated.
    #[arg(long, value_name = "NAME=VALUE,VALUE", value_parser = CapabilitySpec::parse, help_heading = "Migration")]
    pub capability: Vec<CapabilitySpec>,
    /// Assign a capability value to machine types.
    ///
    /// GLOB selects machine types by name. Other machine types stay unrestricted: Gardener admits
    /// every value for them. Can be repeated; the first matching pattern applies. Only an
    /// exact name replaces values that are already restricted.
    #[arg(long, value_name = "NAME=VALUE:GLOB", value_parser = CapabilityAssignment::parse, help_heading = "Migration")]
    pub set: Vec<CapabilityAssignment>,
    /// Assign a value to flavors; GLOB is IMAGE or IMAGE:VERSION.
    ///
    /// GLOB can also be `IMAGE:VERSION:ARCHITECTURE`. The values replace those that the flavors have.
    /// Can be repeated; the first matching pattern applies.
    #[arg(long, value_name = "NAME=VALUE:GLOB", value_parser = ImageAssignment::parse, help_heading = "Migration")]
    pub set_image: Vec<ImageAssignment>,
    /// Fill in capabilities from the cloud's list.
    ///
    /// FILE has the same formats as for `cpcap lint`. `--set` takes precedence. Can be repeated.
    #[arg(long, value_name = "FILE", help_heading = "Migration")]
    pub machine_catalog: Vec<PathBuf>,
    /// Add capabilities that cpcap detects in the profile.
    ///
    /// Capabilities are inferred from image versions such as `1.0.0-gen2` and machine types such as
    /// `m5.metal`. Pass NAME to add only one capability. Can be repeated.
    #[arg(
        long,
        value_name = "NAME",
        num_args = 0..=1,
        require_equals = true,
        action = ArgAction::Append,
        help_heading = "Migration"
    )]
    pub suggested: Option<Vec<String>>,
    /// Remove `architecture` and `architectures`.
    #[arg(long, help_heading = "Migration")]
    pub drop_legacy: bool,
    /// Stop after this stage.
    ///
    /// Use this to roll out the migration gradually. You can apply the profile to the cluster after
    /// each stage. By default, all stages except `finish` run.
    #[arg(
        long,
        value_enum,
        value_name = "STEP",
        conflicts_with = "drop_legacy",
        help_heading = "Migration"
    )]
    pub stage: Option<StageArg>,
    /// Continue even if verification fails or maintenance breaks.
    #[arg(long, help_heading = "Migration")]
    pub force: bool,
    #[command(flatten)]
    pub inputs: EditInputArgs,
    #[command(flatten)]
    pub clock: ClockArgs,

    #[command(flatten)]
    pub edit: EditArgs,
    /// Output format.
    #[arg(
        long,
        short = 'f',
        value_enum,
        value_name = "FORMAT[=FILE]",
        value_parser = parse_format::<MigrateFormat>(),
        default_value_t,
        conflicts_with = "diff",
        help_heading = "Output"
    )]
    pub format: MigrateFormat,
    /// Show whole lists, every repaired pair, and the size of each profile.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

/// A step of a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum StageArg {
    /// Add `spec.machineCapabilities`.
    Vocabulary,
    /// Add capabilities to machine types.
    MachineTypes,
    /// Add flavors to image versions.
    Images,
    /// Add flavors to `providerConfig`.
    Provider,
    /// Remove the legacy fields.
    Finish,
}

impl From<StageArg> for MigrationStep {
    fn from(stage: StageArg) -> Self {
        match stage {
            StageArg::Vocabulary => Self::Vocabulary,
            StageArg::MachineTypes => Self::MachineTypes,
            StageArg::Images => Self::Images,
            StageArg::Provider => Self::Provider,
            StageArg::Finish => Self::Finish,
        }
    }
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum MigrateFormat {
    /// The migrated manifest.
    #[default]
    Yaml,
    /// The plan and its verification as JSON (see `cpcap schema migrate`).
    Json,
}

const EXAMPLES: &str = "\
Exit codes:
  0  All profiles were migrated and verified
  1  Verification failed, or the edit is rejected or breaks maintenance
  2  A profile cannot be migrated, or the input is unreadable

Examples:
  cpcap migrate profile.yaml > migrated.yaml
  cpcap migrate --diff profiles/
  cpcap migrate --write --drop-legacy profile.yaml
  cpcap migrate --stage vocabulary profile.yaml     # Run the first of five steps
  cpcap migrate --write --landscape live --suggested=generation
  cpcap migrate --write projects/ --with profiles/  # Migrate NamespacedCloudProfiles
  cpcap migrate --diff profiles/ --with shoots/     # Also verify worker pools";
