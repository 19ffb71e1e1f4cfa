//! Mutates the sample repositories whose templates cpcap cannot evaluate. Each has a `render.sh`,
//! which runs the real tool and so tells which edits change an object.

use std::fs;

use super::edits::sample;
use super::git;
use super::mutation::{BRANCH, check, mutate, run};
use crate::common::{Dir, files_below, root};

fn render(dir: &Dir) -> Option<String> {
    run(dir.path(), "sh", &["render.sh"])
}

/// Also changes an assignment, or a line that is only a version.
fn mutate_value(line: &str) -> Option<String> {
    let start = line.find('=').map(|position| position + 1);
    let start = start.or(line.starts_with(char::is_numeric).then_some(0));
    mutate(line).or_else(|| {
        let (name, value) = line.split_at(start?);
        Some(mutate(&format!("- {value}"))?.replacen("- ", name, 1))
    })
}

fn assert_no_edit_is_missed(layout: &str) {
    let dir = sample(layout);
    let old = render(&dir).expect(layout);
    let source = root().join("testdata/fixtures/mutation").join(layout);
    for file in files_below(source.to_str().unwrap()) {
        let name = file.strip_prefix(&source).unwrap().to_str().unwrap();
        // The other mutation test covers plain manifests.
        if name == "profile.yaml" {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap();
        let mut effective = 0;
        for (index, line) in text.lines().enumerate() {
            let Some(mutated) = mutate_value(line) else { continue };
            let mut lines: Vec<&str> = text.lines().collect();
            lines[index] = &mutated;
            dir.write(name, lines.join("\n") + "\n");
            let is_effective = render(&dir).as_ref() != Some(&old);
            effective += usize::from(is_effective);
            let report = check(&dir, &BRANCH);
            let is_analyzed = is_effective && report.text.contains("; 1 changed since");
            let is_gap = !report.is_green && ['?', '✗'].contains(&report.mark);
            assert!(is_analyzed || is_gap, "{name}: {mutated}\n{}", report.text);
            assert!(report.text.contains(name), "{name}: {mutated}\n{}", report.text);
        }
        assert!(effective > 0, "no edit to {name} changes the output");
        git(&dir, &["checkout", "-q", "."]);
    }
    dir.write("README.md", "Run render.sh.\n");
    assert!(check(&dir, &BRANCH).is_green);
}

#[test]
#[ignore = "requires j2"]
fn no_edit_to_a_jinja_layout_is_missed() {
    assert_no_edit_is_missed("jinja");
}

#[test]
#[ignore = "requires envsubst"]
fn no_edit_to_an_envsubst_layout_is_missed() {
    assert_no_edit_is_missed("envsubst");
}
