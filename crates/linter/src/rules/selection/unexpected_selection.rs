//! Shared code for rules about an unexpected choice between two flavors.

use std::collections::BTreeMap;

use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{Bit, CapabilityRow};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType, MachineClassId};

use crate::rules::{FindingBuilder, messages};

use super::classes::{MachineClass, ProfileClasses, VersionClass};
use super::names;

/// A flavor that is selected, and the one that might be expected.
#[derive(Clone, Copy)]
pub(super) struct UnexpectedSelection<'a> {
    pub(super) version: &'a IndexedImageVersion<'a, 'a>,
    pub(super) winner: usize,
    pub(super) loser: usize,
}

type FlavorPair<'a> = (Option<&'a CapabilityRow<'a>>, Option<&'a CapabilityRow<'a>>);

/// Unexpected selections that share one finding.
pub(super) struct SelectionGroup<'a> {
    pub(super) selection: UnexpectedSelection<'a>,
    pub(super) versions: Vec<&'a IndexedImageVersion<'a, 'a>>,
    pub(super) machines: Vec<&'a IndexedMachineType<'a, 'a>>,
}

/// Groups unexpected selections by flavor pair and machine classes. `compare` returns the selected
/// and the expected flavor if they differ.
pub(super) fn group_selections<'a>(
    classes: &ProfileClasses<'a>,
    compare: impl Fn(&MachineClass<'a>, &VersionClass<'a>) -> Option<(usize, usize)>,
) -> Vec<SelectionGroup<'a>> {
    let mut groups: BTreeMap<(FlavorPair<'a>, Vec<MachineClassId>), Vec<_>> = BTreeMap::new();
    for class in classes.versions() {
        let mut pairs: BTreeMap<(usize, usize), Vec<MachineClassId>> = BTreeMap::new();
        for machine in classes.machines() {
            if let Some(pair) = compare(machine, class) {
                pairs.entry(pair).or_default().push(machine.id);
            }
        }
        let flavors = &class.first.flavors;
        for ((winner, loser), machines) in pairs {
            let key = ((flavors.get(winner), flavors.get(loser)), machines);
            let selections =
                class.members().map(|version| UnexpectedSelection { version, winner, loser });
            groups.entry(key).or_default().extend(selections);
        }
    }
    let groups = groups.into_iter().filter_map(|((_, machines), mut selections)| {
        selections.stable_sort_by_key(|selection| selection.version.version.at());
        Some(SelectionGroup {
            selection: *selections.first()?,
            versions: selections.iter().map(|selection| selection.version).collect(),
            machines: classes.machines_of(&machines),
        })
    });
    groups.collect()
}

impl<'a> SelectionGroup<'a> {
    /// `for version ..., machine type ... gets ...`
    pub(super) fn describe_selection(&self, classes: &ProfileClasses<'a>) -> String {
        format!(
            "for {}, {} get{} {}",
            names::format_versions(&self.versions),
            names::format_machine_types(&self.machines),
            names::verb_suffix(&self.machines),
            names::format_flavor(classes.matcher, self.selection.version, self.selection.winner)
        )
    }

    /// The value that decides: the winner lists it and the loser does not.
    pub(super) fn deciding(&self, classes: &ProfileClasses<'a>) -> Option<Bit<'a>> {
        let row = |flavor| self.selection.version.flavors.get(flavor);
        classes.matcher.layout().deciding(row(self.selection.winner)?, row(self.selection.loser)?)
    }

    /// Starts a report at the selected flavor.
    pub(super) fn report(
        &self,
        classes: &ProfileClasses<'a>,
        message: String,
        loser_label: &str,
    ) -> FindingBuilder {
        let UnexpectedSelection { version, winner, loser } = self.selection;
        let mut report = names::report_flavor(version, winner, message)
            .also(names::flavor_span(version, loser), loser_label);
        if let Some(machine) = self.machines.first() {
            let capabilities = &machine.machine_type.capabilities;
            let values = self
                .deciding(classes)
                .map(|bit| classes.matcher.values(capabilities, bit.capability));
            let has = values.map_or_else(String::new, |values| {
                format!(" and supports {}", names::format_values(&values))
            });
            report = report.also(
                machine.machine_type.name.span,
                format!("this machine type matches both flavors{has}"),
            );
        }
        let definition =
            self.deciding(classes).and_then(|bit| classes.matcher.vocabulary().get(bit.capability));
        match definition {
            Some(definition) => report.also(
                definition.values_at,
                format!("the order of preference of {}", messages::quoted(*definition.name)),
            ),
            None => report,
        }
    }
}
