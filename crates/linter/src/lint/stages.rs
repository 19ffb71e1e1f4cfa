//! The API server stops at the first stage that rejects a request. cpcap also reports the errors of
//! later stages and marks them as deferred.

use cpcap_base::finding::{Finding, Severity, Stage};

/// Appends an object's findings to `out`, marking those after the first failing stage. Decoding and
/// profile metadata errors defer nothing: recorded responses list them with other errors.
pub(super) fn defer_later_stages(findings: Vec<Finding>, out: &mut Vec<Finding>) {
    let first =
        findings.iter().filter(|finding| can_defer_others(finding)).filter_map(failing_stage).min();
    out.extend(findings.into_iter().map(|finding| {
        if first.is_some() && failing_stage(&finding) > first {
            finding.deferred()
        } else {
            finding
        }
    }));
}

/// The stage at which a finding rejects the request, unless it is already deferred.
fn failing_stage(finding: &Finding) -> Option<Stage> {
    if finding.severity == Severity::Error && !finding.afterwards { finding.stage } else { None }
}

fn can_defer_others(finding: &Finding) -> bool {
    finding.stage != Some(Stage::Decoding)
        && (finding.field.after(["metadata"]).is_none() || finding.subject.kind() == "Shoot")
}
