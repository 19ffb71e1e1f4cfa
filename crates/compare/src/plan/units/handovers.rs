//! Finds what happens to objects whose unit changes, even if their manifests do not.

use std::collections::HashMap;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, parse_files};
use cpcap_analysis::messages::{describe_object, join_truncated};
use cpcap_base::coverage::UNIT_CHANGED;
use cpcap_base::finding::Finding;
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_base::source::units::{ApplyUnit, LandscapeUnits, Membership, RevisionUnits, UnitId};

use super::{ObjectForms, ObjectIndex, report};
use crate::plan::pairs::deletions::decide_deletion;
use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::{DeletionOutcome, EndangeredShoot};

const MAX_LISTED: usize = 3;

/// An object that still has a manifest, although its former unit deletes it.
#[derive(Clone, Copy)]
struct Handover<'u> {
    from: Membership<'u>,
    /// The unit that takes the object over, which saves it only if that happens first.
    to: Option<&'u ApplyUnit>,
}

impl<'u> Handover<'u> {
    /// Names one of the two units. If they share a name, it is their generators that differ.
    fn name(self, unit: &'u ApplyUnit) -> &'u UnitId {
        if self.to.is_some_and(|to| to.id == self.from.unit.id) { unit.owner() } else { &unit.id }
    }
}

fn list_handovers(units: &LandscapeUnits) -> Vec<Handover<'_>> {
    let members = units.old.iter().flat_map(RevisionUnits::memberships);
    // Nothing is known about a unit that only stands for a directory.
    let members = members.filter(|from| from.unit.definition.is_some());
    let handovers = members.filter_map(|from| {
        let owners = units.new.find_all(&from.member.key);
        if owners.iter().any(|owner| owner.unit.is_same(from.unit)) || !units.deletes(from) {
            return None;
        }
        let to = owners.first().map(|owner| owner.unit);
        let earlier = units.new.get(&from.unit.id);
        let earlier = earlier.map(|unit| units.new.list_dependencies(unit));
        let mut earlier = earlier.into_iter().flatten();
        let is_ordered = earlier.any(|unit| to.is_some_and(|to| to.id == unit.id));
        (!is_ordered).then_some(Handover { from, to })
    });
    handovers.collect()
}

/// Returns what the API server does with the deletion of a Shoot, or `None` for a profile.
fn predict_deletion(handover: Handover<'_>, forms: ObjectForms<'_, '_>) -> Option<DeletionOutcome> {
    let old = forms.old?;
    if !handover.from.member.key.is_shoot() {
        return None;
    }
    Some(decide_deletion(old, forms.export))
}

/// Whether a file that the change leaves alone defines an object of the base. If its name only comes
/// from the deployer's values, removing those is the usual way to delete it.
fn is_still_written(old: &DecodedObject<'_>, sources: &Sources) -> bool {
    if !sources.has_revisions() || old.is_stored_state(sources) {
        return false;
    }
    let (kind, _, name) = old.key();
    let manifest_file = [old.file];
    let files = old.source.rendered_from().unwrap_or(&manifest_file).iter().filter(|file| {
        sources.change_of(**file).is_none() && sources.get(**file).text().contains(name)
    });
    let inputs: Vec<_> = files.map(|&file| InputFile { file, fault: None }).collect();
    let files = parse_files(sources, &inputs);
    let landscape = Landscape::new(&files);
    landscape.items.iter().any(|item| item.object.kind == kind && *item.object.meta.name == name)
}

/// Returns the Shoots that can be deleted by renaming or removing their unit, or by moving them out.
pub(in crate::plan) fn find_endangered_shoots<'a>(
    revisions: &ComparedRevisions<'a>,
    exports: &'a [DecodedObject<'a>],
) -> Vec<EndangeredShoot<'a>> {
    let sources = revisions.sources;
    let handovers = list_handovers(&sources.units);
    if handovers.is_empty() {
        return Vec::new();
    }
    let landscapes = Revisions::new(revisions.old, revisions.new);
    let index = ObjectIndex::new(landscapes, revisions.context, exports, sources);
    let mut context = HashMap::new();
    for item in &revisions.context.items {
        context.entry(item.object.owned_key()).or_insert(item);
    }
    let shoots = handovers.into_iter().filter_map(|handover| {
        let key = &handover.from.member.key;
        // A Shoot that its new unit does not update is among the stored objects by now.
        let forms = index.get(key).or_else(|| {
            let stored = context.get(key).copied();
            Some(ObjectForms { old: stored, new: handover.to.and(stored), export: stored })
        })?;
        let is_removed = sources.units.new.get(&handover.from.unit.id).is_none();
        let abandoned = || forms.old.filter(|old| is_removed && is_still_written(old, sources));
        let item = forms.new.or_else(abandoned).filter(|item| !item.object.meta.is_deleted())?;
        let definition = handover.to.unwrap_or(handover.from.unit).definition;
        let is_deleted = predict_deletion(handover, forms)? == DeletionOutcome::Confirmed;
        is_deleted.then(|| EndangeredShoot {
            item,
            place: definition.unwrap_or_else(|| item.name_at()),
            former_unit: handover.name(handover.from.unit),
            new_unit: handover.to.map(|unit| handover.name(unit)),
        })
    });
    shoots.collect()
}

/// Reports the deletions whose outcome is not known, and the objects that are applied again.
pub(super) fn report_changes(index: &ObjectIndex<'_, '_>, units: &LandscapeUnits) -> Vec<Finding> {
    let mut notes = Vec::new();
    let deleted = list_handovers(units).into_iter().filter_map(|handover| {
        let forms = index.get(&handover.from.member.key)?;
        let outcome = predict_deletion(handover, forms);
        let is_open = matches!(outcome, None | Some(DeletionOutcome::Unconfirmed));
        if !is_open || forms.old.is_none() {
            return None;
        }
        let item = forms.new?;
        Some((handover.name(handover.from.unit), (handover, item)))
    });
    for (unit, objects) in group_by_key(deleted) {
        let (handover, first) = objects[0];
        let names = name_objects(objects.iter().map(|(_, item)| *item));
        let condition =
            handover.to.map(|to| format!(", unless {} takes over first", handover.name(to)));
        let mut message =
            format!("{unit} tries to delete {names}{}", condition.unwrap_or_default());
        if objects.iter().any(|(handover, _)| handover.from.member.key.is_shoot()) {
            message += ". A Shoot is deleted only if the live one has the deletion confirmation";
        }
        let unit = handover.to.unwrap_or(handover.from.unit);
        notes.push(Finding {
            help: Some("turn off its pruning and deletion in an earlier change".to_owned()),
            ..report(UNIT_CHANGED, first, unit, message)
        });
    }
    let resumed = units.new.memberships().filter_map(|found| {
        let key = &found.member.key;
        let was_updated = units.old.as_ref()?.find(key)?.is_updated();
        if was_updated || !found.is_updated() {
            return None;
        }
        let item = index.get(key)?.new?;
        Some((&found.unit.id, (found.unit, item)))
    });
    for (name, objects) in group_by_key(resumed) {
        let (unit, first) = objects[0];
        let message = Message::new(format!(
            "{name} applies {} again",
            name_objects(objects.iter().map(|(_, item)| *item))
        ))
        .explain("The edits that it skipped until now were not checked");
        let help = "to check them, run `cpcap lint --render --live`";
        notes.push(Finding {
            help: Some(help.to_owned()),
            ..report(UNIT_CHANGED, first, unit, message)
        });
    }
    notes
}

fn name_objects<'l, 'a: 'l>(items: impl Iterator<Item = &'l DecodedObject<'a>>) -> String {
    let names: Vec<String> = items.map(describe_object).collect();
    join_truncated(&names, MAX_LISTED, MAX_LISTED)
}
