//! One mistake is one error: each good example of the rule pages is damaged in one place.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{Operation, ProviderRules, Settings};
use cpcap_base::finding::{Finding, Severity, Stage};
use cpcap_base::model::time::Time;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_linter::lint::lint_with_context;
use serde_json::Value;

use crate::common::sweep::Sample;
use crate::common::{recorded, root};

/// The validated files, their context, and the settings.
struct Example {
    page: String,
    sources: Sources,
    inputs: Vec<FileId>,
    context: Vec<FileId>,
    old: Vec<FileId>,
    settings: Settings,
}

impl Example {
    fn lint(&self, sources: &Sources) -> Vec<Finding> {
        let inputs = |files: &[FileId]| {
            files.iter().map(|file| InputFile { file: *file, fault: None }).collect::<Vec<_>>()
        };
        let mut found = lint_with_context(
            sources,
            &inputs(&self.inputs),
            &inputs(&self.context),
            &inputs(&self.old),
            &self.settings,
        )
        .findings;
        found.retain(|finding| finding.severity == Severity::Error);
        found
    }
}

/// The examples of the rule pages, the good or the bad ones.
fn examples(good: bool) -> Vec<Example> {
    let mut all = Vec::new();
    for rule in cpcap_linter::rules::all() {
        let mut files: BTreeMap<String, String> = BTreeMap::new();
        let mut is_good = false;
        let mut lines = rule.docs.lines();
        while let Some(line) = lines.next() {
            if let Some(title) = line.strip_prefix("## ") {
                is_good = title == "Good";
            }
            let Some(info) = line.strip_prefix("```").filter(|info| !info.is_empty()) else {
                continue;
            };
            let block: Vec<&str> = lines.by_ref().take_while(|line| *line != "```").collect();
            let mut words = info.split(' ');
            let language = words.next().unwrap();
            if language == "yaml" || language == "json" {
                let own = if is_good { "good" } else { "bad" };
                let name = words.next().map_or_else(|| format!("{own}.{language}"), str::to_owned);
                files.insert(name, block.join("\n") + "\n");
            } else if let Some(command) = block[0].strip_prefix("$ cpcap lint ")
                && is_good == good
            {
                all.extend(example(rule.name, command, &files));
            }
        }
    }
    if !good {
        return all;
    }
    for name in ["namespaced", "profile", "valid"] {
        let path = root().join(format!("testdata/examples/{name}.yaml"));
        let files = [(format!("{name}.yaml"), std::fs::read_to_string(path).unwrap())];
        all.extend(example(name, &format!("{name}.yaml"), &files.into()));
    }
    all
}

fn example(page: &str, command: &str, files: &BTreeMap<String, String>) -> Option<Example> {
    let mut example = Example {
        page: page.to_owned(),
        sources: Sources::default(),
        inputs: Vec::new(),
        context: Vec::new(),
        old: Vec::new(),
        settings: Settings::at(Time::parse("2026-11-27T00:00:00Z").unwrap()),
    };
    let mut words = command.split(' ');
    while let Some(word) = words.next() {
        let list = match word {
            "--with" | "--old" => {
                let name = words.next()?;
                let file = example.sources.add(Source::new(name, files.get(name)?.as_str()));
                if word == "--with" { &mut example.context } else { &mut example.old }.push(file);
                continue;
            }
            "--now" => {
                example.settings.now = Time::parse(words.next()?).ok()?;
                continue;
            }
            "--ignore" | "--select" => {
                words.next()?;
                continue;
            }
            "--feature-gate" => {
                let (name, on) = words.next()?.split_once('=')?;
                example.settings.gates.set(name, on == "true");
                continue;
            }
            option if option.starts_with('-') => return None,
            _ => &mut example.inputs,
        };
        list.push(example.sources.add(Source::new(word, files.get(word)?.as_str())));
    }
    if !example.old.is_empty() {
        example.settings.operation = Operation::Update;
    }
    Some(example)
}

/// Recorded CloudProfiles that were changed at random.
fn mutated() -> impl Iterator<Item = Example> {
    recorded::sample_cases("mutated/cloudprofile").into_iter().map(|case| {
        let mut sources = Sources::default();
        let text = case["input"]["object"].as_str().unwrap();
        let validated = vec![sources.add(Source::new("object.yaml", text))];
        let mut settings = Settings::at(Time::parse(case["now"].as_str().unwrap()).unwrap());
        settings.provider_rules = ProviderRules::Off;
        Example {
            page: case["id"].as_str().unwrap().to_owned(),
            sources,
            inputs: validated,
            context: Vec::new(),
            old: Vec::new(),
            settings,
        }
    })
}

/// A single injected mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Damage {
    Removed,
    WrongType,
    Misspelt,
    Repeated,
}

/// Sets of rules that may report the same mistake, and why they are independent. Each set is sorted.
const INDEPENDENT: &[(&[&str], &str)] = &[
    (
        &["cloudprofile/malformed-image-version", "namespaced/missing-cri"],
        "another version than that of the parent, so nothing is taken from it",
    ),
    (
        &["cloudprofile/missing-name", "namespaced/missing-update-strategy"],
        "another image than that of the parent, so nothing is taken from it",
    ),
    (
        &[
            "namespaced/missing-architectures",
            "namespaced/missing-cri",
            "namespaced/missing-update-strategy",
            "provider/unmapped-image",
        ],
        "another image than that of the parent, so nothing is taken from it",
    ),
    (
        &["metadata/missing-name", "metadata/missing-namespace"],
        "the block that would hold both is missing",
    ),
    (
        &["namespaced/missing-parent-name", "namespaced/unsupported-parent-kind"],
        "the block that would hold both is missing",
    ),
    (
        &["shoot/missing-profile", "shoot/missing-value"],
        "the block that would hold all of them is missing",
    ),
    (
        &["shoot/missing-profile", "shoot/missing-value", "shoot/workers-come-or-go"],
        "the block that would hold all of them is missing",
    ),
    (
        &[
            "cloudprofile/missing-kubernetes-versions",
            "cloudprofile/missing-machine-images",
            "cloudprofile/missing-machine-types",
            "cloudprofile/missing-regions",
            "cloudprofile/missing-type",
        ],
        "the block that would hold all of them is missing",
    ),
    (
        &[
            "capability/missing-flavors",
            "namespaced/missing-cri",
            "namespaced/missing-update-strategy",
        ],
        "a misspelt image of a NamespacedCloudProfile is a new one, which must set all of these",
    ),
    (
        &[
            "namespaced/missing-architectures",
            "namespaced/missing-cri",
            "namespaced/missing-update-strategy",
        ],
        "a misspelt image of a NamespacedCloudProfile is a new one, which must set all of these",
    ),
    (
        &["namespaced/missing-architectures", "namespaced/missing-cri", "provider/unmapped-image"],
        "a misspelt image of a NamespacedCloudProfile is a new one, which must set all of these",
    ),
    (
        &["namespaced/missing-update-strategy", "provider/unmapped-image"],
        "a misspelt image of a NamespacedCloudProfile is a new one, which must set all of these",
    ),
    (
        &["shoot/malformed-name", "shoot/unfit-image-version"],
        "a pool without a name is a new one, which cannot have what only stored pools keep",
    ),
    (
        &["shoot/conflicting-settings", "shoot/missing-value"],
        "without `networks`, both the VPC and the zones must be added",
    ),
    (
        &["shoot/missing-value", "shoot/workerless-setting"],
        "without `provider`, both the type and the workers must be added",
    ),
    (
        &["shoot/missing-value", "shoot/workers-come-or-go"],
        "an update without `provider` must restore both the type and the workers",
    ),
    (
        &["shoot/immutable-field", "shoot/missing-profile", "shoot/workers-come-or-go"],
        "an update without `spec` must restore the binding, the profile, the region and the workers",
    ),
];

/// Rules that may report one mistake several times, and why the findings are independent.
const MORE_THAN_ONCE: &[(&str, &str)] = &[
    ("capability/capabilities-without-vocabulary", "each use of a vocabulary that was removed"),
    ("capability/flavors-without-vocabulary", "each use of a vocabulary that was removed"),
    ("capability/unregistered-name", "each use of a name that the vocabulary no longer has"),
    ("capability/unregistered-value", "each use of a value that the vocabulary no longer has"),
    ("change/immutable-metadata", "the block that would hold both is missing"),
    ("provider/incomplete-entry", "the block that would hold both is missing"),
    ("provider/unmapped-flavor", "each flavor of a list that was removed from the provider's part"),
    ("provider/missing-region", "each flavor lacks the region that only the other one has now"),
    (
        "shoot/bad-rollout-budget",
        "the API server treats an unparsable value as zero, and reports both errors",
    ),
    ("shoot/missing-value", "the block that would hold all of them is missing"),
    ("shoot/workerless-setting", "each setting that a Shoot without workers must not have"),
];

/// Fixes that also remove a finding of another rule: the rule with the fix, the other rule, and why
/// its finding is independent.
const GO_TOGETHER: &[(&str, &str, &str)] = &[
    (
        "provider/unmapped-version",
        "schema/wrong-type",
        "quotes fix both, and each shows where they are missing",
    ),
    (
        "yaml/control-character",
        "yaml/syntax-error",
        "parsing stops there, which is reported for the whole document",
    ),
];

const AGAIN: &str = "~again";

/// Calls `out` with each text of a document that has one damage.
fn damaged(object: &Value, out: &mut dyn FnMut(Damage, &str, String)) {
    let mut pointers = Vec::new();
    pointers_of(object, "", &mut pointers);
    for pointer in pointers {
        for damage in [Damage::Removed, Damage::Repeated, Damage::WrongType, Damage::Misspelt] {
            let mut object = object.clone();
            if apply(&mut object, damage, &pointer) {
                out(damage, &pointer, written(&object));
            }
        }
    }
}

fn written(object: &Value) -> String {
    object.to_string().replace(AGAIN, "")
}

/// Damages the value at a pointer, if that is possible.
fn apply(object: &mut Value, damage: Damage, pointer: &str) -> bool {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let key = key.replace("~1", "/").replace("~0", "~");
    match damage {
        Damage::Removed | Damage::Repeated => {
            let Some(map) = object.pointer_mut(parent).unwrap().as_object_mut() else {
                return false;
            };
            if damage == Damage::Removed {
                map.remove(&key);
            } else {
                let value = map[&key].clone();
                map.insert(format!("{key}{AGAIN}"), value);
            }
        }
        Damage::WrongType => {
            let value = object.pointer_mut(pointer).unwrap();
            *value = match value {
                Value::String(_) | Value::Object(_) => serde_json::json!([{"a": "b"}]),
                Value::Null | Value::Bool(_) | Value::Number(_) => "hello".into(),
                Value::Array(_) => serde_json::json!({"a": "b"}),
            };
        }
        Damage::Misspelt => match object.pointer_mut(pointer).unwrap() {
            Value::String(text) => text.push('x'),
            _ => return false,
        },
    }
    true
}

fn pointers_of(value: &Value, at: &str, out: &mut Vec<String>) {
    let mut go = |key: String, value: &Value| {
        let at = format!("{at}/{}", key.replace('~', "~0").replace('/', "~1"));
        pointers_of(value, &at, out);
        out.push(at);
    };
    match value {
        Value::Object(map) => map.iter().for_each(|(key, value)| go(key.clone(), value)),
        Value::Array(list) => {
            list.iter().enumerate().for_each(|(at, value)| go(at.to_string(), value));
        }
        _ => {}
    }
}

fn key(finding: &Finding) -> (&'static str, String) {
    (finding.rule, finding.field.to_string())
}

/// The distinct rules of the findings that have no cause.
fn root_cause_rules(found: &[Finding]) -> Vec<&'static str> {
    let rules: BTreeSet<&str> = found
        .iter()
        .filter(|finding| finding.cause.is_none())
        .map(|finding| finding.rule)
        .collect();
    rules.into_iter().collect()
}

/// The rules that report one mistake more than once. Identical findings count once.
fn repeated(found: &[Finding]) -> BTreeSet<&'static str> {
    let all: BTreeSet<_> = found
        .iter()
        .filter(|finding| finding.cause.is_none())
        .map(|finding| (key(finding), &finding.message))
        .collect();
    let mut seen = BTreeSet::new();
    all.iter().map(|((rule, _), _)| *rule).filter(|rule| !seen.insert(*rule)).collect()
}

#[test]
#[ignore = "slow sweep"]
fn one_mistake_is_one_error() {
    let every = recorded::step(9);
    let sample = Sample::one_in(8);
    let mut seen = BTreeSet::new();
    let mut cases = 0;
    let mut several = 0;
    let mut unknown: BTreeMap<Vec<&str>, Vec<String>> = BTreeMap::new();
    for example in examples(true) {
        let before: BTreeSet<_> = example.lint(&example.sources).iter().map(key).collect();
        for file in &example.inputs {
            let text = example.sources.get(*file).text().to_owned();
            let documents = cpcap_base::yaml::read(&text);
            let objects: Vec<Value> = documents
                .iter()
                .filter_map(|document| Some(document.tree.to_json(document.tree.root()?)))
                .collect();
            for (at, object) in objects.iter().enumerate() {
                damaged(object, &mut |damage, pointer, text| {
                    if !seen.insert(text.clone())
                        || seen.len() % every != 0
                        || !sample.contains(seen.len())
                    {
                        return;
                    }
                    let texts: Vec<String> = objects
                        .iter()
                        .enumerate()
                        .map(
                            |(other, object)| {
                                if other == at { text.clone() } else { object.to_string() }
                            },
                        )
                        .collect();
                    let mut sources = example.sources.clone();
                    sources.replace(*file, texts.join("\n---\n"));
                    let mut found = example.lint(&sources);
                    // Copies are paired by content, so a damaged copy also loses its pair.
                    found.retain(|finding| {
                        finding.subject.document == at
                            && finding.rule != "change/ambiguous-object"
                            && !before.contains(&key(finding))
                    });
                    let rules = root_cause_rules(&found);
                    cases += 1;
                    several += usize::from(found.len() > 1);
                    let may_repeat =
                        |rule: &&str| MORE_THAN_ONCE.iter().any(|(other, _)| other == rule);
                    if rules.len() > 1 && !INDEPENDENT.iter().any(|(set, _)| *set == rules)
                        || !repeated(&found).iter().all(may_repeat)
                    {
                        let lines: Vec<String> = found.iter().map(line).collect();
                        unknown.entry(rules).or_default().push(format!(
                            "{} {damage:?} {pointer}\n{}",
                            example.page,
                            lines.join("\n")
                        ));
                    }
                });
            }
        }
    }
    println!("{cases} cases, {several} with several errors");
    let report: Vec<String> = unknown
        .iter()
        .map(|(rules, cases)| format!("{} {rules:?}\n{}", cases.len(), cases[0]))
        .collect();
    assert!(report.is_empty(), "{}", report.join("\n"));
    assert!(cases > 1000 && several > 10);
}

/// Any other finding that a fix removes must be a consequence of the fixed one.
#[test]
fn findings_that_a_fix_removes_follow_from_its_own() {
    let mut fixes = 0;
    let mut unknown = Vec::new();
    for example in examples(false).into_iter().chain(mutated()) {
        let before = example.lint(&example.sources);
        for finding in &before {
            let own = example.inputs.contains(&finding.place.file);
            let Some(fix) = finding.fix.as_ref().filter(|_| own) else {
                continue;
            };
            let mut text = example.sources.get(finding.place.file).text().to_owned();
            let mut edits: Vec<_> = fix.edits.iter().collect();
            edits.sort_by_key(|edit| std::cmp::Reverse(edit.span.start));
            for edit in edits {
                text.replace_range(edit.span.range(), &edit.text);
            }
            let mut sources = example.sources.clone();
            sources.replace(finding.place.file, text);
            let mut left: Vec<_> = example.lint(&sources).iter().map(rule_and_message).collect();
            fixes += 1;
            for other in before.iter().filter(|other| other.rule != finding.rule) {
                match left.iter().position(|left| *left == rule_and_message(other)) {
                    Some(at) => drop(left.swap_remove(at)),
                    None if other.cause.is_some() || other.follows => {}
                    // Fixing a consequence may also fix its cause.
                    None if finding.cause.as_ref().is_some_and(|item| {
                        (item.rule, &item.field) == (other.rule, &other.field)
                    }) => {}
                    None => {
                        unknown.push((example.page.clone(), finding.rule, other.rule, line(other)));
                    }
                }
            }
        }
    }
    unknown.retain(|(_, fixed, other, _)| {
        !GO_TOGETHER
            .iter()
            .any(|(fixing_rule, removed, _)| fixing_rule == fixed && other == removed)
    });
    println!("{fixes} fixes");
    assert!(unknown.is_empty(), "{unknown:#?}");
    assert!(fixes > 20);
}

fn rule_and_message(finding: &Finding) -> (&'static str, String) {
    (finding.rule, finding.message.clone())
}

fn line(finding: &Finding) -> String {
    let cause = finding.cause.as_ref().map_or("", |cause| cause.rule);
    format!(
        "    {} {:?} {} <- {cause:?}: {}",
        finding.rule, finding.error_type, finding.field, finding.message
    )
}

/// A strict decoding error hides none of the errors of later stages.
#[test]
fn an_unknown_field_comes_first_and_hides_nothing() {
    let mut kept = 0;
    let mut wrong = Vec::new();
    for example in examples(false) {
        let before = example.lint(&example.sources);
        let mut sources = example.sources.clone();
        for file in &example.inputs {
            let text = example.sources.get(*file).text().to_owned();
            let documents = cpcap_base::yaml::read(&text);
            let objects: Option<Vec<Value>> = documents
                .iter()
                .map(|document| {
                    let clean = document.readable() && document.problems.is_empty();
                    let mut object = document.tree.to_json(document.tree.root()?);
                    object.get("spec").filter(|_| clean)?;
                    object.as_object_mut()?.insert("nonsense".into(), 1.into());
                    Some(object)
                })
                .collect();
            if let Some(objects) = objects {
                let texts: Vec<String> = objects.iter().map(Value::to_string).collect();
                sources.replace(*file, texts.join("\n---\n"));
            }
        }
        let after = example.lint(&sources);
        if !after.iter().any(|finding| finding.field == "nonsense") {
            continue;
        }
        for finding in before.iter().filter(|finding| finding.stage > Some(Stage::Decoding)) {
            let again =
                after.iter().find(|other| rule_and_message(other) == rule_and_message(finding));
            match again {
                Some(again) if again.afterwards == finding.afterwards => kept += 1,
                _ => wrong.push((example.page.clone(), again.is_some(), line(finding))),
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(kept > 100, "{kept}");
}

/// Identifies a finding by its document, rule, field and value.
type Key = (usize, &'static str, String, Option<String>);

fn identify_finding(finding: &Finding) -> Key {
    let (rule, field) = key(finding);
    (finding.subject.document, rule, field, finding.value.clone())
}

/// The locations of findings, except in lists whose paths have no index. There, only the value
/// distinguishes findings.
fn finding_locations(key: &BTreeSet<Key>) -> BTreeSet<(usize, &str, &str)> {
    key.iter()
        .filter(|(_, _, field, _)| !field.ends_with("machineImages"))
        .map(|(document, rule, field, _)| (*document, *rule, field.as_str()))
        .collect()
}

/// The pointer to the innermost entry of a list that a pointer leads into, or to the map.
fn entry(pointer: &str) -> &str {
    let is_index = |(at, _): &(usize, &str)| {
        let (step, below) = pointer[at + 1..].split_once('/').unwrap_or_default();
        // A scalar in a list is no entry.
        !step.is_empty() && !below.is_empty() && step.bytes().all(|byte| byte.is_ascii_digit())
    };
    match pointer.match_indices('/').rfind(is_index) {
        Some((at, _)) => {
            let end = pointer[at + 1..].find('/').unwrap();
            &pointer[..=at + end]
        }
        None => pointer.rsplit_once('/').unwrap().0,
    }
}

/// One damage, and the findings that it leads to.
struct SingleMistake {
    at: usize,
    damage: Damage,
    pointer: String,
    found: BTreeSet<Key>,
}

/// Samples up to three entries.
fn sample_mistakes<'a>(alone: &[&'a SingleMistake]) -> impl Iterator<Item = &'a SingleMistake> {
    let at = [0, 4, 12].map(|step| step % alone.len().max(1));
    at.into_iter().filter_map(|at| alone.get(at).copied())
}

/// No finding of one mistake is attributed to an unrelated mistake, whether in the same object or
/// in its parent or child.
#[test]
#[ignore = "slow sweep"]
fn two_mistakes_do_not_hide_each_other() {
    let every = recorded::step(7);
    let sample = Sample::one_in(10);
    let mut candidates = 0;
    let mut pairs = 0;
    let mut across = 0;
    let mut wrong = BTreeMap::<_, Vec<String>>::new();
    let mut seen = BTreeSet::new();
    for example in examples(true) {
        let place = |finding: &Finding| (finding.subject.document, key(finding));
        let before: BTreeSet<_> = example.lint(&example.sources).iter().map(place).collect();
        for file in &example.inputs {
            let text = example.sources.get(*file).text().to_owned();
            if !seen.insert(text.clone()) {
                continue;
            }
            let documents = cpcap_base::yaml::read(&text);
            let objects: Vec<Value> = documents
                .iter()
                .filter_map(|document| Some(document.tree.to_json(document.tree.root()?)))
                .collect();
            let validate = |objects: &[Value]| {
                let texts: Vec<String> = objects.iter().map(written).collect();
                let mut sources = example.sources.clone();
                sources.replace(*file, texts.join("\n---\n"));
                let mut found = example.lint(&sources);
                found.retain(|finding| !before.contains(&place(finding)));
                found
            };
            let mut alone = Vec::new();
            for (at, object) in objects.iter().enumerate() {
                let mut count = 0;
                damaged(object, &mut |damage, pointer, _| {
                    count += 1;
                    if count % every == 0 && !matches!(damage, Damage::Repeated) {
                        let mut objects = objects.clone();
                        apply(&mut objects[at], damage, pointer);
                        let found: BTreeSet<Key> =
                            validate(&objects).iter().map(identify_finding).collect();
                        if !found.is_empty() {
                            alone.push(SingleMistake {
                                at,
                                damage,
                                pointer: pointer.to_owned(),
                                found,
                            });
                        }
                    }
                });
            }
            for (position, one) in alone.iter().enumerate() {
                // Some of the same object, and some of the others.
                let (same, others): (Vec<&SingleMistake>, Vec<&SingleMistake>) = alone
                    [position + 1..]
                    .iter()
                    .chain(&alone[..position])
                    .partition(|other| other.at == one.at);
                for other in sample_mistakes(&same).chain(sample_mistakes(&others)) {
                    let a = entry(&one.pointer);
                    let b = entry(&other.pointer);
                    let related = one.at == other.at && (a.starts_with(b) || b.starts_with(a));
                    if related
                        || !one.found.is_disjoint(&other.found)
                        || !finding_locations(&one.found)
                            .is_disjoint(&finding_locations(&other.found))
                    {
                        continue;
                    }
                    candidates += 1;
                    if !sample.contains(candidates) {
                        continue;
                    }
                    let mut both = objects.clone();
                    if !apply(&mut both[one.at], one.damage, &one.pointer)
                        || !apply(&mut both[other.at], other.damage, &other.pointer)
                    {
                        continue;
                    }
                    pairs += 1;
                    across += usize::from(one.at != other.at);
                    let together = validate(&both);
                    for finding in &together {
                        let Some(cause) = &finding.cause else {
                            continue;
                        };
                        let cause_finding = together.iter().find(|other| {
                            (other.rule, &other.field, other.place)
                                == (cause.rule, &cause.field, cause.place)
                        });
                        let Some(cause_finding) = cause_finding else {
                            // `together` has only the errors, and of those only the new ones.
                            let cause_key = (cause.rule, cause.field.to_string());
                            if before.contains(&(finding.subject.document, cause_key)) {
                                continue;
                            }
                            let severity = cpcap_linter::rules::find(cause.rule).unwrap().severity;
                            assert_ne!(severity, Severity::Error, "{} is not reported", cause.rule);
                            continue;
                        };
                        let this = identify_finding(finding);
                        let that = identify_finding(cause_finding);
                        let crosses = |a: &BTreeSet<Key>, b: &BTreeSet<Key>| {
                            a.contains(&this) && b.contains(&that)
                        };
                        if crosses(&one.found, &other.found) || crosses(&other.found, &one.found) {
                            let case = format!(
                                "{} {} {:?} {} {} {:?} {}\n{}",
                                example.page,
                                one.at,
                                one.damage,
                                one.pointer,
                                other.at,
                                other.damage,
                                other.pointer,
                                line(finding)
                            );
                            wrong.entry((this.1, that.1)).or_default().push(case);
                        }
                    }
                }
            }
        }
    }
    println!("{pairs} pairs, {across} across objects");
    let report: Vec<String> = wrong
        .iter()
        .map(|(rules, cases)| format!("{} {rules:?}\n{}", cases.len(), cases[0]))
        .collect();
    assert!(report.is_empty(), "{}", report.join("\n"));
    assert!(pairs > 500 && across > 100, "{pairs} {across}");
}

/// A mistake of a parent is one mistake, whatever the number of its children.
#[test]
fn inherited_findings_are_attributed_to_the_parent() {
    let parent = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: p}\n\
                  spec: {type: foo, volumeTypes: [{class: standard}]}\n";
    let child = |name: &str| {
        format!(
            "---\napiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
             metadata: {{name: {name}, namespace: garden-x}}\n\
             spec: {{parent: {{kind: CloudProfile, name: p}}}}\n"
        )
    };
    let mut example = Example {
        page: String::new(),
        sources: Sources::default(),
        inputs: Vec::new(),
        context: Vec::new(),
        old: Vec::new(),
        settings: Settings::at(Time::parse("2026-11-27T00:00:00Z").unwrap()),
    };
    let parent_file = example.sources.add(Source::new("p.yaml", parent));
    let children = format!("{}{}", child("a"), child("b"));
    let children_file = example.sources.add(Source::new("c.yaml", children));
    let inherited = |example: &Example| -> Vec<(bool, bool)> {
        let found = example.lint(&example.sources);
        let merged =
            found.iter().filter(|finding| finding.field.to_string().starts_with("status."));
        merged
            .map(|finding| {
                let cause = finding.cause.as_ref();
                let name = cause.and_then(|cause| cause.subject.as_ref()?.name.as_deref());
                let is_reported = cause.is_some_and(|cause| {
                    found.iter().any(|other| {
                        !other.inherited
                            && (other.rule, &other.field, other.place)
                                == (cause.rule, &cause.field, cause.place)
                    })
                });
                (finding.inherited, name == Some("p") && is_reported)
            })
            .collect()
    };
    example.inputs = vec![parent_file, children_file];
    let all = inherited(&example);
    assert!(all.len() >= 4 && all.iter().all(|flags| *flags == (true, true)), "{all:?}");
    // A parent that is not validated has no finding to follow from.
    example.inputs = vec![children_file];
    example.context = vec![parent_file];
    let all = inherited(&example);
    assert!(all.len() >= 4 && all.iter().all(|flags| *flags == (true, false)), "{all:?}");
}
