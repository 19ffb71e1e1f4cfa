//! Kustomize appends a hash to the name of what it generates, but does not know the fields of a Shoot.

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::object::InputObject;
use cpcap_analysis::neighbors::references::{ReferenceTarget, list_targets};
use cpcap_base::finding::Finding;

use super::NeighborCheck;
use crate::rules::FindingBuilder;
use crate::rules::shoot::unhashed_reference::RULE;

const HASH_LENGTH: usize = 10;
const HASH_ALPHABET: &str = "2456789bcdfghkmt";

pub(super) fn check_generated_names(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    // The API server looks for the object only in some requests.
    if !check.covers(false) {
        return;
    }
    for item in check.shoots.iter().filter(|item| item.source.rendered_from().is_some()) {
        for target in list_targets(InputObject::from(*item)) {
            let mut objects = neighbors.manifests.of_kind(target.kind).iter();
            if let Some(generated) = objects.find(|object| is_generated_for(**object, target))
                && neighbors.manifests.candidates(target).is_empty()
                && neighbors.stored.candidates(target).is_empty()
            {
                let message = format!(
                    "the Shoot refers to {} {}, but the build names it {}",
                    target.kind,
                    quoted(target.name),
                    quoted(generated.name)
                );
                let report = FindingBuilder::new(target.span, target.path(), message)
                    .value(target.name)
                    .help("set `disableNameSuffixHash: true` in the generator's `options`, or declare the field as a `nameReference`");
                RULE.object_reporter(item, out).report(report);
            }
        }
    }
}

fn is_generated_for(object: InputObject<'_>, target: ReferenceTarget<'_>) -> bool {
    let is_hash = |text: &str| {
        text.len() == HASH_LENGTH && text.chars().all(|letter| HASH_ALPHABET.contains(letter))
    };
    object.name.rsplit_once('-').is_some_and(|(stem, hash)| stem == target.name && is_hash(hash))
        && (object.namespace == target.namespace || object.namespace.is_empty())
        && object.is_deployed_with(target.owner)
}
