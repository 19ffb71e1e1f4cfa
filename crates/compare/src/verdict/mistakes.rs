//! Likely mistakes that the API server accepts, and that no forecast shows.

use cpcap_base::config::risk::RiskKind;
use cpcap_base::diagnostic::{DiagnosticKind, MistakeKind};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::source::Sources;
use cpcap_linter::rules::find_diagnostic_kind;
use cpcap_linter::rules::provider::misnamed_artifact;
use cpcap_linter::rules::selection::omitted_capability;

use super::{Assessment, Category, GapSubject, ItemContent, RiskDecision};

/// Something that rules out a green verdict, although nothing rejects it.
#[derive(Clone, Debug)]
pub struct LikelyMistake {
    pub kind: MistakeKind,
    /// A clause for the first line of the report. It names its subject.
    pub summary: String,
    /// The object that has it, or else the file.
    pub owner: GapSubject,
    /// Whether it follows from the selection of flavors, rather than naming its cause.
    pub follows_from_selection: bool,
}

impl LikelyMistake {
    /// Returns the mistake that a new finding stands for, if its rule declares one.
    pub fn from_finding(finding: &Finding, sources: &Sources) -> Option<Self> {
        let DiagnosticKind::Mistake(kind) = find_diagnostic_kind(finding.rule) else {
            return None;
        };
        let follows_from_selection = finding.origin == Origin::Selection
            && finding.rule != omitted_capability::RULE.name
            || finding.rule == misnamed_artifact::RULE.name;
        (finding.severity > Severity::Note).then(|| Self {
            kind,
            summary: finding.summary().to_owned(),
            owner: GapSubject::find_owner(finding, sources),
            follows_from_selection,
        })
    }
}

/// A version that becomes supported before it is in the previous stage of the promotion order.
pub struct SkippedStage {
    pub finding: Finding,
}

impl Assessment<'_> {
    pub fn add_skipped_stage(&mut self, stage: SkippedStage) {
        let decision = self.policy.decide_for_landscape(RiskKind::StageSkipped);
        let category = match decision {
            RiskDecision::Unaccepted => Category::Risk,
            _ => Category::Accepted,
        };
        self.add(category, ItemContent::SkippedStage(Box::new(stage), decision));
    }
}
