use std::collections::HashMap;

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;
use cpcap_edit::replace_name;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, declared_values};
use cpcap_gardener::hardware::{MachineSizes, Size};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::machine_names::{MachineName, NamedProcessor, find_family};

use crate::rules::schema::memory_without_unit::find_bytes_without_unit;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule! {
    name: "design/implausible-machine-type",
    summary: "A machine type has an implausible size, or an architecture that contradicts its name or its \
     family.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Effective(check),
}

/// A quantity that no machine has.
pub(crate) struct ImplausibleSize {
    field: &'static str,
    span: Span,
    /// Continues `machine type NAME has`.
    description: String,
}

/// What a machine type contradicts.
struct Outlier<'a> {
    /// A member of the family with the usual architecture.
    sibling: &'a MachineType<'a>,
    /// Neither architecture has a majority, so either machine type may be the wrong one.
    is_tie: bool,
}

/// With more machine types than this to check, all names are parsed.
const MAX_SEARCHED: usize = 8;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let provider = *view.profile.provider_type;
    let checked = list_checked(view);
    if checked.is_empty() {
        return;
    }
    let outliers = find_outliers(view, &checked);
    let index = view.item.hardware(view.profile);
    let spec = view.spec();
    let list = spec.field("machineTypes");
    for (position, machine_type) in checked {
        let path = &list.index(position);
        let name = machine_type.name;
        if let Some(size) = find_implausible_size(machine_type)
            && find_bytes_without_unit(view.item.text, machine_type).is_none()
        {
            let message = Message::new(format!(
                "machine type {} has {}, which is implausible",
                messages::quoted(*name),
                size.description
            ))
            .explain(
                "The cluster autoscaler plans with these values when it scales a pool up from \
                 zero, so it adds no nodes or the wrong number",
            );
            reporter.report(
                FindingBuilder::new(size.span, path.field(size.field), message)
                    .value(*name)
                    .help("compare the numbers and their units with the provider's catalog"),
            );
        }
        // `design/catalog-mismatch` reports the same mistake, with more authority.
        if let Some(listed) = index.look_up(*name).listed_values(ARCHITECTURE)
            && find_architecture(view, machine_type)
                .is_some_and(|actual| listed.iter().all(|value| value != actual))
        {
            continue;
        }
        if let Some(processor) = MachineName::parse(provider, *name).processor() {
            if let Some(report) = check_processor(view, path, machine_type, processor) {
                reporter.report(report);
            }
        } else if let Some(Outlier { sibling, is_tie }) = outliers.get(*name)
            && let Some(actual) = find_architecture(view, machine_type)
            && let Some(usual) = find_architecture(view, sibling)
        {
            let [this, actual, other, usual] =
                [*name, actual, *sibling.name, usual].map(messages::quoted);
            let conflict = if *is_tie {
                format!(
                    "machine types {this} ({actual}) and {other} ({usual}) of the same {provider} \
                     family differ in architecture"
                )
            } else {
                format!(
                    "machine type {this} is {actual}, but {other} of the same {provider} family is \
                     {usual}"
                )
            };
            let message = Message::new(conflict)
                .explain("Pools with the wrong one get an image that does not boot");
            reporter.report(
                FindingBuilder::new(name.span, path.field("name"), message)
                    .value(*name)
                    .also(sibling.name.span, "a machine type of the same family")
                    .help("look up the family's architecture in the provider's catalog, and correct the machine type that differs"),
            );
        }
    }
}

fn check_processor(
    view: &ProfileView<'_>,
    path: &Path<'_>,
    machine_type: &MachineType<'_>,
    processor: NamedProcessor,
) -> Option<FindingBuilder> {
    let expected = processor.architecture;
    let actual = find_architecture(view, machine_type)
        .filter(|actual| *actual != expected && ARCHITECTURES.contains(actual))?;
    let name = machine_type.name;
    let message = Message::new(format!(
        "machine type {} is `{actual}`, but the `{}` in its name stands for {} processors, which are \
         `{expected}`",
        messages::quoted(*name),
        processor.letter,
        processor.name
    ))
    .explain("Its pools get an image that does not boot");
    let report = FindingBuilder::new(name.span, path.field("name"), message)
        .value(*name)
        .help(format!("set its architecture to `{expected}`"));
    let defined = view.vocabulary.architectures();
    if !defined.is_empty() && defined.iter().all(|value| value.value != expected) {
        return Some(report.help(format!(
            "add `{expected}` to `machineCapabilities`, and set its architecture to `{expected}`"
        )));
    }
    let edits = declared_values(&machine_type.capabilities, ARCHITECTURE)
        .iter()
        .map(|value| value.span)
        .chain([machine_type.architecture.span])
        // A defaulted value has the span of another node.
        .filter(|span| defined.iter().all(|value| value.span != *span))
        .filter_map(|span| replace_name(view.item.text, span, actual, expected));
    let edits = edit::sort_edits(edits.collect());
    if edits.is_empty() {
        return Some(report);
    }
    Some(report.unsafe_fix(format!("write `{expected}`"), edits))
}

/// An inherited machine type is reported for the parent.
pub(super) fn is_checked(machine_type: &MachineType<'_>) -> bool {
    !machine_type.is_inherited() && *machine_type.usable != Some(false)
}

/// Returns the machine types that [`is_checked`] accepts, with their positions.
pub(super) fn list_checked<'a>(view: &ProfileView<'a>) -> Vec<(usize, &'a MachineType<'a>)> {
    let mut machine_types = view.profile.machine_types.list_defined();
    machine_types.retain(|(_, machine_type)| is_checked(machine_type));
    machine_types
}

/// Other rules report a missing, empty or negative quantity.
pub(crate) fn find_implausible_size(machine_type: &MachineType<'_>) -> Option<ImplausibleSize> {
    let size = MachineSizes::read(machine_type)?.find_implausible()?;
    let cpu = machine_type.cpu.as_ref()?;
    let quantity = size.read(machine_type);
    let value = quantity.as_ref()?;
    let description = match size {
        Size::Cpu => format!("`{cpu}` CPUs"),
        Size::Memory => format!("`{value}` of memory and `{cpu}` CPUs"),
        Size::Gpu => format!("`{value}` GPUs and `{cpu}` CPUs"),
    };
    Some(ImplausibleSize { field: size.field(), span: quantity.span, description })
}

/// Maps each machine type that contradicts its family to a sibling with the usual architecture.
fn find_outliers<'a>(
    view: &ProfileView<'a>,
    checked: &[(usize, &MachineType<'_>)],
) -> HashMap<&'a str, Outlier<'a>> {
    let provider = *view.profile.provider_type;
    let machine_types = &view.profile.machine_types;
    // Parsing a name is slow, and few inherited ones can belong to a family of the project.
    let candidates: Vec<_> = if checked.len() > MAX_SEARCHED {
        machine_types.iter().collect()
    } else {
        let families = checked.iter().filter_map(|(_, entry)| find_family(provider, *entry.name));
        let stems: Vec<&str> = families.map(|(stem, _)| stem).collect();
        machine_types.find_by_name_parts(&stems).collect()
    };
    let members = candidates.into_iter().filter_map(|machine_type| {
        let family = find_family(provider, *machine_type.name)?;
        Some((family, find_architecture(view, machine_type)?, machine_type))
    });
    let members: Vec<_> = members.collect();
    let members = || members.iter().copied();
    // Only a family with a member of another architecture can be mixed, and those are few.
    let mut families: HashMap<_, Vec<(&str, usize, &MachineType<'_>)>> = members()
        .filter(|(_, architecture, _)| *architecture != DEFAULT_ARCHITECTURE)
        .map(|(family, ..)| (family, Vec::new()))
        .collect();
    let mut outliers = HashMap::new();
    if families.is_empty() {
        return outliers;
    }
    for (family, architecture, machine_type) in members() {
        let Some(groups) = families.get_mut(&family) else {
            continue;
        };
        match groups.iter_mut().find(|(known, ..)| *known == architecture) {
            Some((_, count, _)) => *count += 1,
            None => groups.push((architecture, 1, machine_type)),
        }
    }
    for (family, architecture, machine_type) in
        members().filter(|(.., machine_type)| is_checked(machine_type))
    {
        // A parent's entry wins. In a tie, the default is more likely to be an omission.
        let groups = families.get(&family).into_iter().flatten();
        let group = groups.clone().find(|(name, ..)| *name == architecture);
        let usual = groups.max_by_key(|(name, count, first)| {
            let is_inherited = first.is_inherited();
            (is_inherited, *count, *name != DEFAULT_ARCHITECTURE)
        });
        if let Some(&(_, count, sibling)) = usual.filter(|(name, ..)| *name != architecture) {
            let is_tie =
                !sibling.is_inherited() && group.is_some_and(|(_, size, _)| *size == count);
            outliers.insert(*machine_type.name, Outlier { sibling, is_tie });
        }
    }
    outliers
}

/// `None` if a profile with capabilities does not give the machine type exactly one.
fn find_architecture<'t>(
    view: &ProfileView<'t>,
    machine_type: &MachineType<'t>,
) -> Option<&'t str> {
    if view.vocabulary.is_empty() {
        return Some(machine_type.architecture.unwrap_or(DEFAULT_ARCHITECTURE));
    }
    let values = view.vocabulary.defaulted(&machine_type.capabilities, ARCHITECTURE);
    match values.unwrap_or_else(|| declared_values(&machine_type.capabilities, ARCHITECTURE)) {
        [only] => Some(only.value),
        _ => None,
    }
}
