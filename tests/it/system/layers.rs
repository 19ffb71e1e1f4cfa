//! Enforces the order of the layers and forbids import cycles between sibling modules.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use regex::Regex;

/// The text of each module by its path: `rules::shoot::view`.
fn modules() -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    let mut dirs = vec![(Path::new("src").to_path_buf(), String::new())];
    while let Some((dir, at)) = dirs.pop() {
        for entry in fs::read_dir(&dir).unwrap().map(|entry| entry.unwrap().path()) {
            let name = entry.file_stem().unwrap().to_str().unwrap();
            let module = if at.is_empty() { name.to_owned() } else { format!("{at}::{name}") };
            if entry.is_dir() {
                dirs.push((entry, module));
            } else if entry.extension().unwrap() == "rs"
                && !["lib", "main", "tests"].contains(&name)
            {
                let module = if name == "mod" { at.clone() } else { module };
                found.insert(module, production_code(&fs::read_to_string(&entry).unwrap()));
            }
        }
    }
    found
}

/// Each layer may import only those before it.
const LAYERS: &[&str] = &[
    "base", "gardener", "analysis", "edit", "linter", "apply", "compare", "ops", "output",
    "library", "host", "input", "lsp", "cli", "internal",
];

/// The source of a module without comments and unit tests.
fn production_code(text: &str) -> String {
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(|line| ["\n", line]).collect()
}

#[test]
fn layers_import_only_earlier_layers() {
    let position = |name: &str| LAYERS.iter().position(|layer| *layer == name);
    let import = Regex::new(r"\bcrate::(\w+|\{)").unwrap();
    let mut violations = Vec::new();
    for (module, text) in &modules() {
        let layer = module.split("::").next().unwrap();
        let own = position(layer).unwrap_or_else(|| panic!("`{layer}` is not a layer"));
        for found in import.captures_iter(text) {
            if position(&found[1]).is_none_or(|used| used > own) {
                violations.push(format!("{module} uses {}", &found[0]));
            }
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

/// Paths that a module spells out in its code instead of importing them.
fn inline_paths(module: &str, text: &str) -> Vec<String> {
    static PATH: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\b(crate|super)::([\w:]*\w)").unwrap());
    let parent = module.rsplit_once("::").map_or("", |(parent, _)| parent);
    text.lines()
        .filter(|line| line.contains("crate::") || line.contains("super::"))
        .flat_map(|line| PATH.captures_iter(line))
        .map(|found| match &found[1] {
            "crate" => found[2].to_owned(),
            _ => format!("{parent}::{}", &found[2]),
        })
        .collect()
}

/// The paths of a `use`: one for each name in braces.
fn names(path: &str) -> Vec<String> {
    let Some((before, rest)) = path.split_once('{') else {
        return vec![path.split(" as ").next().unwrap().trim().to_owned()];
    };
    let inner = &rest[..rest.rfind('}').unwrap()];
    let mut depth = 0;
    let parts = inner.split(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 0
    });
    parts
        .filter(|part| !part.trim().is_empty())
        .flat_map(|part| names(&format!("{before}{}", part.trim())))
        .collect()
}

/// The full paths that a module re-exports, or else those that it imports privately.
fn uses(module: &str, text: &str, all: &BTreeMap<String, String>, reexported: bool) -> Vec<String> {
    let mut found = Vec::new();
    let starts = |line: &str| {
        if reexported {
            line.starts_with("pub") && line.contains(" use ")
        } else {
            line.starts_with("use ")
        }
    };
    for (at, _) in text
        .match_indices('\n')
        .filter(|(at, _)| starts(text[at + 1..].lines().next().unwrap_or_default()))
    {
        let statement = text[at..].split_once("use ").unwrap().1.split(';').next().unwrap();
        for name in names(statement) {
            let parent = module.rsplit_once("::").map_or("", |(parent, _)| parent);
            let child = format!("{module}::{}", name.split("::").next().unwrap());
            found.extend(match name.split_once("::") {
                Some(("crate", path)) => Some(path.to_owned()),
                Some(("super", path)) => Some(format!("{parent}::{path}")),
                _ => all.contains_key(&child).then(|| format!("{module}::{name}")),
            });
        }
    }
    found
}

/// The module that defines the item at `path`, following re-exports.
fn defining_module(path: &str, all: &BTreeMap<String, String>) -> Option<String> {
    let mut module = path;
    while !all.contains_key(module) {
        module = module.rsplit_once("::")?.0;
    }
    let next = path[module.len()..].split("::").nth(1).unwrap_or_default();
    let reexported = uses(module, &all[module], all, true)
        .into_iter()
        .find(|path| path.rsplit("::").next() == Some(next));
    reexported.map_or_else(|| Some(module.to_owned()), |path| defining_module(&path, all))
}

/// Mutually dependent modules cannot be understood separately. Cycles between a module and its
/// submodules are allowed.
#[test]
#[ignore = "slow in a debug build"]
fn sibling_modules_have_no_import_cycles() {
    let all = modules();
    let mut edges: BTreeSet<(String, String)> = BTreeSet::new();
    for (module, text) in &all {
        for used in uses(module, text, &all, false)
            .iter()
            .chain(&inline_paths(module, text))
            .filter_map(|path| defining_module(path, &all))
        {
            let from: Vec<&str> = module.split("::").collect();
            let to: Vec<&str> = used.split("::").collect();
            let common = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
            if common < from.len() && common < to.len() {
                edges.insert((from[..=common].join("::"), to[..=common].join("::")));
            }
        }
    }
    assert!(edges.len() > 500, "{}", edges.len());
    // Repeatedly remove modules without incoming or outgoing edges, which cannot be part of a
    // cycle.
    loop {
        let (users, used): (BTreeSet<String>, BTreeSet<String>) = edges.iter().cloned().unzip();
        let before = edges.len();
        edges.retain(|(from, to)| users.contains(to) && used.contains(from));
        if edges.len() == before {
            break;
        }
    }
    assert!(edges.is_empty(), "import cycle: {edges:#?}");
}
