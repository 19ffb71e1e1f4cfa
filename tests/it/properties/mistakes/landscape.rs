//! A clean landscape in a temporary directory, and what `lint` reports after mistakes in it.

use std::fmt;

use fastrand::Rng;
use serde_json::Value;
use similar::{ChangeTag, TextDiff};

use super::edits::Mistake;
use super::noise::Noise;
use super::structure::sort_keys;
use crate::common::{Dir, root};

const FILES: [&str; 3] = ["profile.yaml", "project.yaml", "shoot.yaml"];
/// Sorts before the other files, so that its findings come first.
const NOISE: &str = "noise.yaml";
const NOW: &str = "2027-01-01";

pub(super) type ListMistakes = fn(&str, &mut Rng) -> Vec<Mistake>;

/// A mistake in one of the files.
#[derive(Clone)]
pub(super) struct Case {
    pub landscape: String,
    pub file: &'static str,
    pub mistake: Mistake,
}

impl Case {
    pub(super) fn is_marked_by(&self, finding: &Finding) -> bool {
        finding.file == self.file && self.mistake.marked.contains(&finding.line)
    }
}

impl fmt::Display for Case {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Mistake { kind, replaced, replacement, .. } = &self.mistake;
        write!(f, "{kind:?} {}/{}:{}", self.landscape, self.file, replaced.start + 1)?;
        write!(f, " {:?} ({} lines)", replacement[0], replacement.len())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    pub rule: String,
    pub file: String,
    /// Zero-based.
    pub line: usize,
}

pub(super) struct Landscape {
    name: String,
    texts: [String; 3],
    dir: Dir,
}

impl Landscape {
    pub(super) fn open(name: &'static str) -> Self {
        let directory = root().join("testdata/fixtures/mistakes").join(name);
        let texts = FILES.map(|file| std::fs::read_to_string(directory.join(file)).unwrap());
        let landscape = Self { name: name.to_owned(), texts, dir: Dir::new() };
        landscape.make(&[]);
        assert_eq!(landscape.list_findings(), [], "{name} must be clean");
        landscape
    }

    /// Like [`Self::open`], with the keys in the order in which kubectl prints them.
    pub(super) fn open_sorted(name: &'static str) -> Self {
        let Self { texts, dir, .. } = Self::open(name);
        let landscape =
            Self { name: format!("{name}-sorted"), texts: texts.map(|text| sort_keys(&text)), dir };
        landscape.make(&[]);
        assert_eq!(landscape.list_findings(), [], "{name} must be clean");
        landscape
    }

    pub(super) fn list_cases(&self, list_mistakes: ListMistakes, random: &mut Rng) -> Vec<Case> {
        let mut cases = Vec::new();
        for (file, text) in FILES.into_iter().zip(&self.texts) {
            for mistake in list_mistakes(text, random) {
                cases.push(Case { landscape: self.name.clone(), file, mistake });
            }
        }
        cases
    }

    /// Writes the files with just these mistakes.
    pub(super) fn make(&self, cases: &[&Case]) {
        for (file, text) in FILES.into_iter().zip(&self.texts) {
            let mistakes = cases.iter().filter(|case| case.file == file);
            self.dir
                .write(file, mistakes.fold(text.clone(), |text, case| case.mistake.apply(&text)));
        }
    }

    fn lint(&self, options: &[&str]) -> String {
        self.dir.run(&[&["lint", "--now", NOW], options].concat()).stdout
    }

    /// The findings that have an excerpt in the default format, and whether any has a fix.
    pub(super) fn read_report(&self) -> (Vec<Finding>, bool) {
        let report = self.lint(&[]);
        let mut findings = Vec::new();
        let mut rule = None;
        for line in report.lines() {
            if let Some(heading) = line.strip_prefix("error[").or(line.strip_prefix("warning[")) {
                rule = heading.split(']').next();
            } else if let Some((_, position)) = line.split_once("╭─[")
                && let Some(rule) = rule.take()
            {
                let mut parts = position.split(':');
                let file = parts.next().unwrap().to_owned();
                let line = parts.next().unwrap().parse::<usize>().unwrap() - 1;
                findings.push(Finding { rule: rule.to_owned(), file, line });
            }
        }
        (findings, report.contains(" fixable with --fix"))
    }

    /// Every finding in JSON, and whether it follows from another one.
    pub(super) fn list_findings(&self) -> Vec<(Finding, bool)> {
        let report: Value = serde_json::from_str(&self.lint(&["--format", "json"])).unwrap();
        let convert = |json: &Value| {
            let line = json["span"]["start"]["line"].as_u64().unwrap();
            let finding = Finding {
                rule: json["rule"].as_str().unwrap().to_owned(),
                file: json["file"].as_str().unwrap().to_owned(),
                line: usize::try_from(line).unwrap() - 1,
            };
            (finding, json.get("follows").is_some())
        };
        report["findings"].as_array().unwrap().iter().map(convert).collect()
    }

    /// Makes the mistakes, adds the noise, and applies all fixes.
    pub(super) fn fix(&self, cases: &[&Case], noise: Noise) -> Fixed {
        self.make(cases);
        let before = FILES.map(|file| self.read(file));
        self.dir.write(NOISE, noise.write(&before[0], &self.texts[2]));
        self.lint(
            &[&["--fix", "--unsafe-fixes", "--format", "compact"], noise.arguments()].concat(),
        );
        self.dir.write(NOISE, "");
        let after = FILES.map(|file| self.read(file));
        let mut wrong_edits = Vec::new();
        for (index, file) in FILES.into_iter().enumerate() {
            let mistakes = Vec::from_iter(
                cases.iter().filter(|case| case.file == file).map(|case| &case.mistake),
            );
            for line in list_wrong_edits(&before[index], &after[index], &mistakes) {
                let cases = Vec::from_iter(cases.iter().map(ToString::to_string)).join(" and ");
                wrong_edits.push(format!("{cases}, with {noise:?}: {file}: {line}"));
            }
        }
        Fixed { is_restored: after == self.texts, wrong_edits }
    }

    fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.dir.path().join(file)).unwrap()
    }
}

pub(super) struct Fixed {
    pub is_restored: bool,
    pub wrong_edits: Vec<String>,
}

/// Lists the correct lines that are gone, and the lines that are added outside a mistaken entry.
fn list_wrong_edits(before: &str, after: &str, mistakes: &[&Mistake]) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut line = 0;
    for change in TextDiff::from_lines(before, after).iter_all_changes() {
        line = change.old_index().unwrap_or(line);
        let is_allowed = match change.tag() {
            ChangeTag::Equal => true,
            ChangeTag::Delete => mistakes.iter().any(|mistake| mistake.replaced.contains(&line)),
            ChangeTag::Insert => mistakes.iter().any(|mistake| mistake.entry.contains(&line)),
        };
        if !is_allowed {
            wrong.push(format!("{}{}", change.tag(), change.value().trim_end()));
        }
    }
    wrong
}
