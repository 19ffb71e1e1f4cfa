//! Decodes an object with the types of its API version, and lists the fields that do not fit.

use cpcap_base::model::spelling::near_miss;
use cpcap_base::yaml;
use serde_json::Value;

use crate::landscapes::deployers::schema::{Field, FieldType, HEADER, ObjectSchema};
use crate::landscapes::files::ciphertext::has_ciphertext;
use crate::landscapes::files::content::string_at;

#[derive(Clone)]
pub(super) enum PathStep {
    Key(String),
    Index(usize),
}

#[derive(Clone, Copy)]
pub(super) enum ProblemKind {
    WrongType(FieldType),
    Missing,
    /// Only these API versions have the field.
    OtherVersions(&'static [&'static str]),
    /// No API version that cpcap knows has the field. It comes with a similar name, if there is one.
    UnknownField(Option<&'static str>),
    /// The object has none of these API versions.
    UnknownVersion(&'static [&'static str]),
    Unmodeled,
}

pub(super) struct FieldProblem<'v> {
    pub path: Vec<PathStep>,
    pub value: &'v Value,
    pub kind: ProblemKind,
}

impl FieldProblem<'_> {
    /// Whether the field is unknown or not modeled.
    pub(super) fn is_unsupported(&self) -> bool {
        matches!(self.kind, ProblemKind::UnknownField(_) | ProblemKind::Unmodeled)
    }

    /// Returns a path such as `spec.patches[0].patch`.
    pub(super) fn format_path(&self) -> String {
        let mut path = String::new();
        for step in &self.path {
            match step {
                PathStep::Key(key) if path.is_empty() => path.extend(key.escape_debug()),
                PathStep::Key(key) => path += &format!(".{}", key.escape_debug()),
                PathStep::Index(index) => path += &format!("[{index}]"),
            }
        }
        path
    }

    /// Returns the path without its indexes, which stays the same if a list is reordered.
    pub(super) fn join_keys(&self) -> String {
        let mut keys = Vec::new();
        for step in &self.path {
            if let PathStep::Key(key) = step {
                keys.push(key.as_str());
            }
        }
        keys.join(".")
    }

    /// Whether it is in the field with these keys.
    pub(super) fn is_within(&self, parent: &str) -> bool {
        let keys = self.join_keys();
        keys.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    }
}

/// Returns nothing for an object that none of the `schemas` describes.
pub(super) fn decode<'v>(object: &'v Value, schemas: &[ObjectSchema]) -> Vec<FieldProblem<'v>> {
    let api_version = string_at(object, "/apiVersion");
    let (group, version) = match api_version.split_once('/') {
        Some(parts) => parts,
        None if api_version.contains('.') => (api_version, ""),
        None => ("", api_version),
    };
    let kind = string_at(object, "/kind");
    let is_match = |schema: &&ObjectSchema| schema.group == group && schema.kinds.contains(&kind);
    let Some(schema) = schemas.iter().find(is_match) else { return Vec::new() };
    if !schema.versions.contains(&version) {
        return vec![FieldProblem {
            path: vec![PathStep::Key("apiVersion".to_owned())],
            value: &object["apiVersion"],
            kind: ProblemKind::UnknownVersion(schema.versions),
        }];
    }
    let mut decoder = Decoder { version, path: Vec::new(), problems: Vec::new() };
    decoder.decode_fields(object, &[HEADER, schema.fields].concat());
    decoder.problems
}

/// Decodes a part of an object whose fields are the same in all API versions.
pub(super) fn decode_part(value: &Value, field_type: FieldType) -> Vec<FieldProblem<'_>> {
    let mut decoder = Decoder { version: "", path: Vec::new(), problems: Vec::new() };
    decoder.decode_value(value, field_type);
    decoder.problems
}

struct Decoder<'v> {
    version: &'v str,
    path: Vec<PathStep>,
    problems: Vec<FieldProblem<'v>>,
}

impl<'v> Decoder<'v> {
    fn report(&mut self, value: &'v Value, kind: ProblemKind) {
        self.problems.push(FieldProblem { path: self.path.clone(), value, kind });
    }

    fn decode_value(&mut self, value: &'v Value, field_type: FieldType) {
        match (field_type, value) {
            (_, Value::Null) => {}
            (FieldType::Unmodeled, _) => self.report(value, ProblemKind::Unmodeled),
            (FieldType::Object(fields), Value::Object(_)) => self.decode_fields(value, fields),
            (FieldType::List(item_type), Value::Array(items)) => {
                for (index, item) in items.iter().enumerate() {
                    self.path.push(PathStep::Index(index));
                    self.decode_value(item, *item_type);
                    self.path.pop();
                }
            }
            (FieldType::Map(entry_type), Value::Object(entries)) => {
                for (key, entry) in entries {
                    self.path.push(PathStep::Key(key.clone()));
                    self.decode_value(entry, *entry_type);
                    self.path.pop();
                }
            }
            _ if accepts_scalar(field_type, value) => {}
            _ => self.report(value, ProblemKind::WrongType(field_type)),
        }
    }

    fn decode_fields(&mut self, object: &'v Value, fields: &[Field]) {
        for (key, value) in object.as_object().into_iter().flatten() {
            if value.is_null() {
                continue;
            }
            self.path.push(PathStep::Key(key.clone()));
            match fields.iter().find(|field| field.names.contains(&key.as_str())) {
                Some(field) if self.has_field(field) => self.decode_value(value, field.field_type),
                Some(field) => self.report(value, ProblemKind::OtherVersions(field.versions)),
                None => {
                    let names = fields.iter().flat_map(|field| field.names).copied();
                    self.report(value, ProblemKind::UnknownField(near_miss(key, names)));
                }
            }
            self.path.pop();
        }
        let required = fields.iter().filter(|field| field.is_required);
        for &name in required.flat_map(|field| field.names) {
            if object[name].is_null() {
                self.path.push(PathStep::Key(name.to_owned()));
                self.report(&object[name], ProblemKind::Missing);
                self.path.pop();
            }
        }
    }

    fn has_field(&self, field: &Field) -> bool {
        field.versions.is_empty() || field.versions.contains(&self.version)
    }
}

fn accepts_scalar(field_type: FieldType, value: &Value) -> bool {
    match (field_type, value) {
        (FieldType::Any, _)
        | (FieldType::Text, Value::String(_))
        | (FieldType::Boolean, Value::Bool(_)) => true,
        (FieldType::Integer, Value::Number(number)) => number.is_i64(),
        (_, Value::String(text)) if is_unknown_value(text) => true,
        (FieldType::Duration, Value::String(text)) => is_duration(text),
        (FieldType::OneOf(values), Value::String(text)) => values.contains(&text.as_str()),
        (FieldType::Base64, Value::String(text)) => {
            yaml::base64(text.bytes().filter(|byte| !byte.is_ascii_whitespace())).is_some()
        }
        _ => false,
    }
}

/// A variable or ciphertext is replaced before the API server sees it, and may become any type.
fn is_unknown_value(text: &str) -> bool {
    !text.contains('\n') && (text.contains("${") || has_ciphertext(text))
}

fn is_duration(text: &str) -> bool {
    let mut rest = text;
    loop {
        let unit = rest.trim_start_matches(|next: char| next.is_ascii_digit() || next == '.');
        let has_number = unit.len() < rest.len();
        match ["ms", "s", "m", "h"].iter().find_map(|name| unit.strip_prefix(name)) {
            Some("") => return has_number,
            Some(next) if has_number => rest = next,
            _ => return false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::is_duration;

    #[test]
    fn a_duration_has_a_unit_after_each_number() {
        for text in ["10m", "1h30m0s", "1.5h", "500ms"] {
            assert!(is_duration(text), "{text}");
        }
        for text in ["", "10", "1d", "m", "10 m", "1hm"] {
            assert!(!is_duration(text), "{text}");
        }
    }
}
