//! Finds the list entries that an extra dash splits in two.
//!
//! The document is still valid YAML, and each half lacks the fields of the other. Real entries of a
//! list share at least their name key, so two neighbours without a common key are one entry.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::finding::{Edit, ErrorType, Finding, Origin, Repair, Severity};
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Place, Span};
use cpcap_base::yaml::{NodeId, Tree};

use super::{Files, Symptom};
use crate::rules::provider::overwritten_flavors;

const NAME_KEYS: [&str; 2] = ["name", "version"];

struct SplitEntry<'t> {
    halves: [NodeId; 2],
    dash: Span,
    /// The key after the dash.
    key: &'t str,
    key_span: Span,
    /// Whether the finding is in the half that has the name.
    is_in_named_half: bool,
}

/// Whether a finding says that an entry lacks something.
pub(super) fn may_be_split(finding: &Finding) -> bool {
    if finding.severity != Severity::Error {
        // The webhook discards these flavors before they are validated.
        return finding.rule == overwritten_flavors::RULE.name;
    }
    !finding.inherited
        && match finding.error_type {
            Some(ErrorType::Required) => true,
            Some(ErrorType::Invalid | ErrorType::NotSupported) => {
                finding.value.as_deref().is_none_or(str::is_empty)
            }
            _ => false,
        }
}

/// Makes one finding of each split entry mark the dash, and gives it a repair.
pub(super) fn explain_split_entries(findings: &mut [Finding], files: &Files<'_, '_>) {
    let symptoms = findings.iter().filter(|finding| Symptom::of(finding).is_some());
    let undecodable: BTreeSet<Place> = symptoms.map(|finding| finding.place).collect();
    let mut splits = Vec::new();
    for finding in findings.iter_mut().filter(|finding| may_be_split(finding)) {
        let split = if finding.rule == overwritten_flavors::RULE.name {
            finding.related.iter().find_map(|label| find_split(label.place, files, &undecodable))
        } else {
            find_split(finding.place, files, &undecodable)
        };
        splits.extend(split.map(|split| (finding, split)));
    }
    splits.stable_sort_by_key(|(finding, split)| {
        let is_about_name =
            finding.field.is_element() || NAME_KEYS.contains(&finding.field.last_name());
        (
            finding.severity != Severity::Error,
            split.is_in_named_half,
            finding.origin != Origin::Static,
            finding.follows,
            !is_about_name,
        )
    });
    let mut explained = HashSet::new();
    for (finding, split) in splits {
        let halves = split.halves.map(|half| (finding.place.file, finding.subject.document, half));
        if halves.iter().all(|half| !explained.contains(half)) {
            explained.extend(halves);
            describe_split(finding, &split);
        }
    }
}

fn describe_split(finding: &mut Finding, split: &SplitEntry<'_>) {
    let key = split.key;
    finding.former = Some((finding.rule, finding.place));
    finding.place.span = split.key_span;
    finding.related.clear();
    finding.explain(format!("The dash before `{key}` starts a new list entry"));
    finding.help =
        Some(format!("replace the dash with a space if `{key}` belongs to the entry above"));
    finding.fix = None;
    finding.repair =
        Some(Repair { file: finding.place.file, edits: vec![Edit::new(split.dash, " ")] });
}

fn find_split<'f>(
    place: Place,
    files: &Files<'f, '_>,
    undecodable: &BTreeSet<Place>,
) -> Option<SplitEntry<'f>> {
    let file = *files.get(&place.file)?;
    let document = file.document_at(place.span.start).filter(|document| !document.incomplete)?;
    let tree = &document.tree;
    let path = FieldPath::at(tree, place.span.start);
    let depth = path.steps().iter().rposition(|step| matches!(step, PathStep::Index(_)))?;
    let entries = tree.items(FieldPath::of(&path.steps()[..depth]).find_node(tree, tree.root()?)?);
    let index = path.steps()[depth].position()?;
    let entry = *entries.get(index)?;
    let above = index.checked_sub(1).map(|above| [entries[above], entry]);
    let below = entries.get(index + 1).map(|below| [entry, *below]);
    let pairs = above.into_iter().chain(below).filter(|pair| are_halves(tree, *pair));
    // People write the name first, but kubectl sorts the keys.
    let halves = pairs.min_by_key(|pair| has_sorted_spec(tree) && !is_sorted(tree, pair))?;
    // An entry with a misspelled or misplaced key may share none with its neighbour either.
    let mut fields = halves.iter().flat_map(|half| tree.written_pairs(*half));
    if fields.any(|(key, _)| undecodable.contains(&Place { span: tree.span(*key), ..place })) {
        return None;
    }
    let (key, _) = *tree.written_pairs(halves[1]).first()?;
    let key_span = tree.span(key);
    let dash =
        file.text.get(..key_span.range().start)?.trim_end_matches(' ').strip_suffix('-')?.len();
    Some(SplitEntry {
        halves,
        dash: Span::new(dash, dash + 1),
        key: tree.key(key),
        key_span,
        is_in_named_half: NAME_KEYS.iter().any(|name| tree.get(entry, name).is_some()),
    })
}

fn are_halves(tree: &Tree<'_>, [first, second]: [NodeId; 2]) -> bool {
    let is_block_map = |half| {
        tree.written_pairs(half)
            .first()
            .is_some_and(|(key, _)| tree.span(*key).start == tree.span(half).start)
    };
    is_block_map(first)
        && is_block_map(second)
        && tree.entries(first).all(|entry| tree.get(second, tree.key(entry.key)).is_none())
}

fn has_sorted_spec(tree: &Tree<'_>) -> bool {
    let spec = tree.root().and_then(|root| tree.get(root, "spec"));
    spec.is_some_and(|spec| is_sorted(tree, &[spec.value]))
}

fn is_sorted(tree: &Tree<'_>, maps: &[NodeId]) -> bool {
    maps.iter().flat_map(|map| tree.written_pairs(*map)).map(|(key, _)| tree.key(*key)).is_sorted()
}
