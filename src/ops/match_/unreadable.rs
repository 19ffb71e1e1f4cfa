//! The fields that must be readable for a match to be reliable.

use super::MatchOptions;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::artifacts;
use crate::analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, first_incomplete_field,
};
use crate::analysis::resolution::extension;
use crate::analysis::resolution::parents::ParentIndex;
use crate::base::model::path::FieldPath;
use crate::base::source::Sources;

/// The profile fields that determine compatibility.
pub(crate) const COMPATIBILITY_FIELDS: &[&str] =
    &["spec.machineCapabilities", "spec.machineImages", "spec.machineTypes"];

/// Finds the first unreadable field that the result depends on.
pub(crate) fn find_unreadable_field<'a>(
    profile: &EffectiveProfile<'a>,
    options: &MatchOptions<'_>,
    parents: &ParentIndex<'a>,
    sources: &Sources,
) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
    let unreadable_in = |item: &'a DecodedObject<'a>| {
        let provided = parents.provided(item, sources);
        let unread = extension::unreadable_profile_fields(item, provided.as_ref());
        Some((item, first_incomplete_field(item, &unread, COMPATIBILITY_FIELDS)?))
    };
    // Even without image references, `spec.regions` determines machine type availability.
    let in_regions = || {
        let by_artifact = artifacts::unreadable_lookup_field(profile).is_some();
        profile.unsettled(if by_artifact { IMAGE_REFERENCE_FIELDS } else { &["spec.regions"] })
    };
    std::iter::once(profile.item)
        .chain(profile.parent)
        .find_map(unreadable_in)
        .or_else(|| (options.bastion || !options.regions.is_empty()).then(in_regions).flatten())
        .or_else(|| options.bastion.then(|| profile.unsettled(&["spec.bastion"])).flatten())
}
