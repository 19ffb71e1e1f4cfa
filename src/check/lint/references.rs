//! Runs the rules for profile updates that conflict with existing users.

use std::collections::BTreeMap;

use crate::analysis::Snapshot;
use crate::analysis::landscape::pairing::{Standing, Stored};
use crate::analysis::landscape::{Item, Landscape};
use crate::analysis::resolution::tied::Ties;
use crate::analysis::uses::in_use::InUse;
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::check::rules::{self, Check, ReferencesView};

/// The conflicts of all updated profiles.
#[derive(Default)]
pub(super) struct References<'a> {
    by_place: ByPlace<'a>,
}

impl<'a> References<'a> {
    pub(super) fn new(
        snapshot: &Snapshot<'a>,
        stored: &'a Landscape<'a>,
        pairs: &Stored<'a>,
        settings: &Settings,
    ) -> Self {
        if stored
            .items
            .iter()
            .all(|item| item.body.profile().is_none())
        {
            return Self::default();
        }
        let before = Snapshot::new(
            stored,
            snapshot.context,
            snapshot.sources,
            &settings.provider_rules,
        );
        let stored_profile = |profile: &'a Item<'a>| pairs.of(profile).unwrap_or(profile);
        let mut by_place = BTreeMap::new();
        for uses in snapshot
            .uses_as_written()
            .profiles
            .iter()
            .filter(|uses| uses.asked)
        {
            let Some(old) = pairs.of(uses.item) else {
                continue;
            };
            let versions = before.stored_versions(uses, stored_profile, settings.now);
            let conflicts =
                snapshot.conflicting_uses((old, uses.item), uses, &versions, settings.now);
            if !conflicts.is_empty() {
                by_place.insert(uses.item.standing(), (old, conflicts));
            }
        }
        let ties = snapshot.ties();
        if !ties.all.is_empty() {
            keep_certain(&mut by_place, ties);
        }
        Self { by_place }
    }

    pub(super) fn judge(&self, item: &'a Item<'a>, out: &mut Vec<Finding>) {
        let (Some((stored, in_use)), Some(profile)) =
            (self.by_place.get(&item.standing()), item.body.profile())
        else {
            return;
        };
        let view = ReferencesView {
            profile,
            stored,
            in_use,
        };
        for rule in rules::all().filter(|rule| rule.applies(item.document.incomplete)) {
            if let Check::References(check) = rule.check {
                check(&view, &mut rule.reporter_of(item, out));
            }
        }
    }
}

/// The stored profile and the conflicts, by updated profile.
type ByPlace<'a> = BTreeMap<Standing<'a>, (&'a Item<'a>, Vec<InUse<'a>>)>;

/// Keeps a conflict with an ambiguous reference only if it occurs with every candidate profile.
fn keep_certain<'a>(by_place: &mut ByPlace<'a>, ties: &Ties<'a>) {
    let loses = |profile: &'a Item<'a>, conflict: &InUse<'a>| {
        let found = by_place.get(&profile.standing()).map(|(_, found)| found);
        let is_it = |other: &InUse<'a>| {
            other.what == conflict.what && std::ptr::eq(other.user, conflict.user)
        };
        found.is_some_and(|found| found.iter().any(is_it))
    };
    let is_open = |conflict: &InUse<'a>| {
        let tie = ties.of_user(conflict.user);
        tie.is_some_and(|tie| !tie.profiles.iter().all(|profile| loses(profile, conflict)))
    };
    let open: Vec<Vec<bool>> = by_place
        .values()
        .map(|(_, found)| found.iter().map(is_open).collect())
        .collect();
    for ((_, found), open) in by_place.values_mut().zip(open) {
        let mut open = open.into_iter();
        found.retain(|_| !open.next().unwrap_or_default());
    }
    by_place.retain(|_, (_, found)| !found.is_empty());
}
