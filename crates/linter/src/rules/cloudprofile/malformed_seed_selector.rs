use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::LabelRequirement;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::spelling::near;

use crate::rules::cloudprofile::labels;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, paths};

rule! {
    name: "cloudprofile/malformed-seed-selector",
    summary: "`spec.seedSelector` is not a valid Kubernetes label selector.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(selector) = &view.profile.seed_selector else {
        return;
    };
    let path = paths::SPEC.field("seedSelector");
    let labels_path = path.field("matchLabels");
    for (key, value) in selector.match_labels.iter() {
        labels::validate_key(*key, &labels_path, reporter);
        labels::validate_value(*key, *value, &labels_path, reporter);
    }
    let expressions = path.field("matchExpressions");
    for (index, requirement) in selector.match_expressions.iter().enumerate() {
        check_expression(view, requirement, &expressions.index(index), reporter);
    }
}

fn check_expression(
    view: &ProfileView<'_>,
    requirement: &LabelRequirement<'_>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    let LabelRequirement { key, operator, values, .. } = requirement;
    let cut_off = |missing: bool| missing && view.item.document.incomplete;
    let takes_values = match **operator {
        "In" | "NotIn" => Some(true),
        "Exists" | "DoesNotExist" => Some(false),
        _ => None,
    };
    match takes_values {
        Some(true) if values.is_empty() && !cut_off(true) => {
            let message = format!(
                "operator `{}` compares `{}` with a list of values, but the list is missing",
                **operator, **key
            );
            reporter.report(
                FindingBuilder::new(values.span, path.field("values"), message)
                    .error(ErrorType::Required)
                    .also(operator.span, "this operator needs values")
                    .help(
                        "list `values`, or use `Exists` or `DoesNotExist` where only the label's \
                         presence matters",
                    ),
            );
        }
        Some(false) if !values.is_empty() => {
            let message = format!(
                "operator `{}` only checks whether label `{}` exists, so it must not have values",
                **operator, **key
            );
            reporter.report(
                FindingBuilder::new(values.span, path.field("values"), message)
                    .error(ErrorType::Forbidden)
                    .also(operator.span, "this operator takes no values")
                    .help("remove `values`, or use `In` or `NotIn`"),
            );
        }
        None if !cut_off(operator.is_empty()) => {
            reporter.report(report_unknown_operator(view, *operator, path));
        }
        _ => {}
    }
    if !cut_off(key.is_empty()) {
        labels::validate_key(*key, &path.field("key"), reporter);
    }
    let list = path.field("values");
    for (index, value) in values.iter().enumerate() {
        labels::validate_value(*key, *value, &list.index(index), reporter);
    }
}

const OPERATORS: [&str; 4] = ["In", "NotIn", "Exists", "DoesNotExist"];

fn report_unknown_operator(
    view: &ProfileView<'_>,
    operator: Spanned<&str>,
    path: &Path<'_>,
) -> FindingBuilder {
    let choice = "use `In`, `NotIn`, `Exists` or `DoesNotExist`";
    let message = if operator.is_empty() {
        "the expression has no operator".to_owned()
    } else {
        format!("`{}` is not a label selector operator", operator.escape_debug())
    };
    let report = FindingBuilder::new(operator.span, path.field("operator"), message)
        .error(ErrorType::Invalid)
        .value(*operator);
    let Some(intended) = near(*operator, OPERATORS) else {
        return report.help(choice);
    };
    let report = report.help(format!("did you mean `{intended}`? {choice}"));
    edit::correct_keyword(report, view.item.text, operator, intended)
}
