use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::Capability;
use crate::base::model::path::Path;
use crate::base::release::Behavior;
use crate::edit::replace_name;
use crate::gardener::capability::RESERVED_PREFIX;
use crate::gardener::provider::azure::NETWORKING;
use crate::linter::rules::capability::misspelled_definition::Misspellings;
use crate::linter::rules::capability::{
    depend_on_unnamed_definition, suggest_worker_preview, worker_capability, worker_names,
};
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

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
    for name in capabilities
        .iter()
        .map(|capability| capability.name)
        .filter(|name| view.vocabulary.get(name).is_none())
    {
        if view.refused.touches(&path.field(*name)) || worker_capability(view, *name).is_some() {
            continue;
        }
        let message = format!(
            "Unsupported value: {}: `spec.machineCapabilities` does not define this capability",
            *name
        );
        let report = FindingBuilder::new(name.span, path, message)
            .error(ErrorType::NotSupported)
            .value(*name);
        if let Some(misspelling) = misspellings.find(None, *name) {
            reporter.report(misspelling.explain(report));
            continue;
        }
        if let Some(help) = suggest_worker_preview(*name, view.settings) {
            reporter.report(report.help(help));
            continue;
        }
        if *name == NETWORKING
            && view.item.text.get(name.span.range()).is_none_or(|text| !text.contains(NETWORKING))
        {
            reporter.report(report.help(DERIVED_NETWORKING_HELP));
            continue;
        }
        // Do not suggest a name that would create a duplicate key.
        let is_listed = |near: &str| capabilities.iter().any(|capability| *capability.name == near);
        let near = messages::closest_unused_match(*name, view.vocabulary.names(), is_listed);
        let worker_capabilities: Vec<&str> =
            worker_names(view).filter(|_| name.starts_with(RESERVED_PREFIX)).collect();
        let mut help = format!(
            "{}the defined capabilities are {}",
            messages::did_you_mean(messages::closest_matches(
                *name,
                view.vocabulary.names().filter(|name| !is_listed(name))
            )),
            messages::quoted_list(view.vocabulary.names())
        );
        if !worker_capabilities.is_empty() {
            let near = messages::closest_unused_match(
                *name,
                worker_capabilities.iter().copied(),
                is_listed,
            );
            help = format!(
                "{}the worker capabilities are {}",
                messages::did_you_mean(near),
                messages::quoted_list(worker_capabilities.into_iter())
            );
        } else if name.starts_with(RESERVED_PREFIX)
            && view.item.release().has(Behavior::ReservedCapabilityPrefix)
        {
            help.push_str(&format!(
                ". To define another one, choose a name without the reserved prefix \
                 `{RESERVED_PREFIX}`"
            ));
        }
        let mut report = report.help(help);
        // A NamespacedCloudProfile inherits the definitions.
        if !view.profile.machine_capabilities.is_empty() {
            report = report
                .also(view.profile.machine_capabilities.span, "the capabilities are defined here");
        }
        if let Some(near) = near
            && let Some(edit) = replace_name(view.item.text, name.span, *name, near)
        {
            report = report.unsafe_fix(format!("rename it to `{near}`"), vec![edit]);
        }
        reporter.report(depend_on_unnamed_definition(report, view));
    }
}
