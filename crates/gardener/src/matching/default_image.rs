//! Defaults the image and version of a worker pool (`docs/gardener/shoot.md#default-image`).

use std::cmp::Reverse;

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version;
use cpcap_base::release::{Behavior, GardenerRelease};

use crate::capability::WorkerRequirements;
use crate::matching::{IndexedImageVersion, IndexedMachineType, Matcher};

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
        let minor = if parts.len() == 2 { parse_component(parts[1])? } else { None };
        Some(Self { major: parse_component(parts[0])?, minor })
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

/// Returns `Some(None)` for an empty component, and `None` for one that is not numeric.
fn parse_component(part: &str) -> Option<Option<u64>> {
    if part.is_empty() {
        Some(None)
    } else if part.bytes().all(|byte| byte.is_ascii_digit()) {
        part.parse().ok().map(Some)
    } else {
        None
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
    let search = VersionSearch { matcher, machine, request };
    let image = match request.image.filter(|name| !name.is_empty()) {
        Some(name) => {
            let index = images
                .iter()
                .position(|image| *image.name == name)
                .ok_or(DefaultFault::NoSuchImage)?;
            if let Some(written) = request.version
                && release.has(Behavior::ExactShortImageVersion)
                && search
                    .versions_of(index)
                    .iter()
                    .any(|version| *version.version.version() == written)
            {
                return Ok(DefaultImageVersion::Kept);
            }
            index
        }
        None => search.find_first_image().ok_or(DefaultFault::NoImageFits)?,
    };
    let written = request.version.unwrap_or_default();
    let written = written.trim_prefix('v');
    if written.split('.').count() == 3 {
        return Ok(DefaultImageVersion::Kept);
    }
    let prefix = VersionPrefix::parse(written).ok_or(DefaultFault::NotAVersion)?;
    let candidates = search.list_candidates(image, prefix);
    for only_deprecated in [false, true] {
        if let Some(version) = find_highest(&candidates, only_deprecated, now) {
            return Ok(DefaultImageVersion::Chosen { version, only_deprecated });
        }
    }
    Err(DefaultFault::NoCandidate {
        image: (*images[image].name).to_owned(),
        preview: candidates.len(),
    })
}

/// A version that a pool can use, with its number.
type Candidate<'m, 'a, 't> = (version::Version<'t>, &'m IndexedImageVersion<'a, 't>);

/// Finds the versions that suit one worker pool.
struct VersionSearch<'r, 'm, 'a, 't> {
    matcher: &'m Matcher<'a, 't>,
    machine: Option<&'r IndexedMachineType<'a, 't>>,
    request: ImageRequest<'r>,
}

impl<'m, 'a, 't> VersionSearch<'_, 'm, 'a, 't> {
    fn versions_of(&self, image: usize) -> &'m [IndexedImageVersion<'a, 't>] {
        &self.matcher.versions()[self.matcher.range_of(image)]
    }

    fn has_architecture(&self, version: &IndexedImageVersion<'_, '_>) -> bool {
        version.architectures.contains(&self.request.architecture)
    }

    fn has_capabilities(&self, version: &IndexedImageVersion<'_, '_>) -> bool {
        // Legacy profiles have no capabilities to compare.
        if self.matcher.vocabulary().is_empty() {
            return true;
        }
        let Some(machine) = self.machine else {
            return true;
        };
        match self.request.demand {
            Some(demand) => self.matcher.answer_for(machine, version, demand).compatible,
            None => self.matcher.is_compatible(machine, version),
        }
    }

    /// Returns the image for a pool that names none. Either the architecture or the capabilities
    /// have to match.
    fn find_first_image(&self) -> Option<usize> {
        (0..self.matcher.profile().machine_images.len()).find(|image| {
            self.versions_of(*image).iter().any(|version| {
                self.has_architecture(version)
                    || self.machine.is_some() && self.has_capabilities(version)
            })
        })
    }

    fn list_candidates(&self, image: usize, prefix: VersionPrefix) -> Vec<Candidate<'m, 'a, 't>> {
        let mut candidates = Vec::new();
        for version in self.versions_of(image) {
            if self.has_architecture(version)
                && self.has_capabilities(version)
                && (!self.request.in_place || version.supports_in_place_updates())
                && let Some(number) = version::Version::parse(version.version.version().value)
                && prefix.matches(&number)
            {
                candidates.push((number, version));
            }
        }
        candidates
    }
}

/// Returns the highest version that is not a preview. The first entry wins a tie.
fn find_highest<'m, 'a, 't>(
    candidates: &[Candidate<'m, 'a, 't>],
    allows_deprecated: bool,
    now: Time,
) -> Option<&'m IndexedImageVersion<'a, 't>> {
    let eligible = candidates.iter().filter(|(_, version)| {
        let classification = version.version.expirable.classification_at(now);
        classification != Classification::Preview
            && (allows_deprecated || classification != Classification::Deprecated)
    });
    let &(_, version) = eligible.min_by_key(|(number, _)| Reverse(*number))?;
    Some(version)
}
