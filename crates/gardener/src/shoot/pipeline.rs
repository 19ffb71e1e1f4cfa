//! Runs the API server's stages in order: defaulting, mutation, preparation of the profile
//! reference, static validation and admission.

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::release::GardenerRelease;

use crate::shoot::admission;
use crate::shoot::error::{PoolSkipReason, ShootError, ShootErrorReason, ShootErrors};
use crate::shoot::fields::WORKERS;
use crate::shoot::request::{ProfileAvailability, ShootRequest, StoredShoot};
use crate::shoot::unmanaged::ImagePolicy;
use crate::shoot::{apply_defaults, mutate, profile_switch, reference, versions};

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
    /// Adds deferred errors, except those that merely follow from an earlier error.
    fn add_deferred(&mut self, later: Vec<ShootError<'a>>) {
        let unreadable =
            self.mutation.iter().chain(&self.admission).any(is_control_plane_version_error);
        for error in later {
            let is_about_version = matches!(
                error.reason,
                ShootErrorReason::Skew { .. }
                    | ShootErrorReason::UnreadableVersion
                    | ShootErrorReason::UnreadableControlPlane
                    | ShootErrorReason::KubernetesStep { .. }
            );
            let is_consequence = self.faults().any(|other| follows_from(&error, other));
            if !(is_about_version && unreadable || is_consequence) {
                self.afterwards.push(error);
            }
        }
    }

    /// Whether the region is in the profile, which image lookups require.
    #[must_use]
    pub fn knows_region(&self) -> bool {
        let is_unknown =
            |error: &ShootError<'_>| matches!(error.reason, ShootErrorReason::UnknownRegion(_));
        !self.shoot.region.is_empty() && !self.faults().any(is_unknown)
    }

    /// Keeps only the errors that depend on readable parts of the profile. `is_read` tests a list
    /// of profile paths.
    pub fn keep_parts(&mut self, is_read: impl Fn(&[&'static str]) -> bool) {
        self.statics.clear();
        for errors in [&mut self.mutation, &mut self.admission, &mut self.afterwards] {
            errors.retain(|error| error.reason.parts().is_some_and(&is_read));
        }
        if self.mutation.is_empty() && self.admission.is_empty() {
            self.admission = std::mem::take(&mut self.afterwards);
        }
    }

    pub fn faults(&self) -> impl Iterator<Item = &ShootError<'a>> {
        self.mutation.iter().chain(&self.statics).chain(&self.admission).chain(&self.afterwards)
    }
}

/// Defaults a Shoot and validates it against its profile.
#[must_use]
pub fn admit_shoot<'a>(written: &Shoot<'a>, request: ShootRequest<'_, 'a>) -> AdmittedShoot<'a> {
    admit_with_policy(written, request, ImagePolicy::Managed)
}

pub(super) fn admit_with_policy<'a>(
    written: &Shoot<'a>,
    request: ShootRequest<'_, 'a>,
    images: ImagePolicy,
) -> AdmittedShoot<'a> {
    let mut shoot = written.clone();
    apply_defaults(&mut shoot);
    let stored = request.old.map(|(old, profile)| default_with_policy(old, profile, images));
    let old = stored.as_ref();
    // A caller passes an exported Shoot as its own old object, which is not an update.
    let is_update = request.old.is_some_and(|(old, _)| !std::ptr::eq(old, written));
    let mut mutation = ShootErrors::default();
    reference::check_resolvable(&shoot, request.create, &mut mutation);
    if mutation.list.is_empty()
        && old.is_some_and(|old| !old.shoot.workers.is_empty())
        && shoot.workers.is_empty()
    {
        reject_worker_removal(&shoot, &mut mutation);
    }
    // The mutator applies no defaults after the errors above.
    let catalog = if mutation.list.is_empty() { request.profile.catalog() } else { None };
    let afterwards = catalog.map_or_else(Vec::new, |catalog| {
        mutate::apply_profile_defaults(&mut shoot, old, catalog, images, &mut mutation)
    });
    let skipped = if mutation.list.is_empty() { None } else { Some(PoolSkipReason::Mutator) };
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
        let errors = validate_defaulted(&mut admitted.shoot, old, request, is_update, images);
        admitted.statics = errors.statics;
        admitted.admission = errors.admission;
        admitted.unjudged = errors.skipped;
        admitted.add_deferred(errors.deferred);
    } else if catalog.is_some() {
        // The mutator ends the request, so all errors in the partly defaulted Shoot are deferred.
        let errors =
            validate_defaulted(&mut admitted.shoot.clone(), old, request, is_update, images);
        admitted.unjudged = if admitted.mutation.iter().any(is_control_plane_version_error) {
            Some(PoolSkipReason::KubernetesVersion)
        } else {
            errors.skipped
        };
        let stages = [errors.statics, errors.admission, errors.deferred];
        admitted.add_deferred(stages.into_iter().flatten().collect());
    }
    admitted.old = stored;
    admitted
}

/// The errors of the stages that follow mutation.
struct StageErrors<'a> {
    statics: Vec<ShootError<'a>>,
    admission: Vec<ShootError<'a>>,
    /// The errors that admission does not reach.
    deferred: Vec<ShootError<'a>>,
    skipped: Option<PoolSkipReason>,
}

/// Prepares the profile reference, then runs static validation and admission.
fn validate_defaulted<'a>(
    shoot: &mut Shoot<'a>,
    old: Option<&StoredShoot<'a>>,
    request: ShootRequest<'_, 'a>,
    is_update: bool,
    images: ImagePolicy,
) -> StageErrors<'a> {
    reference::synchronize_fields(shoot, old.map(|old| &old.shoot));
    let catalog = request.profile.catalog();
    let context = versions::StaticContext {
        old,
        is_update,
        images,
        // The checks that depend on the release also need the profile.
        release: catalog.map_or(GardenerRelease::ASSUMED, |catalog| catalog.release),
        is_defaulted: !matches!(request.profile, ProfileAvailability::Absent { .. }),
    };
    let mut static_errors = ShootErrors::default();
    versions::validate(shoot, context, &mut static_errors);

    let mut errors = ShootErrors::default();
    if let (Some(old), Some((_, profile))) = (old, request.old) {
        profile_switch::validate_profile_switch(
            (shoot, request.profile),
            (&old.shoot, profile),
            &mut errors,
        );
    }
    let context = catalog.map(|catalog| admission::AdmissionContext { catalog, old, images });
    let skipped = match context {
        _ if !errors.list.is_empty() => Some(PoolSkipReason::Move),
        Some(context) => admission::validate(shoot, context, &mut errors).err(),
        None => Some(PoolSkipReason::Profile),
    };
    let admission = std::mem::take(&mut errors.list);
    if let (Some(context), Some(reason)) = (context, skipped) {
        continue_admission(shoot, context, reason, &mut errors);
    }
    StageErrors { statics: static_errors.list, admission, deferred: errors.into_all(), skipped }
}

/// Continues past the point where admission stops. A profile with none of the Shoot's machine types
/// is probably the wrong one, so it is not used.
fn continue_admission<'a>(
    shoot: &Shoot<'a>,
    context: admission::AdmissionContext<'_, 'a>,
    reason: PoolSkipReason,
    errors: &mut ShootErrors<'a>,
) {
    let is_plausible_profile = || {
        shoot.workers.iter().any(|worker| context.catalog.machine(*worker.machine_type).is_some())
    };
    match reason {
        PoolSkipReason::Move if is_plausible_profile() => {
            if let Err(reason) = admission::validate(shoot, context, errors) {
                continue_admission(shoot, context, reason, errors);
            }
        }
        PoolSkipReason::ProviderType if is_plausible_profile() => {
            admission::validate_pools(shoot, context, errors);
        }
        PoolSkipReason::KubernetesVersion => admission::validate_pools(shoot, context, errors),
        PoolSkipReason::Move
        | PoolSkipReason::ProviderType
        | PoolSkipReason::Mutator
        | PoolSkipReason::Profile => {}
    }
}

/// Whether an error is about the control plane version.
fn is_control_plane_version_error(error: &ShootError<'_>) -> bool {
    matches!(
        error.reason,
        ShootErrorReason::NoKubernetesVersion { .. } | ShootErrorReason::UnreadableControlPlane
    ) && error.worker.is_none()
}

/// Whether `error` repeats `other` or is caused by it.
fn follows_from(error: &ShootError<'_>, other: &ShootError<'_>) -> bool {
    let below = |path: &FieldPath| error.path.below(path).is_some();
    match other.reason {
        // Defaulting failed, so the image version is still missing or partial.
        ShootErrorReason::NoImage(_) => below(&other.path.clone().field("machine").field("image")),
        ShootErrorReason::NoKubernetesVersion { .. } | ShootErrorReason::UnreadableControlPlane => {
            below(&other.path)
        }
        _ => error.path == other.path && error.error == other.error,
    }
}

/// Defaults a Shoot without validating it.
#[must_use]
pub fn default_shoot<'a>(
    written: &Shoot<'a>,
    profile: ProfileAvailability<'_, 'a>,
) -> StoredShoot<'a> {
    default_with_policy(written, profile, ImagePolicy::Managed)
}

fn default_with_policy<'a>(
    written: &Shoot<'a>,
    profile: ProfileAvailability<'_, 'a>,
    images: ImagePolicy,
) -> StoredShoot<'a> {
    let mut shoot = written.clone();
    apply_defaults(&mut shoot);
    let mut errors = ShootErrors::default();
    reference::check_resolvable(&shoot, false, &mut errors);
    if let ProfileAvailability::Offer(catalog) = profile {
        mutate::apply_profile_defaults(&mut shoot, None, catalog, images, &mut errors);
    }
    reference::synchronize_fields(&mut shoot, None);
    let admitted = errors.list.is_empty() && !matches!(profile, ProfileAvailability::Absent { .. });
    StoredShoot::new(shoot, admitted)
}

/// The mutator crashes when all workers are removed, unless `sshAccess` is set. It does not run at
/// all without a profile reference.
fn reject_worker_removal<'a>(shoot: &Shoot<'a>, errors: &mut ShootErrors<'a>) {
    if !shoot.provider.has_ssh_access && shoot.profile().is_some() {
        errors.reject(
            &WORKERS,
            shoot.workers.span,
            ShootErrorReason::WorkersComeOrGo { now: false, mutator: true },
        );
    }
}
