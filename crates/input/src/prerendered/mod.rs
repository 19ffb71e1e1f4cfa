//! Loads two revisions that the user's own tool has rendered: `check --rendered OLD NEW`.

mod arguments;
mod listing;
mod pairing;

use std::path::Path;

use cpcap_base::coverage::UNREAD_EDIT;
use cpcap_base::source::{InputGap, Source, Sources};
use cpcap_base::text::Substitution;
use cpcap_compare::changed_files::{ChangeReview, ChangedFile, FileRole, Obstacle, Reach};
use cpcap_host::paths::resolve_argument;
use cpcap_host::{CliError, CliResult, Io};

use crate::flags::InputArgs;
use crate::inputs;
use crate::landscapes::{LandscapeManifests, find_added_suppressions, has_nested_object};
use crate::reader::InputReader;
use crate::runner::RevisionManifests;

pub use arguments::{RenderedPaths, parse_rendered_paths};

use listing::OutputListing;
use pairing::{RenderedOutput, pair_files};

/// Reads the outputs. Those of the same landscape are combined.
pub fn load_rendered_outputs(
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
    let sources = &mut revisions.sources;
    let landscapes = &mut revisions.landscapes;
    sources.mark_as_revisions();
    for paths in outputs {
        let limit = reader.options().max_file_size;
        let old_listing = OutputListing::new(&paths.old, limit, &io.cwd)?;
        let new_listing = OutputListing::new(&paths.new, limit, &io.cwd)?;
        let old = read_output(&paths.old, &old_listing, reader, sources, io)?;
        let new = read_output(&paths.new, &new_listing, reader, sources, io)?;
        let mut paired = pair_files(&old, &new, sources);
        // A changed manifest is reported with its syntax error.
        let is_manifest =
            |file: &ChangedFile| matches!(file.reach, Reach::Reached(FileRole::Manifest));
        if !new.has_readable_objects() && !paired.changed.iter().any(is_manifest) {
            return Err(report_missing_objects(&paths.new));
        }
        paired.changed.extend(old_listing.list_unread_changes(&new_listing));
        paired.changed.extend(new_listing.list_unread_changes(&old_listing));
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
        landscape.gaps.extend(paired.changed.iter().filter_map(|file| note_unread(file, sources)));
        review.files.extend(paired.changed);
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
    listing: &OutputListing,
    reader: &InputReader<'_>,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<RenderedOutput> {
    let options = InputArgs { no_ignore: true, ..reader.options().clone() };
    let absolute = resolve_argument(&io.cwd, path);
    let reader = reader.with_options(&options);
    let (files, failures) = reader.read_context(&listing.paths, sources, io);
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
        if !source.lacks_synchronized_entries {
            source.substitution = Substitution::Decryption;
        }
        sources.reuse(input.file, source);
    }
    let output = RenderedOutput::new(&absolute, &files, sources);
    if !output.has_objects() {
        return Err(report_missing_objects(path));
    }
    Ok(output)
}

fn report_missing_objects(path: &Path) -> CliError {
    CliError::input(format!(
        "--rendered: {} has no CloudProfile, NamespacedCloudProfile or Shoot; check that it was \
         rendered",
        inputs::format_path(path)
    ))
}

fn note_unread(file: &ChangedFile, sources: &mut Sources) -> Option<InputGap> {
    let Reach::Unreached(Obstacle::Unread { line, problem }) = &file.reach else {
        return None;
    };
    let source = sources.add(Source::new(&file.path, "\n".repeat(line - 1)));
    let message = format!("{} {problem}", file.path);
    let help = "make your renderer write only plain manifests to its output";
    Some(InputGap::note(source, *line, UNREAD_EDIT, message, help))
}
