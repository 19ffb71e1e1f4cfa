//! A path means the same however it is spelled.

use std::os::unix::fs::symlink;

use super::{commit, fixture};
use crate::common::Dir;

/// Returns a repository with an invalid Shoot, and a directory with a link to it.
fn create_linked_repository(settings: &str) -> (Dir, Dir) {
    let dir = Dir::with(&[
        (".cpcap.yaml", settings),
        ("garden/profile.yaml", &fixture("profile.yaml")),
        ("garden/web.yaml", &fixture("shoot.yaml").replace("m5.large", "gone")),
    ]);
    commit(&dir);
    let links = Dir::new();
    symlink(dir.path(), links.path().join("link")).unwrap();
    (dir, links)
}

fn assert_exit_code(dir: &Dir, links: &Dir, flags: &[&str], expected: u8) {
    let link = links.path().join("link").display().to_string();
    let below = format!("{link}/garden/../garden");
    let config = format!("--config={link}/.cpcap.yaml");
    for arguments in
        [&["."][..], &[&link], &[&below], &[".", &config], &[".", "--config=garden/../.cpcap.yaml"]]
    {
        let ran = dir.run(&[&["lint"], arguments, flags].concat());
        assert_eq!(ran.exit.code(), expected, "{arguments:?}\n{}{}", ran.stdout, ran.stderr);
    }
}

#[test]
fn landscapes_are_rendered_behind_a_link() {
    let (dir, links) = create_linked_repository(
        "landscapes: [{name: live, sources: [{path: garden}], variables: {TYPE: gone}}]",
    );
    dir.write("garden/web.yaml", fixture("shoot.yaml").replace("m5.large", "${TYPE}"));
    assert_exit_code(&dir, &links, &[], 1);
    symlink("garden", dir.path().join("current")).unwrap();
    assert_eq!(dir.run(&["lint", "current"]).exit.code(), 1);
}

#[test]
fn patterns_match_behind_a_link() {
    for settings in
        ["exclude: [garden/web.yaml]", "overrides: [{paths: [garden/web.yaml], ignore: [shoot]}]"]
    {
        let (dir, links) = create_linked_repository(settings);
        assert_exit_code(&dir, &links, &[], 0);
    }
}

#[test]
fn a_baseline_matches_behind_a_link() {
    let (dir, links) = create_linked_repository("{}");
    assert_exit_code(&dir, &links, &[], 1);
    dir.run(&["lint", "--baseline=known.json", "--write-baseline"]);
    assert_exit_code(&dir, &links, &["--baseline=known.json"], 0);
    let linked = format!("--baseline={}/link/known.json", links.path().display());
    assert_exit_code(&dir, &links, &[&linked], 0);
}

/// A stored baseline may have a path as it was typed, or with its links resolved.
#[test]
fn stored_baselines_match_behind_a_link() {
    let (dir, links) = create_linked_repository("baseline: known.json");
    dir.run(&["lint", "--write-baseline"]);
    let resolved = std::fs::read_to_string(dir.path().join("known.json")).unwrap();
    // The link is deeper than its target, so `..` leads elsewhere behind it.
    links.write("deep/.keep", "");
    symlink(dir.path(), links.path().join("deep/link")).unwrap();
    let link = links.path().join("deep/link").display().to_string();
    let repository = dir.path().file_name().unwrap().to_str().unwrap();
    let outside = links.path().file_name().unwrap().to_str().unwrap();
    let garden = format!("{link}/garden");
    let detour = format!("{link}/../{repository}/garden");
    let baseline = format!("--baseline={link}/known.json");
    let config = format!("--config={link}/.cpcap.yaml");
    for (arguments, typed) in [
        (&[garden.as_str()][..], format!("../{outside}/deep/link/garden")),
        (&[&garden], garden.clone()),
        (&[&detour], format!("../{outside}/deep/{repository}/garden")),
        (&["garden", &baseline], format!("../../../{repository}/garden")),
        (&["garden", &config], format!("../../../{repository}/garden")),
        (&[&garden, &baseline], "garden".to_owned()),
    ] {
        for (directory, expected) in [(typed.as_str(), 0), ("garden", 0), ("../other/garden", 1)] {
            let file = format!("\"{directory}/");
            dir.write("known.json", resolved.replace("\"garden/", &file));
            let ran = dir.run(&[&["lint", "--deny=warning"], arguments].concat());
            assert_eq!(ran.exit.code(), expected, "{arguments:?} {directory}\n{}", ran.stdout);
        }
    }
}

#[test]
fn finder_metadata_is_no_input() {
    let template = fixture("shoot.yaml").replace("m5.large", "${TYPE}");
    let profile = fixture("profile.yaml");
    let repository = Dir::with(&[("new/profile.yaml", &profile), ("new/web.yaml", &template)]);
    commit(&repository);
    let output = Dir::with(&[("old/profile.yaml", &profile), ("new/profile.yaml", &profile)]);
    for (dir, arguments) in [
        (repository, &["check", "--base=main"][..]),
        (output, &["check", "--rendered", "old", "new"]),
    ] {
        let before = dir.run(arguments).stdout;
        assert!(before.starts_with('✓'), "{before}");
        dir.write("new/.DS_Store", b"\0\0\0\x01Bud1\0\0\x10\xff");
        assert_eq!(dir.run(arguments).stdout, before);
    }
}
