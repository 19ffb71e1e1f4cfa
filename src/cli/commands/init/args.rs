//! The arguments of `cpcap init`.

use clap::Args;

/// Create a .cpcap.yaml in the current directory.
///
/// The Flux objects, Helm charts and Kustomize overlays in the directory are rendered, and those
/// that produce Gardener objects are listed in the `landscapes` setting. So are directories of
/// plain manifests that define the same objects. Other settings are commented out. An existing file
/// is never overwritten.
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  cpcap init && $EDITOR .cpcap.yaml")]
pub(in crate::cli) struct InitArgs {
    /// Print nothing.
    #[arg(long, short = 'q')]
    pub quiet: bool,
}
