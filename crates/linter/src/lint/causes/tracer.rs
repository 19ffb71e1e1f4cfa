//! Tries repairs one after the other, and records what each one removes.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::attribution::Attribution;
use super::budget::Budget;
use super::objects::Objects;
use super::proposal::{Basis, Proposal, read_name};

use cpcap_base::finding::{CauseKey, Finding, FindingCause, Label, Repair, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Place, Sources};

use super::trial::{Identity, Relint, Trial};
use crate::rules::{self, Rule};

/// More repairs of one kind than this share a trial.
const MAX_SEPARATE: usize = 3;

/// What is known about a finding.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Open,
    /// Its repair has been applied.
    Repaired,
    Consequence,
    /// A repair has removed it, but it is shown: the same edit corrects it too, or the repair
    /// leaves something in its place.
    Kept,
}

pub(super) struct Tracer<'a, 'o> {
    pub findings: &'a mut [Finding],
    pub states: Vec<State>,
    /// The findings before they were filtered.
    original: &'a [Identity],
    sources: &'a Sources,
    objects: &'a Objects<'a, 'o>,
    relint: Relint<'a>,
    /// The repairs that have worked. Each trial includes them.
    repairs: Vec<Repair>,
    /// The findings that those repairs uncover, by file, document and rule.
    uncovered: HashSet<(Document, &'static str)>,
    budget: Budget<'a>,
}

type Document = (FileId, usize);

/// The findings that only a trial has.
struct Uncovered {
    rules: Vec<(Document, &'static str)>,
    /// The documents with a new error.
    errors: BTreeSet<Document>,
    /// The fields of those errors.
    fields: Vec<(Document, FieldPath)>,
    /// The documents that are no longer fully checked, so that a finding may only seem to be gone.
    gaps: HashSet<Document>,
}

impl Uncovered {
    /// Whether a new error may be in the same map as `finding`. A merged profile has its errors
    /// below `status`, with other indices.
    fn has_error_beside(&self, finding: &Finding) -> bool {
        let map = finding.field.parent().unwrap_or_default();
        self.fields.iter().any(|(document, field)| {
            *document == locate(finding)
                && (field.below(&map).is_some() || field.after(["status"]).is_some())
        })
    }

    fn new(findings: &[&Finding]) -> Self {
        let errors = findings.iter().filter(|finding| finding.severity == Severity::Error);
        let gaps = findings.iter().filter(|finding| is_gap(finding));
        Self {
            rules: findings.iter().map(|finding| (locate(finding), finding.rule)).collect(),
            fields: errors.clone().map(|error| (locate(error), error.field.clone())).collect(),
            errors: errors.map(|error| locate(error)).collect(),
            gaps: gaps.map(|gap| locate(gap)).collect(),
        }
    }
}

impl<'a, 'o> Tracer<'a, 'o> {
    pub(super) fn new(
        findings: &'a mut [Finding],
        original: &'a [Identity],
        sources: &'a Sources,
        objects: &'a Objects<'a, 'o>,
        relint: Relint<'a>,
        budget: Budget<'a>,
    ) -> Self {
        Self {
            states: vec![State::Open; findings.len()],
            findings,
            original,
            sources,
            objects,
            relint,
            repairs: Vec::new(),
            uncovered: HashSet::new(),
            budget,
        }
    }

    /// Lists the findings that are neither repaired nor known to follow from another one.
    pub(super) fn list_open(&self) -> impl Iterator<Item = (usize, &Finding)> {
        self.findings.iter().enumerate().filter(|(index, _)| self.is_open(*index))
    }

    /// Like [`Self::list_open`], with the findings that only the table of rules has linked.
    pub(super) fn list_unconfirmed(&self) -> impl Iterator<Item = (usize, &Finding)> {
        self.findings.iter().enumerate().filter(|(index, _)| self.states[*index] == State::Open)
    }

    pub(super) fn has_trials(&self) -> bool {
        self.budget.allows_trial()
    }

    pub(super) fn is_open(&self, index: usize) -> bool {
        self.states[index] == State::Open && self.findings[index].cause.is_none()
    }

    /// Whether a finding is a mistake in values or in a patch. Nothing that is rendered causes one.
    fn is_in_input(&self, finding: &Finding) -> bool {
        finding.field.is_root() && self.sources.has_input_mistake(finding.place)
    }

    pub(super) fn link(&mut self, consequence: usize, cause: usize) {
        if self.is_in_input(&self.findings[consequence]) {
            return;
        }
        let link = FindingCause::new(&self.findings[cause], &self.findings[consequence]);
        self.findings[consequence].cause = Some(link);
        self.states[consequence] = State::Consequence;
    }

    /// Tries each proposal whose finding is still open. Profiles come before their Shoots.
    pub(super) fn try_all(&mut self, proposals: Vec<Proposal>) {
        let (in_shoots, in_profiles): (Vec<_>, Vec<_>) =
            proposals.into_iter().partition(|proposal| self.edits_shoot(proposal));
        self.try_repeated(&in_profiles);
        let kinds = in_profiles.into_iter().map(|proposal| {
            let finding = &self.findings[proposal.finding];
            ((finding.rule, finding.field.pattern()), proposal)
        });
        for (_, similar) in group_by_key(kinds) {
            for round in arrange_in_rounds(similar, Proposal::site) {
                if round.len() > MAX_SEPARATE && round[0].basis == Basis::Structure {
                    self.try_together(round);
                } else {
                    for proposal in round {
                        self.try_together(vec![proposal]);
                    }
                }
            }
        }
        // No Shoot depends on another one, so each trial takes a repair from all of them.
        let find_shoot = |proposal: &Proposal| self.findings[proposal.finding].subject_id();
        for round in arrange_in_rounds(in_shoots, find_shoot) {
            self.try_together(round);
        }
    }

    /// Tries equal replacements in one trial. Correcting only one `x86_64` of thirty would leave the
    /// consequences, and make `spec` disagree with `providerConfig`.
    fn try_repeated(&mut self, proposals: &[Proposal]) {
        let replacements = proposals
            .iter()
            .filter(|proposal| matches!(proposal.basis, Basis::Fix | Basis::MisspelledReference(_)))
            .filter_map(|proposal| {
                Some((proposal.find_replacement(self.sources)?, proposal.clone()))
            });
        for (_, mut equal) in group_by_key(replacements) {
            let mut sites = BTreeSet::new();
            equal.retain(|proposal| sites.insert(proposal.site()));
            equal.dedup_by_key(|proposal| proposal.finding);
            if equal.len() > 1 {
                self.try_together(equal);
            }
        }
    }

    fn edits_shoot(&self, proposal: &Proposal) -> bool {
        self.findings[proposal.finding].subject.kind() == ObjectKind::Shoot.as_str()
            && proposal.basis != Basis::MisspelledDefinition
    }

    pub(super) fn try_together(&mut self, mut proposals: Vec<Proposal>) {
        proposals.retain(|proposal| self.is_open(proposal.finding));
        if proposals.is_empty() || !self.has_trials() {
            return;
        }
        self.drop_needless(&mut proposals);
        if proposals.is_empty() {
            return;
        }
        let proposed = proposals.iter().map(|proposal| &proposal.repair);
        let repairs: Vec<&Repair> = self.repairs.iter().chain(proposed).collect();
        let Some(trial) = Trial::run(self.original, &repairs, self.sources, self.relint) else {
            return;
        };
        self.budget.charge(trial.findings, self.original.len());
        let uncovered: Vec<&Finding> =
            trial.uncovered.iter().filter(|finding| !self.was_uncovered(finding)).collect();
        let (removed, unrelated) = self.assign_removed(&trial, &proposals);
        let uncovered = Uncovered::new(&uncovered);
        let known_repairs = self.repairs.len();
        let is_guess = proposals.iter().any(|proposal| proposal.basis.is_guess());
        for (proposal, removed) in proposals.into_iter().zip(removed) {
            if self.is_confirmed(&proposal, &removed, &uncovered) {
                let removed = self.keep_doubtful(&proposal, removed, &uncovered);
                self.accept(proposal, &removed);
            }
        }
        if self.repairs.len() > known_repairs {
            // Otherwise the next trial would seem to remove them.
            for index in unrelated {
                self.states[index] = State::Kept;
            }
            if !is_guess {
                self.unlink_remaining(&trial);
            }
            self.uncovered.extend(uncovered.rules);
        }
    }

    fn is_confirmed(&self, proposal: &Proposal, removed: &[usize], uncovered: &Uncovered) -> bool {
        let adds_error = uncovered
            .errors
            .range((proposal.repair.file, 0)..=(proposal.repair.file, usize::MAX))
            .next()
            .is_some();
        // Any name removes the error about a nameless machine type. Only the right one, such as
        // `m5.large`, also removes the errors of the Shoots that use it.
        let place = self.findings[proposal.finding].place;
        let removes_others = removed.iter().any(|index| self.findings[*index].place != place);
        removed.contains(&proposal.finding)
            && match proposal.basis {
                Basis::Structure => true,
                Basis::MissingValue => !adds_error && removes_others,
                // An unknown key can keep the rest of `providerConfig` from being validated.
                Basis::AbsentField => {
                    !uncovered.has_error_beside(&self.findings[proposal.finding])
                        && removed.len() > 1
                }
                _ => !adds_error,
            }
    }

    /// Returns the `removed` findings without those that may be mistakes of their own.
    fn keep_doubtful(
        &mut self,
        proposal: &Proposal,
        mut removed: Vec<usize>,
        uncovered: &Uncovered,
    ) -> Vec<usize> {
        let kept: Vec<usize> =
            removed.extract_if(.., |index| self.is_doubtful(*index, proposal, uncovered)).collect();
        for index in kept {
            self.states[index] = State::Kept;
        }
        removed
    }

    /// Whether a finding that `proposal` removes may still be a mistake of its own.
    fn is_doubtful(&self, index: usize, proposal: &Proposal, uncovered: &Uncovered) -> bool {
        if index == proposal.finding {
            return false;
        }
        let cause = &self.findings[proposal.finding];
        let finding = &self.findings[index];
        let document = locate(finding);
        // One fix can convert all entries of a list, such as each `capabilitySets` to
        // `capabilityFlavors`. They are separate mistakes.
        let is_edited = finding.rule == cause.rule
            && finding.subject_id() == cause.subject_id()
            && finding.place != cause.place
            && proposal.rewrites(finding.place);
        // With a malformed date in the profile, the image of a Shoot is not checked. If the repair
        // reveals that it is wrong, the notice about the skipped check keeps its excerpt.
        let is_hiding = is_gap(finding) && uncovered.errors.contains(&document);
        is_edited || is_hiding || uncovered.gaps.contains(&document)
    }

    /// Drops the proposals that could remove no finding but their own, such as that for the only
    /// error of a Shoot, or for the same error in each of its pools. `check` still tries them.
    fn drop_needless(&mut self, proposals: &mut Vec<Proposal>) {
        let mut kinds = HashMap::new();
        let mut places = HashSet::new();
        let mut mixed = HashSet::new();
        let mut total = 0;
        for (_, finding) in self.list_unconfirmed() {
            let kind = (finding.rule, finding.field.last_name());
            let first = *kinds.entry(locate(finding)).or_insert(kind);
            // The findings for the aliases of one anchor have the same place.
            if !places.insert(finding.place) || first != kind {
                mixed.insert(locate(finding));
            }
            total += 1;
        }
        let is_needless = |proposal: &mut Proposal| {
            let is_alone = !mixed.contains(&locate(&self.findings[proposal.finding]));
            proposal.basis != Basis::MisspelledDefinition
                && (total == 1 || is_alone && self.edits_shoot(proposal))
        };
        let needless: Vec<Proposal> = proposals.extract_if(.., is_needless).collect();
        for proposal in needless {
            if proposal.basis == Basis::Structure {
                self.findings[proposal.finding].repair = Some(proposal.repair);
                self.states[proposal.finding] = State::Repaired;
            }
        }
    }

    fn was_uncovered(&self, finding: &Finding) -> bool {
        self.uncovered.contains(&(locate(finding), finding.rule))
    }

    /// Returns the findings that each proposal removes, and those that cannot be attributed to one.
    fn assign_removed(
        &self,
        trial: &Trial,
        proposals: &[Proposal],
    ) -> (Vec<Vec<usize>>, Vec<usize>) {
        let causes = proposals.iter().map(|proposal| proposal.finding);
        let attribution =
            Attribution::new(causes.clone().map(|cause| &self.findings[cause]).collect());
        let positions: HashMap<usize, usize> = causes.zip(0..).collect();
        let mut unrelated = Vec::new();
        let removed_keys = self.collect_removed_keys(trial);
        let mut removed = vec![Vec::new(); proposals.len()];
        for (index, finding) in self.findings.iter().enumerate() {
            if !trial.has_removed(finding) || self.states[index] != State::Open {
                continue;
            }
            // A trial renders nothing, so it would seem to remove every mistake in the values.
            if self.is_in_input(finding) && !positions.contains_key(&index) {
                continue;
            }
            // If the parent lacks a `cpu`, a repair that adds it in the child removes only the
            // inherited error. The mistake is still the parent's.
            if inherits_remaining_mistake(finding, &removed_keys) {
                continue;
            }
            match positions
                .get(&index)
                .copied()
                .or_else(|| attribution.find_repair(finding, self.objects))
            {
                Some(position) => removed[position].push(index),
                None => unrelated.push(index),
            }
        }
        (removed, unrelated)
    }

    fn collect_removed_keys(&self, trial: &Trial) -> HashSet<CauseKey<'_>> {
        let removed = self.findings.iter().filter(|finding| trial.has_removed(finding));
        removed.map(cpcap_base::finding::Finding::key).collect()
    }

    fn accept(&mut self, proposal: Proposal, removed: &[usize]) {
        let is_informative = removed.len() > 1 || proposal.basis == Basis::MisspelledDefinition;
        if proposal.basis.is_spelling() {
            for group in self.group_by_mistake(&proposal, removed) {
                let cause = self.choose_cause(&proposal, &group);
                self.record_cause(cause, &group, &proposal);
                if is_informative {
                    self.point_at_other_spelling(cause, &proposal);
                }
            }
        } else {
            self.record_cause(proposal.finding, removed, &proposal);
        }
        self.repairs.push(proposal.repair);
    }

    /// If the object with the other spelling has no finding, each reference may as well be the
    /// misspelled one. Correcting one of them leaves the others, so none is their cause.
    fn group_by_mistake(&self, proposal: &Proposal, removed: &[usize]) -> Vec<Vec<usize>> {
        let site = proposal.site();
        let best = &self.findings[self.choose_cause(proposal, removed)];
        let is_edited = self.objects.find(best).is_none_or(|item| {
            item.file == site.file && item.document.tree.span(item.object.node).contains(site.span)
        });
        if is_edited || self.is_same_line(best.place, site) {
            return vec![removed.to_vec()];
        }
        let objects = removed.iter().map(|&index| (self.findings[index].subject_id(), index));
        let mut groups = Vec::new();
        for (_, mut group) in group_by_key(objects) {
            let first = &self.findings[self.choose_cause(proposal, &group)];
            let references = group.extract_if(.., |index| {
                let finding = &self.findings[*index];
                finding.rule == first.rule && finding.place != first.place
            });
            groups.extend(references.map(|index| vec![index]));
            groups.push(group);
        }
        groups
    }

    fn record_cause(&mut self, cause: usize, removed: &[usize], proposal: &Proposal) {
        for index in removed.iter().filter(|index| **index != cause) {
            self.link(*index, cause);
        }
        self.states[cause] = State::Repaired;
        self.findings[cause].cause = None;
        // `check` repeats the repair, and must not undo a change that the finding does not mark.
        let is_marked = !proposal.basis.is_spelling()
            || self.is_same_line(self.findings[cause].place, proposal.site());
        self.findings[cause].repair = is_marked.then(|| proposal.repair.clone());
    }

    /// What a repair leaves is a mistake of its own, whatever the rule pairs say: a zone that is
    /// still unknown once its region is corrected does not follow from that region.
    fn unlink_remaining(&mut self, trial: &Trial) {
        let removed = self.collect_removed_keys(trial);
        let mut remaining = Vec::new();
        for (index, finding) in self.findings.iter().enumerate() {
            let cause = finding.cause.as_ref();
            if self.states[index] == State::Open
                && trial.has_kept(finding)
                && cause.is_some_and(|cause| removed.contains(&cause.key()))
            {
                remaining.push(index);
            }
        }
        for index in remaining {
            self.findings[index].cause = None;
        }
    }

    /// Shows both spellings of a name, unless the finding already suggests the repair.
    fn point_at_other_spelling(&mut self, cause: usize, proposal: &Proposal) {
        let is_at_site = self.is_same_line(self.findings[cause].place, proposal.site());
        let correct = match proposal.basis {
            Basis::MisspelledReference(place) => place,
            _ => self.findings[proposal.finding].place,
        };
        let finding = &mut self.findings[cause];
        if finding.proposed_fix().is_some_and(|fix| fix.edits == proposal.repair.edits) {
            return;
        }

        if !is_at_site {
            add_label(finding, proposal.site(), "a similar name, which may be the misspelled one");
        } else if finding.related.is_empty() {
            add_label(finding, correct, "spelled differently here");
            if let Basis::MisspelledReference(_) = proposal.basis
                && let Some(name) = read_name(correct, self.sources)
            {
                let otherwise = finding.help.take().map(|help| format!(" Otherwise, {help}"));
                finding.help =
                    Some(format!("did you mean `{name}`?{}", otherwise.unwrap_or_default()));
            }
        }
    }

    /// Chooses the removed finding that best marks what the repair edits. For `gardenlinx` in
    /// `spec.machineImages`, that is the error in its line, and not that of a Shoot.
    fn choose_cause(&self, proposal: &Proposal, removed: &[usize]) -> usize {
        let site = proposal.site();
        let rank = |index: &usize| {
            let finding = &self.findings[*index];
            (
                !self.is_same_line(finding.place, site),
                finding.cause.is_some(),
                !finding.related.iter().any(|label| self.is_same_line(label.place, site)),
                finding.place.file != site.file,
                finding.proposed_fix().is_none_or(|fix| fix.edits != proposal.repair.edits),
                finding.severity != Severity::Error,
            )
        };
        removed.iter().copied().min_by_key(rank).unwrap_or(proposal.finding)
    }

    fn is_same_line(&self, place: Place, other: Place) -> bool {
        let source = self.sources.get(place.file);
        place.file == other.file
            && source.line_index(place.span.start) == source.line_index(other.span.start)
    }
}

/// Arranges proposals so that each round has at most one with each key.
fn arrange_in_rounds<K: Ord>(
    proposals: Vec<Proposal>,
    key: impl Fn(&Proposal) -> K,
) -> Vec<Vec<Proposal>> {
    let mut rounds: Vec<Vec<Proposal>> = Vec::new();
    for (_, group) in group_by_key(proposals.into_iter().map(|proposal| (key(&proposal), proposal)))
    {
        for (round, proposal) in group.into_iter().enumerate() {
            if round == rounds.len() {
                rounds.push(Vec::new());
            }
            rounds[round].push(proposal);
        }
    }
    rounds
}

fn locate(finding: &Finding) -> Document {
    (finding.place.file, finding.subject.document)
}

fn is_gap(finding: &Finding) -> bool {
    rules::find(finding.rule).is_some_and(Rule::is_gap)
}

fn add_label(finding: &mut Finding, place: Place, text: &str) {
    let overlaps = |other: Place| {
        other.file == place.file
            && other.span.start < place.span.end
            && place.span.start < other.span.end
    };
    if !overlaps(finding.place) && !finding.related.iter().any(|label| overlaps(label.place)) {
        finding.related.push(Label { place, text: text.to_owned() });
    }
}

/// Whether `finding` is inherited, and its cause in the parent is not among the `removed` findings.
fn inherits_remaining_mistake(finding: &Finding, removed: &HashSet<CauseKey<'_>>) -> bool {
    let Some(cause) = &finding.cause else {
        return false;
    };
    finding.inherited && cause.subject.is_some() && !removed.contains(&cause.key())
}
