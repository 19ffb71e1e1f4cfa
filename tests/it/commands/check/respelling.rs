//! Writes the repositories and changes of the mutation test in other ways. Helm and Kustomize confirm
//! that the objects stay the same, and then the verdict has to as well.

use std::collections::BTreeMap;
use std::fs;

use serde_json::{Value, json};

use super::mutation::{
    APPLICATION_CHART, BRANCH, Deployment, LAYOUTS, check, mutate, parse, render_fields, run,
};
use super::{commit, git};
use crate::common::recorded::step;
use crate::common::sweep::Sample;
use crate::common::{Dir, files_below, root};

/// Texts by path.
type Files = BTreeMap<String, String>;

struct Spelling {
    name: &'static str,
    respell: fn(&mut Files),
    /// Whether the base keeps its spelling, so that the change also reformats.
    is_part_of_change: bool,
}

const fn spelling(name: &'static str, respell: fn(&mut Files)) -> Spelling {
    Spelling { name, respell, is_part_of_change: false }
}

const SPELLINGS: [Spelling; 13] = [
    spelling("flow style", use_flow_style),
    spelling("JSON", use_json),
    spelling("long names", use_long_names),
    spelling("misleading comments", add_misleading_comments),
    spelling("a CRD in each template", add_definitions),
    spelling("computed types", compute_types),
    spelling("values through a variable", read_values_through_variable),
    spelling("objects in values", move_objects_to_values),
    spelling("a library chart", move_objects_to_library),
    spelling("a packaged library chart", move_objects_to_archive),
    Spelling { is_part_of_change: true, ..spelling("a switch to flow style", use_flow_style) },
    Spelling { is_part_of_change: true, ..spelling("a switch to JSON", use_json) },
    Spelling { is_part_of_change: true, ..spelling("new comments", add_misleading_comments) },
];

/// The files in a directory with this suffix are packaged when they are written.
const ARCHIVE: &str = ".tgz/";
const LONG: &str =
    "-with-a-name-that-is-far-longer-than-anyone-would-want-to-read-in-the-first-line-of-a-report";

fn is_template(path: &str) -> bool {
    path.contains("/templates/")
}

/// Returns each chart with the paths of the templates that have Gardener or Argo CD objects.
fn list_object_templates(files: &Files) -> BTreeMap<String, Vec<String>> {
    let mut charts = BTreeMap::<_, Vec<_>>::new();
    for (path, _) in
        files.iter().filter(|(_, text)| text.contains("cloud/v1") || text.contains("io/v1"))
    {
        if let Some((chart, _)) = path.split_once("/templates/") {
            charts.entry(chart.to_owned()).or_default().push(path.clone());
        }
    }
    charts
}

fn rewrite_data(files: &mut Files, write: fn(&Value) -> String) {
    for (_, text) in
        files.iter_mut().filter(|(path, _)| !is_template(path) && !path.starts_with('.'))
    {
        let documents: Vec<String> = parse(text).iter().map(write).collect();
        *text = match &documents[..] {
            [only] => format!("{only}\n"),
            _ => documents.iter().map(|document| format!("---\n{document}\n")).collect(),
        };
    }
}

fn write_flow(value: &Value) -> String {
    let join = |parts: Vec<String>| parts.join(", ");
    match value {
        Value::Array(items) => format!("[{}]", join(items.iter().map(write_flow).collect())),
        Value::Object(entries) => {
            let entries = entries.iter().map(|(key, item)| format!("{key}: {}", write_flow(item)));
            format!("{{{}}}", join(entries.collect()))
        }
        scalar => scalar.to_string(),
    }
}

fn use_flow_style(files: &mut Files) {
    rewrite_data(files, write_flow);
}

fn use_json(files: &mut Files) {
    rewrite_data(files, |value| format!("{value:#}"));
}

fn lengthen(text: &str) -> String {
    let mut text = text.to_owned();
    for name in ["/shoot", "web", "live"] {
        text = text.replace(&format!("{name}.yaml"), &format!("{name}{LONG}.yaml"));
    }
    for context in ["./chart", "path: chart", "chart: chart", "\"chart"] {
        text = text.replace(context, &format!("{context}{LONG}"));
    }
    text
}

fn lengthen_path(path: &str) -> String {
    match path.strip_prefix("chart") {
        Some(rest) => format!("chart{LONG}{}", lengthen(rest)),
        None => lengthen(path),
    }
}

fn use_long_names(files: &mut Files) {
    *files = files.iter().map(|(path, text)| (lengthen_path(path), lengthen(text))).collect();
}

fn add_misleading_comments(files: &mut Files) {
    let comment = "kind: CustomResourceDefinition, not kind: Shoot of core.gardener.cloud/v1beta1; see .Values.other";
    for (path, text) in files.iter_mut().filter(|(path, _)| !path.starts_with('.')) {
        *text = if is_template(path) {
            format!("{{{{/* {comment} */ -}}}}\n{text}")
        } else {
            format!("# {comment}\n{text}")
        };
    }
}

fn rewrite_templates(files: &mut Files, rewrite: fn(&str) -> String) {
    for path in list_object_templates(files).into_values().flatten() {
        files.insert(path.clone(), rewrite(&files[&path]));
    }
}

fn add_definitions(files: &mut Files) {
    rewrite_templates(files, |text| {
        format!(
            "{text}---\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {{name: a}}\n"
        )
    });
}

fn compute_types(files: &mut Files) {
    let helpers = r#"{{- define "group" }}{{ printf "core.%s" "gardener.cloud" }}{{ end }}
{{- define "kind" }}{{ title . }}{{ end }}"#;
    for chart in list_object_templates(files).into_keys() {
        files.insert(format!("{chart}/templates/_types.tpl"), helpers.to_owned());
    }
    rewrite_templates(files, |text| {
        text.replace("core.gardener.cloud", r#"{{ include "group" $ }}"#)
            .replace("kind: Shoot", r#"kind: "{{ include "kind" "shoot" }}""#)
            .replace("kind: Application", r#"kind: {{ include "kind" "application" | quote }}"#)
    });
}

fn read_values_through_variable(files: &mut Files) {
    rewrite_templates(files, |text| {
        let text = text.replace("$.Values.", "$all.").replace(".Values.", "$all.");
        format!("{{{{- $all := .Values }}}}\n{text}")
    });
}

fn move_objects_to_values(files: &mut Files) {
    for (chart, templates) in list_object_templates(files) {
        let objects: Vec<String> = templates.iter().filter_map(|path| files.remove(path)).collect();
        *files.entry(format!("{chart}/values.yaml")).or_default() +=
            &format!("objects: {}\n", json!(objects));
        let template = "{{- range .Values.objects }}\n---\n{{ tpl . $ }}\n{{- end }}\n";
        files.insert(format!("{chart}/templates/objects.yaml"), template.to_owned());
    }
}

/// `directory` is that of the library, in `charts`.
fn extract_library(files: &mut Files, directory: &str) {
    for (chart, templates) in list_object_templates(files) {
        let library = format!("{chart}/charts/{directory}");
        for (index, path) in templates.into_iter().enumerate() {
            let text = files.insert(path, format!("{{{{ include \"{index}\" . }}}}\n")).unwrap();
            let definition = format!("{{{{- define \"{index}\" }}}}\n{text}{{{{- end }}}}\n");
            files.insert(format!("{library}templates/_{index}.tpl"), definition);
        }
        let metadata = "apiVersion: v2\nname: objects\nversion: 1.0.0\ntype: library\n";
        files.insert(format!("{library}Chart.yaml"), metadata.to_owned());
        *files.get_mut(&format!("{chart}/Chart.yaml")).unwrap() +=
            "dependencies: [{name: objects, version: 1.0.0}]\n";
    }
}

fn move_objects_to_library(files: &mut Files) {
    extract_library(files, "objects/");
}

fn move_objects_to_archive(files: &mut Files) {
    extract_library(files, &format!("objects-1.0.0{ARCHIVE}"));
}

/// Writes the files that differ from `previous`.
fn write_files(dir: &Dir, files: &Files, previous: &Files) {
    let mut archives = BTreeMap::new();
    for (path, text) in files {
        let is_changed = previous.get(path) != Some(text);
        if let Some((archive, member)) = path.split_once(ARCHIVE) {
            let (unpacked, has_changes) =
                archives.entry(archive).or_insert_with(|| (Dir::new(), false));
            unpacked.write(&format!("objects/{member}"), text);
            *has_changes |= is_changed;
        } else if is_changed {
            dir.write(path, text);
        }
    }
    for (archive, (unpacked, _)) in archives.iter().filter(|(_, (_, has_changes))| *has_changes) {
        run(unpacked.path(), "helm", &["package", "objects"]).unwrap();
        dir.write(
            &format!("{archive}.tgz"),
            fs::read(unpacked.path().join("objects-1.0.0.tgz")).unwrap(),
        );
    }
}

/// A committed repository in one spelling.
struct Repository {
    dir: Dir,
    files: Files,
    deployments: Vec<Deployment>,
}

impl Repository {
    fn new(files: Files, deployments: &[Deployment]) -> Self {
        let dir = Dir::new();
        write_files(&dir, &files, &Files::new());
        commit(&dir);
        let exists = |path: &str| dir.path().join(path).exists();
        let locate =
            |path: &'static str| if exists(path) { path } else { lengthen_path(path).leak() };
        let relocate = |deployment: &Deployment| match *deployment {
            Deployment::File(path) => Deployment::File(locate(path)),
            Deployment::Helm(chart, values) => Deployment::Helm(locate(chart), locate(values)),
            other => other,
        };
        let deployments = deployments.iter().map(relocate).collect();
        Self { dir, files, deployments }
    }

    /// Returns the objects after a change, and its report.
    fn try_change(&self, files: &Files) -> (Option<BTreeMap<String, String>>, String) {
        write_files(&self.dir, files, &self.files);
        let result = (render_fields(&self.dir, &self.deployments), check(&self.dir, &BRANCH).text);
        git(&self.dir, &["checkout", "-q", "."]);
        result
    }
}

fn read_sample(layout: &str) -> Files {
    let sample = root().join("testdata/fixtures/mutation").join(layout);
    let read = |file: &std::path::PathBuf| {
        let name = file.strip_prefix(&sample).unwrap().to_str().unwrap();
        (name.to_owned(), fs::read_to_string(file).unwrap())
    };
    files_below(sample.to_str().unwrap()).iter().map(read).collect()
}

/// Returns each change with its description. The first one changes nothing.
fn list_changes(files: &Files) -> Vec<(String, Files)> {
    let mut changes = vec![("no edit".to_owned(), files.clone())];
    for (path, text) in
        files.iter().filter(|(path, _)| !path.starts_with('.') && !path.ends_with("profile.yaml"))
    {
        for (index, mutated) in
            text.lines().enumerate().filter_map(|(index, line)| Some((index, mutate(line)?)))
        {
            let mut lines: Vec<&str> = text.lines().collect();
            lines[index] = &mutated;
            let mut changed = files.clone();
            changed.insert(path.clone(), lines.join("\n") + "\n");
            changes.push((format!("{path}:{}: `{mutated}`", index + 1), changed));
        }
    }
    changes
}

/// Whether a change edits a line that the sample marks as feeding no Gardener object.
fn is_harmless(old: &Files, new: &Files) -> bool {
    let count = |files: &Files| files.values().flat_map(|text| text.matches("# harmless")).count();
    count(new) < count(old)
}

fn check_spellings((layout, deployments): (&str, &[Deployment]), sample: Sample) {
    let files = read_sample(layout);
    let changes = list_changes(&files);
    let plain = Repository::new(files.clone(), deployments);
    let original = render_fields(&plain.dir, &plain.deployments);
    let mut expected = BTreeMap::new();
    let mut mistakes = Vec::new();
    let mut count = 0;
    let mut position = 0;
    for (offset, spelling) in SPELLINGS.iter().enumerate() {
        let respell = |files: &Files| {
            let mut files = files.clone();
            (spelling.respell)(&mut files);
            files
        };
        if respell(&files) == files {
            continue;
        }
        let base = if spelling.is_part_of_change { files.clone() } else { respell(&files) };
        let repository = Repository::new(base, deployments);
        // Each spelling gets other changes.
        let stride = 3 * step(4);
        let cases = changes.iter().enumerate().skip(offset % stride).step_by(stride);
        for (index, (title, changed)) in cases {
            position += 1;
            if !sample.contains(position) {
                continue;
            }
            let (objects, report) =
                expected.entry(index).or_insert_with(|| plain.try_change(changed));
            let (respelled_objects, respelled) = repository.try_change(&respell(changed));
            let title = format!("{layout}, {}, {title}", spelling.name);
            assert_eq!(respelled_objects, *objects, "{title}");
            // An edit that changes no object was not seen, and is a gap rather than a finding.
            let is_explained = ["check/not-applied", "yaml/unread-key", "yaml/unmatched-target"]
                .iter()
                .any(|rule| report.contains(rule));
            let is_unseen = index > 0 && *objects == original && !is_explained;
            if respelled.chars().next() != report.chars().next()
                || is_unseen && !respelled.starts_with(['?', '✗']) && !is_harmless(&files, changed)
            {
                mistakes.push(format!("{title}\n{report}\nbecomes\n{respelled}"));
            }
            count += 1;
        }
    }
    assert!(count >= 8, "{layout}: {count}");
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

#[test]
#[ignore = "requires kustomize"]
fn plain_files_and_overlays_get_the_same_verdict_in_any_spelling() {
    // A smaller sample of the plain layout would have fewer than the minimum of eight cases.
    for layout in &LAYOUTS[..2] {
        check_spellings(*layout, Sample::one_in(4));
    }
}

#[test]
#[ignore = "requires helm"]
fn a_helm_source_gets_the_same_verdict_in_any_spelling() {
    check_spellings(LAYOUTS[2], Sample::one_in(8));
}

#[test]
#[ignore = "requires helm and kustomize"]
fn flux_gets_the_same_verdict_in_any_spelling() {
    check_spellings(LAYOUTS[3], Sample::one_in(8));
}

#[test]
#[ignore = "requires helm and kustomize"]
fn argo_cd_gets_the_same_verdict_in_any_spelling() {
    check_spellings(LAYOUTS[4], Sample::one_in(8));
}

#[test]
#[ignore = "requires helm"]
fn a_chart_of_applications_gets_the_same_verdict_in_any_spelling() {
    check_spellings(APPLICATION_CHART, Sample::one_in(8));
}
