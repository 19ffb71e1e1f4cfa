//! Edits of generated or unusually formatted files. See also `testdata/cases/edit`.

use std::fs;

use crate::common::{Dir, golden, root};

fn fixture(path: &str) -> String {
    fs::read_to_string(root().join("testdata").join(path)).unwrap()
}

#[test]
fn edits_preserve_every_kind_of_line_ending() {
    // More than 65,535 bytes without an LF exceed the largest formatting width.
    let padding = "# padding\n".repeat(7000);
    let legacy = fixture("fixtures/migrate/legacy.yaml");
    let profile = fixture("fixtures/version-rollout/profile.yaml");
    for (text, command) in [
        (padding + &legacy, "migrate --write"),
        (
            legacy.replace("  - name: eu\n", "  - name: eu\n  - name: eu\n"),
            "lint --fix --unsafe-fixes",
        ),
        (legacy, "add image linux 1.1.0 --deprecate-previous --write"),
        (profile.clone(), "retire kubernetes 1.32 --write"),
        (profile, "retire kubernetes 1.32 --with web.yaml --write"),
    ] {
        let edit = |ending: &str| {
            let dir = Dir::new();
            dir.write("p.yaml", text.replace('\n', ending));
            dir.write("web.yaml", fixture("fixtures/version-rollout/web.yaml"));
            let ran = dir.run(&command.split(' ').chain(["p.yaml"]).collect::<Vec<_>>());
            assert_eq!(ran.exit.code(), 0, "{command} {ending:?}: {}", ran.stderr);
            fs::read_to_string(dir.path().join("p.yaml")).unwrap()
        };
        let expected = edit("\n");
        assert!(expected != text, "{command}");
        for ending in ["\r\n", "\r"] {
            assert!(edit(ending) == expected.replace('\n', ending), "{command} {ending:?}");
        }
    }
}

#[test]
#[ignore = "slow in a debug build"]
fn a_large_diff_applies_to_the_original() {
    let versions = |fields: &dyn Fn(usize) -> String| (1..300).map(fields).collect::<String>();
    let core = versions(&|n| format!("    - version: 1.{n}.0\n"));
    let provider = versions(&|n| format!("      - version: 1.{n}.0\n        image: linux-{n}\n"));
    let text = fixture("fixtures/migrate/legacy.yaml")
        .replace("  providerConfig:", &(core + "  providerConfig:"))
        + provider.trim_end();
    let dir = Dir::new();
    dir.write("p.yaml", text);
    let expected = dir.run(&["migrate", "p.yaml"]).stdout;
    let diff = dir.run(&["migrate", "--diff", "p.yaml"]).stdout;
    assert_eq!(diff.lines().filter(|line| line.starts_with("- ")).count(), 301);
    dir.write("p.diff", diff);
    for args in [&["init", "-q"][..], &["apply", "-p0", "p.diff"]] {
        assert!(
            std::process::Command::new("git")
                .args(args)
                .current_dir(dir.path())
                .status()
                .unwrap()
                .success()
        );
    }
    assert_eq!(fs::read_to_string(dir.path().join("p.yaml")).unwrap(), expected);
}

#[test]
fn a_failed_write_restores_the_other_profiles() {
    let dir = Dir::new();
    let profile = fixture("fixtures/version-rollout/profile.yaml");
    dir.write("a.yaml", &profile);
    dir.write("b.yaml", profile.replace("name: aws", "name: other"));
    let path = dir.path().join("b.yaml");
    let mut permissions = fs::metadata(&path).unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&path, permissions).unwrap();
    let ran = dir.run(&["add", "kubernetes", "1.35.0", "--all-profiles", "--write"]);
    assert_eq!(
        (ran.exit.code(), &*ran.stderr),
        (2, "cpcap: cannot write b.yaml: the file is read-only\n")
    );
    assert_eq!(fs::read_to_string(dir.path().join("a.yaml")).unwrap(), profile);
}

#[test]
fn the_size_budget_counts_only_unused_versions() {
    // 13 versions of 100 kB leave space for two more. Three are expired, and one of those is in use.
    let mut core = String::new();
    let mut provider = String::new();
    for n in 1..=13 {
        let expires = if n <= 3 { ", expirationDate: '2026-01-01T00:00:00Z'" } else { "" };
        core += &format!("    - {{version: 1.{n}.0{expires}}}\n");
        provider += &format!("      - {{version: 1.{n}.0, image: {}{n}}}\n", "x".repeat(100_000));
    }
    let dir = Dir::new();
    dir.write(
        "p.yaml",
        fixture("fixtures/migrate/legacy.yaml")
            .replace("  providerConfig:", &(core + "  providerConfig:"))
            + &provider,
    );
    dir.write(
        "s.yaml",
        fixture("fixtures/version-rollout/web.yaml")
            .replace("name: aws", "name: local")
            .replace("gardenlinux, version: 1877.2.0", "linux, version: 1.2.0"),
    );
    let help = [&[][..], &["--with", "s.yaml"]].map(|context| {
        let ran = dir.run(
            &[&["lint", "p.yaml", "--select", "size/near-limit", "-f", "json"][..], context]
                .concat(),
        );
        let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
        format!("{}\n", report["findings"][0]["help"].as_str().unwrap())
    });
    golden("testdata/cases/edit/size-budget.txt", &help.concat());
}
