//! Likely mistakes in a profile that the API server accepts, and that no forecast shows.

use super::{Assessment, Category, ItemContent, RiskDecision};
use crate::base::config::risk::RiskKind;
use crate::base::finding::Finding;
use crate::linter::rules::Rule;
use crate::linter::rules::design::{boolean_values, implausible_machine_type};
use crate::linter::rules::provider::{misnamed_artifact, regional_fallback, shared_artifact};
use crate::linter::rules::schema::memory_without_unit;
use crate::linter::rules::size::near_limit;

/// The rules whose warnings are summarized by their first sentence.
static SUMMARIZED_RULES: [&Rule; 3] =
    [&boolean_values::RULE, &near_limit::RULE, &regional_fallback::RULE];

/// What a new warning is about, if it rules out a green verdict. The most important kind sorts first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LikelyMistake {
    ProviderImage(String),
    MachineType(String),
    /// The number in a machine type's `memory`.
    MemoryWithoutUnit(String),
    EmptyRegion(String),
    /// The name of an image or Kubernetes, and the version.
    EarlyPromotion(String),
    /// The summary of a warning about the design of capabilities, a regional gap or the size limit.
    Design(String),
}

impl LikelyMistake {
    pub(crate) fn from_lint(finding: &Finding) -> Option<Self> {
        if SUMMARIZED_RULES.iter().any(|rule| rule.name == finding.rule) {
            return Some(Self::Design(finding.summary().to_owned()));
        }
        let build = match finding.rule {
            rule if rule == shared_artifact::RULE.name => Self::ProviderImage,
            rule if rule == misnamed_artifact::RULE.name => Self::ProviderImage,
            rule if rule == implausible_machine_type::RULE.name => Self::MachineType,
            rule if rule == memory_without_unit::RULE.name => Self::MemoryWithoutUnit,
            _ => return None,
        };
        finding.value.clone().map(build)
    }
}

/// A version that becomes supported before it is in the previous stage of the promotion order.
pub(crate) struct SkippedStage {
    pub finding: Finding,
}

impl Assessment<'_> {
    pub(crate) fn add_skipped_stage(&mut self, stage: SkippedStage) {
        let decision = self.policy.decide_for_landscape(RiskKind::StageSkipped);
        let category = match decision {
            RiskDecision::Unaccepted => Category::Risk,
            _ => Category::Accepted,
        };
        self.add(category, ItemContent::SkippedStage(Box::new(stage), decision));
    }
}
