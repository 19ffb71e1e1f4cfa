use std::collections::HashMap;

use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::lifecycle::Classification;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, StoredProfile, walk};

rule!(
    "change/made-unavailable",
    Admission,
    Error,
    ProfileUpdate(check),
    "An update makes an available version unavailable.",
    Part
);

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
                format!(
                    "{} has already been released (it is classified as {was}), so it cannot \
                     become unavailable: Shoots may be using it",
                    owner.version(*version.version)
                ),
            )
            .error(ErrorType::Forbidden)
            .value(*version.version)
            .also(version.because(), "the first stage starts in the future")
            .also_in_object(
                old.item,
                before.because(),
                format!("the version is classified as {was} in the stored profile"),
            )
            .help(
                "keep the start of the first lifecycle stage in the past. To withdraw a version, \
                 classify it as `deprecated` or let it expire",
            ),
        );
    });
}
