use crate::check::rules::{FindingBuilder, ShootView, edit, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-image-version",
    Admission,
    Error,
    Fault,
    "A worker pool uses a machine image or image version that is not in the profile.",
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    image: &str,
    known: bool,
    supported: &[&str],
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let names = || {
        catalog
            .profile()
            .machine_images
            .iter()
            .map(|image| *image.name)
    };
    let (name, version) = (messages::quoted(image), messages::quoted(fault.value));
    let message = if known {
        format!(
            "{} uses version {version} of image {name}, which is not in {}",
            view.describe_pool(fault),
            view.profile_name(),
        )
    } else {
        format!(
            "{} uses image {name}, which is not in {}",
            view.describe_pool(fault),
            view.profile_name(),
        )
    };
    let intended = if known {
        messages::unique_closest_match(fault.value, supported.iter().copied())
    } else {
        None
    };
    let help = if known {
        let names: Vec<String> = supported
            .iter()
            .map(|version| format!("{image}:{version}"))
            .collect();
        let compatible = messages::quoted_list(names.iter().map(String::as_str));
        if compatible.is_empty() {
            "the image currently has no version compatible with this pool".to_owned()
        } else {
            format!(
                "{}versions compatible with this pool: {compatible}. You can also give only the major or \
                 major.minor version",
                messages::did_you_mean(intended)
            )
        }
    } else {
        format!(
            "{}available: {}",
            messages::did_you_mean(messages::closest_match(image, names())),
            messages::quoted_list(names())
        )
    };
    let report = view.suggest_value(
        ShootView::report(fault, message).help(help),
        fault,
        intended,
    );
    let written = view.worker(fault).and_then(|worker| worker.image);
    let report = match written.filter(|_| !known) {
        Some(written) => {
            let intended = messages::unique_closest_match(image, names());
            edit::write_instead(report, view.item.text, written.name, intended)
        }
        None => report,
    };
    let at = catalog
        .image(image)
        .map(|at| catalog.profile().machine_images[at].name.span);
    Some(match at {
        Some(at) => view.label_in_profile(report, at, "the image"),
        None => report,
    })
}
