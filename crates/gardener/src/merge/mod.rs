//! Prepares a NamespacedCloudProfile (the child) and merges it into its parent
//! (`docs/gardener/namespacedcloudprofile.md`). These are pure functions and perform no validation.
//!
//! A merged profile is a CloudProfile with values from two manifests. Spans in the parent's
//! manifest are marked with [`cpcap_base::source::Span::elsewhere`], and [`MergeProvenance`]
//! records the origin of each entry.

mod changes;
mod convert;
mod lifecycle;
mod list;
mod prepare;
mod render;
mod size;
mod stored;
mod verbs;

pub use changes::{EntryOverride, FieldChange, OverrideKind, ProfileOverrides, run_together};
pub use convert::convert_to_parent_format;
pub(crate) use convert::{architecture_flavor, architecture_only, versions_mut};
pub use lifecycle::{find_expiration, find_replaced_expiration, is_complete_override};
pub use list::{EntryProvenance, MergedEntry, replaces_parent_version};
pub(crate) use list::{ImageEntry, MergeProvenance};
pub(crate) use list::{keep_last_duplicates, replace_by_name};
pub use prepare::{DroppedVersion, DroppedVersions, PreviousState, apply_defaults, version_list};
pub(crate) use render::array_or_null;
pub use render::{RawObject, render, render_alone};
pub use size::{measure_alone, measure_difference};
pub use stored::stored;
pub use verbs::{Verb, verbs};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::release::GardenerRelease;

use crate::capability::{Vocabulary, architecture};

/// The architecture used when none is specified.
pub const DEFAULT_ARCHITECTURE: &str = "amd64";

/// The result of merging a NamespacedCloudProfile into its parent.
#[derive(Clone, Debug)]
pub struct MergeResult<'t> {
    /// The modelled fields of `status.cloudProfileSpec`. The CA bundle contains only the parent's
    /// certificates.
    pub profile: CloudProfile<'t>,
    pub sources: MergeProvenance,
}

/// A stored CloudProfile that projects are merged into. The merges share its entries.
#[derive(Clone, Debug)]
pub struct MergeBase<'t> {
    profile: CloudProfile<'t>,
    alone: CloudProfile<'t>,
    /// Whether the last merge step has nothing to add to its machine types.
    has_architectures: bool,
}

impl<'t> MergeBase<'t> {
    pub fn new(profile: CloudProfile<'t>) -> Self {
        let MergeResult { profile: alone, sources } = alone(&profile);
        let has_architectures = !sources.machine_types.iter().any(|entry| entry.filled);
        Self { profile, alone, has_architectures }
    }

    /// The merged spec of an empty NamespacedCloudProfile.
    pub fn alone(&self) -> &CloudProfile<'t> {
        &self.alone
    }

    pub fn merge(&self, release: GardenerRelease, child: &CloudProfile<'t>) -> MergeResult<'t> {
        let mut merged = overlay_in(release, self.profile.clone(), child);
        let machine_types = &merged.profile.machine_types;
        // Removing duplicates moves the entries, so that none of them counts as the project's own.
        let positions = if self.has_architectures && !self.profile.machine_types.has_duplicates() {
            machine_types.own_positions().collect()
        } else {
            (0..machine_types.len()).collect()
        };
        fill_architectures(&mut merged, positions);
        merged
    }
}

pub fn overlay_in<'t>(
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
pub fn alone<'t>(parent: &CloudProfile<'t>) -> MergeResult<'t> {
    let mut profile = parent.clone();
    let sources = list::merge_lists(&mut profile, None, GardenerRelease::default());
    let positions = (0..profile.machine_types.len()).collect();
    let mut merged = MergeResult { profile, sources };
    fill_architectures(&mut merged, positions);
    merged
}

/// Defaults the legacy architectures of all versions and of the machine types at `positions`, including
/// the parent's, as the last merge step.
fn fill_architectures(merged: &mut MergeResult<'_>, positions: Vec<usize>) {
    let MergeResult { profile, sources } = merged;
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    let machine_types = &mut profile.machine_types.value;
    for position in positions {
        // A capability whose only value is the empty string is treated as unset.
        let determined =
            architecture::resolve_for_machine_type(&machine_types[position], &vocabulary)
                .filter(|name| !name.is_empty());
        if determined.is_none() || machine_types[position].architecture.is_none() {
            machine_types.edit(position).architecture.value =
                Some(determined.unwrap_or(DEFAULT_ARCHITECTURE));
            sources.machine_types[position].filled = true;
        }
    }
    for (image, entries) in profile.machine_images.value.iter_mut().zip(&mut sources.machine_images)
    {
        for (position, entry) in entries.versions.iter_mut().enumerate() {
            if image.versions[position].architectures.is_empty() {
                let version = image.versions.value.edit(position);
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
}
