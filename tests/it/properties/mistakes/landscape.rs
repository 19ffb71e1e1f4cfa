//! A clean landscape in a temporary directory, and what `lint` reports after mistakes in it.

use std::fmt;

use fastrand::Rng;
use serde_json::Value;

use super::edits::{Mistake, list_mistakes};
use crate::common::{Dir, root};

const FILES: [&str; 3] = ["profile.yaml", "project.yaml", "shoot.yaml"];
const NOW: &str = "2027-01-01";

/// A mistake in one of the files.
#[derive(Clone)]
pub(super) struct Case {
    pub landscape: &'static str,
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
    name: &'static str,
    texts: [String; 3],
    dir: Dir,
}

impl Landscape {
    pub(super) fn open(name: &'static str) -> Self {
        let directory = root().join("testdata/fixtures/mistakes").join(name);
        let texts = FILES.map(|file| std::fs::read_to_string(directory.join(file)).unwrap());
        let landscape = Self { name, texts, dir: Dir::new() };
        landscape.make(&[]);
        assert_eq!(landscape.list_findings(), [], "{name} must be clean");
        landscape
    }

    pub(super) fn list_cases(&self, random: &mut Rng) -> Vec<Case> {
        let mut cases = Vec::new();
        for (file, text) in FILES.into_iter().zip(&self.texts) {
            for mistake in list_mistakes(text, random) {
                cases.push(Case { landscape: self.name, file, mistake });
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

    /// Applies all fixes, and returns the files other than that of `case` that they edit.
    pub(super) fn list_wrongly_fixed(&self, case: &Case) -> Vec<&'static str> {
        self.lint(&["--fix", "--unsafe-fixes"]);
        let read = |file| std::fs::read_to_string(self.dir.path().join(file)).unwrap();
        let files = FILES.into_iter().zip(&self.texts);
        let edited = files.filter(|(file, text)| *file != case.file && read(*file) != **text);
        edited.map(|(file, _)| file).collect()
    }
}
