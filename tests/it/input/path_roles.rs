//! A chart or overlay gives the same answer, whichever option names it.

use crate::common::{Dir, copy_stages};

const NOW: &str = "--now 2027-01-01";

/// The same two landscapes as a chart and as overlays, with the paths that stand for `dev` and `live`.
const LAYOUTS: [(&str, &[(&str, &str)]); 2] = [
    ("chart", &[("dev", "live"), ("dev/values.yaml", "live/values.yaml")]),
    (
        "overlays",
        &[
            ("dev", "live"),
            ("dev/kubernetes.yaml", "live/images.yaml"),
            ("dev/kustomization.yaml", "live/kustomization.yaml"),
        ],
    ),
];

/// Returns the exit code, the output and the messages.
fn run(dir: &Dir, command: &str) -> (u8, String, String) {
    let ran = dir.run(&Vec::from_iter(command.split(' ')));
    (ran.exit.code(), ran.stdout, ran.stderr)
}

/// Returns the exit code and the output without locations and line breaks, which differ between the layouts.
fn answer(dir: &Dir, command: &str) -> (u8, String) {
    let (code, stdout, _) = run(dir, command);
    let location = regex::Regex::new(r"[\w./@-]*(#\w+/\w+|\.yaml)(:\d+:\d+)?").unwrap();
    let output =
        location.replace_all(&stdout, "FILE").replace(" (this line is cpcap's best guess)", "");
    (code, Vec::from_iter(output.split_whitespace()).join(" "))
}

/// Asserts that all commands give one answer in both layouts, and returns it.
fn assert_agreement(commands: &[&str], prepare: fn(&Dir)) -> (u8, String) {
    let mut first = None;
    for (layout, paths) in LAYOUTS {
        let dir = copy_stages(layout);
        prepare(&dir);
        for (dev, live) in paths {
            for command in commands {
                let command = command.replace("DEV", dev).replace("LIVE", live);
                let found = answer(&dir, &command);
                assert_eq!(&found, first.get_or_insert(found.clone()), "{layout}: {command}");
            }
        }
    }
    first.unwrap()
}

fn edit(dir: &Dir, file: &str, old: &str, new: &str) {
    let text = std::fs::read_to_string(dir.path().join(file)).unwrap();
    assert!(text.contains(old), "{file}");
    dir.write(file, text.replace(old, new));
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_profile_is_the_same_as_an_argument_and_after_an_option() {
    for command in ["table", "match -m medium -i gardenlinux"] {
        let ways = ["LIVE", "--profile LIVE", "--landscape live"];
        let commands = ways.map(|way| format!("{command} {way} {NOW}"));
        let (code, output) = assert_agreement(&commands.each_ref().map(String::as_str), |_| {});
        assert!(code == 0 && output.contains("1592.9.0"), "{output}");
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_shoot_gets_the_same_profile_in_every_way() {
    for shoot in ["shoots/web.yaml", "drafts/api.yaml"] {
        let ways = ["--with LIVE", "--profile LIVE", "--landscape live"];
        for (command, expected) in [
            ("maintain --now 2027-04-01", "forced"),
            ("lint --now 2027-04-01 -f compact", "expired"),
        ] {
            // For `lint`, `--profile` names what is validated.
            let ways = ways
                .iter()
                .filter(|way| !command.starts_with("lint") || !way.starts_with("--profile"));
            let commands = Vec::from_iter(ways.map(|way| format!("{command} {shoot} {way}")));
            let (_, output) =
                assert_agreement(&Vec::from_iter(commands.iter().map(String::as_str)), |_| {});
            assert!(output.contains(expected), "{output}");
        }
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn both_sides_of_a_comparison_are_rendered() {
    let (code, output) = assert_agreement(&[&format!("diff DEV LIVE {NOW}")], |_| {});
    assert!(code == 0 && output.contains("removed Kubernetes version 1.35.0"), "{output}");
    assert!(output.contains("maintenance forces an upgrade of garden-shop/web"), "{output}");
}

#[test]
#[ignore = "needs helm and kustomize"]
fn the_old_revision_of_lint_is_rendered() {
    let command = format!("lint LIVE --old DEV -f compact {NOW}");
    let use_preview = |dir: &Dir| edit(dir, "shoots/web.yaml", "1.34.2", "1.35.0");
    let (code, output) = assert_agreement(&[&command], use_preview);
    assert!(code == 1 && output.contains("1.35.0"), "{output}");
}

#[test]
#[ignore = "needs kustomize"]
fn an_overlay_without_settings_is_rendered() {
    let dir = copy_stages("overlays");
    let expected = answer(&dir, "maintain drafts/api.yaml --landscape live --now 2027-04-01");
    let compared = run(&dir, &format!("diff dev live {NOW}")).1;
    std::fs::remove_file(dir.path().join(".cpcap.yaml")).unwrap();
    // An overlay that the call does not name need not build.
    dir.write("broken/kustomization.yaml", "resources: [../base, missing.yaml]\n");
    for way in ["live", "--with live", "--with live/images.yaml", "--profile live"] {
        let command = format!("maintain drafts/api.yaml {way} --now 2027-04-01");
        assert_eq!(answer(&dir, &format!("{command} --render")), expected, "{way}");
        assert_eq!(answer(&dir, &command), expected, "{way}");
    }
    let (_, output, _) = run(&dir, &format!("diff dev live --render --with shoots {NOW}"));
    assert_eq!(output, compared);
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_path_that_several_landscapes_use_asks_for_one_of_them() {
    let dir = copy_stages("overlays");
    dir.write("export.txt", std::fs::read(dir.path().join("base/profile.yaml")).unwrap());
    for command in [
        "maintain drafts/api.yaml --with .",
        "resolve shoots/web.yaml --with . -f json",
        "table base/profile.yaml -f json",
        "lint shoots/web.yaml --old shoots/web.yaml --with base/profile.yaml",
        "lint base/profile.yaml --stored export.txt",
        "lint shoots/web.yaml --old shoots/web.yaml",
    ] {
        let (code, _, messages) = run(&dir, &format!("{command} {NOW}"));
        assert_eq!(code, 2, "{command}: {messages}");
        assert!(messages.contains("--landscape (dev, live)"), "{command}: {messages}");
        let (code, _, messages) = run(&dir, &format!("{command} --landscape live {NOW}"));
        assert!(code == 0 && !messages.contains("--landscape"), "{command}: {messages}");
    }
}

#[test]
fn a_hook_selects_no_landscape_for_an_unlisted_shoot() {
    let dir = copy_stages("overlays");
    let (code, output, messages) = run(&dir, "lint --skip-unrelated --with . drafts/api.yaml");
    assert!(code == 0 && output.contains("shoot/unknown-profile"), "{output}{messages}");
}

#[test]
#[ignore = "needs kustomize"]
fn a_named_base_is_built_with_each_of_its_overlays() {
    let dir = copy_stages("overlays");
    for command in ["table base/profile.yaml", "maintain drafts/api.yaml --with base/profile.yaml"]
    {
        let (code, output, messages) = run(&dir, &format!("{command} {NOW}"));
        assert_eq!(code, 0, "{command}: {messages}");
        for landscape in ["dev", "live"] {
            let profile = format!("({landscape}#CloudProfile/example)");
            assert!(output.contains(&profile), "{command}: {output}");
        }
    }
}

#[test]
#[ignore = "needs helm"]
fn values_beside_a_chart_belong_to_the_releases_that_list_them() {
    let dir = copy_stages("chart");
    let expected = answer(&dir, &format!("diff dev/values.yaml live/values.yaml {NOW}"));
    for landscape in ["dev", "live"] {
        let old = format!("{landscape}/values.yaml");
        let new = format!("chart/values-{landscape}.yaml");
        std::fs::rename(dir.path().join(&old), dir.path().join(&new)).unwrap();
        edit(&dir, ".cpcap.yaml", &old, &new);
    }
    let command = format!("diff chart/values-dev.yaml chart/values-live.yaml {NOW}");
    assert_eq!(answer(&dir, &command), expected);
}

#[test]
#[ignore = "needs helm"]
fn two_inputs_of_one_release_are_not_reported_as_equal() {
    let dir = copy_stages("chart");
    let (code, _, messages) = run(&dir, "diff chart/values.yaml live/values.yaml --landscape live");
    assert!(code == 2 && messages.contains("inputs of the same source"), "{messages}");
}

#[test]
#[ignore = "needs kustomize"]
fn a_hook_reads_a_date_in_a_base_as_kustomize_does() {
    let dir = copy_stages("overlays");
    for landscape in ["dev", "live"] {
        dir.write(&format!("{landscape}/kustomization.yaml"), "resources: [../base]\n");
    }
    let deprecated = "classification: deprecated\n";
    edit(
        &dir,
        "base/profile.yaml",
        deprecated,
        &format!("{deprecated}      expirationDate: 2027-03-01\n"),
    );
    for command in ["lint", "lint --skip-unrelated --with . base/profile.yaml"] {
        let (code, output, _) = run(&dir, &format!("{command} {NOW}"));
        assert_eq!(code, 0, "{command}: {output}");
    }
}

#[test]
#[ignore = "needs kustomize"]
fn a_base_is_compared_with_its_overlays_or_not_at_all() {
    let dir = copy_stages("overlays");
    dir.write("base/web.yaml", std::fs::read(dir.path().join("drafts/api.yaml")).unwrap());
    dir.write(
        "base/kustomization.yaml",
        "resources: [profile.yaml, web.yaml]\nlabels: [{pairs: {a: b}}]\n",
    );
    for paths in [
        "drafts/api.yaml base/web.yaml --landscape live",
        "base/web.yaml base/web.yaml --no-config",
    ] {
        let (code, output, _) = run(&dir, &format!("diff {paths} {NOW}"));
        assert!(code == 0 && output.contains("No changes"), "{paths}: {output}");
    }
    for command in ["diff base/web.yaml base/web.yaml", "lint base/web.yaml --old drafts/api.yaml"]
    {
        let (code, _, messages) = run(&dir, &format!("{command} {NOW}"));
        assert!(
            code == 2 && messages.contains("without the changes of its overlays"),
            "{messages}"
        );
    }
}

#[test]
#[ignore = "needs kustomize"]
fn an_unlisted_overlay_is_compared_on_request() {
    let dir = copy_stages("overlays");
    dir.write("stage/kustomization.yaml", "resources: [../dev]\n");
    let expected = answer(&dir, &format!("diff dev live {NOW}"));
    assert_eq!(answer(&dir, &format!("diff stage live --render {NOW}")), expected);
}
