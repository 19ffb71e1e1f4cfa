//! The arguments of `cpcap check`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_input::flags::{ApplyModeArgs, ClockArgs, DisplayArgs, InputArgs};
use cpcap_input::settings::args::SettingsArgs;

use crate::cli::destination::{Destination, DestinationParser};

/// Show what a branch does to running Shoots, before it is merged.
///
/// Lints and compares the manifests in the merge base and the work tree. Helm charts, Kustomize
/// overlays, and Flux and Argo CD objects are rendered first; run `cpcap init` once to set that up.
/// Fails if the API server would reject the change, if it adds an error, if it harms an existing
/// Shoot, or if input is missing. An error that the base revision already has fails the check only if
/// the change edits that object.
///
/// The report starts with one of four marks. ✓ means that everything was checked, and that nothing
/// needs attention. ? means that no problem was found, but that something was not checked. ! means
/// that the change has a notable effect, such as replacing nodes. ✗ means that the check fails.
///
/// Below it, + marks an addition, - a removal, ~ another edit, ↻ a rollout of nodes and • a note.
///
/// To compare two files, use `cpcap diff`.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit the verdict and the summary")))]
#[command(mut_arg("render", |arg| arg.hide(true)), mut_arg("no_ignore", |arg| arg.hide(true)))]
#[command(mut_arg("stdin_filename", |arg| arg.hide(true)), mut_arg("skip_unrelated", |arg| arg.hide(true)))]
pub(in crate::cli) struct CheckArgs {
    /// Revision that the change will be merged into.
    ///
    /// Defaults to the target of the pull request in GitHub Actions and GitLab CI, and otherwise to
    /// the default branch.
    #[arg(long, value_name = "REV", help_heading = "Input")]
    pub base: Option<String>,
    /// Compare output that you rendered, instead of git revisions.
    ///
    /// Needs no git, and runs no renderer. Write LANDSCAPE=OLD LANDSCAPE=NEW to name the landscape.
    /// Can be repeated.
    #[arg(long, num_args = 2, value_names = ["OLD", "NEW"], conflicts_with_all = ["base", "render", "allow_remote", "render_timeout", "skip_unrelated"], help_heading = "Input")]
    pub rendered: Vec<PathBuf>,
    #[command(flatten)]
    pub input: InputArgs,
    /// Send changed objects to the API server as dry runs.
    ///
    /// Sends only profiles, Shoots and bindings. Needs --live, and write permission although nothing is stored. Such
    /// credentials are unsafe in a CI job that an untrusted pull request can modify. Where the
    /// server and cpcap disagree about an object, the server wins, unless the object depends on
    /// another one in the change.
    #[arg(long, requires = "live", help_heading = "Input")]
    pub server_dry_run: bool,

    /// Output format.
    ///
    /// Add =FILE to write it to a file. Can be repeated, but only one format can go to stdout. [default: human]
    #[arg(long, short = 'f', value_name = "FORMAT[=FILE]", value_parser = DestinationParser::<CheckFormat>::default(), help_heading = "Output")]
    pub format: Vec<Destination<CheckFormat>>,
    /// Write output to FILE instead of stdout.
    #[arg(long, short = 'o', value_name = "FILE", help_heading = "Output")]
    pub output: Option<PathBuf>,
    /// Do not truncate lists.
    #[arg(long, help_heading = "Output")]
    pub expand: bool,
    /// List each changed file as checked, unrelated or unchecked.
    ///
    /// Applies to the human format. JSON always has this list.
    #[arg(long, short = 'v', help_heading = "Output")]
    pub verbose: bool,
    /// Show at most N items per section, worst first.
    ///
    /// Applies to the human format. Use 0 for no limit.
    #[arg(long, value_name = "N", default_value_t = 100, help_heading = "Output")]
    pub max_impacts: usize,
    #[command(flatten)]
    pub display: DisplayArgs,

    #[command(flatten)]
    pub settings: SettingsArgs,
    #[command(flatten)]
    pub clock: ClockArgs,
    #[command(flatten)]
    pub apply: ApplyModeArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  The change passed
  1  The change is rejected, adds an error or harms a Shoot, or input is missing
  2  The usage or input is invalid, no profile or Shoot was found, or a program such as git failed

Examples:
  cpcap check
  cpcap check --base origin/release --landscape live
  cpcap check --rendered old/ new/
  cpcap check --format human --format markdown=comment.md";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum CheckFormat {
    /// Human-readable text.
    #[default]
    Human,
    /// A pull request comment of at most 60 KB.
    Markdown,
    /// A complete HTML report, for use as a CI artifact.
    Html,
    /// JSON (see `cpcap schema check`).
    Json,
    /// One line per finding.
    Compact,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// GitHub Actions annotations.
    Github,
    /// A GitLab code quality report.
    Gitlab,
    /// JUnit XML.
    Junit,
}
