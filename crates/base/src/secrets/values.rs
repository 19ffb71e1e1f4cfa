//! The form in which a value reaches a report. It can be compared, but read only without its secrets.

use std::borrow::Cow;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};

use serde_json::Value;

use super::addresses::mask_address;
use super::embedded::parse_embedded;
use super::unchanged_values::hide_unchanged;
use super::{HIDDEN, MapIdentity, Secrecy, ValueContext, hide_logins};
use crate::revisions::Revisions;

/// A value of a manifest or of the settings, with what its path says about it. It displays as
/// masked JSON. No method may return the original.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ManifestValue<T = Value> {
    value: T,
    context: ValueContext,
    /// The keys that lead to an edited field, whose unchanged parts need a reason to be shown.
    keys: Option<Vec<String>>,
}

/// A scalar, which displays without quotes.
pub type ManifestText = ManifestValue<String>;

impl<T> ManifestValue<T> {
    pub fn new(context: ValueContext, value: T) -> Self {
        Self { value, context, keys: None }
    }
}

impl ManifestText {
    pub fn into_json(self) -> ManifestValue {
        ManifestValue::new(self.context, Value::String(self.value))
    }
}

impl ManifestValue {
    pub fn from_document(root: Value) -> Self {
        Self::new(ValueContext::default(), root)
    }

    pub fn for_edited_field(context: ValueContext, keys: &[&str], value: Value) -> Self {
        let is_scalar = !value.is_object() && !value.is_array();
        let context = if is_scalar { context.for_changed_scalar(keys) } else { context };
        Self { value, context, keys: Some(keys.iter().map(|key| (*key).to_owned()).collect()) }
    }

    /// Returns the value without its secrets.
    pub fn mask(&self) -> Value {
        mask_json(self.context, &self.value)
    }

    pub fn is_public(&self) -> bool {
        self.mask() == self.value
    }

    /// Returns null if there is no such field.
    pub fn field(&self, key: &str) -> Self {
        Self::new(self.context.enter(key, identify(&self.value)), self.value[key].clone())
    }

    /// Returns nothing unless this is a list.
    pub fn items(&self) -> Vec<Self> {
        let items = self.value.as_array().map_or(&[][..], Vec::as_slice);
        enter_items(self.context, items)
            .map(|(context, item)| Self::new(context, item.clone()))
            .collect()
    }

    /// Returns `None` unless this is a text with a line break.
    pub fn count_lines(&self) -> Option<usize> {
        let text = self.value.as_str().filter(|text| text.contains('\n'))?;
        Some(text.lines().count())
    }

    /// Returns a key for grouping equal values.
    pub fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.value.to_string().hash(&mut hasher);
        hasher.finish()
    }

    /// Replaces each YAML or JSON document in a string by its content, so that it is compared by field.
    pub fn parse_embedded(self) -> Self {
        Self { value: parse_embedded(self.value), ..self }
    }
}

impl Revisions<Option<ManifestValue>> {
    /// Returns the old and the new value without their secrets, and without the unknown values that
    /// the change does not edit.
    pub fn mask(&self) -> Revisions<Option<Value>> {
        let mut masked = self.as_ref().map(|value| value.as_ref().map(ManifestValue::mask));
        if let Some(keys) = self.iter().flatten().find_map(|value| value.keys.as_ref()) {
            let Revisions { old, new } = masked.clone().map(Option::unwrap_or_default);
            masked.old.iter_mut().for_each(|value| hide_unchanged(value, &new, keys));
            masked.new.iter_mut().for_each(|value| hide_unchanged(value, &old, keys));
        }
        masked
    }
}

impl fmt::Display for ManifestValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.mask())
    }
}

impl fmt::Display for ManifestText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&mask_text(self.context, &self.value))
    }
}

impl<T> fmt::Debug for ManifestValue<T>
where
    Self: fmt::Display,
{
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

fn mask_text(context: ValueContext, text: &str) -> Cow<'_, str> {
    match context.classify(text) {
        Secrecy::Public => text.into(),
        Secrecy::Login => hide_logins(text),
        Secrecy::Secret => mask_address(context, text).map_or(HIDDEN.into(), Cow::Owned),
    }
}

fn mask_json(context: ValueContext, value: &Value) -> Value {
    match value {
        Value::String(text) => mask_text(context, text).into(),
        Value::Number(number) if context.classify(&number.to_string()) != Secrecy::Public => {
            HIDDEN.into()
        }
        Value::Array(items) => {
            enter_items(context, items).map(|(context, item)| mask_json(context, item)).collect()
        }
        // YAML reads a password in braces as a map whose keys have no values.
        Value::Object(fields)
            if context.holds_credentials()
                && !fields.is_empty()
                && fields.values().all(Value::is_null) =>
        {
            HIDDEN.into()
        }
        Value::Object(fields) => {
            let map = identify(value);
            fields
                .iter()
                .map(|(key, item)| (key.clone(), mask_json(context.enter(key, map), item)))
                .collect()
        }
        _ => value.clone(),
    }
}

pub(super) fn identify(map: &Value) -> MapIdentity<'_> {
    MapIdentity::read(|key| map[key].as_str())
}

pub(super) fn enter_items(
    list: ValueContext,
    items: &[Value],
) -> impl Iterator<Item = (ValueContext, &Value)> {
    let texts = items.iter().map(|item| item.as_str().unwrap_or_default());
    [""].into_iter().chain(texts).map(move |previous| list.enter_item(previous)).zip(items)
}
