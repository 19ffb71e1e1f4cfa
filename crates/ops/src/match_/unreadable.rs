//! The fields that must be readable for a match to be reliable.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::artifacts;
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, first_incomplete_field,
};
use cpcap_analysis::resolution::extension;
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Sources;

use super::MatchOptions;

/// The profile fields that determine compatibility.
pub const COMPATIBILITY_FIELDS: &[&str] =
    &["spec.machineCapabilities", "spec.machineImages", "spec.machineTypes"];

/// Finds the first unreadable field that the result depends on.
pub fn find_unreadable_field<'a>(
    profile: &EffectiveProfile<'a>,
    options: &MatchOptions<'_>,
    parents: &ParentIndex<'a>,
    sources: &Sources,
) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
    for item in std::iter::once(profile.item).chain(profile.parent) {
        let provided = parents.provided(item, sources);
        let unread = extension::unreadable_profile_fields(item, provided.as_ref());
        if let Some(path) = first_incomplete_field(item, &unread, COMPATIBILITY_FIELDS) {
            return Some((item, path));
        }
    }
    if options.bastion {
        find_unreadable_regional_field(profile).or_else(|| profile.unsettled(&["spec.bastion"]))
    } else if options.regions.is_empty() {
        None
    } else {
        find_unreadable_regional_field(profile)
    }
}

/// Even without image references, `spec.regions` determines machine type availability.
fn find_unreadable_regional_field<'a>(
    profile: &EffectiveProfile<'a>,
) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
    let by_artifact = artifacts::unreadable_lookup_field(profile).is_some();
    profile.unsettled(if by_artifact { IMAGE_REFERENCE_FIELDS } else { &["spec.regions"] })
}
