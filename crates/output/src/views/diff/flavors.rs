//! Describes edits of flavors, and what a change means in terms of flavors.

use cpcap_analysis::messages::{image_version, join_truncated, join_with_and};
use cpcap_compare::impact::{FlavorEdit, FlavorEffect, Impact, ImpactEntryKind};
use cpcap_compare::plan::{ChangedObject, FieldEdit};

use super::messages::{MAX_NAMES, format_transition, value_transition};

/// Returns a phrase that follows the description of an edit. A move is a sentence of its own.
pub(crate) fn describe_flavor_effect(effect: &FlavorEffect) -> Option<String> {
    Some(match effect {
        FlavorEffect::Relabeled(_) | FlavorEffect::Moved(_) | FlavorEffect::Incompatible(_) => {
            return None;
        }
        FlavorEffect::Supported(name) | FlavorEffect::Selected(name) => {
            format!("with the flavor {name}")
        }
        FlavorEffect::Inherited { predecessor, added } if added.is_empty() => {
            format!("with the flavors of {predecessor}")
        }
        FlavorEffect::Inherited { predecessor, added } => {
            format!("with the flavors of {predecessor} plus {}", join_with_and(added))
        }
        FlavorEffect::Unchanged { are_images_known: true } => {
            "every machine type keeps its image".to_owned()
        }
        FlavorEffect::Unchanged { are_images_known: false } => {
            "every machine type keeps its flavor".to_owned()
        }
    })
}

/// Returns `amd64 uefi → amd64 bios`.
pub(super) fn describe_flavor_transition(impact: &Impact<'_>) -> String {
    match impact.flavor.as_ref().and_then(FlavorEffect::flavor_names) {
        Some(names) => format_transition(Some(&names.old), Some(&names.new)),
        None => value_transition(impact),
    }
}

/// Returns `gardenlinux 1877.8.0: added flavor amd64 gen2`, if `fields` are the same edit of the
/// flavors of some versions.
pub(super) fn describe_flavor_edits(
    object: &ChangedObject<'_>,
    fields: &[&FieldEdit],
) -> Option<String> {
    let versions = fields.iter().map(|field| match field.find_selection_entry()? {
        (ImpactEntryKind::ImageVersion, version) => Some(version),
        _ => None,
    });
    let versions: Vec<String> = versions.collect::<Option<_>>()?;
    let is_edited = |edit: &&FlavorEdit<'_>| {
        versions.first() == Some(&image_version(edit.version.0, edit.version.1))
    };
    let edit = object.flavor_edits.iter().find(is_edited)?;
    let mut clauses = Vec::new();
    for (verb, names) in [("added", &edit.added), ("removed", &edit.removed)] {
        match &names[..] {
            [] => {}
            [name] => clauses.push(format!("{verb} flavor {name}")),
            _ => clauses.push(format!("{verb} flavors {}", join_with_and(names))),
        }
    }
    let edited = edit.edited.iter();
    clauses
        .extend(edited.map(|(name, capability)| format!("edited `{capability}` of flavor {name}")));
    let versions = join_truncated(&versions, MAX_NAMES - 1, MAX_NAMES);
    Some(format!("{versions}: {}", clauses.join(", ")))
}
