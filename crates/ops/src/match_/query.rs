//! Runs a `match` query against a profile, for commands and the language server.

use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, ProfileName};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_gardener::matching::{
    BastionSelection, MatchRequest, MatchResults, Matcher, QueriedSide, ResolvedQuery,
    ValueOrigins, ask, select_bastion,
};
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::provider::part::Undecodable;

use crate::match_::{MatchOptions, ProfileMatch};

/// The parameters of a query.
#[derive(Clone, Copy, Debug)]
pub struct MatchQuery<'q> {
    /// Whether machine types, images or both were requested.
    pub asked: QueriedSide,
    /// The requested version or version prefix.
    pub version: Option<&'q str>,
    /// The requested regions, or all regions of the profile.
    pub regions: &'q [&'q str],
    /// Whether `--region` was given. If so, only versions that can start there count as compatible.
    pub in_regions: bool,
    /// Whether `--bastion` was given.
    pub bastion: bool,
    /// The reference time for classifications.
    pub now: Time,
}

/// The context for artifact lookups.
#[derive(Clone, Copy, Debug)]
pub struct ArtifactContext<'m, 'a, 't> {
    /// Looks artifacts up in `providerConfig`.
    pub catalog: &'m Catalog<'a, 't>,
    /// The requested regions, or all regions of the profile.
    pub regions: &'m [&'m str],
    /// The error, if `providerConfig` cannot be decoded.
    pub undecodable: Option<&'m Undecodable>,
}

/// What Gardener does with the requested entries of one profile.
#[derive(Debug)]
pub struct QueryResult<'m, 'a, 't> {
    /// The name of the profile.
    pub name: ProfileName<'m>,
    /// The field path of the displayed spec.
    pub root: &'m str,
    /// The file that contains the profile.
    pub file: &'m str,
    /// The zero-based index of the YAML document in the file.
    pub document: usize,
    /// The profile's path within a List, such as `items[2]`. Empty at the top level.
    pub prefix: &'m FieldPath,
    /// The indices in `answers` refer to its lists.
    pub matcher: &'m Matcher<'a, 't>,
    /// Records which values are explicit, defaulted or converted.
    pub origins: ValueOrigins<'a, 't>,
    /// The requested version or version prefix.
    pub version: Option<&'m str>,
    /// `None` if the provider is not supported.
    pub artifacts: Option<ArtifactContext<'m, 'a, 't>>,
    /// The requested regions, or all regions of the profile.
    pub regions: &'m [&'m str],
    /// Whether `--region` was given. If so, only versions that can start there count as compatible.
    pub in_regions: bool,
    /// Empty with `--bastion`.
    pub answers: MatchResults<'m, 'a, 't>,
    /// Set with `--bastion`.
    pub bastion: Option<BastionSelection<'t>>,
}

impl<'m, 'a, 't> QueryResult<'m, 'a, 't> {
    /// Runs the query on the entries that were looked up, with the classifications at `now`.
    pub(super) fn from_match(
        matched: &'m ProfileMatch<'a, 't>,
        options: &'m MatchOptions<'_>,
        now: Time,
    ) -> Self
    where
        'm: 'a,
    {
        let query = MatchQuery {
            asked: options.query.queried_side(),
            version: options.query.version(),
            regions: &matched.regions,
            in_regions: !options.regions.is_empty(),
            bastion: options.bastion,
            now,
        };
        Self::new(
            (matched.profile, &matched.written),
            (&matched.matcher, matched.catalog.as_ref()),
            matched.entries.clone(),
            query,
            matched.profile.item.source.name(),
        )
    }

    /// Runs the query. `written` is the profile before defaulting, and `entries` holds the entries
    /// that match the requested names.
    #[must_use]
    pub fn new(
        (profile, written): (&'m EffectiveProfile<'t>, &'a CloudProfile<'t>),
        (matcher, catalog): (&'m Matcher<'a, 't>, Option<&'m Catalog<'a, 't>>),
        entries: ResolvedQuery,
        query: MatchQuery<'m>,
        file: &'m str,
    ) -> Self
    where
        'm: 'a,
    {
        let regions = query.regions;
        let request = MatchRequest {
            asked: query.asked,
            machines: entries.machines,
            images: entries.images,
            versions: entries.versions,
            version: query.version,
            regions: if query.in_regions { regions } else { &[] },
            now: query.now,
        };
        let origins = ValueOrigins::new(written);
        let item = profile.item;
        let artifacts = profile.artifacts.as_ref();
        Self {
            name: profile.name(),
            root: profile.root(),
            file,
            document: item.document.index,
            prefix: &item.object.prefix,
            matcher,
            origins,
            version: query.version,
            artifacts: catalog.map(|catalog| ArtifactContext {
                catalog,
                regions,
                undecodable: artifacts.and_then(|artifacts| artifacts.undecodable.as_ref()),
            }),
            regions,
            in_regions: query.in_regions,
            answers: ask(matcher, origins, &request),
            bastion: query.bastion.then(|| select_bastion(matcher, query.now)),
        }
    }

    /// Returns the context for artifact lookups, unless `providerConfig` is unknown or invalid.
    pub fn decoded_artifacts(&self) -> Option<ArtifactContext<'m, 'a, 't>> {
        self.artifacts.filter(|lookup| lookup.undecodable.is_none())
    }

    /// Returns the number of requested images.
    pub fn image_count(&self) -> usize {
        self.answers.machines.first().map_or(0, |group| group.images.len())
    }

    /// Returns the name of the image at an index in the profile.
    pub fn image_name(&self, image: usize) -> &'t str {
        *self.matcher.profile().machine_images[image].name
    }
}
