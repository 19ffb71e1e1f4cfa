use std::collections::BTreeMap;

use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::CapabilityRow;
use cpcap_gardener::matching::{IndexedImageVersion, Matcher};

use crate::rules::{FindingBuilder, ProfileView, Reporter};

use super::classes::ProfileClasses;
use super::{names, ties};

rule! {
    name: "selection/indistinguishable-flavors",
    summary: "An image version has identical flavors that no machine type uses yet.",
    since: "0.1.0",
    origin: Selection,
    severity: Error,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(classes) = ProfileClasses::with_vocabulary(view) else {
        return;
    };
    let mut by_row: BTreeMap<&CapabilityRow<'_>, Vec<(&IndexedImageVersion<'_, '_>, Vec<usize>)>> =
        BTreeMap::new();
    for class in classes.versions() {
        let equal = ties::identical_flavors(class.first);
        if equal.is_empty() {
            continue;
        }
        let selected = ties::selected_ties(&classes, class);
        for group in equal {
            let is_valid = |flavor: &usize| classes.is_valid_flavor(class.first, *flavor);
            // `selection/ambiguous-flavors` reports those that a machine type selects.
            if selected.keys().any(|tie| tie.iter().any(|index| group.contains(index)))
                || !group.iter().all(is_valid)
            {
                continue;
            }
            let Some(row) = group.first().and_then(|index| class.first.flavors.get(*index)) else {
                continue;
            };
            by_row
                .entry(row)
                .or_default()
                .extend(class.members().map(|version| (version, group.clone())));
        }
    }
    for mut duplicates in by_row.into_values() {
        duplicates.stable_sort_by_key(|(version, _)| version.version.at());
        let versions: Vec<_> = duplicates.iter().map(|(version, _)| *version).collect();
        if let Some((version, group)) = duplicates.first() {
            reporter.report(report(view, classes.matcher, version, group, &versions));
        }
    }
}

fn report(
    view: &ProfileView<'_>,
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    group: &[usize],
    versions: &[&IndexedImageVersion<'_, '_>],
) -> FindingBuilder {
    let message = format!(
        "{} of {} have the same values. Nothing fails yet, but if these flavors become the best \
         match for a machine type, its machines cannot be created",
        names::format_tied_flavors(matcher, version, group),
        names::format_versions(versions),
    );
    ties::report_tie(view, version, group, None, message).help(
        "add the capability that distinguishes the provider images, or keep only one flavor. \
         Omitting a capability is the same as listing all of its values",
    )
}
