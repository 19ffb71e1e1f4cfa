//! Edits, renames and deletes the objects that the Shoot in `testdata/fixtures/mutation/references` refers to.
//! They have deployment units of their own. Helm and Kustomize tell what becomes of them.

use std::collections::BTreeMap;
use std::fs;

use serde_json::Value;

use super::mutation::{BRANCH, Report, check, parse, run};
use super::{commit, git};
use crate::common::garden_changes::GardenChange;
use crate::common::recorded::step;
use crate::common::sweep::Sample;
use crate::common::{Dir, files_below, root};

/// The only object that nothing refers to.
const UNUSED: &str = "unused";

/// Objects by name.
type Objects = BTreeMap<String, Value>;

/// Returns `None` if a renderer fails.
fn render(dir: &Dir) -> Option<Objects> {
    let mut texts = vec![
        run(dir.path(), "kustomize", &["build", "generated"])?,
        run(dir.path(), "helm", &["template", "chart"])?,
    ];
    for entry in fs::read_dir(dir.path().join("plain")).unwrap() {
        texts.push(fs::read_to_string(entry.unwrap().path()).unwrap());
    }
    let objects = texts.iter().flat_map(|text| parse(text));
    Some(
        objects
            .map(|object| (object["metadata"]["name"].as_str().unwrap().to_owned(), object))
            .collect(),
    )
}

fn is_correct(old: &Objects, new: Option<&Objects>, report: &Report) -> bool {
    let Some(new) = new else {
        return !report.is_green;
    };
    let (name, object) = old.iter().find(|(name, object)| new.get(*name) != Some(object)).unwrap();
    let kind = object["kind"].as_str().unwrap();
    let is_named = report.text.contains(&format!("{kind} garden-shop/{name}"));
    let shows_secret = kind == "Secret" && report.text.contains("mutated");
    if name == UNUSED {
        report.is_green
    } else if new.contains_key(name) && kind == "CredentialsBinding" {
        report.mark == '✗' && is_named && report.text.contains("change/immutable-binding")
    } else if new.contains_key(name) {
        // Other audiences for a login are a finding. Any other edit has to be reviewed.
        let has_new_audience = new[name].to_string().contains("audiences: [mutated]");
        report.mark == if has_new_audience { '!' } else { '?' } && is_named && !shows_secret
    } else {
        report.text.starts_with('✗') && is_named && report.text.contains("check/deleted-in-use")
    }
}

/// `deployer` is the directory with the units.
fn check_mutations(deployer: &str) {
    let sample = root().join("testdata/fixtures/mutation/references");
    let dir = Dir::new();
    let mut mutations = Vec::new();
    for directory in [deployer, "garden", "plain", "generated", "chart"] {
        for file in files_below(sample.join(directory).to_str().unwrap()) {
            let name = file.strip_prefix(&sample).unwrap().to_str().unwrap().to_owned();
            let text = fs::read_to_string(&file).unwrap();
            dir.write(&name, &text);
            if ![deployer, "garden"].contains(&directory) {
                let edited = text.replace("original", "mutated");
                let renamed = text.replace("\n  name: ", "\n  name: new");
                for mutated in [edited, renamed].into_iter().filter(|mutated| *mutated != text) {
                    mutations.push((name.clone(), Some(mutated)));
                }
                mutations.push((name, None));
            }
        }
    }
    assert!(mutations.len() > 30);
    let old = render(&dir).unwrap();
    let mut mistakes = Vec::new();
    for has_settings in [false, true] {
        if has_settings {
            assert_eq!(dir.run(&["init"]).exit.code(), 0);
        }
        commit(&dir);
        let cases = mutations.iter().skip(has_settings.into()).step_by(step(4));
        for (name, text) in Sample::one_in(4).select(cases) {
            match text {
                Some(text) => dir.write(name, text),
                None => fs::remove_file(dir.path().join(name)).unwrap(),
            }
            let report = check(&dir, &BRANCH);
            if !is_correct(&old, render(&dir).as_ref(), &report) {
                mistakes
                    .push(format!("{name} (settings: {has_settings}): {text:?}\n{}", report.text));
            }
            git(&dir, &["checkout", "-q", "."]);
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

#[test]
#[ignore = "requires helm and kustomize"]
fn each_change_to_a_referenced_object_is_reported_under_flux() {
    check_mutations("flux");
}

#[test]
#[ignore = "requires helm and kustomize"]
fn each_change_to_a_referenced_object_is_reported_under_argo_cd() {
    check_mutations("argocd");
}

#[test]
#[ignore = "requires helm"]
fn a_unit_that_cannot_be_rendered_matters_only_if_it_changes() {
    let sample = root().join("testdata/fixtures/mutation/references");
    let dir = Dir::new();
    for name in ["garden/profile.yaml", "garden/web.yaml", "chart/templates/registry.yaml"] {
        dir.write(name, fs::read(sample.join(name)).unwrap());
    }
    let units = fs::read_to_string(sample.join("argocd/units.yaml")).unwrap();
    dir.write("argocd/units.yaml", units);
    dir.write("chart/Chart.yaml", "apiVersion: v2\nname: project\nversion: 1.0.0\ndependencies: [{name: common, version: 1.0.0}]\n");
    commit(&dir);
    let profile = fs::read_to_string(sample.join("garden/profile.yaml")).unwrap();
    dir.write("garden/profile.yaml", profile.replace("{version: 1.34.6}, ", ""));
    assert_eq!(super::failures(&dir), [].into());
    dir.write("chart/templates/registry.yaml", "");
    assert!(!check(&dir, &BRANCH).is_green);
}

/// `gardener_server` verifies these results on a real API server.
#[test]
fn a_new_reference_fails_where_the_api_server_rejects_it() {
    for change in GardenChange::read_all("references.yaml", |_| "shop".to_owned()) {
        let ran = change.create_repository().run(&[
            "check",
            "--base=main",
            "--apply-mode",
            change.mode(),
        ]);
        assert!(
            ran.stdout.starts_with(change.allowed_verdicts()),
            "{}\n{}",
            change.title,
            ran.stdout
        );
    }
}
