use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::ArchitectureAt;

use crate::rules::provider::{entry_path, region_mapping};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/ignored-architecture",
    summary: "An architecture is ignored when the provider image is looked up.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
    scope: Part,
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let provider = view.provided.provider;
    if provider.lookup.direct.is_some()
        && provider.fields.in_region.is_some()
        && view.vocabulary.is_empty()
    {
        check_legacy_versions(view, reporter);
    }
    if provider.adjust.is_none() || provider.fields.architecture != ArchitectureAt::Region {
        return;
    }
    for (position, _, version) in view.entries() {
        for (mapping_position, region) in region_mapping::list_mappings(version) {
            // Decoding drops this value, so read it from the source.
            let range = region.architecture.span.range();
            let text = view.item.text.get(range).unwrap_or_default();
            if region.architecture.is_some()
                || !matches!(text, "ignore" | "'ignore'" | "\"ignore\"")
            {
                continue;
            }
            let (message, help) = if mapping_position.flavor.is_some() {
                (
                    "`ignore` is treated as unset; a flavor's architecture comes from its \
                         capabilities",
                    "leave the field out",
                )
            } else {
                (
                    "`ignore` is treated as unset, so this provider image is used for amd64",
                    "set a real architecture, or omit the field",
                )
            };
            let report = FindingBuilder::new(
                region.architecture.span,
                mapping_position.to_path(entry_path(position)).field("architecture"),
                message,
            );
            reporter.report(
                report
                    .summary("`architecture: ignore` is treated as unset")
                    .value("ignore")
                    .help(help),
            );
        }
    }
}

/// Reports non-amd64 versions for providers whose legacy format always uses a region's first image.
fn check_legacy_versions(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    for (image_index, image) in view.written.machine_images.iter().enumerate() {
        let path = images.index(image_index);
        let path = path.field("versions");
        for (index, version) in image.versions.iter().enumerate() {
            let is_other = |(_, architecture): &(usize, &Spanned<&str>)| {
                architecture.value != DEFAULT_ARCHITECTURE && !architecture.is_empty()
            };
            let Some((position, architecture)) =
                version.architectures.iter().enumerate().find(is_other)
            else {
                continue;
            };
            let path = path.index(index);
            let message = Message::new(format!(
                "version {} of image {} lists {}, but without `machineCapabilities` {} supports \
                 only {DEFAULT_ARCHITECTURE}",
                messages::quoted(*version.version()),
                messages::quoted(*image.name),
                messages::quoted(architecture.value),
                view.title()
            ))
            .append(
                ": every pool gets the region's first provider image, regardless of architecture",
            );
            let report = FindingBuilder::new(
                architecture.span,
                path.field("architectures").index(position),
                message,
            );
            reporter.report(report.value(architecture.value).help(
                "list only `amd64`, or describe the provider images with `machineCapabilities` and \
                 flavors",
            ));
        }
    }
}
