use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::in_use::{ConflictingChange, UsageConflict};
use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;

use super::users;
use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, ProfileView, Reporter, StoredProfile, walk};

rule! {
    name: "change/made-unavailable",
    summary: "An update makes an available version unavailable.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: ProfileUpdate(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, old: &StoredProfile<'_>, reporter: &mut Reporter<'_>) {
    let now = view.settings.now;
    let mut stored: HashMap<(VersionOwner<'_>, &str), &ExpirableVersion<'_>> = HashMap::new();
    // The last duplicate wins.
    walk::expirable_versions(old.profile, |_, owner, version| {
        stored.insert((owner, *version.version), version);
    });
    walk::expirable_versions(view.profile, |path, owner, version| {
        let Some(before) = stored.get(&(owner, *version.version)) else {
            return;
        };
        let was = before.classification_at(now);
        if version.classification_at(now) != Classification::Unavailable
            || was == Classification::Unavailable
        {
            return;
        }
        reporter.report(
            FindingBuilder::new(
                version.version.span,
                path,
                Message::new(format!(
                    "{} has already been released (it is classified as {was}), so it cannot \
                     become unavailable",
                    owner.version(*version.version)
                ))
                .append(": Shoots may be using it"),
            )
            .error(ErrorType::Forbidden)
            .value(*version.version)
            .also(version.because(), "the first stage starts in the future")
            .also_in_object(
                old.item,
                before.because(),
                format!("the version is classified as {was} in the live profile"),
            )
            .help(
                "keep the start of the first lifecycle stage in the past. To withdraw a version, \
                 classify it as `deprecated` or let it expire",
            ),
        );
    });
}

/// Reports the versions in use that an update of a NamespacedCloudProfile makes unavailable.
pub(crate) fn report_users<'a>(
    child: &'a DecodedObject<'a>,
    conflicts: &[UsageConflict<'a>],
    out: &mut Vec<Finding>,
) {
    for group in users::group_by_entry(conflicts) {
        let Some(first) = group.first() else { continue };
        let (owner, version, path) = match first.what {
            ConflictingChange::KubernetesVersion(version) => {
                (VersionOwner::Kubernetes, version, "spec.kubernetes.versions")
            }
            ConflictingChange::ImageVersion { image, version } => {
                (VersionOwner::Image(image), version, "spec.machineImages")
            }
            _ => continue,
        };
        // After an override is removed, the lifecycle is in the parent's file.
        let span = if first.at.is_elsewhere() { child.name_at().span } else { first.at };
        let message = format!(
            "{} cannot become unavailable, because it is used by {}",
            owner.version(version),
            users::format_users(&group)
        );
        let report = FindingBuilder::new(span, path, message)
            .value(version)
            .help("keep a `lifecycle` whose first stage has already started");
        RULE.object_reporter(child, out).report(users::label_references(
            report,
            &group,
            "used here",
        ));
    }
}
