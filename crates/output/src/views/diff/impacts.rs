//! Describes one change: what differs, its effect and its cause.

use cpcap_analysis::messages::artifacts::{describe_consequence, describe_lookup_failure};
use cpcap_analysis::messages::maintenance::describe_missing_upgrade_path;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_analysis::messages::{self, QuoteStyle, format_date};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_compare::impact::{
    CapabilityEdit, ChangeValue, FlavorEffect, FlavorMove, Impact, ImpactCause, ImpactDetail,
    ImpactEntry, ImpactEntryKind, ImpactKind, Lifecycle, MissingUpgradePath, RejectionScope,
    list_capability_edits,
};
use cpcap_compare::plan::{ChangeState, ChangedObject};
use cpcap_compare::verdict::is_general_default;
use cpcap_gardener::node_setup::ACCELERATED_NETWORKING;

use super::flavors::{describe_flavor_effect, describe_flavor_transition};
use super::messages::{
    MAX_NAMES, abbreviate_artifact_transition, artifact_transition, format_transition, name_list,
    remaining_references, value_transition,
};
use super::siblings::CombinedChange;

/// A change with the context that is needed to describe it.
pub(super) struct ChangeDescription<'a> {
    object: &'a ChangedObject<'a>,
    change: &'a Impact<'a>,
    /// The number of entries that the change stands for.
    entries: usize,
    summary: Option<&'a str>,
    /// Print lists of names in full.
    expand: bool,
}

impl<'a> ChangeDescription<'a> {
    pub(crate) fn new(
        object: &'a ChangedObject<'a>,
        combined: &'a CombinedChange<'a>,
        expand: bool,
    ) -> Self {
        Self {
            object,
            change: &combined.change,
            entries: combined.entries,
            summary: combined.summary.as_deref(),
            expand,
        }
    }

    /// Returns the main line of the entry.
    pub(crate) fn text(&self) -> String {
        let change = self.change;
        if !self.object.is_shoot() {
            return self.summary.map_or_else(|| self.difference(), str::to_owned);
        }
        let pool = change.pools.first().map_or("", |pool| pool.pool);
        let value = change.after.as_ref().or(change.before.as_ref());
        let value = value.map(ToString::to_string).unwrap_or_default();
        let text = match (&change.what, change.list()) {
            (ImpactDetail::Added, _) => return format!("added worker pool {pool}: {value}"),
            (ImpactDetail::Removed, _) => return format!("removed worker pool {pool}: {value}"),
            (ImpactDetail::Changed, Some(ImpactEntryKind::Zone)) => {
                format!("zones: {}", self.values())
            }
            (ImpactDetail::Changed, Some(ImpactEntryKind::AutoUpdate)) => self.automatic_updates(),
            (ImpactDetail::Changed, Some(list)) => {
                format!("{}: {}{}", list.noun(), self.values(), self.version_step())
            }
            _ => self.difference(),
        };
        if pool.is_empty() { text } else { format!("worker pool {pool}: {text}") }
    }

    fn version_step(&self) -> String {
        let step = self.change.version_step;
        match (step.is_downgrade, step.classification) {
            (true, Some(classification)) => {
                format!(", which is older and classified as {classification}")
            }
            (true, None) => ", which is older".to_owned(),
            (false, Some(classification)) => format!(", classified as {classification}"),
            (false, None) => String::new(),
        }
    }

    fn difference(&self) -> String {
        let change = self.change;
        let entry = self.entry();
        let values = self.values();
        let machines = self.machine_types();
        let images = self.images();
        match &change.what {
            ImpactDetail::Removed if change.entry.is_none() => {
                format!(
                    "the profile is removed, but {}",
                    remaining_references(&self.object.lost, self.expand)
                )
            }
            ImpactDetail::Removed if change.pools.is_empty() => format!("removed {entry}"),
            ImpactDetail::Removed | ImpactDetail::Impossible { gone: true, .. } => {
                let verb = if self.entries > 1 { "are" } else { "is" };
                format!("{entry} {verb} removed but still in use")
            }
            ImpactDetail::Impossible { .. } => self.restriction(),
            ImpactDetail::Incompatible => format!("no longer compatible: {machines} with {images}"),
            ImpactDetail::Compatible => match &change.flavor {
                Some(FlavorEffect::Moved(FlavorMove::Unbootable(_))) => {
                    format!("now admitted, but does not boot: {machines} with {images}")
                }
                Some(
                    FlavorEffect::Supported(name) | FlavorEffect::Moved(FlavorMove::Gained(name)),
                ) => {
                    format!("now compatible: {machines} with {images} ({name})")
                }
                _ => format!("now compatible: {machines} with {images}"),
            },
            ImpactDetail::Flavor if matches!(change.flavor, Some(FlavorEffect::Relabeled(_))) => {
                format!("the same flavor is written differently for {machines} with {images}")
            }
            ImpactDetail::Flavor => {
                let flavors = describe_flavor_transition(change);
                format!("flavor changed for {machines} with {images}: {flavors}")
            }
            ImpactDetail::Artifact(_) => {
                match change.flavor.as_ref().and_then(FlavorEffect::networking) {
                    Some(is_enabled) => {
                        let state = if is_enabled { "on" } else { "off" };
                        format!(
                            "{ACCELERATED_NETWORKING} is turned {state} for {machines} with {images}"
                        )
                    }
                    None => format!("provider image changed for {}", self.artifact_changes()),
                }
            }
            ImpactDetail::NoArtifact(..) => {
                format!("provider image is missing for {}", self.artifact_changes())
            }
            ImpactDetail::Default => {
                let scope = if is_general_default(self.object, change) && !self.expand {
                    String::new()
                } else {
                    format!(" for {}", self.labelled_machine_types())
                };
                match change.images.first() {
                    Some((image, _)) => {
                        format!("default {image} version{scope}: {}", self.versions())
                    }
                    None => format!("default image{scope}: {values}"),
                }
            }
            ImpactDetail::Stuck(missing_path) => self.upgrade_path(missing_path),
            ImpactDetail::Maintenance(_) => self.maintenance(),
            ImpactDetail::Vocabulary => self.capability_edits(),
            ImpactDetail::Format => format!("`machineCapabilities`: {}", self.definitions()),
            ImpactDetail::Added => match &change.after {
                Some(stages) => format!("added {entry} as {}", describe_lifecycle(stages)),
                None => format!("added {entry}"),
            },
            ImpactDetail::Changed if change.list() == Some(ImpactEntryKind::Zone) => {
                format!("{} in {entry}: {values}", self.types())
            }
            ImpactDetail::Changed => format!("{entry}: {values}"),
            ImpactDetail::Classification => {
                let version = change.entry.as_ref();
                let version = version.map(|entry| format_version((entry.of, &entry.name)));
                format!("{}: {}", version.unwrap_or(entry), self.lifecycles())
            }
        }
    }

    /// Describes why a worker pool becomes invalid although its entries are still listed.
    fn restriction(&self) -> String {
        let change = self.change;
        let entry = self.entry();
        let pair = format!("{} with {}", self.machine_types(), self.images());
        match (&change.before, &change.after) {
            _ if change.rejection_scope() == Some(RejectionScope::Change) => {
                "rejected (see the errors)".to_owned()
            }
            _ if change.causes.first() == Some(&ImpactCause::UnavailableInZone) => {
                format!("no longer available in {entry}: {}", self.types())
            }
            (Some(before), None) => format!("{entry} no longer {before}"),
            (_, Some(_)) => format!("{entry}: {}", self.values()),
            (None, None) => format!("worker pools can no longer use {pair}"),
        }
    }

    /// Returns `automatic updates for machine images: on → off`.
    fn automatic_updates(&self) -> String {
        let [before, after] = [&self.change.before, &self.change.after].map(|value| match *value {
            Some(ChangeValue::AutoUpdate { kubernetes, images }) => [kubernetes, images],
            _ => [false; 2],
        });
        if before == after {
            return format!("automatic updates: {}", self.values());
        }
        let changes = ["Kubernetes version", "machine images"]
            .into_iter()
            .zip(before)
            .zip(after)
            .filter(|((_, before), after)| before != after)
            .map(|((component, _), after)| {
                if after {
                    format!("{component}: off → on")
                } else {
                    format!("{component}: on → off")
                }
            });
        format!("automatic updates for {}", changes.collect::<Vec<_>>().join("; "))
    }

    fn maintenance(&self) -> String {
        let change = self.change;
        let mut subject = self.entry();
        // A Kubernetes update lists the images that it would run with, not the current ones.
        if !change.images.is_empty() && change.list() != Some(ImpactEntryKind::KubernetesVersion) {
            subject += &format!(" with {}", self.images());
        }
        let mut text = match (&change.before, &change.after) {
            (_, Some(ChangeValue::Fails)) => {
                format!("maintenance will fail for Shoots that use {subject}")
            }
            (Some(ChangeValue::Fails) | None, None) => {
                return format!("maintenance no longer fails for Shoots that use {subject}");
            }
            (Some(target), None) => {
                return format!("maintenance no longer updates Shoots from {subject} to {target}");
            }
            (_, Some(target)) => {
                format!("maintenance will update Shoots from {subject} to {target}")
            }
        };
        if change.before != change.after {
            match &change.before {
                Some(ChangeValue::Fails) => text += " (previously failing)",
                Some(target) => text += &format!(" (previous target: {target})"),
                None => {}
            }
        }
        if change.missing().is_some() {
            text += &format!(", which has no provider image{}", self.in_regions());
        }
        text
    }

    fn upgrade_path(&self, missing_path: &MissingUpgradePath<'_>) -> String {
        let mut subject = self.entry();
        if !self.change.machine_types.is_empty() {
            subject += &format!(" on {}", self.labelled_machine_types());
        }
        if !missing_path.kubernetes.is_empty() {
            subject += &format!(
                " with Kubernetes {}",
                name_list(&missing_path.kubernetes, "version", self.expand)
            );
        }
        if missing_path.in_place {
            subject += " (in-place updates only)";
        }
        let expiry = |value: &ChangeValue| match value.expiration() {
            Some(date) if date > Time::MIN => format!("expires on {}", format_date(date)),
            _ => "has already expired".to_owned(),
        };
        match (&self.change.before, &self.change.after) {
            (_, None) => format!("{subject} no longer expires without an upgrade path"),
            (Some(before), Some(after)) if before != after => {
                format!("{subject} still has no upgrade path, and now {}", expiry(after))
            }
            (_, Some(after)) => {
                format!("no upgrade path for {subject}. The version {}", expiry(after))
            }
        }
    }

    /// Returns `m5.large with gardenlinux 1877.2.0 in eu, us: ami-1 → ami-2 (eu), ami-3 → ami-4 (us)`.
    fn artifact_changes(&self) -> String {
        let change = self.change;
        let groups = group_by_key(change.moves().iter().map(|replacement| {
            (
                (replacement.image, replacement.before.as_deref(), replacement.after.as_deref()),
                replacement.region,
            )
        }));
        let shown = if self.expand || groups.len() <= 2 { groups.len() } else { 1 };
        let mut changes = Vec::new();
        for ((image, before, after), regions) in &groups[..shown] {
            let mut scope = Vec::new();
            if change.images.len() > 1
                && let Some((image, version)) = change.images.get(*image)
            {
                scope.push(messages::image_version(image, version));
            }
            if !change.regions.is_empty() && groups.len() > 1 {
                scope.push(name_list(regions, "region", self.expand));
            }
            let text = if self.expand {
                artifact_transition(*before, *after)
            } else {
                abbreviate_artifact_transition(*before, *after)
            };
            changes.push(if scope.is_empty() {
                text
            } else {
                format!("{text} ({})", scope.join(" in "))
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

    pub(crate) fn effect(&self) -> Option<String> {
        let change = self.change;
        if let Some(missing) = change.missing() {
            return Some(describe_consequence(missing.webhook));
        }
        let effect = match (change.kind(), change.rejection_scope()) {
            (ImpactKind::Format, _) => return Some(self.format_effect()),
            (ImpactKind::Vocabulary, _) => return self.capability_effect(),
            _ if change.fails_updates() => {
                "the affected Shoots must stop using this machine type. Until then, their \
                 updates fail with an internal error"
            }
            (_, Some(RejectionScope::Webhook)) => {
                "the provider's webhook rejects every update of the affected Shoots that does not \
                 fix the worker pool"
            }
            (_, Some(RejectionScope::NewPools)) => {
                "existing worker pools are kept, but no other pool can use it"
            }
            (_, Some(RejectionScope::EveryUpdate))
                if change.list() == Some(ImpactEntryKind::Setting) =>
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

    fn format_effect(&self) -> String {
        if self.change.causes.contains(&ImpactCause::BackToLegacy) {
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
        match self
            .object
            .impacts
            .iter()
            .filter(|change| change.causes.contains(&ImpactCause::FirstMigration))
            .count()
        {
            1 if !self.object.projects.changes_selection => {
                format!("{conversion}. Compatibility and known provider images are unchanged")
            }
            _ => conversion.to_owned(),
        }
    }

    fn capability_effect(&self) -> Option<String> {
        let mut entries = vec![self.machine_types(), self.images()];
        entries.retain(|names| !names.is_empty());
        let unchanged = self.change.flavor.as_ref().and_then(describe_flavor_effect);
        if entries.is_empty() {
            return unchanged;
        }
        if self.change.causes == [ImpactCause::ReorderedVocabulary] {
            return unchanged.or_else(|| {
                let entries = entries.join(" with ");
                Some(format!("the new order of preference changes the selection for {entries}"))
            });
        }
        let edits = list_capability_edits(self.change);
        if !edits.iter().any(|edit| matches!(edit, CapabilityEdit::AddedValues(..))) {
            return unchanged;
        }
        let implicit = format!(
            "entries that omit the capability implicitly support the new values: {}",
            entries.join(" and ")
        );
        Some(unchanged.map(|unchanged| format!("{unchanged}, but {implicit}")).unwrap_or(implicit))
    }

    /// Returns the cause of an indirect change. An edit to the entry itself needs none.
    pub(crate) fn cause(&self) -> Option<String> {
        let change = self.change;
        if let Some(missing) = change.missing() {
            return Some(describe_lookup_failure(&missing.why));
        }
        let cause = *change.causes.first()?;
        let is_list_edit = matches!(cause, ImpactCause::ChangedLists | ImpactCause::ChangedParent);
        match &change.what {
            ImpactDetail::Stuck(missing_path) if change.after.is_some() => {
                Some(describe_missing_upgrade_path(missing_path.fault, QuoteStyle::Plain))
            }
            ImpactDetail::Maintenance(_) if cause == ImpactCause::KubeletConstraint => {
                let images = if change.images.is_empty() {
                    "the image version".to_owned()
                } else {
                    self.images()
                };
                Some(format!(
                    "after maintenance, the Kubernetes version would be incompatible with {images} \
                     (see `kubeletVersionConstraint`)"
                ))
            }
            ImpactDetail::Maintenance(_) if change.list() == Some(ImpactEntryKind::MachineType) => {
                Some("the machine type is no longer in the profile".to_owned())
            }
            ImpactDetail::Added
            | ImpactDetail::Classification
            | ImpactDetail::Removed
            | ImpactDetail::Changed
            | ImpactDetail::Format
            | ImpactDetail::Vocabulary
            | ImpactDetail::Impossible { gone: true, .. } => None,
            _ if is_list_edit => None,
            _ if cause == ImpactCause::ChangedProviderPart
                && change.flavor.as_ref().and_then(FlavorEffect::networking).is_some() =>
            {
                None
            }
            _ => describe_cause(cause).map(str::to_owned),
        }
    }

    fn entry(&self) -> String {
        self.change
            .entry
            .as_ref()
            .map(|entry| describe_entry(entry, self.entries))
            .unwrap_or_default()
    }

    fn values(&self) -> String {
        value_transition(self.change)
    }

    /// Returns `1.0.0 → 2.0.0`, for two versions of the same image.
    fn versions(&self) -> String {
        let [before, after] = [&self.change.before, &self.change.after].map(|value| match value {
            Some(ChangeValue::Image { version, .. }) => Some(version.clone()),
            other => other.as_ref().map(ToString::to_string),
        });
        format_transition(before, after)
    }

    /// Returns `none → boot [uefi, bios]`.
    fn definitions(&self) -> String {
        let [before, after] = [&self.change.before, &self.change.after].map(|value| match value {
            Some(ChangeValue::Capabilities(definitions)) => {
                let definitions = definitions.iter();
                let definitions =
                    definitions.map(|(name, values)| format!("{name} [{}]", values.join(", ")));
                Some(definitions.collect::<Vec<_>>().join(", "))
            }
            other => other.as_ref().map(ToString::to_string),
        });
        format_transition(before, after)
    }

    /// A reordering is a change of its own.
    fn capability_edits(&self) -> String {
        let is_reordering = self.change.causes == [ImpactCause::ReorderedVocabulary];
        let mut edits = list_capability_edits(self.change);
        edits.retain(|edit| edit.is_reordering() == is_reordering);
        if edits.is_empty() {
            return format!("`machineCapabilities`: {}", self.definitions());
        }
        edits.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
    }

    /// The machine types with a noun, because a name such as `small` is unclear on its own.
    fn labelled_machine_types(&self) -> String {
        let names: Vec<_> =
            self.change.machine_types.iter().map(|name| messages::quoted(name)).collect();
        let list = name_list(&names, "machine type", self.expand);
        match names.len() {
            1 => format!("machine type {list}"),
            count if self.expand || count <= MAX_NAMES => format!("machine types {list}"),
            _ => list,
        }
    }

    fn lifecycles(&self) -> String {
        let before = &self.change.before;
        let after = &self.change.after;
        if let (Some(ChangeValue::Lifecycle(before)), Some(ChangeValue::Lifecycle(after))) =
            (before, after)
            && before.later.is_empty()
        {
            let stages = describe_stages(&after.later);
            if before.current == after.current {
                return format!("now {stages}");
            }
            // The usual next step needs no starting point.
            if before.current == Classification::Supported.as_str()
                && after.current == Classification::Deprecated.as_str()
                && !stages.is_empty()
            {
                return format!("deprecated, {stages}");
            }
        }
        let [before, after] = [before, after].map(|value| value.as_ref().map(describe_lifecycle));
        let mut text = format_transition(before, after);
        if self.entries == 1
            && let Some(date) = self.change.past_expiration
        {
            text += &format!(", because {} is in the past", date.date());
        }
        text
    }

    /// Returns `a, b`, or `17 machine types (a2-*, g2-*)`.
    fn machine_types(&self) -> String {
        let names = &self.change.machine_types;
        match &self.object.profile {
            Some(profile) if !self.expand && names.len() > MAX_NAMES => {
                let list = profile.list_machine_types(names.iter().copied());
                let count = messages::pluralize(names.len(), "machine type");
                format!("{count} ({})", list.format_patterns())
            }
            _ => name_list(names, "machine type", self.expand),
        }
    }

    fn types(&self) -> String {
        let types = [&self.change.machine_types[..], &self.change.volume_types].concat();
        name_list(&types, "type", self.expand)
    }

    fn images(&self) -> String {
        let names = self
            .change
            .images
            .iter()
            .map(|(image, version)| format!("{image} {version}").trim_end().to_owned());
        name_list(names, "image version", self.expand)
    }

    fn in_regions(&self) -> String {
        match &self.change.regions[..] {
            [] => String::new(),
            regions => format!(" in {}", name_list(regions, "region", self.expand)),
        }
    }
}

/// Returns `deprecated (expires 2027-01-15)`.
fn describe_lifecycle(value: &ChangeValue) -> String {
    let ChangeValue::Lifecycle(Lifecycle { current, later }) = value else {
        return value.to_string();
    };
    match describe_stages(later) {
        stages if stages.is_empty() => current.clone(),
        stages => format!("{current} ({stages})"),
    }
}

/// Returns `deprecated after 2026-12-01, expires 2027-01-15`.
pub(crate) fn describe_stages(stages: &[(Time, String)]) -> String {
    let stages = stages.iter().map(|(date, stage)| match format_date(*date) {
        date if stage == Classification::Expired.as_str() => format!("expires {date}"),
        date => format!("{stage} after {date}"),
    });
    stages.collect::<Vec<_>>().join(", ")
}

pub(crate) fn describe_entry(entry: &ImpactEntry<'_>, count: usize) -> String {
    let noun = entry.list.noun().to_owned() + if count > 1 { "s" } else { "" };
    match (entry.list, entry.of, &*entry.name) {
        (_, "", "") => format!("{noun} without a readable name"),
        (_, parent, "") => format!("{noun} of {parent} without a readable name"),
        (ImpactEntryKind::Zone | ImpactEntryKind::AccessRestriction, region, name) => {
            format!("{noun} {name} of region {region}")
        }
        (ImpactEntryKind::Setting, kind, name) if !kind.is_empty() => format!("{kind} {name}"),
        _ => format!("{noun} {entry}"),
    }
}

/// Returns `None` for causes that the main line already states.
pub(super) fn describe_cause(cause: ImpactCause) -> Option<&'static str> {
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
