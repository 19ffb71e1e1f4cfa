//! Parses `.cpcap.yaml`, keeping source spans and collecting every problem.

mod catalog_capabilities;
mod extra_fields;
mod landscapes;
mod policy;
mod read;
mod root;
mod schema;
mod section;

use std::fmt;

use crate::config::ProviderRules;
use crate::deployment::ApplyMode;
use crate::field_evidence::DeclaredField;
use crate::finding::Severity;
use crate::model::cursor::Spanned;
use crate::release::GardenerRelease;
use crate::source::Span;

pub use catalog_capabilities::ConfiguredMapping;
pub use landscapes::{HelmRelease, LandscapeConfig, ManifestSource};
pub use policy::{ACCEPT, ALLOW_MISSING, AcceptedRisk, CREATE_ONLY, CheckPolicy};
pub use read::ValueParsers;
pub use root::{APPLY_MODE, EXTRA_FIELDS, FEATURE_GATES, read_configuration};
pub use section::{Setting, list_keys};

/// The JSON Schema of the file.
pub type Schema = section::SectionSchema<Configuration>;

/// The name of the file.
pub const NAME: &str = ".cpcap.yaml";

/// Everything that a configuration file sets. Each list or map entry has its own span.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Configuration {
    /// `select`, `ignore` and `severity` for all files.
    pub rules: RuleChoice,
    /// `deny`: the failing severity.
    pub deny: Option<Spanned<Severity>>,
    /// `level`: the minimum severity to show.
    pub level: Option<Spanned<Severity>>,
    /// `feature-gates`: names of gates, and whether each is on.
    pub feature_gates: Vec<Spanned<(String, bool)>>,
    /// `provider-rules`: which provider's validation applies.
    pub provider_rules: Option<Spanned<ProviderRules>>,
    /// `with`: paths relative to the file.
    pub with: Vec<Spanned<String>>,
    /// `exclude`: patterns of paths relative to the file.
    pub exclude: Vec<Spanned<String>>,
    /// `baseline`: a path relative to the file.
    pub baseline: Option<Spanned<String>>,
    /// `overrides`: rule settings for specific paths.
    pub overrides: Vec<PathOverride>,
    /// `landscapes`: the Gardener installations that the repository describes.
    pub landscapes: Vec<LandscapeConfig>,
    /// `check`: the policy of `cpcap check`.
    pub policy: CheckPolicy,
    /// `gardener-version`: the release to simulate.
    pub gardener_release: Option<Spanned<GardenerRelease>>,
    /// `apply-mode`: how manifests are sent to the API server.
    pub apply_mode: Option<Spanned<ApplyMode>>,
    /// `extra-fields`: the fields that every landscape has in addition to those that cpcap knows.
    pub extra_fields: Vec<DeclaredField>,
    /// `stored`: exports of the garden cluster that apply to every landscape.
    pub stored: Vec<Spanned<String>>,
    /// `machine-catalog`: the clouds' lists of machine types.
    pub machine_catalogs: Vec<Spanned<String>>,
    /// `catalog-capabilities`: what the values of capabilities are called in those lists.
    pub catalog_capabilities: Vec<ConfiguredMapping>,
    /// The entries that are valid, but have no effect.
    pub warnings: Vec<ConfigProblem>,
}

/// Rule selection and severity overrides.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleChoice {
    /// `select`: rule names, group names or `all`.
    pub select: Vec<Spanned<String>>,
    /// `ignore`: the same, for rules to switch off.
    pub ignore: Vec<Spanned<String>>,
    /// `severity`: selectors of rules, with the severity of each.
    pub severity: Vec<Spanned<(String, Severity)>>,
}

/// Rule settings for specific paths.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PathOverride {
    /// Patterns of paths relative to the file.
    pub paths: Vec<Spanned<String>>,
    /// The choice of rules for these files.
    pub rules: RuleChoice,
}

/// Something wrong with a configuration file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigProblem {
    /// The bytes of the key or value that is wrong.
    pub span: Span,
    /// The path to the value.
    pub field: String,
    /// A description of the problem.
    pub message: String,
    /// Advice, as an imperative.
    pub help: Option<String>,
}

impl fmt::Display for ProviderRules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::ByType => "own",
            Self::Off => "off",
            Self::Always(name) => name,
        })
    }
}
