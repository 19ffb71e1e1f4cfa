//! The arguments of `cpcap retire`.

use clap::{Args, ValueEnum};
use cpcap_input::flags::{CatalogArgs, ClockArgs, DisplayArgs, EditArgs, ProfileArgs};
use cpcap_input::values::{self, TimeArg};

use crate::cli::destination::parse_format;
use crate::cli::edits::EditInputArgs;
use crate::cli::selector::SelectorArgs;

/// Deprecate and remove a version, machine type or capability.
///
/// Plans the removal as a sequence of edits that the API server accepts. Lists the affected Shoots
/// and their upgrade dates. A version or machine type is removed in one run if no Shoot needs it.
/// If a Shoot still needs it, the removal takes two runs. The first run deprecates the entry: a
/// version gets an expiration date, and a machine type gets `usable: false`. The second run removes
/// the entry once it is unused. A prefix such as 1.32 covers all of its patch versions, and a
/// glob such as 'm4.*' covers all matching machine types, or those of them that `--selector` selects.
///
/// For a capability or one of its values, the plan lists the machine types, pools and projects that
/// still need it. Once nothing does, it is removed everywhere, with the flavors that have no other value.
///
/// `--write` makes the edits that are possible now. This may also modify NamespacedCloudProfiles,
/// including those read with `--with`. If no selected CloudProfile lists the entry, it is retired
/// from the NamespacedCloudProfile that does. With `--notice`, a NamespacedCloudProfile gets its own
/// expiration date for a version that it inherits.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(override_usage = "cpcap retire [OPTIONS] <KIND> <NAME>... [PATH]...")]
#[command(mut_arg("quiet", |arg| arg.help("Omit summaries")))]
pub(in crate::cli) struct RetireArgs {
    /// Kind of entry to retire.
    #[arg(value_enum, value_name = "KIND")]
    pub what: WhatArg,
    /// Entry to retire, such as `1.32`, `gardenlinux 1592.2.0` or `generation=gen1`.
    ///
    /// Any further arguments are paths to profiles.
    #[arg(value_name = "NAME", required = true, num_args = 1..)]
    pub names: Vec<String>,
    #[command(flatten)]
    pub selector: SelectorArgs,

    #[command(flatten)]
    pub profile: ProfileArgs,
    /// Choose one of several profiles in a `--profile` file.
    #[arg(long, value_name = "NAME", help_heading = "Input")]
    pub profile_name: Option<String>,
    /// Edit every matching profile.
    ///
    /// All edits are validated before any file is written. JSON output becomes an array.
    #[arg(long, help_heading = "Input")]
    pub all_profiles: bool,
    #[command(flatten)]
    pub inputs: EditInputArgs,
    #[command(flatten)]
    pub catalogs: CatalogArgs,

    /// Expiration date for the version.
    ///
    /// Takes a date or a duration such as 30d. Defaults to the version's current expiration date,
    /// or to 90d if it has none. An unused version is normally removed at once. With this option,
    /// it is deprecated instead, and you remove it in a second run. To postpone an expiration
    /// date, name the full version instead of a prefix.
    #[arg(long, value_name = "TIME", value_parser = values::parse_time, help_heading = "Time")]
    pub notice: Option<TimeArg>,
    #[command(flatten)]
    pub clock: ClockArgs,

    #[command(flatten)]
    pub edit: EditArgs,
    /// Write the edit even if it is rejected or breaks maintenance.
    ///
    /// Also removes a capability value that Shoots outside the input may use.
    #[arg(long, requires = "write", conflicts_with_all = ["diff", "format"], help_heading = "Output")]
    pub force: bool,
    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<RetireFormat>(), default_value_t, help_heading = "Output")]
    pub format: RetireFormat,
    /// Group the affected Shoots.
    ///
    /// Shows each project's owner if its Project is in the input, and each Shoot's creator if it has
    /// the annotation `gardener.cloud/created-by`. CSV is always ordered by project.
    #[arg(long, value_enum, value_name = "KEY", conflicts_with_all = ["write", "diff"], help_heading = "Output")]
    pub group_by: Option<GroupBy>,
    /// List every Shoot, and print each plan separately.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

/// Kind of entry to retire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum WhatArg {
    /// A Kubernetes version.
    Kubernetes,
    /// A version of a machine image.
    Image,
    /// A machine type.
    MachineType,
    /// A capability, or one of its values.
    Capability,
}

/// How Shoots are grouped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum GroupBy {
    /// One section per project, with its owner.
    Project,
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum RetireFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "human")]
    Table,
    /// Markdown.
    Markdown,
    /// JSON (see `cpcap schema retire`).
    Json,
    /// The affected Shoots, with their projects and owners.
    Csv,
}

const EXAMPLES: &str = "\
Exit codes:
  0  Success
  1  The edit is rejected, maintenance would fail, or a capability to remove is still needed
  2  No CloudProfile contains the entry, or the input is unreadable

Examples:
  cpcap retire kubernetes 1.31.14 --profile profile.yaml --with landscape/
  cpcap retire image gardenlinux 1592.2.0 -p profile.yaml --notice 30d --write
  cpcap retire kubernetes 1.32 --all-profiles --notice 90d --write
  cpcap retire kubernetes 1.32 --stored export.yaml --group-by project
  cpcap retire machine-type m5.large -p profile.yaml --with shoots/ -f markdown
  cpcap retire machine-type '*' -l 'generation!=gen2' --write
  cpcap retire capability generation=gen1 -p profile.yaml --stored export.yaml";
