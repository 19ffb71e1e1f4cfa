//! Forbids unused exports, and import cycles between sibling modules. Cargo enforces the layers.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::LazyLock;

use regex::Regex;

use crate::common::{files_below, root, source_files};

/// The text of each module by its path: `linter::rules::shoot::view`. The root package is `cpcap`.
fn modules() -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    for file in source_files() {
        let path = file.strip_prefix(root()).unwrap().with_extension("");
        let mut parts: Vec<_> = path.iter().map(|part| part.to_str().unwrap()).collect();
        if parts[0] == "crates" {
            parts.remove(2);
            parts.remove(0);
        } else {
            parts[0] = "cpcap";
        }
        parts.pop_if(|name| matches!(*name, "mod" | "lib"));
        if !matches!(parts.last(), Some(&"main" | &"tests")) {
            let code = production_code(&fs::read_to_string(&file).unwrap());
            let code = code.replace("crate::", &format!("crate::{}::", parts[0]));
            found.insert(parts.join("::"), code);
        }
    }
    found
}

/// The source of a module without comments and unit tests.
fn production_code(text: &str) -> String {
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(|line| ["\n", line]).collect()
}

/// Lists the identifiers in code, without those in comments.
fn list_words(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(|line| line.split(|letter: char| !letter.is_alphanumeric() && letter != '_'))
}

/// The compiler finds dead code only among the items that a crate does not export. This goes by
/// names, so it misses an item whose name is common.
#[test]
#[ignore = "slow in a debug build"]
fn every_exported_item_is_used() {
    let mut files: Vec<_> =
        ["benches", "crates", "examples", "fuzz", "src", "tests"].map(files_below).concat();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "rs"));
    // The text of each layer, and under the empty name that of all other targets.
    let mut texts: BTreeMap<String, String> = BTreeMap::new();
    for file in files {
        let name = file.strip_prefix(root()).unwrap().to_str().unwrap().replace('\\', "/");
        let layer = match Vec::from_iter(name.split('/'))[..] {
            ["crates", layer, "src", ..] => layer,
            _ => "",
        };
        *texts.entry(layer.to_owned()).or_default() += &fs::read_to_string(&file).unwrap();
    }
    let mut users: BTreeMap<&str, BTreeMap<&str, usize>> = BTreeMap::new();
    for (layer, text) in &texts {
        for word in list_words(text) {
            *users.entry(word).or_default().entry(layer).or_default() += 1;
        }
    }
    let item = r"(?m)^ *pub (?:const )?(fn|const|static|struct|enum|trait|type) (\w+)";
    let item = Regex::new(item).unwrap();
    let mut count = 0;
    let mut unused = Vec::new();
    for (layer, text) in texts.iter().filter(|(layer, _)| !layer.is_empty()) {
        for found in item.captures_iter(text) {
            let users = &users[&found[2]];
            // Another crate can get a value of a type without naming it.
            let is_type = !matches!(&found[1], "fn" | "const" | "static");
            count += 1;
            if users.len() == 1 && (!is_type || users[layer.as_str()] == 1) {
                unused.push(format!("{layer}: {}", &found[2]));
            }
        }
    }
    assert!(count > 1000 && unused.is_empty(), "delete, or make `pub(crate)`: {unused:#?}");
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
