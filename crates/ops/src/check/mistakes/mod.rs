//! Finds the likely mistakes in a profile change that the API server accepts, and that only the base
//! or another landscape reveals.

mod comparison;
mod images;
mod landscapes;
mod overrides;
mod profiles;
mod promotion;

use std::collections::HashSet;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, parse_files};
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Severity};
use cpcap_compare::verdict::{
    Assessment, Category, GapSubject, ItemContent, LikelyMistake, SkippedStage,
};
use cpcap_linter::rules::{self, FindingBuilder, Rule};
use cpcap_linter::suppress::{SuppressionIndex, anchor_findings};

use super::CheckRequest;

pub use comparison::compare_landscapes;
pub use landscapes::LandscapeFiles;

/// What the other landscapes reveal about the change to one.
#[derive(Default)]
pub struct LandscapeMistakes {
    warnings: Vec<Finding>,
    skipped_stages: Vec<SkippedStage>,
    /// The versions whose previous stage is not in the input.
    unchecked: Vec<(String, Finding)>,
}

impl LandscapeMistakes {
    /// Adds these mistakes, and those that the base or the simulation reveals.
    pub fn add_to(self, assessment: &mut Assessment<'_>, request: CheckRequest<'_>) {
        profiles::point_at_changed_architectures(assessment);
        let find_mistake =
            |finding: &Finding| LikelyMistake::from_finding(finding, request.sources);
        let identify =
            |finding: &Finding| (finding.place, find_mistake(finding).map(|mistake| mistake.kind));
        let linted = list_findings(assessment, [Category::Error, Category::Warning]);
        let reported: HashSet<_> = linted.map(identify).collect();
        let mut mistakes = Vec::new();
        let mut warnings = profiles::find_resized_machine_types(assessment.comparison);
        warnings.extend(profiles::find_unusual_machine_types(
            assessment.comparison,
            request.settings.now,
        ));
        warnings.extend(profiles::find_changed_boot_disks(assessment.comparison));
        warnings
            .extend(profiles::find_unbootable_pairs(assessment.comparison, request.settings.now));
        warnings
            .extend(profiles::find_project_types_without_image(assessment.comparison, request.new));
        warnings.extend(overrides::find_ineffective_overrides(
            assessment.comparison,
            request.settings.now,
        ));
        warnings.extend(self.warnings);
        warnings.extend(profiles::find_empty_regions(assessment, &mut mistakes));
        // `lint` does not run the rules about updates.
        let simulated = list_findings(assessment, [Category::Advice])
            .filter(|finding| rules::find(finding.rule).is_some_and(Rule::needs_stored));
        let simulated = apply_settings(simulated.cloned().collect(), request);
        let map = SourceMap::new(request.sources);
        for mut finding in apply_settings(warnings, request) {
            map.relocate(&mut finding);
            if reported.contains(&identify(&finding)) {
                continue;
            }
            mistakes.extend(find_mistake(&finding));
            overrides::remove_repeated_note(assessment, &finding);
            let category =
                if finding.severity >= request.deny { Category::Error } else { Category::Warning };
            assessment.add_findings(category, [finding]);
        }
        let postponed = overrides::list_postponed_upgrades(assessment.comparison);
        for mut note in apply_settings_from(Severity::Note, postponed, request) {
            map.relocate(&mut note);
            assessment.add_findings(Category::Advice, [note]);
        }
        mistakes.extend(simulated.iter().filter_map(find_mistake));
        // These say more about the change than the warnings of `lint`.
        assessment.summary.mistakes.splice(..0, mistakes);
        for mut stage in self.skipped_stages {
            map.relocate(&mut stage.finding);
            assessment.add_skipped_stage(stage);
        }
        for (version, mut finding) in self.unchecked {
            map.relocate(&mut finding);
            assessment.add_gap(
                CoverageGap::UncheckedPromotion,
                GapSubject::Version(version),
                finding,
            );
        }
    }
}

fn list_findings<'a, const N: usize>(
    assessment: &'a Assessment<'_>,
    categories: [Category; N],
) -> impl Iterator<Item = &'a Finding> {
    assessment.items.iter().filter_map(move |item| match &item.content {
        ItemContent::Finding(finding) if categories.contains(&item.category) => Some(&**finding),
        _ => None,
    })
}

/// Applies the rule selection, severities and suppressions, as `lint` does.
fn apply_settings(warnings: Vec<Finding>, request: CheckRequest<'_>) -> Vec<Finding> {
    apply_settings_from(request.settings.level, warnings, request)
}

/// Like [`apply_settings`], with the lowest severity to keep.
fn apply_settings_from(
    level: Severity,
    mut warnings: Vec<Finding>,
    request: CheckRequest<'_>,
) -> Vec<Finding> {
    let sources = request.sources;
    let settings = request.settings;
    let used: HashSet<_> = warnings.iter().map(|finding| finding.place.file).collect();
    let inputs = request.new.iter().copied();
    let inputs: Vec<InputFile> = inputs.filter(|input| used.contains(&input.file)).collect();
    let files = parse_files(sources, &inputs);
    let landscape = Landscape::new(&files);
    let mut suppressions = SuppressionIndex::new(files.iter(), landscape.items.iter(), sources);
    warnings.retain_mut(|finding| {
        let rule = finding.rule;
        let file = finding.place.file;
        let severity = settings.choice.severity(rule, file);
        finding.severity = severity.unwrap_or(finding.severity);
        anchor_findings(std::slice::from_mut(finding), files.iter());
        settings.choice.shows(rule, file)
            && (finding.severity >= level || settings.choice.selects(rule, file))
            && (!settings.silences
                || suppressions.remove_suppressed(&mut vec![finding.clone()], sources) == 0)
    });
    warnings
}

fn build_warning(
    rule: &'static Rule,
    profile: &DecodedObject<'_>,
    report: FindingBuilder,
) -> Option<Finding> {
    let mut findings = Vec::new();
    rule.object_reporter(profile, &mut findings).report(report);
    findings.pop()
}
