//! Tests of the scripts in `tools` and `fuzz/coverage`.

use std::path::Path;
use std::process::{Command, Output};

use crate::common::{Dir, root};
use crate::properties::corpus::targets::TARGETS;

fn run_script(script: &Path, args: &[&str]) -> (Option<i32>, String) {
    let Output { status, stderr, .. } = Command::new(script).args(args).output().unwrap();
    (status.code(), String::from_utf8(stderr).unwrap())
}

#[test]
fn scripts_print_usage_for_missing_arguments() {
    for (script, args) in [
        ("fuzz/coverage/run", &[][..]),
        ("fuzz/coverage/run", &["no-such-target"]),
        ("tools/reproducible", &["--keep"]),
    ] {
        let (code, output) = run_script(&root().join(script), args);
        assert!(code.is_some_and(|code| code > 0), "{script} {args:?}: {output}");
        let usage = format!("usage: {script} ");
        assert!(
            output.contains(&usage) && output.lines().count() == 1,
            "{script} {args:?}: {output}"
        );
    }
    let (_, output) = run_script(&root().join("fuzz/coverage/run"), &[]);
    let (_, listed) = output.trim_end().rsplit_once(": ").unwrap();
    let names: Vec<_> = TARGETS.iter().map(|target| target.name).collect();
    assert_eq!(listed.split(' ').collect::<Vec<_>>(), names);
}

/// Regression inputs are kept regardless of coverage. The mock fuzzer discards all existing inputs.
#[test]
fn corpus_minimisation_keeps_regression_inputs() {
    let dir = Dir::with(&[
        ("fuzz/targets/mod.rs", "target(\"readers\", 1, x),"),
        ("fuzz/corpus/readers/found-1", "a"),
        ("fuzz/corpus/readers/2", "b"),
        ("engine", "#!/bin/sh\necho c > \"$4/3\"\n"),
    ]);
    let place = dir.path().join("fuzz/coverage/run");
    std::fs::create_dir_all(place.parent().unwrap()).unwrap();
    std::fs::copy(root().join("fuzz/coverage/run"), &place).unwrap();
    let version = Command::new("rustc").arg("-vV").output().unwrap().stdout;
    let version = String::from_utf8(version).unwrap();
    let triple = version.lines().find_map(|line| line.strip_prefix("host: ")).unwrap();
    let binary =
        dir.path().join(format!("target/coverage/{triple}/release/examples/cpcap-coverage"));
    std::fs::create_dir_all(binary.parent().unwrap()).unwrap();
    // Copy an existing script to get its executable mode.
    std::fs::copy(root().join("tools/install"), &binary).unwrap();
    std::fs::write(&binary, std::fs::read(dir.path().join("engine")).unwrap()).unwrap();
    let output = Command::new("bash")
        .arg(&place)
        .args(["readers", "minimise"])
        .env("CPCAP_COVERAGE_BUILT", "1")
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let kept = std::fs::read_dir(dir.path().join("fuzz/corpus/readers")).unwrap();
    let mut kept: Vec<_> = kept.map(|entry| entry.unwrap().file_name()).collect();
    kept.sort();
    assert_eq!(kept, ["3", "found-1"]);
}
