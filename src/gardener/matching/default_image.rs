//! Defaults the image and version of a worker pool (`docs/gardener/shoot.md#default-image`).

use std::cmp::Reverse;

use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version;
use crate::base::release::{Behavior, GardenerRelease};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};

/// The worker pool settings that affect image defaulting.
#[derive(Clone, Copy, Debug, Default)]
pub struct ImageRequest<'w> {
    /// The image name, or `None` for any image.
    pub image: Option<&'w str>,
    /// A version or version prefix. `None` or empty means any.
    pub version: Option<&'w str>,
    /// The architecture of the worker pool, after defaulting.
    pub architecture: &'w str,
    /// Whether the pool is updated in place.
    pub in_place: bool,
    /// Additional pool requirements (worker capabilities preview).
    pub demand: Option<WorkerRequirements>,
}

/// The result of defaulting a pool's image version.
#[derive(Clone, Debug)]
pub enum DefaultImageVersion<'m, 'a, 't> {
    /// A version was selected from the candidates.
    Chosen {
        /// The version selected by the API server.
        version: &'m IndexedImageVersion<'a, 't>,
        /// Whether all candidates are deprecated.
        only_deprecated: bool,
        /// The number of candidates.
        candidates: usize,
    },
    /// The version is kept as written, whether it exists or not.
    Kept,
}

/// Why image defaulting fails, causing the API server to reject the Shoot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DefaultFault {
    /// The profile has no images.
    NoImages,
    /// The image name is unknown.
    NoSuchImage,
    /// No image has a compatible version.
    NoImageFits,
    /// The value is neither a full version nor a version prefix.
    NotAVersion,
    /// The selected image has no version that is eligible as a default.
    NoCandidate {
        /// The name of the selected image.
        image: String,
        /// The number of compatible preview versions, which must be requested explicitly.
        preview: usize,
    },
}

/// A version prefix, consisting of a major and an optional minor version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct VersionPrefix {
    /// The major version, or `None` for any.
    pub major: Option<u64>,
    /// The minor version, or `None` for any.
    pub minor: Option<u64>,
}

impl VersionPrefix {
    /// Parses a version prefix, which has any number of components except three. The first is the
    /// major version; the second is used only if there are exactly two. An empty component matches
    /// anything. Returns `None` if a used component is not numeric.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let parts: Vec<&str> = text.split('.').collect();
        let number = |part: Option<&&str>| match part {
            None | Some(&"") => Some(None),
            Some(part) if part.bytes().all(|b| b.is_ascii_digit()) => part.parse().ok().map(Some),
            Some(_) => None,
        };
        let minor = if parts.len() == 2 { number(parts.get(1))? } else { None };
        Some(Self { major: number(parts.first())?, minor })
    }

    /// Whether the API server ignores part of the prefix. With more than three components, it uses
    /// only the first.
    #[must_use]
    pub fn drops_parts(text: &str) -> bool {
        text.split('.').count() > 3
    }

    /// Whether a version has this prefix.
    #[must_use]
    pub fn matches(self, version: &version::Version<'_>) -> bool {
        self.major.is_none_or(|major| version.major == major)
            && self.minor.is_none_or(|minor| version.minor == minor)
    }
}

/// Returns the version that the API server would default to. `machine` is `None` if the machine
/// type is not in the profile.
///
/// # Errors
/// Fails if the API server would reject the Shoot.
pub fn default_image<'m, 'a, 't>(
    matcher: &'m Matcher<'a, 't>,
    machine: Option<&IndexedMachineType<'a, 't>>,
    request: ImageRequest<'_>,
    now: Time,
) -> Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault> {
    default_image_in(GardenerRelease::NEWEST, matcher, machine, request, now)
}

/// Like [`default_image`], for a given Gardener release.
pub(crate) fn default_image_in<'m, 'a, 't>(
    release: GardenerRelease,
    matcher: &'m Matcher<'a, 't>,
    machine: Option<&IndexedMachineType<'a, 't>>,
    request: ImageRequest<'_>,
    now: Time,
) -> Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault> {
    let images = &matcher.profile().machine_images;
    if images.is_empty() {
        return Err(DefaultFault::NoImages);
    }
    let supports = |version: &IndexedImageVersion<'_, '_>| {
        version.architectures.contains(&request.architecture)
    };
    let compatible = |version: &IndexedImageVersion<'a, 't>| {
        // Legacy profiles have no capabilities to compare.
        matcher.vocabulary().is_empty()
            || machine.is_none_or(|machine| {
                let compatibility = request.demand.map_or_else(
                    || matcher.answer_of_classes(machine.class, version.class),
                    |demand| matcher.answer_for(machine, version, demand),
                );
                compatibility.compatible
            })
    };
    let image_versions = |index: usize| matcher.versions()[matcher.range_of(index)].iter();
    let image = match request.image.filter(|name| !name.is_empty()) {
        Some(name) => {
            let index = images
                .iter()
                .position(|image| *image.name == name)
                .ok_or(DefaultFault::NoSuchImage)?;
            if let Some(written) = request.version
                && release.has(Behavior::ExactShortImageVersion)
                && image_versions(index).any(|version| *version.version.version() == written)
            {
                return Ok(DefaultImageVersion::Kept);
            }
            index
        }
        None => {
            let is_compatible = |version: &IndexedImageVersion<'a, 't>| {
                supports(version) || (machine.is_some() && compatible(version))
            };
            let index = (0..images.len()).find(|index| image_versions(*index).any(is_compatible));
            index.ok_or(DefaultFault::NoImageFits)?
        }
    };
    let written = request.version.unwrap_or_default();
    let written = written.strip_prefix('v').unwrap_or(written);
    if written.split('.').count() == 3 {
        return Ok(DefaultImageVersion::Kept);
    }
    let prefix = VersionPrefix::parse(written).ok_or(DefaultFault::NotAVersion)?;
    let in_place = |version: &IndexedImageVersion<'_, '_>| {
        !request.in_place || version.supports_in_place_updates()
    };
    let candidates: Vec<(version::Version<'_>, &IndexedImageVersion<'a, 't>)> =
        image_versions(image)
            .filter(|version| supports(version) && compatible(version) && in_place(version))
            .filter_map(|version| {
                Some((version::Version::parse(version.version.version().value)?, version))
            })
            .filter(|(number, _)| prefix.matches(number))
            .collect();
    let highest = |only_deprecated: bool| {
        let eligible = candidates.iter().filter(|(_, version)| {
            let classification = version.version.expirable.classification_at(now);
            classification != Classification::Preview
                && (only_deprecated || classification != Classification::Deprecated)
        });
        // The first entry wins a tie.
        let &(_, version) = eligible.min_by_key(|(number, _)| Reverse(*number))?;
        Some(DefaultImageVersion::Chosen { version, only_deprecated, candidates: candidates.len() })
    };
    let chosen = highest(false).or_else(|| highest(true));
    chosen.ok_or_else(|| DefaultFault::NoCandidate {
        image: (*images[image].name).to_owned(),
        preview: candidates.len(),
    })
}
