//! Turns the fields that do not decode, or that are not modeled, into the gaps of a unit.

use cpcap_analysis::embedded::string_field;
use cpcap_base::source::{Source, Span};
use cpcap_base::yaml::{self, NodeId, Tree};
use serde_json::{Value, json};

use crate::landscapes::deployers::decoding::{FieldProblem, PathStep, ProblemKind, decode};
use crate::landscapes::deployers::schema::{FieldType, ObjectSchema};
use crate::landscapes::deployers::unit::{GapScope, UnitGap};
use crate::landscapes::files::content::string_at;
use crate::repository::FileTree;

const USE_RENDERED: &str = "render the objects and use `cpcap check --rendered OLD NEW`";

/// Decodes `object`, which `file` defines, and returns a gap for each problem.
pub(super) fn list_field_gaps(
    object: &Value,
    schemas: &[ObjectSchema],
    file: &str,
    tree: &FileTree,
) -> Vec<UnitGap> {
    describe_problems(&decode(object, schemas), object, file, tree)
}

pub(super) fn describe_problems(
    problems: &[FieldProblem<'_>],
    object: &Value,
    file: &str,
    tree: &FileTree,
) -> Vec<UnitGap> {
    if problems.is_empty() {
        return Vec::new();
    }
    let source = Source::new(file, tree.read_lossy(file));
    let documents = yaml::read(source.text());
    let written =
        documents.iter().map(|document| &document.tree).find(|tree| defines(tree, object));
    let mut gaps = Vec::new();
    for problem in problems {
        let span = written.and_then(|tree| locate(tree, &problem.path));
        let line = span.map(|span| source.line_index(span.start) + 1);
        gaps.push(UnitGap { line, ..describe_problem(problem, object, file) });
    }
    gaps
}

/// Returns the gap for a valid field whose effect is not modeled.
pub(super) fn unsupported_field(object: &Value, file: &str, path: &str, value: &Value) -> UnitGap {
    let kind = string_at(object, "/kind");
    let name = string_at(object, "/metadata/name");
    UnitGap {
        file: file.to_owned(),
        line: None,
        problem: format!(
            "sets `{path}` of the {kind} `{name}`, and cpcap does not know its effect"
        ),
        help: USE_RENDERED.to_owned(),
        cause: json!([kind, path, value]),
        scope: GapScope::Objects,
    }
}

/// No message quotes a value, which may be a secret.
fn describe_problem(problem: &FieldProblem<'_>, object: &Value, file: &str) -> UnitGap {
    let kind = string_at(object, "/kind");
    let name = string_at(object, "/metadata/name").escape_debug();
    let api_version = string_at(object, "/apiVersion");
    let path = problem.format_path();
    let gap = unsupported_field(object, file, &problem.join_keys(), problem.value);
    let is_core_kind = !api_version.contains('.');
    let (reason, help) = match problem.kind {
        ProblemKind::Unmodeled => return gap,
        // A newer release of the deployer may have the field or the version.
        ProblemKind::UnknownField(similar) if !is_core_kind => {
            return UnitGap {
                problem: format!("sets the unknown field `{path}` of the {kind} `{name}`"),
                help: format!("{}; if it is valid, {USE_RENDERED}", suggest_name(similar)),
                scope: GapScope::UnknownField,
                ..gap
            };
        }
        ProblemKind::UnknownVersion(versions) => {
            return UnitGap {
                problem: format!("has the {kind} `{name}` in an unknown API version"),
                help: format!("use {}; if it is valid, {USE_RENDERED}", list_choices(versions)),
                scope: GapScope::UnknownField,
                ..gap
            };
        }
        ProblemKind::UnknownField(None) if problem.path.len() == 1 => {
            (format!("a {kind} has no field `{path}`"), "put the values in `data`".to_owned())
        }
        ProblemKind::UnknownField(similar) => {
            (format!("a {kind} has no field `{path}`"), suggest_name(similar))
        }
        ProblemKind::OtherVersions(versions) => (
            format!("{api_version} has no field `{path}`"),
            format!("replace or remove the field, which exists only in {}", list_choices(versions)),
        ),
        ProblemKind::Missing => (
            format!("`{path}` is missing"),
            "add it, or correct its spelling and indentation".to_owned(),
        ),
        ProblemKind::WrongType(expected) => (
            format!("`{path}` must be {}", describe_type(expected)),
            suggest_conversion(expected, problem.value).to_owned(),
        ),
    };
    UnitGap {
        problem: format!("has an invalid {kind} `{name}`: {reason}"),
        help,
        cause: json!(["invalid", kind, problem.join_keys()]),
        scope: GapScope::Invalid,
        ..gap
    }
}

fn suggest_name(similar: Option<&str>) -> String {
    match similar {
        Some(name) => format!("rename it to `{name}`"),
        None => "correct its name or indentation".to_owned(),
    }
}

fn list_choices(values: &[&str]) -> String {
    let quoted: Vec<String> = values.iter().map(|value| format!("`{value}`")).collect();
    match quoted.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => quoted.concat(),
    }
}

fn describe_type(field_type: FieldType) -> String {
    let description = match field_type {
        FieldType::OneOf(values) => return list_choices(values),
        FieldType::Text => "a string",
        FieldType::Boolean => "`true` or `false`",
        FieldType::Integer => "an integer",
        FieldType::Duration => "a duration",
        FieldType::Base64 => "a base64 string",
        FieldType::List(_) => "a list",
        FieldType::Map(_) | FieldType::Object(_) => "a map",
        FieldType::Any | FieldType::Unmodeled => "a value",
    };
    description.to_owned()
}

fn suggest_conversion(expected: FieldType, found: &Value) -> &'static str {
    match (expected, found) {
        (FieldType::Text, Value::Array(_) | Value::Object(_)) => {
            "add `|` after the key if it has YAML text, or write a single value"
        }
        (FieldType::Text, _) => "quote the value",
        (FieldType::Boolean | FieldType::Integer, Value::String(_)) => "write it without quotes",
        (FieldType::Duration, _) => "write a number with the unit `s`, `m` or `h`, such as `10m`",
        (FieldType::Base64, _) => "encode the value, or move it to a field for plain text",
        (FieldType::List(_), _) => "start each item with `- `",
        (FieldType::Map(_) | FieldType::Object(_), Value::Array(_)) => "remove the `- `",
        (FieldType::Map(_) | FieldType::Object(_), _) => {
            "write its fields below the key, without `|` or quotes"
        }
        _ => "correct the value",
    }
}

fn defines(tree: &Tree<'_>, object: &Value) -> bool {
    let Some(root) = tree.root() else { return false };
    let metadata = tree.get(root, "metadata");
    let name = metadata.and_then(|metadata| string_field(tree, metadata.value, "name"));
    string_field(tree, root, "kind") == object["kind"].as_str()
        && name == object["metadata"]["name"].as_str()
}

/// Returns the last key or item of `path` that is written in `tree`.
fn locate(tree: &Tree<'_>, path: &[PathStep]) -> Option<Span> {
    let mut node: NodeId = tree.root()?;
    let mut span = tree.span(node);
    for step in path {
        let next = match step {
            PathStep::Key(key) => tree.get(node, key).map(|entry| (entry.key, entry.value)),
            PathStep::Index(index) => tree.items(node).get(*index).map(|item| (*item, *item)),
        };
        let Some((marked, child)) = next else { break };
        span = tree.span(marked);
        node = child;
    }
    Some(span)
}
