//! What a change to the dates in a NamespacedCloudProfile does.

use std::collections::BTreeSet;

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_gardener::merge::DroppedVersions;
use cpcap_gardener::shoot::ImageVersion;

/// What becomes of the versions in an added or edited NamespacedCloudProfile.
#[derive(Debug, Default)]
pub struct OverrideEffects<'a> {
    pub dropped: DroppedVersions,
    pub extensions: Vec<VersionExtension<'a>>,
}

/// A version that expires later for a project than before the change.
#[derive(Debug)]
pub struct VersionExtension<'a> {
    /// The image is empty for Kubernetes.
    pub version: ImageVersion<'a>,
    pub span: Span,
    pub path: FieldPath,
    pub previous: Time,
    pub date: Time,
    /// The Shoots that run the version and use the profile.
    pub reached: BTreeSet<String>,
    /// The Shoots in `reached` that an automatic update moves to another version anyway.
    pub updated: BTreeSet<String>,
    /// The project's Shoots that run the version, but have an earlier date from another profile.
    pub missed: BTreeSet<(Time, String)>,
}
