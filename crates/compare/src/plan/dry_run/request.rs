//! Decides whether a changed object can be sent to the API server, and how.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::neighbors::object::{CONFIG_MAP, InputObject, SECRET, has_placeholder};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::API_VERSION;
use cpcap_base::source::Sources;
use cpcap_base::yaml;
use cpcap_gardener::apply::find_applier;
use serde_json::Value as Json;

use super::edits::{ObjectEdit, list_strings, to_json};
use super::quotas::RESOURCE_QUOTA;
use super::stored::StoredObjects;

/// kubectl would take an object with `items` for a List, and send whatever is in it.
const TOP_LEVEL_FIELDS: [&str; 5] = ["apiVersion", "kind", "metadata", "spec", "status"];
const BINDING_FIELDS: [&str; 7] =
    ["apiVersion", "credentialsRef", "kind", "metadata", "provider", "quotas", "secretRef"];

/// One profile, Shoot or binding.
pub struct DryRunRequest {
    pub manifest: Json,
    pub verb: DryRunVerb,
}

#[derive(PartialEq)]
pub enum DryRunVerb {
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
    OtherKind,
    UnreadableBinding,
    EarlierFailure,
}

impl SkipReason {
    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Removed => "it is removed, and deletions are not sent",
            Self::UnknownValues => "it has values that are unknown or unreadable",
            Self::UnknownTopLevelField => "it has an unknown top-level field",
            Self::NoNamespace => "it has no namespace",
            Self::StoredCreateOnly => "it is created anew, but the live Shoot still exists",
            Self::NotApplied => "its deployer does not apply the change",
            Self::KeptFields => "its deployer keeps the live values of some fields",
            Self::OtherKind => "only profiles, Shoots and bindings are sent",
            Self::UnreadableBinding => "the live bindings could not be listed",
            Self::EarlierFailure => "an earlier dry run failed",
        }
    }
}

/// Whether a green verdict requires an answer of the API server about this edit.
pub(super) fn needs_confirmation(edit: &ObjectEdit<'_>, edits: &[ObjectEdit<'_>]) -> bool {
    let is_sendable = |edit: &ObjectEdit<'_>| edit.simulated.is_some() || edit.is_binding();
    let object = edit.object;
    let mut sent = edits.iter().filter(|other| is_sendable(other) && !other.is_removed);
    match object.kind {
        _ if is_sendable(edit) => true,
        _ if !edit.is_effective() => false,
        // The dry runs of the other objects still see these as they are stored.
        CONFIG_MAP | SECRET => edit.old.is_some() && sent.any(|user| user.refers_to(object)),
        RESOURCE_QUOTA => sent.any(|user| user.object.namespace == object.namespace),
        _ => object.get("apiVersion").string().contains(".gardener.cloud/"),
    }
}

pub(super) fn build_request(
    edit: &ObjectEdit<'_>,
    stored: &StoredObjects<'_>,
    sources: &Sources,
) -> Result<DryRunRequest, SkipReason> {
    match edit.simulated {
        _ if edit.is_removed => Err(SkipReason::Removed),
        Some(object) => build_simulated_request(object.item, object.stored, sources),
        None if edit.is_binding() => build_binding_request(edit.object, edit.mode, stored),
        None => Err(SkipReason::OtherKind),
    }
}

fn build_binding_request(
    binding: InputObject<'_>,
    mode: ApplyMode,
    stored: &StoredObjects<'_>,
) -> Result<DryRunRequest, SkipReason> {
    let root = binding.cursor();
    let has_type = root.field("apiVersion").is_set() && root.field("kind").is_set();
    let is_templated = list_strings(root).iter().any(|text| has_placeholder(root, text));
    if !binding.is_readable || !has_type || is_templated {
        return Err(SkipReason::UnknownValues);
    } else if root.has_others(&BINDING_FIELDS) {
        return Err(SkipReason::UnknownTopLevelField);
    } else if binding.namespace.is_empty() {
        return Err(SkipReason::NoNamespace);
    }
    let text = stored
        .find_binding(binding.kind, binding.namespace, binding.name)
        .map_err(|_| SkipReason::UnreadableBinding)?
        .map(|stored| stored.to_string())
        .unwrap_or_default();
    let documents = yaml::read(&text);
    let stored = documents
        .first()
        .and_then(|document| Some(Cursor::new(&document.tree, &text, document.tree.root()?)));
    Ok(DryRunRequest { manifest: to_json(binding), verb: select_verb(mode, stored) })
}

/// `stored` is the object in the cluster.
fn build_simulated_request(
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
    let mode = select_mode(manifest, stored.is_some(), sources)?;
    if stored.is_some() && manifest.is_create_only(sources) {
        return Err(SkipReason::StoredCreateOnly);
    }
    let verb = if object.meta.name.is_empty() {
        DryRunVerb::Create
    } else {
        select_verb(mode, stored.map(DecodedObject::cursor))
    };
    let Json::Object(mut fields) = manifest.document.tree.to_json(object.node) else {
        return Err(SkipReason::UnknownValues);
    };
    // An item of a typed list has neither.
    fields.insert("apiVersion".to_owned(), API_VERSION.into());
    fields.insert("kind".to_owned(), object.kind.as_str().into());
    Ok(DryRunRequest { manifest: Json::Object(fields), verb })
}

fn select_verb(mode: ApplyMode, stored: Option<Cursor<'_>>) -> DryRunVerb {
    match mode {
        ApplyMode::Replace if stored.is_none() => DryRunVerb::Create,
        ApplyMode::Replace => DryRunVerb::Replace,
        ApplyMode::Client => DryRunVerb::ClientSideApply,
        ApplyMode::Server | ApplyMode::ServerForce | ApplyMode::Flux => {
            DryRunVerb::ServerSideApply {
                forces_conflicts: mode != ApplyMode::Server,
                manager: stored.and_then(find_applier).map(str::to_owned),
            }
        }
    }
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
