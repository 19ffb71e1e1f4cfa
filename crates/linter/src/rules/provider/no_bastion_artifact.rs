use std::collections::HashSet;

use cpcap_analysis::messages::{self, artifacts, bastion as bastion_messages};
use cpcap_base::message::Message;
use cpcap_gardener::matching::{regions_without_machine_type, select_bastion};
use cpcap_gardener::provider::lookup::NoArtifact;

use crate::rules::selection::names;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter};

use super::names::describe_names;
use super::no_artifact;

rule! {
    name: "provider/no-bastion-artifact",
    summary: "`providerConfig` has no provider image for the bastion in a region.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
    sizes: [Cpu],
}

/// Maximum number of regions listed.
const NAMED: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // Draw no conclusions from a `providerConfig` that the extension rejects.
    let is_readable = view.undecodable.is_none()
        && !view.item.unread.hides(&"spec.bastion".into())
        && view.faults.is_empty();
    if !is_readable || !view.artifacts.is_there || !view.provided.provider.lookup.is_known() {
        return;
    }
    let matcher = view.matcher.without_projects();
    let bastion = select_bastion(matcher, view.settings.now);
    let (Some(machine), Some(chosen), Some(text)) =
        (bastion.machine, bastion.version, bastion.version_text(matcher))
    else {
        return;
    };
    let machine = &matcher.machines()[machine.index];
    let version = &matcher.versions()[chosen.index];
    let image = *version.image.name;
    let written = *version.version.version();
    let Some(architecture) = machine.architecture else {
        return;
    };
    let name = machine.machine_type.name;
    let version_name = version.version.version();
    // An entirely inherited problem is reported on the parent.
    if machine.is_inherited() && version.version.is_inherited() {
        return;
    }
    let unavailable: HashSet<&str> =
        regions_without_machine_type(view.whole, *name).map(|region| *region.name).collect();
    let regions: Vec<&str> =
        view.region_names().filter(|region| !unavailable.contains(region)).collect();
    let catalog = view.artifacts.catalog(view.whole).for_bastion();
    for result in catalog.by_region(image, &text, machine.machine_type, architecture, &regions) {
        let Err(error) = result.found else { continue };
        // `Elsewhere` is not a problem. `provider/ambiguous-artifacts` and `provider/no-artifact`
        // report the others.
        if matches!(
            error,
            NoArtifact::Elsewhere | NoArtifact::Ambiguous(_) | NoArtifact::NoArchitecture(_)
        ) {
            continue;
        }
        if text == written
            && no_artifact::is_reported(view, version, machine.class, &result.regions)
        {
            continue;
        }
        let place = if catalog.is_regional() {
            let regions = result.regions.iter().copied();
            format!("in {}", describe_names("region", regions, NAMED))
        } else {
            "anywhere".to_owned()
        };
        let message = Message::new(format!(
            "no bastion can start {place}, because {}",
            artifacts::describe_lookup_failure(&error)
        ))
        .explain(format!(
            "The bastion uses {} and {} ({})",
            bastion_messages::describe_machine_type(machine),
            names::format_versions(&[version]),
            bastion_messages::describe_criterion(chosen.by)
        ));
        let help = if text == written {
            "add the provider image, or set `spec.bastion` to a machine type and image version \
             that have a provider image in every region"
                .to_owned()
        } else {
            format!(
                "the extension looks for {} instead of {}: write all three numbers, here and in \
                 `providerConfig`",
                messages::quoted(&text),
                messages::quoted(written)
            )
        };
        let region = if catalog.is_regional() { result.regions.first() } else { None };
        let region = region.and_then(|name| view.find_region(name));
        let problem = match error {
            NoArtifact::Nameless(_) => "empty image reference",
            _ => "incompatible with the machine type",
        };
        let report = FindingBuilder::new(version_name.span, names::version_path(version), message)
            .help(help)
            .maybe_also(region, "no bastion can start in this region")
            .maybe_also(error.place(), problem);
        reporter.report(report.also(name.span, "the bastion uses this machine type"));
    }
}
