//! The arguments of `cpcap lint`.

use std::path::PathBuf;

use clap::{ArgGroup, Args};
use cpcap_base::release::GardenerRelease;
use cpcap_input::flags::{
    ApplyModeArgs, ClockArgs, DisplayArgs, InputArgs, OperationArg, PreviewArgs, ProfileArgs,
};
use cpcap_input::settings::args::SettingsArgs;

use crate::cli::destination::{Destination, DestinationParser};

/// Validate manifests and find mistakes.
///
/// Validates every CloudProfile, NamespacedCloudProfile and Shoot in the input as the API server
/// would, and reports likely mistakes that the API server accepts.
///
/// Reads YAML and JSON, including multi-document files and Lists. Other kinds are skipped and
/// counted. An unreadable file does not prevent the other files from being validated.
///
/// To suppress a finding, put `# cpcap: ignore[RULE] REASON` on its line, or on the line before.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES, group = ArgGroup::new("fixing").args(["fix", "diff"]).multiple(true))]
#[command(mut_arg("quiet", |arg| arg.help("Print only findings, without summary or progress")))]
pub(in crate::cli) struct LintArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Directories are searched for *.yaml, *.yml and *.json files. Defaults to the current
    /// directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,

    /// Output format.
    ///
    /// To write several formats in one run, repeat the option with FORMAT=FILE. [default: human]
    #[arg(long, short = 'f', value_name = "FORMAT[=FILE]", value_parser = <DestinationParser>::default(), help_heading = "Output")]
    pub format: Vec<Destination>,
    /// Write output to FILE instead of stdout.
    #[arg(long, short = 'o', value_name = "FILE", help_heading = "Output")]
    pub output: Option<PathBuf>,
    /// Show at most N findings, errors first.
    ///
    /// Applies to the human format. Use 0 for no limit, which also turns off the grouping of
    /// similar findings.
    #[arg(long, value_name = "N", default_value_t = 100, help_heading = "Output")]
    pub max_findings: usize,
    /// Group identical findings across Shoots.
    ///
    /// Findings that differ only in the Shoot or worker pool name are shown once, with a count.
    /// Applies to the human and compact formats. JSON includes both the groups and the findings.
    #[arg(long, help_heading = "Output")]
    pub summary: bool,
    /// Count findings and fixes per rule.
    ///
    /// The human format shows only the counts. JSON includes both the counts and the findings.
    #[arg(long, conflicts_with_all = ["summary", "diff", "write_baseline"], help_heading = "Output")]
    pub statistics: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
    /// List profile sizes, skipped documents and parser statistics.
    #[arg(long, short = 'v', overrides_with = "quiet", help_heading = "Output")]
    pub verbose: bool,

    #[command(flatten)]
    pub settings: SettingsArgs,

    /// Apply safe fixes and report what remains.
    ///
    /// When reading from stdin, prints the fixed manifest to stdout and the findings to stderr.
    #[arg(long, help_heading = None)]
    pub fix: bool,
    /// Include fixes that need review, with `--fix` or `--diff`.
    #[arg(long, requires = "fixing", help_heading = None)]
    pub unsafe_fixes: bool,
    /// Print the fixes as a diff without applying them.
    #[arg(long, conflicts_with_all = ["format", "output"], help_heading = None)]
    pub diff: bool,

    /// Record the current findings in the baseline.
    #[arg(long, conflicts_with = "fixing", help_heading = "Rules")]
    pub write_baseline: bool,

    /// API operation to simulate.
    ///
    /// By default, profiles are validated as updates. A Shoot is validated as an update if it
    /// appears in `--old` or was exported from a cluster. Other Shoots get most of the checks for a
    /// new Shoot. To run the rest, pass `--operation create`.
    #[arg(long, value_enum, help_heading = "Server")]
    pub operation: Option<OperationArg>,
    /// Report the settings that this Kubernetes version forbids.
    ///
    /// Takes a Kubernetes minor version such as 1.35. Reports an error for each Shoot setting that
    /// must change before the upgrade. Without this option, settings that block the next minor
    /// version are reported as notes. Gardener upgrades one minor version at a time, so the upgrade
    /// may take several steps.
    #[arg(long, value_name = "VERSION", value_parser = cpcap_input::values::parse_kubernetes_target, help_heading = "Rules")]
    pub target_kubernetes: Option<u64>,
    /// Report what a Gardener upgrade would break.
    ///
    /// Validates against both `--gardener-version` and VERSION, and marks the findings that are new
    /// in VERSION.
    #[arg(long, value_name = "VERSION", conflicts_with = "fixing", help_heading = "Rules")]
    pub target_gardener: Option<GardenerRelease>,
    /// Validate as an update of the objects in PATH.
    ///
    /// Takes a file, a directory or a glob. Objects are paired by kind, namespace and name. If you
    /// compare two files that each contain one object of the same kind, the objects are paired even
    /// if their names differ.
    #[arg(long, value_name = "PATH", conflicts_with = "operation", help_heading = "Input")]
    pub old: Vec<PathBuf>,
    #[command(flatten)]
    pub clock: ClockArgs,
    #[command(flatten)]
    pub preview: PreviewArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub apply: ApplyModeArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  No findings at or above the --deny severity
  1  Findings at or above that severity, or --diff printed a fix
  2  Invalid usage, nothing was validated, or a file could not be read, rendered or written

Examples:
  cpcap lint profile.yaml
  helm template . | cpcap lint -
  cpcap lint --fix deploy/
  cpcap lint --format human --format sarif=findings.sarif deploy/
  cpcap lint --old deployed.yaml profile.yaml  # Validate an update
  cpcap lint --operation create profile.yaml   # Validate a new profile
  cpcap lint --with landscape/ projects/       # Read parent profiles from landscape/
  cpcap lint --statistics deploy/              # Count findings per rule
  cpcap lint --diff --unsafe-fixes deploy/     # Preview all fixes
  kubectl get cloudprofiles -o yaml | cpcap lint -";
