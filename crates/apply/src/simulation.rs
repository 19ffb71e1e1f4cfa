//! Loads the old revision into a store and applies the new one.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_gardener::apply::{ShootVersions, has_unresolved_versions};
use cpcap_linter::rules::change::unknown_stored_state;

use crate::assumptions::{self, AppliedRevision};
use crate::object::{ApplyRequest, MaterializedObjects, MergedRequest, StoredObject, object_name};
use crate::passes::SimulatedObject;
use crate::request::foreign_fields;
use crate::store::{ApplyStatus, BATCH_SIZE, Store};
use crate::{advice, drift, dry_run, order, retained};

/// The manifests of one object in two revisions.
#[derive(Clone, Copy, Debug)]
pub struct ObjectChange<'a> {
    pub old: Option<&'a DecodedObject<'a>>,
    pub new: Option<&'a DecodedObject<'a>>,
    /// Whether the manifest was added, removed or edited.
    pub is_changed: bool,
    /// Whether the user asked about this object, as opposed to supplying it as context.
    pub is_selected: bool,
}

impl<'a> ObjectChange<'a> {
    /// An object that exists, and is the same in both revisions.
    pub fn context(item: &'a DecodedObject<'a>) -> Self {
        Self { old: Some(item), new: Some(item), is_changed: false, is_selected: false }
    }

    fn is_shoot(&self) -> bool {
        self.new.or(self.old).is_some_and(|item| item.object.kind == ObjectKind::Shoot)
    }
}

/// The result of applying a change. Object IDs are indexes into the list of changes.
#[derive(Debug)]
pub struct Simulation<'a> {
    /// The results that the user asked about.
    pub objects: Vec<SimulatedObject<'a>>,
    /// Findings about the change as a whole.
    pub findings: Vec<Finding>,
    /// Removed versions that Shoots may be running although their manifests name none.
    pub possible_users: Vec<Finding>,
    /// The findings in untouched objects that deploying the base has too.
    pub existing: Vec<Finding>,
    /// The untouched objects that have such findings.
    pub(super) drifted: HashSet<usize>,
    pub drifted_versions: drift::DriftedVersions,
    pub(super) before: Store<'a>,
    after: Store<'a>,
}

impl<'a> Simulation<'a> {
    /// The export that supplied the stored state of an object.
    pub fn export(&self, id: usize) -> Option<&'a DecodedObject<'a>> {
        self.before.export(id)
    }

    /// The findings of an object as it was stored before the change.
    pub fn revalidate_stored(&self, id: usize) -> Vec<Finding> {
        self.before.revalidate(&[id]).concat()
    }

    /// The given objects as they were stored before the change.
    pub fn stored(&self, requests: &[ApplyRequest<'a>]) -> MaterializedObjects<'a> {
        let load = |request: &ApplyRequest<'a>| {
            let mut object = self.before.get(request.id)?.clone();
            if let Some(manifest) = object.last_applied {
                object.lookup_file = manifest.home;
            }
            Some(object.base_content())
        };
        MaterializedObjects(requests.iter().filter_map(load).collect())
    }

    /// The given manifests, merged into their stored objects. A Shoot that has drifted from an
    /// untouched manifest keeps the versions that it runs.
    pub fn merged(&self, requests: &[ApplyRequest<'a>]) -> MaterializedObjects<'a> {
        let merge = |request: &ApplyRequest<'a>| {
            let stored = self.before.get(request.id);
            let (merged, _) = self.before.merge(*request);
            match stored {
                Some(stored) if self.drifted.contains(&request.id) => {
                    with_stored_versions(merged.object, stored).content()
                }
                _ => merged.content,
            }
        };
        MaterializedObjects(requests.iter().map(merge).collect())
    }

    /// Like [`Self::merged`], with the defaults of an update, whether or not it is admitted.
    pub(super) fn defaulted(&self, requests: &[ApplyRequest<'a>]) -> MaterializedObjects<'a> {
        let merge = |request: &ApplyRequest<'a>| self.before.merge(*request).0;
        let merged: Vec<_> = requests.iter().map(merge).collect();
        let objects = self.after.with_defaults(&merged, true);
        MaterializedObjects(objects.iter().map(StoredObject::content).collect())
    }
}

fn with_stored_versions<'a>(
    mut shoot: StoredObject<'a>,
    stored: &StoredObject<'a>,
) -> StoredObject<'a> {
    let mut overlay = shoot.overlay_copy();
    let content = stored.content();
    let running = ShootVersions::read(content.cursor());
    for field in &ShootVersions::read(shoot.base.cursor()).fields {
        if let Some(running) = running.get(field)
            && field.is_complete()
            && field.image == running.image
        {
            overlay.set(field.path(), (*running.version).into());
        }
    }
    shoot.overlay = Some(Arc::new(overlay));
    shoot
}

/// Applies `changes` to an empty `store`. `exports` override the state that the old manifests imply.
/// `is_incomplete` says whether unreadable input may contain further objects.
pub fn simulate_changes<'a>(
    mut store: Store<'a>,
    changes: &[ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    is_incomplete: bool,
) -> Simulation<'a> {
    store.is_incomplete = is_incomplete;
    simulate(store, changes, exports, &|_| false)
}

/// `is_existing` tells the rejections that the change has no part in.
pub(super) fn simulate<'a>(
    mut store: Store<'a>,
    changes: &[ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    is_existing: &dyn Fn(&SimulatedObject<'a>) -> bool,
) -> Simulation<'a> {
    let mut findings = Vec::new();
    load_old_manifests(&mut store, changes);
    load_exports(&mut store, changes, exports, &mut findings);
    let requests = effective_requests(&store, changes);
    let is_merging = store.mode != ApplyMode::Replace;
    let mut assumed = HashMap::new();
    if is_merging {
        default_existing(&mut store, &requests);
        assumed = assumptions::assume_stored_shoots(&mut store, &requests);
    }
    prune_removed_objects(&mut store, changes);
    relocate_stored_objects(&mut store, changes);

    let mut before = store;
    let AppliedRevision { results: mut objects, store: after, possible_users } =
        assumptions::apply_without_guessing(&mut before, &requests);
    let edited = (0..changes.len()).filter(|id| changes[*id].is_changed).collect();
    let mut drifted_versions = drift::DriftedVersions::default();
    if is_merging {
        explain_results(&mut objects, &before, &after, &edited, is_existing, &mut findings);
        drifted_versions = report_drift(&mut objects, &before, &after);
        assumptions::add_findings(&mut objects, assumed);
        downgrade_expired_overrides(&mut objects, changes, &before);
    } else if !objects.iter().any(SimulatedObject::is_rejected) {
        order::require_order(&mut objects, &before, &edited);
    }
    // An unchanged Shoot in the context is affected by a selected profile, so it is reported too.
    objects.retain(|object| {
        changes[object.request.id].is_selected || !changes[object.request.id].is_changed
    });
    Simulation {
        objects,
        findings,
        possible_users,
        existing: Vec::new(),
        drifted: HashSet::new(),
        drifted_versions,
        before,
        after,
    }
}

/// Adds the advice on order and rejections, and the effects of the requests that follow an apply.
fn explain_results<'a>(
    objects: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    after: &Store<'a>,
    edited: &HashSet<usize>,
    is_existing: &dyn Fn(&SimulatedObject<'a>) -> bool,
    findings: &mut Vec<Finding>,
) {
    retained::explain_retained_fields(objects, after);
    // An existing rejection must not hide that the change needs an order.
    let is_newly_rejected =
        |object: &SimulatedObject<'a>| object.is_rejected() && !is_existing(object);
    if objects.iter().any(is_newly_rejected) {
        drift::explain_assumed_versions(objects, after);
        advice::explain_dependencies(objects, after);
        advice::explain_profile_restrictions(objects, before);
        advice::explain_existing_errors(objects, before);
    } else {
        order::require_order(objects, before, edited);
        // A deployer retries by itself.
        let is_applied_by_hand = |object: &SimulatedObject<'a>| {
            object.status == ApplyStatus::Stored
                && object.request.manifest.membership(before.sources).is_none()
        };
        if after.mode != ApplyMode::Flux && objects.iter().any(is_applied_by_hand) {
            advice::report_order(objects, before, edited, findings);
        }
    }
    advice::point_to_old_manifests(objects, after);
    dry_run::resend_unchanged(objects, before, after);
}

/// Reports the Shoots whose stored versions differ, or may differ, from their manifests.
fn report_drift<'a>(
    objects: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    after: &Store<'a>,
) -> drift::DriftedVersions {
    let settled = drift::reapply_shoots(objects, after);
    let mut drifted_versions = drift::report_version_changes(objects, before, &settled);
    drift::report_controller_edits(objects, before);
    drift::report_likely_drift(objects, before, &mut drifted_versions);
    drifted_versions
}

/// Downgrades the findings about expired overrides in the objects that have no export.
fn downgrade_expired_overrides<'a>(
    objects: &mut [SimulatedObject<'a>],
    changes: &[ObjectChange<'a>],
    before: &Store<'a>,
) {
    for object in objects {
        if before.export(object.request.id).is_none()
            && let Some(old) = changes[object.request.id].old
        {
            unknown_stored_state::downgrade_expired_overrides(
                old,
                object.request.manifest,
                before.settings.now,
                &mut object.findings,
            );
        }
    }
}

fn load_old_manifests<'a>(store: &mut Store<'a>, changes: &[ObjectChange<'a>]) {
    for (id, change) in changes.iter().enumerate() {
        store.set(id, change.old.map(StoredObject::from_manifest));
    }
}

fn load_exports<'a>(
    store: &mut Store<'a>,
    changes: &[ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    findings: &mut Vec<Finding>,
) {
    if exports.is_empty() {
        return;
    }
    let mut manifests: HashMap<_, Vec<(usize, &DecodedObject<'a>)>> = HashMap::new();
    for (id, change) in changes.iter().enumerate() {
        let manifest = change.old.or(change.new);
        if let Some(manifest) =
            manifest.filter(|item| !item.is_stored_state(store.sources) || change.is_selected)
        {
            manifests.entry(object_name(manifest)).or_default().push((id, manifest));
        }
    }
    for export in exports {
        let (id, manifest) = match manifests.get(&object_name(export)).map(Vec::as_slice) {
            Some(&[(id, manifest)]) if store.export(id).is_none() => (id, manifest),
            Some(_) => {
                unknown_stored_state::report_ambiguous_export(export, findings);
                continue;
            }
            None => continue,
        };
        let change = changes[id];
        // Without an old manifest, assume that a profile is managed entirely by its manifest.
        let last_applied = change.old.or((!change.is_shoot()).then_some(export));
        let stored = StoredObject {
            last_applied,
            lookup_file: manifest.home,
            foreign_fields: foreign_fields(export, last_applied),
            ..StoredObject::from_manifest(export)
        };
        store.set(id, Some(stored));
    }
}

/// Deletes the objects that have no new manifest. A NamespacedCloudProfile is kept as terminating.
fn prune_removed_objects<'a>(store: &mut Store<'a>, changes: &[ObjectChange<'a>]) {
    for (id, change) in changes.iter().enumerate() {
        if change.new.is_some() {
            continue;
        }
        if let Some(pruned) = store.get(id)
            && pruned.kind() == ObjectKind::NamespacedCloudProfile
        {
            store.terminating.push(pruned.clone());
        }
        store.set(id, None);
    }
}

/// Makes stored objects resolve their references from where their new manifests are.
fn relocate_stored_objects<'a>(store: &mut Store<'a>, changes: &[ObjectChange<'a>]) {
    for (id, change) in changes.iter().enumerate() {
        let Some(manifest) = change.new else { continue };
        let Some(mut stored) = store.get(id).cloned() else { continue };
        stored.lookup_file = manifest.home;
        // Findings about an unchanged object point to its current file.
        if !change.is_changed && store.export(id).is_none() {
            stored.base = manifest;
        }
        store.set(id, Some(stored));
    }
}

/// The manifests whose apply can have an effect. In a large landscape, most have none.
fn effective_requests<'a>(
    store: &Store<'a>,
    changes: &[ObjectChange<'a>],
) -> Vec<ApplyRequest<'a>> {
    let resolves_again = store.mode != ApplyMode::Replace
        && changes
            .iter()
            .any(|change| change.is_changed && change.is_selected && !change.is_shoot());
    let requests = changes.iter().enumerate().filter_map(|(id, change)| {
        // An export describes a stored object. Nobody applies it.
        let manifest = change.new.filter(|new| !new.is_stored_state(store.sources))?;
        let has_effect = change.is_changed
            || store.export(id).is_some()
            || resolves_again
                && change.is_shoot()
                && !manifest.object.meta.is_deleted()
                && has_unresolved_versions(manifest.cursor())
            || resolves_again
                && manifest.object.kind == ObjectKind::NamespacedCloudProfile
                && store.mode_of(manifest).is_server_side();
        // An edit that its deployer withholds only gets here if a command asks for its effect.
        let is_withheld = || {
            !(change.is_changed && change.old.is_some())
                && store.get(id).is_some()
                && manifest.is_withheld(store.sources)
        };
        (has_effect && !is_withheld()).then_some(ApplyRequest { id, manifest })
    });
    requests.collect()
}

/// Defaults the old manifests without admitting them: they exist, even if they could no longer be
/// created today.
fn default_existing<'a>(store: &mut Store<'a>, requests: &[ApplyRequest<'a>]) {
    for batch in requests.chunks(BATCH_SIZE) {
        let existing: Vec<_> = batch
            .iter()
            .filter(|request| store.export(request.id).is_none())
            .filter_map(|request| {
                Some(MergedRequest::new(request.id, store.get(request.id)?.clone(), None))
            })
            .collect();
        for (request, object) in existing.iter().zip(store.with_defaults(&existing, true)) {
            store.set(request.id, Some(object));
        }
    }
}
