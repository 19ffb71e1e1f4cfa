//! Settings and ignore files that are devices or pipes.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::Command;

use super::{capture_output, healthy, shell, words};
use crate::common::{Dir, git};

fn repository() -> Dir {
    let dir = Dir::with(&[("garden/a.yaml", &healthy())]);
    for args in ["init -q -b main --template=", "add garden", "commit -q -m Initial"] {
        git(dir.path(), &words(args));
    }
    dir
}

/// Puts a link to a pipe, a link to a device and a pipe at `file` in turn. Each must stop the `commands`.
#[track_caller]
fn assert_refused(dir: &Dir, file: &str, commands: &[&str]) {
    let path = dir.path().join(file);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    let pipe = dir.path().join("pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    for target in [Some(pipe.as_path()), Some("/dev/null".as_ref()), None] {
        match target {
            Some(target) => symlink(target, &path).unwrap(),
            None => fs::rename(&pipe, &path).unwrap(),
        }
        for command in commands {
            let ran = dir.run(&words(command));
            let context = format!("{file} -> {target:?}, {command}: {}", ran.stderr);
            assert_eq!(ran.exit.code(), 2, "{context}");
            assert!(ran.stderr.contains(path.file_name().unwrap().to_str().unwrap()), "{context}");
            let reasons = ["it is a device or a pipe", "leads out of the repository"];
            assert!(reasons.iter().any(|reason| ran.stderr.contains(reason)), "{context}");
        }
        fs::remove_file(&path).unwrap();
    }
}

#[test]
fn special_ignore_files_are_refused() {
    let dir = repository();
    let listing = ["check --base main", "diff --git main", "lint --render", "init"];
    for file in [".gitignore", "garden/.gitignore", ".git/info/exclude"] {
        assert_refused(&dir, file, &listing);
        assert_refused(&dir, file, &["lint", "lint garden", "diff garden garden", "uses"]);
    }
    for file in [".gitattributes", ".git/info/attributes", "garden/.helmignore", ".sourceignore"] {
        assert_refused(&dir, file, &listing);
    }
}

#[test]
fn special_settings_are_refused() {
    let dir = repository();
    assert_refused(&dir, ".cpcap.yaml", &["lint", "check --base main", "config"]);
    assert_refused(&dir, "site/.cpcap-report", &["report garden -o site"]);
    for key in ["baseline", "machine-catalog", "stored", "with"] {
        dir.write(".cpcap.yaml", format!("{key}: named.json"));
        assert_refused(&dir, "named.json", &["lint garden"]);
    }
}

#[test]
fn a_gitignore_may_link_only_within_the_repository() {
    let dir = repository();
    let outside = Dir::with(&[("rules", "*.log\n")]);
    dir.write("rules", "*.log\n");
    let link = dir.path().join(".gitignore");
    symlink("rules", &link).unwrap();
    assert_eq!(dir.run(&["lint"]).exit.code(), 0);

    fs::remove_file(&link).unwrap();
    symlink(outside.path().join("rules"), &link).unwrap();
    let ran = dir.run(&["lint"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(ran.stderr.contains(".gitignore: it links out of the repository"), "{}", ran.stderr);
}

#[test]
fn pipes_that_are_not_read_or_that_the_user_names_are_allowed() {
    let dir = repository();
    dir.write(".gitignore", "build/\n");
    let script = "mkdir build && mkfifo .ignore build/.gitignore &&
        $CPCAP check --base main && echo 'deny: error' | $CPCAP lint --config /dev/stdin";
    let ran = capture_output(&mut shell(dir.path(), script));
    assert_eq!(ran.code, Some(0), "{ran:?}");
}
