//! Runs a `match` query against a profile, for commands and the language server.

use super::{Lookup, ProfileView};
use crate::analysis::resolution::usable::Usable;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::time::Time;
use crate::gardener::matching::{Asked, Matcher, Named, Origins, Question, ask, bastion};
use crate::gardener::provider::lookup::Catalog;

/// The parameters of a query.
#[derive(Clone, Copy, Debug)]
pub struct Asking<'q> {
    /// Whether machine types, images or both were requested.
    pub asked: Asked,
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

impl<'m, 'a, 't> ProfileView<'m, 'a, 't> {
    /// Runs the query. `written` is the profile before defaulting, and `named` holds the entries
    /// that match the requested names.
    #[must_use]
    pub fn new(
        (profile, written): (&'m Usable<'t>, &'a CloudProfile<'t>),
        (matcher, catalog): (&'m Matcher<'a, 't>, Option<&'m Catalog<'a, 't>>),
        named: Named,
        asking: Asking<'m>,
        file: &'m str,
    ) -> Self
    where
        'm: 'a,
    {
        let regions = asking.regions;
        let question = Question {
            asked: asking.asked,
            machines: named.machines,
            images: named.images,
            versions: named.versions,
            version: asking.version,
            regions: if asking.in_regions { regions } else { &[] },
            now: asking.now,
        };
        let origins = Origins::new(written);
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
            version: asking.version,
            artifacts: catalog.map(|catalog| Lookup {
                catalog,
                regions,
                undecodable: artifacts.and_then(|artifacts| artifacts.undecodable.as_ref()),
            }),
            regions,
            in_regions: asking.in_regions,
            answers: ask(matcher, origins, &question),
            bastion: asking.bastion.then(|| bastion(matcher, asking.now)),
        }
    }
}
