use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::message::Message;
use cpcap_gardener::provider::config::{ArchitectureAt, ProviderVersion};
use cpcap_gardener::provider::mapping::index_versions;
use cpcap_gardener::provider::merge::{self, LostEntry};
use cpcap_gardener::provider::part::ProviderConfigSection;

use crate::rules::provider::entry_path;
use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

use super::names;

rule! {
    name: "provider/lost-in-merge",
    summary: "Provider images are lost when a NamespacedCloudProfile is merged with its parent.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

/// Maximum number of names listed.
const NAMED: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let mut versions: BTreeMap<(&str, &str, bool), Vec<LostEntry<'_, '_>>> = BTreeMap::new();
    for loss in child_losses(view) {
        versions
            .entry((*loss.image.name, *loss.version.version, loss.kept.is_some()))
            .or_default()
            .push(loss);
    }
    versions.into_values().for_each(|losses| reporter.report(report_child_losses(view, &losses)));
    let mut images: BTreeMap<(&str, bool), Vec<LostEntry<'_, '_>>> = BTreeMap::new();
    for loss in parent_losses(view) {
        images.entry((*loss.image.name, loss.kept.is_some())).or_default().push(loss);
    }
    for ((image, _), losses) in images {
        reporter.report(report_parent_losses(view, image, &losses));
    }
}

/// The versions of the object's own `providerConfig` that lose entries in the merge.
pub(super) fn list_dropped_versions<'a>(
    view: &ProviderConfigView<'a>,
) -> BTreeSet<(&'a str, &'a str)> {
    child_losses(view).into_iter().map(|lost| (*lost.image.name, *lost.version.version)).collect()
}

/// The losses in the object's own `providerConfig`.
fn child_losses<'a>(view: &ProviderConfigView<'a>) -> Vec<LostEntry<'a, 'a>> {
    match merged_configs(view) {
        Some([_, child]) => {
            merge::lost_entries(view.provided.provider, &view.artifacts.config, child)
        }
        None => Vec::new(),
    }
}

/// The losses in the parent's `providerConfig`, of versions that Shoots can use.
fn parent_losses<'a>(view: &ProviderConfigView<'a>) -> Vec<LostEntry<'a, 'a>> {
    let Some([parent, _]) = merged_configs(view) else {
        return Vec::new();
    };
    let mut losses = merge::lost_entries(view.provided.provider, &view.artifacts.config, parent);
    if !losses.is_empty() {
        let listed = index_versions(view.whole);
        losses.retain(|loss| listed.contains_key(&(*loss.image.name, *loss.version.version)));
    }
    losses
}

/// The `providerConfig` of the parent and of the child, if both are decodable.
fn merged_configs<'a>(view: &ProviderConfigView<'a>) -> Option<[&'a ProviderConfigSection<'a>; 2]> {
    let parent = view.parent?.provided.as_ref()?.part.as_ref()?;
    let is_decodable = view.undecodable.is_none() && view.artifacts.undecodable.is_none();
    is_decodable.then_some([parent, view.config()?])
}

/// Reports the child's entries of one version that are lost for the same reason.
fn report_child_losses(
    view: &ProviderConfigView<'_>,
    losses: &[LostEntry<'_, '_>],
) -> FindingBuilder {
    let first = &losses[0];
    let version = VersionOwner::Image(*first.image.name).version(*first.version.version);
    let reason = match first.kept {
        Some(_) => {
            "Both profiles have the image in `providerConfig`, so only the last entry of each \
             version is kept"
        }
        None => "This `providerConfig` lists the image twice, and only the last entry is kept",
    };
    let (entries, owner) = if losses.len() == 1 {
        ("this entry", "the dropped entry's")
    } else {
        ("these entries", "the dropped entries'")
    };
    let message = Message::new(format!("merging with the parent drops {entries} of {version}"))
        .explain(format!(
            "{reason}. Shoots that use this NamespacedCloudProfile cannot find {owner} provider \
             images{}",
            describe_architectures(view, losses)
        ));
    let mut report =
        FindingBuilder::new(first.version.version.span, entry_path(first.position), message)
            .value(*first.version.version);
    for other in &losses[1..] {
        report = report.also(other.version.version.span, "this entry is also dropped");
    }
    label_kept_entry(view, report, first).help(match first.kept {
        Some(_) => single_entry_help(view),
        None => "put all versions under one entry of the image",
    })
}

/// Reports the parent's entries of one image that are lost for the same reason.
fn report_parent_losses(
    view: &ProviderConfigView<'_>,
    image: &str,
    losses: &[LostEntry<'_, '_>],
) -> FindingBuilder {
    let first = &losses[0];
    let versions: BTreeSet<&str> = losses.iter().map(|loss| *loss.version.version).collect();
    let mut images = view.images().iter().enumerate();
    let own = images.find(|(_, entry)| *entry.name == image);
    let reason = match first.kept {
        Some(_) => {
            "this `providerConfig` also has the image, so only the last entry of each version is \
             kept"
        }
        None => "the parent lists the image twice, and only the last entry is kept",
    };
    let message = Message::new(format!(
        "merging drops the parent's entries for {} of image {}",
        names::describe_names("version", versions, NAMED),
        messages::quoted(image)
    ))
    .append(format!(
        ": {reason}. Shoots that use this NamespacedCloudProfile cannot find the dropped provider \
         images{}",
        describe_architectures(view, losses)
    ));
    let report = match own {
        Some((index, entry)) => {
            let path = super::image_path(index).field("name");
            FindingBuilder::new(entry.name.span, path, message).value(image)
        }
        None => {
            let span = view.config().map_or(view.core.at, |section| section.config.at);
            FindingBuilder::new(span, "spec.providerConfig", message)
        }
    };
    let report = report.also(first.version.version.span, "this parent entry is dropped");
    label_kept_entry(view, report, first).help(match first.kept {
        Some(_) => {
            "use an image name that the parent's `providerConfig` does not have, or put all \
             provider images of a version into one entry of the parent"
        }
        None => "put all versions of the parent under one entry of the image",
    })
}

/// Labels the entry that is kept instead.
fn label_kept_entry(
    view: &ProviderConfigView<'_>,
    report: FindingBuilder,
    loss: &LostEntry<'_, '_>,
) -> FindingBuilder {
    let span = loss.kept.map(|kept| kept.version.span).or_else(|| {
        Some(
            view.artifacts
                .config
                .images
                .iter()
                .find(|image| image.name == loss.image.name)?
                .name
                .span,
        )
    });
    report.maybe_also(span, "this entry is kept")
}

/// Lists the lost architectures, for providers that set them per version.
fn describe_architectures(view: &ProviderConfigView<'_>, losses: &[LostEntry<'_, '_>]) -> String {
    if view.provided.provider.fields.architecture != ArchitectureAt::Version {
        return String::new();
    }
    let versions = losses.iter().map(|loss| loss.version);
    let names: BTreeSet<&str> = versions
        .filter(|version| version.flavors.is_empty())
        .map(ProviderVersion::architecture)
        .collect();
    if names.is_empty() {
        String::new()
    } else {
        format!(" for {}", messages::quoted_short_list(names, NAMED))
    }
}

/// Returns the help for combining the entries into one.
fn single_entry_help(view: &ProviderConfigView<'_>) -> &'static str {
    let provider = view.provided.provider;
    if !view.vocabulary.is_empty() && provider.lookup.is_by_flavor() {
        "put all provider images of the version into the `capabilityFlavors` of one entry"
    } else if provider.fields.in_region.is_some() {
        "put all regions of the version into one entry"
    } else {
        "use a name for the image that the parent's `providerConfig` does not have, or keep one \
         entry"
    }
}
