//! The verdict and the totals of `cpcap check`.

use super::{CheckReport, FindingCategory};
use crate::analysis::messages::{join_with_and, pluralize};
use crate::output::views::diff::{ChangeReport, ReportEntry, ReportSection, ReportStatus};

impl CheckReport {
    /// Returns the report for the human, Markdown and HTML formats.
    pub fn change_report(&self) -> ChangeReport {
        let (status, headline) = self.verdict();
        let mut entries = self.entries.clone();
        if let Some(risk) = self
            .findings
            .iter()
            .find_map(|finding| finding.risk.filter(|_| finding.fails))
            && self.count(FindingCategory::Error) == 0
        {
            let advice = format!(
                "if a risk is intended, accept it in .cpcap.yaml: `check: {{accept: [{{risk: {risk}, shoots: [NAMESPACE/NAME], until: DATE, reason: TEXT}}]}}`"
            );
            entries.push(ReportEntry::new(ReportSection::Advice, "", advice));
        }
        ChangeReport {
            command: "cpcap check",
            status,
            headline,
            entries,
            summary: self.totals(),
            title: format!("Changes since {}", self.base),
            matrices: self.matrices.clone(),
        }
    }

    pub(super) fn count(&self, category: FindingCategory) -> usize {
        self.findings
            .iter()
            .filter(|finding| finding.category == category)
            .count()
    }

    fn verdict(&self) -> (ReportStatus, String) {
        let describe = |categories: &[(FindingCategory, &str, &str)]| {
            let present = categories
                .iter()
                .filter(|(category, ..)| self.count(*category) > 0);
            let parts: Vec<String> = present
                .map(|(category, noun, rest)| pluralize(self.count(*category), noun) + *rest)
                .collect();
            (!parts.is_empty()).then(|| join_with_and(&parts))
        };
        let failures = describe(&[
            (FindingCategory::Error, "error", ""),
            (FindingCategory::Risk, "risk", " to running Shoots"),
            (
                FindingCategory::Unknown,
                "item",
                " that could not be checked",
            ),
        ]);
        let caveats = describe(&[
            (FindingCategory::Accepted, "accepted risk", ""),
            (FindingCategory::Policy, "policy change", ""),
        ]);
        // A risk that does not fail the check has no known Shoots.
        let has_risks = self
            .entries
            .iter()
            .any(|entry| entry.section == ReportSection::Risk);
        match (failures, caveats) {
            (Some(failures), _) => (ReportStatus::Failed, format!("Failed: {failures}")),
            (None, caveats) if self.removed_shoots > 0 || has_risks => {
                let caveats = caveats
                    .map(|caveats| format!(" with {caveats}"))
                    .unwrap_or_default();
                let effect = match self.removed_shoots {
                    0 => "may harm Shoots that are not in the input".to_owned(),
                    shoots => format!("removes {}", pluralize(shoots, "Shoot")),
                };
                (
                    ReportStatus::Risky,
                    format!("Passed{caveats}, but the change {effect}"),
                )
            }
            (None, Some(caveats)) => (ReportStatus::Risky, format!("Passed with {caveats}")),
            (None, None) if self.changed_objects == 0 => (
                ReportStatus::Passed,
                "Passed: no Gardener object changed".to_owned(),
            ),
            (None, None) => (
                ReportStatus::Passed,
                "Passed: no new errors, and no Shoot in the input is at risk".to_owned(),
            ),
        }
    }

    fn totals(&self) -> String {
        let objects: usize = self
            .landscapes
            .iter()
            .map(|landscape| landscape.objects)
            .sum();
        let names: Vec<String> = self
            .landscapes
            .iter()
            .filter_map(|landscape| landscape.name.clone())
            .collect();
        let mut line = format!("{} checked", pluralize(objects, "object"));
        if !names.is_empty() {
            line += &format!(" in {}", join_with_and(&names));
        }
        line += &format!("; {} changed since {}", self.changed_objects, self.base);
        if self.unlisted_findings > 0 {
            line += &format!(
                "; `cpcap lint` shows {}",
                pluralize(self.unlisted_findings, "other finding")
            );
        }
        line
    }
}
