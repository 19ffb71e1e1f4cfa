//! Loads both sides of a comparison, from git or from two paths.

use std::collections::BTreeSet;
use std::path::PathBuf;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::coverage::UNRENDERED;
use cpcap_base::source::{FileId, GapEffect};
use cpcap_host::paths::{identify_path, normalize_path};
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::inputs::absolute_name;
use cpcap_input::landscapes::{Workspace, has_hidden_input, is_overlay, list_possible_users};
use cpcap_input::reader::InputReader;
use cpcap_input::repository::{Commit, FileTree, Repository};
use cpcap_input::runner::{ComparedPaths, Loader, RevisionManifests, describe_failed_build};

use crate::cli::commands::diff::args::DiffArgs;

#[derive(Default)]
pub(super) struct DiffInputs {
    pub revisions: RevisionManifests,
    /// The files to compare. `None` means all.
    pub selected: Option<BTreeSet<FileId>>,
    /// Whether a revision has more than the plain manifests that were read.
    has_hidden_input: bool,
}

impl DiffInputs {
    /// Replaces `loader` with one that renders, if the plain files do not show the whole change.
    pub(crate) fn load(
        args: &DiffArgs,
        loader: &mut Loader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<Self> {
        let inputs = Self::read(args, loader, io)?;
        if (inputs.has_hidden_input || inputs.has_unrendered_source())
            && let Some(building) = loader.discovering(io)
        {
            match Self::read(args, &building, io) {
                Ok(built) => {
                    *loader = building;
                    return Ok(built);
                }
                Err(error) => loader.reader.report_unrendered(&describe_failed_build(&error)),
            }
        }
        Ok(inputs)
    }

    fn read(args: &DiffArgs, loader: &Loader<'_>, io: &mut Io<'_>) -> CliResult<Self> {
        let mut inputs = Self::default();
        let reader = &loader.reader;
        // Configured context is read from the revision if it exists there; `--with` always from disk.
        inputs.revisions.context_paths = reader.configured_context_paths(&io.cwd);
        inputs.revisions.are_complete = reader.renders();
        match &args.git {
            Some(range) => inputs.load_git(range, &args.paths, loader, io)?,
            None => inputs.load_paths(&args.paths, loader, io)?,
        }
        Ok(inputs)
    }

    fn has_unrendered_source(&self) -> bool {
        let mut gaps = self.revisions.landscapes.iter().flat_map(|landscape| &landscape.gaps);
        gaps.any(|gap| gap.code.name == UNRENDERED.name && gap.effect != GapEffect::Note)
    }

    fn load_git(
        &mut self,
        range: &str,
        paths: &[PathBuf],
        loader: &Loader<'_>,
        io: &Io<'_>,
    ) -> CliResult<()> {
        let reader = &loader.reader;
        let repository = Repository::discover(&io.cwd)?;
        let (base, head) = resolve_range(&repository, range)?;
        let limit = reader.options().max_file_size;
        let old = FileTree::from_commit(&repository, &base, limit)?;
        let new = match &head {
            Some(head) => FileTree::from_commit(&repository, head, limit)?,
            None => FileTree::from_work_tree(&repository, limit)?,
        };
        loader.ensure_memory_for(&new)?;
        let revisions =
            format!("{} or {}", base.label, new.label.as_deref().unwrap_or("the work tree"));
        let mut selected = Vec::new();
        for path in paths {
            let name = path.display().to_string();
            let Some(path) = new.locate(path, &io.cwd) else {
                return Err(CliError::usage(format!("{name} is outside the repository")));
            };
            if !old.has_files_in(&path) && !new.has_files_in(&path) {
                let is_revision = head.is_none() && repository.resolve(&name).is_ok();
                let hint = if is_revision {
                    format!("; did you mean `{range}..{name}`?")
                } else {
                    String::new()
                };
                return Err(CliError::input(format!("{name} does not exist in {revisions}{hint}")));
            }
            selected.push(path);
        }
        let mut workspace = Workspace::new(
            Some(&old),
            &new,
            &repository.root,
            reader,
            &mut self.revisions.sources,
            io,
        );
        let mut context = workspace.take_context(&mut self.revisions.context_paths, &io.cwd)?;
        if reader.renders() {
            self.revisions.landscapes = workspace.load_rendered(&[String::new()])?;
        } else {
            let manifests = workspace.load_plain(&selected)?;
            for inputs in [&mut context.old, &mut context.new] {
                *inputs = manifests.additional_context(inputs, &self.revisions.sources);
            }
            let sides = [(&old, &manifests.old), (&new, &manifests.new)];
            self.has_hidden_input = sides.into_iter().any(|(tree, inputs)| {
                let read = inputs.iter().map(|input| self.revisions.sources.get(input.file));
                has_hidden_input(tree, &read.collect::<Vec<_>>(), true, reader)
            });
            self.revisions.landscapes = vec![manifests];
        }
        self.revisions.context = context;
        self.select(selected.iter().map(|path| new.root.join(path)));
        Ok(())
    }

    /// Limits the comparison to what the absolute `paths` are or feed.
    fn select(&mut self, paths: impl IntoIterator<Item = PathBuf>) {
        for path in paths {
            for landscape in &self.revisions.landscapes {
                self.selected
                    .get_or_insert_default()
                    .extend(landscape.files_in(&path, &self.revisions.sources));
            }
        }
        if let Some(files) = self.selected.as_ref().filter(|files| !files.is_empty()) {
            let is_selected = |input: &InputFile| files.contains(&input.file);
            self.revisions.landscapes.retain(|landscape| {
                !landscape.gaps.is_empty()
                    || landscape.old.iter().chain(&landscape.new).any(is_selected)
            });
        }
    }

    fn load_paths(
        &mut self,
        paths: &[PathBuf],
        loader: &Loader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let [old, new] = paths else {
            return Err(CliError::usage(
                "expected two files or directories, OLD and NEW, or --git BASE...HEAD",
            ));
        };
        let reader = &loader.reader;
        let options = reader.options();
        let cwd = io.cwd.clone();
        let roots = [old, new].map(|path| identify_path(&cwd, path));
        let list = |root| FileTree::from_directory(root, options.max_file_size);
        let trees = match &roots {
            [old, new] if old.is_dir() && new.is_dir() => Some([list(old)?, list(new)?]),
            _ => None,
        };
        if let Some([old, new]) = &trees
            && reader.renders_any_path()
            && are_checkouts([old, new], reader, io)?
        {
            let mut workspace =
                Workspace::new(Some(old), new, &cwd, reader, &mut self.revisions.sources, io);
            self.revisions.landscapes = workspace.load_rendered(&[String::new()])?;
            return Ok(());
        }
        let ComparedPaths { revisions, is_rendered, selected, failure } =
            loader.read_compared_paths(&paths[..1], &paths[1..], io)?;
        if let Some(failure) = failure {
            return Err(CliError::input(failure.to_string()));
        }
        if options.landscapes.is_requested()
            && !is_rendered
            && revisions.landscapes[0].name.is_none()
        {
            return Err(CliError::usage(
                "--render and --landscape require --git, two checkouts, or paths that are part of a landscape or an overlay",
            ));
        }
        self.revisions = revisions;
        self.select(selected.map(PathBuf::from));
        if let Some([old, new]) = &trees
            && !is_rendered
        {
            let mut workspace =
                Workspace::new(Some(old), new, &cwd, reader, &mut self.revisions.sources, io);
            self.revisions.landscapes[0].gaps = workspace.unrendered_files(&[]);
        }
        Ok(())
    }
}

/// Whether two directories can each be rendered on their own, and are no parts of one repository.
fn are_checkouts(trees: [&FileTree; 2], reader: &InputReader<'_>, io: &Io<'_>) -> CliResult<bool> {
    if trees.into_iter().any(is_overlay) {
        return Ok(false);
    }
    let Some(config) = reader.config().filter(|_| !reader.landscapes().is_empty()) else {
        return Ok(true);
    };
    let root = normalize_path(&config.dir);
    if trees.iter().any(|tree| root.starts_with(&tree.root)) {
        return Ok(true);
    }
    let mut files = Vec::new();
    for tree in trees {
        files
            .extend(tree.files_in("").into_iter().map(|path| absolute_name(&tree.root.join(path))));
    }
    let files: Vec<&str> = files.iter().map(String::as_str).collect();
    Ok(list_possible_users(reader, &files, io)?.is_empty())
}

/// Resolves `A..B`, `A...B` or `A` as `git diff` does. A head of `None` is the work tree.
fn resolve_range(repository: &Repository, range: &str) -> CliResult<(Commit, Option<Commit>)> {
    let sides = range.split_once("...").or_else(|| range.split_once(".."));
    let base = sides.map_or(range, |(base, _)| base);
    // An unset shell variable must not compare a revision with itself.
    if base.is_empty() {
        return Err(CliError::usage(
            "--git: the base is empty; expected a range such as `origin/main...HEAD`",
        ));
    }
    let mut base = repository.resolve(base)?;
    let Some((_, head)) = sides else {
        if !repository.has_work_tree()? {
            return Err(CliError::usage(format!(
                "--git: there is no work tree to compare with; specify two revisions, such as `{range}..HEAD`"
            )));
        }
        return Ok((base, None));
    };
    let head = repository.resolve(if head.is_empty() { "HEAD" } else { head })?;
    if range.contains("...") {
        base = repository.merge_base(&base, &head)?;
    }
    Ok((base, Some(head)))
}
