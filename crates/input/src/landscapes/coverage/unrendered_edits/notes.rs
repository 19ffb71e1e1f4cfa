//! Words the notes about edits that reach no rendered object.

use std::ops::Range;

use cpcap_analysis::messages::{join_truncated, join_with_and, quoted, quoted_unique_list};
use cpcap_base::coverage::{PARTLY_RENDERED_EDIT, UNRENDERED_EDIT};
use cpcap_base::secrets::mask_key;
use cpcap_base::sort::StableSort as _;

use super::ClassifiedEdits;
use super::edit::Edit;
use super::guards::Guard;
use crate::landscapes::coverage::edited_inputs::{EditedInput, InputChange};
use crate::landscapes::files::data_tree::DataNode;
use crate::landscapes::files::hunks::describe_lines;
use crate::landscapes::files::key_edits::KeyEdit;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::probe_monitor::MAX_RENDERS;
use crate::landscapes::scanning::release_state::find_written_expression;

/// `guards` has a list for each input.
pub(super) fn add_notes(
    loader: &mut ManifestLoader<'_>,
    inputs: &[EditedInput],
    edits: &ClassifiedEdits<'_>,
    guards: &[Vec<Guard>],
) {
    for (index, input) in inputs.iter().enumerate() {
        let mut name = loader.display_name(&input.path);
        if let Some(member) = &input.member {
            name = format!("{member} in {name}");
        }
        let code =
            if edits.may_change_objects(index) { PARTLY_RENDERED_EDIT } else { UNRENDERED_EDIT };
        let place = |line| if input.member.is_some() { 1 } else { line };
        if let Some((line, subject)) = describe_edits(&edits.ineffective, index, &name) {
            let message = format!("{subject} changes no rendered object, and was not checked");
            let help: &str = match input.change {
                InputChange::Template(_) => &describe_guards(&guards[index]),
                InputChange::Data(_) => {
                    "look for a misspelled or overridden key, a patch that matches nothing, or \
                     an unused variable"
                }
            };
            let help = match find_unevaluated_expression(loader, &input.path) {
                Some(name) => format!(
                    "the chart uses `{name}`, which cpcap cannot evaluate. If the edit does not \
                     depend on that, {help}"
                ),
                None => help.to_owned(),
            };
            loader.add_note_at(&input.path, place(line), code, message, &help);
        }
        if let Some((line, subject)) = describe_edits(&edits.undetermined, index, &name) {
            let message = format!("it was not determined whether {subject} changes an object");
            let help =
                format!("cpcap renders at most {MAX_RENDERS} times to find out; split the change");
            loader.add_note_at(&input.path, place(line), code, message, &help);
        }
    }
}

fn describe_guards(guards: &[Guard]) -> String {
    if guards.is_empty() {
        return "if these lines are in a branch, add a source with values that take it".to_owned();
    }
    let describe = |Guard { line, values }: &Guard| match &values[..] {
        [] => format!("the condition in line {line}"),
        _ => format!("{} in line {line}", quoted_unique_list(values.iter().map(String::as_str))),
    };
    let conditions: Vec<String> = guards.iter().map(describe).collect();
    let branches = if guards.len() == 1 { "branch" } else { "branches" };
    format!(
        "add a source with values that take the {branches} guarded by {}",
        join_with_and(&conditions)
    )
}

/// Looks for `lookup` and the like in the chart that reads `path`.
fn find_unevaluated_expression(
    loader: &mut ManifestLoader<'_>,
    path: &str,
) -> Option<&'static str> {
    let inventory = loader.inventory(loader.head_revision(), "");
    let chart = inventory.all_charts.get(loader.cache.consumers.get(path)?)?;
    find_written_expression(&chart.files)
}

/// Returns the first line of the edits to one input, and a phrase that names all of them.
fn describe_edits(edits: &[Edit<'_>], input: usize, name: &str) -> Option<(usize, String)> {
    let mut edits: Vec<&Edit<'_>> = edits.iter().filter(|edit| edit.input == input).collect();
    edits.stable_sort_by_key(|edit| edit.lines()[0].start);
    let mut lines: Vec<Range<usize>> = edits.iter().flat_map(|edit| edit.lines()).collect();
    lines.stable_sort_by_key(|range| range.start);
    let first = lines.first()?.start + 1;
    let noun = if lines.iter().all(Range::is_empty) {
        "removal at"
    } else if edits.iter().all(|edit| edit.key_edit().is_some_and(|edit| edit.replaces_key)) {
        // Losing the old key may well have an effect.
        "new key in"
    } else {
        "edit to"
    };
    // The values may be secret.
    let keys = edits.iter().filter_map(|edit| edit.key_edit()).flat_map(list_keys);
    let mut keys: Vec<String> = keys
        .filter(|key| !key.is_empty() && !key.contains(' '))
        .map(|key| quoted(&mask_key(key)))
        .collect();
    keys.dedup();
    let keys =
        if keys.is_empty() { String::new() } else { format!(" ({})", join_truncated(&keys, 2, 3)) };
    Some((first, format!("the {noun} {} of {name}{keys}", describe_lines(&lines))))
}

/// Returns the edited key, or else those of the edited item or document.
fn list_keys(edit: &KeyEdit) -> Vec<&str> {
    let Some(node) = edit.new.as_ref().or(edit.old.as_ref()) else {
        return Vec::new();
    };
    let inner = || {
        let keys = node.children.iter().filter_map(DataNode::name);
        keys.filter(|key| !matches!(*key, "apiVersion" | "kind")).collect()
    };
    node.name().map_or_else(inner, |key| vec![key])
}
