//! Renders landscapes as they would be after an edit, without writing it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::base::source::{Source, Sources};
use crate::host::{CliResult, Io};
use crate::sources::landscapes::LandscapeManifests;
use crate::sources::landscapes::workspace::{Workspace, open_work_tree};
use crate::sources::reader::InputReader;
use crate::sources::repository::FileTree;

/// The manifests of a landscape.
#[derive(Default)]
pub(crate) struct RenderedLandscape {
    /// The manifests by [`Source::path`]. Of several objects with the same name, the last one counts.
    pub manifests: BTreeMap<String, Source>,
    /// The real paths of the files that were read or rendered.
    inputs: BTreeSet<String>,
}

impl RenderedLandscape {
    /// Returns the text of a manifest, which is empty if there is none at `path`.
    pub(crate) fn text(&self, path: &str) -> &str {
        self.manifests.get(path).map_or("", Source::text)
    }
}

pub(crate) struct LandscapePreview<'a> {
    reader: &'a InputReader<'a>,
    tree: FileTree,
}

impl<'a> LandscapePreview<'a> {
    /// Opens the repository that `manifest` was rendered from.
    pub(crate) fn new(
        reader: &'a InputReader<'a>,
        manifest: &Source,
        cwd: &Path,
    ) -> CliResult<Self> {
        let config = reader.config().filter(|_| !reader.landscapes().is_empty());
        let elsewhere = Path::new(manifest.path()).parent().filter(|path| !path.starts_with(cwd));
        let start = config.map(|config| config.dir.as_path()).or(elsewhere).unwrap_or(cwd);
        let tree = open_work_tree(start, reader.options().max_file_size)?;
        Ok(Self { reader, tree })
    }

    /// Returns the names of all landscapes, whichever the command line selects.
    pub(crate) fn names(&self, io: &Io<'_>) -> CliResult<Vec<Option<String>>> {
        Ok(match self.reader.landscapes() {
            [] => {
                let landscapes = self.discover(&self.tree, &mut Sources::default(), io)?;
                landscapes.into_iter().map(|landscape| landscape.name).collect()
            }
            configs => configs.iter().map(|config| Some(config.name.clone())).collect(),
        })
    }

    /// Loads what `--render` finds anywhere in the repository.
    fn discover(
        &self,
        tree: &FileTree,
        sources: &mut Sources,
        io: &Io<'_>,
    ) -> CliResult<Vec<LandscapeManifests>> {
        let mut options = self.reader.options().clone();
        options.landscapes.landscape = None;
        let reader = self.reader.with_options(&options);
        Workspace::new(None, tree, &io.cwd, &reader, sources, io).load_rendered(&[String::new()])
    }

    /// Loads a landscape in which the `edited` files have new contents.
    pub(crate) fn render<'s>(
        &self,
        name: Option<&str>,
        edited: impl Iterator<Item = (&'s Source, &'s str)>,
        io: &Io<'_>,
    ) -> CliResult<RenderedLandscape> {
        let mut tree = self.tree.clone();
        for (source, text) in edited {
            let path = tree.relative_path(Path::new(source.path()));
            if let Some(path) = path.filter(|path| tree.contains(path)) {
                tree = tree.with_contents(&path, source.encoding().encode(text).to_vec());
            }
        }
        let mut sources = Sources::default();
        let mut loaded = match name.filter(|_| !self.reader.landscapes().is_empty()) {
            Some(name) => vec![
                Workspace::new(None, &tree, &io.cwd, self.reader, &mut sources, io)
                    .load_named(name)?,
            ],
            None => self.discover(&tree, &mut sources, io)?,
        };
        loaded.retain(|landscape| landscape.name() == name);
        let mut rendered = RenderedLandscape::default();
        for input in loaded.iter().flat_map(|landscape| &landscape.new) {
            let source = sources.get(input.file);
            rendered.manifests.insert(source.path().to_owned(), source.clone());
        }
        for (_, source) in sources.iter() {
            let path = tree.relative_path(Path::new(source.path()));
            rendered.inputs.extend(path.map(|path| tree.real_path(&path).to_owned()));
        }
        Ok(rendered)
    }

    /// Whether a landscape reads `file`, directly or through a symbolic link.
    pub(crate) fn is_input(&self, landscape: &RenderedLandscape, file: &Source) -> bool {
        let path = self.tree.relative_path(Path::new(file.path()));
        path.is_some_and(|path| landscape.inputs.contains(self.tree.real_path(&path)))
    }
}
