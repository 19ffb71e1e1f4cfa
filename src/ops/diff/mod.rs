//! Compares two revisions of profiles and Shoots. `pairing` matches their objects, and `analysis`
//! applies the change to the simulated API server (`check::apply`), computes its impacts and lists
//! what cannot be determined. `ops::assessment` decides what the result means.

mod added_profiles;
mod analysis;
mod changed;
mod comparison;
mod deletions;
mod diagnostics;
mod dry_run;
mod edited_value;
mod field_classes;
mod field_edits;
mod findings;
mod harmless_edits;
mod hazards;
mod inherited;
mod missing_profiles;
mod missing_shoots;
mod namespaces;
mod neighbors;
mod node_planner;
mod nodes;
mod objects;
mod open_questions;
mod outcome;
mod pairing;
mod placeholders;
mod question;
mod recreated;
mod released;
mod rendering;
mod repeated_errors;
mod selection;
mod shadows;
mod shoots;
mod stored_coverage;
mod stored_shoots;
mod units;
mod unreadable;
mod unreadable_values;
mod unseen_shoots;

use crate::base::config::Settings;
use crate::base::finding::Finding;

pub use changed::{ChangeState, ChangedObject, DanglingReferences};
pub(crate) use comparison::{ComparedObject, Comparison, ObjectDetails};
pub(crate) use diagnostics::{Diagnostic, DiagnosticKind, Diagnostics, SideEffect};
pub(crate) use dry_run::{
    DRY_RUN_ACCEPTED, DryRunAnswer, DryRunOutcome, DryRunRequest, DryRunResult, DryRunServer,
    DryRunVerb, ServerDryRun, is_refutable,
};
pub(crate) use edited_value::FieldEdit;
pub(crate) use hazards::{Harm, NeighborHazard, ShootHazards, read_purpose};
pub(crate) use missing_shoots::NO_SHOOTS;
pub(crate) use nodes::{
    DeletionOutcome, EndangeredShoot, ImageRollback, NodePlan, NodeRisk, NodeStep, NodeTotals,
    PlannedHibernation, PlannedPool, PlannedRemoval, RemovedPoolName, ShootEvent, ShootPlan,
    count_shoots,
};
pub use outcome::{ChangeVerdict, Diff};
pub use question::{OpenQuestion, OpenReason};
pub(crate) use released::ParsedRevisions;
pub use released::{Revisions, diff};
pub(crate) use repeated_errors::{drop_follow_up_errors, fold_shared_mistakes};

use analysis::{AnalysisStorage, analyze_pairs};
use findings::ComparisonExtent;
use pairing::{PairingStorage, pair_revisions};

/// Owns the intermediate values that one [`Comparison`] borrows.
#[derive(Default)]
pub(crate) struct ComparisonStorage<'a> {
    pairing: PairingStorage<'a>,
    analysis: AnalysisStorage<'a>,
}

/// Compares two revisions like [`diff`], and returns the complete result.
pub(crate) fn compare_revisions<'a>(
    revisions: ParsedRevisions<'a>,
    settings: &'a Settings,
    storage: &'a mut ComparisonStorage<'a>,
) -> Comparison<'a> {
    let extent = ComparisonExtent::Deployment;
    let paired = pair_revisions(revisions, extent, &mut storage.pairing);
    let (comparison, _) = analyze_pairs(paired, settings, extent, None, &mut storage.analysis);
    comparison
}

/// Like [`compare_revisions`], but takes the old revision as deployed. The problems that it already
/// has in untouched objects are returned separately. A `dry_run` corrects the simulation.
pub(crate) fn compare_with_base<'a>(
    revisions: ParsedRevisions<'a>,
    settings: &'a Settings,
    dry_run: Option<&ServerDryRun<'_>>,
    storage: &'a mut ComparisonStorage<'a>,
) -> (Comparison<'a>, Vec<Finding>) {
    let extent = ComparisonExtent::Change;
    let paired = pair_revisions(revisions, extent, &mut storage.pairing);
    analyze_pairs(paired, settings, extent, dry_run, &mut storage.analysis)
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ChangeState as State, ChangeVerdict as Verdict, DanglingReferences as Lost,
    OpenQuestion as Open, OpenReason as Why,
};
