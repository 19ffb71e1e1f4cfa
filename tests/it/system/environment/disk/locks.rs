//! Simultaneous edits.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Stdio};
use std::thread;
use std::time::Duration;

use super::{WRITERS, contents, cpcap, faulty, healthy};
use crate::common::Dir;

fn start(dir: &Path, args: &str) -> Child {
    cpcap(dir, args).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap()
}

#[test]
fn of_simultaneous_edits_each_is_kept_or_fails() {
    let versions = ["1.33.2", "1.33.3", "1.33.4", "1.33.5"];
    for _ in 0..10 {
        let dir = Dir::with(&[("a.yaml", &healthy())]);
        let runs = versions.map(|version| {
            start(dir.path(), &format!("add kubernetes {version} --like 1.33.1 --write -p a.yaml"))
        });
        let codes = runs.map(|mut run| run.wait().unwrap().code());
        let text = fs::read_to_string(dir.path().join("a.yaml")).unwrap();
        let expected = versions.map(|version| Some(if text.contains(version) { 0 } else { 2 }));
        assert_eq!(codes, expected);
        assert!(codes.contains(&Some(0)));
        assert_eq!(contents(dir.path()).len(), 1, "no lock file is left");
    }
}

#[test]
fn simultaneous_runs_extend_one_baseline() {
    let files = ["a.yaml", "b.yaml", "c.yaml", "d.yaml"];
    for _ in 0..10 {
        let dir = Dir::new();
        for file in files {
            dir.write(file, faulty());
        }
        let runs = files.map(|file| {
            start(dir.path(), &format!("lint {file} --write-baseline --baseline b.json"))
        });
        assert_eq!(runs.map(|mut run| run.wait().unwrap().code()), [Some(0); 4]);
        let baseline = fs::read_to_string(dir.path().join("b.json")).unwrap();
        assert!(files.iter().all(|file| baseline.contains(file)), "{baseline}");
    }
}

/// An edit of files in several directories locks the one above them.
#[test]
fn every_edit_waits_for_a_lock_on_a_directory_above() {
    for writer in WRITERS.iter().filter(|writer| writer.changes || writer.file == "b.json") {
        let outer = Dir::new();
        outer.write("inner/a.yaml", &contents(writer.dir().path())["a.yaml"]);
        let inner = outer.path().join("inner");
        let before = contents(&inner);
        let lock = File::open(outer.path()).unwrap();
        lock.lock().unwrap();
        let mut run = start(&inner, writer.args);
        thread::sleep(Duration::from_millis(500));
        assert_eq!(contents(&inner), before, "{}", writer.args);
        lock.unlock().unwrap();
        assert_eq!(run.wait().unwrap().code(), Some(0), "{}", writer.args);
        assert_ne!(contents(&inner), before, "{}", writer.args);
    }
}
