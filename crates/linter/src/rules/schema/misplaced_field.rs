use cpcap_base::message::Message;
use cpcap_base::model::shape::ShapeKind;
use cpcap_gardener::field_support::join_advice;

use crate::rules::schema::location::enclosing_objects;
use crate::rules::schema::lookup::{self, CorrectLocation};
use crate::rules::schema::{describe_workaround, select_problems, unknown_field};
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/misplaced-field",
    summary: "A field is at the wrong level, or in the wrong kind of object.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let mut intended = None;
        let ShapeKind::UnknownField { name, .. } = &problem.kind else {
            continue;
        };
        let Some(origin) = lookup::correct_location(view, problem) else {
            continue;
        };
        let is_definitions = matches!(name.as_str(), "machineCapabilities" | "capabilities");
        // Only a release that cpcap does not know can have moved a field.
        let mut workaround = None;
        if view.item.release().is_newer_than_known() {
            workaround = describe_workaround(view, problem);
        }
        let (message, help) = match origin {
            CorrectLocation::Parent if is_definitions => (
                Message::new(format!("a NamespacedCloudProfile has no field `{name}`"))
                    .append(": it inherits its parent's capability definitions"),
                "define capabilities in `spec.machineCapabilities` of the parent CloudProfile. \
                 This profile can then use them"
                    .to_owned(),
            ),
            CorrectLocation::Parent => (
                Message::new(format!("a NamespacedCloudProfile has no field `{name}`"))
                    .append(": only its parent CloudProfile sets it"),
                format!("set `spec.{name}` in the parent CloudProfile, and remove it here"),
            ),
            CorrectLocation::Child => (
                Message::new(format!("a CloudProfile has no field `{name}`"))
                    .append(": only a NamespacedCloudProfile has a parent"),
                "write `kind: NamespacedCloudProfile`, or remove the field".to_owned(),
            ),
            CorrectLocation::Path(path) => (
                Message::new(format!("the field `{name}` belongs at `{}`", path.pattern())),
                if enclosing_objects(view, &path).1.is_some() {
                    format!("remove it here: `{path}` already has a value")
                } else {
                    intended = Some(path.clone());
                    format!("move it to `{path}`")
                },
            ),
        };
        let workaround = workaround.map(|workaround| {
            format!("{workaround} (checked against {})", super::describe_decoder(view, problem))
        });
        let report = FindingBuilder::new(problem.span, &problem.field, message)
            .special_case_of(&unknown_field::RULE)
            .value(name)
            .help(join_advice(Some(help), workaround).unwrap_or_default());
        reporter.report(match intended {
            Some(path) => report.intended_field(path),
            None => report,
        });
    }
}
