//! Changes each value of the sample repositories in `testdata/fixtures/mutation`, and compares the report
//! with what Helm and Kustomize render. The values are sampled unless `CPCAP_ALL_CASES=1` is set.
//!
//! A line that ends in `# harmless` feeds no Gardener object, so changing it must keep the tick.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use cpcap_base::yaml;
use regex::{Captures, Regex};
use serde_json::{Value, json};

use super::commit;
use crate::common::recorded::step;
use crate::common::sweep::Sample;
use crate::common::{Dir, files_below, root};

/// How a part of a repository is deployed.
#[derive(Clone, Copy)]
pub(super) enum Deployment {
    File(&'static str),
    Kustomize(&'static str),
    /// A chart and its values file.
    Helm(&'static str, &'static str),
    /// A file with Flux objects and their ConfigMap.
    Flux(&'static str),
    /// A file with Argo CD objects, and the only file that their generator matches.
    ArgoCd(&'static str, &'static str),
    /// A file with an Application whose chart renders other Applications.
    ApplicationChart(&'static str),
}

use Deployment::{ApplicationChart, ArgoCd, File, Flux, Helm, Kustomize};

pub(super) const LAYOUTS: [(&str, &[Deployment]); 5] = [
    ("plain", &[File("profile.yaml"), File("web.yaml")]),
    ("kustomize", &[Kustomize("live")]),
    ("helm", &[File("profile.yaml"), Helm("chart", "live.yaml")]),
    ("flux", &[Flux("cluster/flux.yaml")]),
    ("argo-cd", &[ArgoCd("argocd/garden.yaml", "clusters/api/config.yaml")]),
];

pub(super) const APPLICATION_CHART: (&str, &[Deployment]) =
    ("application-chart", &[File("profile.yaml"), ApplicationChart("root.yaml")]);

pub(super) const BRANCH: [&str; 2] = ["--base", "main"];

/// The words in which a report describes a field instead of naming it.
const EFFECTS: [(&str, &str); 2] =
    [("hibernation", "hibernat"), ("autoUpdate", "automatic updates")];

/// The scalars of the Gardener objects, by the object's position and the field's path.
type Fields = BTreeMap<String, String>;

pub(super) fn parse(text: &str) -> Vec<Value> {
    let documents = yaml::read(text);
    let values =
        documents.iter().filter_map(|document| Some(document.tree.to_json(document.tree.root()?)));
    values.collect()
}

pub(super) fn run(directory: &Path, program: &str, args: &[&str]) -> Option<String> {
    let output = Command::new(program).args(args).current_dir(directory).output().expect(program);
    output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
}

/// Returns `None` if the deployment fails.
fn render(directory: &Path, deployment: &Deployment) -> Option<String> {
    match deployment {
        File(path) => fs::read_to_string(directory.join(path)).ok(),
        Kustomize(path) => run(directory, "kustomize", &["build", path]),
        Helm(chart, values) => run(directory, "helm", &["template", chart, "-f", values]),
        ArgoCd(path, parameters) => {
            let read = |path| fs::read_to_string(directory.join(path)).ok();
            let version = parse(&read(parameters)?)[0]["version"].to_string();
            let text = read(path)?.replace("{{path.basename}}", "api");
            let objects = parse(&text.replace("\"{{version}}\"", &version));
            let outputs = objects.iter().map(|object| sync(directory, object));
            Some(outputs.collect::<Option<Vec<_>>>()?.join("\n---\n"))
        }
        ApplicationChart(path) => {
            let root = parse(&fs::read_to_string(directory.join(path)).ok()?);
            let applications = parse(&sync(directory, &root[0])?);
            let outputs = applications.iter().map(|object| sync(directory, object));
            Some(outputs.collect::<Option<Vec<_>>>()?.join("\n---\n"))
        }
        Flux(path) => {
            let objects = parse(&fs::read_to_string(directory.join(path)).ok()?);
            let outputs =
                objects.iter().map(|object| reconcile(directory, object, &objects[0]["data"]));
            Some(outputs.collect::<Option<Vec<_>>>()?.join("\n---\n"))
        }
    }
}

/// Does what the controllers of Flux do with one object.
fn reconcile(directory: &Path, object: &Value, variables: &Value) -> Option<String> {
    let spec = &object["spec"];
    let scratch = Dir::new();
    if let Some(chart) = spec["chart"]["spec"]["chart"].as_str() {
        scratch.write("values.json", spec["values"].to_string());
        let chart = directory.join(chart);
        return run(scratch.path(), "helm", &["template", chart.to_str()?, "-f", "values.json"]);
    }
    let Some(path) = spec["path"].as_str().filter(|_| spec["patches"].is_array()) else {
        return Some(String::new());
    };
    scratch.write("built.yaml", run(directory, "kustomize", &["build", path])?);
    let kustomization = json!({"resources": ["built.yaml"], "patches": spec["patches"]});
    scratch.write("kustomization.yaml", kustomization.to_string());
    let built = run(scratch.path(), "kustomize", &["build", "."])?;
    let substitute = |found: &Captures<'_>| {
        let sources = [&spec["postBuild"]["substitute"], variables];
        let value = sources.iter().find_map(|source| source[&found[1]].as_str());
        value.or(found.get(2).map(|default| default.as_str())).unwrap_or_default().to_owned()
    };
    let variable = Regex::new(r"\$\{(\w+)(?::=([^}]*))?\}").unwrap();
    Some(variable.replace_all(&built, substitute).into_owned())
}

/// Renders the source of an Application or a filled ApplicationSet, as Argo CD does.
fn sync(directory: &Path, object: &Value) -> Option<String> {
    let spec = object.pointer("/spec/template/spec").unwrap_or(&object["spec"]);
    let source = &spec["source"];
    let scratch = Dir::new();
    let Some(path) = source["path"].as_str() else {
        return Some(String::new());
    };
    if let Some(parameter) = source.pointer("/helm/parameters/0") {
        scratch.write("values.json", source["helm"]["valuesObject"].to_string());
        let set = format!("--set={}={}", parameter["name"].as_str()?, parameter["value"].as_str()?);
        let chart = directory.join(path);
        return run(
            scratch.path(),
            "helm",
            &["template", chart.to_str()?, "-f", "values.json", &set],
        );
    }
    scratch.write("built.yaml", run(directory, "kustomize", &["build", path])?);
    let patches = &source["kustomize"]["patches"];
    let kustomization = json!({"resources": ["built.yaml"], "patches": patches});
    scratch.write("kustomization.yaml", kustomization.to_string());
    run(scratch.path(), "kustomize", &["build", "."])
}

fn add_fields(path: &str, value: &Value, fields: &mut Fields) {
    match value {
        Value::Object(entries) => {
            entries
                .iter()
                .for_each(|(key, value)| add_fields(&format!("{path}/{key}"), value, fields));
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                add_fields(&format!("{path}[{index}]"), item, fields);
            }
        }
        scalar => drop(fields.insert(path.to_owned(), scalar.to_string().replace('"', ""))),
    }
}

pub(super) fn render_fields(dir: &Dir, deployments: &[Deployment]) -> Option<Fields> {
    let mut objects = Vec::new();
    for deployment in deployments {
        objects.extend(parse(&render(dir.path(), deployment)?));
    }
    objects.retain(|object| object["apiVersion"] == "core.gardener.cloud/v1beta1");
    let mut fields = Fields::new();
    add_fields("", &objects.into(), &mut fields);
    Some(fields)
}

/// Returns the line with another value of the same type, if it has a scalar in block style.
pub(super) fn mutate(line: &str) -> Option<String> {
    let code = line.split(" #").next()?;
    let (key, value) = code.split_once(": ").or_else(|| code.split_once("- "))?;
    if value.contains(['{', '[', '|']) && !value.starts_with("${")
        || value.ends_with([':', ','])
        || ["apiVersion", "kind"].contains(&key)
    {
        return None;
    }
    let other = match (value, value.rfind(|c: char| c.is_ascii_digit())) {
        ("true", _) => "false".to_owned(),
        ("false", _) => "true".to_owned(),
        (_, Some(index)) => {
            let digit = value.as_bytes()[index] - b'0';
            let other = if digit == 9 { 8 } else { digit + 1 };
            format!("{}{other}{}", &value[..index], &value[index + 1..])
        }
        _ if value.ends_with('}') => value.replace('}', "X}"),
        _ => format!("{value}x"),
    };
    Some(format!("{}{other}", &code[..code.len() - value.len()]))
}

pub(super) struct Report {
    pub text: String,
    pub is_green: bool,
    /// The first character of the report. `✗` also marks a check that could not run.
    pub mark: char,
    has_unrendered_edit: bool,
}

pub(super) fn check(dir: &Dir, input: &[&str]) -> Report {
    let output = Dir::new();
    let file = output.path().join("report.json");
    let json = format!("json={}", file.display());
    let ran = dir.run(&[&["check", "--expand", "-f", "human", "-f", &json], input].concat());
    let json = fs::read_to_string(file).unwrap_or_default();
    let report: Value = serde_json::from_str(&json).unwrap_or_default();
    let mark = ran.stdout.chars().next().unwrap_or('✗');
    let attention = match mark {
        '!' => json!("finding"),
        '?' => json!("gap"),
        _ => Value::Null,
    };
    assert_eq!(report["attention"], attention, "{}", ran.stdout);
    Report {
        mark,
        is_green: ran.exit.code() == 0 && report["coverage"]["complete"] == true,
        has_unrendered_edit: json.contains("input/unrendered-edit"),
        text: ran.stdout + &ran.stderr,
    }
}

/// Returns what is wrong with the report of a change.
fn find_mistake(old: &Fields, new: Option<&Fields>, report: &Report) -> Option<String> {
    let Some(new) = new.filter(|new| *new != old) else {
        // Nothing happens to a Shoot, so only an edit that is not applied or not read is a finding.
        let is_finding = ["check/not-applied", "yaml/unread-key", "yaml/unmatched-target"]
            .iter()
            .any(|rule| report.text.contains(rule));
        let expected = if is_finding { '!' } else { '?' };
        let is_right = !report.is_green && [expected, '✗'].contains(&report.mark);
        return (!is_right).then(|| format!("no object changes, but the mark is not {expected}"));
    };
    if report.has_unrendered_edit {
        return Some("an object changes, but the edit is called unrendered".to_owned());
    }
    let paths = old.keys().chain(new.keys());
    let changed: Vec<&String> = paths.filter(|path| old.get(*path) != new.get(*path)).collect();
    let text = report.text.to_lowercase();
    let is_named = |path: &&String| {
        let key = path.rsplit('/').next().unwrap().split('[').next().unwrap();
        // A short value could appear by chance.
        let values = [old.get(*path), new.get(*path)].into_iter().flatten();
        let mut names = values.map(String::as_str).filter(|value| value.len() > 2).chain([key]);
        names.any(|name| text.contains(&name.to_lowercase()))
            || EFFECTS.iter().any(|(field, effect)| path.contains(field) && text.contains(effect))
    };
    (!changed.iter().any(is_named)).then(|| format!("the report does not name {changed:?}"))
}

/// Writes the output of each deployment to a file in `directory`. Returns `None` if one fails.
fn write_rendered(
    dir: &Dir,
    deployments: &[Deployment],
    output: &Dir,
    directory: &str,
) -> Option<()> {
    for (index, deployment) in deployments.iter().enumerate() {
        output.write(&format!("{directory}/{index}.yaml"), render(dir.path(), deployment)?);
    }
    Some(())
}

/// Returns what is wrong with the report of `--rendered`, which cannot notice an edit that reaches
/// no object, and has to say so.
fn find_rendered_mistake(old: &Fields, new: &Fields, output: &Dir) -> Option<String> {
    let report = check(output, &["--rendered", "old", "new"]);
    let mistake = if !report.text.contains("not its sources") {
        Some("the report does not say that it lacks the sources".to_owned())
    } else if old == new {
        (!report.is_green).then(|| "equal objects lose the tick".to_owned())
    } else {
        find_mistake(old, Some(new), &report)
    };
    mistake.map(|mistake| format!("--rendered: {mistake}\n{}", report.text))
}

#[test]
#[ignore = "requires helm and kustomize"]
fn each_changed_value_is_reported_or_rules_out_a_green_verdict() {
    check_mutations(&LAYOUTS);
}

#[test]
#[ignore = "requires helm"]
fn each_changed_value_of_a_chart_of_applications_is_accounted_for() {
    check_mutations(&[APPLICATION_CHART]);
}

fn check_mutations(layouts: &[(&str, &[Deployment])]) {
    let mut mistakes = Vec::new();
    for &(layout, deployments) in layouts {
        let sample = root().join("testdata/fixtures/mutation").join(layout);
        let dir = Dir::new();
        let mut files = Vec::new();
        for file in files_below(sample.to_str().unwrap()) {
            let name = file.strip_prefix(&sample).unwrap().to_str().unwrap().to_owned();
            let text = fs::read_to_string(&file).unwrap();
            dir.write(&name, &text);
            // The files in `apps` are other workloads.
            files.extend(
                (!name.starts_with('.') && !name.starts_with("apps")).then_some((name, text)),
            );
        }
        commit(&dir);
        let old = render_fields(&dir, deployments).expect(layout);
        let output = Dir::new();
        write_rendered(&dir, deployments, &output, "old").expect(layout);
        let mut mutations = Vec::new();
        for (name, text) in &files {
            let lines = text.lines().enumerate();
            mutations
                .extend(lines.filter_map(|(index, line)| Some((name, text, index, mutate(line)?))));
        }
        assert!(!old.is_empty() && mutations.len() > 15, "{layout}");
        for (name, text, index, mutated) in
            Sample::one_in(5).select(mutations.into_iter().step_by(step(5)))
        {
            let mut lines: Vec<&str> = text.lines().collect();
            let is_harmless =
                std::mem::replace(&mut lines[index], &mutated).ends_with("# harmless");
            dir.write(name, lines.join("\n") + "\n");
            let new = render_fields(&dir, deployments);
            let report = check(&dir, &BRANCH);
            let mistake = if is_harmless {
                assert_eq!(new.as_ref(), Some(&old), "{layout}/{name}: {mutated}");
                (!report.is_green).then(|| "a harmless edit loses its tick".to_owned())
            } else {
                find_mistake(&old, new.as_ref(), &report)
            };
            let mistake = mistake.or_else(|| {
                write_rendered(&dir, deployments, &output, "new")?;
                find_rendered_mistake(&old, new.as_ref().filter(|new| !new.is_empty())?, &output)
            });
            mistakes.extend(mistake.map(|mistake| {
                format!("{layout}/{name}:{}: `{mutated}`: {mistake}\n{}", index + 1, report.text)
            }));
            dir.write(name, text);
        }
        for (name, text) in &files {
            dir.write(name, format!("# A comment.\n\n{}", text.replace(" # harmless", "")));
        }
        let report = check(&dir, &BRANCH);
        mistakes.extend(
            (!report.is_green)
                .then(|| format!("{layout}: comments lose the tick\n{}", report.text)),
        );
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}
