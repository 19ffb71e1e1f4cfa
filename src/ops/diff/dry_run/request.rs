//! Decides whether a changed object can be sent to the API server, and how.

use serde_json::Value as Json;

use crate::analysis::landscape::DecodedObject;
use crate::base::deployment::ApplyMode;
use crate::base::model::object::API_VERSION;
use crate::base::source::Sources;
use crate::gardener::apply::find_applier;

/// kubectl would take an object with `items` for a List, and send whatever is in it.
const TOP_LEVEL_FIELDS: [&str; 5] = ["apiVersion", "kind", "metadata", "spec", "status"];

/// One CloudProfile, NamespacedCloudProfile or Shoot.
pub(crate) struct DryRunRequest {
    pub manifest: Json,
    pub verb: DryRunVerb,
}

pub(crate) enum DryRunVerb {
    Create,
    Replace,
    ClientSideApply,
    ServerSideApply {
        forces_conflicts: bool,
        /// The deployer's field manager. Only under its name are omitted fields removed.
        manager: Option<String>,
    },
}

/// Why an object is not sent.
#[derive(Clone, Copy)]
pub(super) enum SkipReason {
    Removed,
    UnknownValues,
    UnknownTopLevelField,
    NoNamespace,
    StoredCreateOnly,
    NotApplied,
    KeptFields,
}

impl SkipReason {
    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Removed => "it is removed, and deletions are not sent",
            Self::UnknownValues => "it has values that are unknown or unreadable",
            Self::UnknownTopLevelField => "it has an unknown top-level field",
            Self::NoNamespace => "it has no namespace",
            Self::StoredCreateOnly => "it is created anew, but the stored Shoot still exists",
            Self::NotApplied => "its deployer does not apply the change",
            Self::KeptFields => "its deployer keeps the stored values of some fields",
        }
    }
}

/// `stored` is the object in the cluster.
pub(super) fn build_request(
    manifest: &DecodedObject<'_>,
    stored: Option<&DecodedObject<'_>>,
    sources: &Sources,
) -> Result<DryRunRequest, SkipReason> {
    let object = &manifest.object;
    if !manifest.document.readable() || !manifest.unread.is_empty() {
        return Err(SkipReason::UnknownValues);
    } else if manifest.cursor().has_others(&TOP_LEVEL_FIELDS) {
        return Err(SkipReason::UnknownTopLevelField);
    } else if object.kind.namespaced() && object.namespace().is_empty() {
        return Err(SkipReason::NoNamespace);
    }
    let verb = match (select_mode(manifest, stored.is_some(), sources)?, stored) {
        (_, Some(_)) if manifest.is_create_only(sources) => {
            return Err(SkipReason::StoredCreateOnly);
        }
        _ if object.meta.name.is_empty() => DryRunVerb::Create,
        (ApplyMode::Replace, None) => DryRunVerb::Create,
        (ApplyMode::Replace, Some(_)) => DryRunVerb::Replace,
        (ApplyMode::Client, _) => DryRunVerb::ClientSideApply,
        (mode @ (ApplyMode::Server | ApplyMode::ServerForce | ApplyMode::Flux), _) => {
            let manager = stored.and_then(|stored| find_applier(stored.cursor()));
            DryRunVerb::ServerSideApply {
                forces_conflicts: mode != ApplyMode::Server,
                manager: manager.map(str::to_owned),
            }
        }
    };
    let Json::Object(mut fields) = manifest.document.tree.to_json(object.node) else {
        return Err(SkipReason::UnknownValues);
    };
    // An item of a typed list has neither.
    fields.insert("apiVersion".to_owned(), API_VERSION.into());
    fields.insert("kind".to_owned(), object.kind.as_str().into());
    Ok(DryRunRequest { manifest: Json::Object(fields), verb })
}

fn select_mode(
    manifest: &DecodedObject<'_>,
    exists: bool,
    sources: &Sources,
) -> Result<ApplyMode, SkipReason> {
    match manifest.membership(sources) {
        Some(found) if !found.is_created() || exists && !found.is_updated() => {
            Err(SkipReason::NotApplied)
        }
        Some(found) if exists && !found.member.kept_fields.is_empty() => {
            Err(SkipReason::KeptFields)
        }
        _ => Ok(manifest.apply_mode(sources)),
    }
}
