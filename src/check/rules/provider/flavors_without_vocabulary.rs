use crate::check::rules::{FindingBuilder, ProviderConfigView};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::names;

rule!(
    "provider/flavors-without-vocabulary",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` has flavors, but the profile defines no capabilities."
);

pub(super) fn report(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let legacy = match view.provided.provider.fields.in_region {
        Some(_) => "`regions`",
        None => "the provider image",
    };
    let report = |definer: String| {
        let message = format!(
            "{} has `capabilityFlavors` in `providerConfig`, but {definer} no capabilities, so no \
             flavor can be selected",
            names::version(key)
        );
        names::report(view, fault, message)
    };
    match view.parent {
        Some(_) => report(format!("the parent {} defines", names::parent(view))).help(format!(
            "write {legacy} directly on the version: the parent is in the legacy format"
        )),
        None => report("`spec.machineCapabilities` defines".to_owned())
            .help(format!(
                "define every capability in `spec.machineCapabilities`, or write {legacy} \
                 directly on the version"
            ))
            .needs("spec.machineCapabilities"),
    }
}
