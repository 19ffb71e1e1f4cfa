//! Every guarantee in `docs/reference/guarantees.md` has test modules that exist.

use crate::common::root;

fn is_test_module(name: &str) -> bool {
    name.strip_suffix("::").is_some_and(|module| {
        let path = root().join("tests/it").join(module.replace("::", "/"));
        path.join("mod.rs").is_file() || path.with_extension("rs").is_file()
    })
}

#[test]
fn each_guarantee_names_its_tests() {
    let read = |path| std::fs::read_to_string(root().join(path)).unwrap();
    let page = read("docs/development/guarantee-tests.md");
    let tables = page
        .split("\n\n")
        .filter(|block| block.starts_with("| Guarantee |"));
    let rows: Vec<&str> = tables.flat_map(|table| table.lines().skip(2)).collect();
    assert!(rows.len() > 20, "{rows:#?}");
    let guarantees = read("docs/reference/guarantees.md");
    let listed: Vec<&str> = guarantees
        .lines()
        .filter_map(|line| line.strip_prefix("- ")?.strip_suffix('.'))
        .collect();
    let tested: Vec<&str> = rows
        .iter()
        .map(|row| row.split('|').nth(1).unwrap().trim())
        .collect();
    assert_eq!(listed, tested);
    for row in rows {
        let modules = row.rsplit('|').nth(1).unwrap().trim();
        assert!(
            modules
                .split(' ')
                .all(|name| is_test_module(name.trim_matches('`'))),
            "{row}"
        );
    }
    assert!(!is_test_module("system::no_such_module::"));
}
