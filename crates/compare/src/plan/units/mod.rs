//! Reduces two revisions to what their deployers send and delete, before anything is compared.
//!
//! An object that is neither updated nor deleted loses its manifests, and becomes part of the
//! context: as it is stored or, without an export, as the old manifest describes it.

mod handovers;
mod self_healing;
mod shared_fields;
mod undeployed;
mod unwatched_edits;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_apply::KeptFields;
use cpcap_base::coverage::{CoverageGap, GapCode, NOT_APPLIED, UNIT_CHANGED};
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_base::finding::{Finding, Label, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Sources;
use cpcap_base::source::units::{ApplyUnit, LandscapeUnits, Membership, RevisionUnits};
use cpcap_base::yaml::YamlDocument;
use cpcap_gardener::apply::FieldOverlay;

use super::pairs::selection::FileSelection;
use super::pairs::unreadable::HiddenObjects;
use crate::plan::results::diagnostics::Diagnostic;

pub(super) use handovers::find_endangered_shoots;

const MAX_LISTED: usize = 3;

/// The objects of a comparison.
pub(super) struct RevisionObjects<'a> {
    pub old: Landscape<'a>,
    pub new: Landscape<'a>,
    /// The objects that both revisions have, including those that are only stored.
    pub shared: Landscape<'a>,
    /// The stored objects that have a manifest.
    pub exports: Vec<DecodedObject<'a>>,
}

/// What the input has of one object.
#[derive(Clone, Copy, Default)]
struct ObjectForms<'l, 'a> {
    old: Option<&'l DecodedObject<'a>>,
    new: Option<&'l DecodedObject<'a>>,
    export: Option<&'l DecodedObject<'a>>,
}

impl ObjectForms<'_, '_> {
    fn is_edited(self) -> bool {
        let both = self.old.zip(self.new);
        both.is_none_or(|(old, new)| !old.is_equivalent(new))
    }
}

/// The objects by name. One with several definitions is left out, because its unit is not certain.
struct ObjectIndex<'l, 'a>(HashMap<OwnedObjectKey, ObjectForms<'l, 'a>>);

impl<'l, 'a> ObjectIndex<'l, 'a> {
    fn new(
        landscapes: Revisions<&'l Landscape<'a>>,
        shared: &'l Landscape<'a>,
        exports: &'l [DecodedObject<'a>],
        sources: &Sources,
    ) -> Self {
        let mut index: HashMap<_, ObjectForms<'l, 'a>> = HashMap::new();
        let mut ambiguous = Vec::new();
        for side in Side::BOTH {
            let items = landscapes[side].items.iter().chain(&shared.items);
            for item in items.filter(|item| !item.is_stored_state(sources)) {
                let forms = index.entry(item.object.owned_key()).or_default();
                let form = match side {
                    Side::Old => &mut forms.old,
                    Side::New => &mut forms.new,
                };
                if form.replace(item).is_some_and(|other| !other.is_equivalent(item)) {
                    ambiguous.push(item.object.owned_key());
                }
            }
        }
        for export in exports {
            if let Some(forms) = index.get_mut(&export.object.owned_key()) {
                forms.export = Some(export);
            }
        }
        for key in &ambiguous {
            index.remove(key);
        }
        Self(index)
    }

    fn get(&self, key: &OwnedObjectKey) -> Option<ObjectForms<'l, 'a>> {
        self.0.get(key).copied()
    }
}

/// How the units depart from applying every manifest and deleting every removed object.
#[derive(Default)]
pub(super) struct UnitEffects<'a> {
    /// The objects that stay as they are, each with whether it is in an export.
    untouched: HashMap<OwnedObjectKey, bool>,
    /// The new manifests without their edits to kept fields.
    reduced: HashMap<OwnedObjectKey, YamlDocument<'a>>,
    pub notes: Vec<Diagnostic>,
}

impl<'a> UnitEffects<'a> {
    /// `hidden` are the objects that unreadable documents of the new revision may have.
    pub(super) fn new(
        objects: &RevisionObjects<'a>,
        hidden: &HiddenObjects,
        selection: FileSelection<'_>,
        sources: &Sources,
    ) -> Self {
        let units = &*sources.units;
        let mut effects = Self::default();
        if units.is_empty() && objects.exports.is_empty() {
            return effects;
        }
        let landscapes = Revisions::new(&objects.old, &objects.new);
        let index = ObjectIndex::new(landscapes, &objects.shared, &objects.exports, sources);
        let stored = objects.exports.iter().chain(&objects.shared.items);
        let stored = stored.filter(|item| item.is_stored_state(sources));
        let exported_scopes: HashSet<_> = stored.map(find_scope).collect();
        let old_members = units.old.iter().flat_map(RevisionUnits::memberships);
        let mut seen = HashSet::new();
        for key in units.new.memberships().chain(old_members).map(|found| &found.member.key) {
            let Some(forms) = index.get(key) else {
                continue;
            };
            if !seen.insert(key) {
                continue;
            }
            if let Some((new, found)) = forms.new.zip(units.new.find(key)) {
                effects.add_manifest(new, forms, found, units);
            } else if let Some(old) = forms.old
                && forms.new.is_none()
            {
                let (kind, namespace, name) = old.key();
                let is_gone = match forms.export {
                    Some(export) => export.object.meta.is_deleted(),
                    None => exported_scopes.contains(&find_scope(old)),
                };
                if !is_gone && !hidden.may_contain(kind, namespace, name) {
                    effects.add_removal(old, forms, units);
                }
            }
        }
        effects.keep_shared_fields(&objects.exports, &index, sources);
        effects.add_notes(NOT_APPLIED, unwatched_edits::report_waiting_edits(&index, units));
        effects.add_notes(UNIT_CHANGED, handovers::report_changes(&index, units));
        for finding in self_healing::report_pinned_versions(&index, units) {
            effects.notes.push(Diagnostic { finding, kind: DiagnosticKind::Advice });
        }
        effects.add_notes(NOT_APPLIED, undeployed::report_added_shoots(objects, &index, sources));
        effects.notes.retain(|note| {
            selection.contains(note.finding.place.file) || !note.is_gap(CoverageGap::NotApplied)
        });
        effects
    }

    fn add_notes(&mut self, code: GapCode, notes: impl IntoIterator<Item = Finding>) {
        self.notes.extend(notes.into_iter().map(|note| Diagnostic::with_code(code, note)));
    }

    fn add_manifest(
        &mut self,
        new: &DecodedObject<'a>,
        forms: ObjectForms<'_, 'a>,
        found: Membership<'_>,
        units: &LandscapeUnits,
    ) {
        let exists = forms.old.is_some() || forms.export.is_some();
        let unit = found.unit;
        let key = &found.member.key;
        if found.is_updated() || !exists && found.is_created() {
            if forms.is_edited() {
                self.add_edit(new, forms, found, units);
            }
            return;
        }
        // An editing command is asked what its edit does once it is applied.
        if units.old.is_none() && forms.is_edited() {
            return;
        }
        self.untouched.insert(key.clone(), forms.export.is_some());
        if forms.is_edited() {
            let reason = match (unit.is_suspended, exists) {
                (true, _) => "is suspended",
                (false, true) => "does not update this object",
                (false, false) => "skips this object",
            };
            let message =
                Message::new(format!("the manifest is not applied, because {} {reason}", unit.id))
                    .explain("Its effect was not checked");
            self.add_notes(NOT_APPLIED, [report(NOT_APPLIED, new, unit, message)]);
        }
    }

    /// Accounts for an edited manifest that is sent.
    fn add_edit(
        &mut self,
        new: &DecodedObject<'a>,
        forms: ObjectForms<'_, 'a>,
        Membership { unit, member }: Membership<'_>,
        units: &LandscapeUnits,
    ) {
        if let Some(suspended) =
            units.new.list_dependencies(unit).into_iter().find(|other| other.is_suspended)
        {
            let message = format!(
                "the manifest is not applied for now, because {} waits for the suspended {}",
                unit.id, suspended.id
            );
            self.add_notes(NOT_APPLIED, [report(NOT_APPLIED, new, suspended, message)]);
        }
        let kept = KeptFields::new(&member.kept_fields);
        let Some(old) = forms.old else {
            return;
        };
        if kept.is_empty() || !old.is_decoded() || !new.is_decoded() {
            return;
        }
        let mut overlay = FieldOverlay::default();
        let mut paths = kept.restore(&mut overlay, old.cursor(), new.cursor());
        if paths.is_empty() {
            return;
        }
        let document = overlay.apply_to(new.document, new.text, new.object.node);
        self.reduced.insert(member.key.clone(), document);
        // An edit that only catches up with the stored object is not meant to have an effect.
        if let Some(export) = forms.export {
            let different = kept.restore(&mut overlay, export.cursor(), new.cursor());
            paths.retain(|path| different.contains(path));
        }
        if let Some(first) = paths.first() {
            let names = paths.iter().map(|path| quoted(&path.to_string()));
            let message = format!(
                "the edit to {} is not applied, because {} keeps the live value",
                join_truncated(names, MAX_LISTED, MAX_LISTED),
                unit.id
            );
            let mut note = report(NOT_APPLIED, new, unit, message);
            if let Some(node) = new.find_node(first) {
                note.place.span = new.document.tree.span(node);
                if unit.destination.is_some() && !new.document.tree.items(node).is_empty() {
                    let help = "an ignored field inside a list keeps the whole list; remove it from `ignoreDifferences`";
                    note.help = Some(help.to_owned());
                }
            }
            self.add_notes(NOT_APPLIED, [note]);
        }
    }

    fn add_removal(
        &mut self,
        old: &DecodedObject<'a>,
        forms: ObjectForms<'_, 'a>,
        units: &LandscapeUnits,
    ) {
        let key = old.object.owned_key();
        let owners = units.old.iter().flat_map(|old| old.find_all(&key));
        let owners: Vec<_> = owners.collect();
        if owners.iter().any(|owner| units.deletes(*owner)) {
            return;
        }
        let Some(owner) = owners.first() else {
            return;
        };
        let successor = units.new.get(&owner.unit.id);
        let reason = match successor {
            Some(unit) if unit.is_suspended => "is suspended",
            Some(_) => "does not prune it",
            None => "leaves it behind",
        };
        let message = format!(
            "the manifest is removed, but the object stays, because {} {reason}",
            owner.unit.id
        );
        let unit = successor.unwrap_or(owner.unit);
        self.add_notes(NOT_APPLIED, [report(NOT_APPLIED, old, unit, message)]);
        self.untouched.insert(key, forms.export.is_some());
    }

    /// Returns the revisions that take effect.
    pub(super) fn apply<'s>(&'s self, mut objects: RevisionObjects<'s>) -> RevisionObjects<'s> {
        if self.untouched.is_empty() && self.reduced.is_empty() {
            return objects;
        }
        let is_exported =
            |item: &DecodedObject<'_>| self.untouched.get(&item.object.owned_key()).copied();
        let stored = objects.exports.extract_if(.., |item| is_exported(item).is_some());
        let mut remaining: Vec<_> = stored.collect();
        objects.old.rewrite(|item| match is_exported(&item) {
            None => Some(item),
            Some(is_exported) => {
                remaining.extend((!is_exported).then_some(item));
                None
            }
        });
        objects.new.rewrite(|item| {
            let key = item.object.owned_key();
            match self.reduced.get(&key) {
                Some(document) => Some(item.with_content(Some(document))),
                None => (!self.untouched.contains_key(&key)).then_some(item),
            }
        });
        let shared = &mut objects.shared;
        shared.rewrite(|item| (is_exported(&item) != Some(true)).then_some(item));
        shared.add_objects(remaining);
        objects
    }
}

/// Returns the kind and namespace. An export that has one such object is taken to have them all.
fn find_scope<'l>(item: &'l DecodedObject<'_>) -> (&'static str, &'l str) {
    (item.object.kind.as_str(), item.object.namespace())
}

/// Returns a note about `item` that points to the deployer's object.
fn report(
    code: GapCode,
    item: &DecodedObject<'_>,
    unit: &ApplyUnit,
    message: impl Into<Message>,
) -> Finding {
    let label = |place| Label { place, text: format!("the {}", unit.id.kind) };
    Finding {
        subject: Arc::clone(item.subject()),
        related: unit.definition.into_iter().map(label).collect(),
        ..Finding::without_rule(
            code.name,
            Severity::Warning,
            Origin::Change,
            item.name_at(),
            message,
        )
    }
}
