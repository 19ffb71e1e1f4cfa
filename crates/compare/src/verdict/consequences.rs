//! Marks the errors, risks and changes that only follow from a mistake in the new revision.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_base::finding::{Finding, FindingCause, Subject};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{Place, Sources};
use cpcap_linter::rules;

use super::{AssessedItem, Assessment, Category, EditKey, ItemContent};

/// Identifies a finding that both the linter and the simulated API server report.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FindingId {
    rule: &'static str,
    subject: Arc<Subject>,
    field: FieldPath,
}

impl FindingId {
    pub fn new(finding: &Finding) -> Self {
        Self {
            rule: finding.rule,
            subject: Arc::clone(&finding.subject),
            field: finding.field.clone(),
        }
    }

    pub fn of_cause(finding: &Finding) -> Option<Self> {
        let cause = finding.cause.as_ref()?;
        let subject = Arc::clone(cause.subject.as_ref().unwrap_or(&finding.subject));
        Some(Self { rule: cause.rule, subject, field: cause.field.clone() })
    }
}

/// Identifies an item in the assessments of a change with and without its mistakes.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ItemKey {
    Finding(FindingId),
    /// A repair can change the path of a finding, or the name of its object.
    Message(&'static str, String),
    Edit(Arc<Subject>, EditKey),
    /// Any other item remains as long as its section of the report does.
    Section(Category),
}

impl AssessedItem<'_> {
    fn finding(&self) -> Option<&Finding> {
        match &self.content {
            ItemContent::Finding(finding) => Some(finding),
            _ => None,
        }
    }

    pub(super) fn subject(&self) -> Option<&Arc<Subject>> {
        match &self.content {
            ItemContent::Finding(finding) => Some(&finding.subject),
            ItemContent::Risk(risk) => Some(risk.object.item.subject()),
            ItemContent::Change(object, _) | ItemContent::Field(object, _) => {
                Some(object.item.subject())
            }
            _ => None,
        }
    }

    fn list_keys(&self) -> Vec<ItemKey> {
        let (object, edit) = match &self.content {
            ItemContent::Finding(finding) => {
                let message = ItemKey::Message(finding.rule, finding.message.clone());
                return vec![ItemKey::Finding(FindingId::new(finding)), message];
            }
            ItemContent::Risk(risk) => (risk.object, EditKey::for_risk(risk)),
            ItemContent::Change(object, change) => (*object, EditKey::for_change(object, change)),
            ItemContent::Field(object, field) => (*object, EditKey::for_field(field)),
            ItemContent::Object(object) => (*object, EditKey::for_object(object)),
            _ => return vec![ItemKey::Section(self.category)],
        };
        vec![ItemKey::Edit(Arc::clone(object.item.subject()), edit)]
    }

    /// Whether the comparison alone produces it, so that a trial would too.
    fn is_simulated(&self) -> bool {
        !matches!(self.category, Category::Existing | Category::Blocker)
            && self.finding().is_none_or(|finding| rules::find(finding.rule).is_some())
    }
}

impl<'a> Assessment<'a> {
    /// Lists the items that people see. Without `expand`, a consequence is only counted.
    pub fn list_shown(&self, expand: bool) -> impl Iterator<Item = &AssessedItem<'a>> {
        self.items.iter().filter(move |item| expand || item.follows.is_none())
    }

    /// Lists the category of each item that follows from a finding.
    pub fn list_consequences(&self, cause: &Finding) -> Vec<Category> {
        let follows = |item: &&AssessedItem<'_>| {
            item.follows.as_ref().is_some_and(|followed| {
                followed.key() == cause.key() && followed.subject.as_ref() == Some(&cause.subject)
            })
        };
        self.items.iter().filter(follows).map(|item| item.category).collect()
    }

    /// Marks the findings whose cause fails the check. `links` are the causes that the linter found.
    pub fn mark_linked_findings(&mut self, links: &HashMap<FindingId, FindingId>) {
        let find_link = |finding: &Finding| {
            links.get(&FindingId::new(finding)).cloned().or_else(|| FindingId::of_cause(finding))
        };
        let failing = self.index_failing_findings();
        let find_root = |mut index: usize| {
            // The number of steps guards against a cycle.
            for _ in 0..=failing.len() {
                let cause = self.items[index].finding().and_then(find_link);
                match cause.and_then(|cause| failing.get(&cause)).filter(|cause| **cause != index) {
                    Some(cause) => index = *cause,
                    None => return Some(index),
                }
            }
            None
        };
        let roots: Vec<Option<usize>> = (0..self.items.len()).map(find_root).collect();
        for (index, root) in roots.into_iter().enumerate() {
            if let Some(root) = root.filter(|root| *root != index) {
                self.mark(index, root);
            }
        }
    }

    /// Marks the warnings and gaps that only follow from a mistake in values or in a patch.
    pub fn mark_input_consequences(&mut self, sources: &Sources) {
        let locate = |place: Place| {
            let source = sources.get(place.file);
            (source.name(), source.line_index(place.span.start))
        };
        let mut mistakes = HashMap::new();
        for (index, item) in self.items.iter().enumerate() {
            if let Some(finding) = item.finding()
                && finding.field.is_root()
                && sources.has_input_mistake(finding.place)
            {
                mistakes.insert(locate(finding.place), index);
            }
        }
        if mistakes.is_empty() {
            return;
        }
        for index in 0..self.items.len() {
            let item = &self.items[index];
            let place = match item.finding() {
                Some(_) if item.fails => None,
                Some(gap) if gap.rule == UNRENDERED_EDIT.name => Some(gap.place),
                Some(finding) => finding.cause.as_ref().map(|cause| cause.place),
                None => None,
            };
            if let Some(&cause) = place.and_then(|place| mistakes.get(&locate(place)))
                && cause != index
            {
                self.mark(index, cause);
            }
        }
    }

    /// Whether a warning is listed above the errors and risks, because it causes one of them.
    pub fn explains_failure(&self, warning: &Finding) -> bool {
        self.failure_causes.contains(&FindingId::new(warning))
            && self.items.iter().any(|item| item.fails)
    }

    /// Whether one of `causes` fails the check, and anything else is left to explain.
    pub fn needs_trial(&self, causes: &[FindingId]) -> bool {
        let failing = self.index_failing_findings();
        let count = causes.iter().filter(|cause| failing.contains_key(cause)).count();
        count > 0 && self.list_shown(false).filter(|item| item.is_simulated()).count() > count
    }

    /// Marks the items that are missing from `repaired`, the same change without the `causes`.
    pub fn mark_repaired(&mut self, causes: &[FindingId], repaired: &Assessment<'_>) {
        let failing = self.index_failing_findings();
        let positions: Vec<usize> =
            causes.iter().filter_map(|cause| failing.get(cause).copied()).collect();
        let keys: BTreeSet<ItemKey> =
            repaired.items.iter().flat_map(AssessedItem::list_keys).collect();
        for index in 0..self.items.len() {
            let item = &self.items[index];
            let remains = item.list_keys().iter().any(|key| keys.contains(key));
            let is_cause =
                item.finding().is_some_and(|finding| causes.contains(&FindingId::new(finding)));
            if remains || is_cause || item.follows.is_some() || !item.is_simulated() {
                continue;
            }
            let subject = item.subject();
            let distance = |cause: &&usize| rank_relation(self.items[**cause].subject(), subject);
            if let Some(cause) = positions.iter().min_by_key(distance) {
                self.mark(index, *cause);
            }
        }
    }

    fn index_failing_findings(&self) -> HashMap<FindingId, usize> {
        let items = self.items.iter().enumerate().rev();
        let failing = items.filter(|(_, item)| item.fails && item.follows.is_none());
        failing.filter_map(|(index, item)| Some((FindingId::new(item.finding()?), index))).collect()
    }

    fn mark(&mut self, consequence: usize, cause: usize) {
        self.items[consequence].follows = self.items[cause].finding().map(|cause| FindingCause {
            subject: Some(Arc::clone(&cause.subject)),
            rule: cause.rule,
            field: cause.field.clone(),
            place: cause.place,
        });
    }
}

/// Lower is nearer: the object itself, a profile of its project, a CloudProfile, and then any other.
fn rank_relation(cause: Option<&Arc<Subject>>, affected: Option<&Arc<Subject>>) -> u8 {
    match cause.zip(affected) {
        Some((cause, affected)) if cause == affected => 0,
        Some((cause, _)) if cause.kind() == ObjectKind::Shoot.as_str() => 3,
        Some((cause, affected)) if cause.namespace == affected.namespace => 1,
        Some((cause, _)) if cause.namespace.is_none() => 2,
        _ => 3,
    }
}
