//! Finds the templates and scripts that make Gardener objects in a way that cpcap cannot evaluate.
//!
//! Such a template can read any file. The names and words that this module matches decide whether a
//! changed file fails the check, but never show that it is unrelated.

mod inline;
mod inputs;
mod variables;

use std::collections::BTreeSet;
use std::path::Path;

use cpcap_analysis::embedded::is_generated_placeholder;
use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::model::object::GROUP;
use cpcap_base::source::Source;
use cpcap_base::text::Substitution;
use cpcap_base::yaml;

use crate::landscapes::coverage::templates::inline::find_inline_gaps;
use crate::landscapes::coverage::templates::inputs::find_template_input_gaps;
use crate::landscapes::files::hunks::{TextChange, YTT_CODE};
use crate::landscapes::files::inline_files::InlineForm;
use crate::landscapes::loading::inline_objects::{is_template_of_other_kinds, list_inline_files};
use crate::landscapes::loading::loader::{ManifestLoader, Revision};

pub(crate) use inputs::TemplateReferences;

pub(crate) const TEMPLATE_HELP: &str =
    "render both revisions with your own tool, and use `cpcap check --rendered OLD NEW`";

/// Reports the templates in `directory`, and the changed files that they appear to read.
pub(crate) fn find_template_gaps(
    loader: &mut ManifestLoader<'_>,
    revision: Revision<'_>,
    directory: &str,
) {
    let inventory = loader.inventory(revision, directory);
    let problem = "is a template for Gardener objects that cpcap cannot render";
    for path in &inventory.foreign_templates {
        if is_unread(loader, path) && !is_template_of_other_kinds(&revision.tree.read_lossy(path)) {
            add_template_gap(loader, path, problem, has_changed_code(loader, path));
        }
    }
    if let Some(base) = loader.base
        && revision.is_head
    {
        for path in
            inventory.object_files.iter().filter(|path| !base.is_unchanged(revision.tree, path))
        {
            if list_ytt_code(&base.read_lossy(path))
                != list_ytt_code(&revision.tree.read_lossy(path))
            {
                add_template_gap(loader, path, problem, true);
            }
        }
        find_inline_gaps(loader, base, directory);
        find_template_input_gaps(loader, base, directory);
    } else if loader.cache.selection.needs_users {
        find_inline_gaps(loader, loader.head, directory);
    }
}

/// Reports changed values that no chart reads as the input of a template. Returns whether
/// `directory` has one.
pub(crate) fn add_template_values_gap(
    loader: &mut ManifestLoader<'_>,
    path: &str,
    directory: &str,
) -> bool {
    let head = loader.head_revision();
    let inventory = loader.inventory(head, directory);
    let manifests: Vec<_> = inventory
        .object_files
        .iter()
        .filter_map(|file| loader.read(head, file, false).ok())
        .collect();
    let mut templates = list_unread_templates(loader, directory);
    templates.append(&mut list_unfilled_templates(loader, &manifests));
    let count_shared = |template: &&String| {
        template.split('/').zip(path.split('/')).take_while(|(part, other)| part == other).count()
    };
    let Some(nearest) = templates.iter().max_by_key(count_shared) else {
        return false;
    };
    let problem =
        format!("may supply values to {}, which cpcap cannot render", loader.display_name(nearest));
    add_template_gap(loader, path, &problem, true);
    true
}

fn add_template_gap(loader: &mut ManifestLoader<'_>, path: &str, problem: &str, is_blocking: bool) {
    let is_explained = loader.cache.unchecked.contains_key(path);
    loader.add_gap(path, problem, TEMPLATE_HELP, is_blocking).is_template |= !is_explained;
}

fn is_unread(loader: &ManifestLoader<'_>, path: &str) -> bool {
    loader.is_unrendered(path) && !loader.cache.loaded_paths.contains(path)
}

/// Like `is_changed`, but ignores comments and blank lines.
pub(crate) fn has_changed_code(loader: &ManifestLoader<'_>, path: &str) -> bool {
    let Some(base) = loader.base else { return loader.is_changed(path) };
    loader.is_changed(path)
        && !TextChange::new(&base.read_lossy(path), &loader.head.read_lossy(path)).hunks.is_empty()
}

/// Lists the templates and scripts in `directory` whose objects were not loaded.
pub(crate) fn list_unread_templates(
    loader: &mut ManifestLoader<'_>,
    directory: &str,
) -> BTreeSet<String> {
    let inventory = loader.inventory(loader.head_revision(), directory);
    let mut paths: BTreeSet<String> = inventory.foreign_templates.iter().cloned().collect();
    paths.retain(|path| {
        is_unread(loader, path) && !is_template_of_other_kinds(&loader.head.read_lossy(path))
    });
    for (path, form) in list_inline_files(loader, directory) {
        let is_template = match form {
            InlineForm::Program => true,
            InlineForm::HereDocuments => is_unread(loader, &path),
            InlineForm::Quotation => has_template_syntax(&loader.head.read_lossy(&path)),
        };
        if is_template && loader.head.contains(&path) {
            paths.insert(path);
        }
    }
    paths
}

/// Lists the sources of those `manifests` that another tool has yet to fill in.
pub(crate) fn list_unfilled_templates(
    loader: &ManifestLoader<'_>,
    manifests: &[InputFile],
) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for input in manifests {
        let source = loader.sources.get(input.file);
        // The variables of a deployer come from the objects that it names.
        if let Some(path) = find_entry_path(loader, source)
            && !loader.cache.deployer_paths.contains(&path)
            && !paths.contains(&path)
            && is_unfilled(loader, *input)
        {
            paths.insert(path);
        }
    }
    paths
}

/// Returns the path of a manifest, or of the chart or kustomization that rendered it.
fn find_entry_path(loader: &ManifestLoader<'_>, source: &Source) -> Option<String> {
    let entry = source.rendered_from().and_then(<[_]>::first);
    let source = entry.map_or(source, |file| loader.sources.get(*file));
    loader.head.relative_path(Path::new(source.path()))
}

fn is_unfilled(loader: &ManifestLoader<'_>, input: InputFile) -> bool {
    let source = loader.sources.get(input.file);
    let text = source.text();
    if source.substitution == Substitution::Decryption || !text.contains(GROUP) {
        return false;
    }
    if !has_template_syntax(text) {
        return text.contains(YTT_CODE);
    }
    let files = parse_files(loader.sources, &[input]);
    files.iter().filter_map(|file| file.template).any(|template| {
        let marker = source.slice(template.marker.span);
        !is_generated_placeholder(marker) && !marker.starts_with("ENC[")
    })
}

fn has_template_syntax(text: &str) -> bool {
    yaml::may_be_template(text) || yaml::may_have_markers(text)
}

fn list_ytt_code(text: &str) -> Vec<&str> {
    text.lines().filter(|line| line.contains(YTT_CODE)).collect()
}
