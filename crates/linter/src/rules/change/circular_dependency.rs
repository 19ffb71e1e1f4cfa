use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_base::finding::Finding;
use cpcap_base::message::Message;

use crate::rules::FindingBuilder;

rule! {
    name: "change/circular-dependency",
    summary: "A profile update and a Shoot update depend on each other, so neither can be applied first.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(Unusable),
    implication: Condition,
    role: Change,
    check: Apply,
}

/// `shares_dry_run` is whether the profile is only applied if a dry run of its users succeeds.
pub fn report(profile: &DecodedObject<'_>, shares_dry_run: bool, out: &mut Vec<Finding>) {
    let message = Message::new("this change cannot be applied in any order").append(format!(
        ", because the updates to {} and to the objects that use it depend on each other",
        messages::describe_object(profile)
    ));
    let help = if shares_dry_run {
        "split the change into three pull requests: (1) add the new entries to the profile; (2) \
         update the objects that use it; (3) remove the old entries"
    } else {
        "split the change into two pull requests: (1) add the new entries to the profile and \
         update the objects that use it; (2) remove the old entries"
    };
    let report = FindingBuilder::new(profile.name_at().span, "", message).help(help);
    RULE.object_reporter(profile, out).report(report);
}
