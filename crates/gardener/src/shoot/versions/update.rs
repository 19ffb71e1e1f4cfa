//! Static validation of updates (`docs/gardener/shoot.md#static-rules-for-updates`).

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::normalised::cmp_normalised;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{Shoot, Volume, Worker};
use cpcap_base::model::version::Version;
use cpcap_base::release::Behavior;

use crate::shoot::error::{ImmutabilityReason, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{KUBERNETES, PROVIDER, SPEC, WORKERS, read_or_empty};
use crate::shoot::request::StoredShoot;
use crate::shoot::versions::StaticContext;

pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    stored: &StoredShoot<'a>,
    context: StaticContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    let old = &stored.shoot;
    require_unchanged(
        ("region", shoot.region),
        old.region,
        ImmutabilityReason::Always,
        &SPEC.field("region"),
        errors,
    );
    if context.is_defaulted || is_step_known(*old.kubernetes_version, *shoot.kubernetes_version) {
        let step = KubernetesVersionChange {
            new: shoot.kubernetes_version,
            old: *old.kubernetes_version,
            may_skip_minor: false,
            is_inherited: false,
        };
        step.validate(&KUBERNETES.field("version"), errors);
    }
    if shoot.workers.is_empty() != old.workers.is_empty() {
        let reason =
            ShootErrorReason::WorkersComeOrGo { now: !shoot.workers.is_empty(), mutator: false };
        return errors.add_at(Forbidden, &WORKERS, shoot.workers.span, reason);
    }
    let provider_type = ("provider.type", shoot.provider.provider_type);
    require_unchanged(
        provider_type,
        old.provider.provider_type,
        ImmutabilityReason::Always,
        &PROVIDER.field("type"),
        errors,
    );
    for (index, worker) in shoot.workers.iter().enumerate() {
        errors.worker = Some(index);
        let path = WORKERS.index(index);
        let stored = stored.worker(*worker.name);
        validate_pool_update(worker, stored, context, &path, errors);
        validate_pool_version_change((shoot, worker), (old, stored), context, &path, errors);
    }
    errors.worker = None;
}

fn require_unchanged<'a>(
    (name, new): (&'static str, Spanned<&'a str>),
    old: Spanned<&'a str>,
    why: ImmutabilityReason,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    if *new != *old {
        errors.add(
            Invalid,
            path,
            new,
            ShootErrorReason::Immutable { name, old: (*old).to_owned(), why, old_at: old.span },
        );
    }
}

fn validate_pool_update<'a>(
    worker: &Worker<'a>,
    stored: Option<&Worker<'a>>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    if let Some(old) = stored {
        if worker.is_in_place() != old.is_in_place() {
            let name = ("updateStrategy", read_or_empty(worker.update_strategy));
            require_unchanged(
                name,
                read_or_empty(old.update_strategy),
                ImmutabilityReason::Strategy,
                &path.field("updateStrategy"),
                errors,
            );
        } else if worker.is_in_place() && worker.strategy() == old.strategy() {
            validate_in_place_update(worker, old, path, errors);
        }
    }
    if worker.is_in_place()
        && (context.is_defaulted || has_complete_image_versions([worker, stored.unwrap_or(worker)]))
        && context.release.has(Behavior::NoInPlaceImageDowngrade)
        && context.images.is_managed()
    {
        reject_image_downgrade(worker, stored.unwrap_or(worker), path, errors);
    }
}

/// Checks the fields that are immutable under in-place updates.
fn validate_in_place_update<'a>(
    worker: &Worker<'a>,
    old: &Worker<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let why = ImmutabilityReason::InPlace;
    let machine = path.field("machine");
    require_unchanged(
        ("machine.type", worker.machine_type),
        old.machine_type,
        why,
        &machine.field("type"),
        errors,
    );
    if let (Some(new), Some(old)) = (worker.image, old.image) {
        require_unchanged(
            ("machine.image.name", new.name),
            old.name,
            why,
            &machine.field("image").field("name"),
            errors,
        );
    }
    let cri = |worker: &Worker<'a>| {
        worker.cri.as_ref().map_or(Spanned::new("", worker.at), |cri| cri.name)
    };
    require_unchanged(
        ("cri.name", cri(worker)),
        cri(old),
        why,
        &path.field("cri").field("name"),
        errors,
    );
    let values =
        |volume: &Volume<'a>| (*volume.name, *volume.volume_type, *volume.size, *volume.encrypted);
    if worker.volume.as_ref().map(values) != old.volume.as_ref().map(values) {
        let show = |volume: &Volume<'_>| {
            format!("{} {}", volume.volume_type.unwrap_or_default(), *volume.size).trim().to_owned()
        };
        let span =
            |worker: &Worker<'_>| worker.volume.as_ref().map_or(worker.at, |volume| volume.at);
        let reason = ShootErrorReason::Immutable {
            name: "volume",
            old: old.volume.as_ref().map(show).unwrap_or_default(),
            why,
            old_at: span(old),
        };
        errors.add_at(Invalid, &path.field("volume"), span(worker), reason);
    }
}

fn reject_image_downgrade<'a>(
    worker: &Worker<'a>,
    old: &Worker<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let version = |worker: &Worker<'a>| worker.image.and_then(|image| *image.version);
    let span = worker.image.map_or(worker.at, |image| image.version.span);
    let new = version(worker);
    let old = version(old);
    let new_text = Spanned::new(new.unwrap_or_default(), span);
    let path = path.field("machine");
    let path = path.field("image");
    let path = path.field("version");
    match new.zip(old).and_then(|(new, old)| Some((cmp_normalised(new, Operator::Less, old)?, old)))
    {
        Some((true, old)) => {
            errors.add(Forbidden, &path, new_text, ShootErrorReason::ImageStep { old });
        }
        Some((false, _)) => {}
        None => errors.add(Invalid, &path, new_text, ShootErrorReason::ImageStepUnreadable { old }),
    }
}

fn validate_pool_version_change<'a>(
    (shoot, worker): (&Shoot<'a>, &Worker<'a>),
    (old_shoot, stored): (&Shoot<'a>, Option<&Worker<'a>>),
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let pool_version = worker.kubernetes_version();
    // A new pool is compared with itself.
    let old = stored
        .unwrap_or(worker)
        .kubernetes_version()
        .map_or(*old_shoot.kubernetes_version, |version| *version);
    let span = pool_version.map_or(worker.at, |version| version.span);
    let new =
        Spanned::new(pool_version.map_or(*shoot.kubernetes_version, |version| *version), span);
    let step = KubernetesVersionChange {
        new,
        old,
        may_skip_minor: !worker.is_in_place(),
        is_inherited: pool_version.is_none(),
    };
    if context.is_defaulted || is_step_known(old, *new) {
        step.validate(&path.field("kubernetes").field("version"), errors);
    }
}

fn is_complete(version: &str) -> bool {
    version.split('.').count() == 3 && Version::parse(version).is_some()
}

fn has_complete_image_versions(workers: [&Worker<'_>; 2]) -> bool {
    let version = |worker: &Worker<'_>| {
        worker.image.and_then(|image| *image.version).is_some_and(is_complete)
    };
    workers.into_iter().all(version)
}

/// Whether two Kubernetes versions compare the same way, however a profile completes them.
fn is_step_known(old: &str, new: &str) -> bool {
    let minor = |text: &str| {
        if !text.contains('.') {
            return None;
        }
        let version = Version::parse(text)?;
        Some((version.major, version.minor))
    };
    is_complete(old) && is_complete(new)
        || minor(old).zip(minor(new)).is_some_and(|(old, new)| old != new)
}

/// A change of Kubernetes version.
struct KubernetesVersionChange<'a> {
    new: Spanned<&'a str>,
    old: &'a str,
    /// Whether minor versions may be skipped.
    may_skip_minor: bool,
    /// Whether the version is inherited from the control plane.
    is_inherited: bool,
}

impl<'a> KubernetesVersionChange<'a> {
    fn validate(&self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let reason = |down| ShootErrorReason::KubernetesStep {
            old: self.old,
            down,
            follows: self.is_inherited,
        };
        let mut unreadable =
            || errors.add(Invalid, path, self.new, ShootErrorReason::UnreadableVersion);
        if self.new.is_empty() {
            return unreadable();
        }
        match cmp_normalised(*self.new, Operator::Less, self.old) {
            Some(true) => errors.add(Forbidden, path, self.new, reason(true)),
            Some(false) => {}
            None => unreadable(),
        }
        if self.may_skip_minor {
            return;
        }
        let Some(number) = Version::parse(self.old) else {
            return;
        };
        let too_new = format!("{}.{}.0", number.major, number.minor.saturating_add(2));
        match cmp_normalised(*self.new, Operator::GreaterEqual, &too_new) {
            Some(true) => errors.add(Forbidden, path, self.new, reason(false)),
            Some(false) => {}
            None => errors.add(Invalid, path, self.new, ShootErrorReason::UnreadableVersion),
        }
    }
}
