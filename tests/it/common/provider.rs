//! Provider conformance areas: mutation and validation by an extension's webhooks.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_analysis::resolution::parents;
use cpcap_analysis::resolution::parents::ParentProfile;
use cpcap_base::config::{Operation, ProviderRules, Settings};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::model::cloudprofile::{
    Capabilities, CloudProfile, MachineImage, MachineImageVersion,
};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::effective;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::config::ProviderImages;
use cpcap_gardener::provider::fault::WebhookError;
use cpcap_gardener::provider::lookup::{Artifact, Catalog, NoArtifact};
use cpcap_gardener::provider::part::{ProviderConfigSection, Undecodable, Webhook};
use cpcap_linter::lint::{LintOutcome, lint_with_context};
use serde_json::{Value, json};

/// Whether an object in the case has a duplicate name outside `providerConfig`. The API server
/// rejects such an object, so it does not matter which duplicate the webhooks use.
pub fn repeats_a_name(case: &Value) -> bool {
    ["object", "parent"].iter().filter_map(|name| case["input"][*name].as_str()).any(|text| {
        let mut sources = Sources::default();
        let inputs =
            [InputFile { file: sources.add(Source::new("object.yaml", text)), fault: None }];
        let files = parse_files(&sources, &inputs);
        let landscape = Landscape::new(&files);
        landscape.items.iter().any(|item| match &item.body {
            ObjectSpec::CloudProfile(profile) => repeats_in(profile),
            ObjectSpec::NamespacedCloudProfile(child) => repeats_in(&child.spec),
            ObjectSpec::Shoot(_) => false,
        })
    })
}

fn repeats_in(profile: &CloudProfile<'_>) -> bool {
    fn twice<'t>(names: impl Iterator<Item = &'t str>) -> bool {
        let mut seen = BTreeSet::new();
        names.filter(|name| !name.is_empty()).any(|name| !seen.insert(name))
    }
    twice(profile.machine_images.iter().map(|image| *image.name))
        || profile
            .machine_images
            .iter()
            .any(|image| twice(image.versions.iter().map(|version| *version.version())))
        || twice(profile.machine_types.iter().map(|item| *item.name))
        || twice(profile.machine_capabilities.iter().map(|capability| *capability.name))
}

/// The mutating webhook, then the validating one.
pub fn cloudprofile(case: &Value) -> Result<(), String> {
    on_profile(case, |provider, item, written| {
        let expect = &case["expect"];
        let part = part(item, provider);
        let mut profile = written.clone();
        if let Err(cause) = provider.mutate(&mut profile, part.as_ref()) {
            return compare_rejection(expect, "mutator", &cause);
        }
        compare_images(expect, written, &profile)?;
        compare_validation(provider, &profile, part.as_ref(), expect)
    })
}

/// The validating webhook alone.
pub fn validator(case: &Value) -> Result<(), String> {
    on_profile(case, |provider, item, written| {
        compare_validation(provider, written, part(item, provider).as_ref(), &case["expect"])
    })
}

/// Checks both webhooks on a NamespacedCloudProfile, and the merged `providerConfig` in its status.
pub fn namespaced(case: &Value) -> Result<(), String> {
    on_child(case, true)
}

/// The validating webhook alone.
pub fn namespaced_validator(case: &Value) -> Result<(), String> {
    on_child(case, false)
}

/// Calls `then` with the case's NamespacedCloudProfile and its parent. `rules` selects the webhooks
/// that mutated the parent.
pub fn with_child<T>(
    case: &Value,
    rules: &ProviderRules,
    then: impl FnOnce(&DecodedObject<'_>, &NamespacedCloudProfile<'_>, &ParentProfile<'_>) -> T,
) -> T {
    let mut sources = Sources::default();
    let inputs = ["parent", "object"]
        .map(|name| [input(&mut sources, name, case["input"][name].as_str().unwrap())]);
    let files = inputs.each_ref().map(|inputs| parse_files(&sources, inputs));
    let [context, landscape] = files.each_ref().map(|files| Landscape::new(files));
    let item = &landscape.items[0];
    let parent = ParentProfile::with_provider(&context.items[0], rules).unwrap();
    then(item, parents::as_namespaced(item).unwrap(), &parent)
}

fn input(sources: &mut Sources, name: &str, text: &str) -> InputFile {
    InputFile { file: sources.add(Source::new(name, text)), fault: None }
}

/// Lints the case's object, or `object` if given.
pub fn lint(case: &Value, object: Option<&str>, settings: &Settings) -> LintOutcome {
    let mut sources = Sources::default();
    let object = object.or(case["input"]["object"].as_str()).unwrap();
    let object = [input(&mut sources, "object", object)];
    let parent = case["input"]["parent"].as_str();
    let parent: Vec<InputFile> =
        parent.map(|text| input(&mut sources, "parent", text)).into_iter().collect();
    lint_with_context(&sources, &object, &parent, &[], settings)
}

fn on_child(case: &Value, mutator: bool) -> Result<(), String> {
    with_child(case, &ProviderRules::Off, |item, child, parent| {
        compare_child(case, mutator, item, child, parent)
    })
}

fn compare_child(
    case: &Value,
    mutator: bool,
    item: &DecodedObject<'_>,
    child: &NamespacedCloudProfile<'_>,
    parent: &ParentProfile<'_>,
) -> Result<(), String> {
    let expect = &case["expect"];
    let provider = cpcap_gardener::provider::find(*parent.profile.provider_type).unwrap();
    let part = part(item, provider);
    let mut profile = child.spec.clone();
    let refers_to_parent = *child.parent.kind == "CloudProfile"
        && child.parent.name.value == *parent.item.object.meta.name;
    // The mutator looks up the parent, and skips objects that have none.
    if mutator
        && refers_to_parent
        && provider.mutate_child(&mut profile, &parent.vocabulary, part.as_ref()).is_ok()
    {
        compare_images(expect, &child.spec, &profile)?;
    }
    cpcap_gardener::merge::apply_defaults(&mut profile);
    cpcap_gardener::merge::convert_to_parent_format(&mut profile, &parent.vocabulary);
    let validated =
        provider.validate_child(&profile, &parent.profile, &parent.vocabulary, part.as_ref());
    match validated {
        Err(cause) => return compare_rejection(expect, "validator", &cause),
        Ok(_) if !refers_to_parent => {
            let got = json!({"by": "validator", "why": "parent"});
            return if expect["refused"] == got {
                Ok(())
            } else {
                Err(format!("expected {expect}, got the rejection {got}"))
            };
        }
        Ok(problems) => compare_errors(expect, &problems)?,
    }
    let Some(wanted) = expect.get("merged") else {
        return Ok(());
    };
    let object = &parent.item.object;
    let parent_part =
        Cursor::new(&parent.item.document.tree, parent.item.text, object.node).elsewhere();
    let parent_part = ProviderConfigSection::at(parent_part, provider).unwrap();
    let Some(part) = part else {
        return Err(format!("merged without a part: {wanted}"));
    };
    let merged = provider.merged(&parent_part.config, &part.config, &parent.vocabulary);
    let got =
        cpcap_gardener::provider::merge::render(provider, &merged, &parent_part, &part).unwrap();
    let wanted = sorted(wanted);
    let got = sorted(&got);
    if wanted == got { Ok(()) } else { Err(format!("merged: expected {wanted}, got {got}")) }
}

/// The server's order of images, versions and machine types is random.
fn sorted(part: &Value) -> Value {
    let mut part = part.clone();
    if let Some(types) = part["machineTypes"].as_array_mut() {
        types.sort_by_key(ToString::to_string);
    }
    if let Some(images) = part["machineImages"].as_array_mut() {
        images.sort_by_key(|image| image["name"].to_string());
        for image in images {
            if let Some(versions) = image["versions"].as_array_mut() {
                versions.sort_by_key(|version| version["version"].to_string());
            }
        }
    }
    part
}

/// Checks which provider image a worker gets.
pub fn image(case: &Value) -> Result<(), String> {
    on_profile(case, |provider, item, written| {
        let profile = effective::stored(written);
        let part = part(item, provider);
        let empty = ProviderImages::default();
        let catalog =
            Catalog::new(provider, &profile, part.as_ref().map_or(&empty, |part| &part.config));
        for (query, wanted) in case["input"]["queries"]
            .as_array()
            .unwrap()
            .iter()
            .zip(case["expect"]["answers"].as_array().unwrap())
        {
            let text = |name: &str| query[name].as_str().unwrap();
            let got = match part.as_ref().and_then(|part| part.undecodable(Webhook::Controller)) {
                Some(_) => json!({"error": "decode"}),
                None => artifact_to_json(&catalog.find(
                    text("image"),
                    text("version"),
                    text("region"),
                    text("machineType"),
                    text("architecture"),
                )),
            };
            if *wanted != got {
                return Err(format!("{query}: expected {wanted}, got {got}"));
            }
        }
        Ok(())
    })
}

fn artifact_to_json(found: &Result<Artifact<'_>, NoArtifact>) -> Value {
    let artifact = match found {
        Ok(artifact) => artifact,
        Err(cause) => {
            let error = match cause {
                NoArtifact::UnknownMachineType => "unknown-machine-type",
                NoArtifact::Absent(_) | NoArtifact::Nameless(_) | NoArtifact::Elsewhere => {
                    "not-found"
                }
                NoArtifact::Incompatible { .. } => "incompatible",
                NoArtifact::Ambiguous(_) => "ambiguous",
                NoArtifact::NoArchitecture(_) => "no-architecture",
            };
            return json!({"error": error});
        }
    };
    let mut answer: serde_json::Map<String, Value> = artifact
        .fields
        .iter()
        .map(|(field, value)| ((*field).to_owned(), json!(value.value)))
        .collect();
    if let Some(skip) = artifact.skip_marketplace_agreement {
        answer.insert("skipMarketplaceAgreement".to_owned(), json!(skip));
    }
    if !artifact.capabilities.is_empty() {
        answer.insert("capabilities".to_owned(), capabilities(&artifact.capabilities));
    }
    Value::Object(answer)
}

fn capabilities(capabilities: &Capabilities<'_>) -> Value {
    let entries = capabilities.iter().map(|capability| {
        let values: Vec<Value> = capability.values.iter().map(|value| json!(value.value)).collect();
        ((*capability.name).to_owned(), Value::Array(values))
    });
    Value::Object(entries.collect())
}

fn on_profile(
    case: &Value,
    compare: impl FnOnce(&'static Provider, &DecodedObject<'_>, &CloudProfile<'_>) -> Result<(), String>,
) -> Result<(), String> {
    with_profile(case, |item, written| {
        let provider = cpcap_gardener::provider::find(*written.provider_type).unwrap();
        compare(provider, item, written)
    })
}

/// Calls `then` with the case's CloudProfile.
pub fn with_profile<T>(
    case: &Value,
    then: impl FnOnce(&DecodedObject<'_>, &CloudProfile<'_>) -> T,
) -> T {
    let mut sources = Sources::default();
    let text = case["input"]["object"].as_str().unwrap();
    let inputs = [input(&mut sources, "object.yaml", text)];
    let files = parse_files(&sources, &inputs);
    let landscape = Landscape::new(&files);
    let item = &landscape.items[0];
    let ObjectSpec::CloudProfile(written) = &item.body else { panic!("not a CloudProfile") };
    then(item, written)
}

fn part<'t>(
    item: &'t DecodedObject<'t>,
    provider: &'static Provider,
) -> Option<ProviderConfigSection<'t>> {
    ProviderConfigSection::read(&item.document.tree, item.text, item.object.node, provider)
}

fn compare_validation(
    provider: &Provider,
    profile: &CloudProfile<'_>,
    part: Option<&ProviderConfigSection<'_>>,
    expect: &Value,
) -> Result<(), String> {
    let mut profile = profile.clone();
    effective::default(&mut profile);
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    match provider.validate(&profile, &vocabulary, part) {
        Ok(problems) => compare_errors(expect, &problems),
        Err(cause) => compare_rejection(expect, "validator", &cause),
    }
}

fn compare_rejection(expect: &Value, by: &str, cause: &Undecodable) -> Result<(), String> {
    let got = match cause {
        Undecodable::Kind => json!({"by": by, "why": "kind"}),
        Undecodable::Value => json!({"by": by, "why": "value"}),
        Undecodable::UnknownFields(fields) => {
            json!({"by": by, "why": "unknown-field", "unknown": fields.iter().collect::<BTreeSet<_>>()})
        }
    };
    let mut wanted = expect["refused"].clone();
    if let Some(unknown) = wanted.get_mut("unknown").and_then(Value::as_array_mut) {
        unknown.sort_by_key(ToString::to_string);
    }
    if wanted == got { Ok(()) } else { Err(format!("expected {expect}, got the rejection {got}")) }
}

fn compare_errors(expect: &Value, problems: &[WebhookError<'_>]) -> Result<(), String> {
    let Some(wanted) = expect.get("errors").and_then(Value::as_array) else {
        return Err(format!(
            "expected {expect}, got {:?}",
            problems.iter().map(|problem| &problem.field).collect::<Vec<_>>()
        ));
    };
    let pair = |kind: &str, field: &str| format!("{kind} {field}");
    let wanted: BTreeSet<String> = wanted
        .iter()
        .map(|error| pair(error["type"].as_str().unwrap(), error["field"].as_str().unwrap()))
        .collect();
    let got: BTreeSet<String> = problems
        .iter()
        .map(|problem| pair(problem.what.error().as_str(), &problem.field.to_string()))
        .collect();
    if wanted == got {
        return Ok(());
    }
    let missing: Vec<_> = wanted.difference(&got).collect();
    let many: Vec<_> = got.difference(&wanted).collect();
    Err(format!("missing {missing:?}, too many {many:?}"))
}

/// Compares the complete image list after mutation. If the webhook changed nothing, expects the
/// images from the manifest.
fn compare_images(
    expect: &Value,
    written: &CloudProfile<'_>,
    got: &CloudProfile<'_>,
) -> Result<(), String> {
    let any_order = expect["flavorOrder"] == "any";
    let got = images(got);
    let wanted = match expect.get("mutated") {
        Some(Value::Null) => images(written),
        Some(images) => images.clone(),
        // The object was rejected before mutation.
        None => return Ok(()),
    };
    let normal = |images: &Value, like: &Value| -> Vec<Value> {
        list(images)
            .iter()
            .zip(list(like).iter().chain(std::iter::repeat(&Value::Null)))
            .map(|(image, like)| {
                let versions = list(&image["versions"]);
                let like = list(&like["versions"]);
                let like = like.iter().chain(std::iter::repeat(&Value::Null));
                let versions = versions.iter().zip(like).map(|(version, like)| {
                    let mut flavors = list(&version["capabilityFlavors"]).to_vec();
                    if any_order {
                        flavors.sort_by_key(ToString::to_string);
                    }
                    // Not all records have the legacy field.
                    let architectures = like.get("architectures").map(|_| {
                        let mut architectures = list(&version["architectures"]).to_vec();
                        architectures.sort_by_key(ToString::to_string);
                        architectures
                    });
                    json!({
                        "version": version["version"],
                        "capabilityFlavors": flavors,
                        "architectures": architectures,
                    })
                });
                json!({"name": image["name"], "versions": versions.collect::<Vec<_>>()})
            })
            .collect()
    };
    let got = normal(&got, &wanted);
    let wanted = normal(&wanted, &wanted);
    if got == wanted { Ok(()) } else { Err(format!("mutated: expected {wanted:?}, got {got:?}")) }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn images(profile: &CloudProfile<'_>) -> Value {
    let version = |version: &MachineImageVersion<'_>| {
        let flavors = version.capability_flavors.iter();
        let architectures = version.architectures.iter();
        json!({
            "version": *version.version(),
            "capabilityFlavors": flavors
                .map(|flavor| capabilities(&flavor.capabilities))
                .collect::<Vec<_>>(),
            "architectures": architectures.map(|value| value.value).collect::<Vec<_>>(),
        })
    };
    let image = |image: &MachineImage<'_>| {
        let versions: Vec<Value> = image.versions.iter().map(version).collect();
        json!({"name": *image.name, "versions": versions})
    };
    profile.machine_images.iter().map(image).collect()
}

/// Injects a core validation error into a recorded CloudProfile. The extension's errors must be
/// marked as following it, unless the mutating webhook rejects the object first.
pub fn compare_deferred_on_profile(case: &Value) -> Option<Result<(), String>> {
    compare_deferred(case, "provider-cloudprofile", "/spec/bastion", json!({}))
}

/// Like [`compare_deferred_on_profile`], for a NamespacedCloudProfile that fails static validation.
pub fn compare_deferred_on_child(case: &Value) -> Option<Result<(), String>> {
    let limits = json!({"maxNodesTotal": -1});
    compare_deferred(case, "provider-namespaced", "/spec/limits", limits)
}

/// Like [`compare_deferred_on_child`], but the object fails admission against its parent.
pub fn compare_deferred_on_admission(case: &Value) -> Option<Result<(), String>> {
    let unknown = json!({"versions": [
        {"version": "0.0.1", "expirationDate": "2099-01-01T00:00:00Z"},
    ]});
    compare_deferred(case, "provider-namespaced", "/spec/kubernetes", unknown)
}

/// Injects the invalid value `fault` at `at`, a field that no recorded object sets.
fn compare_deferred(
    case: &Value,
    area: &str,
    at: &str,
    problem: Value,
) -> Option<Result<(), String>> {
    let expect = &case["expect"];
    let wanted: Option<BTreeSet<(String, String)>> = expect["errors"].as_array().map(|errors| {
        let text = |error: &Value, key: &str| error[key].as_str().unwrap().to_owned();
        errors.iter().map(|error| (text(error, "type"), text(error, "field"))).collect()
    });
    let by = expect["refused"]["by"].as_str();
    if case["area"] != area
        || wanted.as_ref().is_some_and(BTreeSet::is_empty)
        || expect["refused"]["why"] == "parent"
    {
        return None;
    }
    let documents = cpcap_base::yaml::read(case["input"]["object"].as_str()?);
    let tree = &documents.first()?.tree;
    let whole = tree.to_json(tree.root()?);
    let (parent, key) = at.rsplit_once('/')?;
    let mut broken = whole.clone();
    let spec = broken.pointer_mut(parent)?.as_object_mut()?;
    if spec.insert(key.to_owned(), problem).is_some() {
        return None;
    }
    let settings = Settings {
        provider_rules: ProviderRules::ByType,
        ..super::errors::settings(case, Operation::Create)
    };
    let lint = |object: &Value| {
        let mut found = lint(case, Some(&object.to_string()), &settings).findings;
        found.retain(|finding| finding.stage.is_some() && finding.severity == Severity::Error);
        found
    };
    let extension_errors = |finding: &&Finding| finding.origin == Origin::Provider;
    let findings = |found: &[Finding], late: bool| -> BTreeSet<(String, String)> {
        let here = found.iter().filter(extension_errors);
        here.filter(|finding| finding.afterwards == late)
            .filter_map(|finding| {
                let error = finding.error_type?.as_str().to_owned();
                Some((error, finding.field.to_string()))
            })
            .collect()
    };
    // An existing core error may overlap with the extension's errors.
    let before = lint(&whole);
    if before.iter().any(|finding| !extension_errors(&finding)) {
        return None;
    }
    let after = lint(&broken);
    let (core, extension): (Vec<&Finding>, Vec<&Finding>) =
        after.iter().partition(|finding| !extension_errors(finding));
    let is_first = |found: &[&Finding]| found.iter().any(|finding| !finding.afterwards);
    let answer = match (wanted, by) {
        (Some(wanted), _) => {
            let now = findings(&after, false);
            let late = findings(&after, true);
            (findings(&before, false) == wanted
                && late == wanted
                && now.is_empty()
                && is_first(&core))
            .then_some(())
            .ok_or(format!("expected {wanted:?} afterwards, got {late:?}; now {now:?}"))
        }
        (None, Some(by)) => {
            let first = if is_first(&extension) { "mutator" } else { "validator" };
            (by == first && is_first(&core) == (by == "validator"))
                .then_some(())
                .ok_or(format!("expected a rejection by the {by}, got the {first}"))
        }
        (None, None) => return None,
    };
    Some(answer)
}
