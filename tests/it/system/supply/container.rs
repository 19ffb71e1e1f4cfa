//! Runs the Dockerfile's build without Docker, in a copy of its build context.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::{file, passed, smoke_test};
use crate::common::{Dir, files_below, root};

/// Copies what `.dockerignore` admits. It must exclude everything, and then list plain paths.
fn copy_context() -> Dir {
    let text = file(".dockerignore");
    let mut rules = text.lines().filter(|line| !line.starts_with('#'));
    assert_eq!(rules.next(), Some("*"));
    let context = Dir::new();
    for rule in rules {
        let path =
            rule.strip_prefix('!').filter(|path| !path.contains(['*', '?', '['])).expect(rule);
        let source = root().join(path);
        let files = if source.is_dir() { files_below(path) } else { vec![source] };
        for source in files.iter().filter(|source| source.exists()) {
            let target = context.path().join(source.strip_prefix(root()).unwrap());
            std::fs::create_dir_all(target.parent().unwrap()).unwrap();
            std::fs::copy(source, target).unwrap();
        }
    }
    context
}

#[test]
#[ignore = "slow in a debug build"]
fn cargo_starts_building_in_the_context() {
    let context = copy_context();
    let cargo = |args: &[&str]| {
        passed(
            Command::new(env!("CARGO"))
                .args(args)
                .args(["--locked", "--offline"])
                .env_remove("CARGO_TARGET_DIR")
                .current_dir(context.path()),
        )
    };
    let metadata: Value =
        serde_json::from_slice(&cargo(&["metadata", "--no-deps", "--format-version=1"])).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    for target in packages.iter().flat_map(|package| package["targets"].as_array().unwrap()) {
        assert!(Path::new(target["src_path"].as_str().unwrap()).is_file(), "{target}");
    }
    // One small dependency, which needs the same manifest, lock file and profile.
    cargo(&["build", "--profile", "dist", "--package", "strsim"]);
}

#[test]
#[ignore = "makes an optimised build; see `.ci/run installations`"]
fn installs_with_the_build_command_of_the_dockerfile() {
    let context = copy_context();
    let dockerfile = file("packages/Dockerfile");
    let (_, rest) = dockerfile.split_once("COPY . .\nRUN ").unwrap();
    let command = rest.split("\n\n").next().unwrap().replace(" /out", " ./out");
    passed(Command::new("sh").args(["-c", &command]).current_dir(context.path()));
    assert!(context.path().join("out/THIRD-PARTY-LICENCES.txt").metadata().unwrap().len() > 0);
    smoke_test(&context.path().join("out/cpcap"));
}
