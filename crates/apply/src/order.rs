//! Applies an accepted change again as its deployers do: each unit after those that it waits for,
//! wave by wave, and in mode `flux` only once a dry run of the whole wave succeeds.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::messages::describe_object;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::units::{ApplyUnit, RevisionUnits, UnitId};
use cpcap_linter::rules::change::{apply_order, dry_run_order};

use crate::admission::find_rejection;
use crate::dry_run::{dry_run_all, split_change};
use crate::object::ApplyRequest;
use crate::passes::SimulatedObject;
use crate::slots::Slot;
use crate::store::{ApplyStatus, SimulatedResponse, Store};

/// A changed object that has not been applied yet.
#[derive(Clone, Copy)]
struct Pending<'a> {
    /// The position among the results.
    position: usize,
    request: ApplyRequest<'a>,
    slot: Slot<'a>,
}

/// What keeps a pending object from being sent.
#[derive(Clone, Copy)]
enum Wait<'a> {
    EarlierWave,
    Unit(&'a ApplyUnit),
}

struct Rollout<'a> {
    store: Store<'a>,
    /// Sorted by kind.
    pending: Vec<Pending<'a>>,
    dependencies: HashMap<&'a UnitId, Vec<&'a ApplyUnit>>,
}

/// One attempt to apply the pending objects.
struct Round<'a> {
    sent: Vec<(Pending<'a>, SimulatedResponse)>,
    waiting: Vec<(Pending<'a>, Wait<'a>)>,
}

/// Rejects the objects of an otherwise accepted change that their deployers never get applied.
pub(super) fn require_order<'a>(
    results: &mut [SimulatedObject<'a>],
    before: &Store<'a>,
    edited: &HashSet<usize>,
) {
    let sources = before.sources;
    if sources.units.new.is_empty() && before.mode != ApplyMode::Flux {
        return;
    }
    let stored = results.iter().enumerate();
    let stored = stored.filter(|(_, result)| result.status == ApplyStatus::Stored);
    let mut pending: Vec<_> = stored
        .map(|(position, result)| Pending {
            position,
            request: result.request,
            slot: Slot::new(&result.request.manifest.object.owned_key(), sources),
        })
        .collect();
    pending.stable_sort_by_key(|object| object.request.kind());
    let mut dependencies = HashMap::new();
    for unit in pending.iter().filter_map(|object| object.slot.unit) {
        let list = || sources.units.new.list_dependencies(unit);
        dependencies.entry(&unit.id).or_insert_with(list);
    }
    let has_cycle = reject_cycles(results, &pending, &dependencies, &sources.units.new);
    let kind = |object: &Pending<'a>| object.request.kind();
    // Objects of one kind never refer to each other.
    if has_cycle || pending.first().map(kind) == pending.last().map(kind) {
        return;
    }
    let mut rollout = Rollout { store: before.clone(), pending, dependencies };
    while !rollout.pending.is_empty() {
        let round = rollout.send();
        if !rollout.commit(&round) {
            return rollout.report(&round, edited, results);
        }
    }
}

/// Rejects one object for each set of units that wait for each other, and returns whether any do.
fn reject_cycles<'a>(
    results: &mut [SimulatedObject<'a>],
    pending: &[Pending<'a>],
    dependencies: &HashMap<&'a UnitId, Vec<&'a ApplyUnit>>,
    units: &'a RevisionUnits,
) -> bool {
    let mut seen = HashSet::new();
    let mut reported = HashSet::new();
    for object in pending {
        let Some(unit) = object.slot.unit else {
            continue;
        };
        for &candidate in &dependencies[&unit.id] {
            if !seen.insert(&candidate.id) || reported.contains(&candidate.id) {
                continue;
            }
            let cycle = units.list_dependencies(candidate);
            if cycle.iter().any(|other| other.id == candidate.id) {
                reported.extend(cycle.iter().map(|other| &other.id));
                let result = &mut results[object.position];
                apply_order::report_cycle(object.request.manifest, candidate, &mut result.findings);
                result.status = ApplyStatus::Rejected;
            }
        }
    }
    !reported.is_empty()
}

impl<'a> Rollout<'a> {
    /// Dry-runs the objects whose turn it is.
    fn send(&self) -> Round<'a> {
        let mut first_waves = HashMap::new();
        for Pending { slot, .. } in &self.pending {
            let first = first_waves.entry(slot.id()).or_insert(slot.wave);
            *first = slot.wave.min(*first);
        }
        let is_unfinished =
            |unit: &&&'a ApplyUnit| unit.is_suspended || first_waves.contains_key(&Some(&unit.id));
        let mut ready = Vec::new();
        let mut waiting = Vec::new();
        for &object in &self.pending {
            let id = object.slot.id();
            let dependencies = id.map_or(&[][..], |id| self.dependencies[id].as_slice());
            match dependencies.iter().find(is_unfinished) {
                Some(unit) => waiting.push((object, Wait::Unit(unit))),
                None if object.slot.wave > first_waves[&id] => {
                    waiting.push((object, Wait::EarlierWave));
                }
                None => ready.push(object),
            }
        }
        let requests = list_requests(&ready);
        let pending = list_requests(&self.pending);
        let responses = dry_run_all(&self.store, &requests, &pending);
        Round { sent: ready.into_iter().zip(responses).collect(), waiting }
    }

    /// Stores the objects that get through, and returns whether there are any.
    fn commit(&mut self, round: &Round<'a>) -> bool {
        let failed = round.failures().map(|(object, _)| object.slot);
        let failed = failed.filter(|slot| slot.has_dry_run);
        let failed: HashSet<_> = failed.map(Slot::id).collect();
        let accepted = round.sent.iter().filter(|(object, response)| {
            response.status != ApplyStatus::Rejected
                && !(object.slot.has_dry_run && failed.contains(&object.slot.id()))
        });
        let accepted: Vec<_> = accepted.map(|(object, _)| *object).collect();
        let positions: HashSet<_> = accepted.iter().map(|object| object.position).collect();
        self.pending.retain(|object| !positions.contains(&object.position));
        if !self.pending.is_empty() {
            self.store.simulate_revision(&list_requests(&accepted));
        }
        !accepted.is_empty()
    }

    /// Reports why `round` applied nothing.
    fn report(
        &self,
        round: &Round<'a>,
        edited: &HashSet<usize>,
        results: &mut [SimulatedObject<'a>],
    ) {
        if round.failures().next().is_none() {
            return;
        }
        let sent: Vec<_> = round.sent.iter().map(|(object, _)| *object).collect();
        let mut store = self.store.clone();
        let without_dry_run = store.simulate_revision(&list_requests(&sent));
        let deadlocked = sent.iter().zip(&without_dry_run);
        let deadlocked = deadlocked.filter(|(_, result)| result.is_rejected());
        let deadlocked: HashSet<_> = deadlocked.map(|(object, _)| object.position).collect();
        let mut kinds: HashMap<_, HashSet<_>> = HashMap::new();
        for object in &sent {
            let unit = kinds.entry(object.slot.id()).or_default();
            unit.insert(object.request.kind());
        }
        let fails_dry_run = |object: &Pending<'a>| {
            object.slot.has_dry_run && !deadlocked.contains(&object.position)
        };
        let is_mixed = |object: &Pending<'a>| kinds[&object.slot.id()].len() > 1;
        // If a unit needs a part of itself, the failures in other units only follow from that.
        let mut failures = round.failures();
        let has_mixed = failures.any(|(object, _)| fails_dry_run(object) && is_mixed(object));
        let steps = split_change(self.store.clone(), list_requests(&self.pending), edited);
        let help = dry_run_order::describe_split(&steps);
        for (object, response) in round.failures() {
            let manifest = object.request.manifest;
            let rejection = find_rejection(&response.findings);
            let result = &mut results[object.position];
            if fails_dry_run(object) && (is_mixed(object) || !has_mixed) {
                dry_run_order::report(manifest, rejection, &help, &mut result.findings);
            } else if deadlocked.contains(&object.position)
                && let Some((reason, is_suspended)) = round.describe_wait(object)
            {
                let help = if is_suspended { "resume it first" } else { &help };
                apply_order::report_deadlock(
                    manifest,
                    rejection,
                    &reason,
                    help,
                    &mut result.findings,
                );
            } else {
                continue;
            }
            result.status = ApplyStatus::Rejected;
        }
    }
}

impl<'a> Round<'a> {
    fn failures(&self) -> impl Iterator<Item = &(Pending<'a>, SimulatedResponse)> {
        self.sent.iter().filter(|(_, response)| response.status == ApplyStatus::Rejected)
    }

    /// Says why the rest of the change is not applied, and whether a suspended unit is the reason.
    fn describe_wait(&self, rejected: &Pending<'a>) -> Option<(String, bool)> {
        let is_blocked_by_it = |object: &Pending<'a>, wait: &Wait<'a>| match wait {
            Wait::EarlierWave => object.slot.id() == rejected.slot.id(),
            Wait::Unit(unit) => Some(&unit.id) == rejected.slot.id(),
        };
        let (object, wait) = self.waiting.iter().min_by_key(|(object, wait)| {
            let is_same_kind = object.request.kind() == rejected.request.kind();
            (is_same_kind, !is_blocked_by_it(object, wait))
        })?;
        let unit = object.slot.id()?;
        let name = describe_object(object.request.manifest);
        Some(match wait {
            Wait::EarlierWave => (format!("{unit} applies {name} later"), false),
            Wait::Unit(other) => {
                let state = if other.is_suspended { "the suspended " } else { "" };
                let reason =
                    format!("{unit} waits for {state}{} before it applies {name}", other.id);
                (reason, other.is_suspended)
            }
        })
    }
}

fn list_requests<'a>(objects: &[Pending<'a>]) -> Vec<ApplyRequest<'a>> {
    objects.iter().map(|object| object.request).collect()
}
