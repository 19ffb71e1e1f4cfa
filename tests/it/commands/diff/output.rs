//! `cpcap diff` on large changes: merging impacts, abbreviating names and truncating by severity.

use crate::common::Dir;
use crate::common::diff::{CHILD, PROFILE, SHOOT, diff, find_impacts, json, without};
use serde_json::{Value, json};

/// Generates Shoots with one worker pool per machine type.
fn shoots(number: usize, types: &[&str], version: &str, region: &str) -> String {
    let pools: String = types
        .iter()
        .map(|name| {
            format!(
                "    - name: {name}\n      minimum: 1\n      maximum: 2\n      machine: {{type: \
                 {name}.large, architecture: amd64, image: {{name: gardenlinux, version: \
                 {version}}}}}\n"
            )
        })
        .collect();
    let head = SHOOT
        .split("    - name: blue")
        .next()
        .unwrap()
        .replace("region: eu", &format!("region: {region}"));
    (1..=number)
        .map(|n| format!("{}{pools}---\n", head.replace("name: web", &format!("name: s{n}"))))
        .collect()
}

/// Returns the text report with normalized whitespace.
fn text(old: &str, new: &str, with: &[(&str, &str)], args: &[&str]) -> String {
    diff(old, new, with, args).stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn one<'r>(report: &'r Value, kind: &str) -> &'r Value {
    let found = find_impacts(report, kind);
    assert_eq!(found.len(), 1, "{kind}: {report:#}");
    found[0]
}

fn pools(impact: &Value) -> Vec<String> {
    let item = |pool: &Value| {
        format!("{} {}", pool["shoot"].as_str().unwrap(), pool["pool"].as_str().unwrap_or_default())
    };
    impact["pools"].as_array().unwrap().iter().map(item).collect()
}

#[test]
fn a_removed_version_is_one_impact_whatever_machine_types_its_pools_have() {
    let removed =
        without(PROFILE, "    - version: 1877.2.0\n      cri", "    - version: 1592.9.0\n");
    let all = shoots(11, &["m5", "m4"], "1877.2.0", "eu");
    let with = [("shoots.yaml", all.as_str())];
    let report = json(PROFILE, &removed, &with);
    let impossible = one(&report, "impossible");
    assert_eq!(impossible["machineTypes"], json!(["m4.large", "m5.large"]));
    let named = pools(impossible);
    assert_eq!(
        (named.len(), &named[..3], named[21].as_str()),
        (22, &["s1 m4", "s1 m5", "s2 m4"].map(str::to_owned)[..], "s11 m5")
    );
    // Maintenance impacts are merged across machine types too.
    let moves = one(&report, "maintenance");
    assert_eq!((moves["name"].as_str(), pools(moves).len()), (Some("gardenlinux 1877.2.0"), 22));
    assert_eq!(report["concerned"], json!({"shoots": 11, "workerPools": 22}));

    let findings = text(PROFILE, &removed, &with, &[]);
    assert!(
        findings.contains(
            "old.yaml:20:16: defined here before the change affects: 22 worker pools in 11 Shoots ("
        ),
        "{findings}"
    );
    assert!(
        !findings.contains("maintenance will"),
        "a rejected removal never reaches maintenance: {findings}"
    );
    assert!(
        findings.contains(
            "Shoot `garden-shop/s1` (pools m5, m4), Shoot `garden-shop/s2` (pools m5, m4), \
        Shoot `garden-shop/s3`"
        ),
        "{findings}"
    );
    assert!(
        text(PROFILE, &removed, &with, &["--expand"])
            .contains("still used here, and in 17 more places"),
        "{findings}"
    );
    let end = "1 object changed; 1 error; 11 Shoots affected (22 worker pools)";
    assert!(findings.ends_with(end), "{findings}");
    assert!(
        text(PROFILE, &removed, &with, &["--expand"]).contains("garden-shop/s11 (pools m4, m5)"),
        "everybody"
    );
}

#[test]
fn a_removed_machine_type_is_one_impact_whatever_image_versions_its_pools_run() {
    let line = PROFILE.lines().find(|line| line.contains("name: m4.large")).unwrap();
    let removed = PROFILE.replace(&format!("{line}\n"), "");
    let all = shoots(3, &["m4"], "1592.9.0", "eu")
        + &shoots(2, &["m4"], "1877.2.0", "eu").replace("name: s", "name: t");
    let report = json(PROFILE, &removed, &[("shoots.yaml", &all)]);
    let names = |kind: &str| -> Vec<(Value, Value, usize)> {
        find_impacts(&report, kind)
            .into_iter()
            .map(|item| (item["list"].clone(), item["name"].clone(), pools(item).len()))
            .collect()
    };
    let item = |number| (json!("machineType"), json!("m4.large"), number);
    assert_eq!(names("impossible"), [item(5)]);
    // Pools that previously had an update target, and pools that did not.
    assert_eq!(names("maintenance"), [item(3), item(2)]);
    assert_eq!(one(&report, "impossible")["imageVersions"].as_array().unwrap().len(), 2);
    // A long list of pools is abbreviated.
    let findings = text(PROFILE, &removed, &[("shoots.yaml", &all)], &[]);
    assert!(
        findings.contains("affects: 5 Shoots (garden-shop/s1, garden-shop/s2, …)"),
        "{findings}"
    );
}

#[test]
fn a_forced_upgrade_has_its_date_in_json_and_is_not_green_in_html() {
    let version = "    - version: 1.32.5\n";
    let new = PROFILE
        .replace(version, &format!("{version}      expirationDate: \"2027-01-15T23:59:59Z\"\n"));
    let with = [("shoot.yaml", SHOOT)];
    let report = json(PROFILE, &new, &with);
    let impact = one(&report, "classification");
    assert_eq!([&impact["risk"], &impact["riskDate"]], ["forcedUpgrade", "2027-01-15T23:59:59Z"]);
    let page = diff(PROFILE, &new, &with, &["-f", "html"]).stdout;
    assert!(page.contains(r#"<p class="verdict mixed">"#), "{page}");
    assert!(
        page.contains("forced upgrade of Kubernetes 1.32.5 to 1.33.1")
            && page.contains("after 2027-01-15"),
        "{page}"
    );
    assert!(!page.contains("<details"), "{page}");
}

/// Generates a profile with two regions, and two flavors with distinct AMIs per version.
fn regional(versions: usize) -> String {
    let core = |n: usize| {
        format!(
            "    - {{version: 1.{n}.0, cri: [{{name: containerd}}], capabilityFlavors: \
             [{{architecture: [amd64], boot: [uefi]}}, {{architecture: [amd64], boot: [bios]}}]}}\n"
        )
    };
    let mapped = |n: usize| {
        let flavor = |boot: &str| {
            format!(
                "        - {{capabilities: {{architecture: [amd64], boot: [{boot}]}}, regions: \
                 [{{name: eu, ami: ami-{n}-eu-{boot}}}, {{name: us, ami: ami-{n}-us-{boot}}}]}}\n"
            )
        };
        format!(
            "      - version: 1.{n}.0\n        capabilityFlavors:\n{}{}",
            flavor("uefi"),
            flavor("bios")
        )
    };
    let part = |string: &dyn Fn(usize) -> String| (1..=versions).map(string).collect::<String>();
    let (head, rest) = PROFILE.split_once("    - version: 1877.2.0\n      cri").unwrap();
    let types = rest.split_once("  machineTypes:").unwrap().1;
    let (types, _) = types.split_once("      - version: 1877.2.0\n").unwrap();
    let types = types.replace(
        "  - name: eu\n    zones: [{name: eu-a}]\n",
        "  - {name: eu, zones: [{name: eu-a}]}\n  - {name: us, zones: [{name: us-a}]}\n",
    );
    format!("{head}{}  machineTypes:{types}{}", part(&core), part(&mapped))
}

#[test]
fn provider_image_changes_from_a_flavor_switch_are_one_impact() {
    let old = regional(12);
    let new = old.replace("values: [uefi, bios]", "values: [bios, uefi]");
    let report = json(&old, &new, &[]);
    let artifact = one(&report, "artifact");
    assert_eq!(artifact["regions"], json!(["eu", "us"]));
    let versions = artifact["imageVersions"].as_array().unwrap();
    assert_eq!(versions.len(), 12);
    assert_eq!(
        versions.iter().find(|version| version["version"] == "1.7.0").unwrap()["artifacts"],
        json!([
            {"region": "eu", "before": "ami ami-7-eu-uefi", "after": "ami ami-7-eu-bios"},
            {"region": "us", "before": "ami ami-7-us-uefi", "after": "ami ami-7-us-bios"},
        ])
    );
    let findings = text(&old, &new, &[], &[]);
    assert!(findings.contains("flavor changed for m5.large with 12 image versions"), "{findings}");
    assert!(!findings.contains("provider image changed"), "{findings}");
    assert!(
        text(&old, &new, &[], &["--expand"])
            .contains("ami-12-us-uefi → ami-12-us-bios (gardenlinux 1.12.0 in us)")
    );
}

#[test]
fn provider_config_changes_are_one_impact_per_version() {
    let old = regional(3);
    let new = old
        .replace("ami-2-eu-bios", "ami-new")
        .replace("ami-2-us-bios", "ami-other")
        .replace("ami-3-us-bios", "ami-last");
    let elsewhere = shoots(1, &["m4"], "1.3.0", "eu");
    let report = json(&old, &new, &[("shoots.yaml", &elsewhere)]);
    let artifacts = find_impacts(&report, "artifact");
    assert_eq!(artifacts.len(), 2, "{report:#}");
    assert_eq!(
        (artifacts[0]["regions"].clone(), artifacts[1]["regions"].clone()),
        (json!(["eu", "us"]), json!(["us"]))
    );
    assert_eq!(artifacts[1]["pools"], json!([]), "the Shoot is in another region");
    let here = shoots(1, &["m4"], "1.3.0", "us");
    assert_eq!(
        find_impacts(&json(&old, &new, &[("shoots.yaml", &here)]), "artifact")[1]["pools"]
            .as_array()
            .unwrap()
            .len(),
        1
    );
    let findings = text(&old, &new, &[], &[]);
    assert!(
        findings.contains(
            "provider image changed for m4.large with gardenlinux 1.2.0 in eu, us: ami-2-eu-bios → \
             ami-new (eu), ami-2-us-bios → ami-other (us)"
        ),
        "{findings}"
    );
    assert!(
        findings.contains(
            "provider image changed for m4.large with gardenlinux 1.3.0 in us: \
        ami-3-us-bios → ami-last"
        ),
        "{findings}"
    );
}

#[test]
fn the_parent_reports_effects_on_shoots_of_its_children() {
    let removed =
        without(PROFILE, "    - version: 1877.2.0\n      cri", "    - version: 1592.9.0\n");
    let child = format!(
        "{CHILD}  machineTypes:\n  - {{name: own.large, cpu: \"2\", gpu: \"0\", memory: 8Gi, \
         capabilities: {{architecture: [amd64]}}}}\n"
    );
    let item = |name: &str| {
        let shoots =
            shoots(2, &["m5"], "1877.2.0", "eu").replace("name: s", &format!("name: {name}-"));
        shoots.replace(
            "{kind: CloudProfile, name: aws}",
            &format!("{{kind: NamespacedCloudProfile, name: {name}}}"),
        )
    };
    let all = format!(
        "{child}---\n{}---\n{}{}",
        child.replace("name: shop,", "name: other,"),
        item("shop"),
        item("other")
    );
    let report = json(PROFILE, &removed, &[("all.yaml", &all)]);
    for child in &report["objects"].as_array().unwrap()[1..] {
        let impacts = child["impacts"].as_array().unwrap();
        assert!(
            impacts.iter().all(|impact| impact["machineTypes"] == json!(["own.large"])),
            "only what is its own: {child:#}"
        );
    }
    assert_eq!(
        pools(one(&report, "impossible")),
        ["other-1 m5", "other-2 m5", "shop-1 m5", "shop-2 m5"]
    );
    assert!(find_impacts(&report, "removed").is_empty());
    assert_eq!(one(&report, "maintenance")["pools"].as_array().unwrap().len(), 4);

    // Children report only the impacts on their own entries.
    let turned = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let report = json(PROFILE, &turned, &[("all.yaml", &all)]);
    let findings: Vec<(Option<&str>, Vec<&Value>)> = report["objects"]
        .as_array()
        .unwrap()
        .iter()
        .map(|object| {
            let flavors = object["impacts"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|impact| impact["kind"] == "flavor");
            (object["name"].as_str(), flavors.map(|impact| &impact["machineTypes"]).collect())
        })
        .collect();
    let own = json!(["own.large"]);
    let parent = json!(["m5.large"]);
    assert_eq!(
        findings,
        [(Some("aws"), vec![&parent]), (Some("other"), vec![&own]), (Some("shop"), vec![&own])]
    );
    assert_eq!(
        one(&report, "vocabulary")["machineTypes"],
        json!(["m5.large", "own.large"]),
        "all affected machine types are listed"
    );

    // The same applies to removed and added artifacts.
    let at = PROFILE.rfind("      - version: 1592.9.0\n").unwrap();
    let truncated = &PROFILE[..at];
    for (old, new, kind) in [(PROFILE, truncated, "noArtifact"), (truncated, PROFILE, "artifact")] {
        let report = json(old, new, &[("all.yaml", &all)]);
        let findings = find_impacts(&report, kind);
        let types: Vec<&Value> = findings.iter().map(|impact| &impact["machineTypes"]).collect();
        assert_eq!(types, [&json!(["m4.large", "m5.large"]), &own, &own], "{kind}: {report:#}");
    }
}

#[test]
fn machine_types_with_the_same_flavor_change_are_one_impact() {
    // `providerConfig` has an entry for m6 alone; its artifact is the same.
    let line = PROFILE.lines().find(|line| line.contains("name: m5.large")).unwrap();
    let old = PROFILE.replace(
        line,
        &format!(
            "{line}\n{}",
            line.replace("m5.large", "m6.large")
                .replace("[amd64]}", "[amd64], boot: [uefi, bios]}")
        ),
    );
    let report = json(&old, &old.replace("values: [uefi, bios]", "values: [bios, uefi]"), &[]);
    assert_eq!(one(&report, "flavor")["machineTypes"], json!(["m5.large", "m6.large"]));
}

#[test]
fn truncated_markdown_keeps_errors_and_counts_omissions() {
    let many: String = (0..3000).map(|n| format!("    - version: 1.33.{}\n", n + 2)).collect();
    let removed = without(PROFILE, "    - version: 1592.9.0\n      cri", "  machineTypes:");
    let new = removed.replace("    - version: 1.32.5\n", &format!("    - version: 1.32.5\n{many}"));
    let with = shoots(7, &["m5"], "1592.9.0", "eu");
    let ran = diff(PROFILE, &new, &[("shoots.yaml", &with)], &["-f", "markdown", "--expand"]);
    let findings = ran.stdout;
    assert!(findings.len() < 60_000, "{}", findings.len());
    assert!(
        findings.contains("version `1592.9.0` of the image `gardenlinux` cannot be removed"),
        "{findings}"
    );
    let last = findings.lines().find(|line| line.starts_with('_')).unwrap();
    let left_out: usize =
        last.trim_start_matches('_').split(" more not shown").next().unwrap().parse().unwrap();
    let shown = findings.lines().filter(|line| line.starts_with("| added ")).count();
    assert_eq!(left_out + shown, 3000, "{last}");
    assert!(shown > 100, "as many as there is room for: {shown}");
    assert_eq!(findings.matches("<details>").count(), findings.matches("</details>").count());
    // The verdict comes first, then the errors, which are not collapsed.
    let lines: Vec<&str> = findings.lines().filter(|line| !line.is_empty()).collect();
    assert!(lines[0].starts_with("### ❌") && lines[1].starts_with("**Rejected: "), "{findings}");
    assert!(
        lines[2] == "#### Errors" && lines[4].starts_with("- ❌ spec.machineImages"),
        "{findings}"
    );
    assert!(findings.contains("<summary>Changes (3000)</summary>"), "{findings}");
}

#[test]
#[ignore = "slow sweep"]
fn large_reports_show_the_most_severe_impacts_and_count_the_rest() {
    let many: String = (0..3000).map(|n| format!("    - version: 1.33.{}\n", n + 2)).collect();
    let new = PROFILE.replace("    - version: 1.32.5\n", &many);
    // Objects without impacts count towards the limit.
    let child = CHILD.split("  machineImages:").next().unwrap();
    let new = (0..150).fold(new, |all, n| {
        format!("{all}---\n{}", child.replace("name: shop,", &format!("name: s{n},")))
    });
    let findings = diff(PROFILE, &new, &[], &[]).stdout;
    let lines: Vec<&str> = findings.lines().collect();
    assert!(lines.len() < 400, "{}", lines.len());
    assert_eq!(
        lines.iter().filter(|line| line.trim_start().starts_with(['+', '-'])).count(),
        100,
        "{findings}"
    );
    assert!(findings.contains("? Kubernetes version 1.32.5 is removed"), "the worst: {findings}");
    assert!(
        findings.contains("\n  51 more not shown (use --max-impacts 0 to show all)\n"),
        "{findings}"
    );

    let shown = |args: &[&str]| {
        let findings = diff(PROFILE, &new, &[], args).stdout;
        (findings.matches("    + added Kubernetes version").count(), findings.contains("ot shown"))
    };
    // The added versions are one entry, unless lists are expanded.
    assert_eq!(shown(&["--max-impacts", "0"]), (1, false));
    assert_eq!(shown(&["--expand"]), (3000, false));
    assert!(shown(&["--expand", "--max-impacts", "7"]).0 < 7);
    assert_eq!(json(PROFILE, &new, &[])["counts"]["added"], json!(3000), "JSON is not truncated");
}

#[test]
fn long_error_lists_are_truncated() {
    let shoot = |n: usize, region: &str| {
        SHOOT
            .replace("name: web", &format!("name: s{n}"))
            .replace("region: eu", &format!("region: {region}"))
            + "---\n"
    };
    let all = |region: &str| (0..3).map(|n| shoot(n, region)).collect::<String>();
    let old = all("eu");
    let new = all("us");
    let with = [("profile.yaml", PROFILE)];
    let findings = text(&old, &new, &with, &["--max-impacts", "1"]);
    assert_eq!(findings.matches("rule: ").count(), 1, "{findings}");
    assert!(findings.contains("2 more not shown (use --max-impacts 0 to show all)"), "{findings}");
    assert!(!text(&old, &new, &with, &["--max-impacts", "0"]).contains("not shown"), "all");
}

#[test]
fn pools_count_for_their_own_shoots_only() {
    // A Kubernetes version affects whole Shoots, and an artifact affects individual pools.
    let new = PROFILE.replace("    - version: 1.32.5\n", "").replace("ami-2}", "ami-9}");
    let named = |name: &str, version: &str| {
        shoots(3, &["m4"], version, "eu").replace("name: s", &format!("name: {name}"))
    };
    let [here, elsewhere] = [named("a", "1877.2.0"), named("b", "1592.9.0")];
    let findings = |with: &str| text(PROFILE, &new, &[("shoots.yaml", with)], &[]);
    for (with, affected) in [
        (here.clone(), "3 Shoots affected (3 worker pools)"),
        (format!("{here}{elsewhere}"), "6 Shoots affected (3 worker pools in 3 of them)"),
        (elsewhere.clone(), "3 Shoots affected"),
    ] {
        let findings = findings(&with);
        let end = format!("; {affected}");
        assert!(findings.ends_with(&end), "{end}: {findings}");
    }
    assert_eq!(
        json(PROFILE, &new, &[("shoots.yaml", &format!("{here}{elsewhere}"))])["concerned"],
        json!({"shoots": 6, "workerPools": 3})
    );
    // Whole Shoots are not counted as worker pools.
    let findings = findings(&format!("{here}{elsewhere}"));
    assert!(
        findings.contains("old.yaml:10:16: defined here before the change affects: 6 Shoots"),
        "{findings}"
    );
}

/// Each entry has a symbol, and states its kind once.
#[test]
fn html_states_the_impact_kind_once() {
    let page = |types: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: p}}\nspec:\n  \
             type: local\n  volumeTypes: [{types}]\n"
        )
    };
    // Without a Shoot, the removal would be listed as a risk.
    let shoot = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\n\
                 metadata: {name: web, namespace: garden-shop}\nspec: {cloudProfileName: p}\n";
    let dir = Dir::with(&[
        ("old.yaml", &*page("{name: a}, {name: b}")),
        ("new.yaml", &page("{name: a}, {name: c}")),
        ("shoot.yaml", shoot),
    ]);
    let page =
        dir.run(&["diff", "old.yaml", "new.yaml", "--with", "shoot.yaml", "--format", "html"]);
    for (symbol, kind) in [("-", "removed"), ("+", "added")] {
        let label = format!("<b class=\"kind\">{symbol}</b> {kind} ");
        assert!(page.stdout.contains(&label), "{}", page.stdout);
        let twice = format!("{label}{kind}");
        assert!(!page.stdout.contains(&twice), "{}", page.stdout);
    }
}

#[test]
fn unreadable_names_are_labelled() {
    let named = "version: 1877.2.0";
    for unreadable in ["version: [a]", "version: \"\"", "architectures: [amd64]"] {
        let new = PROFILE.replacen(&format!("- {named}"), &format!("- {unreadable}"), 1);
        assert_ne!(new, PROFILE);
        for (old, new) in [(PROFILE, &*new), (&*new, PROFILE)] {
            let output = text(old, new, &[], &["--expand"]);
            assert!(
                output.contains("image version of gardenlinux without a readable name"),
                "{output}"
            );
        }
    }
    let new = PROFILE.replace("regions:\n", "regions:\n  - {name: [x]}\n");
    assert_ne!(new, PROFILE);
    let output = text(PROFILE, &new, &[], &["--expand"]);
    assert!(output.contains("added region without a readable name"), "{output}");
}
