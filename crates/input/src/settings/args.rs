//! Flags that override settings of the configuration file.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_base::finding::Severity;
use cpcap_base::release::GardenerRelease;

use crate::flags::{ContextArgs, ProviderArgs};
use crate::values;

/// The settings of commands that report findings.
#[derive(Clone, Debug, Default, Args)]
pub struct SettingsArgs {
    /// Minimum severity that fails the run.
    ///
    /// [default: error]
    #[arg(long, value_enum, value_name = "LEVEL", help_heading = "Rules")]
    pub deny: Option<SeverityArg>,
    /// Minimum severity to show.
    ///
    /// Findings that fail the run (--deny) and findings of selected rules (--select) are always
    /// shown. Hidden findings are counted in the summary. [default: warning]
    #[arg(long, value_enum, value_name = "LEVEL", help_heading = "Rules")]
    pub level: Option<SeverityArg>,
    /// Enable only these rules or groups.
    ///
    /// Takes a comma-separated list, or `all`. To enable one rule from an ignored group, select the
    /// rule by its full name. Can be repeated.
    #[arg(long, value_name = "RULE", value_delimiter = ',', value_parser = values::parse_rule_selector, help_heading = "Rules")]
    pub select: Vec<String>,
    /// Disable these rules or groups.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long, value_name = "RULE", value_delimiter = ',', value_parser = values::parse_rule_selector, help_heading = "Rules")]
    pub ignore: Vec<String>,
    /// Override the severity of a rule or group.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long, value_name = "RULE=LEVEL", value_delimiter = ',', value_parser = values::parse_severity_override, help_heading = "Rules")]
    pub severity: Vec<(String, Severity)>,
    /// Verify machine types against the cloud's list.
    ///
    /// FILE has the JSON of `aws ec2 describe-instance-types`, `az vm list-skus`, `gcloud compute
    /// machine-types list` or `openstack flavor list`, or is CSV with a name, sizes and a column for
    /// each capability. It may be compressed with gzip. Can be repeated.
    #[arg(long, value_name = "FILE", help_heading = "Rules")]
    pub machine_catalog: Vec<PathBuf>,
    /// Suppress the findings recorded in FILE.
    ///
    /// Create the file with `cpcap lint --write-baseline`.
    #[arg(long, value_name = "FILE", help_heading = "Rules")]
    pub baseline: Option<PathBuf>,

    #[command(flatten)]
    pub gates: GateArgs,
    #[command(flatten)]
    pub provider: ProviderArgs,

    #[command(flatten)]
    pub context: ContextArgs,
}

/// The feature gates of the API server.
#[derive(Clone, Debug, Default, Args)]
pub struct GateArgs {
    /// Set an API server feature gate.
    ///
    /// Takes a comma-separated list. Can be repeated.
    #[arg(long = "feature-gate", value_name = "NAME=BOOL", value_delimiter = ',', value_parser = values::parse_feature_gate, help_heading = "Server")]
    pub feature_gates: Vec<(String, bool)>,
    #[command(flatten)]
    pub release: ReleaseArgs,
}

/// The Gardener release of the landscape.
#[derive(Clone, Copy, Debug, Default, Args)]
pub struct ReleaseArgs {
    /// Gardener version to validate against.
    ///
    /// Determines the API fields, validation, default feature gates and supported Kubernetes
    /// versions. [default: what 1.150 or a later release accepts]
    #[arg(long, value_name = "VERSION", help_heading = "Server")]
    pub gardener_version: Option<GardenerRelease>,
}

impl From<ReleaseArgs> for GateArgs {
    fn from(release: ReleaseArgs) -> Self {
        Self { release, ..Self::default() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum SeverityArg {
    /// Errors.
    Error,
    /// Errors and warnings.
    Warning,
    /// Errors, warnings and notes.
    Note,
}

impl From<SeverityArg> for Severity {
    fn from(level: SeverityArg) -> Self {
        match level {
            SeverityArg::Error => Self::Error,
            SeverityArg::Warning => Self::Warning,
            SeverityArg::Note => Self::Note,
        }
    }
}
