//! However a correct catalog is spelled, and whatever unit it claims, no fix changes a correct profile.

use std::fs;

use fastrand::Rng;

use crate::common::Dir;

/// The name, the CPUs and the memory in MiB.
type Machine = (&'static str, u32, u32);

const MACHINES: [Machine; 9] = [
    ("nano", 1, 512),
    ("micro", 2, 1024),
    ("odd", 1, 1920),
    ("compute", 4, 2048),
    ("small", 2, 7680),
    ("medium", 4, 16_384),
    ("constrained", 2, 224_256),
    ("large", 96, 1_572_864),
    ("huge", 896, 12_582_912),
];

/// The delimiter, the decimal mark and the thousands separator.
const LOCALES: [(char, &str, &str); 8] = [
    (',', ".", ""),
    (',', ".", ","),
    (',', ",", "."),
    (';', ",", ""),
    (';', ",", "."),
    (';', ",", "\u{a0}"),
    (';', ".", "'"),
    ('\t', ",", " "),
];

const GIB_HEADINGS: [&str; 5] = ["memory", "Memory (GiB)", "RAM (GB)", "MEMORY_GB", "RAM\nin GB"];
const MIB_HEADINGS: [&str; 4] = ["RAM", "memoryMb", "Memory [MiB]", "RAM\u{a0}(MB)"];

#[derive(Clone, Copy, PartialEq)]
enum Mistake {
    MemoryUnit,
    /// Only the first row has the memory in the other unit.
    OneMemoryCell,
    Millicores,
}

fn pick<T: Copy>(rng: &mut Rng, values: &[T]) -> T {
    values[rng.usize(..values.len())]
}

fn pick_machines(rng: &mut Rng) -> Vec<Machine> {
    let mut machines = MACHINES.to_vec();
    rng.shuffle(&mut machines);
    machines.truncate(rng.usize(1..=MACHINES.len()));
    machines
}

fn write_profile(machines: &[Machine]) -> String {
    let entries = machines.iter().map(|(name, cpus, mib)| {
        format!("  - {{name: {name}, cpu: \"{cpus}\", gpu: \"0\", memory: {mib}Mi}}\n")
    });
    "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: p}\nspec:\n  \
     type: example\n  kubernetes: {versions: [{version: 1.34.3}]}\n  regions: [{name: eu}]\n  \
     machineImages: [{name: linux, versions: [{version: 1.0.0}]}]\n  machineCapabilities:\n  \
     - {name: architecture, values: [amd64]}\n  - {name: network, values: [gvnic, virtio]}\n  \
     machineTypes:\n"
        .to_owned()
        + &entries.collect::<String>()
}

fn format_number(number: f64, decimal_mark: &str, separator: &str) -> String {
    let text = number.to_string();
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let groups = whole.as_bytes().rchunks(3).rev().map(|group| str::from_utf8(group).unwrap());
    let whole = groups.collect::<Vec<_>>().join(separator);
    if fraction.is_empty() { whole } else { format!("{whole}{decimal_mark}{fraction}") }
}

fn write_catalog(rng: &mut Rng, machines: &[Machine], mistake: Option<Mistake>) -> Vec<u8> {
    let (delimiter, decimal_mark, separator) = pick(rng, &LOCALES);
    let claims_gib = rng.bool();
    let has_cell_units = rng.bool();
    // The unit of a cell overrides that of the heading.
    let is_gib_heading = if has_cell_units { rng.bool() } else { claims_gib };
    let memory = pick(rng, if is_gib_heading { &GIB_HEADINGS } else { &MIB_HEADINGS });
    let cpu = pick(rng, &["cpu", "vCPUs", "guestCpus"]);
    let headings = [pick(rng, &["name", "Name", "Machine type"]), memory, "network", cpu];
    let mut rows = vec![headings.map(str::to_owned)];
    for (index, (name, cpus, mib)) in machines.iter().enumerate() {
        let is_wrong = mistake == Some(Mistake::MemoryUnit)
            || mistake == Some(Mistake::OneMemoryCell) && index == 0;
        let amount = f64::from(*mib) / if claims_gib == is_wrong { 1.0 } else { 1024.0 };
        let unit = match (has_cell_units, claims_gib) {
            (false, _) => "",
            (true, true) => pick(rng, &["Gi", " GiB", "GB", "\u{a0}gb"]),
            (true, false) => pick(rng, &["Mi", " MiB", "MB", "\u{a0}mb"]),
        };
        let cpus = cpus * if mistake == Some(Mistake::Millicores) { 1000 } else { 1 };
        rows.push([
            (*name).to_owned(),
            format_number(amount, decimal_mark, separator) + unit,
            format!("gvnic{}virtio", pick(rng, &[" ", ", ", ",\n", "\r\n", "\t", "\u{a0}"])),
            format_number(cpus.into(), decimal_mark, separator),
        ]);
    }
    let has_cpus = mistake == Some(Mistake::Millicores) || rng.bool();
    let mut order = Vec::from_iter(0..3 + usize::from(has_cpus));
    rng.shuffle(&mut order);
    let padding = pick(rng, &["", "", " ", "\u{a0}"]);
    let quotes_all = rng.bool();
    let write_cell = |cell: &String| {
        if quotes_all || cell.contains([delimiter, '\n']) {
            format!("\"{padding}{cell}{padding}\"")
        } else {
            format!("{padding}{cell}{padding}")
        }
    };
    let title = pick(rng, &["", "", "Machine types 2026,,\n,,\n", "# name, cpu\n", "sep=,\n"]);
    let newline = pick(rng, &["\n", "\r\n", "\r"]);
    let mut text = title.replace(',', &delimiter.to_string()).replace('\n', newline);
    for row in &rows {
        let cells: Vec<String> = order.iter().map(|column| write_cell(&row[*column])).collect();
        text += &(cells.join(&delimiter.to_string()) + newline);
    }
    match rng.u8(..4) {
        0 => text.into(),
        1 => format!("\u{feff}{text}").into(),
        2 => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        // Windows-1252.
        _ => text.chars().map(|character| u8::try_from(character).unwrap()).collect(),
    }
}

/// Returns the fixed profile and the warnings about the catalog.
fn fix(profile: &str, catalog: &[u8]) -> (String, Vec<String>) {
    let dir = Dir::with(&[("profile.yaml", profile)]);
    dir.write("catalog.csv", catalog);
    let ran = dir.run(&[
        "lint",
        "profile.yaml",
        "--machine-catalog=catalog.csv",
        "--fix",
        "--unsafe-fixes",
    ]);
    let text = String::from_utf8_lossy(catalog);
    assert_eq!(ran.exit.code(), 0, "{text}\n{}{}", ran.stdout, ran.stderr);
    assert!(!ran.stdout.contains("catalog-mismatch"), "{text}\n{}", ran.stdout);
    let warnings = ran.stderr.lines().filter(|line| line.contains("warning: catalog.csv:"));
    let fixed = fs::read_to_string(dir.path().join("profile.yaml")).unwrap();
    (fixed, warnings.map(str::to_owned).collect())
}

#[test]
#[ignore = "slow sweep"]
fn every_spelling_confirms_a_correct_profile_and_repairs_a_wrong_one() {
    for seed in 0..150 {
        let rng = &mut Rng::with_seed(seed);
        let machines = pick_machines(rng);
        let profile = write_profile(&machines);
        let catalog = write_catalog(rng, &machines, None);
        assert_eq!(fix(&profile, &catalog), (profile.clone(), Vec::new()), "seed {seed}");
        let (name, cpus, mib) = machines[0];
        let wrong = write_profile(&[&[(name, cpus, mib * 2)], &machines[1..]].concat());
        let amount = if mib % 1024 == 0 { format!("{}Gi", mib / 1024) } else { format!("{mib}Mi") };
        let expected = profile.replacen(&format!(" {mib}Mi"), &format!(" {amount}"), 1);
        assert_eq!(fix(&wrong, &catalog), (expected, Vec::new()), "seed {seed}");
    }
}

#[test]
#[ignore = "slow sweep"]
fn a_wrong_unit_is_named_once_and_changes_no_correct_profile() {
    let mut named = 0;
    for seed in 0..300 {
        let rng = &mut Rng::with_seed(seed);
        let machines = pick_machines(rng);
        let profile = write_profile(&machines);
        let mistake =
            pick(rng, &[Mistake::MemoryUnit, Mistake::OneMemoryCell, Mistake::Millicores]);
        let (fixed, warnings) = fix(&profile, &write_catalog(rng, &machines, Some(mistake)));
        assert_eq!(fixed, profile, "seed {seed}");
        // `16,384` under GiB also has a reading that is right, so fewer cells may be wrong.
        assert!(warnings.len() <= machines.len().div_ceil(2), "seed {seed}: {warnings:?}");
        named += usize::from(warnings.len() == 1);
    }
    assert!(named > 200, "{named}");
}
