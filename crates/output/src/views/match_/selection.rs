//! Explains why a flavor is selected, or why none is.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::flavors::list_flavor_names;
use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_gardener::capability::{EliminationStep, FlavorSelection, SelectionOutcome};
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{CapabilityComparison, IndexedImageVersion, Matcher, TieBreak};
use cpcap_ops::match_::MappedResult;

use crate::Document;
use crate::views::match_::printer::{MatchStatus, write_status_line};

pub(super) const NO_FLAVORS: &str =
    "The version has no flavors, so it is compatible with every machine type.";

/// A machine type and a version that were compared.
struct SelectionText<'c, 'v> {
    matcher: &'v Matcher<'v, 'v>,
    machine: usize,
    index: usize,
    version: &'v IndexedImageVersion<'v, 'v>,
    comparison: &'c CapabilityComparison<'v>,
}

/// Says in one sentence why the selected flavor wins.
pub(super) fn write_summary<'v>(
    view: &MappedResult<'v>,
    pair: (usize, usize),
    comparison: &CapabilityComparison<'v>,
    has_fallback: bool,
    out: &mut Document,
) {
    let text = SelectionText::new(view, pair, comparison);
    let selection = &comparison.selection;
    if comparison.flavors.is_empty() {
        return out.paragraph(2, NO_FLAVORS);
    }
    let SelectionOutcome::One(winner) = selection.selected else {
        return;
    };
    let name = text.name(&[winner]);
    let reasons: Vec<String> =
        selection.steps.iter().map(|step| text.summarize_step(step)).collect();
    let mut sentence = match &reasons[..] {
        [] => format!("{name} is the only compatible flavor."),
        _ if has_fallback => format!(
            "{name} is preferred because {}. A region without its provider image gets the next flavor.",
            join_with_and(&reasons)
        ),
        _ => format!("{name} wins because {}.", join_with_and(&reasons)),
    };
    let incompatible = comparison.flavors.len() - selection.compatible.len();
    if incompatible > 0 {
        let count = pluralize(incompatible, "incompatible flavor");
        sentence += &format!(" --explain also shows the {count}.");
    }
    out.paragraph(2, sentence);
    text.write_guide_difference(out);
}

/// Explains flavor selection step by step.
pub(super) fn write_steps<'v>(
    view: &MappedResult<'v>,
    pair: (usize, usize),
    comparison: &CapabilityComparison<'v>,
    has_fallback: bool,
    out: &mut Document,
) {
    let text = SelectionText::new(view, pair, comparison);
    let selection = &comparison.selection;
    if !selection.steps.is_empty() {
        let count = pluralize(selection.compatible.len(), "flavor");
        out.paragraph(
            2,
            format!("{count} are compatible; their values are compared in the order of machineCapabilities:"),
        );
    }
    for (number, step) in selection.steps.iter().enumerate() {
        out.paragraph(4, format!("{}. {}", number + 1, text.describe_step(step)));
    }
    match &selection.selected {
        SelectionOutcome::Nothing => {}
        SelectionOutcome::One(index) => {
            let name = text.name(&[*index]);
            let sentence = if selection.steps.is_empty() {
                format!("Gardener selects {name}, the only compatible flavor.")
            } else if has_fallback {
                format!(
                    "Gardener prefers {name}, but uses another flavor where it has no provider image."
                )
            } else {
                format!("Gardener selects {name}.")
            };
            out.paragraph(2, sentence);
        }
        SelectionOutcome::Ambiguous(tied) => match view.answer(pair.0, pair.1) {
            answer @ Answer::Ambiguous(_) => {
                write_status_line(out, 2, MatchStatus::Caveat, &(describe_answer(&answer) + "."));
            }
            _ => out.paragraph(
                2,
                format!(
                    "{} ({}) are equally preferred, so the provider images decide.",
                    pluralize(tied.len(), "flavor"),
                    text.name(tied)
                ),
            ),
        },
    }
    text.write_guide_difference(out);
}

impl<'c, 'v> SelectionText<'c, 'v> {
    fn new(
        view: &MappedResult<'v>,
        (machine, index): (usize, usize),
        comparison: &'c CapabilityComparison<'v>,
    ) -> Self {
        let matcher = view.matcher;
        Self { matcher, machine, index, version: &matcher.versions()[index], comparison }
    }

    fn name(&self, flavors: &[usize]) -> String {
        join_with_and(&list_flavor_names(self.matcher, self.version, flavors))
    }

    /// Returns `amd64 uefi lists uefi`.
    fn describe_value(&self, step: &EliminationStep<'_>, adverb: &str) -> String {
        let verb = if step.kept.len() == 1 { "lists" } else { "list" };
        format!("{} {adverb}{verb} {}", self.name(&step.kept), step.bit.value)
    }

    fn machine_lacks(&self, step: &EliminationStep<'_>) -> bool {
        let bit = self.matcher.layout().bits().find(|(_, bit)| *bit == step.bit);
        bit.is_some_and(|(index, _)| !self.matcher.machines()[self.machine].row.has(index))
    }

    fn describe_step(&self, step: &EliminationStep<'v>) -> String {
        let adverb = match self.matcher.tie_break(self.index, step) {
            TieBreak::Preferred => "",
            TieBreak::Breadth => "also ",
        };
        let verb = if step.dropped.len() == 1 {
            "does not and is eliminated"
        } else {
            "do not and are eliminated"
        };
        let mut text = format!(
            "{}: {}; {} {verb}",
            step.bit.capability,
            self.describe_value(step, adverb),
            self.name(&step.dropped)
        );
        if self.machine_lacks(step) {
            let value = step.bit.value;
            text += &format!(
                " (only flavors are compared here: the machine type itself has no {value})"
            );
        }
        text
    }

    fn summarize_step(&self, step: &EliminationStep<'v>) -> String {
        let layout = self.matcher.layout();
        let capability = step.bit.capability;
        let value = step.bit.value;
        let next_best = step.dropped.iter().find_map(|flavor| {
            layout
                .values(&self.version.flavors[*flavor], layout.position(capability)?)
                .first()
                .copied()
        });
        let mut text = match (self.matcher.tie_break(self.index, step), next_best) {
            (TieBreak::Preferred, Some(next)) => {
                format!("machineCapabilities lists {capability} {value} before {next}")
            }
            _ => format!("it also has {capability} {value}"),
        };
        if self.machine_lacks(step) {
            text += &format!(" (although the machine type has no {value})");
        }
        text
    }

    /// Warns if the operator guide predicts a different result.
    fn write_guide_difference(&self, out: &mut Document) {
        let Some(documented) = &self.comparison.documented else {
            return;
        };
        let name = |selection: &FlavorSelection<'_>| match &selection.selected {
            SelectionOutcome::Nothing => "nothing".to_owned(),
            SelectionOutcome::One(index) => self.name(&[*index]),
            SelectionOutcome::Ambiguous(tied) => format!("none of {}", self.name(tied)),
        };
        let reason = documented.steps.last().map_or_else(String::new, |step| {
            format!(" ({}: {})", step.bit.capability, self.describe_value(step, ""))
        });
        let text = format!(
            "According to the operator guide, {} would be selected{reason}, because it compares only \
             each flavor's most preferred value per capability. Gardener actually compares all \
             values and selects {}.",
            name(documented),
            name(&self.comparison.selection)
        );
        write_status_line(out, 2, MatchStatus::Caveat, &text);
    }
}
