//! Removes the invalid entries from a profile, for the commands that answer for all of the others.

use cpcap_base::model::cloudprofile::CloudProfile;

use super::{AnswerKind, ErrorScope, ImagePart, ProfileError, ProfileErrors, UnknownAnswer};

impl ProfileErrors {
    /// Removes the invalid entries of one kind, and returns them. `AnswerKind::Image` removes the
    /// images whose upgrade paths are unreliable.
    pub fn remove_invalid(
        &self,
        kind: AnswerKind,
        profile: &mut CloudProfile<'_>,
    ) -> Vec<UnknownAnswer> {
        let mut removed = Vec::new();
        let mut keep = |name: Option<&str>, version: Option<&str>, error: Option<&ProfileError>| {
            removed.extend(error.map(|error| UnknownAnswer {
                version: version.map(str::to_owned),
                ..UnknownAnswer::new(kind, name, error)
            }));
            error.is_none()
        };
        match kind {
            AnswerKind::MachineType => profile.machine_types.value.to_mut().retain(|machine| {
                keep(Some(*machine.name), None, self.for_machine_type(*machine.name))
            }),
            AnswerKind::ImageVersion => {
                for image in &mut profile.machine_images.value {
                    let name = *image.name;
                    image.versions.value.to_mut().retain(|entry| {
                        let version = *entry.version();
                        keep(Some(name), Some(version), self.for_version(name, version))
                    });
                }
            }
            AnswerKind::Image => profile.machine_images.value.retain(|image| {
                let error = self.find(|scope| {
                    matches!(scope, ErrorScope::Image(image_name, _, part)
                        if image_name.matches(*image.name) && *part != ImagePart::Runtimes)
                });
                let error = error.or_else(|| self.for_runtimes(image, None, |_| true));
                keep(Some(*image.name), None, error)
            }),
            AnswerKind::Kubernetes => {
                // The path from each version leads through the others.
                let error = self.find(|scope| matches!(scope, ErrorScope::KubernetesVersion(_)));
                if !keep(None, None, error) {
                    profile.kubernetes_versions.value.clear();
                }
            }
            AnswerKind::Region => profile
                .regions
                .value
                .to_mut()
                .retain(|region| keep(Some(*region.name), None, self.for_region(*region.name))),
            AnswerKind::VolumeType => profile.volume_types.value.retain(|volume| {
                let error = self.find(|scope| {
                    matches!(scope, ErrorScope::VolumeType(name) if name.matches(*volume.name))
                });
                keep(Some(*volume.name), None, error)
            }),
            AnswerKind::Profile
            | AnswerKind::DefaultVersion
            | AnswerKind::DefaultImage
            | AnswerKind::Shoot => {}
        }
        removed
    }

    /// Removes the entries whose upgrade paths and dates are unreliable, and returns them.
    pub fn remove_invalid_upgrades(&self, profile: &mut CloudProfile<'_>) -> Vec<UnknownAnswer> {
        let kinds = [AnswerKind::Kubernetes, AnswerKind::Image, AnswerKind::MachineType];
        kinds.into_iter().flat_map(|kind| self.remove_invalid(kind, profile)).collect()
    }

    /// Returns an error that the calendar of a profile's versions would read.
    pub fn for_calendar(&self, profile: &CloudProfile<'_>) -> Option<ProfileError> {
        if self.is_empty() {
            return None;
        }
        let removed = self.remove_invalid_upgrades(&mut profile.clone());
        self.for_profile().or(removed.first().map(|unknown| &unknown.error)).cloned()
    }
}
