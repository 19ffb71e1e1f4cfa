//! Sharing work among NamespacedCloudProfiles changes no result.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{commit, fixture, replace_in};
use crate::common::Dir;
use crate::common::recorded::all_cases;
use crate::common::sweep::Sample;

/// Each child's own machine type, the further fields of that type, and the type that its Shoot uses.
const CHILDREN: [(&str, &str, &str); 9] = [
    ("a", "", "a"),
    ("b", "", "m4.large"),
    ("a", "", "a"),
    ("a", "usable: false", "a"),
    ("c", "capabilities: {boot: [bios]}", "c"),
    ("d", "", "b"),
    ("m4.large", "", "m4.large"),
    ("e", "", "e"),
    ("f", "", "m5.large"),
];

/// `padding` are spaces in the spec. Children with different texts share no merge.
fn write_project(index: usize, padding: usize) -> String {
    let (name, fields, used) = CHILDREN[index % CHILDREN.len()];
    let padding = " ".repeat(padding);
    let shoot = fixture("shoot.yaml")
        .replace("kind: CloudProfile", "kind: NamespacedCloudProfile")
        .replace("garden-shop", &format!("garden-p{index}"))
        .replace("2.0.0", ["1.0.0", "2.0.0"][index % 2])
        .replace("m5.large", used);
    format!(
        "---\napiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
         metadata: {{name: aws, namespace: garden-p{index}}}\nspec:\n  \
         parent: {{kind: CloudProfile, name: aws{padding}}}\n  \
         machineTypes: [{{name: {name}, cpu: '2', gpu: '0', memory: 8Gi, {fields}}}]\n  \
         kubernetes: {{versions: [{{version: 1.32.9, expirationDate: '2090-01-01T00:00:00Z'}}]}}\n---\n{shoot}"
    )
}

#[test]
#[ignore = "slow sweep"]
fn shared_and_separate_merges_give_the_same_report() {
    let [shared, separate] = [0, 1].map(|factor| {
        let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml"))]);
        for index in 0..CHILDREN.len() {
            dir.write(&format!("p{index}.yaml"), write_project(index, index * factor));
        }
        commit(&dir);
        dir
    });
    for (old, new) in [
        ("ami-0000002a", "ami-0000002c"),
        ("boot: [uefi]", "boot: [bios]"),
        ("[uefi, bios]", "[bios, uefi]"),
        ("{version: 2.0.0}", "{version: 2.0.0, expirationDate: '2080-01-01T00:00:00Z'}"),
        ("{version: 2.0.0}", "{version: 2.0.0, kubeletVersionConstraint: '>= 1.34'}"),
        ("2.0.0", "3.0.0"),
        ("    - {version: 1.33.4}\n", ""),
        ("m4.large", "m6.large"),
        ("m4.large", "e"),
        ("m5.large,", "m5.large, capabilities: {boot: [bios]},"),
        ("eu-west-1a}", "eu-west-1a, unavailableMachineTypes: [e, m5.large]}"),
        ("eu-west-1, ami", "eu-west-2, ami"),
    ] {
        let report = |dir: &Dir| {
            dir.write("profile.yaml", fixture("profile.yaml"));
            replace_in(dir, "profile.yaml", old, new);
            dir.run(&["check", "--expand"]).stdout
        };
        let expected = report(&separate);
        assert!(expected.contains("garden-p"), "{new}: {expected}");
        assert_eq!(report(&shared), expected, "{new}");
    }
}

/// Returns a NamespacedCloudProfile with its Shoots. The few choices make some projects equal.
fn generate_project(index: usize, random: &mut fastrand::Rng) -> String {
    let mut choose = |options: &[&'static str]| options[random.usize(..options.len())];
    let date = choose(&["2027-03-01", "2028-01-01"]);
    let kubernetes = choose(&[
        "",
        "kubernetes: {versions: [{version: 1.32.9, expirationDate: 'DATET00:00:00Z'}]}",
    ]);
    let types = choose(&[
        "",
        "machineTypes: [{name: m4.large, cpu: '2', gpu: '0', memory: 8Gi, capabilities: {boot: [bios]}}]",
    ]);
    let images = choose(&[
        "",
        "machineImages: [{name: gardenlinux, versions: [{version: 1.0.0, expirationDate: 'DATET00:00:00Z'}]}]",
        "machineImages: [{name: gardenlinux, versions: [{version: 1.0.0, classification: preview}]}]",
    ]);
    let child = format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
         metadata: {{name: aws, namespace: garden-p{index}}}\nspec:\n  \
         parent: {{kind: CloudProfile, name: aws}}\n  {kubernetes}\n  {types}\n  {images}\n"
    );
    let shoot = fixture("shoot.yaml")
        .replace("kind: CloudProfile", "kind: NamespacedCloudProfile")
        .replace("garden-shop", &format!("garden-p{index}"))
        .replace("2.0.0", choose(&["1.0.0", "2.0.0"]))
        .replace("m5.large", choose(&["m4.large", "m5.large"]));
    format!("{}---\n{shoot}", child.replace("DATE", date))
}

/// Returns each risk of a project's Shoot, alone and with each of its dates.
fn list_risks(report: &Value, project: &str) -> BTreeSet<String> {
    let items = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let shoot = format!("{project}/web");
    let mut risks = BTreeSet::new();
    for finding in items(&report["findings"]) {
        if items(&finding["shoots"]).contains(&shoot.as_str().into()) {
            risks.insert(format!("{} {}", finding["risk"], finding["fails"]));
        }
    }
    for object in items(&report["landscapes"][0]["diff"]["objects"]) {
        for impact in items(&object["impacts"]) {
            let has_shoot = items(&impact["pools"]).iter().any(|pool| pool["namespace"] == project);
            if has_shoot && !impact["risk"].is_null() {
                risks.insert(format!("{} {}", impact["risk"], impact["riskDate"]));
            }
        }
    }
    risks
}

/// Returns what the commands say about each of `projects`, after `edit` is made to their parent.
fn describe_projects(projects: &[(usize, String)], edit: (&str, &str)) -> Vec<BTreeSet<String>> {
    let profile = fixture("profile.yaml")
        .replace("1.32.9}", "1.32.9, expirationDate: '2027-02-01T00:00:00Z'}")
        .replace(
            "- {version: 1.0.0}",
            "- {version: 1.0.0, expirationDate: '2027-02-01T00:00:00Z'}",
        );
    let dir = Dir::with(&[("profile.yaml", &profile)]);
    for (index, text) in projects {
        dir.write(&format!("p{index}.yaml"), text);
    }
    commit(&dir);
    replace_in(&dir, "profile.yaml", edit.0, edit.1);
    let report: Value = serde_json::from_str(&dir.run(&["check", "-f", "json"]).stdout).unwrap();
    let lines = [
        "lint . -f compact --level note",
        "maintain . -f csv --until 2029-01-01",
        "resolve . -f csv",
        "match . -m * -i * --quiet",
    ];
    let lines = lines.map(|command| dir.run(&Vec::from_iter(command.split(' '))).stdout).concat();
    let describe = |(index, _): &(usize, String)| {
        let project = format!("garden-p{index}");
        let file = format!("p{index}.yaml");
        let own = lines.lines().filter(|line| line.contains(&project) || line.contains(&file));
        list_risks(&report, &project).into_iter().chain(own.map(str::to_owned)).collect()
    };
    projects.iter().map(describe).collect()
}

#[test]
#[ignore = "slow sweep"]
fn a_child_gets_the_same_results_alone_as_among_its_siblings() {
    const EDITS: [(&str, &str); 4] = [
        ("    - {version: 1.33.4}\n", ""),
        ("boot: [uefi]", "boot: [bios]"),
        ("ami-0000002a", "ami-0000002c"),
        ("{version: 2.0.0}", "{version: 2.0.0, kubeletVersionConstraint: '>= 1.34'}"),
    ];
    let mut results = BTreeSet::new();
    for seed in Sample::one_in(4).select(0..if all_cases() { 40 } else { EDITS.len() }) {
        let mut random = fastrand::Rng::with_seed(seed as u64);
        let edit = EDITS[seed % EDITS.len()];
        let mut projects: Vec<_> =
            (0..3).map(|index| (index, generate_project(index, &mut random))).collect();
        // Two equal projects, and one that differs from them only in its dates.
        let extended = std::iter::repeat_with(|| generate_project(3, &mut random))
            .find(|text| text.contains("1.32.9, expirationDate: '2027-03-01"))
            .unwrap();
        projects.extend([
            (3, extended.clone()),
            (4, extended.replace("garden-p3", "garden-p4")),
            (5, extended.replace("garden-p3", "garden-p5").replace("2027-03-01", "2028-01-01")),
        ]);
        for (project, together) in projects.iter().zip(describe_projects(&projects, edit)) {
            let alone = describe_projects(std::slice::from_ref(project), edit).remove(0);
            assert_eq!(together, alone, "seed {seed}: {}", project.1);
            results.extend(alone);
        }
    }
    for date in ["2027-02-01", "2027-03-01", "2028-01-01"] {
        let is_risk = |result: &String| result.starts_with('"') && result.contains(date);
        assert!(results.iter().any(is_risk), "no risk after {date}");
    }
}
