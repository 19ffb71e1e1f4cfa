//! Applies the filters of a table to a NamespacedCloudProfile that is shown as a difference from its parent.

use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::FlavorMap;
use cpcap_gardener::matching::{Matcher, NamePattern};

use super::filter::matches_any;
use super::{TableFilters, TableKind, TableOptions};
use crate::projects::{ProjectSummary, RequestedEntries, ShownParent, summarize_project};

impl TableFilters {
    /// Whether a profile has a region, a row and a column that pass.
    pub fn selects_pairs(
        &self,
        matcher: &Matcher<'_, '_>,
        regions: &[NamePattern],
        now: Time,
    ) -> bool {
        let mut listed = matcher.profile().regions.iter();
        (regions.is_empty() || listed.any(|region| matches_any(regions, *region.name)))
            && self.select_machines(matcher).is_ok()
            && self.select_versions(matcher, now).is_ok()
    }

    /// Returns `None` if no row or no column passes, or if the project needs a table of its own.
    pub fn summarize_project(
        &self,
        shown: &ShownParent<'_>,
        child: &EffectiveProfile<'_>,
        regions: &[NamePattern],
        options: TableOptions,
    ) -> Option<ProjectSummary> {
        let TableOptions { kind, now, .. } = options;
        let parent = &shown.indexed;
        let written = child.item.body.profile()?;
        let inherited = &parent.profile.profile;
        let extends_table = match kind {
            TableKind::Regions => {
                parent.catalog.is_some()
                    && parent.profile.artifacts.as_ref().is_some_and(|artifacts| artifacts.is_there)
            }
            TableKind::VolumeTypes => {
                !inherited.volume_types.is_empty() && !inherited.regions.is_empty()
            }
            _ => !inherited.regions.is_empty(),
        };
        if !(kind.is_compatibility() || extends_table && written.regions.is_empty()) {
            return None;
        }
        if kind == TableKind::VolumeTypes {
            return written
                .volume_types
                .is_empty()
                .then(|| ProjectSummary::new(parent, child, Vec::new()));
        }
        let matcher = Matcher::new(&child.profile);
        let mut selected = self.select_machines(&matcher).ok()?.into_iter().peekable();
        let all = matcher.machines();
        let machines = (0..all.len()).filter(|index| {
            selected.next_if(|machine| std::ptr::eq(*machine, &all[*index])).is_some()
        });
        let requested = RequestedEntries {
            machines: &Vec::from_iter(machines),
            versions: &self.select_versions(&matcher, now).ok()?,
            includes_kubernetes: kind != TableKind::Regions,
            now,
        };
        let mut names = child.regions();
        names.retain(|name| matches_any(regions, name));
        let catalog = child.decoded_catalog();
        let boot_index = parent.boot_index.extend(&matcher, &child.item.hardware(&child.profile));
        let map = FlavorMap::new(&matcher, child.evidence(catalog.as_ref(), &boot_index), names);
        Some(summarize_project(shown, child, &map, &requested))
    }
}
