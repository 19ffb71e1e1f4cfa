//! Checks that a version which becomes supported has passed the earlier landscapes.

use std::sync::Arc;

use cpcap_analysis::messages::quoted;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_base::coverage::UNCHECKED_PROMOTION;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_compare::verdict::SkippedStage;
use cpcap_gardener::capability::traits;
use cpcap_gardener::maintenance::just_after;
use cpcap_linter::rules::FindingBuilder;
use cpcap_linter::rules::change::landscape_mismatch;

use super::landscapes::{LandscapeProfile, ProfileManifest};
use super::{LandscapeMistakes, build_warning};

/// The usual words in landscape names, from the first stage to the last.
const USUAL_STAGES: [&[&str]; 4] = [
    &["dev", "development", "sandbox", "lab"],
    &["test", "testing", "qa", "int", "integration"],
    &["stage", "staging", "canary", "preprod", "nonprod", "pre", "non"],
    &["live", "prod", "production", "prd"],
];

/// A version that the change makes supported, or supported earlier.
struct Promotion<'a> {
    profile: &'a LandscapeProfile<'a>,
    /// Empty for Kubernetes.
    image: &'a str,
    entry: &'a ExpirableVersion<'a>,
    time: Time,
}

/// `loaded` are the names of all landscapes in the input.
pub(super) fn check_promotions<'a>(
    profile: &'a LandscapeProfile<'a>,
    others: &[LandscapeProfile<'a>],
    order: &[&str],
    loaded: &[&str],
    mistakes: &mut LandscapeMistakes,
) {
    let position = order.iter().position(|name| *name == profile.landscape);
    for promotion in list_promotions(profile) {
        match position {
            Some(position) => promotion.check_stages(&order[..position], others, loaded, mistakes),
            None if order.is_empty() => mistakes.warnings.extend(promotion.find_preview(others)),
            None => {}
        }
    }
}

/// A new profile has no Shoots that a promotion could reach.
fn list_promotions<'a>(profile: &'a LandscapeProfile<'a>) -> Vec<Promotion<'a>> {
    let (Some(old), now) = (profile.old, profile.settings.now) else {
        return Vec::new();
    };
    let images = profile
        .new
        .spec
        .machine_images
        .iter()
        .map(|image| *image.name)
        .filter(|name| !name.is_empty());
    let mut promotions = Vec::new();
    for image in std::iter::once("").chain(images) {
        let previous = list_versions(old, image);
        for entry in list_versions(profile.new, image) {
            let Some((time, classification)) = find_release(entry, now) else {
                continue;
            };
            if classification == Classification::Supported
                && !is_released(&previous, *entry.version, time, now)
            {
                promotions.push(Promotion { profile, image, entry, time });
            }
        }
    }
    promotions
}

fn list_versions<'a>(manifest: ProfileManifest<'a>, image: &str) -> Vec<&'a ExpirableVersion<'a>> {
    if image.is_empty() {
        return manifest.spec.kubernetes_versions.iter().collect();
    }
    let images = manifest.spec.machine_images.iter().filter(|entry| *entry.name == image);
    let versions = images.flat_map(|entry| entry.versions.iter());
    versions.map(|version| &version.expirable).collect()
}

/// The first time from `now` on at which a version is past its preview, and its classification then.
fn find_release<'a>(
    entry: &ExpirableVersion<'a>,
    now: Time,
) -> Option<(Time, CurrentClassification<'a>)> {
    let later = entry.transitions().into_iter().filter(|(time, _)| *time >= now);
    let mut stages = std::iter::once((now, entry.classification_at(now)))
        .chain(later.map(|(time, classification)| (just_after(time), classification)));
    stages.find(|(_, stage)| {
        *stage != Classification::Preview && *stage != Classification::Unavailable
    })
}

/// Whether `versions` have this one past its preview at `time`.
fn is_released(versions: &[&ExpirableVersion<'_>], version: &str, time: Time, now: Time) -> bool {
    let mut entries = versions.iter().filter(|entry| *entry.version == version);
    entries.any(|entry| find_release(entry, now).is_some_and(|(start, _)| start <= time))
}

/// The position of a landscape in the usual order, if its name tells.
fn guess_stage(name: &str) -> Option<usize> {
    let find = |word: String| {
        let word = word.trim_end_matches(|c: char| c.is_ascii_digit());
        USUAL_STAGES.iter().position(|words| words.contains(&word))
    };
    traits::words(name).filter_map(find).min()
}

impl<'a> Promotion<'a> {
    fn name(&self) -> String {
        format_version((self.image, *self.entry.version))
    }

    fn describe(&self) -> String {
        if self.time == self.profile.settings.now {
            format!("{} becomes supported", self.name())
        } else {
            format!("{} becomes supported on {}", self.name(), self.time.date())
        }
    }

    fn is_released_in(&self, manifest: ProfileManifest<'a>) -> bool {
        let versions = list_versions(manifest, self.image);
        let now = self.profile.settings.now;
        is_released(&versions, *self.entry.version, self.time, now)
    }

    fn find_entry(&self, manifest: ProfileManifest<'a>) -> Option<&'a ExpirableVersion<'a>> {
        list_versions(manifest, self.image)
            .into_iter()
            .find(|entry| *entry.version == *self.entry.version)
    }

    /// Whether a landscape has the version only as deprecated or expired.
    fn is_retired_in(&self, manifest: ProfileManifest<'a>) -> bool {
        self.find_entry(manifest)
            .and_then(|entry| find_release(entry, self.profile.settings.now))
            .is_some_and(|(_, stage)| {
                stage == Classification::Deprecated || stage == Classification::Expired
            })
    }

    /// Whether a landscape has a later patch in place of the version, which it removed or retired.
    fn is_superseded_in(&self, manifest: ProfileManifest<'a>) -> bool {
        let Some(version) = Version::parse(*self.entry.version) else {
            return false;
        };
        let is_successor = |entry: &&ExpirableVersion<'_>| {
            // The patches of images such as Garden Linux differ in the second number.
            Version::parse(*entry.version).is_some_and(|other| {
                other > version
                    && other.major == version.major
                    && (other.minor == version.minor || !self.image.is_empty())
            }) && find_release(entry, self.profile.settings.now)
                .is_some_and(|(start, _)| start <= self.time)
        };
        (self.find_entry(manifest).is_none() || self.is_retired_in(manifest))
            && list_versions(manifest, self.image).iter().any(is_successor)
    }

    /// Compares with the nearest of the `earlier` stages that offers the image.
    fn check_stages(
        &self,
        earlier: &[&str],
        others: &[LandscapeProfile<'a>],
        loaded: &[&str],
        mistakes: &mut LandscapeMistakes,
    ) {
        for stage in earlier.iter().rev() {
            if !loaded.contains(stage) {
                let message = format!(
                    "{}, but the earlier stage {stage} is not in the input",
                    self.describe()
                );
                let finding = Finding {
                    help: Some(
                        "check all landscapes of `check.promotion-order` together".to_owned(),
                    ),
                    ..self.build_finding(UNCHECKED_PROMOTION, message)
                };
                return mistakes.unchecked.push((self.name(), finding));
            }
            let Some(other) = others.iter().find(|other| {
                other.landscape == *stage && !list_versions(other.new, self.image).is_empty()
            }) else {
                continue;
            };
            let mut revisions = other.old.into_iter().chain([other.new]);
            if revisions
                .any(|revision| self.is_released_in(revision) && !self.is_retired_in(revision))
                || self.is_superseded_in(other.new)
            {
                return;
            }
            let entry = self.find_entry(other.new);
            let state = match entry.map(|entry| entry.classification_at(self.time)) {
                Some(state) if state == Classification::Preview => "has it only as a preview",
                Some(state) if state == Classification::Deprecated => "has it only as deprecated",
                Some(state) if state == Classification::Expired => "has it only as expired",
                _ => "does not offer it",
            };
            let message = Message::new(format!(
                "{}, although the earlier stage {stage} {state}",
                self.describe()
            ))
            .explain("Maintenance can update Shoots to it from then on")
            .summarize(format!("{}, ahead of the earlier stage {stage}", self.describe()));
            return mistakes
                .skipped_stages
                .push(SkippedStage { finding: self.build_finding("check/risk", message) });
        }
    }

    fn build_finding(&self, code: &'static str, message: impl Into<Message>) -> Finding {
        let manifest = self.profile.new;
        let place = manifest.place(self.entry.version.span);
        Finding {
            subject: Arc::clone(manifest.item.subject()),
            anchor: format!("promotion {}", self.name()),
            ..Finding::without_rule(code, Severity::Warning, Origin::Change, place, message)
        }
    }

    /// Without a configured order, warns about a preview in a landscape that may be an earlier stage.
    fn find_preview(&self, others: &[LandscapeProfile<'a>]) -> Option<Finding> {
        let stage = guess_stage(self.profile.landscape);
        let mut bases = others.iter().filter_map(|other| other.old);
        let is_under_way = bases.any(|base| self.is_released_in(base));
        let may_be_earlier =
            |other: &&LandscapeProfile<'a>| match (stage, guess_stage(other.landscape)) {
                (Some(stage), Some(other)) => other < stage,
                (Some(0), None) => false,
                (None, Some(other)) if other == USUAL_STAGES.len() - 1 => false,
                _ => !is_under_way,
            };
        let (other, entry) = others.iter().filter(may_be_earlier).find_map(|other| {
            let entry = self.find_entry(other.new)?;
            let is_preview = entry.classification_at(self.time) == Classification::Preview;
            is_preview.then_some((other, entry))
        })?;
        let landscape = quoted(other.landscape);
        let message = format!(
            "{}, but is only a preview in landscape {landscape}. Maintenance can update Shoots to \
             it here before it does there",
            self.describe()
        );
        let summary =
            format!("{} becomes supported while it is a preview in another landscape", self.name());
        let place = other.new.place(entry.version.span);
        let report = FindingBuilder::new(self.entry.version.span, FieldPath::ROOT, message)
            .summary(summary)
            .value(*self.entry.version)
            .also_in(place, format!("the entry in landscape {landscape}"))
            .help(
                "promote it there first, or list the stages in `check.promotion-order` in \
                 .cpcap.yaml",
            );
        let item = self.profile.new.item;
        build_warning(&landscape_mismatch::RULE, item, report)
    }
}
