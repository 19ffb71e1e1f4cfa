//! Serializes a value once for all the documents that contain it.
//!
//! Most of a merged profile is its parent's `providerConfig`. A document holds a reference for each
//! such value, which is replaced by the value's text after the document is serialized.

use std::cell::RefCell;
use std::collections::HashMap;
use std::hash::{BuildHasher as _, Hash, RandomState};
use std::io;

use cpcap_base::yaml;
use serde_json::Value as Json;

use crate::json;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DataFormat {
    Yaml,
    Json,
}

impl DataFormat {
    fn serialize(self, value: &Json) -> io::Result<String> {
        match self {
            Self::Yaml => yaml::write(value),
            Self::Json => json::to_pretty_string(value),
        }
    }
}

pub struct SharedValues<K> {
    format: DataFormat,
    /// Starts each reference. It is random, so that no input contains it.
    marker: String,
    /// The index into `texts`.
    indexes: RefCell<HashMap<K, usize>>,
    texts: RefCell<Vec<String>>,
}

impl<K: Eq + Hash> SharedValues<K> {
    pub fn new(format: DataFormat) -> Self {
        Self {
            format,
            marker: format!("shared{:016x}n", RandomState::new().hash_one(())),
            indexes: RefCell::default(),
            texts: RefCell::default(),
        }
    }

    /// Returns a reference to the value with this key, or the value if it cannot be shared.
    pub fn refer_to(&self, key: K, compute: &dyn Fn() -> Json) -> Json {
        let format_reference = |index: usize| Json::from(format!("{}{index}", self.marker));
        let mut indexes = self.indexes.borrow_mut();
        if let Some(index) = indexes.get(&key) {
            return format_reference(*index);
        }
        let value = compute();
        let Some(Ok(text)) = can_be_indented(&value).then(|| self.format.serialize(&value)) else {
            return value;
        };
        let mut texts = self.texts.borrow_mut();
        let index = texts.len();
        texts.push(text);
        indexes.insert(key, index);
        format_reference(index)
    }

    /// Serializes a document, with each shared value in place of its reference.
    pub fn serialize(&self, document: &Json) -> io::Result<String> {
        let outline = self.format.serialize(document)?;
        let texts = self.texts.borrow();
        let mut parts = outline.split(&self.marker);
        let mut out = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.trim_start_matches(|character: char| character.is_ascii_digit());
            let index: usize = part[..part.len() - rest.len()].parse().map_err(io::Error::other)?;
            let indentation = self.start_value(&mut out);
            for (number, line) in texts[index].lines().enumerate() {
                if number > 0 {
                    out.push_str(&indentation);
                }
                out.push_str(line);
            }
            out.push_str(rest.trim_prefix('"'));
        }
        Ok(out)
    }

    /// Prepares `out`, which ends before a reference, for the first line of a map. Returns the line
    /// break and the indentation for the other lines.
    fn start_value(&self, out: &mut String) -> String {
        let line = out.rsplit('\n').next().unwrap_or_default();
        let column = line.len() - line.trim_start().len();
        let break_line = |column: usize| format!("\n{}", " ".repeat(column));
        if self.format == DataFormat::Json {
            // The quote of the reference.
            out.pop();
            return break_line(column);
        }
        let indentation = break_line(column + 2);
        if out.ends_with(": ") {
            out.pop();
            out.push_str(&indentation);
        }
        indentation
    }
}

/// Whether the value is a map whose text at any depth differs only in its indentation.
fn can_be_indented(value: &Json) -> bool {
    let is_usual_key = |key: &String| key.starts_with(char::is_alphanumeric);
    value.as_object().is_some_and(|map| !map.is_empty() && map.keys().all(is_usual_key))
        && !has_line_break(value)
}

fn has_line_break(value: &Json) -> bool {
    match value {
        Json::String(text) => text.contains('\n'),
        Json::Array(items) => items.iter().any(has_line_break),
        Json::Object(entries) => entries.values().any(has_line_break),
        Json::Null | Json::Bool(_) | Json::Number(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::{DataFormat, SharedValues};

    #[test]
    fn sharing_does_not_change_the_text() {
        let values = [
            json!({"regions": [{"ami": "a", "name": "eu"}], "version": "1.0", "values": [["a"], []]}),
            json!({"a": {"b": {}}, "quoted": "a: \u{200b}\"", "number": 1}),
            json!({"text": " one\n\ntwo\n"}),
            json!({"---": 1}),
            json!({}),
            json!("text"),
        ];
        let build = |value: &dyn Fn() -> Json| json!({"spec": {"config": value(), "images": [{"name": "a", "versions": [value(), value()]}]}});
        for format in [DataFormat::Yaml, DataFormat::Json] {
            let shared = SharedValues::new(format);
            for (key, value) in values.iter().enumerate() {
                let document = build(&|| shared.refer_to(key, &|| value.clone()));
                let expected = format.serialize(&build(&|| value.clone())).unwrap();
                assert_eq!(shared.serialize(&document).unwrap(), expected);
            }
            assert_eq!(shared.texts.borrow().len(), 2);
        }
    }
}
