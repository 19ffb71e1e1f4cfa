//! Writes a modelled garden as manifests.

use serde_json::{Value, json};

use super::model::{Build, Constraint, Entries, Format, Garden, Machine, REGIONS, Version};

const BOOT_MODES: [&str; 2] = ["legacy-bios", "uefi"];

fn name_provider(format: Format) -> &'static str {
    if format == Format::LegacyAzure { "azure" } else { "aws" }
}

fn name_version(version: &Version) -> String {
    format!("{}.0.0{}", version.release, if version.is_variant { "-gen2" } else { "" })
}

fn write_capabilities(architecture: &str, modes: &[u8]) -> Value {
    let modes = modes.iter().map(|mode| BOOT_MODES[usize::from(*mode) - 1]);
    json!({"architecture": [architecture], "bootMode": Vec::from_iter(modes)})
}

fn write_machine(format: Format, machine: &Machine) -> Value {
    let mut entry = json!({
        "name": machine.name, "cpu": "2", "gpu": "0", "memory": "8Gi",
        "usable": machine.is_usable, "architecture": machine.architecture,
    });
    if format == Format::MigratedAws {
        entry["capabilities"] = write_capabilities(machine.architecture, &machine.modes);
    }
    entry
}

fn write_version(format: Format, version: &Version) -> Value {
    let mut entry = json!({"version": name_version(version)});
    if let Some(year) = version.expires {
        entry["expirationDate"] = json!(format!("{year}-01-01T00:00:00Z"));
    }
    if version.builds.is_empty() {
        return entry;
    }
    let builds = version.builds.iter();
    if let Some(constraint) = version.constraint {
        entry["kubeletVersionConstraint"] = json!(match constraint {
            Constraint::Below135 => "< 1.35",
            Constraint::From135 => ">= 1.35",
            Constraint::From136 => ">= 1.36",
        });
    }
    entry["cri"] = json!([{"name": "containerd"}]);
    if format == Format::MigratedAws {
        entry["capabilityFlavors"] =
            builds.map(|own| write_capabilities(own.architecture, &[own.mode])).collect();
    } else {
        entry["architectures"] = builds.map(|own| own.architecture).collect();
    }
    entry
}

fn write_regions(format: Format, build: &Build) -> Vec<Value> {
    let write = |region: &&str| {
        let ami = format!("ami-{:015x}{:02x}", build.serial, region.as_bytes()[0]);
        let mut entry = json!({"name": region, "ami": ami});
        if format == Format::LegacyAws {
            entry["architecture"] = json!(build.architecture);
        }
        entry
    };
    build.regions.iter().map(write).collect()
}

fn write_mapping(format: Format, version: &Version) -> Value {
    let mut entry = json!({"version": name_version(version)});
    let builds = version.builds.iter();
    match format {
        Format::LegacyAws => {
            entry["regions"] = builds.flat_map(|build| write_regions(format, build)).collect();
        }
        Format::LegacyAzure => {
            let Build { serial, mode, .. } = version.builds[0];
            entry["urn"] = json!(format!("example:os{serial}:gen{mode}:{}.0.0", version.release));
        }
        Format::MigratedAws => {
            let write = |build: &Build| {
                let capabilities = write_capabilities(build.architecture, &[build.mode]);
                json!({"capabilities": capabilities, "regions": write_regions(format, build)})
            };
            entry["capabilityFlavors"] = builds.map(write).collect();
        }
    }
    entry
}

fn write_spec(format: Format, entries: &Entries, second_image: &[Version]) -> Value {
    let mut images = Vec::new();
    let mut mappings = Vec::new();
    for (name, versions) in [("linux", &entries.versions[..]), ("second", second_image)] {
        let listed: Vec<_> = versions.iter().map(|own| write_version(format, own)).collect();
        let built = versions.iter().filter(|own| !own.builds.is_empty());
        let mapped: Vec<_> = built.map(|own| write_mapping(format, own)).collect();
        images.extend((!listed.is_empty()).then(|| json!({"name": name, "versions": listed})));
        mappings.extend((!mapped.is_empty()).then(|| json!({"name": name, "versions": mapped})));
    }
    let machines = entries.machines.iter().map(|machine| write_machine(format, machine));
    let mut spec = json!({"machineTypes": Vec::from_iter(machines), "machineImages": images});
    if !mappings.is_empty() {
        spec["providerConfig"] = json!({
            "apiVersion": format!("{}.provider.extensions.gardener.cloud/v1alpha1", name_provider(format)),
            "kind": "CloudProfileConfig",
            "machineImages": mappings,
        });
    }
    spec
}

fn write_old_kubernetes(entries: &Entries) -> Option<Value> {
    let mut entry = json!({"version": "1.34.6"});
    if let Some(year) = entries.old_kubernetes?.expires {
        entry["expirationDate"] = json!(format!("{year}-01-01T00:00:00Z"));
    }
    Some(entry)
}

fn write_object(kind: &str, metadata: &Value, spec: &Value) -> String {
    let version = "core.gardener.cloud/v1beta1";
    let object = json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec});
    format!("---\n{object}\n")
}

pub fn write_parent(garden: &Garden) -> String {
    let format = garden.format;
    let modes = if format == Format::MigratedAws { 1..3 } else { 2..3 };
    let build =
        |mode| Build { architecture: "amd64", mode, regions: REGIONS.into(), serial: mode.into() };
    let second = Version {
        release: 1,
        is_variant: false,
        expires: None,
        builds: modes.map(build).collect(),
        constraint: None,
    };
    let mut spec =
        write_spec(format, &garden.profiles[0], garden.has_shoot.then_some(second).as_slice());
    spec["type"] = json!(name_provider(format));
    let kubernetes =
        [json!({"version": "1.35.2"})].into_iter().chain(write_old_kubernetes(&garden.profiles[0]));
    spec["kubernetes"] = json!({"versions": Vec::from_iter(kubernetes)});
    spec["regions"] = REGIONS.iter().map(|name| json!({"name": name})).collect();
    if format == Format::MigratedAws {
        spec["machineCapabilities"] = json!([
            {"name": "architecture", "values": ["amd64", "arm64"]},
            {"name": "bootMode", "values": ["uefi", "legacy-bios"]},
        ]);
    } else if format == Format::LegacyAzure {
        for field in ["countFaultDomains", "countUpdateDomains"] {
            spec["providerConfig"][field] =
                REGIONS.iter().map(|name| json!({"region": name, "count": 2})).collect();
        }
    }
    write_object("CloudProfile", &json!({"name": "cloud"}), &spec)
}

pub fn write_projects(garden: &Garden) -> String {
    let write = |(index, entries): (usize, &Entries)| {
        let mut spec = write_spec(garden.format, entries, &[]);
        if let Some(version) = write_old_kubernetes(entries) {
            spec["kubernetes"] = json!({"versions": [version]});
        }
        spec["parent"] = json!({"kind": "CloudProfile", "name": "cloud"});
        let metadata = json!({"name": "team", "namespace": format!("garden-p{index}")});
        write_object("NamespacedCloudProfile", &metadata, &spec)
    };
    garden.profiles[1..].iter().enumerate().map(write).collect()
}

pub fn write_shoot(garden: &Garden) -> String {
    let machine = json!({
        "type": garden.profiles[0].machines[0].name,
        "architecture": "amd64",
        "image": {"name": "second", "version": "1.0.0"},
    });
    let spec = json!({
        "cloudProfile": {"kind": "CloudProfile", "name": "cloud"},
        "credentialsBindingName": "cloud",
        "region": REGIONS[0],
        "kubernetes": {"version": "1.35.2"},
        "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
        "provider": {
            "type": name_provider(garden.format),
            "workers": [{"name": "main", "minimum": 1, "maximum": 2, "machine": machine}],
        },
    });
    write_object("Shoot", &json!({"name": "web", "namespace": "garden-shop"}), &spec)
}
