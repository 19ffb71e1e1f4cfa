//! Describes what was not checked, for the first line and for JSON.

use std::collections::BTreeSet;

use cpcap_analysis::messages::pluralize;
use cpcap_base::coverage::{CoverageGap, CoverageQuestion};
use cpcap_compare::verdict::{GapSubject, RecordedGap, Summary};
use schemars::JsonSchema;
use serde::Serialize;

/// A longer name is shortened in the first line. The entries below it have every name.
const MAX_SUBJECT_CHARS: usize = 60;

/// What the check saw of the change.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct CoverageJson {
    /// Whether everything that changed was seen and understood.
    complete: bool,
    /// What was not checked, most important first.
    gaps: Vec<CoverageGapJson>,
}

/// Something that was not checked.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct CoverageGapJson {
    /// The condition that does not hold.
    question: CoverageQuestion,
    /// The file, object or field.
    subject: String,
    /// Whether it fails the check.
    fails: bool,
    /// The description.
    message: String,
}

impl CoverageJson {
    pub(crate) fn new(summary: &Summary) -> Self {
        let convert = |gap: &RecordedGap| CoverageGapJson {
            question: gap.kind.question(),
            subject: gap.subject.to_string(),
            fails: gap.fails,
            message: describe_gap(gap.kind, &gap.subject.to_string()),
        };
        Self {
            complete: summary.complete_coverage().is_some(),
            gaps: summary.gaps().iter().map(convert).collect(),
        }
    }
}

/// Returns one clause for each kind of gap that `is_listed`.
pub(crate) fn describe_gaps(
    summary: &Summary,
    is_listed: impl Fn(&RecordedGap) -> bool,
) -> Vec<String> {
    let gaps: Vec<_> = summary.gaps().iter().filter(|gap| is_listed(gap)).collect();
    let kinds = gaps.chunk_by(|first, second| first.kind == second.kind);
    kinds.map(|gaps| list_gap_wordings(gaps).swap_remove(0)).collect()
}

/// Words gaps of one kind, first with the name of a single subject. There is at least one.
pub(crate) fn list_gap_wordings(gaps: &[&RecordedGap]) -> Vec<String> {
    let kind = gaps[0].kind;
    let mut subjects = Vec::new();
    if let [only] = gaps {
        let name = only.subject.to_string();
        subjects.push(shorten_path(&name));
        if matches!(only.subject, GapSubject::Field(_)) {
            subjects.push(keep_end(&name, MAX_SUBJECT_CHARS / 2));
        }
    }
    subjects.push(pluralize(gaps.len(), name_kind(kind)));
    subjects.iter().map(|subject| describe_gap(kind, subject)).collect()
}

/// Returns `CloudProfile aws`, `3 CloudProfiles` or the name of a file.
pub(crate) fn name_owners(owners: &BTreeSet<GapSubject>) -> String {
    let noun = match (owners.first(), owners.last()) {
        (Some(only), _) if owners.len() == 1 => return shorten_path(&only.to_string()),
        (Some(GapSubject::Object(first, _)), Some(GapSubject::Object(last, _)))
            if first == last =>
        {
            first
        }
        (Some(GapSubject::Object(..)), Some(GapSubject::Object(..))) => "object",
        _ => "place",
    };
    pluralize(owners.len(), noun)
}

/// Drops the beginning of a long path, up to a directory or field if possible.
pub fn shorten_path(path: &str) -> String {
    keep_end(path, MAX_SUBJECT_CHARS)
}

fn keep_end(path: &str, chars: usize) -> String {
    let Some((start, _)) = path.char_indices().nth_back(chars) else {
        return path.to_owned();
    };
    let end = &path[start..];
    format!(
        "…{}",
        end.find('/')
            .or_else(|| Some(end.find('.')? + 1).filter(|start| *start < end.len() / 2))
            .map_or(end, |segment| &end[segment..])
    )
}

/// The noun for the subjects of a gap.
fn name_kind(kind: CoverageGap) -> &'static str {
    match kind {
        CoverageGap::UnreadFile
        | CoverageGap::UnreadDocument
        | CoverageGap::UnrenderedEdit
        | CoverageGap::PartlyRenderedEdit
        | CoverageGap::UntracedEdit
        | CoverageGap::HelmHook
        | CoverageGap::DependencyBuild
        | CoverageGap::UnverifiedLock
        | CoverageGap::SkippedSchema
        | CoverageGap::ReleaseState
        | CoverageGap::ChangedPolicy => "file",
        CoverageGap::DisplacedSubmodule
        | CoverageGap::NoObjects
        | CoverageGap::ChangedTarget
        | CoverageGap::MissingTarget => "path",
        CoverageGap::AmbiguousObject
        | CoverageGap::NotApplied
        | CoverageGap::PartlyRemoved
        | CoverageGap::ChangedUnit
        | CoverageGap::MissingProfile
        | CoverageGap::UndeterminedValue
        | CoverageGap::Placeholder
        | CoverageGap::NoDryRun
        | CoverageGap::OverruledError
        | CoverageGap::UnknownExtension
        | CoverageGap::UnknownKind
        | CoverageGap::UnknownStoredState => "object",
        CoverageGap::ShootNotStored => "Shoot",
        CoverageGap::UnusedBinding => "binding",
        CoverageGap::NoShoots | CoverageGap::PartialFleet | CoverageGap::PendingDeletion => {
            "profile"
        }
        CoverageGap::OtherLandscape => "other landscape",
        CoverageGap::UncheckedPromotion => "version",
        CoverageGap::UnknownRelease => "Gardener release",
        CoverageGap::UnanalyzedField => "field",
    }
}

fn describe_gap(kind: CoverageGap, subject: &str) -> String {
    match kind {
        CoverageGap::UnknownExtension => {
            format!("cpcap has no rules for an extension of {subject}")
        }
        CoverageGap::UnknownKind => format!("the change to {subject} was not checked"),
        CoverageGap::UnknownRelease => format!("cpcap does not know {subject}"),
        CoverageGap::UnreadFile => format!("{subject} could not be rendered or read"),
        CoverageGap::NoObjects => "cpcap found no profile or Shoot to check".to_owned(),
        CoverageGap::UnreadDocument => format!("part of {subject} could not be parsed"),
        CoverageGap::AmbiguousObject => format!("there are several definitions of {subject}"),
        CoverageGap::UnrenderedEdit => {
            format!("an edit to {subject} does not change the rendered output")
        }
        CoverageGap::PartlyRenderedEdit => format!("part of the edit to {subject} was not checked"),
        CoverageGap::MissingTarget => {
            "the target branch was not fetched, and the merge was not checked".to_owned()
        }
        CoverageGap::ChangedTarget => {
            "the target branch has newer changes, and the merge was not checked".to_owned()
        }
        CoverageGap::UntracedEdit => {
            format!("the edit to {subject} was not checked, and may change what is deployed")
        }
        CoverageGap::DisplacedSubmodule => {
            format!("the submodule in {subject} is not at its recorded commit")
        }
        CoverageGap::DependencyBuild => {
            format!("Helm may not install all dependencies because of {subject}")
        }
        CoverageGap::UnverifiedLock => format!("the lock file for {subject} was not verified"),
        CoverageGap::SkippedSchema => format!("the values were not validated against {subject}"),
        CoverageGap::HelmHook => {
            format!("Helm does not update a hook in {subject} like other objects")
        }
        CoverageGap::ReleaseState => {
            format!("the output of {subject} depends on the cluster or the installed release")
        }
        CoverageGap::NotApplied => format!("the edit to {subject} would not reach the cluster"),
        CoverageGap::PartlyRemoved => format!("a removal from {subject} is applied only in part"),
        CoverageGap::ChangedUnit => format!("deploying the change may delete or update {subject}"),
        CoverageGap::MissingProfile => format!("the profile of {subject} is not in the input"),
        CoverageGap::UndeterminedValue => {
            format!("the result for {subject} depends on values that cannot be determined")
        }
        CoverageGap::Placeholder => format!("the result for {subject} depends on placeholders"),
        CoverageGap::ShootNotStored => format!("the live objects do not include {subject}"),
        CoverageGap::UnknownStoredState => {
            format!("the result for {subject} depends on live objects that were not given")
        }
        CoverageGap::NoShoots => format!("the input has no Shoots for {subject}"),
        CoverageGap::PartialFleet => format!("not all Shoots of {subject} could be checked"),
        CoverageGap::PendingDeletion => {
            format!("the users of {subject} must be deleted first")
        }
        CoverageGap::NoDryRun => format!("the API server has not confirmed {subject}"),
        CoverageGap::OverruledError => format!("the API server overruled an error in {subject}"),
        CoverageGap::UncheckedPromotion => {
            format!("the promotion of {subject} was not checked against the earlier stage")
        }
        CoverageGap::UnanalyzedField => format!("the edit to {subject} was not analyzed"),
        CoverageGap::OtherLandscape => format!("the changes in {subject} were not checked"),
        CoverageGap::ChangedPolicy => format!("the edit to {subject} modifies the check itself"),
        CoverageGap::UnusedBinding => format!("the input has no Shoots that use {subject}"),
    }
}
