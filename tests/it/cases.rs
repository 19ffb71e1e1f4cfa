//! The transcripts in `testdata/cases` and the examples in the manual. See [`crate::common::cases`].

use crate::common::cases::{run_area, run_page};
use crate::common::{files_below, root};

macro_rules! areas {
    ($($area:ident),*) => {
        const AREAS: &[&str] = &[$(stringify!($area)),*];
        $(#[test]
        fn $area() {
            run_area(stringify!($area));
        })*
    };
}

areas!(
    apply, check, cli, compat, edit, forecast, input, nodes, releases, rules, shoot, views
);

#[test]
fn every_area_has_a_test() {
    for entry in std::fs::read_dir(root().join("testdata/cases")).unwrap() {
        let name = entry.unwrap().file_name();
        assert!(AREAS.contains(&name.to_str().unwrap()), "{name:?}");
    }
}

#[test]
fn manual() {
    run_page(&root().join("README.md"));
    let sections = ["commands", "guide", "reference"].map(|name| root().join("docs").join(name));
    for page in files_below("docs") {
        if sections.iter().any(|section| page.starts_with(section)) {
            run_page(&page);
        }
    }
}
