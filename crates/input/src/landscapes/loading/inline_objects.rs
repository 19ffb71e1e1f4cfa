//! Finds Gardener objects in scripts, workflows and other text.

use std::ops::Range;

use cpcap_analysis::embedded::is_seed_resource;
use cpcap_base::model::object::GROUP;
use cpcap_base::yaml::{self, YamlDocument};
use memchr::memmem;

use crate::landscapes::files::content::{
    has_nested_object, is_documentation, names_gardener_kind, top_level_value,
};
use crate::landscapes::files::here_documents::extract_here_documents;
use crate::landscapes::files::hunks::{CodeLines, indentation, words};
use crate::landscapes::files::inline_files::{InlineFiles, InlineForm};
use crate::landscapes::files::mentions::is_gardener_kind;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, is_manifest_name, is_within};

const OBJECT_KEYS: [&str; 5] = ["apiVersion:", "kind:", "metadata:", "spec:", "status:"];

/// An edit to an object in such a file does not fail the check, because it is probably not applied.
const QUOTING_EXTENSIONS: [&str; 11] =
    ["diff", "example", "golden", "htm", "html", "log", "org", "patch", "sample", "snap", "txt"];

/// Returns whether the search for inline objects has found one in `path`.
pub(crate) fn has_inline_objects(loader: &ManifestLoader<'_>, path: &str) -> bool {
    loader.cache.inline_files.as_ref().is_some_and(|files| files.contains_key(path))
}

/// Lists the files in `directory` that have inline objects, and that no renderer has read.
pub(crate) fn list_inline_files(
    loader: &mut ManifestLoader<'_>,
    directory: &str,
) -> Vec<(String, InlineForm)> {
    let files = loader.cache.inline_files.take().unwrap_or_else(|| find_inline_files(loader));
    let listed = files
        .iter()
        .filter(|(path, _)| is_within(path, directory) && loader.is_unrendered(path))
        .map(|(path, form)| (path.clone(), *form))
        .collect();
    loader.cache.inline_files = Some(files);
    listed
}

fn find_inline_files(loader: &mut ManifestLoader<'_>) -> InlineFiles {
    let mut files = InlineFiles::default();
    for revision in loader.revisions() {
        let inventory = loader.inventory(revision, "");
        for path in revision.tree.files_in("") {
            if (revision.is_head || loader.is_changed(path))
                && loader.cache.selection.is_in_scope(path)
                && !loader.is_excluded(path)
                && let Some(form) = find_inline_form(revision.tree, &inventory, path)
            {
                let known = files.entry(path.to_owned()).or_insert(form);
                *known = form.max(*known);
            }
        }
    }
    files
}

fn find_inline_form(
    tree: &FileTree,
    inventory: &SourceInventory,
    path: &str,
) -> Option<InlineForm> {
    if is_documentation(path)
        || inventory.object_files.contains(path)
        || inventory.fragments.contains(path)
    {
        return None;
    }
    let bytes = tree.read(path).ok()?;
    if memmem::find(&bytes, GROUP.as_bytes()).is_none()
        || bytes.contains(&0)
        || inventory.foreign_templates.iter().any(|file| file == path)
        || inventory.deployers.iter().any(|deployer| deployer.file == path)
    {
        return None;
    }
    let text = String::from_utf8_lossy(&bytes);
    let objects = find_object_lines(&CodeLines::new(&text));
    let extension = path.rsplit('.').next().unwrap_or_default().to_lowercase();
    if objects.is_empty() || is_template_of_other_kinds(&text) {
        None
    } else if is_manifest_name(path) {
        // In YAML, anything else is a reference, such as an owner or a policy's target.
        (objects.iter().any(|lines| lines.len() > 1) || has_nested_object(&text))
            .then_some(InlineForm::Program)
    } else if QUOTING_EXTENSIONS.contains(&extension.as_str()) || is_inactive_copy(&text) {
        Some(InlineForm::Quotation)
    } else if extract_here_documents(&text, &objects).is_some() {
        Some(InlineForm::HereDocuments)
    } else {
        Some(InlineForm::Program)
    }
}

/// Returns whether each document that mentions a Gardener kind spells out another one for itself,
/// and only refers to Gardener objects or keeps copies of them for a seed.
pub(crate) fn is_template_of_other_kinds(text: &str) -> bool {
    text.split("\n---").filter(|document| names_gardener_kind(document)).all(|document| {
        let kinds: Vec<&str> =
            document.lines().filter_map(|line| top_level_value(line, "kind")).collect();
        let [kind] = kinds[..] else { return false };
        is_seed_resource(top_level_value(document, "apiVersion").unwrap_or_default(), kind)
            || kind.chars().all(char::is_alphanumeric)
                && !kind.ends_with("List")
                && !is_gardener_kind(kind)
                && find_object_lines(&CodeLines::new(document)).is_empty()
    })
}

/// Returns whether a file is a finished manifest under a name that no tool reads, such as
/// `shoot.yaml.disabled`.
fn is_inactive_copy(text: &str) -> bool {
    const PLACEHOLDERS: [&str; 6] = ["$", "{{", "{%", ": @", "__", ": <"];
    let is_object = |document: &YamlDocument<'_>| {
        let root = document.tree.root();
        document.readable()
            && root.is_none_or(|root| document.tree.get(root, "apiVersion").is_some())
    };
    !PLACEHOLDERS.iter().any(|mark| text.contains(mark)) && yaml::read(text).iter().all(is_object)
}

/// Returns the lines of each object. If one is not written as a YAML block, such as a dictionary in
/// a program, its extent is unknown and all lines count.
pub(crate) fn find_object_lines(lines: &CodeLines) -> Vec<Range<usize>> {
    let code = &lines.code;
    let version = format!("{GROUP}/v");
    let is_object = |lines: &[String]| {
        let text = lines.join("\n");
        names_gardener_kind(&text) && words(&text).any(|word| word == "spec")
    };
    let mut objects = Vec::<Range<usize>>::new();
    let mut has_other_form = false;
    for (index, line) in code.iter().enumerate() {
        if !line.contains(&version) || objects.last().is_some_and(|last| last.contains(&index)) {
            continue;
        }
        let entry = line.trim_start().trim_start_matches("- ");
        if !entry.starts_with("apiVersion:") {
            has_other_form |= line.contains("apiVersion");
            continue;
        }
        let depth = line.len() - entry.len();
        let belongs = |line: &&String| {
            let entry = line.trim_start();
            entry.is_empty()
                || indentation(line) > depth
                || ["{{", "{%", "%{", "$"].iter().any(|mark| entry.starts_with(mark))
                || indentation(line) == depth
                    && OBJECT_KEYS.iter().any(|key| entry.starts_with(key))
        };
        let mut start = index - code[..index].iter().rev().take_while(belongs).count();
        // The indented commands before a here-document are not part of it.
        if let Some(command) = code[start..index].iter().rposition(|line| line.contains("<<")) {
            start += command + 1;
        }
        let after = code[index + 1..].iter().take_while(belongs).count();
        let object = start..index + after + 1;
        objects.extend(Some(object).filter(|object| is_object(&code[object.clone()])));
    }
    if has_other_form && is_object(code) {
        objects.clear();
        objects.push(0..code.len());
    }
    objects
}
