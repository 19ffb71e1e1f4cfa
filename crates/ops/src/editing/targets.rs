//! Selects the profiles for an edit that is not about one of their versions.

use std::fmt;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::{Snapshot, messages};
use cpcap_base::model::object::ObjectKind;
use schemars::JsonSchema;
use serde::Serialize;

use super::selection::{EditError, EditInputs, require_editable};

/// A profile in the input.
#[derive(Debug, Serialize, JsonSchema)]
pub struct EditedProfile {
    /// Its kind.
    kind: &'static str,
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<String>,
    /// Its name.
    name: String,
    /// The file.
    pub file: String,
    /// Position of the document in the file, from 0.
    document: usize,
    #[serde(skip)]
    description: String,
}

impl EditedProfile {
    /// Returns `NAMESPACE/NAME` for a NamespacedCloudProfile.
    pub fn project_name(&self) -> Option<String> {
        Some(format!("{}/{}", self.namespace.as_ref()?, self.name))
    }

    pub(crate) fn new(item: &DecodedObject<'_>) -> Self {
        let (kind, namespace, name) = item.key();
        Self {
            kind: kind.as_str(),
            namespace: (!namespace.is_empty()).then(|| namespace.to_owned()),
            name: name.to_owned(),
            file: item.source.name().to_owned(),
            document: item.document.index,
            description: messages::describe_object(item),
        }
    }
}

impl fmt::Display for EditedProfile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.description)
    }
}

/// Which profiles the user has asked for.
#[derive(Clone, Copy)]
pub struct ProfileChoice<'c> {
    pub name: Option<&'c str>,
    pub is_selected: &'c dyn Fn(&DecodedObject<'_>) -> bool,
    /// Whether to edit every profile that the edit applies to.
    pub edits_all: bool,
}

impl ProfileChoice<'_> {
    /// Lists the positions of the candidates among the objects. A NamespacedCloudProfile is one only if
    /// no CloudProfile is selected.
    pub(crate) fn list_candidates(
        self,
        inputs: EditInputs<'_>,
        snapshot: &Snapshot<'_>,
    ) -> Result<Vec<usize>, EditError> {
        let objects = snapshot.objects();
        let mut positions: Vec<usize> = (0..objects.len()).collect();
        positions.retain(|position| {
            let item = objects[*position];
            item.body.profile().is_some()
                && inputs.is_primary(item.file)
                && (self.is_selected)(item)
                && self.name.is_none_or(|name| item.is_called(name))
        });
        let is_parent =
            |position: &usize| objects[*position].object.kind == ObjectKind::CloudProfile;
        if positions.iter().any(is_parent) {
            positions.retain(is_parent);
        }
        if positions.is_empty() {
            return Err(EditError::NoProfile {
                kind: "profile",
                name: self.name.map(str::to_owned),
            });
        }
        Ok(positions)
    }

    /// Fails unless the profiles at `positions` can all be edited. `subject` is what they have in common.
    pub(crate) fn require_editable(
        self,
        positions: &[usize],
        subject: &str,
        snapshot: &Snapshot<'_>,
    ) -> Result<(), EditError> {
        let items: Vec<_> =
            positions.iter().map(|position| snapshot.objects()[*position]).collect();
        if items.len() > 1 && !self.edits_all {
            let names: Vec<_> = items.iter().map(|item| messages::describe_object(item)).collect();
            let reason = format!(
                "{subject} applies to {}; use --all-profiles, or select one with --profile",
                messages::join_with_and(&names)
            );
            return Err(EditError::Unresolved { reason });
        }
        for item in items {
            require_editable(item, snapshot)?;
            if snapshot.profile_for(item).is_err() {
                let object = messages::describe_object(item);
                let reason = format!(
                    "cannot determine the parent of {object}; pass it with --with or --stored"
                );
                return Err(EditError::Unresolved { reason });
            }
        }
        Ok(())
    }
}
