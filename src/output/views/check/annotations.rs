//! Presents the result of `cpcap check` as findings, for the CI formats of `cpcap lint`.

use super::{CheckFinding, CheckReport, FindingCategory};
use crate::base::finding::{Finding, Severity};
use crate::base::ordering::Order as _;
use crate::base::source::{Place, Sources, Span};
use crate::check::lint::LintOutcome;

impl CheckReport {
    /// Returns the findings. Exactly those that fail the check are errors.
    pub fn annotations(&self, sources: &Sources) -> LintOutcome {
        let mut outcome = LintOutcome {
            findings: self
                .findings
                .iter()
                .map(|finding| finding.annotation(sources))
                .collect(),
            ..LintOutcome::default()
        };
        outcome.findings.order_by_key(|finding| finding.place);
        outcome.files = outcome
            .findings
            .iter()
            .map(|finding| finding.place.file)
            .collect();
        outcome.files.dedup();
        outcome.recount();
        outcome
    }
}

impl CheckFinding {
    fn annotation(&self, sources: &Sources) -> Finding {
        let mut finding = Finding {
            cause: None,
            follows: false,
            ..self.finding.clone()
        };
        finding.severity = if self.fails {
            Severity::Error
        } else {
            finding.severity.min(Severity::Warning)
        };
        if self.category == FindingCategory::Existing {
            finding.message += " (already in the base)";
        }
        // CI services can only annotate files that exist in the repository.
        if let Some([entry, ..]) = sources.get(finding.place.file).rendered_from() {
            finding.message += &format!(" (at {})", sources.place_of(finding.place));
            finding.place = Place {
                file: *entry,
                span: Span::at(0),
            };
            finding.related.retain(|label| label.place != finding.place);
        }
        finding
            .message
            .extend(self.landscape.iter().map(|name| format!(" [{name}]")));
        finding
    }
}
