//! Groups findings that repeat one mistake across many entries. Machine-readable formats always
//! list every finding.

use cpcap_analysis::messages::join_truncated;
use cpcap_base::finding::{ErrorType, Finding, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sanitize::escape_text;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;

/// In a report, up to this many similar findings are shown individually.
const MAX_UNGROUPED: usize = 3;
/// The maximum number of additional locations listed for a group.
const MAX_LOCATIONS: usize = 6;
/// A longer value is not repeated next to its line number.
const MAX_VALUE_LENGTH: usize = 40;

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
    group(findings, is_separate, SimilarityKey::new, MAX_UNGROUPED)
}

/// Like [`group_similar`], but from two findings on, since each excerpt takes about ten lines.
pub(super) fn group_by_cause<'a>(
    findings: &[&'a Finding],
    is_separate: impl Fn(usize) -> bool,
) -> Vec<SimilarFindings<'a>> {
    // Syntax errors have no field, and only their help tells them apart.
    let key = |finding: &'a Finding| {
        let is_syntax = finding.field.is_root() && finding.subject.kind.is_none();
        let help = if is_syntax { finding.help.as_deref() } else { None };
        (SimilarityKey::new(finding), help)
    };
    let groups = group(findings, &is_separate, key, 1);
    // Several fields can have the same wrong value, such as a misspelled region.
    let by_counterpart = groups.into_iter().map(|group| {
        let Finding { rule, severity, value, related, .. } = group.first;
        let counterpart = related.first().map(|label| (label.place.file, label.place.span));
        let cause = match value.as_ref().zip(counterpart) {
            Some(cause) if !is_separate(group.index) => Ok(cause),
            _ => Err(group.index),
        };
        ((rule, severity, cause), group)
    });
    let merge = |mut group: SimilarFindings<'a>, other: SimilarFindings<'a>| {
        group.others.push(other.first);
        group.others.extend(other.others);
        group
    };
    let merged = group_by_key(by_counterpart).into_iter();
    merged.filter_map(|(_, groups)| groups.into_iter().reduce(merge)).collect()
}

fn group<'a, K: Ord>(
    findings: &[&'a Finding],
    is_separate: impl Fn(usize) -> bool,
    key: impl Fn(&'a Finding) -> K,
    max_ungrouped: usize,
) -> Vec<SimilarFindings<'a>> {
    let single =
        |index: usize| SimilarFindings { first: findings[index], index, others: Vec::new() };
    let mut groups = Vec::new();
    let mut keyed = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        if is_separate(index) {
            groups.push(single(index));
        } else {
            keyed.push((key(finding), index));
        }
    }
    for (_, indexes) in group_by_key(keyed) {
        if indexes.len() > max_ungrouped {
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
    /// Returns `77 more like this, in lines 25, 31, …`, and says so if the help above does not apply
    /// to all of them.
    pub(super) fn describe_others(&self, sources: &Sources) -> Option<String> {
        let others = &self.others;
        let help = &others.first()?.help;
        let is_shared = others.iter().all(|other| other.help == *help);
        let locations = self.describe_locations(others, sources);
        let details = match help {
            _ if is_shared && *help == self.first.help => locations,
            Some(help) if is_shared => {
                let owner = if others.len() == 1 { "its" } else { "their" };
                format!("{locations}; {owner} help: {help}")
            }
            _ => format!(", with different help{locations}"),
        };
        Some(format!("{} more like this{details}", others.len()))
    }

    /// Returns the help of the other errors in a small group, unless they share it. Each of them
    /// must be fixed, and may need another remedy.
    pub(super) fn list_other_helps(&self, sources: &Sources) -> Vec<String> {
        let is_shared =
            self.others.array_windows().all(|[first, second]| first.help == second.help);
        if self.first.severity != Severity::Error || self.others.len() >= MAX_UNGROUPED || is_shared
        {
            return Vec::new();
        }
        let mut helps = Vec::new();
        for other in &self.others {
            if let Some(help) = &other.help
                && other.help != self.first.help
            {
                helps.push(format!("at {}: {help}", sources.place_of(other.place)));
            }
        }
        helps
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
            // A few findings would otherwise lose what sets them apart.
            let value = finding.value.as_deref().filter(|value| {
                findings.len() <= MAX_UNGROUPED
                    && finding.value != self.first.value
                    && (1..=MAX_VALUE_LENGTH).contains(&value.len())
            });
            text.extend(value.map(|value| format!(" (`{value}`)")));
            last = place.file;
        }
        if findings.len() > MAX_LOCATIONS {
            text.push_str(", …");
        }
        text
    }
}
