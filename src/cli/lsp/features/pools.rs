//! Locates and resolves the worker pool under the cursor.

use super::View;
use super::fields::Level;
use crate::analysis::landscape::{Item, ReadFile};
use crate::analysis::resolution::usable::Usable;
use crate::base::source::Span;
use crate::base::yaml::{NodeId, Value};
use crate::ops::resolve::{ShootView, resolve_one};

/// The index and node of the enclosing worker pool.
pub(super) fn pool(item: &Item<'_>, levels: &[Level]) -> Option<(usize, NodeId)> {
    let is_list = |level: &Level| {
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
pub(super) fn name(item: &Item<'_>, pool: NodeId) -> Option<Span> {
    let tree = &item.document.tree;
    let name = tree.get(pool, "name")?.value;
    matches!(tree.value(name), Value::String(_)).then(|| tree.span(name))
}

/// Resolves a Shoot's defaults and, if `validate` is set, its admission errors.
pub(super) fn resolved<'v, T>(
    view: &View<'v>,
    item: &'v Item<'v>,
    profile: &Usable<'v>,
    validate: bool,
    consume: impl FnOnce(&ShootView<'_>) -> T,
) -> Option<T> {
    let others: Vec<&ReadFile<'_>> = view
        .files
        .iter()
        .filter(|file| file.file != view.file.file)
        .collect();
    let files: [&[&ReadFile<'_>]; 2] = [&[view.file], &others];
    let files = validate.then_some(files);
    resolve_one(item, profile, view.sources, files, view.settings, consume)
}
