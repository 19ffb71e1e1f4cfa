//! Reports the profile changes whose effect depends on Shoots that were not read.

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::fleet::{describe_partial_fleet, has_whole_fleet};
use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::{CoverageGap, PARTIAL_FLEET};
use cpcap_base::finding::Finding;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineImage};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::Strategy;

use crate::impact::{Impact, ImpactCause, ImpactEntryKind, ImpactKind, find_expiration_risk};
use crate::plan::gaps::stored_coverage::report_gap;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::pairs::removals::Removal;
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};
use crate::plan::{ChangeState, ChangedObject, LossOwner};

const MAX_LISTED: usize = 3;
const READ_ALL_HELP: &str = "check with the right to list Shoots in all namespaces, or pass an \
                             export of them with `--stored`";
const RETIRED_ENTRIES: &str =
    "the removed entries have expired or are unusable, but a Shoot may still use them";
const REMOVED_ENTRIES: &str = "a Shoot outside the input may use the removed entries";
const RESTRICTED_ENTRIES: &str = "a Shoot may use what the change restricts";
/// The fields below `spec` whose change replaces nodes outside maintenance.
const NODE_FIELDS: [&[&str]; 3] = [
    &["caBundle"],
    &["providerConfig", "countFaultDomains"],
    &["providerConfig", "countUpdateDomains"],
];

/// Returns at most one finding for each changed profile. A rejected one needs none.
pub(crate) fn find_unseen_users<'a>(
    pairs: &[ObjectPair<'a>],
    objects: &[ChangedObject<'a>],
    revisions: &ComparedRevisions<'a>,
    rejections: &[Finding],
) -> Diagnostics {
    let sources = revisions.sources;
    let after = &revisions.snapshots.new;
    let mut gaps = Diagnostics::default();
    if has_whole_fleet(sources) {
        return gaps;
    }
    let rejected: HashSet<_> =
        rejections.iter().map(cpcap_base::finding::Finding::subject_id).collect();
    for pair in pairs.iter().filter(|pair| pair.is_selected_change()) {
        let Some(item) = pair.item().filter(|item| {
            item.object.kind != ObjectKind::Shoot && !rejected.contains(&item.subject_id())
        }) else {
            continue;
        };
        let mut compared = objects.iter();
        // An unchanged child is listed only for what the edit does to its own entries.
        let in_projects = compared.clone().filter(|object| {
            object.state == ChangeState::Same
                && revisions
                    .referenced_profile(object.item)
                    .is_some_and(|parent| parent.is_same_object(item))
        });
        let in_projects = in_projects.flat_map(|object| &object.impacts);
        let Some(object) = compared
            .find(|object| object.item.is_same_object(item) && object.state != ChangeState::Added)
        else {
            continue;
        };
        // An open question or an error says the same about these.
        let lacks_shoots = !after.has_shoots(item);
        let removal = revisions.classify_removal(pair);
        if lacks_shoots && removal == Removal::OfferedEntries || object.is_removed_in_use() {
            continue;
        }
        let changes: Vec<_> = object.impacts.iter().chain(in_projects).collect();
        let rollout = object.with_profiles(|profiles| {
            let Revisions { old, new } = profiles.transpose()?;
            describe_rollout(&old.profile, &new.profile, revisions.settings.now)
                .or_else(|| describe_replaced_images(&changes, new.artifacts.is_some()))
        });
        let rollout = rollout.or_else(|| {
            let effect = if lacks_shoots { RETIRED_ENTRIES } else { REMOVED_ENTRIES };
            (removal != Removal::Nothing).then(|| effect.to_owned())
        });
        let rollout = rollout.or_else(|| {
            changes.iter().copied().any(is_restriction).then(|| RESTRICTED_ENTRIES.to_owned())
        });
        let Some(namespaces) = describe_partial_fleet(item, sources) else {
            // With `--live`, the namespace of this NamespacedCloudProfile was read.
            let is_read =
                sources.deployment().exports.iter().any(|export| export.namespaces.is_some());
            if let Some(rollout) = rollout
                && !is_read
                && !has_users(item, revisions)
            {
                let message = format!("{rollout}; the input has no Shoots of this profile");
                let help = "to see which Shoots, use `--stored FILE` or `--live`";
                gaps.notes.push(report_partial_fleet(item, message, help));
            }
            continue;
        };
        let report = |effect: &str| {
            let message = format!("{effect}; only the Shoots in {namespaces} were read");
            report_partial_fleet(item, message, READ_ALL_HELP)
        };
        if removal != Removal::Nothing {
            let effect = "Shoots of other projects may use what the change removes";
            gaps.unknown.push(report(effect));
        } else if changes.iter().copied().any(may_harm_users)
            || object.releases.iter().any(|release| release.effect.risk().is_some())
            || changes_node_settings(pair)
        {
            let effect = "the change may put Shoots of other projects at risk";
            gaps.unknown.push(report(effect));
        } else if changes.iter().copied().find_map(find_expiration_risk).is_some() {
            let effect = "Shoots of other projects may run a version that will now expire";
            gaps.notes.push(report(effect));
        } else {
            gaps.notes.extend(rollout.as_deref().map(report));
        }
    }
    gaps
}

/// Keeps the effects of a release by machine type only if the Shoots in the input cannot stand for
/// all users, or if they come from comparing a new version. A rejected profile releases nothing.
pub(crate) fn select_release_impacts<'a>(
    pairs: &[ObjectPair<'a>],
    object: &mut ChangedObject<'_>,
    revisions: &ComparedRevisions<'a>,
    rejections: &[Finding],
) {
    if object.is_shoot() {
        return;
    }
    if rejections.iter().any(|error| error.subject_id() == object.item.subject_id()) {
        object.releases.clear();
        object.risks.retain(|risk| !risk.pools.is_empty());
        object.losses = object.list_losses_of(&LossOwner::PairRule).into_iter().cloned().collect();
    }
    if object.releases.is_empty() {
        return;
    }
    let profile =
        pairs.iter().filter_map(ObjectPair::item).find(|item| object.item.is_same_object(item));
    if profile.is_some_and(|profile| {
        has_users(profile, revisions)
            && describe_partial_fleet(profile, revisions.sources).is_none()
    }) {
        object.releases.retain(|release| !release.pools.is_empty() || release.baseline.is_some());
    }
}

pub(crate) fn report_partial_fleet(
    profile: &DecodedObject<'_>,
    message: String,
    help: &str,
) -> Diagnostic {
    Diagnostic::gap(
        CoverageGap::PartialFleet,
        report_gap(PARTIAL_FLEET.name, profile, message, help),
    )
}

/// Whether an entry stays, but admits fewer pools.
fn is_restriction(impact: &Impact<'_>) -> bool {
    use ImpactCause::{MinimumVolumeSize, NotUsable, UnavailableInZone};

    impact
        .causes
        .iter()
        .any(|cause| matches!(cause, NotUsable | UnavailableInZone | MinimumVolumeSize))
}

/// Whether a change is a risk to any Shoot that uses its entry. The policy decides whether a forced
/// upgrade has enough notice.
fn may_harm_users(impact: &Impact<'_>) -> bool {
    match impact.kind() {
        ImpactKind::Impossible
        | ImpactKind::NoArtifact
        | ImpactKind::Incompatible
        | ImpactKind::Removed
        | ImpactKind::Flavor
        | ImpactKind::Artifact => true,
        ImpactKind::Changed => impact.list() != Some(ImpactEntryKind::Limit),
        _ => find_expiration_risk(impact)
            .is_some_and(|risk| risk.kind != RiskKind::ForcedUpgrade || risk.date.is_none()),
    }
}

fn changes_node_settings(pair: &ObjectPair<'_>) -> bool {
    pair.selected_update().is_some_and(|items| {
        NODE_FIELDS.iter().any(|path| {
            let Revisions { old, new } = items.map(|item| {
                let spec = item.cursor().field("spec");
                path.iter().fold(spec, |value, name| value.field(name))
            });
            !old.same_as(new)
        })
    })
}

fn has_users<'a>(profile: &DecodedObject<'a>, revisions: &ComparedRevisions<'a>) -> bool {
    list_users(profile, revisions).next().is_some()
}

/// The Shoots that use a profile, directly or through a NamespacedCloudProfile.
pub(crate) fn list_users<'a>(
    profile: &DecodedObject<'a>,
    revisions: &ComparedRevisions<'a>,
) -> impl Iterator<Item = &'a DecodedObject<'a>> {
    let after = &revisions.snapshots.new;
    after.objects().iter().copied().filter(move |shoot| {
        let first = revisions.referenced_profile(shoot);
        let parent = first.and_then(|child| revisions.referenced_profile(child));
        let mut profiles = first.into_iter().chain(parent);
        shoot.object.kind == ObjectKind::Shoot
            && profiles.any(|other| other.is_same_object(profile))
    })
}

/// Says that pools would not keep the image of their version. Where the provider images are known,
/// another flavor matters only through them.
fn describe_replaced_images(impacts: &[&Impact<'_>], has_provider_images: bool) -> Option<String> {
    let is_replaced = impacts.iter().any(|impact| match impact.kind() {
        _ if impact.is_repair => false,
        ImpactKind::NoArtifact | ImpactKind::Incompatible => true,
        ImpactKind::Artifact => impact.moves().iter().any(|moved| moved.before.is_some()),
        ImpactKind::Flavor => !has_provider_images,
        _ => false,
    });
    is_replaced.then(|| {
        "worker pools on an edited version may lose their image or get a different one".to_owned()
    })
}

/// Says why maintenance would update the image of some pools, and thereby replace their nodes.
fn describe_rollout(old: &CloudProfile<'_>, new: &CloudProfile<'_>, now: Time) -> Option<String> {
    let mut targets = Vec::new();
    let mut strategies = Vec::new();
    for image in new.machine_images.iter() {
        let mut previous = old.machine_images.iter();
        let Some(previous) = previous.find(|previous| *previous.name == *image.name) else {
            continue;
        };
        let versions = find_new_targets(previous, image, now);
        targets.extend(versions.map(|version| quoted(&format!("{} {version}", *image.name))));
        if Strategy::of(*previous.update_strategy) != Strategy::of(*image.update_strategy)
            && image.versions.len() > 1
        {
            strategies.push(quoted(*image.name));
        }
    }
    let list = |names: &[String]| join_truncated(names, MAX_LISTED, MAX_LISTED);
    if !targets.is_empty() {
        Some(format!(
            "maintenance updates worker pools with automatic image updates to {}, which replaces \
             their nodes",
            list(&targets)
        ))
    } else if !strategies.is_empty() {
        Some(format!(
            "with the new `updateStrategy` of {}, maintenance may update worker pools and replace \
             their nodes",
            list(&strategies)
        ))
    } else {
        None
    }
}

/// The versions that become the target of an automatic update from a version of the `old` image.
fn find_new_targets<'a>(
    old: &MachineImage<'a>,
    new: &MachineImage<'a>,
    now: Time,
) -> impl Iterator<Item = Version<'a>> {
    let list_preferred = |image: &MachineImage<'a>| -> Vec<Version<'a>> {
        let preferred = image.versions.iter().filter(|entry| {
            let current = entry.expirable.classification_at(now);
            current.is_active()
                && current != Classification::Preview
                && current != Classification::Deprecated
        });
        preferred.filter_map(|entry| Version::parse(*entry.version())).collect()
    };
    let before = list_preferred(old);
    let after = list_preferred(new);
    let running: Vec<_> =
        old.versions.iter().filter_map(|entry| Version::parse(*entry.version())).collect();
    let strategy = Strategy::of(*new.update_strategy);
    let is_same_minor = |a: &Version<'_>, b: &Version<'_>| (a.major, a.minor) == (b.major, b.minor);
    let reaches = |from: &Version<'_>, to: &Version<'_>| match strategy {
        Strategy::Patch => is_same_minor(from, to),
        Strategy::Minor => from.major == to.major,
        Strategy::Major => true,
    };
    // A pool stays in its minor while that has a higher version, and otherwise takes the highest.
    let is_target = |from: &Version<'a>, to: &Version<'a>| {
        let is_preferred = |other: &Version<'a>| {
            other > to
                && (is_same_minor(other, to) || !is_same_minor(from, to) && reaches(from, other))
        };
        from < to && reaches(from, to) && !after.iter().any(is_preferred)
    };
    let mut targets = after.clone();
    targets.retain(|to| !before.contains(to) && running.iter().any(|from| is_target(from, to)));
    targets.into_iter()
}
