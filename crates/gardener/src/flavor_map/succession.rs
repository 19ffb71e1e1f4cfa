//! Compares an image version with the one that it follows.

use std::collections::{BTreeSet, HashMap};

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;

use crate::capability::{
    ARCHITECTURE, BitLayout, CapabilityRow, SelectionOutcome, choose_flavor, traits,
};
use crate::matching::{
    IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher, PairVerdict,
};

/// The versions of one image and hardware variant, in ascending order.
type VersionLine<'m, 't> = Vec<(Version<'t>, &'m IndexedImageVersion<'m, 't>)>;

/// Finds the version that another one follows.
pub struct Succession<'m, 't> {
    /// The defined capability values in lowercase.
    values: BTreeSet<String>,
    lines: HashMap<(&'t str, BTreeSet<String>), VersionLine<'m, 't>>,
}

impl<'m, 't> Succession<'m, 't> {
    /// The `candidates` may belong to another revision of the matcher's profile.
    pub fn new(
        matcher: &Matcher<'_, 't>,
        candidates: impl Iterator<Item = &'m IndexedImageVersion<'m, 't>>,
    ) -> Self {
        let values =
            matcher.layout().bits().map(|(_, bit)| bit.value.to_ascii_lowercase()).collect();
        let mut numbered: VersionLine<'m, 't> = candidates
            .filter_map(|version| Some((Version::parse(*version.version.version())?, version)))
            .collect();
        numbered.stable_sort_by_key(|(number, _)| *number);
        let mut lines: HashMap<_, Vec<_>> = HashMap::new();
        for (number, version) in numbered {
            let key = (*version.image.name, traits::list_features(number.pre, &values));
            lines.entry(key).or_default().push((number, version));
        }
        Self { values, lines }
    }

    /// Returns the highest lower version. One whose suffix names other hardware, such as `-gen2`, does
    /// not count.
    pub fn find_predecessor(
        &self,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Option<&'m IndexedImageVersion<'m, 't>> {
        let number = Version::parse(*version.version.version())?;
        let key = (*version.image.name, traits::list_features(number.pre, &self.values));
        let line = self.lines.get(&key)?;
        let lower = &line[..line.partition_point(|(other, _)| *other < number)];
        lower.last().map(|(_, predecessor)| *predecessor)
    }
}

/// Whether two versions have the same major number.
pub fn have_same_major(a: &IndexedImageVersion<'_, '_>, b: &IndexedImageVersion<'_, '_>) -> bool {
    let major = |version: &str| Version::parse(version).map(|number| number.major);
    major(*a.version.version()) == major(*b.version.version())
}

/// Machine types that get another result in a version than in its predecessor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FlavorTransition {
    /// The name of their flavor in the predecessor. `None` if they cannot run it.
    pub from: Option<String>,
    /// The same for the version.
    pub to: Option<String>,
    pub cause: TransitionCause,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TransitionCause {
    /// The version lacks their flavor.
    MissingFlavor,
    /// The flavor at this index no longer restricts a capability, and so claims further machine types.
    OmittedCapability(usize, String),
    /// A flavor has other values.
    EditedFlavor,
    /// They get a flavor that the predecessor does not have.
    NewFlavor,
}

/// Follows the flavors of one version to another one.
pub struct FlavorPairing<'t> {
    /// The flavors of the earlier version, in the layout of the later one.
    pub rows: Vec<CapabilityRow<'t>>,
    /// For each of them, the index of the flavor that stands for it in the later version.
    pub counterparts: Vec<Option<usize>>,
    ignored: Vec<usize>,
}

impl<'t> FlavorPairing<'t> {
    /// Pairs equal flavors, and then those of one architecture that differ in one capability. `earlier`
    /// may belong to another revision of the profile, which defines the `ignored` capabilities differently.
    pub fn new(
        matcher: &Matcher<'_, 't>,
        earlier: &IndexedImageVersion<'_, 't>,
        later: &IndexedImageVersion<'_, 't>,
        ignored: &[usize],
    ) -> Self {
        let layout = matcher.layout();
        let written = earlier.version.capability_flavors.iter();
        let rows: Vec<_> =
            written.map(|flavor| matcher.encode_flavor(earlier, &flavor.capabilities)).collect();
        let mut candidates = Vec::new();
        for (old, old_row) in rows.iter().enumerate() {
            for (new, new_row) in later.flavors.iter().enumerate() {
                let mut differing = layout.differing(old_row, new_row);
                differing.retain(|capability| !ignored.contains(capability));
                if differing.len() <= 1
                    && differing.iter().all(|index| layout.name(*index) != ARCHITECTURE)
                {
                    candidates.push((differing.len(), old.abs_diff(new), old, new));
                }
            }
        }
        candidates.sort_unstable();
        let mut counterparts = vec![None; rows.len()];
        for (.., old, new) in candidates {
            if counterparts[old].is_none() && !counterparts.contains(&Some(new)) {
                counterparts[old] = Some(new);
            }
        }
        Self { rows, counterparts, ignored: ignored.to_vec() }
    }

    /// Whether a machine type that gets flavor `old` in the earlier version and `new` in the `later`
    /// one still gets the same build, as far as the capabilities tell.
    pub fn is_same_build(
        &self,
        layout: &BitLayout<'t>,
        machine: &CapabilityRow<'t>,
        (old, new): (usize, usize),
        later: &IndexedImageVersion<'_, 't>,
    ) -> bool {
        if self.counterparts[old] != Some(new) {
            return false;
        }
        let old = &self.rows[old];
        let new = &later.flavors[new];
        layout.differing(old, new).into_iter().all(|capability| {
            self.ignored.contains(&capability)
                || find_best_value(layout, machine, old, capability)
                    == find_best_value(layout, machine, new, capability)
        })
    }

    /// Returns the earlier flavor that a later one stands for.
    pub fn find_origin(&self, later: usize) -> Option<usize> {
        self.counterparts.iter().position(|counterpart| *counterpart == Some(later))
    }
}

/// Returns the most preferred value of a capability that a machine type and a flavor share.
fn find_best_value<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    flavor: &CapabilityRow<'t>,
    capability: usize,
) -> Option<&'t str> {
    layout.values(&flavor.common(machine), capability).first().copied()
}

/// What a machine type gets in one version.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Selection {
    Incompatible,
    /// The version has no flavors.
    Compatible,
    Flavor(usize),
}

struct VersionComparison<'c, 't> {
    matcher: &'c Matcher<'c, 't>,
    predecessor: &'c IndexedImageVersion<'c, 't>,
    version: &'c IndexedImageVersion<'c, 't>,
    pairing: FlavorPairing<'t>,
}

/// Returns the differences, each with its classes of usable machine types. Machine types that only gain
/// a flavor of their own are left out, and so are ties, which are errors.
pub fn compare_with_predecessor<'t>(
    matcher: &Matcher<'_, 't>,
    predecessor: &IndexedImageVersion<'_, 't>,
    version: &IndexedImageVersion<'_, 't>,
) -> Vec<(FlavorTransition, Vec<MachineClassId>)> {
    let pairing = FlavorPairing::new(matcher, predecessor, version, &[]);
    if pairing.rows == *version.flavors && predecessor.architectures == version.architectures {
        return Vec::new();
    }
    let comparison = VersionComparison { matcher, predecessor, version, pairing };
    let classes = matcher.list_usable_classes();
    group_by_key(
        classes.iter().filter_map(|class| Some((comparison.compare(class.first)?, class.id))),
    )
}

impl<'t> VersionComparison<'_, 't> {
    fn compare(&self, machine: &IndexedMachineType<'_, 't>) -> Option<FlavorTransition> {
        let rows = &self.pairing.rows;
        let before = self.select_before(machine)?;
        let after = self.select_after(machine)?;
        let cause = match (before, after) {
            (Selection::Incompatible, Selection::Incompatible) => return None,
            (Selection::Compatible, Selection::Incompatible) => TransitionCause::MissingFlavor,
            (Selection::Compatible, _) => return None,
            (_, Selection::Compatible) if rows.len() > 1 => TransitionCause::MissingFlavor,
            (_, Selection::Compatible) => return None,
            (Selection::Incompatible, Selection::Flavor(new)) => self.explain_edit(new)?,
            (Selection::Flavor(old), Selection::Incompatible) => {
                match self.pairing.counterparts[old] {
                    Some(_) => TransitionCause::EditedFlavor,
                    None => TransitionCause::MissingFlavor,
                }
            }
            (Selection::Flavor(old), Selection::Flavor(new)) => {
                self.explain_switch(machine, old, new)?
            }
        };
        if let (Selection::Flavor(old), Selection::Flavor(new)) = (before, after) {
            let names =
                self.matcher.name_pair(Revisions::new(&rows[old], &self.version.flavors[new]));
            return Some(FlavorTransition { from: Some(names.old), to: Some(names.new), cause });
        }
        Some(FlavorTransition {
            from: self.name_selection(machine, before, rows),
            to: self.name_selection(machine, after, &self.version.flavors),
            cause,
        })
    }

    /// Says why a machine type gets flavor `new` instead of `old`, unless both are the same build.
    fn explain_switch(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        old: usize,
        new: usize,
    ) -> Option<TransitionCause> {
        let layout = self.matcher.layout();
        if self.pairing.is_same_build(layout, &machine.row, (old, new), self.version) {
            return None;
        }
        Some(match self.pairing.counterparts[old] {
            Some(counterpart) if counterpart == new => TransitionCause::EditedFlavor,
            _ if self.pairing.find_origin(new).is_none() => TransitionCause::NewFlavor,
            Some(_) => self.explain_edit(new).unwrap_or(TransitionCause::EditedFlavor),
            None => TransitionCause::MissingFlavor,
        })
    }

    /// `rows` are the flavors of the version that `selection` belongs to.
    fn name_selection(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        selection: Selection,
        rows: &[CapabilityRow<'t>],
    ) -> Option<String> {
        match selection {
            Selection::Incompatible => None,
            Selection::Compatible => machine.architecture.map(str::to_owned),
            Selection::Flavor(index) => Some(self.matcher.name_row(&rows[index])),
        }
    }

    /// Returns `None` for a tie, or a machine type without an architecture.
    fn select_before(&self, machine: &IndexedMachineType<'_, 't>) -> Option<Selection> {
        if !self.predecessor.architectures.contains(&machine.architecture?) {
            return Some(Selection::Incompatible);
        }
        if self.pairing.rows.is_empty() || self.matcher.vocabulary().is_empty() {
            return Some(Selection::Compatible);
        }
        match choose_flavor(self.matcher.layout(), &machine.row, &self.pairing.rows) {
            SelectionOutcome::Nothing => Some(Selection::Incompatible),
            SelectionOutcome::One(index) => Some(Selection::Flavor(index)),
            SelectionOutcome::Ambiguous(_) => None,
        }
    }

    fn select_after(&self, machine: &IndexedMachineType<'_, 't>) -> Option<Selection> {
        if self.matcher.verdict(machine, self.version) != PairVerdict::Fits {
            return Some(Selection::Incompatible);
        }
        match *self.matcher.preferred_flavor(machine, self.version) {
            SelectionOutcome::Nothing => Some(Selection::Compatible),
            SelectionOutcome::One(index) => Some(Selection::Flavor(index)),
            SelectionOutcome::Ambiguous(_) => None,
        }
    }

    /// Says how a flavor of the version differs from the one that it stands for, if it does.
    fn explain_edit(&self, flavor: usize) -> Option<TransitionCause> {
        let layout = self.matcher.layout();
        let origin = &self.pairing.rows[self.pairing.find_origin(flavor)?];
        let capability =
            layout.name(*layout.differing(origin, &self.version.flavors[flavor]).first()?);
        let written = &self.version.version.capability_flavors[flavor].capabilities;
        Some(if written.iter().any(|entry| *entry.name == capability) {
            TransitionCause::EditedFlavor
        } else {
            TransitionCause::OmittedCapability(flavor, capability.to_owned())
        })
    }
}
