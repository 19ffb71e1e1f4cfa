//! Validates a pool's machine image: availability, compatibility and container runtimes.

use cpcap_base::finding::ErrorType::{Invalid, NotSupported};
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::normalised::cmp_normalised;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{ProviderConfig, Worker, WorkerCri};
use cpcap_base::model::version::Version;

use crate::capability::WorkerRequirements;
use crate::shoot::admission::pool::PoolAdmission;
use crate::shoot::admission::{MAX_LISTED, kubelet_version};
use crate::shoot::error::{ImageCause, ShootErrorReason, ShootErrors};
use crate::shoot::fields::read_or_empty;

impl<'a> PoolAdmission<'_, 'a> {
    /// Validates the image and its capabilities. `path` is that of `machine`.
    pub(super) fn validate_image(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let Some(image) = self.worker.image else {
            return;
        };
        let catalog = self.context.catalog;
        let at_type = path.field("type");
        let before = errors.list.len();
        self.validate_image_version(path, true, errors);
        if errors.list.len() > before || catalog.matcher.vocabulary().is_empty() {
            return;
        }
        // Only an unchanged machine type can be missing from the profile at this point.
        let Some(machine) = catalog.machine(*self.worker.machine_type) else {
            return errors.reject(
                &at_type,
                self.worker.machine_type.span,
                ShootErrorReason::LostMachineType,
            );
        };
        let written = read_or_empty(image.version);
        if let Some(version) = catalog.version(*image.name, *written)
            && !catalog
                .matcher
                .answer_for(
                    catalog.machine_at(machine),
                    catalog.version_at(version),
                    self.requirements(),
                )
                .compatible
        {
            errors.add(
                Invalid,
                &path.field("image").field("version"),
                written,
                ShootErrorReason::IncompatibleImage { machine, version },
            );
        }
    }

    /// Checks that the image version exists and is usable. Architecture mismatches are reported
    /// only if the pool's architecture is `certain`.
    pub(super) fn validate_image_version(
        self,
        path: &Path<'_>,
        certain: bool,
        errors: &mut ShootErrors<'a>,
    ) {
        let Some(image) = self.worker.image else {
            return;
        };
        if !self.context.images.is_managed()
            || self.has_same_architecture() && self.has_same_image()
        {
            return;
        }
        let catalog = self.context.catalog;
        let path = path.field("image");
        let at_version = path.field("version");
        let written = read_or_empty(image.version);
        let causes = |index: usize| {
            let mut causes = self.image_causes(index);
            causes.retain(|cause| certain || !matches!(cause, ImageCause::Architecture { .. }));
            causes
        };
        let Some(version) = catalog.version(*image.name, *written) else {
            let usable_versions =
                catalog.versions_of(*image.name).filter(|index| causes(*index).is_empty());
            let supported = usable_versions
                .map(|index| *catalog.version_at(index).version.version())
                .take(MAX_LISTED)
                .collect();
            let known = catalog.image(*image.name).is_some();
            return errors.add(
                NotSupported,
                &at_version,
                written,
                ShootErrorReason::UnknownImage { image: *image.name, known, supported },
            );
        };
        let causes = causes(version);
        if !causes.is_empty() {
            errors.add(Invalid, &path, written, ShootErrorReason::UnfitImage { version, causes });
        }
    }

    /// The worker capabilities (a preview feature) that the pool requests.
    fn requirements(self) -> WorkerRequirements {
        WorkerRequirements::of(self.worker, *self.shoot.provider.provider_type)
    }

    /// Whether the image is unchanged.
    fn has_same_image(self) -> bool {
        let same = |old: &Worker<'_>| match (self.worker.image, old.image) {
            (Some(new), Some(old_image)) => {
                *new.name == *old_image.name
                    && *new.version == *old_image.version
                    && is_same_config(
                        self.worker.image_config.as_deref(),
                        old.image_config.as_deref(),
                    )
            }
            (None, None) => true,
            _ => false,
        };
        self.old.is_some_and(same)
    }

    fn image_causes(self, index: usize) -> Vec<ImageCause<'a>> {
        let catalog = self.context.catalog;
        let version = catalog.version_at(index);
        let name = *version.version.version();
        let mut causes = Vec::new();
        let state = catalog.matcher.current(index, catalog.now);
        let current =
            self.old.map(|old| old.image.and_then(|image| *image.version).unwrap_or_default());
        let is_not_lower =
            |current: &str| cmp_normalised(name, Operator::Less, current) != Some(true);
        // An existing pool may be updated to an expired version, but not to an unavailable one.
        let exempt = state == Classification::Expired && current.is_some_and(is_not_lower);
        if !state.is_active() && !exempt {
            causes.push(ImageCause::Inactive(state));
        }
        let pool = *self.architecture();
        if !version.architectures.contains(&pool) {
            causes.push(ImageCause::Architecture { pool });
        }
        if self.worker.is_in_place() {
            let updates = version.version.in_place_updates.as_ref();
            if updates.is_none_or(|updates| *updates.supported != Some(true)) {
                causes.push(ImageCause::InPlace);
            } else if let Some(current) = current {
                let least = updates.and_then(|updates| *updates.min_version_for_update);
                let meets = least.is_some_and(|least| {
                    cmp_normalised(least, Operator::LessEqual, current) == Some(true)
                });
                if !meets {
                    causes.push(ImageCause::MinVersion {
                        current: Some(current).filter(|current| !current.is_empty()),
                        least,
                    });
                }
            }
        }
        causes
    }

    /// Checks container runtimes and the kubelet constraint, once machine type and image are valid.
    pub(super) fn validate_runtime(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let Some(image) = self.worker.image else {
            return;
        };
        let catalog = self.context.catalog;
        let Some(index) = catalog.version(*image.name, image.version.unwrap_or_default()) else {
            return;
        };
        if let Some(cri) = &self.worker.cri {
            self.validate_cri(cri, index, path, errors);
        }
        let kubelet = kubelet_version(self.shoot, self.worker);
        if let (Some(Some(constraint)), Some(number)) =
            (catalog.constraint(index), Version::parse(*kubelet))
            && !constraint.check(&number)
        {
            let reason = ShootErrorReason::KubeletConstraint {
                version: index,
                kubelet: *kubelet,
                at: kubelet.span,
            };
            let written = read_or_empty(image.version);
            let path = path.field("machine");
            errors.add(Invalid, &path.field("image"), written, reason);
        }
    }

    fn validate_cri(
        self,
        cri: &WorkerCri<'a>,
        version: usize,
        path: &Path<'_>,
        errors: &mut ShootErrors<'a>,
    ) {
        if self.has_same_image()
            && self.old.and_then(|old| old.cri.as_ref()).is_some_and(|old| is_same_cri(cri, old))
        {
            return;
        }
        let path = path.field("cri");
        let available = &self.context.catalog.version_at(version).version.cri;
        let Some(supported) = available.iter().find(|available| *available.name == *cri.name)
        else {
            return errors.add(
                Invalid,
                &path.field("name"),
                cri.name,
                ShootErrorReason::UnsupportedCri { version },
            );
        };
        let list = path.field("containerRuntimes");
        for (index, runtime) in cri.container_runtimes.iter().enumerate() {
            let name = runtime.runtime_type;
            if !supported.container_runtimes.iter().any(|available| available.value == *name) {
                let reason = ShootErrorReason::UnsupportedRuntime { version, cri: *cri.name };
                errors.add(Invalid, &list.index(index).field("type"), name, reason);
            }
        }
    }
}

fn is_same_cri(new: &WorkerCri<'_>, old: &WorkerCri<'_>) -> bool {
    let runtimes = &new.container_runtimes;
    let old_runtimes = &old.container_runtimes;
    *new.name == *old.name
        && runtimes.len() == old_runtimes.len()
        && runtimes.iter().zip(old_runtimes.iter()).all(|(new, old)| {
            *new.runtime_type == *old.runtime_type
                && is_same_config(new.provider_config.as_ref(), old.provider_config.as_ref())
        })
}

fn is_same_config(new: Option<&ProviderConfig<'_>>, old: Option<&ProviderConfig<'_>>) -> bool {
    match (new, old) {
        (Some(new), Some(old)) => new.whole.same_as(old.whole),
        (None, None) => true,
        _ => false,
    }
}
