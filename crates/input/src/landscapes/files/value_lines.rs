//! The values in text that is not YAML, such as a file of variables.

use serde_json::{Value, json};

use crate::landscapes::files::content::parse_documents;

/// A line of the form `key: value`, `- value` or `KEY=value`.
pub(crate) struct ValueLine<'l> {
    /// Empty for an item of a list.
    pub key: &'l str,
    value: &'l str,
    /// Everything before the value.
    prefix: &'l str,
}

impl<'l> ValueLine<'l> {
    pub(crate) fn parse(line: &'l str) -> Option<Self> {
        let entry = line.trim_start().trim_start_matches("- ").trim_start();
        let is_name = |key: &str| key.chars().all(|c| c.is_alphanumeric() || c == '_');
        let assignment = entry.split_once('=').filter(|(key, _)| is_name(key));
        let (key, value) = match assignment.or_else(|| entry.split_once(": ")) {
            Some(pair) if !entry.starts_with(['{', '[']) => pair,
            _ if line.trim_start().starts_with("- ") && !entry.ends_with(':') => ("", entry),
            _ => return None,
        };
        let key = key.trim_matches(['"', '\'']);
        let value = value.trim_start();
        // The padding of Base64 text looks like an assignment.
        let is_value = !value.is_empty() && !value.starts_with(['|', '>', '&', '=']);
        (is_value && !line.contains('\n')).then(|| Self {
            key,
            value,
            prefix: &line[..line.len() - value.len()],
        })
    }

    /// Returns the value as YAML reads it, or else as it is written.
    pub(crate) fn read_value(&self) -> Value {
        parse_documents(self.value).pop().unwrap_or_else(|| self.value.into())
    }

    pub(crate) fn with_value(&self, value: &Value) -> String {
        let is_assignment = self.prefix.trim_end().ends_with('=');
        match value.as_str() {
            Some(text) if is_assignment => format!("{}{text}\n", self.prefix),
            _ => format!("{}{value}\n", self.prefix),
        }
    }
}

/// Returns a value of the same type in which every scalar is different.
pub(crate) fn change_value(value: &Value) -> Value {
    match value {
        Value::Null => "other".into(),
        Value::Bool(value) => (!value).into(),
        Value::Number(number) => {
            format!("1{}", number.to_string().trim_start_matches('-')).parse().unwrap_or_default()
        }
        Value::String(text) => match text.as_str() {
            "true" => "false".into(),
            "false" => "true".into(),
            _ => format!("1{text}").into(),
        },
        Value::Array(items) if items.is_empty() => json!(["other"]),
        Value::Array(items) => items.iter().map(change_value).collect(),
        Value::Object(entries) if entries.is_empty() => json!({"other": "other"}),
        Value::Object(entries) => {
            entries.iter().map(|(key, item)| (key, change_value(item))).collect()
        }
    }
}
