//! Orders profiles for a reader.

use std::collections::HashMap;

use cpcap_analysis::resolution::effective_profile::ProfileName;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;

/// The place of a profile in its family.
#[derive(Clone, Copy)]
pub struct Kinship<'t> {
    /// The name of a CloudProfile, or of the parent of a NamespacedCloudProfile.
    pub family: Option<&'t str>,
    pub is_child: bool,
}

impl<'t> From<ProfileName<'t>> for Kinship<'t> {
    fn from(profile: ProfileName<'t>) -> Self {
        let is_child = profile.kind != ObjectKind::CloudProfile;
        Self { family: if is_child { profile.parent } else { Some(profile.name) }, is_child }
    }
}

/// Lists each CloudProfile before its NamespacedCloudProfiles. A family takes the place of its
/// first member, and the order is otherwise kept.
pub fn order_parents_first<'t, T>(
    profiles: impl IntoIterator<Item = T>,
    kinship: impl Fn(&T) -> Kinship<'t>,
) -> Vec<T> {
    let mut families = HashMap::new();
    let keyed = profiles.into_iter().enumerate().map(|(index, profile)| {
        let Kinship { family, is_child } = kinship(&profile);
        let position = family.map_or(index, |name| *families.entry(name).or_insert(index));
        ((position, is_child), profile)
    });
    let mut keyed: Vec<_> = keyed.collect();
    keyed.stable_sort_by_key(|(key, _)| *key);
    keyed.into_iter().map(|(_, profile)| profile).collect()
}
