use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::CloudProfile;

use crate::rules::{FindingBuilder, ProfileView, Reporter, StoredProfile, messages, paths, walk};

rule! {
    name: "change/dropped-vocabulary",
    summary: "An update removes `spec.machineCapabilities`.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Change,
    check: ProfileUpdate(check),
}

fn check(view: &ProfileView<'_>, old: &StoredProfile<'_>, reporter: &mut Reporter<'_>) {
    let vocabulary = &old.profile.machine_capabilities;
    if vocabulary.is_empty() || !view.written.machine_capabilities.is_empty() {
        return;
    }
    let (flavors, types) = count_capability_users(view.written);
    let remaining = if flavors + types == 0 {
        String::new()
    } else {
        let flavors = messages::pluralize(flavors, "image version");
        let types = messages::pluralize(types, "machine type");
        format!(" (this file sets them on {flavors} and {types})")
    };
    reporter.report(
        FindingBuilder::new(
            view.written.machine_capabilities.span,
            paths::MACHINE_CAPABILITIES,
            Message::new(
                "the update removes `machineCapabilities`, so the API server silently removes all \
                 `capabilityFlavors` and `capabilities`",
            )
            .append(format!("{remaining}. Images are then matched by architecture only")),
        )
        .also_in_object(old.item, vocabulary.span, "the live definitions")
        .help(format!(
            "keep the definitions of {}. If you want to match by architecture only, remove any \
             `capabilityFlavors` and `capabilities` from the manifest too",
            messages::quoted_list(vocabulary.iter().map(|definition| *definition.name))
        )),
    );
}

/// Counts the image versions with flavors, and the machine types with capabilities.
fn count_capability_users(profile: &CloudProfile<'_>) -> (usize, usize) {
    let mut versions = 0;
    let mut types = 0;
    walk::image_versions(profile, |_, _, version| {
        versions += usize::from(!version.capability_flavors.is_empty());
    });
    walk::machine_types(profile, |_, machine_type| {
        types += usize::from(!machine_type.capabilities.is_empty());
    });
    (versions, types)
}
