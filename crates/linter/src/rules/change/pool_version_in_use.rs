use cpcap_analysis::uses::in_use::ConflictingChange;
use cpcap_base::message::Message;

use crate::rules::change::users;
use crate::rules::{FindingBuilder, ReferencesView, Reporter, messages, paths};

rule! {
    name: "change/pool-version-in-use",
    summary: "An update removes a Kubernetes version that a worker pool is pinned to.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(Unusable),
    role: Change,
    check: References(check),
}

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for pools in users::group_by_entry(view.pinned_pools) {
        let Some(ConflictingChange::KubernetesVersion(version)) =
            pools.first().map(|pool| &pool.what)
        else {
            continue;
        };
        let is_certain = pools.iter().all(|pool| pool.written.is_none());
        let message = Message::new(format!(
            "Kubernetes version {} is removed but {} by {}",
            messages::quoted(version),
            if is_certain { "still used" } else { "may still be used" },
            users::format_users(&pools)
        ))
        .explain(
            "The API server accepts the removal, because it does not check worker pool versions",
        );
        let span = view.profile.kubernetes_versions.span;
        let report = FindingBuilder::new(span, paths::KUBERNETES_VERSIONS, message);
        reporter.report(report.help(
            "set an `expirationDate` now, and remove the version once the pools have been \
             upgraded",
        ));
    }
}
