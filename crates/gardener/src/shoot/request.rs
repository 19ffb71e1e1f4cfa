//! The inputs of Shoot admission: the profile and the old object.

use foldhash::HashMap;

use cpcap_base::model::shoot::{Shoot, Worker};

use crate::shoot::catalog::{ProfileCatalog, index_by_key};

/// The result of resolving a Shoot's profile reference.
#[derive(Clone, Copy, Debug)]
pub enum ProfileAvailability<'o, 'a> {
    /// The reference is missing or invalid.
    Nothing,
    /// The profile is not in the input, or is unusable.
    Absent {
        /// The parent of a NamespacedCloudProfile, if known.
        family: Option<&'a str>,
    },
    Offer(&'o ProfileCatalog<'a>),
}

impl<'o, 'a> ProfileAvailability<'o, 'a> {
    pub(super) fn catalog(self) -> Option<&'o ProfileCatalog<'a>> {
        match self {
            Self::Offer(catalog) => Some(catalog),
            Self::Nothing | Self::Absent { .. } => None,
        }
    }
}

/// Everything that admission needs besides the Shoot.
#[derive(Clone, Copy, Debug)]
pub struct ShootRequest<'o, 'a> {
    /// The profile of the new object.
    pub profile: ProfileAvailability<'o, 'a>,
    /// The stored object as written, and its profile.
    pub old: Option<(&'o Shoot<'a>, ProfileAvailability<'o, 'a>)>,
    /// Whether the Shoot is known to be new.
    pub create: bool,
}

/// An old Shoot, defaulted as on create against its own profile.
#[derive(Debug)]
pub struct StoredShoot<'a> {
    pub shoot: Shoot<'a>,
    /// Whether mutation is known to have succeeded. Otherwise the defaults may be incomplete.
    pub admitted: bool,
    by_name: HashMap<&'a str, usize>,
}

impl<'a> StoredShoot<'a> {
    pub(super) fn new(shoot: Shoot<'a>, admitted: bool) -> Self {
        let by_name = index_by_key(shoot.workers.iter().map(|worker| *worker.name));
        Self { shoot, admitted, by_name }
    }

    /// Looks up a pool by name. The first duplicate wins, as in the API server.
    #[must_use]
    pub fn worker(&self, name: &str) -> Option<&Worker<'a>> {
        self.by_name.get(name).and_then(|index| self.shoot.workers.get(*index))
    }
}
