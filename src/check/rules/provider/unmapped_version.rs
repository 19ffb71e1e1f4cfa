use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::edit::replace_scalar;
use crate::gardener::provider::config::{self, ProviderImage};
use crate::gardener::provider::fault::{ImageVersionName, TruncatedNames, WebhookError};

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/unmapped-version",
    Provider,
    Error,
    ProviderFault,
    "`providerConfig` lists an image, but lacks one of the image's versions."
);

/// Returns `None` if some versions are undecodable.
pub(super) fn several(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    image: &str,
    versions: &TruncatedNames<'_>,
) -> Option<FindingBuilder> {
    if !compared.is_decoded(ImageVersionName { image, version: "" }) {
        return None;
    }
    let message = format!(
        "image {} of `providerConfig` lacks versions that the profile has: {}",
        messages::quoted(image),
        messages::quoted_list_with_rest(&versions.first, versions.more)
    );
    Some(
        names::report(view, fault, message)
            .value(versions.first.join(", "))
            .help("add the missing versions, each with its provider image"),
    )
}

/// Returns `None` if some versions are undecodable.
pub(super) fn one(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> Option<FindingBuilder> {
    compared
        .is_decoded(key)
        .then(|| report(view, compared, fault, key))
}

fn report(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let neither = match view.parent {
        Some(_) => format!(
            "neither `providerConfig` nor the parent {} has {}",
            names::parent(view),
            names::version(key)
        ),
        None => format!("`providerConfig` does not map {}", names::version(key)),
    };
    let message = format!(
        "{neither}{}{}",
        names::consequence_suffix(view),
        names::index_note(&fault.field)
    );
    let report = names::report(view, fault, message).value(key.version);
    let Some(image) = compared.image(key) else {
        return report.help(format!(
            "add the image {} with this version to `spec.providerConfig.machineImages`",
            messages::quoted(key.image)
        ));
    };
    let lost = compared
        .images(key)
        .filter(|other| other.at != image.at)
        .find_map(|other| entry(other, |version| version == key.version));
    if let Some(lost) = lost {
        let also = report.also(lost.version.span, "mapped here, in an ignored entry");
        return also
            .also(image.name.span, "this entry is used")
            .help("only the last entry of an image is used: put all versions in one entry");
    }
    if let Some(respelt) = compared.equivalent_version(image, key.version) {
        let written = messages::quoted(*respelt.version);
        let report = report
            .also(
                respelt.version.span,
                "the version is mapped under this spelling",
            )
            .help(format!(
                "`providerConfig` spells the version {written}. Use the same spelling in both \
                 places"
            ));
        // Do not rename a mapping that another version of the profile uses.
        if compared
            .core(ImageVersionName {
                version: *respelt.version,
                ..key
            })
            .is_some()
        {
            return report;
        }
        return match replace_scalar(view.item.text, respelt.version, key.version) {
            Some(edit) => report.unsafe_fix(
                format!("write `{}` in `providerConfig`", key.version),
                vec![edit],
            ),
            None => report,
        };
    }
    let versions = messages::quoted_short_list(
        image
            .versions
            .iter()
            .map(|entry| *entry.version)
            .filter(|version| !version.is_empty()),
        5,
    );
    let known = if versions.is_empty() {
        String::new()
    } else {
        format!("; it has {versions}")
    };
    report
        .also(image.name.span, "the image is mapped here")
        .help(format!(
            "add the version to the image {} of `providerConfig`{known}",
            messages::quoted(key.image)
        ))
}

fn entry<'i, 'a>(
    image: &'i ProviderImage<'a>,
    is: impl Fn(&str) -> bool,
) -> Option<&'i config::ProviderVersion<'a>> {
    image.versions.iter().find(|version| is(*version.version))
}
