//! How Flux applies and deletes the objects of a Kustomization or HelmRelease.

use std::collections::HashMap;

use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::units::{ApplyUnit, UnitId, UnitMember, UpdatePolicy};
use serde_json::Value;

use crate::landscapes::deployers::flux::patches::selects;
use crate::landscapes::deployers::objects::ObjectReference;
use crate::landscapes::deployers::unit::UnitPolicy;
use crate::landscapes::files::content::{list_at, string_at, strings_in};
use crate::landscapes::files::outline::DocumentOutline;

const DECRYPT_KEY: &str = "kustomize.toolkit.fluxcd.io/decrypt";

fn describe(kind: &'static str, object: &Value, mode: ApplyMode) -> ApplyUnit {
    let identify = |reference: &Value| {
        let ObjectReference { namespace, name, .. } = ObjectReference::read(reference, object);
        UnitId { kind, namespace, name }
    };
    let is_suspended = object["spec"]["suspend"] == true;
    ApplyUnit {
        id: identify(&object["metadata"]),
        generator: None,
        generator_keeps_units: false,
        destination: None,
        definition: None,
        mode,
        after: list_at(object, "/spec/dependsOn").iter().map(identify).collect(),
        is_suspended,
        prunes: true,
        deletes_on_removal: !is_suspended,
        heals_drift: true,
        members: Vec::new(),
        neighbors: Vec::new(),
    }
}

pub(super) fn describe_kustomization(object: &Value) -> ApplyUnit {
    let mut unit = describe("Kustomization", object, ApplyMode::Flux);
    unit.prunes = object["spec"]["prune"] != false;
    unit.deletes_on_removal &= match string_at(object, "/spec/deletionPolicy") {
        "Orphan" => false,
        "Delete" | "WaitForTermination" => true,
        _ => unit.prunes,
    };
    unit
}

pub(super) fn describe_release(object: &Value) -> ApplyUnit {
    ApplyUnit {
        heals_drift: string_at(object, "/spec/driftDetection/mode") == "enabled",
        ..describe("HelmRelease", object, ApplyMode::ServerForce)
    }
}

/// Holds the `spec` of a Kustomization.
pub(super) struct KustomizationPolicy(pub Value);

impl UnitPolicy for KustomizationPolicy {
    fn describe_member(&self, object: &Value, member: &mut UnitMember) {
        let has = |setting: &str, value: &str| {
            let key = format!("kustomize.toolkit.fluxcd.io/{setting}");
            ["labels", "annotations"].iter().any(|field| {
                string_at(&object["metadata"][field][&key], "").eq_ignore_ascii_case(value)
            })
        };
        if has("reconcile", "disabled") || has("ssa", "Ignore") {
            member.updates = UpdatePolicy::Never;
        } else if has("ssa", "IfNotPresent") {
            member.updates = UpdatePolicy::CreateOnly;
        }
        member.is_pruned = !has("prune", "disabled") && member.updates != UpdatePolicy::Never;
        member.outlives_unit = !member.is_pruned;
        for rule in list_at(&self.0, "/ignore") {
            if selects(&rule["target"], object) == Some(true) {
                member
                    .kept_fields
                    .extend(strings_in(&rule["paths"]).into_iter().map(str::to_owned));
            }
        }
    }

    fn find_defects(&self, documents: &[(&str, &DocumentOutline)]) -> Vec<String> {
        let mut defects = Vec::new();
        let mut files = HashMap::new();
        for (file, document) in documents {
            let Some(identity @ [_, kind, _, name]) = document.identity() else {
                defects.push(if document.object.is_null() {
                    format!("{file} is not valid YAML")
                } else {
                    format!("{file} has a document without `kind` or `metadata.name`")
                });
                continue;
            };
            if let Some(first) = files.insert(identity, file) {
                defects.push(format!("the {kind} `{name}` is in both {first} and {file}"));
            }
            let is_encrypted = kind == "Secret" && document.object["sops"].is_object();
            let annotations = &document.object["metadata"]["annotations"];
            let is_exempt =
                string_at(&annotations[DECRYPT_KEY], "").eq_ignore_ascii_case("Disabled");
            if is_encrypted && !is_exempt && self.0["decryption"].is_null() {
                defects.push(format!(
                    "the Secret `{name}` is encrypted with SOPS, but `decryption` is not set"
                ));
            }
        }
        defects
    }
}

pub(super) struct ReleasePolicy;

impl UnitPolicy for ReleasePolicy {
    fn describe_member(&self, object: &Value, member: &mut UnitMember) {
        let policy = &object["metadata"]["annotations"]["helm.sh/resource-policy"];
        member.is_pruned = !string_at(policy, "").trim().eq_ignore_ascii_case("keep");
        member.outlives_unit = !member.is_pruned;
        // Helm applies the kinds that it does not know in alphabetical order.
        member.wave = match ObjectKind::from_name(member.key.kind) {
            Some(ObjectKind::CloudProfile) => 0,
            Some(ObjectKind::NamespacedCloudProfile) => 1,
            _ => 2,
        };
    }
}
