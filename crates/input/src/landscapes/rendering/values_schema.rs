//! Decides whether Helm can enforce a values schema without opening a URL or another file.

use serde_json::Value;

use super::archives::{is_archive, unpack};
use super::render_input::RenderInput;
use crate::repository::FileTree;

pub(super) const SCHEMA_FILE: &str = "values.schema.json";

/// Whether Helm may validate the values of a chart.
pub(super) enum SchemaSupport<'i> {
    NoSchema,
    Enforceable,
    /// This file is or has a schema that may refer to a URL or another file.
    Unsafe(&'i str),
}

/// `target` is the chart, which is among the `inputs` if it is an archive.
pub(super) fn inspect_schemas<'i>(
    tree: &FileTree,
    inputs: &'i [RenderInput],
    target: &str,
) -> SchemaSupport<'i> {
    let is_schema = |path: &str| path.to_lowercase().ends_with(SCHEMA_FILE);
    let mut support = SchemaSupport::NoSchema;
    for RenderInput { path, destination } in inputs {
        let schemas = if is_schema(destination) {
            Some(vec![tree.read_lossy(path)])
        } else if is_archive(destination) {
            // Helm also reads a backslash as a separator.
            let files = unpack(tree, path, destination);
            files.filter(|files| files.iter().all(|file| !file.path.contains('\\'))).map(|files| {
                files
                    .into_iter()
                    .filter(|file| is_schema(&file.path))
                    .map(|file| file.text)
                    .collect()
            })
        } else {
            (destination != target).then(Vec::new)
        };
        match schemas {
            Some(schemas) if schemas.is_empty() => {}
            Some(schemas) if schemas.iter().all(|text| is_self_contained_schema(text)) => {
                support = SchemaSupport::Enforceable;
            }
            _ => return SchemaSupport::Unsafe(path),
        }
    }
    support
}

/// Returns whether a JSON Schema refers only to its own parts and to a standard dialect.
fn is_self_contained_schema(text: &str) -> bool {
    const DIALECTS: [&str; 6] =
        ["", "/draft-04", "/draft-06", "/draft-07", "/draft/2019-09", "/draft/2020-12"];
    let Ok(schema) = serde_json::from_str::<Value>(text) else {
        return false;
    };
    let mut pending = vec![&schema];
    let mut has_reference = false;
    let mut has_base = false;
    while let Some(value) = pending.pop() {
        let is_root = std::ptr::eq(value, &raw const schema);
        pending.extend(value.as_array().into_iter().flatten());
        for (key, value) in value.as_object().into_iter().flatten() {
            match (key.as_str(), value.as_str()) {
                ("$ref" | "$dynamicRef" | "$recursiveRef", Some(target)) => {
                    has_reference = true;
                    if !target.starts_with('#') {
                        return false;
                    }
                }
                // A reference is resolved against the closest of these. That of the root only
                // names the document itself.
                ("$id" | "id", Some(_)) => has_base |= !is_root,
                ("$schema", Some(url)) => {
                    let rest = url.strip_prefix("http://").or(url.strip_prefix("https://"));
                    let dialect = rest.and_then(|rest| {
                        rest.trim_end_matches('#')
                            .strip_prefix("json-schema.org")?
                            .strip_suffix("/schema")
                    });
                    if !dialect.is_some_and(|dialect| DIALECTS.contains(&dialect)) {
                        return false;
                    }
                }
                _ => pending.push(value),
            }
        }
    }
    !(has_reference && has_base)
}
