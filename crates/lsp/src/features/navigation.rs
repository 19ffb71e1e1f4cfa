//! Go to definition, find references and document highlights.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::source::FileId;
use lsp_types::{Location, Range};

use super::occurrences::{SymbolOccurrence, find_occurrences};
use super::positions::touches_cursor;
use super::workspace_edit::DocumentUris;
use super::{DocumentAnalysis, PositionConverter};

impl<'v> DocumentAnalysis<'v> {
    /// The symbol at an offset, and the object that contains it.
    pub(super) fn find_occurrence_at(
        &self,
        byte: u32,
    ) -> Option<(SymbolOccurrence<'v>, &'v DecodedObject<'v>)> {
        self.items.iter().find_map(|item| {
            let occurrence = find_occurrences(item)
                .into_iter()
                .find(|occurrence| touches_cursor(occurrence.span, byte))?;
            Some((occurrence, *item))
        })
    }

    /// The profiles that define the entries an object can reference.
    pub(super) fn find_defining_profiles(
        &self,
        item: &'v DecodedObject<'v>,
    ) -> Vec<&'v DecodedObject<'v>> {
        self.with_profile(item, |profile| {
            std::iter::once(profile.item).chain(profile.parent).collect()
        })
        .unwrap_or_else(|| vec![item])
    }

    /// The objects that can reference the entries of `definers`, including those profiles.
    pub(super) fn find_dependents(
        &self,
        definers: &[&DecodedObject<'_>],
    ) -> Vec<&'v DecodedObject<'v>> {
        let is_definer =
            |item: &DecodedObject<'_>| definers.iter().any(|definer| definer.is_same_object(item));
        self.objects()
            .filter(|item| self.find_defining_profiles(item).into_iter().any(is_definer))
            .collect()
    }

    fn location(
        &self,
        file: FileId,
        occurrence: &SymbolOccurrence<'_>,
        uris: &dyn DocumentUris,
    ) -> Option<Location> {
        let positions = PositionConverter::new(self.sources.get(file), self.encoding);
        Some(Location::new(uris.uri(file)?, positions.range(occurrence.span)))
    }
}

/// The definitions of the symbol at an offset, with the child's before the parent's.
pub(crate) fn definitions(
    analysis: &DocumentAnalysis<'_>,
    byte: u32,
    uris: &dyn DocumentUris,
) -> Vec<Location> {
    let Some((occurrence, item)) = analysis.find_occurrence_at(byte) else {
        return Vec::new();
    };
    let uses = analysis.uses();
    let symbol = occurrence.resolved_symbol(item, &uses);
    let mut locations = Vec::new();
    for item in analysis.find_defining_profiles(item) {
        let defines =
            |occurrence: &SymbolOccurrence<'_>| occurrence.defines && occurrence.symbol == symbol;
        let occurrences = find_occurrences(item).into_iter().filter(defines);
        locations.extend(
            occurrences.filter_map(|occurrence| analysis.location(item.file, &occurrence, uris)),
        );
    }
    locations
}

/// The references to the symbol at an offset, in its profile, children and Shoots. `declared`
/// includes the definitions.
pub(crate) fn references(
    analysis: &DocumentAnalysis<'_>,
    byte: u32,
    declared: bool,
    uris: &dyn DocumentUris,
) -> Vec<Location> {
    let Some((occurrence, item)) = analysis.find_occurrence_at(byte) else {
        return Vec::new();
    };
    let uses = analysis.uses();
    let symbol = occurrence.resolved_symbol(item, &uses);
    let definers = analysis.find_defining_profiles(item);
    let mut locations = Vec::new();
    for item in analysis.find_dependents(&definers) {
        let is_target = |occurrence: &SymbolOccurrence<'_>| {
            occurrence.resolved_symbol(item, &uses) == symbol && (declared || !occurrence.defines)
        };
        let occurrences = find_occurrences(item).into_iter().filter(is_target);
        locations.extend(
            occurrences.filter_map(|occurrence| analysis.location(item.file, &occurrence, uris)),
        );
    }
    locations
}

/// The occurrences in this file of the symbol at an offset.
pub(crate) fn highlights(analysis: &DocumentAnalysis<'_>, byte: u32) -> Vec<Range> {
    let Some((occurrence, item)) = analysis.find_occurrence_at(byte) else {
        return Vec::new();
    };
    let uses = analysis.uses();
    let symbol = occurrence.resolved_symbol(item, &uses);
    let occurrences = analysis.items.iter().flat_map(|item| {
        find_occurrences(item).into_iter().map(move |occurrence| (*item, occurrence))
    });
    occurrences
        .filter(|(item, occurrence)| occurrence.resolved_symbol(item, &uses) == symbol)
        .map(|(_, occurrence)| analysis.positions.range(occurrence.span))
        .collect()
}
