//! Decides whether an update changes the stored spec. Writing or omitting a default does not.

use cpcap_base::model::shoot::Worker;
use serde_json::Value as Json;

use super::context::{ShootSections, ValidationContext};
use super::field::ShootField;

/// Fixed defaults as JSON, by the end of their path. List indexes are not part of a path.
const DEFAULTS: &[(&str, &str)] = &[
    (".purpose", r#""evaluation""#),
    (".schedulerName", r#""default-scheduler""#),
    (".cloudProfile.kind", r#""CloudProfile""#),
    (".ipFamilies", r#"["IPv4"]"#),
    (".encryptionConfig.provider.type", r#""aescbc""#),
    (".kubeProxy.mode", r#""IPTables""#),
    (".kubeProxy.enabled", "true"),
    (".failSwapOn", "true"),
    (".serializeImagePulls", "true"),
    (".imageGCHighThresholdPercent", "50"),
    (".imageGCLowThresholdPercent", "40"),
    (".maxScaleDownParallelism", "10"),
    (".maxTotalUnreadyPercentage", "45"),
    (".okTotalUnreadyCount", "3"),
    (".coreDNS.autoscaling.mode", r#""horizontal""#),
    (".sshAccess.enabled", "true"),
    (".autoUpdate.kubernetesVersion", "true"),
    (".autoUpdate.machineImageVersion", "true"),
    (".cri.name", r#""containerd""#),
    (".updateStrategy", r#""AutoRollingUpdate""#),
    (".systemComponents.allow", "true"),
];

/// Fields that the server populates, so that an export has them although the manifest does not.
const POPULATED: &[&str] = &[
    ".seedName",
    ".cloudProfile",
    ".cloudProfileName",
    ".dns.domain",
    ".networking.pods",
    ".networking.services",
    ".networking.providerConfig",
    ".nodeCIDRMaskSize",
    ".nodeCIDRMaskSizeIPv6",
    ".nodeMonitorGracePeriod",
    ".timeWindow",
    ".etcdEncryptionKey",
    ".kubeReserved",
    ".verticalPodAutoscaler",
    ".kubeAPIServer.requests",
    ".kubeAPIServer.logging",
    ".eventTTL",
    "TolerationSeconds",
    ".kubeScheduler.profile",
    ".imageMinimumGCAge",
    ".imageMaximumGCAge",
    ".tolerations",
    ".enableMTUCustomizer",
    ".useCustomRouteController",
    ".controlPlaneConfig.apiVersion",
    ".controlPlaneConfig.kind",
];

/// Fields that are compared after defaulting instead.
const COMPLETED: &[&str] = &[
    ".kubernetes.version",
    ".image.name",
    ".image.version",
    ".machine.architecture",
    ".maxSurge",
    ".maxUnavailable",
];

pub(super) fn is_spec_changed(context: &ValidationContext<'_, '_>) -> bool {
    let new = &context.new;
    context.old.as_ref().is_some_and(|old: &ShootSections<'_>| {
        is_section_changed(new.spec, old.spec)
            || *new.defaulted.kubernetes_version != *old.defaulted.kubernetes_version
            || new.pools().zip(old.pools()).any(|(new, old)| completed_fields_differ(new.1, old.1))
    })
}

/// Compares two sections, except for the fields that [`completed_fields_differ`] covers.
pub(super) fn is_section_changed(new: ShootField<'_>, old: ShootField<'_>) -> bool {
    is_value_changed("", &new.to_json(), &old.to_json())
}

pub(super) fn completed_fields_differ<'a>(new: &Worker<'a>, old: &Worker<'a>) -> bool {
    let completed = |pool: &Worker<'a>| {
        (
            pool.kubernetes_version().map(|version| *version),
            pool.image.map(|image| (*image.name, *image.version)),
            *pool.architecture,
            *pool.max_surge,
            *pool.max_unavailable,
        )
    };
    completed(new) != completed(old)
}

fn is_value_changed(path: &str, new: &Json, old: &Json) -> bool {
    let is_listed = |suffixes: &[&str]| suffixes.iter().any(|suffix| path.ends_with(suffix));
    if new == old || is_listed(COMPLETED) || new.is_null() && is_listed(POPULATED) {
        return false;
    }
    match (new, old) {
        (Json::Object(_) | Json::Null, Json::Object(_) | Json::Null) => {
            let new_keys = new.as_object().into_iter().flatten();
            let removed_keys =
                old.as_object().into_iter().flatten().filter(|(key, _)| new.get(key).is_none());
            new_keys
                .chain(removed_keys)
                .any(|(key, _)| is_value_changed(&format!("{path}.{key}"), &new[key], &old[key]))
        }
        (Json::Array(new), Json::Array(old)) => {
            new.len() != old.len()
                || new.iter().zip(old).any(|(new, old)| is_value_changed(path, new, old))
        }
        (Json::Null, value) | (value, Json::Null) => {
            let value = value.to_string();
            value != "[]"
                && !DEFAULTS
                    .iter()
                    .any(|(suffix, default)| path.ends_with(suffix) && value == *default)
        }
        _ => true,
    }
}
