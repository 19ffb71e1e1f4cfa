//! Settings that Gardener passes on to a control plane component, which then rejects them.

use cpcap_base::release::Behavior;
use cpcap_base::yaml::NodeValue;

use crate::shoot::validation::components::{MINIMUM_RESOURCES, visit_fractions};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::table::FieldRequirement::Custom;
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{OutOfRange, Unsupported};

const POD_SECURITY_LEVELS: [&str; 3] = ["privileged", "baseline", "restricted"];
const POD_SECURITY_DEFAULTS: &[CheckRow] = &[
    row(&["enforce", "audit", "warn"], Custom(flag_level)),
    row(&["enforce-version", "audit-version", "warn-version"], Custom(flag_version)),
];

pub(super) fn check_minimums(context: &ValidationContext<'_, '_>) {
    let kubernetes = context.new.kubernetes;
    // Validation reports these values for the releases that reject them.
    if kubernetes.read().has_others(&["version"])
        && !context.has_behavior(Behavior::WholeResourceAmounts)
    {
        check_rows(kubernetes, &[row(MINIMUM_RESOURCES, Custom(flag_fractions))]);
    }
}

fn flag_fractions(resources: ShootField<'_>) {
    visit_fractions(resources, |amount, unit| {
        let predicate = format!(
            "({}) is not a whole number of {unit}, so the Seed rejects the component's \
             VerticalPodAutoscaler and every reconciliation fails",
            amount.text()
        );
        amount
            .flag(OutOfRange, predicate)
            .help("round it, or write it in a smaller unit without a fraction");
    });
}

pub(super) fn check_pod_security(context: &ValidationContext<'_, '_>) {
    for plugin in context.new.api_server.get("admissionPlugins").items() {
        context.collector.isolate(|| {
            if plugin.get("name").text() == "PodSecurity"
                && plugin.get("config.kind").text() == "PodSecurityConfiguration"
            {
                check_section(plugin.get("config.defaults"), POD_SECURITY_DEFAULTS);
            }
        });
    }
}

fn flag_level(field: ShootField<'_>) {
    if !POD_SECURITY_LEVELS.contains(&field.text()) {
        flag_default(field, "level", "use `privileged`, `baseline` or `restricted`");
    }
}

fn flag_version(field: ShootField<'_>) {
    let is_minor =
        |minor: &str| minor.parse::<u32>().is_ok_and(|number| number.to_string() == minor);
    let text = field.text();
    if text != "latest" && !text.strip_prefix("v1.").is_some_and(is_minor) {
        flag_default(field, "version", "use `latest`, or a minor version such as `v1.33`");
    }
}

/// An empty value is defaulted, and the API server rejects one that is not a string.
fn flag_default(field: ShootField<'_>, noun: &str, help: &str) {
    if let NodeValue::String(text) = field.read().value()
        && !text.is_empty()
    {
        let predicate = format!(
            "(`{text}`) is not a Pod Security {noun}, so kube-apiserver fails to start and every \
             reconciliation fails"
        );
        field.flag(Unsupported, predicate).help(help);
    }
}
