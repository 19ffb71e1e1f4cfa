use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages::variants::{describe_migration, is_hardware_variant};
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::version::Version;
use cpcap_gardener::capability;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "design/capability-in-version-suffix",
    summary: "An image version encodes a hardware feature in its suffix, such as `-metal`, `-gen2` or \
     `-arm64`.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    check: CloudProfile(check),
    scope: Part,
}

/// Maximum number of versions listed.
const NAMED: usize = 3;

/// The versions of an image with such suffixes.
struct SuffixedVersions<'a> {
    path: FieldPath,
    versions: Vec<&'a MachineImageVersion<'a>>,
    traits: BTreeSet<String>,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let values: BTreeSet<String> = view
        .vocabulary
        .definitions()
        .iter()
        .flat_map(|definition| {
            definition.values.iter().map(|value| value.value.to_ascii_lowercase())
        })
        .filter(|value| value.len() > 1 && value.bytes().any(|byte| byte.is_ascii_alphabetic()))
        .collect();
    let mut by_image: BTreeMap<&str, SuffixedVersions<'_>> = BTreeMap::new();
    walk::image_versions(view.profile, |path, image, version| {
        let traits: Vec<String> = Version::parse(*version.version())
            .map_or_else(Vec::new, |parsed| find_traits(parsed.pre, &values));
        if !traits.is_empty() {
            let new = || SuffixedVersions {
                path: path.field("version").into(),
                versions: Vec::new(),
                traits: BTreeSet::new(),
            };
            let group = by_image.entry(image).or_insert_with(new);
            group.versions.push(version);
            group.traits.extend(traits);
        }
    });
    for (image, group) in by_image {
        if let Some(report) = report(view, image, &group) {
            reporter.report(report);
        }
    }
}

/// Returns the parts of a pre-release that denote hardware features.
fn find_traits(pre: &str, values: &BTreeSet<String>) -> Vec<String> {
    let parts = capability::traits::words(pre);
    parts.filter(|part| capability::traits::is_trait(part, values)).collect()
}

fn report(
    view: &ProfileView<'_>,
    image: &str,
    group: &SuffixedVersions<'_>,
) -> Option<FindingBuilder> {
    let first = group.versions.first()?;
    let traits = messages::quoted_list(group.traits.iter().map(String::as_str));
    let message = format!(
        "image {} has {traits} in the suffix of version{} {}. Gardener treats a suffix as a \
         pre-release, so defaulting and automatic updates can switch worker pools between the \
         variants",
        messages::quoted(image),
        if group.versions.len() == 1 { "" } else { "s" },
        messages::quoted_short_list(group.versions.iter().map(|version| *version.version()), NAMED),
    );
    let help = if group.versions.iter().any(|version| is_hardware_variant(*version.version())) {
        describe_migration(&view.settings.call, view.item)
    } else if view.vocabulary.is_empty() {
        format!(
            "define a capability in `spec.machineCapabilities` whose values include {traits}, and \
             turn the variants into flavors of one version without a suffix"
        )
    } else {
        "turn the variants into flavors of one version without a suffix. Gardener then selects \
         the right flavor for each machine type"
            .to_owned()
    };
    let mut report = FindingBuilder::new(first.version().span, &group.path, message)
        .value(*first.version())
        .help(help);
    if let Some(second) = group.versions.get(1) {
        report = report.also(second.version().span, "this version is also affected");
    }
    Some(report)
}
