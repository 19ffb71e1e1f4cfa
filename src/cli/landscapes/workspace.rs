//! Decides what to load from one or two revisions, based on the flags and the configuration file.

use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::analysis::landscape::InputFile;
use crate::analysis::messages::pluralize;
use crate::base::config::file::{Configuration, LandscapeConfig, ManifestSource, NAME};
use crate::base::source::{InputGap, Source, Sources};
use crate::cli::flags::InputArgs;
use crate::cli::landscapes::error::RenderError;
use crate::cli::landscapes::gaps::{GapSearch, LoadMode};
use crate::cli::landscapes::inventory::names_gardener_kind;
use crate::cli::landscapes::loader::{LandscapeManifests, LoaderCache, ManifestLoader, SKIPPED};
use crate::cli::landscapes::render::RenderOptions;
use crate::cli::paths::normalize_path;
use crate::cli::process::ProcessLimits;
use crate::cli::reader::InputReader;
use crate::cli::repository::{FileTree, Repository, is_within};
use crate::cli::{CliError, CliResult, Io, settings};

const DEFAULT_RENDER_TIMEOUT: u32 = 120;

/// Lists the git work tree that contains `directory`, or else `directory` itself.
pub(in crate::cli) fn open_work_tree(directory: &Path, max_file_size: u64) -> CliResult<FileTree> {
    let directory = normalize_path(directory);
    if let Ok(repository) = Repository::discover(&directory) {
        let tree =
            FileTree::from_work_tree(&repository, max_file_size).map_err(CliError::operation)?;
        // The directory itself may be ignored.
        if tree
            .relative_path(&directory)
            .is_some_and(|path| !tree.files_in(&path).is_empty())
        {
            return Ok(tree);
        }
    }
    Ok(FileTree::from_directory(&directory, max_file_size))
}

/// A revision to load manifests from, and optionally an older one to compare it with.
pub(in crate::cli) struct Workspace<'a> {
    loader: ManifestLoader<'a>,
    args: &'a InputArgs,
    landscapes: &'a [LandscapeConfig],
    /// The directory of the configuration file, or the root if the file is outside the tree.
    config_directory: String,
    /// The configuration file as of the base revision, with its text.
    pub base_config: Option<(Configuration, String)>,
}

impl<'a> Workspace<'a> {
    /// File names are shown relative to `display_root`.
    pub fn new(
        (base, head): (Option<&'a FileTree>, &'a FileTree),
        display_root: &'a Path,
        reader: &'a InputReader<'a>,
        sources: &'a mut Sources,
        io: &Io<'_>,
    ) -> Self {
        let (args, config) = (reader.options(), reader.config());
        let config_file = match config {
            Some(config) => head.relative_path(&normalize_path(&io.cwd.join(config.name()))),
            None => (!args.file.no_config).then(|| NAME.to_owned()),
        };
        let exports = reader.exports().paths().iter();
        let options = RenderOptions {
            allow_remote: args.landscapes.allow_remote,
            limits: ProcessLimits {
                timeout: Duration::from_secs(
                    args.landscapes
                        .render_timeout
                        .unwrap_or(DEFAULT_RENDER_TIMEOUT)
                        .into(),
                ),
                max_output: args.max_file_size,
            },
            search_path: (io.env)("PATH"),
        };
        Self {
            loader: ManifestLoader {
                head,
                base,
                sources,
                display_root,
                exclude: reader.exclude(),
                ignored: exports
                    .filter_map(|path| head.relative_path(path))
                    .collect(),
                options,
                cache: LoaderCache::default(),
            },
            args,
            landscapes: reader.landscapes(),
            config_directory: config
                .and_then(|config| head.relative_path(&normalize_path(&config.dir)))
                .unwrap_or_default(),
            base_config: base
                .zip(config_file)
                .map(|(base, path)| parse_config(base.read_lossy(&path))),
        }
    }

    /// Loads the configured landscapes or, without any, what it finds in `directories`.
    pub fn load_rendered(&mut self, directories: &[String]) -> CliResult<Vec<LandscapeManifests>> {
        if let Some(name) = &self.args.landscapes.landscape {
            return Ok(vec![self.load_named(name)?]);
        }
        if self.landscapes.is_empty() {
            return Ok(vec![self.discover(directories)?]);
        }
        let mut loaded = Vec::new();
        for landscape in self.landscapes {
            loaded.push(self.load_landscape(landscape)?);
        }
        // If the base has no landscapes, all of its files counted, including those that are now gone.
        let is_new_section = self
            .base_config
            .as_ref()
            .is_none_or(|(config, _)| config.landscapes.is_empty());
        let directory = self.config_directory.clone();
        for tree in self.loader.trees() {
            if is_new_section || self.loader.is_head(tree) {
                self.find_gaps(tree, LoadMode::Configured, &directory, &[]);
            }
        }
        loaded[0].gaps.extend(self.loader.take_gaps());
        Ok(loaded)
    }

    /// Loads one configured landscape.
    pub fn load_named(&mut self, name: &str) -> CliResult<LandscapeManifests> {
        let landscape = self.find_landscape(name)?;
        self.load_landscape(landscape)
    }

    fn find_landscape(&self, name: &str) -> CliResult<&'a LandscapeConfig> {
        self.landscapes
            .iter()
            .find(|landscape| landscape.name == name)
            .ok_or_else(|| {
                let names: Vec<&str> = self
                    .landscapes
                    .iter()
                    .map(|landscape| landscape.name.as_str())
                    .collect();
                CliError::usage(match names.is_empty() {
                    true => format!("--landscape requires a `landscapes` section in {NAME}"),
                    false => format!(
                        "unknown landscape `{name}` (available: {})",
                        names.join(", ")
                    ),
                })
            })
    }

    fn load_landscape(&mut self, landscape: &LandscapeConfig) -> CliResult<LandscapeManifests> {
        let (loader, directory) = (&mut self.loader, &self.config_directory);
        let new = loader
            .load_landscape(loader.head, directory, landscape, false)
            .map_err(CliError::operation)?;
        // The base is rendered as it was defined then, because a changed source list is a change too.
        let mut previous = self
            .base_config
            .iter()
            .flat_map(|(config, _)| &config.landscapes);
        let previous = previous.find(|previous| previous.name == landscape.name);
        let old = match loader.base {
            Some(base) => loader
                .load_landscape(
                    base,
                    directory,
                    previous.unwrap_or(landscape),
                    previous.is_none(),
                )
                .map_err(CliError::operation)?,
            None => Vec::new(),
        };
        Ok(LandscapeManifests {
            config: Some(landscape.clone()),
            old,
            new,
            gaps: loader.take_gaps(),
            uses_flux: landscape
                .sources
                .iter()
                .any(|source| matches!(source, ManifestSource::Flux(_))),
        })
    }

    fn discover(&mut self, directories: &[String]) -> CliResult<LandscapeManifests> {
        let mut manifests = LandscapeManifests::default();
        for (tree, inputs) in self
            .loader
            .trees()
            .into_iter()
            .zip([&mut manifests.new, &mut manifests.old])
        {
            for directory in directories {
                inputs.extend(
                    self.loader
                        .discover(tree, directory)
                        .map_err(CliError::operation)?,
                );
                self.find_gaps(tree, LoadMode::Discovered, directory, &[]);
            }
            let mut seen = std::collections::HashSet::new();
            inputs.retain(|input| seen.insert(input.file));
        }
        manifests.gaps = self.loader.take_gaps();
        Ok(manifests)
    }

    /// Reads all manifests without rendering. Hidden directories are read only if they are `selected`.
    pub fn load_plain(&mut self, selected: &[String]) -> CliResult<LandscapeManifests> {
        let is_hidden = |path: &str| path.split('/').any(|part| part.starts_with('.'));
        let is_visible = |path: &str| {
            self.args.no_ignore
                || !is_hidden(path)
                || selected
                    .iter()
                    .any(|parent| is_within(path, parent) && !is_hidden(&path[parent.len()..]))
        };
        let (loader, mut manifests) = (&mut self.loader, LandscapeManifests::default());
        for (tree, inputs) in loader
            .trees()
            .into_iter()
            .zip([&mut manifests.new, &mut manifests.old])
        {
            let inventory = loader.inventory(tree, "");
            let mut paths = tree.manifests_in("");
            paths.extend(
                selected
                    .iter()
                    .map(String::as_str)
                    .filter(|path| tree.contains(path)),
            );
            paths.sort_unstable();
            paths.dedup();
            for path in paths {
                if selected.iter().any(|named| named == path) {
                    let input = loader.read(tree, path, true);
                    inputs.push(input.map_err(|reason| {
                        CliError::operation(RenderError::Unavailable(path.to_owned(), reason))
                    })?);
                } else if loader.is_excluded(path)
                    || inventory.is_in_chart(path) && tree.read_lossy(path).contains("{{")
                {
                    // A template is reported with its chart.
                } else if is_visible(path) {
                    inputs.extend(loader.read_or_skip(tree, path));
                } else if names_gardener_kind(&tree.read_lossy(path)) {
                    let is_blocking = selected.is_empty() && loader.is_changed(path);
                    loader
                        .add_gap(
                            path,
                            SKIPPED,
                            "was skipped: it is hidden",
                            "use --no-ignore",
                        )
                        .block_if(is_blocking);
                }
            }
            loader.add_embedded(inputs);
        }
        manifests.gaps = self.unrendered_files(selected);
        Ok(manifests)
    }

    /// Finds the patches, kustomizations, charts and values files that a plain comparison misses.
    pub fn unrendered_files(&mut self, selected: &[String]) -> Vec<InputGap> {
        for tree in self.loader.trees() {
            self.find_gaps(tree, LoadMode::Plain, "", selected);
        }
        self.loader.take_gaps()
    }

    fn find_gaps(&mut self, tree: &FileTree, mode: LoadMode, directory: &str, selected: &[String]) {
        let config_directory = &self.config_directory;
        self.loader.find_gaps(
            tree,
            GapSearch {
                mode,
                directory,
                config_directory,
                selected,
            },
        );
    }

    /// Notes that the target branch has moved. Call it before the landscapes are loaded.
    pub fn note_newer_commits(&mut self, newer_commits: Option<(String, usize)>) {
        if let Some((branch, count)) = newer_commits {
            let message = format!(
                "{branch} has moved: this branch is {} behind, so the result of the merge was not checked",
                pluralize(count, "commit")
            );
            let help = format!("rebase on {branch} or merge it, and run the check again");
            self.loader
                .add_note("", "check/target-moved", message, &help);
        }
    }

    /// Keeps untracked inputs and outputs that the command line names out of the landscapes.
    pub fn ignore_files<'p>(&mut self, paths: impl Iterator<Item = &'p PathBuf>, cwd: &Path) {
        let (head, base) = (self.loader.head, self.loader.base);
        let paths = paths.filter_map(|path| head.relative_path(&normalize_path(&cwd.join(path))));
        self.loader
            .ignored
            .extend(paths.filter(|path| base.is_none_or(|base| base.files_in(path).is_empty())));
    }

    /// Reads those `paths` that exist in the newer revision from both, and removes them from the list.
    pub fn take_context(
        &mut self,
        paths: &mut Vec<PathBuf>,
        cwd: &Path,
    ) -> CliResult<LandscapeManifests> {
        let (loader, mut found) = (&mut self.loader, Vec::new());
        paths.retain(|path| {
            let path = loader.head.relative_path(&normalize_path(&cwd.join(path)));
            let path = path.filter(|path| !loader.head.manifests_in(path).is_empty());
            path.map(|path| found.push(path)).is_none()
        });
        let mut context = LandscapeManifests::default();
        for (tree, inputs) in loader
            .trees()
            .into_iter()
            .zip([&mut context.new, &mut context.old])
        {
            let mut files: Vec<&str> = found
                .iter()
                .flat_map(|path| tree.manifests_in(path))
                .collect();
            files.sort_unstable();
            files.dedup();
            files.retain(|file| !loader.ignored.iter().any(|ignored| ignored == file));
            for path in files {
                loader.cache.loaded_paths.insert(path.to_owned());
                inputs.push(loader.read(tree, path, false).map_err(|reason| {
                    CliError::operation(RenderError::Unavailable(path.to_owned(), reason))
                })?);
            }
        }
        Ok(context)
    }
}

/// Parses an earlier revision of the configuration file. Invalid settings are ignored.
fn parse_config(text: String) -> (Configuration, String) {
    let mut sources = Sources::default();
    let file = sources.add(Source::new(NAME, &text));
    let (config, _) = settings::validate_config(InputFile { file, fault: None }, &sources);
    (config.unwrap_or_default(), text)
}
