//! File arguments, hooks, the editor and Tab see what `lint` sees, in every layout.

use serde_json::{Value, json};

use super::layout::{Layout, read_fixture};
use super::probes::count_renders;
use crate::common::Dir;
use crate::lsp::client::Client;

const HOOK: [&str; 3] = ["--skip-unrelated", "--with", "."];

/// Returns the first error, in the compact format.
fn lint(dir: &Dir, arguments: &[&str]) -> String {
    let ran = dir.run(&[&["lint", "--format", "compact"], arguments].concat());
    ran.stdout.lines().find(|line| line.contains("error[")).unwrap_or_default().to_owned()
}

/// Waits until a document has errors, or has none. Returns them.
fn wait_for_errors(client: &mut Client, uri: &str, has_errors: bool) -> Vec<Value> {
    loop {
        let published = &client.wait_for_notification("textDocument/publishDiagnostics")["params"];
        let mut errors = published["diagnostics"].as_array().unwrap().clone();
        errors.retain(|diagnostic| diagnostic["severity"] == 1);
        if published["uri"] == uri && errors.is_empty() != has_errors {
            return errors;
        }
    }
}

fn edit(client: &mut Client, uri: &str, version: i32, text: &str) {
    let params = json!({"textDocument": {"uri": uri, "version": version}, "contentChanges": [{"text": text}]});
    client.notify("textDocument/didChange", &params);
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_mistake_has_the_same_rule_and_line_everywhere() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let shoot = read_fixture("mistakes/aws/shoot.yaml");
    for layout in Layout::RENDERED {
        for (file, text) in [
            (layout.file(), layout.convert(&profile.replacen("memory: ", "memory: x", 1))),
            (layout.file(), layout.convert(&profile.replacen("usable: ", "usable ", 1))),
            ("shoot.yaml", shoot.replacen("  region: ", "  region: x", 1)),
        ] {
            let dir = layout.create();
            dir.write(file, &text);
            let expected = lint(&dir, &[]);
            assert!(expected.starts_with(file), "{layout:?}: {expected}");
            assert_eq!(lint(&dir, &[file]), expected, "{layout:?}");
            assert_eq!(lint(&dir, &[&HOOK[..], &[file]].concat()), expected, "{layout:?}");

            let mut client = Client::new(dir.path(), &json!({}));
            let uri = client.open(&dir.path().join(file), &text);
            let first = &wait_for_errors(&mut client, &uri, true)[0];
            let line = first["range"]["start"]["line"].as_u64().unwrap() + 1;
            assert!(expected.starts_with(&format!("{file}:{line}:")), "{layout:?}: {first}");
            assert!(expected.contains(first["code"].as_str().unwrap()), "{layout:?}: {first}");
        }
    }
}

#[test]
#[ignore = "needs helm"]
fn a_finding_appears_on_save_and_follows_its_line() {
    let dir = Layout::ToYaml.create();
    let correct = Layout::ToYaml.convert(&read_fixture("mistakes/aws/profile.yaml"));
    let mistaken = correct.replacen("memory: ", "memory: x", 1);
    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("live.yaml"), &correct);
    wait_for_errors(&mut client, &uri, false);

    edit(&mut client, &uri, 2, &mistaken);
    dir.write("live.yaml", &mistaken);
    client.notify("textDocument/didSave", &json!({"textDocument": {"uri": uri}}));
    let find_line = |client: &mut Client| {
        wait_for_errors(client, &uri, true)[0]["range"]["start"]["line"].as_u64().unwrap()
    };
    let line = find_line(&mut client);

    edit(&mut client, &uri, 3, &correct);
    wait_for_errors(&mut client, &uri, false);
    edit(&mut client, &uri, 4, &format!("# A comment\n{mistaken}"));
    assert_eq!(find_line(&mut client), line + 1);
}

#[test]
#[ignore = "needs kustomize"]
fn a_variable_that_flux_sets_has_no_finding_in_the_editor() {
    let dir = Layout::Plain.create();
    let shoot = read_fixture("mistakes/aws/shoot.yaml").replacen(
        "region: eu-west-1",
        "region: ${REGION}",
        1,
    );
    dir.write("garden/shoot.yaml", &shoot);
    dir.write("garden/kustomization.yaml", "resources: [shoot.yaml]\n");
    dir.write(
        "cluster/flux.yaml",
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n\
         metadata: {name: garden, namespace: flux-system}\nspec:\n  path: ./garden\n  \
         sourceRef: {kind: GitRepository, name: flux-system}\n  \
         postBuild: {substitute: {REGION: eu-west-1}}\n",
    );
    dir.write(
        ".cpcap.yaml",
        "landscapes:\n- name: live\n  sources: [{path: profile.yaml}, {path: project.yaml}, {flux: cluster}]\n",
    );
    std::fs::remove_file(dir.path().join("shoot.yaml")).unwrap();
    let unrendered = dir.run(&["lint", "--no-config", "garden/shoot.yaml"]).stdout;
    assert!(unrendered.contains("yaml/unrendered-template"), "{unrendered}");

    let mut client = Client::new(dir.path(), &json!({}));
    let uri = client.open(&dir.path().join("garden/shoot.yaml"), &shoot);
    // The findings before the render are replaced. Waiting fails after a time limit.
    loop {
        let published = &client.wait_for_notification("textDocument/publishDiagnostics")["params"];
        if published["uri"] == uri && published["diagnostics"] == json!([]) {
            break;
        }
    }
}

#[test]
fn a_correct_patch_has_no_error_in_the_editor() {
    let dir = Layout::MergePatch.create();
    let patch = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: aws}\nspec: {type: aws}\n";
    dir.write("live/patch.yaml", patch);
    let mut client = Client::new(dir.path(), &json!({}));
    client.open(&dir.path().join("live/patch.yaml"), patch);
    let published = client.wait_for_notification("textDocument/publishDiagnostics");
    assert_eq!(published["params"]["diagnostics"], json!([]));
}

#[test]
fn a_hook_without_the_renderer_passes_and_says_what_it_skipped() {
    for layout in Layout::RENDERED {
        let dir = layout.create();
        let arguments = [&["lint"], &HOOK[..], &[layout.file(), "shoot.yaml"]].concat();
        let ran = dir.run_with(&arguments, "", &[("PATH", dir.path().to_str().unwrap())]);
        assert_eq!(ran.exit, cpcap::cli::Exit::Success, "{layout:?}: {}{}", ran.stdout, ran.stderr);
        assert!(
            ran.stderr.contains(&format!("skipped the objects of {}", layout.file())),
            "{}",
            ran.stderr
        );
    }
}

#[test]
#[ignore = "needs helm"]
fn a_named_file_renders_only_what_it_needs() {
    let dir = Layout::ToYaml.create();
    dir.write("shoots/Chart.yaml", "apiVersion: v2\nname: shoots\nversion: 1.0.0\n");
    let shoot = read_fixture("mistakes/aws/shoot.yaml");
    dir.write(
        "shoots/templates/shoot.yaml",
        shoot.replacen("  name: ", "  name: {{ .Values.prefix }}", 1),
    );
    for index in 0..100 {
        dir.write(&format!("values/{index}.yaml"), format!("prefix: s{index}\n"));
    }
    let settings = std::fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
    dir.write(
        ".cpcap.yaml",
        settings.replace(
            "sources: [",
            "sources: [{helm: {chart: shoots, values: ['values/*.yaml']}}, ",
        ),
    );
    dir.write("other.yaml", "a: 1\n");
    dir.write("copy.yaml", read_fixture("mistakes/aws/profile.yaml"));
    for (command, expected) in [
        ("lint values/7.yaml", 2),
        ("lint live.yaml", 1),
        ("lint shoot.yaml", 1),
        ("table live.yaml", 1),
        ("lint --skip-unrelated --with . other.yaml", 0),
        ("lint shoot.yaml project.yaml --with copy.yaml", 0),
    ] {
        assert_eq!(count_renders(&dir, command), expected, "{command}");
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn tab_completes_rendered_names() {
    let profile = read_fixture("mistakes/aws/profile.yaml").replace("m5.large", "x9.large");
    for layout in Layout::RENDERED {
        let dir = layout.create();
        dir.write(layout.file(), layout.convert(&profile));
        for (option, prefix, expected) in [("-m", "x9", "x9.large"), ("-p", "aw", "aws")] {
            let complete = || {
                dir.run_with(
                    &["--", "cpcap", "match", option, prefix],
                    "",
                    &[("CPCAP_COMPLETE", "fish")],
                )
            };
            // A request gives up if the machine is busy.
            assert!(
                (0..5).any(|_| complete().stdout.lines().any(|line| line == expected)),
                "{layout:?}: {expected}"
            );
        }
    }
}

#[test]
#[ignore = "needs helm"]
fn a_save_renders_only_the_landscapes_that_use_the_file() {
    let dir = Layout::Secret.create();
    let correct = Layout::Secret.convert(&read_fixture("mistakes/aws/profile.yaml"));
    let mistaken = correct.replacen("memory: ", "memory: x", 1);
    let source = |name| {
        format!("- name: {name}\n  sources: [{{helm: {{chart: chart, values: [{name}.yaml]}}}}]\n")
    };
    dir.write(".cpcap.yaml", format!("landscapes:\n{}{}", source("dev"), source("live")));
    dir.write("dev.yaml", &mistaken);
    dir.write("live.yaml", &mistaken);
    let mut client = Client::new(dir.path(), &json!({}));
    let dev = client.open(&dir.path().join("dev.yaml"), &mistaken);
    let live = client.open(&dir.path().join("live.yaml"), &mistaken);
    wait_for_errors(&mut client, &live, true);

    // The server is told only about one of the two corrections.
    dir.write("dev.yaml", &correct);
    dir.write("live.yaml", &correct);
    client.notify("textDocument/didSave", &json!({"textDocument": {"uri": live}}));
    wait_for_errors(&mut client, &live, false);
    let report = client.call("textDocument/diagnostic", &json!({"textDocument": {"uri": dev}}));
    assert_ne!(report["result"]["items"][0], Value::Null, "{report}");

    // Both use the template, which an editor does not open as YAML.
    client.pending.clear();
    let template = crate::lsp::client::uri(&dir.path().join("chart/profile.tpl"));
    client.notify(
        "workspace/didChangeWatchedFiles",
        &json!({"changes": [{"uri": template, "type": 2}]}),
    );
    wait_for_errors(&mut client, &dev, false);
}
