//! Lints the input again with repairs, and tells which findings are left.

use std::collections::{BTreeMap, HashMap};
use std::hash::Hash;
use std::sync::Arc;

use cpcap_base::finding::{Edit, Finding, Repair, Severity, Subject};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_edit::patch::Patch;

/// Returns all findings of a run in which some files have other contents.
pub(in crate::lint) type Relint<'a> = &'a dyn Fn(&Sources, &[FileId]) -> Vec<Finding>;

/// What identifies a finding in another run.
pub(in crate::lint) struct Identity {
    rule: &'static str,
    severity: Severity,
    subject: Arc<Subject>,
    field: FieldPath,
    value: Option<String>,
    place: Place,
}

impl Identity {
    pub(in crate::lint) fn new(finding: &Finding) -> Self {
        Self {
            rule: finding.rule,
            severity: finding.severity,
            subject: Arc::clone(&finding.subject),
            field: finding.field.clone(),
            value: finding.value.clone(),
            place: finding.place,
        }
    }

    /// Everything but the position in the file.
    fn describe(&self) -> impl Eq + Hash {
        (self.rule, self.place.file, &*self.subject, &self.field, &self.value)
    }

    fn start(&self) -> (FileId, u32) {
        (self.place.file, self.place.span.start)
    }

    /// Where the finding starts once the `patches` are applied.
    fn start_after(&self, patches: &BTreeMap<FileId, Patch<'_>>) -> (FileId, u32) {
        let (file, start) = self.start();
        (file, patches.get(&file).map_or(start, |patch| patch.moved(start)))
    }
}

/// The result of linting with repairs.
pub(super) struct Trial {
    /// For each of the original findings, whether it is still there.
    remains: Vec<bool>,
    /// The findings that only the repaired input has.
    pub uncovered: Vec<Finding>,
    /// The number of all its findings.
    pub findings: usize,
}

impl Trial {
    pub(super) fn has_removed(&self, finding: &Finding) -> bool {
        finding.ordinal.is_some_and(|ordinal| !self.remains[ordinal])
    }

    /// A finding that a trial cannot repeat is neither removed nor kept.
    pub(super) fn has_kept(&self, finding: &Finding) -> bool {
        finding.ordinal.is_some_and(|ordinal| self.remains[ordinal])
    }

    /// Returns `None` if the repairs conflict.
    pub(super) fn run(
        original: &[Identity],
        repairs: &[&Repair],
        sources: &Sources,
        relint: Relint<'_>,
    ) -> Option<Self> {
        let (repaired, patches) = apply_repairs(sources, repairs)?;
        let mut findings = relint(&repaired, &Vec::from_iter(patches.keys().copied()));
        let after: Vec<Identity> = findings.iter().map(Identity::new).collect();
        let mut pairing =
            Pairing { before: vec![false; original.len()], after: vec![false; after.len()] };
        pairing.pair(original.iter().map(Identity::describe), after.iter().map(Identity::describe));
        // A repair can change a path or a name, and a mistake can show as another rule once its
        // context is right. So whatever is reported in the same place is the same mistake.
        let moved = |identity: &Identity| identity.start_after(&patches);
        pairing.pair(
            original.iter().map(|identity| (identity.rule, moved(identity))),
            after.iter().map(|identity| (identity.rule, identity.start())),
        );
        let mut is_known = pairing.after.clone().into_iter();
        // A note is no mistake.
        for (is_paired, identity) in pairing.after.iter_mut().zip(&after) {
            *is_paired |= identity.severity == Severity::Note;
        }
        // An error that leaves only a warning is gone.
        pairing.pair(
            original.iter().map(|identity| (identity.severity, moved(identity))),
            after.iter().map(|identity| (identity.severity, identity.start())),
        );
        pairing.pair(
            original.iter().map(|identity| (identity.severity == Severity::Error, moved(identity))),
            after.iter().map(|identity| (false, identity.start())),
        );
        findings.retain(|_| is_known.next() == Some(false));
        Some(Self { remains: pairing.before, uncovered: findings, findings: after.len() })
    }
}

/// Returns the repaired files, and the patch of each. Returns `None` if the repairs conflict.
pub fn apply_repairs<'r>(
    sources: &Sources,
    repairs: &[&'r Repair],
) -> Option<(Sources, BTreeMap<FileId, Patch<'r>>)> {
    let mut edits: BTreeMap<FileId, Vec<&Edit>> = BTreeMap::new();
    for repair in repairs {
        edits.entry(repair.file).or_default().extend(&repair.edits);
    }
    let mut repaired = sources.clone();
    let mut patches = BTreeMap::new();
    for (file, edits) in edits {
        let patch = Patch::new(edits)?;
        repaired.replace(file, patch.apply(sources.get(file).text())?);
        patches.insert(file, patch);
    }
    Some((repaired, patches))
}

/// Matches the findings of two runs one to one.
struct Pairing {
    /// For each finding before the repair, whether it has a partner.
    before: Vec<bool>,
    after: Vec<bool>,
}

impl Pairing {
    /// Pairs the findings that have equal keys and no partner yet.
    fn pair<K: Eq + Hash>(
        &mut self,
        before: impl Iterator<Item = K>,
        after: impl Iterator<Item = K>,
    ) {
        let mut unpaired: HashMap<K, Vec<usize>> = HashMap::new();
        for (index, key) in after.enumerate() {
            if !self.after[index] {
                unpaired.entry(key).or_default().push(index);
            }
        }
        for (index, key) in before.enumerate() {
            if !self.before[index]
                && let Some(partner) = unpaired.get_mut(&key).and_then(Vec::pop)
            {
                self.before[index] = true;
                self.after[partner] = true;
            }
        }
    }
}
