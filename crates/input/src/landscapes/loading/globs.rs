//! Expands the sources whose paths are patterns, such as `clusters/*`.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::config::file::{HelmRelease, ManifestSource};
use glob::{MatchOptions, Pattern};

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::is_component;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::repository::{
    FileTree, is_manifest_name, is_pattern, join_path, list_parents, split_path,
};

/// As in a shell.
const OPTIONS: MatchOptions = MatchOptions {
    case_sensitive: true,
    require_literal_separator: true,
    require_literal_leading_dot: true,
};

/// What a pattern stands for.
#[derive(Clone, Copy)]
enum PatternTarget {
    /// Manifests, and directories with everything in them.
    Manifests,
    Kustomization,
    ValuesFile,
}

/// A path with wildcards.
pub(crate) struct SourcePattern<'p> {
    /// The directories before the first wildcard, with a final slash.
    pub prefix: &'p str,
    rest: Pattern,
}

impl<'p> SourcePattern<'p> {
    pub(crate) fn new(path: &'p str) -> Option<Self> {
        let parts = path.split_inclusive('/');
        let length: usize = parts.take_while(|part| !is_pattern(part)).map(str::len).sum();
        let (prefix, rest) = path.split_at(length);
        if rest.is_empty() {
            return None;
        }
        let rest = Pattern::new(rest.trim_end_matches('/')).ok()?;
        Some(Self { prefix, rest })
    }

    /// Returns the first of the directories of a file below the prefix that matches, or else the file.
    pub(crate) fn find_match<'f>(&self, file: &'f str) -> Option<&'f str> {
        let mut paths = list_parents(file).skip(1).chain([file]);
        paths.find(|path| self.rest.matches_with(path, OPTIONS))
    }

    /// Returns what matches on behalf of a file below the prefix.
    fn select<'f>(&self, file: &'f str, target: PatternTarget) -> Option<&'f str> {
        let (directory, name) = split_path(file);
        // `*` would also match a README, so other files count only if the pattern has their extension.
        let extension = self.rest.as_str().rsplit_once('.');
        let is_named = extension.is_some_and(|(_, end)| !is_pattern(end) && !end.contains('/'));
        let is_readable = is_named || is_manifest_name(file);
        let path = match target {
            PatternTarget::Manifests => {
                return self.find_match(file).filter(|path| *path != file || is_readable);
            }
            PatternTarget::Kustomization => {
                let is_match = KUSTOMIZATION_FILE_NAMES.contains(&name) && !directory.is_empty();
                is_match.then_some(directory)?
            }
            PatternTarget::ValuesFile => is_readable.then_some(file)?,
        };
        self.rest.matches_with(path, OPTIONS).then_some(path)
    }
}

/// Returns one source for each match in `tree`. A pattern that matches in no revision is kept,
/// and is then reported like a path that does not exist.
pub(crate) fn expand_source(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    directory: &str,
    source: &ManifestSource,
) -> Result<Vec<ManifestSource>, RenderError> {
    let expand = |path: &str, target| expand_path(loader, tree, directory, path, target);
    let convert = |path, target, to_source: fn(String) -> ManifestSource| {
        expand(path, target).map(|paths| paths.into_iter().map(to_source).collect())
    };
    let expanded = match source {
        ManifestSource::Path(path) => convert(path, PatternTarget::Manifests, ManifestSource::Path),
        ManifestSource::Flux(path) => convert(path, PatternTarget::Manifests, ManifestSource::Flux),
        ManifestSource::ArgoCd { path, destination } => {
            let to_source =
                |path| ManifestSource::ArgoCd { path, destination: destination.clone() };
            let paths = expand(path, PatternTarget::Manifests);
            paths.map(|paths| paths.into_iter().map(to_source).collect())
        }
        ManifestSource::Kustomize(path) => {
            convert(path, PatternTarget::Kustomization, ManifestSource::Kustomize)
        }
        ManifestSource::Helm(release) => {
            let values = release.values.iter().enumerate();
            let mut patterns = values.filter_map(|(index, path)| {
                Some((index, expand(path, PatternTarget::ValuesFile)?))
            });
            let first = patterns.next();
            if let Some((index, _)) = patterns.next() {
                return Err(RenderError::SecondPattern(release.values[index].clone()));
            }
            first.map(|(index, paths)| {
                paths.into_iter().map(|path| with_values_file(release, index, path)).collect()
            })
        }
    };
    Ok(expanded.unwrap_or_else(|| vec![source.clone()]))
}

/// Returns `None` if `path` is to be taken literally.
fn expand_path(
    loader: &ManifestLoader<'_>,
    tree: &FileTree,
    directory: &str,
    path: &str,
    target: PatternTarget,
) -> Option<BTreeSet<String>> {
    let pattern = SourcePattern::new(path)?;
    let literal = join_path(directory, path)?;
    let root = join_path(directory, pattern.prefix)?;
    let list = |tree: &FileTree| -> BTreeSet<String> {
        let matches =
            tree.files_in(&root).into_iter().filter(|file| *file != root).filter_map(|file| {
                let found = pattern.select(file[root.len()..].trim_start_matches('/'), target)?;
                let is_skipped = matches!(target, PatternTarget::Kustomization)
                    && is_component(&tree.read_lossy(file));
                (!is_skipped && !loader.is_excluded(file))
                    .then(|| format!("{}{found}", pattern.prefix))
            });
        matches.collect()
    };
    if tree.has_files_in(&literal) {
        return None;
    }
    let matches = list(tree);
    // A change may add the first match, or remove the last one.
    let has_any = |other: &FileTree| other.has_files_in(&literal) || !list(other).is_empty();
    let mut trees = std::iter::once(loader.head).chain(loader.base);
    (!matches.is_empty() || trees.any(has_any)).then_some(matches)
}

pub(crate) fn with_values_file(
    release: &HelmRelease,
    index: usize,
    path: String,
) -> ManifestSource {
    let mut release = release.clone();
    release.values[index] = path;
    ManifestSource::Helm(release)
}
