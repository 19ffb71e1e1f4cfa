//! Code actions: quick fixes, fix-all, suppression comments and profile refactorings.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec, ParsedFile};
use cpcap_analysis::messages;
use cpcap_analysis::uses::{self, EntryKey, EntryKind};
use cpcap_base::finding::{Edit, Finding};
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_base::source::Span;
use cpcap_base::text::detect_newline;
use cpcap_ops::lint::fix::{Patch, is_kept};
use cpcap_ops::retire::{DEFAULT_NOTICE_SECONDS, next_midnight, with_expiration_date};
use lsp_types::{CodeAction, CodeActionKind, Command, Diagnostic, Range, TextEdit};
use serde_json::json;

use super::positions::touches_cursor;
use super::workspace_edit::{DocumentUris, build_workspace_edit, to_text_edits};
use super::{DocumentAnalysis, PositionConverter};

/// A code action request.
#[derive(Clone, Copy)]
pub(crate) struct ActionRequest<'a> {
    /// The selected range.
    pub range: Range,
    /// The requested action kinds, or `None` for all.
    pub only: Option<&'a [CodeActionKind]>,
    /// Maps files to URIs.
    pub names: &'a dyn DocumentUris,
    /// The diagnostics that the client shows in the range.
    pub shown: &'a [Diagnostic],
    /// Whether the user invoked the request, rather than the editor on a cursor move.
    pub by_person: bool,
    /// Whether the client can open rule documentation.
    pub shows_pages: bool,
}

/// The command that opens a rule's documentation. Its argument is the rule name.
pub(crate) const SHOW_PAGE: &str = "cpcap.showRulePage";

/// Expensive rewrites that need the whole workspace folder, computed on demand.
pub(crate) struct FileRewrites<'a> {
    /// Returns the file with all safe fixes applied.
    pub fixed: &'a dyn Fn() -> Option<String>,
    /// Returns the file with its profiles migrated.
    pub migrated: &'a dyn Fn() -> Option<String>,
}

/// Limits the findings per response, to keep the menu usable.
const MAX_FINDINGS: usize = 50;

/// The action kind that applies all safe fixes in a file.
pub(crate) const FIX_ALL: CodeActionKind = CodeActionKind::new("source.fixAll.cpcap");

/// The code actions for a range. `findings` pairs each finding in the file with its diagnostic.
pub(crate) fn actions(
    request: &ActionRequest<'_>,
    findings: &[(&Finding, Diagnostic)],
    analysis: &DocumentAnalysis<'_>,
    rewriters: &FileRewrites<'_>,
) -> Vec<CodeAction> {
    let file = analysis.file;
    let positions = analysis.positions;
    let build_edit = |edits| build_workspace_edit(request.names, vec![(file.file, edits)]);
    let span = positions.span(request.range);
    let is_here = |(finding, diagnostic): &&(&Finding, Diagnostic)| {
        let finding_span = finding.place.span;
        finding_span.start <= span.end
            && span.start <= finding_span.end
            && request.covers_diagnostic(diagnostic)
    };
    let selected: Vec<&(&Finding, Diagnostic)> = if request.wants(&CodeActionKind::QUICKFIX) {
        findings.iter().filter(is_here).take(MAX_FINDINGS).collect()
    } else {
        Vec::new()
    };
    if request.names.find_protection(file.file).is_some() {
        return documentation_actions(request, &selected);
    }
    let mut actions = Vec::new();
    for ((finding, diagnostic), comment) in selected.iter().zip(suppression_edits(&selected, file))
    {
        let quick_fix = |title: String, edits: &[Edit], is_preferred: bool| CodeAction {
            title,
            kind: Some(CodeActionKind::QUICKFIX),
            diagnostics: Some(vec![diagnostic.clone()]),
            edit: Some(build_edit(to_text_edits(edits, positions))),
            is_preferred: Some(is_preferred),
            ..CodeAction::default()
        };
        if let Some(fix) = &finding.fix {
            let title = match escape_line(&fix.title) {
                title if fix.safe => title.into_owned(),
                title => format!("{title} (unsafe: review the result)"),
            };
            actions.push(quick_fix(title, &fix.edits, fix.safe));
        }
        if let Some(comment) = comment {
            let title = format!("suppress {} for this line", finding.rule);
            actions.push(quick_fix(title, &[comment], false));
        }
    }
    let mut actions = merge_duplicates(actions);
    actions.extend(documentation_actions(request, &selected));
    let has_safe =
        findings.iter().any(|(finding, _)| finding.fix.as_ref().is_some_and(|fix| fix.safe));
    // Automatic requests get fix-all only if they ask for that kind, as editors do on save.
    if has_safe
        && (request.by_person || request.only.is_some())
        && request.wants(&FIX_ALL)
        && let Some(text) = (rewriters.fixed)()
    {
        actions.push(CodeAction {
            title: "apply all safe cpcap fixes".to_owned(),
            kind: Some(FIX_ALL),
            edit: Some(build_edit(minimal_edit(positions, &text))),
            ..CodeAction::default()
        });
    }
    if request.by_person && request.wants(&CodeActionKind::REFACTOR_REWRITE) {
        let rewrites = build_expiration_rewrites(analysis, span);
        let migration = find_migration_title(analysis, span)
            .and_then(|title| Some((title, (rewriters.migrated)()?)));
        actions.extend(rewrites.into_iter().chain(migration).map(|(title, text)| CodeAction {
            title: escape_line(&title).into_owned(),
            kind: Some(CodeActionKind::REFACTOR_REWRITE),
            edit: Some(build_edit(minimal_edit(positions, &text))),
            ..CodeAction::default()
        }));
    }
    actions
}

/// Merges identical actions, which occur when a parent and its children share a finding.
fn merge_duplicates(actions: Vec<CodeAction>) -> Vec<CodeAction> {
    let mut merged: Vec<CodeAction> = Vec::new();
    for action in actions {
        let is_same =
            |other: &&mut CodeAction| other.title == action.title && other.edit == action.edit;
        match merged.iter_mut().find(is_same) {
            Some(existing) => {
                let diagnostics = existing.diagnostics.get_or_insert_default();
                for diagnostic in action.diagnostics.unwrap_or_default() {
                    if !diagnostics.contains(&diagnostic) {
                        diagnostics.push(diagnostic);
                    }
                }
            }
            None => merged.push(action),
        }
    }
    merged
}

/// One action per rule that opens its documentation.
fn documentation_actions(
    request: &ActionRequest<'_>,
    findings: &[&(&Finding, Diagnostic)],
) -> Vec<CodeAction> {
    if !request.shows_pages {
        return Vec::new();
    }
    let mut by_rule: BTreeMap<&str, Vec<Diagnostic>> = BTreeMap::new();
    for (finding, diagnostic) in findings {
        let listed = by_rule.entry(finding.rule).or_default();
        listed.push(diagnostic.clone());
    }
    let action = |(rule, diagnostics): (&str, Vec<Diagnostic>)| {
        let title = format!("show documentation for {rule}");
        CodeAction {
            title: title.clone(),
            kind: Some(CodeActionKind::QUICKFIX),
            diagnostics: Some(diagnostics),
            command: Some(Command {
                title,
                command: SHOW_PAGE.to_owned(),
                arguments: Some(vec![json!(rule)]),
            }),
            is_preferred: Some(false),
            ..CodeAction::default()
        }
    };
    by_rule.into_iter().map(action).collect()
}

/// Offers the first step of `cpcap retire` for a version without an expiration date. Returns titles
/// and new file contents.
fn build_expiration_rewrites(analysis: &DocumentAnalysis<'_>, span: Span) -> Vec<(String, String)> {
    let now = analysis.settings.now;
    let date = next_midnight(Time::from_unix(now.unix().saturating_add(DEFAULT_NOTICE_SECONDS)));
    let texts = (analysis.sources, analysis.files);
    let mut rewrites = Vec::new();
    for item in &analysis.items {
        let ObjectSpec::CloudProfile(profile) = &item.body else {
            continue;
        };
        let kubernetes = profile.kubernetes_versions.iter().map(|version| {
            let key = (EntryKind::KubernetesVersion, "");
            (key, version)
        });
        let images = profile.machine_images.iter().flat_map(|image| {
            let key = (EntryKind::ImageVersion, *image.name);
            image.versions.iter().map(move |version| (key, &version.expirable))
        });
        for ((kind, image), version) in kubernetes.chain(images) {
            let entry_span = version.node.map(|node| item.document.tree.span(node));
            let key = EntryKey { what: kind, image, name: *version.version };
            if entry_span.is_some_and(|entry_span| touches_cursor(entry_span, span.start))
                && let Some(text) = with_expiration_date(item, key, date, texts, analysis.settings)
            {
                let title = format!(
                    "deprecate {} and set it to expire on {}",
                    uses::entry_title(key),
                    date.date()
                );
                rewrites.push((title, text));
            }
        }
    }
    rewrites
}

/// The title of the migration action, if the cursor is in a legacy profile.
fn find_migration_title(analysis: &DocumentAnalysis<'_>, span: Span) -> Option<String> {
    let profiles = analysis.items.iter().filter(|item| item.body.profile().is_some());
    let is_legacy = |item: &&&DecodedObject<'_>| match &item.body {
        ObjectSpec::CloudProfile(profile) => profile.machine_capabilities.is_empty(),
        ObjectSpec::NamespacedCloudProfile(child) => {
            let mut versions =
                child.spec.machine_images.iter().flat_map(|image| image.versions.iter());
            versions.all(|version| version.capability_flavors.is_empty())
        }
        ObjectSpec::Shoot(_) => false,
    };
    let is_here = |item: &&&DecodedObject<'_>| {
        touches_cursor(item.document.tree.span(item.object.node), span.start)
    };
    let selected = profiles.clone().filter(is_legacy).find(is_here)?;
    Some(match profiles.count() {
        1 => format!("migrate {} to capabilities", messages::describe_object(selected)),
        _ => "migrate all profiles in this file to capabilities".to_owned(),
    })
}

impl ActionRequest<'_> {
    /// Whether the client requested this kind or one of its dotted prefixes.
    fn wants(&self, kind: &CodeActionKind) -> bool {
        self.only.is_none_or(|only| {
            only.iter().any(|wanted| {
                let rest = kind.as_str().strip_prefix(wanted.as_str());
                rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
            })
        })
    }

    /// Whether the request covers a diagnostic. If it lists none from cpcap, it covers all.
    fn covers_diagnostic(&self, finding: &Diagnostic) -> bool {
        let is_ours = |other: &&Diagnostic| other.source == finding.source;
        let mut shown = self.shown.iter().filter(is_ours).peekable();
        let is_same = |other: &Diagnostic| {
            other.code == finding.code
                && other.range.start <= finding.range.end
                && finding.range.start <= other.range.end
        };
        shown.peek().is_none() || shown.any(is_same)
    }
}

/// A single edit that replaces everything between the common prefix and suffix.
fn minimal_edit(positions: PositionConverter<'_>, new: &str) -> Vec<TextEdit> {
    let old = positions.source().text();
    let same = |(old_char, new_char): &(char, char)| old_char == new_char;
    let size = |(old_char, _): (char, char)| old_char.len_utf8();
    let start: usize = old.chars().zip(new.chars()).take_while(same).map(size).sum();
    let left = &old[start..];
    let right = &new[start..];
    let end: usize = left.chars().rev().zip(right.chars().rev()).take_while(same).map(size).sum();
    let span = Span::new(start, old.len() - end);
    let text = new[start..new.len() - end].to_owned();
    vec![TextEdit::new(positions.range(span), text)]
}

/// For each finding, an edit that inserts a suppression comment above it. `None` in JSON, or if the
/// comment would change the document's meaning.
fn suppression_edits(
    findings: &[&(&Finding, Diagnostic)],
    file: &ParsedFile<'_>,
) -> Vec<Option<Edit>> {
    let comment = |(finding, _): &&(&Finding, Diagnostic)| build_suppression_comment(finding, file);
    let edits: Vec<Option<Edit>> = findings.iter().map(comment).collect();
    // Only a comment's position affects parsing, so verify each position once.
    let places: BTreeMap<Span, &Edit> =
        edits.iter().flatten().map(|comment| (comment.span, comment)).collect();
    let places: Vec<&Edit> = places.into_values().collect();
    let kept = safe_positions(&places, file);
    let is_kept = |edit: &Edit| kept.contains(&edit.span);
    edits.into_iter().map(|edit| edit.filter(is_kept)).collect()
}

fn build_suppression_comment(finding: &Finding, file: &ParsedFile<'_>) -> Option<Edit> {
    let source = file.source;
    let offset = finding.place.span.start;
    if file.documents.iter().any(|document| document.json && touches_cursor(document.span, offset))
    {
        return None;
    }
    let line = source.line_span(source.line_index(offset));
    let text = source.slice(line);
    let indent = text.len() - text.trim_start_matches(' ').len();
    let end = detect_newline(source.text());
    Some(Edit {
        span: Span::at(line.start as usize),
        text: format!("{:indent$}# cpcap: ignore[{}]{end}", "", finding.rule),
    })
}

/// The positions at which a comment is harmless. Tries all at once, which usually succeeds, and
/// bisects otherwise.
fn safe_positions(lines: &[&Edit], file: &ParsedFile<'_>) -> BTreeSet<Span> {
    if lines.is_empty() {
        return BTreeSet::new();
    }
    if preserves_meaning(lines, file) {
        return lines.iter().map(|line| line.span).collect();
    }
    let (first, rest) = lines.split_at(lines.len() / 2);
    if first.is_empty() {
        return BTreeSet::new();
    }
    let mut spans = safe_positions(first, file);
    spans.extend(safe_positions(rest, file));
    spans
}

fn preserves_meaning(lines: &[&Edit], file: &ParsedFile<'_>) -> bool {
    #[cfg(test)]
    READINGS.set(READINGS.get() + 1);
    let Some(patch) = Patch::new(lines.iter().copied()) else {
        return false;
    };
    let new = patch.apply(file.text);
    new.is_some_and(|new| is_kept(file.text, &file.documents, &patch, &new))
}

#[cfg(test)]
std::thread_local! {
    /// The number of times a file was reparsed to verify comments.
    pub(crate) static READINGS: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}
