//! Decides whether the answer for a Shoot reads an invalid entry of its profile.

use cpcap_base::model::cloudprofile::{Cri, MachineImage};
use cpcap_base::model::shoot::{Shoot, Worker, WorkerCri};
use cpcap_base::model::version::Version;

use super::{
    AnswerKind, EntryName, ErrorScope, ImagePart, ProfileError, ProfileErrors, UnknownAnswer,
};
use crate::landscape::DecodedObject;
use crate::resolution::prepared::PreparedProfile;

const DEFAULT_RUNTIME: &str = "containerd";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ShootQuestion {
    /// What the API server makes of the Shoot.
    Admission,
    /// What it is updated to, which also depends on the newer versions.
    Maintenance,
}

impl ProfileErrors {
    pub fn for_shoot<'v>(
        &self,
        item: &DecodedObject<'v>,
        profile: &PreparedProfile<'v>,
        question: ShootQuestion,
    ) -> Option<UnknownAnswer> {
        if self.is_empty() {
            return None;
        }
        let written = item.shoot()?;
        let stored = profile.stored(&written).shoot;
        let mut pools = written.workers.iter().zip(stored.workers.iter());
        let error =
            self.find(|scope| is_read_by(scope, &written, profile, question)).or_else(|| {
                pools.find_map(|(written, stored)| {
                    self.for_pool_image(written, stored, profile, question)
                })
            })?;
        Some(UnknownAnswer::new(AnswerKind::Shoot, Some(&item.object.qualified()), error))
    }

    fn for_pool_image(
        &self,
        written: &Worker<'_>,
        stored: &Worker<'_>,
        profile: &PreparedProfile<'_>,
        question: ShootQuestion,
    ) -> Option<&ProfileError> {
        let images = &profile.usable.profile.machine_images;
        let name = stored.image.map(|image| *image.name);
        if written.image.is_none_or(|image| image.name.is_empty())
            && let Some(error) = self.for_skipped_images(images, name)
        {
            return Some(error);
        }
        let Some(image) = images.iter().find(|image| Some(*image.name) == name) else {
            let name = name.unwrap_or_default();
            return self.find(|scope| match scope {
                ErrorScope::Image(image_name, ..) => image_name.may_be_meant(name, false),
                _ => false,
            });
        };
        let version = stored.image.and_then(|image| image.version.value).unwrap_or_default();
        let is_listed = image.versions.iter().any(|entry| *entry.version() == version);
        let is_maintenance = question == ShootQuestion::Maintenance;
        let is_read = |version_name: &EntryName| {
            version_name.may_be_meant(version, is_listed)
                || is_maintenance && may_follow(version_name, version)
        };
        let error = self.find(|scope| match scope {
            ErrorScope::Image(image_name, version, part) if image_name.matches(*image.name) => {
                match part {
                    ImagePart::Selection | ImagePart::PoolConstraints => is_read(version),
                    ImagePart::UpdateStrategy => is_maintenance,
                    ImagePart::Runtimes => false,
                }
            }
            _ => false,
        });
        let error = error.or_else(|| self.for_runtimes(image, stored.cri.as_ref(), is_read));
        let requested = written.image.and_then(|image| image.version.value);
        if error.is_some() || is_listed && requested == Some(version) {
            return error;
        }
        self.for_default_version(image, requested, is_listed.then_some(version), profile.offer.now)
    }

    /// An invalid runtime matters only if it is the `wanted` one, or may be a misspelling of it.
    pub(super) fn for_runtimes(
        &self,
        image: &MachineImage<'_>,
        wanted: Option<&WorkerCri<'_>>,
        is_read: impl Fn(&EntryName) -> bool,
    ) -> Option<&ProfileError> {
        let name = wanted.map_or(DEFAULT_RUNTIME, |cri| *cri.name);
        let is_wanted = |cri: &Cri<'_>| {
            let mut runtimes = wanted.iter().flat_map(|cri| cri.container_runtimes.iter());
            *cri.name == name
                && runtimes.all(|runtime| {
                    cri.container_runtimes
                        .iter()
                        .any(|listed| listed.value == *runtime.runtime_type)
                })
        };
        let lacks_runtime = |version: &EntryName| {
            let mut entries =
                image.versions.iter().filter(|entry| version.matches(*entry.version()));
            entries.any(|entry| !entry.cri.iter().any(is_wanted))
        };
        self.iter().find(|error| {
            error.scopes.iter().any(|scope| match scope {
                ErrorScope::Image(image_name, version, ImagePart::Runtimes) => {
                    image_name.matches(*image.name)
                        && is_read(version)
                        && (error.value.as_deref() == Some(name) || lacks_runtime(version))
                }
                _ => false,
            })
        })
    }
}

/// Decides for everything except images.
fn is_read_by(
    scope: &ErrorScope,
    shoot: &Shoot<'_>,
    profile: &PreparedProfile<'_>,
    question: ShootQuestion,
) -> bool {
    let spec = &profile.usable.profile;
    let is_admission = question == ShootQuestion::Admission;
    let mut pools = shoot.workers.iter();
    match scope {
        ErrorScope::Profile => true,
        ErrorScope::MachineType(type_name) => pools.any(|pool| {
            type_name.may_be_meant(
                *pool.machine_type,
                profile.offer.machine(*pool.machine_type).is_some(),
            )
        }),
        ErrorScope::KubernetesVersion(version_name) => {
            let versions =
                pools.filter_map(Worker::kubernetes_version).map(|version| version.value);
            versions.chain([*shoot.kubernetes_version]).any(|version| {
                let is_listed =
                    spec.kubernetes_versions.iter().any(|entry| *entry.version == version);
                version_name.matches(version)
                    || !(is_listed && is_admission) && may_follow(version_name, version)
            })
        }
        ErrorScope::Region(region_name) => {
            let is_listed = spec.regions.iter().any(|region| *region.name == *shoot.region);
            region_name.may_be_meant(*shoot.region, is_listed)
        }
        ErrorScope::VolumeType(type_name) if is_admission => {
            let volumes = pools.flat_map(|pool| pool.volume.iter().chain(pool.data_volumes.iter()));
            volumes.filter_map(|volume| volume.volume_type.value).any(|name| {
                type_name
                    .may_be_meant(name, spec.volume_types.iter().any(|entry| *entry.name == name))
            })
        }
        ErrorScope::Limits => is_admission,
        ErrorScope::VolumeType(_) | ErrorScope::Image(..) | ErrorScope::Bastion => false,
    }
}

pub(super) fn may_follow(entry: &EntryName, current: &str) -> bool {
    let versions = entry.as_version().zip(Version::parse(current));
    versions.is_none_or(|((_, version), current)| version >= current)
}
