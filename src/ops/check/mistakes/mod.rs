//! Finds the likely mistakes in a profile change that the API server accepts, and that only the base
//! or another landscape reveals.

mod comparison;
mod images;
mod landscapes;
mod profiles;
mod promotion;

use std::collections::HashSet;

use super::CheckRequest;
use crate::analysis::landscape::{DecodedObject, InputFile, Landscape, parse_files};
use crate::analysis::source_map::SourceMap;
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Severity};
use crate::compare::verdict::{Assessment, Category, ItemContent, LikelyMistake, SkippedStage};
use crate::linter::rules::{FindingBuilder, Rule};
use crate::linter::suppress::{SuppressionIndex, set_anchors};

pub(crate) use comparison::compare_landscapes;
pub(crate) use landscapes::LandscapeFiles;

/// A warning, and what the first line of the report says about it.
struct MistakeFinding {
    mistake: LikelyMistake,
    finding: Finding,
}

/// What the other landscapes reveal about the change to one.
#[derive(Default)]
pub(crate) struct LandscapeMistakes {
    warnings: Vec<MistakeFinding>,
    skipped_stages: Vec<SkippedStage>,
    /// The versions whose previous stage is not in the input.
    unchecked: Vec<(String, Finding)>,
}

impl LandscapeMistakes {
    /// Adds these mistakes, those that the base reveals, and those among the new lint warnings.
    pub(crate) fn add_to(self, assessment: &mut Assessment<'_>, request: CheckRequest<'_>) {
        profiles::point_at_changed_architectures(assessment);
        let mut reported = HashSet::new();
        let mut mistakes = Vec::new();
        for item in &assessment.items {
            if let ItemContent::Finding(finding) = &item.content
                && matches!(item.category, Category::Error | Category::Warning)
                && let Some(mistake) = LikelyMistake::from_lint(finding)
            {
                reported.insert(finding.place);
                mistakes.extend((finding.severity > Severity::Note).then_some(mistake));
            }
        }
        let mut warnings = profiles::find_resized_machine_types(assessment.comparison);
        warnings.extend(self.warnings);
        warnings.extend(profiles::find_empty_regions(assessment, &mut mistakes));
        let map = SourceMap::new(request.sources);
        for MistakeFinding { mistake, mut finding } in apply_settings(warnings, request) {
            map.relocate(&mut finding);
            if reported.contains(&finding.place) {
                continue;
            }
            mistakes.extend((finding.severity > Severity::Note).then_some(mistake));
            let category =
                if finding.severity >= request.deny { Category::Error } else { Category::Warning };
            assessment.add_findings(category, [finding]);
        }
        assessment.summary.mistakes.extend(mistakes);
        for mut stage in self.skipped_stages {
            map.relocate(&mut stage.finding);
            assessment.add_skipped_stage(stage);
        }
        for (version, mut finding) in self.unchecked {
            map.relocate(&mut finding);
            assessment.add_gap(CoverageGap::UncheckedPromotion, version, finding);
        }
    }
}

/// Applies the rule selection, severities and suppressions, as `lint` does.
fn apply_settings(
    mut warnings: Vec<MistakeFinding>,
    request: CheckRequest<'_>,
) -> Vec<MistakeFinding> {
    let sources = request.sources;
    let settings = request.settings;
    let used: HashSet<_> = warnings.iter().map(|one| one.finding.place.file).collect();
    let inputs = request.new.iter().copied();
    let inputs: Vec<InputFile> = inputs.filter(|input| used.contains(&input.file)).collect();
    let files = parse_files(sources, &inputs);
    let landscape = Landscape::new(&files);
    let mut suppressions = SuppressionIndex::new(files.iter(), landscape.items.iter(), sources);
    warnings.retain_mut(|MistakeFinding { finding, .. }| {
        let rule = finding.rule;
        let file = finding.place.file;
        let severity = settings.choice.severity(rule, file);
        finding.severity = severity.unwrap_or(finding.severity);
        set_anchors(std::slice::from_mut(finding), files.iter());
        settings.choice.shows(rule, file)
            && (finding.severity >= settings.level || settings.choice.selects(rule, file))
            && (!settings.silences || suppressions.apply(&mut vec![finding.clone()], sources) == 0)
    });
    warnings
}

impl MistakeFinding {
    fn new(
        mistake: LikelyMistake,
        rule: &'static Rule,
        profile: &DecodedObject<'_>,
        report: FindingBuilder,
    ) -> Option<Self> {
        let mut findings = Vec::new();
        rule.reporter_of(profile, &mut findings).report(report);
        let finding = findings.pop()?;
        Some(Self { mistake, finding })
    }
}
