//! Conformance area `shoot`: mutation, static validation, admission against the profile, and
//! updates.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_base::config::Operation;
use cpcap_base::finding::{Finding, Severity, Stage};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::{ProfileReference, Shoot};
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::shoot::{
    CatalogIdentity, ImageCause, MachineTypeCause, ProfileAvailability, ProfileCatalog, ShootError,
    ShootErrorReason, ShootRequest, admit_shoot,
};
use cpcap_linter::lint::lint_with_context;
use serde_json::{Value, json};

use super::errors::settings;

/// Whether this area records the static errors of a field. `shoot-whole` covers the others.
fn is_recorded_field(path: &FieldPath) -> bool {
    ["spec.provider", "spec.region", "spec.kubernetes.version", "spec.cloudProfile"]
        .iter()
        .any(|start| path.to_string().starts_with(start))
}

fn is_unrecorded(finding: &Finding) -> bool {
    finding.stage == Some(Stage::Validation)
        && finding.error_type.is_some()
        && !is_recorded_field(&finding.field)
}

pub fn agrees(case: &Value) -> Result<(), String> {
    let mut sources = Sources::default();
    let mut input = |name: &str| {
        let text = case["input"][name].as_str()?;
        Some(InputFile {
            file: sources.add(Source::new(format!("{name}.yaml"), text)),
            fault: None,
        })
    };
    let profile_inputs: Vec<InputFile> =
        ["profile", "namespaced"].into_iter().filter_map(&mut input).collect();
    let [object, old_inputs] =
        ["object", "old"].map(|name| input(name).into_iter().collect::<Vec<_>>());
    let files = [&profile_inputs, &object, &old_inputs].map(|inputs| parse_files(&sources, inputs));
    let [profiles, landscape, stored] = files.each_ref().map(|files| Landscape::new(files));
    let nothing = Landscape::default();
    let settings =
        settings(case, if old_inputs.is_empty() { Operation::Create } else { Operation::Update });
    let parents = ParentIndex::new(&profiles, &nothing, &settings.provider_rules);
    let effective_profiles: Vec<EffectiveProfile<'_>> = profiles
        .items
        .iter()
        .filter_map(|item| EffectiveProfile::new(item, &parents, &sources))
        .map(Result::unwrap)
        .collect();
    let matchers: Vec<Matcher<'_, '_>> =
        effective_profiles.iter().map(|effective| Matcher::new(&effective.profile)).collect();
    let catalogs: Vec<ProfileCatalog<'_>> = effective_profiles
        .iter()
        .zip(&matchers)
        .map(|(effective, matcher)| {
            let name = effective.name();
            let identity = CatalogIdentity {
                kind: name.kind,
                name: name.name,
                family: name.parent.unwrap_or(name.name),
            };
            ProfileCatalog::new(matcher, identity, settings.now)
        })
        .collect();
    let find_profile = |reference: Option<ProfileReference<'_>>, namespace: &str| {
        let Some(reference) = reference else {
            return ProfileAvailability::Nothing;
        };
        let found = effective_profiles.iter().position(|effective| {
            let name = effective.name();
            Some(name.kind) == reference.object_kind()
                && name.name == *reference.name
                && (name.kind == ObjectKind::CloudProfile || name.namespace == namespace)
        });
        found.map_or(ProfileAvailability::Absent { family: None }, |at| {
            ProfileAvailability::Offer(&catalogs[at])
        })
    };
    let expect = &case["expect"];
    let findings =
        lint_with_context(&sources, &object, &profile_inputs, &old_inputs, &settings).findings;
    compare_findings(expect, &findings)?;
    let item = &landscape.items[0];
    let shoot = item.shoot().expect("a Shoot");
    let namespace = *item.object.meta.namespace;
    let profile = find_profile(shoot.profile(), namespace);
    if matches!(profile, ProfileAvailability::Absent { .. }) {
        // cpcap can only report that a nonexistent profile is missing from the input.
        return if expect["mutation"]["error"] == true {
            Ok(())
        } else {
            Err("the profile was not found".to_owned())
        };
    }
    let before = stored.shoots().next();
    let old = before
        .as_ref()
        .map(|(item, old)| (old, find_profile(old.profile(), *item.object.meta.namespace)));
    let request = ShootRequest { profile, old, create: old.is_none() };
    let validated = admit_shoot(&shoot, request);

    if let (Some(old), Some(admitted)) = (&validated.old, expect.get("oldAdmitted")) {
        compare_value("oldAdmitted", admitted, &json!(old.admitted))?;
        compare_value(
            "oldKubernetes",
            &expect["oldKubernetes"],
            &json!(*old.shoot.kubernetes_version),
        )?;
        compare_value("oldWorkers", &expect["oldWorkers"], &workers(&old.shoot))?;
    }
    let rejected = validated.mutation.iter().any(|problem| problem.error.is_none());
    match &expect["mutation"] {
        Value::Null if validated.mutation.is_empty() => {}
        Value::Null => {
            return Err(format!("mutation: expected nothing, got {:?}", validated.mutation));
        }
        wanted if wanted["error"] == true => {
            return if rejected {
                Ok(())
            } else {
                Err("mutation: expected a rejection without a field path".to_owned())
            };
        }
        wanted => return compare("mutation", &wanted["errors"], &validated.mutation),
    }
    compare_value(
        "kubernetes",
        &expect["kubernetes"],
        &json!(*validated.shoot.kubernetes_version),
    )?;
    compare_value("workers", &expect["workers"], &workers(&validated.shoot))?;
    if let Some(wanted) = expect.get("admission") {
        return compare("admission", wanted, &validated.admission);
    }
    let rejected = validated.admission.iter().any(|problem| problem.error.is_none());
    if expect.get("admissionError").is_some() && !rejected {
        return Err(format!(
            "admission: expected a rejection without a field path, got {:?}",
            validated.admission
        ));
    }
    Ok(())
}

/// Adds a pool with an unknown image to a recorded Shoot. The recorded errors must still be
/// reported after the mutator's error.
pub fn compare_deferred(case: &Value) -> Option<Result<(), String>> {
    let expect = &case["expect"];
    let text = case["input"]["object"].as_str()?;
    let lines: Vec<&str> = text.lines().collect();
    let start = lines.iter().position(|line| *line == "    workers:")?;
    let list_items = |line: &&&str| line.starts_with("    - ") || line.starts_with("     ");
    let end = start + 1 + lines[start + 1..].iter().take_while(list_items).count();
    if !expect["mutation"].is_null() || expect.get("admission").is_none() || end == start + 1 {
        return None;
    }
    let mut broken: Vec<&str> = lines;
    broken.insert(
        end,
        "    - {name: nn, minimum: 0, maximum: 1, machine: {type: m5.large, image: {name: none}}, \
         systemComponents: {allow: false}}",
    );
    let broken = broken.join("\n");
    let mut sources = Sources::default();
    let mut input = |name: &str, text: Option<&str>| {
        text.map(|text| InputFile {
            file: sources.add(Source::new(format!("{name}.yaml"), text)),
            fault: None,
        })
    };
    let profiles: Vec<InputFile> = ["profile", "namespaced"]
        .into_iter()
        .filter_map(|name| input(name, case["input"][name].as_str()))
        .collect();
    let object = input("object", Some(&broken));
    let old = input("old", case["input"]["old"].as_str());
    let settings =
        settings(case, if old.is_some() { Operation::Update } else { Operation::Create });
    let object: Vec<InputFile> = object.into_iter().collect();
    let old: Vec<InputFile> = old.into_iter().collect();
    let findings = lint_with_context(&sources, &object, &profiles, &old, &settings).findings;
    let is_new = |field: &FieldPath| {
        let workers = text
            .lines()
            .skip(start)
            .take(end - start)
            .filter(|line| line.starts_with("    - "))
            .count();
        let pool = field.after(["spec", "provider", "workers"]);
        pool.and_then(|below| below.first()?.position()) == Some(workers)
    };
    let mut for_mutator = 0;
    let mut got = BTreeSet::new();
    for finding in findings.iter().filter(|finding| {
        finding.rule.starts_with("shoot/")
            && !is_unrecorded(finding)
            && finding.severity == Severity::Error
    }) {
        if !finding.afterwards {
            for_mutator +=
                usize::from(finding.rule == "shoot/no-default-image" && is_new(&finding.field));
        } else if let Some(error) = finding.error_type.filter(|_| !is_new(&finding.field)) {
            got.insert((error.as_str().to_owned(), finding.field.to_string()));
        }
    }
    let stages = ["static", "admission"]
        .into_iter()
        .flat_map(|stage| expect[stage].as_array().into_iter().flatten());
    let wanted: BTreeSet<(String, String)> = stages
        .map(|error| {
            (
                error["type"].as_str().unwrap().to_owned(),
                error["field"].as_str().unwrap().to_owned(),
            )
        })
        .collect();
    // The API server validates no pools if the profile has a different provider type.
    let for_other = wanted.iter().any(|(_, field)| field == "spec.provider.type");
    // Within a pool, the API server stops at the first failing machine check.
    let is_within = |field: &str| {
        wanted.iter().any(|(_, failed)| {
            failed.split_once(".machine").is_some_and(|(pool, _)| {
                ["machine.", "cri."]
                    .iter()
                    .any(|group| field.starts_with(&format!("{pool}.{group}")))
            })
        })
    };
    let more_is_known = || got.difference(&wanted).all(|(_, field)| for_other || is_within(field));
    let agrees = got.is_superset(&wanted) && more_is_known();
    Some(match (for_mutator, agrees) {
        (1, true) => Ok(()),
        (1, false) => Err(format!("afterwards: expected {wanted:?}, got {got:?}")),
        (count, _) => Err(format!("the mutator reported {count} errors")),
    })
}

/// Gives the first pool of a recorded Shoot an unknown machine type. The recorded image errors must
/// still be reported.
pub fn compare_deferred_on_machine_type(case: &Value) -> Option<Result<(), String>> {
    let expect = &case["expect"];
    if !expect["mutation"].is_null() || case["input"]["old"].is_string() {
        return None;
    }
    let filled = expect["workers"].as_array()?.first()?;
    let text = case["input"]["object"].as_str()?;
    let documents = cpcap_base::yaml::read(text);
    let tree = &documents.first()?.tree;
    let mut object = tree.to_json(tree.root()?);
    let machine = object.pointer_mut("/spec/provider/workers/0/machine")?.as_object_mut()?;
    machine.insert("type".to_owned(), json!("nothing-like-it"));
    for (name, key) in [("image", "image"), ("architecture", "architecture")] {
        machine.insert(name.to_owned(), filled.get(key)?.clone());
    }
    let object = object.to_string();
    let mut sources = Sources::default();
    let mut input = |name: &str, text: Option<&str>| {
        text.map(|text| InputFile {
            file: sources.add(Source::new(format!("{name}.yaml"), text)),
            fault: None,
        })
    };
    let profiles: Vec<InputFile> = ["profile", "namespaced"]
        .into_iter()
        .filter_map(|name| input(name, case["input"][name].as_str()))
        .collect();
    let object: Vec<InputFile> = input("object", Some(&object)).into_iter().collect();
    let settings = settings(case, Operation::Create);
    let findings = lint_with_context(&sources, &object, &profiles, &[], &settings).findings;
    let pool = "spec.provider.workers[0]";
    let is_rejected =
        |finding: &Finding| finding.field.to_string() == format!("{pool}.machine.type");
    let reported: Vec<(&str, String)> = findings
        .iter()
        .filter(|finding| finding.afterwards && !is_rejected(finding))
        .filter(|finding| finding.field.to_string().starts_with(&format!("{pool}.machine.image")))
        .filter_map(|finding| Some((finding.error_type?.as_str(), finding.field.to_string())))
        .collect();
    let recorded = expect["admission"].as_array()?;
    let is_recorded = |(error, field): &(&str, String)| {
        recorded.iter().any(|item| item["type"] == *error && item["field"] == *field)
    };
    // The API server skips the image if the machine type is invalid, and skips all pools if the
    // provider type differs or the version is unparsable.
    let ended = recorded.iter().any(|item| {
        let field = item["field"].as_str().unwrap();
        [".machine.type", ".machine.architecture"].iter().any(|end| field == format!("{pool}{end}"))
            || ["spec.provider.type", "spec.kubernetes.version"].contains(&field)
    });
    if !findings.iter().any(is_rejected) || reported.is_empty() || ended {
        return None;
    }
    let unknown: Vec<_> = reported.iter().filter(|reported| !is_recorded(reported)).collect();
    Some(if unknown.is_empty() {
        Ok(())
    } else {
        Err(format!("reported {unknown:?}, recorded {recorded:?}"))
    })
}

/// Checks that the findings match the API server's errors exactly, including supported values and
/// causes.
fn compare_findings(expect: &Value, findings: &[Finding]) -> Result<(), String> {
    let none = Vec::new();
    let errors = |name: &str| expect[name].as_array().unwrap_or(&none).clone();
    // A static validation error prevents admission, so admission findings are marked as coming
    // later.
    let (wanted, deferred) = match &expect["mutation"] {
        Value::Null => {
            let statics = errors("static");
            let same = |a: &Value, b: &Value| a["type"] == b["type"] && a["field"] == b["field"];
            let more = errors("admission")
                .into_iter()
                .filter(|error| !statics.iter().any(|other| same(error, other)));
            // A rejection without a field has no error type, and the result after an API server
            // panic is unknown.
            if expect.get("admission").is_none() && expect.get("admissionError").is_none() {
                return Ok(());
            }
            let more: Vec<Value> = more.collect();
            if statics.is_empty() && !findings.iter().any(is_unrecorded) {
                (more, Vec::new())
            } else {
                (statics, more)
            }
        }
        // Either the rejection has no field, or the profile is missing from the input.
        mutation if mutation["error"] == true => return Ok(()),
        mutation => (mutation["errors"].as_array().unwrap_or(&none).clone(), Vec::new()),
    };
    let shoot_part =
        |finding: &&Finding| finding.rule.starts_with("shoot/") && !is_unrecorded(finding);
    let (late, now): (Vec<&Finding>, Vec<&Finding>) = findings
        .iter()
        .filter(|finding| shoot_part(finding) && finding.error_type.is_some())
        .partition(|finding| finding.afterwards);
    super::errors::compare(&Value::Array(wanted.clone()), &now, false)
        .map_err(|error| format!("findings: {error}"))?;
    // Findings that the server does not reach within a pool are marked as well.
    let is_recorded = |finding: &&Finding| {
        deferred.iter().any(|error| {
            error["type"] == finding.error_type.unwrap().as_str()
                && error["field"] == finding.field.to_string()
        })
    };
    let late: Vec<&Finding> = late.into_iter().filter(is_recorded).collect();
    super::errors::compare(&Value::Array(deferred.clone()), &late, false)
        .map_err(|error| format!("deferred findings: {error}"))?;
    let about: Vec<&Finding> = now.into_iter().chain(late).collect();
    for error in wanted.iter().chain(&deferred) {
        for cause in error["causes"].as_array().into_iter().flatten() {
            let cause = cause.as_str().unwrap();
            let named = about.iter().any(|finding| {
                finding.field == error["field"].as_str().unwrap() && finding.message.contains(cause)
            });
            if !named {
                return Err(format!("findings: {} does not mention {cause}", error["field"]));
            }
        }
    }
    Ok(())
}

fn compare_value(label: &str, wanted: &Value, got: &Value) -> Result<(), String> {
    if wanted == got { Ok(()) } else { Err(format!("{label}: expected {wanted}, got {got}")) }
}

fn workers(shoot: &Shoot<'_>) -> Value {
    let worker = |worker: &cpcap_base::model::shoot::Worker<'_>| {
        let mut value = json!({"name": *worker.name, "type": *worker.machine_type});
        if let Some(architecture) = *worker.architecture {
            value["architecture"] = json!(architecture);
        }
        if let Some(image) = worker.image {
            value["image"] =
                json!({"name": *image.name, "version": image.version.unwrap_or_default()});
        }
        if let Some(kubernetes) = &worker.kubernetes {
            value["kubernetes"] = json!(*kubernetes.version);
        }
        value
    };
    shoot.workers.iter().map(worker).collect()
}

/// Compares as multisets of type, field, supported values and causes.
fn compare(stage: &str, wanted: &Value, problems: &[ShootError<'_>]) -> Result<(), String> {
    let mut wanted: Vec<Value> = wanted.as_array().unwrap().clone();
    let mut got: Vec<Value> = problems.iter().map(shown).collect();
    let key = |value: &Value| value.to_string();
    wanted.sort_by_key(key);
    got.sort_by_key(key);
    if wanted == got {
        return Ok(());
    }
    let minus = |a: &[Value], b: &[Value]| {
        let mut left = b.to_vec();
        let only = a.iter().filter(|item| {
            left.iter().position(|other| other == *item).map(|at| left.swap_remove(at)).is_none()
        });
        only.map(Value::to_string).collect::<Vec<_>>().join(" ")
    };
    Err(format!("{stage}: missing {}; too many {}", minus(&wanted, &got), minus(&got, &wanted)))
}

fn shown(fault: &ShootError<'_>) -> Value {
    let mut value =
        json!({"type": fault.error.map_or("none", |error| error.as_str()), "field": fault.path});
    let mut supported = supported(&fault.reason);
    supported.sort();
    if !supported.is_empty() {
        value["supported"] = json!(supported);
    }
    let mut causes = causes(&fault.reason);
    causes.sort_unstable();
    if !causes.is_empty() {
        value["causes"] = json!(causes);
    }
    value
}

fn supported(reason: &ShootErrorReason<'_>) -> Vec<String> {
    let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    match reason {
        ShootErrorReason::UnknownArchitecture(supported) => owned(supported),
        ShootErrorReason::KubernetesVersion { supported, preview, .. } => {
            let shown = |name: &&str| {
                if preview.contains(name) {
                    format!("{name} (preview)")
                } else {
                    (*name).to_owned()
                }
            };
            supported.iter().map(shown).collect()
        }
        ShootErrorReason::UnknownRegion(names)
        | ShootErrorReason::UnknownRestriction(names)
        | ShootErrorReason::UnknownMachineType(names)
        | ShootErrorReason::UnknownVolumeType(names) => owned(names),
        ShootErrorReason::UnknownZone { zones, .. } => owned(zones),
        ShootErrorReason::UnknownImage { image, supported, .. } => {
            supported.iter().map(|version| format!("{image}:{version}")).collect()
        }
        _ => Vec::new(),
    }
}

fn causes(reason: &ShootErrorReason<'_>) -> Vec<&'static str> {
    match reason {
        ShootErrorReason::UnfitMachineType(causes) => {
            let cause = |cause: &MachineTypeCause<'_>| match cause {
                MachineTypeCause::Architecture { .. } => "architecture",
                MachineTypeCause::Unusable(_) => "unusable",
                MachineTypeCause::Zones(_) => "zone",
            };
            causes.iter().map(cause).collect()
        }
        ShootErrorReason::UnfitImage { causes, .. } => {
            let cause = |cause: &ImageCause<'_>| match cause {
                ImageCause::Inactive(_) => "expired",
                ImageCause::Architecture { .. } => "architecture",
                ImageCause::InPlace | ImageCause::MinVersion { .. } => "in-place",
            };
            causes.iter().map(cause).collect()
        }
        ShootErrorReason::IncompatibleImage { .. } => vec!["capabilities"],
        ShootErrorReason::KubeletConstraint { .. } => vec!["kubelet"],
        _ => Vec::new(),
    }
}

/// Adds the node range and the configuration that a provider's webhook requires to a Shoot.
pub fn with_provider_config(shoot: &str, provider: &str, zone: &str) -> String {
    let subnet = "workers: 10.250.0.0/16";
    let (infrastructure, control_plane) = match provider {
        "aws" => (
            format!("networks: {{vpc: {{id: vpc-1}}, zones: [{{name: {zone}, {subnet}}}]}}"),
            String::new(),
        ),
        "azure" => (format!("zoned: true, networks: {{{subnet}}}"), String::new()),
        "gcp" => (format!("networks: {{{subnet}}}"), format!("zone: {zone}")),
        "openstack" => (
            format!("floatingPoolName: public, networks: {{{subnet}}}"),
            "loadBalancerProvider: octavia".to_owned(),
        ),
        "alicloud" => (
            format!("networks: {{vpc: {{id: vpc-1}}, zones: [{{name: {zone}, {subnet}}}]}}"),
            String::new(),
        ),
        "stackit" => (format!("floatingPoolName: public, networks: {{{subnet}}}"), String::new()),
        "metal" => (
            format!("projectID: shop, partitionID: {zone}, firewall: {{networks: [internet]}}"),
            String::new(),
        ),
        "ironcore" | "ironcore-metal" => (String::new(), String::new()),
        _ => return shoot.to_owned(),
    };
    let header = format!("apiVersion: {provider}.provider.extensions.gardener.cloud/v1alpha1");
    let sections = format!(
        "    infrastructureConfig: {{{header}, kind: InfrastructureConfig, {infrastructure}}}
    controlPlaneConfig: {{{header}, kind: ControlPlaneConfig, {control_plane}}}
    workers:"
    );
    shoot
        .replace("    workers:", &sections)
        .replace("type: calico\n", "type: calico\n    nodes: 10.250.0.0/16\n")
}
