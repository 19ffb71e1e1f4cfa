//! Decided by:
//!
//! - [`cpcap_gardener::provider::mapping::CoreVersion::unmapped`]
//! - [`cpcap_gardener::provider::legacy_only::KnownVersions::validate_image`]

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::spelling::differs_by_one_typo;
use cpcap_base::model::version::Version;
use cpcap_edit::replace_scalar;
use cpcap_gardener::provider::fault::{ImageVersionName, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/unmapped-version",
    summary: "`providerConfig` lists an image, but lacks one of the image's versions.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: UnmappedName,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    // A matching entry could be in an undecodable part.
    let is_certain = |key| context.index().is_decoded(key);
    match context.error.what {
        WebhookErrorKind::UnmappedVersion(key) if is_certain(key) => {
            Some(report_version(context, key))
        }
        WebhookErrorKind::VersionsNotMapped { image, ref versions }
            if is_certain(ImageVersionName::for_image(image)) =>
        {
            let message = format!(
                "image {} of `providerConfig` lacks versions that the profile has: {}",
                messages::quoted(image),
                messages::quoted_list_with_rest(&versions.first, versions.more)
            );
            let report = context.report(message).value(versions.first.join(", "));
            Some(report.help("add the missing versions, each with its provider image"))
        }
        _ => None,
    }
}

fn report_version(context: &ErrorContext<'_, '_>, key: ImageVersionName<'_>) -> FindingBuilder {
    let subject = match context.view.parent {
        Some(_) => format!(
            "neither `providerConfig` nor the parent {} has {}",
            names::quote_parent(context.view),
            names::describe_version(key)
        ),
        None => format!("`providerConfig` does not map {}", names::describe_version(key)),
    };
    let report = context.report(subject).value(key.version);
    let Some(image) = context.index().image(key) else {
        return report.help(format!(
            "add the image {} with this version to `spec.providerConfig.machineImages`",
            messages::quoted(key.image)
        ));
    };
    let ignored = context
        .view
        .images()
        .iter()
        .filter(|other| *other.name == key.image && other.at != image.at)
        .flat_map(|other| other.versions.iter())
        .find(|entry| *entry.version == key.version);
    if let Some(ignored) = ignored {
        return report
            .also(ignored.version.span, "mapped here, in an ignored entry")
            .also(image.name.span, "this entry is used")
            .help("only the last entry of an image is used: put all versions in one entry");
    }
    if let Some(equivalent) = context.index().equivalent_version(image, key.version) {
        let written = messages::quoted(*equivalent.version);
        let report = report
            .also(equivalent.version.span, "the version is mapped under this spelling")
            .help(format!(
                "`providerConfig` spells the version {written}. Use the same spelling in both \
                 places"
            ));
        // Do not rename a mapping that another version of the profile uses.
        let version = *equivalent.version;
        if context.index().core(ImageVersionName { version, ..key }).is_some() {
            return report;
        }
        let edit = replace_scalar(context.view.item.text, equivalent.version, key.version);
        let title = format!("write `{}` in `providerConfig`", key.version);
        return report.maybe_unsafe_fix(title, edit);
    }
    let is_unlisted = |version: &str| {
        let other = ImageVersionName { version, ..key };
        context.index().core(other).is_none() && context.index().parent(other).is_none()
    };
    let is_similar = |version: &Spanned<&str>| {
        differs_by_one_typo(version.value, key.version) && is_unlisted(version.value)
    };
    if context.index().spend_explanation() {
        let similar = image.versions.iter().map(|entry| entry.version).filter(is_similar);
        if let Some(similar) = similar.min_by_key(|version| Version::parse(version.value).is_some())
        {
            return explain_similar_version(report, similar);
        }
    }
    let versions = image.versions.iter().map(|entry| *entry.version);
    let versions = messages::quoted_short_list(versions.filter(|name| !name.is_empty()), 5);
    let known = if versions.is_empty() { String::new() } else { format!("; it has {versions}") };
    report.also(image.name.span, "the image is mapped here").help(format!(
        "add the version, with its own provider images, to the image {} of `providerConfig`{known}",
        messages::quoted(key.image)
    ))
}

/// `similar` is mapped in `providerConfig`, and is not a version of the profile.
fn explain_similar_version(report: FindingBuilder, similar: Spanned<&str>) -> FindingBuilder {
    let written = messages::quoted(similar.value);
    if Version::parse(similar.value).is_none() {
        return report.also(similar.span, "this is not a valid version").help(format!(
            "`providerConfig` has {written}: correct it if it stands for this version, or else add an entry"
        ));
    }
    // It may be left over from a removal, and its images must then not be reused.
    report.also(similar.span, "the profile does not list this version").help(format!(
        "add the version to `providerConfig`, with its own provider images. If {written} there \
         is the same release, one of the two is mistyped: correct that one instead"
    ))
}
