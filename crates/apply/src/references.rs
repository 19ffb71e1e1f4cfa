//! Finds the new objects that their deployer does not create before the first reference to them.

use std::collections::HashSet;

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::InputObject;
use cpcap_analysis::neighbors::references::{ReferenceTarget, find_referenced_kind, list_targets};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::Sources;
use cpcap_linter::rules::FindingBuilder;
use cpcap_linter::rules::change::{apply_order, dry_run_order};

use crate::slots::Slot;

/// Reports each Shoot or binding that is rejected for that reason. With `has_server_dry_run`, the
/// API server tells whether Flux's dry run fails.
pub fn check_reference_order(neighbors: &Neighbors<'_>, has_server_dry_run: bool) -> Vec<Finding> {
    let sources = neighbors.sources;
    let mut findings = Vec::new();
    for (target, object) in list_first_references(neighbors) {
        let Some((owner_key, object_key)) = target.owner.member_key().zip(object.member_key())
        else {
            continue;
        };
        if sources.units.new.find(&owner_key).is_some_and(|found| !found.is_updated()) {
            continue;
        }
        let user = Slot::new(&owner_key, sources);
        let supplier = Slot::new(&object_key, sources);
        let name = format!("{} {}", object.kind, quoted(object.name));
        let (rule, message) = if user.shares_dry_run(supplier) && !has_server_dry_run {
            (
                &dry_run_order::RULE,
                Message::new(dry_run_order::CAUSE)
                    .explain(format!("At that point, {name} does not exist")),
            )
        } else if let Some(reason) = describe_delay(user, supplier, sources) {
            (
                &apply_order::RULE,
                Message::new(format!(
                    "the new {name} has to be applied first, but is not: {reason}"
                )),
            )
        } else {
            continue;
        };
        let report = FindingBuilder::new(target.span, target.path(), message)
            .severity(Severity::Error)
            .origin(Origin::Admission)
            .also_in(object.name_place(), format!("the new {}", object.kind))
            .help(format!("apply {name} first, and refer to it in a second pull request"));
        let owner = target.owner;
        rule.text_reporter(owner.file, &owner.subject(), &owner.prefix(), &mut findings)
            .report(report);
    }
    findings
}

/// Lists the references to objects that the change creates, each with that object.
fn list_first_references<'a>(
    neighbors: &Neighbors<'a>,
) -> Vec<(ReferenceTarget<'a>, InputObject<'a>)> {
    let manifests = &neighbors.manifests;
    let is_new = |object: &InputObject<'_>| {
        find_referenced_kind(object.kind).is_some() && neighbors.previous(*object).is_none()
    };
    let Some(base) = neighbors.base.as_ref() else {
        return Vec::new();
    };
    if !manifests.all().iter().any(is_new) {
        return Vec::new();
    }
    // An object that is already in use exists, even if it had no manifest.
    let in_use: HashSet<_> = base
        .all()
        .iter()
        .chain(neighbors.stored.all())
        .flat_map(|owner| list_targets(*owner))
        .map(ReferenceTarget::key)
        .collect();
    let mut seen = HashSet::new();
    manifests
        .all()
        .iter()
        .flat_map(|owner| list_targets(*owner))
        .filter(|target| {
            !in_use.contains(&target.key())
                && base.candidates(*target).is_empty()
                && neighbors.stored.candidates(*target).is_empty()
                && seen.insert((target.owner.id(), target.key()))
        })
        .filter_map(|target| Some((target, manifests.resolve(target).filter(is_new)?)))
        .collect()
}

/// Explains why `supplier` is not applied while `user` is rejected. In any other order, the
/// deployer succeeds when it retries.
fn describe_delay(user: Slot<'_>, supplier: Slot<'_>, sources: &Sources) -> Option<String> {
    let unit = supplier.unit?;
    if unit.is_suspended {
        return Some(format!("{} is suspended", unit.id));
    }
    if user.id() == supplier.id() {
        return (supplier.wave > user.wave)
            .then(|| format!("{} applies it in a later wave", unit.id));
    }
    let dependencies = sources.units.new.list_dependencies(unit);
    let blocked =
        dependencies.iter().find(|other| other.is_suspended || Some(&other.id) == user.id())?;
    Some(format!("{} waits for {}", unit.id, blocked.id))
}
