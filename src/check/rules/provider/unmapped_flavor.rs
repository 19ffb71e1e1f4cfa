use std::collections::BTreeSet;

use crate::base::model::cloudprofile::Capabilities;
use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::config::{ArchitectureAt, RegionMapping};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/unmapped-flavor",
    Provider,
    Error,
    ProviderFault,
    "A flavor or an architecture of an image version has no provider image in `providerConfig`."
);

/// Returns `None` if a matching flavor could be in an undecodable part.
pub(super) fn flavor<'a>(
    view: &ProviderConfigView<'a>,
    compared: &MappingIndex<'a>,
    fault: &WebhookError<'a>,
    key: ImageVersionName<'a>,
    flavor: &Capabilities<'a>,
) -> Option<FindingBuilder> {
    if !compared.are_flavors_decoded(key) {
        return None;
    }
    let listed = compared
        .core(key)
        .is_some_and(|version| !version.capability_flavors.is_empty());
    let without = if listed {
        ""
    } else {
        " (implied because the version lists no flavors)"
    };
    let message = format!(
        "{} of {} has no exact match in `providerConfig`{without}{}",
        names::flavor(flavor),
        names::version(key),
        names::index_note(&fault.field)
    );
    let report = names::report(view, fault, message);
    let entries = compared.entries(key);
    let add = "`providerConfig` needs a flavor with exactly the same capability values and an \
     image reference";
    if !compared.explains_one_more() {
        return Some(report.help(add));
    }
    Some(match compared.nearest(key, flavor) {
        Some((nearest, difference)) if difference.is_empty() => report
            .also(nearest.at, "this flavor matches, but its entry is ignored")
            .help(format!(
                "{} uses only one of a version's duplicate entries: put all flavors in a single \
                 entry",
                names::extension(view)
            )),
        Some((nearest, difference)) => report
            .also(nearest.at, format!("closest match: {difference}"))
            .help(format!(
                "{add}. Add such a flavor, or correct the closest match"
            )),
        None => match entries.last() {
            Some(entry) => report
                .also(entry.version.span, "this entry has no flavors")
                .help(format!("{add}. Add such a flavor to the version's entry")),
            None => report.help(format!("{add}. Add such a flavor")),
        },
    })
}

pub(super) fn architecture<'a>(
    view: &ProviderConfigView<'a>,
    compared: &MappingIndex<'a>,
    fault: &WebhookError<'a>,
    key: ImageVersionName<'a>,
    architecture: &str,
) -> Option<FindingBuilder> {
    if !compared.are_flavors_decoded(key) {
        return None;
    }
    let message = format!(
        "`providerConfig` has no provider image of {} for architecture {}{}",
        names::version(key),
        messages::quoted(architecture),
        names::consequence_suffix(view)
    );
    let report = names::report(view, fault, message).value(architecture);
    let entries = compared.entries(key);
    let fields = &view.provided.provider.fields;
    let has: BTreeSet<&str> = match fields.architecture {
        ArchitectureAt::Nowhere => BTreeSet::new(),
        ArchitectureAt::Version => entries
            .iter()
            .filter(|entry| entry.flavors.is_empty())
            .map(|entry| entry.architecture())
            .collect(),
        ArchitectureAt::Region => entries
            .iter()
            .flat_map(|entry| entry.regions.iter())
            .map(RegionMapping::architecture)
            .collect(),
    };
    let known = if has.is_empty() {
        String::new()
    } else {
        format!(
            ". The version has provider images for {}",
            messages::quoted_list(has)
        )
    };
    let add = match fields.architecture {
        ArchitectureAt::Nowhere => {
            "add a flavor for the architecture (provider images outside flavors are for \
             `amd64`)"
                .to_owned()
        }
        _ => format!(
            "add a provider image with `architecture: {architecture}` (the default is `amd64`)"
        ),
    };
    let report = report.help(format!(
        "{add}, or do not list the architecture in `spec.machineImages`{known}"
    ));
    Some(match entries.last() {
        Some(entry) => report.also(entry.version.span, "the version is mapped here"),
        None => report,
    })
}
