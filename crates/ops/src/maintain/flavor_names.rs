//! Names the flavors in forecasts, so that a report needs no profile.

use std::collections::HashMap;

use cpcap_analysis::messages::flavors::name_selection;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::matching::Matcher;

use super::{ShootForecast, VersionDetails};

/// An image, its version and the selected flavors.
type Selection<'v> = (&'v str, &'v str, SelectionOutcome);

/// The names of the flavors that the Shoots of one profile get.
#[derive(Debug, Default)]
pub struct FlavorNames<'v>(HashMap<Selection<'v>, Option<String>>);

impl<'v> FlavorNames<'v> {
    pub(super) fn add(&mut self, shoot: &ShootForecast<'v>, matcher: &Matcher<'_, '_>) {
        for version in shoot.windows.iter().flat_map(|window| &window.versions) {
            let sides = std::iter::once(&version.before).chain(&version.after);
            for selection in sides.filter_map(|side| find_selection(version.image, side)) {
                self.0.entry(selection).or_insert_with_key(|selection| name(selection, matcher));
            }
        }
    }

    /// Returns `None` if no flavor is selected.
    pub fn get(&self, image: Option<&'v str>, side: &VersionDetails<'v>) -> Option<&str> {
        self.0.get(&find_selection(image, side)?)?.as_deref()
    }
}

fn find_selection<'v>(image: Option<&'v str>, side: &VersionDetails<'v>) -> Option<Selection<'v>> {
    let outcome = match side.flavor {
        Some(index) => SelectionOutcome::One(index),
        None if side.tied_flavors.is_empty() => return None,
        None => SelectionOutcome::Ambiguous(side.tied_flavors.clone()),
    };
    Some((image?, side.version, outcome))
}

fn name((image, version, outcome): &Selection<'_>, matcher: &Matcher<'_, '_>) -> Option<String> {
    let (selected, tied) = outcome.parts();
    let version = matcher.versions().iter().find(|listed| {
        image.eq_ignore_ascii_case(*listed.image.name)
            && *listed.version.version() == *version
            && selected.iter().chain(tied).all(|index| *index < listed.flavors.len())
    })?;
    name_selection(matcher, version, outcome)
}
