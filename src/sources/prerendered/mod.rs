//! Loads two revisions that the user's own tool has rendered: `check --rendered OLD NEW`.

mod arguments;
mod pairing;

use std::path::{Path, PathBuf};

use crate::base::model::object::GROUP;
use crate::base::source::{Sources, Substitution};
use crate::host::{CliError, CliResult, Io};
use crate::ops::changed_files::ChangeReview;
use crate::sources::flags::InputArgs;
use crate::sources::inputs;
use crate::sources::landscapes::{
    LandscapeManifests, find_added_suppressions, has_nested_object, has_object_document,
};
use crate::sources::reader::InputReader;
use crate::sources::runner::RevisionManifests;

pub(crate) use arguments::{RenderedPaths, parse_rendered_paths};

use pairing::{RenderedOutput, pair_files};

/// Reads the outputs. Those of the same landscape are combined.
pub(crate) fn load_rendered_outputs(
    outputs: &[RenderedPaths],
    reader: &InputReader<'_>,
    io: &mut Io<'_>,
) -> CliResult<(RevisionManifests, ChangeReview)> {
    let mut revisions = RevisionManifests {
        context_paths: reader.configured_context_paths(&io.cwd),
        are_complete: true,
        ..RevisionManifests::default()
    };
    let mut review = ChangeReview::default();
    let (sources, landscapes) = (&mut revisions.sources, &mut revisions.landscapes);
    sources.mark_as_revisions();
    for paths in outputs {
        let old = read_output(&paths.old, reader, sources, io)?;
        let new = read_output(&paths.new, reader, sources, io)?;
        let paired = pair_files(&old, &new, sources);
        review.files.extend(paired.changed);
        let known = landscapes.iter().position(|landscape| landscape.name == paths.landscape);
        let position = known.unwrap_or(landscapes.len());
        if known.is_none() {
            landscapes.push(LandscapeManifests {
                name: paths.landscape.clone(),
                ..LandscapeManifests::default()
            });
        }
        let landscape = &mut landscapes[position];
        // Without a name, the subdirectories may be separate landscapes, as in a repository.
        if landscape.name.is_some() {
            let files = paired.new.iter().map(|input| input.file);
            landscape.deployed_together.extend(files);
        }
        landscape.old.extend(paired.old);
        landscape.new.extend(paired.new);
    }
    for landscape in &*landscapes {
        let added = find_added_suppressions(landscape, sources);
        review.policy_changes.extend(added);
    }
    Ok((revisions, review))
}

/// Reads one side. All of it is deployed, so neither `exclude` nor `.gitignore` applies.
fn read_output(
    path: &Path,
    reader: &InputReader<'_>,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<RenderedOutput> {
    let options = InputArgs { no_ignore: true, ..reader.options().clone() };
    let absolute = io.cwd.join(path);
    let paths = match absolute.is_dir() {
        true => list_search_paths(path, options.max_file_size, &io.cwd),
        false => vec![path.to_owned()],
    };
    let reader = reader.with_options(&options);
    let (files, failures) = reader.read_context(&paths, sources, io);
    if let Some(failure) = failures.first() {
        return Err(CliError::input(failure.to_string()));
    }
    for input in &files {
        let mut source = sources.get(input.file).clone();
        if has_nested_object(source.text()) {
            return Err(CliError::input(format!(
                "--rendered: {} has a Gardener object inside another value; write the objects as \
                 YAML documents or as a `List`",
                source.name()
            )));
        }
        // The output is final, so a remaining placeholder reaches the API server as text.
        source.substitution = Substitution::Decryption;
        sources.reuse(input.file, source);
    }
    let output = RenderedOutput::new(&absolute, &files, sources);
    if !output.has_objects() {
        return Err(CliError::input(format!(
            "--rendered: {} has no CloudProfile, NamespacedCloudProfile or Shoot; check that it \
             was rendered",
            inputs::format_path(path)
        )));
    }
    Ok(output)
}

/// Returns the directory if it has YAML or JSON files, and its manifests with other names.
fn list_search_paths(directory: &Path, limit: u64, cwd: &Path) -> Vec<PathBuf> {
    let files = inputs::find_files(directory, cwd).unwrap_or_default();
    let is_manifest = |path: &Path| {
        let bytes = inputs::read_path(path, limit);
        bytes.is_ok_and(|bytes| {
            let text = String::from_utf8_lossy(&bytes);
            // A file with another extension may be a log or a script that only quotes an object.
            match path.extension() {
                Some(_) => has_object_document(&text),
                None => text.contains(GROUP),
            }
        })
    };
    let mut paths = Vec::new();
    for (name, path) in &files {
        if !inputs::has_manifest_extension(path) && path.is_file() && is_manifest(path) {
            paths.push(PathBuf::from(name));
        }
    }
    let mut found = files.iter();
    if paths.is_empty() || found.any(|(_, path)| inputs::has_manifest_extension(path)) {
        paths.push(directory.to_owned());
    }
    paths
}
