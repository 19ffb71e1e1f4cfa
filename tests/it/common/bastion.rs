//! Conformance area `bastion`: the machine type and image that an extension selects for a bastion.

use cpcap_analysis::landscape::{InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_base::config::Operation;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::effective;
use cpcap_gardener::matching::{Matcher, NoBastion, select_bastion};
use serde_json::{Value, json};

use super::errors::settings;

pub fn agrees(case: &Value) -> Result<(), String> {
    let mut sources = Sources::default();
    let text = case["input"]["object"].as_str().unwrap();
    let inputs = [InputFile { file: sources.add(Source::new("object.yaml", text)), fault: None }];
    let files = parse_files(&sources, &inputs);
    let landscape = Landscape::new(&files);
    let ObjectSpec::CloudProfile(profile) = &landscape.items[0].body else {
        panic!("not a CloudProfile")
    };
    // The object is already stored, so it is not migrated to capabilities.
    let mut profile = (**profile).clone();
    effective::default(&mut profile);
    effective::canonicalise(&mut profile, true);
    let matcher = Matcher::new(&profile);
    let bastion = select_bastion(&matcher, settings(case, Operation::Update).now);
    let got = match bastion.fault {
        Some(fault) => json!({"error": match fault {
            NoBastion::UnknownMachineType(_) | NoBastion::UnknownImage(_) | NoBastion::UnknownVersion(_) => "unknown",
            NoBastion::NoArchitecture => "no-architecture",
            NoBastion::NoMachineType => "no-machine-type",
            NoBastion::NoImage => "no-image",
            NoBastion::NoVersion => "no-version",
            NoBastion::UnsupportedVersion(_) => "unsupported-version",
        }}),
        None => {
            let machine = &matcher.machines()[bastion.machine.unwrap().index];
            json!({
                "machineType": *machine.machine_type.name,
                "architecture": machine.architecture,
                "image": *profile.machine_images[bastion.image.unwrap().index].name,
                "version": bastion.version_text(&matcher),
            })
        }
    };
    if got == case["expect"] {
        Ok(())
    } else {
        Err(format!("\n  Gardener: {}\n  cpcap:    {got}", case["expect"]))
    }
}
