//! Decides whether Helm can enforce a values schema without opening a URL or another file.

use serde_json::Value;

/// Returns whether a JSON Schema refers only to its own parts and to a standard dialect.
pub(crate) fn is_self_contained_schema(text: &str) -> bool {
    const DIALECTS: [&str; 5] =
        ["draft-04", "draft-06", "draft-07", "draft/2019-09", "draft/2020-12"];
    let Ok(schema) = serde_json::from_str::<Value>(text) else {
        return false;
    };
    let mut pending = vec![&schema];
    let mut has_reference = false;
    let mut has_base = false;
    while let Some(value) = pending.pop() {
        pending.extend(value.as_array().into_iter().flatten());
        for (key, value) in value.as_object().into_iter().flatten() {
            match (key.as_str(), value.as_str()) {
                ("$ref" | "$dynamicRef" | "$recursiveRef", Some(target)) => {
                    has_reference = true;
                    if !target.starts_with('#') {
                        return false;
                    }
                }
                // A reference is resolved against the closest of these.
                ("$id" | "id", Some(_)) => has_base = true,
                ("$schema", Some(url)) => {
                    let rest = url.strip_prefix("http://").or(url.strip_prefix("https://"));
                    let dialect = rest.and_then(|rest| {
                        rest.trim_end_matches('#')
                            .strip_prefix("json-schema.org/")?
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
