//! Compares cpcap's tables with the fields, versions and features of a release.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use cpcap_base::config::Gates;
use cpcap_base::config::release::ReleaseEffect::{AddsField, RemovesField};
use cpcap_base::config::release::{Behavior, CHANGES, GardenerRelease};
use cpcap_base::model::schema::{self, Shape, Type};
use cpcap_gardener::shoot::validation::shoot_config_types;
use serde_json::{Value, json};

use super::{assert_none, fresh_recording, recordings};
use crate::common::{golden, recorded, root};

fn all_facts() -> Vec<(GardenerRelease, Value)> {
    let facts = recordings()
        .into_iter()
        .map(|directory| recorded::read_lines(&directory, "facts").remove(0));
    facts.map(|facts| (facts["gardener"].as_str().unwrap().parse().unwrap(), facts)).collect()
}

/// Maps the path of each value to its type, in the recorder's notation.
type FieldTypes = BTreeMap<String, String>;

fn list_fields(root: &'static Type) -> FieldTypes {
    fn collect(path: String, shape: Shape, fields: &mut FieldTypes) {
        match shape {
            Shape::List(inner) => collect(path + "[]", *inner, fields),
            Shape::Map(inner) => collect(path + ".*", *inner, fields),
            Shape::Object(Type { fields: [], .. }) => _ = fields.insert(path, "struct".to_owned()),
            Shape::Object(object) => {
                for field in object.fields {
                    collect(format!("{path}.{}", field.name), field.shape, fields);
                }
            }
            scalar => _ = fields.insert(path, format!("{scalar:?}").to_lowercase()),
        }
    }
    let mut fields = FieldTypes::new();
    for field in root.fields {
        collect(field.name.to_owned(), field.shape, &mut fields);
    }
    fields
}

fn compare_fields(label: &str, known: &FieldTypes, recorded: &Value) -> Vec<String> {
    let recorded: FieldTypes = serde_json::from_value(recorded.clone()).unwrap();
    let paths: BTreeSet<&String> = known.keys().chain(recorded.keys()).collect();
    paths
        .into_iter()
        .filter(|path| known.get(*path) != recorded.get(*path))
        .map(|path| {
            let [ours, theirs] =
                [known, &recorded].map(|fields| fields.get(path).map_or("absent", String::as_str));
            format!("{label} {path}: {theirs} upstream, {ours} in cpcap")
        })
        .collect()
}

fn is_absent_in(release: GardenerRelease, kind: &str, path: &str) -> bool {
    // The table does not repeat a profile's fields for the merged status.
    let (kind, path) = match path.strip_prefix("status.cloudProfileSpec") {
        Some(rest) => ("CloudProfile", format!("spec{rest}")),
        None => (kind, path.to_owned()),
    };
    CHANGES.iter().any(|change| {
        let (kinds, field) = match change.effect {
            AddsField(kinds, field) if release < change.release => (kinds, field),
            RemovesField(kinds, field, _) if release >= change.release => (kinds, field),
            _ => return false,
        };
        kinds.contains(&kind)
            && path.strip_prefix(field).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    })
}

#[test]
fn fields_agree() {
    let mut differences = Vec::new();
    for (release, facts) in all_facts() {
        for (kind, recorded) in facts["fields"].as_object().unwrap() {
            let mut known = list_fields(schema::root(kind).unwrap());
            known.retain(|path, _| !is_absent_in(release, kind, path));
            differences.extend(compare_fields(&format!("{release} {kind}"), &known, recorded));
        }
    }
    assert_none(&differences);
}

#[test]
fn extension_fields_agree() {
    let mut differences = Vec::new();
    for (_, facts) in all_facts() {
        for (name, extension) in facts["extensions"].as_object().unwrap() {
            let provider = cpcap_gardener::provider::find(name).unwrap();
            let mut types: BTreeMap<&str, &Type> = provider.others.iter().copied().collect();
            types.insert("CloudProfileConfig", provider.config.unwrap());
            types.extend(
                shoot_config_types(name).unwrap().map(|config| (config.kind, config.schema)),
            );
            for (kind, recorded) in extension["fields"].as_object().unwrap() {
                let known = list_fields(types[kind.as_str()]);
                differences.extend(compare_fields(&format!("{name} {kind}"), &known, recorded));
            }
        }
    }
    assert_none(&differences);
}

#[test]
fn kubernetes_versions_agree() {
    for (release, facts) in all_facts() {
        let known: Value =
            release.kubernetes_minors().unwrap().map(|minor| format!("1.{minor}")).collect();
        assert_eq!(known, facts["kubernetesVersions"], "{release}");
    }
}

#[test]
fn gardener_feature_gates_agree() {
    let mut differences = Vec::new();
    for (release, facts) in all_facts() {
        for (name, recorded) in facts["gates"].as_object().unwrap() {
            let known = match name.as_str() {
                // It affects only Seeds.
                "AllowlistSeedReferences" => continue,
                "DisableNginxIngressInShoot" => json!({
                    "default": release.has(Behavior::NginxIngressOffByDefault),
                    "locked": release.has(Behavior::NginxIngressGateLocked),
                }),
                _ if cpcap_base::config::known_gate(name).is_err() => Value::Null,
                _ => {
                    let default = Gates::for_version(release.minor()).is_on(name);
                    json!({"default": default, "locked": false})
                }
            };
            if known != *recorded {
                differences
                    .push(format!("{release} {name}: {recorded} upstream, {known} in cpcap"));
            }
        }
    }
    assert_none(&differences);
}

/// The tables describe the newest release. Older ones are compared through their responses.
#[test]
fn kubernetes_feature_tables_are_current() {
    let (release, facts) = all_facts().into_iter().max_by_key(|(release, _)| *release).unwrap();
    if release < GardenerRelease::RECORDED {
        assert!(fresh_recording().is_some(), "{} is not recorded", GardenerRelease::RECORDED);
        return;
    }
    let path = root().join("crates/gardener/src/shoot/validation/feature_tables.rs");
    let marker = "// Generated from the newest recording by `tests/it/upstream/facts.rs`.\n";
    let source = std::fs::read_to_string(&path).unwrap();
    let mut expected = format!("{}{marker}", source.split_once(marker).unwrap().0);
    for (table, key) in [
        ("FEATURE_GATES", "features"),
        ("ADMISSION_PLUGINS", "admissionplugins"),
        ("APIS", "apigroups"),
    ] {
        writeln!(
            expected,
            "\n#[rustfmt::skip]\npub(super) static {table}: &[KubernetesFeature] = &["
        )
        .unwrap();
        for (name, properties) in facts["kubernetes"][key].as_object().unwrap() {
            writeln!(expected, "    feature({name:?}){},", format_properties(properties)).unwrap();
        }
        expected += "];\n";
    }
    golden(path, &expected);
}

fn format_properties(properties: &Value) -> String {
    let minor = |key: &str| properties[key].as_str()?.strip_prefix("1.");
    let is_set = |key: &str| properties[key] == "true";
    let flags: Vec<&str> = [
        ("Required", "REQUIRED"),
        ("RequiredForWorkerless", "REQUIRED_WORKERLESS"),
        ("AllowsConfiguration", "CONFIGURABLE"),
        ("AllowsKubeconfig", "KUBECONFIG"),
    ]
    .into_iter()
    .filter_map(|(key, flag)| is_set(key).then_some(flag))
    .collect();
    let calls = [
        minor("AddedInVersion").map(|minor| format!(".added({minor})")),
        minor("RemovedInVersion").map(|minor| format!(".removed({minor})")),
        minor("LockedToDefaultInVersion")
            .map(|minor| format!(".locked({minor}, {})", is_set("LockedValue"))),
        (!flags.is_empty()).then(|| format!(".flags({})", flags.join(" | "))),
    ];
    calls.into_iter().flatten().collect()
}
