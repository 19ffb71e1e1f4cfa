use cpcap_base::model::shape::{ActualValue, ExpectedType, ShapeKind, ShapeProblem};

use crate::rules::schema::select_problems;
use crate::rules::schema::type_mismatch::{self, TypeMismatch};
use crate::rules::{ObjectView, Reporter, messages};

rule! {
    name: "schema/wrong-type",
    summary: "A value has the wrong type for its field.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ShapeKind::WrongType { expected, found } = problem.kind else {
            continue;
        };
        let mismatch = TypeMismatch { view, problem, description: describe_field(problem) };
        reporter.report(match (expected, found) {
            (ExpectedType::String, ActualValue::Number | ActualValue::Bool(_)) => {
                type_mismatch::report_unquoted(&mismatch)
            }
            (
                ExpectedType::Bool | ExpectedType::Integer | ExpectedType::Number,
                ActualValue::String,
            ) => type_mismatch::report_quoted(&mismatch, expected),
            (ExpectedType::List, ActualValue::Map) => type_mismatch::report_map_for_list(&mismatch),
            (ExpectedType::List, _) => type_mismatch::report_scalar_for_list(&mismatch),
            (
                ExpectedType::Object,
                ActualValue::String | ActualValue::Number | ActualValue::Bool(_),
            ) => type_mismatch::report_scalar_for_object(&mismatch),
            (ExpectedType::Map | ExpectedType::Object, ActualValue::List) => {
                type_mismatch::report_list_for_map(&mismatch)
            }
            _ => type_mismatch::report_generic(&mismatch, expected, found),
        });
    }
}

/// Describes the field or list entry for a message.
fn describe_field(problem: &ShapeProblem) -> String {
    let name = messages::quoted(problem.field.last_name());
    if problem.field.is_element() { format!("an entry of {name}") } else { name }
}
