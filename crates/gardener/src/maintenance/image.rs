//! Plans a worker pool's machine image update by filtering versions and selecting a target.

use cpcap_base::impl_detach_for_enum;
use cpcap_base::model::cloudprofile::Cri;
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::normalised::NormalisedComparison;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;

use crate::maintenance::choose::{self, CurrentVersion, UpdateCandidate};
use crate::maintenance::{
    Absence, CandidateSkipReason, Cluster, ForcedUpdateScope, KubeletConstraint, MaintainedPool,
    Maintenance, NoUpdateReason, Outcome, PoolImage, Strategy, UpdateCause, UpdateFailure,
    UpdateMethod,
};
use crate::matching::IndexedMachineType;

/// The planned image update of a worker pool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageStep<'t> {
    /// The image's index in the profile, or `None` if the pool has no image.
    pub image: Option<usize>,
    /// The image's update strategy.
    pub strategy: Strategy,
    /// The index of the current version in `Matcher::versions`, if listed. It is set even if the
    /// version is filtered out.
    pub current: Option<usize>,
    pub outcome: Outcome<'t>,
}

/// An error that stops the image maintenance of a Shoot. No pool's update is planned, although
/// Gardener can still update the pools that precede the failing one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImagesFault {
    /// The pool at this index uses an unknown machine type.
    UnknownMachineType(usize),
    /// The pool at this index uses an unknown image.
    UnknownImage(usize),
}

/// The filter that excludes an image version.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImageFilter<'t> {
    /// The pool's architecture is unsupported. Contains the supported architectures.
    Architecture(Vec<&'t str>),
    /// No flavor is compatible with the machine type.
    Capabilities,
    /// The pool's container runtime interface (CRI) is unsupported.
    Cri,
    /// The CRI is supported, but these container runtimes are not.
    ContainerRuntimes(Vec<&'t str>),
    /// The kubelet does not meet this constraint.
    Kubelet(&'t str),
    /// The version is not a valid in-place update target.
    InPlace(InPlaceFault<'t>),
}

impl_detach_for_enum!(ImageFilter {
    Architecture, ContainerRuntimes, Kubelet, InPlace;
    Capabilities, Cri
});

/// Why a version is not a valid in-place update target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InPlaceFault<'t> {
    /// The version does not support in-place updates.
    Unsupported,
    /// The version specifies no minimum version to update from.
    NoMinimum,
    /// The current version is below this minimum.
    BelowMinimum(&'t str),
}

impl_detach_for_enum!(InPlaceFault { BelowMinimum; Unsupported, NoMinimum });

impl<'m, 'a, 't> Maintenance<'m, 'a, 't> {
    /// Plans the image update of the pool at index `pool_index`.
    pub(super) fn plan_image(
        &self,
        pool_index: usize,
        pool: &MaintainedPool<'t>,
        cluster: &Cluster<'t>,
        now: Time,
    ) -> Result<ImageStep<'t>, ImagesFault> {
        let machine =
            self.machine(pool.machine_type).ok_or(ImagesFault::UnknownMachineType(pool_index))?;
        let Some(in_use) = pool.image else {
            return Ok(ImageStep {
                image: None,
                strategy: Strategy::Major,
                current: None,
                outcome: Outcome::Stays(NoUpdateReason::Nothing),
            });
        };
        let images = &self.matcher.profile().machine_images;
        let image = images
            .iter()
            .position(|image| is_same_name(*image.name, in_use.name))
            .ok_or(ImagesFault::UnknownImage(pool_index))?;
        let strategy = Strategy::of(*images[image].update_strategy);
        let range = self.matcher.range_of(image);
        let number = CurrentVersion::parse(in_use.version);
        let major = number.as_ref().map(|current| current.number.major);
        let current = range.clone().find(|index| {
            self.numbers[*index].map(|number| number.major) == major
                && self.version_text(*index) == in_use.version
        });
        let kubelet = Version::parse(pool.kubernetes.unwrap_or(cluster.kubernetes));
        let at_most = NormalisedComparison::new(Operator::LessEqual, in_use.version);
        let filter = |index: usize| {
            self.find_excluding_filter(index, machine, pool, (in_use, &at_most), kubelet.as_ref())
        };
        let exists = *images[image].name == in_use.name;
        let absence = match current.map(filter) {
            _ if !exists => Some(Absence::OtherCase(*images[image].name)),
            None => Some(Absence::Unlisted),
            Some(Some(filter)) => Some(Absence::Filtered(filter)),
            Some(None) => None,
        };
        let expired = current
            .is_some_and(|current| self.matcher.current(current, now) == Classification::Expired);
        let cause = match absence {
            Some(absence) => Some(UpdateCause::Missing(absence)),
            None if expired || self.forces_updates => Some(UpdateCause::Expired),
            None if cluster.auto_update.images => Some(UpdateCause::Automatic),
            None => None,
        };
        let numbers = &self.numbers[range.clone()];
        let list_candidates = |is_wanted: &dyn Fn(&Version<'t>) -> bool| {
            range
                .clone()
                .zip(numbers)
                .filter(|(index, number)| {
                    number.as_ref().is_some_and(is_wanted) && filter(*index).is_none()
                })
                .filter_map(|(index, _)| self.candidate(index, now))
                .collect()
        };
        let outcome = match (cause, number) {
            (None, _) => Outcome::Stays(NoUpdateReason::NotAsked),
            (Some(cause), None) => Outcome::Fails { cause, fault: UpdateFailure::NotAVersion },
            (Some(cause), Some(in_use)) => {
                select_update(list_candidates, numbers, &in_use, strategy, cause)
            }
        };
        Ok(ImageStep { image: Some(image), strategy, current, outcome })
    }

    /// Whether the profile lists a pool's machine type and image. Otherwise no image is updated.
    pub fn has_machine_and_image(&self, pool: &MaintainedPool<'_>) -> bool {
        let mut images = self.matcher.profile().machine_images.iter();
        let is_listed = |name| images.any(|image| is_same_name(*image.name, name));
        self.machine(pool.machine_type).is_some()
            && pool.image.map(|image| image.name).is_none_or(is_listed)
    }

    /// Whether two Kubernetes versions have the same minor version, and satisfy the same kubelet
    /// constraints.
    pub fn are_interchangeable(&self, first: &str, second: &str) -> bool {
        let (Some(first), Some(second)) = (Version::parse(first), Version::parse(second)) else {
            return false;
        };
        let agrees =
            |index| self.allows_kubelet(index, &first) == self.allows_kubelet(index, &second);
        (first.major, first.minor, first.pre) == (second.major, second.minor, second.pre)
            && (0..self.constraints.len()).all(agrees)
    }

    pub(super) fn version_text(&self, index: usize) -> &'t str {
        self.matcher.versions()[index].version.version().value
    }

    /// Converts a version to a candidate. Returns `None` for an invalid version, which the API
    /// server would reject anyway.
    fn candidate(&self, index: usize, now: Time) -> Option<UpdateCandidate<'t>> {
        let number = self.numbers[index]?;
        Some(UpdateCandidate {
            index,
            text: self.version_text(index),
            number,
            state: self.matcher.current(index, now),
        })
    }

    /// Returns the first filter that excludes a version for a pool. `machine`, `in_use` and
    /// `kubelet` are the pool's machine type, image and Kubernetes version. `at_most` matches
    /// versions up to the current image version.
    pub(super) fn find_excluding_filter(
        &self,
        index: usize,
        machine: &IndexedMachineType<'a, 't>,
        pool: &MaintainedPool<'t>,
        (in_use, at_most): (PoolImage<'_>, &NormalisedComparison),
        kubelet: Option<&Version<'_>>,
    ) -> Option<ImageFilter<'t>> {
        let listed = &self.matcher.versions()[index];
        let version = listed.version;
        if !listed.architectures.contains(&pool.architecture) {
            return Some(ImageFilter::Architecture(listed.architectures.to_vec()));
        }
        if !self.matcher.vocabulary().is_empty()
            && !self.matcher.answer_for(machine, listed, pool.demand).compatible
        {
            return Some(ImageFilter::Capabilities);
        }
        let missing_runtimes = |cri: &Cri<'t>| -> Vec<&'t str> {
            let is_missing = |name: &&'t str| {
                cri.container_runtimes.iter().all(|runtime| runtime.value != *name)
            };
            let required = pool.container_runtimes.iter().copied();
            required.filter(is_missing).collect()
        };
        // If several entries match, use the one with the fewest missing runtimes.
        let entries = version.cri.iter().filter(|cri| *cri.name == pool.cri);
        match entries.map(missing_runtimes).min_by_key(Vec::len) {
            None => return Some(ImageFilter::Cri),
            Some(lacking) if !lacking.is_empty() => {
                return Some(ImageFilter::ContainerRuntimes(lacking));
            }
            Some(_) => {}
        }
        if !kubelet.map_or(matches!(self.constraints[index], KubeletConstraint::Any), |kubelet| {
            self.allows_kubelet(index, kubelet)
        }) {
            return Some(ImageFilter::Kubelet(
                version.kubelet_version_constraint.unwrap_or_default(),
            ));
        }
        if pool.in_place {
            self.check_in_place(index, in_use.version, at_most).map(ImageFilter::InPlace)
        } else {
            None
        }
    }

    /// Whether a kubelet version satisfies the image version's constraint.
    pub(crate) fn allows_kubelet(&self, index: usize, kubelet: &Version<'_>) -> bool {
        match &self.constraints[index] {
            KubeletConstraint::Any => true,
            KubeletConstraint::Constraint(constraint) => constraint.check(kubelet),
            KubeletConstraint::Unreadable => false,
        }
    }

    fn check_in_place(
        &self,
        index: usize,
        in_use: &str,
        at_most: &NormalisedComparison,
    ) -> Option<InPlaceFault<'t>> {
        let updates = self.matcher.versions()[index].version.in_place_updates.as_ref();
        let Some(updates) = updates.filter(|updates| updates.supported.value == Some(true)) else {
            return Some(InPlaceFault::Unsupported);
        };
        if self.version_text(index) == in_use {
            return None;
        }
        let Some(minimum) = *updates.min_version_for_update else {
            return Some(InPlaceFault::NoMinimum);
        };
        let reached = self.minimums[index].is_some_and(|minimum| at_most.admits(&minimum));
        (!reached).then_some(InPlaceFault::BelowMinimum(minimum))
    }

    /// Returns, for each version of the image, why it is ineligible for an automatic update of the
    /// pool. Eligible versions have no reason, even if they are not selected. The result is empty
    /// if the pool's machine type or image is unknown.
    #[must_use]
    pub fn explain(
        &self,
        pool: &MaintainedPool<'t>,
        cluster: &Cluster<'t>,
        step: &ImageStep<'t>,
        now: Time,
    ) -> Vec<(usize, Option<CandidateExclusion<'t>>)> {
        let (Some(machine), Some(in_use), Some(image)) =
            (self.machine(pool.machine_type), pool.image, step.image)
        else {
            return Vec::new();
        };
        let kubelet = Version::parse(pool.kubernetes.unwrap_or(cluster.kubernetes));
        let number = CurrentVersion::parse(in_use.version);
        let at_most = NormalisedComparison::new(Operator::LessEqual, in_use.version);
        let exclusion = |index: usize| {
            if let Some(filter) = self.find_excluding_filter(
                index,
                machine,
                pool,
                (in_use, &at_most),
                kubelet.as_ref(),
            ) {
                return Some(CandidateExclusion::By(filter));
            }
            let candidate = self.candidate(index, now)?;
            choose::skip_reason(&candidate, number.as_ref()?, step.strategy.reach())
                .map(CandidateExclusion::Aside)
        };
        self.matcher.range_of(image).map(|index| (index, exclusion(index))).collect()
    }
}

/// Why an image version is ineligible for an automatic update.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CandidateExclusion<'t> {
    By(ImageFilter<'t>),
    Aside(CandidateSkipReason),
}

/// Whether maintenance treats two image names as equal.
pub(super) fn is_same_name(a: &str, b: &str) -> bool {
    if a.is_ascii() && b.is_ascii() {
        return a.eq_ignore_ascii_case(b);
    }
    a.to_lowercase() == b.to_lowercase()
}

/// `list_candidates` returns the wanted versions that pass the filters, which is expensive. `numbers`
/// are all versions of the image.
fn select_update<'t>(
    list_candidates: impl Fn(&dyn Fn(&Version<'t>) -> bool) -> Vec<UpdateCandidate<'t>>,
    numbers: &[Option<Version<'t>>],
    in_use: &CurrentVersion<'_>,
    strategy: Strategy,
    cause: UpdateCause<'t>,
) -> Outcome<'t> {
    let major = in_use.number.major;
    let automatic = || {
        // The constraint `~0.0.0` admits every version.
        let leaves_major = strategy == Strategy::Major || major == 0;
        let above = list_candidates(&|number| {
            (leaves_major || number.major == major) && *number > in_use.number
        });
        strategy.automatic_scopes().find_map(|scope| {
            Some((
                *choose::automatic_target(&above, in_use, scope)?,
                UpdateMethod::Automatic(scope),
            ))
        })
    };
    let forced = || {
        let (next, failure) = strategy.forced_scope()?;
        let select = |is_wanted: &dyn Fn(&Version<'t>) -> bool| {
            choose::forced_target(&list_candidates(is_wanted), in_use, next).copied()
        };
        // No major version is skipped, so a target in the next one wins.
        let next_major = numbers
            .iter()
            .flatten()
            .map(|number| number.major)
            .filter(|other| *other > major)
            .min();
        let in_next_major = match next_major {
            Some(major) if next == ForcedUpdateScope::Major => {
                select(&|number| number.major == major)
            }
            _ => None,
        };
        in_next_major
            .or_else(|| select(&|_| true))
            .map(|to| (to, UpdateMethod::Forced(next)))
            .ok_or(failure)
    };
    let target = match automatic() {
        Some(target) => Ok(target),
        None if !cause.forces() => return Outcome::Stays(NoUpdateReason::UpToDate),
        None => forced(),
    };
    match target {
        Ok((to, method)) => to.to_outcome(cause, method),
        Err(failure) => Outcome::Fails { cause, fault: failure },
    }
}
