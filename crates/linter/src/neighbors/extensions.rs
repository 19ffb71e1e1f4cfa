//! Every extension type of a Shoot needs a ControllerRegistration.

use std::cell::LazyCell;
use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{quoted, suggest_alternatives};
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::{
    CONTROLLER_REGISTRATION, InputObject, SHOOT, has_placeholder, literal,
};
use cpcap_analysis::neighbors::references::{
    ExtensionType, INFRASTRUCTURE, NETWORK, OPERATING_SYSTEM, is_registration,
    list_registered_types, list_required_types,
};
use cpcap_base::finding::Finding;
use cpcap_base::model::path::FieldPath;

use super::NeighborCheck;
use crate::rules::FindingBuilder;
use crate::rules::design::unregistered_image;
use crate::rules::shoot::unregistered_type::RULE;

/// Lists the registered types, if the list can be taken as complete. Only an export can be: a
/// repository may have a few of the ControllerRegistrations, and other tools install the rest.
fn list_all_types<'a>(neighbors: &Neighbors<'a>) -> Option<Vec<ExtensionType<'a>>> {
    let mut types: Vec<_> = neighbors
        .stored
        .of_kind(CONTROLLER_REGISTRATION)
        .iter()
        .copied()
        .flat_map(list_registered_types)
        .collect();
    // Every garden has these, unless the export selects some registrations.
    let has_kind = |kind: &&str| types.iter().any(|known| known.kind == *kind);
    if ![INFRASTRUCTURE, NETWORK].iter().all(has_kind) {
        return None;
    }
    for object in neighbors.manifests.all().iter().copied() {
        if is_registration(object) {
            let added = list_registered_types(object);
            let is_hidden = |added: &ExtensionType<'_>| {
                added.name.is_empty()
                    || [added.kind, added.name]
                        .iter()
                        .any(|text| has_placeholder(object.cursor(), text))
            };
            if !object.is_readable || added.iter().any(is_hidden) {
                return None;
            }
            types.extend(added);
        }
    }
    Some(types)
}

pub(super) fn check_extension_types(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let Some(types) = list_all_types(neighbors) else {
        return;
    };
    let registered: HashSet<_> = types.iter().copied().collect();
    let has_images = types.iter().any(|known| known.kind == OPERATING_SYSTEM);
    let mut unknown = Vec::new();
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let old = neighbors.in_base(shoot).map(list_required_types);
        let mut seen = HashSet::new();
        for used in list_required_types(shoot) {
            let is_old = old.iter().flatten().any(|old| old.required == used.required);
            if !registered.contains(&used.required)
                && (has_images || used.required.kind != OPERATING_SYSTEM)
                && check.covers(!is_old)
                && seen.insert(used.required)
            {
                unknown.push((item, used));
            }
        }
    }
    if unknown.is_empty() {
        return;
    }
    let incomplete = list_incomplete_kinds(neighbors, &registered);
    for (item, used) in unknown {
        let ExtensionType { kind, name } = used.required;
        if incomplete.contains(kind) {
            continue;
        }
        let known = types.iter().filter(|known| known.kind == kind);
        let known: BTreeSet<&str> = known.map(|known| known.name).collect();
        let message = format!(
            "no ControllerRegistration in the garden has the {kind} type {}{}",
            quoted(name),
            suggest_alternatives(name, "types", &known)
        );
        let report = FindingBuilder::new(used.span, used.path, message)
            .value(name)
            .help("use a registered type, or ask the operator to install the extension first");
        RULE.object_reporter(item, out).report(report);
    }
}

/// The name of an image is the type of its OperatingSystemConfig.
pub(super) fn check_image_names(
    check: NeighborCheck<'_, '_>,
    profiles: &[&DecodedObject<'_>],
    out: &mut Vec<Finding>,
) {
    let Some(types) = list_all_types(check.neighbors) else { return };
    let systems = types.iter().filter(|known| known.kind == OPERATING_SYSTEM);
    let known: BTreeSet<&str> = systems.map(|known| known.name).collect();
    let registered = types.iter().copied().collect();
    let is_complete = LazyCell::new(|| {
        !known.is_empty()
            && !list_incomplete_kinds(check.neighbors, &registered).contains(OPERATING_SYSTEM)
    });
    for item in profiles {
        let names =
            item.cursor().field("spec").field("machineImages").list(|image| image.field("name"));
        for (index, field) in names.iter().enumerate() {
            let Some(name) = literal(*field).filter(|name| !known.contains(name) && *is_complete)
            else {
                continue;
            };
            let message = format!(
                "the API server rejects every Shoot with the image {}, because no \
                 ControllerRegistration has that {OPERATING_SYSTEM} type{}",
                quoted(name),
                suggest_alternatives(name, "types", &known)
            );
            let path = FieldPath::from("spec.machineImages").index(index).field("name");
            let report = FindingBuilder::new(field.span(), path, message)
                .value(name)
                .help("register the name in the extension of the operating system first");
            unregistered_image::RULE.object_reporter(item, out).report(report);
        }
    }
}

/// The API server has accepted the stored Shoots. If one has a type that the export lacks, other
/// registrations of that kind may be missing too.
fn list_incomplete_kinds<'a>(
    neighbors: &Neighbors<'a>,
    registered: &HashSet<ExtensionType<'a>>,
) -> HashSet<&'a str> {
    let stored = neighbors.stored.of_kind(SHOOT).iter().copied();
    stored
        .flat_map(list_required_types)
        .filter(|used| !registered.contains(&used.required))
        .map(|used| used.required.kind)
        .collect()
}
