//! Writes the defaults into a Shoot's manifest.

use std::fmt;

use cpcap_base::yaml::AnnotationStep;
use cpcap_gardener::shoot::{DefaultedField, DefaultedValue};
use serde_json::{Value, json};

use crate::resolve::ResolvedShoot;

/// Why the defaults cannot be written into a manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteDefaultsError {
    /// The Shoot is an item of a `List`.
    InList,
    /// The edit would also change other values.
    Entangled,
}

impl fmt::Display for WriteDefaultsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::InList => "is part of a List; move it to its own document to write its defaults",
            Self::Entangled => {
                "cannot be edited without changing other values, for example through a YAML alias"
            }
        })
    }
}

impl std::error::Error for WriteDefaultsError {}

impl ResolvedShoot<'_> {
    /// The Shoot's manifest with the defaults added and its formatting preserved.
    ///
    /// # Errors
    /// Fails if the Shoot is in a `List` or the edit would affect other values.
    pub fn written(&self) -> Result<String, WriteDefaultsError> {
        let item = self.item;
        if !item.object.prefix.is_root() {
            return Err(WriteDefaultsError::InList);
        }
        let text = item.text.get(item.document.span.range()).unwrap_or_default();
        let value = |filled: &DefaultedField<'_>| -> (Vec<AnnotationStep>, Value) {
            let value = match filled.value {
                DefaultedValue::Text(text) => json!(text),
                DefaultedValue::Bool(value) => json!(value),
                DefaultedValue::Int(value) => json!(value),
            };
            (filled.path.clone(), value)
        };
        let fields = self.filled.iter().chain(&self.retained);
        let values: Vec<_> = fields.map(value).collect();
        let mut text = cpcap_edit::fill(text, &values).ok_or(WriteDefaultsError::Entangled)?;
        if !text.ends_with('\n') {
            text.push('\n');
        }
        Ok(text)
    }
}
