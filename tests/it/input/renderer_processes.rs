//! Renderers that are wrapper scripts, as version managers install them.

use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use crate::common::{Dir, Ran};

/// Runs a command on a listed chart, with a script in place of Helm.
fn run_with_helm(script: &str, arguments: &[&str]) -> (Dir, Ran) {
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes:\n- name: live\n  sources: [{helm: {chart: chart, values: [live.yaml]}}]\n",
        ),
        ("chart/Chart.yaml", "apiVersion: v2\nname: profile\nversion: 1.0.0\n"),
        ("live.yaml", "regions: [europe]\n"),
    ]);
    let script = script.replace("DIR", dir.path().to_str().unwrap());
    dir.write("bin/helm", format!("#!/bin/sh\n{script}\n"));
    let executable = std::fs::Permissions::from_mode(0o755);
    std::fs::set_permissions(dir.path().join("bin/helm"), executable).unwrap();
    let path = format!("{}/bin:{}", dir.path().display(), std::env::var("PATH").unwrap());
    let ran = dir.run_with(arguments, "", &[("PATH", &path)]);
    (dir, ran)
}

const HOOK: [&str; 5] = ["lint", "--skip-unrelated", "--with", ".", "live.yaml"];

#[test]
fn a_hook_passes_if_the_renderer_cannot_start() {
    for code in [1, 126, 127] {
        let (_, ran) = run_with_helm(&format!("echo 'No version is set' >&2; exit {code}"), &HOOK);
        assert_eq!(ran.exit.code(), 0, "{code}: {}", ran.stderr);
        assert!(ran.stderr.contains("skipped the objects of live.yaml"), "{}", ran.stderr);
        assert!(ran.stderr.contains("No version is set"), "{}", ran.stderr);
    }
}

#[test]
fn a_hook_fails_if_the_renderer_rejects_the_values() {
    let (_, ran) =
        run_with_helm("[ $1 = --help ] || { echo 'a region is required' >&2; exit 1; }", &HOOK);
    assert_eq!(ran.exit.code(), 2, "{}", ran.stderr);
}

#[test]
fn the_time_limit_ends_what_a_wrapper_has_started() {
    let (dir, ran) =
        run_with_helm("sleep 600 & echo $! > DIR/pid; wait", &["lint", "--render-timeout", "2"]);
    assert!(ran.stderr.contains("did not finish within 2s"), "{}", ran.stderr);
    let pid = std::fs::read_to_string(dir.path().join("pid")).unwrap();
    // An ended process has no command line, even before `init` collects it.
    let is_running = || {
        std::fs::read(format!("/proc/{}/cmdline", pid.trim())).is_ok_and(|line| !line.is_empty())
    };
    for _ in 0..100 {
        if !is_running() {
            return;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
    panic!("the renderer is still running");
}
