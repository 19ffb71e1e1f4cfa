//! Argument groups that several commands share.

use std::path::PathBuf;

use clap::builder::{NonEmptyStringValueParser, PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use cpcap_base::advice::Call;
use cpcap_base::config::{Operation, Preview, ProviderRules};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::source::STDIN;
use cpcap_host::Io;
use cpcap_host::io::ColorChoice;

use crate::values::{self, TimeArg};

/// Controls how input files are found and read.
#[derive(Clone, Debug, Args)]
pub struct InputArgs {
    /// File name to report for stdin.
    #[arg(long, value_name = "NAME", default_value = STDIN, help_heading = "Input")]
    pub stdin_filename: String,
    /// Also read git-ignored files.
    #[arg(long, help_heading = "Input")]
    pub no_ignore: bool,
    /// Reject files larger than SIZE.
    #[arg(long, value_name = "SIZE", default_value = "64MiB", value_parser = values::parse_size, help_heading = "Input")]
    pub max_file_size: u64,
    /// Selects the configuration file.
    #[command(flatten)]
    pub file: ConfigFileArgs,
    /// Skip files that are excluded or unrelated to Gardener.
    ///
    /// Files named on the command line are normally read even if they match the `exclude` setting.
    /// This option skips them. It also ignores syntax errors in files that contain no Gardener
    /// objects. Intended for pre-commit hooks.
    #[arg(long, help_heading = "Input")]
    pub skip_unrelated: bool,
    #[command(flatten)]
    pub landscapes: LandscapeArgs,
    #[command(flatten)]
    pub stored: StoredArgs,
    /// The whole command line.
    #[arg(skip)]
    pub call: Call,
}

/// Selects the objects that exist in the garden cluster.
#[derive(Clone, Debug, Default, Args)]
pub struct StoredArgs {
    /// Read the live objects from a kubectl export.
    ///
    /// Takes the output of `kubectl get cloudprofiles,namespacedcloudprofiles,shoots -A -o yaml`,
    /// ideally with `--show-managed-fields`, or `-` for stdin. Project members use `-n NAMESPACE`
    /// instead of `-A`. It supplies the Shoots and profiles that are not in the repository, and the
    /// current state of those that are. Can be repeated.
    #[arg(long, value_name = "[LANDSCAPE=]FILE", help_heading = "Input")]
    pub stored: Vec<PathBuf>,
    /// Read the live objects with `kubectl get`.
    ///
    /// Replaces the `stored` setting. If you may not list all namespaces, those of the context and
    /// the manifests are read.
    #[arg(long, help_heading = "Input")]
    pub live: bool,
    /// The kubeconfig context for --live.
    #[arg(long = "context", value_name = "NAME", requires = "live", hide_short_help = true, value_parser = NonEmptyStringValueParser::new(), help_heading = "Input")]
    pub kube_context: Option<String>,
    /// Read only this namespace with --live.
    ///
    /// Can be repeated.
    #[arg(long = "namespace", value_name = "NAME", requires = "live", hide_short_help = true, value_parser = NonEmptyStringValueParser::new(), help_heading = "Input")]
    pub kube_namespaces: Vec<String>,
    /// Time limit for --live [default: 300].
    #[arg(
        long,
        value_name = "SECONDS",
        requires = "live",
        hide_short_help = true,
        help_heading = "Input"
    )]
    pub live_timeout: Option<u32>,
}

/// Selects a landscape and controls Helm and Kustomize.
#[derive(Clone, Debug, Default, Args)]
pub struct LandscapeArgs {
    /// Use only this landscape (Gardener installation).
    ///
    /// A landscape is one Gardener installation, defined under `landscapes` in .cpcap.yaml.
    #[arg(long, value_name = "NAME", help_heading = "Input")]
    pub landscape: Option<String>,
    /// Run Kustomize, and follow Flux and Argo CD.
    ///
    /// Without this option, cpcap renders only the sources that the answer needs. For other tools,
    /// use `check --rendered`.
    #[arg(long, help_heading = "Input")]
    pub render: bool,
    /// Let Kustomize download remote bases.
    #[arg(long, help_heading = "Input")]
    pub allow_remote: bool,
    /// Time limit for each renderer [default: 120].
    #[arg(long, value_name = "SECONDS", hide_short_help = true, help_heading = "Input")]
    pub render_timeout: Option<u32>,
}

impl LandscapeArgs {
    /// Whether a flag asks for rendering.
    pub fn is_requested(&self) -> bool {
        self.render || self.landscape.is_some()
    }
}

/// Selects the configuration file.
#[derive(Clone, Debug, Default, Args)]
pub struct ConfigFileArgs {
    /// Configuration file to use.
    ///
    /// Defaults to the nearest .cpcap.yaml in the current directory or its parents.
    #[arg(long, value_name = "FILE", conflicts_with = "no_config", help_heading = "Input")]
    pub config: Option<PathBuf>,
    /// Ignore the configuration file and the rest of the repository.
    #[arg(long, help_heading = "Input")]
    pub no_config: bool,
}

/// Selects the provider extension whose validation applies.
#[derive(Clone, Debug, Default, Args)]
pub struct ProviderArgs {
    /// Validate providerConfig as this provider type.
    ///
    /// Defaults to the profile's `spec.type`. `off` disables provider validation.
    #[arg(long, value_name = "off|TYPE", value_parser = values::parse_provider_rules, help_heading = "Server")]
    provider_rules: Option<ProviderRules>,
}

impl ProviderArgs {
    /// Returns the value of `--provider-rules`, if given.
    pub fn rules(&self) -> Option<ProviderRules> {
        self.provider_rules.clone()
    }
}

/// Enables proposed Gardener features.
#[derive(Debug, Args)]
pub struct PreviewArgs {
    /// Enable a proposed Gardener feature.
    #[arg(long, value_enum, value_name = "NAME", value_delimiter = ',', help_heading = "Server")]
    preview: Vec<PreviewName>,
}

/// A proposed Gardener feature.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PreviewName {
    /// Worker pool capabilities (GEP-54): secure boot, in-place updates and GPUs.
    WorkerCapabilities,
}

impl PreviewArgs {
    /// Returns the enabled previews.
    pub fn enabled(&self) -> Preview {
        Preview { worker_capabilities: self.preview.contains(&PreviewName::WorkerCapabilities) }
    }
}

/// The API operation to simulate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum OperationArg {
    /// Create the objects. The API server drops expired versions from a new profile.
    Create,
    /// Update objects that already exist.
    #[default]
    Update,
}

impl From<OperationArg> for Operation {
    fn from(operation: OperationArg) -> Self {
        match operation {
            OperationArg::Create => Self::Create,
            OperationArg::Update => Self::Update,
        }
    }
}

/// Accepts `--quiet` in commands that have no optional output.
#[derive(Debug, Args)]
pub struct IgnoredQuietArgs {
    /// No effect; accepted for consistency.
    #[arg(long, short = 'q')]
    quiet: bool,
}

/// Selects profiles by path or by name.
#[derive(Clone, Debug, Default, Args)]
pub struct ProfileArgs {
    /// Profile to use, by path or name.
    ///
    /// Takes a path (a file, a directory, a glob, or `-` for stdin) or a name (NAME or
    /// NAMESPACE/NAME). A name is looked up in the input paths or below the current directory. Can
    /// be repeated. Except in `lint` and `report`, it defaults to $CPCAP_PROFILE.
    #[arg(long = "profile", short = 'p', value_name = "PROFILE", help_heading = "Input")]
    pub profiles: Vec<PathBuf>,
}

/// The environment variable that provides the default for `--profile`.
pub const PROFILE_VARIABLE: &str = "CPCAP_PROFILE";

/// Returns the paths or names in [`PROFILE_VARIABLE`], which are separated as in `PATH`.
pub fn list_default_profiles(io: &Io<'_>) -> Vec<PathBuf> {
    let variable = (io.env)(PROFILE_VARIABLE).unwrap_or_default();
    std::env::split_paths(&variable).filter(|path| !path.as_os_str().is_empty()).collect()
}

/// Files that are only used to resolve references.
#[derive(Clone, Debug, Default, Args)]
pub struct ContextArgs {
    /// Read related manifests without reporting on them.
    ///
    /// These manifests are used to resolve references, such as the parent of a
    /// NamespacedCloudProfile. Takes a file, a directory or a glob. Can be repeated.
    #[arg(long, value_name = "PATH", help_heading = "Input")]
    pub with: Vec<PathBuf>,
}

/// The catalogs of a command that shows whether a pair boots.
#[derive(Clone, Debug, Default, Args)]
pub struct CatalogArgs {
    /// Read what each machine type can boot from the cloud's list.
    ///
    /// FILE has the same formats as for `cpcap lint`. Can be repeated.
    #[arg(long, value_name = "FILE", help_heading = "Input")]
    machine_catalog: Vec<PathBuf>,
}

impl CatalogArgs {
    /// Returns the files, if there are any. They must then be readable, and fit a profile.
    pub fn files(&self) -> Option<&[PathBuf]> {
        Some(self.machine_catalog.as_slice()).filter(|files| !files.is_empty())
    }
}

/// The reference time for expiration dates and lifecycle stages.
#[derive(Clone, Copy, Debug, Default, Args)]
pub struct ClockArgs {
    /// Evaluate expiration dates as of this time.
    ///
    /// Takes a date (2027-01-31), an RFC 3339 timestamp, or a duration from now (90d, 2w, 12h).
    #[arg(long, value_name = "TIME", value_parser = values::parse_time, help_heading = "Server")]
    pub now: Option<TimeArg>,
}

/// Controls colours and verbosity. Each command describes `--quiet` with `mut_arg`.
#[derive(Clone, Copy, Debug, Default, Args)]
pub struct DisplayArgs {
    /// When to use colors.
    ///
    /// NO_COLOR, CLICOLOR_FORCE and CLICOLOR are also honored.
    #[arg(long, value_enum, value_name = "WHEN", help_heading = "Output")]
    pub color: Option<ColorChoice>,
    /// Print less output.
    #[arg(long, short = 'q', help_heading = "Output")]
    pub quiet: bool,
}

/// Selects what a command that edits manifests does with the edit.
#[derive(Clone, Copy, Debug, Default, Args)]
pub struct EditArgs {
    /// Edit the files in place.
    #[arg(long, conflicts_with_all = ["format", "diff"], help_heading = "Output")]
    pub write: bool,
    /// Print the edit as a unified diff.
    #[arg(long, conflicts_with = "format", help_heading = "Output")]
    pub diff: bool,
}

/// Selects how manifests reach the API server.
#[derive(Clone, Copy, Debug, Default, Args)]
pub struct ApplyModeArgs {
    /// How manifests are applied.
    ///
    /// `client` is `kubectl apply`, `server` adds `--server-side`, and `server-force` also adds
    /// `--force-conflicts`. `flux` is like `server-force`, but applies nothing unless a dry run of
    /// every object succeeds. With `replace`, each manifest overwrites the whole live object. In
    /// every mode except `replace`, cpcap also checks whether the manifests must be applied in a
    /// certain order. [default: client]
    #[arg(
        long,
        value_parser = apply_modes(),
        value_name = "MODE",
        hide_possible_values = true,
        help_heading = "Server"
    )]
    pub apply_mode: Option<ApplyMode>,
}

fn apply_modes() -> impl TypedValueParser<Value = ApplyMode> {
    PossibleValuesParser::new(ApplyMode::ALL.iter().map(|mode| mode.as_str()))
        .try_map(|name| ApplyMode::from_name(&name).ok_or("unknown mode"))
}
