//! Everything that a comparison finds.

mod locations;

use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_apply::Decisions;
use cpcap_base::finding::Finding;

use crate::plan::results::diagnostics::Diagnostics;
use crate::plan::{ChangedObject, NeighborHazard, NodePlan, OpenQuestion};

/// The result of comparing two revisions.
#[derive(Debug)]
#[non_exhaustive]
pub struct Comparison<'a> {
    /// The added, removed and modified objects, and those affected by a changed parent.
    pub objects: Vec<ChangedObject<'a>>,
    /// Whether either revision contains an object, changed or not.
    pub has_objects: bool,
    /// The API server's rejections. Those that require changing another object come first.
    pub refused: Vec<Finding>,
    /// One finding for each document that could not be read and was not compared.
    pub unreadable: Vec<Finding>,
    /// Other reasons why the verdict is uncertain.
    pub open: Vec<OpenQuestion>,
    pub diagnostics: Diagnostics,
    pub decisions: Decisions,
    /// The Shoots of the new revision.
    pub coverage: ShootCounts,
    pub nodes: NodePlan<'a>,
    /// Only `check` compares the objects of other kinds.
    pub neighbor_hazards: Vec<NeighborHazard>,
}

impl Comparison<'_> {
    /// The checks that could not be run.
    pub fn unchecked(&self) -> impl Iterator<Item = &Finding> {
        self.diagnostics.unknown.iter().map(|diagnostic| &diagnostic.finding)
    }

    /// Warnings and advice, such as the apply order.
    pub fn notes(&self) -> impl Iterator<Item = &Finding> {
        self.diagnostics.notes.iter().map(|diagnostic| &diagnostic.finding)
    }
}
