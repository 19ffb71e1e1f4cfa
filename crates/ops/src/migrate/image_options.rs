//! Parses and validates `--set-image`.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::hardware_words::PROCESSOR;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::matching::NamePattern;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use super::MigrationFailure;
use super::capability_options::{CapabilitySpec, OptionError, parse_values, require_defined};

/// Assigns capability values to the flavors of image versions.
#[derive(Clone, Debug)]
pub struct ImageAssignment {
    pub capability: String,
    pub values: Vec<String>,
    image: NamePattern,
    /// `None` for all versions.
    version: Option<NamePattern>,
    /// `None` for all architectures.
    pub architecture: Option<&'static str>,
}

/// What a pattern selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct ImageBuild<'b> {
    pub image: &'b str,
    pub version: &'b str,
    /// `None` unless there is exactly one.
    pub architecture: Option<&'b str>,
}

impl ImageAssignment {
    /// Reads `NAME=VALUE,VALUE:IMAGE[:VERSION[:ARCHITECTURE]]`.
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::parse_parts(text).map_err(|error| error.to_string())
    }

    fn parse_parts(text: &str) -> Result<Self, OptionError> {
        let (name, rest) = text.split_once('=').ok_or(OptionError::ImageAssignmentSyntax)?;
        let parts: Vec<&str> = rest.split(':').collect();
        if name.is_empty() || !matches!(parts.len(), 2..=4) || parts[1..].contains(&"") {
            return Err(OptionError::ImageAssignmentSyntax);
        }
        if name == ARCHITECTURE {
            return Err(OptionError::AssignsArchitecture);
        }
        let parse =
            |pattern: &str| NamePattern::parse(pattern).map_err(OptionError::InvalidPattern);
        let parse_architecture = |text: &str| {
            PROCESSOR
                .normalize(text)
                .ok_or_else(|| OptionError::UnknownArchitecture(text.to_owned()))
        };
        Ok(Self {
            capability: name.to_owned(),
            values: parse_values(parts[0])?,
            image: parse(parts[1])?,
            version: parts.get(2).copied().map(parse).transpose()?,
            architecture: parts.get(3).copied().map(parse_architecture).transpose()?,
        })
    }

    pub(super) fn matches(&self, build: ImageBuild<'_>) -> bool {
        self.image.matches(build.image)
            && self.version.as_ref().is_none_or(|pattern| pattern.matches(build.version))
            && self.architecture.is_none_or(|architecture| build.architecture == Some(architecture))
    }

    /// Whether it names one version.
    pub(super) fn is_exact(&self) -> bool {
        !self.image.is_glob() && self.version.as_ref().is_some_and(|pattern| !pattern.is_glob())
    }

    pub(super) fn describe_pattern(&self) -> String {
        let version = self.version.as_ref().map(NamePattern::text);
        let parts = [Some(self.image.text()), version, self.architecture];
        quoted(&Vec::from_iter(parts.into_iter().flatten()).join(":"))
    }
}

/// Returns the first assignment of a capability that matches a build.
pub(super) fn find_image_assignment<'a>(
    assignments: &'a [ImageAssignment],
    capability: &str,
    build: ImageBuild<'_>,
) -> Option<&'a ImageAssignment> {
    assignments
        .iter()
        .find(|assignment| assignment.capability == capability && assignment.matches(build))
}

/// Checks that each assignment refers to a `known` capability, and applies to a version in the input.
pub(super) fn validate_image_assignments(
    assignments: &[ImageAssignment],
    known: &[CapabilitySpec],
    selected: &[&DecodedObject<'_>],
) -> Result<(), MigrationFailure> {
    for assignment in assignments {
        require_defined("--set-image", &assignment.capability, &assignment.values, known)?;
        let profiles = selected.iter().filter_map(|item| item.body.profile());
        let images = profiles.flat_map(|profile| profile.machine_images.iter());
        let builds = images.flat_map(|image| {
            image.versions.iter().flat_map(|entry| list_builds(*image.name, entry))
        });
        let matching: Vec<_> = builds.filter(|build| assignment.matches(*build)).collect();
        let pattern = assignment.describe_pattern();
        if matching.is_empty() {
            return Err(format!(
                "no image version matches the --set-image pattern {pattern}; correct or remove it"
            )
            .into());
        }
        let takes_effect = |build: &ImageBuild<'_>| {
            find_image_assignment(assignments, &assignment.capability, *build)
                .is_some_and(|first| first.values == assignment.values)
        };
        if !matching.iter().any(takes_effect) {
            return Err(format!(
                "the --set-image pattern {pattern} has no effect, because the first matching \
                 pattern of {} applies; put it before the broader ones",
                quoted(&assignment.capability)
            )
            .into());
        }
    }
    Ok(())
}

/// Lists the architectures of a version in either format.
fn list_builds<'b>(image: &'b str, entry: &MachineImageVersion<'b>) -> Vec<ImageBuild<'b>> {
    let flavors = entry.capability_flavors.iter();
    let declared = flavors.flat_map(|flavor| declared_values(&flavor.capabilities, ARCHITECTURE));
    let mut architectures: Vec<_> =
        declared.chain(entry.architectures.iter()).map(|value| value.value).collect();
    if architectures.is_empty() {
        architectures.push(DEFAULT_ARCHITECTURE);
    }
    let version = *entry.version();
    architectures
        .into_iter()
        .map(|architecture| ImageBuild { image, version, architecture: Some(architecture) })
        .collect()
}
