//! Excludes unreadable documents, and the objects they may contain, from the comparison. If a
//! document only lacks a separator or has a misspelled kind, the rest of it is still compared.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::ReadFile;
use crate::base::finding::{Finding, Severity};
use crate::base::model::object::{self, ObjectKind, Unit};
use crate::base::model::path::FieldPath;
use crate::base::ordering::{CollectOrdered as _, Order as _};
use crate::base::source::{FileId, Sources};
use crate::base::yaml::{Document, Value};
use crate::check::lint;
use crate::check::rules::yaml::IGNORED_CONTENT;

/// The objects that unreadable documents may contain.
#[derive(Debug, Default)]
pub(super) struct Hidden {
    /// Objects with a readable kind, namespace and name.
    named: BTreeSet<(ObjectKind, String, String)>,
    /// The names of objects of unknown kind.
    of_some_kind: BTreeSet<String>,
    anything: bool,
    documents: BTreeSet<(FileId, usize)>,
}

impl Hidden {
    /// Whether the given object may be in an unreadable document.
    pub fn may_hold(&self, kind: ObjectKind, namespace: &str, name: &str) -> bool {
        self.anything
            || self.of_some_kind.contains(name)
            || self
                .named
                .contains(&(kind, namespace.to_owned(), name.to_owned()))
    }

    /// Whether everything could be read.
    pub fn is_empty(&self) -> bool {
        self.documents.is_empty()
    }
}

impl Hidden {
    /// Records the unrecognized parts of a document that is otherwise compared.
    fn add_part(&mut self, file: &ReadFile<'_>, document: &Document<'_>) {
        self.anything |= file.lost_manifest(document).is_some();
        for unit in object::units(&document.tree, file.text) {
            let prefix = match &unit {
                Unit::Unknown(unknown) => &unknown.prefix,
                Unit::Foreign(foreign) => &foreign.prefix,
                Unit::Object(_) | Unit::List(_) => continue,
            };
            if unit.may_be_ours() {
                match name_at(document, prefix) {
                    Some(name) => drop(self.of_some_kind.insert(name)),
                    None => self.anything = true,
                }
            }
        }
    }
}

/// Reads the name of an object of unknown kind.
fn name_at(document: &Document<'_>, prefix: &FieldPath) -> Option<String> {
    let name = prefix.clone().field("metadata").field("name");
    let tree = &document.tree;
    let node = name
        .steps()
        .iter()
        .try_fold(tree.root()?, |node, step| step.node(tree, node))?;
    match tree.value(node) {
        Value::String(name) if !name.is_empty() => Some(name.to_owned()),
        _ => None,
    }
}

/// Removes unreadable documents from `files`. Those in `stays` are unchanged, so they cannot hide
/// an added or removed object.
pub(super) fn set_aside(files: &mut [ReadFile<'_>], stays: &BTreeSet<(FileId, usize)>) -> Hidden {
    let mut hidden = Hidden::default();
    for file in files {
        let id = file.file;
        for document in unreadable(file).filter(|document| !stays.contains(&(id, document.index))) {
            hidden.documents.insert((id, document.index));
            if !is_broken(file, document) {
                hidden.add_part(file, document);
                continue;
            }
            let mut named = false;
            for unit in object::units(&document.tree, file.text) {
                // A truncated list may contain further objects.
                if let Unit::Object(object) = unit
                    && object.prefix.is_root()
                    && !object.meta.name.is_empty()
                {
                    hidden.named.insert((
                        object.kind,
                        object.namespace().to_owned(),
                        (*object.meta.name).to_owned(),
                    ));
                    named = true;
                }
            }
            hidden.anything |= !named;
        }
        let broken: BTreeSet<usize> = unreadable(file)
            .filter(|document| is_broken(file, document))
            .map(|document| document.index)
            .collect_ordered();
        file.documents
            .retain(|document| !broken.contains(&document.index));
    }
    hidden
}

/// The unreadable documents whose text occurs equally often in both revisions.
pub(super) fn unchanged(old: &[ReadFile<'_>], new: &[ReadFile<'_>]) -> BTreeSet<(FileId, usize)> {
    let mut by_text: BTreeMap<&str, [Vec<(FileId, usize)>; 2]> = BTreeMap::new();
    for (side, files) in [old, new].into_iter().enumerate() {
        for (file, document) in files
            .iter()
            .flat_map(|file| unreadable(file).map(move |document| (file, document)))
        {
            let text = file.text.get(document.span.range()).unwrap_or_default();
            by_text.entry(text).or_default()[side].push((file.file, document.index));
        }
    }
    by_text
        .into_values()
        .filter(|[old, new]| old.len() == new.len())
        .flatten()
        .flatten()
        .collect_ordered()
}

/// Maps each unchanged unreadable document to whether it may contain a Shoot or
/// NamespacedCloudProfile. Only documents that declare nothing but CloudProfiles cannot.
pub(super) fn with_users(
    new: &[ReadFile<'_>],
    context: &[ReadFile<'_>],
    stays: &BTreeSet<(FileId, usize)>,
) -> BTreeMap<(FileId, usize), bool> {
    let may_use = |file: &ReadFile<'_>, document: &Document<'_>| {
        let units = object::units(&document.tree, file.text);
        let is_profile = |unit: &Unit<'_>| match unit {
            Unit::Object(object) => {
                object.kind == ObjectKind::CloudProfile && object.prefix.is_root()
            }
            Unit::Unknown(unknown) => *unknown.kind == ObjectKind::CloudProfile.as_str(),
            Unit::Foreign(_) | Unit::List(_) => false,
        };
        file.lost_manifest(document).is_some() || units.is_empty() || !units.iter().all(is_profile)
    };
    let mut all: BTreeMap<(FileId, usize), bool> = stays
        .iter()
        .map(|document| (*document, false))
        .collect_ordered();
    let sides = new.iter().map(|file| (file, false));
    for (file, is_context) in sides.chain(context.iter().map(|file| (file, true))) {
        for document in unreadable(file) {
            let id = (file.file, document.index);
            if stays.contains(&id) || is_context && !is_broken(file, document) {
                all.insert(id, may_use(file, document));
            }
        }
    }
    all
}

/// Returns the first lint finding for each unreadable document.
pub(super) fn reasons(sources: &Sources, files: &[&ReadFile<'_>]) -> Vec<Finding> {
    let broken = files
        .iter()
        .copied()
        .flat_map(|file| unreadable(file).map(|document| (file.file, document.index)));
    let documents: BTreeSet<(FileId, usize)> = broken.collect_ordered();
    let concerned = |file: &&&ReadFile<'_>| {
        documents
            .range((file.file, 0)..=(file.file, usize::MAX))
            .next()
            .is_some()
    };
    let files: Vec<&ReadFile<'_>> = files.iter().filter(concerned).copied().collect();
    let mut findings = lint::texts(sources, files.iter().copied());
    findings.extend(lint::unknown(files.iter().copied()));
    let mut seen = BTreeSet::new();
    let place = |finding: &Finding| (finding.place.file, finding.place.span.start);
    // Prefer errors to warnings.
    let is_odd = |finding: &Finding| {
        finding.severity != Severity::Error && finding.rule != IGNORED_CONTENT.name
    };
    findings.order_by_key(|finding| (is_odd(finding), place(finding)));
    findings.retain(|finding| {
        let document = (finding.place.file, finding.subject.document);
        documents.contains(&document) && seen.insert(document)
    });
    findings.order_by_key(place);
    findings
}

fn unreadable<'f, 's>(file: &'f ReadFile<'s>) -> impl Iterator<Item = &'f Document<'s>> {
    file.documents
        .iter()
        .filter(|document| is_broken(file, document) || is_partial(file, document))
}

fn is_broken(file: &ReadFile<'_>, document: &Document<'_>) -> bool {
    !document.readable() || file.is_broken_template(document)
}

/// Whether a readable document has content that is not recognized as an object.
fn is_partial(file: &ReadFile<'_>, document: &Document<'_>) -> bool {
    file.lost_manifest(document).is_some()
        || !file.strangers.contains(&document.index)
            && file.patch_of.is_none()
            && object::units(&document.tree, file.text)
                .iter()
                .any(Unit::may_be_ours)
}
