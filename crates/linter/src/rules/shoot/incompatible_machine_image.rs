//! Decided by [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_image`].

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_base::message::Message;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::flavor_map::{Answer, Mismatch};

use crate::rules::selection::names;
use crate::rules::shoot::images;
use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/incompatible-machine-image",
    summary: "An image version's capabilities are incompatible with the worker pool's machine type.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] },
}

/// How many flavors a message explains.
const MAX_FLAVORS: usize = 3;

pub(crate) fn report(
    view: &ErrorView<'_>,
    machine: usize,
    version: usize,
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let machine = catalog.machine_at(machine);
    let worker = view.pool()?;
    let pool = (&view.judged.shoot, worker);
    let answer = view.with_flavor_map(|map| map.answer_for_pool(pool, machine, version))?;
    let version = catalog.version_at(version);
    let requirements = WorkerRequirements::of(worker, *view.judged.shoot.provider.provider_type);
    let reasons = catalog.matcher.reasons_for(machine, version, requirements);
    let flavors = reasons.flavors.iter().enumerate().map(|(index, clashes)| {
        let flavor = if index < version.flavors.len() {
            names::format_flavor(catalog.matcher, version, index)
        } else {
            "the version".to_owned()
        };
        format!("{flavor} does not match ({})", names::describe_conflicts(clashes))
    });
    let image = format!(
        "version {} of image {}",
        view.quoted_value(),
        messages::quoted(*version.image.name)
    );
    if let Answer::Incompatible(Mismatch::PoolRequirements(_)) = answer {
        let message =
            format!("{} cannot use {image}: {}", view.describe_pool(), describe_answer(&answer));
        let fallback =
            "no version of the image meets the pool's requirements: choose a different image";
        let help = images::describe_compatible_versions(view, version.image_index, fallback);
        let report = view.report(message).help(help);
        return Some(view.label_in_profile(report, version.version.version().span, "the version"));
    }
    let reason = match answer {
        Answer::Incompatible(Mismatch::Capabilities { .. })
            if !catalog.matcher.preview().worker_capabilities =>
        {
            messages::capitalize(&describe_answer(&answer))
        }
        // The pool's own requirements may rule out flavors too.
        _ => messages::truncate_list(flavors, MAX_FLAVORS, "and ").join("; "),
    };
    let message = Message::new(format!(
        "{} uses machine type {}, whose capabilities are incompatible with {image}",
        view.describe_pool(),
        messages::quoted(*machine.machine_type.name)
    ))
    .explain(reason);
    let help = images::describe_compatible_versions(
        view,
        version.image_index,
        "no version of the image is compatible with this machine type: choose a different image \
         or machine type",
    );
    let mut report = view.label_in_profile(
        view.report(message).help(help),
        machine.machine_type.name.span,
        "the machine type",
    );
    if let Some(clash) = reasons.flavors.first().and_then(|clashes| clashes.first()) {
        report = view.label_in_profile(
            report,
            clash.machine.span,
            format!("the machine type's {} values", messages::quoted(clash.capability)),
        );
        report = view.label_in_profile(report, clash.flavor.span, "the flavor's values");
    }
    Some(report)
}
