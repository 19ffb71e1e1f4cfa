//! Decides whether the base revision of an object has a finding too.

use std::collections::HashMap;

use cpcap_base::diagnostic::{DiagnosticKind, MistakeKind};
use cpcap_base::finding::Finding;
use cpcap_base::model::object::list_item_path;
use cpcap_base::model::path::FieldPath;

use crate::rules::find_diagnostic_kind;

/// What is known about the manifest of an object in the two revisions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ManifestState {
    Untouched,
    PossiblyEdited,
}

/// Identifies a finding among those of its rule and object.
#[derive(PartialEq, Eq, Hash)]
enum Identity<'f> {
    /// Survives edits elsewhere in the object.
    Anchor(&'f str),
    /// Survives a different notation, such as a renderer's.
    Message(FieldPath, &'f str),
    /// Survives a wording that depends on other objects. An edit could put another mistake there.
    Value(FieldPath, Option<&'f str>),
}

const IDENTITIES: usize = 3;

fn list_identities(finding: &Finding, state: ManifestState) -> [Option<Identity<'_>>; IDENTITIES] {
    let field = finding.field.below(&list_item_path(&finding.field));
    let field = FieldPath::of(field.unwrap_or_default());
    [
        (!finding.anchor.is_empty()).then_some(Identity::Anchor(&finding.anchor)),
        Some(Identity::Message(field.clone(), &finding.message)),
        (state == ManifestState::Untouched)
            .then_some(Identity::Value(field, finding.value.as_deref())),
    ]
}

/// Returns, for each of the `findings` of one object, the position of the same finding in `base`.
/// A position is returned twice only if its members are now split among several findings.
pub fn find_in_base(
    findings: &[&Finding],
    base: &[&Finding],
    state: ManifestState,
) -> Vec<Option<usize>> {
    let mut candidates: HashMap<_, Vec<usize>> = HashMap::new();
    for (position, finding) in base.iter().enumerate().rev() {
        for identity in list_identities(finding, state).into_iter().flatten() {
            candidates.entry((finding.rule, identity)).or_default().push(position);
        }
    }
    let mut identities: Vec<_> =
        findings.iter().map(|finding| list_identities(finding, state)).collect();
    let mut positions = vec![None; findings.len()];
    let mut is_taken = vec![false; base.len()];
    for rank in 0..IDENTITIES {
        for ((finding, by_rank), found) in findings.iter().zip(&mut identities).zip(&mut positions)
        {
            if found.is_none()
                && let Some(identity) = by_rank[rank].take()
                && let Some(equal) = candidates.get_mut(&(finding.rule, identity))
                && let Some(position) =
                    std::iter::from_fn(|| equal.pop()).find(|position| !is_taken[*position])
            {
                is_taken[position] = true;
                *found = Some(position);
            }
        }
    }
    for (finding, found) in findings.iter().zip(&mut positions) {
        if found.is_none() || is_about_unusable_members(finding) {
            *found = find_members(finding, base);
        }
    }
    positions
}

/// Each entry that becomes unusable is news, even if the base has the finding for other entries.
fn is_about_unusable_members(finding: &Finding) -> bool {
    !finding.members.is_empty()
        && find_diagnostic_kind(finding.rule) == DiagnosticKind::Mistake(MistakeKind::Unusable)
}

/// A finding is located at its first member, so it moves if the change repairs that one. It is not
/// new as long as the base reports all its members.
fn find_members(finding: &Finding, base: &[&Finding]) -> Option<usize> {
    let first = finding.members.first()?;
    let mut positions: HashMap<&str, usize> = HashMap::new();
    for (position, old) in base.iter().enumerate().filter(|(_, old)| old.rule == finding.rule) {
        positions.extend(old.members.iter().map(|name| (name.as_str(), position)));
    }
    let has_all = finding.members.iter().all(|name| positions.contains_key(name.as_str()));
    if has_all { positions.get(first.as_str()).copied() } else { None }
}
