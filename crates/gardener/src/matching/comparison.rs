//! Compares a machine type with an image version's flavors, tracking the origin of each value.

use cpcap_base::model::cloudprofile::CloudProfile;

use crate::capability::worker::complete_flavor;
use crate::capability::{ARCHITECTURE, EliminationStep, FlavorSelection, documented_steps};
use crate::matching::{CapabilityConflict, CapabilityValues, Matcher, ValuesOrigin};

/// A side-by-side comparison of a machine type and an image version.
#[derive(Clone, Debug)]
pub struct CapabilityComparison<'t> {
    /// The capability names in definition order. Legacy profiles have only the architecture.
    pub capabilities: Vec<&'t str>,
    /// The values of the machine type for each capability.
    pub machine: Vec<ComparedValues<'t>>,
    /// The worker pool's required value for each capability, if a pool is given (preview).
    pub worker: Option<Vec<Option<&'static str>>>,
    /// The version's flavors, which may be empty. A legacy version is represented as one flavor.
    pub flavors: Vec<FlavorSide<'t>>,
    /// The result of flavor selection.
    pub selection: FlavorSelection<'t>,
    /// The result of the operator guide's algorithm, if it differs.
    pub documented: Option<FlavorSelection<'t>>,
}

/// The values of one side for one capability.
pub type ComparedValues<'t> = CapabilityValues<'t>;

/// One flavor's part of a comparison.
#[derive(Clone, Debug)]
pub struct FlavorSide<'t> {
    /// The values for each capability.
    pub values: Vec<ComparedValues<'t>>,
    /// For each capability, whether the flavor shares no value with the machine type.
    pub clashes: Vec<bool>,
}

impl<'t> FlavorSide<'t> {
    fn new(
        capabilities: &[&str],
        values: Vec<ComparedValues<'t>>,
        conflicts: &[CapabilityConflict<'_>],
    ) -> Self {
        let clashes = capabilities
            .iter()
            .map(|name| conflicts.iter().any(|conflict| conflict.capability == *name))
            .collect();
        Self { values, clashes }
    }

    /// Whether the flavor is compatible with the machine type.
    #[must_use]
    pub fn fits(&self) -> bool {
        !self.clashes.contains(&true)
    }
}

/// The criterion applied in an elimination step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TieBreak {
    /// The capability's most preferred value among the remaining flavors.
    Preferred,
    /// A secondary value: the remaining flavors also share a better one. The operator guide ignores
    /// secondary values.
    Breadth,
}

/// Distinguishes explicit capability values from those set by the API server.
#[derive(Clone, Copy, Debug)]
pub struct ValueOrigins<'a, 't> {
    written: &'a CloudProfile<'t>,
}

impl<'a, 't> ValueOrigins<'a, 't> {
    /// `written` is the matcher's profile before defaulting and canonicalisation.
    #[must_use]
    pub fn new(written: &'a CloudProfile<'t>) -> Self {
        Self { written }
    }

    /// Returns the values of the machine type at `index`, per capability.
    #[must_use]
    pub fn machine(self, matcher: &Matcher<'a, 't>, index: usize) -> Vec<ComparedValues<'t>> {
        let machine = &matcher.machines()[index];
        let written = self.written.machine_types.get(index);
        if matcher.vocabulary().is_empty() {
            let span = machine.machine_type.architecture.span;
            let origin =
                written_or_default(written.is_some_and(|written| written.architecture.is_some()));
            return vec![CapabilityValues {
                values: machine.architecture.into_iter().collect(),
                origin,
                span,
            }];
        }
        let converted = written.is_some_and(|written| written.capabilities.is_empty());
        collect_values(matcher, converted, |name| {
            matcher.values(&machine.machine_type.capabilities, name)
        })
    }

    /// Returns the values of the version at `index`, per flavor and capability.
    #[must_use]
    pub fn flavors(self, matcher: &Matcher<'a, 't>, index: usize) -> Vec<Vec<ComparedValues<'t>>> {
        let version = &matcher.versions()[index];
        let image = self.written.machine_images.get(version.image_index);
        let written = image.and_then(|image| image.versions.get(version.version_index));
        if matcher.vocabulary().is_empty() {
            let span = version.version.architectures.span;
            let origin = written_or_default(
                written.is_some_and(|written| !written.architectures.is_empty()),
            );
            return vec![vec![CapabilityValues {
                values: version.architectures.to_vec(),
                origin,
                span,
            }]];
        }
        let converted = written.is_some_and(|written| written.capability_flavors.is_empty());
        version
            .version
            .capability_flavors
            .iter()
            .map(|flavor| {
                let flavor =
                    complete_flavor(matcher.vocabulary(), version.version, &flavor.capabilities);
                collect_values(matcher, converted, |name| matcher.flavor_values(&flavor, name))
            })
            .collect()
    }
}

fn written_or_default(written: bool) -> ValuesOrigin {
    if written { ValuesOrigin::Written } else { ValuesOrigin::Defaulted }
}

fn collect_values<'t>(
    matcher: &Matcher<'_, 't>,
    converted: bool,
    read_values: impl Fn(&str) -> CapabilityValues<'t>,
) -> Vec<ComparedValues<'t>> {
    let mut compared = Vec::with_capacity(matcher.vocabulary().definitions().len());
    for name in matcher.vocabulary().names() {
        let mut values = read_values(name);
        if converted && values.origin == ValuesOrigin::Written {
            values.origin = ValuesOrigin::Converted;
        }
        compared.push(values);
    }
    compared
}

impl<'a, 't> Matcher<'a, 't> {
    /// Compares the machine type and version at the given indices.
    #[must_use]
    #[doc(hidden)]
    pub fn compare(
        &self,
        origins: ValueOrigins<'a, 't>,
        machine: usize,
        version: usize,
    ) -> CapabilityComparison<'t> {
        let legacy = self.vocabulary().is_empty();
        let capabilities =
            if legacy { vec![ARCHITECTURE] } else { self.vocabulary().names().collect() };
        let machine_type = &self.machines()[machine];
        let image_version = &self.versions()[version];
        let reasons = self.reasons(machine_type, image_version);
        let flavors = origins
            .flavors(self, version)
            .into_iter()
            .zip(&reasons.flavors)
            .map(|(values, conflicts)| FlavorSide::new(&capabilities, values, conflicts))
            .collect();
        let compatibility = self.answer_of_classes(machine_type.class, image_version.class);
        let documented = (compatibility.documented != compatibility.selected)
            .then(|| documented_steps(self.layout(), &machine_type.row, &image_version.flavors));
        let worker = match self.demand() {
            Some(demand) if !legacy => {
                Some(capabilities.iter().map(|name| demand.value(name)).collect())
            }
            _ => None,
        };
        CapabilityComparison {
            machine: origins.machine(self, machine),
            worker,
            flavors,
            selection: reasons.selection,
            documented,
            capabilities,
        }
    }

    /// Classifies an elimination step of a version's flavor selection.
    #[must_use]
    #[doc(hidden)]
    pub fn tie_break(&self, version: usize, step: &EliminationStep<'t>) -> TieBreak {
        let Some(kept) =
            step.kept.first().and_then(|kept| self.versions()[version].flavors.get(*kept))
        else {
            return TieBreak::Preferred;
        };
        // The remaining flavors agree on every more preferred value.
        let has_better = self
            .layout()
            .bits()
            .take_while(|(_, bit)| *bit != step.bit)
            .any(|(position, bit)| bit.capability == step.bit.capability && kept.has(position));
        if has_better { TieBreak::Breadth } else { TieBreak::Preferred }
    }
}
