//! Decides how far a catalog is believed. It can list another cloud, or have a wrong unit.

use cpcap_base::machine_catalog::{MachineCatalog, MachineFacts};
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::schema::extensions::{openstack, stackit};

use super::Size;
use super::plausibility::MachineSizes;
use crate::provider;

/// A wrong unit or separator changes a number by a factor of about 1,000. Two numbers this far apart
/// are not two opinions about one size.
const UNIT_FACTOR: i128 = 100;
/// Machines differ more in their CPUs than in their memory per CPU.
const CPU_UNIT_FACTOR: i128 = 500;

/// How a catalog relates to the cloud of a profile.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Relevance {
    Describes,
    /// It shares some names, but lists another cloud.
    Coincidence,
    Unrelated,
}

/// What the values that a catalog has for a size say about a machine type. Values are in the unit of
/// the catalog.
#[derive(Clone, Copy)]
pub enum SizeEvidence {
    Confirms(u64),
    /// The profile has the same value, but no machine does.
    SharesImplausible(u64),
    Contradicts(u64),
    /// The value is more likely to be wrong than the profile.
    Implausible(u64),
    /// A number has two plausible readings, and the profile has neither.
    Ambiguous([u64; 2]),
}

/// `types` are those of `profile` and of the child in question.
pub(super) fn assess_relevance(
    catalog: &MachineCatalog,
    profile: &CloudProfile<'_>,
    types: &[&MachineType<'_>],
) -> Relevance {
    let cloud = *profile.provider_type;
    let is_known = provider::find(cloud).is_some();
    let shared = types
        .iter()
        .filter_map(|machine_type| Some((*machine_type, catalog.types.get(*machine_type.name)?)));
    let is_listed =
        |machine_type: &&MachineType<'_>| catalog.types.contains_key(*machine_type.name);
    let is_related = match catalog.provider {
        // STACKIT is built on OpenStack.
        Some(listed)
            if is_known
                && listed != cloud
                && (listed, cloud) != (openstack::NAME, stackit::NAME) =>
        {
            let is_coincidence = catalog.is_spreadsheet && shared.count() > 0;
            return if is_coincidence { Relevance::Coincidence } else { Relevance::Unrelated };
        }
        Some(listed) if !catalog.is_spreadsheet && listed != openstack::NAME => {
            let machine_types = &profile.machine_types;
            is_known || 2 * machine_types.iter().filter(is_listed).count() > machine_types.len()
        }
        // Names such as `m1.large` exist in several clouds, and each OpenStack cloud has its own.
        // They match by coincidence if most of the shared types have other sizes, and the shared
        // types are at most half of the catalog and at most half of the profile.
        _ => {
            let count = shared.clone().count();
            let has_other_sizes = |(machine_type, facts): &(&MachineType<'_>, &MachineFacts)| {
                [Size::Cpu, Size::Memory].into_iter().any(|size| {
                    matches!(
                        weigh_size(size, facts, machine_type),
                        Some(SizeEvidence::Contradicts(_))
                    )
                })
            };
            if is_known
                && 2 * count <= types.len().min(catalog.types.len())
                && 2 * shared.filter(has_other_sizes).count() > count
            {
                return Relevance::Coincidence;
            }
            count > 0
        }
    };
    if is_related { Relevance::Describes } else { Relevance::Unrelated }
}

/// Returns `None` if `facts` lack the size. An omitted size of the machine type is zero.
pub(super) fn weigh_size(
    size: Size,
    facts: &MachineFacts,
    machine_type: &MachineType<'_>,
) -> Option<SizeEvidence> {
    let values = size.list(facts);
    let first = *values.first()?;
    let written = size.read_nanos(machine_type)?;
    let baseline =
        MachineSizes::read(machine_type).filter(|sizes| sizes.find_implausible().is_none());
    let credible =
        values.iter().copied().filter(|value| is_credible(size, *value, facts, baseline));
    let credible: Vec<u64> = credible.collect();
    let agrees = |values: &[u64]| values.iter().any(|value| size.agrees(written, *value));
    let Some(&best) = credible.first() else {
        return Some(if agrees(values) {
            SizeEvidence::SharesImplausible(first)
        } else {
            SizeEvidence::Implausible(first)
        });
    };
    let is_other_reading = |other: &&u64| {
        **other > 0 && best > 0 && differs(best.into(), (**other).into(), UNIT_FACTOR)
    };
    Some(match credible.iter().find(is_other_reading) {
        _ if agrees(&credible) => SizeEvidence::Confirms(best),
        Some(other) => SizeEvidence::Ambiguous([best, *other]),
        None => SizeEvidence::Contradicts(best),
    })
}

/// `baseline` is what the profile says, if that is plausible.
fn is_credible(
    size: Size,
    value: u64,
    facts: &MachineFacts,
    baseline: Option<MachineSizes>,
) -> bool {
    let nanos = size.to_nanos(value);
    let alone = MachineSizes::default().with(size, nanos);
    let is_far = |factor| {
        baseline
            .and_then(|baseline| baseline.get(size))
            .is_some_and(|written| differs(written, nanos, factor))
    };
    if alone.find_implausible().is_some() {
        return false;
    }
    if size == Size::Cpu {
        return !is_far(CPU_UNIT_FACTOR);
    }
    let listed =
        facts.millicpus.iter().filter(|cpus| is_credible(Size::Cpu, **cpus, facts, baseline));
    let listed = listed.map(|cpus| Size::Cpu.to_nanos(*cpus));
    let mut cpus = listed.chain(baseline.and_then(|baseline| baseline.get(Size::Cpu))).peekable();
    cpus.peek().is_none()
        || cpus.map(|cpus| alone.with(Size::Cpu, cpus)).any(|sizes| {
            let is_expected = if size == Size::Gpu {
                // A column `GPU` can also have the memory of the GPU.
                !sizes.has_more_gpus_than_cpus()
                    || baseline.is_some_and(|baseline| baseline.get(size) == Some(nanos))
            } else {
                sizes.has_usual_memory() || !is_far(UNIT_FACTOR)
            };
            is_expected && sizes.find_implausible().is_none()
        })
}

fn differs(first: i128, second: i128, factor: i128) -> bool {
    first.max(second) >= first.min(second).saturating_mul(factor)
}
