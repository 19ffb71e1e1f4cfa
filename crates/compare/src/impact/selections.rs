//! Works out what the changes to a profile mean for the flavor that each machine type gets.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::messages::flavors::name_selection;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::flavor_map::succession::FlavorPairing;
use cpcap_gardener::matching::{
    DefaultImageVersion, ImageRequest, IndexedImageVersion, IndexedMachineType, default_image,
};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::{
    FlavorEffect, FlavorMove, Impact, ImpactCause, ImpactEntryKind, ImpactKind, ProfileRevision,
};

const NO_FLAVOR: &str = "no flavor";

/// A machine type and an image version in one revision.
#[derive(Clone, Copy)]
struct Pair<'c, 'a> {
    profile: &'c ProfileRevision<'a>,
    machine: &'a IndexedMachineType<'a, 'a>,
    version: &'a IndexedImageVersion<'a, 'a>,
}

impl<'c, 'a> Pair<'c, 'a> {
    /// Returns the first combination that a change names. All of them have the same selection.
    fn find(profile: &'c ProfileRevision<'a>, impact: &Impact<'a>) -> Option<Self> {
        let machine = profile.matcher.find_machine(impact.machine_types.first()?)?;
        let version = profile.versions.get(impact.images.first()?)?;
        let matcher = profile.matcher;
        Some(Self {
            profile,
            machine: &matcher.machines()[machine],
            version: &matcher.versions()[*version],
        })
    }

    fn selection(self) -> &'a SelectionOutcome {
        self.profile.matcher.preferred_flavor(self.machine, self.version)
    }

    fn flavor(self) -> Option<usize> {
        self.selection().parts().0
    }

    /// Names the selected flavor, or the architecture if the version has no flavors.
    fn name(self) -> String {
        name_selection(self.profile.matcher, self.version, self.selection())
            .unwrap_or_else(|| self.machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE).to_owned())
    }
}

struct EffectFinder<'c, 'a> {
    comparison: ProfileComparison<'c, 'a>,
    /// The capabilities that are new or have lost values, so that old flavors cannot be read in them.
    redefined: Vec<usize>,
    /// The machine types whose provider image changes, by version.
    replaced: HashMap<ImageVersion<'a>, HashSet<&'a str>>,
    /// The provider images that an edit to `providerConfig` takes from machine types, and the position
    /// of that change.
    previous_users: HashMap<(ImageVersion<'a>, String), usize>,
}

/// Sets the flavor effect of the changes that have one, apart from new versions.
pub(super) fn add_flavor_effects<'a>(
    comparison: ProfileComparison<'_, 'a>,
    impacts: &mut [Impact<'a>],
) {
    let finder = EffectFinder::new(comparison, impacts);
    for (position, impact) in impacts.iter_mut().enumerate() {
        impact.flavor = match impact.kind() {
            ImpactKind::Added if impact.list() == Some(ImpactEntryKind::MachineType) => {
                finder.find_default_flavor(impact).map(FlavorEffect::Selected)
            }
            ImpactKind::Incompatible => {
                let machine_types = impact.machine_types.iter().copied();
                let version = impact.images.first();
                let reason = version.and_then(|version| {
                    comparison.new.explain_incompatibility(machine_types, *version)
                });
                Some(FlavorEffect::Incompatible(reason))
            }
            ImpactKind::Compatible => finder.explain_gain(impact),
            ImpactKind::Flavor => finder.compare_flavors(impact),
            ImpactKind::Artifact => {
                impact.flavor.take().or_else(|| finder.explain_replacement(position, impact))
            }
            _ => None,
        };
        impact.is_out_of_service = impact.flavor.is_some() && finder.is_out_of_service(impact);
    }
}

/// Returns [`FlavorEffect::Unchanged`] if none of a profile's `changes` alters what a machine type gets.
pub(crate) fn find_unchanged_selection(
    impacts: &[Impact<'_>],
    are_images_known: bool,
) -> Option<FlavorEffect> {
    let keeps_images = impacts.iter().all(|impact| match impact.kind() {
        ImpactKind::Flavor => matches!(impact.flavor, Some(FlavorEffect::Relabeled(_))),
        ImpactKind::Compatible
        | ImpactKind::Incompatible
        | ImpactKind::Artifact
        | ImpactKind::NoArtifact => false,
        _ => true,
    });
    keeps_images.then_some(FlavorEffect::Unchanged { are_images_known })
}

/// Marks the edits to `machineCapabilities` if every machine type keeps what it gets.
pub(super) fn mark_unchanged_selection(profile: &ProfileRevision<'_>, impacts: &mut [Impact<'_>]) {
    let effect = find_unchanged_selection(impacts, profile.catalog.is_some());
    for impact in impacts.iter_mut().filter(|impact| impact.kind() == ImpactKind::Vocabulary) {
        impact.flavor.clone_from(&effect);
    }
}

impl<'c, 'a> EffectFinder<'c, 'a> {
    fn new(comparison: ProfileComparison<'c, 'a>, impacts: &[Impact<'a>]) -> Self {
        let ProfileComparison { old, new, .. } = comparison;
        let layouts = Revisions::new(old, new).map(|profile| profile.matcher.layout());
        let redefined = (0..layouts.new.capabilities()).filter(|index| {
            let values = layouts.new.defined_values(*index);
            layouts.old.position(layouts.new.name(*index)).is_none_or(|old| {
                layouts.old.defined_values(old).iter().any(|value| !values.contains(value))
            })
        });
        let mut replaced: HashMap<_, HashSet<_>> = HashMap::new();
        let mut previous_users = HashMap::new();
        for (position, impact) in impacts.iter().enumerate() {
            if !impact.moves().is_empty()
                && impact.flavor.as_ref().and_then(FlavorEffect::networking).is_none()
            {
                for version in &impact.images {
                    replaced.entry(*version).or_default().extend(&impact.machine_types);
                }
            }
            for replacement in impact.moves() {
                if let Some(image) = &replacement.before {
                    previous_users
                        .insert((impact.images[replacement.image], image.clone()), position);
                }
            }
        }
        Self { comparison, redefined: redefined.collect(), replaced, previous_users }
    }

    fn is_out_of_service(&self, impact: &Impact<'a>) -> bool {
        let ProfileComparison { new, now, .. } = self.comparison;
        let mut machines =
            impact.machine_types.iter().filter_map(|name| new.matcher.find_machine(name));
        let mut versions = impact.images.iter().filter_map(|version| new.versions.get(version));
        machines.all(|index| !new.matcher.machines()[index].is_usable())
            || versions.all(|index| new.matcher.current(*index, now) == Classification::Expired)
    }

    fn find_pairs(&self, impact: &Impact<'a>) -> Option<Revisions<Pair<'c, 'a>>> {
        let profiles = Revisions::new(self.comparison.old, self.comparison.new);
        profiles.map(|profile| Pair::find(profile, impact)).transpose()
    }

    fn pair_flavors(&self, pairs: Revisions<Pair<'_, 'a>>) -> FlavorPairing<'a> {
        let matcher = self.comparison.new.matcher;
        FlavorPairing::new(matcher, pairs.old.version, pairs.new.version, &self.redefined)
    }

    fn find_default_flavor(&self, impact: &Impact<'a>) -> Option<String> {
        let profile = self.comparison.new;
        let matcher = profile.matcher;
        let machine =
            &matcher.machines()[profile.matcher.find_machine(impact.machine_types.first()?)?];
        let request = ImageRequest {
            image: None,
            version: None,
            architecture: machine.architecture?,
            in_place: false,
            demand: None,
        };
        let name =
            |version| name_selection(matcher, version, matcher.preferred_flavor(machine, version));
        match default_image(matcher, Some(machine), request, self.comparison.now) {
            Ok(DefaultImageVersion::Chosen { version, .. }) => name(version),
            Ok(DefaultImageVersion::Kept) | Err(_) => matcher.versions().iter().find_map(name),
        }
    }

    fn explain_gain(&self, impact: &Impact<'a>) -> Option<FlavorEffect> {
        let pairs = self.find_pairs(impact)?;
        let name = pairs.new.name();
        let is_new_flavor = match pairs.new.flavor() {
            Some(flavor) => self.pair_flavors(pairs).find_origin(flavor).is_none(),
            None => !impact.causes.contains(&ImpactCause::ChangedMachineType),
        };
        Some(if is_new_flavor {
            FlavorEffect::Supported(name)
        } else {
            FlavorEffect::Moved(FlavorMove::Gained(name))
        })
    }

    fn compare_flavors(&self, impact: &Impact<'a>) -> Option<FlavorEffect> {
        let pairs = self.find_pairs(impact)?;
        let matcher = self.comparison.new.matcher;
        let pairing = self.pair_flavors(pairs);
        let flavors = pairs.old.flavor().zip(pairs.new.flavor());
        let is_same_build = flavors.is_some_and(|flavors| {
            pairing.is_same_build(
                matcher.layout(),
                &pairs.new.machine.row,
                flavors,
                pairs.new.version,
            )
        });
        let mut names = pairs.map(Pair::name);
        // A new sibling can lengthen the name of a flavor, or take its old name.
        if let Some((row, new)) = flavors.map(|(old, new)| (&pairing.rows[old], new))
            && (!names.is_changed() || matcher.list_distinct_flavors().any(|known| known == row))
        {
            names = matcher.name_pair(Revisions::new(row, &pairs.new.version.flavors[new]));
        }
        if is_same_build || self.keeps_provider_images(impact, pairs.new) {
            return Some(FlavorEffect::Relabeled(names));
        }
        // The architecture names a version without flavors, and may also be the name of the other flavor.
        for side in Side::BOTH {
            let is_dropped = side == Side::New || !names.is_changed();
            if is_dropped
                && pairs[side].version.version.capability_flavors.is_empty()
                && self.comparison.vocabulary.is_empty()
            {
                NO_FLAVOR.clone_into(&mut names[side]);
            }
        }
        Some(if names.is_changed() {
            FlavorEffect::Moved(FlavorMove::Flavor(names))
        } else {
            FlavorEffect::Relabeled(names)
        })
    }

    fn keeps_provider_images(&self, impact: &Impact<'a>, pair: Pair<'_, 'a>) -> bool {
        let ProfileComparison { old, new, maps, .. } = self.comparison;
        let map = maps.for_provider_images(Revisions::new(old, new)).new;
        impact.images.iter().all(|version| {
            let is_replaced = self.replaced.get(version).is_some_and(|replaced| {
                impact.machine_types.iter().any(|name| replaced.contains(name))
            });
            let cell = map.cell(pair.machine.class, pair.profile.versions[version]);
            !is_replaced
                && cell
                    .is_some_and(|cell| cell.outcomes().any(|(_, found)| found.missing().is_none()))
        })
    }

    /// Replacing a provider image with a new one is an ordinary edit, and has no flavor effect.
    fn explain_replacement(&self, position: usize, impact: &Impact<'a>) -> Option<FlavorEffect> {
        let pairs = self.find_pairs(impact)?;
        let architectures =
            pairs.map(|pair| pair.machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE));
        if architectures.is_changed() && pairs.new.flavor().is_none() {
            return Some(FlavorEffect::Moved(FlavorMove::Flavor(architectures.map(str::to_owned))));
        }
        let is_swapped = impact.moves().iter().any(|replacement| {
            let key =
                replacement.after.clone().map(|image| (impact.images[replacement.image], image));
            key.and_then(|key| self.previous_users.get(&key))
                .is_some_and(|other| *other != position)
        });
        let is_same_flavor = pairs
            .old
            .flavor()
            .zip(pairs.new.flavor())
            .is_none_or(|(old, new)| self.pair_flavors(pairs).counterparts[old] == Some(new));
        (is_swapped && is_same_flavor).then_some(FlavorEffect::Moved(FlavorMove::Swapped))
    }
}
