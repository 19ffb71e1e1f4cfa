//! Compares a machine type with its hardware, for the rules about catalogs and about names.

use std::collections::HashSet;

use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::{Capability, MachineType};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_edit::set_value;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::flavor_map::families::MachineResult;
use cpcap_gardener::hardware::{
    Authority, Contradiction, Hardware, Size, SizeVerdict, WrongValues,
};
use cpcap_gardener::provider::azure::NETWORKING;
use serde_json::{Value, json};

use super::implausible_machine_type::list_checked;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

const CHECK_CATALOG: &str = "check the catalog first, because its value is implausible here";

/// A usable machine type that the manifest defines.
struct MachineEntry<'e, 'v> {
    view: &'e ProfileView<'v>,
    position: usize,
    machine_type: &'e MachineType<'v>,
    hardware: &'e Hardware<'e>,
    authority: Authority,
}

/// Reports everything that `authority` contradicts.
pub(super) fn report_contradictions(
    view: &ProfileView<'_>,
    authority: Authority,
    reporter: &mut Reporter<'_>,
) {
    let index = view.item.hardware(view.profile);
    if authority == Authority::Catalog && index.catalogs.is_empty() {
        return;
    }
    for (position, machine_type) in list_checked(view) {
        let hardware = index.look_up(*machine_type.name);
        let entry = MachineEntry { view, position, machine_type, hardware: &hardware, authority };
        let architecture =
            view.matcher.and_then(|matcher| matcher.machines().get(position)?.architecture);
        for contradiction in
            hardware.list_contradictions(machine_type, architecture, view.vocabulary, authority)
        {
            reporter.report(match contradiction {
                Contradiction::Architecture { claimed, actual } => {
                    entry.describe_architecture(claimed, actual)
                }
                Contradiction::Size(size, verdict) => entry.describe_size(size, verdict),
                Contradiction::Capability(values)
                    if authority == Authority::Name
                        && !entry.changes_result(values.capability, &values.supported) =>
                {
                    continue;
                }
                Contradiction::Capability(values) => entry.describe_capability(values),
            });
        }
    }
}

impl MachineEntry<'_, '_> {
    fn path(&self) -> FieldPath {
        FieldPath::from("spec.machineTypes").index(self.position)
    }

    /// Returns the span of a value, or that of the name if the entry does not have the value itself.
    fn locate(&self, path: &[&str]) -> Span {
        let tree = &self.view.item.document.tree;
        let span = self.machine_type.node.and_then(|entry| {
            let node = tree.follow(entry, path)?;
            Some(tree.span(node))
                .filter(|span| tree.span(entry).range().contains(&span.range().start))
        });
        span.unwrap_or(self.machine_type.name.span)
    }

    fn set_field(&self, name: &str, value: Value) -> Option<Edit> {
        let item = self.view.item;
        set_value(&item.document.tree, item.text, self.machine_type.node?, name, value, "name")
    }

    fn set_capability(&self, name: &str, values: &[&str]) -> Option<Edit> {
        let tree = &self.view.item.document.tree;
        let map = tree.get(self.machine_type.node?, "capabilities").map(|entry| entry.value);
        let mut written = map.map(|map| tree.to_json(map)).filter(Value::is_object);
        let is_own =
            written.is_some() && self.locate(&["capabilities"]) != self.machine_type.name.span;
        if let Some(map) = map.filter(|map| is_own && tree.target(*map) == *map) {
            return set_value(tree, self.view.item.text, map, name, json!(values), ARCHITECTURE);
        }
        // Other entries share an aliased map, so this one gets a copy.
        written.get_or_insert_default()[name] = json!(values);
        self.set_field("capabilities", written?)
    }

    fn name_source(&self) -> &'static str {
        match self.authority {
            Authority::Catalog => "the catalog",
            Authority::Name => "its name",
        }
    }

    fn describe_architecture(&self, claimed: &str, actual: &str) -> FindingBuilder {
        let machine_type = self.machine_type;
        let message = Message::new(format!(
            "machine type {} has the architecture `{claimed}`, but {} says `{actual}`",
            messages::quoted(*machine_type.name),
            self.name_source()
        ))
        .explain("Its pools get an image that does not boot");
        let is_legacy = self.view.vocabulary.is_empty();
        let tree = &self.view.item.document.tree;
        let mut edits = Vec::new();
        if is_legacy || machine_type.node.is_some_and(|node| tree.get(node, ARCHITECTURE).is_some())
        {
            edits.extend(self.set_field(ARCHITECTURE, actual.into()));
        }
        let path: &[&str] = if is_legacy {
            &[ARCHITECTURE]
        } else {
            edits.extend(self.set_capability(ARCHITECTURE, &[actual]));
            &["capabilities", ARCHITECTURE]
        };
        let field = path.iter().fold(self.path(), |field, name| field.field(name));
        let title = format!("set its architecture to `{actual}`");
        let report = FindingBuilder::new(self.locate(path), field, message)
            .value(*machine_type.name)
            .help(&title);
        if !self.hardware.may_have_architecture(actual) {
            return report.help(CHECK_CATALOG);
        }
        let definition = self.view.vocabulary.get(ARCHITECTURE);
        if definition
            .is_some_and(|defined| defined.values.iter().all(|value| value.value != actual))
        {
            return report.help(format!("add `{actual}` to `machineCapabilities`, and {title}"));
        }
        if edits.is_empty() { report } else { report.unsafe_fix(title, edit::sort_edits(edits)) }
    }

    fn describe_size(&self, size: Size, verdict: SizeVerdict) -> FindingBuilder {
        let field = size.field();
        let written =
            size.read(self.machine_type).as_ref().map_or("0".to_owned(), ToString::to_string);
        let message = Message::new(format!(
            "machine type {} has `{field}: {written}`, but {} says {}",
            messages::quoted(*self.machine_type.name),
            self.name_source(),
            verdict.actual.as_deref().unwrap_or("that it has a GPU")
        ))
        .explain("The cluster autoscaler plans with this value when it scales a pool up from zero");
        let title = format!("write `{}`", verdict.actual.as_deref().unwrap_or_default());
        let report = FindingBuilder::new(self.locate(&[field]), self.path().field(field), message)
            .value(*self.machine_type.name)
            .help(format!("set `{field}` to what a node has"));
        let edit = match verdict.actual {
            Some(actual) if self.hardware.may_correct_size(size, self.machine_type) => {
                self.set_field(field, actual.into())
            }
            _ => None,
        };
        report.maybe_unsafe_fix(title, edit)
    }

    fn describe_capability(&self, values: WrongValues<'_>) -> FindingBuilder {
        let name = values.capability;
        let mut right = values.remaining;
        if right.iter().all(|value| !values.supported.contains(value)) {
            right.extend(&values.supported);
        }
        let capability = messages::quoted(name);
        let wrong = messages::quoted_list(values.wrong);
        let summary = format!(
            "machine type {} claims {capability} {wrong}, which {} contradicts",
            messages::quoted(*self.machine_type.name),
            self.name_source()
        );
        let claim = if declared_values(&self.machine_type.capabilities, name).is_empty() {
            format!("omits {capability} and so claims {wrong}")
        } else {
            format!("has {capability} {wrong}")
        };
        let supported = match &values.supported[..] {
            [] => "it has none of the defined values".to_owned(),
            values => format!("it has only {}", messages::quoted_list(values.iter().copied())),
        };
        let message = Message::new(format!(
            "machine type {} {claim}, but {} says that {supported}",
            messages::quoted(*self.machine_type.name),
            self.name_source()
        ))
        .summarize(summary)
        .explain(if name == NETWORKING {
            "Azure refuses to create such machines"
        } else {
            "It can get a flavor that it does not boot"
        });
        // `check` reports one mistake per position, and compares relatives at the name.
        let span = match self.authority {
            Authority::Catalog => self.locate(&["capabilities", name]),
            Authority::Name => self.machine_type.name.span,
        };
        let report =
            FindingBuilder::new(span, self.path().field("capabilities").field(name), message)
                .value(*self.machine_type.name);
        if right.is_empty() {
            report.help("define the value that the hardware has, or set `usable: false`")
        } else {
            let title = format!("set {capability} to `[{}]`", right.join(", "));
            report.help(&title).maybe_unsafe_fix(title, self.set_capability(name, &right))
        }
    }

    /// Whether the machine type would get something else in any version if it had only these values.
    fn changes_result(&self, capability: &str, values: &[&str]) -> bool {
        let Some((matcher, definition)) =
            self.view.matcher.zip(self.view.vocabulary.get(capability))
        else {
            return false;
        };
        let Some(machine) = matcher.machines().get(self.position) else {
            return false;
        };
        let kept = definition.values.iter().copied().filter(|value| values.contains(&value.value));
        let mut capabilities = machine.machine_type.capabilities.value.clone();
        capabilities.retain(|declared| *declared.name != capability);
        capabilities.push(Capability {
            name: definition.name,
            values: Spanned::new(kept.collect(), definition.name.span),
        });
        let row = matcher.layout().machine_row(&capabilities);
        let mut classes = HashSet::new();
        let mut versions =
            matcher.versions().iter().filter(|version| classes.insert(version.class));
        versions.any(|version| {
            MachineResult::new(matcher, machine, version)
                != MachineResult::for_capabilities(matcher, machine, &row, version)
        })
    }
}
