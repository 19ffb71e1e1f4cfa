//! Finds the findings that follow from another one.
//!
//! A cause is repaired in memory and the input is linted again: what is gone follows from it, and
//! what is left is a mistake of its own. A repair only decides what is folded, so it may be a guess
//! that would be no good as a fix. An error without a repair is linked to the findings that read the
//! entries which it invalidates.
//!
//! Only the findings that a run shows take part, so a hidden cause hides nothing else.

mod attribution;
mod budget;
mod fields;
mod invalidation;
mod objects;
mod proposal;
pub(crate) mod rule_pairs;
mod spellings;
mod tracer;
mod trial;
mod unknown_keys;
mod unmapped_images;

use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_base::finding::{Finding, FindingCause, Severity, SubjectId};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;

use self::budget::Budget;
use self::fields::{MissingField, move_field};
use self::invalidation::{Damage, find_lookup};
use self::objects::Objects;
use self::proposal::{Basis, Proposal, may_be_cause, read_name};
use self::spellings::Spellings;
use self::tracer::{State, Tracer};
use self::trial::Identity;
use self::unknown_keys::{AbsentField, UnknownKey};
use self::unmapped_images::ImageEntry;
use super::SearchBudget;
use crate::rules::schema::wrong_type;
use crate::rules::shoot::invalid_provider_config;

pub(super) use proposal::{find_suggestion, is_structural};
pub use rule_pairs::link_by_rule_pairs;
pub(super) use trial::Relint;
pub use trial::apply_repairs;

/// The maximum number of findings for which one stage searches the whole input.
const MAX_SEARCHES: usize = 32;
const MAX_MISTAKES: usize = 500;
/// If no guess at a missing field explains anything in this many entries, similar ones get no trial.
const MAX_FAILED_GUESSES: usize = 2;
/// The maximum number of names in one field that are tried as the right spelling of a definition.
const MAX_MISSPELLED_DEFINITIONS: usize = 3;
/// The maximum number of fields that an unknown key is tried as.
const MAX_ABSENT_FIELDS: usize = 4;

/// The findings of a run before they are filtered.
pub(super) struct Unfiltered(Vec<Identity>);

impl Unfiltered {
    /// Numbers the findings. Returns `None` if none of them can be a cause.
    pub(super) fn record(findings: &mut [Finding]) -> Option<Self> {
        if !findings.iter().any(may_be_cause) {
            return None;
        }
        for (ordinal, finding) in findings.iter_mut().enumerate() {
            finding.ordinal = Some(ordinal);
        }
        Some(Self(findings.iter().map(Identity::new).collect()))
    }
}

/// Sets the cause of each finding that follows from another one.
pub(super) fn link_consequences<'a>(
    findings: &mut [Finding],
    unfiltered: &Unfiltered,
    snapshot: &Snapshot<'a>,
    relint: Relint<'_>,
    budget: &SearchBudget,
) {
    if has_many_mistakes(findings) {
        return;
    }
    let files = snapshot.input.files().iter().chain(snapshot.context.files());
    let bytes: usize = files.map(|file| file.text.len()).sum();
    let budget = Budget::new(bytes, budget);
    let objects = Objects::new(snapshot);
    let mut stages = Stages {
        tracer: Tracer::new(findings, &unfiltered.0, snapshot.sources, &objects, relint, budget),
        objects: &objects,
        spellings: Spellings::new(snapshot),
        snapshot,
    };
    stages.repair_levels();
    stages.repair_fields();
    stages.repair_unknown_keys();
    stages.repair_definitions();
    stages.link_to_damage();
    stages.repair_references();
    stages.repair_copies();
    stages.repair_missing_fields();
    stages.repair_others();
    stages.link_to_unmapped_images();
}

/// Removes the fix of each consequence, so that its cause is fixed first. A typo in an anchor is
/// reported for each alias with the same fix, which they keep.
pub(super) fn drop_fixes_of_consequences(findings: &mut [Finding], sources: &Sources) {
    for finding in findings {
        let is_other_mistake = |cause: &FindingCause| {
            cause.rule != finding.rule
                || cause.place != finding.place
                || cause.field == finding.field
        };
        let Some(cause) = finding.cause.as_ref().filter(|cause| is_other_mistake(cause)) else {
            continue;
        };
        let is_distorted = sources.has_input_mistake(cause.place);
        // The help describes the same edit, which would keep what the renderer made of the value.
        if finding.fix.take().is_some() && is_distorted {
            finding.help = None;
        }
    }
}

/// Whether so many different fields are unknown or unreadable that no repair would shorten the report.
fn has_many_mistakes(findings: &[Finding]) -> bool {
    if findings.len() <= MAX_MISTAKES {
        return false;
    }
    let structural = findings.iter().filter(|finding| is_structural(finding));
    let fields: HashSet<&str> = structural.map(|finding| finding.field.last_name()).collect();
    fields.len() > MAX_MISTAKES
}

/// The kinds of mistake. An earlier kind can cause a later one, but not the other way around.
struct Stages<'t, 'a> {
    tracer: Tracer<'t, 'a>,
    objects: &'t Objects<'t, 'a>,
    spellings: Spellings<'t, 'a>,
    snapshot: &'t Snapshot<'a>,
}

impl<'a> Stages<'_, 'a> {
    /// Keys at the wrong level, and then the syntax errors that no such key explains.
    fn repair_levels(&mut self) {
        let mut proposals = Vec::new();
        for (index, finding) in self.tracer.list_open() {
            let moved = || move_field(finding, self.objects.find(finding)?);
            if let Some(repair) = finding.repair.clone().or_else(moved) {
                proposals.push(Proposal { finding: index, repair, basis: Basis::Structure });
            }
        }
        let (syntax, keys) = proposals
            .into_iter()
            .partition(|proposal| self.tracer.findings[proposal.finding].field.is_root());
        self.tracer.try_all(keys);
        self.tracer.try_all(syntax);
    }

    /// Unknown fields and values of the wrong type.
    fn repair_fields(&mut self) {
        // A version that has lost a dot, such as `135.2`, is a number.
        // Quotes would repair only its type.
        let numbers = self
            .list_searched()
            .into_iter()
            .filter(|(_, finding)| finding.rule == wrong_type::RULE.name);
        let proposals =
            numbers.flat_map(|(index, finding)| self.spellings.propose_references(index, finding));
        self.tracer.try_all(proposals.collect());
        // An extension reports the unknown fields of a Shoot's configuration under its own rule.
        self.tracer.try_all(self.list_fixes(|finding| {
            is_structural(finding) || finding.rule == invalid_provider_config::RULE.name
        }));
    }

    /// Unknown keys that are no typo, but another word for a field. Equal keys share their trials.
    fn repair_unknown_keys(&mut self) {
        let mut keys = Vec::new();
        let mut reported = HashSet::new();
        for (index, finding) in self.tracer.list_open() {
            match self.objects.find(finding).and_then(|item| UnknownKey::find(index, finding, item))
            {
                Some(key) => keys.push((finding.field.pattern(), key)),
                None => reported.extend([finding.field.last_name().to_owned()]),
            }
        }
        let mut failures = 0;
        for (_, equal) in group_by_key(keys).into_iter().take(MAX_SEARCHES) {
            let fields = equal[0].rank_fields(&reported);
            if let Some(field) = AbsentField::find_evident(&fields) {
                self.try_as_field(&equal, field, Basis::Structure);
                continue;
            }
            for field in fields.into_iter().take(MAX_ABSENT_FIELDS) {
                // Keys that are simply unknown must leave trials for the later stages.
                let is_promising = failures < MAX_ABSENT_FIELDS || reported.contains(field.name);
                if !reported.is_empty() && is_promising {
                    self.try_as_field(&equal, field, Basis::AbsentField);
                    failures += usize::from(self.tracer.is_open(equal[0].finding));
                }
            }
        }
    }

    fn try_as_field(&mut self, keys: &[UnknownKey<'_>], field: AbsentField, basis: Basis) {
        let open = Vec::from_iter(keys.iter().filter(|key| self.tracer.is_open(key.finding)));
        self.tracer.try_together(open.iter().filter_map(|key| key.propose(field, basis)).collect());
        for key in open {
            if self.tracer.states[key.finding] == State::Repaired {
                self.tracer.findings[key.finding].help = key.suggest(field);
            }
        }
    }

    fn repair_definitions(&mut self) {
        let proposals = self
            .list_searched()
            .into_iter()
            .flat_map(|(index, finding)| self.spellings.propose_definitions(index, finding));
        let mut proposals: Vec<Proposal> = proposals.collect();
        proposals.dedup_by(|next, first| next.repair == first.repair);
        // Each needs a trial of its own. If many names of one list are unknown, the references are
        // more likely to be wrong than as many definitions.
        let mut names: HashMap<_, HashSet<_>> = HashMap::new();
        proposals.retain(|proposal| {
            let finding = &self.tracer.findings[proposal.finding];
            let tried = names.entry((finding.rule, finding.field.pattern())).or_default();
            let name = read_name(finding.place, self.snapshot.sources);
            tried.len() < MAX_MISSPELLED_DEFINITIONS && tried.insert(name) || tried.contains(&name)
        });
        self.tracer.try_all(proposals);
    }

    /// Links findings to the errors in their profile that no repair is known for.
    fn link_to_damage(&mut self) {
        let mut damages: HashMap<SubjectId, Vec<(usize, Damage)>> = HashMap::new();
        for (index, finding) in self.tracer.list_open() {
            if let Some(profile) = self.objects.find(finding)
                && !profile.is_shoot()
                && finding.severity == Severity::Error
                && let Some(damage) = Damage::find(finding, profile)
            {
                let known = damages.entry(finding.subject_id()).or_default();
                if known.len() < MAX_SEARCHES {
                    known.push((index, damage));
                }
            }
        }
        for index in 0..self.tracer.findings.len() {
            if !damages.is_empty() && self.tracer.states[index] == State::Open {
                self.link_to_damage_in_profiles(index, &damages);
            }
        }
        self.link_missing_sections();
    }

    fn link_to_damage_in_profiles(
        &mut self,
        index: usize,
        damages: &HashMap<SubjectId, Vec<(usize, Damage)>>,
    ) {
        let finding = &self.tracer.findings[index];
        let profiles = self.objects.list_lineage(finding);
        let ids =
            profiles.iter().filter_map(|profile| profile.known_subject()).map(|subject| subject.id);
        let mut candidates = ids.filter_map(|id| damages.get(&id)).flatten();
        let lookup = find_lookup(finding, &profiles);
        let Some((cause, damage)) = candidates
            .find(|(cause, damage)| *cause != index && damage.is_read_by(finding, lookup.as_ref()))
        else {
            return;
        };
        let is_certain = match damage {
            Damage::UnreadableValue => true,

            Damage::MissingList(_) | Damage::MissingProviderImages(_) => {
                finding.proposed_fix().is_none() || !self.spellings.marks_typo(finding)
            }
        };
        if is_certain && finding.cause.is_none() {
            self.tracer.link(index, *cause);
        }
    }

    /// Links the pools that get no provider image to the error of their profile that says so. A
    /// misspelled name has the same symptoms, so this comes after the repairs.
    fn link_to_unmapped_images(&mut self) {
        let mut unmapped: HashMap<SubjectId, Vec<_>> = HashMap::new();
        for (index, error) in self.tracer.list_unconfirmed() {
            if let Some(entry) = self
                .objects
                .find(error)
                .and_then(|profile| ImageEntry::find_unmapped(error, profile))
            {
                unmapped.entry(error.subject_id()).or_default().push((index, entry));
            }
        }
        if unmapped.is_empty() {
            return;
        }
        let mut links = Vec::new();
        for (index, finding) in self.tracer.list_open() {
            let lineage = self.objects.list_lineage(finding);
            let mut errors =
                lineage.iter().filter_map(|item| unmapped.get(&item.subject_id())).flatten();
            if let Some(requested) = ImageEntry::find_requested(finding, &lineage)
                && let Some((cause, _)) = errors.find(|(_, entry)| entry.includes(&requested))
            {
                links.push((index, *cause));
            }
        }
        for (index, cause) in links {
            self.tracer.link(index, cause);
        }
    }

    /// Links the required fields of a section that is missing as a whole to the first of them.
    /// Without `machine`, for example, a pool lacks both its type and its image.
    fn link_missing_sections(&mut self) {
        let mut firsts = HashMap::new();
        let mut links = Vec::new();
        for (index, finding) in self.tracer.list_open() {
            let item = self.objects.find(finding);
            if let Some(missing) = item.and_then(|item| MissingField::find(finding, item)) {
                let section =
                    (finding.subject_id(), finding.place, missing.find_outermost().to_vec());
                let first = *firsts.entry(section).or_insert(index);
                if first != index {
                    links.push((index, first));
                }
            }
        }
        for (index, first) in links {
            self.tracer.link(index, first);
        }
    }

    fn repair_references(&mut self) {
        self.tracer.try_all(self.list_fixes(|finding| find_suggestion(finding).is_some()));
        let proposals = self
            .list_searched()
            .into_iter()
            .flat_map(|(index, finding)| self.spellings.propose_references(index, finding));
        self.tracer.try_all(proposals.collect());
    }

    /// An entry that was copied and not renamed: `1877.3.0` is listed twice, and `1592.9.0` is missed.
    fn repair_copies(&mut self) {
        let open = self.tracer.list_open().take(MAX_SEARCHES);
        let copies = open.filter(|(_, finding)| self.spellings.marks_repeated_name(finding));
        let mut proposals = Vec::new();
        for (index, finding) in copies.take(MAX_FAILED_GUESSES) {
            for name in self.list_unresolved_names(index).into_iter().take(MAX_FAILED_GUESSES) {
                proposals.extend(self.spellings.propose_renaming(index, finding, name));
            }
        }
        self.tracer.try_all(proposals);
    }

    fn repair_missing_fields(&mut self) {
        let mut missing = Vec::new();
        for (index, finding) in self.list_searched() {
            if let Some(profile) = self.objects.find(finding)
                && !profile.is_shoot()
                && let Some(field) = MissingField::find(finding, profile)
            {
                missing.push((profile.object.kind != ObjectKind::CloudProfile, index, field));
            }
        }
        if missing.is_empty() {
            return;
        }
        // If the parent's entry lacks its `version`, a child that extends it seems to add a version
        // without `cri`. So parents and names come first.
        missing.stable_sort_by_key(|(is_child, _, field)| (*is_child, !field.is_name()));
        let mut objects = self.snapshot.objects().to_vec();
        let first_shoot = self
            .tracer
            .list_open()
            .filter_map(|(_, finding)| self.objects.find(finding))
            .find(|item| item.is_shoot());
        objects.retain(|item| !item.is_shoot());
        objects.extend(first_shoot);
        let mut failures = HashMap::new();
        for (_, index, field) in missing {
            let finding = &self.tracer.findings[index];
            let similar = failures.entry((finding.rule, finding.field.pattern())).or_insert(0);
            if *similar == MAX_FAILED_GUESSES
                || self.tracer.states[index] != State::Open
                || !self.tracer.has_trials()
            {
                continue;
            }
            let unresolved = self.list_unresolved_names(index);
            self.tracer.try_all(field.propose_values(index, &unresolved, &objects));
            if self.tracer.states[index] == State::Open {
                *similar += 1;
            }
        }
    }

    fn repair_others(&mut self) {
        let is_other =
            |finding: &Finding| !is_structural(finding) && find_suggestion(finding).is_none();
        self.tracer.try_all(self.list_fixes(is_other));
    }

    /// Lists the names that the open findings other than `excluded` mark, unless they are typos.
    fn list_unresolved_names(&self, excluded: usize) -> Vec<&'a str> {
        let mut names = Vec::new();
        for (index, finding) in self.tracer.list_unconfirmed().take(MAX_SEARCHES) {
            if let Some(name) = read_name(finding.place, self.snapshot.sources)
                && index != excluded
                && finding.value.as_deref() == Some(name)
                && !names.contains(&name)
                && !self.spellings.marks_typo(finding)
            {
                names.push(name);
            }
        }
        names
    }

    fn list_fixes(&self, is_wanted: impl Fn(&Finding) -> bool) -> Vec<Proposal> {
        let open = self.tracer.list_open();
        let wanted = open.filter(|(_, finding)| may_be_cause(finding) && is_wanted(finding));
        wanted.filter_map(|(index, finding)| Proposal::from_fix(index, finding)).collect()
    }

    /// Lists the possible causes for which the input is searched.
    fn list_searched(&self) -> Vec<(usize, &Finding)> {
        if !self.tracer.has_trials() {
            return Vec::new();
        }
        let causes = self.tracer.list_open().filter(|(_, finding)| may_be_cause(finding));
        causes.take(MAX_SEARCHES).collect()
    }
}
