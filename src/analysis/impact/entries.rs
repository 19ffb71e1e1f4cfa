//! Reports added and removed profile entries, and changes to version lifecycles and capability
//! definitions.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, Lifecycle,
    ProfileRevision,
};
use crate::base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use crate::base::model::lifecycle::CurrentClassification;
use crate::base::model::time::Time;
use crate::base::source::Span;
use crate::gardener::maintenance::just_after;

/// The location of a list entry, and its lifecycle if it is a version.
type ListedEntry<'p, 'a> = (Span, Option<&'p ExpirableVersion<'a>>);

pub(super) fn compare_entries<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    vocabulary: &[ImpactCause],
    now: Time,
    found: &mut Vec<Change<'a>>,
) {
    let regions = new.usable.profile.regions.iter().map(|region| *region.name);
    let in_both: BTreeSet<&str> = regions
        .filter(|name| old.offer.region(name).is_some())
        .collect();
    let (before, after) = (
        index_entries(&old.usable.profile, &in_both),
        index_entries(&new.usable.profile, &in_both),
    );
    for (key, (span, _)) in &before {
        if !after.contains_key(key) {
            let mut impact = entry_impact(ImpactDetail::Removed, *key);
            impact.old = old.place(*span);
            found.push(impact);
        }
    }
    for (key, (span, version)) in &after {
        let Some((span_before, before)) = before.get(key) else {
            let mut impact = entry_impact(ImpactDetail::Added, *key);
            impact.new = new.place(*span);
            impact.after = version.map(|version| describe_lifecycle(version, now));
            found.push(impact);
            continue;
        };
        if let (Some(before), Some(after)) = (before, version) {
            let (was, is) = (
                describe_lifecycle(before, now),
                describe_lifecycle(after, now),
            );
            if was != is {
                let mut impact = entry_impact(ImpactDetail::Classification, *key);
                impact.causes = vec![ImpactCause::ChangedDates];
                (impact.before, impact.after) = (Some(was), Some(is));
                (impact.old, impact.new) = (
                    old.place(date_span(*span_before, before)),
                    new.place(date_span(*span, after)),
                );
                found.push(impact);
            }
        }
    }
    self::compare_capabilities(old, new, vocabulary, found);
}

fn entry_impact<'a>(
    what: ImpactDetail<'a>,
    (list, (image, name)): (ImpactEntryKind, (&'a str, &'a str)),
) -> Change<'a> {
    let mut impact = Change::new(what, vec![ImpactCause::ChangedLists]);
    match list {
        ImpactEntryKind::ImageVersion => impact.images.push((image, name)),
        ImpactEntryKind::MachineType => impact.machine_types.push(name),
        ImpactEntryKind::VolumeType => impact.volume_types.push(name),
        ImpactEntryKind::Region => impact.regions.push(name),
        ImpactEntryKind::Zone | ImpactEntryKind::AccessRestriction => impact.regions.push(image),
        _ => {}
    }
    impact.entry = Some(ImpactEntry::nested(list, image, name));
    impact
}

fn index_entries<'p, 'a>(
    profile: &'p CloudProfile<'a>,
    in_both: &BTreeSet<&str>,
) -> BTreeMap<(ImpactEntryKind, (&'a str, &'a str)), ListedEntry<'p, 'a>> {
    let mut all: BTreeMap<(ImpactEntryKind, (&'a str, &'a str)), ListedEntry<'p, 'a>> =
        BTreeMap::new();
    for version in profile.kubernetes_versions.iter() {
        all.insert(
            (ImpactEntryKind::KubernetesVersion, ("", *version.version)),
            (version.version.span, Some(version)),
        );
    }
    for image in profile.machine_images.iter() {
        all.insert(
            (ImpactEntryKind::MachineImage, ("", *image.name)),
            (image.name.span, None),
        );
        for version in image.versions.iter() {
            all.insert(
                (
                    ImpactEntryKind::ImageVersion,
                    (*image.name, *version.version()),
                ),
                (version.version().span, Some(&version.expirable)),
            );
        }
    }
    for machine_type in profile.machine_types.iter() {
        all.insert(
            (ImpactEntryKind::MachineType, ("", *machine_type.name)),
            (machine_type.name.span, None),
        );
    }
    for volume_type in profile.volume_types.iter() {
        all.insert(
            (ImpactEntryKind::VolumeType, ("", *volume_type.name)),
            (volume_type.name.span, None),
        );
    }
    for region in profile.regions.iter() {
        all.insert(
            (ImpactEntryKind::Region, ("", *region.name)),
            (region.name.span, None),
        );
        // The zones of an added or removed region are not reported separately.
        for zone in region
            .zones
            .iter()
            .filter(|_| in_both.contains(&*region.name))
        {
            all.insert(
                (ImpactEntryKind::Zone, (*region.name, *zone.name)),
                (zone.name.span, None),
            );
        }
        for restriction in region
            .access_restrictions
            .iter()
            .filter(|_| in_both.contains(&*region.name))
        {
            all.insert(
                (
                    ImpactEntryKind::AccessRestriction,
                    (*region.name, restriction.value),
                ),
                (restriction.span, None),
            );
        }
    }
    all
}

/// The location of a version's dates. If a NamespacedCloudProfile overrides only the date, that is
/// in its own file.
fn date_span(version_at: Span, version: &ExpirableVersion<'_>) -> Span {
    let date = &version.expiration_date;
    let own = version_at.is_elsewhere() && date.time().is_some() && !date.span.is_elsewhere();
    if own { date.span } else { version_at }
}

fn describe_lifecycle(version: &ExpirableVersion<'_>, now: Time) -> ChangeValue {
    let later = |(date, _): &(Time, CurrentClassification<'_>)| just_after(*date) > now;
    let changes = version.transitions().into_iter().filter(later);
    ChangeValue::Lifecycle(Lifecycle::new(version.classification_at(now), changes))
}

/// Formats a lifecycle, for example `supported; expired after 2030-01-01T00:00:00Z`.
pub(crate) fn format_lifecycle<'t>(
    first: CurrentClassification<'t>,
    changes: impl IntoIterator<Item = (Time, CurrentClassification<'t>)>,
) -> String {
    Lifecycle::new(first, changes).to_string()
}

fn compare_capabilities<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
    found: &mut Vec<Change<'a>>,
) {
    let (before, after) = (
        &old.usable.profile.machine_capabilities,
        &new.usable.profile.machine_capabilities,
    );
    // Reordering is reported later, when its effects are known.
    let causes: Vec<ImpactCause> = causes
        .iter()
        .copied()
        .filter(|cause| *cause != ImpactCause::ReorderedVocabulary)
        .collect();
    if causes.is_empty() {
        return;
    }
    let mut impact = capabilities_impact(old, new, &causes);
    if causes.contains(&ImpactCause::AddedValue) {
        // A flavor or machine type that omits a capability supports its new values implicitly.
        let gained: Vec<&str> = after
            .iter()
            .filter(|definition| {
                let known = before
                    .iter()
                    .find(|known| known.name.value == definition.name.value);
                known.is_some_and(|known| {
                    definition
                        .values
                        .iter()
                        .any(|value| !known.values.iter().any(|old| old.value == value.value))
                })
            })
            .map(|definition| *definition.name)
            .collect();
        let claims = |capabilities: &[crate::base::model::cloudprofile::Capability<'_>]| {
            gained.iter().any(|name| {
                !capabilities
                    .iter()
                    .any(|written| written.name.value == *name)
            })
        };
        let types = new
            .usable
            .profile
            .machine_types
            .iter()
            .filter(|machine| claims(&machine.capabilities));
        impact.machine_types = types.map(|machine| *machine.name).collect();
        for image in new.usable.profile.machine_images.iter() {
            for version in image.versions.iter() {
                if version
                    .capability_flavors
                    .iter()
                    .any(|flavor| claims(&flavor.capabilities))
                {
                    impact.images.push((*image.name, *version.version()));
                }
            }
        }
    }
    found.push(impact);
}

/// Reports reordered capability definitions, with the affected machine types and images.
pub(super) fn report_reordering<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
    found: &mut Vec<Change<'a>>,
) {
    if !causes.contains(&ImpactCause::ReorderedVocabulary) {
        return;
    }
    let mut impact = capabilities_impact(old, new, &[ImpactCause::ReorderedVocabulary]);
    let (mut machine_types, mut images) = (BTreeSet::new(), BTreeSet::new());
    for other in found
        .iter()
        .filter(|other| other.causes.contains(&ImpactCause::ReorderedVocabulary))
    {
        machine_types.extend(other.machine_types.iter().copied());
        images.extend(other.images.iter().copied());
    }
    impact.machine_types.extend(machine_types);
    impact.images.extend(images);
    found.push(impact);
}

fn capabilities_impact<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    causes: &[ImpactCause],
) -> Change<'a> {
    let text = |profile: &CloudProfile<'_>| {
        let definitions = profile.machine_capabilities.iter().map(|definition| {
            let values = definition.values.iter().map(|value| value.value.to_owned());
            (definition.name.value.to_owned(), values.collect())
        });
        (!profile.machine_capabilities.is_empty())
            .then(|| ChangeValue::Capabilities(definitions.collect()))
    };
    let format = matches!(
        causes,
        [ImpactCause::FirstMigration | ImpactCause::BackToLegacy]
    );
    let mut impact = Change::new(
        if format {
            ImpactDetail::Format
        } else {
            ImpactDetail::Vocabulary
        },
        causes.to_vec(),
    );
    (impact.before, impact.after) = (text(&old.usable.profile), text(&new.usable.profile));
    let place = |side: &ProfileRevision<'a>| {
        let definitions = &side.usable.profile.machine_capabilities;
        side.place(
            definitions
                .first()
                .map_or(side.usable.profile.at, |definition| definition.name.span),
        )
    };
    (impact.old, impact.new) = (place(old), place(new));
    impact
}
