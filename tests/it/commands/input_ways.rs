//! The same objects give the same answer, however they are supplied.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::common::{Dir, root, run_in};

const FILES: [&str; 3] = ["profile.yaml", "project.yaml", "shoot.yaml"];

/// The fields that say where an object is.
const POSITIONS: &[&str] = &[
    "file", "files", "document", "span", "start", "end", "place", "line", "column", "location",
    "source",
];

fn read(file: &str) -> String {
    std::fs::read_to_string(root().join("testdata/fixtures/mistakes/aws").join(file)).unwrap()
}

fn remove_positions(value: &mut Value) {
    match value {
        Value::Object(map) => {
            map.retain(|key, _| !POSITIONS.contains(&key.as_str()));
            map.values_mut().for_each(remove_positions);
        }
        Value::Array(list) => list.iter_mut().for_each(remove_positions),
        _ => {}
    }
}

/// Runs a command in every way, and with the `further` arguments in place of a path.
fn assert_same_answers(command: &[&str], further: &[&[&str]]) {
    let dir = Dir::new();
    let joined = FILES.map(read).join("---\n");
    dir.write("all.yaml", &joined);
    for file in FILES {
        dir.write(&format!("repo/{file}"), read(file));
    }
    dir.write("empty/README.md", "");
    let answer = |directory: &str, input: &[&str]| {
        let args = [command, input, &["--format", "json"]].concat();
        let ran = run_in(&dir.path().join(directory), &args, &joined, &[]);
        let mut answer: Value = serde_json::from_str(&ran.stdout)
            .unwrap_or_else(|_| panic!("{args:?}: {}{}", ran.stdout, ran.stderr));
        remove_positions(&mut answer);
        (answer, ran.exit)
    };
    let expected = answer("repo", &["."]);
    assert_eq!(answer("repo", &[]), expected, "{command:?} without a path");
    assert_eq!(answer("repo", &FILES), expected, "{command:?} with a list of files");
    for input in [&["../all.yaml"][..], &["-"]].iter().chain(further) {
        assert_eq!(answer("empty", input), expected, "{command:?} with {input:?}");
    }
}

const PROFILE: &[&str] = &["--profile", "../all.yaml"];
const STORED: &[&str] = &["--stored", "../all.yaml"];

#[test]
fn queries_of_profiles_agree() {
    assert_same_answers(&["match", "-m", "r6i.xlarge", "-i", "gardenlinux"], &[PROFILE, STORED]);
    assert_same_answers(&["table"], &[PROFILE, STORED]);
    assert_same_answers(&["render"], &[PROFILE, STORED]);
    assert_same_answers(&["verbs"], &[PROFILE, STORED]);
}

#[test]
fn queries_of_shoots_agree() {
    assert_same_answers(&["resolve"], &[STORED]);
    assert_same_answers(&["maintain"], &[STORED]);
    assert_same_answers(&["uses"], &[PROFILE, STORED]);
}

#[test]
fn findings_and_edits_agree() {
    assert_same_answers(&["lint", "--level", "note"], &[PROFILE]);
    assert_same_answers(&["migrate"], &[PROFILE]);
    assert_same_answers(&["add", "kubernetes", "1.36.0"], &[PROFILE]);
    assert_same_answers(&["retire", "kubernetes", "1.34.6"], &[PROFILE]);
}

#[test]
fn reports_agree() {
    let dir = Dir::new();
    let joined = FILES.map(read).join("---\n");
    dir.write("all.yaml", &joined);
    for file in FILES {
        dir.write(&format!("repo/{file}"), read(file));
    }
    dir.write("empty/README.md", "");
    // The pages quote the input, so only their names and the summary are independent of it.
    let answer = |directory: &str, input: &[&str]| {
        let args = [&["report", "--output", "../site"], input].concat();
        let ran = run_in(&dir.path().join(directory), &args, &joined, &[]);
        let site = dir.path().join("site");
        let entries = std::fs::read_dir(&site).unwrap();
        let mut pages: Vec<_> = entries.map(|entry| entry.unwrap().file_name()).collect();
        pages.sort();
        std::fs::remove_dir_all(site).unwrap();
        (pages, ran.stdout, ran.exit)
    };
    let expected = answer("repo", &["."]);
    assert!(expected.0.len() > 2, "{expected:?}");
    assert_eq!(answer("repo", &[]), expected);
    assert_eq!(answer("repo", &FILES), expected);
    for input in [&["../all.yaml"][..], &["-"], PROFILE] {
        assert_eq!(answer("empty", input), expected, "{input:?}");
    }
}

/// Returns what `lint` prints on stderr if its standard input has `text`, and stays open.
fn lint_with_open_pipe(text: &str, args: &[&str]) -> String {
    let dir = Dir::new();
    dir.write("profile.yaml", read("profile.yaml"));
    let (reader, mut writer) = std::io::pipe().unwrap();
    writer.write_all(text.as_bytes()).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_cpcap"));
    command.arg("lint").args(args).current_dir(dir.path()).stdin(Stdio::from(reader));
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
#[cfg(unix)]
fn an_unread_pipe_is_named() {
    let manifest = "kind: Shoot\n";
    assert!(lint_with_open_pipe(manifest, &[]).contains("standard input was not read"));
    assert!(!lint_with_open_pipe("", &[]).contains("standard input"));
    assert!(!lint_with_open_pipe(manifest, &["profile.yaml"]).contains("standard input"));
}
