//! Equivalent legacy and capability profiles give workers the same provider image.

use cpcap_analysis::landscape::{InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::effective;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::lookup::{Artifact, Catalog, NoArtifact};
use cpcap_gardener::provider::part::ProviderConfigSection;
use fastrand::Rng;
use serde_json::{Map, Value, json};

const ARCHITECTURES: [&str; 2] = ["amd64", "arm64"];
const REGIONS: [&str; 3] = ["north", "south", "west"];
const IMAGES: [&str; 2] = ["gardenlinux", "suse-chost"];
const VERSIONS: [&str; 3] = ["1.0.0", "1.1.0", "2.0.0"];

/// A provider's format for image references.
struct ImageFormat {
    provider: &'static str,
    /// Generates the legacy entries of one version, without the `version` field.
    old: fn(&mut Rng) -> Vec<Value>,
    /// Converts them to equivalent flavors.
    flavors: fn(&[Value]) -> Vec<Value>,
    vocabulary: fn() -> Value,
    /// Whether arm64 machine types can be looked up.
    knows_arm64: bool,
}

const FORMS: [ImageFormat; 5] = [
    ImageFormat {
        provider: "aws",
        old: |rng| vec![regions(rng, "ami", true)],
        flavors: by_architecture,
        vocabulary: plain,
        knows_arm64: true,
    },
    ImageFormat {
        provider: "openstack",
        old: openstack,
        flavors: by_architecture,
        vocabulary: plain,
        knows_arm64: true,
    },
    ImageFormat {
        provider: "gcp",
        old: gcp,
        flavors: |entries| entries.iter().map(flavor).collect(),
        vocabulary: plain,
        knows_arm64: true,
    },
    ImageFormat {
        provider: "azure",
        old: azure,
        flavors: |entries| entries.iter().map(flavor).collect(),
        vocabulary: with_networking,
        knows_arm64: true,
    },
    // The legacy format is for amd64, whatever the machine type is.
    ImageFormat {
        provider: "alicloud",
        old: |rng| vec![regions(rng, "id", false)],
        flavors: by_architecture,
        vocabulary: plain,
        knows_arm64: false,
    },
];

fn plain() -> Value {
    json!([{"name": "architecture", "values": ARCHITECTURES}])
}

fn with_networking() -> Value {
    json!([{"name": "architecture", "values": ARCHITECTURES}, {"name": "azure-networking", "values": ["accelerated", "basic"]}])
}

fn name(rng: &mut Rng) -> String {
    format!("artifact-{}", rng.u32(..))
}

/// Sets a random legacy architecture, or omits it to imply amd64.
fn set_random_architecture(rng: &mut Rng, entry: &mut Value) {
    match rng.u8(..3) {
        0 => {}
        other => entry["architecture"] = json!(ARCHITECTURES[usize::from(other - 1)]),
    }
}

/// Generates regional images. With `architectures`, a region may be listed twice for the same one.
fn regions(rng: &mut Rng, field: &str, architectures: bool) -> Value {
    let mut all = Vec::new();
    for region in REGIONS.into_iter().chain(["elsewhere"]) {
        for _ in 0..rng.usize(..if architectures { 4 } else { 2 }) {
            let mut mapping = json!({"name": region, field: name(rng)});
            if architectures {
                set_random_architecture(rng, &mut mapping);
            }
            all.push(mapping);
        }
    }
    rng.shuffle(&mut all);
    json!({"regions": all})
}

/// Some versions have a global name, with or without regions.
fn openstack(rng: &mut Rng) -> Vec<Value> {
    let mut entry = if rng.u8(..4) == 0 { json!({}) } else { regions(rng, "id", true) };
    if rng.bool() {
        entry["image"] = json!(name(rng));
    }
    vec![entry]
}

/// One entry per architecture, sometimes with a duplicate.
fn gcp(rng: &mut Rng) -> Vec<Value> {
    let entry = |rng: &mut Rng| {
        let mut entry = json!({"image": name(rng)});
        set_random_architecture(rng, &mut entry);
        entry
    };
    (0..rng.usize(1..4)).map(|_| entry(rng)).collect()
}

fn azure(rng: &mut Rng) -> Vec<Value> {
    let entry = |rng: &mut Rng| {
        let field =
            *rng.choice(&["urn", "id", "communityGalleryImageID", "sharedGalleryImageID"]).unwrap();
        let mut entry = json!({field: name(rng)});
        set_random_architecture(rng, &mut entry);
        if rng.bool() {
            entry["acceleratedNetworking"] = json!(rng.bool());
        }
        if rng.u8(..3) == 0 {
            entry["skipMarketplaceAgreement"] = json!(rng.bool());
        }
        entry
    };
    (0..rng.usize(1..4)).map(|_| entry(rng)).collect()
}

fn architecture(value: &Value) -> &str {
    value["architecture"].as_str().unwrap_or("amd64")
}

/// One flavor per regional architecture, including any global image name. A global name alone
/// yields an amd64 flavor.
fn by_architecture(entries: &[Value]) -> Vec<Value> {
    let entry = &entries[0];
    let mappings = || entry["regions"].as_array().into_iter().flatten();
    let flavor = |name: &&str| {
        let mut regions: Vec<Value> =
            mappings().filter(|mapping| architecture(mapping) == *name).cloned().collect();
        regions
            .iter_mut()
            .for_each(|mapping| drop(mapping.as_object_mut().unwrap().remove("architecture")));
        let global_alone =
            mappings().next().is_none() && entry.get("image").is_some() && *name == "amd64";
        if regions.is_empty() && !global_alone {
            return None;
        }
        let mut flavor = json!({"capabilities": {"architecture": [name]}, "regions": regions});
        if let Some(image) = entry.get("image") {
            flavor["image"] = image.clone();
        }
        Some(flavor)
    };
    ARCHITECTURES.iter().filter_map(flavor).collect()
}

/// Converts an entry to a flavor. Accelerated Azure images support all networking values.
fn flavor(entry: &Value) -> Value {
    let mut flavor = entry.as_object().unwrap().clone();
    let networking = if entry["acceleratedNetworking"] == true {
        json!(["accelerated", "basic"])
    } else {
        json!(["basic"])
    };
    let mut capabilities = json!({"architecture": [architecture(entry)]});
    if entry.get("image").is_none() {
        capabilities["azure-networking"] = networking;
    }
    flavor.retain(|field, _| field != "architecture" && field != "acceleratedNetworking");
    flavor.insert("capabilities".to_owned(), capabilities);
    Value::Object(flavor)
}

/// Three equivalent profiles: legacy, capabilities with legacy provider entries, and capabilities
/// with flavors.
fn profiles(form: &ImageFormat, rng: &mut Rng) -> [Value; 3] {
    let (mut old, mut new, mut core) = (Vec::new(), Vec::new(), Vec::new());
    for image in IMAGES {
        let mut old_versions = Vec::new();
        let mut new_versions = Vec::new();
        for version in VERSIONS {
            // Some versions are not in `providerConfig`.
            if rng.u8(..6) == 0 {
                continue;
            }
            let numbered = |mut entry: Value| {
                entry["version"] = json!(version);
                entry
            };
            let entries = (form.old)(rng);
            new_versions.push(numbered(json!({"capabilityFlavors": (form.flavors)(&entries)})));
            old_versions.extend(entries.into_iter().map(numbered));
        }
        old.push(json!({"name": image, "versions": old_versions}));
        new.push(json!({"name": image, "versions": new_versions}));
        core.push(
            json!({"name": image, "versions": VERSIONS.map(|version| json!({"version": version}))}),
        );
    }
    let machine_types = |capabilities: bool| -> Vec<Value> {
        let machine_type = |name: &&str| {
            let mut machine_type = json!({"name": name, "cpu": "2", "gpu": "0", "memory": "8Gi"});
            if capabilities {
                machine_type["capabilities"] = json!({"architecture": [name]});
            } else {
                machine_type["architecture"] = json!(name);
            }
            machine_type
        };
        ARCHITECTURES.iter().map(machine_type).collect()
    };
    let profile = |vocabulary: Option<Value>, images: &[Value]| {
        let mut spec = Map::new();
        spec.insert("type".to_owned(), json!(form.provider));
        spec.insert("regions".to_owned(), REGIONS.map(|region| json!({"name": region})).into());
        spec.insert("machineTypes".to_owned(), machine_types(vocabulary.is_some()).into());
        spec.insert("machineImages".to_owned(), core.clone().into());
        spec.extend(vocabulary.map(|vocabulary| ("machineCapabilities".to_owned(), vocabulary)));
        let api_version = format!("{}.provider.extensions.gardener.cloud/v1alpha1", form.provider);
        let part = json!({"apiVersion": api_version, "kind": "CloudProfileConfig", "machineImages": images});
        spec.insert("providerConfig".to_owned(), part);
        json!({"apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "metadata": {"name": "twin"}, "spec": spec})
    };
    [
        profile(None, &old),
        profile(Some((form.vocabulary)()), &old),
        profile(Some((form.vocabulary)()), &new),
    ]
}

/// A worker's provider image, or a format-independent reason why there is none.
fn answer(found: Result<Artifact<'_>, NoArtifact>) -> Result<String, &'static str> {
    match found {
        Ok(artifact) => Ok(format!(
            "{:?} {:?}",
            artifact.names().collect::<Vec<_>>(),
            artifact.skip_marketplace_agreement
        )),
        Err(NoArtifact::Ambiguous(flavors)) => Err(if flavors.len() == 2 {
            "2 cannot be told apart"
        } else {
            "more cannot be told apart"
        }),
        // Whether a flavor is incompatible or absent depends on the format.
        Err(NoArtifact::Absent(_) | NoArtifact::Incompatible { .. }) => Err("none"),
        Err(other) => panic!("{other:?}"),
    }
}

/// Looks up all machine types, images, versions and regions. `pool` maps a machine type's
/// architecture to the pool's.
fn look_up_all(
    profile: &Value,
    form: &ImageFormat,
    pool: fn(&'static str) -> &'static str,
) -> Vec<(String, Result<String, &'static str>)> {
    let mut sources = Sources::default();
    let inputs = [InputFile {
        file: sources.add(Source::new("twin.json", profile.to_string())),
        fault: None,
    }];
    let files = parse_files(&sources, &inputs);
    let landscape = Landscape::new(&files);
    let item = &landscape.items[0];
    assert!(item.shape.is_empty());
    let ObjectSpec::CloudProfile(written) = &item.body else { panic!("not a CloudProfile") };
    let provider: &'static Provider = cpcap_gardener::provider::find(form.provider).unwrap();
    let part =
        ProviderConfigSection::read(&item.document.tree, item.text, item.object.node, provider)
            .unwrap();
    assert!(
        part.undecodable(cpcap_gardener::provider::part::Webhook::Validator).is_none(),
        "{profile}"
    );
    let mut mutated = (**written).clone();
    provider.mutate(&mut mutated, Some(&part)).unwrap();
    let stored = effective::stored(&mutated);
    let catalog = Catalog::new(provider, &stored, &part.config);
    let mut answers = Vec::new();
    for machine_type in &ARCHITECTURES[..if form.knows_arm64 { 2 } else { 1 }] {
        for image in IMAGES.into_iter().chain(["unknown"]) {
            for version in VERSIONS {
                for region in REGIONS {
                    let found =
                        catalog.find(image, version, region, machine_type, pool(machine_type));
                    answers.push((
                        format!("{machine_type} {image} {version} {region}"),
                        answer(found),
                    ));
                }
            }
        }
    }
    answers
}

#[test]
#[ignore = "slow sweep"]
fn equivalent_profiles_select_the_same_images() {
    for form in &FORMS {
        let mut rng = Rng::with_seed(33);
        let mut with = 0;
        let mut without = 0;
        let mut undecided = 0;
        for _ in 0..100 {
            let [legacy, mixed, new] = profiles(form, &mut rng);
            let wanted = look_up_all(&legacy, form, |own| own);
            assert_eq!(
                look_up_all(&mixed, form, |own| own),
                wanted,
                "{} with the legacy format beside a vocabulary: {mixed}\n{legacy}",
                form.provider
            );
            assert_eq!(
                look_up_all(&new, form, |own| own),
                wanted,
                "{} with flavors: {new}\n{legacy}",
                form.provider
            );
            // A machine type's own architecture overrides the pool's.
            let other = |own: &'static str| if own == "amd64" { "arm64" } else { "amd64" };
            assert_eq!(
                look_up_all(&new, form, other),
                wanted,
                "{} with another architecture of the pool",
                form.provider
            );
            for (_, answer) in wanted {
                match answer {
                    Ok(_) => with += 1,
                    Err("none") => without += 1,
                    Err(_) => undecided += 1,
                }
            }
        }
        assert!(
            with > 500 && without > 500,
            "{}: the profiles exercise one side only: {with} and {without}",
            form.provider
        );
        assert_eq!(
            undecided > 50,
            matches!(form.provider, "gcp" | "azure"),
            "{}: {undecided} are ambiguous",
            form.provider
        );
    }
}
