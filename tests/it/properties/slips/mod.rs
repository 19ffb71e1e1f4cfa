//! A single slip that gives some machine type another image never gets a tick from `check`.

mod model;

use fastrand::Rng;

use self::model::{Capabilities, Profile};
use crate::common::Dir;
use crate::common::recorded::count_seeds;
use crate::common::sweep::Sample;

const NOW: &str = "2026-12-01T00:00:00Z";

/// The entry that a change adds or edits.
#[derive(Clone, Copy, Debug)]
enum Entry {
    MachineType(usize),
    Version(usize),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Slip {
    OmitValue,
    ChangeValue,
    DropFlavor,
    PasteFromFlavor,
    PasteFromVersion,
}

const SLIPS: [Slip; 5] = [
    Slip::OmitValue,
    Slip::ChangeValue,
    Slip::DropFlavor,
    Slip::PasteFromFlavor,
    Slip::PasteFromVersion,
];

/// Returns the correct changes, each with the entry that a slip is made in.
fn list_changes(base: &Profile, rng: &mut Rng) -> [(Profile, Entry); 4] {
    let mut with_type = base.clone();
    with_type.add_size(rng.usize(..base.machine_types.len()));
    let mut with_preview = base.clone();
    with_preview.add_version("1.2.0", "preview", rng);
    let labelled = Profile { is_labelled: true, ..base.clone() };
    [
        (with_type, Entry::MachineType(base.machine_types.len())),
        (with_preview, Entry::Version(base.versions.len())),
        (labelled.clone(), Entry::MachineType(rng.usize(..base.machine_types.len()))),
        (labelled, Entry::Version(rng.usize(..base.versions.len()))),
    ]
}

fn edit_value(capabilities: &mut Capabilities, sizes: &[usize], slip: Slip, rng: &mut Rng) {
    // A wrong architecture is mostly an error.
    let index = rng.usize(1..capabilities.len());
    capabilities[index] = (slip == Slip::ChangeValue).then(|| vec![rng.usize(..sizes[index])]);
}

fn make_slip(profile: &Profile, entry: Entry, slip: Slip, rng: &mut Rng) -> Option<Profile> {
    let mut result = profile.clone();
    let edits_value = matches!(slip, Slip::OmitValue | Slip::ChangeValue);
    let index = match entry {
        Entry::MachineType(index) => {
            edit_value(&mut result.machine_types[index].capabilities, &profile.sizes, slip, rng);
            return edits_value.then_some(result);
        }
        Entry::Version(index) => index,
    };
    let flavors = &mut result.versions[index].flavors;
    let flavor = rng.usize(..flavors.len());
    match slip {
        Slip::OmitValue | Slip::ChangeValue => {
            edit_value(&mut flavors[flavor].capabilities, &profile.sizes, slip, rng);
        }
        Slip::DropFlavor => drop(flavors.remove(flavor)),
        Slip::PasteFromFlavor => {
            flavors[flavor].image =
                flavors[(flavor + rng.usize(1..flavors.len())) % flavors.len()].image;
        }
        Slip::PasteFromVersion => {
            flavors[flavor].image = profile.versions[usize::from(index == 0)].flavors[flavor].image;
        }
    }
    Some(result)
}

/// Returns the report, with its lines joined.
fn check(dir: &Dir, profile: &Profile, has_shoot: bool) -> String {
    dir.write("new.yaml", profile.to_manifest());
    let mut args = vec!["check", "--rendered", "old.yaml", "new.yaml", "--now", NOW];
    if has_shoot {
        args.extend(["--with", "shoot.yaml"]);
    }
    let ran = dir.run(&args);
    assert_eq!(ran.stderr, "");
    ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_slip_that_changes_an_image_gets_no_tick() {
    let seeds = Sample::one_in(4).select(0..count_seeds(24, 200));
    let mut caught = [0; SLIPS.len()];
    for &seed in &seeds {
        let rng = &mut Rng::with_seed(seed);
        let base = Profile::generate(rng);
        // With a Shoot, a missing tick cannot be due to unknown users.
        let has_shoot = seed % 4 != 0;
        let dir = Dir::with(&[("old.yaml", &base.to_manifest()), ("shoot.yaml", &base.to_shoot())]);
        for (correct, entry) in list_changes(&base, rng) {
            let report = check(&dir, &correct, has_shoot);
            assert!(report.starts_with('✓'), "seed {seed}, {entry:?} without a slip: {report}");
            let name = match entry {
                Entry::MachineType(index) => &correct.machine_types[index].name,
                Entry::Version(index) => correct.versions[index].name,
            };
            for (slip, count) in SLIPS.into_iter().zip(&mut caught) {
                let Some(wrong) = make_slip(&correct, entry, slip, rng)
                    .filter(|wrong| wrong.list_images() != correct.list_images())
                else {
                    continue;
                };
                let report = check(&dir, &wrong, has_shoot);
                assert!(
                    !report.starts_with('✓') && report.contains(name),
                    "seed {seed}, {slip:?} in {name}: {report}\n{}",
                    wrong.to_manifest()
                );
                *count += 1;
            }
        }
    }
    assert!(
        caught.iter().all(|count| *count >= seeds.len() / 4),
        "too few slips matter: {caught:?}"
    );
}
