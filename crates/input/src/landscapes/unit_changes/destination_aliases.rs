//! Finds the landscapes that may be one garden, which Argo CD knows by a name and by an address.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::coverage::PARTIAL_FLEET;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::units::Destination;

use crate::landscapes::files::outline::list_profile_references;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;

/// Reports the destinations that use a changed profile which only another destination gets.
pub(crate) fn find_destination_aliases(
    loader: &mut ManifestLoader<'_>,
    landscapes: &[LandscapeManifests],
) {
    let destinations: Vec<(&LandscapeManifests, &Destination)> = landscapes
        .iter()
        .filter_map(|landscape| Some((landscape, find_destination(landscape)?)))
        .collect();
    if destinations.len() < 2 {
        return;
    }
    for (owner, first) in &destinations {
        let changed = list_changed_profiles(loader, &owner.old, &owner.new);
        for (user, second) in &destinations {
            if !changed.is_empty()
                && first.name != second.name
                && (first.is_address || second.is_address)
                && let Some(profile) = find_missing_profile(loader, user, &changed)
            {
                report_alias(loader, first, second, &profile);
            }
        }
    }
}

/// Returns the names of the profiles in the manifests that were edited or removed.
pub(crate) fn list_changed_profiles(
    loader: &ManifestLoader<'_>,
    old: &[InputFile],
    new: &[InputFile],
) -> BTreeSet<String> {
    let kept: HashSet<_> = new.iter().map(|input| input.file).collect();
    let mut changed = old.to_vec();
    changed.retain(|input| !kept.contains(&input.file));
    loader
        .identities(&changed)
        .into_iter()
        .filter(|(kind, ..)| *kind != ObjectKind::Shoot)
        .map(|(.., name)| name)
        .collect()
}

/// Returns one of `profiles` that a landscape refers to and does not define.
fn find_missing_profile(
    loader: &ManifestLoader<'_>,
    landscape: &LandscapeManifests,
    profiles: &BTreeSet<String>,
) -> Option<String> {
    let mut missing = profiles.clone();
    for (kind, _, name) in loader.identities(&landscape.new) {
        if kind != ObjectKind::Shoot {
            missing.remove(&name);
        }
    }
    landscape
        .new
        .iter()
        .flat_map(|input| list_profile_references(loader.sources.get(input.file).text()))
        .find(|name| missing.contains(name))
}

fn report_alias(
    loader: &mut ManifestLoader<'_>,
    owner: &Destination,
    user: &Destination,
    profile: &str,
) {
    let problem = format!(
        "deploys users of the profile `{profile}` to `{}`, which may be the same garden as `{}`",
        user.name, owner.name
    );
    let help = "if it is, write the destination in one way, or give one landscape an `argo-cd` source for each";
    // Landscapes that the user has configured may well be separate.
    if loader.cache.is_discovering {
        loader.add_gap(&user.file, &problem, help, false);
    } else {
        let message = format!("{} {problem}", loader.display_name(&user.file));
        loader.add_note(&user.file, PARTIAL_FLEET, message, help);
    }
}

fn find_destination(landscape: &LandscapeManifests) -> Option<&Destination> {
    std::iter::once(&landscape.units.new).chain(&landscape.units.old).find_map(|units| {
        units.memberships().find_map(|membership| membership.unit.destination.as_ref())
    })
}
