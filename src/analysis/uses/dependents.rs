//! The profiles that Shoots refer to, for judging single profiles. `uses` answers which entries
//! they use.

use std::collections::BTreeMap;

use crate::analysis::Snapshot;
use crate::analysis::landscape::pairing::Standing;
use crate::analysis::landscape::{Body, Item, Landscape};
use crate::base::config::ProviderRules;
use crate::base::source::Sources;

/// The Shoots of a run by the profile that they refer to.
#[derive(Debug, Default)]
pub struct Dependents<'a> {
    shoots: BTreeMap<Standing<'a>, Vec<&'a Item<'a>>>,
}

impl<'a> Dependents<'a> {
    /// Finds the profiles of all Shoots. Of `context` only the Shoots matter.
    #[must_use]
    pub fn new(
        landscape: &'a Landscape<'a>,
        context: &'a Landscape<'a>,
        sources: &'a Sources,
    ) -> Self {
        Self::from_snapshot(&Snapshot::new(
            landscape,
            context,
            sources,
            &ProviderRules::Off,
        ))
    }

    pub(crate) fn from_snapshot(snapshot: &Snapshot<'a>) -> Self {
        let mut shoots: BTreeMap<Standing<'a>, Vec<&'a Item<'a>>> = BTreeMap::new();
        let objects = snapshot.objects();
        for &shoot in objects
            .iter()
            .filter(|item| matches!(item.body, Body::Shoot(_)))
        {
            if let Some(position) = snapshot.index().referred_by(shoot) {
                shoots
                    .entry(objects[position].standing())
                    .or_default()
                    .push(shoot);
            }
        }
        Self { shoots }
    }

    /// The Shoots that refer to a profile itself, in the order of the inputs.
    #[must_use]
    pub fn shoots_of(&self, profile: &'a Item<'a>) -> &[&'a Item<'a>] {
        self.shoots
            .get(&profile.standing())
            .map_or(&[], Vec::as_slice)
    }
}
