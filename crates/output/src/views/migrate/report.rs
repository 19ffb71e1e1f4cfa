//! The text report of `cpcap migrate`: one verdict, then the details.

use cpcap_analysis::messages::{capitalize, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::flavor_map::comparison::PairEffect;
use cpcap_ops::migrate::{MigrationPlan, PairSummary, ProfileMigration, ProfileProgress};

use super::profile::{ProfileDetails, describe_difference};
use super::remaining::{
    describe_variant_switches, summarize_losses, summarize_types_without_image,
    summarize_unverified_switches,
};
use super::sections::{ProfileSections, ShownSections};
use super::{pool_lines, unjudged_line};
use crate::views::diff::ReportStatus;
use crate::views::edit_review::{EditReview, ReviewDetail, WriteObstacle};
use crate::{Color, Document, StyledText, TextStyle};

/// The result of verifying a migration, which the review of its edits completes.
pub struct MigrationReport {
    /// The profiles that change, or else all of them.
    subject: String,
    has_changes: bool,
    failure: Option<String>,
    /// What could not be verified, or is left to do.
    caveat: Option<String>,
    /// What the lack of Shoots means for this migration.
    missing_shoots: Option<String>,
    repairs: Option<String>,
    /// The machine types that lose their last image.
    without_image: Option<String>,
    /// The machine types that may have needed the image of a removed variant.
    unverified_switches: Option<String>,
    /// The errors that `details` lists.
    errors: Vec<String>,
    details: Document,
    /// The last sections of the report, each with its title.
    remaining: Vec<(String, Vec<String>)>,
    quiet: bool,
    is_forced: bool,
    /// What replaces a passing verdict if the migration is not written.
    refusal: Option<(Color, String)>,
}

#[derive(Clone, Copy)]
pub struct ReportOptions<'a> {
    pub landscape: Option<&'a str>,
    pub is_input_complete: bool,
    /// Whether to describe only problems.
    pub quiet: bool,
    pub expand: bool,
    /// Whether the files are written even if the migration fails.
    pub is_forced: bool,
}

impl MigrationReport {
    /// `progress` is parallel to the profiles, and `file` returns the name of an input.
    pub fn new<'a>(
        plan: &MigrationPlan,
        progress: &[ProfileProgress],
        file: impl Fn(usize) -> &'a str,
        ReportOptions { landscape, is_input_complete, quiet, expand, is_forced }: ReportOptions<'_>,
        shown: &mut ShownSections,
    ) -> Self {
        let MigrationPlan { harmed_children, variant_switches, .. } = plan;
        let unchanged = PairSummary::default();
        let proofs = plan.profiles.iter().map(|profile| profile.proof.as_ref());
        let pairs =
            &Vec::from_iter(proofs.map(|proof| proof.map_or(&unchanged, |proof| &proof.pairs)));
        let mut open = Vec::new();
        let mut remaining = Vec::new();
        if !harmed_children.is_empty() {
            let count = pluralize(harmed_children.len(), "NamespacedCloudProfile");
            open.push(format!("{count} must be migrated too"));
            let lines = harmed_children.iter().map(|harm| format!("! {harm}"));
            remaining.push(("Left to do in projects".to_owned(), lines.collect()));
        }
        let mut details = Document::default();
        let mut summaries = Vec::new();
        let mut repeated = Vec::new();
        for ((profile, pairs), progress) in plan.profiles.iter().zip(pairs).zip(progress) {
            let sections =
                ProfileSections::new(profile, ProfileDetails { pairs, progress, expand }, quiet);
            open.extend(sections.open.iter().cloned());
            if let Some(first) = shown.find_or_add(&sections, landscape) {
                repeated.push((first, sections.title));
                continue;
            }
            let name = format!("{} ({})", profile.title, file(profile.input));
            let title = format!("Machine types that lose an image in {name}");
            write_section(&title, sections.losses, &mut details);
            remaining.push((format!("Left to do in {name}"), sections.left_to_do));
            summaries.push((name, sections.summary));
        }
        for (index, (input, rejection)) in plan.refused.iter().enumerate() {
            // The verdict states the first reason.
            let reason = (index > 0).then(|| rejection.why.clone());
            let lines = reason.into_iter().chain(rejection.details.iter().cloned()).collect();
            write_section(file(*input), lines, &mut details);
        }
        for (name, lines) in summaries {
            write_section(&name, lines, &mut details);
        }
        for (first, titles) in group_by_key(repeated) {
            write_section(&format!("As in landscape {first}"), titles, &mut details);
        }
        let caveat = describe_caveat(plan);
        if let Some(pools) = &plan.pools {
            let mut lines = if quiet && pools.holds() {
                Vec::from_iter(unjudged_line(pools))
            } else {
                pool_lines(pools)
            };
            lines.extend(describe_variant_switches(variant_switches, expand));
            write_section("Shoots", lines, &mut details);
        }
        let failure = plan
            .refused
            .first()
            .map(|(input, rejection)| format!("{}: {}", file(*input), rejection.why))
            .or_else(|| {
                pairs
                    .iter()
                    .copied()
                    .find_map(summarize_losses)
                    .map(|loss| summarize_types_without_image(pairs).unwrap_or(loss))
            })
            .or_else(|| plan.profiles.iter().find_map(describe_failure))
            .or_else(|| describe_changed_pools(plan))
            .or_else(|| {
                (!is_input_complete).then(|| "part of the input cannot be read".to_owned())
            });
        let verifications = plan.profiles.iter().filter_map(|profile| profile.proof.as_ref());
        Self {
            caveat: open.into_iter().next().or_else(|| caveat.clone()),
            missing_shoots: if plan.pools.is_none() { caveat } else { None },
            repairs: describe_repairs(pairs),
            without_image: summarize_types_without_image(pairs),
            unverified_switches: summarize_unverified_switches(pairs, progress),
            subject: name_profiles(plan),
            has_changes: plan.profiles.iter().any(|profile| profile.migrated.text.is_some()),
            failure,
            remaining,
            errors: verifications.flat_map(|proof| proof.update.iter().cloned()).collect(),
            details,
            quiet,
            is_forced,
            refusal: None,
        }
    }

    /// Records that the migration is not written. `fails` is false for a preview.
    pub fn refuse(&mut self, obstacle: WriteObstacle, fails: bool) {
        self.is_forced = false;
        self.refusal = Some(if fails {
            (Color::Red, obstacle.describe(&format!("✗ Failed: the migration of {}", self.subject)))
        } else {
            (Color::Yellow, obstacle.describe(&format!("! The migration of {}", self.subject)))
        });
    }

    /// Renders the report. There is no `review` if nothing is edited.
    pub fn render(self, review: Option<EditReview>, hints: &[String]) -> Document {
        let mut out = Document::default();
        let review = review.filter(|review| review.is_notable() || review.is_unsafe);
        let needs_server_side = review.as_ref().is_some_and(|review| review.needs_server_side);
        let failure = self.find_failure(review.as_ref());
        if let Some((color, verdict)) = failure {
            out.line([StyledText::new(verdict, TextStyle::new(color).bold())]);
        } else if !self.write_pass(review.as_ref(), &mut out) {
            return out;
        }
        out.append(self.details);
        // A review that fails names the missing Shoots itself.
        if review.as_ref().is_none_or(|review| !review.fails) {
            write_section("Shoots", Vec::from_iter(self.missing_shoots), &mut out);
        }
        if let Some(mut review) = review {
            // The profile's advice covers server-side apply.
            review.omit_errors(|text| {
                needs_server_side && !self.quiet || self.errors.iter().any(|error| error == text)
            });
            out.separate();
            let detail = if review.withdraws_versions {
                ReviewDetail::Warnings
            } else {
                ReviewDetail::Problems
            };
            out.append(review.details(detail));
        }
        for (title, lines) in self.remaining {
            write_section(&title, lines, &mut out);
        }
        out.separate();
        for hint in hints {
            out.line([hint.as_str()]);
        }
        out
    }

    fn find_failure(&self, review: Option<&EditReview>) -> Option<(Color, String)> {
        let failed = if self.is_forced { "✗ Forced, although" } else { "✗ Failed:" };
        let subject = &self.subject;
        match (&self.failure, review) {
            (Some(reason), _) => Some((Color::Red, format!("{failed} {reason}"))),
            (_, Some(review)) if review.is_unsafe && review.fails && !self.is_forced => {
                Some((Color::Red, review.verdict.clone()))
            }
            (_, Some(review)) if review.is_unsafe => Some((
                Color::Red,
                format!("{failed} the migration of {subject} causes the problems below"),
            )),
            // There is no verdict to replace, and the command prints its own error.
            (_, None) if self.quiet && self.caveat.is_none() && self.without_image.is_none() => {
                None
            }
            _ => self.refusal.clone(),
        }
    }

    /// Returns what speaks against a migration that passes, most important first.
    fn list_reservations(&self, review: Option<&EditReview>) -> Vec<String> {
        let open = match review {
            Some(review) if review.needs_server_side => {
                Some("the profile now needs server-side apply".to_owned())
            }
            Some(review) if review.fails => Some(review.headline.clone()),
            Some(review) if review.status == ReportStatus::Risky => None,
            _ => self.caveat.clone(),
        };
        let reservations = [self.without_image.clone(), self.unverified_switches.clone(), open];
        reservations.into_iter().flatten().collect()
    }

    /// Writes one clause as the verdict, and the others below it. Returns `false` if there is
    /// nothing to report.
    fn write_pass(&self, review: Option<&EditReview>, out: &mut Document) -> bool {
        let subject = &self.subject;
        let mut others = self.list_reservations(review);
        let is_risky = |review: &&EditReview| review.status == ReportStatus::Risky;
        let (color, verdict) = match review {
            Some(review)
                if self.without_image.is_none() && (others.is_empty() || is_risky(&review)) =>
            {
                (review.status.color(), review.verdict.clone())
            }
            _ if !others.is_empty() => {
                let first = others.remove(0);
                (Color::Yellow, format!("! Passed, but after the migration of {subject}, {first}"))
            }
            _ if self.quiet => return false,
            _ if self.has_changes => (
                Color::Green,
                format!(
                    "✓ Passed: the migration of {subject} is valid, and no machine type loses an image that it ran"
                ),
            ),
            _ => (Color::Green, format!("✓ Passed: there is nothing to change in {subject}")),
        };
        out.line([StyledText::new(verdict, TextStyle::new(color).bold())]);
        for sentence in others.iter().chain(&self.repairs) {
            out.line([format!("{}.", capitalize(sentence))]);
        }
        true
    }
}

fn write_section(title: &str, lines: Vec<String>, out: &mut Document) {
    if lines.is_empty() {
        return;
    }
    out.separate();
    out.heading(title);
    for line in lines {
        out.line([format!("  {line}")]);
    }
}

/// A pair is repaired only if it now runs.
fn describe_repairs(pairs: &[&PairSummary]) -> Option<String> {
    let count = |effect| pairs.iter().map(|pairs| pairs.count(effect)).sum::<usize>();
    let describe = |count: usize| format!("{} of machine type and image", pluralize(count, "pair"));
    match (count(PairEffect::Repaired), count(PairEffect::Rejected)) {
        (0, 0) => None,
        (repaired, 0) => Some(format!("{} can now boot", describe(repaired))),
        (0, rejected) => {
            Some(format!("Gardener now rejects {} that could not boot", describe(rejected)))
        }
        (repaired, rejected) => Some(format!(
            "{} can now boot, and Gardener rejects {rejected} that cannot",
            describe(repaired)
        )),
    }
}

fn name_profiles(plan: &MigrationPlan) -> String {
    let mut profiles: Vec<_> =
        plan.profiles.iter().filter(|profile| profile.migrated.text.is_some()).collect();
    if profiles.is_empty() {
        profiles = plan.profiles.iter().collect();
    }
    match profiles[..] {
        [only] => only.title.clone(),
        _ => pluralize(profiles.len(), "profile"),
    }
}

fn describe_failure(profile: &ProfileMigration) -> Option<String> {
    let proof = profile.proof.as_ref()?;
    if profile.holds() {
        return None;
    }
    let title = &profile.title;
    let changed = proof.differences.iter().find(|difference| !difference.is_harmless());
    if let Some(difference) = changed
        && proof.update.is_empty()
    {
        let change = describe_difference(difference);
        let subject = if difference.cause.is_networking() { "networking" } else { "image" };
        return Some(format!("migrating {title} changes the {subject} of {change}"));
    }
    let count = if proof.update.is_empty() { proof.create.len() } else { proof.update.len() };
    let errors = pluralize(count, "error");
    (count > 0).then(|| format!("the API server would reject the migrated {title} with {errors}"))
}

fn describe_changed_pools(plan: &MigrationPlan) -> Option<String> {
    let pools = plan.pools.as_ref().filter(|pools| !pools.holds())?;
    let count = pluralize(pools.changes.len(), "worker pool");
    Some(format!("the migration changes the image of {count}"))
}

fn describe_caveat(plan: &MigrationPlan) -> Option<String> {
    if let Some(pools) = &plan.pools {
        let count = pools.unjudged.len();
        return (count > 0).then(|| format!("{} could not be verified", pluralize(count, "Shoot")));
    }
    let merges = plan
        .profiles
        .iter()
        .flat_map(|profile| &profile.suggestions)
        .any(|suggestion| suggestion.is_taken && !suggestion.united.is_empty());
    let changes = plan.profiles.iter().any(|profile| profile.migrated.text.is_some());
    (merges && changes).then(|| {
        "image versions with a suffix are removed even if they are in use, because the input has no Shoots; \
         pass an export with --stored"
            .to_owned()
    })
}
