//! Keeps what is known about a rule or a provider in its own module.

use std::collections::HashSet;
use std::fs;

use regex::Regex;

use crate::common::{root, source_files};

/// Returns the path and the code of each source file, without tests and comments.
fn list_sources() -> Vec<(String, String)> {
    let sources = source_files().into_iter().map(|path| {
        let name = path.strip_prefix(root()).unwrap().to_string_lossy().replace('\\', "/");
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap().lines();
        (name, Vec::from_iter(code.filter(|line| !line.trim().starts_with("//"))).join("\n"))
    });
    let is_exempt = |name: &str| name.ends_with("tests.rs") || name.contains("/tests/");
    sources.filter(|(name, _)| !is_exempt(name)).collect()
}

/// Returns each line that has one of `names` as a string, with that name.
fn find_literals<'t>(code: &'t str, names: &HashSet<&str>) -> Vec<(&'t str, &'t str)> {
    let literal = Regex::new(r#""([a-z0-9/-]+)""#).unwrap();
    let found = code.lines().flat_map(|line| {
        literal.captures_iter(line).map(move |found| (found.get(1).unwrap().as_str(), line))
    });
    found.filter(|(name, _)| names.contains(name)).collect()
}

#[test]
fn only_its_own_module_names_a_rule() {
    let names = cpcap_linter::rules::all().map(|rule| rule.name).collect();
    let mut own = 0;
    let mut others = Vec::new();
    for (path, code) in list_sources() {
        for (name, line) in find_literals(&code, &names) {
            let module = format!("crates/linter/src/rules/{}", name.replace('-', "_"));
            if path.starts_with(&module) {
                own += 1;
            // Stored baselines have these names, whatever the rules are called now.
            } else if path != "crates/base/src/config/baseline.rs" {
                others.push(format!("{path}: {line}"));
            }
        }
    }
    assert!(own >= names.len(), "{own}");
    assert!(others.is_empty(), "declare a property in `rule!`, or use `RULE.name`: {others:#?}");
}

#[test]
fn only_its_own_modules_name_a_provider() {
    let names: HashSet<_> =
        cpcap_gardener::provider::ALL.iter().map(|provider| provider.name).collect();
    let modules: Vec<_> = names.iter().map(|name| name.replace('-', "_")).collect();
    let mut own = 0;
    let mut others = Vec::new();
    for (path, code) in list_sources() {
        let mut parts = path.trim_end_matches(".rs").split('/');
        let is_own = parts.any(|part| modules.iter().any(|module| module == part));
        for (name, line) in find_literals(&code, &names) {
            // These are also a kind of host and a word in templates.
            let is_word = matches!(name, "metal" | "local") && !line.contains("provider");
            if is_own {
                own += 1;
            } else if !is_word {
                others.push(format!("{path}: {line}"));
            }
        }
    }
    assert!(own >= names.len(), "{own}");
    assert!(others.is_empty(), "declare a property in `Provider`: {others:#?}");
}
