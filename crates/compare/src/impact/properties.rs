//! Compares the properties that do not affect compatibility: sizes, usability, zone availability
//! and limits.

use std::collections::{BTreeSet, HashSet};
use std::fmt::{self, Display};

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_base::model::cloudprofile::{MachineType, VolumeType, Zone};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;

use crate::impact::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, InheritedResults,
    ProfileRevision,
};

/// The entry name for `spec.type`.
pub(super) const PROVIDER_TYPE: &str = "type";
/// The entry name for `controlPlane.allowZonePinning`.
pub(super) const ZONE_PINNING: &str = "allowZonePinning";

/// The old and the new value of a property, with their locations.
struct ChangedProperty {
    cause: ImpactCause,
    /// `None` for the availability of types in a zone.
    name: Option<&'static str>,
    sides: Revisions<(String, Span)>,
}

impl ChangedProperty {
    fn into_change<'a>(
        self,
        profiles: Revisions<&ProfileRevision<'a>>,
        entry: ImpactEntry<'a>,
    ) -> Impact<'a> {
        let mut change = Impact::new(ImpactDetail::Changed, vec![self.cause]);
        let Revisions { old: (before, old_span), new: (after, new_span) } = self.sides;
        change.property = self.name;
        change.before = Some(ChangeValue::Text(before));
        change.after = Some(ChangeValue::Text(after));
        change.old = profiles.old.place(old_span);
        change.new = profiles.new.place(new_span);
        change.entry = Some(entry);
        change
    }
}

pub(super) fn compare_properties<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    edits: &ProfileEdits<'_>,
    inherited: Option<&InheritedResults>,
    changes: &mut Vec<Impact<'a>>,
) {
    let profiles = Revisions::new(old, new);
    let machine_types = select_machine_types(profiles, inherited).into_iter();
    for (name, index) in machine_types.filter(|(name, _)| edits.may_change_entry(name)) {
        let Some(previous) = old.matcher.find_machine(name) else {
            continue;
        };
        let machines = Revisions::new(old.machine_type(previous), new.machine_type(index));
        for property in compare_machine_types(machines) {
            let entry = ImpactEntry::new(ImpactEntryKind::MachineType, name);
            let mut change = property.into_change(profiles, entry);
            change.machine_types.push(name);
            changes.push(change);
        }
    }
    for (&(image, version), &index) in
        new.versions.iter().filter(|(key, _)| edits.may_change_updates(key.0))
    {
        let Some(&previous) = old.versions.get(&(image, version)) else {
            continue;
        };
        let versions = Revisions::new(old.image_version(previous), new.image_version(index));
        let mut properties = PropertyChanges::new(versions.map(|entry| entry.version().span));
        properties.compare(
            ImpactCause::KubeletConstraint,
            "kubeletVersionConstraint",
            versions.map(|entry| if_set(&entry.kubelet_version_constraint)),
        );
        for property in properties.changed {
            let entry = ImpactEntry::nested(ImpactEntryKind::ImageVersion, image, version);
            let mut change = property.into_change(profiles, entry);
            change.images.push((image, version));
            changes.push(change);
        }
    }
    // If a name is duplicated, the API server uses the first entry.
    let mut seen = HashSet::new();
    for after in new.spec().volume_types.iter() {
        let name = *after.name;
        let Some(before) = old.offer.volume_type(name) else {
            continue;
        };
        if !seen.insert(name) {
            continue;
        }
        for property in compare_volume_types(Revisions::new(before, after)) {
            let entry = ImpactEntry::new(ImpactEntryKind::VolumeType, name);
            let mut change = property.into_change(profiles, entry);
            change.volume_types.push(name);
            changes.push(change);
        }
    }
    for region in new.spec().regions.iter() {
        let Some(before) = old.offer.region(*region.name) else {
            continue;
        };
        for zone in region.zones.iter() {
            if let Some(previous) = before.zones.iter().find(|entry| *entry.name == *zone.name) {
                compare_availability(
                    profiles,
                    Revisions::new(previous, zone),
                    *region.name,
                    changes,
                );
            }
        }
    }
    compare_settings(profiles, changes);
}

/// Returns the machine types that may have other properties, with their new positions and in natural order.
fn select_machine_types<'a>(
    profiles: Revisions<&ProfileRevision<'a>>,
    inherited: Option<&InheritedResults>,
) -> Vec<(&'a str, usize)> {
    let new = profiles.new;
    let is_changed =
        |machines: Revisions<&MachineType<'_>>| !compare_machine_types(machines).is_empty();
    let Some(in_parent) =
        inherited.and_then(|known| known.list_changed_machine_types(profiles, is_changed))
    else {
        return new.list_machine_types().collect();
    };
    let own = profiles.iter().flat_map(|profile| profile.spec().machine_types.list_defined());
    let names = in_parent.iter().map(String::as_str).chain(own.map(|(_, machine)| *machine.name));
    let indices = BTreeSet::from_iter(names.filter_map(|name| new.matcher.find_machine(name)));
    let mut selected =
        Vec::from_iter(indices.into_iter().map(|index| (*new.machine_type(index).name, index)));
    selected.stable_sort_by(|(one, _), (other, _)| compare_naturally(one, other));
    selected
}

/// Compares the profile-wide settings that admission checks on Shoot updates
/// (`docs/gardener/shoot.md#admission-of-updates`).
fn compare_settings<'a>(revisions: Revisions<&ProfileRevision<'a>>, impacts: &mut Vec<Impact<'a>>) {
    let provider_types = revisions.map(|revision| {
        let name = revision.spec().provider_type;
        let value = (!name.is_empty()).then(|| ChangeValue::Text((*name).to_owned()));
        (value, revision.place(name.span))
    });
    let zone_pinning = revisions.map(|revision| {
        let setting = revision.spec().allow_zone_pinning;
        let value = ChangeValue::Enabled(*setting == Some(true));
        (Some(value), setting.and_then(|_| revision.place(setting.span)))
    });
    let limits = revisions.map(|revision| {
        let limit = revision.spec().max_nodes_total;
        let value = limit.value.map(|limit| ChangeValue::Text(limit.to_string()));
        (value, limit.value.and_then(|_| revision.place(limit.span)))
    });
    for (kind, name, settings) in [
        (ImpactEntryKind::Setting, PROVIDER_TYPE, provider_types),
        (ImpactEntryKind::Setting, ZONE_PINNING, zone_pinning),
        (ImpactEntryKind::Limit, "maxNodesTotal", limits),
    ] {
        let (before, old) = settings.old;
        let (after, new) = settings.new;
        if before != after {
            let mut impact = Impact::new(ImpactDetail::Changed, vec![ImpactCause::ChangedEntry]);
            impact.entry = Some(ImpactEntry::new(kind, name));
            impact.before = before;
            impact.after = after;
            impact.old = old;
            impact.new = new;
            impacts.push(impact);
        }
    }
}

/// Collects the properties of one entry that differ.
struct PropertyChanges {
    /// The locations of the entry's name, used for properties that are not set.
    names: Revisions<Span>,
    changed: Vec<ChangedProperty>,
}

impl PropertyChanges {
    fn new(names: Revisions<Span>) -> Self {
        let changed = Vec::new();
        Self { names, changed }
    }

    fn compare<T: Copy + PartialEq + Display>(
        &mut self,
        cause: ImpactCause,
        field: &'static str,
        values: Revisions<Option<Spanned<T>>>,
    ) {
        if values.map(|value| Some(value?.value)).is_changed() {
            let sides = Revisions::from_fn(|revision| match values[revision] {
                Some(Spanned { value, span }) => (format!("{field} {value}"), span),
                None => (format!("no {field}"), self.names[revision]),
            });
            self.changed.push(ChangedProperty { cause, name: Some(field), sides });
        }
    }

    fn compare_min_size(&mut self, sizes: Revisions<Option<Spanned<&Quantity>>>) {
        let Revisions { old, new } = sizes.map(|size| Some(size?.value));
        let cause =
            if new > old { ImpactCause::MinimumVolumeSize } else { ImpactCause::ChangedEntry };
        self.compare(cause, "minSize", sizes);
    }

    fn compare_usable(&mut self, flags: Revisions<Spanned<Option<bool>>>) {
        let usable = flags.map(|flag| *flag != Some(false));
        let cause = match (usable.old, usable.new) {
            (true, false) => ImpactCause::NotUsable,
            (false, true) => ImpactCause::ChangedEntry,
            _ => return,
        };
        let sides = Revisions::from_fn(|revision| {
            let text = if usable[revision] { "usable" } else { "not usable" };
            let span = if_set(&flags[revision]).map_or(self.names[revision], |flag| flag.span);
            (text.to_owned(), span)
        });
        self.changed.push(ChangedProperty { cause, name: Some("usable"), sides });
    }
}

fn if_set<T>(field: &Spanned<Option<T>>) -> Option<Spanned<&T>> {
    Some(Spanned::new(field.value.as_ref()?, field.span))
}

#[derive(Clone, Copy, PartialEq)]
enum WrittenQuantity<'q> {
    Valid(&'q Quantity),
    Invalid,
}

impl Display for WrittenQuantity<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Valid(quantity) => quantity.fmt(out),
            Self::Invalid => out.write_str("(invalid)"),
        }
    }
}

/// Returns `None` if the field is absent, which gives it the span of its machine type.
fn read_quantity<'q>(
    machine: &MachineType<'_>,
    field: &'q Spanned<Option<Quantity>>,
) -> Option<Spanned<WrittenQuantity<'q>>> {
    let quantity = match &field.value {
        Some(quantity) => WrittenQuantity::Valid(quantity),
        None if field.span == machine.at => return None,
        None => WrittenQuantity::Invalid,
    };
    Some(Spanned::new(quantity, field.span))
}

fn compare_machine_types(machines: Revisions<&MachineType<'_>>) -> Vec<ChangedProperty> {
    let mut properties = PropertyChanges::new(machines.map(|machine| machine.name.span));
    properties.compare_usable(machines.map(|machine| machine.usable));
    let storage = machines.map(|machine| machine.storage.as_ref());
    let min_sizes = storage.map(|storage| if_set(&storage?.min_size));
    properties.compare_min_size(min_sizes);
    for (field, quantities) in [
        ("cpu", machines.map(|machine| read_quantity(machine, &machine.cpu))),
        ("gpu", machines.map(|machine| read_quantity(machine, &machine.gpu))),
        ("memory", machines.map(|machine| read_quantity(machine, &machine.memory))),
    ] {
        properties.compare(ImpactCause::ChangedEntry, field, quantities);
    }
    let sizes = storage.map(|storage| if_set(&storage?.size));
    properties.compare(ImpactCause::ChangedEntry, "storage size", sizes);
    let types = storage.map(|storage| Some(storage?.storage_type).filter(|name| !name.is_empty()));
    properties.compare(ImpactCause::ChangedEntry, "storage type", types);
    properties.changed
}

fn compare_volume_types(volumes: Revisions<&VolumeType<'_>>) -> Vec<ChangedProperty> {
    let mut properties = PropertyChanges::new(volumes.map(|volume| volume.name.span));
    properties.compare_usable(volumes.map(|volume| volume.usable));
    let min_sizes = volumes.map(|volume| if_set(&volume.min_size));
    properties.compare_min_size(min_sizes);
    let classes = volumes.map(|volume| Some(volume.class).filter(|class| !class.is_empty()));
    properties.compare(ImpactCause::ChangedEntry, "class", classes);
    properties.changed
}

/// Reports machine types and volume types that become available or unavailable in a zone.
fn compare_availability<'a>(
    profiles: Revisions<&ProfileRevision<'a>>,
    zones: Revisions<&Zone<'a>>,
    region: &'a str,
    impacts: &mut Vec<Impact<'a>>,
) {
    let Revisions { old, new } = profiles;
    let before = zones.old;
    let after = zones.new;
    // A type that is added or removed does not become available or unavailable.
    let lists = |zone: &Zone<'a>| {
        let mut machines = collect_names(&zone.unavailable_machine_types);
        let mut volumes = collect_names(&zone.unavailable_volume_types);
        machines.retain(|name| old.has_machine_type(name) == new.has_machine_type(name));
        volumes.retain(|name| {
            old.offer.volume_type(name).is_some() == new.offer.volume_type(name).is_some()
        });
        [machines, volumes]
    };
    let [types_before, volumes_before] = lists(before);
    let [types, volumes] = lists(after);
    let subtract = |a: &BTreeSet<&'a str>, b: &BTreeSet<&'a str>| -> Vec<&'a str> {
        a.difference(b).copied().collect()
    };
    let lost = (subtract(&types, &types_before), subtract(&volumes, &volumes_before));
    let gained = (subtract(&types_before, &types), subtract(&volumes_before, &volumes));
    for (cause, (machine_types, volume_types), texts) in [
        (ImpactCause::UnavailableInZone, lost, ["available", "unavailable"]),
        (ImpactCause::ChangedEntry, gained, ["unavailable", "available"]),
    ] {
        if machine_types.is_empty() && volume_types.is_empty() {
            continue;
        }
        let locate = |zone: &Zone<'a>| {
            let entries =
                zone.unavailable_machine_types.iter().chain(zone.unavailable_volume_types.iter());
            let mut named = entries.filter(|name| {
                machine_types.contains(&name.value) || volume_types.contains(&name.value)
            });
            named.next().map_or(zone.name.span, |name| name.span)
        };
        let [was, is] = texts.map(str::to_owned);
        let property = ChangedProperty {
            cause,
            name: None,
            sides: Revisions::new((was, locate(before)), (is, locate(after))),
        };
        let entry = ImpactEntry::nested(ImpactEntryKind::Zone, region, *after.name);
        let mut impact = property.into_change(profiles, entry);
        impact.machine_types = machine_types;
        impact.volume_types = volume_types;
        impacts.push(impact);
    }
}

fn collect_names<'a>(list: &[Spanned<&'a str>]) -> BTreeSet<&'a str> {
    list.iter().map(|name| name.value).collect()
}
