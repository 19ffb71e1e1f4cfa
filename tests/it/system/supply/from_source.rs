//! Installs the last commit with Cargo. To save time, it uses a debug build instead of `release`.

use std::process::Command;

use super::{passed, smoke_test};
use crate::common::{Dir, root};

fn install_and_run(dir: &Dir, source: &[&str]) {
    passed(
        Command::new(env!("CARGO"))
            .args(["install", "--locked", "--debug", "--root", "."])
            .args(source)
            .env("CARGO_INCREMENTAL", "0")
            .current_dir(dir.path()),
    );
    smoke_test(&dir.path().join("bin/cpcap"));
}

#[test]
#[ignore = "builds cpcap again; see `.ci/run installations`"]
fn installs_from_a_git_url() {
    install_and_run(&Dir::new(), &["--git", &format!("file://{}", root().display())]);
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
    let name = concat!("cpcap-", env!("CARGO_PKG_VERSION"));
    passed(
        Command::new("tar")
            .args(["-xzf", &format!("package/{name}.crate")])
            .current_dir(dir.path()),
    );
    install_and_run(&dir, &["--path", name]);
}
