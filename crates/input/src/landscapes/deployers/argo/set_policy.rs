//! Applies the settings that keep an ApplicationSet from updating or deleting its Applications.

use serde_json::{Value, json};

use crate::landscapes::deployers::argo::application::Application;
use crate::landscapes::deployers::argo::budget::digest;
use crate::landscapes::deployers::argo::ignored_fields::convert_jq_path;
use crate::landscapes::deployers::definition::Definition;
use crate::landscapes::deployers::unit::{DeploymentUnit, GapScope, UnitGap};
use crate::landscapes::files::content::{list_at, string_at, strings_in};

/// `spec` is that of `owner`.
pub(super) fn apply(
    spec: &Value,
    application: &Application,
    owner: &Definition,
    unit: &mut DeploymentUnit,
) {
    let policy = string_at(spec, "/syncPolicy/applicationsSync");
    unit.apply.generator_keeps_units = matches!(policy, "create-only" | "create-update");
    let (setting, pointers) = match policy {
        "create-only" | "create-delete" => ("applicationsSync", vec![String::new()]),
        _ => ("ignoreApplicationDifferences", list_ignored(spec, application.name())),
    };
    if pointers.is_empty() {
        return;
    }
    let values: Vec<_> = pointers.iter().map(|path| application.object.pointer(path)).collect();
    unit.gaps.push(UnitGap {
        file: owner.file.clone(),
        line: None,
        problem: format!(
            "sets `{setting}`, so the edit may not reach the existing Application `{}`",
            application.name()
        ),
        help: "edit that Application in Argo CD too".to_owned(),
        cause: json!([setting, digest(&pointers)]),
        scope: GapScope::Frozen(digest(&values)),
    });
}

/// Returns JSON pointers that cover the ignored fields. A filter may select anything in its input.
fn list_ignored(spec: &Value, name: &str) -> Vec<String> {
    let mut pointers = Vec::new();
    for rule in list_at(spec, "/ignoreApplicationDifferences") {
        if ["", name].contains(&string_at(rule, "/name")) {
            pointers.extend(strings_in(&rule["jsonPointers"]).into_iter().map(str::to_owned));
            for expression in strings_in(&rule["jqPathExpressions"]) {
                let start = expression.split("[]").next().unwrap_or_default();
                pointers.push(convert_jq_path(start).unwrap_or_default());
            }
        }
    }
    pointers
}
