//! Remembers the Shoots without violations, so that equal ones are validated once.

use std::sync::{Mutex, MutexGuard, PoisonError};

use cpcap_gardener::shoot::validation::ValidationKey;
use foldhash::HashSet;

/// What differs between the requests of one run, if they have no stored Shoot, no Quota and no
/// unknown value.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct RequestKey<'a> {
    pub manifest: ValidationKey<'a>,
    /// The position of the profile.
    pub profile: usize,
    pub is_json: bool,
    pub is_create: bool,
}

#[derive(Default)]
pub(super) struct CleanShoots<'a>(Mutex<HashSet<RequestKey<'a>>>);

impl<'a> CleanShoots<'a> {
    pub(super) fn contains(&self, key: &RequestKey<'a>) -> bool {
        self.lock().contains(key)
    }

    pub(super) fn insert(&self, key: RequestKey<'a>) {
        self.lock().insert(key);
    }

    fn lock(&self) -> MutexGuard<'_, HashSet<RequestKey<'a>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
