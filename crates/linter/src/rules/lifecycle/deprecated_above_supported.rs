use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::path::Path;
use cpcap_gardener::maintenance::{
    AffectedPoolFilter, DeprecatedTarget, DeprecatedTargetReason, Maintenance, UpdateScope,
};
use cpcap_gardener::matching::Matcher;

use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "lifecycle/deprecated-above-supported",
    summary: "Maintenance updates Shoots from a supported version to a newer, deprecated one.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    role: Withdrawal,
    check: CloudProfile(check),
}

/// Maximum number of versions or machine types listed.
const NAMED: usize = 3;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(matcher) = view.matcher else { return };
    let maintenance = Maintenance::new(matcher);
    let withdrawn = maintenance.withdrawn(view.settings.now);
    let mut list_index = None;
    walk::version_lists(view.profile, |list, owner, versions| {
        // The list of Kubernetes versions comes first, then that of each image.
        for withdrawn in withdrawn.iter().filter(|withdrawn| withdrawn.image == list_index) {
            let Some(to) = versions.get(withdrawn.to) else {
                continue;
            };
            let from: Vec<&ExpirableVersion<'_>> =
                withdrawn.from.iter().filter_map(|from| versions.get(*from).copied()).collect();
            reporter.report(report(
                matcher,
                withdrawn,
                maintenance.explain_deprecated_target(withdrawn, view.settings.now),
                owner,
                (to, &from),
                &list.index(withdrawn.to),
            ));
        }
        list_index = Some(list_index.map_or(0, |index| index + 1));
    });
}

fn report(
    matcher: &Matcher<'_, '_>,
    withdrawn: &DeprecatedTarget<'_>,
    reason: DeprecatedTargetReason<'_>,
    owner: VersionOwner<'_>,
    (to, from): (&ExpirableVersion<'_>, &[&ExpirableVersion<'_>]),
    path: &Path<'_>,
) -> FindingBuilder {
    let subject = if withdrawn.image.is_some() { "worker pools" } else { "clusters" };
    let names = messages::quoted_short_list(from.iter().map(|version| *version.version), NAMED);
    let pools = match describe_affected_pools(matcher, &withdrawn.only) {
        phrase if phrase.is_empty() => "these pools".to_owned(),
        phrase => format!("pools {phrase}"),
    };
    let (reason, addition) = match reason {
        DeprecatedTargetReason::PatchFirst(next) => (
            format!(
                "because patch versions come first; {pools} reach {} only in a later window",
                messages::quoted(next)
            ),
            "patch version",
        ),
        DeprecatedTargetReason::Incompatible => {
            (format!("because no newer supported version is compatible with {pools}"), "version")
        }
        DeprecatedTargetReason::NoSupported(scope) => {
            let missing = match scope {
                UpdateScope::Minor => "patch version",
                UpdateScope::Major => "version with the same major version",
                UpdateScope::Everything => "version",
            };
            (format!("because there is no newer supported {missing}"), missing)
        }
    };
    let message = Message::new(format!(
        "maintenance updates {subject} from {names} (supported) to the deprecated {}",
        owner.version(*to.version)
    ))
    .append(format!(", {reason}"));
    // The rule knows no Shoots, so the first line of a report must not announce an update.
    let summary =
        format!("the deprecated {} is the update target of {names}", owner.version(*to.version));
    let mut report = FindingBuilder::new(to.version.span, path, message)
        .summary(summary)
        .value(*to.version)
        .help(format!(
            "add a newer supported {addition}. If no Shoot runs the deprecated version, you can \
             also expire it"
        ));
    for version in from.iter().take(NAMED) {
        report =
            report.also(version.version.span, format!("{subject} are updated from this version"));
    }
    report
}

/// Describes the affected pools, as a phrase that follows "pools".
fn describe_affected_pools(matcher: &Matcher<'_, '_>, filter: &AffectedPoolFilter<'_>) -> String {
    let mut phrases = Vec::new();
    if !filter.machines.is_empty() {
        let names =
            filter.machines.iter().map(|index| *matcher.machines()[*index].machine_type.name);
        phrases.push(format!("with machine type {}", messages::quoted_short_list(names, NAMED)));
    }
    if !filter.kubernetes.is_empty() {
        phrases.push(format!(
            "with Kubernetes {}",
            messages::quoted_short_list(filter.kubernetes.iter().copied(), NAMED)
        ));
    }
    if filter.in_place {
        phrases.push("that are updated in place".to_owned());
    }
    phrases.join(" and ")
}
