//! Validates what the defaults from the profile decide: the profile reference, the versions and
//! images, and how an update may change them (`docs/gardener/shoot.md#static-validation`).
//!
//! These checks have typed reasons, because comparisons and forecasts ask them without a manifest.
//! All other static checks are in [`super::validation`].

mod update;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::normalised::cmp_normalised;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::version::Version;
use cpcap_base::release::GardenerRelease;

use crate::shoot::error::{MissingShootField, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{KUBERNETES, WORKERS, read_or_empty};
use crate::shoot::reference;
use crate::shoot::request::StoredShoot;
use crate::shoot::unmanaged::ImagePolicy;

/// Everything that static validation needs besides the Shoot.
#[derive(Clone, Copy, Debug)]
pub(super) struct StaticContext<'o, 'a> {
    /// The old Shoot, after defaulting.
    pub old: Option<&'o StoredShoot<'a>>,
    /// Whether `old` is a separate revision. An exported Shoot is its own old object.
    pub is_update: bool,
    pub release: GardenerRelease,
    pub images: ImagePolicy,
    /// Whether mutation has run. Without the profile, omitted values are unknown rather than
    /// missing.
    pub is_defaulted: bool,
}

pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    context: StaticContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    reference::validate(shoot, context.is_update, errors);
    if context.is_defaulted {
        let field = MissingShootField::KubernetesVersion;
        errors.require(&KUBERNETES.field("version"), shoot.kubernetes_version, field);
        for (index, worker) in shoot.workers.iter().enumerate() {
            errors.worker = Some(index);
            let path = WORKERS.index(index);
            validate_image(worker, context.images, &path.field("machine").field("image"), errors);
            validate_version_skew(shoot, worker, &path, errors);
        }
        errors.worker = None;
    }
    if context.is_update
        && let Some(old) = context.old
    {
        update::validate(shoot, old, context, errors);
    }
}

fn validate_image<'a>(
    worker: &Worker<'a>,
    images: ImagePolicy,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let Some(image) = worker.image else {
        return errors.add_missing(path, worker.at, MissingShootField::Image);
    };
    errors.require(&path.field("name"), image.name, MissingShootField::ImageName);
    if images.is_managed() {
        let version = read_or_empty(image.version);
        errors.require(&path.field("version"), version, MissingShootField::ImageVersion);
    }
}

fn validate_version_skew<'a>(
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let Some(version) = worker.kubernetes_version() else {
        return;
    };
    let path = path.field("kubernetes");
    let path = path.field("version");
    let control_plane = shoot.kubernetes_version;
    let Some(number) = Version::parse(*version) else {
        return errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion);
    };
    let skew = |above| ShootErrorReason::Skew {
        control_plane: *control_plane,
        at: control_plane.span,
        above,
    };
    match cmp_normalised(*version, Operator::Greater, *control_plane) {
        Some(true) => errors.add(Forbidden, &path, version, skew(true)),
        Some(false) => {}
        None => errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion),
    }
    let too_new = format!("{}.{}.0", number.major, number.minor.saturating_add(4));
    match cmp_normalised(*control_plane, Operator::GreaterEqual, &too_new) {
        Some(true) => errors.add(Forbidden, &path, version, skew(false)),
        Some(false) => {}
        None => errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion),
    }
}
