//! Lets the results of a comparison outlive the profiles that were compared.
//!
//! They refer only to text, but have the lifetime of the profiles and their indexes.

use std::borrow::Cow;
use std::sync::OnceLock;

use super::{
    AffectedPool, ArtifactReplacement, Change, FlavorEdit, ImpactDetail, ImpactEntry,
    MissingUpgradePath, ObjectImpact, ReleaseImpact, ShootRisk, ShootUpdate,
};

/// Returns an equal string with another lifetime.
type TextMap<'m, 'a, 'b> = &'m mut dyn FnMut(&'a str) -> &'b str;

impl<'a> ObjectImpact<'a> {
    /// Copies the text into `buffer`, which must be empty, and returns results that refer to it.
    pub(crate) fn copy_text_into(self, buffer: &OnceLock<Box<str>>) -> ObjectImpact<'_> {
        let mut all = String::new();
        let impact = self.map_text(&mut |text| {
            all.push_str(text);
            text
        });
        // The second pass visits the same strings in the same order.
        let mut rest = &**buffer.get_or_init(|| all.into());
        impact.map_text(&mut |text| {
            let copy;
            (copy, rest) = rest.split_at(text.len());
            copy
        })
    }

    fn map_text<'b>(self, map: TextMap<'_, 'a, 'b>) -> ObjectImpact<'b> {
        ObjectImpact {
            changes: map_each(self.changes, map, map_change),
            risks: map_each(self.risks, map, map_risk),
            updates: map_each(self.updates, map, map_update),
            releases: map_each(self.releases, map, map_release),
            flavor_edits: map_each(self.flavor_edits, map, map_flavor_edit),
            profile: self.profile,
        }
    }
}

fn map_each<'a, 'b, T, U>(
    items: Vec<T>,
    map: TextMap<'_, 'a, 'b>,
    map_item: fn(T, TextMap<'_, 'a, 'b>) -> U,
) -> Vec<U> {
    items.into_iter().map(|item| map_item(item, map)).collect()
}

fn map_names<'a, 'b>(names: Vec<&'a str>, map: TextMap<'_, 'a, 'b>) -> Vec<&'b str> {
    names.into_iter().map(map).collect()
}

fn map_change<'a, 'b>(change: Change<'a>, map: TextMap<'_, 'a, 'b>) -> Change<'b> {
    Change {
        what: map_detail(change.what, map),
        causes: change.causes,
        entry: change.entry.map(|entry| map_entry(entry, map)),
        machine_types: map_names(change.machine_types, map),
        volume_types: map_names(change.volume_types, map),
        images: map_each(change.images, map, |(image, version), map| (map(image), map(version))),
        regions: map_names(change.regions, map),
        before: change.before,
        after: change.after,
        old: change.old,
        new: change.new,
        pools: map_each(change.pools, map, map_pool),
        forced_targets: map_names(change.forced_targets, map),
        past_expiration: change.past_expiration,
        version_step: change.version_step,
        flavor: change.flavor,
        is_out_of_service: change.is_out_of_service,
    }
}

fn map_detail<'a, 'b>(detail: ImpactDetail<'a>, map: TextMap<'_, 'a, 'b>) -> ImpactDetail<'b> {
    match detail {
        ImpactDetail::Impossible { refusal, gone } => ImpactDetail::Impossible { refusal, gone },
        ImpactDetail::NoArtifact(missing, moves) => {
            ImpactDetail::NoArtifact(missing, map_each(moves, map, map_replacement))
        }
        ImpactDetail::Artifact(moves) => {
            ImpactDetail::Artifact(map_each(moves, map, map_replacement))
        }
        ImpactDetail::Stuck(MissingUpgradePath { fault, in_place, kubernetes }) => {
            let kubernetes = map_names(kubernetes, map);
            ImpactDetail::Stuck(MissingUpgradePath { fault, in_place, kubernetes })
        }
        ImpactDetail::Maintenance(missing) => ImpactDetail::Maintenance(missing),
        ImpactDetail::Incompatible => ImpactDetail::Incompatible,
        ImpactDetail::Removed => ImpactDetail::Removed,
        ImpactDetail::Flavor => ImpactDetail::Flavor,
        ImpactDetail::Default => ImpactDetail::Default,
        ImpactDetail::Changed => ImpactDetail::Changed,
        ImpactDetail::Classification => ImpactDetail::Classification,
        ImpactDetail::Format => ImpactDetail::Format,
        ImpactDetail::Vocabulary => ImpactDetail::Vocabulary,
        ImpactDetail::Compatible => ImpactDetail::Compatible,
        ImpactDetail::Added => ImpactDetail::Added,
    }
}

fn map_replacement<'a, 'b>(
    ArtifactReplacement { image, region, before, after }: ArtifactReplacement<'a>,
    map: TextMap<'_, 'a, 'b>,
) -> ArtifactReplacement<'b> {
    ArtifactReplacement { image, region: map(region), before, after }
}

fn map_entry<'a, 'b>(entry: ImpactEntry<'a>, map: TextMap<'_, 'a, 'b>) -> ImpactEntry<'b> {
    let name = match entry.name {
        Cow::Borrowed(name) => Cow::Borrowed(map(name)),
        Cow::Owned(name) => Cow::Owned(name),
    };
    ImpactEntry { list: entry.list, of: map(entry.of), name }
}

fn map_pool<'a, 'b>(pool: AffectedPool<'a>, map: TextMap<'_, 'a, 'b>) -> AffectedPool<'b> {
    AffectedPool {
        namespace: map(pool.namespace),
        shoot: map(pool.shoot),
        pool: map(pool.pool),
        region: map(pool.region),
        at: pool.at,
    }
}

fn map_risk<'a, 'b>(risk: ShootRisk<'a>, map: TextMap<'_, 'a, 'b>) -> ShootRisk<'b> {
    ShootRisk {
        is_networking: risk.is_networking,
        kind: risk.kind,
        date: risk.date,
        effect: risk.effect,
        reason: risk.reason,
        short_reason: risk.short_reason,
        entries: map_each(risk.entries, map, map_entry),
        place: risk.place,
        pools: map_each(risk.pools, map, map_pool),
        release: risk.release.map(|release| map_release(release, map)),
    }
}

fn map_update<'a, 'b>(update: ShootUpdate<'a>, map: TextMap<'_, 'a, 'b>) -> ShootUpdate<'b> {
    ShootUpdate {
        update: update.update.map_text(&mut *map),
        shoot: map_pool(update.shoot, map),
        drained: update.drained,
    }
}

fn map_release<'a, 'b>(release: ReleaseImpact<'a>, map: TextMap<'_, 'a, 'b>) -> ReleaseImpact<'b> {
    ReleaseImpact {
        effect: release.effect,
        place: release.place,
        machine_types: release.machine_types.into_iter().map(&mut *map).collect(),
        profile: release.profile,
        baseline: release.baseline.map(&mut *map),
        reason: release.reason,
        pools: map_each(release.pools, map, map_pool),
    }
}

fn map_flavor_edit<'a, 'b>(edit: FlavorEdit<'a>, map: TextMap<'_, 'a, 'b>) -> FlavorEdit<'b> {
    FlavorEdit {
        version: (map(edit.version.0), map(edit.version.1)),
        added: edit.added,
        removed: edit.removed,
        edited: map_each(edit.edited, map, |(flavor, capability), map| (flavor, map(capability))),
    }
}
