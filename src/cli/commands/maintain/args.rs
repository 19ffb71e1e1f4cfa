//! The arguments of `cpcap maintain`.

use std::path::PathBuf;

use clap::{ArgGroup, Args, ValueEnum};
use cpcap_input::flags::{
    CatalogArgs, ContextArgs, DisplayArgs, InputArgs, PreviewArgs, ProfileArgs, ProviderArgs,
};
use cpcap_input::settings::args::ReleaseArgs;
use cpcap_input::values::{self, TimeArg};

use crate::cli::commands::retire::args::GroupBy;
use crate::cli::destination::parse_format;
use crate::cli::shoot_selection::ShootArgs;

/// Simulate automatic and forced Shoot upgrades.
///
/// Shows how the next maintenance window updates the Kubernetes and image versions of each Shoot,
/// whether an update is forced, and which update strategy applies. If there is no upgrade path,
/// explains why each candidate version is ruled out.
///
/// If the input contains only profiles, shows their version lifecycle and the versions that expire
/// without an upgrade path.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(group = ArgGroup::new("timeline").args(["from", "until"]).multiple(true))]
#[command(mut_arg("quiet", |arg| arg.help("Omit the reasons for updates")))]
pub(in crate::cli) struct MaintainArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "SHOOT")]
    pub paths: Vec<PathBuf>,

    /// Time of the maintenance window.
    ///
    /// Takes a date (2027-01-31), an RFC 3339 timestamp, or a duration from now (90d). [default:
    /// now]
    #[arg(long, visible_alias = "now", value_name = "TIME", value_parser = values::parse_time, help_heading = "Time")]
    pub at: Option<TimeArg>,
    /// Show a timeline that starts at TIME.
    ///
    /// The timeline lists every window that updates a Shoot or fails.
    #[arg(long, value_name = "TIME", value_parser = values::parse_time, conflicts_with = "at", help_heading = "Time")]
    pub from: Option<TimeArg>,
    /// Show a timeline that ends at TIME.
    ///
    /// The timeline starts now unless `--from` is given. A duration counts from `--at`. Each window
    /// starts from the result of the previous one.
    #[arg(long, value_name = "TIME", value_parser = values::parse_time, help_heading = "Time")]
    pub until: Option<TimeArg>,
    /// Simulate consecutive windows until no updates remain.
    ///
    /// Use this to follow a chain of upgrades, such as 1.31 to 1.32 to 1.33. A timeline implies it.
    #[arg(long, help_heading = "Time")]
    pub settle: bool,
    /// Simulate each date of a timeline separately.
    ///
    /// Every window starts from the versions in the input, as if no earlier window had run.
    #[arg(long, conflicts_with = "settle", requires = "timeline", help_heading = "Time")]
    pub per_date: bool,

    #[command(flatten)]
    pub profile: ProfileArgs,
    #[command(flatten)]
    pub shoots: ShootArgs,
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

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<MaintainFormat>(), default_value_t, help_heading = "Output")]
    pub format: MaintainFormat,
    /// Group the updates of all Shoots by version and date.
    ///
    /// Shows failures first. CSV has one row per Shoot and update, with its project and owner. For
    /// JSON, see `cpcap schema maintain-summary`.
    #[arg(long, help_heading = "Output")]
    pub summary: bool,
    /// Summarize the updates by project.
    ///
    /// Shows each project's owner if its Project is in the input, and each Shoot's creator if it has
    /// the annotation `gardener.cloud/created-by`. Implies `--summary`.
    #[arg(long, value_enum, value_name = "KEY", help_heading = "Output")]
    pub group_by: Option<GroupBy>,
    /// Explain why other versions were not selected.
    ///
    /// Also shows long lists in full. JSON always includes the explanations.
    #[arg(long, help_heading = "Output")]
    pub explain: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
}

const EXAMPLES: &str = "\
A Shoot's profile is looked up by name in all input files. If several match, the one in the \
nearest directory is used. Shoots are defaulted before the simulation.

Exit codes:
  0  No maintenance failure was found
  1  There is no upgrade path, an update is rejected, or its image is missing in the region
  2  No Shoot or profile was found, or the input is unreadable

Examples:
  cpcap maintain shoot.yaml --profile profile.yaml
  cpcap maintain landscape/ --summary --until 90d
  cpcap maintain landscape/ --group-by project --until 90d      # Whom to notify
  cpcap maintain shoots/ --with landscape/ --now 2027-01-01
  cpcap maintain shoot.yaml -p profile.yaml --until 2028-01-01  # Show a timeline
  cpcap maintain shoot.yaml -p profile.yaml --settle            # Show the final versions
  cpcap maintain profile.yaml                                   # Check upgrade paths
  kubectl get shoots -A -o yaml | cpcap maintain - --with landscape/ -f csv > plan.csv";

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum MaintainFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "human")]
    Table,
    /// Markdown tables.
    Markdown,
    /// An HTML report with a summary, a chart, and a version calendar for each profile.
    Html,
    /// CSV with one row per maintenance window and Shoot component.
    Csv,
    /// JSON (see `cpcap schema maintain`).
    Json,
}

impl MaintainArgs {
    /// Whether only profiles were specified.
    pub(crate) fn has_only_profiles(&self) -> bool {
        let stored = &self.input.stored;
        self.paths.is_empty()
            && !self.profile.profiles.is_empty()
            && stored.stored.is_empty()
            && !stored.live
            && !self.shoots.is_set()
    }

    /// Whether the updates of all Shoots are grouped.
    pub(crate) fn is_summary(&self) -> bool {
        self.summary || self.group_by.is_some()
    }

    /// Whether a timeline was requested.
    pub(crate) fn is_timeline(&self) -> bool {
        self.from.is_some() || self.until.is_some()
    }
}
