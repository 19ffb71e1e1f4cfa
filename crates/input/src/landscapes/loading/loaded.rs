//! Collects the manifests and deployment units of one revision.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::units::{ApplyUnit, UnitId};
use serde_json::Value;

use crate::landscapes::deployers::UnitGap;
use crate::landscapes::loading::overlaps::ReleaseOutput;
use crate::landscapes::rendering::render::ReleaseId;

/// The manifests of one or more sources in one revision.
#[derive(Default)]
pub(crate) struct LoadedSources {
    pub manifests: Vec<InputFile>,
    /// The files that deployers read, or are known to pass over.
    pub deployer_paths: BTreeSet<String>,
    pub releases: Vec<ReleaseOutput>,
    pub units: Vec<Arc<LoadedUnit>>,
}

/// A deployment unit after its render.
pub(crate) struct LoadedUnit {
    pub apply: ApplyUnit,
    /// The file of the deployer's object.
    pub file: String,
    pub gaps: Vec<UnitGap>,
    pub manifests: Vec<InputFile>,
    /// The deployer objects in its output that may lead to Gardener objects.
    pub children: Vec<Value>,
}

impl LoadedUnit {
    /// A unit whose manifests are not tracked.
    pub(crate) fn without_output(apply: ApplyUnit, file: String) -> Self {
        Self { apply, file, gaps: Vec::new(), manifests: Vec::new(), children: Vec::new() }
    }

    /// Whether it deploys Gardener objects, or deployer objects that may lead to them.
    pub(crate) fn has_objects(&self) -> bool {
        !self.apply.members.is_empty() || !self.children.is_empty()
    }
}

pub(crate) fn index_units(units: &[Arc<LoadedUnit>]) -> HashMap<&UnitId, &LoadedUnit> {
    units.iter().map(|unit| (&unit.apply.id, &**unit)).collect()
}

impl LoadedSources {
    pub(crate) fn extend(&mut self, other: &Self) {
        self.manifests.extend_from_slice(&other.manifests);
        self.deployer_paths.extend(other.deployer_paths.iter().cloned());
        self.releases.extend_from_slice(&other.releases);
        self.units.extend_from_slice(&other.units);
    }

    /// Like `extend`, but leaves out the manifests that no deployer applies.
    pub(crate) fn extend_deployed(&mut self, other: &Self) {
        self.manifests.extend(other.units.iter().flat_map(|unit| &unit.manifests));
        self.deployer_paths.extend(other.deployer_paths.iter().cloned());
        self.units.extend_from_slice(&other.units);
    }

    /// Records which release rendered `manifests`, if any.
    pub(crate) fn add_release(&mut self, id: Option<ReleaseId>, manifests: &[InputFile]) {
        self.releases.extend(id.map(|id| ReleaseOutput { id, manifests: manifests.to_vec() }));
    }
}
