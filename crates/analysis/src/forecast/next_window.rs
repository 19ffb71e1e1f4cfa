//! The next maintenance window of a Shoot, and how a change alters what it does to each version.

use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::provider::lookup::MissingArtifact;
use cpcap_gardener::shoot::{ImageVersion, RejectionCause};

use super::steps::UpdateStep;
use super::{Component, ForecastSubject, ForecastWindow, Forecaster, UpdateSimulator};

/// What the next window does to one version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextUpdate<'a> {
    To(&'a str),
    /// The target has no provider image in the Shoot's region.
    ToMissingImage(&'a str, MissingArtifact),
    /// There is a target, but the API server rejects the window.
    Rejected,
    /// An update is required, and there is no target.
    Fails,
}

impl<'a> NextUpdate<'a> {
    pub fn target(&self) -> Option<&'a str> {
        match self {
            Self::To(target) | Self::ToMissingImage(target, _) => Some(target),
            Self::Rejected | Self::Fails => None,
        }
    }

    pub fn missing(&self) -> Option<&MissingArtifact> {
        match self {
            Self::ToMissingImage(_, missing) => Some(missing),
            _ => None,
        }
    }
}

/// A version for which the next window has a different result after a change.
#[derive(Clone, Debug)]
pub struct UpdateChange<'a> {
    pub component: Component,
    pub from: ImageVersion<'a>,
    pub old: Option<NextUpdate<'a>>,
    pub new: Option<NextUpdate<'a>>,
    /// The image version whose kubelet constraint gets the new window rejected.
    pub conflict: Option<ImageVersion<'a>>,
}

/// The next window of one Shoot under one revision of its profile.
pub struct NextWindow<'f, 'a> {
    forecaster: &'f Forecaster<'f, 'a>,
    window: ForecastWindow<'a>,
    region: &'a str,
}

impl<'a> Forecaster<'_, 'a> {
    /// Returns `None` for a Shoot that is not maintained.
    pub fn forecast_next_window(
        &self,
        subject: ForecastSubject<'_, 'a>,
    ) -> Option<NextWindow<'_, 'a>> {
        subject.is_maintained().then(|| {
            let simulated = self.plan_window(subject.cluster(), None);
            NextWindow {
                forecaster: self,
                window: ForecastWindow {
                    rejections: UpdateSimulator::new(self, subject).check_window(&simulated),
                    simulated,
                },
                region: *subject.shoot.region,
            }
        })
    }
}

impl<'a> NextWindow<'_, 'a> {
    /// The versions after the window.
    pub fn resulting_cluster(&self) -> Cluster<'a> {
        self.window.resulting_cluster()
    }

    /// Compares every version with the window of the same Shoot under the old profile.
    pub(super) fn compare_all(&self, old: &Self) -> Vec<UpdateChange<'a>> {
        let cluster = &self.window.simulated.cluster;
        // The entry for the control plane covers a pool that has the same version.
        let is_covered = |component: &Component| {
            component.pool().is_some()
                && component.find_version(cluster) == Some(("", cluster.kubernetes))
        };
        Component::list(cluster)
            .filter(|component| !is_covered(component))
            .filter_map(|component| self.compare(component, old, component))
            .collect()
    }

    /// Compares `component` with `previous`, its counterpart in the `old` window.
    pub fn compare(
        &self,
        component: Component,
        old: &Self,
        previous: Component,
    ) -> Option<UpdateChange<'a>> {
        // If both windows are rejected, it does not matter which updates they attempt.
        let stays_rejected = self.is_rejected() && old.is_rejected();
        let takes_effect =
            |update: &NextUpdate<'a>| !stays_rejected || *update != NextUpdate::Rejected;
        let before = old.find_update(previous);
        let after = self.find_update(component);
        let is_same = match (&before, &after) {
            (Some(before), Some(after)) if before.target() == after.target() => {
                before.missing().is_some() || after.missing().is_none()
            }
            _ => !before.iter().chain(&after).any(takes_effect),
        };
        if is_same || after == Some(NextUpdate::Rejected) && self.is_rejected_for_others(component)
        {
            return None;
        }
        let mut causes = self.window.rejections.iter().map(|error| &error.cause);
        let conflict = causes.find_map(|cause| match cause {
            RejectionCause::KubeletConstraint(image, _) => Some(*image),
            _ => None,
        });
        Some(UpdateChange {
            component,
            from: component.find_version(&self.window.simulated.cluster)?,
            conflict: if after == Some(NextUpdate::Rejected) { conflict } else { None },
            old: before,
            new: after,
        })
    }

    /// Whether an update of Kubernetes fails only because of an image, or the other way around.
    fn is_rejected_for_others(&self, component: Component) -> bool {
        self.window.rejections.iter().all(|rejection| {
            let is_about_image = match rejection.cause {
                RejectionCause::UnknownKubernetesVersion(_)
                | RejectionCause::InactiveVersion(("", _)) => false,
                RejectionCause::UnknownImage(_)
                | RejectionCause::InactiveVersion(_)
                | RejectionCause::Incompatible(..)
                | RejectionCause::UnsupportedRuntime(..)
                | RejectionCause::UnsupportedInPlaceUpdate(_)
                | RejectionCause::NoArtifact(..) => true,
                _ => return false,
            };
            is_about_image != matches!(component, Component::Image(_))
        })
    }

    fn is_rejected(&self) -> bool {
        !self.window.rejections.is_empty()
    }

    /// Returns `None` if the window leaves the version alone.
    fn find_update(&self, component: Component) -> Option<NextUpdate<'a>> {
        let simulated = &self.window.simulated;
        let pool = match component {
            Component::Image(index) => Some(simulated.cluster.pools.get(index)?),
            Component::ControlPlane | Component::Kubelet(_) => None,
        };
        // One pool's unknown machine type or image stops the image updates of the others too.
        if let (Some(pool), Err(_)) = (pool, &simulated.plan.images) {
            let is_known = self.forecaster.maintenance.has_machine_and_image(pool);
            return (!is_known).then_some(NextUpdate::Fails);
        }
        let step = UpdateStep::find(&self.window, component)?;
        let Some(target) = step.target() else {
            return Some(NextUpdate::Fails);
        };
        let missing = pool.and_then(|pool| {
            let version = (step.from.0, target);
            let image = self.forecaster.select_image(pool, version, self.region);
            image.missing().cloned()
        });
        Some(match missing {
            Some(missing) => NextUpdate::ToMissingImage(target, missing),
            None if self.is_rejected() => NextUpdate::Rejected,
            None => NextUpdate::To(target),
        })
    }
}
