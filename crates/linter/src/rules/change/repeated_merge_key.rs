use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_gardener::apply::{RepeatedKey, repeated_keys};

use crate::rules::FindingBuilder;

rule! {
    name: "change/repeated-merge-key",
    summary: "Two list entries have the same name or version, so `kubectl apply` cannot tell them apart.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(NoEffect),
    role: Change,
    check: Apply,
}

/// Reports repeated keys, given the object's other `findings`. Without server-side apply, keys that
/// validation already reports are skipped.
pub(crate) fn report(item: &DecodedObject<'_>, mode: ApplyMode, findings: &mut Vec<Finding>) {
    let is_rejected = mode.is_server_side();
    if !item.is_decoded()
        || mode == ApplyMode::Replace
        || !is_rejected && item.object.kind == ObjectKind::Shoot
    {
        return;
    }
    let errors = findings.iter().filter(|finding| finding.severity == Severity::Error);
    let reported: HashSet<_> = errors.map(|finding| finding.place.span).collect();
    for repeated in repeated_keys(item.cursor()) {
        if is_rejected {
            let report = report_repeated_key(&repeated, "server-side apply rejects the manifest");
            RULE.object_reporter(item, findings)
                .report(report.severity(Severity::Error).origin(Origin::Decode));
        } else if !reported.contains(&repeated.key.span) {
            RULE.object_reporter(item, findings).report(report_repeated_key(&repeated, MERGED));
        }
    }
}

const MERGED: &str =
    "a client-side update merges the two entries, and server-side apply rejects the manifest";

/// Replaces the duplicate errors of a client-side update, which validation never sees.
pub fn merge_duplicates(item: &DecodedObject<'_>, findings: &mut Vec<Finding>) {
    let is_duplicate = |finding: &Finding| finding.error_type == Some(ErrorType::Duplicate);
    if !findings.iter().any(is_duplicate) {
        return;
    }
    let repeated = repeated_keys(item.cursor());
    let keys: HashSet<u32> = repeated.iter().map(|repeated| repeated.key.span.end).collect();
    findings.retain(|finding| {
        finding.rule != RULE.name
            && !(is_duplicate(finding) && keys.contains(&finding.place.span.end))
    });
    for repeated in &repeated {
        RULE.object_reporter(item, findings).report(report_repeated_key(repeated, MERGED));
    }
}

fn report_repeated_key(repeated: &RepeatedKey<'_>, effect: &str) -> FindingBuilder {
    FindingBuilder::new(
        repeated.key.span,
        &repeated.entry,
        format!("{} is listed twice: {effect}", quoted(*repeated.key)),
    )
    .value(*repeated.key)
    .also(repeated.first, "also listed here")
    .help("remove one of the entries")
}
