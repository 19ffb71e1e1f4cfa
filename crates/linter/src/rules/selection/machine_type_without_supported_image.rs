use std::collections::BTreeMap;

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::source::Span;
use cpcap_gardener::matching::{
    IndexedImageVersion, IndexedMachineType, MachineClass, MachineClassId,
};

use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::{ProfileClasses, VersionClass, classify_version};
use super::names;

rule! {
    name: "selection/machine-type-without-supported-image",
    summary: "A usable machine type has no compatible image version classified as `supported`.",
    since: "0.1.0",
    origin: Selection,
    severity: Note,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let Some(classes) = ProfileClasses::with_vocabulary(view).filter(ProfileClasses::are_complete)
    else {
        return;
    };
    // For each version class, whether it contains a supported version.
    let supported: Vec<bool> = classes
        .versions()
        .iter()
        .map(|class| {
            class
                .members()
                .any(|version| classify_version(view, version) == Classification::Supported)
        })
        .collect();
    let mut groups: BTreeMap<Vec<usize>, Vec<MachineClassId>> = BTreeMap::new();
    for machine in classes.machines() {
        let compatible = classes.versions().iter().enumerate();
        let compatible = compatible.filter(|(_, version)| classes.are_compatible(machine, version));
        let compatible: Vec<usize> = compatible.map(|(index, _)| index).collect();
        if !compatible.is_empty()
            && !compatible.iter().any(|index| supported.get(*index) == Some(&true))
        {
            groups.entry(compatible).or_default().push(machine.id);
        }
    }
    for (compatible, machine_classes) in groups {
        let versions = compatible
            .iter()
            .filter_map(|index| classes.versions().get(*index))
            .flat_map(VersionClass::members);
        let versions: Vec<_> = versions.collect();
        // Prefer the classification closest to `supported`.
        let best =
            versions.iter().min_by_key(|version| match classify_version(view, version).rank() {
                Classification::Deprecated => 0,
                Classification::Preview => 1,
                _ => 2,
            });
        // If the problem is entirely inherited, it is reported on the parent.
        let affected =
            classes.machines().iter().filter(|class| machine_classes.contains(&class.id));
        let mut members = affected.flat_map(MachineClass::members);
        if members.any(IndexedMachineType::is_inherited)
            && versions.iter().all(|version| state_span(version).is_elsewhere())
        {
            continue;
        }
        let machines = classes.machines_of(&machine_classes);
        if let (Some(version), Some(machine)) = (best, machines.first()) {
            let report = report(
                &classes,
                &machines,
                machine,
                &versions,
                version,
                classify_version(view, version).as_str(),
            );
            reporter.report(report.also(
                state_span(version),
                format!("this version's classification is `{}`", classify_version(view, version)),
            ));
        }
    }
}

fn report(
    classes: &ProfileClasses<'_>,
    machines: &[&IndexedMachineType<'_, '_>],
    machine: &IndexedMachineType<'_, '_>,
    versions: &[&IndexedImageVersion<'_, '_>],
    best: &IndexedImageVersion<'_, '_>,
    state: &str,
) -> FindingBuilder {
    let consequence = match state {
        "deprecated" => ". New worker pools must start on a version that is being phased out",
        "preview" => {
            ". Preview versions are never the default, so the API server rejects a Shoot that \
             omits the version"
        }
        _ => "",
    };
    let out_of = if versions.len() == 1 {
        String::new()
    } else {
        format!(" among {} compatible versions", versions.len())
    };
    let message = format!(
        "there is no `supported` image version for {}. The best match{out_of} is {}, \
         classified as {}{consequence}",
        names::format_machine_types(machines),
        names::format_versions(&[best]),
        messages::quoted(state),
    );
    names::report_machine_type(machine, classes.matcher.machines(), message).members(machines.iter().map(|machine| *machine.machine_type.name)).help(
        "add a supported image version with a compatible flavor, or retire each affected machine \
         type with `usable: false`",
    )
}

fn state_span(version: &IndexedImageVersion<'_, '_>) -> Span {
    version.version.expirable.because()
}
