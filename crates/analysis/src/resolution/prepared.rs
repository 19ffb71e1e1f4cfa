//! Per-profile data that all its Shoots share: image compatibility, maintenance targets, admission
//! lookups and image references.

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::shoot::{
    AdmittedShoot, ProfileAvailability, ProfileCatalog, ShootRequest, admit_shoot,
};

use crate::landscape::DecodedObject;
use crate::resolution::ambiguity::Tie;
use crate::resolution::effective_profile::{EffectiveProfile, MissingParent};

/// A profile, prepared once for all its Shoots.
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
/// [`Uncertainty`](crate::Uncertainty).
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
    #[doc(hidden)]
    pub fn unread(&self, paths: &[&'static str]) -> Option<UnresolvedShoot<'v>> {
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
    #[doc(hidden)]
    pub fn admit(&self, shoot: &Shoot<'v>, create: bool, in_deletion: bool) -> AdmittedShoot<'v> {
        let profile = ProfileAvailability::Offer(&self.offer);
        let old = (in_deletion && !create).then_some((shoot, profile));
        admit_shoot(shoot, ShootRequest { profile, old, create })
    }
}
