//! Finds the files that a deploy script reads, directly or through other scripts.
//!
//! A script that names a plain manifest or a chart may change it with `yq` or `--set`. An edit to
//! that script is therefore not checked, and neither is one to a file that it reads, unless that
//! file has only Kubernetes objects.

use std::collections::BTreeMap;

use glob::Pattern;

use crate::landscapes::files::content::{has_only_kubernetes_objects, is_documentation};
use crate::landscapes::files::hunks::{CodeLines, list_names};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::repository::{is_manifest_name, split_path};

/// A script that can modify a manifest or chart before it is applied.
pub(super) struct DeployScript {
    pub path: String,
    /// The manifest or chart.
    pub source: String,
    /// The ends of the paths that it names.
    patterns: Vec<Pattern>,
}

impl DeployScript {
    fn new(path: &str, source: &str, text: &str) -> Self {
        let lines = CodeLines::new(text);
        let is_separator =
            |character: char| !character.is_alphanumeric() && !"._-/*${}".contains(character);
        let patterns = lines
            .significant()
            .flat_map(|line| line.split(is_separator))
            .filter_map(to_pattern)
            .collect();
        Self { path: path.to_owned(), source: source.to_owned(), patterns }
    }

    pub(super) fn names(&self, path: &str) -> bool {
        let path = format!("/{path}");
        self.patterns.iter().any(|pattern| pattern.matches(&path))
    }
}

/// The working directory of a script is unknown, so only a file's name and its directory count.
fn to_pattern(word: &str) -> Option<Pattern> {
    let is_literal = |part: &str| !part.contains(['$', '{', '}', '*']);
    // This leaves the default of `${FILE:-default}`.
    let (parents, name) = split_path(word.trim_start_matches('-').trim_end_matches('}'));
    let directory = Some(split_path(parents).1)
        .filter(|part| is_literal(part) && !part.trim_matches('.').is_empty());
    let name = if is_literal(name) {
        name.to_owned()
    } else {
        let prefix = name.split(['$', '{', '*']).next()?;
        let (_, extension) = name.rsplit_once('.')?;
        // Otherwise the script would name every YAML file.
        if prefix.is_empty() && directory.is_none() && is_manifest_name(name) {
            return None;
        }
        format!("{prefix}*.{extension}")
    };
    let directory = directory.map(|directory| format!("{directory}/")).unwrap_or_default();
    Pattern::new(&format!("*/{directory}{name}")).ok()
}

/// `find_source` takes the path and text of a file, and returns a manifest or chart that it names.
pub(super) fn find_deploy_scripts<'s>(
    loader: &ManifestLoader<'_>,
    find_source: impl Fn(&str, &str) -> Option<&'s str>,
) -> Vec<DeployScript> {
    let mut found = Vec::new();
    let mut others = BTreeMap::new();
    for path in loader.head.files_in("") {
        if is_documentation(path) || !loader.is_unrendered(path) {
            continue;
        }
        let text = loader.head.read_lossy(path);
        if !is_script(path, &text) {
            continue;
        }
        if let Some(source) = find_source(path, &text) {
            found.push(DeployScript::new(path, source, &text));
        } else {
            others.insert(path, text);
        }
    }
    let mut next = 0;
    while let Some(caller) = found.get(next) {
        let called: Vec<_> = others
            .iter()
            .filter(|(path, _)| caller.names(path))
            .map(|(path, text)| DeployScript::new(path, &caller.source, text))
            .collect();
        others.retain(|path, _| !caller.names(path));
        found.extend(called);
        next += 1;
    }
    found
}

/// A Makefile or a workflow counts if it runs a deployment tool. A list of paths, such as
/// `CODEOWNERS`, does not.
fn is_script(path: &str, text: &str) -> bool {
    let runs = |program: &str| {
        text.contains(&format!("{program} ")) && list_names(text).any(|name| name == program)
    };
    text.starts_with("#!")
        || path.ends_with(".sh")
        || (runs("kubectl") || runs("helm")) && !has_only_kubernetes_objects(text)
}
