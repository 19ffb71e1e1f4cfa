use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::finding::Finding;
use cpcap_base::message::Message;
use cpcap_gardener::apply::PopulatedField;

use crate::rules::FindingBuilder;

rule! {
    name: "change/assumed-default",
    summary: "A change is accepted only if the landscape uses Gardener's usual default for a field.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Advice,
    implication: Condition,
    role: Change,
    check: Apply,
}

/// Reports that `value`, which the change adds or removes, is taken to be the field's default.
pub fn report(
    shoot: &DecodedObject<'_>,
    field: &PopulatedField,
    value: &str,
    out: &mut Vec<Finding>,
) {
    let message = Message::new(format!(
        "cpcap assumes that {} is {}",
        quoted(value),
        field.describe_default()
    ))
    .explain("Otherwise the API server rejects this change, because the field is immutable");
    let written = field.value_in(shoot.cursor());
    let help = if written.is_set() {
        "compare it with the live Shoot, or pass an export of that Shoot with `--stored FILE`"
    } else {
        "if it is not, keep the field in the manifest"
    };
    let report = FindingBuilder::new(written.at(), field.path, message);
    RULE.object_reporter(shoot, out).report(report.help(help));
}
