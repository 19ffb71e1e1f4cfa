//! Runs the API server's stages in order: defaulting, mutation, preparation of the profile
//! reference, static validation and admission.

use crate::base::model::path::{FieldPath, Path};
use crate::base::model::shoot::Shoot;
use crate::gardener::shoot::admission;
use crate::gardener::shoot::fault::{Fault, Faults, Reason, Unjudged};
use crate::gardener::shoot::offer::Offer;
use crate::gardener::shoot::request::{Known, Request, Stored};
use crate::gardener::shoot::statics;
use crate::gardener::shoot::{default, moved, mutate, reference};

/// A defaulted Shoot and its errors, by stage.
#[derive(Debug)]
pub struct Judged<'a> {
    /// The object after defaulting.
    pub shoot: Shoot<'a>,
    /// The old Shoot, after defaulting.
    pub old: Option<Stored<'a>>,
    /// Errors of the mutator. Any of them ends the request.
    pub mutation: Vec<Fault<'a>>,
    pub statics: Vec<Fault<'a>>,
    /// Admission errors. The API server reports them only if static validation passes.
    pub admission: Vec<Fault<'a>>,
    /// Errors that the API server would report once the earlier ones are fixed.
    pub afterwards: Vec<Fault<'a>>,
    /// Why admission stopped before the worker pools, if it did.
    pub unjudged: Option<Unjudged>,
}

impl<'a> Judged<'a> {
    /// Validates a partly defaulted Shoot that the mutator has rejected.
    fn go_on(
        &mut self,
        offer: &Offer<'a>,
        old: Option<&Stored<'a>>,
        request: Request<'_, 'a>,
        is_update: bool,
    ) {
        let mut shoot = self.shoot.clone();
        reference::store(&mut shoot, old.map(|old| &old.shoot));
        let mut faults = Faults::default();
        statics::validate(
            &shoot,
            statics::Context {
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
            moved::check(
                (&shoot, request.profile),
                (&old.shoot, profile),
                &mut faults,
            );
        }
        let context = admission::Context { offer, old };
        self.unjudged = if faults.list.len() > before {
            Some(Unjudged::Move)
        } else {
            admission::validate(&shoot, context, &mut faults).err()
        };
        if let Some(why) = self.unjudged {
            beyond(&shoot, context, why, &mut faults);
        }
        if self.mutation.iter().any(|fault| is_of_control_plane(fault)) {
            self.unjudged = Some(Unjudged::KubernetesVersion);
        }
        self.keep_new(faults.into_all());
    }

    /// Adds deferred errors, except those that merely follow from an earlier error.
    fn keep_new(&mut self, later: Vec<Fault<'a>>) {
        let unreadable = self
            .mutation
            .iter()
            .chain(&self.admission)
            .any(is_of_control_plane);
        for fault in later {
            let is_about_version = matches!(
                fault.reason,
                Reason::Skew { .. }
                    | Reason::UnreadableVersion
                    | Reason::UnreadableControlPlane
                    | Reason::KubernetesStep { .. }
            );
            let known = self.faults().any(|other| follows(&fault, other));
            if !(is_about_version && unreadable || known) {
                self.afterwards.push(fault);
            }
        }
    }

    /// Whether the region is in the profile, which image lookups require.
    #[must_use]
    pub fn knows_region(&self) -> bool {
        let is_unknown = |fault: &Fault<'_>| matches!(fault.reason, Reason::UnknownRegion(_));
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

    pub fn faults(&self) -> impl Iterator<Item = &Fault<'a>> {
        self.mutation
            .iter()
            .chain(&self.statics)
            .chain(&self.admission)
            .chain(&self.afterwards)
    }
}

/// Defaults a Shoot and validates its profile reference, versions and worker pools.
#[must_use]
pub fn judge<'a>(written: &Shoot<'a>, request: Request<'_, 'a>) -> Judged<'a> {
    let mut shoot = written.clone();
    default(&mut shoot);
    let stored = request.old.map(|(old, profile)| stored(old, profile));
    let old = stored.as_ref();
    let is_update = request
        .old
        .is_some_and(|(old, _)| !std::ptr::eq(old, written));
    let mut mutation = Faults::default();
    reference::check(&shoot, request.create, &mut mutation);
    if mutation.list.is_empty()
        && old.is_some_and(|old| !old.shoot.workers.is_empty())
        && shoot.workers.is_empty()
    {
        lose_workers(&shoot, &mut mutation);
    }
    // The mutator applies no defaults after the errors above.
    let offer = if let (Known::Offer(offer), true) = (request.profile, mutation.list.is_empty()) {
        Some(offer)
    } else {
        None
    };
    let afterwards = offer.map_or_else(Vec::new, |offer| {
        mutate::mutate(&mut shoot, old, offer, &mut mutation)
    });
    let unjudged = Some(Unjudged::Mutator).filter(|_| !mutation.list.is_empty());
    let mut judged = Judged {
        shoot,
        old: None,
        mutation: mutation.list,
        statics: Vec::new(),
        admission: Vec::new(),
        afterwards,
        unjudged,
    };
    if judged.mutation.is_empty() {
        let shoot = &mut judged.shoot;
        reference::store(shoot, old.map(|old| &old.shoot));
        let mut faults = Faults::default();
        let filled = !matches!(request.profile, Known::Absent { .. });
        statics::validate(
            shoot,
            statics::Context {
                old,
                is_update,
                gates: request.gates,
                release: request.release(),
                filled,
            },
            &mut faults,
        );
        judged.statics = faults.list;
        let mut faults = Faults::default();
        if let (Some(old), Some((_, profile))) = (old, request.old) {
            moved::check((shoot, request.profile), (&old.shoot, profile), &mut faults);
        }
        judged.unjudged = match request.profile {
            _ if !faults.list.is_empty() => Some(Unjudged::Move),
            Known::Offer(offer) => {
                admission::validate(shoot, admission::Context { offer, old }, &mut faults).err()
            }
            Known::Nothing | Known::Absent { .. } => Some(Unjudged::Profile),
        };
        judged.admission = faults.list;
        let mut later = Faults {
            list: faults.later,
            ..Faults::default()
        };
        if let (Some(offer), Some(why)) = (offer, judged.unjudged) {
            beyond(shoot, admission::Context { offer, old }, why, &mut later);
        }
        judged.keep_new(later.into_all());
    } else if let Some(offer) = offer {
        judged.go_on(offer, old, request, is_update);
    }
    judged.old = stored;
    judged
}

/// Continues past the point where admission stops. A profile with none of the Shoot's machine types
/// is probably the wrong one, so it is not used.
fn beyond<'a>(
    shoot: &Shoot<'a>,
    context: admission::Context<'_, 'a>,
    why: Unjudged,
    faults: &mut Faults<'a>,
) {
    let is_plausible_profile = || {
        shoot
            .workers
            .iter()
            .any(|worker| context.offer.machine(*worker.machine_type).is_some())
    };
    match why {
        Unjudged::Move if is_plausible_profile() => {
            if let Err(why) = admission::validate(shoot, context, faults) {
                beyond(shoot, context, why, faults);
            }
        }
        Unjudged::ProviderType if is_plausible_profile() => {
            admission::pools(shoot, context, faults)
        }
        Unjudged::KubernetesVersion => admission::pools(shoot, context, faults),
        Unjudged::Move | Unjudged::ProviderType | Unjudged::Mutator | Unjudged::Profile => {}
    }
}

/// Whether an error is about the control plane version.
fn is_of_control_plane(fault: &Fault<'_>) -> bool {
    matches!(
        fault.reason,
        Reason::NoKubernetesVersion { .. } | Reason::UnreadableControlPlane
    ) && fault.worker.is_none()
}

/// Whether `fault` repeats `other` or is caused by it.
fn follows(fault: &Fault<'_>, other: &Fault<'_>) -> bool {
    let below = |path: &FieldPath| fault.path.below(path).is_some();
    match other.reason {
        // Defaulting failed, so the image version is still missing or partial.
        Reason::NoImage(_) => below(&other.path.clone().field("machine").field("image")),
        Reason::NoKubernetesVersion { .. } | Reason::UnreadableControlPlane => below(&other.path),
        _ => fault.path == other.path && fault.error == other.error,
    }
}

/// Defaults a Shoot without validating it.
#[must_use]
pub fn stored<'a>(written: &Shoot<'a>, profile: Known<'_, 'a>) -> Stored<'a> {
    let mut shoot = written.clone();
    default(&mut shoot);
    let mut faults = Faults::default();
    reference::check(&shoot, false, &mut faults);
    if let Known::Offer(offer) = profile {
        mutate::mutate(&mut shoot, None, offer, &mut faults);
    }
    reference::store(&mut shoot, None);
    let admitted = faults.list.is_empty() && !matches!(profile, Known::Absent { .. });
    Stored::new(shoot, admitted)
}

/// The mutator crashes when all workers are removed, unless `sshAccess` is set. It does not run at
/// all without a profile reference.
fn lose_workers<'a>(shoot: &Shoot<'a>, faults: &mut Faults<'a>) {
    if !shoot.provider.has_ssh_access && shoot.profile().is_some() {
        let spec = Path::new("spec");
        let path = spec.field("provider");
        faults.refuse(
            &path.field("workers"),
            shoot.workers.span,
            Reason::WorkersComeOrGo {
                now: false,
                mutator: true,
            },
        );
    }
}
