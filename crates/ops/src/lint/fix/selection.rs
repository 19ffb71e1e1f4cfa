//! Selects a deterministic set of non-overlapping fixes. An anchored value is only edited if every
//! alias of it needs the same fix.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_base::finding::{Edit, Finding};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Sources, Span};
use cpcap_base::yaml::{self, NodeKind};
use cpcap_edit::patch::{Patch, spans_conflict};
use cpcap_linter::rules::change::version_drift;

/// A fix and the findings that it resolves.
#[derive(Clone, Debug)]
pub(super) struct FixCandidate<'f> {
    pub file: FileId,
    pub edits: &'f [Edit],
    /// The indices of the findings that have this fix.
    pub findings: Vec<usize>,
}

/// Identifies a finding across rounds.
pub(super) type FindingKey = (FileId, &'static str, FieldPath, String);

pub(super) fn finding_key(finding: &Finding) -> FindingKey {
    (finding.place.file, finding.rule, finding.field.clone(), finding.message.clone())
}

pub fn is_drift(finding: &Finding) -> bool {
    finding.rule == version_drift::RULE.name
}

/// Selects fixes in the order of their findings, safe ones first.
pub(super) fn select_fixes<'f>(
    findings: &'f [Finding],
    sources: &Sources,
    files: &BTreeSet<FileId>,
    with_unsafe: bool,
    rejected: &BTreeSet<FindingKey>,
) -> Vec<FixCandidate<'f>> {
    let mut chosen: Vec<FixCandidate<'f>> = Vec::new();
    let mut by_edits: HashMap<(FileId, EditSignature<'_>), usize> = HashMap::new();
    let mut taken: BTreeMap<FileId, BTreeSet<Span>> = BTreeMap::new();
    let mut shared: BTreeMap<FileId, Vec<Vec<AliasedValue>>> = BTreeMap::new();
    let by_rule = group_by_rule(findings);
    let levels: &[bool] = if with_unsafe { &[true, false] } else { &[true] };
    for safe in levels {
        for (index, finding) in findings.iter().enumerate() {
            let file = finding.place.file;
            let Some(fix) =
                finding.fix.as_ref().filter(|fix| fix.safe == *safe && !fix.edits.is_empty())
            else {
                continue;
            };
            if !files.contains(&file) || rejected.contains(&finding_key(finding)) {
                continue;
            }
            let edits = (file, edit_signature(&fix.edits));
            if let Some(position) = by_edits.get(&edits) {
                chosen[*position].findings.push(index);
                continue;
            }
            let taken = taken.entry(file).or_default();
            if Patch::new(&fix.edits).is_none()
                || fix.edits.iter().any(|edit| is_taken(taken, edit.span))
            {
                continue;
            }
            let text = sources.get(file).text();
            let shared = shared.entry(file).or_insert_with(|| find_aliased_values(text));
            let shared = shared.get(finding.subject.document).map_or(&[][..], Vec::as_slice);
            if !all_aliases_need_fix(finding, &fix.edits, shared, &by_rule) {
                continue;
            }
            taken.extend(fix.edits.iter().map(|edit| edit.span));
            by_edits.insert(edits, chosen.len());
            chosen.push(FixCandidate { file, edits: &fix.edits, findings: vec![index] });
        }
    }
    chosen
}

/// The replaced bytes and their replacements, in order.
type EditSignature<'f> = Vec<(Span, &'f str)>;

fn edit_signature(edits: &[Edit]) -> EditSignature<'_> {
    let mut edits: Vec<_> = edits.iter().map(|edit| (edit.span, edit.text.as_str())).collect();
    edits.sort_unstable();
    edits
}

/// The selected spans are disjoint, so only the nearest ones can conflict.
fn is_taken(taken: &BTreeSet<Span>, span: Span) -> bool {
    let last = Span { start: span.end, end: u32::MAX };
    taken.range(..=last).rev().take(3).any(|other| spans_conflict(*other, span))
}

/// An anchored value and its aliases.
#[derive(Debug)]
pub(super) struct AliasedValue {
    pub span: Span,
    aliases: Vec<Span>,
}

/// Returns the aliased values of each document.
pub(super) fn find_aliased_values(text: &str) -> Vec<Vec<AliasedValue>> {
    if !text.contains('&') {
        return Vec::new();
    }
    let mut documents = Vec::new();
    for document in yaml::read(text) {
        let tree = &document.tree;
        let mut aliases: BTreeMap<_, Vec<Span>> = BTreeMap::new();
        for id in tree.ids() {
            if let NodeKind::Alias(Some(target)) = tree.node(id).kind {
                aliases.entry(target).or_default().push(tree.span(id));
            }
        }
        documents.push(
            aliases
                .into_iter()
                .map(|(target, aliases)| AliasedValue { span: tree.span(target), aliases })
                .collect(),
        );
    }
    documents
}

/// The findings by rule, file and document.
type FindingsByRule<'f> = BTreeMap<(&'static str, FileId, usize), Vec<&'f Finding>>;

fn group_by_rule(findings: &[Finding]) -> FindingsByRule<'_> {
    let mut by_rule: FindingsByRule<'_> = BTreeMap::new();
    for finding in findings {
        by_rule
            .entry((finding.rule, finding.place.file, finding.subject.document))
            .or_default()
            .push(finding);
    }
    by_rule
}

/// Whether every place that an edit would change has the same finding.
fn all_aliases_need_fix(
    finding: &Finding,
    edits: &[Edit],
    shared: &[AliasedValue],
    by_rule: &FindingsByRule<'_>,
) -> bool {
    let edited_values: Vec<&AliasedValue> = shared
        .iter()
        .filter(|shared| {
            edits.iter().any(|edit| {
                edit.span.start <= shared.span.end && shared.span.start <= edit.span.end
            })
        })
        .collect();
    let [value] = edited_values[..] else {
        return edited_values.is_empty();
    };
    let same = |other: &&&Finding| {
        let edits_too = other
            .fix
            .as_ref()
            .is_some_and(|fix| edit_signature(&fix.edits) == edit_signature(edits));
        edits_too || value.aliases.contains(&other.place.span)
    };
    let same_rule = by_rule
        .get(&(finding.rule, finding.place.file, finding.subject.document))
        .map_or(&[][..], Vec::as_slice);
    let others = same_rule.iter().filter(same);
    let fields: HashSet<&FieldPath> = others.map(|other| &other.field).collect();
    fields.len() > value.aliases.len()
}
