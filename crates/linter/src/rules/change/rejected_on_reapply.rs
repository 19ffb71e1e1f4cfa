use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;

use crate::rules::FindingBuilder;

rule! {
    name: "change/rejected-on-reapply",
    summary: "A manifest is accepted once, but rejected when it is applied again.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: SideEffect(RejectedOnReapply),
    role: Change,
    check: Apply,
}

pub fn report(item: &DecodedObject<'_>, rejection: &Finding, out: &mut Vec<Finding>) {
    let message = format!(
        "this update is accepted, but applying the same manifest again will fail. The second \
         apply reports: {}",
        rejection.message
    );
    let report = FindingBuilder::for_finding(item, rejection, message);
    let help = match rejection.field.last_name() {
        _ if item.body.profile().is_some() => {
            "write the images in the parent's format. The API server converts them only if the \
             object changes"
        }
        "cloudProfileName" => "replace `cloudProfileName` with `cloudProfile`",
        _ => "set the full version in the manifest",
    };
    RULE.object_reporter(item, out).report(report.help(help));
}
