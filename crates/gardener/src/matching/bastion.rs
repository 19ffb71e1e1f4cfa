//! Models how a provider extension selects the machine type, image and version of a bastion host.
//! The provider lookup then resolves the regional image reference.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::time::Time;
use cpcap_base::model::version;

use crate::matching::{IndexedMachineType, Matcher, PairVerdict};

/// The result of bastion selection, which may be partial. Entries are identified by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BastionSelection<'t> {
    /// The architectures for which a smaller machine type is preferred. Empty means any.
    pub wanted: BTreeSet<&'t str>,
    /// The selected machine type.
    pub machine: Option<BastionChoice>,
    /// The selected image.
    pub image: Option<BastionChoice>,
    /// The selected version, indexed across all images.
    pub version: Option<BastionChoice>,
    /// The error that stopped the selection, if any.
    pub fault: Option<NoBastion<'t>>,
}

/// A selected profile entry and the reason for selecting it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BastionChoice {
    /// The entry's index in the profile.
    pub index: usize,
    /// The reason for the choice.
    pub by: BastionChoiceReason,
}

/// The reason for the choice of a bastion's machine type or image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BastionChoiceReason {
    /// Specified in `spec.bastion`.
    Name,
    /// The first eligible machine type.
    FirstUsable,
    /// Has fewer CPUs than the preceding candidates.
    FewestCpus,
    /// The first image with an eligible version.
    FirstFitting,
    /// The highest eligible version.
    Highest,
}

/// Why bastion selection fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoBastion<'t> {
    /// `spec.bastion` specifies an unknown machine type.
    UnknownMachineType(&'t str),
    /// The architecture of the machine type in `spec.bastion` cannot be determined.
    NoArchitecture,
    /// There is no usable machine type with a known architecture.
    NoMachineType,
    /// `spec.bastion` specifies an unknown image.
    UnknownImage(&'t str),
    /// No image has a supported version that is compatible with the machine type.
    NoImage,
    /// `spec.bastion` specifies an unknown image version.
    UnknownVersion(&'t str),
    /// The version in `spec.bastion` is not currently classified as supported. Contains its index
    /// across all images.
    UnsupportedVersion(usize),
    /// The image in `spec.bastion` has no supported version compatible with the machine type.
    NoVersion,
}

/// Why an image version is ineligible for the bastion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionExclusion<'t> {
    /// The version is not currently classified as supported.
    Classified(CurrentClassification<'t>),
    /// The version is incompatible with the machine type.
    Verdict(PairVerdict),
    /// The version cannot be parsed, so it cannot be ranked.
    NotAVersion,
}

/// Why a machine type is not selected for the bastion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineExclusion {
    /// It is marked as unusable.
    Unusable,
    /// Its architecture cannot be determined.
    NoArchitecture,
    /// It has at least as many CPUs as an earlier candidate.
    NotSmaller,
    /// No eligible image version supports its architecture.
    NotWanted,
    /// It was superseded by a later, smaller machine type.
    Replaced,
}

impl BastionSelection<'_> {
    /// Returns the version as the extension formats it, always with three components.
    #[must_use]
    pub fn version_text(&self, matcher: &Matcher<'_, '_>) -> Option<String> {
        let text = *matcher.versions()[self.version?.index].version.version();
        Some(
            version::Version::parse(text)
                .map_or_else(|| text.to_owned(), |number| number.to_string()),
        )
    }
}

/// Selects the bastion's machine type, image and version.
#[must_use]
pub fn select_bastion<'t>(matcher: &Matcher<'_, 't>, now: Time) -> BastionSelection<'t> {
    let mut bastion = BastionSelection::default();
    bastion.fault = select_entries(&mut bastion, matcher, now).err();
    bastion
}

fn by_name(index: usize) -> BastionChoice {
    BastionChoice { index, by: BastionChoiceReason::Name }
}

fn select_entries<'t>(
    bastion: &mut BastionSelection<'t>,
    matcher: &Matcher<'_, 't>,
    now: Time,
) -> Result<(), NoBastion<'t>> {
    let profile = matcher.profile();
    let written = profile.bastion.as_ref();
    bastion.wanted = list_supported_architectures(matcher, now);

    let machines = matcher.machines();
    let machine = match written.and_then(|bastion| bastion.machine_type) {
        Some(name) => {
            let index = machines.iter().position(|machine| *machine.machine_type.name == *name);
            by_name(index.ok_or(NoBastion::UnknownMachineType(*name))?)
        }
        None => select_smallest(machines, &bastion.wanted).ok_or(NoBastion::NoMachineType)?,
    };
    bastion.machine = Some(machine);
    select_version(bastion, matcher, &machines[machine.index], now)
}

/// Returns the index of the version that a bastion would get if `spec.bastion` named a machine type.
pub fn find_bastion_version(
    matcher: &Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    now: Time,
) -> Option<usize> {
    let mut bastion = BastionSelection::default();
    select_version(&mut bastion, matcher, machine, now).ok()?;
    Some(bastion.version?.index)
}

fn select_version<'t>(
    bastion: &mut BastionSelection<'t>,
    matcher: &Matcher<'_, 't>,
    machine: &IndexedMachineType<'_, '_>,
    now: Time,
) -> Result<(), NoBastion<'t>> {
    let named_image = matcher.profile().bastion.as_ref().and_then(|bastion| bastion.machine_image);
    if machine.architecture.is_none() {
        return Err(NoBastion::NoArchitecture);
    }

    let image = match named_image {
        Some((name, _)) => select_named_image(matcher, *name)?,
        None => select_first_image(matcher, machine, now).ok_or(NoBastion::NoImage)?,
    };
    bastion.image = Some(image);

    let version = match named_image.and_then(|(_, version)| version.value) {
        Some(text) => select_named_version(matcher, image.index, text, now)?,
        None => select_highest(matcher, machine, image.index, now).ok_or(NoBastion::NoVersion)?,
    };
    bastion.version = Some(version);
    Ok(())
}

fn select_named_image<'t>(
    matcher: &Matcher<'_, 't>,
    name: &'t str,
) -> Result<BastionChoice, NoBastion<'t>> {
    let index = matcher.profile().machine_images.iter().position(|image| *image.name == name);
    index.map(by_name).ok_or(NoBastion::UnknownImage(name))
}

/// Returns the first image with an eligible version.
fn select_first_image(
    matcher: &Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    now: Time,
) -> Option<BastionChoice> {
    let index = (0..matcher.profile().machine_images.len()).find(|image| {
        matcher.range_of(*image).any(|version| is_eligible(matcher, machine, version, now))
    })?;
    Some(BastionChoice { index, by: BastionChoiceReason::FirstFitting })
}

fn select_named_version<'t>(
    matcher: &Matcher<'_, 't>,
    image: usize,
    text: &'t str,
    now: Time,
) -> Result<BastionChoice, NoBastion<'t>> {
    let index = matcher
        .range_of(image)
        .find(|index| *matcher.versions()[*index].version.version() == text)
        .ok_or(NoBastion::UnknownVersion(text))?;
    let named = &matcher.versions()[index].version.expirable;
    if named.classification.is_some() && named.classification_at(now) != Classification::Supported {
        return Err(NoBastion::UnsupportedVersion(index));
    }
    Ok(by_name(index))
}

fn is_eligible(
    matcher: &Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    version: usize,
    now: Time,
) -> bool {
    version_exclusion(matcher, machine, version, now).is_none()
}

/// Returns why the version at the given index is ineligible for a machine type.
#[must_use]
pub fn version_exclusion<'t>(
    matcher: &Matcher<'_, 't>,
    machine: &IndexedMachineType<'_, '_>,
    version: usize,
    now: Time,
) -> Option<VersionExclusion<'t>> {
    let candidate = &matcher.versions()[version];
    let current = matcher.current(version, now);
    if current != Classification::Supported {
        return Some(VersionExclusion::Classified(current));
    }
    match matcher.verdict(machine, candidate) {
        PairVerdict::Fits if version::Version::parse(*candidate.version.version()).is_none() => {
            Some(VersionExclusion::NotAVersion)
        }
        PairVerdict::Fits => None,
        verdict => Some(VersionExclusion::Verdict(verdict)),
    }
}

/// Returns why automatic selection skips each machine type, or `None` for the selected one.
#[must_use]
pub fn machine_exclusions(
    machines: &[IndexedMachineType<'_, '_>],
    architectures: &BTreeSet<&str>,
) -> Vec<Option<MachineExclusion>> {
    let mut best: Option<(usize, i128)> = None;
    let mut exclusions: Vec<Option<MachineExclusion>> = Vec::with_capacity(machines.len());
    for (index, machine) in machines.iter().enumerate() {
        let cpu = machine.machine_type.cpu.as_ref();
        let cpus = cpu.and_then(Quantity::whole_units).unwrap_or_default();
        let exclusion = match (machine.architecture, best) {
            _ if !machine.is_usable() => Some(MachineExclusion::Unusable),
            (None, _) => Some(MachineExclusion::NoArchitecture),
            (Some(_), Some((_, fewest))) if cpus >= fewest => Some(MachineExclusion::NotSmaller),
            (Some(architecture), Some(_))
                if !architectures.is_empty() && !architectures.contains(architecture) =>
            {
                Some(MachineExclusion::NotWanted)
            }
            _ => None,
        };
        if exclusion.is_none()
            && let Some((before, _)) = best.replace((index, cpus))
        {
            exclusions[before] = Some(MachineExclusion::Replaced);
        }
        exclusions.push(exclusion);
    }
    exclusions
}

fn select_smallest(
    machines: &[IndexedMachineType<'_, '_>],
    architectures: &BTreeSet<&str>,
) -> Option<BastionChoice> {
    let exclusions = machine_exclusions(machines, architectures);
    let index = exclusions.iter().position(Option::is_none)?;
    let by = if exclusions.contains(&Some(MachineExclusion::Replaced)) {
        BastionChoiceReason::FewestCpus
    } else {
        BastionChoiceReason::FirstUsable
    };
    Some(BastionChoice { index, by })
}

/// Collects the architectures of versions explicitly classified as supported, restricted to the
/// image and version in `spec.bastion` if set.
fn list_supported_architectures<'t>(matcher: &Matcher<'_, 't>, now: Time) -> BTreeSet<&'t str> {
    let named = matcher.profile().bastion.as_ref().and_then(|bastion| bastion.machine_image);
    let mut architectures = BTreeSet::new();
    for version in matcher.versions() {
        let is_named = named.is_none_or(|(image, wanted)| {
            *version.image.name == *image
                && wanted.value.is_none_or(|wanted| *version.version.version() == wanted)
        });
        if is_named && is_explicitly_supported(version.version, now) {
            architectures.extend(version.architectures.iter().copied());
        }
    }
    architectures
}

fn is_explicitly_supported(version: &MachineImageVersion<'_>, now: Time) -> bool {
    version.expirable.classification.is_some()
        && version.expirable.classification_at(now) == Classification::Supported
}

/// Returns the highest eligible version of an image. The first entry wins a tie.
fn select_highest(
    matcher: &Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    image: usize,
    now: Time,
) -> Option<BastionChoice> {
    let versions = matcher.versions();
    let index = matcher
        .range_of(image)
        .filter(|index| is_eligible(matcher, machine, *index, now))
        .min_by_key(|index| {
            Reverse(version::Version::parse(*versions[*index].version.version()))
        })?;
    Some(BastionChoice { index, by: BastionChoiceReason::Highest })
}
