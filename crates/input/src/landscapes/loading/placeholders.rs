//! Decides which placeholders in a manifest are replaced before it is applied, and loads the
//! templates that have nothing but placeholders.

use std::cell::OnceCell;
use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::baseline::is_baseline;
use cpcap_base::config::file::NAME;
use cpcap_base::model::object::GROUP;
use cpcap_base::text::Substitution;
use cpcap_base::yaml;

use crate::landscapes::files::content::{
    has_only_objects, is_documentation, names_gardener_kind, read_documents,
};
use crate::landscapes::files::here_documents::extract_here_documents;
use crate::landscapes::files::hunks::{CodeLines, names_file};
use crate::landscapes::files::inline_files::InlineForm;
use crate::landscapes::loading::inline_objects::{find_object_lines, list_inline_files};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::scanning::inventory::is_text_template;
use crate::repository::{FileTree, split_path};

/// Records that a deployer sends `manifests` as they are, except for the variables that it may
/// take from outside the repository.
pub(crate) fn mark_deployed(
    loader: &mut ManifestLoader<'_>,
    manifests: &[InputFile],
    may_have_variables: bool,
) {
    let level = if may_have_variables { Substitution::Variables } else { Substitution::Decryption };
    for input in manifests {
        let source = loader.sources.get(input.file);
        // Several units can deploy one file.
        let is_marked = source.substitution == Substitution::Variables;
        let text = source.text();
        if !is_marked && (yaml::may_be_template(text) || yaml::may_have_markers(text)) {
            set_substitution(loader, *input, level);
        }
    }
}

/// A marker such as `<NAME>` may be a value that its author forgot. It stands for an unknown value
/// only if the file had markers before, or if a script mentions the file or one of them.
pub(crate) fn classify_markers(
    loader: &mut ManifestLoader<'_>,
    old: &[InputFile],
    new: &[InputFile],
) {
    // A probe only compares texts.
    if loader.cache.probe.is_some() {
        return;
    }
    let path = |input: &InputFile| loader.sources.get(input.file).path();
    let current: HashSet<&str> = new.iter().map(path).collect();
    let scripts = OnceCell::new();
    let is_mentioned = |markers: &BTreeSet<&str>| {
        scripts
            .get_or_init(|| read_scripts(loader))
            .iter()
            .any(|script| markers.iter().any(|marker| script.contains(marker)))
    };
    let is_named = |path: &str| {
        let scripts = scripts.get_or_init(|| read_scripts(loader));
        scripts.iter().any(|script| names_file(script, split_path(path).1))
    };
    let mut templates = HashSet::new();
    let mut moved = HashSet::new();
    let mut levels = Vec::new();
    let mut seen = HashSet::new();
    let files = old.iter().map(|input| (input, true));
    for (input, is_old) in files.chain(new.iter().map(|input| (input, false))) {
        let source = loader.sources.get(input.file);
        if source.substitution < Substitution::Markers || !seen.insert(input.file) {
            continue;
        }
        let markers = list_markers(source.text());
        if markers.is_empty() {
            continue;
        }
        // A word such as `CLUSTER_NAME` may well be a valid value.
        let is_evident = |marker: &&str| {
            !marker.starts_with(char::is_alphabetic)
                || !yaml::find_placeholders(marker, Substitution::Markers).is_empty()
        };
        let evident: Vec<&str> = markers.iter().copied().filter(is_evident).collect();
        if is_old && !evident.is_empty() {
            templates.insert(source.path());
            if !current.contains(source.path()) {
                moved.extend(evident.iter().copied());
            }
        }
        let is_replaced = templates.contains(source.path())
            || evident.iter().any(|marker| moved.contains(marker))
            || source.substitution == Substitution::AmbiguousMarkers
            || is_mentioned(&markers)
            || !evident.is_empty() && is_named(source.path());
        levels.push((
            *input,
            if is_replaced { Substitution::AmbiguousMarkers } else { Substitution::Expressions },
        ));
    }
    for (input, level) in levels {
        set_substitution(loader, input, level);
    }
}

pub(crate) fn set_substitution(
    loader: &mut ManifestLoader<'_>,
    input: InputFile,
    level: Substitution,
) {
    let mut source = loader.sources.get(input.file).clone();
    source.substitution = level;
    loader.sources.reuse(input.file, source);
}

/// Reads the files that could replace a marker.
fn read_scripts(loader: &ManifestLoader<'_>) -> Vec<String> {
    let mut paths = loader.head.files_in("");
    paths.retain(|path| {
        !is_documentation(path)
            && !loader.cache.rendered_paths.contains(*path)
            && split_path(path).1 != NAME
    });
    let texts = paths.into_iter().map(|path| loader.head.read_lossy(path));
    // A manifest with the same marker is no evidence: it may be the example that was copied.
    texts.filter(|text| !names_gardener_kind(text) && !is_baseline(text)).collect()
}

/// Replaces the placeholders other than `${NAME}` for which `variables` has a value.
pub(crate) fn fill_placeholders(
    loader: &mut ManifestLoader<'_>,
    input: InputFile,
    variables: &[(String, String)],
) -> InputFile {
    let text = loader.sources.get(input.file).text();
    let mut filled = String::new();
    let mut end = 0;
    for placeholder in yaml::scan_placeholders(text) {
        let name = placeholder.name(text);
        if placeholder.level > Substitution::Variables
            && let Some((_, value)) = variables.iter().find(|(key, _)| key == name)
        {
            filled.extend([&text[end..placeholder.range.start], value]);
            end = placeholder.range.end;
        }
    }
    if end == 0 || input.fault.is_some() {
        return input;
    }
    filled += &text[end..];
    loader.replace_text(input, filled)
}

/// Reads the files such as `shoot.yaml.tmpl` that are manifests except for their placeholders.
pub(crate) fn load_templates(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
    skipped: &HashSet<String>,
) -> Vec<InputFile> {
    let inventory = loader.inventory(revision, directory);
    let mut paths: Vec<&String> = inventory.foreign_templates.iter().collect();
    paths.retain(|path| !skipped.contains(*path) && is_plain_template(loader, path));
    let mut manifests: Vec<InputFile> =
        paths.into_iter().filter_map(|path| loader.read_or_skip(revision, path)).collect();
    // A part of a configured landscape is not worth a search of all scripts.
    let is_part = loader.cache.filter.is_some() && !loader.cache.is_discovering;
    if !is_part && loader.cache.probe.is_none() {
        manifests.extend(load_here_documents(loader, revision, directory));
    }
    manifests
}

/// The answer is the same for both revisions, so that no object seems to be added or removed.
pub(crate) fn is_plain_template(loader: &ManifestLoader<'_>, path: &str) -> bool {
    let is_plain = |tree: &FileTree| {
        !has_output(path, |output| tree.contains(output))
            && (!tree.contains(path) || has_only_objects(&tree.read_lossy(path)))
    };
    is_text_template(path) && is_plain(loader.head) && loader.base.is_none_or(is_plain)
}

/// Whether the output of a template is beside it. That file is then checked instead.
pub(crate) fn has_output(template: &str, exists: impl Fn(&str) -> bool) -> bool {
    let output = template.rsplit_once('.').map_or(template, |(stem, _)| stem);
    exists(output) || exists(&format!("{output}.yaml"))
}

/// Lists the markers in the values of a Gardener manifest.
fn list_markers(text: &str) -> BTreeSet<&str> {
    let mut markers = BTreeSet::new();
    if !text.contains(GROUP) || !yaml::may_have_markers(text) {
        return markers;
    }
    for document in read_documents(text) {
        let tree = &document.tree;
        let level = Substitution::AmbiguousMarkers;
        let found = tree.ids().flat_map(|id| tree.locate_placeholders(id, text, level));
        let found = found.filter(|placeholder| placeholder.level >= Substitution::Markers);
        markers.extend(found.map(|placeholder| &text[placeholder.range]));
    }
    markers
}

/// Reads the here-documents in `directory`.
pub(crate) fn load_here_documents(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
) -> Vec<InputFile> {
    let mut manifests = Vec::new();
    for (path, form) in list_inline_files(loader, directory) {
        if form != InlineForm::HereDocuments {
            continue;
        }
        let script = revision.tree.read_lossy(&path);
        let objects = find_object_lines(&CodeLines::new(&script));
        if let Some(text) = extract_here_documents(&script, &objects)
            && let Some(input) = loader.read_or_skip(revision, &path)
        {
            let manifest = loader.replace_text(input, text);
            set_substitution(loader, manifest, Substitution::AmbiguousMarkers);
            manifests.push(manifest);
        }
    }
    manifests
}
