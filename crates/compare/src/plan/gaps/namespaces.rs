//! Reports the Shoots whose project cannot be told, because the deployer supplies their namespace.

use std::collections::HashSet;

use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::messages::quoted;
use cpcap_analysis::namesakes::{advise_namespace, lacks_namespace};
use cpcap_base::coverage::{CoverageGap, MISSING_NAMESPACE};
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_base::source::Sources;

use crate::plan::ChangeState;
use crate::plan::gaps::stored_coverage::report_gap;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};

/// A Shoot that gains or loses its namespace may well stay the same one. Takes it out of `pairs`,
/// where it is a deletion and a creation.
pub(crate) fn exclude_unclear_moves(
    pairs: &mut Vec<ObjectPair<'_>>,
    exports: &[DecodedObject<'_>],
    sources: &Sources,
) -> Diagnostics {
    let stored: HashSet<_> = exports.iter().map(DecodedObject::key).collect();
    let unpaired = pairs.iter().filter_map(|pair| {
        let is_unpaired = matches!(pair.state, ChangeState::Added | ChangeState::Removed);
        let shoot = pair.item().filter(|item| is_unpaired && item.is_shoot())?;
        pair.is_selected.then_some((*shoot.object.meta.name, *pair))
    });
    let mut gaps = Diagnostics::default();
    let mut excluded = HashSet::new();
    for (_, namesakes) in group_by_key(unpaired) {
        let &[one, other] = namesakes.as_slice() else {
            continue;
        };
        let (Some(old), Some(new)) = (one.old.or(other.old), one.new.or(other.new)) else {
            continue;
        };
        if lacks_namespace(old) == lacks_namespace(new) {
            continue;
        }
        excluded.insert(old.object_id());
        if lacks_namespace(old) && stored.contains(&new.key()) {
            // The new manifest is checked against the stored Shoot.
            continue;
        }
        excluded.insert(new.object_id());
        if lacks_namespace(new) {
            let message = Message::new(format!(
                "without the namespace {}, cpcap cannot tell whether this is still Shoot {}",
                quoted(old.object.namespace()),
                quoted(&old.object.qualified())
            ))
            .append(", so the change was not checked against it");
            let help = advise_namespace(new, sources);
            gaps.unknown.push(report_namespace(new, message, help));
            continue;
        }
        let message = "the old manifest has no namespace, so cpcap cannot tell whether this is the \
                       same Shoot, and did not compare them";
        let help = "pass the live Shoots with `--stored` or `--live`, or change only the namespace \
                    and make sure that the Shoot is deployed there";
        let gap = report_namespace(new, message.to_owned(), help);
        if old.has_the_spec_of(new) {
            gaps.notes.push(gap);
        } else {
            gaps.unknown.push(gap);
        }
    }
    pairs.retain(|pair| pair.item().is_none_or(|item| !excluded.contains(&item.object_id())));
    gaps
}

/// Reports the added Shoots that have no namespace although others do.
pub(crate) fn find_unplaced_shoots(
    pairs: &[ObjectPair<'_>],
    new: &Landscape<'_>,
    context: &Landscape<'_>,
    sources: &Sources,
) -> Vec<Diagnostic> {
    let shoots = || new.items.iter().chain(&context.items).filter(|item| item.is_shoot());
    if shoots().all(lacks_namespace) {
        return Vec::new();
    }
    // A Shoot that may be one of these is reported as such.
    let stored = shoots().filter(|shoot| shoot.is_stored_state(sources));
    let stored: HashSet<_> = stored.map(|shoot| *shoot.object.meta.name).collect();
    let added = pairs.iter().filter(|pair| pair.is_selected && pair.old.is_none());
    let unplaced = added.filter_map(|pair| pair.new).filter(|item| {
        item.is_shoot()
            && item.object.namespace().is_empty()
            && !stored.contains(*item.object.meta.name)
    });
    let message = "unlike other Shoots, this one has no namespace, so cpcap cannot tell which \
                   project it is created in";
    unplaced
        .map(|shoot| {
            let help = advise_namespace(shoot, sources);
            report_namespace(shoot, message.to_owned(), help)
        })
        .collect()
}

fn report_namespace(
    shoot: &DecodedObject<'_>,
    message: impl Into<Message>,
    help: &str,
) -> Diagnostic {
    Diagnostic::gap(
        CoverageGap::UndeterminedValue,
        report_gap(MISSING_NAMESPACE, shoot, message, help),
    )
}
