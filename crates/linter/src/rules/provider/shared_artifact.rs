use std::collections::HashMap;

use cpcap_base::model::shared_list::Referencing;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::provider::config::ProviderVersion;
use cpcap_gardener::provider::lookup::architectures::list_uses;
use cpcap_gardener::provider::lookup::references::{
    ReferenceUse, are_different_releases, list_references,
};
use foldhash::HashSetExt as _;

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/shared-artifact",
    summary: "The same provider image is used for different architectures, versions or regions.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
}

/// A version entry and the name of its image.
#[derive(Clone, Copy)]
struct ImageEntry<'a> {
    image: &'a str,
    entry: &'a ProviderVersion<'a>,
}

#[derive(Clone, Copy)]
struct VersionUse<'a> {
    owner: ImageEntry<'a>,
    usage: ReferenceUse<'a>,
}

/// A reference that an earlier use contradicts.
struct Reuse<'a> {
    current: VersionUse<'a>,
    first: VersionUse<'a>,
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    if view.provided.provider.fields.of_one_architecture.is_empty() {
        return;
    }
    // Duplicates are rare, so look for one with a small set before building the full maps.
    let versions = || view.entries().map(|(_, _, version)| version);
    let mappings = versions().map(|version| version.mappings().count());
    let mut seen = foldhash::HashSet::with_capacity(mappings.sum());
    let mut has_duplicates = false;
    for value in versions().flat_map(Referencing::list_references) {
        has_duplicates |= !seen.insert(value);
    }
    let inherited = find_inherited_entries(view);
    if has_duplicates {
        check_architectures(view, reporter);
    }
    if has_duplicates || !inherited.is_empty() {
        check_versions_and_regions(view, &inherited, reporter);
    }
}

/// The parent's entries that have one of the child's references under the same image name. Under
/// another name, a child may well offer the parent's provider image on purpose.
fn find_inherited_entries<'a>(view: &ProviderConfigView<'a>) -> Vec<ImageEntry<'a>> {
    let section = view.parent.and_then(|parent| parent.provided.as_ref()?.part.as_ref());
    let Some(section) = section else {
        return Vec::new();
    };
    let own = view.entries().flat_map(|(_, _, entry)| entry.list_references()).collect();
    let mut entries = Vec::new();
    for image in section.config.images.iter().filter(|image| view.maps_image(*image.name)) {
        for (_, entry) in image.versions.find_referencing(&own) {
            entries.push(ImageEntry { image: *image.name, entry });
        }
    }
    entries
}

fn check_architectures(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let fields = &view.provided.provider.fields;
    let vocabulary = view.vocabulary;
    let mut first_uses = HashMap::new();
    for (position, _, version) in view.entries() {
        for usage in list_uses(fields, vocabulary, version) {
            let artifact = usage.artifact;
            let first = *first_uses.entry((usage.field, *artifact)).or_insert(usage);
            if first.architecture == usage.architecture {
                continue;
            }
            let other = messages::quoted(first.architecture);
            let message = format!(
                "provider image {} is used for both {} and {other}, but can boot on only one \
                 architecture",
                messages::quoted(*artifact),
                messages::quoted(usage.architecture)
            );
            let label = format!("the same image is used for {other} machines here");
            let report = FindingBuilder::new(artifact.span, entry_path(position), message)
                .summary(messages::describe_doubtful_image(*artifact, "two architectures share it"))
                .value(*artifact)
                .also(first.artifact.span, label)
                .help("use the image built for each architecture");
            reporter.report(report);
        }
    }
}

/// Reports each entry once, because a copied entry repeats the reference of every region.
fn check_versions_and_regions<'a>(
    view: &ProviderConfigView<'a>,
    inherited: &[ImageEntry<'a>],
    reporter: &mut Reporter<'_>,
) {
    let fields = &view.provided.provider.fields;
    let own = view.entries().map(|(position, image, entry)| {
        let image = *image.name;
        let version = Version::parse(*entry.version);
        (version, Some(position), ImageEntry { image, entry })
    });
    let inherited = inherited.iter().map(|owner| (None, None, *owner));
    let mut entries: Vec<_> = inherited.chain(own).collect();
    // The higher version is more likely to be the copy.
    entries.stable_sort_by_key(|(version, ..)| *version);
    let mut first_uses = HashMap::new();
    for (_, position, owner) in entries {
        let mut of_versions = Vec::new();
        let mut of_regions = Vec::new();
        for usage in list_references(fields, view.vocabulary, owner.entry) {
            let current = VersionUse { owner, usage };
            let key = (usage.field, *usage.artifact);
            let first = *first_uses.entry(key).or_insert(current);
            let architectures = first.usage.architecture.zip(usage.architecture);
            let is_reported = architectures.is_some_and(|(first, current)| first != current)
                && !first.usage.artifact.span.is_elsewhere();
            let reuses = match usage.is_regional() && first.usage.region != usage.region {
                _ if is_reported => continue,
                _ if are_different_releases(*first.owner.entry.version, *owner.entry.version) => {
                    &mut of_versions
                }
                true => &mut of_regions,
                false => continue,
            };
            if usage.is_pinned(fields) {
                reuses.push(Reuse { current, first });
            }
        }
        if let Some(position) = position {
            if let Some(reuse) = of_versions.first() {
                reporter.report(reuse.report_version(position, of_versions.len()));
            }
            if let Some(reuse) = of_regions.first() {
                reporter.report(reuse.report_region(position, of_regions.len()));
            }
        }
    }
}

impl Reuse<'_> {
    fn report_version(&self, position: (usize, usize), count: usize) -> FindingBuilder {
        let name = |ImageEntry { image, entry }| {
            messages::quoted(&messages::image_version(image, *entry.version))
        };
        let current = name(self.current.owner);
        let other = name(self.first.owner);
        let problem = format!(
            "is used for both {current} and {other}, so new nodes of one of them boot the wrong \
             operating system version"
        );
        self.report(position, count, &problem, &other)
            .summary(format!("{current} reuses a provider image of {other}"))
            .help("use the image built for each version")
    }

    fn report_region(&self, position: (usize, usize), count: usize) -> FindingBuilder {
        let other = messages::quoted(self.first.usage.region);
        let problem = format!(
            "is used in both {} and {other}, but exists in only one region, so creating a machine \
             fails in the other",
            messages::quoted(self.current.usage.region)
        );
        self.report(position, count, &problem, &other)
            .help("use the ID that the image has in each region")
    }

    fn report(
        &self,
        position: (usize, usize),
        count: usize,
        problem: &str,
        other: &str,
    ) -> FindingBuilder {
        let artifact = self.current.usage.artifact;
        let mut message = format!("provider image {} {problem}", messages::quoted(*artifact));
        if count > 1 {
            let others = messages::pluralize(count - 1, "other reference");
            message = format!("{message} (and {others} of this version)");
        }
        let label = format!("the same image is used for {other} here");
        FindingBuilder::new(artifact.span, entry_path(position), message)
            .summary(messages::describe_doubtful_image(*artifact, "another entry has it too"))
            .value(*artifact)
            .also(self.first.usage.artifact.span, label)
    }
}
