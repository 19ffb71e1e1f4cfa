use cpcap_base::model::cursor::Spanned;

use crate::rules::cloudprofile::bastion;
use crate::rules::{ProfileView, Reporter};

rule! {
    name: "cloudprofile/unknown-bastion-machine-type",
    summary: "The bastion's machine type is not in `spec.machineTypes`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if let Some(name) = bastion::requested_machine_type(view.profile)
        && bastion::find_machine_type(view.profile).is_none()
    {
        let list = &view.profile.machine_types;
        let names = Spanned::new(list.iter().map(|entry| *entry.name).collect(), list.span);
        let report =
            bastion::report_unknown_name(view, "machine type", "machineType", name, &names);
        reporter.report(report);
    }
}
