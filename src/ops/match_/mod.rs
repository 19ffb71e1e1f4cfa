//! The computation behind `cpcap match`: looks up machine types, images and regions in profiles.
//!
//! For each pair, `gardener::matching` decides compatibility, `gardener::capability::select` the
//! preferred flavor, and `gardener::flavor_map` the flavor and provider image in each region.

mod invalid_entries;
mod unknown_names;
mod unreadable;

use std::fmt;

use crate::analysis::Snapshot;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cloudprofile::CloudProfile;
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::{Matcher, Query, ResolvedQuery};
use crate::gardener::provider::lookup::Catalog;

pub(crate) use invalid_entries::{find_fatal_error, withhold_answers};
use unknown_names::{describe_unknown_name, describe_unknown_region, find_unknown_names};
pub(crate) use unreadable::{COMPATIBILITY_FIELDS, find_unreadable_field};

/// What to match.
pub(crate) struct MatchOptions<'o> {
    pub query: Query,
    /// Empty for all regions.
    pub regions: &'o [String],
    /// `None` unless the preview of worker capabilities is enabled.
    pub requirements: Option<WorkerRequirements>,
    /// Whether to select the machine of a bastion instead of answering `query`.
    pub bastion: bool,
}

/// The requested entries of one profile, with their compatibility and provider images.
pub(crate) struct ProfileMatch<'p, 't> {
    pub profile: &'p EffectiveProfile<'t>,
    /// The profile before defaulting.
    pub written: CloudProfile<'t>,
    pub matcher: Matcher<'p, 't>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub catalog: Option<Catalog<'p, 't>>,
    pub entries: ResolvedQuery,
    pub regions: Vec<&'t str>,
}

/// Something was requested that no profile has. Each message suggests an alternative.
#[derive(Debug)]
pub(crate) enum MatchError {
    UnknownNames(Vec<String>),
    UnknownRegion(String),
}

impl fmt::Display for MatchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownNames(messages) => f.write_str(&messages.join("; ")),
            Self::UnknownRegion(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for MatchError {}

/// Returns a match for each profile that has all of the requested names.
pub(crate) fn match_profiles<'p, 't>(
    profiles: &'p [EffectiveProfile<'t>],
    options: &MatchOptions<'_>,
    snapshot: &Snapshot<'t>,
) -> Result<Vec<ProfileMatch<'p, 't>>, MatchError> {
    let mut matches: Vec<_> =
        profiles.iter().map(|profile| ProfileMatch::new(profile, options, snapshot)).collect();
    let unknown: Vec<_> = find_unknown_names(&matches)
        .iter()
        .map(|name| describe_unknown_name(name, &options.query, &matches))
        .collect();
    if !unknown.is_empty() {
        return Err(MatchError::UnknownNames(unknown));
    }
    let is_known = |region: &str| matches.iter().any(|matched| matched.regions.contains(&region));
    if let Some(region) = options.regions.iter().find(|region| !is_known(region)) {
        return Err(MatchError::UnknownRegion(describe_unknown_region(region, profiles)));
    }
    matches.retain(|matched| matched.entries.missing.is_empty());
    Ok(matches)
}

impl<'p, 't> ProfileMatch<'p, 't> {
    fn new(
        profile: &'p EffectiveProfile<'t>,
        options: &MatchOptions<'_>,
        snapshot: &Snapshot<'t>,
    ) -> Self {
        let matcher = Matcher::new(&profile.profile).with_requirements(options.requirements);
        let entries = if options.bastion {
            ResolvedQuery::default()
        } else {
            options.query.look_up(&matcher)
        };
        let catalog = profile.catalog().map(|catalog| match options.requirements {
            _ if options.bastion => catalog.for_bastion(),
            Some(requirements) => catalog.for_worker(requirements),
            None => catalog,
        });
        let mut regions = profile.regions();
        if !options.regions.is_empty() {
            regions.retain(|region| options.regions.iter().any(|name| name == region));
        }
        let written = profile.written(snapshot.parents(), snapshot.sources);
        Self { profile, written, matcher, catalog, entries, regions }
    }
}
