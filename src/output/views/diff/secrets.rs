//! Keeps credentials out of the values that a report prints.

use serde_json::Value;

use crate::base::revisions::Revisions;
use crate::base::sanitize::hide_url_logins;
use crate::edit::names_credential;

const HIDDEN: &str = "(hidden)";

/// Returns the old and the new value of the field at `path` without credentials.
pub(crate) fn redact_values(
    path: &str,
    values: &Revisions<Option<Value>>,
) -> Revisions<Option<Value>> {
    values.clone().map(|value| {
        let mut value = value?;
        hide_secrets(path, &mut value);
        Some(value)
    })
}

/// `path` may be a single key, or end in a variable, as in `env[API_TOKEN].value`.
fn is_secret_path(path: &str) -> bool {
    names_credential(path.trim_end_matches("].value")) || path.contains(".stringData.")
}

/// Whether a text, such as a configuration file, has a private key or a URL with a login, or assigns
/// a credential.
fn contains_secret(text: &str) -> bool {
    let assigns_secret = |part: &str| part.strip_suffix([':', '=']).is_some_and(names_credential);
    text.contains("PRIVATE KEY-----")
        || hide_url_logins(text) != text
        || text.split_inclusive([':', '=']).any(assigns_secret)
}

/// Whether a key names a header with credentials, or the URL of a webhook, which is its password.
/// Unlike other secret keys, these also name sections of ordinary settings.
fn is_bearer_value(key: &str, text: &str) -> bool {
    let key = key.to_ascii_lowercase();
    key.ends_with("authorization") || key.contains("webhook") && text.contains("://")
}

fn hide_secrets(key: &str, value: &mut Value) {
    match value {
        Value::String(text)
            if is_secret_path(key) || is_bearer_value(key, text) || contains_secret(text) =>
        {
            HIDDEN.clone_into(text);
        }
        Value::Array(items) => items.iter_mut().for_each(|item| hide_secrets(key, item)),
        Value::Object(fields) => {
            let is_secret = fields.get("kind").is_some_and(|kind| kind == "Secret");
            let is_credential =
                fields.get("name").and_then(Value::as_str).is_some_and(names_credential);
            for (key, item) in fields {
                if is_secret && matches!(key.as_str(), "data" | "stringData")
                    || is_credential && key == "value"
                {
                    *item = HIDDEN.into();
                } else {
                    hide_secrets(key, item);
                }
            }
        }
        _ => {}
    }
}
