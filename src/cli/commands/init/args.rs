//! The arguments of `cpcap init`.

use clap::Args;

/// Write a commented configuration file, `.cpcap.yaml`, into the current directory.
///
/// The file sets nothing: it has every setting as a comment. cpcap does not overwrite an existing
/// file.
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  cpcap init && $EDITOR .cpcap.yaml")]
pub(in crate::cli) struct InitArgs {
    /// Print nothing.
    #[arg(long, short = 'q')]
    pub quiet: bool,
}
