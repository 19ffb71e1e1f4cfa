use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::base::deployment::ApplyMode;
use crate::base::finding::Finding;
use crate::check::rules::FindingBuilder;

rule!(
    "change/circular-dependency",
    Change,
    Warning,
    Apply,
    "A profile update and a Shoot update depend on each other, so neither can be applied first."
);

pub(crate) fn report(profile: &DecodedObject<'_>, mode: ApplyMode, out: &mut Vec<Finding>) {
    let message = format!(
        "this change cannot be applied in any order, because the updates to {} and to the \
         objects that use it depend on each other",
        messages::describe_object(profile)
    );
    let help = if mode == ApplyMode::Flux {
        "split the change into three pull requests: (1) add the new entries to the profile; (2) \
         update the objects that use it; (3) remove the old entries"
    } else {
        "split the change into two pull requests: (1) add the new entries to the profile and \
         update the objects that use it; (2) remove the old entries"
    };
    let report = FindingBuilder::new(profile.name_at().span, "", message).help(help);
    RULE.reporter_of(profile, out).report(report);
}
