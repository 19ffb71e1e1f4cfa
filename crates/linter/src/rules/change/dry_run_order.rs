use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_base::finding::Finding;
use cpcap_base::message::Message;

use crate::rules::FindingBuilder;
use crate::rules::change::apply_order::describe_steps;

rule! {
    name: "change/dry-run-order",
    summary: "An object needs another part of the same change, so Flux's dry run rejects it.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    verdict: Advice,
    role: Change,
    check: Apply,
}

pub const CAUSE: &str =
    "the change must be split, because Flux dry-runs every object before it applies any";

/// Advises to merge each of `steps` separately.
pub fn describe_split(steps: &[Vec<&DecodedObject<'_>>]) -> String {
    format!(
        "split the change into {} pull requests, and merge each after the previous one has been \
         applied: {}",
        steps.len(),
        describe_steps(steps)
    )
}

/// Reports an object whose dry run fails with `rejection`, or because its profile is new.
pub fn report(
    item: &DecodedObject<'_>,
    rejection: Option<&Finding>,
    help: &str,
    out: &mut Vec<Finding>,
) {
    let report = match rejection {
        Some(rejection) => {
            let message =
                Message::new(CAUSE).explain(format!("At that point, {}", rejection.message));
            FindingBuilder::for_finding(item, rejection, message)
        }
        None => FindingBuilder::new(
            item.name_at().span,
            "",
            Message::new(CAUSE).explain(format!(
                "At that point, the profile that {} refers to does not exist",
                messages::describe_object(item)
            )),
        ),
    };
    RULE.object_reporter(item, out).report(report.help(help));
}
