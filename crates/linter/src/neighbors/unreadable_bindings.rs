//! Names the bindings that a syntax error keeps from being compared with their Shoots.

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::bindings::UnreadableBinding;
use cpcap_analysis::neighbors::object::InputObject;
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::advice::Advice;
use cpcap_base::finding::Finding;
use cpcap_base::message::Message;

use super::{NeighborCheck, NeighborScope};
use crate::rules::FindingBuilder;
use crate::rules::shoot::unreadable_binding::RULE;

const CREDENTIALS: ShootReference = ShootReference::CREDENTIALS_BINDING;
const SECRET: ShootReference = ShootReference::SECRET_BINDING;

pub(super) fn check_unreadable_bindings(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let NeighborScope::Files(linted) = check.scope else { return };
    let neighbors = check.neighbors;
    let indexes = [&neighbors.manifests, &neighbors.stored].into_iter().chain(&neighbors.base);
    let documents: Vec<_> = indexes.flat_map(|index| &index.unreadable_bindings).collect();
    if documents.is_empty() {
        return;
    }
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let reference = if shoot.get(CREDENTIALS.path).is_set() { CREDENTIALS } else { SECRET };
        let mut needed = vec![(shoot, reference)];
        let mut is_move = false;
        if let Some(previous) = neighbors.previous(shoot)
            && shoot.get(CREDENTIALS.path).is_set()
            && !previous.get(CREDENTIALS.path).is_set()
        {
            needed.push((previous, SECRET));
            is_move = true;
        }
        for (owner, used) in needed {
            // A linted file has a finding of its own, but `check` passes over one that is not new.
            if let Some((name, document)) = find_unreadable(neighbors, &documents, owner, used)
                && (is_move || document.is_skipped || !linted.contains(&document.place.file))
            {
                let lint = Advice::lint_source(neighbors.sources.get(document.place.file));
                let message = Message::new(format!("{name} cannot be read"))
                    .append(", so cpcap did not check the Shoot against it");
                let report =
                    FindingBuilder::new(shoot.get(reference.path).span(), reference.path, message)
                        .also_in(document.place, "the unreadable document")
                        .help(format!("fix the error that {lint} shows"));
                RULE.object_reporter(item, out).report(report);
            }
        }
    }
}

/// Returns the kind and name of a Shoot's binding, if only one of `documents` may define it.
fn find_unreadable<'a>(
    neighbors: &Neighbors<'_>,
    documents: &[&UnreadableBinding<'a>],
    shoot: InputObject<'_>,
    reference: ShootReference,
) -> Option<(String, UnreadableBinding<'a>)> {
    if neighbors.resolve(shoot, reference).is_some() {
        return None;
    }
    let target = reference.list_targets(shoot).pop()?;
    let document = documents.iter().find(|document| document.may_define(target))?;
    Some((format!("{} {}", target.kind, quoted(target.name)), **document))
}
