//! The arguments of `cpcap man`.

use clap::Args;
use cpcap_input::flags::IgnoredQuietArgs;

/// Print a man page.
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  cpcap man lint | man -l -\n  cpcap man lint > \
        /usr/local/share/man/man1/cpcap-lint.1")]
pub(in crate::cli) struct ManArgs {
    /// Command to document; omit for the overview.
    #[arg(value_name = "COMMAND")]
    pub command: Option<String>,
    #[command(flatten)]
    pub silent: IgnoredQuietArgs,
}
