//! Finds what still needs a capability or value, by comparing the answers before and after its removal.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::fleet::describe_partial_fleet;
use cpcap_analysis::messages::answers::summarize_answer;
use cpcap_analysis::pool_images::{ChosenImage, PoolImages};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::flavor_map::comparison::{MappedPair, NodeImage};
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::hardware::{BOOT_PROPERTIES, HardwareIndex};

use super::edit::{DraftRemoval, is_named};
use super::{CapabilityNeed, RetiredCapability};

/// `position` is that of the profile among the objects, before and after the edit.
pub(super) fn list_needs<'a>(
    position: usize,
    retired: RetiredCapability<'_>,
    draft: &DraftRemoval<'a>,
    (before, after): (&Snapshot<'a>, &Snapshot<'_>),
    now: Time,
) -> Vec<CapabilityNeed> {
    let item = before.objects()[position];
    let mut children = Vec::new();
    let mut shoots = Vec::new();
    for (index, &object) in before.objects().iter().enumerate() {
        let mut lineage = before.list_lineage(object).into_iter();
        if index != position && lineage.any(|profile| profile.is_same_object(item)) {
            if object.is_shoot() { &mut shoots } else { &mut children }.push(index);
        }
    }
    let old_shoots: Vec<_> = shoots.iter().map(|index| before.objects()[*index]).collect();
    let new_shoots: Vec<_> = shoots.iter().map(|index| after.objects()[*index]).collect();
    let old_images = PoolImages::with_maintenance(before, &old_shoots, now);
    let new_images = PoolImages::with_maintenance(after, &new_shoots, now);

    let mut needs = Vec::new();
    let mut users = Vec::new();
    let mut moves = Vec::new();
    let mut has_unknown_pools = !before.has_shoots(item)
        || !before.orphaned_shoots(item).is_empty()
        || describe_partial_fleet(item, before.sources).is_some();
    for (old_shoot, new_shoot) in old_shoots.iter().zip(&new_shoots) {
        has_unknown_pools |= !old_shoot.unread.is_empty();
        for (old, new) in old_images.list(old_shoot).iter().zip(new_images.list(new_shoot)) {
            let name = format!("{} (pool {})", old_shoot.object.qualified(), old.pool);
            has_unknown_pools |= old.chosen.is_none();
            let versions = [(&old.chosen, &new.chosen), (&old.maintained, &new.maintained)];
            if draft.machine_types.contains(&old.machine_type.as_str()) {
                users.push((old.machine_type.as_str(), name));
            } else if let Some(flavors) = versions
                .into_iter()
                .find_map(|(old, new)| find_move(old.as_ref()?, new.as_ref(), retired))
            {
                moves.push((flavors, name));
            }
        }
    }
    for name in &draft.machine_types {
        let pools = users.iter().filter(|(used, _)| used == name).map(|(_, pool)| pool.clone());
        needs
            .push(CapabilityNeed::MachineType { name: (*name).to_owned(), pools: pools.collect() });
    }
    for ((image, version), architecture) in &draft.versions {
        needs.push(CapabilityNeed::Version {
            image: (*image).to_owned(),
            version: (*version).to_owned(),
            architecture: architecture.map(str::to_owned),
        });
    }
    for ((before, after), pools) in group_by_key(moves) {
        needs.push(CapabilityNeed::Pools { pools, before, after });
    }
    let mut compared = vec![position];
    for index in children {
        let child = before.objects()[index];
        if is_named(child, retired, before) {
            needs.push(describe_project(child, before));
        } else {
            compared.push(index);
        }
    }
    let mut changes = Vec::new();
    for index in compared {
        if let (Ok(old), Ok(new)) =
            (before.profile_for(before.objects()[index]), after.profile_for(after.objects()[index]))
        {
            changes.extend(compare_answers(old, new, (index != position, retired), draft, now));
        }
    }
    let unknown: BTreeSet<_> =
        changes.iter().flat_map(|change| change.unverified.clone()).collect();
    if !unknown.is_empty() {
        needs.push(CapabilityNeed::UnknownValue { machine_types: Vec::from_iter(unknown) });
    }
    let may_move_pools = changes.iter().any(|change| !change.is_blocking);
    let blocking = changes.into_iter().filter(|change| change.is_blocking);
    let blocking = blocking
        .map(|change| ((change.version, change.before, change.after), change.machine_types));
    for ((version, before, after), names) in group_by_key(blocking) {
        needs.push(CapabilityNeed::Answers {
            machine_types: names.concat(),
            version,
            before,
            after,
        });
    }
    if may_move_pools && has_unknown_pools {
        needs.push(CapabilityNeed::UnknownPools);
    }
    needs
}

fn describe_project(child: &DecodedObject<'_>, snapshot: &Snapshot<'_>) -> CapabilityNeed {
    CapabilityNeed::Project {
        name: child.object.qualified(),
        file: child.source.name().to_owned(),
        is_stored: child.is_stored_state(snapshot.sources),
        path: child.source.has_own_path().then(|| child.source.name().to_owned()),
    }
}

/// Returns the names of the flavors before and after, if a pool would get another image.
fn find_move(
    old: &ChosenImage,
    new: Option<&ChosenImage>,
    retired: RetiredCapability<'_>,
) -> Option<(String, Option<String>)> {
    let is_same = new.is_some_and(|new| {
        let kept = old.values.iter().filter(|(name, value)| !retired.covers(name, value));
        // Without provider images, only its values identify a flavor.
        old.references == new.references && (!old.references.is_empty() || kept.eq(&new.values))
    });
    (!is_same).then(|| (old.flavor.clone(), new.map(|new| name_remaining_flavor(new, retired))))
}

/// A flavor's name omits a capability of which it has every value, as it may once the value is gone.
fn name_remaining_flavor(image: &ChosenImage, retired: RetiredCapability<'_>) -> String {
    let mut words: Vec<&str> = image.flavor.split(' ').collect();
    let own = image.values.iter().filter(|(name, _)| name == retired.capability);
    if let [(_, value)] = own.collect::<Vec<_>>()[..]
        && !words.iter().any(|word| word.split(['+', '=']).any(|part| part == value))
    {
        words.push(value);
    }
    words.join(" ")
}

impl RetiredCapability<'_> {
    fn covers(self, capability: &str, value: &str) -> bool {
        capability == self.capability && self.value.is_none_or(|retired| retired == value)
    }
}

/// A version in which a class of machine types gets something else.
struct AnswerChange {
    machine_types: Vec<String>,
    version: String,
    before: Option<String>,
    after: String,
    /// Whether it rules out the removal even if no pool runs the pair.
    is_blocking: bool,
    /// Those of the machine types that only an omission gives the remaining values.
    unverified: Vec<String>,
}

/// What identifies the result for a pair, whatever the removal renames.
#[derive(PartialEq)]
struct PairResult<'t> {
    /// `None` for an incompatible pair.
    runs: Option<bool>,
    /// The values of the flavor that stay.
    values: BTreeSet<(&'t str, &'t str)>,
    images: Vec<Option<NodeImage<'t>>>,
}

impl<'t> PairResult<'t> {
    fn new(map: &FlavorMap<'_, 't>, pair: MappedPair, retired: RetiredCapability<'_>) -> Self {
        let machine = &map.matcher.machines()[pair.machine];
        let layout = map.matcher.layout();
        let mut values = BTreeSet::new();
        if let Some(flavor) = map.find_flavor(machine, pair.version) {
            let row = &map.matcher.versions()[pair.version].flavors[flavor];
            for index in 0..layout.capabilities() {
                values.extend(
                    layout.values(row, index).into_iter().map(|value| (layout.name(index), value)),
                );
            }
            values.retain(|(name, value)| !retired.covers(name, value));
        }
        let answer = map.answer_if_compatible(machine, pair.version);
        Self {
            runs: answer.map(|answer| answer == Answer::Runs),
            values,
            images: map.list_node_images(pair),
        }
    }
}

/// Returns the most important change for each class. For an unchanged project, only its own entries count.
fn compare_answers<'p>(
    old: &'p EffectiveProfile<'p>,
    new: &'p EffectiveProfile<'p>,
    (skips_inherited, retired): (bool, RetiredCapability<'_>),
    draft: &DraftRemoval<'_>,
    now: Time,
) -> Vec<AnswerChange> {
    let indexed = Revisions::new(old, new).map(IndexedProfile::new);
    let maps = indexed.as_ref().map(|indexed| indexed.build_map(old.regions()));
    let matcher = maps.old.matcher;
    let excluded: HashSet<&str> = draft.machine_types.iter().copied().collect();
    let machines = matcher.machines();
    let selected =
        (0..machines.len()).filter(|index| !excluded.contains(*machines[*index].machine_type.name));
    let classes = matcher.classify_machine_types(selected, |index| {
        (maps.old.hardware_group(&machines[index]), machines[index].is_inherited())
    });
    let hardware = old.item.hardware(&old.profile);
    let mut changes = Vec::new();
    for class in classes {
        let machine = class.indices[0];
        let is_inherited = skips_inherited && class.first.is_inherited();
        let mut changed = Vec::new();
        // The images of which the machine types keep a version that has not expired.
        let mut served = BTreeSet::new();
        for (version, entry) in matcher.versions().iter().enumerate() {
            let pair = MappedPair { machine, version };
            let name = (*entry.image.name, *entry.version.version());
            let is_active = matcher.current(version, now).is_active();
            if is_inherited && entry.version.is_inherited() || draft.versions.contains_key(&name) {
                served.extend(
                    (is_active
                        && maps.new.is_admitted(&maps.new.matcher.machines()[machine], version))
                    .then_some(name.0),
                );
                continue;
            }
            let results = maps.as_ref().map(|map| PairResult::new(map, pair, retired));
            served.extend((is_active && results.new.runs == Some(true)).then_some(name.0));
            if results.old != results.new {
                changed.push((pair, results.old.runs.filter(|_| is_active), results.new.runs));
            }
        }
        let is_blocking = |(_, ran, runs): &&(MappedPair, Option<bool>, Option<bool>)| {
            let stops_running = (*ran, *runs) == (Some(true), Some(false));
            let loses_last_image = ran.is_some() && runs.is_none() && served.is_empty();
            retired.value.is_none() || stops_running || loses_last_image
        };
        let blocking = changed.iter().find(is_blocking);
        if let Some((pair, ..)) = blocking.or(changed.first()) {
            let entry = &matcher.versions()[pair.version];
            let answer = maps.new.answer(&maps.new.matcher.machines()[machine], pair.version);
            let flavor = maps.old.find_flavor(class.first, pair.version);
            changes.push(AnswerChange {
                machine_types: class.names().map(str::to_owned).collect(),
                version: format!("{} {}", *entry.image.name, *entry.version.version()),
                before: flavor.map(|flavor| matcher.flavor_name(entry, flavor).to_owned()),
                after: if answer == Answer::Runs {
                    "a different image".to_owned()
                } else {
                    summarize_answer(&answer)
                },
                is_blocking: blocking.is_some(),
                unverified: match blocking {
                    Some(_) => Vec::new(),
                    None => list_unverified(old, &hardware, class.names(), retired),
                },
            });
        }
    }
    changes
}

/// Lists the machine types whose value neither the profile, a catalog nor their name gives, if the
/// capability decides whether an image boots.
fn list_unverified<'n>(
    profile: &EffectiveProfile<'_>,
    hardware: &HardwareIndex<'_>,
    names: impl Iterator<Item = &'n str>,
    retired: RetiredCapability<'_>,
) -> Vec<String> {
    let capability = retired.capability;
    let decides_boot = hardware.find_mapping(capability).is_some_and(|mapping| {
        BOOT_PROPERTIES.iter().any(|row| row.is_advised && row.feature.name == mapping.feature)
    });
    let is_unverified = |name: &&str| {
        let entry = profile.profile.machine_types.find(name);
        entry.is_some_and(|entry| declared_values(&entry.capabilities, capability).is_empty())
            && hardware.look_up(name).capability(capability).is_none()
    };
    if !decides_boot {
        return Vec::new();
    }
    names.filter(is_unverified).map(str::to_owned).collect()
}
