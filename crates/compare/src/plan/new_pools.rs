//! Finds the pools that maintenance moves to an image for other hardware. A new pool has no earlier
//! forecast to be compared with, and neither has a version that its owner has just chosen.

use std::collections::HashSet;

use cpcap_analysis::forecast::{ForecastSubject, Forecaster};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, first_unreadable_field};
use cpcap_base::config::Settings;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Finding;
use cpcap_base::source::Place;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::shoot::{ProfileAvailability, default_shoot};

use crate::impact::ProfileRevision;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::{ChangedObject, Harm, NeighborHazard, read_purpose};

/// A Shoot with pools that are new or have a new image.
struct EditedShoot<'a> {
    manifest: &'a DecodedObject<'a>,
    /// The Shoot as it is stored after the change.
    content: &'a DecodedObject<'a>,
    pools: Vec<&'a str>,
}

pub(super) fn find_lost_variants<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
    objects: &[ChangedObject<'_>],
    rejections: &[Finding],
) -> Vec<NeighborHazard> {
    let rejected: HashSet<_> =
        rejections.iter().map(cpcap_base::finding::Finding::subject_id).collect();
    let risks = objects.iter().flat_map(|object| &object.risks);
    let at_risk: HashSet<_> = risks
        .filter(|risk| matches!(risk.kind, RiskKind::VariantChanged | RiskKind::Unbootable))
        .flat_map(|risk| risk.pools.iter().map(|pool| (pool.at, pool.pool)))
        .collect();
    let select = |pair: &ObjectPair<'a>| {
        let manifest = pair.new.filter(|new| new.is_shoot() && pair.is_selected_change())?;
        let stored = revisions.stored_shoots.get(&manifest.object_id());
        let content = stored.map_or(manifest, |forms| forms.new);
        let known = stored.map(|forms| forms.old).or(pair.old).map(list_images).unwrap_or_default();
        let edited = list_images(content).into_iter().filter(|image| !known.contains(image));
        let mut pools: Vec<&str> = edited.map(|[pool, ..]| pool).collect();
        pools.retain(|pool| !at_risk.contains(&(content.name_at(), *pool)));
        let is_accepted = !rejected.contains(&manifest.subject_id());
        (is_accepted && !pools.is_empty() && first_unreadable_field(content).is_none())
            .then_some(EditedShoot { manifest, content, pools })
    };
    let shoots: Vec<_> = pairs.iter().filter_map(select).collect();
    let snapshot = &revisions.snapshots.new;
    let settings = revisions.settings;
    let hazards = visit_merged(
        [snapshot],
        &shoots,
        |shoot| [snapshot.nearest_profile(shoot.content).and_then(|found| Some(found.ok()?.item))],
        |[profile], group| examine_group(group, profile, settings),
    );
    hazards.into_iter().flatten().collect()
}

/// Returns the name of each pool, with the name and the version of its image.
fn list_images<'a>(shoot: &DecodedObject<'a>) -> Vec<[&'a str; 3]> {
    let paths = ["name", "machine.image.name", "machine.image.version"];
    let workers = field_at(shoot.cursor(), "spec.provider.workers");
    workers.list(|worker| paths.map(|path| *field_at(worker, path).string())).value
}

fn examine_group(
    group: &[&EditedShoot<'_>],
    profile: Option<&EffectiveProfile<'_>>,
    settings: &Settings,
) -> Vec<Vec<NeighborHazard>> {
    let Some(profile) = profile else {
        return group.iter().map(|_| Vec::new()).collect();
    };
    let matcher = profile.matcher(settings.preview);
    let revision = ProfileRevision::new(profile, &matcher, settings.now);
    let forecaster = revision.forecaster(settings.now);
    let has_variants = has_variants(profile);
    group.iter().map(|shoot| examine_shoot(shoot, &revision, &forecaster, has_variants)).collect()
}

/// Only a suffix names a variant.
fn has_variants(profile: &EffectiveProfile<'_>) -> bool {
    let mut versions =
        profile.profile.machine_images.iter().flat_map(|image| image.versions.iter());
    versions.any(|version| version.version().contains('-'))
}

fn examine_shoot<'a>(
    edited: &EditedShoot<'a>,
    profile: &ProfileRevision<'a>,
    forecaster: &Forecaster<'_, 'a>,
    has_variants: bool,
) -> Vec<NeighborHazard> {
    let manifest = edited.manifest;
    let Some(written) = edited.content.shoot() else {
        return Vec::new();
    };
    let shoot = default_shoot(&written, ProfileAvailability::Offer(&profile.offer)).shoot;
    let subject = ForecastSubject { item: edited.content, shoot: &shoot };
    let mut hazards = Vec::new();
    for (index, worker) in shoot.workers.iter().enumerate() {
        let pool = *worker.name;
        if !edited.pools.contains(&pool) {
            continue;
        }
        let unbootable = forecaster.find_unbootable_step(subject, index);
        let update = match unbootable {
            None if has_variants => forecaster.find_variant_update(subject, index),
            _ => unbootable,
        };
        if let Some((from, to)) = update {
            let [name, from, to] = [pool, from, to].map(str::to_owned);
            hazards.push(NeighborHazard {
                harm: Harm::VariantLeft {
                    pool: name,
                    from,
                    to,
                    is_unbootable: unbootable.is_some(),
                },
                place: locate_image(manifest, pool),
                shoot: manifest.subject().clone(),
                shoot_place: manifest.name_at(),
                purpose: read_purpose(manifest).to_owned(),
            });
        }
    }
    hazards
}

fn locate_image(shoot: &DecodedObject<'_>, pool: &str) -> Place {
    let workers = field_at(shoot.cursor(), "spec.provider.workers").list(|worker| worker).value;
    let worker = workers.into_iter().find(|worker| *worker.field("name").string() == pool);
    let span = worker.map(|worker| field_at(worker, "machine.image.version").at());
    span.map_or(shoot.name_at(), |span| Place { file: shoot.file, span })
}
