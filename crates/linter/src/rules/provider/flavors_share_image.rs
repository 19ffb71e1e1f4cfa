use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::flavor_map::shared_images::{
    MappedVersion, SharedImage, find_newly_shared_images,
};
use cpcap_gardener::flavor_map::succession::{Succession, have_same_major};
use cpcap_gardener::matching::IndexedImageVersion;
use cpcap_gardener::provider::config::ProviderVersion;

use crate::rules::provider::entry_path;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/flavors-share-image",
    summary: "Two flavors have the same provider image, although they differ in the preceding version.",
    since: "1.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let suspects: Vec<_> =
        view.entries().filter(|(_, _, entry)| may_repeat_reference(entry)).collect();
    if suspects.is_empty() || view.undecodable.is_some() {
        return;
    }
    let matcher = view.matcher;
    let catalog = &view.artifacts.catalog(view.whole);
    let succession = Succession::new(matcher, matcher.versions().iter());
    for (position, image, entry) in suspects {
        let Some(version) = matcher.versions().iter().find(|version| {
            *version.image.name == *image.name && *version.version.version() == *entry.version
        }) else {
            continue;
        };
        let state = version.version.expirable.classification_at(view.settings.now);
        let Some(predecessor) = succession.find_predecessor(version).filter(|predecessor| {
            have_same_major(predecessor, version) && state != Classification::Expired
        }) else {
            continue;
        };
        let earlier = MappedVersion { version: predecessor, catalog };
        let shared = find_newly_shared_images(matcher, earlier, MappedVersion { version, catalog });
        if let Some(shared) = shared.iter().find(|shared| shared.were_distinct) {
            reporter.report(report(view, position, (predecessor, version), shared));
        }
    }
}

/// Compares only the last bytes, which rules out most entries without hashing.
fn may_repeat_reference(entry: &ProviderVersion<'_>) -> bool {
    if entry.flavors.len() < 2 {
        return false;
    }
    let global = entry.global_references().map(|reference| *reference.value);
    let references = global.chain(entry.mappings().map(|mapping| *mapping.reference));
    let digest = |reference: &str| match reference.as_bytes().last_chunk() {
        Some(tail) => u64::from_be_bytes(*tail),
        None => reference.bytes().fold(0, |digest, byte| digest << 8 | u64::from(byte)),
    };
    let mut digests = Vec::new();
    references.for_each(|reference| digests.push(digest(reference)));
    digests.sort_unstable();
    digests.windows(2).any(|pair| pair[0] == pair[1])
}

fn report<'a>(
    view: &ProviderConfigView<'a>,
    position: (usize, usize),
    (predecessor, version): (&IndexedImageVersion<'_, 'a>, &IndexedImageVersion<'_, 'a>),
    SharedImage { first, second, .. }: &SharedImage<'a>,
) -> FindingBuilder {
    let first_name = messages::quoted(&view.matcher.name_row(&first.0));
    let message = format!(
        "the flavors {first_name} and {} of {} have the same provider image, {}, although they differ \
         in {}",
        messages::quoted(&view.matcher.name_row(&second.0)),
        messages::image_version(*version.image.name, *version.version.version()),
        messages::quoted(*second.1),
        *predecessor.version.version(),
    );
    FindingBuilder::new(second.1.span, entry_path(position), message)
        .value(*version.version.version())
        .also(first.1.span, format!("the same image is used for {first_name} here"))
        .help("use the image built for each flavor, or merge the flavors if one image now serves both")
}
