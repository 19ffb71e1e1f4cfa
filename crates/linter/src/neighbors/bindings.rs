//! A Shoot and its binding must have the same provider type.

use std::collections::HashSet;

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::ObjectIndex;
use cpcap_analysis::neighbors::object::{InputObject, literal};
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::finding::{Finding, Origin};

use super::{NeighborCheck, report_in};
use crate::rules::FindingBuilder;
use crate::rules::shoot::other_provider_type::RULE;

const SHOOT_TYPE: &str = "spec.provider.type";
const BINDING_TYPE: &str = "provider.type";

struct Mismatch<'a> {
    binding: InputObject<'a>,
    binding_type: &'a str,
    shoot_type: &'a str,
    /// Whether the Shoot already had this binding, so that the mistake is in the binding.
    is_in_binding: bool,
}

fn find_mismatch<'a>(
    check: NeighborCheck<'_, 'a>,
    shoot: InputObject<'a>,
    reference: ShootReference,
) -> Option<Mismatch<'a>> {
    let neighbors = check.neighbors;
    let binding = neighbors.resolve(shoot, reference)?;
    let binding_type = literal(binding.get(BINDING_TYPE))?;
    let shoot_type = literal(shoot.get(SHOOT_TYPE))?;
    // A SecretBinding may list several types.
    if binding_type.split(',').any(|name| name == shoot_type) {
        return None;
    }
    let keeps = |path| neighbors.keeps(shoot, path);
    let is_in_binding = check.is_editable(binding)
        && (check.is_stored(shoot)
            || keeps(reference.path)
                && keeps(SHOOT_TYPE)
                && !neighbors.keeps(binding, BINDING_TYPE));
    Some(Mismatch { binding, binding_type, shoot_type, is_in_binding })
}

pub(super) fn check_bindings(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    for reference in [ShootReference::CREDENTIALS_BINDING, ShootReference::SECRET_BINDING] {
        let has_bindings = |index: &ObjectIndex<'_>| {
            reference.kinds.iter().any(|kind| !index.of_kind(kind).is_empty())
        };
        if !has_bindings(&neighbors.manifests) && !has_bindings(&neighbors.stored) {
            continue;
        }
        for item in check.shoots {
            let shoot = InputObject::from(*item);
            if let Some(mismatch) = find_mismatch(check, shoot, reference)
                && !mismatch.is_in_binding
                && check.covers(!neighbors.keeps(shoot, reference.path))
            {
                let report = describe_in_shoot(shoot, reference, &mismatch);
                RULE.object_reporter(item, out).report(report);
            }
        }
        // The API server does not compare a binding with the Shoots that use it.
        if !check.covers(false) || !has_bindings(&neighbors.manifests) {
            continue;
        }
        let mut reported = HashSet::new();
        for shoot in neighbors.shoots() {
            if let Some(mismatch) = find_mismatch(check, shoot, reference)
                && mismatch.is_in_binding
                && !is_provider_edited(check, &mismatch)
                && reported.insert(mismatch.binding.id())
            {
                let report = describe_in_binding(shoot, &mismatch);
                report_in(mismatch.binding, &RULE, report, out);
            }
        }
    }
}

/// `change/immutable-binding` reports such an edit.
fn is_provider_edited(check: NeighborCheck<'_, '_>, mismatch: &Mismatch<'_>) -> bool {
    let previous = check.neighbors.previous(mismatch.binding);
    let previous_type = previous.and_then(|binding| literal(binding.get(BINDING_TYPE)));
    previous_type.is_some() && !check.neighbors.keeps(mismatch.binding, BINDING_TYPE)
}

fn describe_in_shoot(
    shoot: InputObject<'_>,
    reference: ShootReference,
    mismatch: &Mismatch<'_>,
) -> FindingBuilder {
    let binding = mismatch.binding;
    let path = reference.path;
    let message = format!(
        "the Shoot has provider type {}, but {} {} has type {}",
        quoted(mismatch.shoot_type),
        binding.kind,
        quoted(binding.name),
        quoted(mismatch.binding_type)
    );
    let place = binding.place(binding.get(BINDING_TYPE).span());
    FindingBuilder::new(shoot.get(path).span(), path, message)
        .value(binding.name)
        .also_in(place, "the binding's provider type")
        .help("refer to a binding with the Shoot's provider type")
}

fn describe_in_binding(shoot: InputObject<'_>, mismatch: &Mismatch<'_>) -> FindingBuilder {
    let message = format!(
        "the binding has provider type {}, but is used by a Shoot of type {}",
        quoted(mismatch.binding_type),
        quoted(mismatch.shoot_type)
    );
    let label = format!("used by Shoot {}", shoot.qualified());
    let span = mismatch.binding.get(BINDING_TYPE).span();
    FindingBuilder::new(span, BINDING_TYPE, message)
        .origin(Origin::Change)
        .value(mismatch.binding_type)
        .also_in(shoot.place(shoot.get(SHOOT_TYPE).span()), label)
        .help("keep the Shoot's provider type, and create another binding for the other provider")
}
