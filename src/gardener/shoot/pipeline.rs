//! Runs the API server's stages in order: defaulting, mutation, preparation of the profile
//! reference, static validation and admission.

use crate::base::model::path::{FieldPath, Path};
use crate::base::model::shoot::Shoot;
use crate::gardener::shoot::admission;
use crate::gardener::shoot::catalog::ProfileCatalog;
use crate::gardener::shoot::error::{PoolSkipReason, ShootError, ShootErrorReason, ShootErrors};
use crate::gardener::shoot::request::{ProfileAvailability, ShootRequest, StoredShoot};
use crate::gardener::shoot::statics;
use crate::gardener::shoot::{apply_defaults, mutate, profile_switch, reference};

/// A defaulted Shoot and its errors, by stage.
#[derive(Debug)]
pub struct AdmittedShoot<'a> {
    /// The object after defaulting.
    pub shoot: Shoot<'a>,
    /// The old Shoot, after defaulting.
    pub old: Option<StoredShoot<'a>>,
    /// Errors of the mutator. Any of them ends the request.
    pub mutation: Vec<ShootError<'a>>,
    pub statics: Vec<ShootError<'a>>,
    /// Admission errors. The API server reports them only if static validation passes.
    pub admission: Vec<ShootError<'a>>,
    /// Errors that the API server would report once the earlier ones are fixed.
    pub afterwards: Vec<ShootError<'a>>,
    /// Why admission stopped before the worker pools, if it did.
    pub unjudged: Option<PoolSkipReason>,
}

impl<'a> AdmittedShoot<'a> {
    /// Validates a partly defaulted Shoot that the mutator has rejected.
    fn validate_after_failed_mutation(
        &mut self,
        catalog: &ProfileCatalog<'a>,
        old: Option<&StoredShoot<'a>>,
        request: ShootRequest<'_, 'a>,
        is_update: bool,
    ) {
        let mut shoot = self.shoot.clone();
        reference::synchronize_fields(&mut shoot, old.map(|old| &old.shoot));
        let mut faults = ShootErrors::default();
        statics::validate(
            &shoot,
            statics::StaticContext {
                old,
                is_update,
                gates: request.gates,
                release: request.release(),
                filled: true,
            },
            &mut faults,
        );
        let before = faults.list.len();
        if let (Some(old), Some((_, profile))) = (old, request.old) {
            profile_switch::validate_profile_switch(
                (&shoot, request.profile),
                (&old.shoot, profile),
                &mut faults,
            );
        }
        let context = admission::AdmissionContext {
            offer: catalog,
            old,
        };
        self.unjudged = if faults.list.len() > before {
            Some(PoolSkipReason::Move)
        } else {
            admission::validate(&shoot, context, &mut faults).err()
        };
        if let Some(why) = self.unjudged {
            continue_admission(&shoot, context, why, &mut faults);
        }
        if self
            .mutation
            .iter()
            .any(|fault| is_control_plane_version_error(fault))
        {
            self.unjudged = Some(PoolSkipReason::KubernetesVersion);
        }
        self.add_deferred(faults.into_all());
    }

    /// Adds deferred errors, except those that merely follow from an earlier error.
    fn add_deferred(&mut self, later: Vec<ShootError<'a>>) {
        let unreadable = self
            .mutation
            .iter()
            .chain(&self.admission)
            .any(is_control_plane_version_error);
        for fault in later {
            let is_about_version = matches!(
                fault.reason,
                ShootErrorReason::Skew { .. }
                    | ShootErrorReason::UnreadableVersion
                    | ShootErrorReason::UnreadableControlPlane
                    | ShootErrorReason::KubernetesStep { .. }
            );
            let known = self.faults().any(|other| follows_from(&fault, other));
            if !(is_about_version && unreadable || known) {
                self.afterwards.push(fault);
            }
        }
    }

    /// Whether the region is in the profile, which image lookups require.
    #[must_use]
    pub fn knows_region(&self) -> bool {
        let is_unknown =
            |fault: &ShootError<'_>| matches!(fault.reason, ShootErrorReason::UnknownRegion(_));
        !self.shoot.region.is_empty() && !self.faults().any(is_unknown)
    }

    /// Keeps only the errors that depend on readable parts of the profile. `is_read` tests a list
    /// of profile paths.
    pub fn keep_parts(&mut self, is_read: impl Fn(&[&'static str]) -> bool) {
        self.statics.clear();
        for faults in [
            &mut self.mutation,
            &mut self.admission,
            &mut self.afterwards,
        ] {
            faults.retain(|fault| fault.reason.parts().is_some_and(&is_read));
        }
        if self.mutation.is_empty() && self.admission.is_empty() {
            self.admission = std::mem::take(&mut self.afterwards);
        }
    }

    pub fn faults(&self) -> impl Iterator<Item = &ShootError<'a>> {
        self.mutation
            .iter()
            .chain(&self.statics)
            .chain(&self.admission)
            .chain(&self.afterwards)
    }
}

/// Defaults a Shoot and validates its profile reference, versions and worker pools.
#[must_use]
pub fn admit_shoot<'a>(written: &Shoot<'a>, request: ShootRequest<'_, 'a>) -> AdmittedShoot<'a> {
    let mut shoot = written.clone();
    apply_defaults(&mut shoot);
    let stored = request
        .old
        .map(|(old, profile)| default_shoot(old, profile));
    let old = stored.as_ref();
    let is_update = request
        .old
        .is_some_and(|(old, _)| !std::ptr::eq(old, written));
    let mut mutation = ShootErrors::default();
    reference::check_resolvable(&shoot, request.create, &mut mutation);
    if mutation.list.is_empty()
        && old.is_some_and(|old| !old.shoot.workers.is_empty())
        && shoot.workers.is_empty()
    {
        reject_worker_removal(&shoot, &mut mutation);
    }
    // The mutator applies no defaults after the errors above.
    let catalog = if let (ProfileAvailability::Offer(catalog), true) =
        (request.profile, mutation.list.is_empty())
    {
        Some(catalog)
    } else {
        None
    };
    let afterwards = catalog.map_or_else(Vec::new, |catalog| {
        mutate::mutate(&mut shoot, old, catalog, &mut mutation)
    });
    let skipped = Some(PoolSkipReason::Mutator).filter(|_| !mutation.list.is_empty());
    let mut admitted = AdmittedShoot {
        shoot,
        old: None,
        mutation: mutation.list,
        statics: Vec::new(),
        admission: Vec::new(),
        afterwards,
        unjudged: skipped,
    };
    if admitted.mutation.is_empty() {
        let shoot = &mut admitted.shoot;
        reference::synchronize_fields(shoot, old.map(|old| &old.shoot));
        let mut faults = ShootErrors::default();
        let filled = !matches!(request.profile, ProfileAvailability::Absent { .. });
        statics::validate(
            shoot,
            statics::StaticContext {
                old,
                is_update,
                gates: request.gates,
                release: request.release(),
                filled,
            },
            &mut faults,
        );
        admitted.statics = faults.list;
        let mut faults = ShootErrors::default();
        if let (Some(old), Some((_, profile))) = (old, request.old) {
            profile_switch::validate_profile_switch(
                (shoot, request.profile),
                (&old.shoot, profile),
                &mut faults,
            );
        }
        admitted.unjudged = match request.profile {
            _ if !faults.list.is_empty() => Some(PoolSkipReason::Move),
            ProfileAvailability::Offer(catalog) => admission::validate(
                shoot,
                admission::AdmissionContext {
                    offer: catalog,
                    old,
                },
                &mut faults,
            )
            .err(),
            ProfileAvailability::Nothing | ProfileAvailability::Absent { .. } => {
                Some(PoolSkipReason::Profile)
            }
        };
        admitted.admission = faults.list;
        let mut later = ShootErrors {
            list: faults.later,
            ..ShootErrors::default()
        };
        if let (Some(catalog), Some(why)) = (catalog, admitted.unjudged) {
            continue_admission(
                shoot,
                admission::AdmissionContext {
                    offer: catalog,
                    old,
                },
                why,
                &mut later,
            );
        }
        admitted.add_deferred(later.into_all());
    } else if let Some(catalog) = catalog {
        admitted.validate_after_failed_mutation(catalog, old, request, is_update);
    }
    admitted.old = stored;
    admitted
}

/// Continues past the point where admission stops. A profile with none of the Shoot's machine types
/// is probably the wrong one, so it is not used.
fn continue_admission<'a>(
    shoot: &Shoot<'a>,
    context: admission::AdmissionContext<'_, 'a>,
    why: PoolSkipReason,
    faults: &mut ShootErrors<'a>,
) {
    let is_plausible_profile = || {
        shoot
            .workers
            .iter()
            .any(|worker| context.offer.machine(*worker.machine_type).is_some())
    };
    match why {
        PoolSkipReason::Move if is_plausible_profile() => {
            if let Err(why) = admission::validate(shoot, context, faults) {
                continue_admission(shoot, context, why, faults);
            }
        }
        PoolSkipReason::ProviderType if is_plausible_profile() => {
            admission::validate_pools(shoot, context, faults);
        }
        PoolSkipReason::KubernetesVersion => admission::validate_pools(shoot, context, faults),
        PoolSkipReason::Move
        | PoolSkipReason::ProviderType
        | PoolSkipReason::Mutator
        | PoolSkipReason::Profile => {}
    }
}

/// Whether an error is about the control plane version.
fn is_control_plane_version_error(fault: &ShootError<'_>) -> bool {
    matches!(
        fault.reason,
        ShootErrorReason::NoKubernetesVersion { .. } | ShootErrorReason::UnreadableControlPlane
    ) && fault.worker.is_none()
}

/// Whether `fault` repeats `other` or is caused by it.
fn follows_from(fault: &ShootError<'_>, other: &ShootError<'_>) -> bool {
    let below = |path: &FieldPath| fault.path.below(path).is_some();
    match other.reason {
        // Defaulting failed, so the image version is still missing or partial.
        ShootErrorReason::NoImage(_) => below(&other.path.clone().field("machine").field("image")),
        ShootErrorReason::NoKubernetesVersion { .. } | ShootErrorReason::UnreadableControlPlane => {
            below(&other.path)
        }
        _ => fault.path == other.path && fault.error == other.error,
    }
}

/// Defaults a Shoot without validating it.
#[must_use]
pub fn default_shoot<'a>(
    written: &Shoot<'a>,
    profile: ProfileAvailability<'_, 'a>,
) -> StoredShoot<'a> {
    let mut shoot = written.clone();
    apply_defaults(&mut shoot);
    let mut faults = ShootErrors::default();
    reference::check_resolvable(&shoot, false, &mut faults);
    if let ProfileAvailability::Offer(catalog) = profile {
        mutate::mutate(&mut shoot, None, catalog, &mut faults);
    }
    reference::synchronize_fields(&mut shoot, None);
    let admitted = faults.list.is_empty() && !matches!(profile, ProfileAvailability::Absent { .. });
    StoredShoot::new(shoot, admitted)
}

/// The mutator crashes when all workers are removed, unless `sshAccess` is set. It does not run at
/// all without a profile reference.
fn reject_worker_removal<'a>(shoot: &Shoot<'a>, faults: &mut ShootErrors<'a>) {
    if !shoot.provider.has_ssh_access && shoot.profile().is_some() {
        let spec = Path::new("spec");
        let path = spec.field("provider");
        faults.reject(
            &path.field("workers"),
            shoot.workers.span,
            ShootErrorReason::WorkersComeOrGo {
                now: false,
                mutator: true,
            },
        );
    }
}
