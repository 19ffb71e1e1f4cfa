//! Finds the added Shoots that are outside the paths of all deployers.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::coverage::NOT_APPLIED;
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_base::source::units::RevisionUnits;

use super::{ObjectIndex, RevisionObjects};
use crate::plan::gaps::stored_coverage::report_gap;

/// Reports nothing unless units deploy all Shoots of the base. Otherwise some are applied by other
/// means, and the new one may be too.
pub(super) fn report_added_shoots(
    objects: &RevisionObjects<'_>,
    index: &ObjectIndex<'_, '_>,
    sources: &Sources,
) -> Vec<Finding> {
    let is_shoot = |item: &DecodedObject<'_>| item.is_shoot() && !item.is_stored_state(sources);
    let deploys = |units: &RevisionUnits, item: &DecodedObject<'_>| {
        units.find(&item.object.owned_key()).is_some()
    };
    let existing = objects.old.items.iter().chain(&objects.shared.items);
    let mut existing = existing.filter(|item| is_shoot(item)).peekable();
    let is_managed = |old| existing.peek().is_some() && existing.all(|item| deploys(old, item));
    if !sources.units.old.as_ref().is_some_and(is_managed) {
        return Vec::new();
    }
    let added = objects.new.items.iter().filter(|item| {
        let forms = index.get(&item.object.owned_key());
        is_shoot(item)
            && forms.is_some_and(|forms| forms.old.is_none())
            && !deploys(&sources.units.new, item)
    });
    let report = |item| {
        let message =
            "nothing in the repository deploys this manifest, unlike those of the existing Shoots";
        let help = "unless you apply it by other means, move it into a path that a deployer reads";
        report_gap(NOT_APPLIED.name, item, message.to_owned(), help)
    };
    added.map(report).collect()
}
