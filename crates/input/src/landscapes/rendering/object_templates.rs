//! Tells the templates of a chart that render Gardener objects from its other templates.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::object::GROUP;

use crate::landscapes::files::content::{
    contains_gardener_objects, kinds_in, names_gardener_kind, top_level_value,
};
use crate::landscapes::files::hunks::contains_word;
use crate::landscapes::rendering::rendered::split_documents;
use crate::repository::split_path;

/// Returns the file name of the template that rendered an object.
pub(crate) fn name_template(object: &str) -> Option<&str> {
    Some(split_path(top_level_value(object, "# Source")?).1)
}

/// Returns the file names of the templates with Gardener objects, if Helm names them all.
pub(crate) fn list_object_templates(output: &str) -> Option<HashSet<String>> {
    let objects = split_documents(output).filter(|text| contains_gardener_objects(text));
    objects.map(|text| name_template(&text).map(str::to_owned)).collect()
}

/// Returns the file name of a template whose actions affect only its own output.
pub(crate) fn name_isolated_template<'p>(
    chart: &str,
    path: &'p str,
    text: &str,
) -> Option<&'p str> {
    let (directory, name) = split_path(path.strip_prefix(chart).unwrap_or_default());
    // A template can define others, and modify the values that they see.
    let is_shared = name.starts_with('_')
        || ["define", "block", "set", "merge", "mergeOverwrite"]
            .iter()
            .any(|word| contains_word(text, word));
    (!is_shared && directory.split('/').any(|part| part == "templates")).then_some(name)
}

/// Whether a template may render a Gardener object in a branch that was not taken. Another kind
/// can name the API group too, as in the arguments of `lookup`.
fn may_render_object(text: &str, has_output: bool) -> bool {
    if kinds_in(text).next().is_some() {
        return text.contains(GROUP) && names_gardener_kind(text);
    }
    // A helper or a value can supply an object of any kind. Only the output would show which.
    let can_insert_object = ["include", "template", "tpl", "toYaml"]
        .iter()
        .any(|function| contains_word(text, function));
    text.contains(GROUP) || (can_insert_object && !has_output)
}

/// Empties the templates that are not `kept`, and cannot render a Gardener object in another branch.
pub(crate) fn blank_other_templates(
    chart: &str,
    files: &mut BTreeMap<String, String>,
    kept: &HashSet<String>,
    output: &str,
) {
    let documents = split_documents(output);
    let mut with_output: HashSet<String> =
        documents.filter_map(|text| name_template(&text).map(str::to_owned)).collect();
    // Helm never installs the notes as a manifest, so they cannot hide an object.
    with_output.insert("NOTES.txt".to_owned());
    for (path, text) in files {
        let name = name_isolated_template(chart, path, text);
        let other = name.filter(|name| !kept.contains(*name));
        if other.is_some_and(|name| !may_render_object(text, with_output.contains(name))) {
            text.clear();
        }
    }
}
