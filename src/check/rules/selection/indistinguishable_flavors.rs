use std::collections::BTreeMap;

use crate::check::rules::{FindingBuilder, ProfileView, Reporter};
use crate::gardener::capability::CapabilityRow;
use crate::gardener::matching::IndexedImageVersion;

use super::classes::ProfileClasses;
use super::{names, ties};

rule!(
    "selection/indistinguishable-flavors",
    Selection,
    Error,
    Effective(check),
    "An image version has identical flavors that no machine type uses yet."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    let mut found: BTreeMap<&CapabilityRow<'_>, Vec<(&IndexedImageVersion<'_, '_>, Vec<usize>)>> =
        BTreeMap::new();
    for kind in kinds.versions() {
        let equal = ties::identical_flavors(kind.first);
        if equal.is_empty() {
            continue;
        }
        let hit = ties::selected_ties(&kinds, kind);
        for group in equal {
            let sound = |flavor: &usize| kinds.is_valid_flavor(kind.first, *flavor);
            // `selection/ambiguous-flavors` reports those that a machine type selects.
            if hit
                .keys()
                .any(|hit| hit.iter().any(|index| group.contains(index)))
                || !group.iter().all(sound)
            {
                continue;
            }
            let Some(row) = group
                .first()
                .and_then(|index| kind.first.flavors.get(*index))
            else {
                continue;
            };
            found
                .entry(row)
                .or_default()
                .extend(kind.all.iter().map(|version| (*version, group.clone())));
        }
    }
    for mut found in found.into_values() {
        found.sort_by_key(|(version, _)| version.version.at());
        let versions: Vec<_> = found.iter().map(|(version, _)| *version).collect();
        if let Some((version, group)) = found.first() {
            reporter.report(report(view, version, group, &versions));
        }
    }
}

fn report(
    view: &ProfileView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    group: &[usize],
    versions: &[&IndexedImageVersion<'_, '_>],
) -> FindingBuilder {
    let (first, last) = (
        group.first().copied().unwrap_or_default(),
        group.last().copied().unwrap_or_default(),
    );
    let message = format!(
        "{} of {} have the same values. Nothing fails yet, but if these flavors become the best \
         match for a machine type, its machines cannot be created",
        names::flavors(group),
        names::versions(versions),
    );
    FindingBuilder::new(
        names::flavor_span(version, last),
        names::flavor_path(version, last),
        message,
    )
    .also(
        names::flavor_span(version, first),
        "this flavor has the same values after defaulting",
    )
    .also(
        view.profile.machine_capabilities.span,
        "no defined capability distinguishes the flavors",
    )
    .help(
        "add the capability that distinguishes the provider images, or keep only one flavor. Omitting \
         a capability is the same as listing all of its values",
    )
}
