//! Compares the properties that do not affect compatibility: sizes, usability, zone availability
//! and limits.

use std::collections::BTreeSet;

use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};
use crate::base::model::cloudprofile::{MachineType, VolumeType, Zone};
use crate::base::model::cursor::Spanned;
use crate::base::model::quantity::Quantity;
use crate::base::source::Span;

/// The entry name for `spec.type`.
pub(super) const PROVIDER_TYPE: &str = "type";
/// The entry name for `controlPlane.allowZonePinning`.
pub(super) const ZONE_PINNING: &str = "allowZonePinning";

/// The old and the new value of a property, with their locations.
struct ChangedProperty {
    cause: ImpactCause,
    sides: [(String, Span); 2],
}

pub(super) fn compare_properties<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    found: &mut Vec<Change<'a>>,
) {
    for (name, at) in &new.machines {
        let Some(before) = old.machines.get(name) else {
            continue;
        };
        let types =
            [(old, *before), (new, *at)].map(|(side, at)| side.matcher.machines()[at].machine_type);
        for property in machine_type_changes(types) {
            let mut impact = property_impact(
                (old, new),
                property,
                ImpactEntry::new(ImpactEntryKind::MachineType, *name),
            );
            impact.machine_types.push(name);
            found.push(impact);
        }
    }
    for (&(image, version), at) in &new.versions {
        let Some(before) = old.versions.get(&(image, version)) else {
            continue;
        };
        let versions =
            [(old, *before), (new, *at)].map(|(side, at)| side.matcher.versions()[at].version);
        let constraints = versions.map(|entry| entry.kubelet_version_constraint);
        if *constraints[0] != *constraints[1] {
            let sides = versions.map(|entry| {
                let constraint = entry.kubelet_version_constraint;
                (
                    constraint_text(*constraint),
                    if constraint.is_some() {
                        constraint.span
                    } else {
                        entry.version().span
                    },
                )
            });
            let property = ChangedProperty {
                cause: ImpactCause::KubeletConstraint,
                sides,
            };
            let mut impact = property_impact(
                (old, new),
                property,
                ImpactEntry::nested(ImpactEntryKind::ImageVersion, image, version),
            );
            impact.images.push((image, version));
            found.push(impact);
        }
    }
    for after in new.usable.profile.volume_types.iter() {
        let name = *after.name;
        let Some(before) = old.offer.volume_type(name) else {
            continue;
        };
        // If a name is duplicated, the API server uses the first entry.
        if new
            .offer
            .volume_type(name)
            .is_some_and(|first| std::ptr::eq(first, after))
        {
            for property in volume_type_changes([before, after]) {
                let mut impact = property_impact(
                    (old, new),
                    property,
                    ImpactEntry::new(ImpactEntryKind::VolumeType, name),
                );
                impact.volume_types.push(name);
                found.push(impact);
            }
        }
    }
    for region in new.usable.profile.regions.iter() {
        let Some(before) = old.offer.region(*region.name) else {
            continue;
        };
        for zone in region.zones.iter() {
            if let Some(zone_before) = before.zones.iter().find(|entry| *entry.name == *zone.name) {
                compare_availability((old, zone_before), (new, zone), *region.name, found);
            }
        }
    }
    compare_provider_type(old, new, found);
    compare_zone_pinning(old, new, found);
    let limits = [old, new].map(|side| side.usable.profile.max_nodes_total);
    if *limits[0] != *limits[1] {
        let place = |side: &ProfileRevision<'a>, limit: Spanned<Option<i64>>| {
            limit.value.and_then(|_| side.place(limit.span))
        };
        let mut impact = Change::new(ImpactDetail::Changed, vec![ImpactCause::ChangedEntry]);
        impact.entry = Some(ImpactEntry::new(ImpactEntryKind::Limit, "maxNodesTotal"));
        (impact.before, impact.after) = (
            limits[0].map(|limit| ChangeValue::Text(limit.to_string())),
            limits[1].map(|limit| ChangeValue::Text(limit.to_string())),
        );
        (impact.old, impact.new) = (place(old, limits[0]), place(new, limits[1]));
        found.push(impact);
    }
}

/// Compares the provider type, which admission checks on every Shoot update
/// (`docs/gardener/shoot.md#admission-of-updates`).
fn compare_provider_type<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    found: &mut Vec<Change<'a>>,
) {
    let types = [old, new].map(|side| side.usable.profile.provider_type);
    if *types[0] == *types[1] {
        return;
    }
    let text =
        |name: Spanned<&'a str>| (!name.is_empty()).then(|| ChangeValue::Text((*name).to_owned()));
    let mut impact = Change::new(ImpactDetail::Changed, vec![ImpactCause::ChangedEntry]);
    impact.entry = Some(ImpactEntry::new(ImpactEntryKind::Setting, PROVIDER_TYPE));
    (impact.before, impact.after) = (text(types[0]), text(types[1]));
    (impact.old, impact.new) = (old.place(types[0].span), new.place(types[1].span));
    found.push(impact);
}

/// Compares `controlPlane.allowZonePinning`.
fn compare_zone_pinning<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    found: &mut Vec<Change<'a>>,
) {
    let settings = [old, new].map(|side| side.usable.profile.allow_zone_pinning);
    let allowed = settings.map(|setting| *setting == Some(true));
    if allowed[0] == allowed[1] {
        return;
    }
    let place = |side: &ProfileRevision<'a>, setting: Spanned<Option<bool>>| {
        setting.and_then(|_| side.place(setting.span))
    };
    let mut impact = Change::new(ImpactDetail::Changed, vec![ImpactCause::ChangedEntry]);
    impact.entry = Some(ImpactEntry::new(ImpactEntryKind::Setting, ZONE_PINNING));
    [impact.before, impact.after] = allowed.map(ChangeValue::Enabled).map(Some);
    (impact.old, impact.new) = (place(old, settings[0]), place(new, settings[1]));
    found.push(impact);
}

fn property_impact<'a>(
    (old, new): (&ProfileRevision<'a>, &ProfileRevision<'a>),
    property: ChangedProperty,
    entry: ImpactEntry<'a>,
) -> Change<'a> {
    let mut impact = Change::new(ImpactDetail::Changed, vec![property.cause]);
    let [(before, old_at), (after, new_at)] = property.sides;
    [impact.before, impact.after] = [before, after].map(ChangeValue::Text).map(Some);
    (impact.old, impact.new) = (old.place(old_at), new.place(new_at));
    impact.entry = Some(entry);
    impact
}

/// Collects the properties that differ.
struct PropertyChanges {
    /// The locations of the entry's name, used for properties that are not set.
    names: [Span; 2],
    all: Vec<ChangedProperty>,
}

impl PropertyChanges {
    fn quantity(
        &mut self,
        cause: ImpactCause,
        field: &str,
        sides: [Option<&Spanned<Option<Quantity>>>; 2],
    ) {
        let values = sides.map(|quantity| quantity.and_then(|quantity| quantity.value.as_ref()));
        if values[0] == values[1] {
            return;
        }
        let mut names = self.names.iter();
        let sides = sides.map(|quantity| {
            let name = names.next().copied().unwrap_or_default();
            let set = quantity.and_then(|quantity| Some((quantity.value.as_ref()?, quantity.span)));
            set.map_or_else(
                || (format!("no {field}"), name),
                |(value, at)| (format!("{field} {value}"), at),
            )
        });
        self.all.push(ChangedProperty { cause, sides });
    }

    fn text(&mut self, field: &str, sides: [Option<Spanned<&str>>; 2]) {
        let texts = sides.map(|text| text.map_or("", |text| *text));
        if texts[0] != texts[1] {
            let mut names = self.names.iter();
            let sides = sides.map(|text| {
                let name = names.next().copied().unwrap_or_default();
                let set = text.filter(|text| !text.is_empty());
                set.map_or_else(
                    || (format!("no {field}"), name),
                    |text| (format!("{field} {}", *text), text.span),
                )
            });
            self.all.push(ChangedProperty {
                cause: ImpactCause::ChangedEntry,
                sides,
            });
        }
    }

    fn usable(&mut self, sides: [Spanned<Option<bool>>; 2]) {
        let usable = sides.map(|flag| *flag != Some(false));
        if usable[0] != usable[1] {
            let cause = if usable[0] {
                ImpactCause::NotUsable
            } else {
                ImpactCause::ChangedEntry
            };
            let mut names = self.names.iter();
            let sides = sides.map(|flag| {
                let name = names.next().copied().unwrap_or_default();
                (
                    usable_text(*flag != Some(false)).to_owned(),
                    if flag.is_some() { flag.span } else { name },
                )
            });
            self.all.push(ChangedProperty { cause, sides });
        }
    }
}

fn usable_text(usable: bool) -> &'static str {
    if usable { "usable" } else { "not usable" }
}

/// Formats a `kubeletVersionConstraint`.
fn constraint_text(constraint: Option<&str>) -> String {
    constraint.map_or_else(
        || "no kubeletVersionConstraint".to_owned(),
        |text| format!("kubeletVersionConstraint {text}"),
    )
}

fn machine_type_changes(sides: [&MachineType<'_>; 2]) -> Vec<ChangedProperty> {
    let mut differing = PropertyChanges {
        names: sides.map(|machine| machine.name.span),
        all: Vec::new(),
    };
    differing.usable(sides.map(|machine| machine.usable));
    let storage = sides.map(|machine| machine.storage.as_ref());
    differing.quantity(
        ImpactCause::MinimumVolumeSize,
        "minSize",
        storage.map(|storage| storage.map(|storage| &storage.min_size)),
    );
    differing.quantity(
        ImpactCause::ChangedEntry,
        "cpu",
        sides.map(|machine| Some(&machine.cpu)),
    );
    differing.quantity(
        ImpactCause::ChangedEntry,
        "gpu",
        sides.map(|machine| Some(&machine.gpu)),
    );
    differing.quantity(
        ImpactCause::ChangedEntry,
        "memory",
        sides.map(|machine| Some(&machine.memory)),
    );
    differing.quantity(
        ImpactCause::ChangedEntry,
        "storage size",
        storage.map(|storage| storage.map(|storage| &storage.size)),
    );
    differing.text(
        "storage type",
        storage.map(|storage| storage.map(|storage| storage.storage_type)),
    );
    differing.all
}

fn volume_type_changes(sides: [&VolumeType<'_>; 2]) -> Vec<ChangedProperty> {
    let mut differing = PropertyChanges {
        names: sides.map(|volume| volume.name.span),
        all: Vec::new(),
    };
    differing.usable(sides.map(|volume| volume.usable));
    differing.quantity(
        ImpactCause::MinimumVolumeSize,
        "minSize",
        sides.map(|volume| Some(&volume.min_size)),
    );
    differing.text("class", sides.map(|volume| Some(volume.class)));
    differing.all
}

/// Reports machine types and volume types that become available or unavailable in a zone.
fn compare_availability<'a>(
    (old, before): (&ProfileRevision<'a>, &Zone<'a>),
    (new, after): (&ProfileRevision<'a>, &Zone<'a>),
    region: &'a str,
    found: &mut Vec<Change<'a>>,
) {
    // A type that is added or removed does not become available or unavailable.
    let lists = |zone: &Zone<'a>| {
        let (mut machines, mut volumes) = (
            names(&zone.unavailable_machine_types),
            names(&zone.unavailable_volume_types),
        );
        machines.retain(|name| old.machines.contains_key(name) == new.machines.contains_key(name));
        volumes.retain(|name| {
            old.offer.volume_type(name).is_some() == new.offer.volume_type(name).is_some()
        });
        [machines, volumes]
    };
    let ([types_before, volumes_before], [types, volumes]) = (lists(before), lists(after));
    let less = |a: &BTreeSet<&'a str>, b: &BTreeSet<&'a str>| -> Vec<&'a str> {
        a.difference(b).copied().collect()
    };
    let lost = (less(&types, &types_before), less(&volumes, &volumes_before));
    let gained = (less(&types_before, &types), less(&volumes_before, &volumes));
    for (cause, (machine_types, volume_types), texts) in [
        (
            ImpactCause::UnavailableInZone,
            lost,
            ["available", "unavailable"],
        ),
        (
            ImpactCause::ChangedEntry,
            gained,
            ["unavailable", "available"],
        ),
    ] {
        if machine_types.is_empty() && volume_types.is_empty() {
            continue;
        }
        let at = |zone: &Zone<'a>| {
            let all = zone
                .unavailable_machine_types
                .iter()
                .chain(zone.unavailable_volume_types.iter());
            let mut named = all.filter(|name| {
                machine_types.contains(&name.value) || volume_types.contains(&name.value)
            });
            named.next().map_or(zone.name.span, |name| name.span)
        };
        let [was, is] = texts.map(str::to_owned);
        let property = ChangedProperty {
            cause,
            sides: [(was, at(before)), (is, at(after))],
        };
        let mut impact = property_impact(
            (old, new),
            property,
            ImpactEntry::nested(ImpactEntryKind::Zone, region, *after.name),
        );
        (impact.machine_types, impact.volume_types) = (machine_types, volume_types);
        found.push(impact);
    }
}

fn names<'a>(list: &[Spanned<&'a str>]) -> BTreeSet<&'a str> {
    list.iter().map(|name| name.value).collect()
}
