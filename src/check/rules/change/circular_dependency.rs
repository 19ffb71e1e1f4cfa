use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::base::finding::Finding;
use crate::check::rules::FindingBuilder;

rule!(
    "change/circular-dependency",
    Change,
    Warning,
    Apply,
    "A profile update and a Shoot update depend on each other, so neither can be applied first."
);

pub(crate) fn report(profile: &DecodedObject<'_>, out: &mut Vec<Finding>) {
    let message = format!(
        "this change cannot be applied in any order, because the updates to {} and to the \
         objects that use it depend on each other",
        messages::describe_object(profile)
    );
    let report = FindingBuilder::new(profile.name_at().span, "", message).help(
        "split the change into two pull requests: (1) add the new entries to the profile and update the objects that use it; (2) remove the old entries",
    );
    RULE.reporter_of(profile, out).report(report);
}
