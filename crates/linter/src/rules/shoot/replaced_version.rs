use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;
use cpcap_gardener::matching::VersionPrefix;
use cpcap_gardener::shoot::fields::{KUBERNETES, WORKERS, read_if_set};

use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/replaced-version",
    summary: "The API server silently replaces a version that has more than three dot-separated parts.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog_if_defaulted() else {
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
    let kubernetes = |version: &str| catalog.kubernetes(version).map(|listed| listed.version.span);
    let shoot = &view.judged.shoot;
    let written = view.written.kubernetes_version;
    let resolved = *shoot.kubernetes_version;
    let mut describe = |path: &Path<'_>,
                        subject: &str,
                        written: Spanned<&str>,
                        resolved: &str,
                        listed: Option<Span>| {
        if *written != resolved && VersionPrefix::drops_parts(*written) {
            reporter.report(view.label_in_profile(
                report(view, path, subject, written, resolved),
                listed,
                "the API server selects this version",
            ));
        }
    };
    describe(
        &KUBERNETES.field("version"),
        "the control plane",
        written,
        resolved,
        kubernetes(resolved),
    );
    for (index, (written, worker)) in view.pools().enumerate() {
        let path = WORKERS.index(index);
        let subject = format!("pool {}", messages::quoted(*worker.name));
        if let (Some(written), Some(resolved)) =
            (written.kubernetes_version(), worker.kubernetes_version())
        {
            describe(
                &path.field("kubernetes").field("version"),
                &subject,
                written,
                *resolved,
                kubernetes(*resolved),
            );
        }
        let version = written.image.and_then(|image| read_if_set(image.version));
        if let (Some(written), Some(image)) = (version, worker.image) {
            let resolved = image.version.unwrap_or_default();
            let listed = catalog
                .version(*image.name, resolved)
                .map(|index| catalog.version_at(index).version.version().span);
            let subject = format!("{subject} (image {})", messages::quoted(*image.name));
            describe(
                &path.field("machine").field("image").field("version"),
                &subject,
                written,
                resolved,
                listed,
            );
        }
    }
}

fn report(
    view: &ShootView<'_>,
    path: &Path<'_>,
    subject: &str,
    written: Spanned<&str>,
    resolved: &str,
) -> FindingBuilder {
    let message = Message::new(format!(
        "{subject} resolves to version {} instead of {}",
        messages::quoted(resolved),
        messages::quoted(*written)
    ))
    .explain(format!(
        "The requested version has more than three dot-separated parts, so the API server treats \
         it as a prefix. It selects the highest eligible version in {} with the same major number",
        view.profile_name()
    ));
    let help =
        format!("use an exact version from the profile, such as {}", messages::quoted(resolved));
    FindingBuilder::new(written.span, path, message).value(*written).help(help)
}
