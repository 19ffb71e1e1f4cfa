//! A patch shows no secret in its context, and still applies.

use crate::common::{Dir, git};

const PROFILE: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: large, cpu: '2', gpu: '0', memory: 8Gi}]
  regions: [{name: eu}]
  kubernetes:
    versions:
    - version: 1.34.2
    - version: 1.34.1
      classification: Supported
";
const COMMANDS: [&[&str]; 3] = [
    &["lint", "--fix", "--unsafe-fixes", "all.yaml"],
    &["add", "kubernetes", "1.33.0", "--like", "1.34.2", "-p", "all.yaml"],
    &["retire", "kubernetes", "1.34.1", "-p", "all.yaml"],
];

/// Checks that the patch has the effect of writing, and returns whether it needs `--unidiff-zero`.
fn check_patch(text: &str, command: &[&str]) -> bool {
    let [patched, written] = [(); 2].map(|()| Dir::with(&[("all.yaml", text)]));
    let ran = patched.run(&[command, &["--diff"]].concat());
    assert!(ran.stdout.contains("@@"), "{command:?}: {}", ran.stderr);
    assert!(!ran.stdout.contains("hunter2"), "{}", ran.stdout);
    patched.write("edit.patch", &ran.stdout);
    let lacks_context = ran.stderr.contains("--unidiff-zero");
    let flag = if lacks_context { "--unidiff-zero" } else { "-v" };
    git(patched.path(), &["apply", "-p0", flag, "edit.patch"]);
    let write: &[&str] = if command[0] == "lint" { &[] } else { &["--write", "--force"] };
    written.run(&[command, write].concat());
    let read = |dir: &Dir| std::fs::read_to_string(dir.path().join("all.yaml")).unwrap();
    assert_eq!(read(&patched), read(&written));
    lacks_context
}

#[test]
fn context_stops_before_the_data_of_a_secret() {
    for secret in [
        "stringData:\n  db: hunter2\napiVersion: v1\nkind: Secret\nmetadata: {name: db}\n",
        "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {db: hunter2}}\n",
    ] {
        for command in COMMANDS {
            assert!(!check_patch(&format!("{PROFILE}---\n{secret}"), command));
        }
    }
}

#[test]
fn a_note_names_the_flag_for_a_hunk_without_context() {
    let text = format!("{PROFILE}  providerConfig: {{password: hunter2}}\n");
    assert!(check_patch(&text, COMMANDS[0]));
}

#[test]
fn a_changed_line_with_a_secret_is_hidden() {
    let text = format!("{}  # password: hunter2\n", PROFILE.trim_end());
    let ran = Dir::with(&[("all.yaml", &text)]).run(&[COMMANDS[0], &["--diff"]].concat());
    assert!(ran.stdout.ends_with("-(hidden)\n+(hidden)\n"), "{}", ran.stdout);
    assert!(ran.stderr.contains("do not apply this patch"), "{}", ran.stderr);
}

#[test]
fn a_line_that_only_looks_secret_is_shown() {
    let text = format!("{}  # about the token: see the wiki\n", PROFILE.trim_end());
    assert!(!check_patch(&text, COMMANDS[0]));
}

#[cfg(unix)]
#[test]
fn a_patch_names_the_file_that_is_written() {
    for (cwd, path) in [
        ("", "live/link.yaml"),
        ("", "./shared/all.yaml"),
        ("", "ROOT/shared/all.yaml"),
        ("live", "link.yaml"),
    ] {
        let dir = Dir::with(&[("shared/all.yaml", PROFILE), ("live/README", "")]);
        std::os::unix::fs::symlink("../shared/all.yaml", dir.path().join("live/link.yaml"))
            .unwrap();
        let path = path.replace("ROOT", dir.path().to_str().unwrap());
        let args = ["lint", "--diff", "--unsafe-fixes", &path];
        let ran = crate::common::run_in(&dir.path().join(cwd), &args, "", &[]);
        assert!(ran.stdout.starts_with("--- shared/all.yaml\n"), "{path}: {}", ran.stdout);
        assert_eq!(ran.stderr.contains("apply it in"), !cwd.is_empty(), "{}", ran.stderr);
        dir.write("edit.patch", &ran.stdout);
        git(dir.path(), &["apply", "-p0", "edit.patch"]);
    }
}
