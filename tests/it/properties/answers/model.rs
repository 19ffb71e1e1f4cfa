//! Generates small, valid profiles in which pairs fail for every kind of reason.

use fastrand::Rng;
use serde_json::{Value, json};

const ARCHITECTURES: [&str; 2] = ["amd64", "arm64"];
const GENERATIONS: [&str; 2] = ["gen2", "gen1"];

#[derive(Clone, Debug)]
pub(super) struct Profile {
    pub provider: &'static str,
    pub is_legacy: bool,
    pub machines: Vec<Machine>,
    pub versions: Vec<Version>,
}

#[derive(Clone, Debug)]
pub(super) struct Machine {
    pub name: String,
    /// The declared architecture, which may contradict the name.
    pub architecture: &'static str,
    pub generation: Option<&'static str>,
}

#[derive(Clone, Debug)]
pub(super) struct Version {
    pub name: &'static str,
    pub builds: Vec<Build>,
}

#[derive(Clone, Debug)]
pub(super) struct Build {
    pub architecture: &'static str,
    pub generation: &'static str,
    /// Whether it has an AMI in the Shoots' region.
    pub is_in_region: bool,
    /// Whether `providerConfig` lists it twice.
    pub is_repeated: bool,
}

impl Build {
    pub(super) fn new(architecture: &'static str, generation: &'static str) -> Self {
        Self { architecture, generation, is_in_region: true, is_repeated: false }
    }

    fn capabilities(&self) -> Value {
        json!({"architecture": [self.architecture], "generation": [self.generation]})
    }
}

impl Profile {
    pub(super) fn generate(rng: &mut Rng) -> Self {
        let (provider, names) = if rng.bool() {
            ("aws", ["m5.large", "m6i.large", "m6g.large"])
        } else {
            ("azure", ["Standard_D4s_v5", "Standard_D4s_v6", "Standard_D4ps_v5"])
        };
        let is_legacy = rng.u8(..3) == 0;
        let machines = names.iter().enumerate().map(|(index, name)| Machine {
            name: (*name).to_owned(),
            architecture: if index == 2 { ARCHITECTURES[rng.usize(..2)] } else { "amd64" },
            generation: GENERATIONS.get(rng.usize(..4)).copied(),
        });
        let machines = machines.collect();
        let versions = ["1.0.0", "1.0.0-gen2", "2.0.0"].map(|name| {
            let plain = if name.ends_with("gen2") { "gen2" } else { "gen1" };
            let mut builds = vec![Build::new("amd64", plain), Build::new("arm64", "gen2")];
            if !is_legacy && plain == "gen1" {
                builds.push(Build::new("amd64", "gen2"));
            }
            rng.shuffle(&mut builds);
            builds.truncate(rng.usize(1..=builds.len()));
            for build in &mut builds {
                build.is_in_region = provider != "aws" || rng.u8(..4) > 0;
                build.is_repeated = !is_legacy && rng.u8(..6) == 0;
            }
            Version { name, builds }
        });
        Self { provider, is_legacy, machines, versions: versions.into() }
    }

    fn api_version(&self) -> String {
        format!("{}.provider.extensions.gardener.cloud/v1alpha1", self.provider)
    }

    pub(super) fn write(&self) -> String {
        let machines = self.machines.iter().map(|machine| {
            let mut entry = json!({"name": machine.name, "cpu": "4", "gpu": "0", "memory": "16Gi"});
            if self.is_legacy {
                entry["architecture"] = json!(machine.architecture);
            } else {
                let generations =
                    machine.generation.map_or(GENERATIONS.to_vec(), |only| vec![only]);
                entry["capabilities"] =
                    json!({"architecture": [machine.architecture], "generation": generations});
            }
            entry
        });
        let versions = self.versions.iter().map(|version| {
            let builds = version.builds.iter();
            if self.is_legacy {
                let architectures: Vec<_> = builds.map(|build| build.architecture).collect();
                json!({"version": version.name, "architectures": architectures})
            } else {
                let flavors: Vec<_> = builds.map(Build::capabilities).collect();
                json!({"version": version.name, "capabilityFlavors": flavors})
            }
        });
        let mapped: Vec<_> = self.versions.iter().flat_map(|own| self.map_version(own)).collect();
        let mut spec = json!({
            "type": self.provider, "kubernetes": {"versions": [{"version": "1.34.2"}]},
            "regions": [{"name": "eu", "zones": [{"name": "1"}]}, {"name": "us"}],
            "volumeTypes": [{"name": "gp3", "class": "standard"}],
            "machineTypes": machines.collect::<Vec<_>>(),
            "machineImages": [{"name": "linux", "versions": versions.collect::<Vec<_>>()}],
            "providerConfig": {
                "apiVersion": self.api_version(), "kind": "CloudProfileConfig",
                "machineImages": [{"name": "linux", "versions": mapped}],
            },
        });
        if !self.is_legacy {
            spec["machineCapabilities"] = json!([
                {"name": "architecture", "values": ARCHITECTURES},
                {"name": "generation", "values": GENERATIONS},
            ]);
        }
        if self.provider == "azure" {
            for field in ["countUpdateDomains", "countFaultDomains"] {
                spec["providerConfig"][field] =
                    json!([{"region": "eu", "count": 2}, {"region": "us", "count": 2}]);
            }
        }
        json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile",
            "metadata": {"name": "demo"}, "spec": spec,
        })
        .to_string()
    }

    /// Returns the entries of a version in `providerConfig`.
    fn map_version(&self, version: &Version) -> Vec<Value> {
        let name = version.name;
        let list_regions = |build: &Build| {
            let regions = ["us", "eu"].into_iter().take(1 + usize::from(build.is_in_region));
            regions.map(|region| json!({"name": region, "ami": "ami-1"})).collect::<Vec<_>>()
        };
        let urn = |build: &Build| format!("example:linux:{}:1.0.0", build.architecture);
        let builds = version.builds.iter();
        match (self.provider, self.is_legacy) {
            ("aws", true) => {
                let regions = builds.flat_map(|build| {
                    list_regions(build).into_iter().map(|mut region| {
                        region["architecture"] = json!(build.architecture);
                        region
                    })
                });
                vec![json!({"version": name, "regions": regions.collect::<Vec<_>>()})]
            }
            (_, true) => builds
                .map(|own| json!({"version": name, "architecture": own.architecture, "urn": urn(own)}))
                .collect(),
            (provider, false) => {
                let flavors = builds.flat_map(|build| {
                    let flavor = if provider == "aws" {
                        json!({"capabilities": build.capabilities(), "regions": list_regions(build)})
                    } else {
                        json!({"capabilities": build.capabilities(), "urn": urn(build)})
                    };
                    vec![flavor; 1 + usize::from(build.is_repeated)]
                });
                vec![json!({"version": name, "capabilityFlavors": flavors.collect::<Vec<_>>()})]
            }
        }
    }

    pub(super) fn write_shoot(&self, machine: &str, version: &str) -> String {
        let mut infrastructure = if self.provider == "aws" {
            json!({"networks": {"vpc": {"cidr": "10.250.0.0/16"}, "zones": [{
                "name": "1", "workers": "10.250.0.0/19", "public": "10.250.32.0/20",
                "internal": "10.250.48.0/20",
            }]}})
        } else {
            json!({"zoned": true, "networks": {"vnet": {"cidr": "10.250.0.0/16"}, "workers": "10.250.0.0/19"}})
        };
        infrastructure["apiVersion"] = json!(self.api_version());
        infrastructure["kind"] = json!("InfrastructureConfig");
        json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot",
            "metadata": {"name": "web", "namespace": "garden-a"},
            "spec": {
                "cloudProfile": {"name": "demo"}, "region": "eu", "credentialsBindingName": "cloud",
                "kubernetes": {"version": "1.34.2"},
                "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
                "provider": {"type": self.provider, "infrastructureConfig": infrastructure, "workers": [{
                    "name": "main", "minimum": 1, "maximum": 2, "zones": ["1"],
                    "volume": {"type": "gp3", "size": "50Gi"},
                    "machine": {"type": machine, "image": {"name": "linux", "version": version}},
                }]},
            },
        })
        .to_string()
    }
}
