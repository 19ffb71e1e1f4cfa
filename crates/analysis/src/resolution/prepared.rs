//! Per-profile data that all its Shoots share: image compatibility, maintenance targets, admission
//! lookups and image references.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::ambiguity::Tie;
use crate::analysis::resolution::effective_profile::{EffectiveProfile, MissingParent};
use crate::base::config::Gates;
use crate::base::model::path::FieldPath;
use crate::base::model::shoot::Shoot;
use crate::base::model::time::Time;
use crate::gardener::maintenance::Maintenance;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::lookup::Catalog;
use crate::gardener::shoot::{
    AdmittedShoot, ProfileAvailability, ProfileCatalog, ShootRequest, admit_shoot,
};

/// A profile, prepared once for all its Shoots.
///
/// ```
/// use cpcap::config::ProviderRules;
/// use cpcap::landscape::{InputFile, Landscape, parse_files};
/// use cpcap::maintenance::Cluster;
/// use cpcap::matching::Matcher;
/// use cpcap::model::time::Time;
/// use cpcap::resolution::parents::ParentIndex;
/// use cpcap::resolution::prepared::PreparedProfile;
/// use cpcap::resolution::effective_profile::EffectiveProfile;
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
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let landscape = Landscape::new(&files);
/// let context = Landscape::default();
/// let parents = ParentIndex::new(&landscape, &context, &ProviderRules::default());
/// let effective = EffectiveProfile::new(&landscape.items[0], &parents, &sources).unwrap().unwrap();
/// let matcher = Matcher::new(&effective.profile);
/// let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
/// let profile = PreparedProfile::new(&effective, &matcher, now);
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
pub struct PreparedProfile<'v> {
    /// The effective profile.
    pub usable: &'v EffectiveProfile<'v>,
    /// The lookup tables for maintenance.
    pub maintenance: Maintenance<'v, 'v, 'v>,
    /// The lookup tables for Shoot defaulting and admission.
    pub offer: ProfileCatalog<'v>,
    /// The image references, if the provider is supported and `providerConfig` is readable.
    pub catalog: Option<Catalog<'v, 'v>>,
}

/// Why the result for a Shoot is missing or incomplete. Converts into
/// [`Uncertainty`](crate::analysis::Uncertainty).
#[derive(Clone, Debug)]
pub enum UnresolvedShoot<'a> {
    /// A required field of the Shoot, its profile or the profile's parent is unreadable.
    Unread(&'a DecodedObject<'a>, FieldPath),
    /// The parent of the Shoot's profile is not in the input.
    NoParent(MissingParent<'a>),
    /// The Shoot has no profile reference, or the profile is not in the input.
    NoProfile(&'a DecodedObject<'a>),
    /// The Shoot's profile or its parent is ambiguous.
    Tied(&'a Tie<'a>),
}

impl<'v> PreparedProfile<'v> {
    /// The first of `paths` that is unreadable in the profile or its parent.
    #[must_use]
    pub(crate) fn unread(&self, paths: &[&'static str]) -> Option<UnresolvedShoot<'v>> {
        let (item, path) = self.usable.unread(paths)?;
        Some(UnresolvedShoot::Unread(item, path))
    }

    /// Prepares a profile, with its `matcher`, for validating Shoots at time `now`.
    #[must_use]
    pub fn new(profile: &'v EffectiveProfile<'v>, matcher: &'v Matcher<'v, 'v>, now: Time) -> Self {
        Self {
            usable: profile,
            maintenance: Maintenance::new(matcher),
            offer: profile.admission_catalog(matcher, now),
            catalog: profile.decoded_catalog(),
        }
    }

    /// Applies the defaults that the API server sets when it stores a Shoot.
    #[must_use]
    pub fn stored(&self, shoot: &Shoot<'v>) -> AdmittedShoot<'v> {
        self.admit(shoot, false, false)
    }

    /// Runs defaulting and admission on a Shoot. Set `create` if it is known to be new. A Shoot
    /// `in_deletion` is validated as an unchanged update.
    #[must_use]
    pub(crate) fn admit(
        &self,
        shoot: &Shoot<'v>,
        create: bool,
        in_deletion: bool,
    ) -> AdmittedShoot<'v> {
        let profile = ProfileAvailability::Offer(&self.offer);
        let old = (in_deletion && !create).then_some((shoot, profile));
        admit_shoot(shoot, ShootRequest { profile, old, create, gates: Gates::default() })
    }
}
