//! Describes one impact: what changes, its effect, its cause and the affected Shoots.

use super::messages::{
    abbreviate, artifact_transition, name_list, remaining_references, transition,
};
use crate::analysis::impact::{Cause, Entry, Impact, Kind, List, PoolUse, Refusal, Stuck, What};
use crate::analysis::messages::artifacts::{means, reason};
use crate::analysis::messages::maintenance::no_way;
use crate::analysis::messages::{self, Names, count, day};
use crate::base::model::object::{ObjectKind, qualified};
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::ops::diff::{ChangedObject, State};
use crate::ops::risk::{Risk, RiskKind};

/// An impact with the context that is needed to describe it.
pub(super) struct ImpactDescription<'a> {
    pub object: &'a ChangedObject<'a>,
    pub impact: &'a Impact<'a>,
    pub risk: Option<Risk>,
    /// Print lists of names in full.
    pub expand: bool,
}

impl ImpactDescription<'_> {
    /// Returns the main line of the entry.
    pub fn text(&self) -> String {
        let impact = self.impact;
        if !self.is_shoot_change() {
            return self.change();
        }
        let pool = impact.pools.first().map_or("", |pool| pool.pool);
        let value = impact
            .after
            .as_deref()
            .or(impact.before.as_deref())
            .unwrap_or_default();
        let change = match (&impact.what, impact.list()) {
            (What::Added, _) => return format!("added worker pool {pool}: {value}"),
            (What::Removed, _) => return format!("removed worker pool {pool}: {value}"),
            (What::Changed, Some(List::Zone)) => format!("zones: {}", self.values()),
            (What::Changed, Some(list)) => format!("{}: {}", entry_noun(list), self.values()),
            _ => self.change(),
        };
        if pool.is_empty() {
            change
        } else {
            format!("worker pool {pool}: {change}")
        }
    }

    /// Returns the labelled lines below the main line.
    pub fn details(&self, sources: &Sources) -> Vec<String> {
        let details = [
            ("effect", self.effect()),
            ("cause", self.cause()),
            ("affects", self.affected_pools(sources)),
        ];
        details
            .into_iter()
            .filter_map(|(label, text)| Some(format!("{label}: {}", text?)))
            .collect()
    }

    fn is_shoot_change(&self) -> bool {
        self.object.item.object.kind == ObjectKind::Shoot
    }

    fn change(&self) -> String {
        let impact = self.impact;
        let (entry, values) = (self.entry(), self.values());
        let (machines, images) = (self.machine_types(), self.images());
        match &impact.what {
            What::Removed if impact.entry.is_none() => {
                format!(
                    "the profile is removed, but {}",
                    remaining_references(&self.object.lost, self.expand)
                )
            }
            What::Removed if impact.pools.is_empty() => format!("removed {entry}"),
            What::Removed | What::Impossible { gone: true, .. } => {
                format!("{entry} is removed but still in use")
            }
            What::Impossible { .. } => self.restriction(),
            What::Incompatible => format!("no longer compatible: {machines} with {images}"),
            What::Compatible => format!("now compatible: {machines} with {images}"),
            What::Flavor => format!(
                "flavor changes for {machines} with {images}: {}",
                self.flavor_difference()
            ),
            What::Artifact(_) => format!("provider image changes for {}", self.artifact_changes()),
            What::NoArtifact(..) => {
                format!("provider image is missing for {}", self.artifact_changes())
            }
            What::Default => match impact.images.first() {
                Some((image, _)) => format!("default {image} version for {machines}: {values}"),
                None => format!("default image for {machines}: {values}"),
            },
            What::Stuck(stuck) => self.upgrade_path(stuck),
            What::Maintenance(_) => self.maintenance(),
            What::Vocabulary if impact.causes == [Cause::ReorderedVocabulary] => {
                format!("`machineCapabilities` reordered: {values}")
            }
            What::Format | What::Vocabulary => format!("`machineCapabilities`: {values}"),
            What::Added => match &impact.after {
                Some(stages) => format!("added {entry} as {}", lifecycle(stages)),
                None => format!("added {entry}"),
            },
            What::Changed if impact.list() == Some(List::Zone) => {
                format!("{} in {entry}: {values}", self.types())
            }
            What::Changed => format!("{entry}: {values}"),
            What::Classification => match self.risk.map(|risk| risk.date) {
                Some(Some(date)) => format!("forced upgrade of {entry} after {}", day(date)),
                Some(None) => format!("forced upgrade of {entry} in the next maintenance window"),
                None => format!("{entry}: {}", self.lifecycles()),
            },
        }
    }

    /// Describes why a worker pool becomes invalid although its entries are still listed.
    fn restriction(&self) -> String {
        let (impact, entry) = (self.impact, self.entry());
        let pair = format!("{} with {}", self.machine_types(), self.images());
        match (impact.before.as_deref(), &impact.after) {
            _ if impact.refusal() == Some(Refusal::Change) => {
                format!("{pair} is rejected (see the errors)")
            }
            _ if impact.causes.first() == Some(&Cause::UnavailableInZone) => {
                format!("no longer available in {entry}: {}", self.types())
            }
            (Some(before), None) => format!("{entry} no longer {before}"),
            (_, Some(_)) => format!("{entry}: {}", self.values()),
            (None, None) => format!("worker pools can no longer use {pair}"),
        }
    }

    fn maintenance(&self) -> String {
        let impact = self.impact;
        let mut subject = self.entry();
        if !impact.images.is_empty() {
            subject += &format!(" with {}", self.images());
        }
        let forced = self
            .risk
            .is_some_and(|risk| risk.kind == RiskKind::ForcedUpgrade);
        let mut text = match (impact.before.as_deref(), impact.after.as_deref()) {
            (_, Some("fails")) => format!("maintenance will fail for {subject}"),
            (Some("fails") | None, None) => {
                return format!("maintenance no longer fails for {subject}");
            }
            (Some(target), None) => {
                return format!("maintenance no longer updates {subject} to {target}");
            }
            (_, Some(target)) if forced => {
                format!("forced upgrade of {subject} to {target} in the next maintenance window")
            }
            (_, Some(target)) => format!("maintenance will update {subject} to {target}"),
        };
        match impact
            .before
            .as_deref()
            .filter(|_| impact.before != impact.after)
        {
            Some("fails") => text += " (previously failing)",
            Some(target) => text += &format!(" (previous target: {target})"),
            None => {}
        }
        if impact.missing().is_some() {
            text += &format!(", which has no provider image{}", self.in_regions());
        }
        text
    }

    fn upgrade_path(&self, stuck: &Stuck<'_>) -> String {
        let mut subject = self.entry();
        if !self.impact.machine_types.is_empty() {
            subject += &format!(" on {}", self.machine_types());
        }
        if !stuck.kubernetes.is_empty() {
            subject += &format!(
                " with Kubernetes {}",
                name_list(&stuck.kubernetes, "version", self.expand)
            );
        }
        if stuck.in_place {
            subject += " (in-place updates only)";
        }
        let expiry = |date: &str| {
            Time::parse(date).map_or_else(
                |_| "already expired".to_owned(),
                |date| format!("expires {}", day(date)),
            )
        };
        match (self.impact.before.as_deref(), self.impact.after.as_deref()) {
            (_, None) => format!("{subject} no longer expires without an upgrade path"),
            (Some(before), Some(after)) if before != after => {
                format!(
                    "no upgrade path for {subject}: {} (was: {})",
                    expiry(after),
                    expiry(before)
                )
            }
            (_, Some(after)) => format!("no upgrade path for {subject}: {}", expiry(after)),
        }
    }

    /// Returns `m5.large with gardenlinux 1877.2.0 in eu, us: ami-1 → ami-2 (eu), ami-3 → ami-4 (us)`.
    fn artifact_changes(&self) -> String {
        let impact = self.impact;
        let groups = messages::alike(impact.moves().iter().map(|moved| {
            (
                (moved.image, moved.before.as_deref(), moved.after.as_deref()),
                moved.region,
            )
        }));
        let shown = if self.expand || groups.len() <= 2 {
            groups.len()
        } else {
            1
        };
        let mut changes = Vec::new();
        for ((image, before, after), regions) in &groups[..shown] {
            let mut scope = Vec::new();
            if let Some((image, version)) = impact
                .images
                .get(*image)
                .filter(|_| impact.images.len() > 1)
            {
                scope.push(messages::image_version(image, version));
            }
            if !impact.regions.is_empty() && groups.len() > 1 {
                scope.push(name_list(regions, "region", self.expand));
            }
            let change = artifact_transition(*before, *after);
            changes.push(if scope.is_empty() {
                change
            } else {
                format!("{change} ({})", scope.join(" in "))
            });
        }
        if shown < groups.len() {
            changes.push("…".to_owned());
        }
        format!(
            "{} with {}{}: {}",
            self.machine_types(),
            self.images(),
            self.in_regions(),
            changes.join(", ")
        )
    }

    fn effect(&self) -> Option<String> {
        let impact = self.impact;
        if let Some(missing) = impact.missing() {
            return Some(means(missing.webhook));
        }
        let effect = match (impact.kind(), impact.refusal()) {
            (Kind::Format, _) => return Some(self.format_effect()),
            (Kind::Vocabulary, _) => return self.capability_effect(),
            _ if impact.fails_updates() => {
                "every update of these Shoots fails with an internal error until the pool is changed"
            }
            (_, Some(Refusal::NewPools)) => {
                "existing worker pools are kept, but creating such a pool or switching to it is rejected"
            }
            (_, Some(Refusal::EveryUpdate)) if impact.list() == Some(List::Setting) => {
                "every update of these Shoots is rejected"
            }
            (_, Some(Refusal::EveryUpdate)) => {
                "every update of these Shoots is rejected until the pool is changed"
            }
            _ => return None,
        };
        Some(effect.to_owned())
    }

    fn format_effect(&self) -> String {
        if self.impact.causes.contains(&Cause::BackToLegacy) {
            return "the API server silently drops all flavors and capabilities".to_owned();
        }
        let conversion = if self.object.state == State::Same {
            "the parent is migrated to capabilities"
        } else if self.object.lacks_flavors {
            "the API server converts the stored profile, but creating it from this manifest fails \
             because flavors are missing"
        } else {
            "the API server converts the stored profile, and creating it from this manifest also works"
        };
        let impacts = self.object.impacts.iter();
        match impacts
            .filter(|impact| impact.causes.contains(&Cause::FirstMigration))
            .count()
        {
            1 => format!("{conversion}; compatibility and known provider images are unchanged"),
            _ => conversion.to_owned(),
        }
    }

    fn capability_effect(&self) -> Option<String> {
        let mut entries = vec![self.machine_types(), self.images()];
        entries.retain(|names| !names.is_empty());
        match (
            self.impact.causes == [Cause::ReorderedVocabulary],
            entries.is_empty(),
        ) {
            (true, true) => {
                Some("none at present; every machine type keeps its flavors".to_owned())
            }
            (true, false) => Some(format!(
                "the new order of preference changes the selection for {}",
                entries.join(" with ")
            )),
            (false, true) => None,
            (false, false) => Some(format!(
                "entries that omit the capability implicitly support the new values: {}",
                entries.join(" and ")
            )),
        }
    }

    /// Returns the cause of an indirect impact. An edit to the entry itself needs none.
    fn cause(&self) -> Option<String> {
        let impact = self.impact;
        if let Some(missing) = impact.missing() {
            return Some(reason(&missing.why));
        }
        let cause = *impact.causes.first()?;
        let is_list_edit = matches!(cause, Cause::ChangedLists | Cause::ChangedParent);
        match &impact.what {
            What::Stuck(stuck) if impact.after.is_some() => Some(no_way(stuck.fault, Names::Plain)),
            What::Classification => self.risk.map(|_| self.lifecycles()),
            What::Maintenance(_) if impact.list() == Some(List::MachineType) => {
                Some("the machine type is no longer in the profile".to_owned())
            }
            What::Added
            | What::Removed
            | What::Changed
            | What::Format
            | What::Vocabulary
            | What::Impossible { gone: true, .. } => None,
            _ if is_list_edit && self.risk.is_none() => None,
            _ => describe_cause(cause).map(str::to_owned),
        }
    }

    fn affected_pools(&self, sources: &Sources) -> Option<String> {
        let pools = &self.impact.pools;
        if pools.is_empty() || self.is_shoot_change() || self.object.is_removed_in_use() {
            return None;
        }
        let duplicates = messages::of_several_texts(
            pools
                .iter()
                .map(|pool| ((pool.namespace, pool.shoot), pool.at.file)),
        );
        let names = pools.iter().map(|pool| {
            let name = qualified(pool.namespace, pool.shoot);
            let file = sources.get(pool.at.file).name();
            match (
                duplicates.contains(&(pool.namespace, pool.shoot)),
                pool.pool,
            ) {
                (false, "") => name,
                (true, "") => format!("{name} ({file})"),
                (false, pool) => format!("{name} (pool {pool})"),
                (true, pool) => format!("{name} ({file}, pool {pool})"),
            }
        });
        Some(abbreviate(names, &count_pools(pools), self.expand))
    }

    fn entry(&self) -> String {
        self.impact
            .entry
            .as_ref()
            .map(describe_entry)
            .unwrap_or_default()
    }

    fn values(&self) -> String {
        transition(self.impact.before.as_deref(), self.impact.after.as_deref())
    }

    /// Returns `boot=uefi → boot=bios`, omitting the capabilities that both flavors share.
    fn flavor_difference(&self) -> String {
        let [before, after] = [&self.impact.before, &self.impact.after]
            .map(|flavor| flavor.as_deref().unwrap_or_default());
        let only_in = |flavor: &str, other: &str| {
            let differing = flavor
                .split(' ')
                .filter(|part| other.split(' ').all(|shared| shared != *part));
            differing.collect::<Vec<_>>().join(" ")
        };
        match (only_in(before, after), only_in(after, before)) {
            (old, new) if old.is_empty() || new.is_empty() => self.values(),
            (old, new) => transition(Some(&old), Some(&new)),
        }
    }

    fn lifecycles(&self) -> String {
        let [before, after] = [&self.impact.before, &self.impact.after]
            .map(|stages| stages.as_deref().map(lifecycle));
        transition(before.as_deref(), after.as_deref())
    }

    fn machine_types(&self) -> String {
        name_list(&self.impact.machine_types, "machine type", self.expand)
    }

    fn types(&self) -> String {
        let types = [
            &self.impact.machine_types[..],
            &self.impact.volume_types[..],
        ]
        .concat();
        name_list(&types, "type", self.expand)
    }

    fn images(&self) -> String {
        let images = &self.impact.images;
        let names = images
            .iter()
            .map(|(image, version)| format!("{image} {version}").trim_end().to_owned());
        abbreviate(names, &count(images.len(), "image version"), self.expand)
    }

    fn in_regions(&self) -> String {
        match &self.impact.regions[..] {
            [] => String::new(),
            regions => format!(" in {}", name_list(regions, "region", self.expand)),
        }
    }
}

/// Shortens the JSON notation of a lifecycle to `deprecated, expires 2027-01-15`.
fn lifecycle(stages: &str) -> String {
    stages
        .replace("; expired after ", ", expires ")
        .replace("; ", ", ")
        .replace("T23:59:59Z", "")
}

/// Returns `3 worker pools and 2 Shoots`. A use without a pool name refers to the whole Shoot.
fn count_pools(pools: &[PoolUse<'_>]) -> String {
    let shoots = pools.iter().filter(|pool| pool.pool.is_empty()).count();
    match (pools.len() - shoots, shoots) {
        (0, shoots) => count(shoots, "Shoot"),
        (pools, 0) => count(pools, "worker pool"),
        (pools, shoots) => format!(
            "{} and {}",
            count(pools, "worker pool"),
            count(shoots, "Shoot")
        ),
    }
}

fn describe_entry(entry: &Entry<'_>) -> String {
    let noun = entry_noun(entry.list);
    match (entry.list, entry.of, &*entry.name) {
        (_, "", "") => format!("{noun} without a readable name"),
        (_, parent, "") => format!("{noun} of {parent} without a readable name"),
        (List::Zone | List::AccessRestriction, region, name) => {
            format!("{noun} {name} of region {region}")
        }
        _ => format!("{noun} {entry}"),
    }
}

fn entry_noun(list: List) -> &'static str {
    match list {
        List::KubernetesVersion => "Kubernetes version",
        List::MachineImage => "machine image",
        List::ImageVersion => "image version",
        List::MachineType => "machine type",
        List::VolumeType => "volume type",
        List::Region => "region",
        List::Zone => "zone",
        List::Limit => "limit",
        List::Capability => "capability",
        List::WorkerPool => "worker pool",
        List::Profile => "profile",
        List::Architecture => "architecture",
        List::AutoUpdate => "automatic updates",
        List::Volume => "volume size",
        List::AccessRestriction => "access restriction",
        List::Setting => "setting",
    }
}

/// Returns `None` for causes that the main line already states.
fn describe_cause(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::FirstMigration => "the profile is migrated to capabilities",
        Cause::BackToLegacy => "`machineCapabilities` was removed",
        Cause::ReorderedVocabulary => "`machineCapabilities` was reordered",
        Cause::RemovedValue => "values were removed from `machineCapabilities`",
        Cause::AddedValue => "values were added to `machineCapabilities`",
        Cause::ChangedFlavors => "the image version's flavors or architectures changed",
        Cause::ChangedMachineType => "the machine type's capabilities or architecture changed",
        Cause::ChangedProviderPart => "the image mapping in `providerConfig` changed",
        Cause::ChangedParent => "entries of the parent profile were added or removed",
        Cause::KubeletConstraint => "`kubeletVersionConstraint` changed",
        Cause::ReservedResources => "`kubeReserved` would use all of the machine's resources",
        Cause::ChangedLists => "profile entries were added, removed or reordered",
        Cause::ChangedDates => "a classification or expiration date changed",
        Cause::ChangedStrategy => "the image's `updateStrategy` changed",
        Cause::ChangedConditions => "the version's CRI, kubelet or in-place update support changed",
        Cause::ChangedProfile => "the Shoot's profile changed",
        Cause::NotUsable
        | Cause::RemovedZone
        | Cause::UnavailableInZone
        | Cause::MinimumVolumeSize
        | Cause::ChangedEntry
        | Cause::ChangedShoot => return None,
    })
}
