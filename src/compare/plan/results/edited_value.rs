//! A value that differs between two revisions of an object.

use serde_json::Value;

use crate::base::revisions::Revisions;
use crate::base::secrets::{ManifestValue, ValueContext};
use crate::base::source::Place;
use crate::compare::impact::ImpactEntryKind;

/// A changed value.
#[derive(Clone, Debug)]
pub(crate) struct FieldEdit {
    /// The outermost field that no change describes, such as `spec.provider.workers[].providerConfig`.
    pub section: String,
    /// The path of the value, such as `spec.provider.workers[main].providerConfig.volume.iops`.
    pub path: String,
    /// The value in the new revision, or the key that enclosed a removed one.
    pub place: Place,
    /// The old and the new value. `None` if it is not set. Writers get [`Self::report_values`].
    pub(in crate::compare) values: Revisions<Option<Value>>,
    /// Decides which parts of the values are secret.
    pub(in crate::compare) context: ValueContext,
    /// Whether cpcap does not know the field, so that nothing explains its effect.
    pub is_unknown_field: bool,
}

impl FieldEdit {
    /// Creates an edit whose values are not known.
    pub(crate) fn without_values(path: &str, place: Place) -> Self {
        Self {
            section: path.to_owned(),
            path: path.to_owned(),
            place,
            values: Revisions::default(),
            context: ValueContext::default(),
            is_unknown_field: false,
        }
    }

    pub(crate) fn report_values(&self) -> Revisions<Option<ManifestValue>> {
        self.values.clone().map(|value| Some(ManifestValue::new(self.context, value?)))
    }

    /// Returns the innermost list, the name of its entry, and the path within that entry.
    pub(crate) fn split_at_entry(&self) -> Option<(&str, &str, &str)> {
        let (entry, suffix) = self.path.rsplit_once("].")?;
        let (list, name) = entry.rsplit_once('[')?;
        Some((list, name, suffix))
    }

    /// Returns the machine type or image version whose capabilities the edit changes.
    pub(crate) fn find_selection_entry(&self) -> Option<(ImpactEntryKind, String)> {
        let (list, name, field) = self.split_at_entry().filter(|_| !self.is_unknown_field)?;
        if list == "spec.machineTypes" {
            let is_selection = is_within_any(field, &["capabilities", "architecture"]);
            return is_selection.then(|| (ImpactEntryKind::MachineType, name.to_owned()));
        }
        let image = list.strip_prefix("spec.machineImages[")?.strip_suffix("].versions")?;
        is_within_any(field, &["capabilityFlavors", "architectures"])
            .then(|| (ImpactEntryKind::ImageVersion, format!("{image} {name}")))
    }

    /// Whether only the order of a list changes.
    pub(crate) fn is_reordering(&self) -> bool {
        let Revisions { old: Some(Value::Array(old)), new: Some(Value::Array(new)) } = &self.values
        else {
            return false;
        };
        let sort = |items: &[Value]| {
            let mut items: Vec<String> = items.iter().map(Value::to_string).collect();
            items.sort_unstable();
            items
        };
        old != new && sort(old) == sort(new)
    }
}

/// Whether a dotted path is one of `fields`, or below one.
pub(crate) fn is_within_any(path: &str, fields: &[&str]) -> bool {
    let mut suffixes = fields.iter().filter_map(|field| path.strip_prefix(field));
    suffixes.any(|suffix| suffix.is_empty() || suffix.starts_with('.'))
}

/// Turns `a[0].b` and `a[name].b` into `a.b`.
pub(crate) fn remove_subscripts(path: &str) -> String {
    let parts = path.split('[');
    let parts = parts.map(|part| part.split_once(']').map_or(part, |(_, rest)| rest));
    parts.collect()
}
