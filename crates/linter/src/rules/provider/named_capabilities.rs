//! Finds provider images whose name states a capability value that their flavor lacks, or does not set.

use std::collections::{HashMap, HashSet};

use cpcap_base::grouping::group_by_key;
use cpcap_base::hardware_words::split_words;
use cpcap_base::model::cloudprofile::Capability;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values, traits};
use cpcap_gardener::hardware::{CapabilityMeaning, Property};
use cpcap_gardener::provider::azure::NETWORKING;
use cpcap_gardener::provider::config::ProviderVersion;

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

pub(super) fn report_contradictions(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let mut common_words = HashMap::new();
    let mut meanings = HashMap::new();
    for (position, image, entry) in view.entries() {
        for flavor in entry.flavors.iter() {
            for reference in &flavor.references {
                let name = reference.value;
                let contradiction = flavor.capabilities.iter().find_map(|capability| {
                    let named = list_named_values(view, *capability.name, *name, entry);
                    if named.is_empty() {
                        let meaning = meanings
                            .entry(*capability.name)
                            .or_insert_with(|| find_meaning(view, *capability.name));
                        let keyword =
                            find_contrary_keyword(view, meaning.as_ref()?, capability, *name)?;
                        return Some((capability, keyword));
                    }
                    if capability.values.iter().any(|value| named.contains(&value.value)) {
                        return None;
                    }
                    let common = common_words
                        .entry(*image.name)
                        .or_insert_with(|| find_common_words(view, *image.name));
                    let value = named
                        .into_iter()
                        .find(|value| traits::words(value).any(|word| !common.contains(&word)))?;
                    Some((capability, value))
                });
                let Some((capability, value)) =
                    contradiction.filter(|(capability, _)| !capability.values.is_empty())
                else {
                    continue;
                };
                let message = format!(
                    "provider image {} is named after {}, but its flavor sets {} to {}, so new \
                     nodes of {} may not boot",
                    messages::quoted(*name),
                    messages::quoted(value),
                    messages::quoted(*capability.name),
                    messages::quoted_list(capability.values.iter().map(|value| value.value)),
                    messages::quoted(&messages::image_version(*image.name, *entry.version))
                );
                reporter.report(
                    FindingBuilder::new(name.span, entry_path(position), message)
                        .summary(messages::describe_doubtful_image(
                            *name,
                            "its name contradicts its flavor",
                        ))
                        .value(*name)
                        .also(capability.name.span, "the flavor sets the capability here")
                        .help("use the image built for this flavor, or correct the capability"),
                );
            }
        }
    }
}

/// Reports the flavors that omit a capability, although their image is named after one of its values
/// and the other flavors of their architecture set it.
pub(super) fn report_omissions(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let flavors = || {
        view.entries().flat_map(|(position, image, entry)| {
            entry.flavors.iter().map(move |flavor| (position, image, entry, flavor))
        })
    };
    let mut common_words = HashMap::new();
    for definition in
        view.vocabulary.definitions().iter().filter(|definition| definition.values.len() > 1)
    {
        let capability = *definition.name;
        // An image for accelerated networking, UEFI or NVMe commonly also works without it.
        let is_additive = |meaning: CapabilityMeaning| {
            matches!(meaning.property, Property::BootMode | Property::DiskController)
        };
        if [ARCHITECTURE, NETWORKING].contains(&capability)
            || find_meaning(view, capability).is_some_and(is_additive)
        {
            continue;
        }
        let by_architecture = flavors().map(|found| {
            let architectures = view.vocabulary.defaulted(&found.3.capabilities, ARCHITECTURE);
            (architectures.unwrap_or_default().first().map(|value| value.value), found)
        });
        for (_, members) in group_by_key(by_architecture) {
            let omitters: Vec<_> = members
                .iter()
                .filter(|(.., flavor)| declared_values(&flavor.capabilities, capability).is_empty())
                .collect();
            // An omission without such a name shows that images here can support every value.
            let named = omitters.iter().map(|(position, image, entry, flavor)| {
                let name = flavor.references.first()?.value;
                let [value] = list_named_values(view, capability, *name, entry)[..] else {
                    return None;
                };
                let common = common_words
                    .entry(*image.name)
                    .or_insert_with(|| find_common_words(view, *image.name));
                let is_specific = image.versions.len() == 1
                    || traits::words(value).any(|word| !common.contains(&word));
                is_specific.then(|| {
                    (*position, messages::image_version(*image.name, *entry.version), name, value)
                })
            });
            let named =
                named.collect::<Option<Vec<_>>>().filter(|named| named.len() < members.len());
            for (position, version, name, value) in named.into_iter().flatten() {
                let capability = messages::quoted(capability);
                let message = format!(
                    "provider image {} is named after {}, but its flavor omits \
                     {capability} and so claims every value. New nodes of {} may not \
                     boot",
                    messages::quoted(*name),
                    messages::quoted(value),
                    messages::quoted(&version)
                );
                reporter.report(
                    FindingBuilder::new(name.span, entry_path(position), message)
                        .summary(format!(
                            "a flavor of {version} omits {capability}, although its image is \
                             named after {}",
                            messages::quoted(value)
                        ))
                        .value(*name)
                        .help(format!(
                            "set {capability} to the values that the image supports, as the \
                             other flavors do"
                        )),
                );
            }
        }
    }
}

fn find_meaning(view: &ProviderConfigView<'_>, capability: &str) -> Option<CapabilityMeaning> {
    let definition = view.vocabulary.get(capability)?;
    let values: Vec<_> = definition.values.iter().map(|value| value.value).collect();
    let catalogs = view.item.source.machine_catalogs.as_deref();
    Some(CapabilityMeaning::new(
        capability,
        &values,
        catalogs.map_or(&[], |catalogs| &catalogs.mappings),
    ))
}

/// Returns the word in `name` for a generation that the flavor lacks, however the profile spells it.
fn find_contrary_keyword<'n>(
    view: &ProviderConfigView<'_>,
    meaning: &CapabilityMeaning,
    capability: &Capability<'_>,
    name: &'n str,
) -> Option<&'n str> {
    let row = meaning.find_row().filter(|row| row.property == Property::Generation)?;
    let declared = capability.values.iter().map(|value| meaning.translate(value.value));
    let declared: Vec<String> = declared.collect::<Option<_>>()?;
    let read = |word: &str| row.read_keyword(view.provided.provider.name, word);
    let agrees = split_words(name)
        .filter_map(read)
        .any(|value| declared.iter().any(|declared_value| declared_value == value));
    if agrees { None } else { split_words(name).find(|word| read(word).is_some()) }
}

/// Returns the defined values of a capability that occur in `name` as whole words.
fn list_named_values<'a>(
    view: &ProviderConfigView<'a>,
    capability: &str,
    name: &str,
    entry: &ProviderVersion<'_>,
) -> Vec<&'a str> {
    let Some(definition) = view.vocabulary.get(capability) else {
        return Vec::new();
    };
    // In `linux-v2-1-0`, `v2` is a part of the version.
    let release: Vec<String> = traits::words(*entry.version).take(2).collect();
    let name = delimit_words(name).replace(&format!(" v{} ", release.join(" ")), " ");
    definition
        .values
        .iter()
        .map(|value| value.value)
        .filter(|value| value.len() > 1 && value.contains(|c: char| c.is_ascii_alphabetic()))
        .filter(|value| name.contains(&delimit_words(value)))
        .collect()
}

/// Surrounds each word with spaces.
fn delimit_words(text: &str) -> String {
    format!(" {} ", traits::words(text).collect::<Vec<_>>().join(" "))
}

/// Returns the words in all names of an image, such as its publisher. They do not describe a flavor.
fn find_common_words(view: &ProviderConfigView<'_>, image: &str) -> HashSet<String> {
    view.artifacts
        .config
        .entries()
        .filter(|(_, other, _)| *other.name == image)
        .flat_map(|(_, _, entry)| entry.global_references())
        .filter(|reference| !reference.value.is_empty())
        .map(|reference| traits::words(*reference.value).collect::<HashSet<_>>())
        .reduce(|common, words| &common & &words)
        .unwrap_or_default()
}
