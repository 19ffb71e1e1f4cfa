//! Describes provider images (such as AMIs) and why a lookup failed.

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::near;
use cpcap_base::sanitize::escape_name as clean;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::provider::lookup::{AbsentEntry, Artifact, MissingArtifact, NoArtifact};
use cpcap_gardener::provider::part::Undecodable;
use cpcap_gardener::provider::{self, Provider};

use crate::resolution::effective_profile::{EffectiveProfile, IMAGE_REFERENCE_FIELDS};

/// Explains why no provider image was found, as a clause.
#[must_use]
pub fn describe_lookup_failure(reason: &NoArtifact) -> String {
    match reason {
        NoArtifact::UnknownMachineType => "the profile has no such machine type".to_owned(),
        NoArtifact::Absent(AbsentEntry::Image) => {
            "the image is missing from `providerConfig`".to_owned()
        }
        NoArtifact::Absent(AbsentEntry::Version) => {
            "the version is missing from `providerConfig`".to_owned()
        }
        NoArtifact::Absent(AbsentEntry::Region { elsewhere: false }) => {
            describe_unlisted("the version")
        }
        NoArtifact::Absent(AbsentEntry::Region { .. }) => {
            "`providerConfig` lists the version only for other regions".to_owned()
        }
        NoArtifact::Incompatible { flavors } => {
            let is_in_all =
                |name: &&String| flavors.iter().all(|(_, clashes)| clashes.contains(*name));
            let common =
                flavors.first().map_or(&[][..], |(_, clashes)| clashes).iter().filter(is_in_all);
            let common: Vec<&str> = common.map(String::as_str).collect();
            match common.as_slice() {
                [] if flavors.is_empty() => {
                    "`providerConfig` lists no flavor of the version for the region".to_owned()
                }
                [] => "no `providerConfig` flavor is compatible with the machine type".to_owned(),
                common => format!(
                    "the region has no provider image with a matching {}",
                    common.join(", ")
                ),
            }
        }
        NoArtifact::Ambiguous(flavors) => {
            format!("{} `providerConfig` flavors are ambiguous", flavors.len())
        }
        NoArtifact::NoArchitecture(_) => {
            "the `providerConfig` flavor lacks an architecture, so machine creation fails"
                .to_owned()
        }
        NoArtifact::Nameless(_) => "the image reference is empty".to_owned(),
        NoArtifact::Elsewhere => {
            "`providerConfig` does not list one; it may still exist in the cloud".to_owned()
        }
    }
}

#[must_use]
pub fn describe_unlisted(subject: &str) -> String {
    format!("`providerConfig` lists no provider image for {subject}")
}

/// Formats an image reference with its field names, such as `urn a:b:c:1`. Also used as a JSON
/// value.
#[must_use]
pub fn format_reference(artifact: &Artifact<'_>) -> String {
    let named: Vec<(&str, &str)> = artifact.names().collect();
    match &named[..] {
        [] => "an artifact without a name".to_owned(),
        [(field, "")] => format!("an empty {field}"),
        fields => format_fields(fields),
    }
}

/// Formats the fields that identify a provider image: `image gardenlinux, id 42`.
pub fn format_fields(fields: &[(&str, &str)]) -> String {
    let fields = fields.iter().map(|(field, value)| format!("{field} {value}"));
    fields.collect::<Vec<_>>().join(", ")
}

/// The consequence of a missing provider image. `webhook` is the provider whose extension rejects
/// such Shoots, if any.
pub fn describe_consequence(webhook: Option<&str>) -> String {
    webhook.map_or_else(
        || "machine creation fails".to_owned(),
        |provider| format!("the provider-{provider} webhook rejects such Shoots"),
    )
}

/// A table cell with the provider image or the reason why it is missing. Empty if no lookup was
/// made.
pub fn provider_image_cell(lookup: Option<&Result<String, MissingArtifact>>) -> String {
    match lookup {
        None => String::new(),
        Some(Ok(name)) => clean(name).into_owned(),
        Some(Err(missing)) => format!("none: {}", clean(&describe_lookup_failure(&missing.why))),
    }
}

/// A CSV field with the index of the selected flavor, or `tie` if the selection is ambiguous.
pub fn flavor_cell(selected: Option<&SelectionOutcome>) -> String {
    match selected {
        None | Some(SelectionOutcome::Nothing) => String::new(),
        Some(SelectionOutcome::One(index)) => index.to_string(),
        Some(SelectionOutcome::Ambiguous(_)) => "tie".to_owned(),
    }
}

/// Explains why the provider images of a profile cannot be determined, if that is the case.
#[must_use]
pub fn describe_unavailable_lookup(profile: &EffectiveProfile<'_>) -> Option<String> {
    if let Some(path) = unreadable_lookup_field(profile) {
        return Some(format!("cpcap could not read {path}, so the provider images are unknown"));
    }
    let Some(artifacts) = &profile.artifacts else {
        return Some(describe_unknown_provider(*profile.profile.provider_type));
    };
    if !artifacts.provider.lookup.is_known() {
        return Some(describe_external_images(artifacts.provider));
    }
    artifacts.undecodable.as_ref().map(describe_decode_failure)
}

/// Returns the unreadable field that prevents provider image lookups, unless they would be
/// impossible anyway.
#[must_use]
pub fn unreadable_lookup_field(profile: &EffectiveProfile<'_>) -> Option<FieldPath> {
    let supports_lookup = match &profile.artifacts {
        Some(artifacts) => artifacts.provider.lookup.is_known(),
        None => profile.profile.provider_type.is_empty(),
    };
    if !supports_lookup {
        return None;
    }
    let (_, path) = profile.unsettled(IMAGE_REFERENCE_FIELDS)?;
    Some(path)
}

/// Explains why provider images cannot be looked up for this provider type.
#[must_use]
pub fn describe_unknown_provider(provider_type: &str) -> String {
    if provider::find(provider_type).is_some() {
        return "--provider-rules is off, so its `providerConfig` is not read".to_owned();
    }
    let known: Vec<&str> = provider::ALL
        .iter()
        .filter(|provider| provider.lookup.is_known())
        .map(|provider| provider.name)
        .collect();
    match near(provider_type, known.iter().copied()) {
        Some(near) => format!(
            "cannot read `providerConfig` of unknown provider `{provider_type}`; did you mean \
             `{near}`? Use `--provider-rules` to select an extension"
        ),
        None => format!(
            "cannot read `providerConfig` of unknown provider `{provider_type}` (known \
             providers: {}). Use `--provider-rules` to select an extension",
            known.join(", ")
        ),
    }
}

/// Explains that this provider does not keep image references in the profile.
pub(crate) fn describe_external_images(provider: &Provider) -> String {
    format!(
        "{} profiles do not list provider images; these are defined in the cloud or in the \
         extension's configuration",
        provider.title
    )
}

/// Explains why `providerConfig` cannot be decoded, which makes every lookup fail.
pub(crate) fn describe_decode_failure(reason: &Undecodable) -> String {
    match reason {
        Undecodable::Kind => {
            "`providerConfig` has the wrong kind, so every image lookup fails".to_owned()
        }
        Undecodable::Value => {
            "`providerConfig` contains a value of the wrong type, so every image lookup fails"
                .to_owned()
        }
        Undecodable::UnknownFields(fields) => {
            let first = fields.first().map_or("", String::as_str);
            format!(
                "`providerConfig` contains the unknown field `{first}`, so every image lookup \
                 fails"
            )
        }
    }
}
