//! The computation behind `cpcap match`: looks up machine types, images and regions in a profile, and
//! answers the query.
//!
//! For each pair, `gardener::matching` decides compatibility, `gardener::capability::select` the
//! preferred flavor, and `gardener::flavor_map` the flavor and provider image in each region.

mod availability;
mod bastion;
mod grouping;
mod invalid_entries;
mod mapped;
mod query;
mod result;
mod unknown_names;
mod unreadable;

use cpcap_analysis::Snapshot;
use cpcap_analysis::messages::replaced_flavors::describe_replaced_flavors;
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::matching::{
    CapabilitySelector, Matcher, QueriedKind, Query, ResolvedQuery, UnmatchedName,
};
use cpcap_gardener::provider::lookup::Catalog;

pub use bastion::ResolvedBastion;
pub use grouping::HardwareSplit;
pub use invalid_entries::find_fatal_error;
pub use mapped::MappedResult;
pub use query::{ArtifactContext, MatchQuery, QueryResult};
pub use result::{MatchResult, MatchVerdict};
pub use unknown_names::{MatchError, NameLookup, require_known_names};
pub use unreadable::{COMPATIBILITY_FIELDS, find_unreadable_field};

/// What to match.
pub struct MatchOptions<'o> {
    pub query: Query,
    /// Narrows the machine types of `query`.
    pub selector: CapabilitySelector,
    /// Empty for all regions.
    pub regions: &'o [String],
    /// `None` unless the preview of worker capabilities is enabled.
    pub requirements: Option<WorkerRequirements>,
    /// Whether to select the machine of a bastion instead of answering `query`.
    pub bastion: bool,
    pub split: HardwareSplit,
}

impl MatchOptions<'_> {
    /// Resolves the patterns and the selector against a profile.
    pub fn look_up(&self, matcher: &Matcher<'_, '_>) -> ResolvedQuery {
        let mut entries = self.query.look_up(matcher);
        if self.selector.is_empty() || entries.machines.is_empty() {
            return entries;
        }
        entries.machines.retain(|index| {
            self.selector.selects(matcher.machines()[*index].machine_type, matcher.vocabulary())
        });
        if entries.machines.is_empty() {
            entries.missing.insert(self.name_selector());
        }
        entries
    }

    /// Stands for the selector among the patterns without a match.
    fn name_selector(&self) -> UnmatchedName {
        UnmatchedName { what: QueriedKind::MachineType, text: self.selector.to_string() }
    }
}

/// The requested entries of one profile, with their compatibility and provider images.
pub struct ProfileMatch<'p, 't> {
    pub profile: &'p EffectiveProfile<'t>,
    /// The profile before defaulting.
    pub written: CloudProfile<'t>,
    pub matcher: Matcher<'p, 't>,
    /// `None` if the provider or its `providerConfig` is not known.
    pub catalog: Option<Catalog<'p, 't>>,
    pub entries: ResolvedQuery,
    pub regions: Vec<&'t str>,
}

impl<'p, 't> ProfileMatch<'p, 't> {
    pub fn new(
        profile: &'p EffectiveProfile<'t>,
        options: &MatchOptions<'_>,
        snapshot: &Snapshot<'t>,
    ) -> Self {
        let matcher = Matcher::new(&profile.profile).with_requirements(options.requirements);
        let entries =
            if options.bastion { ResolvedQuery::default() } else { options.look_up(&matcher) };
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

    /// Answers the query with the classifications at `now`. `errors` are those of the profile.
    pub fn answer<'m>(
        &'m self,
        options: &'m MatchOptions<'_>,
        errors: ProfileErrors,
        now: Time,
    ) -> MatchResult<'m> {
        let result = QueryResult::from_match(self, options, now);
        MatchResult::new(result, errors, self.profile.index_hardware(&self.matcher), options.split)
    }

    /// Names the requested versions whose written flavors the provider's webhook replaces.
    pub fn describe_replaced_flavors(&self) -> Option<String> {
        let versions = self.entries.versions.iter().map(|index| &self.matcher.versions()[*index]);
        describe_replaced_flavors(
            self.profile,
            versions.map(|entry| (*entry.image.name, entry.version)),
        )
    }
}
