//! Detects entries added to a parent that a NamespacedCloudProfile already defines, and therefore
//! shadows.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec, ParsedFile};
use cpcap_base::config::{Operation, RuleSelection, SelectionLayer, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::lint::LintRequest;
use cpcap_linter::lint::decisions::Purpose;
use cpcap_linter::rules::{self, RuleRole};

use crate::plan::ChangeState;
use crate::plan::pairs::objects::ObjectPair;

/// The objects of a revision.
#[derive(Clone, Copy)]
pub(crate) struct RevisionFiles<'r, 'a> {
    pub files: &'r [ParsedFile<'a>],
    pub objects: &'r Landscape<'a>,
    pub context_files: &'r [ParsedFile<'a>],
    pub context: &'r Landscape<'a>,
}

/// Returns the findings for newly shadowed entries.
pub(crate) fn find_newly_shadowed_entries(
    sources: &Sources,
    old: RevisionFiles<'_, '_>,
    new: RevisionFiles<'_, '_>,
    pairs: &[ObjectPair<'_>],
    settings: &Settings,
) -> Vec<Finding> {
    let selection = ChildSelection::new(pairs, new);
    if !new.items().any(|item| selection.contains(item)) {
        return Vec::new();
    }
    // Match findings by child and message, because locations may shift. Unpaired objects are the
    // same in both revisions.
    let partners: HashMap<ObjectId<'_>, ObjectId<'_>> = pairs
        .iter()
        .filter_map(|pair| Some((pair.new?.object_id(), pair.old?.object_id())))
        .collect();
    let mut known: HashMap<(ObjectId<'_>, String), usize> = HashMap::new();
    for (child, finding) in old.find_shadowed_entries(sources, &selection, settings) {
        *known.entry((child.object_id(), finding.message)).or_default() += 1;
    }
    let mut findings = new.find_shadowed_entries(sources, &selection, settings);
    findings.retain(|(child, finding)| {
        let id = child.object_id();
        let before = partners.get(&id).copied().unwrap_or(id);
        match known.get_mut(&(before, finding.message.clone())) {
            Some(count) if *count > 0 => {
                *count -= 1;
                false
            }
            _ => true,
        }
    });
    findings.into_iter().map(|(_, finding)| finding).collect()
}

/// The NamespacedCloudProfiles that may shadow another entry after the change. Linting one is
/// expensive, because it is merged with its parent.
struct ChildSelection<'a> {
    /// The edits of the changed parents, by name.
    parents: HashMap<&'a str, Vec<ProfileEdits<'a>>>,
    /// Both revisions of the objects that change.
    changed: HashSet<ObjectId<'a>>,
}

impl<'a> ChildSelection<'a> {
    fn new(pairs: &[ObjectPair<'a>], revision: RevisionFiles<'_, '_>) -> Self {
        let names = revision.items().filter_map(|item| match &item.body {
            ObjectSpec::NamespacedCloudProfile(child) => Some(*child.parent.name),
            _ => None,
        });
        let names: HashSet<&str> = names.collect();
        let mut parents: HashMap<_, Vec<_>> = HashMap::new();
        for Revisions { old, new } in pairs.iter().filter_map(ObjectPair::selected_update) {
            let name = *new.object.meta.name;
            if new.object.kind == ObjectKind::CloudProfile && names.contains(name) {
                let edits = ProfileEdits::between(old, new);
                parents.entry(name).or_default().push(edits);
            }
        }
        let changed = pairs.iter().filter(|pair| pair.state != ChangeState::Same);
        let changed = changed.flat_map(|pair| pair.old.into_iter().chain(pair.new));
        Self { parents, changed: changed.map(DecodedObject::object_id).collect() }
    }

    fn contains(&self, item: &DecodedObject<'a>) -> bool {
        let ObjectSpec::NamespacedCloudProfile(child) = &item.body else {
            return false;
        };
        let mut edits = self.parents.get(*child.parent.name).into_iter().flatten();
        edits.any(|edits| edits.overlaps(&child.spec) || self.changed.contains(&item.object_id()))
    }
}

impl<'r, 'a> RevisionFiles<'r, 'a> {
    /// The revision's own files, and then the context.
    pub(crate) fn all_files(self) -> impl Iterator<Item = &'r ParsedFile<'a>> {
        self.files.iter().chain(self.context_files)
    }

    /// The revision's own objects, and then the context.
    pub(crate) fn items(self) -> impl Iterator<Item = &'r DecodedObject<'a>> {
        self.objects.items.iter().chain(&self.context.items)
    }

    /// The findings for the entries that the selected children shadow, each with its child.
    fn find_shadowed_entries(
        &self,
        sources: &Sources,
        selection: &ChildSelection<'_>,
        settings: &Settings,
    ) -> Vec<(&DecodedObject<'a>, Finding)> {
        let children: Vec<&DecodedObject<'a>> =
            self.items().filter(|item| selection.contains(item)).collect();
        let files: HashSet<FileId> = children.iter().map(|item| item.file).collect();
        // The rule needs only the CloudProfiles as context.
        let parents: HashSet<FileId> = self
            .items()
            .filter(|item| item.object.kind == ObjectKind::CloudProfile)
            .map(|item| item.file)
            .collect();
        let input: Vec<&ParsedFile<'_>> =
            self.all_files().filter(|parsed| files.contains(&parsed.file)).collect();
        let context: Vec<&ParsedFile<'_>> = self
            .all_files()
            .filter(|parsed| parents.contains(&parsed.file) && !files.contains(&parsed.file))
            .collect();
        let selection = SelectionLayer {
            select: rules::with_role(RuleRole::Shadow).map(|rule| rule.name.to_owned()).collect(),
            ..SelectionLayer::default()
        };
        // Validate as an update, so that expired entries are not dropped.
        let settings = Settings {
            operation: Operation::Update,
            choice: RuleSelection { layers: vec![selection] },
            ..settings.clone()
        };
        let mut by_document: HashMap<(FileId, usize), Vec<&DecodedObject<'a>>> = HashMap::new();
        for child in children {
            let document = (child.file, child.document.index);
            by_document.entry(document).or_default().push(child);
        }
        let with_child = |finding: Finding| {
            let candidates = by_document.get(&(finding.place.file, finding.subject.document))?;
            let child = candidates.iter().find(|child| child.is_meant_by(&finding))?;
            (rules::role(finding.rule) == Some(RuleRole::Shadow)).then_some((*child, finding))
        };
        LintRequest {
            purpose: Purpose::Shadows,
            ..LintRequest::new(sources, &input, &context, &settings)
        }
        .list_findings()
        .into_iter()
        .filter_map(with_child)
        .collect()
    }
}
