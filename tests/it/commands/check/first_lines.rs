//! Reads the verdicts in the transcripts and the manual, which other tests compare with the output.

use crate::common::{files_below, root};

const MAX_CHARS: usize = 120;

/// Returns each verdict of `check` on one line.
fn list_verdicts() -> Vec<String> {
    let mut verdicts = Vec::new();
    for directory in ["testdata/cases", "docs"] {
        let files = files_below(root().join(directory).to_str().unwrap());
        for file in files.iter().filter(|file| file.extension().is_some_and(|name| name == "md")) {
            let text = std::fs::read_to_string(file).unwrap();
            let mut is_check = false;
            let mut lines = text.lines().peekable();
            while let Some(line) = lines.next() {
                if line.starts_with("$ ") {
                    is_check = line.contains("cpcap check");
                } else if is_check && line.starts_with(['✓', '?', '!', '✗']) {
                    let mut verdict = line.to_owned();
                    while let Some(rest) = lines.next_if(|next| next.starts_with("  ")) {
                        verdict += &rest[1..];
                    }
                    verdicts.push(verdict);
                }
            }
        }
    }
    assert!(verdicts.len() > 400, "{}", verdicts.len());
    verdicts
}

#[test]
fn every_verdict_fits_in_one_line() {
    let mut verdicts = list_verdicts();
    verdicts.retain(|verdict| verdict.chars().count() > MAX_CHARS);
    assert!(verdicts.is_empty(), "{}", verdicts.join("\n"));
}
