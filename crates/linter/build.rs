//! Finds the rule pages, which the rules embed.
//!
//! `cargo package` replaces the link `pages` with its files. A checkout on Windows may have no links.

use std::path::Path;

fn main() {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = if manifest.join("pages").is_dir() { "pages" } else { "../../docs/rules" };
    println!("cargo::rustc-env=CPCAP_RULE_PAGES={}", manifest.join(pages).display());
    println!("cargo::rerun-if-changed=build.rs");
}
