//! Folds findings under the one that they follow from. Formats for programs list every finding.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::sort::StableSort as _;
use cpcap_linter::lint::reports_gap;

use crate::findings::format_counts;

/// A finding that follows from no other in the report, with those that follow from it.
pub struct FoldedFinding<'f> {
    pub cause: &'f Finding,
    pub consequences: Vec<&'f Finding>,
}

impl FoldedFinding<'_> {
    /// The highest severity. A likely misspelling is a warning, but its consequences are errors.
    pub fn severity(&self) -> Severity {
        let severities = self.consequences.iter().map(|finding| finding.severity);
        severities.fold(self.cause.severity, Severity::max)
    }

    pub fn describe_consequences(&self) -> Option<String> {
        describe_consequences(self.cause, &self.consequences)
    }
}

/// Keeps the order of the causes. A finding whose cause is not among `findings` counts as a cause.
pub fn fold_consequences<'f>(
    findings: impl IntoIterator<Item = &'f Finding>,
) -> Vec<FoldedFinding<'f>> {
    let findings: Vec<&Finding> = findings.into_iter().collect();
    let roots = find_roots(&findings);
    let mut consequences = vec![Vec::new(); findings.len()];
    for (index, root) in roots.iter().enumerate() {
        if *root != index {
            consequences[*root].push(findings[index]);
        }
    }
    let all = findings.into_iter().zip(consequences).enumerate();
    let causes = all.filter(|(index, _)| roots[*index] == *index);
    causes.map(|(_, (cause, consequences))| FoldedFinding { cause, consequences }).collect()
}

/// Returns for each finding the index of the first in its chain of causes.
fn find_roots(findings: &[&Finding]) -> Vec<usize> {
    let mut by_place = HashMap::new();
    let mut by_object = HashMap::new();
    if findings.iter().any(|finding| finding.cause.is_some()) {
        // Of two findings with one key, one may follow from the other.
        let mut candidates = Vec::from_iter(findings.iter().enumerate().rev());
        candidates.stable_sort_by_key(|(_, finding)| finding.cause.is_none());
        for (index, finding) in candidates {
            by_place.insert(finding.key(), index);
            by_object.insert((finding.rule, &finding.field, &*finding.subject), index);
        }
    }
    let find_cause = |index: usize| {
        let finding = findings[index];
        let cause = finding.cause.as_ref()?;
        let subject = cause.subject.as_ref().unwrap_or(&finding.subject);
        // A finding in rendered text may have been moved to another line than its reference.
        let moved = || by_object.get(&(cause.rule, &cause.field, &**subject));
        by_place.get(&cause.key()).or_else(moved).copied().filter(|cause| *cause != index)
    };
    let find_root = |index: usize| {
        let mut chain = vec![index];
        while let Some(cause) = find_cause(chain[chain.len() - 1]) {
            if chain.contains(&cause) {
                return index;
            }
            chain.push(cause);
        }
        chain[chain.len() - 1]
    };
    (0..findings.len()).map(find_root).collect()
}

/// `this also causes 6 errors and 1 warning, in this CloudProfile and 2 Shoots`.
pub(super) fn describe_consequences(cause: &Finding, consequences: &[&Finding]) -> Option<String> {
    if consequences.is_empty() {
        return None;
    }
    let counts = count_consequences(cause, consequences);
    let gaps = consequences.iter().filter(|finding| reports_gap(finding));
    let unchecked: BTreeSet<_> = gaps.map(|finding| &finding.subject).collect();
    let Some(first) = unchecked.first() else {
        return Some(counts);
    };
    let objects = match unchecked.len() {
        1 if first.name.is_some() => format!("{} {} was", first.kind(), first.qualified()),
        1 => "1 object was".to_owned(),
        count => format!("{count} objects were"),
    };
    Some(format!("{counts}; {objects} not fully checked"))
}

fn count_consequences(cause: &Finding, consequences: &[&Finding]) -> String {
    let counts = join_with_and(&count_by_severity(consequences.iter().copied()));
    let is_own = |finding: &Finding| {
        finding.subject == cause.subject
            || finding.place.file == cause.place.file
                && finding.subject.document == cause.subject.document
                && (finding.subject.kind.is_none() || cause.subject.kind.is_none())
    };
    let others = consequences.iter().filter(|finding| !is_own(finding));
    let mut kinds = group_by_key(others.map(|finding| (finding.subject.kind(), &finding.subject)));
    if kinds.is_empty() {
        return format!("this also causes {counts}");
    }
    kinds.stable_sort_by_key(|(kind, _)| *kind);
    let mut places = Vec::new();
    if consequences.iter().any(|finding| is_own(finding)) {
        places.push(format!("this {}", cause.subject.kind.as_deref().unwrap_or("document")));
    }
    for (kind, subjects) in kinds {
        let count = subjects.into_iter().collect::<BTreeSet<_>>().len();
        places.push(pluralize(count, if kind.is_empty() { "document" } else { kind }));
    }
    format!("this also causes {counts}, in {}", join_with_and(&places))
}

/// `["6 errors", "1 warning"]`.
pub(super) fn count_by_severity<'f>(findings: impl Iterator<Item = &'f Finding>) -> Vec<String> {
    let severities: Vec<Severity> = findings.map(|finding| finding.severity).collect();
    format_counts(&Severity::ALL.map(|severity| {
        let count = severities.iter().filter(|other| **other == severity).count();
        (count, severity.as_str())
    }))
}
