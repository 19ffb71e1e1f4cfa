//! The arguments of `cpcap diff`.

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use cpcap_base::limit::Limit;
use cpcap_base::model::time::Time;
use cpcap_compare::verdict::DeniedKind;
use cpcap_input::flags::{ApplyModeArgs, ContextArgs, DisplayArgs, InputArgs, ProviderArgs};
use cpcap_input::settings::args::GateArgs;
use cpcap_input::values::{self, TimeArg};
use cpcap_output::pages::{ComparedInputs, ComparisonInfo};
use cpcap_output::views::diff::ReportExtent;

use crate::cli::destination::parse_format;

/// The default for `--max-impacts`.
const MAX_IMPACTS: usize = 100;

/// Compare two files, directories or revisions.
///
/// Validates the new objects as updates of the old ones, and lists the affected worker pools. The
/// report covers compatibility, flavors, image references, defaults, classifications and
/// maintenance. Comments, key order and moved files do not count as changes.
///
/// Old and new objects are paired by kind, namespace and name. Duplicates are told apart by file
/// path and content. If you compare two files that each contain one object of the same kind, the
/// objects are paired even if their names differ. If several profiles have the same name, cpcap
/// uses the profile closest to the Shoot's file in the directory tree.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit the summary")))]
pub(in crate::cli) struct DiffArgs {
    /// OLD and NEW: files, directories or globs.
    ///
    /// With `--git`, paths are optional and limit which files are compared. Related profiles and
    /// Shoots are still looked up in the whole repository.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    /// Compare git revisions.
    ///
    /// `--git BASE` compares BASE with the working tree, including untracked files that git does
    /// not ignore. BASE..HEAD compares two revisions. BASE...HEAD compares HEAD with the merge
    /// base.
    #[arg(long, value_name = "BASE[..HEAD]", help_heading = "Input")]
    pub git: Option<String>,
    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub apply: ApplyModeArgs,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<DiffFormat>(), default_value_t, help_heading = "Output")]
    pub format: DiffFormat,
    /// Do not truncate lists of affected objects.
    ///
    /// JSON is never truncated.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    /// Show at most N items per section, worst first.
    ///
    /// Applies to the human format. Use 0 for no limit. [default: 100, or 0 with `--expand`]
    #[arg(long, value_name = "N", help_heading = "Output")]
    pub max_impacts: Option<usize>,
    #[command(flatten)]
    pub display: DisplayArgs,

    /// Also fail on this kind of impact or risk, or `any`.
    #[arg(long, value_name = "KIND", value_delimiter = ',', value_parser = parse_denied_kind, help_heading = "Rules")]
    pub deny_impact: Vec<DeniedKind>,
    /// Also fail if the verdict is unknown.
    ///
    /// This happens, for example, when a profile or its Shoots are missing from the input.
    #[arg(long, help_heading = "Rules")]
    pub deny_unchecked: bool,

    /// Time at which the change is applied.
    ///
    /// Takes a date (2027-01-31), an RFC 3339 timestamp, or a duration from now (90d). [default:
    /// now]
    #[arg(long, visible_alias = "now", value_name = "TIME", value_parser = values::parse_time, help_heading = "Server")]
    pub against_now: Option<TimeArg>,
    #[command(flatten)]
    pub gates: GateArgs,
    #[command(flatten)]
    pub provider: ProviderArgs,
}

impl DiffArgs {
    /// Whether each side is a file, and not a directory or a revision.
    pub(crate) fn compares_files(&self, cwd: &Path) -> bool {
        self.git.is_none() && self.paths.iter().all(|path| !cwd.join(path).is_dir())
    }

    /// Describes the two sides and the reference time for the HTML report.
    pub(crate) fn compared(&self, now: Time) -> ComparisonInfo {
        let paths = self.paths.iter().map(|path| path.display().to_string());
        let paths = paths.collect();
        ComparisonInfo {
            inputs: match &self.git {
                Some(range) => ComparedInputs::Git(range.clone(), paths),
                None => ComparedInputs::Paths(paths),
            },
            now,
            is_time_explicit: self.against_now.is_some(),
        }
    }

    /// Returns the truncation limits of the human format.
    pub(crate) fn extent(&self) -> ReportExtent {
        let default = if self.expand { 0 } else { MAX_IMPACTS };
        let count = self.max_impacts.unwrap_or(default);
        ReportExtent { max_impacts: Limit::unless(count == 0, count).to_count() }
    }
}

const EXAMPLES: &str = "\
Values for --deny-impact:
  impossible      An existing worker pool could not be recreated
  noArtifact      A provider image, such as an AMI, goes missing
  incompatible    A machine type and an image are no longer compatible
  removed         An entry is removed
  flavor          A different image flavor is selected
  artifact        A different provider image is selected
  default         A default image or version changes
  changed         An entry is modified
  maintenance     The result of the next maintenance window changes
  stuck           A version loses or regains its upgrade path
  classification  A classification or expiration date changes
  format          A profile starts or stops using capabilities
  vocabulary      `machineCapabilities` changes
  compatible      A machine type and an image become compatible
  added           An entry is added
  RISK            A risk, such as forcedUpgrade. `cpcap explain risks` lists them

Verdicts:
  Accepted  The API server would accept the change
  Risky     The change would be accepted, but something was found, such as a risk
  Unknown   The change could not be fully checked
  Rejected  The change is invalid, deletes a profile in use, or blocks updates to a Shoot
  Denied    The change matches --deny-impact

Exit codes:
  0  The verdict is Accepted, Risky or Unknown
  1  The verdict is Rejected, or a --deny-* option applies
  2  Invalid usage, unreadable input, or the old and new objects cannot be paired

The API server lets you remove a region, zone, volume type or machine type that is in use. \
Existing worker pools keep running, but you cannot create a new pool with the same settings. \
`--deny-impact impossible` fails the run in this case. In a profile with capabilities, removing a \
machine type that is in use gives the verdict Rejected, because Shoots \
with that machine type can no longer be updated.

Examples:
  cpcap diff old.yaml new.yaml
  cpcap diff --git HEAD                                  # Review uncommitted changes
  cpcap diff deployed/ proposed/ --with shoots/
  cpcap diff --git origin/main...HEAD                    # Review a branch
  cpcap diff --git origin/main...HEAD --format markdown  # Write a pull request comment
  cpcap diff --deny-impact incompatible,flavor old.yaml new.yaml
  cpcap diff --now 2030-01-01 old.yaml new.yaml";

fn parse_denied_kind(text: &str) -> Result<DeniedKind, values::ValueError> {
    let known = || DeniedKind::all().map(DeniedKind::code);
    DeniedKind::all()
        .find(|kind| kind.code() == text)
        .ok_or_else(|| values::ValueError::unknown("kind of impact", text, known()))
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum DiffFormat {
    /// Human-readable text.
    #[default]
    #[value(alias = "table")]
    Human,
    /// A pull request comment of at most 60 KB.
    Markdown,
    /// A complete HTML report, for use as a CI artifact.
    Html,
    /// JSON (see `cpcap schema diff`).
    Json,
}
