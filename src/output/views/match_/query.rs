//! Runs a `match` query against a profile, for commands and the language server.

use super::{ArtifactContext, MatchView};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::time::Time;
use crate::gardener::matching::{
    MatchRequest, Matcher, QueriedSide, ResolvedQuery, ValueOrigins, ask, select_bastion,
};
use crate::gardener::provider::lookup::Catalog;
use crate::ops::match_::{MatchOptions, ProfileMatch};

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

impl<'m, 'a, 't> MatchView<'m, 'a, 't> {
    /// Prepares a result of `ops::match_` for display, with the classifications at `now`.
    pub(crate) fn from_match(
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
}
