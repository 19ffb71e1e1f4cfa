//! Assembles a retirement plan: the next edit, and its effect on maintenance.

use super::next_edit::NextEdit;
use super::selection::{find_parent, require_unambiguous, select_profile};
use super::upgrade_paths::find_lost_upgrade_paths;
use super::usage::EntryUsage;
use super::{AffectedShoots, EditInputs, RetireRequest, Retirement, RetirementState, deprecation};
use crate::analysis::Manifests;
use crate::analysis::landscape::forms::ShootForm;
use crate::analysis::landscape::parse_files;
use crate::analysis::projects::Projects;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::references::shoots_near;
use crate::analysis::reused_bindings::link_reused_bindings;
use crate::analysis::uses::{EntryKey, EntryKind, sibling_versions};
use crate::base::config::{Preview, Settings};
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::revisions::Revisions;
use crate::base::source::Place;
use crate::compare::verdict::{Assessment, LandscapePolicy};
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::ops::editing::{
    AssessmentStorage, EditError, expiration_date, find_broken_maintenance, find_rejections,
    find_version,
};
use crate::ops::maintain::{self, MissingUpgradePath};

/// Like [`super::retire`]. Without `allow_removal`, an unused entry is deprecated instead.
/// [`Retirement::shoots`] is left empty, because it would keep every merged profile.
pub(crate) fn plan_retirement<T>(
    inputs: EditInputs<'_>,
    request: RetireRequest<'_>,
    (allow_removal, policy): (bool, Option<LandscapePolicy<'_>>),
    settings: &Settings,
    report: impl FnOnce(Retirement<'_>, &AffectedShoots<'_, '_>, Option<&Assessment<'_>>) -> T,
) -> Result<T, EditError> {
    let sources = inputs.sources;
    let entry = request.entry;
    let now = settings.now;
    let files = parse_files(sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let mut uses = snapshot.uses(now);
    if entry.what != EntryKind::MachineType {
        uses.mark_maintenance_targets(&snapshot, now);
    }
    let profile = select_profile(&uses.profiles, request, inputs)?;
    require_unambiguous(profile, &snapshot, inputs)?;
    let item = profile.item;
    let spec = item.body.profile().ok_or_else(|| EditError::undecodable(item))?;
    let parent = find_parent(item, &snapshot)?;
    let merged = parent
        .and_then(|_| snapshot.profile_for(item).ok())
        .map_or(spec, |effective| &effective.profile);
    let usage = EntryUsage::new(&snapshot, profile, entry);
    let mut edit = NextEdit::new(item, spec, parent, &usage, request, allow_removal, settings);
    let edited = edit.validate(item, sources, &files, settings);
    let version = find_version(merged, entry);
    let classification = version.map(|version| version.classification_at(now));
    let is_removable = edit.state == RetirementState::Removable && !edit.is_override;
    let is_unannounced_removal = is_removable
        && edit.removal.is_some()
        && classification
            .is_some_and(|current| current.is_active() && current != Classification::Deprecated);

    let deprecated = edit.text.as_ref().and_then(|_| edited.parse().pop());
    let new_files = files.iter().map(|file| match &deprecated {
        Some(new) if file.file == item.file => new,
        _ => file,
    });
    let new_manifests = Manifests::with_preview(new_files, [], Preview::default())
        .with_shoot_form(ShootForm::Stored);
    let new_snapshot = new_manifests.snapshot(&edited.sources, &settings.provider_rules);
    // A manifest may refer to a profile that its stored Shoot does not use yet.
    link_reused_bindings(&new_snapshot);
    let lost_upgrade_paths = if is_removable {
        find_lost_upgrade_paths(profile, entry, &snapshot, now)
    } else {
        Vec::new()
    };
    let (affected, skipped) = AffectedShoots::new(&usage, Revisions::new(&snapshot, &new_snapshot));
    let old_items = &snapshot.input.items;
    let new_items = &new_snapshot.input.items;
    let index = old_items.iter().position(|old| old.is_same_object(item));
    // The removal of an unused entry forces no update.
    let new_item = index.and_then(|index| new_items.get(index));
    let unknown = new_item.filter(|_| edit.removal.is_none()).map_or_else(Vec::new, |new_item| {
        affected.list_unknown_answers(Revisions::new(item, new_item), entry, settings)
    });
    let effective = new_item.and_then(|new_item| new_snapshot.profile_for(new_item).ok());
    let others = list_other_versions(merged, entry, now);
    let nearby_shoot = shoots_near(item, snapshot.objects(), sources).next();
    let retirement = Retirement {
        sources: &edited.sources,
        profile: item,
        entry,
        place: Place { file: item.file, span: deprecation::name_span(spec, entry) },
        classification,
        expires: version.and_then(expiration_date),
        is_editable: edit.is_possible(),
        state: edit.state,
        date: edit.date,
        until: edit.until,
        text: edit.text,
        refused: edit.rejections,
        lost: edit.lost_comments,
        removal: edit.removal,
        errors: edit.existing_errors,
        remaining: edit.remaining_errors,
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
        stuck: effective
            .map_or_else(Vec::new, |effective| missing_upgrade_paths(effective, entry, now)),
        diff: None,
        lost_upgrade_paths,
        is_override: edit.is_override,
        profile_shoots: profile.shoots.len(),
        is_unannounced_removal,
        failing_shoots: Vec::new(),
        breaks_maintenance: false,
        needs_force: false,
        projects: Projects::new(&files),
        unknown,
    };
    if edited.copies.is_empty() {
        return Ok(report(retirement, &affected, None));
    }
    let mut storage = AssessmentStorage::default();
    let assessment = edited.assess(inputs.inputs, policy, settings, &mut storage);
    Ok(report(add_assessment(retirement, &assessment), &affected, Some(&assessment)))
}

/// Completes a plan with the effects of its next edit.
fn add_assessment<'a>(plan: Retirement<'a>, assessment: &Assessment<'a>) -> Retirement<'a> {
    let failing = find_broken_maintenance(assessment);
    let breaks_maintenance = failing.is_some();
    let failing_shoots: Vec<_> = failing.into_iter().flatten().collect();
    let needs_force = !failing_shoots.is_empty()
        || !plan.new_errors().is_empty()
        || find_rejections(assessment).next().is_some();
    let diff = Some(assessment.comparison);
    Retirement { diff, failing_shoots, breaks_maintenance, needs_force, ..plan }
}

fn missing_upgrade_paths<'a>(
    effective: &EffectiveProfile<'a>,
    entry: EntryKey<'_>,
    now: Time,
) -> Vec<MissingUpgradePath<'a>> {
    let matcher = Matcher::new(&effective.profile);
    let image = (entry.what != EntryKind::KubernetesVersion).then_some(entry.image);
    maintain::find_missing_upgrade_paths(&Maintenance::new(&matcher), now)
        .filter(|missing| (missing.image, missing.version) == (image, entry.name))
        .collect()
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
