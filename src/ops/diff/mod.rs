//! Compares two revisions of profiles and Shoots. `objects` pairs them, `findings` applies the
//! change to the simulated API server (`check::apply`), and `open_questions` lists what cannot be
//! determined. `ops::assessment` decides what the result means.

mod added_profiles;
mod changed;
mod comparison;
mod deletions;
mod dry_run;
mod edited_value;
mod field_edits;
mod findings;
mod harmless_edits;
mod inherited;
mod missing_profiles;
mod missing_shoots;
mod namespaces;
mod neighbors;
mod node_planner;
mod nodes;
mod objects;
mod open_questions;
mod placeholders;
mod question;
mod recreated;
mod rendering;
mod repeated_errors;
mod shadows;
mod shoots;
mod stored_coverage;
mod stored_shoots;
mod units;
mod unreadable;
mod unreadable_values;
mod unseen_shoots;

use std::collections::{BTreeSet, HashSet};

use crate::analysis::Snapshot;
use crate::analysis::landscape::pairing::AmbiguousGroup;
use crate::analysis::landscape::shoot_counts::ShootCounts;
use crate::analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::source::{FileId, Sources};
use crate::check::apply::{MaterializedObjects, OutdatedExports, Store};

pub use changed::{ChangeState, ChangedObject, DanglingReferences};
pub(crate) use comparison::{ComparedObject, Comparison, ObjectDetails};
pub(crate) use dry_run::{
    DRY_RUN_ACCEPTED, DryRunAnswer, DryRunFailure, DryRunOutcome, DryRunRequest, DryRunResult,
    DryRunVerb, ServerDryRun, is_refutable,
};
pub(crate) use edited_value::FieldEdit;
pub(crate) use missing_profiles::MISSING_PROFILE_RULES;
pub(crate) use missing_shoots::NO_SHOOTS;
pub(crate) use nodes::{
    DeletionOutcome, EndangeredShoot, ImageRollback, NodePlan, NodeRisk, NodeStep, NodeTotals,
    PlannedHibernation, PlannedPool, PlannedRemoval, RemovedPoolName, ShootEvent, ShootPlan,
    count_shoots,
};
pub use question::{OpenQuestion, OpenReason};
pub(crate) use repeated_errors::{drop_follow_up_errors, fold_shared_mistakes};

use findings::ComparisonExtent;
use missing_profiles::sort_missing_profiles;
use objects::{ComparedRevisions, ObjectPair, pair_objects};
use placeholders::PlaceholderReview;
use recreated::RecreatedShoots;
use shadows::RevisionFiles;
use shoots::ReferencedProfiles;
use stored_coverage::InputGaps;
use units::{RevisionObjects, UnitEffects};
use unreadable::UnreadableDocuments;
use unreadable_values::find_unreadable_values;

/// The parsed files of two revisions.
#[derive(Debug)]
pub struct Revisions<'s> {
    /// The contents of all files.
    pub sources: &'s Sources,
    /// The files before the change.
    pub old: Vec<ParsedFile<'s>>,
    /// The files after the change.
    pub new: Vec<ParsedFile<'s>>,
    /// Unchanged files that belong to both revisions.
    pub context: Vec<ParsedFile<'s>>,
    /// Whether each revision is a single file. If so, the only objects of a kind are paired even if
    /// their names differ.
    pub are_files: bool,
    /// The files to report on, or `None` for all. The others are context, but may differ between
    /// the revisions.
    pub asked: Option<BTreeSet<FileId>>,
}

/// The impacts and rejections of a change.
#[derive(Debug)]
pub struct Diff<'a> {
    /// The added, removed and modified objects, and those affected by a changed parent.
    pub objects: Vec<ChangedObject<'a>>,
    /// Whether either revision contains an object, changed or not.
    pub has_objects: bool,
    /// One finding for each document that could not be read and was not compared.
    pub unreadable: Vec<Finding>,
    /// The API server's rejections. Those that require changing another object come first.
    pub refused: Vec<Finding>,
    /// The checks that could not be run.
    pub unchecked: Vec<Finding>,
    /// Other reasons why the verdict is uncertain.
    pub open: Vec<OpenQuestion>,
    /// Warnings and advice, such as the apply order.
    pub notes: Vec<Finding>,
}

/// The overall result of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeVerdict {
    /// The API server would accept every object, possibly only in a particular order.
    Accepted,
    /// An object would be rejected, a profile in use is deleted, or later Shoot updates are
    /// blocked.
    Refused,
    /// Nothing is known to be rejected, but the input is insufficient to be sure.
    NotKnown,
}

/// Compares two revisions. The result borrows intermediate data, so it is passed to `consume`.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::diff::{Revisions, State, diff};
/// use cpcap::impact::{Impact, Kind};
/// use cpcap::landscape::{Input, read};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let profile = |zones: &str| {
///     format!("apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: gcp}}\nspec: {{regions: [{{name: a, zones: {zones}}}]}}\n")
/// };
/// let mut sources = Sources::default();
/// let mut add = |name: &str, text: String| Input { file: sources.add(Source::new(name, text)), fault: None };
/// let (old, new) = (add("old.yaml", profile("[{name: a1}, {name: a2}]")), add("new.yaml", profile("[{name: a1}]")));
///
/// let revisions = Revisions {
///     sources: &sources,
///     old: read(&sources, &[old]),
///     new: read(&sources, &[new]),
///     context: Vec::new(),
///     are_files: true,
///     asked: None,
/// };
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let summary = diff(revisions, &settings, |diff| {
///     let object = &diff.objects[0];
///     (object.state, object.impacts.iter().map(Impact::kind).collect::<Vec<_>>())
/// });
/// assert_eq!(summary, (State::Changed, vec![Kind::Removed]));
/// ```
pub fn diff<T>(
    revisions: Revisions<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Diff<'_>) -> T,
) -> T {
    compare_revisions(revisions, settings, |comparison| consume(&comparison.diff))
}

/// Compares two revisions like [`diff`], and passes the complete result to `consume`.
pub(crate) fn compare_revisions<T>(
    revisions: Revisions<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Comparison<'_>) -> T,
) -> T {
    let extent = ComparisonExtent::Deployment;
    compare(revisions, settings, extent, None, |comparison, _| {
        consume(comparison)
    })
}

/// Like [`compare_revisions`], but takes the old revision as deployed. The problems that it already
/// has in untouched objects are passed separately. A `dry_run` corrects the simulation.
pub(crate) fn compare_with_base<T>(
    revisions: Revisions<'_>,
    settings: &Settings,
    dry_run: Option<&ServerDryRun<'_>>,
    consume: impl FnOnce(&Comparison<'_>, Vec<Finding>) -> T,
) -> T {
    compare(
        revisions,
        settings,
        ComparisonExtent::Change,
        dry_run,
        consume,
    )
}

/// The readable objects of two revisions, and how they correspond.
struct PairedRevisions<'a> {
    sources: &'a Sources,
    old: RevisionFiles<'a, 'a>,
    new: RevisionFiles<'a, 'a>,
    pairs: &'a [ObjectPair<'a>],
    ambiguous: &'a [AmbiguousGroup<'a>],
    /// The stored objects that have a manifest.
    exports: &'a [DecodedObject<'a>],
    /// The create-only Shoots of the old revision.
    create_only: &'a [DecodedObject<'a>],
    is_selected: &'a dyn Fn(FileId) -> bool,
    unreadable: UnreadableDocuments,
    pairing_gaps: InputGaps,
}

/// Pairs the objects of the revisions, and analyzes the pairs.
fn compare<T>(
    mut revisions: Revisions<'_>,
    settings: &Settings,
    extent: ComparisonExtent,
    dry_run: Option<&ServerDryRun<'_>>,
    consume: impl FnOnce(&Comparison<'_>, Vec<Finding>) -> T,
) -> T {
    let sources = revisions.sources;
    let unreadable = UnreadableDocuments::remove_from(&mut revisions);
    let Revisions {
        old,
        new,
        context,
        are_files,
        asked: selected,
        ..
    } = &mut revisions;
    let is_selected = |file: FileId| (selected.as_ref()).is_none_or(|files| files.contains(&file));
    let context = &*context;
    let mut shared = Landscape::new(context);
    shared.remove_create_only(sources);
    let mut sides = [&*old, &*new].map(|files| Landscape::new(files));
    let exports = shared.take_exports([&sides[0], &sides[1]], sources);
    // Drop the context's copies of compared objects, in whichever directory they are.
    let origins = shared.give_way(&sides[0], &sides[1]);
    if !origins.is_empty() {
        drop(sides);
        for parsed in old.iter_mut().chain(new.iter_mut()) {
            parsed.home = origins.get(&parsed.file).copied().unwrap_or(parsed.home);
        }
        sides = [&*old, &*new].map(|files| Landscape::new(files));
    }
    let (old, new, [mut old_side, mut new_side]) = (&*old, &*new, sides);
    let create_only = new_side.recreate_shoots(&mut old_side, sources);
    let (hidden_before, hidden_after) = (&unreadable.old, &unreadable.new);
    let written = RevisionObjects {
        old: old_side,
        new: new_side,
        shared,
        exports,
    };
    let effects = UnitEffects::new(&written, hidden_after, &is_selected, sources);
    let RevisionObjects {
        old: old_side,
        new: new_side,
        shared,
        exports,
    } = effects.apply(written);
    let is_fully_readable = hidden_before.is_empty() && hidden_after.is_empty();
    let (mut pairs, ambiguous) = pair_objects(
        &old_side,
        &new_side,
        is_fully_readable && *are_files,
        is_selected,
    );
    // An object is not added or removed if it may be in an unreadable document.
    pairs.retain(|pair| !pair.may_be_hidden(hidden_before, hidden_after));
    let mut pairing_gaps = namespaces::exclude_unclear_moves(&mut pairs, &exports);
    if extent == ComparisonExtent::Change {
        let unplaced = namespaces::find_unplaced_shoots(&pairs, &new_side, &shared, sources);
        pairing_gaps.notes.extend(unplaced);
    }
    pairing_gaps.notes.extend_from_slice(&effects.notes);
    let paired = PairedRevisions {
        sources,
        old: RevisionFiles {
            files: [old, context],
            landscapes: [&old_side, &shared],
        },
        new: RevisionFiles {
            files: [new, context],
            landscapes: [&new_side, &shared],
        },
        pairs: &pairs,
        ambiguous: &ambiguous,
        exports: &exports,
        create_only: &create_only,
        is_selected: &is_selected,
        unreadable,
        pairing_gaps,
    };
    analyze_pairs(paired, settings, extent, dry_run, consume)
}

/// Applies the change to the simulated API server, and computes its impacts.
fn analyze_pairs<T>(
    paired: PairedRevisions<'_>,
    settings: &Settings,
    extent: ComparisonExtent,
    dry_run: Option<&ServerDryRun<'_>>,
    consume: impl FnOnce(&Comparison<'_>, Vec<Finding>) -> T,
) -> T {
    let (sources, pairs, is_selected) = (paired.sources, paired.pairs, paired.is_selected);
    let ([old, shared], [new, _]) = (paired.old.landscapes, paired.new.landscapes);
    let changes = findings::list_changes(pairs, paired.ambiguous, shared);
    let outdated = match extent {
        ComparisonExtent::Deployment => OutdatedExports::default(),
        ComparisonExtent::Change => {
            OutdatedExports::new(Store::new(sources, settings), &changes, paired.exports)
        }
    };
    let exports = outdated.update(paired.exports);
    let revisions = [old, new, shared];
    let prediction =
        findings::predict_apply(&changes, &exports, revisions, sources, settings, extent);
    let mut findings = prediction.findings;
    let shoots = (prediction.shoots.each_ref()).map(MaterializedObjects::landscape);
    let shadowed =
        shadows::find_newly_shadowed_entries(sources, paired.old, paired.new, pairs, settings);
    findings.extend(shadowed);
    findings.extend(neighbors::find_rejections(&paired, settings));
    if let Some(dry_run) = dry_run {
        dry_run.review(&paired, &changes, &exports, settings, &mut findings);
    }
    let (mut rejected, unknown, notes) = findings::partition_findings(findings);
    let mut gaps = InputGaps { unknown, notes };
    let mut open = open_questions::find_unpaired_objects(paired.ambiguous, is_selected);
    let has_objects = pairs.iter().any(|pair| pair.is_selected)
        || !open.is_empty()
        || !paired.pairing_gaps.is_empty();

    let snapshots =
        [old, new].map(|side| Snapshot::new(side, shared, sources, &settings.provider_rules));
    let removed = (pairs.iter()).filter_map(|pair| pair.old.filter(|_| pair.new.is_none()));
    let compared = ComparedRevisions {
        old,
        new,
        context: shared,
        stored_shoots: stored_shoots::index_shoots(&shoots),
        undeleted_shoots: deletions::find_remaining_users(
            removed,
            &exports,
            &snapshots,
            settings.now,
        ),
        snapshots,
        sources,
        settings,
    };
    let [_, after] = &compared.snapshots;
    sort_missing_profiles(pairs, after, &mut gaps.unknown, &mut gaps.notes);
    open.extend(open_questions::find_open_questions(pairs, &compared));
    let recreated = RecreatedShoots::new(pairs, paired.create_only, sources);
    let explained: &[Finding] = match extent {
        ComparisonExtent::Deployment => {
            open.extend(find_unreadable_values(pairs, &compared, &[], None));
            &[]
        }
        ComparisonExtent::Change => {
            let review = PlaceholderReview::new(&recreated, &exports);
            let unknown = review_values(review, pairs, &compared, &mut rejected, &mut gaps);
            open.extend(unknown);
            &rejected
        }
    };
    let jobs = compared.prepare_comparisons(pairs);
    let matchers = objects::build_matchers(&jobs);
    let shoot_profiles = compared.shoot_profiles(pairs);
    let shoot_matchers = shoot_profiles
        .as_ref()
        .map(|sides| sides.each_ref().map(|side| side.matchers(settings.preview)));
    let sides = shoot_profiles.as_ref().zip(shoot_matchers.as_ref());
    let sides = sides.map(|(profiles, matchers)| {
        [0, 1].map(|i| ReferencedProfiles::new(profiles[i], &matchers[i], settings.now))
    });
    let (mut objects, mut details) = compared.compare(&jobs, &matchers, sides.as_ref());
    let planned = recreated.exclude_from(pairs);
    let nodes = NodePlan::new(&planned, &compared, &exports, &rejected);
    nodes.mark_explained(&mut objects, &mut details, after);
    recreated.add_edits(&mut objects, &mut details);
    added_profiles::list_extensions(&objects, &mut details, &compared);
    repeated_errors::drop_risks_of_rejected_images(&objects, &mut details, explained);
    if let Some(dry_run) = dry_run {
        dry_run.drop_refuted_risks(&objects, &mut details);
    }

    gaps.append(paired.pairing_gaps);
    let missing = stored_coverage::find_missing_shoots(pairs, &exports, shared, sources);
    gaps.append(missing);
    let unseen = unseen_shoots::find_unseen_users(pairs, &objects, &details, &compared, &rejected);
    gaps.append(unseen);
    let assumptions = stored_coverage::report_outdated_exports(&outdated, &exports, pairs);
    gaps.notes.extend(assumptions);
    for (object, details) in objects.iter().zip(&mut details) {
        let notes = missing_shoots::add_potential_risks(object, details, after);
        gaps.notes.extend(notes);
    }
    let needs_users = depends_on_users(pairs, &objects, &details);
    let mut unreadable = paired.unreadable.into_findings(needs_users);
    // Unreadable context does not stop the comparison.
    let in_context = unreadable.extract_if(.., |finding| !is_selected(finding.place.file));
    gaps.unknown.extend(in_context);
    let mut diff = Diff {
        objects,
        has_objects,
        unreadable,
        refused: rejected,
        unchecked: gaps.unknown,
        open,
        notes: gaps.notes,
    }
    .with_rendering(&details, sources, needs_users);
    if extent == ComparisonExtent::Change {
        fold_shared_mistakes(&mut diff.refused, &[]);
    }
    let mut comparison = Comparison {
        diff,
        coverage: Some(ShootCounts::for_change(sources, new, shared, &exports)),
        details,
        nodes,
    };
    comparison.locate_in_sources(sources);
    consume(&comparison, prediction.existing)
}

/// Accounts for the placeholders in a change, and returns the questions that they leave open.
fn review_values<'a>(
    mut review: PlaceholderReview<'_, 'a>,
    pairs: &[ObjectPair<'a>],
    compared: &ComparedRevisions<'a>,
    rejected: &mut Vec<Finding>,
    gaps: &mut InputGaps,
) -> Vec<OpenQuestion> {
    review.report_literal_placeholders(pairs, rejected, &mut gaps.notes);
    let open = find_unreadable_values(pairs, compared, rejected, Some(&mut review));
    review.report_unknown_values(pairs, rejected, gaps);
    open
}

/// Whether the verdict depends on knowing every user of the changed profiles.
fn depends_on_users(
    pairs: &[ObjectPair<'_>],
    objects: &[ChangedObject<'_>],
    details: &[ObjectDetails<'_>],
) -> bool {
    let mut objects = objects.iter().zip(details);
    open_questions::any_removes_entries(pairs)
        || objects.any(|(object, details)| object.may_affect_users(&details.changes))
}

impl<'s> Revisions<'s> {
    /// The files of both revisions and the context, without duplicates.
    #[must_use]
    pub fn texts(&self) -> Vec<&ParsedFile<'s>> {
        let mut known = HashSet::new();
        self.old
            .iter()
            .chain(&self.new)
            .chain(&self.context)
            .filter(|file| known.insert(file.file))
            .collect()
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ChangeState as State, ChangeVerdict as Verdict, DanglingReferences as Lost,
    OpenQuestion as Open, OpenReason as Why,
};
