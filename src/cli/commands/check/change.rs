//! Loads the change to check: a branch, or the output of the user's own renderer.

use std::collections::HashSet;
use std::path::Path;

use cpcap_base::config::file::{Configuration, LandscapeConfig, NAME};
use cpcap_base::progress::Step;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_compare::changed_files::{ChangeReview, ChangedFile, Reach};
use cpcap_host::paths::matches_patterns;
use cpcap_host::{CliResult, Io};
use cpcap_input::exports::ExportRequest;
use cpcap_input::landscapes::{MovedTarget, Workspace};
use cpcap_input::prerendered::{RenderedPaths, load_rendered_outputs, parse_rendered_paths};
use cpcap_input::reader::InputReader;
use cpcap_input::repository::{FileTree, Repository, find_base};
use cpcap_input::runner::{Loader, RevisionManifests};
use cpcap_input::saved_reports::list_saved_reports;
use cpcap_input::{baseline, inputs};
use cpcap_ops::check::UnreadFile;
use cpcap_ops::check::policy::{PolicyEdits, list_policy_changes};

use super::args::{CheckArgs, CheckFormat};
use super::exports::ExportComparison;
use super::output;
use crate::cli::destination::Destination;

pub(super) struct LoadedChange {
    pub revisions: RevisionManifests,
    pub review: ChangeReview,
    pub unread_files: Vec<UnreadFile>,
    /// The name of the old revision.
    pub base_label: String,
    /// The name of the new revision, if it was rendered by the user.
    pub rendered_label: Option<String>,
    pub base_settings: Option<Configuration>,
    pub base_exports: Option<BaseExports>,
}

/// The exports of the base, if the change edits them.
pub(super) struct BaseExports {
    pub requests: Vec<ExportRequest>,
    /// An edited export, or else the configuration file.
    pub edited_file: String,
}

impl LoadedChange {
    /// Loads the paths of `--rendered`.
    pub(super) fn from_rendered(
        args: &CheckArgs,
        destinations: &[Destination<CheckFormat>],
        loader: &mut Loader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<Self> {
        let mut outputs = parse_rendered_paths(&args.rendered, &mut loader.reader, &io.cwd)?;
        let paths = outputs.iter().flat_map(|paths| [&*paths.old, &*paths.new]);
        output::reject_overwriting_rendered(destinations, &paths.collect::<Vec<_>>(), &io.cwd)?;
        let selected = &args.input.landscapes.landscape;
        let others: Vec<_> = outputs
            .extract_if(.., |paths| selected.is_some() && paths.landscape != *selected)
            .collect();
        let (revisions, mut review) = load_rendered_outputs(&outputs, &loader.reader, io)?;
        for paths in others {
            let loaded = load_rendered_outputs(std::slice::from_ref(&paths), &loader.reader, io);
            if !loaded.is_ok_and(|(_, other)| other.files.is_empty()) {
                review.unchecked_landscapes.extend(paths.landscape);
            }
        }
        let label = |side: fn(&RenderedPaths) -> &Path| {
            let names = outputs.iter().map(side).map(inputs::format_path);
            names.collect::<Vec<_>>().join(", ")
        };
        Ok(Self {
            revisions,
            review,
            unread_files: Vec::new(),
            base_label: label(|paths| &paths.old),
            rendered_label: Some(label(|paths| &paths.new)),
            base_settings: None,
            base_exports: None,
        })
    }

    /// Renders the merge base and the work tree.
    pub(super) fn from_branch(
        args: &CheckArgs,
        destinations: &[Destination<CheckFormat>],
        loader: &mut Loader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<Self> {
        let _step = Step::start("reading files");
        let reader = &loader.reader.clone();
        let cwd = io.cwd.clone();
        let repository = Repository::discover(&cwd)?;
        let revision = find_base(&repository, args.base.as_deref(), io)?;
        let base = revision.commit;
        let old = FileTree::from_commit(&repository, &base, args.input.max_file_size)?;
        let new = FileTree::from_work_tree(&repository, args.input.max_file_size)?;
        loader.ensure_memory_for(&new)?;

        let mut revisions = RevisionManifests {
            context_paths: reader.configured_context_paths(&cwd),
            are_complete: true,
            ..RevisionManifests::default()
        };
        let mut workspace =
            Workspace::new(Some(&old), &new, &cwd, reader, &mut revisions.sources, io);
        let plan = reader.exports();
        let deleted = ExportComparison::new(&old, &new, plan, &workspace, &cwd).list_deleted();
        workspace.ignore_paths(deleted);
        workspace.ignore_paths(list_saved_reports(&new, &old));
        revisions.context = workspace.take_context(&mut revisions.context_paths, &cwd)?;
        let outputs = destinations.iter().flat_map(|output| &output.file);
        workspace.ignore_files(args.settings.context.with.iter().chain(outputs), &cwd);
        revisions.landscapes = workspace.load_rendered(&[String::new()])?;
        let allows_templates =
            reader.config().is_some_and(|config| config.file.policy.allow_missing.templates);
        let mut review = workspace.review_change(&mut revisions.landscapes, allows_templates);
        if let Some(commits) = &revision.newer_commits {
            let target = MovedTarget {
                repository: &repository,
                commits,
                context_paths: reader.configured_context_paths(&cwd),
                cwd: &cwd,
                allows_templates,
            };
            workspace.note_newer_commits(&target, &mut revisions.landscapes, &revisions.context);
        }
        if let Some(branch) = &revision.missing_target {
            workspace.note_missing_target(branch, &mut revisions.landscapes, &revisions.context);
        }
        // Loading has paired the renamed landscapes, whose exports are compared too.
        let exports = ExportComparison::new(&old, &new, plan, &workspace, &cwd);
        let export_change = exports.compare();
        if let Some((config, _)) = &workspace.base_config {
            for landscape in &config.landscapes {
                let mut loaded = revisions.landscapes.iter();
                if loaded.any(|loaded| loaded.is_removed && loaded.name() == Some(&landscape.name))
                {
                    restore_landscape(&mut loader.reader, landscape, &exports);
                }
            }
        }
        let base_config = workspace.base_config.take();
        let candidates = find_unread_files(&review, &mut workspace, &new, reader, &cwd);
        output::reject_overwriting_inputs(destinations, &old, &cwd)?;

        let config_name = reader.config().map_or(NAME, |config| config.name());
        let edited = export_change.policy_changes.first();
        let base_exports = export_change.base_requests.map(|requests| BaseExports {
            requests,
            edited_file: edited.map_or(config_name, |change| &change.file).to_owned(),
        });
        let config_text = reader.config().map_or("", |config| config.text());
        let is_changed = |path: &&Path| {
            new.locate(path, &cwd).is_some_and(|path| !old.is_unchanged(&new, &path))
        };
        let baseline = baseline::configured_path(&args.settings, reader.config(), &cwd);
        let is_committed = |path| old.locate(path, &cwd).is_some_and(|path| old.contains(&path));
        let catalogs = loader
            .catalogs
            .iter()
            .filter(|file| is_committed(&file.path) && is_changed(&file.path.as_path()));
        let edits = PolicyEdits {
            config_name,
            config: base_config
                .as_ref()
                .map(|(_, text)| Revisions::new(text.as_str(), config_text)),
            baseline: baseline.as_deref().filter(is_changed),
            catalogs: catalogs.map(|file| file.name.as_str()).collect(),
            exports: export_change.policy_changes,
        };
        review.policy_changes.extend(list_policy_changes(edits));
        let base_settings = base_config.filter(|(_, text)| !text.is_empty());
        Ok(Self {
            unread_files: remove_loaded(candidates, &revisions),
            revisions,
            review,
            base_label: base.label,
            rendered_label: None,
            base_settings: base_settings.map(|(config, _)| config),
            base_exports,
        })
    }
}

/// Reads the changed files that no renderer has read, unless the user has left them out.
fn find_unread_files(
    review: &ChangeReview,
    workspace: &mut Workspace<'_>,
    tree: &FileTree,
    reader: &InputReader<'_>,
    cwd: &Path,
) -> Vec<UnreadFile> {
    if reader.options().landscapes.landscape.is_some() {
        return Vec::new();
    }
    let read = |file: &ChangedFile| {
        let path = tree.locate(&file.path, cwd).filter(|path| {
            let absolute = tree.root.join(path);
            matches!(file.reach, Reach::Unrelated(_))
                && !matches_patterns(reader.exclude(), &absolute)
                && !reader.exports().paths().contains(&absolute)
        })?;
        UnreadFile::new(&file.path, workspace.read_contents(&path)?)
    };
    review.files.iter().filter_map(read).collect()
}

fn remove_loaded(mut files: Vec<UnreadFile>, revisions: &RevisionManifests) -> Vec<UnreadFile> {
    let landscapes = revisions.landscapes.iter().chain([&revisions.context]);
    let loaded = landscapes.flat_map(|landscape| &landscape.new);
    let loaded: HashSet<_> = loaded.map(|input| revisions.sources.get(input.file).name()).collect();
    files.retain(|file| !loaded.contains(file.name.as_str()));
    files
}

/// Adds the settings and exports that the base has for a removed landscape.
fn restore_landscape(
    reader: &mut InputReader<'_>,
    landscape: &LandscapeConfig,
    exports: &ExportComparison<'_>,
) {
    let Some(mut config) = reader.config().map(|config| config.file.clone()) else {
        return;
    };
    config.landscapes.push(landscape.clone());
    *reader = reader.with_config(&config);
    let requests = &mut reader.exports_mut().requests;
    requests.extend(exports.list_former(&landscape.name));
    requests.stable_sort_by_key(|request| request.precedence);
}
