//! Tells which of the repairs in one trial has removed a finding.

use std::cmp::Reverse;
use std::collections::HashMap;

use cpcap_base::finding::{CauseKey, Finding, SubjectId};
use cpcap_base::source::{FileId, Place};

use super::objects::Objects;

/// What a repair can share with a finding that it removes.
#[derive(PartialEq, Eq, Hash)]
enum Scope<'f> {
    Finding(CauseKey<'f>),
    Object(SubjectId),
    Document(FileId, usize),
    Namespace(&'f str),
}

pub(super) struct Attribution<'f> {
    /// The finding of each repair.
    causes: Vec<&'f Finding>,
    positions: HashMap<Scope<'f>, Vec<usize>>,
}

impl<'f> Attribution<'f> {
    pub(super) fn new(causes: Vec<&'f Finding>) -> Self {
        let mut positions: HashMap<_, Vec<usize>> = HashMap::new();
        for (position, cause) in causes.iter().copied().enumerate() {
            let scopes =
                [Scope::Finding(cause.key()), Scope::Object(cause.subject_id()), locate(cause)];
            for scope in scopes.into_iter().chain(find_namespace(cause)) {
                positions.entry(scope).or_default().push(position);
            }
        }
        Self { causes, positions }
    }

    /// Returns the position of the nearest repair in the finding's object, or else in the profiles
    /// that it uses. Returns `None` if several objects are repaired, and it is related to none.
    pub(super) fn find_repair(
        &self,
        finding: &'f Finding,
        objects: &Objects<'_, '_>,
    ) -> Option<usize> {
        if self.causes.len() == 1 {
            return Some(0);
        }
        let mut lineage = objects.list_lineage(finding);
        lineage.reverse();
        let mut scopes =
            Vec::from_iter(finding.cause.as_ref().map(|cause| Scope::Finding(cause.key())));
        scopes.extend(lineage.iter().map(|item| Scope::Object(item.subject_id())));
        // A syntax error names no object, and a Shoot does not find a profile that has lost its name.
        scopes.push(locate(finding));
        scopes.extend(lineage.iter().map(|item| Scope::Document(item.file, item.document.index)));
        scopes.extend(find_namespace(finding));
        let Some(positions) = scopes.iter().find_map(|scope| self.positions.get(scope)) else {
            let is_one_document =
                self.positions[&locate(self.causes[0])].len() == self.causes.len();
            return is_one_document.then_some(0);
        };
        positions.iter().copied().min_by_key(|position| {
            let cause = self.causes[*position];
            (Reverse(count_shared_steps(finding, cause)), measure_distance(finding, cause.place))
        })
    }
}

fn locate(finding: &Finding) -> Scope<'_> {
    Scope::Document(finding.place.file, finding.subject.document)
}

fn find_namespace(finding: &Finding) -> Option<Scope<'_>> {
    finding.subject.namespace.as_deref().map(Scope::Namespace)
}

/// The last key of one entry is nearer to the start of the next entry than to its own.
fn count_shared_steps(finding: &Finding, cause: &Finding) -> usize {
    let steps = finding.field.steps().iter().zip(cause.field.steps());
    steps.take_while(|(step, other)| step == other).count()
}

/// Measures from the finding, or from its first label in the file of the `cause`.
fn measure_distance(finding: &Finding, cause: Place) -> u32 {
    let labels = finding.related.iter().map(|label| label.place);
    let place = [finding.place].into_iter().chain(labels).find(|place| place.file == cause.file);
    place.map_or(u32::MAX, |place| place.span.start.abs_diff(cause.span.start))
}
