//! Rules for YAML and JSON syntax.

mod alias_bomb;
mod bad_key;
mod bad_merge;
mod bad_separator;
mod bad_tag;
pub(crate) mod changed_number;
mod control_character;
mod directive;
pub(crate) mod duplicate_key;
pub(crate) mod ignored_content;
pub(crate) mod late_merge_key;
mod missing_separator;
mod not_finite_number;
mod not_utf8;
mod parser_messages;
pub(crate) mod replaced_value;
mod secret_values;
mod self_reference;
pub(crate) mod syntax_error;
mod too_deep;
pub(crate) mod unchecked_input;
mod unclosed;
mod unknown_anchor;
pub(crate) mod unmatched_target;
mod unportable_syntax;
pub(crate) mod unread_key;
pub mod unrendered_template;

pub use ignored_content::RULE as IGNORED_CONTENT;
pub(crate) use secret_values::hide_secret_values;
pub use syntax_error::parse_failure;

use cpcap_base::yaml::{ProblemKind, SyntaxProblem};

use crate::rules::{DocumentView, FieldDependencies, Rule};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    not_utf8,
    unrendered_template,
    syntax_error,
    unportable_syntax,
    control_character,
    too_deep,
    bad_separator,
    missing_separator,
    ignored_content,
    directive,
    duplicate_key,
    bad_key,
    late_merge_key,
    bad_merge,
    unknown_anchor,
    self_reference,
    alias_bomb,
    bad_tag,
    not_finite_number,
    changed_number,
    unread_key,
    unmatched_target,
    replaced_value,
    unchecked_input,
}

/// Maps a parser problem to its rule. Duplicate keys caused by a missing separator are handled
/// separately.
fn rule_for(kind: &ProblemKind) -> &'static Rule {
    match kind {
        ProblemKind::Encoding(_) => &not_utf8::RULE,
        ProblemKind::Syntax(_) | ProblemKind::GaveUp | ProblemKind::JsonSyntax(_) => {
            &syntax_error::RULE
        }
        ProblemKind::Separator => &bad_separator::RULE,
        ProblemKind::Directive => &directive::RULE,
        ProblemKind::IgnoredContent => &ignored_content::RULE,
        ProblemKind::Unportable(_) => &unportable_syntax::RULE,
        ProblemKind::ControlCharacter(_) => &control_character::RULE,
        ProblemKind::DuplicateKey { .. } => &duplicate_key::RULE,
        ProblemKind::LateMerge { .. } => &late_merge_key::RULE,
        ProblemKind::MergeValue => &bad_merge::RULE,
        ProblemKind::Key(_) => &bad_key::RULE,
        ProblemKind::UnknownAnchor(_) => &unknown_anchor::RULE,
        ProblemKind::SelfReference(_) => &self_reference::RULE,
        ProblemKind::AliasBudget => &alias_bomb::RULE,
        ProblemKind::Tag(_) => &bad_tag::RULE,
        ProblemKind::NotFinite => &not_finite_number::RULE,
        ProblemKind::Depth => &too_deep::RULE,
    }
}

/// Returns the document's problems that belong to `rule`, or none for an unrendered template.
fn select_problems<'a>(
    view: &'a DocumentView<'_>,
    rule: &'static Rule,
) -> impl Iterator<Item = &'a SyntaxProblem> {
    let problems = if view.templated { &[] } else { view.document.problems.as_slice() };
    problems.iter().filter(move |problem| rule_for(&problem.kind).name == rule.name)
}
