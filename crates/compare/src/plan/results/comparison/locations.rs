//! Moves the locations of a comparison to the source lines that the change edits.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::source_map::{Reach, SourceMap};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{Place, Sources};

use super::Comparison;
use crate::impact::{ChangeValue, Impact, ImpactKind, ShootRisk};
use crate::plan::results::changed::UncertainRisks;
use crate::plan::{ChangedObject, NodePlan, OpenQuestion};

const EXPIRATION_FIELDS: &[&str] = &["expirationDate", "lifecycle", "startTime", "classification"];
const CLASSIFICATION_FIELDS: &[&str] = &["classification", "lifecycle", "startTime"];

impl Comparison<'_> {
    /// Traces every location.
    pub(in crate::plan) fn locate_in_sources(&mut self, sources: &Sources) {
        let map = SourceMap::new(sources);
        let mut removals = Vec::new();
        for object in &mut self.objects {
            object.origin = locate_name(object.item.name_at(), &map);
            let manifest = locate_object(object.item);
            let name = object.origin.unwrap_or_else(|| object.item.name_at());
            // The reader can edit only the manifest of a Shoot, and not its export.
            let is_shoot = object.is_shoot();
            let is_exported = |place: Place| {
                is_shoot && is_stored(place, sources) && !is_stored(manifest, sources)
            };
            removals.extend(object.impacts.iter().map(|change| {
                if change.new.is_some() {
                    return None;
                }
                let removed = change.old?;
                map.locate_removal(removed)
                    .or_else(|| map.locate_dropped_entry(manifest, removed))
                    .or_else(|| is_exported(removed).then_some(name))
            }));
            let reach = match object.item.object.kind {
                ObjectKind::Shoot => Reach::Entry,
                _ => Reach::Surroundings,
            };
            if object.item.object.kind == ObjectKind::NamespacedCloudProfile {
                locate_dropped_overrides(object, manifest, &map);
            }
            locate_details(object, reach, &map);
            let changes = object.impacts.iter_mut().flat_map(|change| &mut change.new);
            let risks = object.risks.iter_mut().flat_map(|risk| &mut risk.place);
            for place in changes.chain(risks).filter(|place| is_exported(**place)) {
                *place = map.locate_dropped_entry(manifest, *place).unwrap_or(name);
            }
        }
        for question in &mut self.open {
            locate_question(question, &map);
        }
        locate_nodes(&mut self.nodes, &map, sources);
        let impacts = self.objects.iter_mut().flat_map(|object| &mut object.impacts);
        for (impact, removal) in impacts.zip(removals) {
            impact.marks_removal = removal.is_some();
            impact.new = impact.new.or(removal);
        }
    }
}

/// The whole text of an object, which may share its file with others.
fn locate_object(item: &DecodedObject<'_>) -> Place {
    Place { file: item.file, span: item.document.tree.span(item.object.node) }
}

fn is_stored(place: Place, sources: &Sources) -> bool {
    sources.deployment().stored_files.contains(&place.file.0)
}

/// Locates the name of an object, or the place of its removal.
fn locate_name(name: Place, map: &SourceMap<'_>) -> Option<Place> {
    map.locate_removal(name).or_else(|| map.trace(name))
}

/// Without its override, an entry is located in the parent, which may not have changed.
fn locate_dropped_overrides(object: &mut ChangedObject<'_>, child: Place, map: &SourceMap<'_>) {
    let changes = object.impacts.iter_mut().flat_map(|change| &mut change.new);
    let risks = object.risks.iter_mut().flat_map(|risk| &mut risk.place);
    for place in changes.chain(risks).filter(|place| place.file != child.file) {
        *place = map.locate_dropped_entry(child, *place).unwrap_or(*place);
    }
}

fn locate_details(object: &mut ChangedObject<'_>, reach: Reach, map: &SourceMap<'_>) {
    for change in &mut object.impacts {
        let fields = list_causing_fields(change);
        change.old = change.old.map(|old| map.trace(old).unwrap_or(old));
        change.new = change.new.map(|new| map.locate_edit(new, fields, reach));
    }
    locate_risks(&mut object.risks, reach, map);
    for place in object.releases.iter_mut().flat_map(|release| &mut release.place) {
        *place = map.locate_edit(*place, &[], reach);
    }
    for UncertainRisks { risks, question } in &mut object.uncertain_risks {
        locate_risks(risks, reach, map);
        locate_question(question, map);
    }
    if let Some(hazards) = &mut object.hazards {
        let harms = hazards.harms.iter_mut().map(|(_, place)| place);
        let undetermined = hazards.undetermined.iter_mut().map(|(_, place)| place);
        for place in harms.chain(undetermined).chain([&mut hazards.purpose_place]) {
            *place = map.locate_edit(*place, &[], Reach::Entry);
        }
    }
    for field in object.unanalyzed.iter_mut().chain(&mut object.other_edits) {
        let mut innermost_first = field.path.list_fields();
        innermost_first.reverse();
        field.place = map.locate_edit(field.place, &innermost_first, Reach::Entry);
    }
}

/// The fields that stand for a change if several of its entry are edited, most likely first.
fn list_causing_fields(impact: &Impact<'_>) -> &'static [&'static str] {
    let expiration = |value: &Option<ChangeValue>| value.as_ref()?.expiration();
    match impact.kind() {
        _ if expiration(&impact.before) != expiration(&impact.after) => EXPIRATION_FIELDS,
        ImpactKind::Classification | ImpactKind::Default => CLASSIFICATION_FIELDS,
        ImpactKind::Maintenance | ImpactKind::Stuck => EXPIRATION_FIELDS,
        _ => &[],
    }
}

fn locate_risks(risks: &mut [ShootRisk<'_>], reach: Reach, map: &SourceMap<'_>) {
    for place in risks.iter_mut().flat_map(|risk| &mut risk.place) {
        *place = map.locate_edit(*place, EXPIRATION_FIELDS, reach);
    }
}

fn locate_question(question: &mut OpenQuestion, map: &SourceMap<'_>) {
    for place in question.places.iter_mut().chain(&mut question.users) {
        *place = map.trace(*place).unwrap_or(*place);
    }
}

fn locate_nodes(plan: &mut NodePlan<'_>, map: &SourceMap<'_>, sources: &Sources) {
    for shoot in &mut plan.shoots {
        shoot.place = locate_name(shoot.place, map).unwrap_or(shoot.place);
        let manifest = locate_object(shoot.item);
        let name = shoot.place;
        let is_deleted = shoot.deleted_export.is_some();
        // What the change removes is known from the export, but was edited in the manifest.
        let locate = |place: Place, fields: &[&str]| {
            if !is_stored(place, sources) {
                map.locate_edit(place, fields, Reach::Entry)
            } else if is_deleted {
                name
            } else if is_stored(manifest, sources) {
                place
            } else {
                map.locate_dropped_entry(manifest, place)
                    .or_else(|| map.locate_field_edit(manifest, fields))
                    .unwrap_or(name)
            }
        };
        for removal in &mut shoot.removed_pools {
            removal.place = locate(removal.place, &["maximum"]);
        }
        for hibernation in &mut shoot.hibernations {
            hibernation.place = locate(hibernation.place, &["spec.hibernation"]);
        }
        for pool in &mut shoot.pools {
            pool.place = locate(pool.place, &[]);
            for cause in &mut pool.causes {
                cause.place = locate(cause.place, &[&cause.field]);
            }
        }
    }
}
