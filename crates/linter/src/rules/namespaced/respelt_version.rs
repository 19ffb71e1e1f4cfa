use std::collections::{HashMap, HashSet};

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::version::Version;

use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/respelt-version",
    summary: "An image version equals a version in the parent CloudProfile, but is spelled differently.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    for (path, image, parent) in family.extended_images() {
        let inherited = || parent.versions.iter().map(MachineImageVersion::version);
        let spellings: HashSet<&str> = inherited().map(|version| version.value).collect();
        let values: HashMap<Version<'_>, _> = inherited()
            .filter_map(|version| Some((Version::parse(version.value)?, version)))
            .collect();
        let list = path.field("versions");
        for (index, version) in image.versions.iter().map(MachineImageVersion::version).enumerate()
        {
            let same = Version::parse(version.value).and_then(|value| values.get(&value));
            let Some(parent_version) = same else {
                continue;
            };
            if spellings.contains(*version) {
                continue;
            }
            let message = Message::new(format!(
                "version {} of image {} equals the parent's {} but is spelled differently",
                messages::quoted(*version),
                messages::quoted(*image.name),
                messages::quoted(**parent_version)
            ))
            .explain(
                "The entry adds a separate version instead of overriding the parent's version",
            );
            reporter.report(
                FindingBuilder::new(version.span, list.index(index).field("version"), message)
                    .value(*version)
                    .also(parent_version.span, "the parent's spelling")
                    .help(format!(
                        "to override the parent's version, write {} and set only `expirationDate`. \
                         To add a version, use another version number",
                        messages::quoted(**parent_version)
                    )),
            );
        }
    }
}
