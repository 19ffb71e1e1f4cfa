use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::yaml::{NodeId, NodeValue};
use cpcap_edit::{map_to_definitions, names_to_objects, nest_scalar, remove_entry, rename_key};
use cpcap_gardener::release_fields::find_field_change;
use cpcap_gardener::renamed_fields::{FieldMigration, find_rename};

use crate::rules::schema::location::enclosing_objects;
use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/renamed-field",
    summary: "A field comes from a draft or an earlier version of the API, and has been renamed or \
     removed.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Object(check),
    scope: Part,
}

/// The switches for which `false` asks for the current behavior. In contrast,
/// `allowPrivilegedContainers: false` asks for a restriction that needs a replacement.
const REMOVED_FEATURES: [&str; 2] = ["enableStaticTokenKubeconfig", "enableBasicAuthentication"];

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ShapeKind::UnknownField { name, owner, .. } = &problem.kind else {
            continue;
        };
        let Some(rename) = find_rename(owner, name) else {
            continue;
        };
        let removal = find_field_change(view.item.object.kind.as_str(), &problem.field)
            .map(|change| format!(" (since Gardener {})", change.release));
        let message =
            format!("the field `{name}` {}{}", rename.status, removal.unwrap_or_default());
        let mut help = rename.help.to_owned();
        if let FieldMigration::Stage(classification) = rename.change {
            let date = view.item.document.tree.raw(problem.node, view.item.text);
            help = format!(
                "{help}. This field becomes the stage `{{classification: {classification}, \
                 startTime: {date}}}`"
            );
        }
        let report =
            FindingBuilder::new(problem.span, &problem.field, message).value(name).help(help);
        let steps = enclosing_objects(view, &problem.field).0;
        reporter.report(match (problem.key, steps.last()) {
            (Some(key), Some(step)) => {
                add_migration_fix(report, view, problem, rename.change, key, step.node)
            }
            _ => report,
        });
    }
}

fn add_migration_fix(
    report: FindingBuilder,
    view: &ObjectView<'_>,
    problem: &ShapeProblem,
    change: FieldMigration,
    key: NodeId,
    map: NodeId,
) -> FindingBuilder {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let is_absent = |name: &str| tree.get(map, name).is_none();
    match change {
        FieldMigration::Key(name) if is_absent(name) => {
            let edit = rename_key(tree, text, key, name);
            report.maybe_safe_fix(format!("rename to `{name}`"), edit)
        }
        FieldMigration::Definitions if is_absent("machineCapabilities") => {
            let list = tree.value(problem.node) == NodeValue::Sequence;
            let values =
                if list { Some(Vec::new()) } else { map_to_definitions(tree, text, problem.node) };
            match values.zip(rename_key(tree, text, key, "machineCapabilities")) {
                Some((values, edit)) => report
                    .safe_fix("write it as `machineCapabilities`", [vec![edit], values].concat()),
                None => report,
            }
        }
        FieldMigration::Zones if is_absent("zones") => {
            match names_to_objects(tree, text, problem.node, "name")
                .zip(rename_key(tree, text, key, "zones"))
            {
                Some((zones, edit)) => {
                    report.safe_fix("write it as `zones`", [vec![edit], zones].concat())
                }
                None => report,
            }
        }
        FieldMigration::Under(parent, name)
            if is_absent(parent) && is_only_moved_field(view, map, parent) =>
        {
            let edit = nest_scalar(tree, text, map, (key, problem.node), parent, name);
            report.maybe_unsafe_fix(format!("move it to `{parent}.{name}`"), edit)
        }
        FieldMigration::Removed
            if REMOVED_FEATURES.contains(&tree.key(key))
                && tree.value(problem.node) == NodeValue::Bool(false) =>
        {
            match remove_entry(tree, text, map, key) {
                Some(edit) => report.safe_fix("remove the field", vec![edit]),
                None => report.removable(),
            }
        }
        FieldMigration::Removed => report.removable(),
        _ => report,
    }
}

/// Whether exactly one field moves under `parent`. Two such fixes would create the parent twice.
fn is_only_moved_field(view: &ObjectView<'_>, map: NodeId, parent: &str) -> bool {
    let tree = &view.item.document.tree;
    let moves = |name: &str| {
        ["v1beta1.Worker", "v1beta1.MachineImageVersion"].iter().any(|owner| {
            find_rename(owner, name).is_some_and(
                |rename| matches!(rename.change, FieldMigration::Under(to, _) if to == parent),
            )
        })
    };
    tree.entries(map).filter(|entry| moves(tree.key(entry.key))).count() == 1
}
