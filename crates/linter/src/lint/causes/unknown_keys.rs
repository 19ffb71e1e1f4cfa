//! Proposes the absent fields that an unknown key may stand for, such as `workers` for `workerPools`.

use std::cmp::Reverse;
use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, Repair, Severity};
use cpcap_base::model::likeness::{are_similar, can_hold, is_typical_value};
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema::{Field, Omit, Type};
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{MappingEntry, NodeId};
use cpcap_edit::rename_key;
use cpcap_gardener::field_support::{DecodedSection, join_advice};
use cpcap_gardener::release_fields::find_field_change;
use cpcap_gardener::unknown_fields::list_sections;

use super::invalidation::find_marked_path;
use super::proposal::{Basis, Proposal};
use crate::rules::schema::{misplaced_field, unknown_field};
use crate::rules::shoot::invalid_provider_config;

/// A key that the schema of its map lacks.
pub(super) struct UnknownKey<'a> {
    /// The index of the finding that reports it.
    pub finding: usize,
    item: &'a DecodedObject<'a>,
    path: FieldPath,
    section: DecodedSection,
    owner: &'static Type,
    map: NodeId,
    entry: MappingEntry,
}

/// An absent field that can hold the value of an unknown key.
#[derive(Clone, Copy)]
pub(super) struct AbsentField {
    pub name: &'static str,
    /// In how many ways the key is like the field: by its name, and by a distinctive value.
    likeness: u8,
    /// How many miss the field: another finding, the other entries of the list, and the schema.
    demand: u8,
}

impl AbsentField {
    fn score(self) -> u8 {
        2 * self.likeness + self.demand
    }

    /// Returns the first of the `ranked` fields, if it needs no trial to confirm it.
    pub(super) fn find_evident(ranked: &[Self]) -> Option<Self> {
        let (best, others) = ranked.split_first()?;
        let is_ahead = others.iter().all(|other| other.score() < best.score());
        (is_ahead && best.likeness > 0).then_some(*best)
    }
}

impl<'a> UnknownKey<'a> {
    pub(super) fn find(
        index: usize,
        finding: &Finding,
        item: &'a DecodedObject<'a>,
    ) -> Option<Self> {
        let rules = [&unknown_field::RULE, &misplaced_field::RULE, &invalid_provider_config::RULE];
        let has_explanation = finding.fix.is_some() || finding.repair.is_some();
        if finding.severity != Severity::Error
            || has_explanation
            || rules.iter().all(|rule| rule.name != finding.rule)
        {
            return None;
        }
        let tree = &item.document.tree;
        let path = find_marked_path(finding, item);
        let name = path.steps().last()?.name()?;
        let parent = path.parent()?;
        let mut sections = list_sections(item.object.kind, item.cursor()).into_iter();
        let section = sections.rfind(|section| parent.below(&section.path).is_some())?;
        let names = parent.below(&section.path)?.iter().filter_map(PathStep::name);
        let owner = section.schema.at(&Vec::from_iter(names))?;
        let is_known = owner.field(name).or(owner.preview_field(name)).is_some()
            || find_field_change(item.object.kind.as_str(), &path).is_some();
        if is_known || !name.is_ascii() {
            return None;
        }
        let map = parent.find_node(tree, item.object.node)?;
        let entry = tree.get(map, name)?;
        Some(Self { finding: index, item, path, section, owner, map, entry })
    }

    /// Lists the fields that the key may stand for, most likely first. `reported` has the names of
    /// the fields that other findings are about.
    pub(super) fn rank_fields(&self, reported: &HashSet<String>) -> Vec<AbsentField> {
        let tree = &self.item.document.tree;
        let value = self.entry.value;
        let mut fields = Vec::new();
        for field in self.owner.fields {
            let is_typical = is_typical_value(tree, value, &field.shape);
            if self.lacks(field.name) && (is_typical || can_hold(tree, value, &field.shape)) {
                let is_similar = are_similar(self.path.last_name(), field.name);
                fields.push(AbsentField {
                    name: field.name,
                    likeness: u8::from(is_typical) + u8::from(is_similar),
                    demand: u8::from(reported.contains(field.name))
                        + u8::from(self.is_in_sibling(field))
                        + u8::from(field.omit == Omit::Never),
                });
            }
        }
        fields.stable_sort_by_key(|field| Reverse(field.score()));
        fields
    }

    pub(super) fn propose(&self, field: AbsentField, basis: Basis) -> Option<Proposal> {
        let edit =
            rename_key(&self.item.document.tree, self.item.text, self.entry.key, field.name)?;
        let repair = Repair { file: self.item.file, edits: vec![edit] };
        self.lacks(field.name).then_some(Proposal { finding: self.finding, repair, basis })
    }

    /// Returns the help that suggests `field`. A newer Gardener may still have the key.
    pub(super) fn suggest(&self, field: AbsentField) -> Option<String> {
        let name = self.path.last_name().to_owned();
        let unknown = self.section.to_unknown_field(&ShapeProblem {
            kind: ShapeKind::UnknownField { name, owner: self.owner.name, is_one_of_many: false },
            field: self.path.clone(),
            node: self.entry.value,
            key: Some(self.entry.key),
            span: self.item.document.tree.span(self.entry.key),
        });
        let workaround =
            unknown.and_then(|key| self.item.field_classifier().describe_workaround(&key));
        join_advice(Some(format!("did you mean `{}`?", field.name)), workaround)
    }

    fn lacks(&self, name: &str) -> bool {
        self.owner.field(name).is_some() && self.item.document.tree.get(self.map, name).is_none()
    }

    fn is_in_sibling(&self, field: &Field) -> bool {
        let tree = &self.item.document.tree;
        let list = self
            .path
            .parent()
            .and_then(|entry| entry.parent()?.find_node(tree, self.item.object.node));
        list.is_some_and(|list| {
            tree.items(list).iter().any(|entry| tree.get(*entry, field.name).is_some())
        })
    }
}
