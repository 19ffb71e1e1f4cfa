use crate::base::model::shape::{Expected, Found, ShapeKind, ShapeProblem};
use crate::check::rules::schema::problems;
use crate::check::rules::schema::types::{self, About};
use crate::check::rules::{ObjectView, Reporter, messages};

rule!(
    "schema/wrong-type",
    Decode,
    Error,
    Object(check),
    "A value has the wrong type for its field.",
    Part
);

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for problem in problems(view, &RULE) {
        let ShapeKind::WrongType { expected, found } = problem.kind else {
            continue;
        };
        let mismatch = About {
            view,
            problem,
            what: what(problem),
        };
        reporter.report(match (expected, found) {
            (Expected::String, Found::Number | Found::Bool(_)) => types::unquoted(&mismatch),
            (Expected::Bool | Expected::Integer | Expected::Number, Found::String) => {
                types::quoted(&mismatch, expected)
            }
            (Expected::List, Found::Map) => types::map_for_list(&mismatch),
            (Expected::List, _) => types::one_for_list(&mismatch),
            (Expected::Object, Found::String | Found::Number | Found::Bool(_)) => {
                types::name_for_object(&mismatch)
            }
            (Expected::Map | Expected::Object, Found::List) => types::list_for_map(&mismatch),
            _ => types::other(&mismatch, expected, found),
        });
    }
}

/// Describes the field or list entry for a message.
fn what(problem: &ShapeProblem) -> String {
    let name = messages::quoted(problem.field.last_name());
    if problem.field.is_element() {
        format!("an entry of {name}")
    } else {
        name
    }
}
