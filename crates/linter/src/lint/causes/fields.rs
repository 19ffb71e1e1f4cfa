//! Proposes repairs that add a missing field, or move one that is in the wrong place.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Edit, ErrorType, Finding, Repair};
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Tree};
use cpcap_edit::{SourceLayout, remove_field};
use cpcap_gardener::capability::ARCHITECTURE;
use serde_json::{Value, json};

use super::proposal::{Basis, Proposal};

/// The maximum number of values that are tried for one field.
const MAX_VALUES: usize = 3;
/// The value for a field that the input has no example of.
const PLACEHOLDER: &str = "example";

/// A field that a finding requires, and that its object lacks.
pub(super) struct MissingField<'a> {
    item: &'a DecodedObject<'a>,
    /// The path in the manifest, which can differ from the one that the API server reports.
    pub path: FieldPath,
}

impl<'a> MissingField<'a> {
    pub(super) fn find(finding: &Finding, item: &'a DecodedObject<'a>) -> Option<Self> {
        // An entry without a version is reported as an invalid one.
        let is_empty_entry = finding.field.is_element() && finding.value.is_none();
        let is_required = finding.error_type == Some(ErrorType::Required)
            || finding.error_type == Some(ErrorType::Invalid) && is_empty_entry;
        if !is_required || finding.place.file != item.file {
            return None;
        }
        let tree = &item.document.tree;
        let marked = FieldPath::at(tree, finding.place.span.start);
        let marked = marked.strip_prefix(&item.object.prefix)?;
        let field = finding.field.strip_prefix(&item.object.prefix)?;
        let path = match marked.steps().iter().rposition(|step| step.position().is_some()) {
            None => field,
            Some(_) if field.steps().iter().all(|step| step.position().is_none()) => return None,
            Some(entry) => {
                let key = match field.last_name() {
                    "versions" if field.is_element() => "version",
                    _ if field.is_element() => "name",
                    key => key,
                };
                // A finding about a flavor in `providerConfig` marks its `capabilities`.
                let marked_node = marked.find_node(tree, item.object.node);
                let is_map = marked_node.is_some_and(|node| tree.value(node) == NodeValue::Mapping);
                if is_map && marked.last_name() == "capabilities" && key == ARCHITECTURE {
                    marked.field(key)
                } else if key == ARCHITECTURE && is_provider_flavor(&marked.steps()[..=entry]) {
                    FieldPath::of(&marked.steps()[..=entry]).field("capabilities")
                } else {
                    FieldPath::of(&marked.steps()[..=entry]).field(key)
                }
            }
        };
        path.find_node(tree, item.object.node).is_none().then_some(Self { item, path })
    }

    /// Whether the field tells the entries of its list apart.
    pub(super) fn is_name(&self) -> bool {
        matches!(self.path.last_name(), "name" | "version")
    }

    /// Returns the outermost field on the path that the object lacks.
    pub(super) fn find_outermost(&self) -> &[PathStep] {
        let tree = &self.item.document.tree;
        let mut node = Some(self.item.object.node);
        let steps = self.path.steps();
        let present = steps.iter().take_while(|step| {
            node = node.and_then(|node| step.node(tree, node));
            node.is_some()
        });
        &steps[..=present.count()]
    }

    /// Proposes values for the field: the names that other findings do not find, and what similar
    /// entries in `objects` have.
    pub(super) fn propose_values(
        &self,
        index: usize,
        unresolved: &[&str],
        objects: &[&DecodedObject<'_>],
    ) -> Vec<Proposal> {
        let Some(owner) = self.path.parent() else {
            return Vec::new();
        };
        let key = self.path.last_name();
        let mut values = self.list_examples(&owner, objects);
        if self.is_name() || values.is_empty() {
            let is_unresolved =
                |value: &Value| value.as_str().is_some_and(|text| unresolved.contains(&text));
            values.stable_sort_by_key(|value| !is_unresolved(value));
            let known = values.iter().take_while(|value| is_unresolved(value)).count();
            values.splice(known..known, unresolved.iter().map(|name| Value::from(*name)));
        }
        values.push(Value::from(PLACEHOLDER));
        let mut tried = if self.is_name() { self.list_taken_names(&owner) } else { Vec::new() };
        let mut proposals = Vec::new();
        for value in values {
            if proposals.len() < MAX_VALUES
                && !tried.contains(&value)
                && let Some(edit) = insert_field(self.item, &owner, key, &value)
            {
                let repair = Repair { file: self.item.file, edits: vec![edit] };
                proposals.push(Proposal { finding: index, repair, basis: Basis::MissingValue });
                tried.push(value);
            }
        }
        proposals
    }

    fn list_examples(&self, owner: &FieldPath, objects: &[&DecodedObject<'_>]) -> Vec<Value> {
        // A flavor in `providerConfig` is like one in `spec.machineImages`, which has no `capabilities`.
        let mut examples = Vec::new();
        if let Some(flavor) = owner.parent()
            && owner.last_name() == "capabilities"
            && is_provider_flavor(flavor.steps())
        {
            examples.extend(self.list_similar_values(&flavor, objects).into_iter().take(1));
        }
        examples.extend(self.list_similar_values(owner, objects));
        examples
    }

    /// Lists the field's values in other entries of lists with the same name. Entries at the same
    /// position come first, because they are most alike.
    fn list_similar_values(&self, owner: &FieldPath, objects: &[&DecodedObject<'_>]) -> Vec<Value> {
        let position = owner.steps().last().and_then(PathStep::position).unwrap_or_default();
        let mut examples = Vec::new();
        for object in objects {
            let tree = &object.document.tree;
            for list in tree.ids().filter_map(|map| find_value(tree, map, owner.last_name())) {
                let entries = if owner.is_element() { tree.items(list) } else { &[list] };
                for (index, entry) in entries.iter().enumerate() {
                    let value = find_value(tree, *entry, self.path.last_name());
                    examples.extend(value.map(|value| (index != position, tree, value)));
                }
            }
        }
        examples.stable_sort_by_key(|(is_other_position, ..)| *is_other_position);
        if !self.is_name() {
            examples.truncate(MAX_VALUES);
        }
        examples.into_iter().map(|(_, tree, value)| tree.to_json(value)).collect()
    }

    fn list_taken_names(&self, entry: &FieldPath) -> Vec<Value> {
        let tree = &self.item.document.tree;
        let list = entry.parent().and_then(|list| list.find_node(tree, self.item.object.node));
        let entries = list.map_or(&[][..], |list| tree.items(list)).iter();
        let names = entries.filter_map(|entry| find_value(tree, *entry, self.path.last_name()));
        names.map(|name| tree.to_json(name)).collect()
    }
}

/// Returns the repair that moves a misplaced field to where its finding says that it belongs.
pub(super) fn move_field(finding: &Finding, item: &DecodedObject<'_>) -> Option<Repair> {
    let tree = &item.document.tree;
    let from = finding.field.strip_prefix(&item.object.prefix)?;
    let to = finding.meant.as_ref()?.strip_prefix(&item.object.prefix)?;
    if from.parent() == to.parent() {
        return None;
    }
    let value = tree.to_json(from.find_node(tree, item.object.node)?);
    let owner = to.parent()?;
    if let Some(insertion) = insert_field(item, &owner, to.last_name(), &value) {
        return Some(Repair {
            file: item.file,
            edits: vec![remove_field(&from, item)?, insertion],
        });
    }
    // The owner is empty or absent, so it takes the place of the field.
    if owner.parent() != from.parent() {
        return None;
    }
    let entry = tree.get(from.parent()?.find_node(tree, item.object.node)?, from.last_name())?;
    let wrapped = json!({to.last_name(): value});
    let text = format!("{}: {wrapped}", Value::from(owner.last_name()));
    let mut edits = vec![Edit::new(tree.span(entry.key).to(tree.span(entry.value)), text)];
    edits.extend(remove_field(&owner, item));
    Some(Repair { file: item.file, edits })
}

/// Unlike a flavor in `spec.machineImages`, one in `providerConfig` has its architecture below `capabilities`.
fn is_provider_flavor(entry: &[PathStep]) -> bool {
    let path = FieldPath::of(entry);
    path.after(["spec", "providerConfig"]).is_some() && path.last_name() == "capabilityFlavors"
}

fn find_value(tree: &Tree<'_>, map: NodeId, key: &str) -> Option<NodeId> {
    let NodeKind::Mapping(_) = tree.node(map).kind else {
        return None;
    };
    Some(tree.get(map, key)?.value)
}

/// Inserts a field at the start of a map. JSON is valid in either style, and no user sees it.
fn insert_field(
    item: &DecodedObject<'_>,
    owner: &FieldPath,
    key: &str,
    value: &Value,
) -> Option<Edit> {
    let tree = &item.document.tree;
    let map = owner.find_node(tree, item.object.node)?;
    let (first, _) = tree.written_pairs(map).first()?;
    let layout = SourceLayout::for_object(item);
    let start = layout.start(*first);
    let separator = if layout.is_flow(map) {
        ", ".to_owned()
    } else {
        format!("\n{}", " ".repeat(layout.column(start)))
    };
    Some(Edit::new(Span::at(start), format!("{}: {value}{separator}", Value::from(key))))
}
