//! Feature gates, admission plugins and `runtimeConfig`.

use cpcap_base::config::NEWEST_MINOR;
use cpcap_base::model::spelling::near;
use cpcap_base::release::Behavior;
use cpcap_base::yaml;
use cpcap_base::yaml::NodeValue;

use super::feature_tables::{
    ADMISSION_PLUGINS, APIS, CLIENT_GATES, CONFIGURABLE, FEATURE_GATES, KUBECONFIG,
    KubernetesFeature, NEWEST_KUBERNETES_MINOR, REQUIRED, REQUIRED_WORKERLESS,
};
use super::field::{ShootField, ViolationHandle};
use super::version::VersionGuard;
use super::violation::Remedy;
use super::violation::ValidationPhase;
use super::violation::ViolationKind::{Disallowed, Malformed, UnknownFeature};

/// Suggestions are costly, so a Shoot with more errors than this gets no further ones.
const MAX_SUGGESTIONS: usize = 100;

/// Looks up a feature and reports it if it is unknown, unavailable or removed by the upgrade.
/// Returns it only if it is available now.
fn find_available_feature<'a>(
    table: &'static [KubernetesFeature],
    noun: &str,
    name: &str,
    field: ShootField<'a>,
    version: VersionGuard,
) -> (Option<KubernetesFeature>, ViolationHandle<'a>) {
    if yaml::template(name).is_some() {
        return (None, ViolationHandle::default());
    }
    if version.is_malformed {
        return (None, field.invalid(UnknownFeature, "requires a valid Kubernetes version"));
    }
    let Ok(index) = table.binary_search_by_key(&name, |feature| feature.name) else {
        let candidates = if field.collector.count() < MAX_SUGGESTIONS { table } else { &[] };
        let is_incomplete = version.at_least(NEWEST_KUBERNETES_MINOR + 1);
        let help = match near(name, candidates.iter().map(|feature| feature.name)) {
            Some(suggestion) => format!("did you mean `{suggestion}`?"),
            None if is_incomplete => format!(
                "cpcap's lists are incomplete after Kubernetes 1.{NEWEST_KUBERNETES_MINOR}, so the \
                 API server may accept it"
            ),
            None => format!("Gardener 1.{NEWEST_MINOR} does not know it; a newer release may"),
        };
        let report = || field.invalid(UnknownFeature, format!("is not a known {noun}")).help(help);
        return if is_incomplete || field.collector.is_newer_release() {
            (None, field.collector.report_in(ValidationPhase::Warning, report))
        } else {
            (None, report())
        };
    };
    let feature = table[index];
    if version.before(feature.added.into()) {
        return (None, version.require_at_least(feature.added.into(), field));
    }
    let Some(removed) = feature.removed.map(u64::from) else {
        return (Some(feature), ViolationHandle::default());
    };
    let violation = version
        .restrict_from(removed, field, "is not available")
        .help("remove the entry")
        .remedy(Some(Remedy::Remove));
    ((!version.at_least(removed)).then_some(feature), violation)
}

/// Validates the `featureGates` of a component.
pub(super) fn validate_feature_gates(component: ShootField<'_>, version: VersionGuard) {
    let check = |name: &str, gate: ShootField<'_>| {
        if CLIENT_GATES.contains(&name)
            && !gate.collector.release().has(Behavior::ClientFeatureGates)
        {
            gate.invalid(UnknownFeature, Behavior::ClientFeatureGates.requirement()).at_key(gate);
            return;
        }
        let (feature, violation) =
            find_available_feature(FEATURE_GATES, "feature gate", name, gate, version);
        violation.at_key(gate);
        let Some((minor, value)) = feature.and_then(|feature| feature.locked) else {
            return;
        };
        let is_locked = version.at_least(minor.into());
        if gate.is_true() == value {
            if is_locked {
                violation.remedy(Some(Remedy::RemoveUnused));
            }
        } else if is_locked || !violation.is_reported() {
            version
                .restrict_from(minor.into(), gate, &format!("is locked to {value}"))
                .help("remove the entry")
                .remedy(Some(Remedy::Remove));
        }
    };
    component.collector.isolate(|| {
        for (name, gate) in component.get("featureGates").entries() {
            component.collector.isolate(|| check(name, gate));
        }
    });
}

pub(super) fn validate_admission_plugins(plugins: ShootField<'_>, version: VersionGuard) {
    if version.is_malformed {
        return;
    }
    for plugin in plugins.items() {
        let name = plugin.get("name");
        if name.is_empty() {
            name.required("is required");
            return;
        }
        let (feature, violation) = find_available_feature(
            ADMISSION_PLUGINS,
            "admission plugin",
            name.text(),
            name,
            version,
        );
        // Removing only the name would leave an invalid entry.
        violation.remedy(None);
        let Some(feature) = feature else { continue };

        if feature.flags & REQUIRED != 0 && plugin.get("disabled").is_true() {
            plugin.forbidden(
                Disallowed,
                format!("disables {}, which Gardener requires", feature.name),
            );
        }
        for (setting, flag) in [("config", CONFIGURABLE), ("kubeconfigSecretName", KUBECONFIG)] {
            if let Some(setting) = plugin.find(setting)
                && feature.flags & flag == 0
            {
                setting.forbidden(Disallowed, format!("is not supported by {}", feature.name));
            }
        }
        if feature.name == "PodSecurity"
            && let Some(config) = plugin.find("config")
            && !is_pod_security_configuration(config)
        {
            config
                .invalid(Malformed, "must be a valid PodSecurityConfiguration")
                .help("use `apiVersion: pod-security.admission.config.k8s.io/v1`");
        }
    }
}

/// Only types are checked. The server ignores unknown fields here.
fn is_pod_security_configuration(config: ShootField<'_>) -> bool {
    let is_string = |field: ShootField<'_>| {
        matches!(field.read().value(), NodeValue::Null | NodeValue::String(_))
    };
    let is_map = |field: ShootField<'_>| {
        matches!(field.read().value(), NodeValue::Null | NodeValue::Mapping)
    };
    let is_string_list = |field: ShootField<'_>| {
        matches!(field.read().value(), NodeValue::Null | NodeValue::Sequence)
            && field.items().all(is_string)
    };
    let version =
        config.get("apiVersion").text().strip_prefix("pod-security.admission.config.k8s.io/");
    let defaults = config.get("defaults");
    let exemptions = config.get("exemptions");
    let is_mode = |key: &str| matches!(key.trim_suffix("-version"), "enforce" | "audit" | "warn");
    config.get("kind").text() == "PodSecurityConfiguration"
        && matches!(version, Some("v1" | "v1beta1" | "v1alpha1"))
        && is_map(defaults)
        && is_map(exemptions)
        && defaults.entries().all(|(key, value)| !is_mode(key) || is_string(value))
        && ["usernames", "namespaces", "runtimeClasses"]
            .iter()
            .all(|name| is_string_list(exemptions.get(name)))
}

pub(super) fn validate_runtime_config(
    config: ShootField<'_>,
    version: VersionGuard,
    is_workerless: bool,
) {
    let flag = if is_workerless { REQUIRED_WORKERLESS } else { REQUIRED };
    let includes = |outer: &str, inner: &str| {
        inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    for (name, enabled) in config.entries() {
        let (api, violation) = find_available_feature(APIS, "API", name, enabled, version);
        violation
            .at_key(enabled)
            .update(|violation| violation.reported_path = config.subscript_path(name));
        let requires_it = |api: &KubernetesFeature| {
            api.flags & flag != 0 && (includes(api.name, name) || includes(name, api.name))
        };
        if api.is_some() && !enabled.is_true() && APIS.iter().any(requires_it) {
            enabled
                .forbidden(Disallowed, "is required by Gardener and cannot be disabled")
                .reported_as(config.subscript_path(name));
        }
    }
}
