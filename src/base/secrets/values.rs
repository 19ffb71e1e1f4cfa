//! Hides the secrets in the values that a report prints.

use serde_json::Value;

use super::{HIDDEN, MapIdentity, Secrecy, ValueContext};
use crate::base::revisions::Revisions;

/// Returns the old and the new value of a field without their secrets.
pub(crate) fn redact_values(
    context: ValueContext,
    values: &Revisions<Option<Value>>,
) -> Revisions<Option<Value>> {
    values.as_ref().map(|value| value.as_ref().map(|value| redact(context, value)))
}

fn redact(context: ValueContext, value: &Value) -> Value {
    let is_public = |text: &str| context.classify(text) == Secrecy::Public;
    match value {
        Value::String(text) if !is_public(text) => HIDDEN.into(),
        Value::Number(number) if !is_public(&number.to_string()) => HIDDEN.into(),
        Value::Array(items) => {
            let previous =
                [""].into_iter().chain(items.iter().map(|item| item.as_str().unwrap_or_default()));
            items
                .iter()
                .zip(previous)
                .map(|(item, previous)| redact(context.enter_item(previous), item))
                .collect()
        }
        Value::Object(fields) => {
            let map = MapIdentity::read(|key| value[key].as_str());
            let redact_field =
                |(key, item): (&String, _)| (key.clone(), redact(context.enter(key, map), item));
            Value::Object(fields.iter().map(redact_field).collect())
        }
        _ => value.clone(),
    }
}
