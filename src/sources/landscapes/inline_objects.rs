//! Finds Gardener objects in scripts, workflows and other text that cpcap cannot evaluate.

use std::collections::BTreeSet;
use std::ops::Range;

use memchr::memmem;

use crate::base::coverage::UNRENDERED_EDIT;
use crate::base::model::object::{GROUP, ObjectKind};
use crate::base::yaml::{self, YamlDocument};
use crate::sources::landscapes::content::{is_documentation, kinds_in, names_gardener_kind};
use crate::sources::landscapes::gaps::GapSearch;
use crate::sources::landscapes::hunks::{
    CodeLines, TextChange, describe_lines, indentation, words,
};
use crate::sources::landscapes::inventory::SourceInventory;
use crate::sources::landscapes::loader::{ManifestLoader, Revision};
use crate::sources::landscapes::template_variables::{add_indirect_variables, list_variables};
use crate::sources::repository::is_manifest_name;

const OBJECT_KEYS: [&str; 5] = ["apiVersion:", "kind:", "metadata:", "spec:", "status:"];

impl ManifestLoader<'_> {
    /// Reports the files with inline objects, and returns those of the newer revision.
    pub(crate) fn find_inline_objects(
        &mut self,
        base: Revision<'_>,
        search: GapSearch<'_>,
    ) -> Vec<String> {
        let mut current = Vec::new();
        let mut paths = BTreeSet::new();
        for revision in [self.head_revision(), base] {
            let inventory = self.inventory(revision, "");
            for path in revision.tree.files_in(search.directory) {
                if (revision.is_head || self.is_changed(path))
                    && self.has_inline_objects(revision, &inventory, path)
                {
                    current.extend(revision.is_head.then(|| path.to_owned()));
                    paths.insert(path);
                }
            }
        }
        // The contents of a file that was only moved are the same as before.
        let is_moved = |path: &str| {
            let (tree, other) = match self.head.contains(path) {
                true => (self.head, base.tree),
                false => (base.tree, self.head),
            };
            let mut counterparts = paths.iter().filter(|path| !tree.contains(path));
            !other.contains(path) && counterparts.any(|moved| other.read(moved) == tree.read(path))
        };
        let moved: Vec<bool> = paths.iter().map(|path| is_moved(path)).collect();
        for (path, is_moved) in paths.iter().zip(moved) {
            let new = self.head.read_lossy(path);
            let old = match is_moved {
                true => new.clone(),
                false => base.tree.read_lossy(path),
            };
            self.add_inline_gaps(path, &TextChange::new(&old, &new));
        }
        current
    }

    fn has_inline_objects(
        &self,
        revision: Revision<'_>,
        inventory: &SourceInventory,
        path: &str,
    ) -> bool {
        if is_documentation(path)
            || inventory.object_files.contains(path)
            || inventory.fragments.contains(path)
            || self.cache.rendered_paths.contains(path)
            || self.is_excluded(path)
        {
            return false;
        }
        let bytes = revision.tree.read(path).unwrap_or_default();
        if memmem::find(&bytes, GROUP.as_bytes()).is_none()
            || bytes.contains(&0)
            || inventory.foreign_templates.iter().any(|file| file == path)
            || inventory.deployers.iter().any(|deployer| deployer.file == path)
        {
            return false;
        }
        let text = String::from_utf8_lossy(&bytes);
        if is_inactive_copy(path, &text) {
            return false;
        }
        let lines = CodeLines::new(&text);
        let objects = find_object_lines(&lines);
        // In YAML, anything but a block of text is a reference, such as an owner or a policy's target.
        let is_block = |lines: &Range<usize>| lines.len() > 1;
        !objects.is_empty() && (!is_manifest_name(path) || objects.iter().any(is_block))
    }

    fn add_inline_gaps(&mut self, path: &str, change: &TextChange) {
        let (old, new) = (find_object_lines(&change.old), find_object_lines(&change.new));
        let mut variables = list_object_variables(&change.old);
        variables.append(&mut list_object_variables(&change.new));
        let touches = |objects: &[Range<usize>], lines: &Range<usize>| {
            let mut objects = objects.iter();
            objects.any(|object| lines.start < object.end && object.start < lines.end)
        };
        let changes_objects = change.hunks.iter().any(|hunk| {
            touches(&old, &hunk.old)
                || touches(&new, &hunk.new)
                || change.code(hunk).flat_map(words).any(|word| variables.contains(word))
        });
        let is_user = |kind: &str| {
            ObjectKind::from_name(kind).is_some_and(|kind| kind != ObjectKind::CloudProfile)
        };
        if changes_objects || change.new.significant().flat_map(kinds_in).any(is_user) {
            let problem = "has an inline Gardener object that cpcap cannot evaluate";
            let help =
                "move the object to a manifest, or render it and use `cpcap check --rendered`";
            self.add_gap(path, problem, help, changes_objects);
        }
        if let Some(first) = change.hunks.first().filter(|_| !changes_objects) {
            let lines: Vec<_> = change.hunks.iter().map(|hunk| hunk.new.clone()).collect();
            let message = format!(
                "the edit to {} of {} is outside its inline Gardener object, but may affect it",
                describe_lines(&lines),
                self.display_name(path)
            );
            self.add_note_at(path, first.new.start + 1, UNRENDERED_EDIT, message, "");
        }
        if !change.hunks.is_empty() {
            self.cache.inline_paths.insert(path.to_owned());
        }
    }
}

/// Returns whether a file is a finished manifest under a name that no tool reads, such as
/// `shoot.yaml.disabled`.
fn is_inactive_copy(path: &str, text: &str) -> bool {
    const PLACEHOLDERS: [&str; 6] = ["$", "{{", "{%", ": @", "__", ": <"];
    let is_object = |document: &YamlDocument<'_>| {
        let root = document.tree.root();
        document.readable()
            && root.is_none_or(|root| document.tree.get(root, "apiVersion").is_some())
    };
    !is_manifest_name(path)
        && !PLACEHOLDERS.iter().any(|mark| text.contains(mark))
        && yaml::read(text).iter().all(is_object)
}

/// Returns the lines of each object. If one is not written as a YAML block, such as a dictionary in
/// a program, its extent is unknown and all lines count.
fn find_object_lines(lines: &CodeLines) -> Vec<Range<usize>> {
    let (code, version) = (&lines.code, format!("{GROUP}/v"));
    let is_object = |lines: &[String]| {
        let text = lines.join("\n");
        names_gardener_kind(&text) && words(&text).any(|word| word == "spec")
    };
    let (mut objects, mut has_other_form) = (Vec::<Range<usize>>::new(), false);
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
        let before = code[..index].iter().rev().take_while(belongs).count();
        let after = code[index + 1..].iter().take_while(belongs).count();
        let object = index - before..index + after + 1;
        objects.extend(Some(object).filter(|object| is_object(&code[object.clone()])));
    }
    if has_other_form && is_object(code) {
        objects.clear();
        objects.push(0..code.len());
    }
    objects
}

/// Returns the variables that the objects in a script use, directly or through its other variables.
pub(super) fn list_object_variables(lines: &CodeLines) -> BTreeSet<String> {
    let objects = find_object_lines(lines).into_iter();
    let mut variables =
        objects.flat_map(|object| list_variables(&lines.code[object].join("\n"))).collect();
    add_indirect_variables(&mut variables, &[lines]);
    variables
}
