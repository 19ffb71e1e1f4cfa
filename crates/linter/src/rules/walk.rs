//! Visitors over the entries of a CloudProfile, with the field paths that the API server prints.
//! For a view, only the validated [`ValidatedPart`] is visited.

use cpcap_base::model::cloudprofile::{
    Capability, CloudProfile, ExpirableVersion, Flavor, MachineImage, MachineImageVersion,
    MachineType, VolumeType,
};
use cpcap_base::model::path::Path;
use cpcap_base::release::{Behavior, GardenerRelease};
use cpcap_gardener::capability::Definition;
use foldhash::HashSet;

use crate::rules::{ProfileView, ValidatedPart, messages, paths};

/// The list that contains a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum VersionOwner<'t> {
    /// `spec.kubernetes`
    Kubernetes,
    /// The image of that name.
    Image(&'t str),
}

impl VersionOwner<'_> {
    /// Describes a version of this list for a message.
    pub(super) fn version(self, version: &str) -> String {
        match self {
            Self::Kubernetes => format!("Kubernetes version {}", messages::quoted(version)),
            Self::Image(image) => format!(
                "version {} of image {}",
                messages::quoted(version),
                messages::quoted(image)
            ),
        }
    }
}

/// A profile and the part of it to visit.
#[derive(Clone, Copy)]
pub(super) struct VisitScope<'a, 't> {
    profile: &'a CloudProfile<'t>,
    part: ValidatedPart<'a>,
    release: GardenerRelease,
}

impl<'a, 't> From<&'a CloudProfile<'t>> for VisitScope<'a, 't> {
    fn from(profile: &'a CloudProfile<'t>) -> Self {
        Self { profile, part: ValidatedPart::CloudProfile, release: GardenerRelease::default() }
    }
}

impl<'a> From<&ProfileView<'a>> for VisitScope<'a, 'a> {
    fn from(view: &ProfileView<'a>) -> Self {
        Self { profile: view.profile, part: view.part, release: view.item.release() }
    }
}

/// Visits each version list as a whole, Kubernetes first, for rules that compare versions.
pub(super) fn version_lists<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, VersionOwner<'t>, &[&'a ExpirableVersion<'t>]),
) {
    let VisitScope { profile, part, .. } = scope.into();
    let spec = part.root();
    if part.is_whole() {
        let versions: Vec<_> = profile.kubernetes_versions.iter().collect();
        visit(&spec.field("kubernetes").field("versions"), VersionOwner::Kubernetes, &versions);
    }
    let images = spec.field("machineImages");
    for (index, image) in profile
        .machine_images
        .iter()
        .enumerate()
        .filter(|(index, _)| part.validates_additional(*index))
    {
        let versions: Vec<_> = image.versions.iter().map(|version| &version.expirable).collect();
        visit(&images.index(index).field("versions"), VersionOwner::Image(*image.name), &versions);
    }
}

/// Visits every version whose lifecycle is validated.
pub(super) fn expirable_versions<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, VersionOwner<'t>, &'a ExpirableVersion<'t>),
) {
    let scope = scope.into();
    kubernetes_versions(scope, |path, version| {
        visit(path, VersionOwner::Kubernetes, version);
    });
    let visit_image = |path: &Path<'_>, image, version: &'a MachineImageVersion<'t>| {
        visit(path, VersionOwner::Image(image), &version.expirable);
    };
    if scope.release.has(Behavior::StaticOverrideValidation) {
        image_versions(scope, visit_image);
    } else {
        additional_image_versions(scope, visit_image);
    }
}

/// Visits each Kubernetes version.
pub(super) fn kubernetes_versions<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a ExpirableVersion<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    let spec = part.root();
    let kubernetes = spec.field("kubernetes");
    visit_list(part, &kubernetes.field("versions"), profile.kubernetes_versions.iter(), &mut visit);
}

/// Visits each image whose name and update strategy are validated.
pub(super) fn machine_images<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a MachineImage<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    let spec = part.root();
    let images = spec.field("machineImages");
    for (index, image) in
        profile.machine_images.iter().enumerate().filter(|(index, _)| part.validates_image(*index))
    {
        visit(&images.index(index), image);
    }
}

/// Visits each version covered by the API server's image version rules.
pub(super) fn image_versions<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'t str, &'a MachineImageVersion<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    visit_versions(
        profile,
        part,
        &|image, version| part.validates_version(image, version),
        &mut visit,
    );
}

/// Visits each version covered by the additional image version rules, which apply to complete
/// images only.
pub(super) fn additional_image_versions<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'t str, &'a MachineImageVersion<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    visit_versions(profile, part, &|image, _| part.validates_additional(image), &mut visit);
}

fn visit_versions<'a, 't: 'a>(
    profile: &'a CloudProfile<'t>,
    part: ValidatedPart<'_>,
    is_validated: &dyn Fn(usize, usize) -> bool,
    visit: &mut dyn FnMut(&Path<'_>, &'t str, &'a MachineImageVersion<'t>),
) {
    let spec = part.root();
    let images = spec.field("machineImages");
    for (image_index, image) in profile.machine_images.iter().enumerate() {
        let image_path = images.index(image_index);
        let versions = image_path.field("versions");
        for (version_index, version) in image.versions.iter().enumerate() {
            if is_validated(image_index, version_index) {
                visit(&versions.index(version_index), *image.name, version);
            }
        }
    }
}

/// The flavors of all image versions.
pub(super) fn capability_flavors<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a Flavor<'t>),
) {
    image_versions(scope, |path, _, version| {
        let flavors = path.field("capabilityFlavors");
        for (index, flavor) in version.capability_flavors.iter().enumerate() {
            visit(&flavors.index(index), flavor);
        }
    });
}

pub(super) fn machine_types<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a MachineType<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    visit_list(part, &part.root().field("machineTypes"), profile.machine_types.iter(), &mut visit);
}

/// Visits the first machine type of each name. The API server does not validate duplicates further.
pub(super) fn first_machine_types<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a MachineType<'t>),
) {
    let mut seen = HashSet::default();
    machine_types(scope, |path, machine_type| {
        if seen.insert(*machine_type.name) {
            visit(path, machine_type);
        }
    });
}

/// Visits the volume types before the first duplicate name, at which the API server stops
/// validating.
pub(super) fn validated_volume_types<'a, 't: 'a>(
    scope: impl Into<VisitScope<'a, 't>>,
    mut visit: impl FnMut(&Path<'_>, &'a VolumeType<'t>),
) {
    let VisitScope { profile, part, .. } = scope.into();
    let mut seen = HashSet::default();
    let types = &profile.volume_types;
    let count = types.iter().take_while(|volume_type| seen.insert(*volume_type.name)).count();
    visit_list(part, &part.root().field("volumeTypes"), &types[..count], &mut visit);
}

/// Visits the entries of a list other than the images, if `part` has such lists.
fn visit_list<'a, T: 'a>(
    part: ValidatedPart<'_>,
    path: &Path<'_>,
    entries: impl IntoIterator<Item = &'a T>,
    visit: &mut dyn FnMut(&Path<'_>, &'a T),
) {
    if part.has_all_lists() {
        for (index, entry) in entries.into_iter().enumerate() {
            visit(&path.index(index), entry);
        }
    }
}

/// Visits the capability maps of all flavors and of the validated machine types.
pub(super) fn capability_maps(
    view: &ProfileView<'_>,
    mut visit: impl FnMut(&Path<'_>, &[Capability<'_>]),
) {
    capability_flavors(view, |path, flavor| visit(path, &flavor.capabilities));
    first_machine_types(view, |path, machine_type| {
        visit(&path.field("capabilities"), &machine_type.capabilities);
    });
}

/// Returns the capability definitions in effect, with their paths. The last duplicate wins.
pub(super) fn effective_definitions<'a>(
    view: &ProfileView<'a>,
) -> impl Iterator<Item = (Path<'static>, &'a Definition<'a>)> {
    let vocabulary = view.vocabulary;
    let entries = view.profile.machine_capabilities.iter().enumerate();
    entries.filter_map(move |(index, entry)| {
        let definition = vocabulary.get(*entry.name)?;
        let path = paths::MACHINE_CAPABILITIES.index(index);
        (definition.name.span == entry.name.span).then_some((path, definition))
    })
}
