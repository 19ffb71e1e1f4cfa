//! The lines of a values file, patch or ConfigMap that set a value.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::base::yaml;
use crate::input::landscapes::files::content::parse_documents;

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
        let is_value = !value.is_empty() && !value.starts_with(['|', '>', '&']);
        (is_value && !matches!(key, "apiVersion" | "kind")).then(|| Self {
            key,
            value,
            prefix: &line[..line.len() - value.len()],
        })
    }

    /// Returns the value, unless it is incomplete or uses a variable.
    pub(crate) fn read_value(&self) -> Option<Value> {
        let is_plain = !self.value.contains("${")
            && !self.value.ends_with(',')
            && yaml::read(self.value).iter().all(|document| document.problems.is_empty());
        parse_documents(self.value).pop().filter(|_| is_plain)
    }

    pub(crate) fn with_value(&self, value: &Value) -> String {
        format!("{}{value}\n", self.prefix)
    }

    /// Returns the line with another value of the same type.
    pub(crate) fn with_other_value(&self) -> String {
        let text = self.value.trim_matches(['"', '\'']);
        let other = match text {
            "true" => "false".to_owned(),
            "false" => "true".to_owned(),
            "[]" => "[other]".to_owned(),
            "{}" => "{other: other}".to_owned(),
            _ if self.value.starts_with(['[', '{']) => "null".to_owned(),
            _ => format!("1{text}"),
        };
        let value = self.value.replacen(text, &other, 1);
        format!("{}{value}\n", self.prefix)
    }
}

/// How often each scalar occurs in some objects, by value and key.
#[derive(Default)]
pub(crate) struct Scalars(BTreeMap<String, BTreeMap<String, usize>>);

impl Scalars {
    pub(crate) fn add(&mut self, key: &str, value: &Value) {
        for (key, value) in list_scalars(key, value) {
            let keys = self.0.entry(value).or_default();
            *keys.entry(key.to_owned()).or_default() += 1;
        }
    }

    pub(crate) fn add_line(&mut self, line: &ValueLine<'_>) {
        for value in parse_documents(line.value.trim_end_matches(',')) {
            self.add(line.key, &value);
        }
    }

    /// Keeps the scalars that occur more often than in `other`.
    pub(crate) fn without(mut self, other: &Self) -> Self {
        self.0.retain(|value, keys| {
            let others = other.0.get(value);
            keys.retain(|key, count| others.and_then(|keys| keys.get(key)) < Some(&*count));
            !keys.is_empty()
        });
        self
    }

    /// Returns whether each value that a line adds to the `replaced` ones is among these scalars. A
    /// template may rename its key, but then no other key in the `hunk` may account for the value.
    pub(crate) fn confirm(&self, line: &ValueLine<'_>, hunk: &Self, replaced: &Self) -> bool {
        let mut own = Self::default();
        own.add_line(line);
        let own = own.without(replaced);
        !own.0.is_empty()
            && own.0.iter().all(|(value, keys)| {
                self.0.get(value).is_some_and(|found| {
                    keys.keys().all(|key| found.contains_key(key))
                        || hunk.0.get(value).is_some_and(|all| all.keys().eq(keys.keys()))
                })
            })
    }
}

fn list_scalars<'v>(key: &'v str, value: &'v Value) -> Vec<(&'v str, String)> {
    match value {
        Value::Array(items) => items.iter().flat_map(|item| list_scalars(key, item)).collect(),
        Value::Object(entries) => {
            entries.iter().flat_map(|(key, item)| list_scalars(key, item)).collect()
        }
        Value::String(text) => vec![(key, text.clone())],
        scalar => vec![(key, scalar.to_string())],
    }
}
