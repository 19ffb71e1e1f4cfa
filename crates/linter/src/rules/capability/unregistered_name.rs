use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::release::Behavior;
use cpcap_edit::replace_name;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, RESERVED_PREFIX};
use cpcap_gardener::provider::azure::NETWORKING;

use crate::rules::capability::misspelled_definition::Misspellings;
use crate::rules::capability::{
    depend_on_unnamed_definition, suggest_worker_preview, worker_capability, worker_names,
};
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/unregistered-name",
    summary: "A flavor or machine type uses a capability that `machineCapabilities` does not define.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

const DERIVED_NETWORKING_HELP: &str = "the webhook derives this capability from `acceleratedNetworking` of \
    each legacy entry, even if that is not set. Write the entry with `capabilityFlavors`, as `cpcap migrate` \
    does, or define `azure-networking` with `accelerated` and `basic` in the CloudProfile";

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    let misspellings = Misspellings::new(view.profile);
    walk::capability_maps(view, |path, capabilities| {
        check_capabilities(view, path, capabilities, &misspellings, reporter);
    });
}

fn check_capabilities(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    capabilities: &[Capability<'_>],
    misspellings: &Misspellings<'_>,
    reporter: &mut Reporter<'_>,
) {
    for capability in capabilities {
        let name = capability.name;
        if view.vocabulary.get(*name).is_none()
            && !view.refused.touches(&path.field(*name))
            && worker_capability(view, *name).is_none()
        {
            reporter.report(report_name(view, path, name, capabilities, misspellings));
        }
    }
}

/// Reports an undefined `name`, which is one of the `capabilities` at `path`.
fn report_name(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    name: Spanned<&str>,
    capabilities: &[Capability<'_>],
    misspellings: &Misspellings<'_>,
) -> FindingBuilder {
    let message = Message::new(format!(
        "Unsupported value: {}: `spec.machineCapabilities` does not define this capability",
        *name
    ))
    .summarize(format!("the capability {} is not defined", messages::quoted(*name)));
    let report =
        FindingBuilder::new(name.span, path, message).error(ErrorType::NotSupported).value(*name);
    if let Some(misspelling) = misspellings.find(None, *name) {
        let report = misspelling.explain(report);
        let defined = messages::quoted_list(view.vocabulary.names());
        return report
            .help(format!("{}; the defined capabilities are {defined}", misspelling.advise()));
    }
    if let Some(help) = suggest_worker_preview(*name, view.settings) {
        return report.help(help);
    }
    if *name == NETWORKING
        && view.item.text.get(name.span.range()).is_none_or(|text| !text.contains(NETWORKING))
    {
        return report.help(DERIVED_NETWORKING_HELP);
    }
    // Do not suggest a name that would create a duplicate key.
    let is_listed = |near: &str| capabilities.iter().any(|capability| *capability.name == near);
    let mut report = report.help(describe_alternatives(view, *name, is_listed));
    // A NamespacedCloudProfile inherits the definitions.
    if !view.profile.machine_capabilities.is_empty() {
        report = report
            .also(view.profile.machine_capabilities.span, "the capabilities are defined here");
    }
    if let Some(near) = messages::closest_unused_match(*name, view.vocabulary.names(), is_listed) {
        report = report.propose_name(format!("rename it to `{near}`"), view.item.text, name, near);
    } else if is_architecture_alias(*name, capabilities)
        && view.vocabulary.get(ARCHITECTURE).is_some()
    {
        report = report.help(format!("did you mean `{ARCHITECTURE}`?")).repair(replace_name(
            view.item.text,
            name.span,
            *name,
            ARCHITECTURE,
        ));
    }
    depend_on_unnamed_definition(report, view)
}

/// Whether `name` lists architectures in place of `architecture`, as in `arch: [amd64]`.
fn is_architecture_alias(name: &str, capabilities: &[Capability<'_>]) -> bool {
    let named = capabilities.iter().filter(|capability| *capability.name == name);
    let mut values = named.flat_map(|capability| capability.values.iter());
    values.any(|value| ARCHITECTURES.contains(&value.value))
        && capabilities.iter().all(|capability| *capability.name != ARCHITECTURE)
}

/// Returns the help that lists the capabilities which could be used instead of `name`.
fn describe_alternatives(
    view: &ProfileView<'_>,
    name: &str,
    is_listed: impl Fn(&str) -> bool,
) -> String {
    let is_reserved = name.starts_with(RESERVED_PREFIX);
    if is_reserved && worker_names(view).next().is_some() {
        let near = messages::closest_unused_match(name, worker_names(view), is_listed);
        return format!(
            "{}the worker capabilities are {}",
            messages::did_you_mean(near),
            messages::quoted_list(worker_names(view))
        );
    }
    let unused = view.vocabulary.names().filter(|defined| !is_listed(defined));
    let mut help = format!(
        "{}the defined capabilities are {}",
        messages::did_you_mean(messages::closest_matches(name, unused)),
        messages::quoted_list(view.vocabulary.names())
    );
    if is_reserved && view.item.release().has(Behavior::ReservedCapabilityPrefix) {
        help.push_str(&format!(
            ". To define another one, choose a name without the reserved prefix \
             `{RESERVED_PREFIX}`"
        ));
    }
    help
}
