use cpcap_analysis::messages::quoted;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_edit::quote_like;

use crate::rules::{FindingBuilder, ObjectView, Reporter, edit, walk};

rule! {
    name: "schema/memory-without-unit",
    summary: "A machine type's memory has no unit and is implausibly small.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Object(check),
    scope: Part,
}

/// The smallest plausible amount of memory, in bytes.
const MIN_PLAUSIBLE_BYTES: i128 = 512 << 20;

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some(profile) = view.item.body.profile() else {
        return;
    };
    walk::machine_types(profile, |path, machine_type| {
        let Some(bytes) = find_bytes_without_unit(view.item.text, machine_type) else {
            return;
        };
        let span = machine_type.memory.span;
        let raw = view.item.text.get(span.range()).unwrap_or_default();
        let number = raw.trim_matches(['"', '\'']);
        let unit = likely_unit(bytes);
        let replacement = quote_like(raw, view.item.document.json, &format!("{number}{unit}"));
        reporter.report(
            FindingBuilder::new(
                span,
                path.field("memory"),
                format!(
                    "memory without a unit means bytes, and no machine has only {number} bytes"
                ),
            )
            .summary(format!(
                "machine type {} has {number} bytes of memory",
                quoted(*machine_type.name)
            ))
            .value(number)
            .help(format!("write the unit, such as `{number}{unit}`"))
            .unsafe_fix(format!("write `{number}{unit}`"), edit::replace_span(span, replacement)),
        );
    });
}

/// Returns the memory of a machine type in `text`, if this rule reports it.
pub(crate) fn find_bytes_without_unit(text: &str, machine_type: &MachineType<'_>) -> Option<i128> {
    let bytes = machine_type.memory.as_ref()?.whole_units()?;
    let number = text.get(machine_type.memory.span.range())?.trim_matches(['"', '\'']);
    let is_plain = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    (is_plain && (1..MIN_PLAUSIBLE_BYTES).contains(&bytes)).then_some(bytes)
}

/// Returns the unit that makes the number a plausible amount of memory.
fn likely_unit(number: i128) -> &'static str {
    match number {
        ..1024 => "Gi",
        1024..=1_000_000 => "Mi",
        _ if number % 1000 == 0 => "k",
        _ => "Ki",
    }
}
