//! Finds the NamespacedCloudProfiles that are not migrated, and that their migrated parent breaks.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::parse_files;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::messages::image_version;
use cpcap_base::config::Settings;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Sources;
use cpcap_gardener::flavor_map::comparison::PairEffect;
use cpcap_linter::lint::validate_profiles;

use super::documents::FileRevision;
use super::image_options::ImageAssignment;
use super::pairs::{
    InheritedPairs, PairComparison, PairContext, VerificationOptions, compare_pairs,
};
use super::suggest::VersionMerge;

/// Returns, for each object of `file` at one of `positions`, how the new revision of `parent` harms it.
pub(super) fn find_changed_children(
    file: FileRevision<'_>,
    positions: &[usize],
    parent: Revisions<FileRevision<'_>>,
    merges: &[VersionMerge],
    images: &[ImageAssignment],
    settings: &Settings,
) -> Vec<Option<String>> {
    let rules = &settings.provider_rules;
    let mut sources = Sources::default();
    let file = file.add_to(&mut sources);
    let parent = parent.map(|revision| revision.add_to(&mut sources));
    let children = parse_files(&sources, &[file]);
    let parent = parent.map(|input| parse_files(&sources, &[input]));
    let manifests = parent.as_ref().map(|parent| Manifests::new(&children, parent));
    let snapshots = manifests.as_ref().map(|side| side.snapshot(&sources, rules));
    let objects = snapshots.as_ref().map(|snapshot| snapshot.input.all());
    let find_profile = |side, position: usize| {
        let item = *objects[side].get(position)?;
        Some(snapshots[side].locate_profile(item).ok()?.item)
    };
    let validated = Revisions::from_fn(|side| {
        let profiles = positions.iter().filter_map(|position| find_profile(side, *position));
        validate_profiles(&snapshots[side], profiles, settings)
    });
    let is_valid = |side: Side, position: usize| {
        find_profile(side, position)
            .is_none_or(|item| validated[side].first_error_of(item).is_none())
    };
    let inherited = InheritedPairs::unbounded();
    let options = VerificationOptions { images, omits_harmless: true };
    let context = PairContext { merges, options, inherited: &inherited, now: settings.now };
    visit_merged(
        [&snapshots.old, &snapshots.new],
        positions,
        |position| [Side::Old, Side::New].map(|side| find_profile(side, *position)),
        |[old, new], group| {
            let comparison = Revisions::new(old, new)
                .transpose()
                .and_then(|profiles| compare_pairs(profiles, context));
            let harm = comparison.as_ref().and_then(describe_harm);
            let breaks =
                |position: usize| is_valid(Side::Old, position) && !is_valid(Side::New, position);
            let describe = |position: usize| {
                breaks(position)
                    .then(|| "it would become invalid".to_owned())
                    .or_else(|| harm.clone())
            };
            group.iter().map(|position| describe(**position)).collect()
        },
    )
}

/// Describes the first loss or, without any, the first other pair that changes.
fn describe_harm(comparison: &PairComparison) -> Option<String> {
    if let Some(loss) = comparison.summary.list_groups(PairEffect::Loss).next() {
        return Some(format!("{} would no longer run {}", loss.machine_types[0], loss.version));
    }
    let difference = comparison.differences.iter().find(|difference| !difference.is_harmless())?;
    let subject = if difference.cause.is_networking() { "networking" } else { "image" };
    let version = image_version(&difference.image, &difference.version);
    Some(format!("the {subject} of {} with {version} would change", difference.machine_type))
}
