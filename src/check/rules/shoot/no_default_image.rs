use crate::base::model::shoot::Worker;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::{DefaultFault, DefaultImageVersion, ImageRequest, default_image};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/no-default-image",
    Admission,
    Error,
    Fault,
    "The API server cannot choose a default machine image for a worker pool."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    why: &DefaultFault,
) -> Option<FindingBuilder> {
    let (worker, catalog) = (view.worker(fault)?, view.catalog()?);
    let written = worker
        .image
        .and_then(|image| *image.version)
        .unwrap_or_default();
    let architecture = messages::quoted(worker.architecture.unwrap_or_default());
    let machine = messages::quoted(*worker.machine_type);
    let names = || {
        catalog
            .profile()
            .machine_images
            .iter()
            .map(|image| *image.name)
    };
    let others = messages::quoted_short_list(usable_images(view, worker), 3);
    let named = if others.is_empty() {
        format!(
            "no image in {} is compatible: choose a different machine type",
            view.profile_name()
        )
    } else {
        format!("set `machine.image` to a compatible image: {others}")
    };
    let (because, help) = match why {
        DefaultFault::NoImages => (
            format!("{} has no machine images", view.profile_name()),
            "choose another profile".to_owned(),
        ),
        DefaultFault::NoSuchImage => (
            format!(
                "{} has no image {}",
                view.profile_name(),
                messages::quoted(fault.value)
            ),
            format!(
                "{}available images: {}",
                messages::did_you_mean(messages::closest_match(fault.value, names())),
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
            let place = if worker.is_in_place() {
                ", and supports in-place updates"
            } else {
                ""
            };
            let what = if *preview > 0 {
                format!(
                    "all compatible versions of image {}{begins} are in preview and must be \
                     requested explicitly",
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
            let named_image = worker.image.is_some_and(|image| !image.name.is_empty());
            let what = if *preview == 0 && named_image {
                format!(
                    "no version of image {}{begins} supports {architecture} and is compatible \
                     with machine type {machine}{place}",
                    messages::quoted(image)
                )
            } else {
                what
            };
            (what, named)
        }
    };
    let message = format!(
        "the API server cannot choose a default image version for {} and rejects the Shoot: \
         {because}",
        view.describe_pool(fault)
    );
    let machine = catalog
        .machine(*worker.machine_type)
        .map(|at| catalog.machine_at(at).machine_type.name.span);
    let mut report = ShootView::report(fault, message).help(help);
    if let DefaultFault::NoSuchImage = why {
        report = view.suggest_closest(report, fault, names());
    }
    if let (Some(span), DefaultFault::NoCandidate { .. } | DefaultFault::NoImageFits) =
        (machine, why)
    {
        report = view.label_in_profile(report, span, "the machine type");
    }
    Some(report)
}

/// The images for which defaulting would succeed if the pool specified them.
fn usable_images<'a>(
    view: &ShootView<'a>,
    worker: &'a Worker<'a>,
) -> impl Iterator<Item = &'a str> {
    let catalog = view.catalog();
    let images = catalog.into_iter().flat_map(|catalog| {
        catalog
            .profile()
            .machine_images
            .iter()
            .map(|image| *image.name)
    });
    images.filter(move |image| {
        let Some(catalog) = catalog else { return false };
        let machine = catalog
            .machine(*worker.machine_type)
            .map(|at| catalog.machine_at(at));
        let architecture = worker.architecture.unwrap_or_default();
        let demand = Some(WorkerRequirements::of(
            worker,
            *view.judged.shoot.provider.provider_type,
        ));
        let wanted = ImageRequest {
            image: Some(*image),
            version: None,
            architecture,
            in_place: worker.is_in_place(),
            demand,
        };
        match default_image(catalog.matcher, machine, wanted, catalog.now) {
            Ok(DefaultImageVersion::Chosen { version, .. }) => version
                .version
                .expirable
                .classification_at(catalog.now)
                .is_active(),
            Ok(DefaultImageVersion::Kept) | Err(_) => false,
        }
    })
}
