//! The settings that declare an input as missing on purpose, and the advice that names them.

use std::collections::HashSet;

use cpcap_analysis::messages::capitalize;
use cpcap_base::config::file::NAME;
use cpcap_base::config::file::{ALLOW_MISSING, CREATE_ONLY};
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_linter::rules::shoot::blocked_update;
use cpcap_linter::rules::yaml::unrendered_template;
use cpcap_linter::rules::{self, RuleRole};

use super::{AssessedItem, Assessment, Category, ExitPolicy, ItemContent, RiskDecision};
use crate::plan::{ChangeState, OpenReason, read_purpose};

/// A value of `check.allow-missing`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MissingInput {
    Profiles,
    Shoots,
    Templates,
}

impl Assessment<'_> {
    /// Whether an unknown is due to something that `check.allow-missing` names.
    pub(super) fn allows_missing(
        &self,
        gap: Option<CoverageGap>,
        content: &ItemContent<'_>,
    ) -> bool {
        let allowed = self.policy.policy.allow_missing;
        self.list_missing_inputs(gap, content).into_iter().any(|input| match input {
            MissingInput::Profiles => allowed.profiles,
            MissingInput::Shoots => allowed.shoots,
            MissingInput::Templates => allowed.templates,
        })
    }

    /// Whether `diff` has not read or rendered a file that its result depends on. It fails then even
    /// without `--deny-unchecked`, unless the settings accept that kind of file.
    pub(super) fn is_unread_source(
        &self,
        gap: Option<CoverageGap>,
        content: &ItemContent<'_>,
    ) -> bool {
        let is_allowed = self.policy.policy.allow_missing.templates && self.is_template(content);
        matches!(self.exit, ExitPolicy::Report { .. })
            && gap == Some(CoverageGap::UnreadFile)
            && !is_allowed
    }

    fn is_template(&self, content: &ItemContent<'_>) -> bool {
        matches!(content, ItemContent::Finding(finding)
            if self.template_gaps.contains(&finding.place.file)
                || finding.rule == unrendered_template::RULE.name)
    }

    /// Lists the values of `check.allow-missing` of which any accepts an unknown.
    fn list_missing_inputs(
        &self,
        gap: Option<CoverageGap>,
        content: &ItemContent<'_>,
    ) -> Vec<MissingInput> {
        if !matches!(self.exit, ExitPolicy::Gate) {
            return Vec::new();
        }
        let objects = match (content, gap) {
            (ItemContent::Finding(_), Some(CoverageGap::MissingProfile)) => {
                Some(MissingInput::Profiles)
            }
            (ItemContent::Finding(_), Some(CoverageGap::PartialFleet)) => {
                Some(MissingInput::Shoots)
            }
            (ItemContent::Risk(risk), _) if risk.decision == RiskDecision::Unchecked => {
                Some(MissingInput::Shoots)
            }
            (ItemContent::Question(question), _) => match question.why {
                OpenReason::MissingProfiles(_) => Some(MissingInput::Profiles),
                OpenReason::NoShoots { removed: false, .. }
                | OpenReason::UnnamedVersions { by_maintenance: true, .. } => {
                    Some(MissingInput::Shoots)
                }
                _ => None,
            },
            _ => None,
        };
        let is_template = self.is_template(content);
        objects.into_iter().chain(is_template.then_some(MissingInput::Templates)).collect()
    }

    /// Names the setting with which a failing unknown passes.
    pub fn suggest_allowance(&self, item: &AssessedItem<'_>) -> Option<String> {
        // With an export or a similar name, something else is more likely to be wrong.
        let has_export = !self.comparison.coverage.exports.is_empty();
        let has_candidate =
            matches!(&item.content, ItemContent::Finding(finding) if !finding.related.is_empty());
        if !item.fails || item.category != Category::Unknown || has_export || has_candidate {
            return None;
        }
        let input = *self.list_missing_inputs(item.gap, &item.content).first()?;
        let (objects, value) = match input {
            MissingInput::Profiles => ("profiles", "profiles"),
            MissingInput::Shoots => ("Shoots", "shoots"),
            // The help of a template names its setting.
            MissingInput::Templates => return None,
        };
        let setting = ALLOW_MISSING.advise(format_args!("[{value}]"));
        Some(format!("to pass without the {objects}, set {setting}"))
    }

    /// Adds the errors of the API server. Some apply only to a Shoot that exists, which one that
    /// is not known to run may never do.
    pub(super) fn add_rejections(&mut self, sources: &Sources) {
        let mut errors = self.comparison.refused.clone();
        // The manifest no longer has the value that the usual help would edit.
        for note in self.comparison.diagnostics.list_notes(CoverageGap::PartlyRemoved) {
            for error in &mut errors {
                if error.subject == note.subject && error.field.below(&note.field).is_some() {
                    error.help.clone_from(&note.help);
                }
            }
        }
        let is_update_error = |error: &Finding| {
            rules::role(error.rule) == Some(RuleRole::Update)
                && error.rule != blocked_update::RULE.name
        };
        if matches!(self.exit, ExitPolicy::Gate) && sources.deployment().exports.is_empty() {
            let edited = self.comparison.objects.iter().filter(|object| {
                object.is_shoot()
                    && object.state == ChangeState::Changed
                    && ["evaluation", "testing"].contains(&read_purpose(object.item))
            });
            let mut shoots: HashSet<_> = edited.map(|shoot| shoot.item.subject_id()).collect();
            for error in errors.iter().filter(|error| !is_update_error(error)) {
                shoots.remove(&error.subject_id());
            }
            let help = format!(
                "if this Shoot is created anew for every run, list its file or chart under \
                 {CREATE_ONLY} in {NAME}"
            );
            for error in &mut errors {
                // Once for each Shoot is enough.
                if shoots.remove(&error.subject_id()) {
                    add_help(error, &help);
                }
            }
        }
        self.add_findings(Category::Error, errors);
    }
}

pub(super) fn add_help(finding: &mut Finding, advice: &str) {
    finding.help = Some(match finding.help.take() {
        Some(help) if help.ends_with('?') => format!("{help} {}", capitalize(advice)),
        Some(help) => format!("{help}. {}", capitalize(advice)),
        None => advice.to_owned(),
    });
}
