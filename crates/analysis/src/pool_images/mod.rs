//! Finds the flavor and the provider image that Gardener chooses for each worker pool, in the pool's
//! region and in its project's profile.

pub mod filter;

use std::collections::HashMap;

use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::{ARCHITECTURE, CapabilityRow};
use cpcap_gardener::flavor_map::{Answer, FlavorMap, MissingImage};
use cpcap_gardener::image_selection::{ImageSelector, PoolPlacement};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use cpcap_gardener::provider::lookup::Artifact;
use cpcap_gardener::shoot::{self, ProfileAvailability};

use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::landscape::pairing::ObjectId;
use crate::merged::visit_merged;
use crate::messages::answers::describe_answer;
use crate::messages::flavors::name_selection;
use crate::resolution::effective_profile::EffectiveProfile;
use crate::uses::maintenance_targets::{find_maintenance_targets, may_have_been_maintained};

/// What a machine type gets in one version and region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChosenImage {
    /// The flavor's name. In the legacy format, that is the architecture.
    pub flavor: String,
    /// The capability values that both the flavor and the machine type have.
    pub values: Vec<(String, String)>,
    /// The words by which a name can refer to the flavor: its values of each capability, such as
    /// `NVMe+SCSI` and `storage=NVMe+SCSI`.
    words: Vec<String>,
    /// The values of the fields that name the provider image. Empty if it is not known.
    pub references: Vec<String>,
}

#[derive(Clone, Debug)]
pub struct PoolChoice {
    pub pool: String,
    pub machine_type: String,
    pub region: String,
    /// The name and the version of its image, after defaulting.
    pub version: Option<(String, String)>,
    /// `None` if the profile has no image for the pool.
    pub chosen: Option<ChosenImage>,
    /// Set only by [`PoolImages::with_maintenance`].
    pub problem: Option<PoolProblem>,
    /// The image of the version to which maintenance has probably updated a manifest.
    pub maintained: Option<ChosenImage>,
}

/// Why the nodes of a pool do not start.
#[derive(Clone, Debug)]
pub struct PoolProblem {
    pub reason: String,
    /// Whether the pool has no provider image. Otherwise it may have one that is not known.
    pub lacks_image: bool,
}

/// The images of the pools of some Shoots. A Shoot without a profile has none.
#[derive(Debug, Default)]
pub struct PoolImages<'a>(HashMap<ObjectId<'a>, Vec<PoolChoice>>);

impl<'a> PoolImages<'a> {
    pub fn new(snapshot: &Snapshot<'a>, shoots: &[&'a DecodedObject<'a>], now: Time) -> Self {
        Self::with_targets(snapshot, shoots, None, now)
    }

    /// Also finds the images that maintenance has probably installed by `now`, and the pools whose
    /// nodes do not start.
    pub fn with_maintenance(
        snapshot: &Snapshot<'a>,
        shoots: &[&'a DecodedObject<'a>],
        now: Time,
    ) -> Self {
        let mut manifests = shoots.to_vec();
        manifests.retain(|shoot| may_have_been_maintained(shoot, snapshot.sources));
        let mut versions = HashMap::new();
        for (shoot, targets) in
            manifests.iter().zip(find_maintenance_targets(snapshot, &manifests, now))
        {
            for target in targets {
                versions
                    .extend(target.pool.map(|pool| ((shoot.object_id(), pool), target.version)));
            }
        }
        Self::with_targets(snapshot, shoots, Some(&versions), now)
    }

    fn with_targets(
        snapshot: &Snapshot<'a>,
        shoots: &[&'a DecodedObject<'a>],
        targets: Option<&MaintainedVersions<'a>>,
        now: Time,
    ) -> Self {
        let pools = visit_merged(
            [snapshot],
            shoots,
            |shoot| [snapshot.locate_shoot_profile(shoot).ok().map(|profile| profile.item)],
            |[profile], group| match profile {
                Some(profile) => list_pool_images(profile, group, targets, now),
                None => vec![Vec::new(); group.len()],
            },
        );
        Self(shoots.iter().map(|shoot| shoot.object_id()).zip(pools).collect())
    }

    pub fn list(&self, shoot: &'a DecodedObject<'a>) -> &[PoolChoice] {
        self.0.get(&shoot.object_id()).map_or(&[], Vec::as_slice)
    }

    pub fn find(&self, shoot: &'a DecodedObject<'a>, pool: &str) -> Option<&PoolChoice> {
        self.list(shoot).iter().find(|known| known.pool == pool)
    }
}

/// By Shoot and pool.
type MaintainedVersions<'a> = HashMap<(ObjectId<'a>, String), String>;

fn list_pool_images<'a>(
    profile: &EffectiveProfile<'a>,
    shoots: &[&&'a DecodedObject<'a>],
    targets: Option<&MaintainedVersions<'a>>,
    now: Time,
) -> Vec<Vec<PoolChoice>> {
    let matcher = Matcher::new(&profile.profile);
    let offer = profile.admission_catalog(&matcher, now);
    let catalog = profile.decoded_catalog();
    let selector = ImageSelector { matcher: &matcher, catalog: catalog.as_ref() };
    let boot_index = targets.map(|_| profile.index_hardware(&matcher));
    let map = boot_index.as_ref().map(|boot_index| {
        FlavorMap::new(&matcher, profile.evidence(catalog.as_ref(), boot_index), profile.regions())
    });
    let mut all = Vec::new();
    for item in shoots {
        let written = Shoot::read(item.cursor());
        let shoot = shoot::default_shoot(&written, ProfileAvailability::Offer(&offer)).shoot;
        let pools = shoot.workers.iter().map(|worker| {
            let choose = |version: Option<&str>| {
                let machine = offer.machine_at(offer.machine(*worker.machine_type)?);
                let version = &matcher.versions()[offer.version(*worker.image?.name, version?)?];
                choose_image(selector, machine, version, PoolPlacement::for_worker(&shoot, worker))
            };
            let pool = (*worker.name).to_owned();
            let target = targets.and_then(|targets| targets.get(&(item.object_id(), pool.clone())));
            let version = worker.image.and_then(|image| Some((*image.name, (*image.version)?)));
            let problem = map.as_ref().zip(version).and_then(|(map, (image, version))| {
                let machine = offer.find_machine(*worker.machine_type)?;
                let version = offer.version(image, version)?;
                let answer = map.answer_for_pool((&shoot, worker), machine, version);
                let starts =
                    matches!(answer, Answer::Runs | Answer::NoImage(MissingImage::PreferredFlavor));
                (!starts).then(|| PoolProblem {
                    reason: describe_answer(&answer),
                    lacks_image: matches!(answer, Answer::NoImage(MissingImage::Lookup(_))),
                })
            });
            PoolChoice {
                problem,
                pool,
                machine_type: (*worker.machine_type).to_owned(),
                region: (*shoot.region).to_owned(),
                version: version.map(|(image, version)| (image.to_owned(), version.to_owned())),
                chosen: choose(version.map(|(_, version)| version)),
                maintained: choose(target.map(String::as_str)),
            }
        });
        all.push(pools.collect());
    }
    all
}

/// Returns `None` for an incompatible pair, and if flavors tie.
fn choose_image<'t>(
    selector: ImageSelector<'_, 't>,
    machine: &IndexedMachineType<'_, 't>,
    version: &IndexedImageVersion<'_, 't>,
    pool: PoolPlacement<'_, 't>,
) -> Option<ChosenImage> {
    let matcher = selector.matcher;
    let layout = matcher.layout();
    let image = selector.select(machine, version, pool);
    let (flavor, tied) = image.flavor.parts();
    if !image.is_compatible || !tied.is_empty() {
        return None;
    }
    let row = flavor.map_or_else(
        || CapabilityRow::clone(&machine.row),
        |index| machine.row.common(&version.flavors[index]),
    );
    let mut values = Vec::new();
    let mut words = Vec::new();
    for capability in 0..layout.capabilities() {
        let name = layout.name(capability);
        values.extend(layout.values(&row, capability).into_iter().map(|value| (name, value)));
        if let Some(index) = flavor {
            let word = layout.values(&version.flavors[index], capability).join("+");
            words.extend([format!("{name}={word}"), word]);
        }
    }
    if matcher.vocabulary().is_empty() {
        values.push((ARCHITECTURE, pool.architecture));
    }
    let artifact = image.artifact.and_then(Result::ok);
    let references = artifact.iter().flat_map(Artifact::names);
    Some(ChosenImage {
        flavor: name_selection(matcher, version, &image.flavor)
            .unwrap_or_else(|| pool.architecture.to_owned()),
        values: values
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
        words,
        references: references
            .filter(|(_, name)| !name.is_empty())
            .map(|(_, name)| name.to_owned())
            .collect(),
    })
}
