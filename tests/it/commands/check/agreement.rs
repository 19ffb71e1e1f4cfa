//! Compares the other commands with `check`, in every layout and for every way to name the profile.
//!
//! In each layout, the Shoot `web` uses `m5.large` only as it is deployed. The plain Shoot `batch`
//! uses `m4.large`, and no Shoot uses `c5.large`.

use std::collections::BTreeSet;

use serde_json::Value;

use super::argo_cd::{PRUNE, application};
use super::sources::flux_kustomization;
use super::{commit, fixture, git, replace_in};
use crate::common::Dir;
use crate::support::{Ran, run_in};

const PROFILE: &str = "garden/profile.yaml";
const SHOOT_PATCH: &str =
    "- {op: replace, path: /spec/provider/workers/0/machine/type, value: m5.large}\n";

struct Layout {
    name: &'static str,
    files: Vec<(&'static str, String)>,
    /// The file that gives `web` its machine type.
    source: &'static str,
    /// Whether cpcap cannot evaluate that file.
    is_unread: bool,
}

impl Layout {
    fn new(name: &'static str, source: &'static str, text: String) -> Self {
        Self { name, files: vec![(source, text)], source, is_unread: false }
    }

    fn with(mut self, file: &'static str, text: impl Into<String>) -> Self {
        self.files.push((file, text.into()));
        self
    }

    fn unread(self) -> Self {
        Self { is_unread: true, ..self }
    }

    fn commit(&self) -> Dir {
        let dir = Dir::new();
        let unused = "  - {name: c5.large, cpu: \"2\", gpu: \"0\", memory: 4Gi}\n  volumeTypes:";
        dir.write(PROFILE, fixture("profile.yaml").replace("  volumeTypes:", unused));
        dir.write("garden/batch.yaml", shoot("m4.large").replace("name: web", "name: batch"));
        for (file, text) in &self.files {
            dir.write(file, text);
        }
        commit(&dir);
        dir
    }
}

fn shoot(machine_type: &str) -> String {
    fixture("shoot.yaml").replace("m5.large", machine_type)
}

fn landscape(sources: &str) -> String {
    format!("landscapes:\n- {{name: live, sources: [{{path: garden}}, {sources}]}}\n")
}

fn plain_layouts() -> Vec<Layout> {
    let web = || shoot("m5.large");
    let template = web().replace("creds", "${BINDING}");
    let script = format!("#!/bin/sh\nkubectl apply -f - <<EOF\n{}EOF\n", web());
    let program = format!("{{% if web %}}\n{}{{% endif %}}\n", web());
    let two_landscapes = landscape("{path: shoots}") + "- {name: dev, sources: [{path: dev}]}\n";
    vec![
        Layout::new("plain", "shoots/web.yaml", web()),
        Layout::new("hidden", ".shoots/web.yaml", web()),
        Layout::new("ignored by searches", "shoots/web.yaml", web()).with(".ignore", "shoots\n"),
        Layout::new("listed", "shoots/web.yaml", web())
            .with("shoots/kustomization.yaml", "resources: [web.yaml]\n")
            .with(
                ".cpcap.yaml",
                landscape("{path: shoots/web.yaml}") + "exclude: [kustomization.yaml]\n",
            ),
        Layout::new("template", "shoots/web.yaml.tmpl", template),
        Layout::new("here-document", "shoots/apply.sh", script),
        Layout::new("two landscapes", "shoots/web.yaml", web())
            .with("dev/web.yaml", shoot("c5.large"))
            .with(".cpcap.yaml", two_landscapes),
        Layout::new("program", "shoots/web.yaml.j2", program).unread(),
        Layout::new("unlisted", "shoots/web.yaml", web())
            .with(".cpcap.yaml", landscape(""))
            .unread(),
    ]
}

fn rendered_layouts() -> Vec<Layout> {
    let overlay = || {
        Layout::new("overlay", "live/patch.yaml", SHOOT_PATCH.to_owned())
            .with("base/web.yaml", shoot("none"))
            .with("base/kustomization.yaml", "resources: [web.yaml]\n")
            .with(
                "live/kustomization.yaml",
                "resources: [../base]\npatches: [{path: patch.yaml, target: {kind: Shoot}}]\n",
            )
    };
    let chart = |name, source, text| {
        Layout::new(name, source, text)
            .with("chart/Chart.yaml", "apiVersion: v2\nname: shoot\nversion: 1.0.0\n")
            .with("chart/values.yaml", "type: m4.large\n")
            .with("chart/templates/web.yaml", shoot("{{ .Values.type }}"))
    };
    let values = || "type: m5.large\n".to_owned();
    let patches =
        format!("patches:\n  - target: {{kind: Shoot}}\n    patch: |\n      {SHOOT_PATCH}");
    let release = "path: chart, helm: {valueFiles: [../live/values.yaml]}";
    vec![
        overlay(),
        Layout { name: "listed overlay", ..overlay() }
            .with(".cpcap.yaml", landscape("{kustomize: live}")),
        chart("listed chart", "live/values.yaml", values())
            .with(".cpcap.yaml", landscape("{helm: {chart: chart, values: [live/values.yaml]}}")),
        chart("Argo CD", "live/values.yaml", values()).with(
            "apps/live.yaml",
            application("web", release, PRUNE) + &application("garden", "path: garden", PRUNE),
        ),
        Layout::new(
            "Flux",
            "clusters/live/web.yaml",
            flux_kustomization("web", "./base", &patches),
        )
        .with("clusters/live/garden.yaml", flux_kustomization("garden", "./garden", ""))
        .with("base/web.yaml", shoot("none")),
        chart("unlisted chart", "live/values.yaml", values()).unread(),
    ]
}

/// The working directory and the arguments of each way to name the profile.
const WAYS: [(&str, &[&str]); 7] = [
    ("", &[PROFILE]),
    ("", &["-p", PROFILE]),
    ("", &["-p", "aws"]),
    ("", &["garden"]),
    ("", &[PROFILE, "--with", "garden"]),
    ("garden", &["profile.yaml"]),
    ("garden", &[]),
];

fn describe(ran: &Ran) -> String {
    format!("{} {}", ran.stdout, ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn read_profile(dir: &Dir) -> String {
    std::fs::read_to_string(dir.path().join(PROFILE)).unwrap()
}

/// Writes an edit, and compares its prediction with `check`. Returns the profile, unless it took `--force`.
fn edit(dir: &Dir, directory: &str, args: &[&str], context: &str) -> Option<String> {
    let run =
        |flags: &[&str]| run_in(&dir.path().join(directory), &[args, flags].concat(), "", &[]);
    let before = read_profile(dir);
    let preview = describe(&run(&[]));
    let passes = preview.contains("`cpcap check` would pass");
    assert_ne!(passes, preview.contains("`cpcap check` would fail"), "{context}: {preview}");
    run(&["--write"]);
    let written = Some(read_profile(dir)).filter(|text| *text != before);
    if written.is_none() {
        let forced = run(&["--write", "--force"]);
        assert_ne!(read_profile(dir), before, "{context}: {}", describe(&forced));
    }
    let check = dir.run(&["check", "--base", "main"]);
    assert_eq!(passes, check.exit.code() == 0, "{context}: {preview}\n{}", describe(&check));
    git(dir, &["checkout", "-q", "."]);
    written
}

fn assert_edits_agree(layout: &Layout, dir: &Dir) {
    // Without a path, the other landscape would be asked for a profile that it lacks.
    let everything = (layout.name != "two landscapes").then_some(("", &[][..]));
    for (directory, paths) in WAYS.into_iter().chain(everything) {
        let context = format!("{}, in `{directory}` with {paths:?}", layout.name);
        let edit = |args: &[&str]| edit(dir, directory, &[args, paths].concat(), &context);
        let used = edit(&["retire", "machine-type", "m5.large"]);
        let unused = edit(&["retire", "machine-type", "c5.large"]);
        let added = edit(&["add", "kubernetes", "1.35.0", "--classification", "preview"]);
        assert!(added.is_some_and(|text| text.contains("1.35.0")), "{context}");
        if layout.is_unread {
            assert_eq!((used, unused), (None, None), "{context}");
        } else {
            assert!(used.is_some_and(|text| text.contains("m5.large")), "{context}");
            assert!(unused.is_some_and(|text| !text.contains("c5.large")), "{context}");
        }
    }
}

/// Returns the rule and the file of each error.
fn list_errors(dir: &Dir, args: &[&str]) -> BTreeSet<String> {
    let ran = dir.run(&[&["lint", "--format", "json", "--level", "error"], args].concat());
    let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let findings = report["findings"].as_array().unwrap();
    assert_eq!(ran.exit.code(), u8::from(!findings.is_empty()), "{args:?}: {}", ran.stderr);
    findings.iter().map(|finding| format!("{} in {}", finding["rule"], finding["file"])).collect()
}

fn assert_hook_agrees(layout: &Layout, dir: &Dir) {
    // A hook is given no scripts.
    let is_staged = |file: &&str| !file.ends_with(".sh") && *file != ".ignore";
    let files: Vec<&str> = layout.files.iter().map(|(file, _)| *file).filter(is_staged).collect();
    let hook = |files: &[&str], context: &[&str]| {
        list_errors(dir, &[&["--skip-unrelated"], context, files].concat())
    };
    assert_eq!(list_errors(dir, &[]), BTreeSet::new(), "{}", layout.name);
    for file in &files {
        assert_eq!(hook(&[file], &[]), BTreeSet::new(), "{}: {file}", layout.name);
    }
    replace_in(dir, layout.source, "m5.large", "m5.lage");
    let errors = list_errors(dir, &[]);
    assert_eq!(errors.len(), 1, "{}: {errors:?}", layout.name);
    if is_staged(&layout.source) {
        for context in [&[][..], &["--with", "."]] {
            assert_eq!(hook(&[layout.source], context), errors, "{} {context:?}", layout.name);
            assert_eq!(hook(&files, context), errors, "{} {context:?}", layout.name);
        }
    }
}

fn assert_commands_agree(layouts: &[Layout]) {
    for layout in layouts {
        let dir = layout.commit();
        assert_edits_agree(layout, &dir);
        if !layout.is_unread {
            assert_hook_agrees(layout, &dir);
        }
    }
}

#[cfg(unix)]
#[test]
fn a_link_to_the_profile_is_the_same_file() {
    let dir = Layout::new("linked", "live/web.yaml", shoot("m5.large")).commit();
    std::os::unix::fs::symlink("../garden/profile.yaml", dir.path().join("live/profile.yaml"))
        .unwrap();
    commit(&dir);
    for path in [PROFILE, "live/profile.yaml"] {
        let written = edit(&dir, "", &["retire", "machine-type", "m5.large", path], path);
        assert!(written.is_some_and(|text| text.contains("m5.large")), "{path}");
    }
    let landscapes = "landscapes:\n- {name: dev, sources: [{path: garden}]}\n\
                      - {name: live, sources: [{path: live}]}\n";
    dir.write(".cpcap.yaml", landscapes);
    let ran = dir.run(&["retire", "machine-type", "m5.large", PROFILE, "--write"]);
    assert!(ran.stderr.contains("would also change landscape `live`"), "{}", ran.stderr);
    assert_eq!(ran.exit.code(), 2);
    assert!(read_profile(&dir).contains("m5.large"));
}

#[test]
fn a_hidden_shoot_is_a_user_in_any_encoding() {
    let dir = Layout::new("hidden", ".shoots/web.yaml", String::new()).commit();
    let text = format!("\u{feff}{}", shoot("m5.large"));
    dir.write(".shoots/web.yaml", Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)));
    commit(&dir);
    let written = edit(&dir, "", &["retire", "machine-type", "m5.large"], "UTF-16");
    assert!(written.is_some_and(|text| text.contains("m5.large")));
}

#[test]
fn a_report_counts_the_shoots_that_uses_finds() {
    let dir = Layout::new("plain", "shoots/web.yaml", shoot("m5.large")).commit();
    let output = Dir::new();
    let ran = dir.run(&["report", PROFILE, "--output", output.path().to_str().unwrap()]);
    let page = std::fs::read_to_string(output.path().join("aws.html")).unwrap();
    assert!(page.contains("1.32.9 <small>2 Shoots"), "{}", describe(&ran));
    assert!(dir.run(&["uses", PROFILE]).stdout.contains("used by 2 Shoots"));
}

#[test]
fn diff_finds_the_users_of_the_old_file_if_git_tracks_both() {
    let proposed = fixture("profile.yaml").replace("m5.large", "m6.large");
    let dir = Layout::new("promotion", "garden/web.yaml", shoot("m5.large"))
        .with("proposed/profile.yaml", proposed)
        .commit();
    let ran = dir.run(&["diff", PROFILE, "proposed/profile.yaml"]);
    assert!(ran.stdout.contains("garden-shop/web"), "{}", describe(&ran));
    assert_eq!(ran.exit.code(), 1);
}

#[test]
fn lint_names_a_hidden_manifest_that_it_cannot_read() {
    let padded = format!("{}{}", shoot("m9.large"), "#\n".repeat(5000));
    let dir = Layout::new("hidden", ".shoots/web.yaml", padded).commit();
    let ran = dir.run(&["lint", "--max-file-size", "5000"]);
    assert!(describe(&ran).contains(".shoots/web.yaml"), "{}", describe(&ran));
}

#[test]
fn lint_names_an_application_whose_path_does_not_exist() {
    let text = application("garden", "path: garden", PRUNE);
    let url = text.split("repoURL: ").nth(1).unwrap().split([',', '\n']).next().unwrap();
    let dir = Layout::new("Argo CD", "apps/garden.yaml", text.clone()).commit();
    git(&dir, &["remote", "add", "origin", url.trim_matches(['\'', '"'])]);
    assert_eq!(dir.run(&["lint"]).stderr, "");
    replace_in(&dir, "apps/garden.yaml", "path: garden", "path: gardne");
    for args in [&["lint"][..], &["lint", "--skip-unrelated", "apps/garden.yaml"]] {
        let ran = dir.run(args);
        assert!(ran.stderr.contains("`gardne` is not in the repository"), "{}", describe(&ran));
    }
}

#[test]
fn retire_names_a_user_whose_maintenance_is_unknown() {
    let web = shoot("m5.large").replace("name: web", "name: ${NAME}");
    let dir = Layout::new("placeholder", "shoots/web.yaml", web).commit();
    let ran = dir.run(&["retire", "machine-type", "m5.large", "--write"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(ran.stderr.contains("Shoot garden-shop/${NAME} also uses it"), "{}", ran.stderr);
}

#[test]
#[ignore = "requires kustomize"]
fn the_advice_for_a_base_that_overlays_share_leads_to_an_edit() {
    let overlay = |name: &str| format!("resources: [../garden, web.yaml]\nnamespace: {name}\n");
    let dir = Layout::new("overlays", "live/web.yaml", shoot("c5.large"))
        .with("dev/web.yaml", shoot("m5.large"))
        .with("garden/kustomization.yaml", "resources: [profile.yaml, batch.yaml]\n")
        .with("live/kustomization.yaml", overlay("garden-live"))
        .with("dev/kustomization.yaml", overlay("garden-dev"))
        .commit();
    let retire = ["retire", "machine-type", "c5.large", "-p", PROFILE, "--write"];
    let add = ["add", "kubernetes", "1.35.0", "--all-profiles", "--write"];
    for (command, mistake, advice, remedy) in [
        (&retire[..], &[][..], "add --notice to keep it", &["--notice", "30d"][..]),
        (&add, &["live"], "if a path, --profile", &[]),
    ] {
        let before = read_profile(&dir);
        let refused = describe(&dir.run(&[command, mistake].concat()));
        assert!(refused.contains(advice) && read_profile(&dir) == before, "{refused}");
        let ran = dir.run(&[command, remedy].concat());
        assert_ne!(read_profile(&dir), before, "{}", describe(&ran));
    }
}

#[test]
fn lint_and_a_hook_fail_for_an_application_that_does_not_parse() {
    let text = application("garden", "path: garden", PRUNE);
    let dir = Layout::new("Argo CD", "apps/garden.yaml", text).commit();
    let calls = [&["lint"][..], &["lint", "--skip-unrelated", "apps/garden.yaml"]];
    assert_eq!(calls.map(|args| dir.run(args).exit.code()), [0, 0]);
    replace_in(&dir, "apps/garden.yaml", "  project:", "   project:");
    assert_eq!(calls.map(|args| dir.run(args).exit.code()), [2, 2]);
}

#[test]
fn edits_and_hooks_agree_with_check_and_lint_in_plain_layouts() {
    assert_commands_agree(&plain_layouts());
}

#[test]
#[ignore = "requires helm and kustomize"]
fn edits_and_hooks_agree_with_check_and_lint_in_rendered_layouts() {
    assert_commands_agree(&rendered_layouts());
}
