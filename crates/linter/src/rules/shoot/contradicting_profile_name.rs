use cpcap_base::message::Message;
use cpcap_base::model::object::ObjectKind;
use cpcap_gardener::shoot::{ProfileReferenceError, ShootErrorReason};

use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/contradicting-profile-name",
    summary: "`cloudProfileName` and `cloudProfile` reference different profiles.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let name = view.written.cloud_profile_name;
    let reference = view.written.cloud_profile;
    let (Some(name_text), Some(reference)) = (name.filter(|name| !name.is_empty()), reference)
    else {
        return;
    };
    let Some(kind) = reference.object_kind() else {
        return;
    };
    // Other rules report a `cloudProfileName` that is forbidden altogether.
    let rejected = |reason: &ShootErrorReason<'_>| {
        matches!(
            reason,
            ShootErrorReason::Reference(ProfileReferenceError::Both)
                | ShootErrorReason::RetiredProfileName
        )
    };
    if (kind == ObjectKind::CloudProfile && *reference.name == name_text)
        || view.faults().any(|error| rejected(&error.reason))
    {
        return;
    }
    let effect = if kind == ObjectKind::CloudProfile {
        "overwrites `cloudProfileName`"
    } else {
        "removes `cloudProfileName`"
    };
    let message = Message::new(format!(
        "`cloudProfileName` is {}, but `cloudProfile` refers to the {} {}",
        messages::quoted(name_text),
        kind.as_str(),
        messages::quoted(*reference.name)
    ))
    .append(format!(": the API server uses `cloudProfile` and silently {effect}"));
    reporter.report(
        FindingBuilder::new(name.span, "spec.cloudProfileName", message)
            .value(name_text)
            .also(reference.name.span, "this profile is used")
            .help("remove `cloudProfileName`, which is forbidden in Kubernetes 1.34 and later"),
    );
}
