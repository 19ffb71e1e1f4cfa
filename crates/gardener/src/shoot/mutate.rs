//! Defaults that come from the profile (`docs/gardener/shoot.md#defaulting-by-the-mutator`).

use cpcap_base::finding::ErrorType::Invalid;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{Shoot, Worker, WorkerImage};
use cpcap_base::model::version::Version;
use cpcap_base::release::Behavior;
use cpcap_base::source::Span;

use crate::capability::WorkerRequirements;
use crate::matching::{
    DefaultFault, DefaultImageVersion, ImageRequest, VersionPrefix, default_image_in,
};
use crate::shoot::catalog::ProfileCatalog;
use crate::shoot::error::{ShootError, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{KUBERNETES, WORKERS, read_if_set};
use crate::shoot::request::StoredShoot;
use crate::shoot::unmanaged::ImagePolicy;

/// Used when the machine type's architecture cannot be determined.
const DEFAULT_ARCHITECTURE: &str = "amd64";

/// Defaults versions, architectures and images as far as possible. Returns the errors that the API
/// server does not reach.
pub(super) fn apply_profile_defaults<'a>(
    shoot: &mut Shoot<'a>,
    old: Option<&StoredShoot<'a>>,
    catalog: &ProfileCatalog<'a>,
    images: ImagePolicy,
    errors: &mut ShootErrors<'a>,
) -> Vec<ShootError<'a>> {
    let later = default_kubernetes_versions(shoot, catalog, errors);
    for worker in &mut shoot.workers.value {
        if worker.architecture.is_none() {
            let inferred = if catalog.release.has(Behavior::InferredArchitecture) {
                catalog.find_machine(*worker.machine_type).and_then(|machine| machine.architecture)
            } else {
                None
            };
            let inferred = inferred.filter(|architecture| !architecture.is_empty());
            worker.architecture.value = Some(inferred.unwrap_or(DEFAULT_ARCHITECTURE));
        }
    }
    let provider_type = *shoot.provider.provider_type;
    for (index, worker) in shoot.workers.value.iter_mut().enumerate() {
        if !images.defaults_image_of(worker) {
            continue;
        }
        errors.worker = Some(index);
        let requirements = WorkerRequirements::of(worker, provider_type);
        default_pool_image(worker, requirements, old, catalog, &WORKERS.index(index), errors);
    }
    errors.worker = None;
    later
}

/// Completes Kubernetes versions. The API server reports only the first pool that fails.
fn default_kubernetes_versions<'a>(
    shoot: &mut Shoot<'a>,
    catalog: &ProfileCatalog<'a>,
    errors: &mut ShootErrors<'a>,
) -> Vec<ShootError<'a>> {
    let path = KUBERNETES.field("version");
    complete_in_place(&mut shoot.kubernetes_version, catalog, &path, errors);
    let mut pool_errors = ShootErrors::default();
    for (index, worker) in shoot.workers.value.iter_mut().enumerate() {
        let Some(kubernetes) = worker.kubernetes.as_mut() else {
            continue;
        };
        let Some(mut version) = read_if_set(kubernetes.version) else {
            continue;
        };
        pool_errors.worker = Some(index);
        let path = WORKERS.index(index);
        let path = path.field("kubernetes");
        complete_in_place(&mut version, catalog, &path.field("version"), &mut pool_errors);
        kubernetes.version.value = Some(*version);
    }
    let mut pool_errors = pool_errors.list.into_iter();
    errors.list.extend(pool_errors.next());
    pool_errors.collect()
}

fn complete_in_place<'a>(
    version: &mut Spanned<&'a str>,
    catalog: &ProfileCatalog<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    match resolve_version_prefix(**version, catalog) {
        Ok(complete) => version.value = complete,
        Err(reason) => errors.add(Invalid, path, *version, reason),
    }
}

/// Resolves a version prefix to the highest supported version. A full version is kept.
fn resolve_version_prefix<'a>(
    written: &'a str,
    catalog: &ProfileCatalog<'a>,
) -> Result<&'a str, ShootErrorReason<'a>> {
    if written.split('.').count() == 3 {
        return Ok(written);
    }
    let prefix = VersionPrefix::parse(written)
        .ok_or(ShootErrorReason::NoKubernetesVersion { malformed: true })?;
    let mut best: Option<(Version<'_>, &str)> = None;
    for version in catalog.active_kubernetes() {
        if let Some(number) = Version::parse(*version.version)
            && version.classification_at(catalog.now) == Classification::Supported
            && prefix.matches(&number)
            && best.as_ref().is_none_or(|(highest, _)| number > *highest)
        {
            best = Some((number, *version.version));
        }
    }
    best.map(|(_, version)| version)
        .ok_or(ShootErrorReason::NoKubernetesVersion { malformed: false })
}

fn default_pool_image<'a>(
    worker: &mut Worker<'a>,
    requirements: WorkerRequirements,
    old: Option<&StoredShoot<'a>>,
    catalog: &ProfileCatalog<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let span = worker.image.map_or(worker.at, |image| image.at);
    let old = old.and_then(|old| old.worker(*worker.name));
    let stored = old.and_then(|worker| worker.image);
    let Some(wanted) = worker.image else {
        match stored {
            Some(stored) => {
                worker.image = Some(with_span(stored, span));
                worker.image_config = old.and_then(|worker| worker.image_config.clone());
            }
            None => choose_image(worker, requirements, catalog, path, errors),
        }
        return;
    };
    if let Some(stored) = stored.filter(|stored| *stored.name == *wanted.name) {
        let version = wanted.version.filter(|version| !version.is_empty());
        if version.is_none_or(|version| Some(version) == *stored.version) {
            worker.image = Some(WorkerImage {
                version: Spanned::new(*stored.version, wanted.version.span),
                ..wanted
            });
            if !catalog.release.has(Behavior::ImageConfigUpdate) {
                worker.image_config = old.and_then(|worker| worker.image_config.clone());
            }
            return;
        }
    }
    choose_image(worker, requirements, catalog, path, errors);
}

/// Points a retained image at the pool, because the new manifest does not contain it.
fn with_span(stored: WorkerImage<'_>, at: Span) -> WorkerImage<'_> {
    WorkerImage {
        at,
        name: Spanned::new(*stored.name, at),
        version: Spanned::new(*stored.version, at),
    }
}

fn choose_image<'a>(
    worker: &mut Worker<'a>,
    requirements: WorkerRequirements,
    catalog: &ProfileCatalog<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let written = worker.image;
    let wanted = ImageRequest {
        image: written.map(|image| *image.name),
        version: written.and_then(|image| *image.version),
        architecture: worker.architecture.unwrap_or_default(),
        in_place: worker.is_in_place(),
        demand: Some(requirements),
    };
    let machine = catalog.find_machine(*worker.machine_type);
    match default_image_in(catalog.release, catalog.matcher, machine, wanted, catalog.now) {
        Ok(DefaultImageVersion::Chosen { version, .. }) => {
            let at = worker.at;
            let place = |value: &str, span| if value.is_empty() { at } else { span };
            let (name_at, version_at) = written.map_or((at, at), |image| {
                (
                    place(*image.name, image.name.span),
                    place(image.version.unwrap_or_default(), image.version.span),
                )
            });
            worker.image = Some(WorkerImage {
                at: written.map_or(at, |image| image.at),
                name: Spanned::new(*version.image.name, name_at),
                version: Spanned::new(Some(*version.version.version()), version_at),
            });
        }
        Ok(DefaultImageVersion::Kept) => {}
        Err(problem) => {
            let version = written
                .map(|image| image.version)
                .filter(|version| version.is_some_and(|version| !version.is_empty()));
            let name = written.map(|image| image.name).filter(|name| !name.is_empty());
            let (value, span) = match (version, name) {
                (Some(version), _) if !matches!(problem, DefaultFault::NoSuchImage) => {
                    (version.unwrap_or_default(), version.span)
                }
                (_, Some(name)) => (*name, name.span),
                _ => ("", worker.at),
            };
            errors.add(
                Invalid,
                path,
                Spanned::new(value, span),
                ShootErrorReason::NoImage(problem),
            );
        }
    }
}
