use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/empty-bastion",
    summary: "`spec.bastion` specifies neither a machine type nor a machine image.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(bastion) = view
        .profile
        .bastion
        .as_ref()
        .filter(|bastion| bastion.machine_image.is_none() && bastion.machine_type.is_none())
    else {
        return;
    };
    let path = paths::BASTION;
    // A value of the wrong type is undecodable, not missing.
    if view.refused.has(&path.field("machineImage")) || view.refused.has(&path.field("machineType"))
    {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            bastion.at,
            path,
            "`bastion` must specify a machine type or a machine image",
        )
        .error(ErrorType::Invalid)
        .help(
            "set `machineType`, `machineImage` or both, or remove `bastion` to let the provider \
             extension choose",
        ),
    );
}
