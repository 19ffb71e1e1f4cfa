//! The view of a CloudProfile includes the machine types that its projects in the input add.

use cpcap_gardener::matching::{IndexedMachineType, Matcher};

use crate::rules::{ProfileView, messages};

use super::names;

/// Returns the view with only the profile's own machine types. It is for the rules that report a machine
/// type or depend on a project's versions, and that run again for each project.
pub(super) fn exclude_projects<'a>(view: &ProfileView<'a>) -> ProfileView<'a> {
    ProfileView { matcher: view.matcher.map(Matcher::without_projects), ..*view }
}

/// Like [`names::format_machine_types`], with the projects that define some of them.
pub(super) fn format_with_owners(
    view: &ProfileView<'_>,
    machines: &[&IndexedMachineType<'_, '_>],
) -> String {
    let names = names::format_machine_types(machines);
    let Some(projects) = view.matcher.and_then(Matcher::projects) else {
        return names;
    };
    let added = machines.iter().map(|machine| machine.machine_type.name);
    let added = added.filter(|name| name.span.is_elsewhere());
    let mut owners: Vec<&str> =
        added.filter_map(|name| Some(projects.entries.owners.get(*name)?.as_str())).collect();
    let is_complete = owners.len() == machines.len();
    owners.sort_unstable();
    owners.dedup();
    let list = messages::quoted_short_list(owners.iter().copied(), names::NAMED);
    match (owners.is_empty(), is_complete) {
        (true, _) => names,
        (false, true) => format!("{names} of {list}"),
        (false, false) => format!("{names} (some of {list})"),
    }
}
