//! Follows the values of Secrets and credentials through a renderer, by looking for them in its output.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use memchr::memmem;
use serde_json::Value;

use super::embedded::parse_embedded;
use super::forms::is_harmless;
use super::prefilter::may_hold_secrets;
use super::unknown_values::{FileKind, find_unknown_values};
use super::values::{enter_items, identify};
use super::{Scope, Secrecy, ValueContext};
use crate::text::MIN_SEARCHED_LENGTH;
use crate::yaml;

/// A shorter part of an encoded text would be found by chance.
const MIN_ENCODED_LENGTH: usize = 6;

/// The secret values that a renderer gets.
#[derive(Clone, Debug, Default)]
pub struct SecretInputs(BTreeSet<String>);

impl SecretInputs {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn to_vec(&self) -> Vec<String> {
        self.0.iter().cloned().collect()
    }

    pub fn extend(&mut self, other: &Self) {
        self.0.extend(other.0.iter().cloned());
    }

    /// Adds all values of a file, which need not be valid YAML, but for the names of its objects.
    pub fn add_secret_file(&mut self, text: &str) {
        let mut found = Self::default();
        for line in text.lines() {
            for range in find_unknown_values(line, 0..line.len(), FileKind::Confidential) {
                found.add_data(line.get(range).unwrap_or_default());
            }
        }
        let documents = yaml::read(text);
        let documents: Vec<_> = documents.iter().filter_map(yaml::YamlDocument::to_json).collect();
        documents.iter().for_each(|document| found.add_scalars(document));
        for object in documents.iter().filter(|document| document["kind"].is_string()) {
            for key in ["name", "namespace"] {
                found.0.remove(object["metadata"][key].as_str().unwrap_or_default());
            }
        }
        self.extend(&found);
    }

    /// Adds the data of a Secret: one value, a document, or lines of assignments.
    pub fn add_data(&mut self, text: &str) {
        // What SOPS has left in clear text is as public as any other file.
        if yaml::has_sops_metadata(text) {
            return self.add_file(text);
        }
        match parse_embedded(format!("{text}\n").into()) {
            Value::String(_) => {
                for line in text.lines() {
                    self.add_value(line);
                    self.add_value(line.split_once('=').map_or("", |(_, value)| value));
                }
            }
            document => self.add_scalars(&document),
        }
    }

    /// Adds the secrets among the values of a file.
    pub fn add_file(&mut self, text: &str) {
        if !may_hold_secrets(text) {
            return;
        }
        for mut document in yaml::read(text).iter().filter_map(yaml::YamlDocument::to_json) {
            document.as_object_mut().and_then(|fields| fields.remove("sops"));
            self.add_credentials(ValueContext::default(), &document);
        }
    }

    fn add_credentials(&mut self, context: ValueContext, value: &Value) {
        match value {
            Value::Object(fields) => {
                let map = identify(value);
                for (key, field) in fields {
                    self.add_credentials(context.enter(key, map), field);
                }
            }
            Value::Array(items) => {
                for (context, item) in enter_items(context, items) {
                    self.add_credentials(context, item);
                }
            }
            Value::String(text) if context.scope == Scope::SecretData => {
                self.add_data(decode(text).as_deref().unwrap_or(text));
                self.add_data(text);
            }
            Value::String(text) if context.holds_credentials() => self.add_data(text),
            // An address or a script is recognized by its form wherever it arrives.
            Value::String(text)
                if context.classify(text) == Secrecy::Secret
                    && ValueContext::default().classify(text) != Secrecy::Secret =>
            {
                self.add_value(text);
            }
            Value::Number(number) if context.holds_credentials() => {
                self.add_value(&number.to_string());
            }
            _ => {}
        }
    }

    fn add_scalars(&mut self, value: &Value) {
        match value {
            Value::Object(fields) => {
                for (key, field) in fields {
                    if key != "apiVersion" && key != "kind" {
                        self.add_scalars(field);
                    }
                }
            }
            Value::Array(items) => items.iter().for_each(|item| self.add_scalars(item)),
            Value::String(text) if text.contains('\n') || text.starts_with('{') => {
                self.add_data(text);
            }
            Value::String(text) => self.add_value(text),
            scalar => self.add_value(&scalar.to_string()),
        }
    }

    fn add_value(&mut self, value: &str) {
        let value = value.trim();
        if value.len() >= MIN_SEARCHED_LENGTH && !is_harmless(value) && !value.starts_with("ENC[") {
            self.0.insert(value.to_owned());
        }
    }

    /// Lists the texts in a rendered manifest that have one of the values, in any case or in base64.
    pub fn find_in(&self, manifest: &str) -> Vec<String> {
        if self.is_empty() {
            return Vec::new();
        }
        let lowercase = manifest.to_ascii_lowercase();
        let mut found = BTreeSet::new();
        for value in self.0.iter().cloned().chain(self.0.iter().filter_map(|value| decode(value))) {
            for form in list_notations(&value) {
                for start in memmem::find_iter(lowercase.as_bytes(), &form.to_ascii_lowercase()) {
                    found.insert(manifest[start..start + form.len()].to_owned());
                    found.insert(value.clone());
                }
            }
            for part in list_encoded_parts(&value) {
                let starts = memmem::find_iter(manifest.as_bytes(), &part);
                found.extend(starts.map(|start| find_encoded_word(manifest, start).to_owned()));
            }
            // A renderer may break a line at a space.
            if value.contains(' ') && value.split_whitespace().all(|word| manifest.contains(word)) {
                found.insert(value);
            }
        }
        found.into_iter().collect()
    }
}

fn decode(text: &str) -> Option<String> {
    let encoded: String = text.split_whitespace().collect();
    let decoded = String::from_utf8(STANDARD.decode(encoded).ok()?).ok()?;
    let decoded = decoded.trim();
    let is_text = !decoded.contains(|next: char| next.is_control() && !next.is_whitespace());
    (is_text && decoded.len() >= MIN_SEARCHED_LENGTH).then(|| decoded.to_owned())
}

/// Lists how YAML and JSON can write a value.
fn list_notations(value: &str) -> BTreeSet<String> {
    let quoted = Value::from(value).to_string();
    let escaped = quoted[1..quoted.len() - 1].to_owned();
    // Go escapes these for HTML.
    let for_html = escaped.replace('&', "\\u0026").replace('<', "\\u003c").replace('>', "\\u003e");
    BTreeSet::from([value.to_owned(), value.replace('\'', "''"), escaped, for_html])
}

/// Lists what the base64 of a longer text has if the text contains `value`, for each of the three
/// positions that it can have in a group of bytes.
fn list_encoded_parts(value: &str) -> Vec<String> {
    let mut parts = vec![STANDARD_NO_PAD.encode(value)];
    for skipped in 0..3 {
        let bytes = value.as_bytes().get(skipped..).unwrap_or_default();
        parts.push(STANDARD.encode(&bytes[..bytes.len() / 3 * 3]));
    }
    parts.retain(|part| part.len() >= MIN_ENCODED_LENGTH);
    parts
}

fn find_encoded_word(text: &str, position: usize) -> &str {
    let is_encoded = |next: char| next.is_ascii_alphanumeric() || next == '+' || next == '/';
    let start = text[..position].trim_end_matches(is_encoded).len();
    let rest = text[position..].trim_start_matches(is_encoded).trim_start_matches('=');
    &text[start..text.len() - rest.len()]
}
