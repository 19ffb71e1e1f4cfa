use cpcap_base::finding::ErrorType;
use cpcap_base::limit::Limit;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::overlap::{OverlapReason, supported_overlaps};
use cpcap_base::model::path::Path;
use cpcap_base::release::Behavior;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "lifecycle/several-supported",
    summary: "Two patch versions of the same minor version are `supported` at the same time.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

/// The API server reports every pair. Above this many overlaps, a version gets one combined
/// finding.
const MAX_PEERS: usize = 20;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let release = view.item.release();
    walk::version_lists(view, |list, owner, versions| {
        for overlaps in supported_overlaps(release, versions, view.settings.now, MAX_PEERS) {
            let Some(subject) = versions.get(overlaps.subject) else {
                continue;
            };
            let name = owner.version(*subject.version);
            let path = list.index(overlaps.subject);
            // `peers` holds either all overlapping versions or one representative.
            let count = overlaps.count - overlaps.peers.len();
            let errors = Limit::unless(release.has(Behavior::PairwiseSupportedConflicts), 1);
            for (peer, reason) in overlaps.peers.iter().take(errors.apply(overlaps.peers.len())) {
                if let Some(peer) = versions.get(*peer) {
                    reporter.report(report(&name, &path, subject, peer, count, *reason));
                }
            }
        }
    });
}

/// `count` is the number of further overlaps that the finding covers.
fn report(
    name: &str,
    path: &Path<'_>,
    subject: &ExpirableVersion<'_>,
    peer: &ExpirableVersion<'_>,
    count: usize,
    reason: OverlapReason,
) -> FindingBuilder {
    let other = messages::quoted(*peer.version);
    let detail = match reason {
        OverlapReason::NoLifecycle => String::new(),
        OverlapReason::BothEndless => ", and neither lifecycle ends its support".to_owned(),
        OverlapReason::AlwaysSupported => {
            ", because one of them has no start and no end".to_owned()
        }
        OverlapReason::BeginsBefore { begin, end } => {
            format!(", starting {begin} while the other is supported until {end}")
        }
    };
    let mut message = if count == 0 {
        format!(
            "{name} is `supported` at the same time as {other}{detail}: only one version per minor \
             can be supported"
        )
    } else {
        format!(
            "{name} is `supported` at the same time as {other} and {}: only one version per \
             minor can be supported, and the API server reports each pair",
            messages::pluralize(count, "other version")
        )
    };
    if subject.classification.is_none() && !peer.stages().is_empty() {
        let requirement = Behavior::OverlappingLifecycles.requirement();
        message += &format!("; overlapping lifecycle support {requirement}");
    }
    let (label, help) = if count == 0 {
        ("the other supported version", "classify the older version as `deprecated`")
    } else {
        ("another supported version", "classify all but the newest as `deprecated`")
    };
    FindingBuilder::new(subject.classification.span, path, message)
        .error(ErrorType::Forbidden)
        .value(*subject.version)
        .also(peer.version.span, label)
        .help(help)
}
