//! A generated profile, and the image that each of its machine types gets. It uses no code of cpcap.

use fastrand::Rng;
use serde_json::{Value, json};

/// The name and the values of each capability that a profile may have.
const DEFINITIONS: [(&str, [&str; 3]); 6] = [
    ("architecture", ["amd64", "arm64", ""]),
    ("hostType", ["shared", "dedicated", "isolated"]),
    ("firmware", ["modern", "classic", "hybrid"]),
    ("adapter", ["fast", "plain", "bonded"]),
    ("disk", ["flash", "rotary", "remote"]),
    ("offload", ["basic", "vector", "tensor"]),
];

/// For each capability, the indices of the values. `None` if it is omitted.
pub(super) type Capabilities = Vec<Option<Vec<usize>>>;

#[derive(Clone)]
pub(super) struct MachineType {
    pub name: String,
    family: usize,
    cpus: usize,
    pub capabilities: Capabilities,
}

#[derive(Clone)]
pub(super) struct Flavor {
    pub capabilities: Capabilities,
    pub image: u32,
}

#[derive(Clone)]
pub(super) struct Version {
    pub name: &'static str,
    classification: &'static str,
    pub flavors: Vec<Flavor>,
}

#[derive(Clone)]
pub(super) struct Profile {
    pub provider: &'static str,
    /// The number of values of each capability.
    pub sizes: Vec<usize>,
    pub machine_types: Vec<MachineType>,
    pub versions: Vec<Version>,
    pub is_labelled: bool,
}

impl Profile {
    /// Generates families of three sizes. Each has a flavor, and each flavor is used.
    pub(super) fn generate(rng: &mut Rng) -> Self {
        let mut sizes = vec![2];
        sizes.extend((0..rng.usize(2..=5)).map(|_| rng.usize(2..=3)));
        let provider = if rng.bool() { "gcp" } else { "local" };
        let mut profile = Self {
            provider,
            sizes,
            machine_types: Vec::new(),
            versions: Vec::new(),
            is_labelled: false,
        };
        let mut flavors: Vec<Flavor> = Vec::new();
        for family in 0..rng.usize(3..=6) {
            let mut capabilities: Capabilities =
                profile.sizes.iter().map(|size| Some(vec![rng.usize(..*size)])).collect();
            let mut flavor = capabilities.clone();
            for index in 1..flavor.len() {
                match rng.u8(..8) {
                    0 | 1 => flavor[index] = None,
                    2 => capabilities[index] = None,
                    3 => capabilities[index].iter_mut().for_each(|values| {
                        values.push((values[0] + 1) % profile.sizes[index]);
                    }),
                    _ => {}
                }
            }
            if flavors.iter().all(|known| known.capabilities != flavor) {
                flavors.push(Flavor { capabilities: flavor, image: rng.u32(..) });
            }
            profile.machine_types.extend([2, 4, 8].map(|cpus| MachineType {
                name: name_machine_type(family, cpus),
                family,
                cpus,
                capabilities: capabilities.clone(),
            }));
        }
        profile.versions.push(Version { name: "1.0.0", classification: "supported", flavors });
        let used = profile.list_images().concat();
        profile.versions[0].flavors.retain(|flavor| used.contains(&flavor.image));
        if profile.versions[0].flavors.len() < 2 {
            return Self::generate(rng);
        }
        profile.add_version("1.1.0", "supported", rng);
        profile
    }

    /// Adds a version with the flavors of the first one, and with new images.
    pub(super) fn add_version(
        &mut self,
        name: &'static str,
        classification: &'static str,
        rng: &mut Rng,
    ) {
        let mut flavors = self.versions[0].flavors.clone();
        for flavor in &mut flavors {
            flavor.image = rng.u32(..);
        }
        self.versions.push(Version { name, classification, flavors });
    }

    /// Adds a larger size to the family of a machine type.
    pub(super) fn add_size(&mut self, relative: usize) {
        let relative = self.machine_types[relative].clone();
        let name = name_machine_type(relative.family, 16);
        self.machine_types.push(MachineType { name, cpus: 16, ..relative });
    }

    /// Returns the images of the best flavors, for each machine type and version.
    pub(super) fn list_images(&self) -> Vec<Vec<u32>> {
        let mut images = Vec::new();
        for machine in &self.machine_types {
            images.extend(self.versions.iter().map(|version| self.select(machine, version)));
        }
        images
    }

    /// Of the compatible flavors, the one that has the earliest value that another lacks wins.
    fn select(&self, machine: &MachineType, version: &Version) -> Vec<u32> {
        let own = self.list_support(&machine.capabilities);
        let mut compatible: Vec<_> = version
            .flavors
            .iter()
            .map(|flavor| (self.list_support(&flavor.capabilities), flavor.image))
            .collect();
        compatible.retain(|(support, _)| {
            support
                .iter()
                .zip(&own)
                .all(|(flavor, machine)| flavor.iter().zip(machine).any(|(a, b)| *a && *b))
        });
        let best = compatible.iter().map(|(support, _)| support).max();
        compatible
            .iter()
            .filter(|(support, _)| Some(support) == best)
            .map(|(_, image)| *image)
            .collect()
    }

    /// Says for each value of each capability whether it is supported.
    fn list_support(&self, capabilities: &Capabilities) -> Vec<Vec<bool>> {
        let support = |(values, size): (&Option<Vec<usize>>, &usize)| {
            (0..*size)
                .map(|value| values.as_ref().is_none_or(|values| values.contains(&value)))
                .collect()
        };
        capabilities.iter().zip(&self.sizes).map(support).collect()
    }

    pub(super) fn to_manifest(&self) -> String {
        let provider = self.provider;
        let definitions = DEFINITIONS.iter().zip(&self.sizes);
        let definitions = definitions
            .map(|((name, values), size)| json!({"name": name, "values": values[..*size]}));
        let machine_types = self.machine_types.iter().map(|machine| {
            json!({
                "name": machine.name, "cpu": machine.cpus.to_string(), "gpu": "0",
                "memory": format!("{}Gi", 4 * machine.cpus),
                "capabilities": write_capabilities(&machine.capabilities),
            })
        });
        let versions = self.versions.iter().map(|version| {
            let flavors =
                version.flavors.iter().map(|flavor| write_capabilities(&flavor.capabilities));
            json!({
                "version": version.name, "classification": version.classification,
                "capabilityFlavors": Value::from_iter(flavors),
            })
        });
        let mappings = self.versions.iter().map(|version| {
            let flavors = version.flavors.iter().map(|flavor| {
                let image = format!("projects/example/global/images/build-{:08x}", flavor.image);
                json!({"capabilities": write_capabilities(&flavor.capabilities), "image": image})
            });
            json!({"version": version.name, "capabilityFlavors": Value::from_iter(flavors)})
        });
        let labels = if self.is_labelled { json!({"team": "platform"}) } else { json!({}) };
        let manifest = json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile",
            "metadata": {"name": "demo", "labels": labels},
            "spec": {
                "type": provider, "regions": [{"name": "eu"}],
                "kubernetes": {"versions": [{"version": "1.34.2"}]},
                "machineCapabilities": Value::from_iter(definitions),
                "machineTypes": Value::from_iter(machine_types),
                "machineImages": [{"name": "linux", "versions": Value::from_iter(versions)}],
                "providerConfig": {
                    "apiVersion": format!("{provider}.provider.extensions.gardener.cloud/v1alpha1"),
                    "kind": "CloudProfileConfig",
                    "machineImages": [{"name": "linux", "versions": Value::from_iter(mappings)}],
                },
            },
        });
        serde_yaml::to_string(&manifest).unwrap()
    }

    /// Returns a Shoot without workers, which no slip affects.
    pub(super) fn to_shoot(&self) -> String {
        let shoot = json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot",
            "metadata": {"name": "idle", "namespace": "garden-a"},
            "spec": {
                "cloudProfile": {"kind": "CloudProfile", "name": "demo"}, "region": "eu",
                "kubernetes": {"version": "1.34.2"}, "provider": {"type": self.provider},
            },
        });
        shoot.to_string()
    }
}

fn name_machine_type(family: usize, cpus: usize) -> String {
    format!("{}9-standard-{cpus}", ["p", "q", "r", "u", "v", "w"][family])
}

fn write_capabilities(capabilities: &Capabilities) -> Value {
    let stated = DEFINITIONS.iter().zip(capabilities).filter_map(|((name, values), indices)| {
        Some((*name, Value::from_iter(indices.as_ref()?.iter().map(|index| values[*index]))))
    });
    stated.collect()
}
