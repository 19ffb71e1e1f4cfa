//! Reports the changed bindings that no Shoot in the input uses.

use std::collections::HashSet;

use cpcap_analysis::landscape::fleet::has_whole_fleet;
use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_analysis::neighbors::object::{CREDENTIALS_BINDING, InputObject, SECRET_BINDING, SHOOT};
use cpcap_analysis::neighbors::references::list_targets;
use cpcap_analysis::neighbors::{Neighbors, ObjectIndex};
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::source::FileId;

/// The code of a finding about a changed object of another kind than Shoots and profiles.
pub(super) const CHANGED_OBJECT: &str = "check/changed-object";
const MAX_FIELDS: usize = 3;

/// Returns a finding for each, with a gap if it may have users elsewhere. `used` are the changed
/// objects that a Shoot refers to.
pub(super) fn find_unused_bindings<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
    used: &HashSet<(FileId, u32)>,
) -> Vec<(Option<CoverageGap>, Finding)> {
    let manifests = &neighbors.manifests;
    let mut edits = Vec::new();
    for kind in [CREDENTIALS_BINDING, SECRET_BINDING] {
        for &new in manifests.of_kind(kind) {
            let Some(old) = base.counterpart(new) else {
                edits.push((new, "is added".to_owned(), false));
                continue;
            };
            let fields: Vec<_> =
                new.list_effective_edits(old).iter().map(|path| quoted(path)).collect();
            if !fields.is_empty() {
                let fields = join_truncated(&fields, MAX_FIELDS - 1, MAX_FIELDS);
                edits.push((new, format!("changes {fields}"), true));
            } else if !old.has_same_content(new) {
                edits.push((new, "changes its metadata".to_owned(), false));
            }
        }
        for &old in base.of_kind(kind) {
            // An object whose last users move to another one is expected to go.
            if !manifests.hides_names(kind) && manifests.namesakes(old).is_empty() {
                edits.push((old, "is removed".to_owned(), !had_users(base, old)));
            }
        }
    }
    edits.retain(|(binding, ..)| !used.contains(&binding.id()));
    let is_fleet_known = has_whole_fleet(neighbors.sources);
    let reports = edits.into_iter().map(|(binding, edit, affects_users)| {
        report_binding(binding, &edit, affects_users && !is_fleet_known)
    });
    reports.collect()
}

fn had_users<'a>(base: &ObjectIndex<'a>, binding: InputObject<'a>) -> bool {
    let mut targets = base.of_kind(SHOOT).iter().copied().flat_map(list_targets);
    targets.any(|target| base.resolve(target).is_some_and(|object| object.id() == binding.id()))
}

fn report_binding(
    binding: InputObject<'_>,
    edit: &str,
    is_gap: bool,
) -> (Option<CoverageGap>, Finding) {
    let message = format!("the binding {edit}, and no Shoot in the input uses it");
    let help = "to check the Shoots that use it, pass them with `--stored FILE` or `--live`";
    let place = binding.name_place();
    let finding =
        Finding::without_rule(CHANGED_OBJECT, Severity::Warning, Origin::Change, place, message);
    let finding =
        Finding { subject: binding.subject(), help: is_gap.then(|| help.to_owned()), ..finding };
    (is_gap.then_some(CoverageGap::UnusedBinding), finding)
}
