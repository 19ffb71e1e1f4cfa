//! Go to definition, find references and document highlights.

use lsp_types::{Location, Range};

use super::occurrences::{SymbolOccurrence, find_occurrences};
use super::workspace_edit::DocumentUris;
use super::{DocumentAnalysis, PositionConverter};
use crate::analysis::landscape::DecodedObject;
use crate::base::source::FileId;

impl<'v> DocumentAnalysis<'v> {
    /// The symbol at an offset, and the object that contains it.
    pub(super) fn mention_at(
        &self,
        byte: u32,
    ) -> Option<(SymbolOccurrence<'v>, &'v DecodedObject<'v>)> {
        self.items.iter().find_map(|item| {
            let mut all = find_occurrences(item).into_iter();
            let mention =
                all.find(|mention| mention.span.start <= byte && byte <= mention.span.end)?;
            Some((mention, *item))
        })
    }

    /// The profiles that define the entries an object can reference.
    pub(super) fn definers(&self, item: &'v DecodedObject<'v>) -> Vec<&'v DecodedObject<'v>> {
        self.with_profile(item, |profile| {
            std::iter::once(profile.item)
                .chain(profile.parent)
                .collect()
        })
        .unwrap_or_else(|| vec![item])
    }

    fn location(
        &self,
        file: FileId,
        mention: &SymbolOccurrence<'_>,
        names: &dyn DocumentUris,
    ) -> Option<Location> {
        let positions = PositionConverter::new(self.sources.get(file), self.encoding);
        Some(Location::new(
            names.uri(file)?,
            positions.range(mention.span),
        ))
    }
}

/// The definitions of the symbol at an offset, with the child's before the parent's.
#[must_use]
pub fn definitions(
    view: &DocumentAnalysis<'_>,
    byte: u32,
    names: &dyn DocumentUris,
) -> Vec<Location> {
    let Some((mention, item)) = view.mention_at(byte) else {
        return Vec::new();
    };
    let uses = view.uses();
    let symbol = mention.resolved_symbol(item, &uses);
    let mut found = Vec::new();
    for item in view.definers(item) {
        let defines = |mention: &SymbolOccurrence<'_>| mention.defines && mention.thing == symbol;
        let all = find_occurrences(item).into_iter().filter(defines);
        found.extend(all.filter_map(|mention| view.location(item.file, &mention, names)));
    }
    found
}

/// The references to the symbol at an offset, in its profile, children and Shoots. `declared`
/// includes the definitions.
#[must_use]
pub fn references(
    view: &DocumentAnalysis<'_>,
    byte: u32,
    declared: bool,
    names: &dyn DocumentUris,
) -> Vec<Location> {
    let Some((mention, item)) = view.mention_at(byte) else {
        return Vec::new();
    };
    let uses = view.uses();
    let (symbol, definers) = (mention.resolved_symbol(item, &uses), view.definers(item));
    let is_definer = |item: &DecodedObject<'_>| {
        let mut all = definers.iter();
        all.any(|definer| definer.is_same_object(item))
    };
    let mut found = Vec::new();
    for item in view.all() {
        if !view.definers(item).into_iter().any(is_definer) {
            continue;
        }
        let is_target = |mention: &SymbolOccurrence<'_>| {
            mention.resolved_symbol(item, &uses) == symbol && (declared || !mention.defines)
        };
        let all = find_occurrences(item).into_iter().filter(is_target);
        found.extend(all.filter_map(|mention| view.location(item.file, &mention, names)));
    }
    found
}

/// The occurrences in this file of the symbol at an offset.
#[must_use]
pub fn highlights(view: &DocumentAnalysis<'_>, byte: u32) -> Vec<Range> {
    let Some((mention, item)) = view.mention_at(byte) else {
        return Vec::new();
    };
    let uses = view.uses();
    let symbol = mention.resolved_symbol(item, &uses);
    let all = view.items.iter();
    let all = all.flat_map(|item| {
        find_occurrences(item)
            .into_iter()
            .map(move |mention| (*item, mention))
    });
    all.filter(|(item, mention)| mention.resolved_symbol(item, &uses) == symbol)
        .map(|(_, mention)| view.positions.range(mention.span))
        .collect()
}
