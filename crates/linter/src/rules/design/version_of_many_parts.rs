use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::version::Version;
use cpcap_gardener::matching::VersionPrefix;

use crate::rules::{FindingBuilder, ObjectView, Reporter, messages, walk};

rule! {
    name: "design/version-of-many-parts",
    summary: "An image version has more than three dot-separated parts.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Remark,
    check: Object(check),
    scope: Part,
}

/// Maximum number of versions listed.
const NAMED: usize = 3;

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some(profile) = view.item.body.profile() else {
        return;
    };
    walk::machine_images(profile, |path, image| {
        // Other rules report versions that are not version numbers.
        let is_long =
            |text: &str| VersionPrefix::drops_parts(text) && Version::parse(text).is_some();
        let long: Vec<(usize, &MachineImageVersion<'_>)> = image
            .versions
            .iter()
            .enumerate()
            .filter(|(_, version)| is_long(*version.version()))
            .collect();
        let Some((index, first)) = long.first().copied() else {
            return;
        };
        let written = first.version();
        let major = Version::parse(*written).map_or(0, |number| number.major);
        let path = path.field("versions");
        let message = format!(
            "there are more than three dot-separated parts in version{} {} of image {}. If such \
             a version is later removed or mistyped, a Shoot can silently get a different \
             {major}.x version",
            if long.len() == 1 { "" } else { "s" },
            messages::quoted_short_list(long.iter().map(|(_, version)| *version.version()), NAMED),
            messages::quoted(*image.name),
        );
        let mut report =
            FindingBuilder::new(written.span, path.index(index).field("version"), message)
                .value(*written)
                .help(format!(
                    "use at most two dots, as in {}",
                    messages::quoted(&shorten_version(*written))
                ));
        if let Some((_, second)) = long.get(1) {
            report = report.also(second.version().span, "this version is also affected");
        }
        reporter.report(report);
    });
}

/// Replaces the dots after the third part with hyphens.
fn shorten_version(version: &str) -> String {
    let mut parts = version.splitn(4, '.');
    let first: Vec<&str> = parts.by_ref().take(3).collect();
    let rest = parts.next().unwrap_or_default().replace('.', "-");
    format!("{}-{rest}", first.join("."))
}
