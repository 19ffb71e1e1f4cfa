//! Finds the fields that differ between two renders of the same input, such as a generated password.

use serde_json::Value;

use super::outcome::parse_objects;
use crate::base::model::path::extend_pointer;
use crate::base::source::rendering::Volatility;

/// The prefixes of the Helm functions whose result is random.
const RANDOM_FUNCTIONS: [&str; 10] = [
    "rand",
    "uuidv4",
    "genCA",
    "genPrivateKey",
    "genSelfSignedCert",
    "genSignedCert",
    "htpasswd",
    "bcrypt",
    "encryptAES",
    "shuffle",
];

/// Reads whether a second render is worth its time. Only that render shows which fields vary.
pub(crate) fn find_volatility(path: &str, text: &str) -> Volatility {
    // An archive counts without a look, since that only costs one more render.
    if path.ends_with(".tgz") {
        return Volatility::Random;
    }
    let mut volatility = Volatility::None;
    for rest in text.split("{{").skip(1) {
        let action = rest.split("}}").next().unwrap_or_default();
        for word in action.split(|letter: char| !letter.is_alphanumeric() && letter != '.') {
            if word == "now" {
                return Volatility::Clock;
            } else if RANDOM_FUNCTIONS.iter().any(|name| word.starts_with(name)) {
                volatility = Volatility::Random;
            }
        }
    }
    volatility
}

/// The JSON pointers of the fields, each with the kind of its object.
#[derive(Clone, Default)]
pub(crate) struct VolatileFields(Vec<(String, String)>);

impl VolatileFields {
    /// Adds the fields in which the objects of two renders differ.
    pub(crate) fn learn(&mut self, first: &[Value], second: &[Value]) {
        for (first, second) in first.iter().zip(second) {
            let mut pointers = Vec::new();
            find_differences(first, second, "", &mut pointers);
            for pointer in pointers {
                let field = (first["kind"].as_str().unwrap_or_default().to_owned(), pointer);
                if !self.0.contains(&field) {
                    self.0.push(field);
                }
            }
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn affects(&self, object: &Value) -> bool {
        self.0.iter().any(|(kind, _)| object["kind"] == *kind)
    }

    /// Gives the fields in the text `after` the values that they have in the text `before`.
    pub(crate) fn restore(&self, before: &str, after: &str) -> String {
        let mut restored = after.to_owned();
        for (before, after) in parse_objects(before).iter().zip(parse_objects(after)) {
            for (_, pointer) in self.0.iter().filter(|(kind, _)| before["kind"] == *kind) {
                if let [Some(Value::String(old)), Some(Value::String(new))] =
                    [before, &after].map(|object| object.pointer(pointer))
                    && !new.is_empty()
                {
                    restored = restored.replacen(new, old, 1);
                }
            }
        }
        restored
    }

    pub(crate) fn erase(&self, object: &mut Value) {
        for (kind, pointer) in &self.0 {
            if object["kind"] == *kind
                && let Some(field) = object.pointer_mut(pointer)
            {
                *field = Value::Null;
            }
        }
    }
}

fn find_differences(first: &Value, second: &Value, pointer: &str, found: &mut Vec<String>) {
    match (first, second) {
        _ if first == second => {}
        (Value::Object(entries), Value::Object(others)) if entries.keys().eq(others.keys()) => {
            for (key, value) in entries {
                find_differences(value, &second[key], &extend_pointer(pointer, key), found);
            }
        }
        (Value::Array(items), Value::Array(others)) if items.len() == others.len() => {
            for (index, item) in items.iter().enumerate() {
                find_differences(item, &others[index], &format!("{pointer}/{index}"), found);
            }
        }
        _ => found.push(pointer.to_owned()),
    }
}
