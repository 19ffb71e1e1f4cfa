//! Renders the paths of `--old` and the two sides of `diff` as if they were arguments.

use std::collections::HashSet;
use std::path::PathBuf;
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::{Source, Sources};
use cpcap_host::paths::{identify_path, normalize_path};
use cpcap_host::{CliError, CliResult, Io};

use super::arguments::may_have_objects;
use super::named_files::add_own_landscapes;
use super::unapplied::find_patch;
use super::{LoadedInputs, Loader, RevisionManifests};
use crate::inputs::UnreadablePath;
use crate::landscapes::{
    LandscapeManifests, LandscapeQuery, PathRole, is_partial_object, parse_documents,
    select_landscapes,
};

/// The two sides of `diff`, with the context.
pub struct ComparedPaths {
    pub revisions: RevisionManifests,
    /// Whether a side has been replaced with the output of a renderer.
    pub is_rendered: bool,
    /// The absolute path of the compared file, if the revisions are those of the whole repository.
    pub selected: Option<String>,
    /// The first side that cannot be read.
    pub failure: Option<UnreadablePath>,
}

impl<'a> Loader<'a> {
    /// Replaces the old files with the manifests that they render, if there are any.
    pub(super) fn render_old(
        &self,
        loaded: &mut LoadedInputs<'a>,
        paths: &[PathBuf],
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        if loaded.old.is_empty() {
            return Ok(());
        }
        let mut side = LoadedInputs {
            primary: loaded.old.clone(),
            context: Vec::new(),
            stdin: None,
            ..loaded.clone()
        };
        let rendered = self.render_side(&mut side, paths, PathRole::OldRevision, io)?;
        loaded.has_render_messages = side.has_render_messages;
        if let Some(rendered) = rendered {
            loaded.old = rendered.primary;
            loaded.sources.add_files_of(&rendered.sources);
        }
        Ok(())
    }

    /// Reads and renders both sides. Unless each of them is then complete, both stay as they are written.
    pub fn read_compared_paths(
        &self,
        old_paths: &[PathBuf],
        new_paths: &[PathBuf],
        io: &mut Io<'_>,
    ) -> CliResult<ComparedPaths> {
        let mut sources = Sources::default();
        let (old_files, old_failures) = self.reader.read_old(old_paths, &mut sources, io);
        let (new_files, new_failures) = self.reader.read(new_paths, &mut sources, io);
        let with = [self.reader.configured_context_paths(&io.cwd), self.with.clone()].concat();
        let (context, context_failures) = self.reader.read_context(&with, &mut sources, io);
        let failure = old_failures.into_iter().chain(new_failures).next();
        let written = LoadedInputs {
            old: old_files,
            primary: new_files,
            context,
            ..self.without_files(sources, Vec::new())
        };
        if failure.is_none()
            && let Some((mut revisions, path)) = self.compare_with_copy(&written, io)?
        {
            let compared = [&written.old[..], &written.primary].concat();
            let compared = list_paths(&compared, &written.sources);
            let mut context = written.context.clone();
            context.retain(|input| !compared.contains(written.sources.get(input.file).path()));
            revisions.read_context = Some((context, context_failures));
            return Ok(ComparedPaths {
                revisions,
                is_rendered: true,
                selected: Some(path),
                failure,
            });
        }
        let rendered = match failure {
            Some(_) => None,
            None => self.render_sides(&written, old_paths, new_paths, io)?,
        };
        if rendered.is_none()
            && let Some(patch) = find_compared_patch(&written)
        {
            return Err(CliError::usage(format!(
                "{} is a Kustomize patch, and the other file is not a complete manifest either; to \
                 see what an edit of a patch does, run `cpcap check`",
                patch.name()
            )));
        }
        let is_rendered = rendered.as_ref().is_some_and(|rendered| {
            rendered.old != written.old
                || !written.primary.iter().all(|input| rendered.primary.contains(input))
        });
        let loaded = rendered.unwrap_or(written);
        let manifests = LandscapeManifests {
            name: loaded.landscape,
            old: loaded.old,
            new: loaded.primary,
            units: Arc::clone(&loaded.sources.units),
            ..LandscapeManifests::default()
        };
        let revisions = RevisionManifests {
            sources: loaded.sources,
            landscapes: vec![manifests],
            read_context: Some((loaded.context, context_failures)),
            are_complete: self.reader.renders(),
            ..RevisionManifests::default()
        };
        Ok(ComparedPaths { revisions, is_rendered, selected: None, failure })
    }

    fn render_sides(
        &self,
        written: &LoadedInputs<'a>,
        old_paths: &[PathBuf],
        new_paths: &[PathBuf],
        io: &mut Io<'_>,
    ) -> CliResult<Option<LoadedInputs<'a>>> {
        if !self.reader.renders() {
            return Ok(None);
        }
        let mut loaded = written.clone();
        let compared = list_paths(&loaded.primary, &written.sources);
        loaded.context.retain(|input| !compared.contains(written.sources.get(input.file).path()));
        self.render_old(&mut loaded, old_paths, io)?;
        if !is_complete(&loaded.old, &loaded.sources) {
            return Ok(None);
        }
        let loaded =
            self.render_side(&mut loaded, new_paths, PathRole::NewRevision, io)?.unwrap_or(loaded);
        if !is_complete(&loaded.primary, &loaded.sources) {
            return Ok(None);
        }
        let is_one_rendered = (loaded.old == written.old) != (loaded.primary == written.primary);
        let sides = [&loaded.old[..], &loaded.primary].concat();
        if is_one_rendered && let Some(patch) = find_partial_object(&sides, &loaded.sources) {
            io.complain(&format!(
                "note: {} is not a complete manifest and was not rendered, so the other path was not either",
                patch.name()
            ));
            return Ok(None);
        }
        let is_same_source = loaded.old != written.old
            && list_paths(&loaded.old, &loaded.sources)
                == list_paths(&loaded.primary, &loaded.sources)
            && list_inputs(&loaded.old, &loaded.sources)
                == list_inputs(&loaded.primary, &loaded.sources);
        if is_same_source && list_paths(&written.old, &written.sources) != compared {
            io.complain(
                "note: both paths are inputs of the same source, so they were not rendered",
            );
            return Ok(None);
        }
        Ok(Some(loaded))
    }

    /// Returns `None` if the primary files of `side` are read as they are.
    fn render_side(
        &self,
        side: &mut LoadedInputs<'a>,
        paths: &[PathBuf],
        role: PathRole,
        io: &mut Io<'_>,
    ) -> CliResult<Option<LoadedInputs<'a>>> {
        if let Some(config) = self.reader.config()
            && !self.reader.landscapes().is_empty()
        {
            // A whole checkout is compared with another one, of which the settings list no file.
            let root = normalize_path(&config.dir);
            if paths.iter().any(|path| root.starts_with(identify_path(&io.cwd, path))) {
                return Ok(None);
            }
            let rendered = add_own_landscapes(side, role, &self.request, io)?;
            if let Some(mut landscapes) = rendered {
                return Ok(landscapes.pop());
            }
        }
        let has_patch = self.reader.landscapes().is_empty()
            && find_patch(&side.primary, &side.sources, &|_| true).is_some();
        if !side.reader.finds_sources() && !has_patch {
            return Ok(None);
        }
        let overlays: Vec<PathBuf> =
            paths.iter().filter_map(|path| self.find_overlays(path, io)).collect();
        if overlays.is_empty() {
            return Ok(None);
        }
        let reader = self.reader.without_landscapes().discovering();
        let query = LandscapeQuery { paths: &overlays, ..LandscapeQuery::default() };
        // A source that does not render leaves the files as they are.
        let rendered = match select_landscapes(&reader, query, side.sources.clone(), io) {
            Ok(rendered) => rendered,
            Err(error) => {
                self.reader.report_unrendered(&error.to_string());
                side.has_render_messages = true;
                None
            }
        };
        let Some(rendered) = rendered else { return Ok(None) };
        let [landscape] = &rendered.landscapes[..] else { return Ok(None) };
        let mut primary = landscape.new.clone();
        primary.extend(landscape.additional_context(&side.primary, &rendered.sources));
        Ok(Some(LoadedInputs { primary, sources: rendered.sources, ..side.clone() }))
    }
}

/// Whether the files are manifests, or empty. Otherwise, the objects of the other side would seem to be added or removed.
fn is_complete(inputs: &[InputFile], sources: &Sources) -> bool {
    let texts = || inputs.iter().map(|input| sources.get(input.file).text());
    let is_empty = || texts().flat_map(parse_documents).all(|document| document.is_null());
    (texts().any(may_have_objects) || is_empty())
        && find_patch(inputs, sources, &|_| true).is_none()
}

/// Returns the patch if one side is a Kustomize patch, and the other one is no whole object either.
fn find_compared_patch<'l>(loaded: &'l LoadedInputs<'_>) -> Option<&'l Source> {
    for side in [&loaded.old, &loaded.primary] {
        if side.len() != 1 || find_partial_object(side, &loaded.sources).is_none() {
            return None;
        }
    }
    find_patch(&[loaded.old[0], loaded.primary[0]], &loaded.sources, &|_| true)
}

/// Finds a patch that no kustomization lists, such as an earlier copy of one.
fn find_partial_object<'s>(inputs: &[InputFile], sources: &'s Sources) -> Option<&'s Source> {
    inputs.iter().map(|input| sources.get(input.file)).find(|source| {
        source.rendered_from().is_none()
            && parse_documents(source.text()).iter().any(is_partial_object)
    })
}

fn list_paths<'s>(inputs: &[InputFile], sources: &'s Sources) -> HashSet<&'s str> {
    inputs.iter().map(|input| sources.get(input.file).path()).collect()
}

/// Lists the paths of the files from which manifests are rendered.
fn list_inputs<'s>(manifests: &[InputFile], sources: &'s Sources) -> HashSet<&'s str> {
    let origins = manifests.iter().filter_map(|input| sources.get(input.file).rendered_from());
    origins.flatten().map(|file| sources.get(*file).path()).collect()
}
