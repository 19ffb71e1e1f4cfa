//! Marks the Helm values that come from an encrypted variable, so that no template takes them for text.

use serde_json::Value;

use crate::landscapes::files::ciphertext::{create_variable_placeholder, has_ciphertext};
use crate::landscapes::rendering::variables::Variables;

/// Replaces each `${NAME}` that is a whole value. Adds the files that define them to `files`.
pub(super) fn mark_encrypted_variables(
    values: &mut Value,
    variables: &Variables,
    files: &mut Vec<String>,
) {
    match values {
        Value::String(text) => {
            let name = text.strip_circumfix("${", '}');
            let name = name.and_then(|expression| expression.split([':', '=']).next());
            if let Some(secret) = name.and_then(|name| variables.secrets.get(name))
                && let written = secret.written.to_string()
                && has_ciphertext(&written)
            {
                *text = create_variable_placeholder(text, &written);
                if !files.contains(&secret.file) {
                    files.push(secret.file.clone());
                }
            }
        }
        Value::Array(items) => {
            for item in items {
                mark_encrypted_variables(item, variables, files);
            }
        }
        Value::Object(entries) => {
            for entry in entries.values_mut() {
                mark_encrypted_variables(entry, variables, files);
            }
        }
        _ => {}
    }
}
