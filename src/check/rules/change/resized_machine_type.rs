use crate::analysis::messages::{join_with_and, quoted};
use crate::base::model::cloudprofile::MachineType;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::FieldPath;
use crate::base::model::quantity::Quantity;
use crate::base::source::Span;
use crate::check::rules::FindingBuilder;
use crate::check::rules::design::implausible_machine_type::find_implausible_size;

rule!(
    "change/resized-machine-type",
    Change,
    Warning,
    Apply,
    "The CPUs, memory or GPUs of a machine type in use change by more than a correction."
);

/// A smaller change, as a share of the larger value, is a correction such as 16Gi to 15Gi.
const CORRECTION_PERCENT: i128 = 20;

/// Two revisions of a machine type that Shoots use.
pub(crate) struct UsedMachineType<'a> {
    pub old: &'a MachineType<'a>,
    pub new: &'a MachineType<'a>,
    /// The position in the manifest's `spec.machineTypes`.
    pub index: usize,
    /// The names of the Shoots, as a list.
    pub users: String,
}

pub(crate) fn check(machine_type: &UsedMachineType<'_>) -> Option<FindingBuilder> {
    let (old, new) = (machine_type.old, machine_type.new);
    // Repairing an implausible size is no mistake, and another rule reports introducing one.
    if find_implausible_size(old).is_some() || find_implausible_size(new).is_some() {
        return None;
    }
    let edits = [
        describe_edit("cpu", &old.cpu, &new.cpu),
        describe_edit("memory", &old.memory, &new.memory),
        describe_edit("gpu", &old.gpu, &new.gpu),
    ];
    let (spans, edits): (Vec<_>, Vec<_>) = edits.into_iter().flatten().unzip();
    let span = *spans.first()?;
    let message = format!(
        "machine type {} changes {}, but the machines stay the same. The cluster autoscaler plans \
         with the new values the next time it scales a pool up from zero in {}",
        quoted(*new.name),
        join_with_and(&edits),
        machine_type.users
    );
    let path = FieldPath::from("spec.machineTypes").index(machine_type.index);
    Some(
        FindingBuilder::new(span, path, message)
            .value(*new.name)
            .help("compare the values with the provider's catalog; for another size, add a machine type"),
    )
}

fn describe_edit(
    field: &str,
    old: &Spanned<Option<Quantity>>,
    new: &Spanned<Option<Quantity>>,
) -> Option<(Span, String)> {
    let (before, after) = (old.as_ref()?, new.as_ref()?);
    let (first, second) = (before.nano_units()?, after.nano_units()?);
    let (smaller, larger) = (first.min(second), first.max(second));
    let is_resized = smaller >= 0
        && smaller != larger
        && (larger - smaller).saturating_mul(100) >= larger.saturating_mul(CORRECTION_PERCENT);
    is_resized.then(|| (new.span, format!("`{field}` from `{before}` to `{after}`")))
}
