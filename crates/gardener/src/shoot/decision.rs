//! Decides whether the API server and its webhooks admit a Shoot. Linting, the apply simulation and
//! maintenance forecasts all use [`decide_admission`], so they cannot disagree.

use std::cell::RefCell;
use std::collections::BTreeSet;

use cpcap_base::config::{Deployment, Gates, Preview};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;

use crate::shoot::artifact::{ImageLookupCache, check_image_references};
use crate::shoot::error::{ShootError, ShootErrorReason};
use crate::shoot::pipeline::{AdmittedShoot, admit_with_policy};
use crate::shoot::request::{ProfileAvailability, ShootRequest};
use crate::shoot::unmanaged::ImagePolicy;
use crate::shoot::validation::{
    BindingQuota, Hazard, ProfileCheck, ShootEnvironment, ShootRevision, UncertainViolation,
    UnknownValues, ValidationOutcome, ValidationPhase, ValidationRequest, validate_in_environment,
};
use crate::shoot::webhook::{WebhookProfile, run_profile_check};

/// One revision of a Shoot, with its profile.
#[derive(Clone, Copy)]
pub struct SubmittedShoot<'r, 'a> {
    pub manifest: Cursor<'r>,
    /// The typed fields of `manifest`. Its versions take precedence over those in the tree.
    pub shoot: &'r Shoot<'a>,
    pub unknown: Option<&'r dyn UnknownValues>,
    pub profile: ProfileAvailability<'r, 'a>,
}

/// What the API server holds before the request.
#[derive(Clone, Copy)]
pub enum PreviousShoot<'r, 'a> {
    /// Nothing, as far as is known.
    Absent,
    /// The submitted Shoot itself.
    Identical,
    Replaced(SubmittedShoot<'r, 'a>),
}

/// The inputs of the provider extension's webhooks.
#[derive(Clone, Copy, Default)]
pub struct ExtensionInputs<'r, 'o, 'a> {
    /// The provider extension whose webhooks run.
    pub provider: Option<&'r str>,
    pub images: Option<&'r ImageLookupCache<'o, 'a>>,
    pub profile: Option<WebhookProfile<'r, 'a>>,
}

/// A request to create or update a Shoot.
#[derive(Clone, Copy)]
pub struct AdmissionRequest<'r, 'o, 'a> {
    pub new: SubmittedShoot<'r, 'a>,
    pub previous: PreviousShoot<'r, 'a>,
    /// Whether the Shoot is known to be new.
    pub is_create: bool,
    /// The name of the Project that owns the Shoot's namespace, if it is known.
    pub project: Option<&'r str>,
    /// A Quota that the Shoot's binding lists, if that is known.
    pub quota: Option<BindingQuota<'r>>,
    /// Whether a request that differs only in what a `ValidationKey` ignores got
    /// [`AdmissionDecision::is_valid_twin`].
    pub has_valid_twin: bool,
    pub extension: ExtensionInputs<'r, 'o, 'a>,
    pub gates: Gates,
    pub preview: Preview,
    pub deployment: &'r Deployment,
    pub now: Time,
}

/// The defaulted Shoot, and the errors and warnings of every stage.
#[derive(Debug)]
pub struct AdmissionDecision<'a> {
    /// The errors that depend on the profile, or on its defaults.
    pub admitted: AdmittedShoot<'a>,
    /// The errors from comparing the Shoot with the profile's `providerConfig`.
    pub extension_errors: Vec<ShootError<'a>>,
    /// The violations in all other fields.
    pub validation: ValidationOutcome,
    pub uncertain: Vec<UncertainViolation>,
    pub hazards: Vec<Hazard>,
    /// Whether the checks that a twin of this Shoot can skip have found nothing.
    pub is_valid_twin: bool,
}

/// Runs every stage of the request, including those that the server would not reach.
pub fn decide_admission<'a>(request: AdmissionRequest<'_, '_, 'a>) -> AdmissionDecision<'a> {
    let new = request.new;
    let extension = request.extension;
    let (stored, replaced) = match request.previous {
        PreviousShoot::Absent => (None, None),
        PreviousShoot::Identical => (Some(new), None),
        PreviousShoot::Replaced(old) => (Some(old), Some(old)),
    };
    let images = ImagePolicy::of(new.manifest, request.deployment.release);
    let mut admitted = admit_with_policy(
        new.shoot,
        ShootRequest {
            profile: new.profile,
            old: stored.map(|old| (old.shoot, old.profile)),
            create: request.is_create,
        },
        images,
    );
    let mut extension_errors = Vec::new();
    if let Some(images) = extension.images {
        extension_errors = check_image_references(&admitted, images);
    }

    // The wrong extension's errors would only distract from a wrong provider type.
    let has_wrong_type = admitted
        .faults()
        .any(|error| matches!(error.reason, ShootErrorReason::ProviderType { .. }));
    let validation_request = ValidationRequest {
        new: ShootRevision {
            manifest: new.manifest,
            defaulted: &admitted.shoot,
            unknown: new.unknown,
        },
        old: replaced.zip(admitted.old.as_ref()).map(|(old, defaulted)| ShootRevision {
            manifest: old.manifest,
            defaulted: &defaulted.shoot,
            unknown: old.unknown,
        }),
        is_create: request.is_create && replaced.is_none(),
        is_stored: matches!(request.previous, PreviousShoot::Identical),
        provider: if has_wrong_type { None } else { extension.provider },
        image_rejected: extension_errors.iter().any(|error| error.error.is_some()),
        gates: request.gates,
        deployment: request.deployment,
        now: request.now,
    };
    // The extension's hook decides in which of its stages the profile is compared.
    let [reached, deferred] = [(); 2].map(|()| RefCell::new(Vec::<ShootError<'a>>::new()));
    let check_profile = |request: ProfileCheck| {
        let mut errors = extension
            .profile
            .map_or_else(Vec::new, |profile| run_profile_check(&admitted, profile, request.check));
        errors.retain(|error| !request.may_omit_values || !error.value.is_empty());
        let has_failed = !errors.is_empty();
        let target = if request.is_deferred { &deferred } else { &reached };
        target.borrow_mut().extend(errors);
        has_failed
    };
    let environment = ShootEnvironment {
        project: request.project,
        quota: request.quota,
        has_valid_twin: request.has_valid_twin,
        preview: request.preview,
        profile_config: extension.profile.and_then(|profile| profile.part),
        run_profile_check: Some(&check_profile),
    };
    let validated = validate_in_environment(validation_request, new.profile.catalog(), environment);
    let is_valid_twin =
        validated.is_empty() && reached.borrow().is_empty() && deferred.borrow().is_empty();
    extension_errors.extend(reached.take());
    // A later stage may repeat a comparison, and report the same value under another path.
    let is_new = |error: &ShootError<'_>| {
        extension_errors.iter().all(|reported| reported.span != error.span)
    };
    admitted.afterwards.extend(deferred.take().into_iter().filter(is_new));
    drop_repeated_errors(&mut admitted, &validated.outcome);
    AdmissionDecision {
        admitted,
        extension_errors,
        validation: validated.outcome,
        uncertain: validated.uncertain,
        hazards: validated.hazards,
        is_valid_twin,
    }
}

/// Drops the admission errors that static validation already reports.
fn drop_repeated_errors(admitted: &mut AdmittedShoot<'_>, validation: &ValidationOutcome) {
    let violations = validation.violations.iter();
    let violations = violations.filter(|violation| violation.phase == ValidationPhase::Static);
    let reported: BTreeSet<_> = violations
        .map(|violation| (&violation.reported_path, violation.error_type))
        .chain(admitted.statics.iter().map(|error| (&error.path, error.error)))
        .collect();
    for errors in [&mut admitted.admission, &mut admitted.afterwards] {
        errors.retain(|error| !reported.contains(&(&error.path, error.error)));
    }
}
