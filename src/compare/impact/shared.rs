//! The parts of a comparison that the children of one CloudProfile have in common.

use std::sync::OnceLock;

use super::Change;
use super::ReleaseImpact;
use super::compatibility::MachineTypeGroup;
use crate::analysis::forecast::ArchitectureCache;
use crate::base::revisions::Revisions;

/// The results that depend only on images, machine types and the names of Kubernetes versions.
/// Profiles that inherit all of these can use the same instance.
#[derive(Default)]
pub(crate) struct ImageResults<'a> {
    pub(super) compatibility: OnceLock<(Vec<MachineTypeGroup<'a>>, Vec<Change<'a>>)>,
    pub(super) upgrade_paths: OnceLock<Vec<Change<'a>>>,
}

/// The results that do not depend on the Shoots. Profiles that share a merge can use the same instance.
#[derive(Default)]
pub(crate) struct SpecResults<'a> {
    /// The changes, and how the new versions differ from their predecessors.
    pub(super) changes: OnceLock<(Vec<Change<'a>>, Vec<ReleaseImpact<'a>>)>,
    pub(super) releases: OnceLock<Vec<ReleaseImpact<'a>>>,
}

/// Searches in a `providerConfig`. Profiles that inherit it can use the same instance.
pub(crate) type ProviderResults<'a> = Revisions<ArchitectureCache<'a>>;

/// Results that another comparison may already have computed.
#[derive(Clone, Copy, Default)]
pub(crate) struct SharedResults<'c, 'a> {
    pub spec: Option<&'c SpecResults<'a>>,
    pub images: Option<&'c ImageResults<'a>>,
    pub provider: Option<&'c ProviderResults<'a>>,
}
