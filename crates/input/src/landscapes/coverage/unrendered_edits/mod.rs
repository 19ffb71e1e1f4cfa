//! Finds the edits to templates, values, patches and variables that reach no rendered object.
//!
//! An edit has reached an object if undoing it changes that object. A template is undone by line,
//! and any other file by key. The renderers decide, so no knowledge of their precedence rules or
//! template languages is needed.
//!
//! These edits are not reported:
//!
//! - Comments, formatting, `Chart.yaml`, a switch between YAML and JSON, or a moved file or key.
//! - A refactoring: rewriting lines that a template renders, moving a value between a template and
//!   its values, or renaming a key in both. Renaming a default that every landscape overrides is
//!   reported.
//! - Adding or removing a key that repeats a default.
//! - An edit that affects only other objects, or that takes effect in at least one landscape.

mod bulk;
mod edit;
mod guards;
mod keys;
mod notes;
mod templates;
mod tracing;

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use cpcap_analysis::probes::outcome::{ChangedFields, Outcome};
use cpcap_base::config::file::LandscapeConfig;
use edit::{Edit, EditScope, Patch};

use crate::landscapes::coverage::edited_inputs::{EditedInput, InputChange, list_edited_inputs};
use crate::landscapes::coverage::probe::Prober;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::archives::{Member, list_members, pack};
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::landscapes::scanning::object_filter::ObjectFilter;

/// Limits the other edits with which one that has no effect is tried as a refactoring.
const MAX_PARTNERS: usize = 10;

/// The edits by the result of undoing each.
#[derive(Default)]
struct ClassifiedEdits<'i> {
    /// An object changes.
    effective: Vec<Edit<'i>>,
    /// A source no longer renders.
    required: Vec<Edit<'i>>,
    ineffective: Vec<Edit<'i>>,
    undetermined: Vec<Edit<'i>>,
    /// These were not undone, because all their values were seen in an object.
    confirmed: Vec<Edit<'i>>,
    /// These repeat a key that nothing reads, and need no further look.
    unread: Vec<Edit<'i>>,
}

impl ClassifiedEdits<'_> {
    fn may_change_objects(&self, input: usize) -> bool {
        let lists = [&self.effective, &self.required, &self.confirmed, &self.undetermined];
        lists.into_iter().flatten().any(|edit| edit.input == input)
    }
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
    let mut analysis = EditAnalysis {
        loader,
        inventory: &inventory,
        inputs: &inputs,
        prober: Prober::new(loader, configured, config_directory, ObjectFilter::new(&inventory)),
        foreign_variables: OnceCell::new(),
    };
    let edits = analysis.run(&list_edits(&inputs));
    // This is only for the help, so it gets the renders that are left.
    let guards: Vec<_> =
        (0..inputs.len()).map(|input| analysis.find_guards(input, &edits.ineffective)).collect();
    notes::add_notes(loader, &inputs, &edits, &guards);
}

fn list_edits(inputs: &[EditedInput]) -> Vec<Edit<'_>> {
    let mut edits = Vec::new();
    for (input, file) in inputs.iter().enumerate() {
        let scopes: Vec<EditScope<'_>> = match &file.change {
            InputChange::Template(change) => change
                .hunks
                .iter()
                .map(|hunk| EditScope::Lines(change, vec![hunk.clone()]))
                .collect(),
            InputChange::Data(change) => change
                .edits
                .iter()
                .map(|edit| EditScope::Key(change, Rc::new(edit.clone())))
                .collect(),
        };
        edits.extend(scopes.into_iter().map(|scope| Edit { input, scope }));
    }
    edits
}

impl EditAnalysis<'_, '_> {
    fn run<'i>(&mut self, all: &[Edit<'i>]) -> ClassifiedEdits<'i> {
        let mut edits = ClassifiedEdits::default();
        let mut remaining = all.to_vec();
        edits.confirmed = self.take_traced(&mut remaining);
        for same_input in remaining.chunk_by(|first, second| first.input == second.input) {
            let same_input = self.classify_in_bulk(same_input.to_vec(), &mut edits);
            self.classify(same_input, &mut edits);
        }
        self.classify_related(&mut edits);
        self.remove_redundant(&mut edits.ineffective);
        edits.ineffective.retain(|edit| !self.is_harmless(edit));
        self.remove_refactorings(&mut edits);
        edits.ineffective.retain(|edit| !self.is_equivalent(edit, all));
        for edit in edits.effective.iter().chain(&edits.required) {
            match &edit.scope {
                EditScope::Lines(change, hunks) => {
                    edits.ineffective.extend(self.find_unused_branches(edit.input, change, hunks));
                }
                EditScope::Key(..) => {
                    let mut parts = self.classify_leaves(edit);
                    edits.ineffective.append(&mut parts.ineffective);
                    edits.undetermined.append(&mut parts.undetermined);
                }
            }
        }
        edits.ineffective.append(&mut edits.unread);
        edits
    }

    fn probe(&mut self, patches: &[(usize, Patch)]) -> Outcome {
        let mut files = Vec::new();
        let mut archives = HashMap::new();
        for (index, EditedInput { path, member, change }) in self.inputs.iter().enumerate() {
            let mut replacements = Vec::new();
            let mut nodes = Vec::new();
            for (_, patch) in patches.iter().filter(|(input, _)| *input == index) {
                match patch {
                    Patch::Lines(replacement) => replacements.push(replacement),
                    Patch::Node(patch) => nodes.push(patch),
                }
            }
            let text = match change {
                _ if replacements.is_empty() && nodes.is_empty() => continue,
                InputChange::Template(change) => change.apply(&replacements),
                InputChange::Data(change) => change.apply(&nodes),
            };
            let mut contents = text.into_bytes();
            if let Some(member) = member {
                // Several inputs can be in one archive, and its last contents have them all.
                let members =
                    archives.entry(path).or_insert_with(|| list_members(self.loader.head, path));
                members.retain(|other| other.path != *member);
                members.push(Member { path: member.clone(), contents });
                contents = pack(members).unwrap_or_default();
            }
            files.push((path.clone(), contents));
        }
        self.prober.probe(files)
    }

    fn revert(&mut self, edits: &[&Edit<'_>]) -> Outcome {
        let patches: Vec<_> = edits.iter().flat_map(|edit| edit.undo()).collect();
        match (self.probe(&patches), &patches[..]) {
            // Only the text of a template is copied into the output.
            (Outcome::Same, [(_, Patch::Lines(_))]) if self.prober.is_reformatted => {
                Outcome::Different(ChangedFields::default())
            }
            (outcome, _) => outcome,
        }
    }

    /// Undoes each of the edits to one input.
    fn classify<'i>(&mut self, input_edits: Vec<Edit<'i>>, edits: &mut ClassifiedEdits<'i>) {
        let mut required = Vec::new();
        for edit in input_edits {
            match self.revert(&[&edit]) {
                Outcome::Different(_) => edits.effective.push(edit),
                Outcome::Broken => required.push(edit),
                Outcome::Same => edits.ineffective.push(edit),
                Outcome::Undetermined => edits.undetermined.push(edit),
            }
        }
        match self.join_unused_block(&required) {
            Some(block) => edits.ineffective.push(block),
            None => edits.required.append(&mut required),
        }
    }

    /// Undoes the confirmed edits that may belong to one without effect. Their values can reach an
    /// object that would have them anyway.
    fn classify_related(&mut self, edits: &mut ClassifiedEdits<'_>) {
        let names: HashSet<&str> = edits.ineffective.iter().flat_map(Edit::words).collect();
        let related = edits.confirmed.extract_if(.., |edit| !edit.words().is_disjoint(&names));
        let related: Vec<_> = related.take(MAX_PARTNERS * edits.ineffective.len()).collect();
        for edit in related {
            self.classify(vec![edit], edits);
        }
    }

    /// Whether what an edit without effect touches does reach an object.
    fn is_equivalent(&mut self, edit: &Edit<'_>, all: &[Edit<'_>]) -> bool {
        match &edit.scope {
            EditScope::Lines(change, hunks) => {
                hunks.iter().all(|hunk| self.rewrites_used_lines(edit.input, change, hunk))
            }
            EditScope::Key(_, key_edit) => {
                key_edit.is_removal()
                    && (self.removes_redundant_values(edit.input, key_edit)
                        || self.was_read(edit, all))
            }
        }
    }

    /// Moving a value from a template to the values, or between files, takes several edits. Those
    /// without an effect of their own count if they cancel the effect of another.
    fn remove_refactorings<'i>(&mut self, edits: &mut ClassifiedEdits<'i>) {
        let mut ineffective: Vec<(Edit<'i>, usize)> =
            edits.ineffective.drain(..).map(|edit| (edit, MAX_PARTNERS)).collect();
        edits.effective.retain(|edit| {
            let names = edit.words();
            let is_related = |(other, attempts): &mut (Edit<'i>, usize)| {
                *attempts > 0 && !other.words().is_disjoint(&names)
            };
            let related: Vec<_> = ineffective.extract_if(.., is_related).collect();
            let group: Vec<&Edit<'_>> =
                related.iter().map(|(other, _)| other).chain([edit]).collect();
            if !related.is_empty() && self.revert(&group) == Outcome::Same {
                return false;
            }
            ineffective.extend(related.into_iter().map(|(other, attempts)| (other, attempts - 1)));
            true
        });
        edits.ineffective = ineffective.into_iter().map(|(edit, _)| edit).collect();
    }

    /// Two edits that set the same value hide each other's effect.
    fn remove_redundant(&mut self, ineffective: &mut Vec<Edit<'_>>) {
        let all = ineffective.clone();
        if all.len() < 2 || !self.revert(&Vec::from_iter(&all)).is_different() {
            return;
        }
        let mut index = 0;
        ineffective.retain(|_| {
            let mut others = Vec::from_iter(&all);
            others.remove(index);
            index += 1;
            self.revert(&others) != Outcome::Same
        });
    }
}
