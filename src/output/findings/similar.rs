//! Groups findings that repeat one mistake across many entries. Machine-readable formats always
//! list every finding.

use crate::analysis::messages::{group_by_key, join_truncated};
use crate::base::finding::{ErrorType, Finding, Severity};
use crate::base::model::path::FieldPath;
use crate::base::sanitize::escape_text;
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;

/// Up to this many similar findings are shown individually.
const MAX_UNGROUPED: usize = 3;
/// The maximum number of additional locations listed for a group.
const MAX_LOCATIONS: usize = 6;
/// The maximum number of additional help texts shown for a group.
const MAX_HELP_TEXTS: usize = 3;

/// Equal for the findings that repeat one mistake.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct SimilarityKey {
    rule: &'static str,
    severity: Severity,
    error_type: Option<ErrorType>,
    /// The path without its indices.
    field: FieldPath,
    is_deferred: bool,
    is_inherited: bool,
}

impl SimilarityKey {
    fn new(finding: &Finding) -> Self {
        Self {
            rule: finding.rule,
            severity: finding.severity,
            error_type: finding.error_type,
            field: finding.field.pattern(),
            is_deferred: finding.afterwards,
            is_inherited: finding.inherited,
        }
    }
}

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
    let mut keyed = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        if is_separate(index) {
            groups.push(single(index));
        } else {
            keyed.push((SimilarityKey::new(finding), index));
        }
    }
    for (_, indexes) in group_by_key(keyed) {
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
