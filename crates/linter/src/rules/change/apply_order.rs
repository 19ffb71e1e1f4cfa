use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::units::ApplyUnit;

use crate::rules::FindingBuilder;

rule! {
    name: "change/apply-order",
    summary: "The objects of a change must be applied in a particular order.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: ApplyOrder,
    implication: Condition,
    role: Change,
    check: Apply,
}

/// Lists the objects of each step, as in `(1) …; (2) …`.
pub(super) fn describe_steps(steps: &[Vec<&DecodedObject<'_>>]) -> String {
    let describe = |(step, number): (&Vec<&DecodedObject<'_>>, usize)| {
        let objects: Vec<String> =
            step.iter().map(|item| messages::describe_object(item)).collect();
        format!("({number}) {}", messages::join_truncated(&objects, 3, 4))
    };
    let steps: Vec<String> = steps.iter().zip(1..).map(describe).collect();
    steps.join("; ")
}

/// Reports the `steps` of a change on `dependent`, the first object that cannot be applied first.
pub fn report(
    dependent: &DecodedObject<'_>,
    steps: &[Vec<&DecodedObject<'_>>],
    needs_second_pass: bool,
    waits_for_status: bool,
    out: &mut Vec<Finding>,
) {
    let help = if waits_for_status {
        "Shoots are validated against the NamespacedCloudProfile's status, so wait until Gardener \
         has updated it. If a Shoot is rejected, apply everything again"
    } else {
        "if you use a different order, the first `kubectl apply` fails and has to be repeated"
    };
    let report = FindingBuilder::new(
        dependent.name_at().span,
        "",
        format!("apply in this order: {}", describe_steps(steps)),
    )
    .severity(if needs_second_pass { Severity::Warning } else { Severity::Note })
    .help(help);
    RULE.object_reporter(dependent, out).report(report);
}

/// Reports an object that the old profile admits and the new profile rejects.
pub fn report_before_profile(item: &DecodedObject<'_>, out: &mut Vec<Finding>) {
    let message = format!(
        "{} is accepted with the old profile, but not with the new one",
        messages::describe_object(item)
    );
    let report = FindingBuilder::new(item.name_at().span, "", message).help(
        "if both changes are intended, apply this object first and change the profile in a \
         second pull request",
    );
    RULE.object_reporter(item, out).report(report);
}

/// Reports an object that needs a part of the change which waits for it, for the given `reason`.
/// Without a `rejection`, that part is its profile.
pub fn report_deadlock(
    item: &DecodedObject<'_>,
    rejection: Option<&Finding>,
    reason: &str,
    help: &str,
    out: &mut Vec<Finding>,
) {
    let message = Message::new("the rest of the change has to be applied first, but is not")
        .append(format!(": {reason}"));
    let report = match rejection {
        Some(rejection) => {
            let message = message.explain(format!("Until then, {}", rejection.message));
            FindingBuilder::for_finding(item, rejection, message)
        }
        None => {
            let message =
                message.explain("Until then, the profile that it refers to does not exist");
            FindingBuilder::new(item.name_at().span, "", message)
        }
    };
    RULE.object_reporter(item, out).report(as_rejection(report).help(help));
}

/// Reports an object whose unit never starts, because it is or waits for `unit`.
pub fn report_cycle(item: &DecodedObject<'_>, unit: &ApplyUnit, out: &mut Vec<Finding>) {
    let message = format!(
        "this object is never applied, because the dependencies of {} form a cycle",
        unit.id
    );
    let mut report = FindingBuilder::new(item.name_at().span, "", message);
    if let Some(definition) = unit.definition {
        report = report.also_in(definition, format!("the {}", unit.id.kind));
    }
    let report = as_rejection(report).help("remove one of the dependencies");
    RULE.object_reporter(item, out).report(report);
}

fn as_rejection(report: FindingBuilder) -> FindingBuilder {
    report.severity(Severity::Error).origin(Origin::Admission)
}
