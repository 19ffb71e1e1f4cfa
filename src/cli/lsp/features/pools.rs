//! Locates and resolves the worker pool under the cursor.

use super::DocumentAnalysis;
use super::fields::EnclosingNode;
use crate::analysis::landscape::{DecodedObject, ParsedFile};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::source::Span;
use crate::base::yaml::{NodeId, NodeValue};
use crate::ops::resolve::{ResolvedShoot, resolve_one};

/// The index and node of the enclosing worker pool.
pub(super) fn pool(item: &DecodedObject<'_>, levels: &[EnclosingNode]) -> Option<(usize, NodeId)> {
    let is_list = |level: &EnclosingNode| {
        level
            .field
            .is_some_and(|known| known.field.name == "workers")
    };
    let at = levels.iter().position(is_list)?;
    let pool = levels.get(at + 1)?.node;
    let items = item.document.tree.items(levels[at].node);
    Some((items.iter().position(|node| *node == pool)?, pool))
}

/// The location of a worker pool's name.
pub(super) fn name(item: &DecodedObject<'_>, pool: NodeId) -> Option<Span> {
    let tree = &item.document.tree;
    let name = tree.get(pool, "name")?.value;
    matches!(tree.value(name), NodeValue::String(_)).then(|| tree.span(name))
}

/// Resolves a Shoot's defaults and, if `validate` is set, its admission errors.
pub(super) fn resolved<'v, T>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    profile: &EffectiveProfile<'v>,
    validate: bool,
    consume: impl FnOnce(&ResolvedShoot<'_>) -> T,
) -> Option<T> {
    let others: Vec<&ParsedFile<'_>> = view
        .files
        .iter()
        .filter(|file| file.file != view.file.file)
        .collect();
    let files: [&[&ParsedFile<'_>]; 2] = [&[view.file], &others];
    let files = validate.then_some(files);
    resolve_one(item, profile, view.sources, files, view.settings, consume)
}
