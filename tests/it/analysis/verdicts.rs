//! The verdict and exit code of each command and format, for changes in two landscapes with the
//! same names.

use crate::analysis::landscapes::{Change, Files, added, both, landscape, removed};
use crate::common::diff::{PROFILE, SHOOT, without};
use crate::common::formats;
use serde_json::Value;

/// The commands, in the column order of `EXPECTED`.
const COMMANDS: &[(&str, &[&str])] = &[
    ("lint --old", &["lint", "new", "--old", "old", "--select", "change"]),
    ("uses", &["uses", "new"]),
    ("resolve", &["resolve", "new"]),
    ("table", &["table", "new"]),
    ("match", &["match", "-m", "m4.large", "-p", "new"]),
    ("verbs --old", &["verbs", "new", "--old", "old"]),
    ("render --old", &["render", "new", "--old", "old", "--provider-rules", "off"]),
];

/// A name and the old and new files.
type Case = (&'static str, Files, Files);

fn cases() -> Vec<Case> {
    let all = || both(PROFILE, PROFILE);
    let only = |files: Files, keep: &str| -> Files {
        files.into_iter().filter(|(at, _)| at.contains(keep)).collect()
    };
    let moved = |to: &str, profile: &str| -> Files {
        let mut files = all();
        let file = files.iter_mut().find(|(at, _)| at == "live/profiles/aws.yaml").unwrap();
        *file = (to.to_owned(), profile.to_owned());
        files
    };
    let with = |from: &str, to: &str, mut files: Files| -> Files {
        files.iter_mut().for_each(|(_, text)| *text = text.replace(from, to));
        files
    };
    let partial =
        |profile: &str| with("{version: 1.32.5}", "{version: \"1.32\"}", both(profile, PROFILE));
    let missing = without(PROFILE, "  - {name: m5.large", "  - {name: m4.large");
    let twins = |a: &str, b: &str| -> Files {
        let at = |name: &str, version: &str| {
            let profile = PROFILE.replace("version: 1.33.1", &format!("version: {version}"));
            (name.to_owned(), profile)
        };
        vec![at(&format!("{a}/aws.yaml"), a), at(&format!("{b}/aws.yaml"), b)]
    };
    let removed = removed();
    let added = added();
    vec![
        ("nothing changes", all(), all()),
        ("one adds", all(), both(&added, PROFILE)),
        ("both add", all(), both(&added, &added)),
        ("one removes", all(), both(&removed, PROFILE)),
        ("both remove", all(), both(&removed, &removed)),
        ("one adds, one removes", all(), both(&added, &removed)),
        ("a file moves", all(), moved("live/aws/profile.yaml", PROFILE)),
        ("a file moves and removes", all(), moved("live/aws/profile.yaml", &removed)),
        ("a version in part is removed", partial(PROFILE), partial(&removed)),
        ("a machine type goes under a pool", all(), both(&missing, PROFILE)),
        (
            "no Shoots in either landscape",
            only(all(), "profiles"),
            only(both(&removed, PROFILE), "profiles"),
        ),
        (
            "no Shoots in the one that removes",
            [only(landscape("dev", PROFILE), "profiles"), landscape("live", PROFILE)].concat(),
            [only(landscape("dev", &removed), "profiles"), landscape("live", PROFILE)].concat(),
        ),
        (
            "no profiles",
            only(all(), "shoots/web"),
            with("1592.9.0", "1877.2.0", only(all(), "shoots/web")),
        ),
        ("no pairs", twins("1.33.1", "1.33.2"), twins("1.33.3", "1.33.4")),
        ("a region goes under pools", all(), both(&elsewhere(), PROFILE)),
        (
            "a version goes with all Shoots",
            all(),
            both(&removed, PROFILE)
                .into_iter()
                .filter(|(at, _)| at != "dev/shoots/web.yaml")
                .collect(),
        ),
        (
            "a Shoot changes where nobody looks",
            all(),
            with("    type: calico\n", NETWORKING, all()),
        ),
        (
            "a pool asks for what is not there",
            all(),
            with(
                "image: {name: gardenlinux, version: 1592.9.0}",
                "image: {name: gardenlinux, version: 1.2.3}",
                all(),
            ),
        ),
    ]
}

/// A Shoot with a field that cpcap only decodes.
const NETWORKING: &str = "    type: calico\n    pods: 100.96.0.0/11\n";

/// The profile in another region.
fn elsewhere() -> String {
    PROFILE.replace(
        "  - name: eu\n    zones: [{name: eu-a}]\n",
        "  - name: us\n    zones: [{name: us-a}]\n",
    )
}

/// The verdict of `diff`, its exit code without and with `--deny-unchecked`, and the exit codes of
/// `COMMANDS`.
const EXPECTED: &[(&str, &str, [i32; 2], [u8; 7])] = &[
    ("nothing changes", "accepted", [0, 0], [0, 0, 0, 0, 0, 0, 0]),
    ("one adds", "accepted", [0, 0], [0, 0, 0, 0, 0, 0, 0]),
    ("both add", "accepted", [0, 0], [0, 0, 0, 0, 0, 0, 0]),
    ("one removes", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("both remove", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("one adds, one removes", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("a file moves", "accepted", [0, 0], [0, 0, 0, 0, 0, 0, 0]),
    ("a file moves and removes", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("a version in part is removed", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("a machine type goes under a pool", "refused", [1, 1], [1, 0, 1, 0, 0, 0, 0]),
    ("no Shoots in either landscape", "notKnown", [0, 1], [0, 0, 2, 0, 0, 2, 2]),
    ("no Shoots in the one that removes", "notKnown", [0, 1], [0, 0, 0, 0, 0, 0, 0]),
    ("no profiles", "notKnown", [0, 1], [0, 2, 2, 2, 2, 2, 2]),
    ("no pairs", "notKnown", [2, 2], [2, 0, 2, 0, 0, 2, 2]),
    ("a region goes under pools", "accepted", [0, 0], [0, 0, 1, 0, 0, 0, 0]),
    ("a version goes with all Shoots", "notKnown", [0, 1], [0, 0, 0, 0, 0, 0, 0]),
    ("a Shoot changes where nobody looks", "accepted", [0, 0], [0, 0, 0, 0, 0, 0, 0]),
    ("a pool asks for what is not there", "refused", [1, 1], [0, 0, 1, 0, 0, 0, 0]),
];

#[test]
#[ignore = "slow sweep"]
fn exit_codes_agree_across_formats() {
    let cases = cases();
    let mut reported = Vec::new();
    for (name, old, new) in &cases {
        let change = Change::new(old, new);
        let (verdict, code, _) = change.verdict(&[], &[]);
        let (_, denied, _) = change.verdict(&[], &["--deny-unchecked"]);
        let codes = COMMANDS.iter().map(|(command, args)| {
            let code = |format: &String| {
                change.plain.run(&[args, &["--format", format][..]].concat()).exit.code()
            };
            let codes: Vec<u8> = formats(args[0]).iter().map(code).collect();
            assert!(codes.iter().all(|code| *code == codes[0]), "{name}: {command}: {codes:?}");
            codes[0]
        });
        reported.push((*name, verdict, [code, denied], codes.collect::<Vec<u8>>()));
    }
    let expected: Vec<_> = EXPECTED
        .iter()
        .map(|(name, verdict, codes, others)| {
            (*name, (*verdict).to_owned(), *codes, others.to_vec())
        })
        .collect();
    let names: Vec<&str> = COMMANDS.iter().map(|(name, ..)| *name).collect();
    assert_eq!(reported, expected, "the commands: {names:?}\n{reported:#?}");
}

#[test]
#[ignore = "slow sweep"]
fn paths_limit_the_scope_of_the_verdict() {
    let change = Change::new(&both(PROFILE, PROFILE), &both(&added(), &removed()));
    for (paths, verdict, code) in [
        (&["dev"][..], "accepted", 0),
        (&["dev/profiles/aws.yaml"], "accepted", 0),
        (&["live"], "refused", 1),
        (&["live/profiles"], "refused", 1),
        (&["dev", "live"], "refused", 1),
        (&["dev/profiles", "live/shoots"], "accepted", 0),
    ] {
        let (output, found, report) = change.verdict(paths, &[]);
        assert_eq!((output.as_str(), found), (verdict, code), "{paths:?}: {report:#}");
    }
    // A single Shoot is validated with its profile as context.
    let worse = SHOOT.replace("1592.9.0", "1.2.3");
    let mut new = both(PROFILE, PROFILE);
    new.iter_mut()
        .filter(|(at, _)| at == "live/shoots/web.yaml")
        .for_each(|(_, text)| text.clone_from(&worse));
    let change = Change::new(&both(PROFILE, PROFILE), &new);
    let (output, code, report) = change.verdict(&["live/shoots/web.yaml"], &[]);
    assert_eq!((output.as_str(), code), ("refused", 1), "{report:#}");
}

/// `diff` and `lint` both account for the flavors that the provider webhook derives.
#[test]
fn the_first_migration_is_reported_consistently() {
    let flavors = |text: &str, names: &[&str], instead: &str| {
        let mut text = text.to_owned();
        let mut at = 0;
        while let Some(found) = text[at..].find("      capabilityFlavors:\n") {
            let start = at + found;
            let lines = text[start..].split_inclusive('\n').skip(1);
            let ours =
                lines.take_while(|line| names.iter().any(|name| line.trim().starts_with(name)));
            let length: usize = ours.map(str::len).sum();
            let end = start + "      capabilityFlavors:\n".len() + length;
            text.replace_range(start..end, instead);
            at = start + instead.len();
        }
        text
    };
    let core = flavors(
        &PROFILE.replace("values: [amd64]", "values: [amd64, arm64]"),
        &["- architecture:", "boot:"],
        "      architectures: [amd64]\n",
    );
    let (new, _) = core.split_once("  providerConfig:\n").unwrap();
    let old = without(new, "  machineCapabilities:", "  machineImages:")
        .replace(", capabilities: {architecture: [amd64]}", "")
        .replace(", capabilities: {architecture: [amd64], boot: [bios]}", "");
    let with_flavors = &PROFILE[PROFILE.find("  providerConfig:\n").unwrap()..];
    let at = |text: String| vec![("dev/aws.yaml".to_owned(), text)];
    let change = Change::new(&at(old), &at(format!("{new}{with_flavors}")));
    for (rules, rejected) in [(&[][..], false), (&["--provider-rules", "off"], true)] {
        let diff = change.plain.run(&[&["diff", "old", "new"], rules].concat()).stdout;
        let diff = diff.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(
            diff.contains("the profile from this file would fail because flavors are missing"),
            rejected,
            "{diff}"
        );
        let only =
            ["lint", "new", "--old", "old", "--select", "change/first-migration", "-f", "compact"];
        let lint = change.plain.run(&[&only[..], rules].concat()).stdout;
        assert_eq!(
            lint.contains("the profile from this file would fail because flavors are missing"),
            rejected,
            "{lint}"
        );
        assert_eq!(
            diff.contains("the profile from this file would fail because flavors are missing"),
            rejected,
            "{diff}"
        );
    }
}

/// The text and Markdown reports, unwrapped.
fn reports(change: &Change, args: &[&str]) -> [String; 2] {
    ["human", "markdown"].map(|format| {
        let line = [&["diff", "old", "new", "-f", format], args].concat();
        let output = change.plain.run(&line).stdout.replace('\\', "");
        output.split_whitespace().collect::<Vec<_>>().join(" ")
    })
}

/// Removing an entry that pools use is a single impact, which both `--deny-impact impossible` and
/// `removed` match.
#[test]
#[ignore = "slow sweep"]
fn a_removal_in_use_is_reported_once() {
    let zoned = SHOOT.to_owned();
    let profile = PROFILE
        .replace("[{name: eu-a}]", "[{name: eu-a}, {name: eu-b}]")
        .replace("  regions:\n", "  - {name: io1, class: premium}\n  regions:\n");
    let region = "  - name: us\n    zones: [{name: us-a}]\n";
    for (list, name, new, code) in [
        ("zones", "eu eu-a", profile.replace("{name: eu-a}, ", ""), 0),
        ("volumeType", "gp3", profile.replace("  - {name: gp3, class: standard}\n", ""), 0),
        (
            "region",
            "eu",
            profile.replace("  - name: eu\n    zones: [{name: eu-a}, {name: eu-b}]\n", region),
            0,
        ),
        (
            "machineType",
            "m5.large",
            without(&profile, "  - {name: m5.large", "  - {name: m4.large"),
            1,
        ),
    ] {
        let files = |profile: &str| {
            vec![
                ("dev/aws.yaml".to_owned(), profile.to_owned()),
                ("dev/web.yaml".to_owned(), zoned.clone()),
            ]
        };
        let change = Change::new(&files(&profile), &files(&new));
        let (_, found, report) = change.verdict(&[], &[]);
        assert_eq!(found, code, "{report:#}");
        let impacts = report["objects"][0]["impacts"].as_array().unwrap();
        let is_reported =
            |impact: &&Value| impact["name"] == name && impact["kind"] != "maintenance";
        let reported: Vec<&Value> = impacts.iter().filter(is_reported).collect();
        let [reported] = reported[..] else {
            panic!("{list} {name}: {report:#}");
        };
        assert_eq!(
            (
                reported["kind"].as_str(),
                reported["gone"].as_bool(),
                reported["pools"].as_array().unwrap().len()
            ),
            (Some("impossible"), Some(true), 2),
            "{report:#}"
        );
        for output in reports(&change, &[]) {
            // The verdict names the cause too.
            let (_, risks) = output.split_once("Risks to running Shoots").expect(&output);
            assert_eq!(risks.matches("removed").count(), 1, "{output}");
            assert!(!output.contains("can no longer use"), "{output}");
        }
        for (kind, code) in [("impossible", 1), ("removed", 1), ("flavor", code)] {
            let (_, found, report) = change.verdict(&[], &["--deny-impact", kind]);
            assert_eq!(found, code, "{list}: {kind}: {report:#}");
        }
    }
}

#[test]
#[ignore = "slow sweep"]
fn unchecked_shoot_fields_are_listed() {
    let shoot = |old: &str, new: &str| -> Files {
        let mut files = landscape("dev", PROFILE);
        files
            .iter_mut()
            .filter(|(at, _)| at.ends_with("web.yaml"))
            .for_each(|(_, text)| *text = text.replace(old, new));
        files
    };
    let old = landscape("dev", PROFILE);
    for (from, to, fields) in [
        ("    type: calico\n", NETWORKING, &["spec.networking"][..]),
        (
            "{version: 1.32.5}",
            "{version: 1.32.5, kubeAPIServer: {}, kubelet: {maxPods: 9}}",
            &["spec.kubernetes.kubelet"],
        ),
        (
            "    type: aws\n",
            "    type: aws\n    controlPlaneConfig: {storage: {managedDefaultClass: true}}\n",
            &["spec.provider.controlPlaneConfig"],
        ),
        ("minimum: 2", "minimum: 1", &[]),
        // A rollout does not explain an unusual value.
        (
            "minimum: 2",
            "providerConfig: {apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1, kind: WorkerConfig}\n      kubernetes: {kubelet: {maxPods: 9, kubeReserved: {cpu: 10m}}}\n      minimum: 2",
            &[
                "spec.provider.workers[].kubernetes.kubelet",
                "spec.provider.workers[].providerConfig",
            ],
        ),
        ("minimum: 2", "kubernetes: {kubelet: {kubeReserved: {cpu: 10m}}}\n      minimum: 2", &[]),
        ("{version: 1.32.5}", "{version: 1.33.1}", &[]),
        ("name: web,", "name: web, labels: {a: b},", &[]),
    ] {
        let change = Change::new(&old, &shoot(from, to));
        let (verdict, _, report) = change.verdict(&[], &[]);
        assert_eq!(verdict, "accepted", "{report:#}");
        let named = report["objects"][0]["notJudged"].as_array();
        let named: Vec<&str> =
            named.into_iter().flatten().map(|field| field.as_str().unwrap()).collect();
        assert_eq!(named, fields, "{report:#}");
        for output in reports(&change, &[]) {
            assert!(
                (output.contains("Accepted") || output.contains("Risky"))
                    && output.contains("Checks that need cluster access were skipped"),
                "{output}"
            );
            // The verdict says so, and a section lists the fields. A risk leaves room for a count.
            let mentions = ["not analyzed", "thing not checked", "things not checked"];
            let lowercase = output.to_lowercase();
            let times: usize = mentions.iter().map(|text| lowercase.matches(text).count()).sum();
            assert_eq!(times > 0, !fields.is_empty(), "{output}");
            assert_eq!(output.contains("Review by hand"), !fields.is_empty(), "{output}");
        }
    }
}

#[test]
fn a_rejected_pool_has_no_flavor_change() {
    let profile = PROFILE
        .replace(
            "    - version: 1592.9.0\n      cri",
            "    - version: 1592.9.0\n      kubeletVersionConstraint: \">= 1.33\"\n      cri",
        )
        .replace("name: m4.large, cpu", "name: m4.large, usable: false, cpu");
    let shoot = SHOOT.replace("1592.9.0", "1877.2.0");
    let with_pool = |version: &str, machine: &str| {
        let green = shoot.find("    - name: green").unwrap();
        let own = shoot[green..].replace("1877.2.0", version);
        format!("{}{}", &shoot[..green], own.replace("m5.large", machine))
    };
    let files = |shoot: &str| -> Files {
        vec![
            ("dev/aws.yaml".to_owned(), profile.clone()),
            ("dev/web.yaml".to_owned(), shoot.to_owned()),
        ]
    };
    for (version, machine) in [
        ("1592.9.0", "m5.large"),
        ("1877.2.0", "m4.large"),
        ("1.2.3", "m5.large"),
        ("1877.2.0", "x.large"),
    ] {
        let change = Change::new(&files(&shoot), &files(&with_pool(version, machine)));
        let (verdict, _, report) = change.verdict(&[], &[]);
        assert_eq!(verdict, "refused", "{report:#}");
        let impacts = report["objects"][0]["impacts"].as_array().unwrap();
        let kinds: Vec<&str> =
            impacts.iter().map(|impact| impact["kind"].as_str().unwrap()).collect();
        assert_eq!(kinds, ["changed", "impossible"], "{report:#}");
        assert_eq!(impacts[1]["refuses"], "change", "{report:#}");
    }
}

#[test]
#[ignore = "slow in a debug build"]
fn objects_with_the_same_name_are_distinguished_by_file() {
    let flavors = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let change = Change::new(&both(PROFILE, PROFILE), &both(&flavors, &flavors));
    let (_, _, report) = change.verdict(&[], &[]);
    let objects = report["objects"].as_array().unwrap();
    let files: Vec<&str> = objects.iter().map(|object| object["file"].as_str().unwrap()).collect();
    assert_eq!(files, ["dev/profiles/aws.yaml", "live/profiles/aws.yaml"]);
    assert_eq!(
        (&report["concerned"]["shoots"], &report["concerned"]["workerPools"]),
        (&Value::from(2), &Value::from(2)),
        "{report:#}"
    );
    for (object, name) in objects.iter().zip(["dev", "live"]) {
        let mut pools = object["impacts"]
            .as_array()
            .unwrap()
            .iter()
            .flat_map(|impact| impact["pools"].as_array().unwrap());
        let file = format!("{name}/shoots/web.yaml");
        assert!(pools.all(|pool| pool["file"] == file.as_str()), "{report:#}");
    }
    for output in reports(&change, &[]) {
        for name in ["dev", "live"] {
            let title = format!("CloudProfile aws (new/{name}/profiles/aws.yaml)");
            assert!(output.contains(&title), "{output}");
        }
        assert!(output.contains("2 Shoots affected (2 worker pools)"), "{output}");
    }
    // One profile for both landscapes.
    let shared = |profile: &str| -> Files {
        let mut files: Files =
            both(PROFILE, PROFILE).into_iter().filter(|(at, _)| at.ends_with("web.yaml")).collect();
        files.push(("all/aws.yaml".to_owned(), profile.to_owned()));
        files
    };
    let change = Change::new(&shared(PROFILE), &shared(&removed()));
    let lint =
        change.plain.run(&["lint", "new", "--old", "old", "--select", "change", "-f", "compact"]);
    let output = reports(&change, &[]);
    for output in output.iter().chain([&lint.stdout]) {
        assert!(
            output.contains(
                "Shoot `garden-shop/web` in new/dev/shoots/web.yaml and Shoot `garden-shop/web` \
                 in new/live/shoots/web.yaml still use it"
            ),
            "{output}"
        );
    }
    let uses = |format: &str| change.plain.run(&["uses", "old", "-f", format]).stdout;
    for format in ["table", "markdown"] {
        let output = uses(format).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(
            output.contains(
                "garden-shop/web (old/dev/shoots/web.yaml; blue), garden-shop/web \
                 (old/live/shoots/web.yaml; blue)"
            ),
            "{output}"
        );
    }
    let csv = uses("csv");
    let report: Value = serde_json::from_str(&uses("json")).unwrap();
    let shoots = report["profiles"][0]["shoots"].as_array().unwrap();
    for (shoot, name) in shoots.iter().zip(["dev", "live"]) {
        let file = format!("old/{name}/shoots/web.yaml");
        assert_eq!(shoot["file"], file.as_str(), "{report:#}");
        assert!(csv.contains(&format!(",false,{file},")), "{csv}");
    }
    for output in output {
        assert!(
            output.contains(
                "affects: garden-shop/web in new/dev/shoots/web.yaml, garden-shop/web in \
                 new/live/shoots/web.yaml"
            ),
            "{output}"
        );
    }
    let none: Files = shared(PROFILE).into_iter().filter(|(at, _)| at != "all/aws.yaml").collect();
    let change = Change::new(&shared(PROFILE), &none);
    for output in reports(&change, &[]) {
        assert!(
            output.contains("garden-shop/web (new/dev/shoots/web.yaml), garden-shop/web (new/live"),
            "{output}"
        );
    }
}

#[test]
fn unknown_verdicts_give_the_right_reason() {
    let cases = cases();
    for (name, message, not) in [
        ("a version goes with all Shoots", "must be deleted first", "input has no Shoots"),
        ("no pairs", "there are several definitions of", "could not be read"),
        ("no Shoots in either landscape", "the input has no Shoots for", "must be deleted first"),
    ] {
        let (_, old, new) = cases.iter().find(|(case, ..)| *case == name).unwrap();
        for output in reports(&Change::new(old, new), &[]) {
            assert!(output.contains(message) && !output.contains(not), "{name}: {output}");
        }
    }
}

/// The profile without a version that its Shoot does not use.
fn without_unused_version() -> String {
    PROFILE.replace("    - version: 1.33.1\n", "")
}

/// The landscape `dev` with more files.
fn dev(profile: &str, more: &[(&str, &str)]) -> Files {
    let more = more.iter().map(|(at, text)| ((*at).to_owned(), (*text).to_owned()));
    landscape("dev", profile).into_iter().chain(more).collect()
}

/// The reasons for an unknown verdict.
fn reasons(report: &Value) -> Vec<&str> {
    report["notKnown"]
        .as_array()
        .unwrap()
        .iter()
        .map(|open| open["reason"].as_str().unwrap())
        .collect()
}

/// Even an unchanged unreadable document may contain a user of a removed entry.
#[test]
#[ignore = "slow sweep"]
fn an_unreadable_user_makes_the_verdict_unknown() {
    let head = "apiVersion: core.gardener.cloud/v1beta1\n";
    let broken = format!("{head}kind: Shoot\nmetadata: {{name: other, namespace: a}}\nspec: [\n");
    let child = format!(
        "{head}kind: NamespacedCloudProfile\nmetadata: {{name: own, namespace: a}}\nspec: [\n"
    );
    let template = format!(
        "{head}kind: Shoot\nmetadata:\n  name: {{{{ .Values.name }}}}\nspec:\n{{{{- if .Values.a }}}}\n  \
         region: a\n{{{{- end }}}}\n"
    );
    for text in [&broken, &child, &template] {
        let side = |profile: &str| dev(profile, &[("dev/shoots/other.yaml", text)]);
        let change = Change::new(&side(PROFILE), &side(&without_unused_version()));
        let (output, code, report) = change.verdict(&[], &[]);
        assert_eq!((output.as_str(), code), ("notKnown", 2), "{report:#}");
        let unreadable = report["unreadable"].as_array().unwrap();
        assert_eq!(unreadable.len(), 1, "{report:#}");
        let file = unreadable[0]["place"]["file"].as_str().unwrap();
        assert!(file.ends_with("dev/shoots/other.yaml"), "{report:#}");
        for output in reports(&change, &[]) {
            assert!(output.contains("shoots/other.yaml"), "{output}");
        }
        for (args, expected) in [(&[][..], 0), (&["--deny-unchecked"], 1)] {
            let (output, code, report) = change.verdict(&["dev/profiles"], args);
            assert_eq!((output.as_str(), code), ("notKnown", expected), "{report:#}");
            assert_eq!(report["unchecked"].as_array().unwrap().len(), 1);
        }
        for new in [PROFILE.to_owned(), added()] {
            let (output, code, report) = Change::new(&side(PROFILE), &side(&new)).verdict(&[], &[]);
            assert_eq!((output.as_str(), code), ("accepted", 0), "{report:#}");
        }
    }
    // Files of other tools contain no users.
    let stranger = "services: [\n";
    let side = |profile: &str| dev(profile, &[("dev/compose.yaml", stranger)]);
    let (output, code, report) =
        Change::new(&side(PROFILE), &side(&without_unused_version())).verdict(&[], &[]);
    assert_eq!((output.as_str(), code), ("accepted", 0), "{report:#}");
}

/// A Shoot with a missing NamespacedCloudProfile may use any CloudProfile, and does not show that
/// the other Shoots are present.
#[test]
#[ignore = "slow sweep"]
fn an_orphaned_shoot_makes_the_verdict_unknown() {
    let referencing = |kind: &str| {
        SHOOT
            .replace("name: web,", "name: lost,")
            .replace("kind: CloudProfile, name: aws", &format!("kind: {kind}, name: own"))
    };
    let child = referencing("NamespacedCloudProfile");
    let both = |profile: &str| dev(profile, &[("dev/shoots/lost.yaml", &child)]);
    let alone = |shoot: &str| {
        let shoot = shoot.to_owned();
        move |profile: &str| -> Files {
            vec![
                ("dev/profiles/aws.yaml".to_owned(), profile.to_owned()),
                ("dev/shoots/lost.yaml".to_owned(), shoot.clone()),
            ]
        }
    };
    let child_part = alone(&child);
    let profile_part = alone(&referencing("CloudProfile"));
    for (before, after, more, expected) in [
        (both(PROFILE), both(&without_unused_version()), both(&added()), &["missingProfiles"][..]),
        (
            child_part(PROFILE),
            child_part(&without_unused_version()),
            child_part(&added()),
            &["missingProfiles", "noShoots"],
        ),
        (
            profile_part(PROFILE),
            profile_part(&without_unused_version()),
            profile_part(&added()),
            &["noShoots"],
        ),
    ] {
        for paths in [&[][..], &["dev/profiles"]] {
            let change = Change::new(&before, &after);
            let (output, code, report) = change.verdict(paths, &[]);
            assert_eq!((output.as_str(), code), ("notKnown", 0), "{report:#}");
            assert_eq!(reasons(&report), expected, "{report:#}");
            let (_, code, _) = change.verdict(paths, &["--deny-unchecked"]);
            assert_eq!(code, 1);
            if expected[0] == "missingProfiles" {
                for output in reports(&change, &[]) {
                    assert!(
                        output.contains("Pass NamespacedCloudProfile garden-shop/own with --with"),
                        "{output}"
                    );
                }
            }
            let (output, _, report) = Change::new(&before, &more).verdict(paths, &[]);
            assert_eq!(output, "accepted", "{report:#}");
        }
    }
}

/// A change that only affects new pools does not fail the run.
#[test]
fn blocking_all_shoot_updates_fails_the_run() {
    let sized = |size: &str| PROFILE.replace("class: standard", &format!("class: standard{size}"));
    let constraint = "    - version: 1592.9.0\n      kubeletVersionConstraint: \">= 1.33\"\n";
    let shoot = SHOOT.to_owned();
    let old = sized("");
    for (name, new, every) in [
        (
            "kubelet",
            old.replacen("    - version: 1592.9.0\n", constraint, 1),
            Some("garden-shop/web (pool blue)"),
        ),
        ("size", sized(", minSize: 60Gi"), Some("(pools blue, green)")),
        (
            "type",
            old.replacen("  type: aws\n", "  type: gcp\n", 1),
            Some("the profile has a different provider type (new/dev/aws.yaml:6:9)"),
        ),
        ("usable", old.replace("name: m5.large, cpu", "name: m5.large, usable: false, cpu"), None),
    ] {
        let files = |profile: &str| -> Files {
            vec![
                ("dev/aws.yaml".to_owned(), profile.to_owned()),
                ("dev/web.yaml".to_owned(), shoot.clone()),
            ]
        };
        let change = Change::new(&files(&old), &files(&new));
        let args = ["--provider-rules", "off"];
        let (output, code, report) = change.verdict(&[], &args);
        let expected = if every.is_some() { ("refused", 1) } else { ("accepted", 0) };
        assert_eq!((output.as_str(), code), expected, "{name}: {report:#}");
        assert!(report["refused"].as_array().unwrap().is_empty());
        let impacts = report["objects"][0]["impacts"].as_array().unwrap();
        let rejects: Vec<&str> = impacts
            .iter()
            .filter(|impact| impact["kind"] == "impossible")
            .map(|impact| impact["refuses"].as_str().unwrap())
            .collect();
        let rejection = if every.is_some() { "everyUpdate" } else { "newPools" };
        assert_eq!(rejects, [rejection], "{name}: {report:#}");
        for output in reports(&change, &args) {
            assert_eq!(
                output.contains("Rejected: garden-shop/web can no longer be updated"),
                every.is_some(),
                "{name}: {output}"
            );
            assert!(every.is_none_or(|text| output.contains(text)), "{name}: {output}");
        }
    }
}

/// A removed Shoot remains a user until it is deleted, even if it is outside the compared paths.
#[test]
#[ignore = "slow sweep"]
fn removing_an_entry_together_with_its_users_is_reported() {
    let other = |version: &str| {
        SHOOT
            .replace("name: web,", "name: other,")
            .replace("{version: 1.32.5}", &format!("{{version: {version}}}"))
    };
    for (version, expected) in
        [("1.33.1", &["removedUsers"][..]), ("\"1.33\"", &["removedUsers"]), ("1.32.5", &[])]
    {
        let old = dev(PROFILE, &[("dev/shoots/other.yaml", &other(version))]);
        let change = Change::new(&old, &dev(&without_unused_version(), &[]));
        for paths in [&[][..], &["dev/profiles"], &["dev/profiles", "dev/shoots"]] {
            let (output, code, report) = change.verdict(paths, &[]);
            assert_eq!(reasons(&report), expected, "{report:#}");
            let known = expected.is_empty();
            assert_eq!(
                (output.as_str(), code),
                (if known { "accepted" } else { "notKnown" }, 0),
                "{report:#}"
            );
            let (_, code, _) = change.verdict(paths, &["--deny-unchecked"]);
            assert_eq!(code, i32::from(!known));
        }
        for output in reports(&change, &[]) {
            assert_eq!(
                output.contains("Wait for the deletion to finish"),
                !expected.is_empty(),
                "{output}"
            );
        }
    }
}

#[test]
fn export_without_shoots_is_not_requested_again() {
    let change = Change::new(
        &[("all/aws.yaml".to_owned(), PROFILE.to_owned())],
        &[("all/aws.yaml".to_owned(), without_unused_version())],
    );
    change.plain.write("export.yaml", PROFILE);
    for output in reports(&change, &["--stored", "export.yaml"]) {
        assert!(output.contains("from the right garden cluster"), "{output}");
        assert!(!output.contains("; pass them with --stored"), "{output}");
    }
}

#[test]
fn files_outside_both_landscapes_belong_to_neither() {
    let change = Change::new(
        &[("all/aws.yaml".to_owned(), PROFILE.to_owned())],
        &[("all/aws.yaml".to_owned(), without_unused_version())],
    );
    for (at, text) in both(PROFILE, PROFILE) {
        change.plain.write(&format!("with/{at}"), &text);
    }
    for output in reports(&change, &["--with", "with"]) {
        assert!(output.contains("belong to a closer profile with the same name"), "{output}");
        assert!(!output.contains("; pass them with --stored"), "{output}");
    }
    for output in reports(&change, &[]) {
        assert!(output.contains("; pass them with --stored"), "{output}");
    }
}

#[test]
fn inherited_changes_are_not_called_parent_changes() {
    let shoot = SHOOT
        .replace("kind: CloudProfile, name: aws", "kind: NamespacedCloudProfile, name: shop")
        .replace("1.32.5", "1.33.1");
    let side = |profile: &str| dev(profile, &[("dev/shoots/web.yaml", &shoot)]);
    for output in reports(&Change::new(&side(PROFILE), &side(&added())), &[]) {
        assert!(output.contains("Kubernetes 1.33.1 → 1.33.2 (automatic)"), "{output}");
        assert!(!output.contains("parent profile"), "{output}");
    }
}
