//! Prepares a NamespacedCloudProfile (the child) and merges it into its parent
//! (`docs/gardener/namespacedcloudprofile.md`). These are pure functions and perform no validation.
//!
//! A merged profile is a CloudProfile with values from two manifests. Spans in the parent's
//! manifest are marked with [`crate::base::source::Span::elsewhere`], and [`MergeProvenance`]
//! records the origin of each entry.

mod changes;
mod convert;
mod list;
mod prepare;
mod render;
mod stored;
mod verbs;

pub use changes::{
    CaBundleAddition, EntryOverride, FieldChange, OverrideKind, ProfileOverrides, run_together,
};
pub(crate) use convert::architecture_only;
pub use convert::convert_to_parent_format;
pub use list::{EntryProvenance, ImageEntry, MergeProvenance, MergedEntry, says_more_than_a_date};
pub use prepare::{DroppedVersion, DroppedVersions, PreviousState, apply_defaults, version_list};
pub use render::{RawObject, render, render_alone};
pub use stored::stored;
pub use verbs::{Verb, verbs};

use crate::base::model::cloudprofile::{CloudProfile, MachineImageVersion};
use crate::base::model::cursor::Spanned;
use crate::gardener::capability::{Vocabulary, architecture};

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

/// Merges a NamespacedCloudProfile into its defaulted and canonicalised parent. The child must
/// already be in the parent's format (see [`convert_to_parent_format()`]).
#[must_use]
pub fn merge<'t>(parent: &CloudProfile<'t>, child: &CloudProfile<'t>) -> MergeResult<'t> {
    let mut merged = overlay(parent, child);
    fill_architectures(&mut merged.profile, &mut merged.sources);
    merged
}

/// Merges the profiles without applying defaults.
#[must_use]
pub fn overlay<'t>(parent: &CloudProfile<'t>, child: &CloudProfile<'t>) -> MergeResult<'t> {
    let mut profile = parent.clone();
    let mut sources = MergeProvenance::default();
    let kubernetes = child
        .has_kubernetes
        .then_some(child.kubernetes_versions.value.as_slice());
    list::kubernetes(
        &mut profile.kubernetes_versions.value,
        kubernetes,
        &mut sources,
    );
    list::machine_images(
        &mut profile.machine_images.value,
        &child.machine_images,
        &mut sources,
    );
    list::machine_types(
        &mut profile.machine_types.value,
        &child.machine_types,
        &mut sources,
    );
    list::volume_types(
        &mut profile.volume_types.value,
        &child.volume_types,
        &mut sources,
    );
    if child.max_nodes_total.is_some_and(|limit| limit > 0) {
        profile.max_nodes_total = child.max_nodes_total;
    }
    MergeResult { profile, sources }
}

/// Merges an empty NamespacedCloudProfile into the parent.
#[must_use]
pub fn alone<'t>(parent: &CloudProfile<'t>) -> MergeResult<'t> {
    let (mut profile, mut sources) = (parent.clone(), MergeProvenance::default());
    list::kubernetes(&mut profile.kubernetes_versions.value, None, &mut sources);
    list::machine_images(&mut profile.machine_images.value, &[], &mut sources);
    list::machine_types(&mut profile.machine_types.value, &[], &mut sources);
    list::volume_types(&mut profile.volume_types.value, &[], &mut sources);
    fill_architectures(&mut profile, &mut sources);
    MergeResult { profile, sources }
}

/// Defaults the legacy architectures of all entries, including the parent's, as the last merge
/// step.
fn fill_architectures(profile: &mut CloudProfile<'_>, sources: &mut MergeProvenance) {
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    for (machine_type, entry) in profile
        .machine_types
        .value
        .iter_mut()
        .zip(&mut sources.machine_types)
    {
        // A capability whose only value is the empty string is treated as unset.
        let determined = architecture::of_machine_type(machine_type, &vocabulary)
            .filter(|name| !name.is_empty());
        if determined.is_none() || machine_type.architecture.is_none() {
            let span = machine_type.architecture.span;
            machine_type.architecture =
                Spanned::new(Some(determined.unwrap_or(DEFAULT_ARCHITECTURE)), span);
            entry.filled = true;
        }
    }
    for (image, entry) in profile
        .machine_images
        .value
        .iter_mut()
        .zip(&mut sources.machine_images)
    {
        for (version, entry) in image.versions.value.iter_mut().zip(&mut entry.versions) {
            if version.architectures.is_empty() {
                version.architectures.value = filled(version, &vocabulary);
                entry.filled = true;
            }
        }
    }
}

fn filled<'t>(
    version: &MachineImageVersion<'t>,
    vocabulary: &Vocabulary<'t>,
) -> Vec<Spanned<&'t str>> {
    let flavor_values = architecture::of_flavors(version, vocabulary);
    if flavor_values.is_empty() {
        vec![Spanned::new(
            DEFAULT_ARCHITECTURE,
            version.architectures.span,
        )]
    } else {
        flavor_values
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    CaBundleAddition as Bundle, DroppedVersions as Dropped, EntryOverride as Change,
    EntryProvenance as Source, MergeProvenance as Sources, MergeResult as Merged,
    MergedEntry as Entry, OverrideKind as How, PreviousState as Before,
    ProfileOverrides as Changes, RawObject as Raw, apply_defaults as default,
    convert_to_parent_format as uniform,
};
