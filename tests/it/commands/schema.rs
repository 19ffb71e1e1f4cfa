//! Compares the editor schemas with strict decoding on real, recorded and mutated objects. The
//! decoder must reject whatever a schema rejects. For wrong types and field names, the converse
//! holds too.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::schema::{Type, root};
use cpcap_base::model::shape;
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::provider;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::part::{ProviderConfigSection, Webhook};
use cpcap_output::schemas;
use jsonschema::Validator;
use regex::Regex;
use serde_json::{Value, json};

use crate::common::recorded;

struct Schemas(BTreeMap<String, Validator>);

impl Schemas {
    fn new() -> Self {
        let validator =
            |name: &str| jsonschema::draft202012::new(&schemas::find(name).unwrap()).unwrap();
        Self(
            schemas::names()
                .into_iter()
                .map(|(name, _)| (name.clone(), validator(&name)))
                .collect(),
        )
    }

    /// Returns the first error from the schema for the object's kind.
    fn display_message(&self, object: &Value) -> Result<(), String> {
        let kind = object["kind"].as_str().unwrap().to_lowercase();
        let output = self.0[&kind]
            .validate(object)
            .map_err(|error| format!("{}: {error}", error.instance_path()));
        // The combined schema must agree.
        let manifest = self.0["manifest"].is_valid(object);
        assert_eq!(output.is_ok(), manifest, "{output:?}\n{object}");
        output
    }
}

/// Returns an object's decoding errors, and whether a schema can detect all of them.
struct Decoded {
    accepts: bool,
    plain: bool,
}

/// The configurations of a Shoot in which an unknown field is an error, with their types.
fn strict_shoot_configs<'t>(item: &DecodedObject<'t>) -> Vec<(Cursor<'t>, &'static Type)> {
    let spec = item.cursor().field("spec");
    let provider = spec.field("provider");
    let networking = spec.field("networking");
    let name = *provider.field("type").string();
    let mut configs = vec![(provider.field("controlPlaneConfig"), "ControlPlaneConfig")];
    if name != "ironcore-metal" {
        configs.push((provider.field("infrastructureConfig"), "InfrastructureConfig"));
    }
    if !matches!(name, "ironcore-metal" | "stackit") {
        let pools = provider.field("workers").list(|pool| pool.field("providerConfig"));
        configs.extend(pools.iter().map(|config| (*config, "WorkerConfig")));
    }
    configs.push((networking.field("providerConfig"), "NetworkConfig"));
    let find_type = |kind: &str| {
        let group = match kind {
            "NetworkConfig" => format!("{}.networking", *networking.field("type").string()),
            _ => format!("{name}.provider"),
        };
        let api_version = format!("{group}.extensions.gardener.cloud/v1alpha1");
        find_config_type(&api_version, kind)
    };
    let addons = spec.field("extensions").list(|entry| {
        let (api_version, kind) = match *entry.field("type").string() {
            _ if entry.field("disabled").boolean().value == Some(true) => return None,
            "registry-cache" => ("registry.extensions.gardener.cloud/v1alpha3", "RegistryConfig"),
            "registry-mirror" => ("mirror.extensions.gardener.cloud/v1alpha1", "MirrorConfig"),
            "shoot-networking-filter" => (
                "shoot-networking-filter.extensions.config.gardener.cloud/v1alpha1",
                "Configuration",
            ),
            _ => return None,
        };
        Some((entry.field("providerConfig"), find_config_type(api_version, kind)?))
    });
    configs
        .into_iter()
        .filter_map(|(config, kind)| Some((config, find_type(kind)?)))
        .chain(addons.value.into_iter().flatten())
        .collect()
}

fn find_config_type(api_version: &str, kind: &str) -> Option<&'static Type> {
    let header = json!({"apiVersion": api_version, "kind": kind}).to_string();
    let documents = cpcap_base::yaml::read(&header);
    schemas::provider_config_type(&documents[0].tree, documents[0].tree.root()?)
}

fn decoded(item: &DecodedObject<'_>, sources: &Sources) -> Decoded {
    let tree = &item.document.tree;
    let kind = match item.body {
        ObjectSpec::CloudProfile(_) => "CloudProfile",
        ObjectSpec::NamespacedCloudProfile(_) => "NamespacedCloudProfile",
        ObjectSpec::Shoot(_) => "Shoot",
    };
    let mut problems = shape::check(tree, item.object.node, root(kind).unwrap());
    for (config, schema) in strict_shoot_configs(item) {
        if let Some(node) = config.node() {
            problems.extend(shape::check(tree, node, schema));
        }
    }
    let mut rejected = false;
    if let Some(provider) = provider_of(item) {
        let text = sources.get(item.file).text();
        let part = ProviderConfigSection::read(tree, text, item.object.node, provider);
        if let Some(part) = part {
            rejected = part.undecodable(Webhook::Validator).is_some();
            // Without `apiVersion` and `kind`, a schema cannot identify the provider.
            let header = &tree.to_json(item.object.node)["spec"]["providerConfig"];
            if header["apiVersion"] == provider.api_version
                && header["kind"] == "CloudProfileConfig"
            {
                problems.extend(part.problems);
            }
        }
    }
    let plain = |kind: &ShapeKind| {
        matches!(kind, ShapeKind::UnknownField { .. } | ShapeKind::WrongType { .. })
    };
    Decoded {
        accepts: problems.is_empty() && !rejected,
        plain: problems.iter().any(|problem| plain(&problem.kind)),
    }
}

/// Finds the provider by `spec.type` or, for a NamespacedCloudProfile, by its `providerConfig`.
fn provider_of(item: &DecodedObject<'_>) -> Option<&'static Provider> {
    let json = item.document.tree.to_json(item.object.node);
    match item.body {
        ObjectSpec::CloudProfile(_) => provider::find(json["spec"]["type"].as_str()?),
        ObjectSpec::NamespacedCloudProfile(_) => {
            let name = json["spec"]["providerConfig"]["apiVersion"].as_str()?.to_owned();
            provider::ALL.iter().find(|provider| provider.api_version == name).copied()
        }
        ObjectSpec::Shoot(_) => None,
    }
}

/// Compares schema and decoder on each object. Returns the total and the number that both reject.
fn compare(schemas: &Schemas, name: &str, text: &str) -> (usize, usize) {
    let mut sources = Sources::default();
    let inputs = [InputFile { file: sources.add(Source::new("object.yaml", text)), fault: None }];
    let files = parse_files(&sources, &inputs);
    let landscape = Landscape::new(&files);
    let mut counts = (0, 0);
    for item in &landscape.items {
        let object = item.document.tree.to_json(item.object.node);
        // Items of a typed List may omit `apiVersion` and `kind`.
        if object["kind"].is_null() || object["apiVersion"].is_null() {
            continue;
        }
        let output = schemas.display_message(&object);
        let decoded = decoded(item, &sources);
        counts.0 += 1;
        if let Err(error) = &output {
            // The decoder takes a template expression for any value, which a schema cannot do.
            assert!(
                !decoded.accepts || error.contains("\"{{"),
                "{name}: the schema rejects what the decoder accepts: {error}\n{text}"
            );
            counts.1 += 1;
        }
        assert!(
            !(decoded.plain && output.is_ok()),
            "{name}: the schema accepts a wrong type or an unknown field\n{text}"
        );
    }
    counts
}

/// Returns the manifests of the recorded Gardener responses.
fn recorded_texts() -> Vec<(String, String)> {
    let mut found = Vec::new();
    for name in recorded::names() {
        for case in recorded::sample_cases(&name) {
            let texts = ["object", "old", "profile", "parent", "namespaced"]
                .iter()
                .filter_map(|name| case["input"][name].as_str());
            found.extend(texts.map(|text| (case["id"].to_string(), text.to_owned())));
        }
    }
    found
}

#[test]
#[ignore = "slow sweep"]
fn recorded_objects() {
    let schemas = Schemas::new();
    let mut counts = (0, 0);
    for (id, text) in recorded_texts() {
        let (all, rejected) = compare(&schemas, &id, &text);
        counts = (counts.0 + all, counts.1 + rejected);
    }
    println!("recorded objects: {}, rejected by both: {}", counts.0, counts.1);
    assert!(counts.0 > 1000 && counts.1 > 5, "{counts:?}");
}

#[test]
fn schemas_agree_with_the_decoder_on_extension_configs() {
    let schemas = Schemas::new();
    let cases = ["extension-configs", "addon-configs"].map(recorded::cases).concat();
    let rejected = cases.iter().step_by(3).map(|case| {
        let text = case["input"]["object"].as_str().unwrap();
        compare(&schemas, &case["id"].to_string(), text).1
    });
    assert!(rejected.sum::<usize>() > 10);
}

#[test]
#[ignore = "requires CPCAP_REAL"]
fn schemas_agree_with_the_decoder_on_public_files() {
    let directory = recorded::required_real_files();
    let schemas = Schemas::new();
    let mut counts = (0, 0);
    for case in recorded::cases("real") {
        let file = case["input"]["file"].as_str().unwrap();
        let file = directory.join(file.strip_prefix("real/").unwrap());
        let (all, rejected) = compare(
            &schemas,
            &file.display().to_string(),
            &std::fs::read_to_string(&file).unwrap(),
        );
        counts = (counts.0 + all, counts.1 + rejected);
    }
    println!("objects of real files: {}, rejected by both: {}", counts.0, counts.1);
    assert!(counts.0 > 20, "{counts:?}");
}

/// Replaces each value with one of every other type, and adds an unknown field to each map.
#[test]
#[ignore = "slow sweep"]
fn mutated_objects() {
    let schemas = Schemas::new();
    let mut counts = (0, 0);
    for file in [
        "capability.yaml",
        "legacy.yaml",
        "shoot.yaml",
        "../../examples/valid.yaml",
        "../../examples/namespaced.yaml",
        "../artifacts/profile.yaml",
    ] {
        let text = std::fs::read_to_string(
            crate::common::root().join("testdata/fixtures/small").join(file),
        )
        .unwrap();
        let mut sources = Sources::default();
        let inputs = [InputFile { file: sources.add(Source::new(file, text)), fault: None }];
        let files = parse_files(&sources, &inputs);
        let landscape = Landscape::new(&files);
        for item in &landscape.items {
            let object = item.document.tree.to_json(item.object.node);
            let mut paths = Vec::new();
            pointers(&object, String::new(), &mut paths);
            // Changing `apiVersion` or `kind` would select a different schema.
            for path in
                paths.iter().filter(|path| !["", "/kind", "/apiVersion"].contains(&path.as_str()))
            {
                for value in mutants(object.pointer(path).unwrap()) {
                    let mut mutant = object.clone();
                    *mutant.pointer_mut(path).unwrap() = value;
                    let (all, rejected) =
                        compare(&schemas, &format!("{file} {path}"), &mutant.to_string());
                    counts = (counts.0 + all, counts.1 + rejected);
                }
            }
        }
    }
    println!("mutated objects: {}, rejected by both: {}", counts.0, counts.1);
    assert!(counts.0 > 2000 && counts.1 > 1000, "{counts:?}");
}

fn pointers(value: &Value, at: String, found: &mut Vec<String>) {
    match value {
        Value::Array(items) => items
            .iter()
            .enumerate()
            .take(2)
            .for_each(|(index, item)| pointers(item, format!("{at}/{index}"), found)),
        Value::Object(map) => {
            map.iter().for_each(|(key, value)| {
                pointers(
                    value,
                    format!("{at}/{}", key.replace('~', "~0").replace('/', "~1")),
                    found,
                );
            });
        }
        _ => {}
    }
    found.push(at);
}

fn mutants(value: &Value) -> Vec<Value> {
    let mut mutants = vec![
        Value::Null,
        json!(true),
        json!(""),
        json!("text"),
        json!("10Gi"),
        json!("1h30m"),
        json!("2026-01-01T0:00:00,5+24:60"),
        json!("2026-02-31T00:00:00Z"),
        json!(0),
        json!(1.0),
        json!(1.5),
        json!(1e20),
        json!(-3_000_000_000_i64),
        json!(9_223_372_036_854_775_807_i64),
        json!([]),
        json!(["x"]),
        json!([null]),
        json!({}),
        json!({"x": "y"}),
        json!({"x": null}),
    ];
    if let Value::Object(map) = value {
        let mut map = map.clone();
        map.insert("unknownField".to_owned(), json!("x"));
        mutants.push(Value::Object(map));
    }
    mutants
}

/// A schema may reject a formatted string only if the decoder does.
#[test]
fn formatted_strings() {
    let schemas = Schemas::new();
    let object = |cpu: &str, time: &str, timeout: &str| {
        json!({
            "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile",
            "spec": {
                "kubernetes": {"versions": [{"version": "1.33.0", "expirationDate": time}]},
                "machineTypes": [{"name": "m", "cpu": cpu, "machineControllerManager": {"machineCreationTimeout": timeout}}],
            },
        })
    };
    let mut counts = [0, 0];
    for case in recorded::cases("values") {
        let what = case["input"]["what"].as_str().unwrap();
        let text = case["input"]["text"].as_str().unwrap();
        let (cpu, time, timeout) = match what {
            "quantity" => (text, "2026-01-01T00:00:00Z", "1h"),
            "time" => ("1", text, "1h"),
            "duration" => ("1", "2026-01-01T00:00:00Z", text),
            _ => continue,
        };
        let output = schemas.display_message(&object(cpu, time, timeout));
        let valid = case["expect"]["valid"].as_bool().unwrap();
        assert!(!valid || output.is_ok(), "{what} {text:?}: {output:?}");
        counts[usize::from(output.is_ok())] += 1;
    }
    assert!(counts[0] > 5 && counts[1] > 20, "{counts:?}");
}

/// All patterns of a schema.
fn patterns(schema: &Value, found: &mut BTreeSet<String>) {
    match schema {
        Value::Array(items) => items.iter().for_each(|item| patterns(item, found)),
        Value::Object(map) => {
            if let Some(Value::String(pattern)) = map.get("pattern") {
                found.insert(pattern.clone());
            }
            map.values().for_each(|value| patterns(value, found));
        }
        _ => {}
    }
}

/// Patterns must be portable: Go and Rust lack look-around, and JavaScript lacks inline flags and
/// some character classes.
#[test]
fn patterns_are_portable() {
    let mut found = BTreeSet::new();
    for entry in std::fs::read_dir(crate::common::root().join("docs/schemas")).unwrap() {
        let text = std::fs::read_to_string(entry.unwrap().path()).unwrap();
        patterns(&serde_json::from_str(&text).unwrap(), &mut found);
    }
    assert!(found.len() >= 3, "{found:?}");
    for pattern in &found {
        let built = Regex::new(pattern);
        assert!(built.is_ok(), "{pattern}: {built:?}");
        assert!(!pattern.contains("(?"), "{pattern}");
        let escaped =
            |rest: &str| [".", "+", "xA0", "x85"].iter().any(|known| rest.starts_with(known));
        assert!(pattern.split('\\').skip(1).all(escaped), "{pattern}");
    }
}

/// Compares the quantity pattern with the parser on all short strings and the recorded values.
#[test]
fn the_pattern_of_quantities_is_exact() {
    let schema = schemas::find("cloudprofile").unwrap();
    let pattern = schema["$defs"]["v1beta1.MachineType"]["properties"]["cpu"]["pattern"].as_str();
    let pattern = Regex::new(pattern.unwrap()).unwrap();
    let mut texts = vec![String::new()];
    let mut last = 0;
    for _ in 0..4 {
        let longer = last..texts.len();
        last = texts.len();
        for at in longer {
            for c in "+-.05eEGPimk \t\u{a0}\u{2009}\u{200b}é".chars() {
                texts.push(format!("{}{c}", texts[at]));
            }
        }
    }
    texts.extend(
        ["e-9", "e-10", "1e-10", "e-09", "0e00", "128974848", "12e6Gi", "1.5Gi "]
            .map(str::to_owned),
    );
    let recorded = recorded::cases("values");
    texts.extend(recorded.iter().map(|case| case["input"]["text"].as_str().unwrap().to_owned()));
    for text in texts {
        let read = Quantity::decode(&text);
        assert_eq!(pattern.is_match(&text), read.is_ok(), "{text:?}: {read:?}");
    }
}

/// The combined schema validates each object by its kind, including List items.
#[test]
fn manifests() {
    let schemas = Schemas::new();
    let manifest = &schemas.0["manifest"];
    let profile = |extra: &str| json!({"apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "spec": {"type": "x", extra: null}});
    assert!(
        manifest.is_valid(&json!({"apiVersion": "v1", "kind": "ConfigMap", "data": {"a": "b"}}))
    );
    assert!(manifest.is_valid(&profile("regions")));
    assert!(!manifest.is_valid(&profile("region")));
    let list = |kind: &str, version: &str, item: Value| json!({"apiVersion": version, "kind": kind, "items": [item]});
    assert!(manifest.is_valid(&list("List", "v1", profile("regions"))));
    assert!(!manifest.is_valid(&list("List", "v1", profile("region"))));
    assert!(!manifest.is_valid(&list(
        "CloudProfileList",
        "core.gardener.cloud/v1beta1",
        profile("region")
    )));
}

/// Schemas suggest the known values of an enumeration, and leave validation to `lint`.
#[test]
fn enum_values_are_suggested() {
    let schema = schemas::find("cloudprofile").unwrap();
    let field = |item: &str, name: &str| schema["$defs"][item]["properties"][name].clone();
    let classification = field("v1beta1.ExpirableVersion", "classification");
    assert_eq!(
        classification["anyOf"][0]["enum"],
        json!(["preview", "supported", "deprecated", "expired"])
    );
    assert!(classification["description"].as_str().unwrap().contains("preview"));
    assert_eq!(
        field("v1beta1.MachineImageVersion", "architectures")["items"]["anyOf"][0]["enum"],
        json!(["amd64", "arm64"])
    );
}
