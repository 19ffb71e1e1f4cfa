//! Finds the logins that a Shoot loses through an edit of its authentication ConfigMap.

use crate::analysis::neighbors::object::InputObject;
use crate::base::model::shoot::SHOOT_PURPOSES;
use crate::base::revisions::Revisions;
use crate::base::yaml;
use crate::ops::assessment::EditedNeighbor;
use crate::ops::diff::{Harm, NeighborHazard};

/// Reports the issuers that are removed or replaced.
pub(super) fn find_lost_logins<'a>(
    config_maps: Revisions<InputObject<'_>>,
    review: &EditedNeighbor,
    shoots: impl Iterator<Item = InputObject<'a>>,
) -> Vec<NeighborHazard> {
    let Some(Revisions { old, new }) = config_maps.map(list_issuers).transpose() else {
        return Vec::new();
    };
    let removed: Vec<String> = old.iter().filter(|url| !new.contains(url)).cloned().collect();
    if removed.is_empty() {
        return Vec::new();
    }
    // The URLs may come from a Secret.
    let harm = if new.is_empty() || review.content.is_none() {
        Harm::LoginRemoved
    } else {
        Harm::LoginIssuersRemoved(removed)
    };
    shoots
        .map(|shoot| NeighborHazard {
            harm: harm.clone(),
            place: review.place,
            shoot: shoot.subject(),
            shoot_place: shoot.name_place(),
            purpose: shoot
                .get("spec.purpose")
                .optional_string()
                .unwrap_or(SHOOT_PURPOSES[0])
                .to_owned(),
        })
        .collect()
}

/// Returns `None` if the configuration is unreadable, which a lint rule reports.
fn list_issuers(config_map: InputObject<'_>) -> Option<Vec<String>> {
    let documents = yaml::read(*config_map.get("data").field("config.yaml").string());
    let content = documents.first().filter(|document| document.problems.is_empty())?.to_json()?;
    content["jwt"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|authenticator| authenticator["issuer"]["url"].as_str().map(str::to_owned))
        .collect()
}
