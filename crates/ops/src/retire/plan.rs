//! Assembles a retirement plan: the next edit, and its effect on maintenance.

use std::collections::HashMap;

use cpcap_analysis::binding_successors::link_binding_successors;
use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::projects::Projects;
use cpcap_analysis::resolution::references::shoots_near;
use cpcap_analysis::uses::{EntryKey, EntryKind, sibling_versions};
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::{Preview, Settings};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_compare::verdict::{Assessment, LandscapePolicy};
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::matching::Matcher;

use super::affected_shoots::ProfileValidation;
use super::combined_edit::CombinedEdit;
use super::next_edit::NextEdit;
use super::selection::{find_parent, require_retirable, select_profile};
use super::upgrade_paths::find_lost_upgrade_paths;
use super::usage::EntryUsage;
use super::{AffectedShoots, EditInputs, RetireRequest, Retirement, RetirementState, deprecation};
use crate::editing::{
    AssessmentStorage, EditError, find_broken_maintenance, find_rejections, find_version,
};
use crate::maintain::{self, MissingUpgradePath};

/// Whether [`plan_retirements`] has reported the plans.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PlanOutcome {
    Reported,
    /// The edit of several entries has a problem. Planning them one by one shows which has caused it.
    PlanSeparately {
        allow_removal: bool,
    },
}

/// Receives the plan of each entry.
type ReportPlan<'r> =
    &'r mut dyn FnMut(Retirement<'_>, &AffectedShoots<'_, '_>, Option<&Assessment<'_>>);

/// Like [`super::retire`], for entries of one list. Their edits are validated and compared as one.
/// Without `allow_removal`, an unused entry is deprecated instead.
pub fn plan_retirements(
    inputs: EditInputs<'_>,
    requests: &[RetireRequest<'_>],
    (allow_removal, policy): (bool, Option<LandscapePolicy<'_>>),
    settings: &Settings,
    report: ReportPlan<'_>,
) -> Result<PlanOutcome, EditError> {
    let sources = inputs.sources;
    let first = requests[0];
    let is_version = first.entry.what != EntryKind::MachineType;
    let now = settings.now;
    let files = parse_files(sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let mut uses = snapshot.uses(now);
    if is_version {
        uses.mark_maintenance_targets(&snapshot, now);
    }
    let profile = select_profile(&uses.profiles, first, inputs)?;
    require_retirable(profile, first.entry, &snapshot, inputs)?;
    let item = profile.item;
    let spec = item.body.profile().ok_or_else(|| EditError::undecodable(item))?;
    let parent = find_parent(item, &snapshot)?;
    let merged = parent
        .and_then(|_| snapshot.profile_for(item).ok())
        .map_or(spec, |effective| &effective.profile);
    let usages: Vec<_> =
        requests.iter().map(|request| EntryUsage::new(&snapshot, profile, request.entry)).collect();
    let (edits, allow_removal) = decide_edits(requests, allow_removal, |index, allow_removal| {
        NextEdit::new(item, spec, parent, &usages[index], requests[index], allow_removal, now)
    });
    let validated =
        CombinedEdit { profile: item, parent, edits: &edits, settings }.validate(sources, &files);
    let lost_upgrade_paths = find_lost_upgrade_paths(profile, &edits, &snapshot, now);
    let mut storage = AssessmentStorage::default();
    let assessment = (!validated.files.copies.is_empty())
        .then(|| validated.files.assess(inputs.inputs, policy, settings, &mut storage));
    let has_problem = validated.has_problem() || !lost_upgrade_paths.is_empty();
    if edits.len() > 1 && (has_problem || assessment.as_ref().is_some_and(is_harmful)) {
        return Ok(PlanOutcome::PlanSeparately { allow_removal });
    }

    let deprecates = edits.iter().any(|edit| edit.state == RetirementState::Announce);
    let deprecated = if deprecates { validated.files.parse() } else { Vec::new() };
    let copies: HashMap<_, _> = validated.files.copies.keys().zip(&deprecated).collect();
    let new_files = files.iter().map(|file| copies.get(&file.file).copied().unwrap_or(file));
    let new_manifests = deprecates.then(|| {
        Manifests::with_preview(new_files, [], Preview::default())
            .with_shoot_form(ShootForm::Stored)
    });
    let new_snapshot = new_manifests
        .as_ref()
        .map(|manifests| manifests.snapshot(&validated.files.sources, &settings.provider_rules));
    let new_snapshot = new_snapshot.as_ref().unwrap_or(&snapshot);
    // A manifest may refer to a profile that its stored Shoot does not use yet.
    link_binding_successors(new_snapshot);
    let index = snapshot.input.items.iter().position(|old| old.is_same_object(item));
    let new_item = index.and_then(|index| new_snapshot.input.items.get(index));
    let stuck = new_item
        .filter(|_| is_version)
        .map_or_else(Vec::new, |item| missing_upgrade_paths(item, new_snapshot, now));
    let nearby_shoot = shoots_near(item, snapshot.objects(), sources).next();
    let projects = Projects::new(&files);
    let mut lost_comments = validated.lost_comments.clone();
    let snapshots = Revisions::new(&snapshot, new_snapshot);
    let users: Vec<_> = usages.iter().map(|usage| AffectedShoots::new(usage, snapshots)).collect();
    let validation = new_item.map(|new_item| {
        let shoots = users.iter().flat_map(|(affected, _)| &affected.shoots);
        ProfileValidation::new(Revisions::new(item, new_item), shoots, settings)
    });
    for ((edit, usage), (affected, skipped)) in edits.iter().zip(usages).zip(users) {
        let entry = edit.request.entry;
        let (text, removal) = validated.describe(edit, item);
        let version = find_version(merged, entry);
        let classification = version.map(|version| version.classification_at(now));
        let is_unannounced_removal =
            edit.removes_offer() && removal.is_some() && classification.is_some_and(is_offered);
        // The removal of an unused entry forces no update.
        let validation = validation.as_ref().filter(|_| removal.is_none());
        let unknown = validation
            .map_or_else(Vec::new, |validation| affected.list_unknown_answers(validation, entry));
        let others = list_other_versions(merged, entry, now);
        let retirement = Retirement {
            sources: &validated.files.sources,
            profile: item,
            entry,
            place: Place { file: item.file, span: deprecation::name_span(spec, entry) },
            classification,
            expires: version.and_then(ExpirableVersion::expiration),
            is_editable: validated.texts.is_some(),
            state: edit.state,
            date: edit.date,
            until: edit.until,
            text,
            refused: if removal.is_some() { Vec::new() } else { validated.rejections.clone() },
            lost: std::mem::take(&mut lost_comments),
            removal,
            errors: validated.existing_errors,
            remaining: validated.remaining_errors,
            shoots: affected.shoots.clone(),
            unjudged: skipped,
            is_open: usage.is_uncertain(),
            children: usage.children,
            dangling: usage.orphaned_shoots,
            hides_users: usage.hides_users,
            untold: usage.unreadable_fields,
            knows_shoots: usage.knows_shoots,
            may_be_used: usage.may_be_used,
            is_maintenance_target: usage.is_maintenance_target,
            hides_objects: snapshot.input.hides_users(),
            is_highest: classification.is_some_and(|current| current == Classification::Supported)
                && is_highest_version(entry.name, &others),
            are_elsewhere: uses.shoots > 0 && nearby_shoot.is_none(),
            others,
            stuck: select_missing_paths(&stuck, entry),
            diff: None,
            lost_upgrade_paths: lost_upgrade_paths.clone(),
            is_override: edit.is_override,
            profile_shoots: profile.shoots.len(),
            is_unannounced_removal,
            failing_shoots: Vec::new(),
            breaks_maintenance: false,
            needs_force: false,
            projects: projects.clone(),
            unknown,
        };
        let assessment = assessment.as_ref().filter(|_| retirement.edited_texts().next().is_some());
        report(add_assessment(retirement, assessment), &affected, assessment);
    }
    Ok(PlanOutcome::Reported)
}

/// Returns the next edit of each entry, and whether a removal was allowed. `decide` gets an entry's position.
fn decide_edits<'a>(
    requests: &[RetireRequest<'_>],
    allow_removal: bool,
    decide: impl Fn(usize, bool) -> NextEdit<'a>,
) -> (Vec<NextEdit<'a>>, bool) {
    let decide_all = |allow_removal| -> Vec<_> {
        (0..requests.len()).map(|index| decide(index, allow_removal)).collect()
    };
    let edits = decide_all(allow_removal);
    let is_version = requests[0].entry.what != EntryKind::MachineType;
    // While one patch version is in its notice period, the others remain as upgrade targets.
    if is_version && edits.len() > 1 && edits.iter().any(|edit| edit.state.is_before_expiration()) {
        return (decide_all(false), false);
    }
    (edits, allow_removal)
}

/// Whether a version is available without any notice of its end.
fn is_offered(classification: CurrentClassification<'_>) -> bool {
    classification.is_active() && classification != Classification::Deprecated
}

fn select_missing_paths<'a>(
    all: &[MissingUpgradePath<'a>],
    entry: EntryKey<'_>,
) -> Vec<MissingUpgradePath<'a>> {
    let is_own = |missing: &&MissingUpgradePath<'a>| {
        (missing.image.unwrap_or_default(), missing.version) == (entry.image, entry.name)
    };
    all.iter().filter(is_own).cloned().collect()
}

fn is_harmful(assessment: &Assessment<'_>) -> bool {
    find_broken_maintenance(assessment).is_some() || find_rejections(assessment).next().is_some()
}

/// Completes a plan with the effects of its next edit.
fn add_assessment<'a>(plan: Retirement<'a>, assessment: Option<&Assessment<'a>>) -> Retirement<'a> {
    let Some(assessment) = assessment else {
        return plan;
    };
    let failing = find_broken_maintenance(assessment);
    let breaks_maintenance = failing.is_some();
    let failing_shoots: Vec<_> = failing.into_iter().flatten().collect();
    let needs_force = breaks_maintenance
        || !plan.new_errors().is_empty()
        || find_rejections(assessment).next().is_some();
    let diff = Some(assessment.comparison);
    Retirement { diff, failing_shoots, breaks_maintenance, needs_force, ..plan }
}

fn missing_upgrade_paths<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &'a Snapshot<'a>,
    now: Time,
) -> Vec<MissingUpgradePath<'a>> {
    let Ok(effective) = snapshot.profile_for(item) else { return Vec::new() };
    let matcher = Matcher::new(&effective.profile);
    maintain::find_missing_upgrade_paths(&Maintenance::new(&matcher), now).collect()
}

/// Whether a version is higher than all others.
fn is_highest_version(name: &str, others: &[&str]) -> bool {
    let version = Version::parse(name);
    version.is_some() && others.iter().all(|other| Version::parse(other) < version)
}

/// Returns the other supported versions, as targets for a manual upgrade.
fn list_other_versions<'t>(
    spec: &CloudProfile<'t>,
    entry: EntryKey<'_>,
    now: Time,
) -> Vec<&'t str> {
    sibling_versions(spec, entry)
        .filter(|version| *version.version != entry.name)
        .filter(|version| {
            let current = version.classification_at(now);
            current.is_active()
                && current != Classification::Preview
                && current != Classification::Deprecated
        })
        .map(|version| *version.version)
        .collect()
}
