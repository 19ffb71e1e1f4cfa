//! Finds the hazards in an edit of a Shoot's authentication ConfigMap.

use std::collections::BTreeSet;

use cpcap_analysis::neighbors::object::InputObject;
use cpcap_base::model::shoot::SHOOT_PURPOSES;
use cpcap_base::revisions::Revisions;
use cpcap_base::yaml;
use cpcap_compare::plan::{Harm, NeighborHazard};
use cpcap_compare::verdict::EditedNeighbor;

struct Issuer {
    url: String,
    audiences: BTreeSet<String>,
}

/// Reports the issuers that are removed or replaced, or whose audiences change.
pub(super) fn find_login_hazards<'a>(
    config_maps: Revisions<InputObject<'_>>,
    review: &EditedNeighbor,
    shoots: impl Iterator<Item = InputObject<'a>>,
) -> Vec<NeighborHazard> {
    let Some(Revisions { old, new }) = config_maps.map(list_issuers).transpose() else {
        return Vec::new();
    };
    let find_successor = |issuer: &Issuer| new.iter().find(|other| other.url == issuer.url);
    let removed = old.iter().filter(|issuer| find_successor(issuer).is_none());
    let removed: Vec<_> = removed.map(|issuer| issuer.url.clone()).collect();
    let mut harms = Vec::new();
    if !removed.is_empty() {
        // The URLs may come from a Secret.
        harms.push(if new.is_empty() || review.content.is_none() {
            Harm::LoginRemoved
        } else {
            Harm::LoginIssuersRemoved(removed)
        });
    }
    if old
        .iter()
        .any(|issuer| find_successor(issuer).is_some_and(|new| new.audiences != issuer.audiences))
    {
        harms.push(Harm::AudienceChanged);
    }
    shoots
        .flat_map(|shoot| harms.iter().map(move |harm| (shoot, harm)))
        .map(|(shoot, harm)| NeighborHazard {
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
fn list_issuers(config_map: InputObject<'_>) -> Option<Vec<Issuer>> {
    let documents = yaml::read(*config_map.get("data").field("config.yaml").string());
    let content = documents.first().filter(|document| document.problems.is_empty())?.to_json()?;
    content["jwt"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|authenticator| {
            let issuer = &authenticator["issuer"];
            let audiences = issuer["audiences"].as_array().into_iter().flatten();
            Some(Issuer {
                url: issuer["url"].as_str()?.to_owned(),
                audiences: audiences.map(ToString::to_string).collect(),
            })
        })
        .collect()
}
