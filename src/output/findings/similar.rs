//! Groups findings that repeat one mistake across many entries. Machine-readable formats always
//! list every finding.

use std::collections::BTreeMap;

use crate::analysis::messages::join_truncated;
use crate::base::finding::{Finding, Severity};
use crate::base::sanitize::escape_text as escaped;
use crate::base::source::Sources;

/// Up to this many similar findings are shown individually.
const MAX_UNGROUPED: usize = 3;
/// The maximum number of additional locations listed for a group.
const MAX_LOCATIONS: usize = 6;
/// The maximum number of additional help texts shown for a group.
const MAX_HELP_TEXTS: usize = 3;

/// The grouping key: rule, severity, field, message and help, with names and numbers masked.
type SimilarityKey<'a> = (&'a str, Severity, String, String, Option<String>);

/// A representative finding and its repetitions.
#[derive(Debug)]
pub(crate) struct SimilarFindings<'a> {
    pub first: &'a Finding,
    /// The index of `first` among all findings.
    pub at: usize,
    pub others: Vec<&'a Finding>,
}

/// Groups frequent similar findings at the position of their first occurrence. Indexes for which
/// `alone` returns true are never grouped.
pub(crate) fn group_similar<'a>(
    findings: &[&'a Finding],
    alone: impl Fn(usize) -> bool,
) -> Vec<SimilarFindings<'a>> {
    let mut kinds: BTreeMap<SimilarityKey<'_>, Vec<usize>> = BTreeMap::new();
    for (at, finding) in findings.iter().enumerate().filter(|(at, _)| !alone(*at)) {
        let (field, message) = (
            without_numbers(&finding.field.to_string()),
            without_names(&finding.display_message()),
        );
        let kind = (
            finding.rule,
            finding.severity,
            field,
            message,
            finding.help.as_deref().map(without_names),
        );
        kinds.entry(kind).or_default().push(at);
    }
    let mut first_of = vec![None; findings.len()];
    for positions in kinds
        .values()
        .filter(|positions| positions.len() > MAX_UNGROUPED)
    {
        positions
            .iter()
            .for_each(|at| first_of[*at] = Some(positions[0]));
    }
    let mut shown: Vec<SimilarFindings<'a>> = Vec::new();
    let mut index = BTreeMap::new();
    for (at, finding) in findings.iter().enumerate() {
        match first_of[at]
            .filter(|first| *first != at)
            .and_then(|first| index.get(&first))
            .and_then(|index: &usize| shown.get_mut(*index))
        {
            Some(group) => group.others.push(finding),
            None => {
                index.insert(at, shown.len());
                shown.push(SimilarFindings {
                    first: finding,
                    at,
                    others: Vec::new(),
                });
            }
        }
    }
    shown
}

impl SimilarFindings<'_> {
    /// Returns lines such as `77 more like this, in lines 25, 31, …`. There is one per help text,
    /// because the first finding's help may not apply to the others.
    pub(crate) fn summary_lines(&self, sources: &Sources) -> Vec<String> {
        let mut helps: Vec<(Option<&str>, Vec<&Finding>)> = Vec::new();
        for other in &self.others {
            let help = other.help.as_deref();
            match helps.iter_mut().find(|(known, _)| *known == help) {
                Some((_, findings)) => findings.push(other),
                None => helps.push((help, vec![other])),
            }
        }
        let own = self.first.help.as_deref();
        let few = helps.iter().filter(|(help, _)| *help != own).count() <= MAX_HELP_TEXTS;
        // With many different help texts, show only those that several findings share.
        let (mut shown, mut rest) = (Vec::new(), Vec::new());
        for (help, findings) in helps {
            if help == own {
                shown.insert(0, (help, findings));
            } else if few || findings.len() > 1 && shown.len() <= MAX_HELP_TEXTS {
                shown.push((help, findings));
            } else {
                rest.extend(findings);
            }
        }
        let mut lines: Vec<String> = shown
            .iter()
            .map(|(help, findings)| {
                let line = format!(
                    "{} more like this{}",
                    findings.len(),
                    self.places(findings, sources)
                );
                let owner = if findings.len() == 1 { "its" } else { "their" };
                match help.filter(|_| *help != own) {
                    Some(help) => format!("{line}; {owner} help: {help}"),
                    None => line,
                }
            })
            .collect();
        if !rest.is_empty() {
            let places = self.places(&rest, sources);
            let number = rest.len();
            lines.push(format!(
                "{number} more like this, with different help{places}"
            ));
        }
        if let Some(last) = lines.last_mut() {
            last.push_str(" (--max-findings 0 shows all)");
        }
        lines
    }

    /// `, in lines 25, 31, 37, 43, 49, 55, …`
    fn places(&self, findings: &[&Finding], sources: &Sources) -> String {
        if findings.iter().all(|finding| finding.is_in_export(sources)) {
            let mut names: Vec<String> = findings
                .iter()
                .map(|finding| escaped(&finding.subject.qualified()).to_string())
                .collect();
            names.dedup();
            return format!(
                ", in {}",
                join_truncated(&names, MAX_LOCATIONS, MAX_LOCATIONS)
            );
        }
        let mut text = String::new();
        let mut last = self.first.place.file;
        for (n, place) in findings
            .iter()
            .take(MAX_LOCATIONS)
            .map(|finding| finding.place)
            .enumerate()
        {
            let source = sources.get(place.file);
            let at = source.position(place.span.start).line;
            text.push_str(match (n, place.file == last) {
                (0, true) if findings.len() == 1 => ", in line ",
                (0, true) => ", in lines ",
                (0, false) => ", in ",
                _ => ", ",
            });
            if place.file == last {
                text.push_str(&at.to_string());
            } else {
                text.push_str(&format!("{}:{at}", escaped(source.name())));
            }
            last = place.file;
        }
        if findings.len() > MAX_LOCATIONS {
            text.push_str(", …");
        }
        text
    }
}

/// Replaces numbers and text in backticks with `…`.
fn without_names(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (n, part) in text.split('`').enumerate() {
        if n % 2 == 1 {
            out.push('…');
        } else {
            out.push_str(&without_numbers(part));
        }
    }
    out
}

/// Replaces numbers and versions with `…`, but keeps digits inside words.
fn without_numbers(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut before = ' ';
    let mut in_number = false;
    for character in text.chars() {
        in_number = match character {
            '0'..='9' if in_number => true,
            '0'..='9' if !before.is_alphanumeric() => {
                out.push('…');
                true
            }
            '.' if in_number => true,
            _ => {
                out.push(character);
                false
            }
        };
        before = character;
    }
    out
}

#[cfg(test)]
mod tests {
    use super::{without_names, without_numbers};

    #[test]
    fn names_and_numbers_tell_no_kinds_apart() {
        assert_eq!(
            without_numbers("spec.machineTypes[12].memory"),
            "spec.machineTypes[…].memory"
        );
        assert_eq!(
            without_names("version `1.2` has 8192 bytes, x86 has 1.33.1 of `a b`"),
            "version … has … bytes, x86 has … of …"
        );
        assert_ne!(
            without_names("Unsupported value: nvme"),
            without_names("Unsupported value: scsi")
        );
    }
}
