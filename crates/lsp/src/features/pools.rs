//! Locates and resolves the worker pool under the cursor.

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_analysis::profile_errors::{ShootQuestion, UnknownAnswer};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeValue};
use cpcap_ops::resolve::{ResolvedShoot, resolve_single_shoot};

use super::DocumentAnalysis;
use super::fields::EnclosingNode;

/// The index and node of the enclosing worker pool.
pub(super) fn find_pool(
    item: &DecodedObject<'_>,
    levels: &[EnclosingNode],
) -> Option<(usize, NodeId)> {
    let index = levels.iter().position(|level| level.is_field("workers"))?;
    let pool = levels.get(index + 1)?.node;
    let items = item.document.tree.items(levels[index].node);
    Some((items.iter().position(|node| *node == pool)?, pool))
}

/// The location of a worker pool's name.
pub(super) fn find_name_span(item: &DecodedObject<'_>, pool: NodeId) -> Option<Span> {
    let tree = &item.document.tree;
    let name = tree.get(pool, "name")?.value;
    matches!(tree.value(name), NodeValue::String(_)).then(|| tree.span(name))
}

/// Returns why a Shoot cannot be resolved, if it depends on an invalid entry of its profile.
pub(super) fn find_unknown_answer<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    profile: &EffectiveProfile<'v>,
) -> Option<UnknownAnswer> {
    let errors = Some(analysis.errors(profile)).filter(|errors| !errors.is_empty())?;
    let matcher = profile.matcher(analysis.settings.preview);
    let prepared = PreparedProfile::new(profile, &matcher, analysis.settings.now);
    errors.for_shoot(item, &prepared, ShootQuestion::Admission)
}

/// Resolves a Shoot's defaults and, if `validate` is set, its admission errors.
pub(super) fn with_resolved_shoot<'v, T>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    profile: &EffectiveProfile<'v>,
    validate: bool,
    consume: impl FnOnce(&ResolvedShoot<'_>) -> T,
) -> Option<T> {
    if find_unknown_answer(analysis, item, profile).is_some() {
        return None;
    }
    let others: Vec<&ParsedFile<'_>> =
        analysis.files.iter().filter(|file| file.file != analysis.file.file).collect();
    let files: [&[&ParsedFile<'_>]; 2] = [&[analysis.file], &others];
    let files = validate.then_some(files);
    resolve_single_shoot(item, profile, analysis.sources, files, analysis.settings, consume)
}
