use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::Severity;
use cpcap_base::model::likeness::is_typical_value;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::{Field, Shape};
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::model::spelling::{Typo, classify_typo, list_nearest, near};
use cpcap_base::yaml::{NodeId, NodeValue, Tree};
use cpcap_edit::rename_key;
use cpcap_gardener::field_support::{FieldSupport, UnknownField, join_advice};
use cpcap_gardener::release_fields::find_field_change;
use cpcap_gardener::shoot::validation::Extension;

use crate::rules::schema::location::{EnclosingObject, enclosing_objects};
use crate::rules::schema::lookup::{self, find_field_paths};
use crate::rules::schema::{describe_workaround, select_problems};
use crate::rules::{FindingBuilder, ObjectView, Reporter, lookalike, messages};

rule! {
    name: "schema/unknown-field",
    summary: "A field is not in the object's schema.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    verdict: Remark,
    implication: GapIfWarning,
    check: Object(check),
    scope: Part,
}

/// Maximum number of valid fields listed in the help.
const MAX_LISTED_FIELDS: usize = 14;
/// Maximum number of other locations suggested for a field.
const MAX_SUGGESTED_PATHS: usize = 2;

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    // Fields that an object already has are never suggested.
    let mut present: BTreeMap<NodeId, BTreeSet<&str>> = BTreeMap::new();
    report_unconfirmed_fields(view, reporter);
    for problem in select_problems(view, &RULE) {
        let ShapeKind::UnknownField { name, is_one_of_many, .. } = &problem.kind else {
            continue;
        };
        if let Some(change) = find_field_change(view.item.object.kind.as_str(), &problem.field) {
            let release = view.item.release();
            let (message, help) = if release.includes(change) {
                (
                    format!("`{name}` was removed in Gardener {}", change.release),
                    "remove it, or set --gardener-version if you run an older release",
                )
            } else {
                (
                    format!("`{name}` {}, and is unknown in {release}", change.requirement()),
                    "remove it, or upgrade Gardener first",
                )
            };
            reporter.report(
                FindingBuilder::new(problem.span, &problem.field, message)
                    .value(name)
                    .help(help)
                    .removable(),
            );
            continue;
        }
        if *is_one_of_many {
            let message = format!("`{name}` is one of many unknown fields");
            reporter.report(
                FindingBuilder::new(problem.span, &problem.field, message)
                    .value(name)
                    .help("fix the earlier unknown fields first"),
            );
            continue;
        }
        let steps = enclosing_objects(view, &problem.field).0;
        if let Some(step) = steps.last() {
            let known = || {
                tree.entries(step.node)
                    .filter_map(|entry| step.object_type.field(tree.key(entry.key)))
                    .map(|field| field.name)
                    .collect()
            };
            let present = present.entry(step.node).or_insert_with(known);
            reporter.report(report(view, problem, name, step, present));
        }
    }
}

/// Warns about the unknown fields that the garden may have.
fn report_unconfirmed_fields(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let item = view.item;
    let classifier = view.item.field_classifier();
    let may_have_any =
        classifier.evidence.has_base() || classifier.release.is_newer_than_snapshots();
    if !may_have_any || item.source.is_stored() {
        return;
    }
    for (field, support) in item.unchecked_fields(view.settings.preview) {
        if support == FieldSupport::Confirmed || !is_decoded(view, &field) {
            continue;
        }
        let reason = match (field.section.extension, support) {
            (Some(_), _) => {
                format!("it may be newer than {}", field.section.describe_version())
            }
            (None, FieldSupport::MaybeNewer) => {
                format!("it may be new in Gardener {}", item.release())
            }
            (None, _) => "your Gardener may have it".to_owned(),
        };
        let name = field.name();
        let message =
            format!("cpcap does not know the field `{name}` and did not check it; {reason}");
        let path = classifier.find_intended_path(&field);
        let advice = match (path, near(name, field.known_siblings())) {
            (Some(path), _) => format!("it probably belongs at `{}`", path.pattern()),
            (None, Some(intended)) => format!("did you mean `{intended}`?"),
            (None, None) => "check its spelling and position".to_owned(),
        };
        let help = join_advice(Some(advice), classifier.describe_workaround(&field));
        reporter.report(
            FindingBuilder::new(field.span, &field.path, message)
                .severity(Severity::Warning)
                .value(name)
                .help(help.unwrap_or_default()),
        );
    }
}

/// Whether the component that decodes a field is among those that are simulated.
fn is_decoded(view: &ObjectView<'_>, field: &UnknownField) -> bool {
    let Some(extension) = field.section.extension else {
        return true;
    };
    if view.item.body.profile().is_some() {
        return view.part.is_some_and(|part| !part.is_foreign());
    }
    let provider = view.item.cursor().field("spec").field("provider");
    let selected = view.settings.provider_rules.of(*provider.field("type").string());
    selected.is_some_and(|name| match Extension::find_addon(extension) {
        Some((addon, section)) => !addon.reads_plain_json(section),
        None => name == extension || Extension::find_network(extension).is_some(),
    })
}

fn report(
    view: &ObjectView<'_>,
    problem: &ShapeProblem,
    name: &str,
    step: &EnclosingObject,
    present: &BTreeSet<&str>,
) -> FindingBuilder {
    let kind = view.item.object.kind.as_str();
    let owner = if step.path.is_root() {
        format!("a {kind}")
    } else if step.path.is_element() {
        format!("an entry of `{}`", step.path.last_name())
    } else {
        format!("`{}`", step.path.last_name())
    };
    let workaround = describe_workaround(view, problem);
    let release = match workaround {
        Some(_) => format!(" as of {}", super::describe_decoder(view, problem)),
        None => String::new(),
    };
    let with_workaround =
        |advice: String| join_advice(Some(advice), workaround.clone()).unwrap_or_default();
    let message = format!("{owner} has no field `{name}`{release}");
    let report = FindingBuilder::new(problem.span, &problem.field, message).value(name);
    let tree = &view.item.document.tree;
    if let Some(help) = lookalike::suggest_replacement(name) {
        return report.help(help);
    }
    if let Some(entry) = name.strip_prefix('-').filter(|entry| !entry.is_empty()) {
        return report.help(format!("a space is missing after `-`: write `- {entry}:`"));
    }
    let above = find_field_above(tree, step, name);
    if let Some((field, NodeValue::Null)) = above
        && match field.shape {
            Shape::Map(_) | Shape::Raw => true,
            Shape::Object(inner) => inner.field(name).is_some(),
            _ => false,
        }
    {
        return report.help(format!("indent it: it belongs in `{}`, which is empty", field.name));
    }
    let fields = || step.object_type.fields.iter().map(|field| field.name);
    let nearest = list_nearest(name, fields().filter(|field| !present.contains(field)));
    if nearest.len() > 1 {
        let help =
            with_workaround(messages::did_you_mean(nearest.iter().copied()).trim_end().to_owned());
        // A dropped or swapped letter is more likely than a wrong one.
        let likely = nearest.iter().min_by_key(|field| {
            classify_typo(name, field).is_none_or(|typo| typo == Typo::Replaced)
        });
        let edit = problem
            .key
            .zip(likely)
            .and_then(|(key, field)| rename_key(tree, view.item.text, key, field));
        return report.help(help).repair(edit);
    }
    if let Some(&intended) = nearest.first() {
        let report = report
            .help(with_workaround(format!("did you mean `{intended}`?")))
            .intended_field(sibling_path(&problem.field, intended));
        let edit = problem.key.and_then(|key| rename_key(tree, view.item.text, key, intended));
        return match edit {
            Some(edit) if name.eq_ignore_ascii_case(intended) => {
                report.safe_fix(format!("write `{intended}`"), vec![edit])
            }
            Some(edit) => report.unsafe_fix(format!("rename to `{intended}`"), vec![edit]),
            None => report,
        };
    }
    if let Some(owner) = find_empty_owner(tree, step, name, problem.node) {
        let path = step.path.clone().field(owner.name).field(name);
        return report.help(format!("move it to `{path}`")).intended_field(path);
    }
    let places = find_field_paths(kind, name);
    // A preview field is intentional, so point to the flag that enables it.
    if let Some(preview) = step.object_type.preview_field(name) {
        let help = format!(
            "`{}` is part of the worker capabilities preview; pass --preview worker-capabilities \
             to validate it",
            preview.name
        );
        return report.help(help);
    }
    let mut help = String::new();
    let mut longer = fields().filter(|field| field.starts_with(name));
    let suggests_places = (1..=MAX_SUGGESTED_PATHS).contains(&places.len());
    if !suggests_places
        && let Some(field) = longer.next()
        && longer.next().is_none()
    {
        return report.help(with_workaround(format!("did you mean `{field}`?")));
    }
    if suggests_places {
        let places = messages::quoted_list(places.iter().map(String::as_str));
        help = format!("a field with this name exists at {places}; ");
    }
    let open_map = above.filter(|(field, value)| {
        help.is_empty() && matches!(field.shape, Shape::Map(_)) && *value == NodeValue::Mapping
    });
    if let Some((field, _)) = open_map {
        help = format!("indent it if it is an entry of `{}`, or else remove it", field.name);
    } else if help.is_empty() && lookup::is_setting(view, step, name) {
        help.push_str(&format!("provider settings belong in `{}.providerConfig`", step.path));
    } else if step.object_type.fields.len() <= MAX_LISTED_FIELDS {
        help.push_str(&format!("valid fields here: {}", messages::quoted_list(fields())));
    } else if help.is_empty() && workaround.is_some() {
        help.push_str("check its spelling and position");
    } else {
        help.push_str("remove it here");
    }
    report.help(with_workaround(help))
}

/// The nearest known field that is written before the unknown field `name`, with its value.
fn find_field_above<'t>(
    tree: &'t Tree<'_>,
    step: &EnclosingObject,
    name: &str,
) -> Option<(&'static Field, NodeValue<'t>)> {
    let before = tree.entries(step.node).take_while(|entry| tree.key(entry.key) != name);
    let known = before.filter_map(|entry| {
        Some((step.object_type.field(tree.key(entry.key))?, tree.value(entry.value)))
    });
    known.last()
}

/// Returns the only empty or absent field next to the unknown field `name` that could hold it.
/// Renderers sort keys and drop empty ones, so a key that has slipped out of its map need not follow it.
fn find_empty_owner(
    tree: &Tree<'_>,
    step: &EnclosingObject,
    name: &str,
    value: NodeId,
) -> Option<&'static Field> {
    let mut owners = Vec::new();
    for field in step.object_type.fields {
        let entry = tree.get(step.node, field.name);
        if let Shape::Object(inner) = field.shape
            && entry.is_none_or(|entry| tree.value(entry.value) == NodeValue::Null)
            && inner.field(name).is_some_and(|inner| is_typical_value(tree, value, &inner.shape))
        {
            owners.push(field);
        }
    }
    if owners.len() == 1 { owners.pop() } else { None }
}

/// The path of a sibling field.
fn sibling_path(path: &FieldPath, other: &str) -> FieldPath {
    path.parent().unwrap_or_default().field(other)
}
