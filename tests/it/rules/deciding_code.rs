//! A rule that only words an error links to the code that decides it.

use std::fs;

use cpcap::rules::{self, RuleCheck};
use regex::Regex;

use crate::common::root;

/// Whether the module of `path` defines its last segment as a function, a table or a variant.
fn is_defined(path: &str) -> bool {
    let (parents, name) = path.rsplit_once("::").unwrap();
    let mut module = root().join("src");
    module.extend(parents.split("::").take_while(|name| name.starts_with(char::is_lowercase)));
    let file = if module.is_dir() { module.join("mod.rs") } else { module.with_extension("rs") };
    let definition = Regex::new(&format!(r"(fn |const |static |\n    ){name}\b")).unwrap();
    fs::read_to_string(file).is_ok_and(|text| definition.is_match(&text))
}

#[test]
fn rules_without_a_function_link_to_existing_code() {
    let link = Regex::new(r"//! .*\[`crate::([\w:]+)`\]").unwrap();
    for rule in
        rules::by_check(|check| matches!(check, RuleCheck::Fault | RuleCheck::ProviderFault))
    {
        let file = format!("src/linter/rules/{}.rs", rule.name.replace('-', "_"));
        let text = fs::read_to_string(root().join(&file)).unwrap();
        assert!(link.is_match(&text), "start {file} with: //! Decided by [`crate::PATH`].");
        for found in link.captures_iter(&text) {
            assert!(is_defined(&found[1]), "{file} links to {}, which does not exist", &found[1]);
        }
    }
}
