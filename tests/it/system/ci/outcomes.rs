//! Every recipe fails closed, and its comment agrees with its job.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use super::runner::Runner;
use super::{ci_pages, example_files, file, yaml};
use crate::common::Dir;

const GITLAB: &str = ".gitlab-ci.yml";
const GATE: &str = ".github/workflows/gate.yaml";
/// Two recipes are for `.gitlab-ci.yml`, so the text before this one identifies it.
const GITLAB_GATE: &str = "For GitLab CI, add this job";
const CHANGE: &str = ".github/workflows/change.yaml";
const DRIFT: &str = ".github/workflows/drift.yaml";
const OTHER_CI: &str = "## Other CI systems";
const RECIPES: [&str; 7] = [
    CHANGE,
    GITLAB,
    DRIFT,
    OTHER_CI,
    ".github/workflows/landscape.yaml",
    ".github/workflows/rendered.yaml",
    "## Your own rules",
];

const RESIZE: &str = "edit landscape/shoot.yaml 's/maximum: 2/maximum: 3/'";
const REJECTED: &str = "edit landscape/shoot.yaml 's/minimum: 1/minimum: 9/'";
const BROKEN: &str = "edit landscape/kustomization.yaml s/shoot/missing/";

/// Stands in for each program that would contact a server, and for the user's renderer.
const STAND_IN: &str = r#"#!/bin/bash
for word; do case $word in body@* | body=@*) exec cp "${word#*@}" "$RUNNER_TEMP/comment";; esac; done
[[ ${0##*/} = kubectl && $1 != --kubeconfig && $KUBECONFIG = for-deployments ]] && exit 1
case "${0##*/} $*" in
  "curl "*/user) echo '{"id": 5}' ;;
  "curl "*notes* | "gh "*) echo '[]' ;;
  "curl "*) exit 22 ;;
  "kubectl --context=$MISSING_CONTEXT "*) echo "no such context" >&2; exit 1 ;;
  "kubectl "*shoots*) cat "$RUNNER_TEMP/shoots.json" ;;
  "kubectl "*) echo '{"apiVersion": "v1", "kind": "List", "items": []}' ;;
  "helmfile "*) kustomize build landscape ;;
esac
"#;

#[derive(Clone, Copy, Default)]
struct Scenario {
    /// Shell commands that edit the base and the change.
    base: &'static str,
    change: &'static str,
    lacks_credentials: bool,
    env: &'static [(&'static str, &'static str)],
}

fn to_map(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

/// Asserts the result of the job, and that its log has `reason`.
fn assert_outcome(recipe: &str, scenario: Scenario, should_pass: bool, reason: &str) {
    let shoot = file("testdata/cases/rendered/check/shoot.yaml");
    let checkout = Dir::with(&[
        ("landscape/profile.yaml", &file("testdata/cases/rendered/check/profile.yaml")),
        ("landscape/shoot.yaml", &shoot),
        ("landscape/kustomization.yaml", "resources: [profile.yaml, shoot.yaml]\n"),
    ]);
    let export = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": [yaml(&shoot)]});
    let temp = Dir::with(&[("comment", "Passed earlier"), ("shoots.json", &export.to_string())]);
    temp.write("stand-in", STAND_IN);
    let top = temp.path().to_str().unwrap();
    let credentials = if scenario.lacks_credentials { "" } else { "unused" };
    let mut env = to_map(&[
        ("PATH", &format!("{top}/bin:{}", std::env::var("PATH").unwrap())),
        ("HOME", top),
        ("TMPDIR", top),
        ("RUNNER_TEMP", top),
        ("GITHUB_REPOSITORY", "shop/garden"),
        ("CI_PROJECT_DIR", checkout.path().to_str().unwrap()),
        ("CPCAP_TOKEN", "unused"),
        ("GARDEN_KUBECONFIG", credentials),
        ("KUBECONFIG", "for-deployments"),
        ("GITHUB_EVENT_NAME", "pull_request"),
        ("GITHUB_BASE_REF", "main"),
    ]);
    env.extend(to_map(scenario.env));
    let context = to_map(&[
        ("runner.temp", top),
        ("secrets.GARDEN_KUBECONFIG", credentials),
        ("github.event_name", "pull_request"),
        ("github.event.pull_request.head.sha", "HEAD"),
        ("github.event.pull_request.head.repo.full_name", "shop/garden"),
    ]);
    let mut runner = Runner { checkout: &checkout, temp: &temp, env, context, log: String::new() };
    let Scenario { base, change, .. } = scenario;
    let setup = format!(
        r#"mkdir ~/bin; ln -s '{}' ~/bin/cpcap
        for name in curl gh kubectl helmfile cargo; do install ~/stand-in ~/bin/$name; done
        edit() {{ sed "$2" "$1" > ~/edited; cp ~/edited "$1"; }}
        commit() {{ git add -A; git -c user.name=a -c user.email=a@example.org commit --allow-empty -qm a; }}
        git init -q -b main; git remote add origin .
        {base}
        commit; git fetch -q; git switch -qc topic
        {change}
        commit"#,
        env!("CARGO_BIN_EXE_cpcap")
    );
    assert!(runner.run_script(&setup, &BTreeMap::new()), "{}", runner.log);
    let page = ci_pages();
    let is_passed = match example_files(&page).get(recipe) {
        Some(text) if recipe == GITLAB => runner.run_gitlab(&yaml(text), "cpcap"),
        Some(text) => runner.run_github(&yaml(text)),
        None => {
            let block = page.split_once(recipe).unwrap().1.split("```").nth(1).unwrap();
            match block.strip_prefix("yaml") {
                Some(pipeline) => runner.run_gitlab(&yaml(pipeline), "cpcap-check"),
                None => runner.run_script(&block.replacen("sh", "set +e", 1), &BTreeMap::new()),
            }
        }
    };
    let log = runner.log;
    assert!(is_passed == should_pass && log.contains(reason), "{recipe}: {change}\n{log}");
    if [CHANGE, GITLAB].contains(&recipe) {
        let comment = fs::read_to_string(temp.path().join("comment")).unwrap();
        let verdicts = (comment.contains("Passed"), comment.contains("Failed"));
        assert!(comment.starts_with("<!--") && verdicts == (is_passed, !is_passed), "{comment}");
    }
}

fn change(change: &'static str) -> Scenario {
    Scenario { change, ..Scenario::default() }
}

#[test]
#[ignore = "requires jq and kustomize"]
fn only_a_good_change_ends_green() {
    for recipe in RECIPES {
        assert_outcome(recipe, change(RESIZE), true, "");
        assert_outcome(recipe, change(BROKEN), false, "missing.yaml");
        // That job checks only the versions.
        if recipe != DRIFT {
            assert_outcome(recipe, change(REJECTED), false, "shoot/bad-node-count");
        }
    }
    for recipe in [CHANGE, GITLAB, DRIFT] {
        let scenario = Scenario { lacks_credentials: true, ..change(RESIZE) };
        assert_outcome(recipe, scenario, false, "is not set");
    }
}

#[test]
fn the_short_recipes_stop_a_harmful_change_without_credentials() {
    let plain = Scenario {
        base: "rm landscape/kustomization.yaml",
        lacks_credentials: true,
        ..Scenario::default()
    };
    let renamed_pool = "edit landscape/shoot.yaml 's/name: main/name: other/'";
    for recipe in [GATE, GITLAB_GATE] {
        assert_outcome(recipe, Scenario { change: RESIZE, ..plain }, true, "Passed");
        assert_outcome(recipe, Scenario { change: renamed_pool, ..plain }, false, "poolRenamed");
        assert_outcome(recipe, Scenario { change: REJECTED, ..plain }, false, "bad-node-count");
    }
}

#[test]
#[ignore = "requires jq and kustomize"]
fn the_settings_decide_the_level() {
    let warning = change("edit landscape/profile.yaml s/0000001a/0000002a/");
    for recipe in [CHANGE, GITLAB] {
        assert_outcome(recipe, warning, true, "provider/");
        let strict = Scenario { base: "echo 'deny: warning' > .cpcap.yaml", ..warning };
        assert_outcome(recipe, strict, false, "provider/");
    }
}

#[test]
#[ignore = "requires jq and kustomize"]
fn every_landscape_is_checked() {
    let base = "cp -r landscape dev; echo 'landscapes: [{name: dev, sources: [kustomize: dev]}, \
                {name: live, sources: [kustomize: landscape]}]' > .cpcap.yaml";
    let scenario = Scenario { base, ..change(RESIZE) };
    assert_outcome(CHANGE, scenario, false, "--landscape");
    assert_outcome(GITLAB, scenario, true, "1 in dev, 1 in live");
    assert_outcome(
        GITLAB,
        Scenario { change: REJECTED, ..scenario },
        false,
        "shoot/bad-node-count",
    );
    let incomplete = Scenario { env: &[("MISSING_CONTEXT", "live")], ..scenario };
    assert_outcome(GITLAB, incomplete, false, "no such context");
}

#[test]
fn jobs_have_distinct_names() {
    let mut names = BTreeSet::new();
    for (path, text) in example_files(&ci_pages()) {
        if path.starts_with(".github") {
            for name in yaml(&text)["jobs"].as_object().unwrap().keys() {
                assert!(names.insert(name.clone()), "{name}");
            }
        }
    }
    assert!(names.contains("cpcap"));
}
