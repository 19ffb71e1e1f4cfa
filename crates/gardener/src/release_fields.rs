//! Strict decoding for a selected release. The schema has the fields of all releases since 1.150, so
//! its results are corrected for the fields that were added or removed.

use std::collections::HashSet;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema;
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::release::ReleaseEffect::{AddsField, RemovesField};
use cpcap_base::release::{CHANGES, GardenerRelease, ReleaseChange};
use cpcap_base::yaml::NodeId;

/// An occurrence of a field in a manifest.
pub struct FieldOccurrence {
    pub path: FieldPath,
    pub key: NodeId,
    pub value: NodeId,
}

/// Finds the fields that match a path of the release table.
pub fn find_fields(object: Cursor<'_>, pattern: &str) -> Vec<FieldOccurrence> {
    let tree = object.tree();
    let mut level = Vec::from_iter(object.node().map(|root| FieldOccurrence {
        path: FieldPath::ROOT,
        key: root,
        value: root,
    }));
    for step in pattern.split('.') {
        let name = step.trim_end_matches("[]");
        for parent in std::mem::take(&mut level) {
            let Some(entry) = tree.get(parent.value, name) else {
                continue;
            };
            let path = parent.path.field(name);
            let key = entry.key;
            if name == step {
                level.push(FieldOccurrence { path, key, value: entry.value });
            } else {
                let items = tree.items(entry.value).iter().enumerate();
                level.extend(items.map(|(index, &value)| FieldOccurrence {
                    path: path.clone().index(index),
                    key,
                    value,
                }));
            }
        }
    }
    level
}

fn field_names(pattern: &str) -> impl Iterator<Item = &str> {
    pattern.split('.').map(|step| step.trim_end_matches("[]"))
}

/// Returns the change that added or removed a field.
pub fn find_field_change(kind: &str, path: &FieldPath) -> Option<&'static ReleaseChange> {
    let name = path.last_name();
    CHANGES.iter().find(|change| match change.effect {
        AddsField(kinds, pattern) | RemovesField(kinds, pattern, _) => {
            pattern.trim_suffix("[]").ends_with(name)
                && kinds.contains(&kind)
                && field_names(pattern).eq(path.steps().iter().filter_map(|step| step.name()))
        }
        _ => false,
    })
}

/// Turns the decoding problems of the schema into those of `release`.
pub fn adjust_problems(
    release: GardenerRelease,
    kind: &str,
    object: Cursor<'_>,
    problems: &mut Vec<ShapeProblem>,
) {
    if release.is_assumed() {
        return;
    }
    for change in CHANGES {
        let (pattern, exists) = match change.effect {
            AddsField(kinds, pattern) if kinds.contains(&kind) && !release.includes(change) => {
                (pattern, false)
            }
            RemovesField(kinds, pattern, _) if kinds.contains(&kind) => {
                (pattern, !release.includes(change))
            }
            _ => continue,
        };
        let fields = find_fields(object, pattern);
        let Some(depth) = fields.first().map(|field| field.path.steps().len()) else {
            continue;
        };
        let paths: HashSet<String> = fields.iter().map(|field| field.path.to_string()).collect();
        // The contents of an unknown field are not decoded.
        problems.retain(|problem| {
            let steps = problem.field.steps();
            steps.len() < depth
                || exists && steps.len() > depth
                || exists && !matches!(problem.kind, ShapeKind::UnknownField { .. })
                || !paths.contains(&FieldPath::of(&steps[..depth]).to_string())
        });
        if exists {
            continue;
        }
        let mut names: Vec<&str> = field_names(pattern).collect();
        let name = names.pop().unwrap_or_default();
        let owner =
            schema::root(kind).and_then(|root| root.at(&names)).map_or("", |owner| owner.name);
        problems.extend(fields.into_iter().map(|field| ShapeProblem {
            kind: ShapeKind::UnknownField { name: name.to_owned(), owner, is_one_of_many: false },
            field: field.path,
            node: field.value,
            key: Some(field.key),
            span: object.tree().span(field.key),
        }));
    }
}
