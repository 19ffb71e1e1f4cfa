//! Moves machine types from a CloudProfile into its children. The mark of an edit to the parent stays
//! the same, and the report still names each affected machine type.

use std::collections::BTreeSet;

use fastrand::Rng;
use serde_json::{Value, json};

use crate::common::Dir;
use crate::common::recorded::count_seeds;
use crate::common::sweep::Sample;

const ARCHITECTURES: [&str; 2] = ["amd64", "arm64"];
const BOOT_MODES: [&str; 2] = ["uefi", "legacy-bios"];
const MACHINE_TYPES: [&str; 4] = ["alpha", "bravo", "delta", "kilo"];

/// An architecture and a boot mode.
type Flavor = (&'static str, &'static str);

#[derive(Clone)]
struct Version {
    number: usize,
    classification: &'static str,
    flavors: Vec<Flavor>,
}

#[derive(Clone)]
struct Parent {
    boot_modes: Vec<&'static str>,
    has_disk_capability: bool,
    versions: Vec<Version>,
}

fn choose_flavors(rng: &mut Rng) -> Vec<Flavor> {
    let all = ARCHITECTURES.iter().flat_map(|first| BOOT_MODES.map(|second| (*first, second)));
    let flavors: Vec<_> = all.filter(|_| rng.u8(..4) > 0).collect();
    if flavors.is_empty() { choose_flavors(rng) } else { flavors }
}

fn generate_machine_type(rng: &mut Rng, name: &str) -> Value {
    let boot_modes = [&BOOT_MODES[..], &BOOT_MODES[..1], &BOOT_MODES[1..]][rng.usize(..3)];
    let architecture = rng.choice(ARCHITECTURES).unwrap();
    json!({
        "name": name, "cpu": "2", "gpu": "0", "memory": "8Gi",
        "capabilities": {"architecture": [architecture], "bootMode": boot_modes},
    })
}

impl Parent {
    fn generate(rng: &mut Rng) -> Self {
        let versions = [(1, "deprecated"), (2, "supported")].map(|(number, classification)| {
            Version { number, classification, flavors: choose_flavors(rng) }
        });
        Self {
            boot_modes: BOOT_MODES.into(),
            has_disk_capability: false,
            versions: versions.into(),
        }
    }

    fn edit(&self, rng: &mut Rng) -> Self {
        let mut edited = self.clone();
        let index = rng.usize(..self.versions.len());
        match rng.u8(..10) {
            0..4 => edited.versions.push(Version {
                number: 3,
                classification: if rng.bool() { "preview" } else { "supported" },
                flavors: choose_flavors(rng),
            }),
            4 | 5 => edited.versions[index].flavors = choose_flavors(rng),
            8 | 9 => drop(edited.versions.remove(index)),
            6 => edited.boot_modes.reverse(),
            _ => edited.has_disk_capability = true,
        }
        edited
    }

    fn has_image_for(&self, machine_type: &Value) -> bool {
        let has = |capability: &str, value: &str| {
            machine_type["capabilities"][capability].as_array().unwrap().contains(&json!(value))
        };
        let mut flavors = self.versions.iter().flat_map(|version| &version.flavors);
        flavors.any(|flavor| has("architecture", flavor.0) && has("bootMode", flavor.1))
    }

    fn write(&self, machine_types: &[Value]) -> String {
        let mut capabilities = vec![
            json!({"name": "architecture", "values": ARCHITECTURES}),
            json!({"name": "bootMode", "values": self.boot_modes}),
        ];
        if self.has_disk_capability {
            capabilities.push(json!({"name": "disk", "values": ["nvme", "scsi"]}));
        }
        let describe =
            |(first, second): &Flavor| json!({"architecture": [first], "bootMode": [second]});
        let versions = self.versions.iter().map(|version| {
            json!({
                "version": format!("1.{}.0", version.number),
                "classification": version.classification,
                "capabilityFlavors": Vec::from_iter(version.flavors.iter().map(describe)),
            })
        });
        let mappings = self.versions.iter().map(|version| {
            let flavors = version.flavors.iter().map(|flavor| {
                let ami = format!("ami-{}-{}-{}", version.number, flavor.0, flavor.1);
                json!({"capabilities": describe(flavor), "regions": [{"name": "eu-west-1", "ami": ami}]})
            });
            let name = format!("1.{}.0", version.number);
            json!({"version": name, "capabilityFlavors": Vec::from_iter(flavors)})
        });
        let profile = json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile",
            "metadata": {"name": "aws"},
            "spec": {
                "type": "aws",
                "kubernetes": {"versions": [{"version": "1.35.2"}]},
                "regions": [{"name": "eu-west-1"}],
                "machineCapabilities": capabilities,
                "machineTypes": machine_types,
                "machineImages": [{"name": "linux", "versions": Vec::from_iter(versions)}],
                "providerConfig": {
                    "apiVersion": "aws.provider.extensions.gardener.cloud/v1alpha1",
                    "kind": "CloudProfileConfig",
                    "machineImages": [{"name": "linux", "versions": Vec::from_iter(mappings)}],
                },
            },
        });
        cpcap_base::yaml::write(&profile).unwrap()
    }
}

fn write_child(machine_type: &Value, index: usize) -> String {
    let child = json!({
        "apiVersion": "core.gardener.cloud/v1beta1", "kind": "NamespacedCloudProfile",
        "metadata": {"name": "team", "namespace": format!("garden-p{index}")},
        "spec": {"parent": {"kind": "CloudProfile", "name": "aws"}, "machineTypes": [machine_type]},
    });
    format!("---\n{}", cpcap_base::yaml::write(&child).unwrap())
}

/// Returns the report on an edit, when all but the first `kept` machine types are in children.
fn check_edit(revisions: [&Parent; 2], machine_types: &[Value], kept: usize) -> String {
    let (own, moved) = machine_types.split_at(kept);
    let children: String =
        moved.iter().enumerate().map(|(index, entry)| write_child(entry, index)).collect();
    let [old, new] = revisions.map(|parent| parent.write(own));
    let dir = Dir::with(&[
        (".cpcap.yaml", "check: {allow-missing: [shoots]}\n"),
        ("old/parent.yaml", &old),
        ("new/parent.yaml", &new),
    ]);
    if !moved.is_empty() {
        dir.write("old/children.yaml", &children);
        dir.write("new/children.yaml", &children);
    }
    dir.run(&["check", "--rendered", "old", "new", "--expand"]).stdout
}

/// Advice can name a machine type that is not affected, such as another one for the bastion.
fn remove_advice(report: &str) -> String {
    let unwrapped = report.replace("\n          ", " ");
    unwrapped.lines().filter(|line| !line.trim_start().starts_with("help:")).collect()
}

#[test]
fn moving_machine_types_into_children_keeps_the_verdict() {
    let mut marks = BTreeSet::new();
    for seed in Sample::one_in(4).select(0..count_seeds(64, 1000)) {
        let mut rng = Rng::with_seed(seed);
        let machine_types = MACHINE_TYPES.map(|name| generate_machine_type(&mut rng, name));
        let old = Parent::generate(&mut rng);
        let new = old.edit(&mut rng);
        let together = check_edit([&old, &new], &machine_types, machine_types.len());
        let moved = check_edit([&old, &new], &machine_types, rng.usize(1..machine_types.len()));
        let context = format!("seed {seed}\n{together}\n{moved}");
        let mark = together.chars().next().unwrap();
        assert_eq!(moved.chars().next(), Some(mark), "{context}");
        // A warning also lists the types that never had an image, which the edit does not affect.
        let served =
            machine_types.iter().filter(|own| old.has_image_for(own) || new.has_image_for(own));
        let names = served.map(|own| own["name"].as_str().unwrap());
        for name in names.filter(|name| remove_advice(&together).contains(name)) {
            assert!(moved.contains(name), "{name} is not named, {context}");
        }
        marks.insert(mark);
    }
    assert!(marks.contains(&'✓') && marks.contains(&'!'), "{marks:?}");
}
