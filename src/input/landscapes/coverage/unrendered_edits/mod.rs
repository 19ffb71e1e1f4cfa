//! Finds the edits to templates, values, patches and variables that reach no rendered object.
//!
//! A hunk has reached an object if reverting it changes that object. The renderers decide, so no
//! knowledge of their precedence rules or template languages is needed.

mod equivalence;
mod tracing;

use std::cell::OnceCell;
use std::collections::HashSet;
use std::ops::Range;

use crate::analysis::messages::{join_truncated, quoted};
use crate::base::config::file::LandscapeConfig;
use crate::base::coverage::UNRENDERED_EDIT;
use crate::base::sort::StableSort as _;
use crate::input::landscapes::coverage::edited_inputs::{
    EditedInput, has_same_data, has_same_entries, is_object_input, list_edited_inputs,
};
use crate::input::landscapes::coverage::probe::{ProbedFile, Prober};
use crate::input::landscapes::files::content::first_word;
use crate::input::landscapes::files::hunks::{
    Hunk, Replacement, TextChange, describe_lines, is_control_line, words,
};
use crate::input::landscapes::files::value_lines::{Scalars, ValueLine};
use crate::input::landscapes::loading::loader::ManifestLoader;
use crate::input::landscapes::loading::probe_monitor::{MAX_RENDERS, ProbeOutcome};
use crate::input::landscapes::scanning::inventory::SourceInventory;
use crate::input::landscapes::scanning::object_filter::ObjectFilter;

/// Limits the branches that are tested separately in a hunk that has an effect.
const MAX_PARTS: usize = 20;

/// Hunks of one input that are reverted together.
#[derive(Clone)]
struct Edit {
    input: usize,
    hunks: Vec<Hunk>,
}

impl Edit {
    fn of_lines(input: usize, lines: Range<usize>) -> Self {
        let hunk = Hunk { old: 0..0, new: lines };
        Self { input, hunks: vec![hunk] }
    }
}

/// The edits by the result of reverting each.
#[derive(Default)]
struct ClassifiedEdits {
    /// An object changes.
    effective: Vec<Edit>,
    /// A source no longer renders.
    required: Vec<Edit>,
    ineffective: Vec<Edit>,
    undetermined: Vec<Edit>,
}

struct EditAnalysis<'p, 'a> {
    loader: &'p ManifestLoader<'a>,
    inventory: &'p SourceInventory,
    inputs: &'p [EditedInput],
    prober: Prober<'p, 'a>,
    foreign_variables: OnceCell<HashSet<String>>,
}

/// Adds a note for each file with such edits. `configured` has all landscapes, even if only one
/// was loaded.
pub(crate) fn note_unrendered_edits(
    loader: &mut ManifestLoader<'_>,
    configured: &[LandscapeConfig],
    config_directory: &str,
) {
    let Some(base) = loader.base else { return };
    let inventory = loader.inventory(loader.head_revision(), "");
    let inputs = list_edited_inputs(loader, base, &inventory);
    if inputs.is_empty() {
        return;
    }
    let filter = ObjectFilter::new(&inventory);
    let mut analysis = EditAnalysis {
        loader,
        inventory: &inventory,
        inputs: &inputs,
        prober: Prober::new(loader, configured, config_directory, filter),
        foreign_variables: OnceCell::new(),
    };
    let edits = analysis.run();
    for (index, input) in inputs.iter().enumerate() {
        let name = loader.display_name(&input.path);
        if let Some((line, subject)) = describe_edits(&edits.ineffective, index, input, &name) {
            let message = format!("{subject} changes no rendered object, and was not checked");
            let help = if input.is_template {
                "if these lines are in a branch, add a source with values that take it"
            } else {
                "look for a misspelled or overridden key, a patch that matches nothing, or \
                     an unused variable"
            };
            loader.add_note_at(&input.path, line, UNRENDERED_EDIT, message, help);
        }
        if let Some((line, subject)) = describe_edits(&edits.undetermined, index, input, &name) {
            let message = format!("it was not determined whether {subject} changes an object");
            let help =
                format!("cpcap renders at most {MAX_RENDERS} times to find out; split the change");
            loader.add_note_at(&input.path, line, UNRENDERED_EDIT, message, &help);
        }
    }
}

/// Returns the first line of the edits to one input, and a phrase that names all of them.
fn describe_edits(
    edits: &[Edit],
    input: usize,
    file: &EditedInput,
    name: &str,
) -> Option<(usize, String)> {
    let edits = edits.iter().filter(|edit| edit.input == input);
    let hunks = edits.flat_map(|edit| &edit.hunks);
    let mut lines: Vec<Range<usize>> = hunks.map(|hunk| hunk.new.clone()).collect();
    lines.stable_sort_by_key(|range| range.start);
    let first = lines.first()?.start + 1;
    let noun = if lines.iter().all(Range::is_empty) {
        "removal at"
    } else if !file.is_template && lines.iter().all(|lines| replaces_key(&file.change, lines)) {
        // Losing the old key may well have an effect.
        "new key in"
    } else {
        "edit to"
    };
    let keys = if file.is_template { String::new() } else { name_keys(&file.change, &lines) };
    let lines = describe_lines(&lines);
    Some((first, format!("the {noun} {lines} of {name}{keys}")))
}

/// Lists the keys that the lines set, in parentheses. Their values may be secret.
fn name_keys(change: &TextChange, lines: &[Range<usize>]) -> String {
    let mut keys: Vec<_> = lines
        .iter()
        .flat_map(|range| &change.new.code[range.clone()])
        .filter_map(|line| match line.trim().strip_suffix(':') {
            Some(section) => Some(section),
            // The padding of Base64 text looks like an assignment.
            None if line.ends_with('=') => None,
            None => Some(ValueLine::parse(line)?.key),
        })
        .filter(|key| !key.is_empty() && !key.contains(' '))
        .map(quoted)
        .collect();
    keys.dedup();
    if keys.is_empty() { String::new() } else { format!(" ({})", join_truncated(&keys, 2, 3)) }
}

/// Whether a single line has a new key, in a hunk that also drops one.
fn replaces_key(change: &TextChange, lines: &Range<usize>) -> bool {
    fn list_keys(code: &[String]) -> HashSet<&str> {
        code.iter().filter_map(|line| Some(ValueLine::parse(line)?.key)).collect()
    }
    let hunk = change.hunks.iter().find(|hunk| hunk.new.contains(&lines.start));
    lines.len() == 1
        && hunk.is_some_and(|hunk| {
            let old = list_keys(&change.old.code[hunk.old.clone()]);
            !list_keys(&change.new.code[lines.clone()]).is_subset(&old)
                && !old.is_subset(&list_keys(&change.new.code[hunk.new.clone()]))
        })
}

impl<'p> EditAnalysis<'p, '_> {
    fn run(&mut self) -> ClassifiedEdits {
        let traced = self.trace_hunks();
        let mut edits = ClassifiedEdits::default();
        for (input, file) in self.inputs.iter().enumerate() {
            let mut hunks = file.change.hunks.clone();
            hunks.retain(|hunk| {
                !traced.iter().any(|edit| edit.input == input && edit.hunks[0].new == hunk.new)
            });
            self.classify_hunks(input, &hunks, &mut edits);
        }
        // A hunk without an effect may be one half of a refactoring, and a traced one the other.
        if !edits.ineffective.is_empty() {
            for edit in &traced {
                self.classify_hunks(edit.input, &edit.hunks, &mut edits);
            }
        }
        self.remove_redundant(&mut edits.ineffective);
        edits.ineffective.retain(|edit| !self.is_harmless(edit));
        self.remove_refactorings(&mut edits);
        edits.ineffective.retain(|edit| !self.is_equivalent(edit));
        for edit in edits.effective.iter().chain(&edits.required) {
            if self.inputs[edit.input].is_template {
                edits.ineffective.extend(self.find_unused_branches(edit));
            } else {
                let mut lines = self.classify_values(edit);
                edits.ineffective.append(&mut lines.ineffective);
                edits.undetermined.append(&mut lines.undetermined);
            }
        }
        edits
    }

    fn apply_replacements(&self, replacements: &[(usize, Replacement)]) -> Vec<ProbedFile<'p>> {
        let mut files = Vec::new();
        for (index, EditedInput { path, change, .. }) in self.inputs.iter().enumerate() {
            let own = replacements.iter().filter(|(input, _)| *input == index);
            let own: Vec<&Replacement> = own.map(|(_, replacement)| replacement).collect();
            if !own.is_empty() {
                let text = change.apply(&own);
                files.push(ProbedFile { path, text });
            }
        }
        files
    }

    fn replace(&mut self, replacements: &[(usize, Replacement)]) -> ProbeOutcome {
        match self.prober.probe(&self.apply_replacements(replacements)) {
            // Only the text of a template is copied into the output.
            ProbeOutcome::Reformatted => match replacements {
                [(input, _)] if self.inputs[*input].is_template => ProbeOutcome::Reformatted,
                _ => ProbeOutcome::Same,
            },
            outcome => outcome,
        }
    }

    fn replace_line(&mut self, input: usize, line: usize, text: String) -> ProbeOutcome {
        let lines = line..line + 1;
        self.replace(&[(input, Replacement { lines, text })])
    }

    fn revert(&mut self, edits: &[&Edit]) -> ProbeOutcome {
        let mut replacements = Vec::new();
        for Edit { input, hunks } in edits {
            let change = &self.inputs[*input].change;
            replacements.extend(hunks.iter().map(|hunk| (*input, change.revert(hunk))));
        }
        self.replace(&replacements)
    }

    fn classify_hunks(&mut self, input: usize, hunks: &[Hunk], edits: &mut ClassifiedEdits) {
        let file = &self.inputs[input];
        let mut required = Vec::new();
        for hunk in hunks {
            let hunks = vec![hunk.clone()];
            let edit = Edit { input, hunks };
            match self.revert(&[&edit]) {
                ProbeOutcome::Different | ProbeOutcome::Reformatted => edits.effective.push(edit),
                ProbeOutcome::Broken => required.push(edit),
                ProbeOutcome::Same => edits.ineffective.push(edit),
                ProbeOutcome::Undetermined => edits.undetermined.push(edit),
            }
        }
        // The two ends of a block can only be reverted together.
        if file.is_template
            && required.len() > 1
            && self.revert(&Vec::from_iter(&required)) == ProbeOutcome::Same
        {
            let hunks = required.into_iter().flat_map(|edit| edit.hunks).collect();
            edits.ineffective.push(Edit { input, hunks });
        } else {
            edits.required.append(&mut required);
        }
    }

    /// Returns whether an edit without effect is formatting, moves a key, sets the variable of another
    /// workload, or only spells out values that the objects already have.
    fn is_harmless(&mut self, edit: &Edit) -> bool {
        let input = &self.inputs[edit.input];
        let ([hunk], false) = (&edit.hunks[..], input.is_template) else {
            return false;
        };
        let change = &input.change;
        let reverted = change.apply(&[&change.revert(hunk)]);
        if has_same_data(&input.path, &reverted, &change.new.raw.concat()) {
            return true;
        }
        if hunk.new.is_empty() && has_same_entries(&input.path, &reverted, &change.new.raw.concat())
        {
            return true;
        }
        let is_container = |line: &&str| line.ends_with(':');
        let mut lines = change.code(hunk).filter(|line| !is_container(line)).peekable();
        if lines.peek().is_none() {
            return false;
        }
        if lines
            .all(|line| ValueLine::parse(line).is_some_and(|line| self.is_foreign(input, &line)))
        {
            return true;
        }
        let values = change.new.indices(hunk.new.clone());
        let mut values = values
            .filter_map(|index| Some((index, ValueLine::parse(&change.new.code[index])?)))
            .peekable();
        hunk.old.is_empty()
            && values.peek().is_some()
            && values.all(|(index, line)| {
                self.replace_line(edit.input, index, line.with_other_value())
                    == ProbeOutcome::Different
            })
    }

    /// Returns whether a line sets a Flux variable that only other workloads use. Those are not
    /// rendered, so no probe can show its effect.
    fn is_foreign(&self, input: &EditedInput, line: &ValueLine<'_>) -> bool {
        let find = || {
            let tree = self.loader.head;
            let mut foreign = HashSet::new();
            let mut own = HashSet::new();
            for path in tree.manifests_in("") {
                let text = tree.read_lossy(path);
                let uses = text.split("${").skip(1);
                let names: Vec<String> = uses.map(|rest| first_word(rest).to_owned()).collect();
                if names.is_empty() {
                    continue;
                } else if !self.prober.reads(path) && !self.inventory.is_relevant(path) {
                    foreign.extend(names);
                } else if is_object_input(self.loader, path, self.inventory) {
                    own.extend(names);
                }
            }
            foreign.retain(|name| !own.contains(name));
            foreign
        };
        self.loader.cache.deployer_paths.contains(&input.path)
            && self.foreign_variables.get_or_init(find).contains(line.key)
    }

    fn words(&self, edit: &Edit) -> HashSet<&str> {
        let change = &self.inputs[edit.input].change;
        let lines = edit.hunks.iter().flat_map(|hunk| change.code(hunk));
        lines.flat_map(words).collect()
    }

    /// Moving a value from a template to the values, or between files, takes several hunks. Those
    /// without an effect of their own count if they cancel the effect of another.
    fn remove_refactorings(&mut self, edits: &mut ClassifiedEdits) {
        let ineffective = &mut edits.ineffective;
        edits.effective.retain(|edit| {
            let names = self.words(edit);
            let is_related = |other: &mut Edit| !self.words(other).is_disjoint(&names);
            let mut related: Vec<Edit> = ineffective.extract_if(.., is_related).collect();
            let group: Vec<&Edit> = related.iter().chain([edit]).collect();
            if !related.is_empty() && self.revert(&group) == ProbeOutcome::Same {
                return false;
            }
            ineffective.append(&mut related);
            true
        });
    }

    /// Two hunks that set the same value hide each other's effect.
    fn remove_redundant(&mut self, ineffective: &mut Vec<Edit>) {
        let all = ineffective.clone();
        if all.len() < 2 || self.revert(&Vec::from_iter(&all)) != ProbeOutcome::Different {
            return;
        }
        let mut index = 0;
        ineffective.retain(|_| {
            let mut others = Vec::from_iter(&all);
            others.remove(index);
            index += 1;
            self.revert(&others) != ProbeOutcome::Same
        });
    }

    /// Tests the branches that a hunk of a template adds, which its other lines can hide.
    fn find_unused_branches(&mut self, edit: &Edit) -> Vec<Edit> {
        let lines = &self.inputs[edit.input].change.new;
        let mut unused = Vec::new();
        for hunk in &edit.hunks {
            let indices: Vec<usize> = lines.indices(hunk.new.clone()).collect();
            let is_boundary =
                |index: &usize| is_control_line(&lines.code[*index]) || lines.code[*index] == "---";
            let branches = indices.split(is_boundary);
            let branches = branches.filter(|branch| (1..indices.len()).contains(&branch.len()));
            for branch in branches.take(MAX_PARTS) {
                let part = Edit::of_lines(edit.input, branch[0]..branch[branch.len() - 1] + 1);
                if self.revert(&[&part]) == ProbeOutcome::Same {
                    unused.push(part);
                }
            }
        }
        unused
    }

    /// Tests the lines of a hunk whose values are not among those that reverting it removes.
    fn classify_values(&mut self, edit: &Edit) -> ClassifiedEdits {
        let input = &self.inputs[edit.input];
        let mut edits = ClassifiedEdits::default();
        let change = &input.change;
        // The output of this probe is cached.
        self.revert(&[edit]);
        let effect = self.prober.list_lost_values();
        for hunk in &edit.hunks {
            let lines = change.new.indices(hunk.new.clone());
            let mut lines: Vec<(usize, ValueLine<'_>)> = lines
                .filter_map(|index| Some((index, ValueLine::parse(&change.new.code[index])?)))
                .collect();
            let mut written = Scalars::default();
            for (_, line) in &lines {
                written.add_line(line);
            }
            let mut replaced = Scalars::default();
            if let ([old], [_]) = (&change.old.code[hunk.old.clone()], &lines[..])
                && let Some(line) = ValueLine::parse(old)
            {
                replaced.add_line(&line);
            }
            // A line that was only indented or moved is not an edit.
            let old: HashSet<&str> =
                change.old.code[hunk.old.clone()].iter().map(|line| line.trim()).collect();
            lines.retain(|(index, line)| {
                !(old.contains(change.new.code[*index].trim())
                    || effect.confirm(line, &written, &replaced)
                    || self.is_foreign(input, line))
            });
            for (index, line) in lines {
                let outcome = match self.replace_line(edit.input, index, String::new()) {
                    ProbeOutcome::Same => {
                        self.replace_line(edit.input, index, line.with_other_value())
                    }
                    outcome => outcome,
                };
                let part = Edit::of_lines(edit.input, index..index + 1);
                match outcome {
                    ProbeOutcome::Same => edits.ineffective.push(part),
                    ProbeOutcome::Undetermined => edits.undetermined.push(part),
                    _ => {}
                }
            }
        }
        edits
    }
}
