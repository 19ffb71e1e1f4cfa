//! After Gardener has changed a Shoot, the fix for drift gives a manifest that the API server accepts.

use serde_json::Value;

use crate::common::Dir;

const PROFILE: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.35.2}, {version: 1.34.5}, {version: 1.33.9}, {version: 1.32.9}]
  machineImages: [{name: linux, versions: [{version: 2.0.0}]}]
  machineTypes: [{name: small, cpu: '2', gpu: '0', memory: 8Gi}]
  regions: [{name: north}]
";

const BINDING: &str = "  credentialsBindingName: cloud\n";

/// The version, the further lines of `kubernetes`, and those of `spec`.
type Form = (&'static str, &'static str, &'static str);

/// Each manifest, with the Shoot that Gardener has made of it.
const CASES: [(Form, Form); 11] = [
    (
        ("1.33.9", "", "  secretBindingName: old\n"),
        ("1.34.5", "", "  credentialsBindingName: force-migrated-old\n"),
    ),
    (
        ("1.34.5", "", "  secretBindingName: old\n"),
        ("1.34.5", "", "  credentialsBindingName: other\n"),
    ),
    (("1.34.5", "", "  seedName: first\n"), ("1.34.5", "", "  seedName: second\n")),
    (("1.32.9", "    kubeControllerManager: {podEvictionTimeout: 2m}\n", ""), ("1.33.9", "", "")),
    (("1.32.9", "    clusterAutoscaler: {maxEmptyBulkDelete: 5}\n", ""), ("1.33.9", "", "")),
    (("1.34.5", "", "  addons: {kubernetesDashboard: {enabled: false}}\n"), ("1.35.2", "", "")),
    (("1.34.5", "    kubeScheduler: {kubeMaxPDVols: '20'}\n", ""), ("1.35.2", "", "")),
    (
        ("1.34.5", "    kubeAPIServer: {enableAnonymousAuthentication: false}\n", ""),
        ("1.35.2", "", ""),
    ),
    (("1.34.5", "    kubeAPIServer: {watchCacheSizes: {default: 100}}\n", ""), ("1.35.2", "", "")),
    (("1.32.9", "    kubelet: {featureGates: {AppArmor: true}}\n", ""), ("1.33.9", "", "")),
    (
        (
            "1.34.5",
            "",
            "  dns:\n    domain: web.example.com\n    providers: [{type: example, primary: true, secretName: dns}]\n",
        ),
        (
            "1.35.2",
            "",
            "  dns:\n    domain: web.example.com\n    providers:\n    - {type: example, primary: true, credentialsRef: {apiVersion: v1, kind: Secret, name: dns}}\n",
        ),
    ),
];

fn write_shoot((version, kubernetes, spec): Form, metadata: &str) -> String {
    let binding = if spec.contains("BindingName") { "" } else { BINDING };
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {{name: web, namespace: garden-shop{metadata}}}
spec:
  cloudProfile: {{name: example}}
  region: north
  networking: {{type: calico, nodes: 10.250.0.0/16}}
  kubernetes:
    version: {version}
{kubernetes}{binding}{spec}  provider:
    type: example
    workers:
    - {{name: main, minimum: 1, maximum: 2, machine: {{type: small, image: {{name: linux, version: 2.0.0}}}}}}
"
    )
}

/// Lists the rules of the errors, and of the findings about drift.
fn list_problems(dir: &Dir, export: &str) -> Vec<String> {
    let report: Value =
        serde_json::from_str(&dir.run(&["lint", "--stored", export, "--format", "json"]).stdout)
            .unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let problems = findings.filter(|finding| {
        finding["severity"] == "error" || finding["rule"] == "change/version-drift"
    });
    problems.map(|finding| format!("{}: {}", finding["rule"], finding["message"])).collect()
}

#[test]
fn the_fix_for_drift_gives_a_manifest_that_is_accepted() {
    for (written, stored) in CASES {
        let cluster = Dir::new();
        cluster.write("live.yaml", write_shoot(stored, ", uid: a, resourceVersion: '1'"));
        let export = cluster.path().join("live.yaml");
        let export = export.to_str().unwrap();
        let dir = Dir::new();
        dir.write("profile.yaml", PROFILE);
        dir.write("shoot.yaml", write_shoot(stored, ""));
        assert_eq!(list_problems(&dir, export), [""; 0], "{stored:?}");

        dir.write("shoot.yaml", write_shoot(written, ""));
        assert_ne!(list_problems(&dir, export), [""; 0], "{written:?}");
        dir.run(&["lint", "--select", "change/version-drift", "--fix", "--stored", export]);
        assert_eq!(list_problems(&dir, export), [""; 0], "{written:?}");
    }
}

#[test]
fn a_misspelled_feature_gate_is_no_drift() {
    let cluster = Dir::new();
    cluster.write("live.yaml", write_shoot(("1.34.5", "", ""), ", uid: a, resourceVersion: '1'"));
    let export = cluster.path().join("live.yaml");
    let dir = Dir::new();
    dir.write("profile.yaml", PROFILE);
    dir.write(
        "shoot.yaml",
        write_shoot(("1.34.5", "    kubelet: {featureGates: {NodeSwop: true}}\n", ""), ""),
    );
    let problems = list_problems(&dir, export.to_str().unwrap());
    assert!(problems.len() == 1 && problems[0].contains("shoot/unknown-feature"), "{problems:?}");
}
