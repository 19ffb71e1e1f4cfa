//! Why `helm upgrade` may send something else than `helm template` prints.

use crate::coverage::{GapCode, HELM_HOOK, RELEASE_STATE};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HelmFeature {
    /// An expression whose value only the cluster knows, such as `lookup`.
    ReleaseState(&'static str),
    Hook,
}

impl HelmFeature {
    pub fn code(self) -> GapCode {
        match self {
            Self::ReleaseState(_) => RELEASE_STATE,
            Self::Hook => HELM_HOOK,
        }
    }
}

/// The feature that a rendered object depends on.
#[derive(Clone, Debug)]
pub struct HelmFeatureUse {
    pub feature: HelmFeature,
    /// A path in the repository.
    pub file: String,
    pub line: usize,
    /// The fields that are assumed to keep their stored values, as JSON pointers.
    pub kept_fields: Vec<String>,
    /// The paths of the chart's templates whose edits cannot reach it.
    pub unrelated_templates: Vec<String>,
}
