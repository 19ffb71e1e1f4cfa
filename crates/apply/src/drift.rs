//! Reports the versions and other fields of Shoots that change, or may change, although the manifest does not change them.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::placeholders::has_placeholder;
use cpcap_analysis::messages::quoted;
use cpcap_analysis::uses::in_use::may_complete_to;
use cpcap_base::diagnostic::SideEffect;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::version::Version;
use cpcap_base::release::Behavior;
use cpcap_base::source::Place;
use cpcap_gardener::apply::controller_edits::list_controller_edits;
use cpcap_gardener::apply::{ShootVersions, VersionField, has_unresolved_versions};
use cpcap_linter::rules::change::{
    drifted_fields, implicit_update, rejected_on_reapply, version_drift,
};

use super::admission::is_rejection;
use crate::admission::find_rejection;
use crate::kept::KeptFields;
use crate::passes::SimulatedObject;
use crate::store::{ApplyStatus, Store};

/// The versions in manifests that have drifted, and how certain that is.
#[derive(Debug, Default)]
pub struct DriftedVersions(HashMap<(&'static str, Place), SideEffect>);

impl DriftedVersions {
    fn insert(
        &mut self,
        manifest: &DecodedObject<'_>,
        field: &VersionField<'_>,
        effect: SideEffect,
    ) {
        let place = Place { file: manifest.file, span: field.version.span };
        self.0.insert((version_drift::RULE.name, place), effect);
    }

    /// Returns the drift that a finding of the simulation reports.
    pub fn get(&self, finding: &Finding) -> Option<SideEffect> {
        self.0.get(&(finding.rule, finding.place)).copied()
    }
}

/// An unreadable value may decide whether an apply changes the Shoot, and whether it is admitted.
fn has_readable_spec(shoot: &DecodedObject<'_>) -> bool {
    !shoot.unread.hides_any(["spec".into()])
}

/// Whether the `stored` version is later than all that a partial version can resolve to.
fn has_left_prefix(field: &VersionField<'_>, stored: &VersionField<'_>) -> bool {
    let versions = Version::parse(*field.version).zip(Version::parse(*stored.version));
    field.image == stored.image
        && versions.is_some_and(|(written, running)| written < running)
        && !may_complete_to(*field.version, *stored.version)
}

/// Compares each Shoot manifest with the versions stored `before` and `after` the change. Returns
/// the versions that differ from an export.
pub(super) fn report_version_changes<'a>(
    results: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    after: &Store<'a>,
) -> DriftedVersions {
    let mut drifted = DriftedVersions::default();
    for result in results.iter_mut().filter(|result| result.is_shoot()) {
        let id = result.request.id;
        let manifest = result.request.manifest;
        let export = before.export(id);
        let Some((old, new)) = before.get(id).zip(after.get(id)) else {
            continue;
        };
        if export.is_none()
            && (!has_unresolved_versions(manifest.cursor())
                || !result.is_rejected() && old.overlay == new.overlay)
        {
            continue;
        }
        let is_predictable = has_readable_spec(old.base) && has_readable_spec(manifest);
        let applied = old.last_applied.map(|manifest| ShootVersions::read(manifest.cursor()));
        let kept = KeptFields::for_object(manifest, before.sources);
        let contents = [old.content(), new.content()];
        let [old, new] = contents.each_ref().map(|content| ShootVersions::read(content.cursor()));
        for field in &ShootVersions::read(manifest.cursor()).fields {
            let Some(stored) = old.get(field).filter(|stored| stored.is_complete()) else {
                continue;
            };
            let is_edited = applied.as_ref().is_some_and(|applied| {
                applied
                    .get(field)
                    .is_none_or(|old| (old.image, *old.version) != (field.image, *field.version))
            });
            if is_edited || kept.contains(field.path().steps()) {
                continue;
            }
            if export.is_some() && has_placeholder(manifest.source, field.version.span) {
                if version_drift::has_outdated_default(field, stored) {
                    drifted.insert(manifest, field, SideEffect::LikelyDrift);
                }
                version_drift::report_placeholder(manifest, field, stored, &mut result.findings);
            } else if field.is_partial() && !(export.is_some() && has_left_prefix(field, stored)) {
                implicit_update::explain_rejection(field, *stored.version, &mut result.findings);
                if let Some(resolved) = new
                    .get(field)
                    .filter(|resolved| is_predictable && *resolved.version != *stored.version)
                {
                    implicit_update::report(
                        manifest,
                        field,
                        [*stored.version, *resolved.version],
                        &mut result.findings,
                    );
                }
            } else if let Some(export) = export
                && !field.version.is_empty()
                && *field.version != *stored.version
            {
                drifted.insert(manifest, field, SideEffect::VersionDrift);
                version_drift::report_actual(
                    manifest,
                    field,
                    (export, stored),
                    &mut result.findings,
                );
            }
        }
    }
    drifted
}

/// Reports the other fields that Gardener has changed in the exported Shoots. For the rejection of such
/// a field, the remedy is the stored value.
pub(super) fn report_controller_edits<'a>(results: &mut [SimulatedObject<'a>], before: &Store<'a>) {
    for result in results.iter_mut().filter(|result| result.is_shoot()) {
        let manifest = result.request.manifest;
        let Some(export) = before.export(result.request.id) else { continue };
        if !has_readable_spec(manifest) || !has_readable_spec(export) {
            continue;
        }
        let kept = KeptFields::for_object(manifest, before.sources);
        let previous = before.get(result.request.id).and_then(|stored| stored.last_applied);
        let mut edits =
            list_controller_edits(manifest.cursor(), export.cursor(), before.sources.deployment());
        edits.retain(|edit| {
            let read = |shoot: &DecodedObject<'_>| {
                let tree = &shoot.document.tree;
                edit.path.find_node(tree, shoot.object.node).map(|node| tree.to_json(node))
            };
            let is_edited = previous.is_some_and(|previous| read(previous) != read(manifest));
            let is_ignored =
                edit.is_seed() && !manifest.release().has(Behavior::RejectedSeedNameUpdate);
            !(is_edited
                || is_ignored
                || kept.contains(edit.path.steps())
                || manifest.unread.hides(&edit.path))
        });
        let removed = edits.iter().filter(|edit| edit.successor.is_none());
        let removed = Vec::from_iter(removed.map(|edit| &edit.path));
        for edit in &edits {
            let help = drifted_fields::report(manifest, edit, &removed, &mut result.findings);
            for finding in result.findings.iter_mut().filter(|finding| is_rejection(finding)) {
                let field = finding.field.strip_prefix(&manifest.object.prefix).unwrap_or_default();
                if edit.list_paths().any(|path| field.below(path).is_some()) {
                    finding.help.clone_from(&help);
                }
            }
        }
    }
}

/// Warns about changed Shoots that pin a version which maintenance has probably replaced by now.
pub(super) fn report_likely_drift<'a>(
    results: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    drifted: &mut DriftedVersions,
) {
    let mut shoots = HashMap::new();
    let mut ids = Vec::new();
    for result in results {
        let id = result.request.id;
        let is_assumed = before.get(id).is_some_and(|stored| {
            stored.base.object.meta.uid().is_none() && stored.base.is_decoded()
        }) && result.request.manifest.is_decoded()
            && before.export(id).is_none();
        if result.is_shoot() && result.status == ApplyStatus::Stored && is_assumed {
            ids.push(id);
            shoots.insert(id, result);
        }
    }
    before.forecast_updates(&ids, &mut |id, updates| {
        let Some(result) = shoots.get_mut(&id) else {
            return;
        };
        let manifest = result.request.manifest;
        let pinned = ShootVersions::read(manifest.cursor());
        let outdated = updates.iter().filter_map(|(stored, target)| {
            let field = pinned
                .get(stored)
                .filter(|field| (field.image, *field.version) == (stored.image, *stored.version))?;
            Some((field, *target))
        });
        let kept = KeptFields::for_object(manifest, before.sources);
        for (field, target) in outdated.filter(|(field, _)| !kept.contains(field.path().steps())) {
            drifted.insert(manifest, field, SideEffect::LikelyDrift);
            version_drift::report_likely(
                manifest,
                field,
                target,
                before.mode_of(manifest),
                before.sources,
                &mut result.findings,
            );
        }
    });
}

/// Applies Shoots once more, as the next deployment will, and returns the resulting state.
///
/// Only two things can change: a partial version whose profile was stored in a later pass, and a
/// `cloudProfileName` that the API server has dropped.
pub(super) fn reapply_shoots<'a>(
    results: &mut [SimulatedObject<'a>],
    store: &Store<'a>,
) -> Store<'a> {
    let was_retried = results.iter().any(|result| result.pass > 1 && !result.is_rejected());
    let shoots: Vec<_> = results
        .iter_mut()
        .filter(|result| result.is_shoot() && !result.is_rejected())
        .filter(|result| {
            let shoot = result.request.manifest.cursor();
            result.status == ApplyStatus::Stored
                && shoot.field("spec").field("cloudProfileName").is_set()
                || was_retried && has_unresolved_versions(shoot)
        })
        .collect();
    let requests: Vec<_> = shoots.iter().map(|result| result.request).collect();
    let mut next = store.clone();
    for (result, response) in shoots.into_iter().zip(next.send(&requests)) {
        if let Some(rejection) = find_rejection(&response.findings) {
            rejected_on_reapply::report(result.request.manifest, rejection, &mut result.findings);
        }
    }
    next
}

/// Where a rejected profile points to a Shoot's partial version, says which version that
/// Shoot is assumed to run.
pub(super) fn explain_assumed_versions<'a>(results: &mut [SimulatedObject<'a>], store: &Store<'a>) {
    let profiles = results.iter_mut().filter(|result| result.is_rejected() && !result.is_shoot());
    let mut labels: HashMap<Place, Vec<&mut String>> = HashMap::new();
    for label in
        profiles.flat_map(|result| &mut result.findings).flat_map(|finding| &mut finding.related)
    {
        labels.entry(label.place).or_default().push(&mut label.text);
    }
    if labels.is_empty() {
        return;
    }
    for (_, shoot) in store
        .iter()
        .filter(|(_, object)| object.kind() == ObjectKind::Shoot && object.has_resolved_versions())
    {
        let content = shoot.content();
        let written = ShootVersions::read(shoot.base.cursor());
        for stored in &ShootVersions::read(content.cursor()).fields {
            let place = Place { file: shoot.base.file, span: stored.version.span };
            for text in labels.remove(&place).unwrap_or_default() {
                if let Some(written) = written.get(stored).filter(|field| field.is_partial()) {
                    *text += &format!(
                        ": {} resolves to {} in the old profile",
                        quoted(*written.version),
                        quoted(*stored.version)
                    );
                }
            }
        }
    }
}
