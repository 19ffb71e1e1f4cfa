use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::overlap::{OverlapReason, supported_overlaps_in};
use crate::base::model::path::Path;
use crate::base::release::Behavior;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule!(
    "lifecycle/several-supported",
    Static,
    Error,
    Spec(check),
    "Two patch versions of the same minor version are `supported` at the same time."
);

const HELP: &str = "classify the older version as `deprecated`";
const HELP_OF_MANY: &str = "classify all but the newest as `deprecated`";

/// The API server reports every pair. Above this many overlaps, a version gets one combined
/// finding.
const MOST_PEERS: usize = 20;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::version_lists(view, |list, owner, versions| {
        for overlaps in
            supported_overlaps_in(view.item.release(), versions, view.settings.now, MOST_PEERS)
        {
            let Some(subject) = versions.get(overlaps.subject) else {
                continue;
            };
            let name = owner.version(*subject.version);
            let path = list.index(overlaps.subject);
            // `peers` holds either all overlapping versions or one representative.
            let count = overlaps.count - overlaps.peers.len();
            let errors = if view
                .item
                .release()
                .has(Behavior::PairwiseSupportedConflicts)
            {
                usize::MAX
            } else {
                1
            };
            for (peer, reason) in overlaps.peers.iter().take(errors) {
                if let Some(peer) = versions.get(*peer) {
                    let others = OverlappingVersions { peer, count };
                    reporter.report(report(&name, &path, subject, others, *reason));
                }
            }
        }
    });
}

/// The versions whose support period overlaps.
#[derive(Clone, Copy)]
struct OverlappingVersions<'v, 't> {
    peer: &'v ExpirableVersion<'t>,
    /// The number of further overlaps that the finding covers.
    count: usize,
}

fn report(
    name: &str,
    path: &Path<'_>,
    subject: &ExpirableVersion<'_>,
    OverlappingVersions { peer, count }: OverlappingVersions<'_, '_>,
    reason: OverlapReason,
) -> FindingBuilder {
    let other = messages::quoted(*peer.version);
    let why = match reason {
        OverlapReason::NoLifecycle => String::new(),
        OverlapReason::BothEndless => ", and neither lifecycle ends its support".to_owned(),
        OverlapReason::AlwaysSupported => {
            ", because one of them has no start and no end".to_owned()
        }
        OverlapReason::BeginsBefore { begin, end } => {
            format!(", starting {begin} while the other is supported until {end}")
        }
    };
    let message = if count == 0 {
        format!(
            "{name} is `supported` at the same time as {other}{why}: only one version per minor \
             can be supported"
        )
    } else {
        format!(
            "{name} is `supported` at the same time as {other} and {}: only one version per \
             minor can be supported, and the API server reports each pair",
            messages::pluralize(count, "other version")
        )
    };
    let message = if subject.classification.is_none() && !peer.stages().is_empty() {
        format!(
            "{message}; overlapping lifecycle support {}",
            Behavior::OverlappingLifecycles.requirement()
        )
    } else {
        message
    };
    FindingBuilder::new(subject.classification.span, path, message)
        .error(ErrorType::Forbidden)
        .value(*subject.version)
        .also(
            peer.version.span,
            if count == 0 {
                "the other supported version"
            } else {
                "another supported version"
            },
        )
        .help(if count == 0 { HELP } else { HELP_OF_MANY })
}
