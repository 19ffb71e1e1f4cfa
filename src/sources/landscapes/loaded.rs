//! Collects the manifests and deployment units of one revision.

use std::collections::BTreeSet;
use std::rc::Rc;

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::base::deployment::ApplyMode;
use crate::base::source::units::ApplyUnit;
use crate::sources::landscapes::deployers::UnitGap;
use crate::sources::landscapes::overlaps::ReleaseOutput;
use crate::sources::landscapes::render::ReleaseId;

/// The manifests of one or more sources in one revision.
#[derive(Default)]
pub(super) struct LoadedSources {
    pub manifests: Vec<InputFile>,
    /// The files that deployers read, or are known to pass over.
    pub deployer_paths: BTreeSet<String>,
    pub releases: Vec<ReleaseOutput>,
    pub units: Vec<Rc<LoadedUnit>>,
    /// The mode of the deployer that was followed.
    pub deployer_mode: Option<ApplyMode>,
    /// What each set of objects that is applied together consists of.
    pub batches: BTreeSet<BatchKinds>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct BatchKinds {
    pub has_profiles: bool,
    pub has_shoots: bool,
}

/// A deployment unit after its render.
pub(super) struct LoadedUnit {
    pub apply: ApplyUnit,
    /// The file of the deployer's object.
    pub file: String,
    pub gaps: Vec<UnitGap>,
    pub manifests: Vec<InputFile>,
    /// The deployer objects in its output that may lead to Gardener objects.
    pub children: Vec<Value>,
}

impl LoadedSources {
    pub(crate) fn extend(&mut self, other: &Self) {
        self.manifests.extend_from_slice(&other.manifests);
        self.deployer_paths
            .extend(other.deployer_paths.iter().cloned());
        self.releases.extend_from_slice(&other.releases);
        self.units.extend_from_slice(&other.units);
        self.deployer_mode = self.deployer_mode.or(other.deployer_mode);
        self.batches.extend(&other.batches);
    }

    /// Records which release rendered `manifests`, if any.
    pub(crate) fn add_release(&mut self, id: Option<ReleaseId>, manifests: &[InputFile]) {
        self.releases.extend(id.map(|id| ReleaseOutput {
            id,
            manifests: manifests.to_vec(),
        }));
    }

    /// A dry run rejects a batch as a whole. Separate ones retry until their order fits.
    pub(crate) fn apply_mode(&self) -> Option<ApplyMode> {
        let has = |has_profiles, has_shoots| {
            self.batches.contains(&BatchKinds {
                has_profiles,
                has_shoots,
            })
        };
        let is_split = has(true, false) && has(false, true) && !has(true, true);
        self.deployer_mode.map(|mode| match mode {
            ApplyMode::Flux if is_split => ApplyMode::ServerForce,
            mode => mode,
        })
    }
}
