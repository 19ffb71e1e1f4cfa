//! Answers the query for one profile, in a form that outlives its merge.

use super::args::{MatchArgs, MatchFormat};
use crate::analysis::messages::artifacts;
use crate::analysis::profile_errors::{ProfileError, UnknownAnswer};
use crate::analysis::resolution::effective_profile::{EffectiveProfile, ProfileObjects};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::gardener::matching::{QueriedKind, ResolvedQuery};
use crate::linter::lint::ValidatedProfiles;
use crate::ops::match_::{
    MatchOptions, MatchResult, MatchVerdict, NameLookup, ProfileMatch, find_fatal_error,
    find_unreadable_field,
};
use crate::ops::projects::{
    ProjectSummary, RequestedEntries, ShownParents, summarize_bastion, summarize_project,
};
use crate::output::Document;
use crate::output::views::match_::{self as view, MatchDisplayOptions, QuietLines};

/// The query for one landscape.
pub(super) struct MatchRun<'r, 'a> {
    pub args: &'r MatchArgs,
    pub options: &'r MatchOptions<'r>,
    pub display: MatchDisplayOptions,
    pub snapshot: &'r Snapshot<'a>,
    pub validated: &'r ValidatedProfiles<'a>,
    pub now: Time,
}

/// Why a profile cannot be queried.
pub(super) enum UnusableProfile<'r> {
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
    /// Empty for another format.
    pub text: Document,
    /// Replaces `text` for a child whose parent is shown.
    pub project: Option<ProjectSummary>,
    /// Set for `--quiet`.
    pub quiet: Option<QuietLines>,
}

impl<'r, 'a> MatchRun<'r, 'a> {
    pub(super) fn query(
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
        let absent = missing.first().filter(|name| name.what == QueriedKind::Version)?;
        let names = matched.matcher.names(QueriedKind::Image);
        let is_requested = |name: &str| query.images.iter().any(|pattern| pattern.matches(name));
        let images: Vec<usize> =
            (0..names.len()).filter(|index| is_requested(names[*index])).collect();
        let is_certain = missing.len() == 1
            && query.names_one_machine_type()
            && self.validated.errors_of(matched.profile.item).is_empty();
        match (&matched.entries.machines[..], &images[..]) {
            (&[machine], &[image]) if is_certain => {
                let result = self.answer(matched);
                view::describe_replacement(&result.to_mapped(), machine, image, &absent.text)
            }
            _ => None,
        }
    }

    /// A profile with a syntax error is still usable if the relevant lists end before the error.
    fn require_usable(&self, profile: &EffectiveProfile<'a>) -> Result<(), UnusableProfile<'r>> {
        let Self { options, snapshot, .. } = *self;
        let errors = self.validated.errors_of(profile.item);
        let is_regional = options.bastion || !options.regions.is_empty();
        let unreadable = (is_regional || !errors.is_complete)
            .then(|| find_unreadable_field(profile, options, snapshot.parents(), snapshot.sources));
        if let Some((item, path)) = unreadable.flatten() {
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
            text: Document::default(),
            project: None,
            quiet: None,
        };
        if let Some(parent) = parents.find(matched.profile).filter(|_| result.unknown.is_empty()) {
            let ResolvedQuery { machines, versions, .. } = &matched.entries;
            let requested =
                RequestedEntries { machines, versions, includes_kubernetes: false, now: self.now };
            answer.project = match &mapped.bastion {
                Some(bastion) => summarize_bastion(parent, matched.profile, &mapped.map, self.now)
                    .filter(|own| own.differences.is_empty() || mapped.can_start_bastion(bastion)),
                None => Some(summarize_project(parent, matched.profile, &mapped.map, &requested)),
            };
            if answer.project.is_some() {
                return answer;
            }
        }
        match self.args.format {
            MatchFormat::Human if self.args.display.quiet => {
                let names_machine_type = !self.options.query.names_one_machine_type();
                answer.quiet = Some(QuietLines::new(mapped, names_machine_type));
            }
            MatchFormat::Human => answer.text = view::render_text(mapped, self.display),
            // It can be much larger than the profile, so it is written in a second pass.
            MatchFormat::Json => {}
        }
        answer
    }
}
