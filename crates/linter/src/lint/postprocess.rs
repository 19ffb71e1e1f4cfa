//! Filters, suppresses and counts findings, then reports unused suppressions and baseline
//! entries.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::{DecodedObject, Landscape, OtherKind, ParsedFile};
use cpcap_analysis::messages::variants::suggest_migration;
use cpcap_base::config::baseline::Baseline;
use cpcap_base::config::{ProviderRules, Settings, selector_specificity};
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity, Subject};
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Sources};

use super::input_settings::{InputBaseline, record_origin_files};
use super::inputs::{list_commented_inputs, parse_inputs};
use super::verdicts::{FilterReason, FindingTracker};
use super::{Implications, LintOutcome, NotShown, ParserCounts, SkippedDocument, Summary};
use crate::rules::design::capability_in_version_suffix;
use crate::rules::{self, BaselineView, Rule, RuleCheck, RuleRole, SuppressionView};
use crate::suppress::{
    SelectorState, Suppression, SuppressionIndex, SuppressionScope, anchor_findings,
};

/// Builds the outcome of a run. `partial` holds the documents that were only partly validated,
/// because of a rejection or missing information.
pub(super) fn build_outcome(
    snapshot: &Snapshot<'_>,
    stored: &Landscape<'_>,
    partial: &BTreeSet<(FileId, usize)>,
    mut findings: Vec<Finding>,
    settings: &Settings,
) -> (LintOutcome, FindingTracker) {
    let sources = snapshot.sources;
    let landscape = snapshot.input;
    let context = snapshot.context;
    let files = landscape.files();
    let selection = &settings.choice;
    let is_selected = |finding: &Finding| selection.shows_finding(finding);
    let all_files = [files, context.files(), stored.files()].concat();
    let objects = landscape.all();
    let tracked = settings.answers.then_some(&objects[..]);
    let mut tracker = FindingTracker::new(tracked, &findings);
    // Without the rules of its provider, no object is known to pass the webhook.
    let mut implications = if settings.provider_rules == ProviderRules::Off {
        Implications::default()
    } else {
        Implications::new(&findings, &objects, partial)
    };
    implications.incomplete_files = partial.iter().map(|(file, _)| *file).collect();
    anchor_findings(&mut findings, all_files.iter().copied());
    record_origin_files(&mut findings, selection, sources);
    findings.retain(is_selected);
    tracker.record_filter(&findings, FilterReason::NotSelected);
    drop_rejected_shadows(&mut findings);
    tracker.recount(&findings);
    let items = objects.iter().copied().chain(&landscape.patches).chain(&context.items);
    let commented =
        if settings.silences { list_commented_inputs(files, sources) } else { Vec::new() };
    let inputs = parse_inputs(sources, commented.iter().map(|data| data.file));
    let mut suppressions = if settings.silences {
        SuppressionIndex::new(
            files.iter().chain(context.files()).copied().chain(&inputs),
            items,
            sources,
        )
    } else {
        SuppressionIndex::default()
    };
    let mut ignored = remove_in_either_form(&mut findings, |findings| {
        suppressions.remove_suppressed(findings, sources)
    });
    if !inputs.is_empty() {
        ignored += suppressions.remove_suppressed_at_origins(&mut findings, sources);
    }
    tracker.record_filter(&findings, FilterReason::Suppressed);
    let auditor = SuppressionAuditor {
        settings,
        partial,
        has_stored: !stored.files().is_empty(),
        files: files.iter().map(|file| file.file).collect(),
    };
    let mut meta_findings = Vec::new();
    for suppression in &mut suppressions.all {
        if auditor.files.contains(&suppression.place.file) {
            auditor.classify_selectors(suppression);
            run_suppression_rules(suppression, sources, &mut meta_findings);
        } else if let Some(data) = commented.iter().find(|data| data.file == suppression.place.file)
        {
            auditor.classify_selectors(suppression);
            // The comment may be needed for an object that this run has not fully validated.
            if data.is_shared || !partial.is_empty() || feeds_context(data.file, snapshot) {
                suppression.excuse_unused();
            }
            run_suppression_rules(suppression, sources, &mut meta_findings);
        }
    }
    meta_findings.retain(is_selected);
    anchor_findings(&mut meta_findings, all_files.iter().copied().chain(&inputs));
    ignored += suppressions.remove_suppressed(&mut meta_findings, sources);
    findings.append(&mut meta_findings);
    tracker.recount(&findings);
    if let Some(stored) = &settings.baseline {
        let mut baseline = stored.clone();
        let mut of_inputs = InputBaseline::new(stored, sources);
        ignored += remove_in_either_form(&mut findings, |findings| {
            remove_by_either_anchor(findings, |findings| {
                baseline.remove_accepted(findings) + of_inputs.remove_accepted(findings)
            })
        });
        tracker.record_filter(&findings, FilterReason::Suppressed);
        auditor.report_stale_entries(&baseline, &mut meta_findings);
        meta_findings.retain(is_selected);
        findings.append(&mut meta_findings);
        tracker.recount(&findings);
    }
    for finding in &mut findings {
        let severity = selection.finding_severity(finding);
        if severity.is_some() || finding.missing_input.is_some() {
            implications.record(finding);
        }
        finding.severity = severity.unwrap_or(finding.severity);
    }
    rules::yaml::unrendered_template::advise_on_charts(&mut findings, sources);
    implications.migration_advice = advise_on_hidden_variants(&findings, &objects, settings);
    let not_shown = hide_below_level(&mut findings, settings);
    tracker.record_filter(&findings, FilterReason::NotSelected);

    let skipped = list_skipped_documents(landscape);
    let unparsable = count_unparsable(files);
    let summary = Summary {
        documents: objects.len() + landscape.patches.len() + landscape.others.len() + unparsable,
        skipped: skipped.len(),
        unreadable: unparsable + objects.iter().filter(|item| lacks_readable_spec(item)).count(),
        ignored,
        not_shown,
        unknown_release: Some(sources.deployment().release).filter(|release| release.is_unknown()),
        ..Summary::default()
    };
    let outcome = LintOutcome {
        findings,
        implications,
        crowded: find_crowded_files(&objects),
        summary,
        files: files.iter().map(|file| file.file).collect(),
        skipped,
        readers: count_parsers(files),
        ..LintOutcome::default()
    };
    (outcome, tracker)
}

fn feeds_context(input: FileId, snapshot: &Snapshot<'_>) -> bool {
    snapshot
        .context
        .items
        .iter()
        .filter_map(|item| item.source.rendered_from())
        .any(|inputs| inputs.contains(&input))
}

/// Returns the files that contain several objects.
fn find_crowded_files(objects: &[&DecodedObject<'_>]) -> BTreeSet<FileId> {
    let mut seen_files = BTreeSet::new();
    let mut crowded = BTreeSet::new();
    for item in objects {
        if !seen_files.insert(item.file) {
            crowded.insert(item.file);
        }
    }
    crowded
}

/// Lets `remove` match the findings as they are, and then in their former form.
fn remove_in_either_form(
    findings: &mut Vec<Finding>,
    mut remove: impl FnMut(&mut Vec<Finding>) -> usize,
) -> usize {
    let mut count = remove(findings);
    if findings.iter().any(|finding| finding.former.is_some()) {
        swap_former_forms(findings);
        count += remove(findings);
        swap_former_forms(findings);
    }
    count
}

/// Calls `remove` again with the anchors that hide no value, which a baseline may have.
fn remove_by_either_anchor(
    findings: &mut Vec<Finding>,
    mut remove: impl FnMut(&mut Vec<Finding>) -> usize,
) -> usize {
    let mut count = remove(findings);
    if findings.iter().any(|finding| finding.unmasked_anchor.is_some()) {
        swap_anchors(findings);
        count += remove(findings);
        swap_anchors(findings);
    }
    count
}

fn swap_anchors(findings: &mut [Finding]) {
    for finding in findings {
        if let Some(other) = finding.unmasked_anchor.take() {
            finding.unmasked_anchor = Some(std::mem::replace(&mut finding.anchor, other));
        }
    }
}

/// Exchanges the rule and place of each finding with its former ones, if it has any.
fn swap_former_forms(findings: &mut [Finding]) {
    for finding in findings {
        if let Some((rule, place)) = finding.former {
            finding.former = Some((finding.rule, finding.place));
            finding.rule = rule;
            finding.place = place;
        }
    }
}

fn advise_on_hidden_variants(
    findings: &[Finding],
    objects: &[&DecodedObject<'_>],
    settings: &Settings,
) -> Option<String> {
    let mut hidden = findings.iter().filter(|finding| {
        finding.severity < settings.level
            && settings.level < Severity::Error
            && finding.rule == capability_in_version_suffix::RULE.name
            && !settings.choice.selects_finding(finding)
    });
    hidden.find_map(|finding| {
        suggest_migration(&settings.call, objects.iter().find(|item| item.is_meant_by(finding))?)
    })
}

/// Drops `namespaced/shadowed-entry` findings for entries that admission rejects anyway.
fn drop_rejected_shadows(findings: &mut Vec<Finding>) {
    if !findings.iter().any(is_shadow) {
        return;
    }
    let mut rejected: HashSet<(FileId, FieldPath)> = HashSet::new();
    for finding in findings.iter() {
        if finding.origin == Origin::Admission
            && finding.error_type == Some(ErrorType::Forbidden)
            && let Some(entry) = finding.field.parent()
        {
            rejected.insert((finding.place.file, entry));
        }
    }
    findings.retain(|finding| {
        !is_shadow(finding) || !rejected.contains(&(finding.place.file, finding.field.clone()))
    });
}

fn is_shadow(finding: &Finding) -> bool {
    rules::role(finding.rule) == Some(RuleRole::Shadow)
}

/// Removes and counts the findings below the minimum severity.
fn hide_below_level(findings: &mut Vec<Finding>, settings: &Settings) -> NotShown {
    let mut count = NotShown::default();
    findings.retain(|finding| {
        let shown = finding.severity >= settings.level || settings.choice.selects_finding(finding);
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
pub fn sort_findings(findings: &mut [Finding], sources: &Sources) {
    let key = |finding: &Finding| {
        let file = sources.get(finding.place.file).name();
        let position = (finding.subject.document, finding.place.span);
        (file, position, finding.follows, finding.rule)
    };
    findings.stable_sort_by(|a, b| {
        (key(a), &a.field, a.display_message()).cmp(&(key(b), &b.field, b.display_message()))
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

fn list_skipped_documents(landscape: &Landscape<'_>) -> Vec<SkippedDocument> {
    let mut skipped = Vec::new();
    for other in &landscape.others {
        if let OtherKind::Foreign(foreign) = &other.what {
            skipped.push(SkippedDocument {
                file: other.file,
                document: other.document.index,
                api_version: foreign.api_version.map(str::to_owned),
                kind: foreign.kind.map(str::to_owned),
            });
        }
    }
    skipped
}

fn run_suppression_rules(suppression: &Suppression, sources: &Sources, out: &mut Vec<Finding>) {
    let file = suppression.place.file;
    let subject = match &suppression.reach {
        SuppressionScope::Object { subject, .. } => Arc::clone(subject),
        SuppressionScope::Line(_) | SuppressionScope::File => {
            Arc::new(Subject { document: suppression.document, ..Subject::default() })
        }
    };
    let view = SuppressionView { silence: suppression, source: sources.get(file) };
    for rule in rules::all() {
        if let RuleCheck::Silence(check) = rule.check {
            check(&view, &mut rule.text_reporter(file, &subject, &FieldPath::ROOT, out));
        }
    }
}

/// Finds suppressions and baseline entries that are certainly unused.
struct SuppressionAuditor<'a> {
    settings: &'a Settings,
    partial: &'a BTreeSet<(FileId, usize)>,
    has_stored: bool,
    /// The linted files, excluding the context.
    files: BTreeSet<FileId>,
}

impl SuppressionAuditor<'_> {
    fn is_conclusive(&self, rule: &Rule) -> bool {
        rule.is_conclusive(self.settings, self.has_stored)
    }

    fn is_partial(&self, file: FileId, document: Option<usize>) -> bool {
        let first = document.unwrap_or(0);
        let last = document.unwrap_or(usize::MAX);
        let mut documents = self.partial.range((file, first)..=(file, last));
        documents.next().is_some()
    }

    /// Whether all findings that a rule has in a file are known and selected.
    fn has_checked_file(&self, rule: &Rule, file: FileId) -> bool {
        self.is_conclusive(rule)
            && self.settings.choice.shows(rule.name, file)
            && !self.is_partial(file, None)
    }

    /// Classifies each selector that suppressed nothing as unknown, unused or not checked.
    fn classify_selectors(&self, suppression: &mut Suppression) {
        let file = suppression.place.file;
        let document =
            (!matches!(suppression.reach, SuppressionScope::File)).then_some(suppression.document);
        for selector in &mut suppression.selectors {
            if selector.state == SelectorState::Used {
                continue;
            }
            let mut named = rules::all()
                .filter(|rule| selector_specificity(&selector.text, rule.name).is_some())
                .peekable();
            let is_known = named.peek().is_some();
            let conclusive: Vec<&Rule> = named.filter(|rule| self.is_conclusive(rule)).collect();
            let is_shown = |rule: &&Rule| self.settings.choice.shows(rule.name, file);
            let is_checked = !conclusive.is_empty()
                && !self.is_partial(file, document)
                && conclusive.iter().all(is_shown);
            selector.state = match (is_known, is_checked) {
                (false, _) => SelectorState::Unknown,
                (true, true) => SelectorState::Unused,
                (true, false) => SelectorState::NotJudged,
            };
        }
    }

    /// Reports the entries of a baseline that match no finding.
    fn report_stale_entries(&self, baseline: &Baseline, out: &mut Vec<Finding>) {
        let subject = Arc::new(Subject::default());
        let linted = baseline.names.iter().filter(|(file, _)| self.files.contains(file));
        let named: HashMap<&str, FileId> =
            linted.map(|(file, name)| (name.as_str(), *file)).collect();
        for (entry, (count, span)) in &baseline.accepted {
            let Some(&file) = named.get(entry.file.as_str()) else {
                continue;
            };
            if rules::find(&entry.rule).is_some_and(|rule| !self.has_checked_file(rule, file)) {
                continue;
            }
            let view = BaselineView { entry, count: *count, span: *span };
            let before = out.len();
            for rule in rules::all() {
                if let RuleCheck::Baseline(check) = rule.check {
                    check(
                        &view,
                        &mut rule.text_reporter(baseline.file, &subject, &FieldPath::ROOT, out),
                    );
                }
            }
            for finding in &mut out[before..] {
                finding.anchor = format!("{} {} {}", entry.file, entry.rule, entry.at);
            }
        }
    }
}

/// Counts the documents that yield no object because they cannot be parsed.
fn lacks_readable_spec(item: &DecodedObject<'_>) -> bool {
    !item.unread.is_empty() && item.unread.covers(&"spec".into())
}

fn count_unparsable(files: &[&ParsedFile<'_>]) -> usize {
    let documents = files.iter().flat_map(|file| {
        file.documents.iter().filter(|document| !file.strangers.contains(&document.index))
    });
    documents.filter(|document| document.tree.root().is_none()).count()
}
