//! Describes one impact: what changes, its effect, its cause and the affected Shoots.

use super::messages::{
    MAX_NAMES, abbreviate, artifact_transition, name_list, remaining_references, transition,
};
use crate::analysis::impact::{
    AffectedPool, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind,
    MissingUpgradePath, RejectionScope,
};
use crate::analysis::messages::artifacts::{describe_consequence, describe_lookup_failure};
use crate::analysis::messages::maintenance::describe_missing_upgrade_path;
use crate::analysis::messages::{self, QuoteStyle, format_date, pluralize};
use crate::base::model::object::{ObjectKind, qualified_name};
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::ops::diff::{ChangeState, ChangedObject};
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
            (ImpactDetail::Added, _) => return format!("added worker pool {pool}: {value}"),
            (ImpactDetail::Removed, _) => return format!("removed worker pool {pool}: {value}"),
            (ImpactDetail::Changed, Some(ImpactEntryKind::Zone)) => {
                format!("zones: {}", self.values())
            }
            (ImpactDetail::Changed, Some(ImpactEntryKind::AutoUpdate)) => self.automatic_updates(),
            (ImpactDetail::Changed, Some(list)) => {
                format!("{}: {}", entry_noun(list), self.values())
            }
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
            ImpactDetail::Removed if impact.entry.is_none() => {
                format!(
                    "the profile is removed, but {}",
                    remaining_references(&self.object.lost, self.expand)
                )
            }
            ImpactDetail::Removed if impact.pools.is_empty() => format!("removed {entry}"),
            ImpactDetail::Removed | ImpactDetail::Impossible { gone: true, .. } => {
                format!("{entry} is removed but still in use")
            }
            ImpactDetail::Impossible { .. } => self.restriction(),
            ImpactDetail::Incompatible => format!("no longer compatible: {machines} with {images}"),
            ImpactDetail::Compatible => format!("now compatible: {machines} with {images}"),
            ImpactDetail::Flavor => format!(
                "flavor changed for {machines} with {images}: {}",
                self.flavor_difference()
            ),
            ImpactDetail::Artifact(_) => {
                format!("provider image changed for {}", self.artifact_changes())
            }
            ImpactDetail::NoArtifact(..) => {
                format!("provider image is missing for {}", self.artifact_changes())
            }
            ImpactDetail::Default => match impact.images.first() {
                Some((image, _)) => format!(
                    "default {image} version for {}: {}",
                    self.labelled_machine_types(),
                    values.replace(&format!("{image} "), "")
                ),
                None => format!(
                    "default image for {}: {values}",
                    self.labelled_machine_types()
                ),
            },
            ImpactDetail::Stuck(stuck) => self.upgrade_path(stuck),
            ImpactDetail::Maintenance(_) => self.maintenance(),
            ImpactDetail::Vocabulary if impact.causes == [ImpactCause::ReorderedVocabulary] => {
                format!(
                    "`machineCapabilities` reordered: {}",
                    self.capability_difference()
                )
            }
            ImpactDetail::Format | ImpactDetail::Vocabulary => {
                format!("`machineCapabilities`: {}", self.capability_difference())
            }
            ImpactDetail::Added => match &impact.after {
                Some(stages) => format!("added {entry} as {}", lifecycle(stages)),
                None => format!("added {entry}"),
            },
            ImpactDetail::Changed if impact.list() == Some(ImpactEntryKind::Zone) => {
                format!("{} in {entry}: {values}", self.types())
            }
            ImpactDetail::Changed => format!("{entry}: {values}"),
            ImpactDetail::Classification => match self.risk.map(|risk| risk.date) {
                Some(Some(date)) => {
                    format!("forced upgrade of {entry} after {}", format_date(date))
                }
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
            _ if impact.refusal() == Some(RejectionScope::Change) => {
                "rejected (see the errors)".to_owned()
            }
            _ if impact.causes.first() == Some(&ImpactCause::UnavailableInZone) => {
                format!("no longer available in {entry}: {}", self.types())
            }
            (Some(before), None) => format!("{entry} no longer {before}"),
            (_, Some(_)) => format!("{entry}: {}", self.values()),
            (None, None) => format!("worker pools can no longer use {pair}"),
        }
    }

    /// Returns `automatic updates for machine images: on → off`.
    fn automatic_updates(&self) -> String {
        let changes = ["Kubernetes version", "machine images"]
            .into_iter()
            .filter_map(|component| {
                let [before, after] =
                    [&self.impact.before, &self.impact.after].map(|enabled| match enabled {
                        Some(enabled) if enabled.contains(component) => "on",
                        _ => "off",
                    });
                (before != after).then(|| format!("{component}: {before} → {after}"))
            });
        format!(
            "automatic updates for {}",
            changes.collect::<Vec<_>>().join("; ")
        )
    }

    fn maintenance(&self) -> String {
        let impact = self.impact;
        let mut subject = self.entry();
        // A Kubernetes update lists the images that it would run with, not the current ones.
        if !impact.images.is_empty() && impact.list() != Some(ImpactEntryKind::KubernetesVersion) {
            subject += &format!(" with {}", self.images());
        }
        let forced = self
            .risk
            .is_some_and(|risk| risk.kind == RiskKind::ForcedUpgrade);
        let mut text = match (impact.before.as_deref(), impact.after.as_deref()) {
            (_, Some("fails")) => format!("maintenance will fail for Shoots that use {subject}"),
            (Some("fails") | None, None) => {
                return format!("maintenance no longer fails for Shoots that use {subject}");
            }
            (Some(target), None) => {
                return format!("maintenance no longer updates Shoots from {subject} to {target}");
            }
            (_, Some(target)) if forced => {
                format!("forced upgrade from {subject} to {target} in the next maintenance window")
            }
            (_, Some(target)) => {
                format!("maintenance will update Shoots from {subject} to {target}")
            }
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

    fn upgrade_path(&self, stuck: &MissingUpgradePath<'_>) -> String {
        let mut subject = self.entry();
        if !self.impact.machine_types.is_empty() {
            subject += &format!(" on {}", self.labelled_machine_types());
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
                |_| "has already expired".to_owned(),
                |date| format!("expires on {}", format_date(date)),
            )
        };
        match (self.impact.before.as_deref(), self.impact.after.as_deref()) {
            (_, None) => format!("{subject} no longer expires without an upgrade path"),
            (Some(before), Some(after)) if before != after => {
                format!(
                    "{subject} still has no upgrade path, and now {}",
                    expiry(after)
                )
            }
            (_, Some(after)) => format!(
                "no upgrade path for {subject}. The version {}",
                expiry(after)
            ),
        }
    }

    /// Returns `m5.large with gardenlinux 1877.2.0 in eu, us: ami-1 → ami-2 (eu), ami-3 → ami-4 (us)`.
    fn artifact_changes(&self) -> String {
        let impact = self.impact;
        let groups = messages::group_by_key(impact.moves().iter().map(|moved| {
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
            return Some(describe_consequence(missing.webhook));
        }
        let effect = match (impact.kind(), impact.refusal()) {
            (ImpactKind::Format, _) => return Some(self.format_effect()),
            (ImpactKind::Vocabulary, _) => return self.capability_effect(),
            (ImpactKind::Classification, _) if self.risk.is_some() && self.lacks_upgrade_path() => {
                "the upgrade will fail for the Shoots that have no upgrade path"
            }
            _ if impact.fails_updates() => {
                "the affected Shoots must stop using this machine type. Until then, their \
                 updates fail with an internal error"
            }
            (_, Some(RejectionScope::NewPools)) => {
                "existing worker pools are kept, but no other pool can use it"
            }
            (_, Some(RejectionScope::EveryUpdate))
                if impact.list() == Some(ImpactEntryKind::Setting) =>
            {
                "the affected Shoots can no longer be updated"
            }
            (_, Some(RejectionScope::EveryUpdate)) => {
                "the affected Shoots cannot be updated unless the update also fixes the worker \
                 pool"
            }
            _ => return None,
        };
        Some(effect.to_owned())
    }

    /// Whether another impact reports that Shoots on this version have no upgrade path.
    fn lacks_upgrade_path(&self) -> bool {
        self.object.impacts.iter().any(|other| {
            other.kind() == ImpactKind::Stuck
                && other.after.is_some()
                && !other.pools.is_empty()
                && other.entry == self.impact.entry
        })
    }

    fn format_effect(&self) -> String {
        if self.impact.causes.contains(&ImpactCause::BackToLegacy) {
            return "the API server silently drops all flavors and capabilities".to_owned();
        }
        let conversion = if self.object.state == ChangeState::Same {
            "the parent is migrated to capabilities"
        } else if self.object.lacks_flavors {
            "the API server converts the profile's architectures to capabilities. The manifest \
             works as an update, but cannot create a new profile because it lists no flavors"
        } else {
            "the API server converts the profile's architectures to capabilities"
        };
        let impacts = self.object.impacts.iter();
        match impacts
            .filter(|impact| impact.causes.contains(&ImpactCause::FirstMigration))
            .count()
        {
            1 => format!("{conversion}. Compatibility and known provider images are unchanged"),
            _ => conversion.to_owned(),
        }
    }

    fn capability_effect(&self) -> Option<String> {
        let mut entries = vec![self.machine_types(), self.images()];
        entries.retain(|names| !names.is_empty());
        match (
            self.impact.causes == [ImpactCause::ReorderedVocabulary],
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
            return Some(describe_lookup_failure(&missing.why));
        }
        let cause = *impact.causes.first()?;
        let is_list_edit = matches!(
            cause,
            ImpactCause::ChangedLists | ImpactCause::ChangedParent
        );
        match &impact.what {
            ImpactDetail::Stuck(stuck) if impact.after.is_some() => Some(
                describe_missing_upgrade_path(stuck.fault, QuoteStyle::Plain),
            ),
            ImpactDetail::Classification => self.risk.map(|_| self.lifecycles()),
            ImpactDetail::Maintenance(_) if cause == ImpactCause::KubeletConstraint => {
                let images = if impact.images.is_empty() {
                    "the image version".to_owned()
                } else {
                    self.images()
                };
                Some(format!(
                    "after maintenance, the Kubernetes version would be incompatible with {images} \
                     (see `kubeletVersionConstraint`)"
                ))
            }
            ImpactDetail::Maintenance(_) if impact.list() == Some(ImpactEntryKind::MachineType) => {
                Some("the machine type is no longer in the profile".to_owned())
            }
            ImpactDetail::Added
            | ImpactDetail::Removed
            | ImpactDetail::Changed
            | ImpactDetail::Format
            | ImpactDetail::Vocabulary
            | ImpactDetail::Impossible { gone: true, .. } => None,
            _ if is_list_edit && self.risk.is_none() => None,
            _ => describe_cause(cause).map(str::to_owned),
        }
    }

    fn affected_pools(&self, sources: &Sources) -> Option<String> {
        let pools = &self.impact.pools;
        if pools.is_empty() || self.is_shoot_change() || self.object.is_removed_in_use() {
            return None;
        }
        let duplicates = messages::names_in_several_files(
            pools
                .iter()
                .map(|pool| ((pool.namespace, pool.shoot), pool.at.file)),
        );
        let names = pools.iter().map(|pool| {
            let name = qualified_name(pool.namespace, pool.shoot);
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

    /// Returns `boot [uefi, bios] → boot [bios, uefi]`, omitting the unchanged capabilities.
    fn capability_difference(&self) -> String {
        let [before, after] = [&self.impact.before, &self.impact.after].map(|text| {
            text.iter()
                .flat_map(|text| text.split("; "))
                .collect::<Vec<_>>()
        });
        let describe = |side: &[&str], other: &[&str]| {
            let changed: Vec<_> = side
                .iter()
                .enumerate()
                .filter(|(index, entry)| side.len() != other.len() || other[*index] != **entry)
                .map(|(_, entry)| match entry.split_once(": ") {
                    Some((name, values)) => format!("{name} [{values}]"),
                    None => (*entry).to_owned(),
                })
                .collect();
            (!changed.is_empty()).then(|| changed.join(", "))
        };
        transition(
            describe(&before, &after).as_deref(),
            describe(&after, &before).as_deref(),
        )
    }

    /// The machine types with a noun, because a name such as `small` is unclear on its own.
    fn labelled_machine_types(&self) -> String {
        let names: Vec<_> = (self.impact.machine_types.iter())
            .map(|name| messages::quoted(name))
            .collect();
        let list = name_list(&names, "machine type", self.expand);
        match names.len() {
            1 => format!("machine type {list}"),
            count if self.expand || count <= MAX_NAMES => format!("machine types {list}"),
            _ => list,
        }
    }

    fn lifecycles(&self) -> String {
        let [before, after] = [&self.impact.before, &self.impact.after]
            .map(|stages| stages.as_deref().map(lifecycle));
        if let Some((before, after)) = before.as_deref().zip(after.as_deref())
            && let Some(schedule) = after
                .strip_prefix(before)
                .and_then(|rest| rest.strip_prefix(" (expires "))
        {
            return format!("now expires {}", schedule.trim_end_matches(')'));
        }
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
        abbreviate(
            names,
            &pluralize(images.len(), "image version"),
            self.expand,
        )
    }

    fn in_regions(&self) -> String {
        match &self.impact.regions[..] {
            [] => String::new(),
            regions => format!(" in {}", name_list(regions, "region", self.expand)),
        }
    }
}

/// Shortens the JSON notation of a lifecycle to `deprecated (expires 2027-01-15)`.
fn lifecycle(stages: &str) -> String {
    let stages = stages
        .replace("; expired after ", "; expires ")
        .replace("T23:59:59Z", "");
    match stages.split_once("; ") {
        Some((current, later)) => format!("{current} ({})", later.replace("; ", ", ")),
        None => stages,
    }
}

/// Returns `3 worker pools and 2 Shoots`. A use without a pool name refers to the whole Shoot.
fn count_pools(pools: &[AffectedPool<'_>]) -> String {
    let shoots = pools.iter().filter(|pool| pool.pool.is_empty()).count();
    match (pools.len() - shoots, shoots) {
        (0, shoots) => pluralize(shoots, "Shoot"),
        (pools, 0) => pluralize(pools, "worker pool"),
        (pools, shoots) => format!(
            "{} and {}",
            pluralize(pools, "worker pool"),
            pluralize(shoots, "Shoot")
        ),
    }
}

fn describe_entry(entry: &ImpactEntry<'_>) -> String {
    let noun = entry_noun(entry.list);
    match (entry.list, entry.of, &*entry.name) {
        (_, "", "") => format!("{noun} without a readable name"),
        (_, parent, "") => format!("{noun} of {parent} without a readable name"),
        (ImpactEntryKind::Zone | ImpactEntryKind::AccessRestriction, region, name) => {
            format!("{noun} {name} of region {region}")
        }
        _ => format!("{noun} {entry}"),
    }
}

fn entry_noun(list: ImpactEntryKind) -> &'static str {
    match list {
        ImpactEntryKind::KubernetesVersion => "Kubernetes version",
        ImpactEntryKind::MachineImage => "machine image",
        ImpactEntryKind::ImageVersion => "image version",
        ImpactEntryKind::MachineType => "machine type",
        ImpactEntryKind::VolumeType => "volume type",
        ImpactEntryKind::Region => "region",
        ImpactEntryKind::Zone => "zone",
        ImpactEntryKind::Limit => "limit",
        ImpactEntryKind::Capability => "capability",
        ImpactEntryKind::WorkerPool => "worker pool",
        ImpactEntryKind::Profile => "profile",
        ImpactEntryKind::Architecture => "architecture",
        ImpactEntryKind::AutoUpdate => "automatic updates",
        ImpactEntryKind::Volume => "volume size",
        ImpactEntryKind::AccessRestriction => "access restriction",
        ImpactEntryKind::Setting => "setting",
    }
}

/// Returns `None` for causes that the main line already states.
fn describe_cause(cause: ImpactCause) -> Option<&'static str> {
    Some(match cause {
        ImpactCause::FirstMigration => "the profile is migrated to capabilities",
        ImpactCause::BackToLegacy => "`machineCapabilities` was removed",
        ImpactCause::ReorderedVocabulary => "`machineCapabilities` was reordered",
        ImpactCause::RemovedValue => "values were removed from `machineCapabilities`",
        ImpactCause::AddedValue => "values were added to `machineCapabilities`",
        ImpactCause::ChangedFlavors => "the image version's flavors or architectures changed",
        ImpactCause::ChangedMachineType => {
            "the machine type's capabilities or architecture changed"
        }
        ImpactCause::ChangedProviderPart => "the image mapping in `providerConfig` changed",
        ImpactCause::ChangedParent => "entries of the parent profile were added or removed",
        ImpactCause::KubeletConstraint => "`kubeletVersionConstraint` changed",
        ImpactCause::ReservedResources => "`kubeReserved` would use all of the machine's resources",
        ImpactCause::ChangedLists => "profile entries were added, removed or reordered",
        ImpactCause::ChangedDates => "a classification or expiration date changed",
        ImpactCause::ChangedStrategy => "the image's `updateStrategy` changed",
        ImpactCause::ChangedConditions => {
            "the version's CRI, kubelet or in-place update support changed"
        }
        ImpactCause::ChangedProfile => "the Shoot's profile changed",
        ImpactCause::NotUsable
        | ImpactCause::RemovedZone
        | ImpactCause::UnavailableInZone
        | ImpactCause::MinimumVolumeSize
        | ImpactCause::ChangedEntry
        | ImpactCause::ChangedShoot => return None,
    })
}
