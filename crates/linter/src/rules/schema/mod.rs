//! Rules for API versions, kinds, field names and value types.

mod empty_quantity;
pub(crate) mod kustomize_patch;
pub(super) mod location;
mod lookup;
mod malformed_duration;
mod malformed_list;
mod malformed_quantity;
mod malformed_time;
pub(crate) mod memory_without_unit;
pub(crate) mod misplaced_field;
pub mod missing_kind;
mod missing_quantity;
mod null_entry;
mod number_out_of_range;
pub mod renamed_field;
mod retired_group;

mod type_mismatch;
pub mod unknown_field;
pub(crate) mod unknown_group;
mod unknown_kind;
mod unknown_version;
mod wrapped_flavor;
pub mod wrong_type;

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shape::{ActualValue, ExpectedType, ShapeKind, ShapeProblem};
use cpcap_gardener::field_support::DecodedSection;
use cpcap_gardener::release_fields::find_field_change;
use cpcap_gardener::renamed_fields::find_rename;

use crate::rules::{FieldDependencies, ObjectView, Rule};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&[]);

rules! {
    unknown_version,
    unknown_kind,
    missing_kind,
    malformed_list,
    retired_group,
    unknown_group,
    unknown_field,
    renamed_field,
    misplaced_field,
    wrong_type,
    wrapped_flavor,
    malformed_time,
    malformed_duration,
    malformed_quantity,
    number_out_of_range,
    empty_quantity,
    missing_quantity,
    memory_without_unit,
    null_entry,
    kustomize_patch,
}

/// Maps a decoding problem to its rule. Returns `None` for unwrapped flavor capabilities, which
/// `provider/unwrapped-flavor` reports.
fn rule_for(view: &ObjectView<'_>, problem: &ShapeProblem) -> Option<&'static Rule> {
    Some(match &problem.kind {
        ShapeKind::UnknownField { name, owner, .. } if find_rename(owner, name).is_some() => {
            &renamed_field::RULE
        }
        ShapeKind::UnknownField { .. }
            if find_field_change(view.item.object.kind.as_str(), &problem.field).is_some() =>
        {
            &unknown_field::RULE
        }
        ShapeKind::UnknownField { .. } if location::is_unwrapped(view, problem) => return None,
        ShapeKind::UnknownField { is_one_of_many: true, .. } => &unknown_field::RULE,
        ShapeKind::UnknownField { .. } if lookup::correct_location(view, problem).is_some() => {
            &misplaced_field::RULE
        }
        ShapeKind::UnknownField { .. } => &unknown_field::RULE,
        ShapeKind::WrongType { expected: ExpectedType::List, found: ActualValue::Map }
            if is_wrapped(&problem.field) =>
        {
            &wrapped_flavor::RULE
        }
        ShapeKind::WrongType { .. } => &wrong_type::RULE,
        ShapeKind::OutOfRange { .. } => &number_out_of_range::RULE,
        ShapeKind::Time(_) => &malformed_time::RULE,
        ShapeKind::Duration(_) => &malformed_duration::RULE,
        ShapeKind::Quantity(_) => &malformed_quantity::RULE,
    })
}

/// Returns the decoding problems that belong to `rule`.
fn select_problems<'a>(
    view: &'a ObjectView<'_>,
    rule: &'static Rule,
) -> impl Iterator<Item = &'a ShapeProblem> {
    filter_problems(view, rule.name.ends_with("-field"), move |problem_rule| {
        problem_rule.is_some_and(|problem_rule| problem_rule.name == rule.name)
    })
}

/// Returns the capabilities written directly in a `providerConfig` flavor.
pub(super) fn select_unwrapped_capabilities<'a>(
    view: &'a ObjectView<'_>,
) -> impl Iterator<Item = &'a ShapeProblem> {
    filter_problems(view, true, |problem_rule| problem_rule.is_none())
}

/// Filters decoding problems. Classifying an unknown field requires a schema search, so it is done
/// only if `fields` is set.
fn filter_problems<'a>(
    view: &'a ObjectView<'_>,
    fields: bool,
    is_wanted: impl Fn(Option<&'static Rule>) -> bool,
) -> impl Iterator<Item = &'a ShapeProblem> {
    let unknown = |problem: &ShapeProblem| matches!(problem.kind, ShapeKind::UnknownField { .. });
    // A `providerConfig` of the wrong kind is reported only as such.
    let config_problems =
        view.part.filter(|part| !part.is_foreign()).map_or(&[][..], |part| &part.problems);
    view.item
        .shape
        .iter()
        .chain(config_problems)
        .filter(move |problem| unknown(problem) == fields && is_wanted(rule_for(view, problem)))
}

/// Explains how to get an unknown field accepted, unless it is evidently a mistake.
fn describe_workaround(view: &ObjectView<'_>, problem: &ShapeProblem) -> Option<String> {
    let field = find_section(view, problem)?.to_unknown_field(problem)?;
    view.item.field_classifier().describe_workaround(&field)
}

/// Names the component that decodes a field, with the version that cpcap knows.
fn describe_decoder(view: &ObjectView<'_>, problem: &ShapeProblem) -> String {
    find_section(view, problem).map(|section| section.describe_version()).unwrap_or_default()
}

fn find_section(view: &ObjectView<'_>, problem: &ShapeProblem) -> Option<DecodedSection> {
    let is_in_config = problem.field.after(["spec", "providerConfig"]).is_some();
    match view.part {
        Some(part) if is_in_config => part.decoded_section(),
        _ => DecodedSection::whole_object(view.item.object.kind),
    }
}

/// Whether a path is that of `capabilities` in a flavor.
fn is_wrapped(path: &FieldPath) -> bool {
    location::flavor_step(path).is_some_and(|(version, _)| version.len() + 3 == path.steps().len())
        && path.last_name() == "capabilities"
}
