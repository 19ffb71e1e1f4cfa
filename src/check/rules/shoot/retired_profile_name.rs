use crate::base::finding::Edit;
use crate::check::rules::{Report, ShootView, messages};
use crate::edit::{rename_key, scalar_to_reference};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/retired-profile-name",
    Static,
    Error,
    Fault,
    "`cloudProfileName` on a Shoot with Kubernetes 1.34 or later."
);

pub(in crate::check::rules) fn report(view: &ShootView<'_>, fault: &Fault<'_>) -> Report {
    let message = format!(
        "from Kubernetes 1.34 on a Shoot cannot have `cloudProfileName`, and this one is of {}",
        messages::quoted(*view.judged.shoot.kubernetes_version)
    );
    let help = match view.written.cloud_profile {
        Some(_) => "remove it: `cloudProfile` is what counts".to_owned(),
        None => format!(
            "write `cloudProfile: {{kind: CloudProfile, name: {}}}` instead",
            fault.value
        ),
    };
    let report = ShootView::report(fault, message).help(help).also(
        view.written.kubernetes_version.span,
        "the Kubernetes version",
    );
    match rewritten(view) {
        Some(edits) => report.safe_fix("write it as `cloudProfile`", edits),
        None => report,
    }
}

/// The reference in its new form, where there is none beside it.
fn rewritten(view: &ShootView<'_>) -> Option<Vec<Edit>> {
    let (tree, text) = (&view.item.document.tree, view.item.text);
    let spec = tree.get(view.item.object.node, "spec")?.value;
    let entry = tree
        .get(spec, "cloudProfileName")
        .filter(|_| tree.get(spec, "cloudProfile").is_none() && tree.target(spec) == spec)?;
    Some(vec![
        rename_key(tree, text, entry.key, "cloudProfile")?,
        scalar_to_reference(tree, text, spec, entry.value, &[("kind", "CloudProfile")])?,
    ])
}
