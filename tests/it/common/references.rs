//! Conformance area `references`: profile entries that cannot be removed while in use.

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::uses::collect;
use cpcap_analysis::uses::in_use;
use cpcap_analysis::uses::in_use::{ConflictingChange, UsageConflict};
use cpcap_analysis::uses::version_prefixes::ResolvedPrefixes;
use cpcap_base::config::Operation;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::{Source, Sources};
use serde_json::{Value, json};

use super::errors::settings;

pub fn agrees(case: &Value) -> Result<(), String> {
    let mut sources = Sources::default();
    let input = &case["input"];
    let mut add = |name: String, text: &Value| InputFile {
        file: sources.add(Source::new(format!("{name}.yaml"), text.as_str().unwrap())),
        fault: None,
    };
    let new = [add("object".to_owned(), &input["object"])];
    let old = [add("old".to_owned(), &input["old"])];
    let mut others = Vec::new();
    for list in ["namespaced", "shoots"] {
        for (at, text) in input[list].as_array().into_iter().flatten().enumerate() {
            others.push(add(format!("{list}{at}"), text));
        }
    }
    others.extend(input.get("parent").map(|parent| add("parent".to_owned(), parent)));
    let [new, old, others] =
        [&new[..], &old[..], &others[..]].map(|inputs| parse_files(&sources, inputs));
    let [new, old, others] = [&new, &old, &others].map(|files| Landscape::new(files));
    let uses = collect(&new, &others, &sources);
    let entry = uses.profiles.iter().find(|profile| profile.asked).unwrap();
    let parent =
        others.items.iter().find(|item| matches!(item.body, ObjectSpec::CloudProfile(_))).map(spec);
    let now = settings(case, Operation::Update).now;
    let before = spec(&old.items[0]);
    let after = spec(&new.items[0]);
    let found = match new.items[0].body {
        ObjectSpec::CloudProfile(_) => {
            in_use::cloud_profile_conflicts(before, after, entry, &ResolvedPrefixes::default())
        }
        _ => in_use::namespaced_profile_conflicts(
            before,
            after,
            parent,
            entry,
            &ResolvedPrefixes::default(),
            now,
        ),
    };
    let mut got: Vec<String> = found
        .iter()
        .filter_map(|rejection| Some(conflict_to_json(rejection)?.to_string()))
        .collect();
    let mut wanted: Vec<String> =
        case["expect"]["refusals"].as_array().unwrap().iter().map(Value::to_string).collect();
    got.sort();
    wanted.sort();
    if got == wanted {
        Ok(())
    } else {
        Err(format!("\n  Gardener: {wanted:?}\n  cpcap:    {got:?}"))
    }
}

fn spec<'a>(item: &'a DecodedObject<'a>) -> &'a CloudProfile<'a> {
    match &item.body {
        ObjectSpec::CloudProfile(profile) => profile,
        ObjectSpec::NamespacedCloudProfile(child) => &child.spec,
        ObjectSpec::Shoot(_) => panic!("not a profile"),
    }
}

fn conflict_to_json(rejection: &UsageConflict<'_>) -> Option<Value> {
    let meta = &rejection.user.object.meta;
    let name = format!("{}/{}", *meta.namespace, *meta.name);
    let kind = rejection.user.object.kind.as_str();
    let by = if kind == "Shoot" { format!("shoot {name}") } else { format!("{kind} {name}") };
    let mut answer = match &rejection.what {
        ConflictingChange::KubernetesVersion(version) => {
            json!({"what": "kubernetes-version", "name": version, "by": by})
        }
        ConflictingChange::Image(image) => json!({"what": "image", "name": image, "by": by}),
        ConflictingChange::ImageAdded(image) => {
            json!({"what": "image-added", "name": image, "by": by})
        }
        ConflictingChange::ImageVersion { image, version } => {
            json!({"what": "image-version", "name": format!("{image}/{version}"), "by": by})
        }
        ConflictingChange::Capability { name, values } => {
            json!({"what": "capability", "name": name, "values": values, "by": by})
        }
        // The API server accepts this removal.
        ConflictingChange::MachineType(_) => return None,
        ConflictingChange::Limit { limit, .. } => {
            json!({"what": "limit", "limit": limit, "by": name})
        }
    };
    if let Some(pool) = rejection.pool {
        answer["worker"] = json!(pool);
    }
    Some(answer)
}
