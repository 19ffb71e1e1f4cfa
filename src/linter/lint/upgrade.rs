//! Identifies the findings that a change of the Gardener release causes.

use std::collections::HashSet;

use crate::base::finding::Finding;
use crate::base::release::GardenerRelease;

/// Removes and returns the findings that the same files did not have `before` moving to `target`.
pub(crate) fn take_upgrade_findings(
    before: &[Finding],
    after: &mut Vec<Finding>,
    target: GardenerRelease,
) -> Vec<Finding> {
    let key = |finding: &Finding| (finding.rule, finding.place, finding.field.clone());
    let existing: HashSet<_> = before.iter().map(key).collect();
    let mut caused: Vec<Finding> =
        after.extract_if(.., |finding| !existing.contains(&key(finding))).collect();
    for finding in &mut caused {
        finding.message = format!("after the switch to {target}: {}", finding.message);
    }
    caused
}
