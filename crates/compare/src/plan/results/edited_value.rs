//! A value that differs between two revisions of an object.

use cpcap_base::model::edit_path::EditPath;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::{ManifestValue, ValueContext};
use cpcap_base::source::Place;
use cpcap_gardener::capability::ARCHITECTURE;
use serde_json::Value;

use crate::impact::ImpactEntryKind;

/// A changed value.
#[derive(Clone, Debug)]
pub struct FieldEdit {
    /// The outermost field that no change describes, such as `spec.provider.workers[].providerConfig`.
    pub section: String,
    /// The path of the value, such as `spec.provider.workers[main].providerConfig.volume.iops`.
    pub path: EditPath,
    /// The value in the new revision, or the key that enclosed a removed one.
    pub place: Place,
    /// The old and the new value. `None` if it is not set. Writers get [`Self::report_values`].
    pub(crate) values: Revisions<Option<Value>>,
    /// Decides which parts of the values are secret.
    pub(crate) context: ValueContext,
    /// Whether cpcap does not know the field, so that nothing explains its effect.
    pub is_unknown_field: bool,
}

impl FieldEdit {
    pub fn report_values(&self) -> Revisions<Option<ManifestValue>> {
        let keys = self.path.list_fields();
        self.values
            .clone()
            .map(|value| Some(ManifestValue::for_edited_field(self.context, &keys, value?)))
    }

    /// Returns the machine type or image version whose capabilities the edit changes.
    pub fn find_selection_entry(&self) -> Option<(ImpactEntryKind, String)> {
        if self.is_unknown_field {
            return None;
        }
        if let Some((name, field)) = self.path.split_entry("spec.machineTypes") {
            let is_selection = field.is_within("capabilities") || field.is_within("architecture");
            return is_selection.then(|| (ImpactEntryKind::MachineType, name.to_owned()));
        }
        let (image, in_image) = self.path.split_entry("spec.machineImages")?;
        let (version, field) = in_image.split_entry("versions")?;
        let is_selection = field.is_within("capabilityFlavors") || field.is_within("architectures");
        is_selection.then(|| (ImpactEntryKind::ImageVersion, format!("{image} {version}")))
    }

    /// Whether it gives a machine type its first values of a capability. A migration only moves the architecture.
    pub fn restricts_machine_type(&self) -> bool {
        let Some((_, field)) = self.path.split_entry("spec.machineTypes") else { return false };
        match &self.values {
            Revisions { old: None, new: Some(Value::Object(capabilities)) } => {
                capabilities.keys().any(|name| name != ARCHITECTURE)
            }
            Revisions { old: None, new: Some(Value::Array(_)) } => {
                !field.is_within("capabilities.architecture")
            }
            _ => false,
        }
    }

    /// Whether only the order of a list changes.
    pub fn is_reordering(&self) -> bool {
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
