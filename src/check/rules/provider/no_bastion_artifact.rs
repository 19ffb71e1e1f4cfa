use std::collections::BTreeSet;

use crate::analysis::messages::bastion as bastion_messages;
use crate::analysis::messages::{self, artifacts};
use crate::check::rules::selection::names;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter};
use crate::gardener::matching::{regions_without_machine_type, select_bastion};
use crate::gardener::provider::lookup::NoArtifact;

rule!(
    "provider/no-bastion-artifact",
    Selection,
    Warning,
    Provided(check),
    "`providerConfig` has no provider image for the bastion in a region."
);

/// Maximum number of regions listed.
const NAMED: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // Draw no conclusions from a `providerConfig` that the extension rejects.
    let readable = view.undecodable.is_none()
        && !view.item.unread.hides(&"spec.bastion".into())
        && view.faults.is_empty();
    if !readable || !view.artifacts.is_there || !view.provided.provider.lookup.is_known() {
        return;
    }
    let matcher = view.matcher;
    let bastion = select_bastion(matcher, view.settings.now);
    let (Some(machine), Some(chosen), Some(text)) = (
        bastion.machine,
        bastion.version,
        bastion.version_text(matcher),
    ) else {
        return;
    };
    let (machine, version) = (
        &matcher.machines()[machine.index],
        &matcher.versions()[chosen.index],
    );
    let (image, written) = (*version.image.name, *version.version.version());
    let Some(architecture) = machine.architecture else {
        return;
    };
    let (name, at) = (machine.machine_type.name, version.version.version());
    // An entirely inherited problem is reported on the parent.
    if name.span.is_elsewhere() && at.span.is_elsewhere() {
        return;
    }
    let unavailable: BTreeSet<&str> = regions_without_machine_type(view.whole, *name)
        .map(|region| *region.name)
        .collect();
    let regions = view
        .whole
        .regions
        .iter()
        .filter(|region| !unavailable.contains(*region.name));
    let spans: Vec<_> = regions.map(|region| region.name).collect();
    let regions: Vec<&str> = spans.iter().map(|region| region.value).collect();
    let catalog = view.artifacts.catalog(view.whole).for_bastion();
    for answer in catalog.by_region(image, &text, machine.machine_type, architecture, &regions) {
        let Err(why) = answer.found else { continue };
        // `Elsewhere` is not a problem. `provider/ambiguous-artifacts` and `provider/no-artifact`
        // report the others.
        if matches!(
            why,
            NoArtifact::Elsewhere | NoArtifact::Ambiguous(_) | NoArtifact::NoArchitecture(_)
        ) {
            continue;
        }
        let place = if catalog.is_regional() {
            format!(
                "in region{} {}",
                names::plural(&answer.regions),
                messages::quoted_short_list(answer.regions.iter().copied(), NAMED)
            )
        } else {
            "anywhere".to_owned()
        };
        let message = format!(
            "no bastion can start {place}, because {}. The bastion uses {} and {} ({})",
            artifacts::describe_lookup_failure(&why),
            bastion_messages::describe_machine_type(machine),
            names::versions(&[version]),
            bastion_messages::describe_criterion(chosen.by),
        );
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
        let mut report =
            FindingBuilder::new(at.span, names::version_path(version), message).help(help);
        if let Some(region) = spans
            .iter()
            .find(|region| catalog.is_regional() && answer.regions.first() == Some(&region.value))
        {
            report = report.also(region.span, "no bastion can start in this region");
        }
        if let Some(place) = why.place() {
            report = report.also(
                place,
                match why {
                    NoArtifact::Nameless(_) => "empty image reference",
                    _ => "incompatible with the machine type",
                },
            );
        }
        reporter.report(report.also(name.span, "the bastion uses this machine type"));
    }
}
