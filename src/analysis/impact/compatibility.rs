//! Compares compatibility, flavor selection and default images. Equivalent machine types and image
//! versions are grouped and compared once.

use std::collections::BTreeMap;

use crate::analysis::impact::causes::{ProfileComparison, selection_causes};
use crate::analysis::impact::revision::{machine_key, select_flavor, version_key};
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind,
    ProfileRevision,
};
use crate::base::model::cloudprofile::MachineImageVersion;
use crate::base::source::Place;
use crate::gardener::matching::{self, ImageRequest, default_image};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;

/// Machine types that are equivalent to each other in both revisions.
pub(super) struct MachineTypeGroup<'a> {
    pub names: Vec<&'a str>,
    pub old: usize,
    pub new: usize,
    pub changed: bool,
    /// Whether the profile defines them itself, rather than inheriting them.
    pub own: bool,
}

/// Image versions that are equivalent to each other in both revisions.
pub(super) struct ImageVersionGroup<'a> {
    pub names: Vec<(&'a str, &'a str)>,
    pub old: usize,
    pub new: usize,
    pub changed: bool,
}

/// Adds the impacts to `found`, and returns the groups of machine types that both revisions have.
pub(super) fn compare_compatibility<'a>(
    choice: ProfileComparison<'_, 'a>,
    found: &mut Vec<Change<'a>>,
) -> Vec<MachineTypeGroup<'a>> {
    let ProfileComparison {
        old,
        new,
        vocabulary,
        ..
    } = choice;
    let (machines, versions) = (
        group_machine_types(old, new),
        group_image_versions(old, new),
    );
    let mut collected = CompatibilityImpacts::default();
    for machine in &machines {
        for (at, version) in versions.iter().enumerate() {
            if let Some(impact) = compare_pair(old, new, machine, version, vocabulary) {
                collected.add(machine.own, Some(at), impact);
            }
        }
        for impact in compare_defaults(choice, machine) {
            collected.add(machine.own, None, impact);
        }
    }
    found.extend(collected.all);
    machines
}

/// Merges impacts that differ only in their machine types.
#[derive(Default)]
struct CompatibilityImpacts<'a> {
    all: Vec<Change<'a>>,
    by_key: BTreeMap<CompatibilityKey<'a>, usize>,
}

/// Whether the profile defines the machine types itself, the version group, and the impact's entry,
/// kind, causes, values and locations.
type CompatibilityKey<'a> = (
    bool,
    Option<usize>,
    Option<ImpactEntry<'a>>,
    ImpactKind,
    Vec<ImpactCause>,
    [Option<ChangeValue>; 2],
    [Option<Place>; 2],
);

impl<'a> CompatibilityImpacts<'a> {
    fn add(&mut self, own: bool, version: Option<usize>, impact: Change<'a>) {
        let outcome = [impact.before.clone(), impact.after.clone()];
        let key = (
            own,
            version,
            impact.entry.clone(),
            impact.kind(),
            impact.causes.clone(),
            outcome,
            [impact.old, impact.new],
        );
        let at = *self.by_key.entry(key).or_insert(self.all.len());
        match self.all.get_mut(at) {
            Some(known) => known.machine_types.extend(&impact.machine_types),
            None => self.all.push(impact),
        }
    }
}

fn group_machine_types<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
) -> Vec<MachineTypeGroup<'a>> {
    let mut groups: Vec<MachineTypeGroup<'a>> = Vec::new();
    let mut by_key = BTreeMap::new();
    for (name, at) in &new.machines {
        let Some(before) = old.machines.get(name) else {
            continue;
        };
        let [(a, row_a), (b, row_b)] = [(old, *before), (new, *at)].map(|(side, at)| {
            let machine = &side.matcher.machines()[at];
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            (
                machine,
                side.catalog
                    .as_ref()
                    .map(|catalog| catalog.machine_row(machine.machine_type, architecture)),
            )
        });
        let texts = [a, b].map(|machine| machine_key(machine.machine_type));
        let changed = texts[0] != texts[1];
        let own = !b.machine_type.name.span.is_elsewhere();
        let key = (
            a.class,
            b.class,
            a.architecture,
            b.architecture,
            texts,
            row_a,
            row_b,
            own,
        );
        let group = *by_key.entry(key).or_insert_with(|| {
            groups.push(MachineTypeGroup {
                names: Vec::new(),
                old: *before,
                new: *at,
                changed,
                own,
            });
            groups.len() - 1
        });
        if let Some(group) = groups.get_mut(group) {
            group.names.push(name);
        }
    }
    groups
}

fn group_image_versions<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
) -> Vec<ImageVersionGroup<'a>> {
    let mut groups: Vec<ImageVersionGroup<'a>> = Vec::new();
    let mut by_key = BTreeMap::new();
    for (name, at) in &new.versions {
        let Some(before) = old.versions.get(name) else {
            continue;
        };
        let (a, b) = (
            &old.matcher.versions()[*before],
            &new.matcher.versions()[*at],
        );
        let texts = [a, b].map(|version| version_key(version.version));
        let changed = texts[0] != texts[1];
        let group = *by_key
            .entry((a.class, b.class, texts, is_own(b.version)))
            .or_insert_with(|| {
                groups.push(ImageVersionGroup {
                    names: Vec::new(),
                    old: *before,
                    new: *at,
                    changed,
                });
                groups.len() - 1
            });
        if let Some(group) = groups.get_mut(group) {
            group.names.push(*name);
        }
    }
    groups
}

/// Whether the profile defines a version itself, rather than inheriting it.
pub(super) fn is_own(version: &MachineImageVersion<'_>) -> bool {
    !version.version().span.is_elsewhere()
}

fn compare_pair<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    machine: &MachineTypeGroup<'a>,
    version: &ImageVersionGroup<'a>,
    vocabulary: &[ImpactCause],
) -> Option<Change<'a>> {
    let ((fitted, before), (compatible, after)) = (
        select_flavor(old, machine.old, version.old),
        select_flavor(new, machine.new, version.new),
    );
    let what = match (fitted, compatible) {
        (true, false) => ImpactDetail::Incompatible,
        (false, true) => ImpactDetail::Compatible,
        // Getting flavors through a conversion is not a change in itself. Provider images are
        // compared separately.
        (true, true) if before.is_none() && *vocabulary == [ImpactCause::FirstMigration] => {
            return None;
        }
        (true, true) if before != after => ImpactDetail::Flavor,
        _ => return None,
    };
    let version_at = |side: &ProfileRevision<'a>, at: usize| side.matcher.versions()[at].version;
    let (was, is) = (version_at(old, version.old), version_at(new, version.new));
    let causes = selection_causes(machine.changed, version.changed, vocabulary)
        .into_iter()
        .map(|cause| new.attribute_flavor_change(is, cause));
    let mut impact = Change::new(what, causes.collect());
    impact.machine_types.clone_from(&machine.names);
    impact.images.clone_from(&version.names);
    (impact.before, impact.after) = (before, after);
    let span = |side: &ProfileRevision<'a>,
                machine_at: usize,
                (version_at, other): (usize, &MachineImageVersion<'_>)| {
        let definition = side
            .usable
            .profile
            .machine_capabilities
            .first()
            .map(|definition| definition.name.span);
        let version_of = side.matcher.versions()[version_at].version;
        let span = if version.changed {
            side.provided_at(version_of, other)
                .unwrap_or(version_of.version().span)
        } else if machine.changed {
            side.matcher.machines()[machine_at].machine_type.name.span
        } else {
            definition.unwrap_or(version_of.version().span)
        };
        side.place(span)
    };
    impact.old = span(old, machine.old, (version.old, is));
    impact.new = span(new, machine.new, (version.new, was));
    Some(impact)
}

/// Compares the default version of each image, and the default image.
fn compare_defaults<'a>(
    choice: ProfileComparison<'_, 'a>,
    machine: &MachineTypeGroup<'a>,
) -> Vec<Change<'a>> {
    let ProfileComparison { old, new, now, .. } = choice;
    let chosen = |side: &ProfileRevision<'a>, at: usize, image: Option<&str>| {
        let machine = &side.matcher.machines()[at];
        let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
        let wanted = ImageRequest {
            image,
            version: None,
            architecture,
            in_place: false,
            demand: None,
        };
        match default_image(side.matcher, Some(machine), wanted, now) {
            Ok(matching::DefaultImageVersion::Chosen { version, .. }) => {
                Some((*version.image.name, version.version.version()))
            }
            Ok(matching::DefaultImageVersion::Kept) | Err(_) => None,
        }
    };
    let mut found = Vec::new();
    let names = new
        .usable
        .profile
        .machine_images
        .iter()
        .map(|image| *image.name);
    let both = names.filter(|name| {
        old.usable
            .profile
            .machine_images
            .iter()
            .any(|image| image.name.value == *name)
    });
    for image in std::iter::once(None).chain(both.map(Some)) {
        let (before, after) = (
            chosen(old, machine.old, image),
            chosen(new, machine.new, image),
        );
        let key = |default: &Option<(&'a str, crate::base::model::cursor::Spanned<&'a str>)>| {
            default.map(|(image, version)| (image, version.value))
        };
        if key(&before) == key(&after) {
            continue;
        }
        let affected: Vec<(&str, &str)> = key(&before).into_iter().chain(key(&after)).collect();
        let image_name = image
            .or_else(|| affected.first().map(|(image, _)| *image))
            .unwrap_or_default();
        let causes = choice.default_causes(image_name, machine.names.first().copied(), &affected);
        let mut impact = Change::new(ImpactDetail::Default, causes);
        impact.machine_types.clone_from(&machine.names);
        impact.images = image.map(|name| (name, "")).into_iter().collect();
        impact.entry = image.map(|name| ImpactEntry::new(ImpactEntryKind::MachineImage, name));
        let text = |default: &Option<(&str, crate::base::model::cursor::Spanned<&str>)>| {
            default.map(|(image, version)| ChangeValue::Image {
                name: image.to_owned(),
                version: version.value.to_owned(),
            })
        };
        (impact.before, impact.after) = (text(&before), text(&after));
        impact.old = before.and_then(|(_, version)| old.place(version.span));
        impact.new = after.and_then(|(_, version)| new.place(version.span));
        found.push(impact);
    }
    found
}
