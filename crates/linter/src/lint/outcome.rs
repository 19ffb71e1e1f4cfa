//! The result of a lint run.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::pairing::AmbiguousPairing;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::release::GardenerRelease;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place};
use schemars::JsonSchema;
use serde::Serialize;

use crate::lint::{Implications, LintVerdicts};

/// The findings and statistics of a lint run.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct LintOutcome {
    /// The findings, sorted by file name, document, position and rule.
    pub findings: Vec<Finding>,
    /// How many findings of each severity there are.
    pub summary: Summary,
    /// The linted files, in input order.
    pub files: Vec<FileId>,
    /// The files with several objects, in which a field path alone is ambiguous.
    pub crowded: BTreeSet<FileId>,
    /// The documents of unsupported kinds.
    pub skipped: Vec<SkippedDocument>,
    /// Which parsers were used.
    pub readers: ParserCounts,
    /// The objects that match several stored objects. They are validated without one.
    pub ambiguous: Vec<AmbiguousPairing>,
    /// The unreadable objects that may use an entry that an update removes.
    pub unread_users: Vec<UnreadableUser>,
    /// The verdict for each object, if `Settings::answers` is set.
    pub answers: LintVerdicts,
    #[doc(hidden)]
    pub implications: Implications,
    /// Empty unless the results of several landscapes are merged.
    pub(crate) landscapes: Vec<LandscapeFindings>,
}

/// What one landscape has contributed to a merged result.
#[derive(Clone, Debug)]
pub(crate) struct LandscapeFindings {
    pub name: String,
    pub files: Vec<FileId>,
    pub findings: HashSet<FindingIdentity>,
}

/// Equal for the findings that a report shows once.
pub(crate) type FindingIdentity = (&'static str, Place, String, String);

pub(super) fn identify_finding(finding: &Finding) -> FindingIdentity {
    (finding.rule, finding.place, finding.subject.qualified(), finding.field_and_message())
}

impl LintOutcome {
    /// Returns an outcome that has only findings, and has counted nothing.
    #[doc(hidden)]
    pub fn with_findings(findings: Vec<Finding>) -> Self {
        Self { findings, ..Self::default() }
    }

    /// Combines the results of landscapes, each with its name.
    #[doc(hidden)]
    pub fn combine(mut outcomes: Vec<(Option<&str>, Self)>) -> Self {
        let mut landscapes = Vec::new();
        for (name, outcome) in outcomes.iter().filter(|_| outcomes.len() > 1) {
            landscapes.extend(name.map(|name| LandscapeFindings {
                name: name.to_owned(),
                files: outcome.files.clone(),
                findings: outcome.findings.iter().map(identify_finding).collect(),
            }));
        }
        let mut others = outcomes.drain(..).map(|(_, outcome)| outcome);
        let mut combined = others.next().unwrap_or_default();
        others.for_each(|other| combined.merge(other));
        Self { landscapes, ..combined }
    }

    /// Adds the result of another landscape. A finding in a shared file is kept once.
    #[doc(hidden)]
    pub fn merge(&mut self, other: Self) {
        self.findings.extend(other.findings);
        self.files.extend(other.files);
        self.crowded.extend(other.crowded);
        self.skipped.extend(other.skipped);
        self.readers.quick += other.readers.quick;
        self.readers.parser += other.readers.parser;
        self.summary.documents += other.summary.documents;
        self.summary.skipped += other.summary.skipped;
        self.summary.unreadable += other.summary.unreadable;
        self.summary.ignored += other.summary.ignored;
        self.summary.not_shown.warnings += other.summary.not_shown.warnings;
        self.summary.not_shown.notes += other.summary.not_shown.notes;
        self.summary.unknown_release =
            self.summary.unknown_release.max(other.summary.unknown_release);
        self.implications.merge(other.implications);
        self.remove_duplicates();
    }

    fn remove_duplicates(&mut self) {
        let mut files = HashSet::new();
        let mut findings = HashSet::new();
        self.files.retain(|file| files.insert(*file));
        self.findings.retain(|finding| findings.insert(identify_finding(finding)));
        self.findings.stable_sort_by_key(|finding| finding.place.file);
        self.recount();
    }

    /// Updates the summary after files or findings were added or removed.
    #[doc(hidden)]
    pub fn recount(&mut self) {
        let summary = &mut self.summary;
        [summary.errors, summary.warnings, summary.notes] = Severity::ALL.map(|severity| {
            self.findings.iter().filter(|finding| finding.severity == severity).count()
        });
        summary.files = self.files.len();
        summary.fixable = Fixable::from_findings(&self.findings);
    }

    /// The errors of a document.
    #[doc(hidden)]
    pub fn errors_in_document(&self, file: FileId, document: usize) -> Vec<Finding> {
        let errors = self.findings.iter().filter(|finding| {
            finding.severity == Severity::Error
                && finding.place.file == file
                && finding.subject.document == document
        });
        errors.cloned().collect()
    }
}

/// The number of YAML documents that each parser handled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ParserCounts {
    /// Documents handled by the fast parser.
    pub quick: usize,
    /// Documents that needed the general parser.
    pub parser: usize,
}

/// A document of an unsupported kind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SkippedDocument {
    /// The file that contains the document.
    pub file: FileId,
    /// The zero-based document index.
    pub document: usize,
    /// Its `apiVersion`, if present.
    pub api_version: Option<String>,
    /// Its `kind`, if present.
    pub kind: Option<String>,
}

/// The totals of a lint run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Summary {
    /// Files read.
    pub files: usize,
    /// Documents read. Each item of a `List` counts as one.
    pub documents: usize,
    /// Documents skipped because of their kind.
    pub skipped: usize,
    /// Documents that are not YAML, or whose whole `spec` is a placeholder.
    #[serde(skip)]
    pub unreadable: usize,
    /// The number of errors.
    pub errors: usize,
    /// The number of warnings.
    pub warnings: usize,
    /// The number of notes.
    pub notes: usize,
    /// Suppressed findings.
    pub ignored: usize,
    /// Findings hidden by `--level`.
    pub not_shown: NotShown,
    /// Findings that have a fix.
    pub fixable: Fixable,
    /// The fixes applied by `--fix`. The other totals describe the remaining findings.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fixes: Option<FixCounts>,
    /// A selected Gardener release that cpcap does not know, such as `1.170`.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub unknown_release: Option<GardenerRelease>,
}

impl Summary {
    /// Whether the input has no document of a kind that is validated.
    #[doc(hidden)]
    pub fn validated_nothing(&self) -> bool {
        self.skipped == self.documents
    }

    /// Whether any document could be read as an object of a kind that is validated.
    #[doc(hidden)]
    pub fn has_objects(&self) -> bool {
        self.skipped + self.unreadable < self.documents
    }
}

/// The number of findings hidden by `--level`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct NotShown {
    /// Hidden warnings.
    pub warnings: usize,
    /// Hidden notes.
    pub notes: usize,
}

/// The number of findings that have a fix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Fixable {
    /// Fixes that `--fix` applies.
    pub safe: usize,
    /// Fixes that need review and require `--unsafe-fixes`.
    #[serde(rename = "unsafe")]
    pub doubtful: usize,
}

impl Fixable {
    /// Counts the available fixes.
    pub fn from_findings<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Self {
        let mut counts = Self::default();
        for fix in findings.into_iter().filter_map(|finding| finding.fix.as_ref()) {
            if fix.safe {
                counts.safe += 1;
            } else {
                counts.doubtful += 1;
            }
        }
        counts
    }
}

/// The totals of a run with `--fix`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "Fixes")]
pub struct FixCounts {
    /// Findings that were fixed.
    pub fixed: usize,
    /// Files that were changed.
    pub files: usize,
    /// Additional findings that `--unsafe-fixes` would fix.
    pub more: usize,
}

/// An unreadable document or field that may refer to an entry that an update removes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadableUser {
    /// Its location.
    pub place: Place,
    /// The reason, such as `cannot determine spec.kubernetes.version of Shoot garden-a/web`.
    pub what: String,
    /// The updated profile, such as `CloudProfile aws`.
    pub profile: String,
}
