//! The first step of an apply: merging a manifest, and the checks that precede admission.

use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::yaml;
use cpcap_gardener::apply::{
    FieldOverlay, LAST_APPLIED, POPULATED_FIELDS, Populator, ShootVersions, StoredDependency,
    VersionField, field_at, is_exported, retained_fields,
};
use cpcap_linter::rules::change::unknown_stored_state::report_dependency;
use cpcap_linter::rules::change::{assumed_default, field_conflict, populated_field};

use crate::object::{ApplyRequest, MergedRequest, StoredObject};

/// Merges a manifest into the stored object. Also returns the field ownership conflicts.
pub(super) fn merge_request<'a>(
    request: ApplyRequest<'a>,
    stored: Option<&StoredObject<'a>>,
    mode: ApplyMode,
) -> (MergedRequest<'a>, Vec<Finding>) {
    if request.manifest.shape.is_empty() {
        return merge_fields(request, stored, mode);
    }
    // The merged content would no longer have the decoding errors.
    merge_fields(request, stored, ApplyMode::Replace)
}

/// Like [`merge_request`], but also merges a manifest that has decoding errors.
pub(super) fn merge_fields<'a>(
    request: ApplyRequest<'a>,
    stored: Option<&StoredObject<'a>>,
    mode: ApplyMode,
) -> (MergedRequest<'a>, Vec<Finding>) {
    let manifest = request.manifest;
    // Findings are matched to their object by the address of its subject, which copies share.
    let _ = manifest.subject();
    let mut merged = StoredObject::from_manifest(manifest);
    let previous = stored.map(StoredObject::content);
    let mut conflicts = Vec::new();
    let mut findings = Vec::new();
    if let (Some(stored), Some(previous)) = (stored, &previous)
        && mode != ApplyMode::Replace
        && stored.base.document.readable()
    {
        let annotations = stored.base.cursor().field("metadata").field("annotations");
        let annotation = *annotations.field(LAST_APPLIED).string();
        let documents = yaml::read(annotation);
        let annotated = documents
            .first()
            .filter(|document| mode == ApplyMode::Client && document.readable())
            .map(|document| &document.tree);
        let last_applied = annotated
            .and_then(|tree| Some(Cursor::new(tree, annotation, tree.root()?)))
            .or_else(|| stored.last_applied.map(DecodedObject::cursor));
        let mut overlay = retained_fields(previous.cursor(), last_applied, manifest.cursor(), mode);
        if mode.is_server_side() && !stored.foreign_fields.is_empty() {
            let current = ShootVersions::read(previous.cursor());
            for wanted in &ShootVersions::read(manifest.cursor()).fields {
                let path = wanted.managed_path();
                let Some(current) = current.get(wanted) else {
                    continue;
                };
                if !stored.foreign_fields.contains(&path) {
                    continue;
                }
                if wanted.version.is_empty() || *wanted.version == *current.version {
                    // The other manager keeps the field, even if the manifest stops setting it.
                    if wanted.image != Some("") {
                        overlay.set(wanted.path(), (*current.version).into());
                    }
                    merged.foreign_fields.push(path);
                } else if mode == ApplyMode::Server && !stored.base.unread.hides(&current.path()) {
                    field_conflict::report(manifest, wanted, *current.version, &mut conflicts);
                }
            }
        }
        if mode == ApplyMode::Server {
            field_conflict::report_owned_fields(manifest, previous.cursor(), &mut conflicts);
        }
        if let Some(last_applied) = last_applied
            && request.kind() == ObjectKind::Shoot
        {
            let shoots = [previous.cursor(), last_applied];
            findings = repopulate_fields(&mut overlay, manifest, shoots, mode);
        }
        merged.overlay = Some(Arc::new(overlay));
        merged.assumed_versions.clone_from(&stored.assumed_versions);
    }
    let merged = MergedRequest { findings, ..MergedRequest::new(request.id, merged, previous) };
    (merged, conflicts)
}

/// Reports the populated fields that `manifest` removes from a running Shoot, and keeps their stored
/// values so that the validator does not report them again.
fn repopulate_fields(
    overlay: &mut FieldOverlay,
    manifest: &DecodedObject<'_>,
    [stored, last_applied]: [Cursor<'_>; 2],
    mode: ApplyMode,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let is_scheduled = !is_exported(stored) || field_at(stored, "spec.seedName").is_set();
    // An export does not tell which of its fields came from a manifest.
    if !is_scheduled || is_exported(last_applied) || !manifest.is_decoded() {
        return findings;
    }
    for field in &POPULATED_FIELDS {
        let value = field.value_in(stored);
        let written = field.value_in(manifest.cursor());
        let is_removed = field.value_in(last_applied).is_set()
            && !written.is_set()
            && !manifest.unread.hides(&field.path.into());
        if !is_removed || !value.is_set() {
            continue;
        }
        let Some(node) = value.node() else {
            continue;
        };
        let json = value.tree().to_json(node);
        let text = json.as_str().map_or_else(|| json.to_string(), str::to_owned);
        overlay.set(field.path.into(), json);
        if mode.is_server_side() && field.has_foreign_owner(stored) {
            continue;
        }
        let knows_owners = field_at(stored, "metadata.managedFields").is_set();
        match (field.populator, field.is_default(manifest.cursor(), value, manifest.release())) {
            (Populator::Scheduler, _) if mode.is_server_side() && !knows_owners => {
                let dependency = StoredDependency::SeedOwner;
                report_dependency(manifest, dependency, written.at(), &mut findings);
            }
            (Populator::NodeMask, true) => {}
            (_, true) => assumed_default::report(manifest, field, &text, &mut findings),
            (_, false) => populated_field::report_removal(manifest, field, &text, &mut findings),
        }
    }
    findings
}

/// The version fields of an exported Shoot that a manager other than the applier owns.
///
/// `kubectl get` omits `managedFields` by default. Without them, a version that differs from the
/// complete version in the previous manifest must have been written by someone else.
pub(super) fn foreign_fields<'a>(
    export: &DecodedObject<'a>,
    last_applied: Option<&DecodedObject<'a>>,
) -> Vec<String> {
    let managers = export.cursor().field("metadata").field("managedFields").list(|entry| entry);
    let applied =
        last_applied.map(|manifest| ShootVersions::read(manifest.cursor())).unwrap_or_default();
    let stored = ShootVersions::read(export.cursor());
    let foreign = stored.fields.iter().filter(|field| {
        let is_owned = managers.iter().any(|entry| {
            *entry.field("operation").string() == "Update"
                && *entry.field("manager").string() != "kubectl-client-side-apply"
                && field.is_listed_in(entry.field("fieldsV1"))
        });
        is_owned
            || managers.is_empty()
                && applied.get(field).is_some_and(|applied| {
                    applied.is_complete() && *applied.version != *field.version
                })
    });
    foreign.map(VersionField::managed_path).collect()
}
