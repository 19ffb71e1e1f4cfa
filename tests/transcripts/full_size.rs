//! Generates an AWS profile of real size and shape: 700 machine types, 30 regions, and up to three
//! flavors per image version.

use std::fmt::Write as _;

const SERIES: [&str; 7] = ["m", "c", "r", "i", "x", "z", "d"];
/// The end of a family's name, its architecture and its boot modes.
const GENERATIONS: [(&str, &str, &str); 10] = [
    ("5", "amd64", "uefi, bios"),
    ("5a", "amd64", "uefi, bios"),
    ("6i", "amd64", "uefi, bios"),
    ("6a", "amd64", "uefi, bios"),
    ("7i", "amd64", "uefi, bios"),
    ("7a", "amd64", "uefi, bios"),
    ("3", "amd64", "bios"),
    ("4", "amd64", "bios"),
    ("6g", "arm64", "uefi"),
    ("7g", "arm64", "uefi"),
];
const SIZES: [usize; 10] = [2, 3, 4, 6, 8, 9, 12, 16, 24, 32];
const FLAVORS: [(&str, &str); 3] = [("amd64", "uefi"), ("amd64", "bios"), ("arm64", "uefi")];

/// A version, its classification and its indices into `FLAVORS`.
type Version = (&'static str, &'static str, &'static [usize]);

const IMAGES: [(&str, &[Version]); 2] = [
    ("gardenlinux", &[("1877.9.0", "supported", &[0, 1, 2]), ("1592.4.0", "deprecated", &[1])]),
    ("suse-chost", &[("15.6.0", "supported", &[0])]),
];

const HEADER: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: aws
spec:
  type: aws
  kubernetes:
    versions:
    - version: 1.34.2
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  - name: bootMode
    values: [uefi, bios]
  - name: storageAccess
    values: [NVMe, SCSI]
  volumeTypes:
  - {name: gp3, class: standard}
  machineImages:
";

pub fn generate_profile() -> String {
    let mut out = HEADER.to_owned();
    for (image, versions) in IMAGES {
        writeln!(out, "  - name: {image}\n    versions:").unwrap();
        for (version, classification, _) in versions {
            writeln!(out, "    - {{version: {version}, classification: {classification}}}")
                .unwrap();
        }
    }
    let regions: Vec<String> = ["eu", "us", "ap", "sa", "me"]
        .iter()
        .flat_map(|area| {
            ["west-1", "west-2", "east-1", "central-1", "northeast-1", "southeast-2"]
                .map(|place| format!("{area}-{place}"))
        })
        .collect();
    write_machine_types(&mut out);
    write_regions(&regions, &mut out);
    write_provider_config(&regions, &mut out);
    out
}

fn write_machine_types(out: &mut String) {
    out.push_str("  machineTypes:\n");
    for (generation, architecture, boot) in GENERATIONS {
        for series in SERIES {
            // No flavor depends on this capability.
            let storage = if series == "d" { "SCSI" } else { "NVMe" };
            for size in SIZES {
                writeln!(
                    out,
                    "  - name: {series}{generation}.{size}xlarge
    cpu: '{}'
    gpu: '0'
    memory: {}Gi
    capabilities:
      architecture: [{architecture}]
      bootMode: [{boot}]
      storageAccess: [{storage}]",
                    4 * size,
                    16 * size
                )
                .unwrap();
            }
        }
    }
}

fn write_regions(regions: &[String], out: &mut String) {
    out.push_str("  regions:\n");
    for (index, region) in regions.iter().enumerate() {
        writeln!(out, "  - name: {region}\n    zones:").unwrap();
        for zone in ["a", "b", "c"] {
            let names: Vec<String> =
                [("m3", index > 2), ("x7g", index % 7 == 1), ("z7i", index < 2 && zone == "c")]
                    .into_iter()
                    .filter(|(_, is_unavailable)| *is_unavailable)
                    .flat_map(|(family, _)| SIZES.map(|size| format!("{family}.{size}xlarge")))
                    .collect();
            writeln!(out, "    - name: {region}{zone}").unwrap();
            if !names.is_empty() {
                writeln!(out, "      unavailableMachineTypes: [{}]", names.join(", ")).unwrap();
            }
        }
    }
}

/// An AMI consists of the version, the flavor's index and the region's index.
fn write_provider_config(regions: &[String], out: &mut String) {
    out.push_str(
        "  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:\n",
    );
    for (image, versions) in IMAGES {
        writeln!(out, "    - name: {image}\n      versions:").unwrap();
        for (version, _, flavors) in versions {
            writeln!(out, "      - version: {version}\n        capabilityFlavors:").unwrap();
            for flavor in *flavors {
                let (architecture, boot) = FLAVORS[*flavor];
                let capabilities = format!("architecture: [{architecture}], bootMode: [{boot}]");
                writeln!(out, "        - capabilities: {{{capabilities}}}\n          regions:")
                    .unwrap();
                for (index, region) in regions.iter().enumerate() {
                    // No ID has the length of a real one, among which the others would stand out.
                    let ami = format!("ami-{:0>5}f{flavor}{index:02}", version.replace('.', ""));
                    writeln!(out, "          - {{name: {region}, ami: {ami}}}").unwrap();
                }
            }
        }
    }
}
