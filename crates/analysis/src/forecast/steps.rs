//! Follows one version of a Shoot through the windows of its forecast.

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::normalised;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::{Cluster, Outcome, UpdateCause};
use cpcap_gardener::shoot::ImageVersion;

use super::{Forecast, ForecastWindow};

/// A version that maintenance updates. The numbers are pool indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Component {
    ControlPlane,
    /// The Kubernetes version of a pool that sets its own.
    Kubelet(usize),
    Image(usize),
}

impl Component {
    /// The control plane, followed by the versions of each pool.
    pub(crate) fn list(cluster: &Cluster<'_>) -> impl Iterator<Item = Self> + use<> {
        let pools =
            (0..cluster.pools.len()).flat_map(|pool| [Self::Image(pool), Self::Kubelet(pool)]);
        std::iter::once(Self::ControlPlane).chain(pools)
    }

    pub fn pool(self) -> Option<usize> {
        match self {
            Self::ControlPlane => None,
            Self::Kubelet(pool) | Self::Image(pool) => Some(pool),
        }
    }

    /// The image is empty for Kubernetes.
    pub fn find_version<'a>(self, cluster: &Cluster<'a>) -> Option<ImageVersion<'a>> {
        Some(match self {
            Self::ControlPlane => ("", cluster.kubernetes),
            Self::Kubelet(pool) => ("", cluster.pools.get(pool)?.kubernetes?),
            Self::Image(pool) => {
                let image = cluster.pools.get(pool)?.image?;
                (image.name, image.version)
            }
        })
    }
}

/// An attempt to update one version.
#[derive(Clone, Copy)]
pub(super) struct UpdateStep<'f, 'a> {
    pub window: &'f ForecastWindow<'a>,
    pub from: ImageVersion<'a>,
    /// Never [`Outcome::Stays`].
    pub outcome: &'f Outcome<'a>,
}

impl<'f, 'a> UpdateStep<'f, 'a> {
    /// Returns `None` if the window leaves the component alone.
    pub(crate) fn find(window: &'f ForecastWindow<'a>, component: Component) -> Option<Self> {
        let plan = &window.simulated.plan;
        let outcome = match component {
            Component::ControlPlane => &plan.kubernetes.outcome,
            Component::Kubelet(pool) => &plan.workers_kubernetes.get(pool)?.outcome,
            Component::Image(pool) => &plan.images.as_ref().ok()?.get(pool)?.outcome,
        };
        outcome.cause()?;
        Some(Self { window, from: component.find_version(&window.simulated.cluster)?, outcome })
    }

    pub(crate) fn time(self) -> Time {
        self.window.simulated.at
    }

    /// The planned version, even if the window is rejected.
    pub(crate) fn target(self) -> Option<&'a str> {
        Some(self.outcome.moves()?.to)
    }

    /// The target, if its lifecycle has not started yet.
    pub(crate) fn unavailable_target(self) -> Option<&'a str> {
        let update = self.outcome.moves()?;
        (update.state? == Classification::Unavailable).then_some(update.to)
    }

    pub(crate) fn is_forced(self) -> bool {
        self.outcome.cause().is_some_and(UpdateCause::forces)
    }

    pub(crate) fn fails(self) -> bool {
        self.outcome.fails() || !self.window.rejections.is_empty()
    }

    /// The Kubernetes minor version that a successful minor upgrade reaches.
    pub(crate) fn reached_minor(self) -> Option<(u64, u64)> {
        let minor =
            |version| normalised::number(version).map(|number| (number.major, number.minor));
        let reached = minor(self.target()?)?;
        (self.from.0.is_empty() && !self.fails() && Some(reached) > minor(self.from.1))
            .then_some(reached)
    }
}

impl<'a> Forecast<'a> {
    pub(super) fn list_steps(&self, component: Component) -> Vec<UpdateStep<'_, 'a>> {
        self.windows.iter().filter_map(|window| UpdateStep::find(window, component)).collect()
    }
}
