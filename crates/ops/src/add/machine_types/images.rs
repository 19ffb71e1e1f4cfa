//! Asks the flavor map of the edited profile what each new machine type gets.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::matching::IndexedMachineType;

use super::facts::{NewMachineType, OfferedImage};

pub(super) fn add_selected_images(
    profile: &EffectiveProfile<'_>,
    types: &mut [NewMachineType],
    now: Time,
) {
    let indexed = IndexedProfile::new(profile);
    let map = indexed.build_map(profile.regions());
    for new in types {
        if let Some(index) = indexed.matcher.find_machine(&new.name) {
            let machine = &indexed.matcher.machines()[index];
            let images = 0..profile.profile.machine_images.len();
            new.images =
                images.filter_map(|image| select_image(&map, machine, image, now)).collect();
        }
    }
}

fn select_image<'t>(
    map: &FlavorMap<'_, 't>,
    machine: &IndexedMachineType<'_, 't>,
    image: usize,
    now: Time,
) -> Option<OfferedImage> {
    let matcher = map.matcher;
    let name = *matcher.profile().machine_images[image].name;
    let is_usable = |version: &usize| {
        matcher.current(*version, now).is_active() && map.is_admitted(machine, *version)
    };
    let default = map.find_default(machine, name, now).filter(is_usable);
    let version = default.or_else(|| matcher.range_of(image).find(is_usable))?;
    let entry = &matcher.versions()[version];
    let flavor = map.find_flavor(machine, version).map(|flavor| matcher.flavor_name(entry, flavor));
    let answer = map.answer(machine, version);
    Some(OfferedImage {
        image: name.to_owned(),
        version: (*entry.version.version()).to_owned(),
        flavor: flavor.or(machine.architecture).unwrap_or_default().to_owned(),
        problem: (answer != Answer::Runs).then(|| describe_answer(&answer)),
    })
}
