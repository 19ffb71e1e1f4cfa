//! Excludes unreadable documents, and the objects they may contain, from the comparison. If a
//! document only lacks a separator or has a misspelled kind, the rest of it is still compared.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::object::{self, DocumentContent, ObjectKind};
use cpcap_base::model::path::FieldPath;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Sources};
use cpcap_base::yaml::{NodeValue, YamlDocument};
use cpcap_linter::lint;
use cpcap_linter::rules::yaml::{IGNORED_CONTENT, unrendered_template};

use crate::plan::ParsedRevisions;

/// The documents that are left out of a comparison.
pub(crate) struct UnreadableDocuments {
    pub old: HiddenObjects,
    pub new: HiddenObjects,
    findings: Vec<Finding>,
    /// Whether each unchanged one may contain a user of a profile.
    with_users: BTreeMap<(FileId, usize), bool>,
}

impl UnreadableDocuments {
    pub(crate) fn remove_from(revisions: &mut ParsedRevisions<'_>) -> Self {
        let unchanged = unchanged_documents(&revisions.old, &revisions.new);
        let mut with_users =
            possible_user_documents(&revisions.new, &revisions.context, &unchanged);
        let mut findings = explain_unreadable(revisions.sources, &revisions.texts());
        report_templates_once(revisions, &unchanged, &mut findings, &mut with_users);
        remove_unreadable(&mut revisions.context, &unchanged);
        Self {
            old: remove_unreadable(&mut revisions.old, &unchanged),
            new: remove_unreadable(&mut revisions.new, &unchanged),
            findings,
            with_users,
        }
    }

    /// An unchanged document matters only if it may use something that changes.
    pub(crate) fn into_findings(mut self, needs_users: bool) -> Vec<Finding> {
        self.findings.retain(|finding| {
            let document = (finding.place.file, finding.subject.document);
            let may_use = self.with_users.get(&document);
            may_use.is_none_or(|may_use| needs_users && *may_use)
        });
        self.findings
    }
}

/// A template has one finding, which stands for all its documents in both revisions.
fn report_templates_once(
    revisions: &ParsedRevisions<'_>,
    unchanged: &BTreeSet<(FileId, usize)>,
    findings: &mut Vec<Finding>,
    with_users: &mut BTreeMap<(FileId, usize), bool>,
) {
    let is_template =
        |file: &&ParsedFile<'_>| file.template.is_some_and(|template| template.broken);
    let is_edited = |file: &ParsedFile<'_>| {
        let mut documents = unreadable_documents(file);
        documents.any(|document| !unchanged.contains(&(file.file, document.index)))
    };
    let old = revisions.old.iter().filter(is_template);
    let mut old: HashMap<_, _> = old.map(|file| (file.source.path(), file)).collect();
    let mut superseded = HashSet::new();
    for file in revisions.new.iter().filter(is_template) {
        let previous = old.remove(file.source.path()).filter(|old| old.file != file.file);
        superseded.extend(previous.map(|old| old.file));
        if is_edited(file) || previous.is_some_and(is_edited) {
            with_users.retain(|(id, _), _| *id != file.file);
        }
    }
    findings.retain(|finding| {
        finding.rule != unrendered_template::RULE.name || !superseded.contains(&finding.place.file)
    });
}

/// The objects that unreadable documents may contain.
#[derive(Debug, Default)]
pub(crate) struct HiddenObjects {
    /// Objects with a readable kind, namespace and name.
    named: HashSet<(ObjectKind, String, String)>,
    /// The names of objects of unknown kind.
    unknown_kind_names: BTreeSet<String>,
    may_be_any_object: bool,
    documents: BTreeSet<(FileId, usize)>,
}

impl HiddenObjects {
    /// Whether the given object may be in an unreadable document.
    pub(crate) fn may_contain(&self, kind: ObjectKind, namespace: &str, name: &str) -> bool {
        self.may_be_any_object
            || self.unknown_kind_names.contains(name)
            || self.named.contains(&(kind, namespace.to_owned(), name.to_owned()))
    }

    /// Whether everything could be read.
    pub(crate) fn is_empty(&self) -> bool {
        self.documents.is_empty()
    }

    /// Records the unrecognized parts of a document that is otherwise compared.
    fn add_part(&mut self, file: &ParsedFile<'_>, document: &YamlDocument<'_>) {
        self.may_be_any_object |= file.lost_manifest(document).is_some();
        for content in object::classify_document(&document.tree, file.text) {
            let prefix = match &content {
                DocumentContent::Unknown(unknown) => &unknown.prefix,
                DocumentContent::Foreign(foreign) => &foreign.prefix,
                DocumentContent::Object(_) | DocumentContent::List(_) => continue,
            };
            if content.may_be_ours() {
                match read_name(document, prefix) {
                    Some(name) => drop(self.unknown_kind_names.insert(name)),
                    None => self.may_be_any_object = true,
                }
            }
        }
    }
}

/// Reads the name of an object of unknown kind.
fn read_name(document: &YamlDocument<'_>, prefix: &FieldPath) -> Option<String> {
    let name = prefix.clone().field("metadata").field("name");
    let tree = &document.tree;
    let node = name.find_node(tree, tree.root()?)?;
    match tree.value(node) {
        NodeValue::String(name) if !name.is_empty() => Some(name.to_owned()),
        _ => None,
    }
}

/// Removes unreadable documents from `files`. Those in `unchanged` are unchanged, so they cannot hide
/// an added or removed object.
fn remove_unreadable(
    files: &mut [ParsedFile<'_>],
    unchanged: &BTreeSet<(FileId, usize)>,
) -> HiddenObjects {
    let mut hidden = HiddenObjects::default();
    for file in files {
        let id = file.file;
        for document in
            unreadable_documents(file).filter(|document| !unchanged.contains(&(id, document.index)))
        {
            hidden.documents.insert((id, document.index));
            if !is_broken(file, document) {
                hidden.add_part(file, document);
                continue;
            }
            let mut has_name = false;
            for content in object::classify_document(&document.tree, file.text) {
                // A truncated list may contain further objects.
                if let DocumentContent::Object(object) = content
                    && object.prefix.is_root()
                    && !object.meta.name.is_empty()
                {
                    hidden.named.insert((
                        object.kind,
                        object.namespace().to_owned(),
                        (*object.meta.name).to_owned(),
                    ));
                    has_name = true;
                }
            }
            hidden.may_be_any_object |= !has_name;
        }
        let broken: HashSet<usize> = unreadable_documents(file)
            .filter(|document| is_broken(file, document))
            .map(|document| document.index)
            .collect();
        file.documents.retain(|document| !broken.contains(&document.index));
    }
    hidden
}

/// The unreadable documents whose text occurs equally often in both revisions.
fn unchanged_documents(
    old: &[ParsedFile<'_>],
    new: &[ParsedFile<'_>],
) -> BTreeSet<(FileId, usize)> {
    let mut by_text: BTreeMap<&str, Revisions<Vec<(FileId, usize)>>> = BTreeMap::new();
    for (side, files) in [(Side::Old, old), (Side::New, new)] {
        for file in files {
            for document in unreadable_documents(file) {
                let text = file.text.get(document.span.range()).unwrap_or_default();
                by_text.entry(text).or_default()[side].push((file.file, document.index));
            }
        }
    }
    by_text
        .into_values()
        .filter(|Revisions { old, new }| old.len() == new.len())
        .flatten()
        .flatten()
        .collect()
}

/// Maps each unchanged unreadable document to whether it may contain a Shoot or
/// NamespacedCloudProfile. Only documents that declare nothing but CloudProfiles cannot.
fn possible_user_documents(
    new: &[ParsedFile<'_>],
    context: &[ParsedFile<'_>],
    unchanged: &BTreeSet<(FileId, usize)>,
) -> BTreeMap<(FileId, usize), bool> {
    let may_use = |file: &ParsedFile<'_>, document: &YamlDocument<'_>| {
        let contents = object::classify_document(&document.tree, file.text);
        let is_profile = |content: &DocumentContent<'_>| match content {
            DocumentContent::Object(object) => {
                object.kind == ObjectKind::CloudProfile && object.prefix.is_root()
            }
            DocumentContent::Unknown(unknown) => *unknown.kind == ObjectKind::CloudProfile.as_str(),
            DocumentContent::Foreign(_) | DocumentContent::List(_) => false,
        };
        file.lost_manifest(document).is_some()
            || contents.is_empty()
            || !contents.iter().all(is_profile)
    };
    let mut documents: BTreeMap<(FileId, usize), bool> =
        unchanged.iter().map(|document| (*document, false)).collect();
    let sides = new.iter().map(|file| (file, false));
    for (file, is_context) in sides.chain(context.iter().map(|file| (file, true))) {
        for document in unreadable_documents(file) {
            let id = (file.file, document.index);
            if unchanged.contains(&id) || is_context && !is_broken(file, document) {
                documents.insert(id, may_use(file, document));
            }
        }
    }
    documents
}

/// Returns the first lint finding for each unreadable document.
fn explain_unreadable(sources: &Sources, files: &[&ParsedFile<'_>]) -> Vec<Finding> {
    let documents: BTreeSet<(FileId, usize)> = files
        .iter()
        .flat_map(|file| unreadable_documents(file).map(|document| (file.file, document.index)))
        .collect();
    let affected: HashSet<FileId> = documents.iter().map(|(file, _)| *file).collect();
    let mut files = files.to_vec();
    files.retain(|file| affected.contains(&file.file));
    let mut findings = lint::find_syntax_errors(sources, files.iter().copied());
    findings.extend(lint::find_unknown_kinds(files.iter().copied()));
    let mut seen = HashSet::new();
    let place = |finding: &Finding| (finding.place.file, finding.place.span.start);
    // Prefer errors to warnings.
    let is_minor = |finding: &Finding| {
        finding.severity != Severity::Error && finding.rule != IGNORED_CONTENT.name
    };
    findings.stable_sort_by_key(|finding| (is_minor(finding), place(finding)));
    findings.retain(|finding| {
        let document = (finding.place.file, finding.subject.document);
        documents.contains(&document) && seen.insert(document)
    });
    findings.stable_sort_by_key(place);
    findings
}

fn unreadable_documents<'f, 's>(
    file: &'f ParsedFile<'s>,
) -> impl Iterator<Item = &'f YamlDocument<'s>> {
    file.documents.iter().filter(|document| is_broken(file, document) || is_partial(file, document))
}

fn is_broken(file: &ParsedFile<'_>, document: &YamlDocument<'_>) -> bool {
    !document.readable() || file.is_broken_template(document)
}

/// Whether a readable document has content that is not recognized as an object.
fn is_partial(file: &ParsedFile<'_>, document: &YamlDocument<'_>) -> bool {
    file.lost_manifest(document).is_some()
        || !file.strangers.contains(&document.index)
            && file.patch_of.is_none()
            && object::classify_document(&document.tree, file.text).iter().any(|content| {
                match content {
                    DocumentContent::Unknown(unknown)
                        if unknown.may_be_newer_kind(file.source.release()) =>
                    {
                        false
                    }
                    content => content.may_be_ours(),
                }
            })
}
