//! Reduces an order of applies to the objects that the change edits.

use std::collections::HashSet;

use crate::object::ApplyRequest;

/// Leaves out the manifests that are applied only because they differ from their stored object.
/// A step of such manifests stays if the `edited` objects alone need no order.
pub(super) fn retain_edited(steps: &mut Vec<Vec<ApplyRequest<'_>>>, edited: &HashSet<usize>) {
    let has_edit =
        |step: &[ApplyRequest<'_>]| step.iter().any(|request| edited.contains(&request.id));
    let is_sufficient = steps.iter().filter(|step| has_edit(step)).count() > 1;
    for step in steps.iter_mut().filter(|step| is_sufficient || has_edit(step)) {
        step.retain(|request| edited.contains(&request.id));
    }
    steps.retain(|step| !step.is_empty());
}
