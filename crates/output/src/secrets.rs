//! Hides the values of Secrets that have become names, such as that of a pool or a label, and so
//! reach a report as a part of a message. It leaves the locations and the report's own syntax alone.

use std::borrow::Cow;

use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::text::KnownSecrets;
use cpcap_linter::lint::LintOutcome;
use serde::ser::{Error as _, Serialize, Serializer};
use serde_json::Value;

/// The fields of the JSON reports that never have a value from a manifest.
const IDENTIFYING_FIELDS: [&str; 7] = ["base", "file", "kind", "path", "rendered", "risk", "rule"];

pub(super) fn hide_in_findings<'o>(
    outcome: &'o LintOutcome,
    secrets: &KnownSecrets,
) -> Cow<'o, LintOutcome> {
    if secrets.is_empty() {
        return Cow::Borrowed(outcome);
    }
    let mut outcome = outcome.clone();
    for finding in &mut outcome.findings {
        finding.edit_texts(&|text| secrets.hide_in(text));
        hide_in_path(&mut finding.field, secrets);
        if let Some(cause) = &mut finding.cause {
            hide_in_path(&mut cause.field, secrets);
        }
    }
    Cow::Owned(outcome)
}

fn hide_in_path(path: &mut FieldPath, secrets: &KnownSecrets) {
    let hide = |step: &PathStep| match step {
        PathStep::Name(name) => PathStep::Name(secrets.mask_name(name).into()),
        PathStep::Index(_) => step.clone(),
    };
    *path = FieldPath::of(&Vec::from_iter(path.steps().iter().map(hide)));
}

/// Serializes a report without the `secrets`.
pub struct MaskedJson<T> {
    pub report: T,
    pub secrets: KnownSecrets,
}

impl<T: Serialize> Serialize for MaskedJson<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.secrets.is_empty() {
            return self.report.serialize(serializer);
        }
        let mut value = serde_json::to_value(&self.report).map_err(S::Error::custom)?;
        hide_in_json(&mut value, &self.secrets);
        value.serialize(serializer)
    }
}

fn hide_in_json(value: &mut Value, secrets: &KnownSecrets) {
    match value {
        Value::String(text) => secrets.hide_in(text),
        Value::Array(items) => items.iter_mut().for_each(|item| hide_in_json(item, secrets)),
        Value::Object(fields) => {
            for (mut key, mut field) in std::mem::take(fields) {
                if !IDENTIFYING_FIELDS.contains(&key.as_str()) {
                    hide_in_json(&mut field, secrets);
                }
                secrets.hide_in(&mut key);
                fields.insert(key, field);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
