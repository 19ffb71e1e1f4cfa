//! Brings exports that are older than the base up to date, so that a change is not charged with the
//! edits that were merged before it.
//!
//! A lower version in a Shoot is outdated. A higher one is drift, and so is a value that another
//! field manager wrote. An entry that the base lacks is outdated if the deployer created it, and is
//! kept otherwise. Any other difference counts as outdated.
//!
//! `managedFields`, or the annotation of client-side apply, shows who wrote a value. Without
//! either, the fields that the change sets back to their live values are checked against the
//! unmodified export.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Sources;
use cpcap_base::yaml::{self, YamlDocument};
use cpcap_gardener::apply::controller_edits::list_controller_edits;
use cpcap_gardener::apply::{LAST_APPLIED, ObjectForms, PendingEdits, find_pending_edits};

use crate::admission::is_rejection;
use crate::kept::KeptFields;
use crate::object::{MergedRequest, StoredObject, object_name};
use crate::simulation::ObjectChange;
use crate::store::{BATCH_SIZE, Store};

/// The exported objects that lack edits of the base.
#[derive(Debug, Default)]
pub struct OutdatedExports<'t> {
    /// The content after deploying the base, by position among the exports.
    contents: HashMap<usize, YamlDocument<'t>>,
    /// The positions of the exports that lack a version or list entry, or still have one.
    pub outdated: Vec<usize>,
    /// The positions of the Shoots in which the change undoes such an edit. The fields that it edits
    /// stay as exported.
    pub reverted: Vec<usize>,
    /// The changed Shoots whose exports may have drifted instead, by position, with the fields.
    pub unattributed: Vec<(usize, Vec<FieldPath>)>,
}

impl<'t> OutdatedExports<'t> {
    /// `store` is empty. An edit that it would reject has not been deployed.
    pub fn new(
        store: Store<'_>,
        changes: &[ObjectChange<'_>],
        exports: &[DecodedObject<'t>],
    ) -> Self {
        let mut result = Self::default();
        if exports.is_empty() {
            return result;
        }
        let mut ids: HashMap<_, Vec<usize>> = HashMap::new();
        for (id, change) in changes.iter().enumerate() {
            if let Some(old) = change.old {
                ids.entry(object_name(old)).or_default().push(id);
            }
        }
        let mut stored = Vec::new();
        for (position, export) in exports.iter().enumerate() {
            let Some(&[id]) = ids.get(&object_name(export)).map(Vec::as_slice) else {
                continue;
            };
            stored.push((id, position));
            let Some(edits) = compare_with_base(export, changes[id], store.sources) else {
                continue;
            };
            if edits.is_reverted && export.object.kind == ObjectKind::Shoot {
                result.reverted.push(position);
            }
            if edits.overlay.is_empty() {
                continue;
            }
            if !edits.unattributed.is_empty() {
                result.unattributed.push((position, edits.unattributed));
            }
            let content = edits.overlay.apply_to(export.document, export.text, export.object.node);
            result.contents.insert(position, content);
            result.outdated.extend(edits.is_outdated.then_some(position));
        }
        if !result.contents.is_empty() {
            let updated = result.update(exports);
            let rejected = result.find_rejected(store, changes, &stored, exports, &updated);
            drop(updated);
            for position in rejected {
                result.contents.remove(&position);
            }
            let contents = &result.contents;
            result.outdated.retain(|position| contents.contains_key(position));
            result.unattributed.retain(|(position, _)| contents.contains_key(position));
        }
        result
    }

    /// The exports as they are once the base is deployed.
    pub fn update<'s>(&'s self, exports: &[DecodedObject<'s>]) -> Vec<DecodedObject<'s>> {
        let exports = exports.iter().enumerate();
        exports
            .map(|(position, export)| {
                // Findings are matched to their object by its subject, which copies share.
                let _ = export.subject();
                export.with_content(self.contents.get(&position))
            })
            .collect()
    }

    /// Validates each update against the others, because the base may have been deployed in steps.
    /// Users come first: a rejected one still needs what its profile is about to lose.
    fn find_rejected<'a>(
        &self,
        mut store: Store<'a>,
        changes: &[ObjectChange<'a>],
        stored: &[(usize, usize)],
        exports: &'a [DecodedObject<'a>],
        updated: &'a [DecodedObject<'a>],
    ) -> Vec<usize> {
        for (id, change) in changes.iter().enumerate() {
            store.set(id, change.old.map(StoredObject::from_manifest));
        }
        let load = |id: usize, export: &'a DecodedObject<'a>| StoredObject {
            lookup_file: changes[id].old.map_or(export.home, |old| old.home),
            ..StoredObject::from_manifest(export)
        };
        for &(id, position) in stored {
            store.set(id, Some(load(id, &updated[position])));
        }
        let mut rejected = Vec::new();
        for kind in ObjectKind::ALL.into_iter().rev() {
            let mut pending = stored.to_vec();
            pending.retain(|(_, position)| {
                exports[*position].object.kind == kind && self.contents.contains_key(position)
            });
            for batch in pending.chunks(BATCH_SIZE) {
                let request = |&(id, position): &(usize, usize)| {
                    let previous = load(id, &exports[position]).content();
                    MergedRequest::new(id, load(id, &updated[position]), Some(previous))
                };
                let requests: Vec<_> = batch.iter().map(request).collect();
                let responses = store.validate(&Vec::from_iter(&requests));
                for (&(id, position), findings) in batch.iter().zip(responses) {
                    if findings.iter().any(is_rejection) {
                        store.set(id, Some(load(id, &exports[position])));
                        rejected.push(position);
                    }
                }
            }
        }
        rejected
    }
}

/// Returns the edits of the base that `export` lacks, if there are any and both can be read.
fn compare_with_base(
    export: &DecodedObject<'_>,
    change: ObjectChange<'_>,
    sources: &Sources,
) -> Option<PendingEdits> {
    let base = change.old.filter(|base| {
        base.is_decoded()
            && base.unread.is_empty()
            && export.is_decoded()
            && !export.object.meta.is_deleted()
    })?;
    let annotations = export.cursor().field("metadata").field("annotations");
    let annotation = *annotations.field(LAST_APPLIED).string();
    let documents = yaml::read(annotation);
    let recorded = documents
        .first()
        .filter(|document| base.apply_mode(sources) == ApplyMode::Client && document.readable())
        .and_then(|document| Some(Cursor::new(&document.tree, annotation, document.tree.root()?)));
    let forms = ObjectForms {
        stored: export.cursor(),
        recorded,
        base: base.cursor(),
        changed: if change.is_changed { change.new.map(DecodedObject::cursor) } else { None },
    };
    let is_shoot = export.object.kind == ObjectKind::Shoot;
    let drifted =
        is_shoot.then(|| list_controller_edits(forms.base, forms.stored, sources.deployment()));
    let mut edits = find_pending_edits(forms, is_shoot, &drifted.unwrap_or_default());
    let kept = KeptFields::for_object(base, sources);
    edits.overlay.retain(|path| !kept.contains(path));
    edits.unattributed.retain(|path| !kept.contains(path.steps()));
    (edits.is_reverted || !edits.overlay.is_empty()).then_some(edits)
}
