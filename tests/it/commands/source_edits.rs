//! Edits of profiles that are rendered from other files.

use std::fs;
use std::os::unix::process::ExitStatusExt as _;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::common::{Dir, git, root};

const SIGTERM: i32 = 15;

fn fixture(name: &str) -> String {
    fs::read_to_string(root().join("testdata/fixtures/version-rollout").join(name)).unwrap()
}

fn read(dir: &Dir, name: &str) -> String {
    fs::read_to_string(dir.path().join(name)).unwrap()
}

/// Runs the commands of the rollout guide in `dir`, with the Shoots in an export outside of it.
fn follow_rollout_guide(dir: &Dir) {
    let guide = fs::read_to_string(root().join("docs/versions.md")).unwrap();
    let cluster = Dir::new();
    let export = cluster.path().join("export.yaml");
    let write_export = |extension: &str| {
        let shoots = ["batch", "web"].map(|name| fixture(&format!("{name}.{extension}")));
        cluster.write("export.yaml", shoots.join("---\n"));
    };
    write_export("yaml");
    dir.write("amis.csv", fixture("amis.csv"));
    let mut edits = 0;
    let mut checks = 0;
    for command in guide.lines().filter_map(|line| line.strip_prefix("$ ")) {
        let words = shlex::split(command).unwrap();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match &words[..] {
            ["cpcap", args @ ..] => {
                let ran = dir.run(&[args, &["--stored", export.to_str().unwrap()]].concat());
                let output = ran.stdout + &ran.stderr;
                assert_eq!(ran.exit.code(), 0, "{command}\n{output}");
                if args[0] == "check" {
                    assert!(output.contains("1 changed since main"), "{command}\n{output}");
                    checks += 1;
                }
                edits += usize::from(args.contains(&"--write"));
            }
            ["git", "commit", ..] => {
                drop(git(dir.path(), &["commit", "--allow-empty", "-qam", "Edit"]));
            }
            ["git", args @ ..] => drop(git(dir.path(), args)),
            ["cp", ..] => write_export("upgraded"),
            ["cat" | "cd", ..] => {}
            _ => panic!("unsupported command in the guide: {command}"),
        }
    }
    assert_eq!((edits, checks), (6, 1));
}

/// The profile of the guide, with comments and quotes that the edits must keep.
fn commented_profile() -> String {
    fixture("profile.yaml")
        .replace("  kubernetes:\n", "  # Newest first\n  kubernetes:\n")
        .replace("version: 1.34.3", "version: '1.34.3' # default")
}

fn plain_result() -> String {
    let dir = Dir::with(&[("profile.yaml", &commented_profile())]);
    follow_rollout_guide(&dir);
    read(&dir, "profile.yaml")
}

#[test]
#[ignore = "slow in a debug build"]
fn rollout_with_plain_manifests() {
    let profile = plain_result();
    let documents = cpcap_base::yaml::read(&profile);
    let tree = &documents[0].tree;
    let spec = &tree.to_json(tree.root().unwrap())["spec"];
    let versions = |list: &Value| -> Vec<Value> {
        list["versions"].as_array().unwrap().iter().map(|item| item["version"].clone()).collect()
    };
    assert_eq!(versions(&spec["kubernetes"]), ["1.34.4", "1.34.3", "1.33.7"]);
    assert_eq!(versions(&spec["machineImages"][0]), ["1877.3.0"]);
    assert_eq!(spec["machineImages"][0]["versions"][0]["classification"], "supported");
    assert!(profile.contains("version: '1.34.3' # default"), "{profile}");
}

#[test]
#[ignore = "requires kustomize"]
fn rollout_with_kustomize() {
    let dir = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: live, sources: [{kustomize: live}]}]\n"),
        ("base/kustomization.yaml", "resources: [profile.yaml]\n"),
        ("base/profile.yaml", &commented_profile()),
        ("live/kustomization.yaml", "resources: [../base]\ncommonAnnotations: {stage: live}\n"),
    ]);
    follow_rollout_guide(&dir);
    assert_eq!(read(&dir, "base/profile.yaml"), plain_result());
}

#[test]
#[ignore = "requires helm"]
fn rollout_with_helm() {
    let values = |profile: &str| format!("aws:\n{}", profile.split_once("spec:\n").unwrap().1);
    let profile = commented_profile();
    let header = profile.split_once("spec:\n").unwrap().0;
    let template = format!("{header}spec:\n  {{{{- toYaml .Values.aws | nindent 2 }}}}\n");
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes: [{name: live, sources: [{helm: {chart: chart, values: [live.yaml]}}]}]\n",
        ),
        ("chart/Chart.yaml", "apiVersion: v2\nname: profiles\nversion: 1.0.0\n"),
        ("chart/templates/profile.yaml", &template),
        ("chart/values.yaml", &values(&profile)),
        ("live.yaml", &values(&profile)),
    ]);
    follow_rollout_guide(&dir);
    assert_eq!(read(&dir, "live.yaml"), values(&plain_result()));
    assert_eq!(read(&dir, "chart/values.yaml"), values(&profile));
}

/// Runs the edits of the guide to hardware on the profile in `dir`.
fn follow_hardware_guide(dir: &Dir) {
    let catalog = root().join("testdata/fixtures/hardware-life/catalog.csv");
    let cluster = Dir::with(&[("export.yaml", &hardware_fixture("web.yaml"))]);
    let export = cluster.path().join("export.yaml");
    let commands: [&[&str]; 4] = [
        &["add", "machine-type", "g3-*", "--machine-catalog", catalog.to_str().unwrap()],
        &["retire", "machine-type", "g1-medium"],
        &["retire", "capability", "bootMode=bios"],
        &["retire", "capability", "bootMode"],
    ];
    for command in commands {
        let ran = dir.run(&[command, &["--write", "--stored", export.to_str().unwrap()]].concat());
        assert_eq!(ran.exit.code(), 0, "{command:?}\n{}{}", ran.stdout, ran.stderr);
    }
}

fn hardware_fixture(name: &str) -> String {
    fs::read_to_string(root().join("testdata/fixtures/hardware-life").join(name)).unwrap()
}

#[test]
#[ignore = "requires helm and kustomize"]
fn hardware_is_edited_alike_in_every_layout() {
    let profile = hardware_fixture("profile.yaml");
    let plain = Dir::with(&[("profile.yaml", &profile)]);
    follow_hardware_guide(&plain);
    let expected = read(&plain, "profile.yaml");
    assert!(expected.contains("g3-large") && !expected.contains("bootMode"), "{expected}");

    let overlay = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: live, sources: [{kustomize: live}]}]\n"),
        ("base/kustomization.yaml", "resources: [profile.yaml]\n"),
        ("base/profile.yaml", &profile),
        ("live/kustomization.yaml", "resources: [../base]\ncommonAnnotations: {stage: live}\n"),
    ]);
    follow_hardware_guide(&overlay);
    assert_eq!(read(&overlay, "base/profile.yaml"), expected);

    let values = |profile: &str| format!("spec:\n{}", profile.split_once("spec:\n").unwrap().1);
    let header = profile.split_once("spec:\n").unwrap().0;
    let template = format!("{header}spec:\n  {{{{- toYaml .Values.spec | nindent 2 }}}}\n");
    let chart = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: live, sources: [{helm: {chart: chart}}]}]\n"),
        ("chart/Chart.yaml", "apiVersion: v2\nname: profiles\nversion: 1.0.0\n"),
        ("chart/templates/profile.yaml", &template),
        ("chart/values.yaml", &values(&profile)),
    ]);
    follow_hardware_guide(&chart);
    assert_eq!(read(&chart, "chart/values.yaml"), values(&expected));
}

#[test]
#[ignore = "requires kustomize"]
fn a_shifted_patch_is_not_hidden_by_moving_values() {
    let profile = hardware_fixture("profile.yaml");
    let catalog = hardware_fixture("catalog.csv") + "g1-small,2,0,4Gi,amd64,bios\n";
    for index in [0, 1] {
        let overlay = format!(
            "resources: [../base]\npatches:\n- target: {{kind: CloudProfile}}\n  patch: |\n    \
             - {{op: replace, path: /spec/machineTypes/{index}/cpu, value: 4000m}}\n"
        );
        let dir = Dir::with(&[
            (".cpcap.yaml", "landscapes: [{name: live, sources: [{kustomize: live}]}]\n"),
            ("base/kustomization.yaml", "resources: [profile.yaml]\n"),
            ("base/profile.yaml", &profile),
            ("live/kustomization.yaml", &overlay),
            ("catalog.csv", &catalog),
        ]);
        let add = |name| {
            dir.run(&["add", "machine-type", name, "--machine-catalog", "catalog.csv", "--write"])
        };
        let ran = add("g1-small");
        assert_eq!(ran.exit.code(), 2, "{}", ran.stderr);
        assert!(ran.stderr.contains("shifts the list index at live/kust"), "{}", ran.stderr);
        assert_eq!(read(&dir, "base/profile.yaml"), profile);
        // A type at the end of the list shifts nothing.
        let ran = add("g3-large");
        assert_eq!(ran.exit.code(), 0, "{}", ran.stderr);
        assert_eq!(read(&dir, "live/kustomization.yaml"), overlay);
    }
}

/// Adds a version to a shared base. The mock renderer runs `problem` on its `nth` call. Returns whether
/// the command succeeded, and the base.
fn add_with_faulty_renderer(problem: &str, nth: usize) -> (bool, String) {
    let overlay = "resources: [../base/profile.yaml]\n";
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes:\n- {name: dev, sources: [{kustomize: dev}]}\n\
             - {name: live, sources: [{kustomize: live}]}\n",
        ),
        ("base/profile.yaml", &fixture("profile.yaml")),
        ("dev/kustomization.yaml", overlay),
        ("live/kustomization.yaml", overlay),
    ]);
    let bin = Dir::new();
    let calls = bin.path().join("calls");
    let base = dir.path().join("base/profile.yaml");
    bin.write(
        "script",
        format!(
            "#!/bin/sh\nPATH=/usr/bin:/bin\nbase={base:?}\necho >> {calls:?}\n\
             if [ \"$(wc -l < {calls:?})\" -eq {nth} ]; then {problem}; fi\ncat base/profile.yaml\n"
        ),
    );
    // A file that this process wrote can still be open in a child that another test has forked.
    let install =
        Command::new("install").args(["script", "kustomize"]).current_dir(bin.path()).status();
    assert!(install.unwrap().success());
    let output = Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .args(["add", "kubernetes", "1.35.0", "--write", "--now", "2026-11-27"])
        .env("PATH", bin.path())
        .env("TMPDIR", bin.path())
        .current_dir(dir.path())
        .output()
        .unwrap();
    assert_eq!(fs::read_dir(dir.path().join("base")).unwrap().count(), 1);
    (output.status.success(), read(&dir, "base/profile.yaml"))
}

#[test]
fn a_fault_during_verification_leaves_the_source_unchanged() {
    let original = fixture("profile.yaml");
    let (succeeded, edited) = add_with_faulty_renderer("true", 1);
    assert!(succeeded && edited.contains("version: 1.35.0"), "{edited}");
    // The renderer runs six times, so a fault in a seventh call has no effect.
    assert_eq!(add_with_faulty_renderer("exit 1", 7), (true, edited));
    for nth in 1..=6 {
        for problem in ["exit 1", "kill -KILL $PPID"] {
            let result = add_with_faulty_renderer(problem, nth);
            assert_eq!(result, (false, original.clone()), "{problem} in call {nth}");
        }
    }
    // Someone saves the file in the meantime.
    let result = add_with_faulty_renderer("echo '# saved' >> \"$base\"", 6);
    assert_eq!(result, (false, original + "# saved\n"));
}

#[test]
#[ignore = "slow sweep"]
fn an_interrupt_does_not_separate_the_files_of_one_edit() {
    let dir = Dir::new();
    let names: Vec<String> = (10..40).map(|number| format!("p{number}")).collect();
    for name in &names {
        let profile = fixture("profile.yaml").replace("name: aws", &format!("name: {name}"));
        dir.write(&format!("{name}.yaml"), profile);
    }
    let is_edited = |name: &String| read(&dir, &format!("{name}.yaml")).contains("1.35.0");
    let mut child = Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .args(["add", "kubernetes", "1.35.0", "--all-profiles", "--write"])
        .current_dir(dir.path())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    while child.try_wait().unwrap().is_none() {
        if is_edited(&names[0]) {
            let kill = format!("kill -TERM {}", child.id());
            assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
            break;
        }
        std::thread::sleep(std::time::Duration::from_millis(1));
    }
    let status = child.wait().unwrap();
    assert!(status.success() || status.signal() == Some(SIGTERM), "{status}");
    assert!(names.iter().all(is_edited));
    assert_eq!(fs::read_dir(dir.path()).unwrap().count(), names.len());
}
