//! Compares two revisions of profiles and Shoots. `pairing` matches their objects, and `analysis`
//! applies the change to the simulated API server (`apply`), computes its impacts and lists
//! what cannot be determined. `compare::verdict` decides what the result means.

mod analysis;
mod dry_run;
mod fields;
mod gaps;
mod hazards;
mod neighbors;
mod new_pools;
mod node_limits;
mod node_planner;
mod pairing;
mod pairs;
mod provider_lists;
mod rejections;
mod results;
mod units;

pub use self::pairs::projects::ProjectEffects;
use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;
use cpcap_gardener::flavor_map::comparison::EditTrust;
pub use results::overrides::VersionExtension;

pub(crate) use cpcap_base::diagnostic::DiagnosticKind;
pub use cpcap_base::diagnostic::SideEffect;
pub use dry_run::{
    DRY_RUN_ACCEPTED, DryRunAnswer, DryRunOutcome, DryRunRequest, DryRunResult, DryRunServer,
    DryRunVerb, ServerDryRun, is_refutable,
};
pub(crate) use hazards::read_purpose;
pub use pairs::loss_owners::LossOwner;
pub use rejections::repeated_errors::fold_shared_mistakes;
pub use results::changed::{ChangeState, ChangedObject, DanglingReferences};
pub use results::comparison::Comparison;
pub(crate) use results::diagnostics::Diagnostic;
pub use results::edited_value::FieldEdit;
pub(crate) use results::harms::ShootHazards;
pub use results::harms::{Harm, NeighborHazard};
pub use results::merged_profiles::MergedProfiles;
pub use results::nodes::{
    DeletionOutcome, EndangeredShoot, NodePlan, NodeRisk, NodeStep, NodeTotals, PlannedHibernation,
    PlannedPool, RemovedPoolName, ShootEvent, ShootPlan, count_shoots,
};
pub(crate) use results::nodes::{ImageRollback, PlannedRemoval};
pub use results::parsed_revisions::ParsedRevisions;
pub use results::question::{OpenQuestion, OpenReason};
pub(crate) use results::rendering::find_unapplied_patch;

use analysis::{AnalysisStorage, analyze_pairs};
use pairing::{PairingStorage, pair_revisions};
use rejections::findings::ComparisonExtent;

/// Owns the intermediate values that one [`Comparison`] borrows.
#[derive(Default)]
pub struct ComparisonStorage<'a> {
    pairing: PairingStorage<'a>,
    analysis: AnalysisStorage<'a>,
}

/// Compares two revisions as a deployment would apply them.
pub fn compare_revisions<'a>(
    revisions: ParsedRevisions<'a>,
    settings: &'a Settings,
    storage: &'a mut ComparisonStorage<'a>,
) -> Comparison<'a> {
    let extent = ComparisonExtent::Deployment;
    let paired = pair_revisions(revisions, extent, &mut storage.pairing);
    let (comparison, _) =
        analyze_pairs(paired, settings, extent, EditTrust::None, None, &mut storage.analysis);
    comparison
}

/// The result of [`compare_with_base`].
pub struct BaseComparison<'a> {
    pub comparison: Comparison<'a>,
    /// The problems that the base already has in untouched objects.
    pub existing: Vec<Finding>,
    /// The files of both revisions and the context, without their unreadable documents.
    pub files: Vec<&'a ParsedFile<'a>>,
}

/// Like [`compare_revisions`], but takes the old revision as deployed. A `dry_run` corrects the
/// simulation.
pub fn compare_with_base<'a>(
    revisions: ParsedRevisions<'a>,
    settings: &'a Settings,
    trust: EditTrust,
    dry_run: Option<&ServerDryRun<'_>>,
    storage: &'a mut ComparisonStorage<'a>,
) -> BaseComparison<'a> {
    let extent = ComparisonExtent::Change;
    let paired = pair_revisions(revisions, extent, &mut storage.pairing);
    let files = paired.old.files.iter().chain(paired.new.all_files()).collect();
    let (comparison, existing) =
        analyze_pairs(paired, settings, extent, trust, dry_run, &mut storage.analysis);
    BaseComparison { comparison, existing, files }
}
