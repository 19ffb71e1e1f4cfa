//! Top-level settings: scheduling, references, bindings, maintenance, hibernation and addons.

use std::collections::{HashMap, HashSet};

use cpcap_base::finding::ErrorType::{Invalid, TooLong};
use cpcap_base::model::shoot::SHOOT_PURPOSES;

use super::cleanup::disallows_nginx;
use super::context::{ShootCheck, ValidationContext};
use super::field::{SeenValues, ShootField};
use super::formats::{
    CANONICAL_CIDR, CRON, DNS_LABEL, DNS_SUBDOMAIN, EMAIL_ADDRESS, LABEL_VALUE, MAINTENANCE_TIME,
    QUALIFIED_NAME, TIME_ZONE, is_alphanumeric_or, parse_maintenance_time,
};
use super::references::{RESOURCE_KINDS, validate_reference};
use super::table::FieldRequirement::{
    Custom, Filled, Format, NeedsWorkers, NoneOf, NotEmpty, OneOf, Period, Unique,
};
use super::table::ValueBounds::ZeroOrBetween;
use super::table::{CheckRow, check_rows, check_section, row};
use super::violation::ViolationKind::{Conflict, Disallowed, Malformed, OutOfRange};

pub(super) const CHECKS: &[ShootCheck] = &[
    validate_sections,
    validate_purpose,
    validate_bindings,
    validate_hibernation,
    validate_addons,
];

const GENERAL: &[CheckRow] = &[
    row(&["region"], NotEmpty).help("use a region listed in the profile"),
    row(&["purpose"], OneOf(SHOOT_PURPOSES)),
    row(&["seedName"], NoneOf(&[""], "omit it to let the scheduler choose")).error_type(Invalid),
    row(&["exposureClassName"], Format(DNS_SUBDOMAIN)),
    row(&["schedulerName"], Format(DNS_LABEL)),
    row(&["seedSelector"], Custom(validate_seed_selector)),
    row(&["tolerations"], Custom(validate_tolerations)),
    row(&["resources"], Custom(validate_resources)),
    row(&["controlPlane"], Custom(validate_control_plane)),
    row(&["extensions[].type"], Filled(DNS_LABEL)).even_if_unset(),
    row(&["extensions[].type", "monitoring.alerting.emailReceivers[]"], Unique).even_if_unset(),
    row(&["extensions[]"], Custom(|extension| check_rows(extension, EXTENSION_UPDATES))),
    row(&["monitoring.alerting.emailReceivers[]"], Format(EMAIL_ADDRESS)),
];

const EXTENSION_UPDATES: &[CheckRow] = &[
    row(
        &[
            "autoUpdate.updateStrategy",
            "components[].autoUpdate.updateStrategy",
            "components[].updateStrategy",
        ],
        OneOf(&["patch", "minor", "major"]),
    ),
    row(&["components[].name"], Filled(DNS_LABEL)).even_if_unset(),
    row(&["components[].name"], Unique),
    row(&["components[]"], Custom(validate_extension_component)),
];

const MAINTENANCE: &[CheckRow] = &[
    row(&["timeWindow.begin", "timeWindow.end"], Format(MAINTENANCE_TIME))
        .even_if_unset()
        .reported_as("timeWindow.begin/end"),
    row(&["timeWindow"], Custom(validate_window_length)),
    row(
        &[
            "autoRotation.credentials.observability.rotationPeriod",
            "autoRotation.credentials.etcdEncryptionKey.rotationPeriod",
        ],
        Period(ZeroOrBetween("30m", "2160h")),
    ),
];

const WITH_WORKERS: &[CheckRow] = &[
    row(
        &["maintenance.autoRotation.credentials.sshKeypair.rotationPeriod"],
        Period(ZeroOrBetween("30m", "2160h")),
    ),
    row(&["systemComponents.coreDNS.rewriting.commonSuffixes"], Custom(validate_dns_suffixes)),
];

const WORKERLESS: &[CheckRow] = &[row(
    &[
        "addons",
        "secretBindingName",
        "credentialsBindingName",
        "systemComponents",
        "provider.infrastructureConfig",
        "provider.controlPlaneConfig",
        "provider.workersSettings",
        "networking.type",
        "networking.providerConfig",
        "networking.pods",
        "networking.nodes",
        "maintenance.autoUpdate.machineImageVersion",
        "maintenance.autoRotation.credentials.sshKeypair",
    ],
    NeedsWorkers,
)];

const MATCH_EXPRESSION: &[CheckRow] = &[
    row(&["key"], Format(QUALIFIED_NAME)).even_if_unset(),
    row(&["operator"], OneOf(&["In", "NotIn", "Exists", "DoesNotExist"]))
        .even_if_unset()
        .error_type(Invalid),
    row(&["values[]"], Format(LABEL_VALUE)),
];

const NGINX_INGRESS: &[CheckRow] = &[
    row(&["loadBalancerSourceRanges[]"], Format(CANONICAL_CIDR)),
    row(&["externalTrafficPolicy"], OneOf(&["Cluster", "Local"])),
    row(&["config"], Custom(validate_nginx_config)),
];

const DASHBOARD: &[CheckRow] = &[row(&["authenticationMode"], OneOf(&["token"]))];

fn validate_sections(context: &ValidationContext<'_, '_>) {
    let spec = context.new.spec;
    check_rows(spec, GENERAL);
    check_section(spec.get("maintenance"), MAINTENANCE);
    check_section(spec, if context.new.is_workerless() { WORKERLESS } else { WITH_WORKERS });
}

fn validate_purpose(context: &ValidationContext<'_, '_>) {
    let purpose = context.new.spec.get("purpose");
    if purpose.text() == "infrastructure"
        && !super::twins::may_be_garden(context.new.metadata.get("namespace").text())
    {
        purpose.unsupported("can be `infrastructure` only in the `garden` namespace");
    }
}

fn validate_seed_selector(selector: ShootField<'_>) {
    let labels = selector.get("matchLabels");
    for (key, value) in labels.entries() {
        if !QUALIFIED_NAME.accepts(key) {
            value.invalid(Malformed, "is not a valid label key").at_key(value).reported_as(labels);
        }
        LABEL_VALUE.check(value).reported_as(labels);
    }
    for expression in selector.get("matchExpressions").items() {
        check_rows(expression, MATCH_EXPRESSION);
        let operator = expression.get("operator").text();
        let values = expression.get("values");
        if matches!(operator, "In" | "NotIn") && values.is_empty() {
            values.required(format!("is required for the operator `{operator}`"));
        } else if matches!(operator, "Exists" | "DoesNotExist") && !values.is_empty() {
            values.forbidden(Conflict, format!("must be empty for the operator `{operator}`"));
        }
    }
}

fn validate_tolerations(tolerations: ShootField<'_>) {
    let mut seen = HashMap::new();
    for toleration in tolerations.items() {
        let key = toleration.get("key");
        let value = toleration.get("value");
        QUALIFIED_NAME.require(key);
        LABEL_VALUE.check(value);
        let identity = (key.text(), value.optional_text());
        if let Some(first) = seen.get(&identity).or_else(|| seen.get(&(key.text(), None))) {
            toleration.duplicate_of(*first);
        }
        seen.entry(identity).or_insert(toleration);
    }
}

fn validate_resources(resources: ShootField<'_>) {
    let mut names = SeenValues::default();
    for resource in resources.items() {
        let name = resource.get("name");
        let reference = resource.get("resourceRef");
        if name.is_empty() {
            name.required("is required");
        } else {
            names.require_unique(name.text(), name);
        }
        let is_malformed = reference.get("apiVersion").text().matches('/').count() > 1;
        let unsupported = validate_reference(reference, RESOURCE_KINDS);
        if is_malformed {
            unsupported.error_type(Invalid);
        }
    }
}

fn validate_extension_component(component: ShootField<'_>) {
    let version = component.get("version");
    if version.is_set() && version.is_empty() {
        version.required("must not be empty");
    } else if !["version", "autoUpdate", "updateStrategy"]
        .into_iter()
        .any(|name| component.has(name))
    {
        component.required("must set `version`, `autoUpdate` or `updateStrategy`");
    }
}

fn validate_control_plane(control_plane: ShootField<'_>) {
    check_rows(control_plane, &[row(&["zones[]"], Unique)]);
    let tolerance = control_plane.get("highAvailability.failureTolerance.type");
    if control_plane.has("highAvailability") {
        tolerance.require_one_of(&["node", "zone"]);
    }
    let zones = control_plane.get("zones");
    let (expected, predicate) = match tolerance.text() {
        "zone" => (3, "must list three distinct zones for the failure tolerance `zone`"),
        _ => (1, "must list one zone unless the failure tolerance is `zone`"),
    };
    if !zones.is_empty() && zones.texts().collect::<HashSet<_>>().len() != expected {
        zones.invalid(Conflict, predicate);
    }
}

fn validate_bindings(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let secret = shoot.spec.get("secretBindingName");
    let credentials = shoot.spec.get("credentialsBindingName");
    if secret.is_empty() != credentials.is_empty()
        || shoot.is_workerless()
        || shoot.control_plane_pool().is_some()
    {
        return;
    }
    if secret.is_empty() {
        credentials
            .required("is required for a Shoot with workers")
            .reported_as(secret)
            .help("set it to the name of a CredentialsBinding in the project");
    } else {
        secret
            .forbidden(Conflict, "must not be set together with `credentialsBindingName`")
            .help("remove `secretBindingName`");
    }
}

fn validate_window_length(window: ShootField<'_>) {
    let time = |name| parse_maintenance_time(window.get(name).text());
    if let Some((begin, end)) = time("begin").zip(time("end"))
        && !(30 * 60..=6 * 3600).contains(&(end - begin).rem_euclid(24 * 3600))
    {
        window.invalid(OutOfRange, "must last between 30 minutes and 6 hours");
    }
}

fn validate_hibernation(context: &ValidationContext<'_, '_>) {
    let schedules = context.new.spec.get("hibernation.schedules");
    if schedules.is_empty() || context.new.control_plane_pool().is_some() {
        return;
    }
    let mut seen = SeenValues::default();
    for schedule in schedules.items() {
        let times = [schedule.get("start"), schedule.get("end")];
        if times.iter().all(|time| !time.is_unknown() && !time.is_set()) {
            schedule.required("must set `start` or `end`").reported_as(schedule.get("start/end"));
        }
        for time in times.into_iter().filter(|time| !time.is_unknown() && time.is_set()) {
            if !CRON.check(time).is_reported() {
                seen.require_unique(time.text(), time);
            }
        }
        context.collector.isolate(|| TIME_ZONE.check(schedule.get("location")));
    }
}

fn validate_addons(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let Some(addons) = shoot.spec.find("addons") else {
        return;
    };
    if shoot.is_workerless() || shoot.version.at_least(35) {
        return;
    }
    let mut any_enabled = false;
    for (name, rows) in [("nginxIngress", NGINX_INGRESS), ("kubernetesDashboard", DASHBOARD)] {
        if addons.get(name).get("enabled").is_true() {
            any_enabled = true;
            check_rows(addons.get(name), rows);
        }
    }
    let purpose = shoot.spec.get("purpose");
    if any_enabled && !matches!(purpose.optional_text(), None | Some("evaluation")) {
        addons
            .forbidden(Conflict, "can be enabled only if the purpose is `evaluation`")
            .related(purpose, "the purpose");
    }
    let nginx = addons.get("nginxIngress.enabled");
    if disallows_nginx(context.request.deployment) && nginx.is_true() && is_nginx_new(context) {
        nginx.forbidden(Disallowed, "is forbidden by the feature gate DisableNginxIngressInShoot");
    }
}

/// Whether the Shoot is known not to have had the nginx addon before this request.
pub(super) fn is_nginx_new(context: &ValidationContext<'_, '_>) -> bool {
    context.old.as_ref().map_or(context.request.is_create, |old| {
        !old.spec.get("addons.nginxIngress.enabled").is_true()
    })
}

fn validate_nginx_config(config: ShootField<'_>) {
    for (key, value) in config.entries() {
        if !is_alphanumeric_or(key, "-._") || key.len() > 253 || key == "." || key.starts_with("..")
        {
            value
                .invalid(Malformed, "is not a valid ConfigMap key")
                .at_key(value)
                .reported_as(config.subscript_path(key));
        }
    }
    if config.entries().map(|(_, value)| value.text().len()).sum::<usize>() > 1 << 20 {
        config.invalid(OutOfRange, "must not exceed 1 MiB").error_type(TooLong);
    }
}

fn validate_dns_suffixes(suffixes: ShootField<'_>) {
    let mut seen = SeenValues::default();
    for field in suffixes.items() {
        let suffix = field.text().strip_prefix('.').unwrap_or(field.text());
        if !suffix.contains('.') || !DNS_SUBDOMAIN.accepts(suffix.trim_suffix('.')) {
            field.invalid(Malformed, "must be a DNS name with a dot, such as `example.com`");
        }
        seen.require_unique(suffix, field);
    }
}
