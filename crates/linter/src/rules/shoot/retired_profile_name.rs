//! Decided by [`cpcap_gardener::shoot::reference::validate`].

use cpcap_base::finding::Edit;
use cpcap_edit::{rename_key, scalar_to_reference};

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, ShootView, messages};

rule! {
    name: "shoot/retired-profile-name",
    summary: "A Shoot with Kubernetes 1.34 or later sets `cloudProfileName`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    evidence: PresenceInVersion,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!(
        "`cloudProfileName` is forbidden in Kubernetes 1.34 and later, and this Shoot uses {}",
        messages::quoted(*view.judged.shoot.kubernetes_version)
    );
    let help = match view.written.cloud_profile {
        Some(_) => "remove it: `cloudProfile` is already set".to_owned(),
        None => {
            format!("write `cloudProfile: {{kind: CloudProfile, name: {}}}` instead", view.value())
        }
    };
    let report = view
        .report(message)
        .help(help)
        .also(view.written.kubernetes_version.span, "the Kubernetes version");
    match convert_to_reference(view) {
        Some(edits) => report.safe_fix("convert to `cloudProfile`", edits),
        None if view.written.cloud_profile.is_some() => report.removable(),
        None => report,
    }
}

/// Builds the edits that convert the field to `cloudProfile`, unless that is already set.
fn convert_to_reference(view: &ShootView<'_>) -> Option<Vec<Edit>> {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let spec = tree.get(view.item.object.node, "spec")?.value;
    let entry = tree.get(spec, "cloudProfileName")?;
    if tree.get(spec, "cloudProfile").is_some() || tree.target(spec) != spec {
        return None;
    }
    Some(vec![
        rename_key(tree, text, entry.key, "cloudProfile")?,
        scalar_to_reference(tree, text, spec, entry.value, &[("kind", "CloudProfile")])?,
    ])
}
