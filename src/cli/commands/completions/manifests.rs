//! Reads and renders the manifests whose names are completed.

use std::path::PathBuf;
use std::time::Duration;

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_host::Io;
use cpcap_host::cutoff::with_cutoff;
use cpcap_host::paths::identify_path;
use cpcap_input::landscapes::{JobFilter, LandscapePart, load_parts, open_listed_tree};
use cpcap_input::reader::InputReader;

use super::command_line::CommandLine;

/// How long all renderers together may take, because the user is waiting.
const MAX_RENDER_TIME: Duration = Duration::from_secs(2);

pub(super) const PROFILE_KINDS: [ObjectKind; 2] =
    [ObjectKind::CloudProfile, ObjectKind::NamespacedCloudProfile];

/// Reads `paths`, and adds the objects of the `kinds` that the listed sources render in time.
pub(super) fn read_manifests(
    line: &CommandLine,
    paths: &[PathBuf],
    kinds: &[ObjectKind],
    reader: &InputReader<'_>,
    io: &mut Io<'_>,
) -> (Sources, Vec<InputFile>) {
    let mut sources = Sources::default();
    let (mut plain, _) = reader.read(paths, &mut sources, io);
    let paths: Vec<PathBuf> = paths.iter().map(|path| identify_path(&line.cwd, path)).collect();
    if !reader.lists_rendered_sources()
        || paths.iter().all(|path| path.is_file()) && has_kind(&plain, kinds[0], &sources)
    {
        return (sources, plain);
    }
    let started = line.started;
    let is_over = Box::new(move || started.elapsed() >= MAX_RENDER_TIME);
    let parts = with_cutoff(is_over, || render(&paths, kinds, reader, &mut sources, io));

    let is_named = |part: &LandscapePart| {
        paths.iter().any(|path| !part.manifests.files_in(path, &sources).is_empty())
    };
    let mut rendered = Vec::new();
    for part in parts.iter().filter(|part| is_named(part)) {
        plain = part.manifests.additional_context(&plain, &sources);
        rendered.extend(&part.manifests.new);
    }
    rendered.append(&mut plain);
    (sources, rendered)
}

/// Renders the sources that use the named files, or if that is not enough, all that may have one of the `kinds`.
fn render(
    paths: &[PathBuf],
    kinds: &[ObjectKind],
    reader: &InputReader<'_>,
    sources: &mut Sources,
    io: &Io<'_>,
) -> Vec<LandscapePart> {
    let Ok(Some(tree)) = open_listed_tree(reader) else { return Vec::new() };
    let files =
        paths.iter().filter_map(|path| tree.relative_path(path)).filter(|path| tree.contains(path));
    let mut filter = JobFilter {
        paths: files.map(|path| tree.real_path(&path).to_owned()).collect(),
        ..JobFilter::default()
    };
    if !filter.paths.is_empty() {
        let parts = load_parts(reader, &tree, &filter, &|_| true, sources, io);
        if parts.iter().any(|part| has_kind(&part.manifests.new, kinds[0], sources)) {
            return parts;
        }
    }
    filter.objects = kinds.iter().map(|kind| (*kind, String::new())).collect();
    load_parts(reader, &tree, &filter, &|_| true, sources, io)
}

fn has_kind(inputs: &[InputFile], kind: ObjectKind, sources: &Sources) -> bool {
    let mut files = parse_files(sources, inputs);
    files.retain(|file| file.template.is_none());
    Landscape::new(&files).items.iter().any(|item| item.object.kind == kind)
}
