//! Prints the flavor and provider image that a machine type gets in a region.
#![allow(clippy::disallowed_methods, clippy::print_stdout)]

use cpcap::{ImageQuery, ManifestSet};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let text = std::fs::read_to_string("testdata/examples/valid.yaml")?;
    let manifests = ManifestSet::new().with_file("profile.yaml", &text);
    // The machine type, the image, its version and the region.
    let query = ImageQuery::new("metal-medium", "local", "1.0.0", "local");
    let image = manifests.select_image(&query)?;
    println!("flavor: {:?}", image.flavor());
    println!("provider image: {:?}", image.provider_image());
    Ok(())
}
