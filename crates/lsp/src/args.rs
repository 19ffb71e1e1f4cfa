//! The arguments of `cpcap lsp`.

use clap::Args;
use cpcap_input::flags::{ClockArgs, InputArgs, PreviewArgs};
use cpcap_input::settings::args::SettingsArgs;

/// Run the language server.
///
/// Provides diagnostics, fixes and documentation to editors over stdin and stdout. It validates the
/// workspace, including unsaved changes, with the same rules and configuration as `cpcap lint`.
#[derive(Debug, Args)]
// Findings do not affect the exit code, and stdin carries protocol messages.
#[command(
    after_help = EXAMPLES,
    mut_arg("deny", |arg| arg.hide(true)),
    mut_arg("stdin_filename", |arg| arg.hide(true))
)]
pub struct LspArgs {
    /// Diagnose the setup in this directory and exit.
    #[arg(long)]
    pub check: bool,
    /// Omit the summary of `--check`.
    #[arg(long, short = 'q', requires = "check", help_heading = "Output")]
    pub quiet: bool,
    /// No effect; some editors always pass this flag.
    #[arg(long, hide = true, conflicts_with = "check")]
    pub stdio: bool,
    #[command(flatten)]
    pub settings: SettingsArgs,
    #[command(flatten)]
    pub clock: ClockArgs,
    #[command(flatten)]
    pub preview: PreviewArgs,
    #[command(flatten)]
    pub input: InputArgs,
}

const EXAMPLES: &str = "\
Exit codes:
  0  The client shut the server down, or --check found no problems
  1  The client sent `exit` without `shutdown`, or --check found a problem
  2  The client disconnected

Examples:
  cpcap lsp                      # Start the server
  cpcap lsp --check              # Diagnose the setup
  cpcap lsp --with ../landscape  # Read profiles from another directory
  cpcap lsp --select provider    # Enable only provider rules";
