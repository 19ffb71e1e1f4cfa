//! Prints the findings of a profile.
#![allow(clippy::disallowed_methods, clippy::print_stdout)]

use cpcap::ManifestSet;
use cpcap::model::time::Time;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let text = std::fs::read_to_string("testdata/examples/profile.yaml")?;
    let manifests = ManifestSet::new().with_file("profile.yaml", &text);
    for finding in manifests.lint(Time::parse("2027-01-31T00:00:00Z")?) {
        let location = manifests.location(&finding);
        println!("{location}: {}: {}", finding.severity, finding.display_message());
    }
    Ok(())
}
