use cpcap_analysis::messages::{join_with_and, quoted};
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::schema::extensions::gcp;
use cpcap_base::model::shared_list::SharedList;
use cpcap_base::source::Span;
use cpcap_gardener::hardware::{Hardware, Size};
use cpcap_gardener::provider::machine_names::find_family;

use crate::rules::FindingBuilder;
use crate::rules::design::implausible_machine_type::find_implausible_size;

rule! {
    name: "change/resized-machine-type",
    summary: "The CPUs, memory or GPUs of a machine type in use change by more than a correction.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongValue),
    role: Change,
    check: Apply,
}

/// A smaller change, as a share of the larger value, is a correction such as 16Gi to 15Gi.
const CORRECTION_PERCENT: i128 = 20;

/// Two revisions of a machine type that Shoots use.
pub struct UsedMachineType<'a> {
    pub old: &'a MachineType<'a>,
    pub new: &'a MachineType<'a>,
    pub provider: &'a str,
    pub hardware: Hardware<'a>,
    /// All machine types of the old revision.
    pub previous: &'a SharedList<MachineType<'a>>,
    /// The position in the manifest's `spec.machineTypes`.
    pub index: usize,
    /// The names of the Shoots, as a list.
    pub users: String,
}

pub fn check(machine_type: &UsedMachineType<'_>) -> Option<FindingBuilder> {
    let old = machine_type.old;
    let new = machine_type.new;
    // Repairing an implausible size is no mistake, and another rule reports introducing one.
    if find_implausible_size(old).is_some() || find_implausible_size(new).is_some() {
        return None;
    }
    let is_repair = restores_family_ratio(machine_type);
    // The rules about the hardware report a wrong value, and a right one is a repair.
    let is_known = |size| {
        let before = machine_type.hardware.verify_size(size, old);
        before.is_some_and(|verdict| verdict.actual.is_some() || !verdict.is_right)
    };
    let edits = Size::ALL.map(|size| {
        let edit = describe_edit(size.field(), size.read(old), size.read(new))?;
        if is_known(size) || is_repair && size != Size::Gpu {
            return None;
        }
        Some(edit)
    });
    let (spans, edits): (Vec<_>, Vec<_>) = edits.into_iter().flatten().unzip();
    let span = *spans.first()?;
    let message = Message::new(format!(
        "machine type {} changes {}",
        quoted(*new.name),
        join_with_and(&edits)
    ))
    .append(format!(
        ", but the machines stay the same. The cluster autoscaler plans with the new values the \
         next time it scales a pool up from zero in {}",
        machine_type.users
    ));
    let path = FieldPath::from("spec.machineTypes").index(machine_type.index);
    Some(FindingBuilder::new(span, path, message).value(*new.name).help(
        "keep the new values if they match the provider's catalog; otherwise, add a machine type",
    ))
}

/// Whether the memory per CPU now agrees with the rest of the family, and did not before.
fn restores_family_ratio(machine_type: &UsedMachineType<'_>) -> bool {
    let provider = machine_type.provider;
    let name = *machine_type.new.name;
    let Some(family) = find_family(provider, name) else {
        return false;
    };
    // On gcp, `n2-standard-4` and `n2-highmem-4` share only the processor.
    let is_sibling = |other: &str| {
        other != name
            && find_family(provider, other) == Some(family)
            && (provider != gcp::NAME || other.split('-').nth(1) == name.split('-').nth(1))
    };
    let siblings = machine_type.previous.iter().filter(|other| is_sibling(*other.name));
    let ratios: Vec<_> = siblings.filter_map(memory_per_cpu).collect();
    let (Some(old), Some(new)) =
        (memory_per_cpu(machine_type.old), memory_per_cpu(machine_type.new))
    else {
        return false;
    };
    !ratios.is_empty()
        && ratios.iter().all(|ratio| is_resized(old, *ratio) && !is_resized(new, *ratio))
}

fn memory_per_cpu(machine_type: &MachineType<'_>) -> Option<i128> {
    let memory = machine_type.memory.as_ref()?.nano_units()?;
    memory.checked_div(machine_type.cpu.as_ref()?.nano_units()?)
}

fn is_resized(first: i128, second: i128) -> bool {
    let smaller = first.min(second);
    let larger = first.max(second);
    smaller >= 0
        && smaller != larger
        && (larger - smaller).saturating_mul(100) >= larger.saturating_mul(CORRECTION_PERCENT)
}

fn describe_edit(
    field: &str,
    old: &Spanned<Option<Quantity>>,
    new: &Spanned<Option<Quantity>>,
) -> Option<(Span, String)> {
    let before = old.as_ref()?;
    let after = new.as_ref()?;
    is_resized(before.nano_units()?, after.nano_units()?)
        .then(|| (new.span, format!("`{field}` from `{before}` to `{after}`")))
}
