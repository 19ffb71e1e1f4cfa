//! Installs the last commit with Cargo. To save time, it uses a debug build instead of `release`.

use std::process::Command;

use super::{file, passed, smoke_test};
use crate::common::{Dir, root};

#[test]
#[ignore = "builds cpcap again; see `.ci/run installations`"]
fn installs_from_a_git_url() {
    let dir = Dir::new();
    passed(
        Command::new(env!("CARGO"))
            .args(["install", "--locked", "--debug", "--root", ".", "--git"])
            .arg(format!("file://{}", root().display()))
            .env("CARGO_INCREMENTAL", "0")
            .current_dir(dir.path()),
    );
    smoke_test(&dir.path().join("bin/cpcap"));
}

#[test]
#[ignore = "builds cpcap again; see `.ci/run installations`"]
fn installs_from_a_crate() {
    let dir = Dir::new();
    passed(
        Command::new(env!("CARGO"))
            .args(["package", "--locked", "--no-verify", "--target-dir"])
            .arg(dir.path())
            .current_dir(root()),
    );
    let manual = file("docs/reference/installation.md");
    let block = manual.split("```sh\n").find(|block| block.starts_with("for crate in")).unwrap();
    let script = format!("{} --debug --root ..", block.split("\n```").next().unwrap());
    passed(
        Command::new("sh")
            .args(["-ec", &script])
            .env("CARGO_INCREMENTAL", "0")
            .current_dir(dir.path().join("package")),
    );
    smoke_test(&dir.path().join("bin/cpcap"));
}
