//! Per-profile data that all its Shoots share: image compatibility, maintenance targets, admission
//! lookups and image references.

use std::collections::BTreeMap;

use crate::analysis::landscape::Item;
use crate::analysis::resolution::referred::{Matchers, Referred};
use crate::analysis::resolution::tied::{Tie, Ties};
use crate::analysis::resolution::usable::{DECISIVE, NoParent, Usable, first_unread};
use crate::base::config::Gates;
use crate::base::model::path::FieldPath;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::lookup::Catalog;
use crate::gardener::shoot::{Judged, Known, Offer, Request, judge};

/// A profile, prepared once for all its Shoots.
///
/// ```
/// use cpcap::config::ProviderRules;
/// use cpcap::landscape::{Body, Input, Landscape, read};
/// use cpcap::maintenance::Cluster;
/// use cpcap::matching::Matcher;
/// use cpcap::model::time::Time;
/// use cpcap::resolution::parents::Parents;
/// use cpcap::resolution::prepared::Prepared;
/// use cpcap::resolution::usable::Usable;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = read(&sources, &[Input { file, fault: None }]);
/// let (landscape, nothing) = (Landscape::new(&files), Landscape::default());
/// let parents = Parents::new(&landscape, &nothing, &ProviderRules::default());
/// let usable = Usable::new(&landscape.items[0], &parents, &sources).unwrap().unwrap();
/// let matcher = Matcher::new(&usable.profile);
/// let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
/// let profile = Prepared::new(&usable, &matcher, now);
///
/// // What `cpcap resolve` asks: what the server fills in.
/// let shoot = landscape.items[1].shoot().unwrap();
/// let stored = profile.stored(&shoot).shoot;
/// assert_eq!(*stored.kubernetes_version, "1.34.2");
/// // What `cpcap maintain` asks: what the next window does.
/// let plan = profile.maintenance.plan(&Cluster::new(&stored), now);
/// assert!(plan.kubernetes.outcome.moves().is_none());
/// ```
#[derive(Debug)]
pub struct Prepared<'v> {
    /// The effective profile.
    pub usable: &'v Usable<'v>,
    /// The lookup tables for maintenance.
    pub maintenance: Maintenance<'v, 'v, 'v>,
    /// The lookup tables for Shoot defaulting and admission.
    pub offer: Offer<'v>,
    /// The image references, if the provider is supported and `providerConfig` is readable.
    pub catalog: Option<Catalog<'v, 'v>>,
}

/// Why the result for a Shoot is missing or incomplete. Converts into
/// [`Uncertainty`](crate::analysis::Uncertainty).
#[derive(Clone, Debug)]
pub enum Unanswered<'a> {
    /// A required field of the Shoot, its profile or the profile's parent is unreadable.
    Unread(&'a Item<'a>, FieldPath),
    /// The parent of the Shoot's profile is not in the input.
    NoParent(NoParent<'a>),
    /// The Shoot has no profile reference, or the profile is not in the input.
    NoProfile(&'a Item<'a>),
    /// The Shoot's profile or its parent is ambiguous.
    Tied(&'a Tie<'a>),
}

impl<'v> Prepared<'v> {
    /// Looks up a Shoot's profile, which may be partly unreadable.
    ///
    /// # Errors
    /// Fails if the Shoot is unreadable, or its profile is missing or ambiguous.
    pub fn of<'p>(
        item: &'v Item<'v>,
        (referred, ties): (&Referred<'v>, &'v Ties<'v>),
        prepared: &'p BTreeMap<usize, Self>,
    ) -> Result<&'p Self, Unanswered<'v>> {
        if let Some(path) = first_unread(item) {
            return Err(Unanswered::Unread(item, path));
        }
        if let Some(tie) = ties.of_user(item) {
            return Err(Unanswered::Tied(tie));
        }
        match referred.of(item) {
            Some((_, Err(orphan))) => Err(Unanswered::NoParent(*orphan)),
            Some((at, Ok(_))) => prepared.get(&at).ok_or(Unanswered::NoProfile(item)),
            None => Err(Unanswered::NoProfile(item)),
        }
    }

    /// Looks up a Shoot's profile and requires all fields that affect Shoots to be readable.
    ///
    /// # Errors
    /// Fails if the Shoot or profile is unreadable, or the profile is missing or ambiguous.
    pub fn whole_of<'p>(
        item: &'v Item<'v>,
        references: (&Referred<'v>, &'v Ties<'v>),
        prepared: &'p BTreeMap<usize, Self>,
    ) -> Result<&'p Self, Unanswered<'v>> {
        let profile = Self::of(item, references, prepared)?;
        profile.unread(DECISIVE).map_or(Ok(profile), Err)
    }

    /// The first of `paths` that is unreadable in the profile or its parent.
    #[must_use]
    pub fn unread(&self, paths: &[&'static str]) -> Option<Unanswered<'v>> {
        let (item, path) = self.usable.unread(paths)?;
        Some(Unanswered::Unread(item, path))
    }

    /// Prepares a profile, with its `matcher`, for validating Shoots at time `now`.
    #[must_use]
    pub fn new(usable: &'v Usable<'v>, matcher: &'v Matcher<'v, 'v>, now: Time) -> Self {
        let catalog = usable.decoded_catalog();
        Self {
            usable,
            maintenance: Maintenance::new(matcher),
            offer: Offer::for_release(usable.item.release(), matcher, usable.identity(), now),
            catalog,
        }
    }

    /// Prepares every referenced profile.
    #[must_use]
    pub fn all(matchers: &'v Matchers<'v, 'v>, now: Time) -> BTreeMap<usize, Self> {
        matchers
            .iter()
            .map(|(at, (usable, matcher))| (*at, Self::new(usable, matcher, now)))
            .collect_ordered()
    }

    /// Applies the defaults that the API server sets when it stores a Shoot.
    #[must_use]
    pub fn stored(&self, shoot: &Shoot<'v>) -> Judged<'v> {
        judge(
            shoot,
            Request {
                profile: Known::Offer(&self.offer),
                old: None,
                create: false,
                gates: Gates::default(),
            },
        )
    }

    /// Runs defaulting and admission on a Shoot. Set `create` if it is known to be new. A Shoot
    /// `in_deletion` is validated as an unchanged update.
    #[must_use]
    pub fn judged(&self, shoot: &Shoot<'v>, create: bool, in_deletion: bool) -> Judged<'v> {
        let profile = Known::Offer(&self.offer);
        let old = (in_deletion && !create).then_some((shoot, profile));
        judge(
            shoot,
            Request {
                profile,
                old,
                create,
                gates: Gates::default(),
            },
        )
    }
}
