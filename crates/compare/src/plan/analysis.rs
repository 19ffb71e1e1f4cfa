//! Applies the paired objects to the simulated API server, and computes the impacts of the change.

use cpcap_analysis::Snapshot;
use cpcap_analysis::binding_successors::link_binding_successors;
use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_apply::{Decisions, MaterializedObjects, OutdatedExports, Store};
use cpcap_base::config::Settings;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::Finding;
use cpcap_base::progress::Step;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::comparison::EditTrust;

use super::dry_run::IsolatedSimulation;
use super::gaps::missing_profiles::sort_missing_profiles;
use super::gaps::paused_images::find_paused_profiles;
use super::gaps::placeholders::PlaceholderReview;
use super::gaps::unknown_kinds::find_unchecked_objects;
use super::gaps::unreadable_values::find_unreadable_values;
use super::gaps::{missing_shoots, open_questions, stored_coverage, unseen_shoots};
use super::new_pools::find_lost_variants;
use super::node_limits::find_capped_shoots;
use super::pairing::PairedRevisions;
use super::pairs::loss_owners::{add_loss_entries, select_release_entries};
use super::pairs::objects::{self, ComparedRevisions, ComparisonInputs, MatcherPair, ObjectPair};
use super::pairs::recreated::RecreatedShoots;
use super::pairs::stored_shoots::{SimulatedShoots, StoredShoots, index_shoots};
use super::pairs::{added_profiles, deletions, shadows};
use super::provider_lists::examine_provider_lists;
use super::rejections::findings::{self, ComparisonExtent};
use super::rejections::project_users::add_project_users;
use super::rejections::repeated_errors::{self, drop_effects_of_rejected_removals};
use super::results::diagnostics::{Diagnostic, Diagnostics};
use super::results::rendering::account_for_rendering;
use super::{
    ChangedObject, Comparison, NodePlan, OpenQuestion, ServerDryRun, fold_shared_mistakes,
    neighbors,
};
use crate::impact::{CompareOptions, InheritedResults};
use crate::plan::gaps::unknown_extensions::find_unchecked_configs;
use crate::plan::hazards::add_hazards;
use crate::plan::pairs::overrides::{add_override_effects, find_dropped_overrides};
use crate::plan::pairs::removals::Removal;

/// Owns what the result of [`analyze_pairs`] borrows.
#[derive(Default)]
pub(super) struct AnalysisStorage<'a> {
    simulation: SimulationStorage<'a>,
    compared: Option<ComparedRevisions<'a>>,
    impacts: ImpactStorage<'a>,
}

#[derive(Default)]
struct SimulationStorage<'a> {
    outdated: Option<OutdatedExports<'a>>,
    exports: Option<Vec<DecodedObject<'a>>>,
    shoots: Option<SimulatedShoots<MaterializedObjects<'a>>>,
    decoded_shoots: Option<SimulatedShoots<Landscape<'a>>>,
}

#[derive(Default)]
struct ImpactStorage<'a> {
    inputs: Option<ComparisonInputs<'a>>,
    matchers: Option<Vec<MatcherPair<'a>>>,
}

/// What the simulated API server makes of a change.
struct SimulatedChange<'a> {
    rejections: Vec<Finding>,
    diagnostics: Diagnostics,
    decisions: Decisions,
    /// The findings that the change has no part in.
    existing: Vec<Finding>,
    outdated: &'a OutdatedExports<'a>,
    /// The exports as they are once the base is deployed.
    exports: &'a [DecodedObject<'a>],
    shoots: StoredShoots<'a>,
}

/// Returns the comparison, and the findings that the change has no part in.
pub(super) fn analyze_pairs<'a>(
    paired: PairedRevisions<'a>,
    settings: &'a Settings,
    extent: ComparisonExtent,
    trust: EditTrust,
    dry_run: Option<&ServerDryRun<'_>>,
    storage: &'a mut AnalysisStorage<'a>,
) -> (Comparison<'a>, Vec<Finding>) {
    let _step = Step::start("comparing");
    let sources = paired.sources;
    let pairs = &paired.pairs[..];
    let selection = paired.selection;
    let old = paired.old.objects;
    let new = paired.new.objects;
    let shared = paired.new.context;
    let simulated = simulate_change(&paired, settings, extent, dry_run, &mut storage.simulation);
    let exports = simulated.exports;
    let mut rejected = simulated.rejections;
    let mut gaps = simulated.diagnostics;
    let mut open = open_questions::find_unpaired_objects(&paired.ambiguous, selection);
    let has_objects = pairs.iter().any(|pair| pair.is_selected)
        || !open.is_empty()
        || !paired.pairing_gaps.is_empty();

    let mut snapshots = Revisions::new(old, new)
        .map(|side| Snapshot::new(side, shared, sources, &settings.provider_rules));
    snapshots.iter().for_each(link_binding_successors);
    snapshots.new.dropped = find_dropped_overrides(pairs, exports, settings.now);
    let removed = pairs.iter().filter(|pair| pair.new.is_none()).filter_map(|pair| pair.old);
    let undeleted_shoots =
        deletions::find_remaining_users(removed, exports, &snapshots, settings.now);
    let compared = &*storage.compared.insert(ComparedRevisions {
        old,
        new,
        context: shared,
        stored_shoots: simulated.shoots,
        undeleted_shoots,
        snapshots,
        sources,
        settings,
        options: CompareOptions { now: settings.now, trust },
        inherited_results: InheritedResults::new(),
    });
    let after = &compared.snapshots.new;
    let recreated = RecreatedShoots::new(pairs, paired.create_only, sources);
    sort_missing_profiles(pairs, &recreated, after, &mut gaps.unknown, &mut gaps.notes);
    open.extend(open_questions::find_open_questions(pairs, compared));
    let explained: &[Finding] = match extent {
        ComparisonExtent::Deployment => {
            open.extend(find_unreadable_values(pairs, compared, &[], None));
            &[]
        }
        ComparisonExtent::Change => {
            let review = PlaceholderReview::new(&recreated, exports);
            let unknown = review_values(review, pairs, compared, &mut rejected, &mut gaps);
            open.extend(unknown);
            &rejected
        }
    };
    let mut objects = compute_impacts(compared, pairs, &mut storage.impacts);
    add_project_users(&mut objects, pairs, compared, explained);
    drop_effects_of_rejected_removals(&mut objects, compared, explained);
    let planned = recreated.exclude_from(pairs);
    let mut nodes = NodePlan::new(&planned, compared, exports, &rejected);
    nodes.account_for_unapplied(&paired.pairing_gaps, compared.sources);
    add_hazards(&planned, compared, &nodes, &rejected, sources.deployment(), &mut objects);
    nodes.mark_explained(&mut objects, after);
    recreated.add_edits(&mut objects, settings);
    added_profiles::list_extensions(&mut objects, compared);
    add_override_effects(&mut objects, compared);
    repeated_errors::drop_risks_of_rejected_images(&mut objects, explained);
    if let Some(dry_run) = dry_run {
        dry_run.drop_refuted_risks(&mut objects);
        for failure in dry_run.list_failures() {
            gaps.unknown.push(Diagnostic::gap(CoverageGap::NoDryRun, failure));
        }
    } else {
        gaps.notes.extend(find_unchecked_configs(&objects, compared, &rejected));
    }
    let mut neighbor_hazards =
        examine_provider_lists(&mut objects, compared, &rejected, &mut gaps.notes);
    neighbor_hazards.extend(find_capped_shoots(compared));
    neighbor_hazards.extend(find_lost_variants(pairs, compared, &objects, &rejected));

    let files = Revisions::new(paired.old.files, paired.new.files);
    gaps.notes.extend(find_unchecked_objects(files, |file| selection.contains(file)));
    gaps.notes.extend(find_paused_profiles(pairs, compared));
    gaps.append(paired.pairing_gaps);
    gaps.append(stored_coverage::find_missing_shoots(pairs, exports, shared, sources));
    let unseen = unseen_shoots::find_unseen_users(pairs, &objects, compared, &rejected);
    gaps.append(unseen);
    let assumptions = stored_coverage::report_outdated_exports(simulated.outdated, exports, pairs);
    gaps.notes.extend(assumptions);
    for object in &mut objects {
        unseen_shoots::select_release_impacts(pairs, object, compared, &rejected);
        gaps.notes.extend(assign_losses(object, &compared.snapshots, extent));
    }
    let needs_users = depends_on_users(pairs, &objects, compared);
    let mut unreadable = paired.unreadable.into_findings(needs_users);
    // Unreadable context does not stop the comparison.
    let in_context = unreadable.extract_if(.., |finding| !selection.contains(finding.place.file));
    gaps.unknown
        .extend(in_context.map(|finding| Diagnostic::gap(CoverageGap::UnreadDocument, finding)));
    account_for_rendering(
        &mut rejected,
        &mut unreadable,
        &mut gaps,
        &objects,
        sources,
        needs_users,
    );
    if extent == ComparisonExtent::Change {
        fold_shared_mistakes(&mut rejected, &[]);
    }
    let mut comparison = Comparison {
        objects,
        has_objects,
        refused: rejected,
        unreadable,
        open,
        diagnostics: gaps,
        decisions: simulated.decisions,
        coverage: ShootCounts::for_change(sources, new, shared, exports),
        nodes,
        neighbor_hazards,
    };
    comparison.locate_in_sources(sources);
    (comparison, simulated.existing)
}

fn simulate_change<'a>(
    paired: &PairedRevisions<'a>,
    settings: &'a Settings,
    extent: ComparisonExtent,
    dry_run: Option<&ServerDryRun<'_>>,
    storage: &'a mut SimulationStorage<'a>,
) -> SimulatedChange<'a> {
    let sources = paired.sources;
    let pairs = &paired.pairs[..];
    let shared = paired.new.context;
    let changes = findings::list_changes(pairs, &paired.ambiguous, shared);
    let outdated = &*storage.outdated.insert(match extent {
        ComparisonExtent::Deployment => OutdatedExports::default(),
        ComparisonExtent::Change => {
            OutdatedExports::new(Store::new(sources, settings), &changes, paired.exports)
        }
    });
    let exports = &*storage.exports.insert(outdated.update(paired.exports));
    let objects = Revisions::new(paired.old.objects, paired.new.objects);
    let prediction =
        findings::predict_apply(&changes, exports, objects, shared, sources, settings, extent);
    let shoots = &*storage.shoots.insert(prediction.shoots);
    let shoots = storage.decoded_shoots.insert(SimulatedShoots {
        stored: shoots.stored.landscape(),
        merged: shoots.merged.landscape(),
    });
    let mut findings = prediction.findings;
    let shadowed =
        shadows::find_newly_shadowed_entries(sources, paired.old, paired.new, pairs, settings);
    findings.extend(shadowed);
    let by_neighbors = neighbors::find_rejections(paired, settings, dry_run.is_some());
    findings.extend_from_slice(&by_neighbors);
    let mut dry_run_notes = Vec::new();
    if let Some(dry_run) = dry_run {
        let isolated = IsolatedSimulation::new(paired, &changes, exports, settings);
        dry_run.review(paired, &isolated, &by_neighbors, &mut findings, &mut dry_run_notes);
    }
    let (rejections, mut diagnostics) =
        findings::partition_findings(findings, &prediction.drifted_versions);
    diagnostics.notes.append(&mut dry_run_notes);
    SimulatedChange {
        rejections,
        diagnostics,
        decisions: prediction.decisions,
        existing: prediction.existing,
        outdated,
        exports,
        shoots: index_shoots(shoots),
    }
}

fn compute_impacts<'a>(
    compared: &'a ComparedRevisions<'a>,
    pairs: &[ObjectPair<'a>],
    storage: &'a mut ImpactStorage<'a>,
) -> Vec<ChangedObject<'a>> {
    let inputs = &*storage.inputs.insert(compared.prepare_comparisons(pairs));
    let matchers = &*storage.matchers.insert(objects::build_matchers(inputs));
    compared.compare(inputs, matchers)
}

/// Accounts for the placeholders in a change, and returns the questions that they leave open.
fn review_values<'a>(
    mut review: PlaceholderReview<'_, 'a>,
    pairs: &[ObjectPair<'a>],
    compared: &ComparedRevisions<'a>,
    rejected: &mut Vec<Finding>,
    gaps: &mut Diagnostics,
) -> Vec<OpenQuestion> {
    review.report_literal_placeholders(pairs, rejected, &mut gaps.notes);
    let open = find_unreadable_values(pairs, compared, rejected, Some(&mut review));
    review.report_unknown_values(pairs, rejected, gaps);
    open
}

/// Whether the verdict depends on knowing every user of the changed profiles.
fn depends_on_users<'a>(
    pairs: &[ObjectPair<'a>],
    objects: &[ChangedObject<'_>],
    compared: &ComparedRevisions<'a>,
) -> bool {
    pairs.iter().any(|pair| pair.is_selected && compared.classify_removal(pair) != Removal::Nothing)
        || objects.iter().any(ChangedObject::may_affect_users)
}

/// Gives each loss of an object its entry or its risk. Returns a note if no Shoot of it is known.
fn assign_losses(
    object: &mut ChangedObject<'_>,
    snapshots: &Revisions<Snapshot<'_>>,
    extent: ComparisonExtent,
) -> Option<Diagnostic> {
    select_release_entries(object);
    let note = missing_shoots::add_potential_risks(object, snapshots);
    add_loss_entries(object, extent == ComparisonExtent::Change);
    note
}
