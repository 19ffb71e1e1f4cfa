//! An edit that is green without the Shoot's profile is green with it.

use serde_json::{Value, json};

use super::commit;
use crate::common::Dir;

const PROFILE: &str = include_str!("../../../../testdata/cases/check/hazards/profile.yaml");
const SHOOT: &str = include_str!("../../../../testdata/cases/check/hazards/web.yaml");

/// The Shoot, with the optional fields that a profile can restrict, and some that it cannot.
fn shoot() -> Value {
    let tree = &cpcap_base::yaml::read(SHOOT)[0].tree;
    let mut shoot = tree.to_json(tree.root().unwrap());
    let kubelet = json!({
        "maxPods": 20,
        "kubeReserved": {"cpu": "1", "memory": "2Gi"},
        "evictionHard": {"memoryAvailable": "200Mi"},
    });
    shoot["metadata"]["labels"] = json!({"team": "shop"});
    shoot["spec"]["kubernetes"]["kubelet"] = kubelet.clone();
    let pool = &mut shoot["spec"]["provider"]["workers"][0];
    pool["kubernetes"] = json!({"version": "1.33.5", "kubelet": kubelet});
    pool["labels"] = json!({"tier": "web"});
    pool["cri"] = json!({"name": "containerd"});
    pool["volume"] = json!({"type": "fast", "size": "50Gi"});
    pool["machine"]["architecture"] = json!("amd64");
    shoot
}

/// Lists the JSON pointer of each scalar with other values for it. Null removes it.
fn list_mutations(value: &Value, pointer: &str, mutations: &mut Vec<(String, Value)>) {
    let others = match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                list_mutations(field, &format!("{pointer}/{key}"), mutations);
            }
            return;
        }
        Value::Array(items) => {
            return list_mutations(&items[0], &format!("{pointer}/0"), mutations);
        }
        Value::Bool(value) => vec![json!(!value)],
        Value::Number(number) => {
            let number = number.as_u64().unwrap();
            vec![json!(number - 1), json!(number * 5)]
        }
        Value::String(text) => vec![json!(format!("{text}1")), json!(format!("91{text}"))],
        Value::Null => return,
    };
    mutations
        .extend(others.into_iter().chain([Value::Null]).map(|other| (pointer.to_owned(), other)));
}

#[test]
#[ignore = "slow sweep"]
fn an_edit_that_is_green_without_the_profile_is_green_with_it() {
    let base = shoot();
    let text = format!("{base:#}");
    let profile = format!(
        "{PROFILE}  limits: {{maxNodesTotal: 10}}\n  volumeTypes: [{{name: fast, class: standard, minSize: 50Gi}}]\n"
    );
    let without =
        Dir::with(&[("web.yaml", &text), (".cpcap.yaml", "check: {allow-missing: [profiles]}")]);
    let with = Dir::with(&[("web.yaml", &text), ("profile.yaml", &profile)]);
    commit(&without);
    commit(&with);
    let mut mutations = Vec::new();
    for section in ["/metadata/labels", "/spec"] {
        list_mutations(base.pointer(section).unwrap(), section, &mut mutations);
    }
    let mut green = Vec::new();
    let mut wrong = Vec::new();
    for (pointer, value) in mutations {
        let mut shoot = base.clone();
        *shoot.pointer_mut(&pointer).unwrap() = value;
        let check = |dir: &Dir| {
            dir.write("web.yaml", format!("{shoot:#}"));
            dir.run(&["check", "--base", "main"]).stdout
        };
        if check(&without).starts_with('✓') {
            let report = check(&with);
            if !report.starts_with('✓') {
                wrong.push(format!("{pointer}: {report}"));
            }
            green.push(pointer);
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    for pointer in ["/metadata/labels/team", "/spec/provider/workers/0/labels/tier"] {
        assert!(green.iter().any(|known| known == pointer), "{green:?}");
    }
}
