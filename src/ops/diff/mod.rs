//! Compares two revisions of profiles and Shoots. `objects` pairs them, `findings` applies the
//! change to the simulated API server (`check::apply`), and `open_questions` lists what cannot be
//! determined. `ops::assessment` decides what the result means.

mod changed;
mod comparison;
mod deletions;
mod edited_value;
mod field_edits;
mod findings;
mod harmless_edits;
mod inherited;
mod missing_profiles;
mod missing_shoots;
mod node_planner;
mod nodes;
mod objects;
mod open_questions;
mod question;
mod recreated;
mod rendering;
mod repeated_errors;
mod shadows;
mod shoots;
mod stored_coverage;
mod stored_shoots;
mod unreadable;
mod unreadable_values;
mod unseen_shoots;

use std::collections::{BTreeSet, HashSet};

use crate::analysis::Snapshot;
use crate::analysis::landscape::shoot_counts::ShootCounts;
use crate::analysis::landscape::{Landscape, ParsedFile};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::source::{FileId, Sources};
use crate::check::apply::{MaterializedObjects, OutdatedExports, Store};

pub use changed::{ChangeState, ChangedObject, DanglingReferences};
pub(crate) use comparison::{ComparedObject, Comparison, ObjectDetails};
pub(crate) use edited_value::FieldEdit;
pub(crate) use missing_profiles::MISSING_PROFILE_RULES;
pub(crate) use missing_shoots::NO_SHOOTS;
pub(crate) use nodes::{
    DeletionOutcome, ImageRollback, NodePlan, NodeRisk, NodeStep, NodeTotals, PlannedHibernation,
    PlannedPool, PlannedRemoval, RemovedPoolName, ShootEvent, ShootPlan, count_shoots,
};
pub use question::{OpenQuestion, OpenReason};
pub(crate) use repeated_errors::drop_follow_up_errors;

use findings::ComparisonExtent;
use missing_profiles::sort_missing_profiles;
use objects::pair_objects;
use recreated::RecreatedShoots;
use shadows::RevisionFiles;
use shoots::ReferencedProfiles;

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
    compare(revisions, settings, extent, |comparison, _| {
        consume(comparison)
    })
}

/// Like [`compare_revisions`], but takes the old revision as deployed. The problems that it already
/// has in untouched objects are passed separately.
pub(crate) fn compare_with_base<T>(
    revisions: Revisions<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Comparison<'_>, Vec<Finding>) -> T,
) -> T {
    compare(revisions, settings, ComparisonExtent::Change, consume)
}

fn compare<T>(
    mut revisions: Revisions<'_>,
    settings: &Settings,
    extent: ComparisonExtent,
    consume: impl FnOnce(&Comparison<'_>, Vec<Finding>) -> T,
) -> T {
    let sources = revisions.sources;
    let unchanged = unreadable::unchanged_documents(&revisions.old, &revisions.new);
    let with_users =
        unreadable::possible_user_documents(&revisions.new, &revisions.context, &unchanged);
    let mut unreadable = unreadable::explain_unreadable(sources, &revisions.texts());
    let Revisions {
        old,
        new,
        context,
        are_files,
        asked: selected,
        ..
    } = &mut revisions;
    let is_selected = |file: FileId| (selected.as_ref()).is_none_or(|files| files.contains(&file));
    let [hidden_before, hidden_after, _] = [&mut *old, &mut *new, &mut *context]
        .map(|files| unreadable::remove_unreadable(files, &unchanged));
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
    let is_fully_readable = hidden_before.is_empty() && hidden_after.is_empty();
    let (mut pairs, ambiguous) = pair_objects(
        &old_side,
        &new_side,
        is_fully_readable && *are_files,
        is_selected,
    );
    // An object is not added or removed if it may be in an unreadable document.
    pairs.retain(|pair| !pair.may_be_hidden(&hidden_before, &hidden_after));
    let revisions = [&old_side, &new_side, &shared];
    let changes = findings::list_changes(&pairs, &ambiguous, &shared);
    let outdated = match extent {
        ComparisonExtent::Deployment => OutdatedExports::default(),
        ComparisonExtent::Change => {
            OutdatedExports::new(Store::new(sources, settings), &changes, &exports)
        }
    };
    let exports = outdated.update(&exports);
    let prediction =
        findings::predict_apply(&changes, &exports, revisions, sources, settings, extent);
    let mut findings = prediction.findings;
    let shoots = prediction
        .shoots
        .each_ref()
        .map(MaterializedObjects::landscape);
    let revision = |files, landscape| RevisionFiles {
        files: [files, context],
        landscapes: [landscape, &shared],
    };
    let (before, after) = (revision(old, &old_side), revision(new, &new_side));
    let shadowed = shadows::find_newly_shadowed_entries(sources, before, after, &pairs, settings);
    findings.extend(shadowed);
    let (rejected, mut unchecked, mut notes) = findings::partition_findings(findings);
    let mut open = open_questions::find_unpaired_objects(&ambiguous, is_selected);
    let has_objects = pairs.iter().any(|pair| pair.is_selected) || !open.is_empty();

    let snapshots = [&old_side, &new_side]
        .map(|side| Snapshot::new(side, &shared, sources, &settings.provider_rules));
    let removed = pairs
        .iter()
        .filter_map(|pair| pair.old.filter(|_| pair.new.is_none()));
    let mut undeleted_shoots = deletions::find_undeleted_shoots(removed, &exports);
    // The API server rejects the removal of their version, which an open question reports.
    undeleted_shoots
        .retain(|shoot| !shoot.loses_version(&snapshots[0], &snapshots[1], settings.now));
    let compared = objects::ComparedRevisions {
        old: &old_side,
        new: &new_side,
        context: &shared,
        stored_shoots: stored_shoots::index_shoots(&shoots),
        undeleted_shoots,
        snapshots,
        sources,
        settings,
    };
    sort_missing_profiles(&pairs, &compared.snapshots[1], &mut unchecked, &mut notes);
    open.extend(open_questions::find_open_questions(&pairs, &compared));
    open.extend(unreadable_values::find_unreadable_values(&pairs, &compared));
    let jobs = compared.prepare_comparisons(&pairs);
    let matchers = objects::build_matchers(&jobs);
    let shoot_profiles = compared.shoot_profiles(&pairs);
    let shoot_matchers = shoot_profiles
        .as_ref()
        .map(|sides| sides.each_ref().map(|side| side.matchers(settings.preview)));
    let sides = shoot_profiles.as_ref().zip(shoot_matchers.as_ref());
    let now = settings.now;
    let sides = sides.map(|(profiles, matchers)| {
        [0, 1].map(|i| ReferencedProfiles::new(profiles[i], &matchers[i], now))
    });
    let (mut objects, mut details) = compared.compare(&jobs, &matchers, sides.as_ref());
    let [_, after] = &compared.snapshots;
    let recreated = RecreatedShoots::new(&pairs, &create_only, sources);
    let nodes = NodePlan::new(
        &recreated.exclude_from(&pairs),
        &compared,
        &exports,
        &rejected,
    );
    nodes.mark_explained(&mut objects, &mut details, after);
    recreated.add_edits(&mut objects, &mut details);
    for gaps in [
        stored_coverage::find_missing_shoots(&pairs, &exports, &shared, sources),
        unseen_shoots::find_unseen_users(&pairs, &objects, &details, &compared, &rejected),
    ] {
        unchecked.extend(gaps.unknown);
        notes.extend(gaps.notes);
    }
    notes.extend(stored_coverage::report_outdated_exports(
        &outdated, &exports, &pairs,
    ));
    for (object, details) in objects.iter().zip(&mut details) {
        notes.extend(missing_shoots::add_potential_risks(object, details, after));
    }
    // An unchanged unreadable document matters only if it may use something that changes.
    let needs_users = open_questions::any_removes_entries(&pairs)
        || objects
            .iter()
            .zip(&details)
            .any(|(object, details)| object.may_affect_users(&details.changes));
    unreadable.retain(|finding| {
        let document = (finding.place.file, finding.subject.document);
        let may_use = with_users.get(&document);
        may_use.is_none_or(|may_use| needs_users && *may_use)
    });
    // Unreadable context does not stop the comparison.
    unchecked.extend(unreadable.extract_if(.., |finding| !is_selected(finding.place.file)));
    let diff = Diff {
        objects,
        has_objects,
        unreadable,
        refused: rejected,
        unchecked,
        open,
        notes,
    }
    .with_rendering(&details, sources, needs_users);
    let mut comparison = Comparison {
        diff,
        coverage: Some(ShootCounts::for_change(
            sources, &new_side, &shared, &exports,
        )),
        details,
        nodes,
    };
    comparison.locate_in_sources(sources);
    consume(&comparison, prediction.existing)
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
