//! Values and patches inside another file get the findings of a file of their own, whatever else is wrong.
//!
//! `--nocapture` prints the figures, and each mistake that falls short.

use std::sync::Mutex;

use super::embedding::Embedding;
use super::layout::read_fixture;
use super::probes::count_renders;
use super::rendered::{find_first_location, run, select_mistakes};
use crate::common::recorded::all_cases;
use crate::common::sweep::{Sample, check_in_parallel};
use crate::common::{Dir, formats, git};

const LINT: &[&str] = &["lint", "--deny", "warning"];

/// A text of the profile, its mistaken form, and the rule that reports it in values.
const LOST_IN_VALUES: [(&str, &str, &str); 3] = [
    ("expirationDate: \"2029-06", "expirationdate: \"2029-06", "yaml/unread-key"),
    ("\"1592.90\"", "1592.90", "yaml/changed-number"),
    ("    - name: eu-west-1b", "      name: eu-west-1b", "yaml/duplicate-key"),
];

/// Returns the rules of the findings that are shown in a file, with their zero-based lines.
fn list_findings(dir: &Dir, file: &str) -> Vec<(String, usize)> {
    let (_, report) = run(dir, LINT);
    let findings = report.split("\n\n").filter_map(|finding| {
        let rule = finding.split_once('[')?.1.split_once(']')?.0;
        let (shown, line) = find_first_location(finding)?;
        (shown == file).then(|| (rule.to_owned(), line))
    });
    findings.collect()
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_mistake_is_noticed_as_in_a_separate_file() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let mistakes = select_mistakes(&profile, if all_cases() { 16 } else { 2 });
    let mut cases = Vec::new();
    for reference in [Embedding::ValuesFile, Embedding::PatchFile] {
        let dir = reference.create();
        for mistake in &mistakes {
            dir.write(reference.file(), reference.convert(&mistake.apply(&profile)));
            if !run(&dir, LINT).0 {
                let embeddings =
                    Embedding::ALL.into_iter().filter(|other| other.reference() == reference);
                cases.extend(embeddings.map(|embedding| (embedding, mistake)));
            }
        }
    }
    let cases = Sample::one_in(8).select(cases);
    let marked = Mutex::new(0);
    check_in_parallel(&Embedding::ALL, |embedding| {
        let dir = embedding.create();
        let (is_clean, report) = run(&dir, LINT);
        assert!(is_clean, "{embedding:?} must be clean: {report}");
        for (_, mistake) in cases.iter().filter(|(other, _)| other == embedding) {
            let case = format!("{embedding:?} {:?} {:?}", mistake.replaced, mistake.replacement);
            dir.write(embedding.file(), embedding.convert(&mistake.apply(&profile)));
            let (is_clean, report) = run(&dir, LINT);
            assert!(!is_clean, "{case}: {report}");
            let location = find_first_location(&report);
            if location.is_some_and(|(file, line)| {
                file == embedding.file() && mistake.marked.contains(&line)
            }) {
                *marked.lock().unwrap() += 1;
            } else {
                println!("{case}: {location:?}");
            }
            let (_, report) = run(&dir, &["check", "--base", "main"]);
            assert!(!report.starts_with('✓'), "{case}: {report}");
        }
    });
    let marked = marked.into_inner().unwrap();
    println!("lint marks {marked} of {}", cases.len());
    assert!(marked * 100 >= cases.len() * 85);
}

#[test]
#[ignore = "needs helm and kustomize"]
fn noise_removes_no_finding() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let mut embeddings = Vec::from(Embedding::ALL);
    embeddings.retain(|embedding| embedding.reference() == Embedding::ValuesFile);
    embeddings.push(Embedding::ValuesFile);
    check_in_parallel(&embeddings, |embedding| {
        let dir = embedding.create();
        let mut expected = Vec::new();
        let mut mistaken = profile.clone();
        for (old, new, rule) in LOST_IN_VALUES {
            dir.write(embedding.file(), embedding.convert(&profile.replacen(old, new, 1)));
            let line = profile[..profile.find(old).unwrap()].matches('\n').count();
            expected.push((rule.to_owned(), line));
            assert!(
                list_findings(&dir, embedding.file()).contains(&expected[expected.len() - 1]),
                "{embedding:?} {new}"
            );
            mistaken = mistaken.replacen(old, new, 1);
        }
        let template =
            std::fs::read_to_string(dir.path().join("chart/templates/profile.yaml")).unwrap();
        let random = "metadata:\n  annotations: {build: {{ randAlpha 8 | quote }}}\n";
        dir.write("chart/templates/profile.yaml", template.replace("metadata:\n", random));
        dir.write(
            embedding.file(),
            embedding.convert(&(mistaken + "  region: eu-west-1\n  owner: team\n")),
        );
        let mut found = list_findings(&dir, embedding.file());
        found.retain(|(rule, _)| rule.starts_with("yaml/"));
        assert_eq!(found, expected, "{embedding:?}");
    });
}

#[test]
#[ignore = "needs helm"]
fn one_typo_in_many_entries_takes_few_renders() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let with_versions = |key: &str, count: usize| {
        let entry = |index| {
            format!(
                "    - version: 1.30.{index}\n      classification: deprecated\n      {key}: \"2029-01-31T00:00:00Z\"\n"
            )
        };
        let entries = String::from_iter((0..count).rev().map(entry));
        profile.replace("  machineCapabilities:\n", &(entries + "  machineCapabilities:\n"))
    };
    for embedding in [Embedding::ValuesFile, Embedding::ConfigMap] {
        let dir = embedding.create();
        // The entries are first new, and then edited.
        for _ in 0..2 {
            dir.write(embedding.file(), embedding.convert(&with_versions("expirationdate", 100)));
            let renders = count_renders(&dir, "check --base main");
            assert!(renders <= 20, "{embedding:?}: {renders}");
            let (_, report) = run(&dir, &["check", "--base", "main"]);
            assert!(!report.starts_with('✓') && report.contains("expirationdate"), "{report}");
            dir.write(embedding.file(), embedding.convert(&with_versions("expirationDate", 100)));
            git(dir.path(), &["commit", "--allow-empty", "-qam", "Add versions"]);
        }
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn no_report_shows_a_secret_in_embedded_values() {
    const PLANTED: &str = "Zq7planted9";
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let embeddings =
        [Embedding::Secret, Embedding::Release, Embedding::ApplicationString, Embedding::ChartData];
    check_in_parallel(&embeddings, |embedding| {
        let dir = embedding.create();
        dir.write("chart/templates/login.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {a: {{ quote .Values.phrase }}}\n");
        for lines in [
            "tpye: aws\n  phrase: VALUE",
            "type: gcp\n  phrase: VALUE\n  type: aws",
            "type: aws\n  login: {user: a, password:VALUE}",
            "type: aws\n  phrase VALUE",
            "type: aws\n  phrase: *VALUE",
            "type: 4.10 # VALUE\n  phrase: VALUE",
        ] {
            let values = profile.replace("type: aws", &lines.replace("VALUE", PLANTED));
            dir.write(embedding.file(), embedding.convert(&values));
            let mut commands = vec![vec!["check", "--base", "main", "--expand"]];
            commands.push(vec!["check", "--base", "main", "--format", "markdown"]);
            let formats = if *embedding == Embedding::Secret {
                formats("lint")
            } else {
                vec!["human".to_owned()]
            };
            commands.extend(formats.iter().map(|format| vec!["lint", "--format", format]));
            for command in commands {
                let ran = dir.run(&command);
                let output = ran.stdout + &ran.stderr;
                assert!(!output.contains(PLANTED), "{embedding:?} {lines} {command:?}: {output}");
            }
        }
    });
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_release_that_does_not_parse_fails_only_if_it_has_gardener_objects() {
    let dir = Embedding::Release.create();
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let damaged = Embedding::Release.convert(&profile.replacen("[arm64]", "[arm64", 1));
    dir.write("live/other.yaml", damaged.replace("./chart", "./other"));
    dir.write("unused/aws.yaml", &damaged);
    assert!(run(&dir, &["lint"]).0);
    dir.write("live/aws.yaml", &damaged);
    for has_kustomization in [false, true] {
        if has_kustomization {
            dir.write("live/kustomization.yaml", "resources: [aws.yaml]\n");
        }
        let (is_clean, report) = run(&dir, &["lint"]);
        assert!(!is_clean);
        assert_eq!(find_first_location(&report), Some(("live/aws.yaml", 29)), "{report}");
    }
}
