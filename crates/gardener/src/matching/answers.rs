//! Evaluates a compatibility query, grouping equivalent machine types and image versions.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version;

use crate::capability::WorkerRequirements;
use crate::matching::{
    DefaultFault, DefaultImageVersion, ImageRequest, IndexedImageVersion, IndexedMachineType,
    Matcher, PairCompatibility, ValueOrigins, ValuesOrigin, default_image,
    regions_without_machine_type,
};
use crate::merge::DEFAULT_ARCHITECTURE;

/// A compatibility query resolved against a profile.
#[derive(Clone, Debug)]
pub struct MatchRequest<'q> {
    /// Whether the query specifies machine types, images or both.
    pub asked: QueriedSide,
    /// The machine type indices.
    pub machines: Vec<usize>,
    /// The image indices.
    pub images: Vec<usize>,
    /// The indices of the selected versions of these images.
    pub versions: Vec<usize>,
    /// The version or version prefix that a Shoot would specify. `None` or empty means any.
    pub version: Option<&'q str>,
    /// The queried regions. Machine types with different regional availability are grouped
    /// separately. If empty, regions are ignored.
    pub regions: &'q [&'q str],
    /// The reference time for version classifications.
    pub now: Time,
}

/// The side that a query specifies. The result lists the other side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueriedSide {
    /// Both sides: list every pair, compatible or not.
    Pairs,
    /// Machine types: list the compatible images.
    MachineType,
    /// Images: list the compatible machine types.
    Image,
}

/// The result of a compatibility query.
#[derive(Debug)]
#[non_exhaustive]
pub struct MatchResults<'m, 'a, 't> {
    /// Whether the query specifies machine types, images or both.
    pub asked: QueriedSide,
    /// The reference time for version classifications.
    pub now: Time,
    /// Groups of equivalent machine types.
    pub machines: Vec<MachineGroup<'m, 'a, 't>>,
}

/// Machine types with identical explicit and omitted capabilities.
#[derive(Clone, Debug)]
pub struct MachineGroup<'m, 'a, 't> {
    /// The machine type indices, in profile order.
    pub machines: Vec<usize>,
    /// Whether the machine types are usable. Shoots with an unusable type are rejected.
    pub usable: bool,
    /// The result for each image, in profile order.
    pub images: Vec<ImageAnswer<'m, 'a, 't>>,
    /// The default image and version for a Shoot that specifies no image.
    pub default: Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault>,
}

/// The result for one machine type group and one image.
#[derive(Clone, Debug)]
pub struct ImageAnswer<'m, 'a, 't> {
    /// The image's index in the profile.
    pub image: usize,
    /// Groups of equivalent versions, newest first.
    pub groups: Vec<VersionGroup>,
    /// The versions currently available to a new worker pool, newest first.
    pub fitting: Vec<usize>,
    /// The default version for a Shoot that specifies only the image name.
    pub default: Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault>,
}

/// Versions of an image whose flavors have identical explicit and omitted capabilities.
#[derive(Clone, Debug)]
pub struct VersionGroup {
    /// The version indices, newest first.
    pub versions: Vec<usize>,
    /// The admission result for these versions, assuming that they are active.
    pub verdict: PairVerdict,
}

/// The admission result for a machine type and an image version, ignoring the version's lifecycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PairVerdict {
    /// The capabilities and architecture are compatible.
    Fits,
    /// The capabilities (or, in the legacy format, the architectures) are incompatible.
    Incompatible,
    /// The machine type has no unique architecture, so every pool that uses it is rejected.
    UnknownArchitecture,
    /// The capabilities are compatible, but the version lacks the machine type's architecture.
    OtherArchitecture,
}

impl<'a, 't> Matcher<'a, 't> {
    /// Returns a version's classification at `now`.
    #[must_use]
    pub fn current(&self, version: usize, now: Time) -> CurrentClassification<'t> {
        self.versions()[version].version.expirable.classification_at(now)
    }

    /// Sorts an image's version indices newest first, with invalid versions last.
    #[doc(hidden)]
    pub fn sort_newest_first(&self, versions: &mut [usize]) {
        // An invalid version is `None`, which is less than any other.
        versions.sort_by_cached_key(|index| {
            Reverse(version::Version::parse(*self.versions()[*index].version.version()))
        });
    }

    /// Returns the admission result for a pair, ignoring the version's lifecycle.
    #[must_use]
    #[doc(hidden)]
    pub fn verdict(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
    ) -> PairVerdict {
        let compatibility = self.answer_of_classes(machine.class, version.class);
        Self::decide_verdict(compatibility, machine, version, self.demand)
    }

    /// Returns the admission result for a pair and a worker pool. Pool requirements apply only in
    /// the worker capabilities preview.
    pub(crate) fn verdict_for(
        &self,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
        demand: WorkerRequirements,
    ) -> PairVerdict {
        let applied = if self.preview().worker_capabilities { Some(demand) } else { self.demand };
        Self::decide_verdict(self.answer_for(machine, version, demand), machine, version, applied)
    }

    fn decide_verdict(
        compatibility: &PairCompatibility,
        machine: &IndexedMachineType<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
        demand: Option<WorkerRequirements>,
    ) -> PairVerdict {
        match machine.architecture {
            _ if !compatibility.compatible || version.refuses_update_strategy(demand) => {
                PairVerdict::Incompatible
            }
            None => PairVerdict::UnknownArchitecture,
            Some(name) if version.architectures.contains(&name) => PairVerdict::Fits,
            Some(_) => PairVerdict::OtherArchitecture,
        }
    }
}

/// Evaluates a compatibility query.
#[must_use]
pub fn ask<'m, 'a, 't>(
    matcher: &'m Matcher<'a, 't>,
    origins: ValueOrigins<'a, 't>,
    request: &MatchRequest<'_>,
) -> MatchResults<'m, 'a, 't> {
    let versions = group_versions(matcher, origins, &request.images, &request.versions);
    let active: BTreeSet<usize> = request
        .versions
        .iter()
        .copied()
        .filter(|version| matcher.current(*version, request.now).is_active())
        .collect();
    let mut seen = BTreeSet::new();
    let machines = request.machines.iter().copied().filter(|index| seen.insert(*index));
    let machines = matcher
        .classify_machine_types(machines, |index| {
            describe_machine(matcher, origins, request, index)
        })
        .into_iter()
        .map(|class| evaluate_group(matcher, class.indices.to_vec(), (&versions, &active), request))
        .collect();
    MatchResults { asked: request.asked, now: request.now, machines }
}

fn evaluate_group<'m, 'a, 't>(
    matcher: &'m Matcher<'a, 't>,
    machines: Vec<usize>,
    (versions, active): (&BTreeMap<usize, ImageVersions>, &BTreeSet<usize>),
    request: &MatchRequest<'_>,
) -> MachineGroup<'m, 'a, 't> {
    let machine = &matcher.machines()[machines[0]];
    let mut images = Vec::with_capacity(versions.len());
    for (&image, image_versions) in versions {
        images.push(evaluate_image(matcher, machine, image, image_versions, active, request));
    }
    let default = find_default(matcher, machine, None, request);
    MachineGroup { machines, usable: machine.is_usable(), images, default }
}

fn evaluate_image<'m, 'a, 't>(
    matcher: &'m Matcher<'a, 't>,
    machine: &IndexedMachineType<'a, 't>,
    image: usize,
    versions: &ImageVersions,
    active: &BTreeSet<usize>,
    request: &MatchRequest<'_>,
) -> ImageAnswer<'m, 'a, 't> {
    let mut groups = Vec::with_capacity(versions.groups.len());
    for members in &versions.groups {
        let verdict = matcher.verdict(machine, &matcher.versions()[members[0]]);
        groups.push(VersionGroup { versions: members.clone(), verdict });
    }
    let mut fitting = Vec::new();
    if machine.is_usable() {
        for &(version, group) in &versions.all {
            if groups[group].verdict == PairVerdict::Fits && active.contains(&version) {
                fitting.push(version);
            }
        }
    }
    let name = *matcher.profile().machine_images[image].name;
    let default = find_default(matcher, machine, Some(name), request);
    ImageAnswer { image, groups, fitting, default }
}

/// Returns the default version for a pool that specifies `image`, or no image.
fn find_default<'m, 'a, 't>(
    matcher: &'m Matcher<'a, 't>,
    machine: &IndexedMachineType<'a, 't>,
    image: Option<&str>,
    request: &MatchRequest<'_>,
) -> Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault> {
    let image_request = ImageRequest {
        image,
        version: request.version,
        architecture: machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
        in_place: matcher.demand().is_some_and(|demand| demand.in_place),
        demand: None,
    };
    default_image(matcher, Some(machine), image_request, request.now)
}

/// What sets the answer for a machine type apart from others of its class.
fn describe_machine<'a, 't>(
    matcher: &Matcher<'a, 't>,
    origins: ValueOrigins<'a, 't>,
    request: &MatchRequest<'_>,
    index: usize,
) -> (Option<bool>, Vec<ValuesOrigin>, Vec<&'t str>) {
    let machine_type = matcher.machines()[index].machine_type;
    let origins = origins.machine(matcher, index).iter().map(|side| side.origin).collect();
    let unavailable_in = if request.regions.is_empty() {
        Vec::new()
    } else {
        regions_without_machine_type(matcher.profile(), *machine_type.name)
            .map(|region| *region.name)
            .filter(|region| request.regions.contains(region))
            .collect()
    };
    (machine_type.usable.value, origins, unavailable_in)
}

/// The versions of an image.
struct ImageVersions {
    /// All versions, newest first, each with the index of its group.
    all: Vec<(usize, usize)>,
    /// Groups of equivalent versions, ordered by their newest member.
    groups: Vec<Vec<usize>>,
}

fn group_versions<'a, 't>(
    matcher: &Matcher<'a, 't>,
    origins: ValueOrigins<'a, 't>,
    images: &[usize],
    versions: &[usize],
) -> BTreeMap<usize, ImageVersions> {
    let mut by_image: BTreeMap<usize, Vec<usize>> =
        images.iter().map(|image| (*image, Vec::new())).collect();
    let mut seen = BTreeSet::new();
    for index in versions.iter().filter(|index| seen.insert(**index)) {
        by_image.entry(matcher.versions()[*index].image_index).or_default().push(*index);
    }
    by_image
        .into_iter()
        .map(|(image, versions)| (image, group_image_versions(matcher, origins, versions)))
        .collect()
}

fn group_image_versions<'a, 't>(
    matcher: &Matcher<'a, 't>,
    origins: ValueOrigins<'a, 't>,
    mut versions: Vec<usize>,
) -> ImageVersions {
    matcher.sort_newest_first(&mut versions);
    let classes = matcher.classify_versions(versions.iter().copied(), |index| {
        describe_version(matcher, origins, index)
    });
    let groups: Vec<Vec<usize>> = classes.into_iter().map(|class| class.indices.to_vec()).collect();
    let group_indices: BTreeMap<usize, usize> = groups
        .iter()
        .enumerate()
        .flat_map(|(group, members)| members.iter().map(move |version| (*version, group)))
        .collect();
    let all = versions.into_iter().map(|version| (version, group_indices[&version])).collect();
    ImageVersions { all, groups }
}

/// What sets the answer for a version apart from others of its class.
fn describe_version<'a, 't>(
    matcher: &Matcher<'a, 't>,
    origins: ValueOrigins<'a, 't>,
    index: usize,
) -> (Vec<Vec<ValuesOrigin>>, bool) {
    let flavors = origins.flavors(matcher, index);
    let origins =
        flavors.iter().map(|flavor| flavor.iter().map(|side| side.origin).collect()).collect();
    (origins, matcher.versions()[index].refuses_update_strategy(matcher.demand))
}
