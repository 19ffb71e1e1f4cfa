//! Generates a parent with its projects, and edits them at random.

use fastrand::Rng;

use super::model::{
    Build, Constraint, Entries, Format, Garden, Machine, OldKubernetes, REGIONS, Version,
};

/// No pattern abbreviates these, so a report has to name each of them.
const NAMES: [&str; 6] = ["alpha", "bravo", "delta", "kilo", "lima", "tango"];
const AZURE_FAMILIES: [&str; 6] = ["D2s", "E4as", "F8als", "L16s", "M32s", "B64s"];

pub fn generate_garden(rng: &mut Rng) -> Garden {
    let formats =
        [Format::LegacyAws, Format::LegacyAzure, Format::MigratedAws, Format::MigratedAws];
    let format = rng.choice(formats).unwrap();
    let mut parent = Entries::default();
    parent.machines.extend((0..rng.usize(1..5)).map(|index| generate_machine(rng, format, index)));
    for release in 1..rng.u32(3..5) {
        let expires =
            rng.choice([None, None, Some(2025), Some(2029)]).unwrap().filter(|_| release == 1);
        let versions = generate_release(rng, format, 10 * release);
        parent.versions.extend(versions.into_iter().map(|own| Version { expires, ..own }));
    }
    let mut profiles = vec![parent];
    for index in 0..rng.usize(..3) {
        let mut project = Entries::default();
        if rng.u8(..4) > 0 {
            project.machines.push(generate_machine(rng, format, 4 + index));
        }
        if rng.u8(..3) == 0 {
            let release = rng.choice([15, 90]).unwrap();
            project.versions.extend(generate_release(rng, format, release));
        }
        let oldest = &profiles[0].versions[0];
        if oldest.expires.is_some() && rng.bool() {
            project.versions.push(Version { expires: Some(2032), builds: Vec::new(), ..*oldest });
        }
        profiles.push(project);
    }
    Garden { format, has_shoot: rng.u8(..4) > 0, profiles }
}

/// The first machine type runs the Shoot, and supports everything.
fn generate_machine(rng: &mut Rng, format: Format, index: usize) -> Machine {
    let mut machine = Machine {
        name: NAMES[index].to_owned(),
        architecture: "amd64",
        modes: vec![1, 2],
        is_usable: index == 0 || rng.u8(..10) > 0,
    };
    if format == Format::LegacyAzure {
        let series = if index > 0 && rng.bool() { 6 } else { 5 };
        machine.name = format!("Standard_{}_v{series}", AZURE_FAMILIES[index]);
        machine.modes.retain(|mode| series == 5 || *mode == 2);
    } else if index > 0 && rng.u8(..3) == 0 {
        machine.architecture = "arm64";
        machine.modes = vec![2];
    } else if index > 0 && format == Format::MigratedAws {
        machine.modes = vec![rng.u8(1..3)];
    }
    machine
}

fn generate_release(rng: &mut Rng, format: Format, release: u32) -> Vec<Version> {
    let kinds: &[_] = match format {
        Format::LegacyAws => &[("amd64", 1), ("arm64", 2)],
        Format::LegacyAzure => &[("amd64", 1), ("amd64", 2)],
        Format::MigratedAws => &[("amd64", 1), ("amd64", 2), ("arm64", 2)],
    };
    let mut builds = Vec::new();
    for &(architecture, mode) in kinds {
        let mut regions = REGIONS.to_vec();
        if format != Format::LegacyAzure && rng.u8(..8) == 0 {
            regions.remove(rng.usize(..regions.len()));
        }
        builds.push(Build { architecture, mode, regions, serial: rng.u32(..) });
    }
    if rng.u8(..5) < 2 {
        builds.remove(rng.usize(..builds.len()));
    }
    let version = |is_variant, builds| Version {
        release,
        is_variant,
        expires: None,
        builds,
        constraint: None,
    };
    if format == Format::LegacyAzure {
        builds.into_iter().map(|build| version(build.mode == 2, vec![build])).collect()
    } else {
        vec![version(false, builds)]
    }
}

pub fn edit_garden(rng: &mut Rng, garden: &Garden, may_edit_projects: bool) -> Garden {
    let mut edited = garden.clone();
    for release in 0..rng.choice([1, 1, 2]).unwrap() {
        loop {
            let profile = if may_edit_projects { rng.usize(..garden.profiles.len()) } else { 0 };
            if try_edit(rng, &mut edited, profile, 50 + release).is_some() {
                break;
            }
        }
    }
    edited
}

/// Returns `None` if the chosen edit does not apply. `release` is the number for a new release.
fn try_edit(rng: &mut Rng, garden: &mut Garden, profile: usize, release: u32) -> Option<()> {
    let format = garden.format;
    let mut projects = garden.profiles[1..].iter().flat_map(|project| &project.versions);
    let is_overridden = profile == 0 && projects.any(|version| version.builds.is_empty());
    let Entries { machines, versions, .. } = &mut garden.profiles[profile];
    let index = rng.choice(0..versions.len());
    match rng.u8(..12) {
        0 | 1 => versions.extend(generate_release(rng, format, release)),
        2..5 => versions[index?].expires = Some(rng.u32(2028..2032)),
        5 | 6 if profile > 0 || versions.len() > 1 && !(is_overridden && index? == 0) => {
            versions.remove(index?);
        }
        7 if versions[index?].builds.len() > 1 => {
            let builds = &mut versions[index?].builds;
            builds.remove(rng.usize(..builds.len()));
        }
        8 | 9 if format != Format::LegacyAzure => {
            let build =
                rng.choice(&mut versions[index?].builds).filter(|own| own.regions.len() > 1)?;
            build.regions.remove(rng.usize(..build.regions.len()));
        }
        10 => {
            let build = rng.choice(&mut versions[index?].builds)?;
            build.serial = rng.u32(..);
            if format == Format::LegacyAzure {
                build.mode = rng.u8(1..3);
            }
        }
        11 if format == Format::MigratedAws => {
            let machine = rng.choice(&mut machines[usize::from(profile == 0)..]);
            machine.filter(|own| own.architecture == "amd64")?.modes = vec![rng.u8(1..3)];
        }
        _ => return None,
    }
    Some(())
}

/// Adds Kubernetes 1.34, and kubelet constraints to some versions.
pub fn add_constraints(rng: &mut Rng, garden: &mut Garden) {
    let expires = rng.choice([None, None, Some(2025), Some(2030)]).unwrap();
    for (index, profile) in garden.profiles.iter_mut().enumerate() {
        if index == 0 {
            profile.old_kubernetes = Some(OldKubernetes { expires });
        } else if expires.is_some() && rng.bool() {
            profile.old_kubernetes = Some(OldKubernetes { expires: Some(2032) });
        }
        for version in profile.versions.iter_mut().filter(|version| !version.builds.is_empty()) {
            let choices = [
                None,
                None,
                Some(Constraint::Below135),
                Some(Constraint::Below135),
                Some(Constraint::From135),
            ];
            version.constraint = rng.choice(choices).unwrap();
        }
    }
}

/// Edits Kubernetes 1.34 or a constraint, or else anything that [`edit_garden`] does.
pub fn edit_kubelets(rng: &mut Rng, garden: &Garden, may_edit_projects: bool) -> Garden {
    let mut edited = garden.clone();
    let is_overridden = garden.profiles[1..].iter().any(|project| project.old_kubernetes.is_some());
    let index = if may_edit_projects { rng.usize(..garden.profiles.len()) } else { 0 };
    let profile = &mut edited.profiles[index];
    let constraint = rng.choice([Constraint::Below135, Constraint::From135, Constraint::From136]);
    match rng.u8(..8) {
        0 | 1 if index > 0 || !is_overridden => profile.old_kubernetes = None,
        0..4 if profile.old_kubernetes.is_some() => {
            profile.old_kubernetes = Some(OldKubernetes { expires: Some(rng.u32(2028..2032)) });
        }
        4 | 5 => {
            let built = profile.versions.iter_mut().filter(|version| !version.builds.is_empty());
            if let Some(version) = rng.choice(Vec::from_iter(built)) {
                version.constraint = constraint;
            }
        }
        6 => {
            let added = generate_release(rng, garden.format, 50).into_iter();
            profile.versions.extend(added.map(|version| Version { constraint, ..version }));
        }
        _ => return edit_garden(rng, garden, may_edit_projects),
    }
    edited
}
