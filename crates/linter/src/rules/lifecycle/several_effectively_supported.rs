use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::messages::variants::{describe_migration, is_hardware_variant};
use cpcap_base::finding::Severity;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::overlap::supported_overlaps;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::Version;
use cpcap_base::release::Behavior;
use cpcap_gardener::capability::traits::list_features;

use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "lifecycle/several-effectively-supported",
    summary: "Several patch versions of one minor version count as supported because they have no \
     classification.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Remark,
    check: CloudProfile(check),
}

/// Maximum number of versions listed.
const NAMED: usize = 3;

/// The supported versions of one minor: each version once, with its position.
type Minor<'a, 't> = BTreeMap<Version<'t>, (usize, &'a ExpirableVersion<'t>)>;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.item.release().has(Behavior::SeveralSupportedPatches) {
        return;
    }
    let now = view.settings.now;
    walk::version_lists(view.profile, |list, owner, versions| {
        let rejected: HashSet<usize> = supported_overlaps(view.item.release(), versions, now, 0)
            .iter()
            .map(|overlap| overlap.subject)
            .collect();
        let classified = versions
            .iter()
            .any(|version| version.classification.is_some() || !version.stages().is_empty());
        let mut minors: BTreeMap<(u64, u64), Minor<'_, '_>> = BTreeMap::new();
        for (index, version) in versions.iter().enumerate() {
            if let Some(parsed) = Version::parse(*version.version)
                && version.classification_at(now) == Classification::Supported
            {
                minors
                    .entry((parsed.major, parsed.minor))
                    .or_default()
                    .entry(parsed)
                    .or_insert((index, version));
            }
        }
        for (number, minor) in minors {
            // `lifecycle/several-supported` reports what the API server rejects.
            if minor.len() > 1 && !minor.values().any(|(index, _)| rejected.contains(index)) {
                let report = report(view, list, owner, number, &minor);
                // If nothing in the list is classified, the omission is probably deliberate.
                reporter.report(if classified { report } else { report.severity(Severity::Note) });
            }
        }
    });
}

fn report(
    view: &ProfileView<'_>,
    list: &Path<'_>,
    owner: VersionOwner<'_>,
    (major, minor): (u64, u64),
    versions: &Minor<'_, '_>,
) -> FindingBuilder {
    let minor_name = match owner {
        VersionOwner::Kubernetes => format!("Kubernetes {major}.{minor}"),
        VersionOwner::Image(image) => {
            format!("{major}.{minor} of image {}", messages::quoted(image))
        }
    };
    let names = messages::quoted_short_list(
        versions.values().rev().map(|(_, version)| *version.version),
        NAMED,
    );
    let all_staged = versions
        .values()
        .all(|(_, version)| version.classification.is_none() && !version.stages().is_empty());
    let reason = if all_staged {
        "The API server checks for overlaps only if `classification` is set"
    } else {
        "A version without `classification` counts as supported, but is exempt from the API \
         server's limit of one supported version per minor"
    };
    let mut newest_first = versions.values().rev();
    let (index, newest) =
        newest_first.next().map_or((0, None), |(index, version)| (*index, Some(version)));
    let mut report = FindingBuilder::new(
        newest.map_or_else(Default::default, |version| version.version.span),
        list.index(index),
        format!(
            "{} versions of {minor_name} are supported at once ({names}), so users cannot \
             tell which to avoid. {reason}",
            versions.len()
        ),
    )
    .help(suggest_remedy(view, versions));
    for (_, version) in newest_first.take(NAMED - 1) {
        report = report.also(version.version.span, "this version is also supported");
    }
    report
}

/// A variant such as `-gen2` may be the only image for some hardware, so it must not be deprecated.
fn suggest_remedy(view: &ProfileView<'_>, versions: &Minor<'_, '_>) -> String {
    let variants: HashSet<_> =
        versions.keys().map(|version| list_features(version.pre, &BTreeSet::new())).collect();
    if variants.len() == 1 {
        return "classify all but the newest as `deprecated`".to_owned();
    }
    let keep = if variants.len() < versions.len() {
        "keep the newest version of each variant, and classify the older versions as `deprecated`"
    } else {
        "keep these versions, because they are different variants"
    };
    if versions.values().any(|(_, version)| is_hardware_variant(*version.version)) {
        format!("{keep}. {}", describe_migration(&view.settings.call, view.item))
    } else {
        format!("{keep}. Suppress this finding if that is intended")
    }
}
