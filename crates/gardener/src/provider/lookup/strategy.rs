//! The image lookup configuration that each provider module supplies.

use cpcap_base::model::cloudprofile::CapabilityDefinition;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

use super::artifact::NoArtifact;
use crate::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};
use crate::provider::candidate::FlavorCandidate;
use crate::provider::config::ProviderVersion;

/// The capability definitions that most providers assume for legacy profiles.
pub(crate) const ARCHITECTURE_ONLY: &[(&str, &[&str])] = &[(ARCHITECTURE, &ARCHITECTURES)];

/// A provider's image lookup configuration.
#[derive(Debug)]
pub struct ArtifactLookup {
    /// The lookup strategy.
    pub way: LookupStrategy,
    /// The definitions assumed for legacy profiles, if the provider applies flavor selection to
    /// them.
    pub vocabulary: &'static [(&'static str, &'static [&'static str])],
    /// Whether a machine type without an architecture inherits the pool's.
    pub completes_machine_types: bool,
    /// Which entries are used when an image version has several.
    pub entries: EntrySelection,
    /// The candidates of an entry for a region.
    pub candidates: ListCandidates,
    /// The lookup for legacy profiles. Its first result is used regardless of the machine type.
    pub direct: Option<FindInEntry>,
    /// Whether the selected flavor must specify an architecture.
    pub needs_architecture: bool,
    /// Whether the selected flavor must have a non-empty image reference.
    pub needs_name: bool,
    /// Whether a webhook rejects a Shoot if the lookup fails for one of its pools.
    pub judges_shoots: bool,
}

/// A provider's strategy for resolving worker images.
#[derive(Clone, Copy, Debug)]
pub enum LookupStrategy {
    /// Selects a flavor by capabilities. Legacy profiles use `direct` if it is set.
    Flavors,
    /// Calls this function with the version's entries in source order, the region and the
    /// architecture, ignoring machine types and capabilities. If it returns `None`, `Catalog`
    /// reports the missing entry.
    Entries(FindAmongEntries),
    /// Images are configured outside the profile, or the lookup algorithm is unknown.
    Elsewhere,
}

/// Appends an entry's candidates for a region.
type ListCandidates =
    for<'a, 't> fn(&'a ProviderVersion<'t>, &str, &mut Vec<FlavorCandidate<'a, 't>>);

/// Finds an entry's image reference for a region.
pub(crate) type FindInEntry =
    for<'a, 't> fn(&'a ProviderVersion<'t>, &str) -> Option<FlavorCandidate<'a, 't>>;

/// Finds the image reference for a region and architecture among a version's entries.
pub(crate) type FindAmongEntries =
    for<'a, 't> fn(
        &[&'a ProviderVersion<'t>],
        &str,
        &str,
    ) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>>;

/// Which entries are used when an image version has several.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntrySelection {
    /// All entries of the first image that has a candidate.
    Merged,
    /// The first entry, even if it has no mapping for the region.
    First,
    /// The first entry that uses either format, even if it has no mapping for the region.
    FirstInAFormat,
}

impl ArtifactLookup {
    /// Whether worker images can be resolved from the profile.
    #[must_use]
    pub fn is_known(&self) -> bool {
        !matches!(self.way, LookupStrategy::Elsewhere)
    }

    /// Whether the provider uses flavor selection.
    #[must_use]
    pub fn is_by_flavor(&self) -> bool {
        matches!(self.way, LookupStrategy::Flavors)
    }

    /// Whether a webhook rejects a Shoot for this lookup error. Only the controller checks the
    /// architecture of the resolved image.
    #[must_use]
    pub fn rejects(&self, error: &NoArtifact) -> bool {
        match error {
            NoArtifact::NoArchitecture(_) => false,
            NoArtifact::Nameless(_) => self.judges_shoots && self.needs_name,
            _ => self.judges_shoots,
        }
    }

    /// Builds the configuration for a provider without capability support.
    pub(crate) const fn plain(way: LookupStrategy) -> Self {
        Self {
            way,
            vocabulary: &[],
            completes_machine_types: false,
            entries: EntrySelection::First,
            candidates: |_, _, _| {},
            direct: None,
            needs_architecture: false,
            needs_name: false,
            judges_shoots: false,
        }
    }

    /// Builds the usual configuration of a provider with capability support, which selects among
    /// the flavors of all entries even for legacy profiles.
    pub(crate) const fn by_flavor(candidates: ListCandidates) -> Self {
        Self {
            vocabulary: ARCHITECTURE_ONLY,
            completes_machine_types: true,
            entries: EntrySelection::Merged,
            candidates,
            ..Self::plain(LookupStrategy::Flavors)
        }
    }
}

/// Builds capability definitions from constants, without source spans.
pub(super) fn builtin_vocabulary<'t>(
    capabilities: &[(&'static str, &[&'static str])],
) -> Vocabulary<'t> {
    let plain = |text| Spanned::new(text, Span::default());
    let definition = |(name, values): &(&'static str, &[&'static str])| {
        let values = values.iter().map(|value| plain(*value)).collect();
        CapabilityDefinition {
            at: Span::default(),
            name: plain(*name),
            values: Spanned::new(values, Span::default()),
            by_default: None,
        }
    };
    let definitions: Vec<CapabilityDefinition<'t>> = capabilities.iter().map(definition).collect();
    Vocabulary::new(&definitions)
}
