//! Reads the `ignoreDifferences` of an Application.

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::object::GROUP;
use cpcap_base::model::path::extend_pointer;
use serde_json::Value;

use crate::landscapes::deployers::argo::patterns::PathPattern;
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::files::content::{list_at, string_at, strings_in};

/// The ignored fields of one object.
#[derive(Default)]
pub(super) struct IgnoredFields {
    /// JSON pointers, in which `*` stands for every item of a list.
    pub pointers: Vec<String>,
    /// Why the pointers are only an approximation.
    pub unknown: Option<Unknown>,
}

impl IgnoredFields {
    pub(crate) fn read(application: &Value, key: &OwnedObjectKey) -> Self {
        let mut fields = Self::default();
        for rule in list_at(application, "/spec/ignoreDifferences") {
            let matches = |field, text| PathPattern::filter(string_at(rule, field)).matches(text);
            let selects = |field, text| ["", text].contains(&string_at(rule, field));
            if matches("/group", GROUP)
                && matches("/kind", key.kind)
                && selects("/name", key.name.as_str())
                && selects("/namespace", key.namespace.as_str())
            {
                fields.add_rule(rule);
            }
        }
        fields
    }

    fn add_rule(&mut self, rule: &Value) {
        if !list_at(rule, "/managedFieldsManagers").is_empty() {
            self.unknown =
                Some(Unknown::Field("ignoreDifferences.managedFieldsManagers".to_owned()));
        }
        for pointer in strings_in(&rule["jsonPointers"]) {
            // A JSON pointer has no wildcards, so one with `*` matches nothing.
            if pointer.split('/').all(|segment| segment != "*") {
                self.pointers.push(pointer.to_owned());
            }
        }
        for expression in strings_in(&rule["jqPathExpressions"]) {
            match convert_jq_path(expression) {
                Some(pointer) => self.pointers.push(pointer),
                None => self.unknown = Some(Unknown::JqPath(expression.to_owned())),
            }
        }
    }

    /// Lists what `RespectIgnoreDifferences` copies from the stored object. Argo CD does that with
    /// a JSON merge patch, which can only replace a list as a whole.
    pub(crate) fn list_kept(&self) -> Vec<String> {
        let is_key = |segment: &&str| *segment != "*" && segment.parse::<usize>().is_err();
        let mut kept: Vec<String> = self
            .pointers
            .iter()
            .map(|pointer| pointer.split('/').take_while(is_key).collect::<Vec<_>>().join("/"))
            .collect();
        kept.sort_unstable();
        kept.dedup();
        kept
    }
}

/// Converts a jq expression that has only keys, indices and `[]` to a JSON pointer.
pub(super) fn convert_jq_path(expression: &str) -> Option<String> {
    let mut rest = expression.trim();
    let mut pointer = String::new();
    while !rest.is_empty() {
        let bracketed = rest.trim_prefix('.').strip_prefix('[');
        let (segment, after) = if let Some(inside) = bracketed {
            match inside.split_once(']')? {
                ("", after) => ("*", after),
                (index, after) if index.parse::<usize>().is_ok() => (index, after),
                (key, after) => (key.strip_circumfix('"', '"')?, after),
            }
        } else if let Some(quoted) = rest.strip_prefix(".\"") {
            quoted.split_once('"')?
        } else {
            let key = rest.strip_prefix('.')?;
            let end = key.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            key.split_at(end.unwrap_or(key.len()))
        };
        if segment.is_empty() {
            return None;
        }
        pointer = extend_pointer(&pointer, segment);
        rest = after.trim_start_matches('?');
    }
    Some(pointer).filter(|pointer| !pointer.is_empty())
}
