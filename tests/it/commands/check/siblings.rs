//! Sharing work among NamespacedCloudProfiles changes no result.

use super::{commit, fixture, replace_in};
use crate::common::Dir;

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
fn joint_and_separate_merges_give_the_same_report() {
    let [joint, separate] = [0, 1].map(|factor| {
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
        assert_eq!(report(&joint), expected, "{new}");
    }
}

#[test]
#[ignore = "slow sweep"]
fn each_round_of_lint_has_the_profiles_of_its_shoots() {
    const REPEATS: usize = 5;
    let types: String = (0..800)
        .map(|index| format!("  - {{name: t{index}, cpu: '2', gpu: '0', memory: 8Gi}}\n"))
        .collect();
    let profile = fixture("profile.yaml").replace("  volumeTypes:", &(types + "  volumeTypes:"));
    let count_findings = |repeats| {
        let projects: String =
            (0..repeats * CHILDREN.len()).map(|index| write_project(index, 0)).collect();
        let dir = Dir::with(&[("profile.yaml", &profile), ("projects.yaml", &projects)]);
        dir.run(&["lint", "--format=compact"]).stdout.matches("[shoot/").count()
    };
    let once = count_findings(1);
    assert!(once > 0);
    assert_eq!(count_findings(REPEATS), REPEATS * once);
}
