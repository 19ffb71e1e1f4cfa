//! Prepares a NamespacedCloudProfile (the child) and merges it into its parent
//! (`docs/gardener/namespacedcloudprofile.md`). These are pure functions and perform no validation.
//!
//! A merged profile is a CloudProfile with values from two manifests. Spans in the parent's
//! manifest are marked with [`crate::base::source::Span::elsewhere`], and [`MergeProvenance`]
//! records the origin of each entry.

mod changes;
mod convert;
mod lifecycle;
mod list;
mod prepare;
mod render;
mod stored;
mod verbs;

pub(crate) use changes::{
    EntryOverride, FieldChange, OverrideKind, ProfileOverrides, run_together,
};
pub use convert::convert_to_parent_format;
pub(crate) use convert::{architecture_flavor, architecture_only, versions_mut};
pub(crate) use lifecycle::{find_expiration, find_replaced_expiration, is_complete_override};
pub(crate) use list::keep_last_duplicates;
pub(crate) use list::{
    EntryProvenance, ImageEntry, MergeProvenance, MergedEntry, replaces_parent_version,
};
pub use prepare::DroppedVersions;
pub use prepare::PreviousState;
pub use prepare::apply_defaults;
pub(crate) use prepare::{DroppedVersion, version_list};
pub use render::RawObject;
pub(crate) use render::array_or_null;
pub use render::render;
pub(crate) use render::render_alone;
pub(crate) use stored::stored;
pub(crate) use verbs::{Verb, verbs};

use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::cursor::Spanned;
use crate::base::release::GardenerRelease;
use crate::gardener::capability::{Vocabulary, architecture};

/// The architecture used when none is specified.
pub(crate) const DEFAULT_ARCHITECTURE: &str = "amd64";

/// The result of merging a NamespacedCloudProfile into its parent.
#[derive(Clone, Debug)]
pub struct MergeResult<'t> {
    /// The modelled fields of `status.cloudProfileSpec`. The CA bundle contains only the parent's
    /// certificates.
    pub profile: CloudProfile<'t>,
    pub sources: MergeProvenance,
}

pub(crate) fn merge_in<'t>(
    release: GardenerRelease,
    parent: CloudProfile<'t>,
    child: &CloudProfile<'t>,
) -> MergeResult<'t> {
    let mut merged = overlay_in(release, parent, child);
    fill_architectures(&mut merged.profile, &mut merged.sources);
    merged
}

pub(crate) fn overlay_in<'t>(
    release: GardenerRelease,
    parent: CloudProfile<'t>,
    child: &CloudProfile<'t>,
) -> MergeResult<'t> {
    let mut profile = parent;
    let sources = list::merge_lists(&mut profile, Some(child), release);
    if child.max_nodes_total.is_some_and(|limit| limit > 0) {
        profile.max_nodes_total = child.max_nodes_total;
    }
    MergeResult { profile, sources }
}

/// Merges an empty NamespacedCloudProfile into the parent.
#[must_use]
pub(crate) fn alone<'t>(parent: &CloudProfile<'t>) -> MergeResult<'t> {
    let mut profile = parent.clone();
    let mut sources = list::merge_lists(&mut profile, None, GardenerRelease::default());
    fill_architectures(&mut profile, &mut sources);
    MergeResult { profile, sources }
}

/// Defaults the legacy architectures of all entries, including the parent's, as the last merge
/// step.
fn fill_architectures(profile: &mut CloudProfile<'_>, sources: &mut MergeProvenance) {
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    for (machine_type, entry) in
        profile.machine_types.value.iter_mut().zip(&mut sources.machine_types)
    {
        // A capability whose only value is the empty string is treated as unset.
        let determined = architecture::resolve_for_machine_type(machine_type, &vocabulary)
            .filter(|name| !name.is_empty());
        if determined.is_none() || machine_type.architecture.is_none() {
            let span = machine_type.architecture.span;
            machine_type.architecture =
                Spanned::new(Some(determined.unwrap_or(DEFAULT_ARCHITECTURE)), span);
            entry.filled = true;
        }
    }
    let entries = sources.machine_images.iter_mut().flat_map(|image| &mut image.versions);
    for (version, entry) in versions_mut(profile).zip(entries) {
        if version.architectures.is_empty() {
            let mut architectures = architecture::list_for_flavors(version, &vocabulary);
            if architectures.is_empty() {
                let span = version.architectures.span;
                architectures = vec![Spanned::new(DEFAULT_ARCHITECTURE, span)];
            }
            version.architectures.value = architectures;
            entry.filled = true;
        }
    }
}
