//! Identifies the findings that a change of the Gardener release or its feature gates causes.

use std::collections::HashSet;

use cpcap_base::config::Deployment;
use cpcap_base::finding::Finding;

/// Removes and returns the findings that the same files did not have `before` moving to `target`.
pub fn take_upgrade_findings(
    before: &[Finding],
    after: &mut Vec<Finding>,
    target: &Deployment,
) -> Vec<Finding> {
    let key = |finding: &Finding| (finding.rule, finding.place, finding.field.clone());
    let existing: HashSet<_> = before.iter().map(key).collect();
    let mut caused: Vec<Finding> =
        after.extract_if(.., |finding| !existing.contains(&key(finding))).collect();
    let cause = if target.previous_release.is_some() {
        format!("after the switch to {}", target.release)
    } else {
        "with the new feature gates".to_owned()
    };
    for finding in &mut caused {
        finding.set_message(finding.to_message().prepend(&format!("{cause}: ")));
    }
    caused
}
