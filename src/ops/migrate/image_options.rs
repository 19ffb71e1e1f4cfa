//! Parses and validates `--set-image`.

use super::MigrationFailure;
use super::capability_options::{CapabilitySpec, OptionError, parse_values, require_defined};
use crate::analysis::landscape::Landscape;
use crate::analysis::messages::quoted;
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::matching::NamePattern;

/// Assigns capability values to the flavors of image versions.
#[derive(Clone, Debug)]
pub(crate) struct ImageAssignment {
    pub capability: String,
    pub values: Vec<String>,
    image: NamePattern,
    /// `None` for all versions.
    version: Option<NamePattern>,
}

impl ImageAssignment {
    /// Reads `NAME=VALUE,VALUE:IMAGE[:VERSION]`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        Self::parse_parts(text).map_err(|error| error.to_string())
    }

    fn parse_parts(text: &str) -> Result<Self, OptionError> {
        let (name, rest) = text.split_once('=').ok_or(OptionError::ImageAssignmentSyntax)?;
        let parts: Vec<&str> = rest.split(':').collect();
        if name.is_empty() || !matches!(parts.len(), 2 | 3) || parts[1..].contains(&"") {
            return Err(OptionError::ImageAssignmentSyntax);
        }
        if name == ARCHITECTURE {
            return Err(OptionError::AssignsArchitecture);
        }
        let parse =
            |pattern: &str| NamePattern::parse(pattern).map_err(OptionError::InvalidPattern);
        Ok(Self {
            capability: name.to_owned(),
            values: parse_values(parts[0])?,
            image: parse(parts[1])?,
            version: parts.get(2).copied().map(parse).transpose()?,
        })
    }

    pub(super) fn matches(&self, image: &str, version: &str) -> bool {
        self.image.matches(image)
            && self.version.as_ref().is_none_or(|pattern| pattern.matches(version))
    }

    /// Whether it names one version.
    pub(super) fn is_exact(&self) -> bool {
        !self.image.is_glob() && self.version.as_ref().is_some_and(|pattern| !pattern.is_glob())
    }

    pub(super) fn describe_pattern(&self) -> String {
        let version = self.version.as_ref().map(|pattern| format!(":{}", pattern.text()));
        quoted(&format!("{}{}", self.image.text(), version.unwrap_or_default()))
    }
}

/// Returns the first assignment of a capability that matches a version.
pub(super) fn find_image_assignment<'a>(
    assignments: &'a [ImageAssignment],
    capability: &str,
    image: &str,
    version: &str,
) -> Option<&'a ImageAssignment> {
    assignments.iter().find(|own| own.capability == capability && own.matches(image, version))
}

/// Checks that each assignment refers to a `known` capability, and applies to a version in the input.
pub(super) fn validate_image_assignments(
    assignments: &[ImageAssignment],
    known: &[CapabilitySpec],
    input: &Landscape<'_>,
) -> Result<(), MigrationFailure> {
    for assignment in assignments {
        require_defined("--set-image", &assignment.capability, &assignment.values, known)?;
        let profiles = input.items.iter().filter_map(|item| item.body.profile());
        let images = profiles.flat_map(|profile| profile.machine_images.iter());
        let versions = images
            .flat_map(|image| image.versions.iter().map(|entry| (*image.name, *entry.version())));
        let matching: Vec<_> =
            versions.filter(|(image, version)| assignment.matches(image, version)).collect();
        let pattern = assignment.describe_pattern();
        if matching.is_empty() {
            return Err(format!(
                "no image version matches the --set-image pattern {pattern}; correct or remove it"
            )
            .into());
        }
        let takes_effect = |(image, version): &(&str, &str)| {
            find_image_assignment(assignments, &assignment.capability, image, version)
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
