//! Checks the dependencies against `deny.toml` with cargo-deny.

use std::process::Command;

use super::{combined_output, file, passed, ran, replaced, tool};
use crate::common::{Dir, root};

/// Also checks that each list in `deny.toml` is enforced.
#[test]
#[ignore = "requires tools/install and cargo fetch"]
fn dependencies_satisfy_deny_toml() {
    let deny = tool("cargo-deny");
    let program = deny.get_program().to_owned();
    let dir = Dir::new();
    let check = |config: &str| {
        dir.write("deny.toml", config);
        let mut command = Command::new(&program);
        command
            .current_dir(root())
            .args(["--offline", "--locked", "--config"])
            .arg(dir.path().join("deny.toml"))
            .args(["check", "licenses", "sources", "bans"]);
        ran(&mut command)
    };
    let config = file("deny.toml");
    let allowed = check(&config);
    assert!(allowed.status.success(), "{}", combined_output(&allowed));
    let registry = "\"https://github.com/rust-lang/crates.io-index\"";
    for (from, to, code) in [
        ("\"MIT\", ", "", "error[rejected]"),
        (registry, "", "error[source-not-allowed]"),
        ("  { crate = \"bitflags", "  #", "error[duplicate]"),
        ("\"tokio\"", "\"memchr\"", "error[banned]"),
        ("\"Zlib\"", "\"Zlib\", \"ISC\"", "error[license-not-"),
    ] {
        let rejected = check(&replaced(&config, from, to));
        let output = combined_output(&rejected);
        assert!(!rejected.status.success(), "{from}");
        assert!(output.contains(code), "{from}: {output}");
    }
}

/// Uses a local RustSec database with a fake advisory.
#[test]
#[ignore = "requires tools/install and cargo fetch"]
fn advisories_can_be_checked_offline() {
    let deny = tool("cargo-deny");
    // cargo-deny derives the directory name from the database URL.
    let dir = Dir::new();
    let database = "advisory-db-3157b0e258782691";
    let place = dir.path().display().to_string();
    let here = format!("version = 2\ndb-path = {place:?}");
    let config = replaced(&file("deny.toml"), "version = 2", &here);
    dir.write("deny.toml", config);
    let check = |krate: &str| {
        let entry = format!(
            "```toml\n[advisory]\nid = \"RUSTSEC-2026-9999\"\npackage = \"{krate}\"\ndate = \
             \"2026-11-01\"\n\n[versions]\npatched = []\n```\n\n# Made up\n\nFor a test.\n"
        );
        let _ = std::fs::remove_dir_all(dir.path().join(database).join("crates"));
        let name = format!("{database}/crates/{krate}/RUSTSEC-2026-9999.md");
        dir.write(&name, entry);
        for args in [
            &["init", "--quiet"][..],
            &["add", "."],
            &[
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example",
                "commit",
                "--allow-empty",
                "-qm",
                "x",
            ],
        ] {
            let mut git = Command::new("git");
            passed(git.args(args).current_dir(dir.path().join(database)));
        }
        let mut command = Command::new(deny.get_program());
        command
            .current_dir(root())
            .args(["--offline", "--locked", "--config"])
            .arg(dir.path().join("deny.toml"))
            .args(["check", "advisories"]);
        let output = ran(&mut command);
        (output.status.success(), combined_output(&output))
    };
    let (passes, printed) = check("no-dependency-of-cpcap");
    assert!(passes, "{printed}");
    let (passes, printed) = check("memchr");
    assert!(!passes && printed.contains("error[vulnerability]: Made up"), "{printed}");
    // A stale database is rejected.
    let fetched = dir.path().join(database).join(".git/FETCH_HEAD");
    let fetched = std::fs::File::create(fetched).unwrap();
    let long_ago = std::time::SystemTime::now() - std::time::Duration::from_secs(100 * 86400);
    fetched.set_modified(long_ago).unwrap();
    let (passes, printed) = check("memchr");
    assert!(!passes && printed.contains("stale"), "{printed}");
}
