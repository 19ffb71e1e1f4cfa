use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{self, quoted};
use cpcap_base::finding::Finding;
use cpcap_gardener::apply::VersionField;

use crate::rules::FindingBuilder;

rule! {
    name: "change/implicit-update",
    summary: "Reapplying an unchanged Shoot changes its version, because the manifest sets only a partial \
     version.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: SideEffect(ImplicitUpdate),
    role: Change,
    check: Apply,
}

pub fn report(
    shoot: &DecodedObject<'_>,
    field: &VersionField<'_>,
    [stored, resolved]: [&str; 2],
    out: &mut Vec<Finding>,
) {
    let message = format!(
        "the next apply of {} changes {field} from {} to {}, outside the maintenance window. The \
         manifest sets the partial version {}, which the API server resolves on every apply",
        messages::describe_object(shoot),
        quoted(stored),
        quoted(resolved),
        quoted(*field.version)
    );
    let report = FindingBuilder::new(field.version.span, field.path(), message)
        .value(resolved)
        .help(format!("to stay on the current version, set {} in the manifest", quoted(stored)));
    RULE.object_reporter(shoot, out).report(report);
}

/// Explains the errors at a partial version that the manifest has not changed.
pub fn explain_rejection(field: &VersionField<'_>, stored: &str, findings: &mut [Finding]) {
    for finding in findings {
        if finding.error_type.is_some() && finding.place.span == field.version.span {
            finding.help = Some(format!(
                "the Shoot manifest sets only {0}, so the API server picks the full version. \
                 With the new profile, it no longer picks {1}. Set {1} in the manifest before \
                 you change the profile",
                quoted(*field.version),
                quoted(stored)
            ));
        }
    }
}
