//! The node plan for the changes that the recordings do not cover.

use serde_json::{Value, json};

use crate::common::Dir;

/// A profile and a Shoot, as one list whose fields the tests set by path.
#[derive(Clone)]
struct Manifests(Value);

fn manifests(provider: &str, kubernetes: &str) -> Manifests {
    let api = "core.gardener.cloud/v1beta1";
    let in_place = json!({"supported": true, "minVersionForUpdate": "1.0.0"});
    let image = |version| json!({"version": version, "inPlaceUpdates": in_place});
    let pool = |name| {
        json!({"name": name, "minimum": 2, "maximum": 4, "zones": ["1", "2"],
            "machine": {"type": "small", "image": {"name": "os", "version": "1.0.0"}}})
    };
    let machine = |name| json!({"name": name, "cpu": "4", "gpu": "0", "memory": "16Gi"});
    Manifests(json!({
        "profile": {"apiVersion": api, "kind": "CloudProfile", "metadata": {"name": "demo"}, "spec": {
            "type": provider,
            "kubernetes": {"versions": [{"version": kubernetes}]},
            "machineImages": [{"name": "os", "versions": [image("2.0.0"), image("1.0.0")]}],
            "machineTypes": [machine("small"), machine("large")],
            "regions": [{"name": "eu", "zones": [{"name": "1"}, {"name": "2"}, {"name": "3"}]}],
        }},
        "shoot": {"apiVersion": api, "kind": "Shoot", "metadata": {"name": "web", "namespace": "garden-dev"}, "spec": {
            "cloudProfile": {"kind": "CloudProfile", "name": "demo"},
            "credentialsBindingName": "account",
            "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
            "region": "eu",
            "kubernetes": {"version": kubernetes},
            "provider": {"type": provider, "workers": [pool("a"), pool("b")]},
        }},
    }))
}

fn example() -> Manifests {
    manifests("example", "1.35.1")
}

impl Manifests {
    /// Sets the field at a path with slashes. `a` and `b` stand for the pools, and `spec` for the Shoot's.
    fn with(&self, path: &str, value: Value) -> Self {
        let mut copy = self.clone();
        let mut field = &mut copy.0;
        for (depth, step) in path.split('/').enumerate() {
            field = match (depth, step, step.parse::<usize>()) {
                (0, "a", _) => &mut field["shoot"]["spec"]["provider"]["workers"][0],
                (0, "b", _) => &mut field["shoot"]["spec"]["provider"]["workers"][1],
                (0, "spec", _) => &mut field["shoot"]["spec"],
                (_, _, Ok(index)) => &mut field[index],
                _ => &mut field[step],
            };
        }
        *field = value;
        copy
    }

    fn annotated(&self, key: &str, operation: &str) -> Self {
        self.with("shoot/metadata/annotations", json!({key: operation}))
    }

    /// One line per affected pool: its name, action, timing and the fields that cause it.
    fn plan(&self, new: &Self) -> Vec<String> {
        let text = |side: &Self| {
            let objects = side.0.as_object().unwrap().values().filter(|object| !object.is_null());
            objects.map(|object| format!("---\n{object}\n")).collect::<String>()
        };
        let dir = Dir::with(&[("old.yaml", &text(self)), ("new.yaml", &text(new))]);
        let ran = dir.run(&[
            "diff",
            "old.yaml",
            "new.yaml",
            "--format=json",
            "--provider-rules=off",
            "--feature-gate=InPlaceNodeUpdates=true",
        ]);
        let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
        assert_eq!(report["refused"], json!([]));
        let describe = |pool: &Value| {
            let words = [&pool["pool"], &pool["action"], &pool["timing"]]
                .into_iter()
                .chain(pool["causes"].as_array().unwrap().iter().map(|cause| &cause["field"]));
            let mut words: Vec<&str> = words.map(|word| word.as_str().unwrap()).collect();
            words.extend((pool["kubeletRestart"] == true).then_some("(restart)"));
            words.join(" ")
        };
        report["nodes"].as_array().unwrap().iter().map(describe).collect()
    }

    fn plan_for(&self, path: &str, value: Value) -> Vec<String> {
        self.plan(&self.with(path, value))
    }
}

const NOTHING: [&str; 0] = [];
const OPERATION: &str = "gardener.cloud/operation";

#[test]
fn rotations_and_manual_rollouts_update_the_pools_that_they_name() {
    let old = example().with("b/updateStrategy", json!("AutoInPlaceUpdate"));
    let plan = |operation| old.plan(&old.annotated(OPERATION, operation));
    let [roll, in_place] = ["a roll", "b inPlace"]
        .map(|action| format!("{action} immediate metadata.annotations.{OPERATION}"));
    for operation in [
        "rotate-credentials-start",
        "rotate-ca-start",
        "reconcile; rotate-serviceaccount-key-start",
    ] {
        assert_eq!(plan(operation), [roll.as_str(), &in_place], "{operation}");
    }
    assert_eq!(plan("rollout-workers=a"), [roll]);
    assert_eq!(plan("rotate-ca-start-without-workers-rollout"), NOTHING);
    assert_eq!(plan("rotate-ssh-keypair"), NOTHING);
}

#[test]
fn an_operation_that_both_revisions_have_is_not_requested_again() {
    let old = example().annotated(OPERATION, "rollout-workers=*");
    assert_eq!(old.plan_for("a/maximum", json!(6)), ["a none immediate maximum"]);
}

#[test]
fn the_new_shoot_decides_whether_a_change_waits_for_maintenance() {
    let old = example();
    let path = "spec/maintenance/confineSpecUpdateRollout";
    let confined = old.with(path, json!(true));
    let changed = |shoot: &Manifests| shoot.with("a/machine/type", json!("large"));
    assert_eq!(old.plan(&changed(&confined)), ["a roll maintenanceWindow machine.type"]);
    assert_eq!(confined.plan(&changed(&old)), ["a roll immediate machine.type"]);
    assert_eq!(
        confined.plan(&changed(&confined).annotated(OPERATION, "reconcile")),
        ["a roll immediate machine.type"]
    );
    assert_eq!(
        old.plan(&old.annotated("maintenance.gardener.cloud/operation", "rollout-workers=b")),
        ["b roll maintenanceWindow metadata.annotations.maintenance.gardener.cloud/operation"]
    );
}

#[test]
fn a_hibernated_shoot_has_nothing_to_replace() {
    let awake = example();
    let asleep = awake.with("spec/hibernation/enabled", json!(true));
    let changed = |shoot: &Manifests| shoot.with("a/machine/type", json!("large"));
    assert_eq!(asleep.plan(&changed(&asleep)), NOTHING);
    let resized = ["a", "b"].map(|pool| format!("{pool} none immediate spec.hibernation.enabled"));
    assert_eq!(awake.plan(&changed(&asleep)), resized);
    assert_eq!(asleep.plan(&changed(&awake)), resized);
}

#[test]
fn the_triggers_of_another_provider_are_unknown() {
    let old = example();
    assert_eq!(
        old.plan_for("a/providerConfig", json!({"speed": "high"})),
        ["a unknown immediate providerConfig.speed"]
    );
    assert_eq!(old.plan_for("a/zones", json!(["2", "1"])), ["a unknown immediate zones"]);
    assert_eq!(old.plan_for("spec/provider/infrastructureConfig", json!({"mtu": 1500})).len(), 2);
    let certain = old.with("a/machine/type", json!("large"));
    assert_eq!(
        old.plan(&certain.with("a/providerConfig", json!({"speed": "high"}))),
        ["a roll immediate machine.type"]
    );
}

#[test]
fn a_version_that_cannot_be_resolved_is_unknown_unless_the_pool_keeps_it() {
    let old = example().with("profile", Value::Null);
    assert_eq!(old.plan_for("a/machine/image", Value::Null), NOTHING);
    assert_eq!(
        old.plan_for("a/machine/image/version", json!("1")),
        ["a unknown immediate machine.image.version"]
    );
    assert_eq!(
        old.plan_for("a/machine/image/version", json!("2.0.0")),
        ["a roll immediate machine.image.version"]
    );
}

#[test]
fn a_new_image_version_reaches_only_the_pools_with_a_partial_version() {
    let old = example()
        .with("a/machine/image/version", json!("1"))
        .with("b/machine/image/version", Value::Null);
    let versions = json!([{"version": "3.0.0"}, {"version": "2.0.0"}, {"version": "1.1.0"}, {"version": "1.0.0"}]);
    assert_eq!(
        old.plan_for("profile/spec/machineImages/0/versions", versions),
        ["a roll nextApply machine.image.version"]
    );
}

#[test]
fn only_the_labels_that_kubelet_sets_restart_it() {
    let plan = |key: &str| example().plan_for("a/labels", json!({key: "x"}));
    assert_eq!(plan("node-role.kubernetes.io/db"), NOTHING);
    assert_eq!(plan("team.k8s.io/name"), NOTHING);
    for key in ["node.kubernetes.io/role", "notkubernetes.io/role"] {
        assert_eq!(plan(key), [format!("a none immediate labels.{key} (restart)")]);
    }
}

#[test]
fn settings_without_an_effect_leave_the_pool_out() {
    let old = example();
    let kubelet =
        json!({"maxPods": 110, "imageMinimumGCAge": "5m", "kubeReserved": {"pid": 20000}});
    assert_eq!(old.plan_for("spec/kubernetes/kubelet", kubelet), NOTHING);
    let path = "spec/kubernetes/kubeControllerManager/nodeMonitorGracePeriod";
    assert_eq!(old.with(path, json!("46s")).plan_for(path, json!("2m")), NOTHING);
    assert_eq!(old.with(path, json!("45s")).plan_for(path, json!("2m")).len(), 2);
}

#[test]
fn an_azure_zone_that_keeps_the_old_subnet_keeps_its_nodes() {
    let path = "spec/provider/infrastructureConfig";
    let old = manifests("azure", "1.35.1")
        .with("a/zones", json!(["1"]))
        .with(path, json!({"zoned": true, "networks": {"workers": "10.250.0.0/19"}}));
    let zones =
        json!([{"name": 1, "cidr": "10.250.0.0/19"}, {"name": 2, "cidr": "10.250.32.0/19"}]);
    assert_eq!(
        old.plan_for(&format!("{path}/networks"), json!({"zones": zones})),
        ["b roll immediate spec.provider.infrastructureConfig.networks.zones"]
    );
}

#[test]
fn azure_fault_domains_replace_the_nodes_of_shoots_without_zones() {
    let path = "profile/spec/providerConfig/countFaultDomains";
    let counts = |count| json!([{"region": "eu", "count": count}]);
    let plan = |is_zoned| {
        let old = manifests("azure", "1.35.1").with(path, counts(3));
        let old = old.with("spec/provider/infrastructureConfig/zoned", json!(is_zoned));
        old.plan_for(path, counts(2))
    };
    assert_eq!(plan(true), NOTHING);
    assert_eq!(
        plan(false),
        ["a", "b"].map(|pool| format!(
            "{pool} roll nextReconciliation spec.providerConfig.countFaultDomains"
        ))
    );
}

#[test]
fn a_worker_config_is_compared_by_value_from_the_threshold_on() {
    let config = |provider: &str, mut fields: Value| {
        fields["apiVersion"] =
            json!(format!("{provider}.provider.extensions.gardener.cloud/v1alpha1"));
        fields["kind"] = json!("WorkerConfig");
        fields
    };
    for (provider, kubernetes, fields, rolls) in [
        ("aws", "1.33.1", json!({}), true),
        ("aws", "1.34.1", json!({}), false),
        ("aws", "1.34.1", json!({"cpuOptions": {"amdSevSnp": "enabled"}}), true),
        ("azure", "1.34.1", json!({}), true),
        ("azure", "1.35.1", json!({"volume": {}}), false),
        ("azure", "1.35.1", json!({"diagnosticsProfile": {}}), true),
        ("gcp", "1.35.1", json!({"nodeTemplate": {"virtualCapacity": {"slots": 4}}}), false),
        ("gcp", "1.35.1", json!({"bootVolume": {}}), true),
        ("openstack", "1.33.1", json!({}), false),
    ] {
        let plan = manifests(provider, kubernetes)
            .plan_for("a/providerConfig", config(provider, fields.clone()));
        assert_eq!(plan.len(), usize::from(rolls), "{provider} {kubernetes} {fields}: {plan:?}");
    }
}
