//! A fix of rendered output changes only the text that its finding shows, and restores the original.
//!
//! `--nocapture` prints how many mistakes are restored. `CPCAP_BINARY` names another build to measure.

use std::sync::Mutex;

use similar::{ChangeTag, TextDiff};

use super::embedding::Embedding;
use super::layout::{Layout, read_fixture};
use super::probes::count_renders;
use super::rendered::{run, select_mistakes};
use crate::common::git;
use crate::common::recorded::all_cases;
use crate::common::sweep::{Sample, check_in_parallel};

#[test]
#[ignore = "needs helm and kustomize"]
fn a_fix_restores_the_original_or_changes_only_the_mistaken_lines() {
    let profile = read_fixture("mistakes/aws/profile.yaml")
        .replace("classification: deprecated\n", "classification: deprecated # since spring\n");
    let mistakes = select_mistakes(&profile, if all_cases() { 16 } else { 1 });
    let mut texts = Vec::from_iter(mistakes.iter().map(|mistake| mistake.apply(&profile)));
    for (old, new) in [
        ("8Gi", "8GiB"),
        ("deprecated #", "Deprecated #"),
        ("\"1592.90\"", "1592.90"),
        ("[arm64]", "[aarch64]"),
    ] {
        texts.push(profile.replacen(old, new, 1));
    }
    let embeddings = [&[Embedding::ValuesFile, Embedding::PatchFile], &Embedding::ALL[..]].concat();
    let list_cases = |embedding| texts.iter().map(move |text| (embedding, text));
    let cases = Sample::one_in(8).select(embeddings.iter().copied().flat_map(list_cases));
    let restored = Mutex::new(0);
    check_in_parallel(&embeddings, |embedding| {
        let dir = embedding.create();
        let original = embedding.convert(&profile);
        for (_, text) in cases.iter().filter(|(other, _)| other == embedding) {
            let mistaken = embedding.convert(text);
            dir.write(embedding.file(), &mistaken);
            run(&dir, &["lint", "--fix", "--unsafe-fixes"]);
            let fixed = std::fs::read_to_string(dir.path().join(embedding.file())).unwrap();
            assert_eq!(git(dir.path(), &["diff", "--name-only"]).trim(), embedding.file());
            // A mistaken line can equal a correct one, as when it repeats a zone.
            let diff = TextDiff::from_lines(&original, &mistaken);
            let unchanged =
                diff.iter_all_changes().filter(|change| change.tag() == ChangeTag::Equal);
            let mut correct = unchanged.map(|change| change.value().trim_end_matches('\n'));
            let mut remaining = fixed.lines();
            let is_kept = correct.all(|line| remaining.any(|other| other == line));
            assert!(
                fixed == original || is_kept && !fixed.contains("1592.9\""),
                "{embedding:?}:\n{mistaken}\n{fixed}"
            );
            *restored.lock().unwrap() += usize::from(fixed == original);
        }
    });
    let restored = restored.into_inner().unwrap();
    println!("{restored} of {} mistakes are restored", cases.len());
    assert!(restored > 0);
}

#[test]
#[ignore = "needs helm"]
fn a_shared_typo_takes_a_few_renders_for_each_landscape() {
    const LANDSCAPES: usize = 8;
    let dir = Layout::ToYaml.create();
    let mut config = "landscapes:\n".to_owned();
    for index in 0..LANDSCAPES {
        dir.write(&format!("s{index}.yaml"), format!("stage: s{index}\n"));
        config += &format!(
            "- name: s{index}\n  sources: [{{helm: {{chart: chart, values: [live.yaml, s{index}.yaml]}}}}]\n"
        );
    }
    dir.write(".cpcap.yaml", config);
    let values = Layout::ToYaml.convert(&read_fixture("mistakes/aws/profile.yaml"));
    dir.write("live.yaml", values.replacen("8Gi", "8GiB", 1));
    let renders = count_renders(&dir, "lint --fix");
    assert!(renders <= 6 * LANDSCAPES, "{renders}");
    assert_eq!(std::fs::read_to_string(dir.path().join("live.yaml")).unwrap(), values);
}
