//! Decided by [`cpcap_gardener::shoot::mutate::choose_image`].

use cpcap_analysis::messages::answers::describe_requirements;
use cpcap_base::model::shoot::Worker;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::capability::worker::Requirement;
use cpcap_gardener::flavor_map::versions::NoDefaultVersion;
use cpcap_gardener::matching::{DefaultFault, DefaultImageVersion, ImageRequest, default_image};
use cpcap_gardener::shoot::ProfileCatalog;

use crate::rules::shoot::images;
use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, ShootView, messages};

rule! {
    name: "shoot/no-default-image",
    summary: "The API server cannot choose a default machine image for a worker pool.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, reason: &DefaultFault) -> Option<FindingBuilder> {
    let worker = view.pool()?;
    let catalog = view.catalog()?;
    let written = worker.image.and_then(|image| *image.version).unwrap_or_default();
    let architecture = messages::quoted(worker.architecture.unwrap_or_default());
    let machine = messages::quoted(*worker.machine_type);
    let names = || catalog.image_names();
    let others = messages::quoted_short_list(find_usable_images(view, catalog, worker), 3);
    let named = if others.is_empty() {
        format!(
            "no image in {} is compatible: choose a different machine type",
            view.profile_name()
        )
    } else {
        format!("set `machine.image` to a compatible image: {others}")
    };
    let mut blames_machine_type = *reason == DefaultFault::NoImageFits;
    let (because, help) = match reason {
        DefaultFault::NoImages => (
            format!("{} has no machine images", view.profile_name()),
            "choose another profile".to_owned(),
        ),
        DefaultFault::NoSuchImage => (
            format!("{} has no image {}", view.profile_name(), view.quoted_value()),
            format!(
                "{}available images: {}",
                messages::did_you_mean(messages::closest_matches(view.value(), names())),
                messages::quoted_list(names())
            ),
        ),
        DefaultFault::NoImageFits => (
            format!(
                "no image has a version that supports {architecture} or is compatible with \
                 machine type {machine}"
            ),
            "choose a different machine type, or add an image for this architecture to the profile"
                .to_owned(),
        ),
        DefaultFault::NotAVersion => (
            format!(
                "{} is neither a version of the image nor a version prefix",
                messages::quoted(written)
            ),
            "use an exact version from the profile or a major or major.minor prefix, or omit the \
             version"
                .to_owned(),
        ),
        DefaultFault::NoCandidate { image, preview } => {
            let begins = if written.is_empty() {
                String::new()
            } else {
                format!(" with prefix {}", messages::quoted(written))
            };
            let place = if worker.is_in_place() { ", and supports in-place updates" } else { "" };
            let is_named = worker.image.is_some_and(|image| !image.name.is_empty());
            let cause = NoDefaultVersion::new(catalog.matcher, image, written, *preview);
            blames_machine_type = cause != NoDefaultVersion::Absent;
            let problem = if cause == NoDefaultVersion::OnlyPreviews {
                format!(
                    "all compatible versions of image {}{begins} are in preview and must be \
                     requested explicitly",
                    messages::quoted(image)
                )
            } else if cause == NoDefaultVersion::Absent {
                let others = if is_named { "" } else { ", and later images are not tried" };
                format!("image {} has no version{begins}{others}", messages::quoted(image))
            } else if let Some((version, unmet)) =
                find_unmet_requirements(view, worker, image, written)
            {
                blames_machine_type = false;
                format!(
                    "no version of image {}{begins} suits the pool. For example, {} has no flavor for \
                     machine type {machine} with {}",
                    messages::quoted(image),
                    messages::quoted(version),
                    describe_requirements(&unmet)
                )
            } else if is_named {
                format!(
                    "no version of image {}{begins} supports {architecture} and is compatible \
                     with machine type {machine}{place}",
                    messages::quoted(image)
                )
            } else {
                format!(
                    "Gardener selects image {} because one of its versions supports \
                     {architecture} or is compatible with machine type {machine}, but no \
                     version{begins} meets both conditions{place}; later images are not tried",
                    messages::quoted(image)
                )
            };
            let help = catalog
                .image(image)
                .map(|index| images::describe_compatible_versions(view, index, &named));
            (problem, help.unwrap_or(named))
        }
    };
    let message = format!(
        "the API server cannot choose a default image version for {} and rejects the Shoot: \
         {because}",
        view.describe_pool()
    );
    let mut report = view.report(message).help(help);
    if let DefaultFault::NoSuchImage = reason {
        report = view.suggest_closest(report, names());
    }
    if blames_machine_type {
        let machine = catalog.find_machine(*worker.machine_type);
        let span = machine.map(|machine| machine.machine_type.name.span);
        report = view.label_in_profile(report, span, "the machine type");
    }
    Some(report)
}

/// Returns the version that the machine type alone would get, if it fails requirements of the pool.
fn find_unmet_requirements<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
    image: &str,
    prefix: &str,
) -> Option<(&'a str, Vec<Requirement>)> {
    let catalog = view.catalog()?;
    let machine = catalog.find_machine(*worker.machine_type)?;
    let request = ImageRequest {
        image: Some(image),
        version: Some(prefix).filter(|prefix| !prefix.is_empty()),
        architecture: worker.architecture.unwrap_or_default(),
        ..ImageRequest::default()
    };
    let default = default_image(catalog.matcher, Some(machine), request, catalog.now).ok()?;
    let DefaultImageVersion::Chosen { version, .. } = default else {
        return None;
    };
    let requirements = WorkerRequirements::of(worker, *view.judged.shoot.provider.provider_type);
    let unmet = catalog.matcher.list_unmet_requirements(machine, version, requirements);
    (!unmet.is_empty()).then_some((*version.version.version(), unmet))
}

/// The images for which defaulting would select a version that runs if the pool specified them.
fn find_usable_images<'a>(
    view: &'a ShootView<'a>,
    catalog: &'a ProfileCatalog<'a>,
    worker: &'a Worker<'a>,
) -> impl Iterator<Item = &'a str> {
    let machine = catalog.find_machine(*worker.machine_type);
    let architecture = worker.architecture.unwrap_or_default();
    let provider_type = *view.judged.shoot.provider.provider_type;
    let requirements = Some(WorkerRequirements::of(worker, provider_type));
    catalog.image_names().filter(move |image| {
        let wanted = ImageRequest {
            image: Some(*image),
            version: None,
            architecture,
            in_place: worker.is_in_place(),
            demand: requirements,
        };
        match default_image(catalog.matcher, machine, wanted, catalog.now) {
            Ok(DefaultImageVersion::Chosen { version, .. }) => {
                let index = catalog.matcher.position_of(version);
                catalog.matcher.current(index, catalog.now).is_active()
                    && view.with_flavor_map(|map| images::runs(view, map, worker, index))
                        == Some(true)
            }
            Ok(DefaultImageVersion::Kept) | Err(_) => false,
        }
    })
}
