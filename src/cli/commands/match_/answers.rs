//! Answers the query for each profile, in a form that outlives its merge.

use cpcap_analysis::messages::artifacts;
use cpcap_analysis::messages::variants::suggest_migration;
use cpcap_analysis::profile_errors::{ProfileError, UnknownAnswer};
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, ProfileObjects};
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_base::advice::Call;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_gardener::matching::{QueriedKind, ResolvedQuery};
use cpcap_linter::lint::ValidatedProfiles;
use cpcap_ops::match_::{
    MappedResult, MatchOptions, MatchResult, MatchVerdict, NameLookup, ProfileMatch,
    find_fatal_error, find_unreadable_field,
};
use cpcap_ops::projects::{
    ProjectSummary, RequestedEntries, ShownParents, summarize_bastion, summarize_project,
};
use cpcap_output::Document;
use cpcap_output::views::match_::{self as view, MatchDisplayOptions, ProfileViews, QuietLines};

use super::args::MatchFormat;
use super::output_options::OutputOptions;
use crate::cli::problems::ProblemReporter;

/// The query for one landscape.
pub(super) struct MatchRun<'r, 'a> {
    pub options: &'r MatchOptions<'r>,
    pub output: OutputOptions,
    pub view_options: MatchDisplayOptions,
    pub snapshot: &'r Snapshot<'a>,
    pub selected: &'r [ProfileObjects<'a>],
    pub validated: &'r ValidatedProfiles<'a>,
    pub now: Time,
    pub call: &'r Call,
}

/// Why a profile cannot be queried.
enum UnusableProfile<'r> {
    Uncertain(Uncertainty<'r>),
    Rejected(Box<ProfileError>),
}

pub(super) struct QueriedProfile<'a> {
    pub profile: ProfileObjects<'a>,
    /// The unreadable field that keeps its provider images from being shown.
    pub unreadable_images: Option<FieldPath>,
    pub names: NameLookup<'a>,
    /// `None` if the profile lacks a requested name.
    pub answer: Option<ProfileAnswer>,
    /// What to use instead of a version that the profile lacks.
    pub replacement: Option<String>,
}

pub(super) struct ProfileAnswer {
    pub verdict: MatchVerdict,
    pub unknown: Vec<UnknownAnswer>,
    /// The requested versions whose written flavors have no effect.
    pub replaced_flavors: Option<String>,
    /// Empty for another format.
    pub text: Document,
    /// Replaces `text` for a child whose parent is shown.
    pub project: Option<ProjectSummary>,
    /// Set for `--quiet`.
    pub quiet: Option<QuietLines>,
    /// The whole JSON output, if this is the only selected profile.
    pub json_report: Option<Vec<u8>>,
}

impl<'r, 'a> MatchRun<'r, 'a> {
    /// Queries the selected profiles, and reports those that are unusable.
    pub(super) fn query_profiles(
        &self,
        problems: &mut ProblemReporter<'_>,
    ) -> Vec<QueriedProfile<'a>> {
        let summarizes_projects =
            self.output.summarizes_projects() && self.options.requirements.is_none();
        let candidates = if summarizes_projects { self.selected } else { &[] };
        let parents = ShownParents::new(candidates, self.snapshot, &|parent| {
            self.options.look_up(parent).missing.is_empty()
        });
        let results =
            self.snapshot.visit_profiles(self.selected, |profile| self.query(profile, &parents));
        let mut queried = Vec::new();
        for (profile, result) in self.selected.iter().zip(results) {
            match result {
                Some(Ok(result)) => queried.push(result),
                Some(Err(UnusableProfile::Uncertain(reason))) => problems.report(&reason),
                Some(Err(UnusableProfile::Rejected(error))) => {
                    problems.reject_profile(profile.item, &error);
                }
                None => problems.report(&Uncertainty::MissingProfile(profile.item)),
            }
        }
        queried
    }

    fn query(
        &self,
        profile: &EffectiveProfile<'a>,
        parents: &ShownParents<'_>,
    ) -> Result<QueriedProfile<'a>, UnusableProfile<'r>> {
        self.require_usable(profile)?;
        let matched = ProfileMatch::new(profile, self.options, self.snapshot);
        let has_names = matched.entries.missing.is_empty();
        Ok(QueriedProfile {
            profile: profile.objects(),
            unreadable_images: artifacts::unreadable_lookup_field(profile),
            names: NameLookup::new(&matched, &self.options.query),
            answer: has_names.then(|| self.render(&matched, parents)),
            replacement: self.suggest_replacement(&matched),
        })
    }

    /// Names a version that runs, if the request is for one machine type and an absent version of one image.
    fn suggest_replacement(&self, matched: &ProfileMatch<'_, 'a>) -> Option<String> {
        let query = &self.options.query;
        let missing = &matched.entries.missing;
        let absent = missing.first()?;
        let is_certain = absent.what == QueriedKind::Version
            && missing.len() == 1
            && query.names_one_machine_type()
            && self.validated.errors_of(matched.profile.item).is_empty();
        if !is_certain {
            return None;
        }
        let mut images = Vec::new();
        for (index, name) in matched.matcher.names(QueriedKind::Image).into_iter().enumerate() {
            if query.images.iter().any(|pattern| pattern.matches(name)) {
                images.push(index);
            }
        }
        let (&[machine], &[image]) = (&matched.entries.machines[..], &images[..]) else {
            return None;
        };
        let result = self.answer(matched);
        view::describe_replacement(&result.to_mapped(), machine, image, &absent.text)
    }

    /// A profile with a syntax error is still usable if the relevant lists end before the error.
    fn require_usable(&self, profile: &EffectiveProfile<'a>) -> Result<(), UnusableProfile<'r>> {
        let Self { options, snapshot, .. } = *self;
        let errors = self.validated.errors_of(profile.item);
        let is_regional = options.bastion || !options.regions.is_empty();
        if (is_regional || !errors.is_complete)
            && let Some((item, path)) =
                find_unreadable_field(profile, options, snapshot.parents(), snapshot.sources)
        {
            return Err(UnusableProfile::Uncertain(Uncertainty::UnreadableField(item, path)));
        }
        snapshot.require_unambiguous(profile.item).map_err(UnusableProfile::Uncertain)?;
        match find_fatal_error(&errors, options) {
            Some(error) => Err(UnusableProfile::Rejected(Box::new(error.clone()))),
            None => Ok(()),
        }
    }

    pub(super) fn answer<'m>(&'m self, matched: &'m ProfileMatch<'_, 'a>) -> MatchResult<'m> {
        matched.answer(self.options, self.validated.errors_of(matched.profile.item), self.now)
    }

    fn render(&self, matched: &ProfileMatch<'_, 'a>, parents: &ShownParents<'_>) -> ProfileAnswer {
        let result = self.answer(matched);
        let mapped = &result.to_mapped();
        let mut answer = ProfileAnswer {
            verdict: result.verdict,
            unknown: result.unknown.clone(),
            replaced_flavors: matched.describe_replaced_flavors(),
            text: Document::default(),
            project: None,
            quiet: None,
            json_report: None,
        };
        if result.unknown.is_empty() {
            answer.project = self.summarize_child(matched, mapped, parents);
        }
        if answer.project.is_some() {
            return answer;
        }
        match self.output.format {
            MatchFormat::Human if self.output.display.quiet => {
                let names_machine_type = !self.options.query.names_one_machine_type();
                answer.quiet = Some(QuietLines::new(mapped, names_machine_type));
            }
            MatchFormat::Human => {
                let migration = suggest_migration(self.call, matched.profile.item);
                answer.text = view::render_text(mapped, migration.as_deref(), self.view_options);
            }
            MatchFormat::Json if self.selected.len() == 1 => {
                answer.json_report = self.render_json(mapped, result.verdict);
            }
            // The answers of several profiles are too large to keep.
            MatchFormat::Json => {}
        }
        answer
    }

    /// Says how a child differs from its parent. Returns `None` if the profile needs a full answer.
    fn summarize_child(
        &self,
        matched: &ProfileMatch<'_, 'a>,
        mapped: &MappedResult<'_>,
        parents: &ShownParents<'_>,
    ) -> Option<ProjectSummary> {
        let parent = parents.find(matched.profile)?;
        if let Some(bastion) = &mapped.bastion {
            return summarize_bastion(&parent.indexed, matched.profile, &mapped.map, self.now)
                .filter(|summary| {
                    summary.differences.is_empty() || mapped.can_start_bastion(bastion)
                });
        }
        let ResolvedQuery { machines, versions, .. } = &matched.entries;
        let requested =
            RequestedEntries { machines, versions, includes_kubernetes: false, now: self.now };
        Some(summarize_project(parent, matched.profile, &mapped.map, &requested))
    }

    /// Renders a report that has only this profile. A failure recurs, and is reported, on printing.
    fn render_json(&self, mapped: &MappedResult<'_>, verdict: MatchVerdict) -> Option<Vec<u8>> {
        let views: ProfileViews<'_> = &|write| write(mapped);
        let is_compatible = verdict == MatchVerdict::Compatible;
        let mut report = Vec::new();
        view::write_json(views, is_compatible, self.now, self.view_options, &mut report).ok()?;
        Some(report)
    }
}
