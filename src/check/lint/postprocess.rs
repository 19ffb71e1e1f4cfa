//! Filters, suppresses, sorts and counts findings, then reports unused suppressions and baseline
//! entries.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::verdicts::{FilterReason, FindingTracker};
use super::{Fixable, LintOutcome, NotShown, ParserCounts, SkippedDocument, Summary};
use crate::analysis::landscape::{Landscape, OtherKind, ParsedFile};
use crate::base::config::baseline::Baseline;
use crate::base::config::{ProviderRules, RuleSelection, Settings, selector_specificity};
use crate::base::finding::{ErrorType, Finding, Origin, Severity, Subject};
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Sources};
use crate::check::rules::{self, BaselineView, Rule, RuleCheck, RuleRole, SuppressionView};
use crate::check::suppress::{
    SelectorState, Suppression, SuppressionIndex, SuppressionScope, set_anchors,
};

/// The files and objects of a lint run.
#[derive(Clone, Copy)]
pub(super) struct LintedFiles<'a> {
    pub sources: &'a Sources,
    pub landscape: &'a Landscape<'a>,
    pub files: &'a [&'a ParsedFile<'a>],
    pub context: &'a Landscape<'a>,
    pub context_files: &'a [&'a ParsedFile<'a>],
    pub old_files: &'a [&'a ParsedFile<'a>],
    pub provider_rules: &'a ProviderRules,
    /// The documents that were only partly validated, because of a rejection or missing
    /// information.
    pub partial: &'a BTreeSet<(FileId, usize)>,
}

pub(super) fn finish(
    read: LintedFiles<'_>,
    mut findings: Vec<Finding>,
    settings: &Settings,
) -> LintOutcome {
    let LintedFiles {
        sources,
        landscape,
        files,
        ..
    } = read;
    let choice = &settings.choice;
    let chosen = |finding: &Finding| choice.shows(finding.rule, finding.place.file);
    let all_files = [files, read.context_files, read.old_files].concat();
    let anchored = |findings: &mut Vec<Finding>| {
        set_anchors(findings, all_files.iter().copied());
    };
    let all = landscape.all();
    let followed = settings.answers.then_some(&all[..]);
    let mut tracker = FindingTracker::new(followed, &findings);
    findings.retain(chosen);
    tracker.record_filter(&findings, FilterReason::Show);
    drop_rejected_shadows(&mut findings);
    tracker.recount(&findings);
    anchored(&mut findings);
    let items = all
        .iter()
        .copied()
        .chain(&landscape.patches)
        .chain(&read.context.items);
    let mut silences = match settings.silences {
        true => SuppressionIndex::new(
            files.iter().chain(read.context_files).copied(),
            items,
            sources,
        ),
        false => SuppressionIndex::default(),
    };
    let mut ignored = silences.apply(&mut findings, sources);
    tracker.record_filter(&findings, FilterReason::Silence);
    let auditor = SuppressionAuditor {
        read,
        choice,
        judged: files.iter().map(|file| file.file).collect(),
    };
    let mut meta_findings = Vec::new();
    for silence in silences
        .all
        .iter_mut()
        .filter(|silence| auditor.judged.contains(&silence.place.file))
    {
        auditor.classify_selectors(silence);
        run_suppression_rules(silence, sources, &mut meta_findings);
    }
    meta_findings.retain(chosen);
    anchored(&mut meta_findings);
    ignored += silences.apply(&mut meta_findings, sources);
    findings.append(&mut meta_findings);
    tracker.recount(&findings);
    if let Some(mut baseline) = settings.baseline.clone() {
        ignored += baseline.apply(&mut findings);
        tracker.record_filter(&findings, FilterReason::Silence);
        auditor.report_stale_entries(&baseline, &mut meta_findings);
        meta_findings.retain(chosen);
        findings.append(&mut meta_findings);
        tracker.recount(&findings);
    }
    for finding in &mut findings {
        if let Some(severity) = choice.severity(finding.rule, finding.place.file) {
            finding.severity = severity;
        }
    }
    let not_shown = hide_below_level(&mut findings, settings);
    tracker.record_filter(&findings, FilterReason::Show);
    rules::causes::link_causes(
        &mut findings,
        all_files.iter().copied(),
        all.iter().copied().chain(&landscape.patches),
    );
    sort_findings(&mut findings, sources);
    let skipped = skipped(landscape);
    let summary = Summary {
        skipped: skipped.len(),
        ignored,
        not_shown,
        ..count_totals(landscape, &findings)
    };
    let (mut known, mut crowded) = (BTreeSet::new(), BTreeSet::new());
    for item in &all {
        if !known.insert(item.file) {
            crowded.insert(item.file);
        }
    }
    LintOutcome {
        crowded,
        answers: tracker.finish(&findings),
        findings,
        summary,
        files: files.iter().map(|file| file.file).collect(),
        skipped,
        readers: count_parsers(files),
        ambiguous: Vec::new(),
        unread_users: Vec::new(),
    }
}

/// Drops `namespaced/shadowed-entry` findings for entries that admission rejects anyway.
fn drop_rejected_shadows(findings: &mut Vec<Finding>) {
    let shadows = |finding: &Finding| rules::role(finding.rule) == Some(RuleRole::Shadow);
    let entry = |finding: &Finding| {
        let entry = finding.field.parent()?;
        Some((finding.place.file, entry))
    };
    let forbidden = |finding: &&Finding| {
        finding.origin == Origin::Admission && finding.error_type == Some(ErrorType::Forbidden)
    };
    if findings.iter().any(shadows) {
        let rejected: BTreeSet<(FileId, FieldPath)> = findings
            .iter()
            .filter(forbidden)
            .filter_map(entry)
            .collect();
        findings.retain(|finding| {
            !shadows(finding) || !rejected.contains(&(finding.place.file, finding.field.clone()))
        });
    }
}

/// Removes and counts the findings below the minimum severity.
fn hide_below_level(findings: &mut Vec<Finding>, settings: &Settings) -> NotShown {
    let mut count = NotShown::default();
    findings.retain(|finding| {
        let shown = finding.severity >= settings.level
            || settings.choice.selects(finding.rule, finding.place.file);
        if !shown {
            match finding.severity {
                Severity::Note => count.notes += 1,
                Severity::Warning => count.warnings += 1,
                Severity::Error => {}
            }
        }
        shown
    });
    count
}

/// Sorts by file name, document, position and rule. Consequences come after their cause.
pub(crate) fn sort_findings(findings: &mut [Finding], sources: &Sources) {
    findings.sort_by(|a, b| {
        let key = |finding: &Finding| {
            (
                finding.subject.document,
                finding.place.span,
                finding.follows,
                finding.rule,
            )
        };
        let file = |finding: &Finding| sources.get(finding.place.file).name();
        (file(a), key(a), &a.field, a.display_message()).cmp(&(
            file(b),
            key(b),
            &b.field,
            b.display_message(),
        ))
    });
}

/// Counts the documents per YAML parser. JSON has its own parser and is not counted.
fn count_parsers(files: &[&ParsedFile<'_>]) -> ParserCounts {
    let mut readers = ParserCounts::default();
    for document in files.iter().flat_map(|file| &file.documents) {
        if document.quick {
            readers.quick += 1;
        } else if !document.json {
            readers.parser += 1;
        }
    }
    readers
}

fn skipped(landscape: &Landscape<'_>) -> Vec<SkippedDocument> {
    let owned = |text: Option<&str>| text.map(str::to_owned);
    let foreign = landscape
        .others
        .iter()
        .filter_map(|other| match &other.what {
            OtherKind::Foreign(foreign) => Some(SkippedDocument {
                file: other.file,
                document: other.document.index,
                api_version: owned(*foreign.api_version),
                kind: owned(foreign.kind),
            }),
            OtherKind::Unknown(_) | OtherKind::List(_) => None,
        });
    foreign.collect()
}

fn run_suppression_rules(silence: &Suppression, sources: &Sources, out: &mut Vec<Finding>) {
    let file = silence.place.file;
    let subject = match &silence.reach {
        SuppressionScope::Object { subject, .. } => Arc::clone(subject),
        SuppressionScope::Line(_) | SuppressionScope::File => Arc::new(Subject {
            document: silence.document,
            ..Subject::default()
        }),
    };
    let view = SuppressionView {
        silence,
        source: sources.get(file),
    };
    for rule in rules::all() {
        if let RuleCheck::Silence(check) = rule.check {
            check(
                &view,
                &mut rule.reporter(file, &subject, &FieldPath::ROOT, out),
            );
        }
    }
}

/// Finds suppressions and baseline entries that are certainly unused.
struct SuppressionAuditor<'a> {
    read: LintedFiles<'a>,
    choice: &'a RuleSelection,
    /// The linted files, excluding the context.
    judged: BTreeSet<FileId>,
}

impl SuppressionAuditor<'_> {
    /// Whether a rule's lack of findings is conclusive. It is not if the rule needs all Shoots, or
    /// stored objects that were not given.
    fn is_conclusive(&self, rule: &Rule) -> bool {
        let off = self.read.provider_rules == &ProviderRules::Off;
        if off
            && matches!(
                rule.check,
                RuleCheck::Provided(_) | RuleCheck::ProviderFault
            )
        {
            return false;
        }
        let always = !matches!(
            rule.check,
            RuleCheck::Used(_) | RuleCheck::Silence(_) | RuleCheck::Baseline(_)
        );
        always && (!rule.needs_stored() || !self.read.old_files.is_empty())
    }

    fn is_partial(&self, file: FileId, document: Option<usize>) -> bool {
        match document {
            Some(document) => self.read.partial.contains(&(file, document)),
            None => self
                .read
                .partial
                .range((file, 0)..=(file, usize::MAX))
                .next()
                .is_some(),
        }
    }

    /// Classifies each selector that suppressed nothing as unknown, unused or not checked.
    fn classify_selectors(&self, silence: &mut Suppression) {
        let file = silence.place.file;
        let document =
            (!matches!(silence.reach, SuppressionScope::File)).then_some(silence.document);
        for selector in silence
            .selectors
            .iter_mut()
            .filter(|selector| selector.state != SelectorState::Used)
        {
            let mut named = rules::all()
                .filter(|rule| selector_specificity(&selector.text, rule.name).is_some())
                .peekable();
            let known = named.peek().is_some();
            let requested: Vec<&Rule> = named.filter(|rule| self.is_conclusive(rule)).collect();
            selector.state = match known {
                false => SelectorState::Unknown,
                true if requested.is_empty() || self.is_partial(file, document) => {
                    SelectorState::NotJudged
                }
                true if requested
                    .iter()
                    .all(|rule| self.choice.shows(rule.name, file)) =>
                {
                    SelectorState::Unused
                }
                true => SelectorState::NotJudged,
            };
        }
    }

    /// Reports the entries of a baseline that match no finding.
    fn report_stale_entries(&self, baseline: &Baseline, out: &mut Vec<Finding>) {
        let subject = Arc::new(Subject::default());
        let is_checked = baseline
            .names
            .iter()
            .filter(|(file, _)| self.judged.contains(file));
        let named: BTreeMap<&str, FileId> = is_checked
            .map(|(file, name)| (name.as_str(), *file))
            .collect();
        for (entry, (count, span)) in &baseline.accepted {
            let is_checked = |file: FileId| match rules::find(&entry.rule) {
                Some(rule) => {
                    self.is_conclusive(rule)
                        && self.choice.shows(rule.name, file)
                        && !self.is_partial(file, None)
                }
                None => true,
            };
            if !named
                .get(entry.file.as_str())
                .copied()
                .is_some_and(is_checked)
            {
                continue;
            }
            let view = BaselineView {
                entry,
                count: *count,
                span: *span,
            };
            let before = out.len();
            for rule in rules::all() {
                if let RuleCheck::Baseline(check) = rule.check {
                    check(
                        &view,
                        &mut rule.reporter(baseline.file, &subject, &FieldPath::ROOT, out),
                    );
                }
            }
            for finding in &mut out[before..] {
                finding.anchor = format!("{} {} {}", entry.file, entry.rule, entry.at);
            }
        }
    }
}

fn count_totals(landscape: &Landscape<'_>, findings: &[Finding]) -> Summary {
    let files = landscape.files();
    let count = |severity| {
        findings
            .iter()
            .filter(|finding| finding.severity == severity)
            .count()
    };
    // An unparsable document yields no object but still counts as a document.
    let unread = |file: &ParsedFile<'_>| {
        let documents = file
            .documents
            .iter()
            .filter(|document| !file.strangers.contains(&document.index));
        documents
            .filter(|document| document.tree.root().is_none())
            .count()
    };
    let empty: usize = files.iter().map(|file| unread(file)).sum();
    Summary {
        files: files.len(),
        documents: landscape.all().len() + landscape.patches.len() + landscape.others.len() + empty,
        errors: count(Severity::Error),
        warnings: count(Severity::Warning),
        notes: count(Severity::Note),
        fixable: Fixable::of(findings),
        ..Summary::default()
    }
}
