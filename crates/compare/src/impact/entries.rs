//! Reports added and removed profile entries, and changes to version lifecycles and capability
//! definitions.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_base::model::cloudprofile::{
    Capability, CapabilityDefinition, CloudProfile, ExpirableVersion,
};
use cpcap_base::model::cursor::{Spanned, TimestampField};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;
use cpcap_gardener::maintenance::just_after;

use crate::impact::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, Lifecycle,
    ProfileRevision,
};

/// The location of a list entry, and its lifecycle if it is a version.
type ListedEntry<'p, 'a> = (Span, Option<&'p ExpirableVersion<'a>>);

pub(super) fn compare_entries<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    edits: &ProfileEdits<'_>,
    vocabulary: &[ImpactCause],
    now: Time,
    impacts: &mut Vec<Impact<'a>>,
) {
    let regions = new.spec().regions.iter().map(|region| *region.name);
    let in_both: BTreeSet<&str> = regions.filter(|name| old.offer.region(name).is_some()).collect();
    let before = index_entries(old.spec(), new.spec(), edits, &in_both);
    let after = index_entries(new.spec(), old.spec(), edits, &in_both);
    for (key, (span, _)) in &before {
        if !after.contains_key(key) {
            let mut impact = build_entry_change(ImpactDetail::Removed, *key);
            impact.old = old.place(*span);
            impacts.push(impact);
        }
    }
    for (key, (span, version)) in &after {
        let Some((span_before, before)) = before.get(key) else {
            let mut impact = build_entry_change(ImpactDetail::Added, *key);
            impact.new = new.place(*span);
            impact.after = version.map(|version| describe_lifecycle(version, now));
            impacts.push(impact);
            continue;
        };
        if let (Some(before), Some(after)) = (before, version) {
            let was = describe_lifecycle(before, now);
            let is = describe_lifecycle(after, now);
            if was != is && !hides_dates(before, after) {
                let mut impact = build_entry_change(ImpactDetail::Classification, *key);
                impact.causes = vec![ImpactCause::ChangedDates];
                impact.past_expiration = after
                    .transitions()
                    .into_iter()
                    .find(|(date, stage)| *stage == Classification::Expired && *date < now)
                    .map(|(date, _)| date);
                impact.before = Some(was);
                impact.after = Some(is);
                impact.old = old.place(locate_dates(*span_before, before));
                impact.new = new.place(locate_dates(*span, after));
                impacts.push(impact);
            }
        }
    }
    compare_capabilities(old, new, vocabulary, impacts);
}

fn build_entry_change<'a>(
    detail: ImpactDetail<'a>,
    (list, (image, name)): (ImpactEntryKind, (&'a str, &'a str)),
) -> Impact<'a> {
    let mut change = Impact::new(detail, vec![ImpactCause::ChangedLists]);
    match list {
        ImpactEntryKind::ImageVersion => change.images.push((image, name)),
        ImpactEntryKind::MachineType => change.machine_types.push(name),
        ImpactEntryKind::VolumeType => change.volume_types.push(name),
        ImpactEntryKind::Region => change.regions.push(name),
        ImpactEntryKind::Zone | ImpactEntryKind::AccessRestriction => change.regions.push(image),
        _ => {}
    }
    change.entry = Some(ImpactEntry::nested(list, image, name));
    change
}

/// Leaves out entries that the edits cannot reach, and the machine types that the `other` revision has too.
fn index_entries<'p, 'a>(
    profile: &'p CloudProfile<'a>,
    other: &CloudProfile<'_>,
    edits: &ProfileEdits<'_>,
    in_both: &BTreeSet<&str>,
) -> BTreeMap<(ImpactEntryKind, (&'a str, &'a str)), ListedEntry<'p, 'a>> {
    use ImpactEntryKind as Kind;

    let mut entries = BTreeMap::new();
    let mut add = |kind, owner, name: Spanned<&'a str>, version| {
        entries.insert((kind, (owner, *name)), (name.span, version));
    };
    for version in profile.kubernetes_versions.iter() {
        add(Kind::KubernetesVersion, "", version.version, Some(version));
    }
    for image in profile.machine_images.iter().filter(|image| edits.may_change_updates(*image.name))
    {
        add(Kind::MachineImage, "", image.name, None);
        for entry in image.versions.iter().map(|version| &version.expirable) {
            add(Kind::ImageVersion, *image.name, entry.version, Some(entry));
        }
    }
    for (index, name) in profile.machine_types.iter().map(|entry| entry.name).enumerate() {
        let keeps_position =
            || other.machine_types.get(index).is_some_and(|same| *same.name == *name);
        if edits.may_change_entry(*name)
            && !keeps_position()
            && other.machine_types.position(*name).is_none()
        {
            add(Kind::MachineType, "", name, None);
        }
    }
    for volume_type in profile.volume_types.iter() {
        add(Kind::VolumeType, "", volume_type.name, None);
    }
    for region in profile.regions.iter().filter(|entry| edits.may_change_entry(*entry.name)) {
        add(Kind::Region, "", region.name, None);
        // The zones of an added or removed region are not reported separately.
        if in_both.contains(&*region.name) {
            for zone in region.zones.iter() {
                add(Kind::Zone, *region.name, zone.name, None);
            }
            for restriction in region.access_restrictions.iter() {
                add(Kind::AccessRestriction, *region.name, *restriction, None);
            }
        }
    }
    entries
}

/// The location of a version's dates. If a NamespacedCloudProfile overrides only the date, that is
/// in its own file.
fn locate_dates(version_at: Span, version: &ExpirableVersion<'_>) -> Span {
    let date = &version.expiration_date;
    let is_overridden =
        version_at.is_elsewhere() && date.time().is_some() && !date.span.is_elsewhere();
    if is_overridden { date.span } else { version_at }
}

/// Whether the lifecycles may differ only because a date is now unreadable, rather than removed.
fn hides_dates(before: &ExpirableVersion<'_>, after: &ExpirableVersion<'_>) -> bool {
    *before.classification == *after.classification
        && has_unreadable_date(after)
        && !has_unreadable_date(before)
}

fn has_unreadable_date(version: &ExpirableVersion<'_>) -> bool {
    let mut stages = version.lifecycle.iter().flatten();
    *version.expiration_date == TimestampField::Unreadable
        || stages.any(|stage| *stage.start_time == TimestampField::Unreadable)
}

fn describe_lifecycle(version: &ExpirableVersion<'_>, now: Time) -> ChangeValue {
    let later = |(date, _): &(Time, CurrentClassification<'_>)| just_after(*date) > now;
    let changes = version.transitions().into_iter().filter(later);
    ChangeValue::Lifecycle(Lifecycle::new(version.classification_at(now), changes))
}

/// Formats a lifecycle, for example `supported; expired after 2030-01-01T00:00:00Z`.
pub fn format_lifecycle<'t>(
    first: CurrentClassification<'t>,
    changes: impl IntoIterator<Item = (Time, CurrentClassification<'t>)>,
) -> String {
    Lifecycle::new(first, changes).to_string()
}

fn compare_capabilities<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
    impacts: &mut Vec<Impact<'a>>,
) {
    let before = &old.spec().machine_capabilities;
    let after = &new.spec().machine_capabilities;
    // Reordering is reported later, when its effects are known.
    let causes: Vec<ImpactCause> =
        causes.iter().copied().filter(|cause| *cause != ImpactCause::ReorderedVocabulary).collect();
    if causes.is_empty() {
        return;
    }
    let mut impact = build_capabilities_change(old, new, &causes);
    if causes.contains(&ImpactCause::AddedValue) {
        // A flavor or machine type that omits a capability supports its new values implicitly.
        let gains_value = |definition: &&CapabilityDefinition<'a>| {
            let known = before.iter().find(|known| *known.name == *definition.name);
            known.is_some_and(|known| {
                definition
                    .values
                    .iter()
                    .any(|value| !known.values.iter().any(|old| old.value == value.value))
            })
        };
        let gained = after.iter().filter(gains_value);
        let gained: Vec<&str> = gained.map(|definition| *definition.name).collect();
        let omits_gained = |capabilities: &[Capability<'_>]| {
            gained
                .iter()
                .any(|name| !capabilities.iter().any(|written| written.name.value == *name))
        };
        let types =
            new.spec().machine_types.iter().filter(|machine| omits_gained(&machine.capabilities));
        impact.machine_types = types.map(|machine| *machine.name).collect();
        for image in new.spec().machine_images.iter() {
            for version in image.versions.iter() {
                if version
                    .capability_flavors
                    .iter()
                    .any(|flavor| omits_gained(&flavor.capabilities))
                {
                    impact.images.push((*image.name, *version.version()));
                }
            }
        }
    }
    impacts.push(impact);
}

/// Reports reordered capability definitions, with the affected machine types and images.
pub(super) fn report_reordering<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
    impacts: &mut Vec<Impact<'a>>,
) {
    if !causes.contains(&ImpactCause::ReorderedVocabulary) {
        return;
    }
    let mut impact = build_capabilities_change(old, new, &[ImpactCause::ReorderedVocabulary]);
    let mut machine_types = BTreeSet::new();
    let mut images = BTreeSet::new();
    for other in
        impacts.iter().filter(|other| other.causes.contains(&ImpactCause::ReorderedVocabulary))
    {
        machine_types.extend(other.machine_types.iter().copied());
        images.extend(other.images.iter().copied());
    }
    impact.machine_types.extend(machine_types);
    impact.images.extend(images);
    impacts.push(impact);
}

fn build_capabilities_change<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
) -> Impact<'a> {
    let text = |profile: &CloudProfile<'_>| {
        let definitions = profile.machine_capabilities.iter().map(|definition| {
            let values = definition.values.iter().map(|value| value.value.to_owned());
            (definition.name.value.to_owned(), values.collect())
        });
        (!profile.machine_capabilities.is_empty())
            .then(|| ChangeValue::Capabilities(definitions.collect()))
    };
    let format = matches!(causes, [ImpactCause::FirstMigration | ImpactCause::BackToLegacy]);
    let mut change = Impact::new(
        if format { ImpactDetail::Format } else { ImpactDetail::Vocabulary },
        causes.to_vec(),
    );
    change.before = text(old.spec());
    change.after = text(new.spec());
    let unchanged = match (&change.before, &change.after) {
        (Some(ChangeValue::Capabilities(old)), Some(ChangeValue::Capabilities(new))) => {
            old.iter().zip(new).take_while(|(old, new)| old == new).count()
        }
        _ => 0,
    };
    let place = |revision: &ProfileRevision<'a>| {
        let definitions = &revision.spec().machine_capabilities;
        let edited = definitions.get(unchanged).or(definitions.first());
        revision.place(edited.map_or(revision.spec().at, |definition| definition.name.span))
    };
    change.old = place(old);
    change.new = place(new);
    change
}
