//! Groups findings that repeat one mistake across many entries. Machine-readable formats always
//! list every finding.

use std::collections::BTreeMap;

use crate::analysis::messages::{group_by_key, join_truncated};
use crate::base::finding::{Finding, Severity};
use crate::base::sanitize::escape_text;
use crate::base::sort::StableSort as _;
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
    pub index: usize,
    pub others: Vec<&'a Finding>,
}

/// Groups frequent similar findings at the position of their first occurrence. Indexes for which
/// `is_separate` returns true are never grouped.
pub(crate) fn group_similar<'a>(
    findings: &[&'a Finding],
    is_separate: impl Fn(usize) -> bool,
) -> Vec<SimilarFindings<'a>> {
    let single =
        |index: usize| SimilarFindings { first: findings[index], index, others: Vec::new() };
    let mut groups = Vec::new();
    let mut by_key: BTreeMap<SimilarityKey<'_>, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings.iter().enumerate() {
        if is_separate(index) {
            groups.push(single(index));
            continue;
        }
        let field = without_numbers(&finding.field.to_string());
        let message = without_names(&finding.display_message());
        let help = finding.help.as_deref().map(without_names);
        let key = (finding.rule, finding.severity, field, message, help);
        by_key.entry(key).or_default().push(index);
    }
    for indexes in by_key.into_values() {
        if indexes.len() > MAX_UNGROUPED {
            groups.push(SimilarFindings {
                others: indexes[1..].iter().map(|index| findings[*index]).collect(),
                ..single(indexes[0])
            });
        } else {
            groups.extend(indexes.into_iter().map(single));
        }
    }
    groups.stable_sort_by_key(|group| group.index);
    groups
}

impl SimilarFindings<'_> {
    /// Returns lines such as `77 more like this, in lines 25, 31, …`. There is one per help text,
    /// because the first finding's help may not apply to the others.
    pub(crate) fn summary_lines(&self, sources: &Sources) -> Vec<String> {
        let helps = group_by_key(self.others.iter().map(|&other| (other.help.as_deref(), other)));
        let first_help = self.first.help.as_deref();
        let has_few_helps =
            helps.iter().filter(|(help, _)| *help != first_help).count() <= MAX_HELP_TEXTS;
        // With many different help texts, show only those that several findings share.
        let mut shown = Vec::new();
        let mut remaining = Vec::new();
        for (help, findings) in helps {
            if help == first_help {
                shown.insert(0, (help, findings));
            } else if has_few_helps || findings.len() > 1 && shown.len() <= MAX_HELP_TEXTS {
                shown.push((help, findings));
            } else {
                remaining.extend(findings);
            }
        }
        let mut lines: Vec<String> = shown
            .iter()
            .map(|(help, findings)| {
                let line = format!(
                    "{} more like this{}",
                    findings.len(),
                    self.describe_locations(findings, sources)
                );
                let owner = if findings.len() == 1 { "its" } else { "their" };
                match help.filter(|_| *help != first_help) {
                    Some(help) => format!("{line}; {owner} help: {help}"),
                    None => line,
                }
            })
            .collect();
        if !remaining.is_empty() {
            let places = self.describe_locations(&remaining, sources);
            let number = remaining.len();
            lines.push(format!("{number} more like this, with different help{places}"));
        }
        if let Some(last) = lines.last_mut() {
            last.push_str(" (--max-findings 0 shows all)");
        }
        lines
    }

    /// `, in lines 25, 31, 37, 43, 49, 55, …`
    fn describe_locations(&self, findings: &[&Finding], sources: &Sources) -> String {
        if findings.iter().all(|finding| finding.is_in_export(sources)) {
            let mut names: Vec<String> = findings
                .iter()
                .map(|finding| escape_text(&finding.subject.qualified()).to_string())
                .collect();
            names.dedup();
            return format!(", in {}", join_truncated(&names, MAX_LOCATIONS, MAX_LOCATIONS));
        }
        let mut text = String::new();
        let mut last = self.first.place.file;
        for (index, finding) in findings.iter().take(MAX_LOCATIONS).enumerate() {
            let place = finding.place;
            let source = sources.get(place.file);
            let line = source.position(place.span.start).line;
            text.push_str(match (index, place.file == last) {
                (0, true) if findings.len() == 1 => ", in line ",
                (0, true) => ", in lines ",
                (0, false) => ", in ",
                _ => ", ",
            });
            if place.file == last {
                text.push_str(&line.to_string());
            } else {
                text.push_str(&format!("{}:{line}", escape_text(source.name())));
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
    for (index, part) in text.split('`').enumerate() {
        if index % 2 == 1 {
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
        assert_eq!(without_numbers("spec.machineTypes[12].memory"), "spec.machineTypes[…].memory");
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
