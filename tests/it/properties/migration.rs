//! Generates hardware and images with known properties, and migrates their legacy profile. Gardener
//! then admits exactly the pairs that boot, and no machine type loses a release, whatever the names say.

use fastrand::Rng;
use serde_json::{Value, json};

use crate::common::Dir;
use crate::common::recorded::count_seeds;

/// A cloud, and the property that decides which of its amd64 images boot.
struct Cloud {
    provider: &'static str,
    capability: &'static str,
    /// The value of unsuffixed versions, and that of suffixed ones.
    values: [&'static str; 2],
    /// The same as words in a reference.
    keywords: [&'static str; 2],
    /// Whether an image has exactly one value.
    is_exclusive: bool,
    /// The index of the only value that every Arm image and machine type has, if there is one.
    of_arm: Option<usize>,
}

const CLOUDS: [Cloud; 5] = [
    Cloud {
        provider: "azure",
        capability: "generation",
        values: ["gen1", "gen2"],
        keywords: ["gen1", "gen2"],
        is_exclusive: true,
        of_arm: Some(1),
    },
    Cloud {
        provider: "aws",
        capability: "bootMode",
        values: ["legacy-bios", "uefi"],
        keywords: ["bios", "uefi"],
        is_exclusive: false,
        of_arm: Some(1),
    },
    Cloud {
        provider: "azure",
        capability: "generation",
        values: ["gen2", "gen1"],
        keywords: ["gen2", "bios"],
        is_exclusive: true,
        of_arm: Some(0),
    },
    Cloud {
        provider: "azure",
        capability: "storageAccess",
        values: ["scsi", "nvme"],
        keywords: ["scsi", "nvme"],
        is_exclusive: false,
        of_arm: None,
    },
    Cloud {
        provider: "aws",
        capability: "hostType",
        values: ["virtual", "metal"],
        keywords: ["vm", "metal"],
        is_exclusive: false,
        of_arm: None,
    },
];

struct Machine {
    name: String,
    architecture: &'static str,
    /// Indices into the values of the cloud.
    boots: Vec<usize>,
}

struct Image {
    release: String,
    /// Its version in the legacy profile.
    version: String,
    architecture: &'static str,
    /// Indices into the values of the cloud.
    values: Vec<usize>,
    reference: String,
    /// Whether only the operator knows its value.
    is_opaque: bool,
    /// Whether its name mentions a value that it lacks.
    is_misnamed: bool,
}

impl Machine {
    fn generate(rng: &mut Rng, cloud: &Cloud, index: usize) -> Self {
        let (architecture, boots) = match if index < 2 { index } else { rng.usize(..4) } {
            0 => ("amd64", vec![0, 1]),
            1 => ("arm64", vec![cloud.of_arm.unwrap_or_else(|| rng.usize(..2))]),
            2 => ("amd64", vec![0]),
            _ => ("amd64", vec![1]),
        };
        Self { name: format!("size{index}"), architecture, boots }
    }

    fn can_boot(&self, image: &Image) -> bool {
        self.architecture == image.architecture
            && image.values.iter().any(|value| self.boots.contains(value))
    }
}

fn generate_release(rng: &mut Rng, cloud: &Cloud, number: usize) -> Vec<Image> {
    let release = format!("{number}.0.0");
    let suffixed = format!("{release}-{}", cloud.keywords[1]);
    let values = rng.choice([&[0][..], &[1], &[0, 1], &[0, 1]]).unwrap();
    let has_variant = values.len() == 2;
    let is_named = cloud.provider == "azure" && rng.bool();
    let mut builds: Vec<_> = values.iter().map(|value| ("amd64", *value)).collect();
    builds.extend(rng.bool().then_some(("arm64", cloud.of_arm.unwrap_or(1))));
    let build = |(position, (architecture, value)): (usize, (&'static str, usize))| {
        let is_amd64 = architecture == "amd64";
        let is_suffixed = has_variant && if is_amd64 { value == 1 } else { rng.bool() };
        let is_fixed = !is_amd64 && cloud.of_arm.is_some();
        // Such an image is named after only one of its values.
        let has_both = !cloud.is_exclusive && !is_fixed && rng.bool();
        let is_misnamed = is_named && !has_variant && !is_fixed && !has_both && rng.u8(..4) == 0;
        let name =
            if is_named { cloud.keywords[value ^ usize::from(is_misnamed)] } else { "server" };
        let is_evident =
            is_fixed || is_amd64 && has_variant || cloud.is_exclusive && is_named && !is_misnamed;
        Image {
            release: release.clone(),
            version: if is_suffixed { suffixed.clone() } else { release.clone() },
            architecture,
            values: if has_both { vec![0, 1] } else { vec![value] },
            reference: match cloud.provider {
                "azure" => format!("example:linux{position}:{name}:{release}"),
                _ => format!("ami-{number:09}{position:08}"),
            },
            is_opaque: !is_evident,
            is_misnamed,
        }
    };
    builds.into_iter().enumerate().map(build).collect()
}

fn write_profile(cloud: &Cloud, machines: &[Machine], images: &[Image]) -> String {
    let mut names: Vec<&str> = images.iter().map(|image| image.version.as_str()).collect();
    names.sort_unstable();
    names.dedup();
    let mut versions = Vec::new();
    let mut entries = Vec::new();
    for name in names {
        let own = images.iter().filter(|image| image.version == name);
        let architectures: Vec<_> = own.clone().map(|image| image.architecture).collect();
        versions.push(json!({"version": name, "architectures": architectures}));
        if cloud.provider == "azure" {
            entries.extend(own.map(|image| {
                json!({"version": name, "architecture": image.architecture, "urn": image.reference})
            }));
        } else {
            let regions = own.map(|image| {
                json!({"name": "west", "architecture": image.architecture, "ami": image.reference})
            });
            entries.push(json!({"version": name, "regions": Vec::from_iter(regions)}));
        }
    }
    let mut config = json!({
        "apiVersion": format!("{}.provider.extensions.gardener.cloud/v1alpha1", cloud.provider),
        "kind": "CloudProfileConfig",
        "machineImages": [{"name": "linux", "versions": entries}],
    });
    if cloud.provider == "azure" {
        config["countUpdateDomains"] = json!([{"region": "west", "count": 5}]);
        config["countFaultDomains"] = json!([{"region": "west", "count": 2}]);
    }
    let machine_types = machines.iter().map(|machine| {
        json!({
            "name": machine.name, "architecture": machine.architecture,
            "cpu": "2", "gpu": "0", "memory": "8Gi",
        })
    });
    let profile = json!({
        "apiVersion": "core.gardener.cloud/v1beta1",
        "kind": "CloudProfile",
        "metadata": {"name": "cloud"},
        "spec": {
            "type": cloud.provider,
            "kubernetes": {"versions": [{"version": "1.34.3"}]},
            "regions": [{"name": "west"}],
            "machineTypes": Vec::from_iter(machine_types),
            "machineImages": [{"name": "linux", "versions": versions}],
            "providerConfig": config,
        },
    });
    cpcap_base::yaml::write(&profile).unwrap()
}

fn write_catalog(cloud: &Cloud, machines: &[Machine]) -> String {
    let rows = machines.iter().map(|machine| {
        let values: Vec<_> = machine.boots.iter().map(|value| cloud.values[*value]).collect();
        format!("{},{}\n", machine.name, values.join(" "))
    });
    format!("name,{}\n{}", cloud.capability, String::from_iter(rows))
}

/// Returns the provider image that Gardener selects. The JSON knows nothing about real hardware.
fn select_image(dir: &Dir, machine: &str, version: &str) -> Option<String> {
    let image = format!("linux:{version}");
    let ran = dir.run(&["match", "profile.yaml", "-m", machine, "-i", &image, "-f", "json"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let answer = &report["profiles"][0]["answers"][0];
    let artifact = answer["versions"][0]["artifacts"][0]["artifact"].as_object();
    let reference = artifact.filter(|_| answer["fits"] == true)?.values().next()?;
    Some(reference.as_str().unwrap().to_owned())
}

fn count_warnings(dir: &Dir, rule_prefixes: &[&str]) -> usize {
    let report = dir.run(&["lint", "profile.yaml", "--machine-catalog", "types.csv", "-f", "json"]);
    let report: Value = serde_json::from_str(&report.stdout).unwrap();
    let rules =
        report["findings"].as_array().unwrap().iter().map(|found| found["rule"].as_str().unwrap());
    rules.filter(|rule| rule_prefixes.iter().any(|prefix| rule.starts_with(prefix))).count()
}

#[test]
#[ignore = "slow sweep"]
fn gardener_admits_exactly_the_pairs_that_boot() {
    for seed in 0..count_seeds(48, 600) {
        let mut rng = Rng::with_seed(seed);
        let cloud = &CLOUDS[seed as usize % CLOUDS.len()];
        let machines: Vec<_> =
            (0..rng.usize(3..7)).map(|index| Machine::generate(&mut rng, cloud, index)).collect();
        let releases = 1..rng.usize(2..5);
        let images: Vec<_> =
            releases.flat_map(|number| generate_release(&mut rng, cloud, number)).collect();
        let legacy = write_profile(cloud, &machines, &images);
        let dir = Dir::with(&[
            ("profile.yaml", &legacy),
            ("types.csv", &write_catalog(cloud, &machines)),
        ]);
        let mut options = vec![
            format!("--capability={}={}", cloud.capability, cloud.values.join(",")),
            "--suggested".to_owned(),
        ];
        // Only the operator can correct a generation that a name gets wrong.
        let is_misleading = |image: &&Image| cloud.is_exclusive && image.is_misnamed;
        let state = |image: &Image| {
            let values =
                Vec::from_iter(image.values.iter().map(|value| cloud.values[*value])).join(",");
            format!(
                "--set-image={}={values}:linux:{}:{}",
                cloud.capability, image.release, image.architecture
            )
        };
        options.extend(images.iter().filter(is_misleading).map(state));
        let mut first = vec!["migrate", "profile.yaml", "--machine-catalog=types.csv", "--write"];
        first.extend(options.iter().map(String::as_str));
        let ran = dir.run(&first);
        let context = format!("seed {seed}: {first:?}\n{legacy}\n{}", ran.stderr);
        assert_eq!(ran.exit.code(), 0, "{context}");
        for machine in &machines {
            for image in images.iter().filter(|image| machine.can_boot(image)) {
                let selected = select_image(&dir, &machine.name, &image.release);
                assert!(selected.is_some(), "{} loses {}, {context}", machine.name, image.release);
            }
        }
        options.extend(images.iter().filter(|image| image.is_opaque).map(state));
        let mut args = vec!["migrate", "profile.yaml", "--machine-catalog=types.csv", "--write"];
        args.extend(options.iter().map(String::as_str));
        let ran = dir.run(&args);
        let context = format!("seed {seed}: {args:?}\n{legacy}\n{}", ran.stderr);
        assert_eq!(ran.exit.code(), 0, "{context}");
        assert!(!ran.stderr.contains("is unknown"), "{context}");
        let has_misnamed = images.iter().any(|image| image.is_misnamed);
        let has_unserved =
            machines.iter().any(|machine| !images.iter().any(|image| machine.can_boot(image)));
        assert!(has_misnamed || has_unserved || !ran.stderr.contains("Left to do"), "{context}");
        for (machine, image) in
            machines.iter().flat_map(|machine| images.iter().map(move |image| (machine, image)))
        {
            let selected = select_image(&dir, &machine.name, &image.release);
            let selected = selected
                .map(|reference| images.iter().find(|own| own.reference == reference).unwrap());
            let pair = format!("{} with {}, {context}", machine.name, image.release);
            assert!(
                selected.is_none_or(|own| own.release == image.release && machine.can_boot(own)),
                "{pair}"
            );
            assert!(selected.is_some() || !machine.can_boot(image), "{pair}");
        }
        assert_eq!(
            count_warnings(&dir, &["provider/", "design/catalog", "design/name"]),
            if has_misnamed { count_warnings(&dir, &["provider/misnamed-artifact"]) } else { 0 },
            "{context}"
        );
        let migrated = std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
        assert_eq!(dir.run(&args).exit.code(), 0, "{context}");
        assert_eq!(
            std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap(),
            migrated,
            "{context}"
        );
    }
}
