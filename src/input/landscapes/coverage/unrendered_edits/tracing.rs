//! Confirms many hunks with one render, by replacing their values with markers.

use serde_json::Value;

use super::{Edit, EditAnalysis};
use crate::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use crate::input::landscapes::coverage::edited_inputs::EditedInput;
use crate::input::landscapes::files::hunks::{Hunk, Replacement, indentation};
use crate::input::landscapes::files::markers::Markers;
use crate::input::landscapes::files::value_lines::ValueLine;
use crate::input::repository::split_path;

/// A single hunk takes only one render anyway.
const MIN_HUNKS: usize = 2;

struct TracedLine<'l> {
    index: usize,
    line: ValueLine<'l>,
    value: Value,
}

impl EditAnalysis<'_, '_> {
    /// Returns the hunks whose values all appear in a Gardener object.
    pub(super) fn trace_hunks(&mut self) -> Vec<Edit> {
        let mut markers = Markers::new();
        let mut replacements = Vec::new();
        let mut candidates = Vec::new();
        for (input, file) in self.inputs.iter().enumerate() {
            for hunk in &file.change.hunks {
                let Some(lines) = list_traceable_lines(file, hunk) else { continue };
                let first = markers.count();
                for TracedLine { index, line, mut value } in lines {
                    if value.get("op").is_some_and(is_setting_operation) {
                        markers.mark(&mut value["value"]);
                    } else {
                        markers.mark(&mut value);
                    }
                    let text = line.with_value(&value);
                    replacements.push((input, Replacement { lines: index..index + 1, text }));
                }
                candidates
                    .push((Edit { input, hunks: vec![hunk.clone()] }, first..markers.count()));
            }
        }
        if candidates.len() < MIN_HUNKS {
            return Vec::new();
        }
        // Beyond one render per hunk, reverting them one by one is cheaper.
        let files = self.apply_replacements(&replacements);
        let seen = self.prober.trace(&files, markers, candidates.len());
        candidates.retain(|(_, numbers)| numbers.clone().all(|number| seen.contains(&number)));
        candidates.into_iter().map(|(edit, _)| edit).collect()
    }
}

/// Returns the lines to mark, if a hunk does nothing but add or replace values.
fn list_traceable_lines<'i>(input: &'i EditedInput, hunk: &Hunk) -> Option<Vec<TracedLine<'i>>> {
    let change = &input.change;
    if input.is_template || is_kustomize_setting(input, hunk) {
        return None;
    }
    let mut lines = Vec::new();
    for index in change.new.indices(hunk.new.clone()) {
        let code = &change.new.code[index];
        if !code.ends_with(':') {
            let line = ValueLine::parse(code)?;
            lines.push(TracedLine { index, value: line.read_value()?, line });
        }
    }
    remove_patch_syntax(&mut lines, &change.new.code[hunk.new.clone()])?;
    let keeps_keys = change.old.indices(hunk.old.clone()).all(|index| {
        ValueLine::parse(&change.old.code[index])
            .is_some_and(|old| lines.iter().any(|new| new.line.key == old.key))
    });
    (keeps_keys && !lines.is_empty()).then_some(lines)
}

/// Leaves `op` and `path` of a JSON patch unmarked. Returns `None` unless each operation sets a
/// value in the same hunk, whose marker then stands for the whole operation.
fn remove_patch_syntax(lines: &mut Vec<TracedLine<'_>>, code: &[String]) -> Option<()> {
    let mut operations = 0;
    let mut pointers = 0;
    let mut removes_values = false;
    lines.retain(|TracedLine { line, value, .. }| {
        let is_operation = line.key == "op";
        let is_pointer =
            line.key == "path" && value.as_str().is_some_and(|path| path.starts_with('/'));
        let operation = if is_operation { Some(value) } else { value.get("op") };
        removes_values |= !operation.is_none_or(is_setting_operation);
        operations += usize::from(is_operation);
        pointers += usize::from(is_pointer);
        !is_operation && !is_pointer
    });
    let values = code.iter().filter(|line| line.trim_start().starts_with("value:")).count();
    (!removes_values && operations == pointers && operations <= values).then_some(())
}

fn is_setting_operation(operation: &Value) -> bool {
    operation == "add" || operation == "replace"
}

/// Whether a hunk of a kustomization is outside its inline patches. A marker there would break the
/// build, and with it the trace of all other hunks.
fn is_kustomize_setting(input: &EditedInput, hunk: &Hunk) -> bool {
    if !KUSTOMIZATION_FILE_NAMES.contains(&split_path(&input.path).1) {
        return false;
    }
    let lines = &input.change.new;
    let is_header = |line: &String| line.trim_end_matches('-').ends_with(": |");
    let Some(header) = lines.code[..hunk.new.start].iter().rposition(is_header) else {
        return true;
    };
    let mut depths =
        lines.indices(header + 1..hunk.new.end).map(|index| indentation(&lines.code[index]));
    let first = depths.next().unwrap_or_default();
    depths.any(|depth| depth < first)
}
