//! The arguments of `cpcap lint`.

use std::path::PathBuf;

use clap::{ArgGroup, Args};

use crate::cli::destination::{Destination, DestinationParser};
use crate::cli::flags::{
    ClockArgs, DisplayArgs, InputArgs, OperationArg, PreviewArgs, ProfileArgs,
};
use crate::cli::settings::args::SettingsArgs;

/// Check files: what the API server would report, and what it would not.
///
/// Checks every CloudProfile, NamespacedCloudProfile and Shoot in the given files. Reads YAML and
/// JSON, several documents in a file, and lists of objects. cpcap skips other kinds and counts
/// them. It shows all findings at once: an unreadable file does not hide the findings of others.
///
/// It checks the parts of a Shoot that depend on its profile: the reference to it, worker pools,
/// versions, region and zones. It only decodes all other parts, such as networking and add-ons.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES, group = ArgGroup::new("fixing").args(["fix", "diff"]).multiple(true))]
#[command(mut_arg("quiet", |arg| arg.help("Print only findings, without summary or progress")))]
pub(in crate::cli) struct LintArgs {
    /// Files, directories (searched for *.yaml, *.yml and *.json), globs, or `-` for standard
    /// input.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,

    /// Form of the output; several with `--format FORMAT=FILE`. [default: human]
    #[arg(long, short = 'f', value_name = "FORMAT[=FILE]", value_parser = DestinationParser, help_heading = "Output")]
    pub format: Vec<Destination>,
    /// Write the form without a file to this file instead of standard output.
    #[arg(long, short = 'o', value_name = "FILE", help_heading = "Output")]
    pub output: Option<PathBuf>,
    /// Maximum number of findings in the human form, errors first; 0 shows all of them one by one.
    #[arg(long, value_name = "N", default_value_t = 100, help_heading = "Output")]
    pub max_findings: usize,
    /// Show findings that differ only in the names of Shoot and worker pool as one, with their
    /// count (human, compact; json has them in addition to all findings).
    #[arg(long, help_heading = "Output")]
    pub summary: bool,
    /// Count the findings and fixes of each rule (human shows the counts instead of the findings,
    /// json in addition to them).
    #[arg(long, conflicts_with_all = ["summary", "diff", "write_baseline"], help_heading = "Output")]
    pub statistics: bool,
    #[command(flatten)]
    pub display: DisplayArgs,
    /// Name skipped documents, and count those read in one pass, on standard error.
    #[arg(long, short = 'v', overrides_with = "quiet", help_heading = "Output")]
    pub verbose: bool,

    #[command(flatten)]
    pub settings: SettingsArgs,

    /// Make all safe fixes in the files, and show the remaining findings. For standard input, the
    /// result goes to standard output, and the findings go to standard error.
    #[arg(long, help_heading = "Fixes")]
    pub fix: bool,
    /// With --fix or --diff: also make changes that a person should review.
    #[arg(long, requires = "fixing", help_heading = "Fixes")]
    pub unsafe_fixes: bool,
    /// Show what --fix would change as a unified diff, and change nothing.
    #[arg(long, conflicts_with_all = ["format", "output"], help_heading = "Fixes")]
    pub diff: bool,

    /// Write all findings of this run into the baseline, instead of showing them.
    #[arg(long, conflicts_with = "fixing", help_heading = "Rules")]
    pub write_baseline: bool,

    /// Check a create (which first drops inactive versions) or an update.
    #[arg(long, value_enum, default_value_t, help_heading = "Server")]
    pub operation: OperationArg,
    /// The stored objects that the inputs replace: a file, directory or glob; paired by kind,
    /// namespace and name. Two files with one object of a kind each form a pair even if the names
    /// differ.
    #[arg(
        long,
        value_name = "PATH",
        conflicts_with = "operation",
        help_heading = "Input"
    )]
    pub old: Vec<PathBuf>,
    #[command(flatten)]
    pub clock: ClockArgs,
    #[command(flatten)]
    pub preview: PreviewArgs,
    #[command(flatten)]
    pub input: InputArgs,
}

const EXAMPLES: &str = "\
Examples:
  cpcap lint profile.yaml
  cpcap lint --format json --output findings.json deploy/
  cpcap lint --format human --format sarif=findings.sarif deploy/
  cpcap lint --old stored.yaml profile.yaml        what would an update be told?
  cpcap lint --with landscape/ projects/           NamespacedCloudProfiles, parents elsewhere
  cpcap lint --statistics deploy/                  which rules find how much?
  cpcap lint --diff --unsafe-fixes deploy/         what would be fixed?
  cpcap lint --fix deploy/
  cpcap lint --operation create profile.yaml       what would a create be told?
  cpcap lint --now 2027-01-01T00:00:00Z 'profiles/*.yaml'
  kubectl get cloudprofiles -o yaml | cpcap lint -";
