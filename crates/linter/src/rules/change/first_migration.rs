use crate::rules::{FindingBuilder, ProfileView, Reporter, StoredProfile, messages, paths, walk};

rule! {
    name: "change/first-migration",
    summary: "An update adds `spec.machineCapabilities`, but relies on the API server to derive flavors \
     and capabilities.",
    since: "0.1.0",
    origin: Change,
    severity: Note,
    role: Change,
    check: ProfileUpdate(check),
}

fn check(view: &ProfileView<'_>, old: &StoredProfile<'_>, reporter: &mut Reporter<'_>) {
    if !old.profile.machine_capabilities.is_empty() || view.vocabulary.architectures().len() < 2 {
        return;
    }
    let versions = view.lacking_flavors;
    let mut types = 0;
    walk::machine_types(view.written, |_, machine_type| {
        types += usize::from(machine_type.capabilities.is_empty());
    });
    let owner = if versions == 1 { "its" } else { "their" };
    let versions_get = format!(
        "{} a flavor for each of {owner} `architectures`",
        format_recipients(versions, "image version")
    );
    let types_get =
        format!("{} `architecture` as a capability", format_recipients(types, "machine type"));
    let create_fails = "Creating the profile from this file would fail because flavors are \
        missing";
    let conversion = match (versions, types) {
        (0, 0) => return,
        (0, _) => types_get,
        (_, 0) => format!("{versions_get}. {create_fails}"),
        _ => format!("{versions_get}, and {types_get}. {create_fails}"),
    };
    reporter.report(
        FindingBuilder::new(
            view.written.machine_capabilities.span,
            paths::MACHINE_CAPABILITIES,
            format!(
                "the update adds `machineCapabilities` to a CloudProfile that had none. The API \
                 server converts the profile: {conversion}"
            ),
        )
        .also_in_object(old.item, old.profile.at, "the live profile has no `machineCapabilities`")
        .help(
            "add the flavors and capabilities to the manifest, so that it matches the converted \
             profile and also works in a new Gardener installation",
        ),
    );
}

fn format_recipients(number: usize, noun: &str) -> String {
    format!("{} {}", messages::pluralize(number, noun), if number == 1 { "gets" } else { "get" })
}
