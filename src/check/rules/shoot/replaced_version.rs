use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, Reporter, ShootView, messages};
use crate::gardener::matching::VersionPrefix;

rule!(
    "shoot/replaced-version",
    Selection,
    Warning,
    Shoot(check),
    "The API server silently replaces a version that has more than three dot-separated parts."
);

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog().filter(|_| view.judged.mutation.is_empty()) else {
        return;
    };
    let pool_versions = view.written.workers.iter().flat_map(|pool| {
        [
            pool.kubernetes_version().map(|version| *version),
            pool.image.and_then(|image| *image.version),
        ]
    });
    if !pool_versions
        .flatten()
        .chain([*view.written.kubernetes_version])
        .any(VersionPrefix::drops_parts)
    {
        return;
    }
    let kubernetes = |version: &str| {
        catalog
            .kubernetes(version)
            .map_or_else(Span::default, |listed| listed.version.span)
    };
    let (spec, shoot) = (Path::new("spec"), &view.judged.shoot);
    let (written, taken) = (view.written.kubernetes_version, *shoot.kubernetes_version);
    let mut describe =
        |path: &Path<'_>, subject: &str, written: Spanned<&str>, taken: &str, listed: Span| {
            if *written != taken && VersionPrefix::drops_parts(*written) {
                reporter.report(view.label_in_profile(
                    report(view, path, subject, written, taken),
                    listed,
                    "the API server selects this version",
                ));
            }
        };
    describe(
        &spec.field("kubernetes").field("version"),
        "the control plane",
        written,
        taken,
        kubernetes(taken),
    );
    let provider = spec.field("provider");
    let list = provider.field("workers");
    for (index, (written, worker)) in view
        .written
        .workers
        .iter()
        .zip(shoot.workers.iter())
        .enumerate()
    {
        let path = list.index(index);
        let subject = format!("pool {}", messages::quoted(*worker.name));
        if let (Some(written), Some(taken)) =
            (written.kubernetes_version(), worker.kubernetes_version())
        {
            describe(
                &path.field("kubernetes").field("version"),
                &subject,
                written,
                *taken,
                kubernetes(*taken),
            );
        }
        let version = written
            .image
            .and_then(|image| Some(Spanned::new((*image.version)?, image.version.span)));
        if let (Some(written), Some(image)) = (version, worker.image) {
            let taken = image.version.unwrap_or_default();
            let listed = catalog
                .version(*image.name, taken)
                .map(|at| catalog.version_at(at).version.version().span);
            let subject = format!("{subject} (image {})", messages::quoted(*image.name));
            describe(
                &path.field("machine").field("image").field("version"),
                &subject,
                written,
                taken,
                listed.unwrap_or_default(),
            );
        }
    }
}

fn report(
    view: &ShootView<'_>,
    path: &Path<'_>,
    subject: &str,
    written: Spanned<&str>,
    taken: &str,
) -> FindingBuilder {
    let message = format!(
        "{subject} resolves to version {} instead of {}. The requested version has more than three \
         dot-separated parts, so the API server treats it as a prefix. It selects the highest \
          eligible version in {} with the same major number",
        messages::quoted(taken),
        messages::quoted(*written),
        view.profile_name(),
    );
    let help = format!(
        "use an exact version from the profile, such as {}",
        messages::quoted(taken)
    );
    FindingBuilder::new(written.span, path, message)
        .value(*written)
        .help(help)
}
