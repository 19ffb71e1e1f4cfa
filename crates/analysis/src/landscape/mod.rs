//! Parses input files and decodes the CloudProfiles, NamespacedCloudProfiles and Shoots in them.

pub mod context_overlap;
mod create_only;
mod derived;
pub mod duplicate_keys;
pub(crate) mod duplicates;
pub mod export;
pub mod fleet;
mod foreign_documents;
pub mod forms;
pub mod kustomize;
mod offsets;
pub mod pairing;
pub mod placeholders;
#[cfg(test)]
mod printed_paths;
pub mod rejected_fields;
mod selection;
pub mod separators;
pub mod shoot_counts;
mod stored_order;
mod templates;
mod unchecked_fields;
pub mod unreadable_fields;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use cpcap_base::config::Preview;
use cpcap_base::finding::Subject;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::object::{
    self, DocumentContent, ForeignObject, ObjectKind, RecognizedObject, UnrecognizedObject,
};
use cpcap_base::model::path::Path;
use cpcap_base::model::schema;
use cpcap_base::model::shape::{self, ShapeKind, ShapeProblem};
use cpcap_base::model::shoot::{ProfileReference, Shoot};
use cpcap_base::progress::Step;
use cpcap_base::release::GardenerRelease;
use cpcap_base::source::{FileId, Source, Sources, Span};
use cpcap_base::threads;
use cpcap_base::yaml::{self, JsonSizes, NodeId, TextError, YamlDocument};
use cpcap_gardener::field_support::DecodedSection;
use cpcap_gardener::hardware::HardwareIndex;
use cpcap_gardener::merge::RawObject;
use cpcap_gardener::release_fields;
use cpcap_gardener::shoot::unmanaged::read_shoot;
use cpcap_gardener::shoot::validation::BindingSuccessor;

use crate::landscape::kustomize::PatchEvidence;
use crate::landscape::rejected_fields::RejectedFields;
use crate::landscape::separators::MissingSeparator;
use crate::landscape::templates::{find_marker, find_template, is_broken, read_documents};
use crate::landscape::unreadable_fields::UnreadableFields;

pub use templates::UnrenderedTemplate;

/// A file to parse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InputFile {
    /// The file's ID in `Sources`.
    pub file: FileId,
    /// The encoding error, if any. The source then contains only the decodable text.
    pub fault: Option<TextError>,
}

/// A parsed file.
#[derive(Debug)]
pub struct ParsedFile<'s> {
    /// The file's ID in `Sources`.
    pub file: FileId,
    /// The file whose location is used to resolve references; see `context_overlap`.
    pub home: FileId,
    /// The file's name and line index.
    pub source: &'s Source,
    /// The file's contents.
    pub text: &'s str,
    /// The YAML documents, in order.
    pub documents: Vec<YamlDocument<'s>>,
    /// Set if the file contains unrendered template syntax.
    pub template: Option<UnrenderedTemplate>,
    /// The indices of documents that belong to other tools. Their syntax is not checked.
    pub strangers: BTreeSet<usize>,
    /// The kustomization file that lists this file as a patch.
    pub patch_of: Option<String>,
}

/// A decoded CloudProfile, NamespacedCloudProfile or Shoot, with its decoding problems.
#[derive(Debug)]
pub struct DecodedObject<'t> {
    /// The file that contains the object.
    pub file: FileId,
    /// The file whose location is used to find the nearest profile; see `context_overlap`.
    pub home: FileId,
    /// The file's name and line index.
    pub source: &'t Source,
    /// The file's contents.
    pub text: &'t str,
    /// The YAML document that holds the object.
    pub document: &'t YamlDocument<'t>,
    /// The kind and metadata of the object.
    pub object: RecognizedObject<'t>,
    /// The problems that strict decoding reports.
    pub shape: Vec<ShapeProblem>,
    /// The values that decode, but probably not as intended.
    #[doc(hidden)]
    pub suspicious: Box<[shape::SuspiciousValue]>,
    /// The fields that strict decoding rejects.
    pub refused: RejectedFields,
    /// The fields whose value cannot be determined.
    pub unread: UnreadableFields,
    /// The typed spec, decoded leniently.
    pub body: ObjectSpec<'t>,
    /// Set if the object is a Kustomize patch.
    pub patch: Option<PatchEvidence>,
    /// Set by `link_binding_successors`, unless maintenance creates a CredentialsBinding.
    pub(crate) binding_successor: OnceLock<Arc<BindingSuccessor>>,
    subject: OnceLock<Arc<Subject>>,
    sizes: OnceLock<Box<ObjectSizes>>,
}

/// Keep objects small: a landscape can have tens of thousands.
const _: () = assert!(size_of::<DecodedObject<'static>>() <= 408);

/// The typed spec of an object.
#[derive(Debug)]
pub enum ObjectSpec<'t> {
    /// The spec of a CloudProfile.
    CloudProfile(Box<CloudProfile<'t>>),
    /// The spec of a NamespacedCloudProfile.
    NamespacedCloudProfile(Box<NamespacedCloudProfile<'t>>),
    /// A Shoot's profile reference. To save memory, [`DecodedObject::shoot`] decodes the rest on demand.
    Shoot(Option<ProfileReference<'t>>),
}

impl<'t> ObjectSpec<'t> {
    /// The spec of a profile as written, without anything inherited from a parent.
    #[must_use]
    #[doc(hidden)]
    pub fn profile(&self) -> Option<&CloudProfile<'t>> {
        match self {
            Self::CloudProfile(profile) => Some(profile),
            Self::NamespacedCloudProfile(child) => Some(&child.spec),
            Self::Shoot(_) => None,
        }
    }
}

/// A document that is not a CloudProfile, NamespacedCloudProfile or Shoot.
#[derive(Debug)]
pub struct OtherDocument<'t> {
    /// The file that contains the document.
    pub file: FileId,
    /// The file's contents.
    pub text: &'t str,
    /// The YAML document that holds the object.
    pub document: &'t YamlDocument<'t>,
    /// Why it is not validated.
    pub what: OtherKind<'t>,
    /// Whether it is a patch or belongs to another tool, so that missing fields are expected.
    pub is_stranger: bool,
}

/// The reason why a document is not validated.
#[derive(Debug)]
pub enum OtherKind<'t> {
    /// An unsupported kind or version in Gardener's API group.
    Unknown(UnrecognizedObject<'t>),
    /// A document outside Gardener's API group.
    Foreign(ForeignObject<'t>),
    /// A bare sequence of objects. The objects themselves are decoded.
    List(Span),
}

impl OtherKind<'_> {
    /// Whether this may be a Shoot or a profile with a mistake in `apiVersion` or `kind`.
    #[must_use]
    pub fn may_be_ours(&self) -> bool {
        match self {
            Self::Unknown(unknown) => unknown.may_be_ours(),
            Self::List(_) => false,
            Self::Foreign(foreign) => foreign.may_be_ours(),
        }
    }
}

/// The decoded contents of a set of files.
#[derive(Debug, Default)]
pub struct Landscape<'t> {
    /// The objects, in input order.
    pub items: Vec<DecodedObject<'t>>,
    /// The objects that are redefined later in the same file, in input order.
    superseded: Vec<DecodedObject<'t>>,
    /// The second form of each object that is stored and has a manifest; see [`forms`].
    other_forms: Vec<DecodedObject<'t>>,
    /// The other documents, in the same order.
    pub others: Vec<OtherDocument<'t>>,
    /// Bare sequences of objects that are not wrapped in a `List`.
    pub lists: Vec<OtherDocument<'t>>,
    /// Kustomize patches. They are partial objects and cannot be referenced.
    pub patches: Vec<DecodedObject<'t>>,
    /// Whether an unreadable document may contain an object, or an object's name is unreadable.
    pub hides_objects: bool,
    /// Whether a document is so broken or heavily templated that even its kind is unknown.
    has_unknown_documents: bool,
    /// Whether something other than the unreadable name of a Shoot sets `hides_objects`.
    hides_documents: bool,
    /// Whether the name of a Shoot is unreadable.
    hides_shoot_names: bool,
    /// Indices into `items`, by kind.
    by_kind: BTreeMap<ObjectKind, Vec<usize>>,
    files: Vec<&'t ParsedFile<'t>>,
}

impl OtherDocument<'_> {
    /// Whether this may be a Shoot or a profile with a mistake in `apiVersion` or `kind`.
    pub(crate) fn may_be_ours(&self) -> bool {
        !self.is_stranger && self.what.may_be_ours()
    }

    /// Marks a readable document without `apiVersion` or `kind` as a possible fragment of another
    /// Gardener object in the same file.
    fn mark_fragment(&mut self) {
        let is_read = self.document.readable() && !self.is_stranger;
        if let OtherKind::Foreign(foreign) = &mut self.what {
            foreign.is_fragment =
                is_read && (foreign.api_version.is_none() || foreign.kind.is_none());
        }
    }
}

impl<'t> DecodedObject<'t> {
    /// The Gardener release that the object is validated against.
    #[doc(hidden)]
    pub fn release(&self) -> GardenerRelease {
        self.source.release()
    }

    /// The facts about the machine types of `profile`, which is this object or its merge.
    #[doc(hidden)]
    pub fn hardware(&self, profile: &CloudProfile<'t>) -> HardwareIndex<'t> {
        HardwareIndex::new(profile, self.source.machine_catalogs.as_deref())
    }

    /// Decodes the Shoot fields that depend on the profile. The result is not cached.
    #[must_use]
    pub fn shoot(&self) -> Option<Shoot<'t>> {
        (self.object.kind == ObjectKind::Shoot).then(|| read_shoot(self.cursor(), self.release()))
    }

    /// A cursor at the root of the object.
    #[must_use]
    pub fn cursor(&self) -> Cursor<'t> {
        Cursor::new(&self.document.tree, self.text, self.object.node)
    }

    /// The identity of the object in findings.
    #[must_use]
    #[doc(hidden)]
    pub fn subject(&self) -> &Arc<Subject> {
        let named = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        self.subject.get_or_init(|| {
            Arc::new(Subject {
                document: self.document.index,
                kind: Some(self.object.kind.as_str().to_owned()),
                namespace: named(*self.object.meta.namespace),
                name: named(*self.object.meta.name),
                ..Subject::default()
            })
        })
    }

    /// The subject, if it has been created. If not, no finding refers to this object.
    #[must_use]
    #[doc(hidden)]
    pub fn known_subject(&self) -> Option<&Arc<Subject>> {
        self.subject.get()
    }

    /// The object's YAML tree, for merging and printing.
    #[must_use]
    pub fn raw(&self) -> RawObject<'_> {
        RawObject { tree: &self.document.tree, node: self.object.node }
    }

    /// Whether the document parses and the object passes strict decoding.
    #[must_use]
    pub fn is_decoded(&self) -> bool {
        self.document.readable() && self.shape.is_empty() && self.unread.is_settled()
    }

    /// Whether an edit can be planned. Placeholders are no obstacle in a file as it is written,
    /// because its edit is only printed.
    #[doc(hidden)]
    pub fn is_editable(&self) -> bool {
        let is_written = self.source.rendered_from().is_none() && self.source.embedding.is_none();
        self.is_decoded() || is_written && self.document.readable() && self.shape.is_empty()
    }

    /// Whether a `name` or `namespace/name` argument selects this object.
    #[must_use]
    #[doc(hidden)]
    pub fn is_called(&self, text: &str) -> bool {
        let (_, namespace, name) = self.key();
        match text.split_once('/') {
            Some(qualified) => qualified == (namespace, name),
            None => text == name,
        }
    }

    /// The size of the object as compact JSON, in bytes. Cached.
    #[must_use]
    #[doc(hidden)]
    pub fn size(&self) -> u64 {
        self.sizes().written.whole()
    }

    /// The size of one node as compact JSON, in bytes.
    #[must_use]
    #[doc(hidden)]
    pub fn size_of(&self, node: NodeId) -> u64 {
        self.sizes().written.of(&self.document.tree, node)
    }

    /// The size of a CloudProfile's copy in the status of a child. `measure` runs once.
    #[doc(hidden)]
    pub fn inherited_size(&self, measure: impl FnOnce() -> u64) -> u64 {
        *self.sizes().inherited.get_or_init(measure)
    }

    fn sizes(&self) -> &ObjectSizes {
        self.sizes.get_or_init(|| {
            let written = self.document.tree.json_sizes(self.object.node);
            Box::new(ObjectSizes { written, inherited: OnceLock::new() })
        })
    }
}

#[derive(Clone, Debug)]
struct ObjectSizes {
    written: JsonSizes,
    inherited: OnceLock<u64>,
}

/// The minimum amount of input that justifies an additional thread.
const BYTES_PER_THREAD: usize = 256 * 1024;
/// The number of files that a thread decodes per batch.
const FILES_PER_BATCH: usize = 4;

/// Parses files into YAML documents, preserving their order. Large inputs are parsed in parallel.
#[must_use]
pub fn parse_files<'s>(sources: &'s Sources, inputs: &[InputFile]) -> Vec<ParsedFile<'s>> {
    let _step = Step::start("parsing files");
    let bytes: usize = inputs.iter().map(|input| sources.get(input.file).text().len()).sum();
    let threads = (bytes / BYTES_PER_THREAD).min(threads::MOST);
    let parse = |inputs: &[InputFile]| -> Vec<_> {
        inputs.iter().map(|input| parse_file(sources, *input)).collect()
    };
    let batches = threads::map_batches(inputs, threads, 1, parse);
    let mut files: Vec<ParsedFile<'s>> = batches.into_iter().flatten().collect();
    let mut patches = HashMap::new();
    for file in &files {
        let listed = kustomize::listed_patches(file.source.path(), file.text, &file.documents);
        patches.extend(listed.into_iter().map(|patch| (patch, file.source.name())));
    }
    if patches.is_empty() {
        return files;
    }
    for file in &mut files {
        if let Some(by) = patches.get(&kustomize::normalize_path(file.source.path())) {
            file.patch_of = Some((*by).to_owned());
        }
    }
    files
}

fn parse_file(sources: &Sources, input: InputFile) -> ParsedFile<'_> {
    let source = sources.get(input.file);
    let text = source.text();
    let mut documents = match input.fault {
        None => read_documents(source),
        Some(problem) => vec![YamlDocument::undecodable(text, problem)],
    };
    documents.shrink_to_fit();
    let known_secrets = sources.find_known_secrets(input.file);
    for document in &mut documents {
        document.tree.known_secrets = known_secrets.clone();
    }
    let foreign_documents = if source.was_searched() {
        foreign_documents::ignore_foreign_documents(text, &mut documents)
    } else {
        BTreeSet::new()
    };
    // Template syntax in a stored value is just text.
    let template = (!source.is_stored())
        .then(|| find_template(text, &documents, &foreign_documents))
        .flatten();
    ParsedFile {
        file: input.file,
        home: input.file,
        source,
        text,
        documents,
        template,
        strangers: foreign_documents,
        patch_of: source.is_patch_of().map(str::to_owned),
    }
}

impl ParsedFile<'_> {
    /// Finds a second manifest in a document, which means that a `---` is missing.
    #[must_use]
    #[doc(hidden)]
    pub fn lost_manifest(&self, document: &YamlDocument<'_>) -> Option<MissingSeparator> {
        if self.strangers.contains(&document.index) {
            return None;
        }
        let separator = separators::find_missing_separator(document, self.text)?;
        (!self.is_broken_template(document)).then_some(separator)
    }

    /// Whether unrendered template syntax makes a document impossible to validate.
    #[must_use]
    #[doc(hidden)]
    pub fn is_broken_template(&self, document: &YamlDocument<'_>) -> bool {
        self.template.is_some_and(|template| template.broken)
            && is_broken(document)
            && !self.strangers.contains(&document.index)
            && find_marker(self.text, document).is_some()
    }
}

impl<'t> Landscape<'t> {
    /// Finds and decodes the objects of the documents.
    #[must_use]
    pub fn new(files: &'t [ParsedFile<'t>]) -> Self {
        Self::with_preview(files, Preview::default())
    }

    /// Like [`Self::new`], but also accepts the fields of enabled preview features.
    #[must_use]
    #[doc(hidden)]
    pub fn with_preview(
        files: impl IntoIterator<Item = &'t ParsedFile<'t>>,
        preview: Preview,
    ) -> Self {
        let files: Vec<&ParsedFile<'_>> = files.into_iter().collect();
        let bytes: usize = files.iter().map(|file| file.text.len()).sum();
        let decode = |files: &[&'t ParsedFile<'t>]| {
            let mut part = Self::default();
            for file in files {
                part.add_file(file, preview);
            }
            part
        };
        let parts = threads::map_batches(
            &files,
            (bytes / BYTES_PER_THREAD).min(threads::MOST),
            FILES_PER_BATCH,
            decode,
        );
        Self { files, ..Self::concat(parts) }
    }

    /// A shared landscape without objects.
    #[must_use]
    #[doc(hidden)]
    pub fn empty() -> &'t Self {
        static EMPTY: OnceLock<Landscape<'static>> = OnceLock::new();
        EMPTY.get_or_init(Landscape::default)
    }

    /// The files that the objects were decoded from.
    #[must_use]
    #[doc(hidden)]
    pub fn files(&self) -> &[&'t ParsedFile<'t>] {
        &self.files
    }

    /// Concatenates the results of parallel decoding.
    fn concat(parts: Vec<Self>) -> Self {
        let mut landscape = Self::default();
        landscape.items.reserve_exact(parts.iter().map(|part| part.items.len()).sum());
        for mut part in parts {
            let before = landscape.items.len();
            for (kind, positions) in part.by_kind {
                landscape
                    .by_kind
                    .entry(kind)
                    .or_default()
                    .extend(positions.iter().map(|index| before + index));
            }
            landscape.items.append(&mut part.items);
            landscape.superseded.append(&mut part.superseded);
            landscape.other_forms.append(&mut part.other_forms);
            landscape.others.append(&mut part.others);
            landscape.lists.append(&mut part.lists);
            landscape.patches.append(&mut part.patches);
            landscape.hides_objects |= part.hides_objects;
            landscape.has_unknown_documents |= part.has_unknown_documents;
            landscape.hides_documents |= part.hides_documents;
            landscape.hides_shoot_names |= part.hides_shoot_names;
        }
        landscape.sort_stored_objects();
        landscape
    }

    fn add_file(&mut self, file: &'t ParsedFile<'t>, preview: Preview) {
        let items = self.items.len();
        let others = self.others.len();
        let hid_objects = std::mem::take(&mut self.hides_objects);
        for document in &file.documents {
            self.add_document(file, document, preview);
        }
        if !self.hides_objects {
            self.remove_superseded(file, items);
        }
        self.hides_objects |= hid_objects;
        let is_unknown = |other: &OtherDocument<'_>| matches!(other.what, OtherKind::Unknown(_));
        if self.items.len() > items || self.others[others..].iter().any(is_unknown) {
            self.others[others..].iter_mut().for_each(OtherDocument::mark_fragment);
        }
    }

    /// Whether a Shoot or NamespacedCloudProfile may have been missed because of a syntax error or
    /// a misspelled kind.
    #[must_use]
    #[doc(hidden)]
    pub fn hides_users(&self) -> bool {
        self.hides_objects
            || self.has_unknown_documents
            || self.others.iter().any(OtherDocument::may_be_ours)
    }

    /// Whether a profile may have been missed.
    #[doc(hidden)]
    pub fn hides_profiles(&self) -> bool {
        self.hides_objects && (self.hides_documents || !self.hides_shoot_names)
    }

    /// The Shoots among the objects.
    pub fn shoots(&self) -> impl Iterator<Item = (&DecodedObject<'t>, Shoot<'t>)> {
        self.items.iter().filter_map(|item| Some((item, item.shoot()?)))
    }

    fn add_document(
        &mut self,
        file: &'t ParsedFile<'t>,
        document: &'t YamlDocument<'t>,
        preview: Preview,
    ) {
        let other = |kind| OtherDocument {
            file: file.file,
            text: file.text,
            document,
            what: kind,
            is_stranger: file.strangers.contains(&document.index) || file.patch_of.is_some(),
        };
        if document.tree.root().is_none() && file.strangers.contains(&document.index) {
            let unread = ForeignObject::unread(document.span);
            self.others.push(other(OtherKind::Foreign(unread)));
        }
        let units = object::classify_document(&document.tree, file.text);
        self.has_unknown_documents |= has_unknown_content(document, file, &units);
        let is_hidden =
            hides_object(document, file, &units) || file.lost_manifest(document).is_some();
        self.hides_objects |= is_hidden;
        self.hides_documents |= is_hidden;
        for unit in units {
            match unit {
                DocumentContent::Object(object)
                    if file.source.is_superseded(|| object.owned_key()) => {}
                DocumentContent::Object(object)
                    if file.source.has_manifest(|| object.owned_key()) =>
                {
                    self.other_forms.push(decode_object(file, document, object, None, preview));
                }
                DocumentContent::Object(object) => {
                    let listed = file.patch_of.clone().map(PatchEvidence::Listed);
                    let patch = listed.or_else(|| {
                        kustomize::find_directive(&document.tree, file.text, &object)
                            .map(PatchEvidence::Directive)
                    });
                    if patch.is_some() {
                        self.patches.push(decode_object(file, document, object, patch, preview));
                        continue;
                    }
                    let item = decode_object(file, document, object, None, preview);
                    if item.hides_key()
                        || item.unread.is_incomplete() && item.object.meta.name.is_empty()
                    {
                        self.hides_objects = true;
                        match item.object.kind {
                            ObjectKind::Shoot => self.hides_shoot_names = true,
                            _ => self.hides_documents = true,
                        }
                    }
                    self.push(item);
                }
                DocumentContent::List(span) => self.lists.push(other(OtherKind::List(span))),
                DocumentContent::Unknown(unknown) => {
                    let is_newer = unknown.may_be_newer_kind(file.source.release());
                    let mut other = other(OtherKind::Unknown(unknown));
                    other.is_stranger |= is_newer;
                    self.others.push(other);
                }
                DocumentContent::Foreign(foreign) => {
                    let foreign = foreign.in_patch(file.patch_of.is_some());
                    self.others.push(other(OtherKind::Foreign(foreign)));
                }
            }
        }
    }

    fn push(&mut self, item: DecodedObject<'t>) {
        let by_kind = self.by_kind.entry(item.object.kind).or_default();
        by_kind.push(self.items.len());
        self.items.push(item);
    }

    /// Retains the objects for which `is_kept(index, object)` is true.
    fn retain(&mut self, is_kept: impl Fn(usize, &DecodedObject<'t>) -> bool) {
        let items = std::mem::take(&mut self.items);
        self.by_kind.clear();
        items
            .into_iter()
            .enumerate()
            .filter(|(index, item)| is_kept(*index, item))
            .for_each(|(_, item)| self.push(item));
    }

    /// The only object of a kind, provided that all objects come from one file.
    #[must_use]
    #[doc(hidden)]
    pub fn only(&self, kind: ObjectKind) -> Option<&DecodedObject<'t>> {
        let [only] = self.by_kind.get(&kind)?.as_slice() else {
            return None;
        };
        let is_single_file =
            self.items.first().map(|item| item.file) == self.items.last().map(|item| item.file);
        if is_single_file { self.items.get(*only) } else { None }
    }
}

/// Whether a document is unreadable and has no kind, so that it may contain anything.
fn has_unknown_content(
    document: &YamlDocument<'_>,
    file: &ParsedFile<'_>,
    units: &[DocumentContent<'_>],
) -> bool {
    let has_no_kind = |unit: &DocumentContent<'_>| matches!(unit, DocumentContent::Foreign(foreign) if foreign.kind.is_none());
    let is_marker = || yaml::template(&file.text[document.span.range()]).is_some();
    !file.strangers.contains(&document.index)
        && units.iter().all(has_no_kind)
        && (!document.readable() || is_broken(document) && is_marker())
}

/// Whether a document mentions Gardener but is too broken to yield an object.
fn hides_object(
    document: &YamlDocument<'_>,
    file: &ParsedFile<'_>,
    units: &[DocumentContent<'_>],
) -> bool {
    let is_patch = file.patch_of.is_some() && document.readable();
    let is_ignored = is_patch || file.strangers.contains(&document.index);
    let text = &file.text[document.span.range()];
    let mentions = |word: &str| memchr::memmem::find(text.as_bytes(), word.as_bytes()).is_some();
    let may_be_manifest = |unit: &DocumentContent<'_>| match unit {
        DocumentContent::Object(_) | DocumentContent::List(_) => false,
        DocumentContent::Unknown(unknown) => unknown.kind.is_empty(),
        DocumentContent::Foreign(foreign) => foreign.looks_like_ours,
    };
    let is_other = |unit: &DocumentContent<'_>| {
        matches!(unit, DocumentContent::Unknown(_) | DocumentContent::Foreign(_))
    };
    // A template in the values of another kind of object cannot make it a Gardener object.
    let has_literal_kind = |unit: &DocumentContent<'_>| {
        matches!(unit, DocumentContent::Foreign(foreign) if !foreign.may_be_ours()
            && foreign.kind.is_some_and(|kind| yaml::template(kind).is_none()))
    };
    let is_unread = || {
        !document.readable()
            || !units.iter().all(has_literal_kind) && yaml::template(text).is_some()
    };
    // One suspicious list item is enough, even if the others decode.
    let is_suspicious = units.is_empty()
        || units.iter().any(may_be_manifest)
        || units.iter().all(is_other) && is_unread();
    !is_ignored
        && is_suspicious
        && (mentions(object::GROUP) || mentions(ObjectKind::CloudProfile.as_str()))
}

fn check_shape(
    document: &YamlDocument<'_>,
    object: &RecognizedObject<'_>,
    preview: Preview,
) -> shape::ShapeReport {
    let options = shape::ShapeOptions::for_preview(preview.worker_capabilities);
    schema::root(object.kind.as_str())
        .map(|root| options.inspect(&document.tree, object.node, root, &Path::ROOT))
        .unwrap_or_default()
}

fn decode_object<'t>(
    file: &'t ParsedFile<'t>,
    document: &'t YamlDocument<'t>,
    object: RecognizedObject<'t>,
    patch: Option<PatchEvidence>,
    preview: Preview,
) -> DecodedObject<'t> {
    let shape::ShapeReport { problems: mut shape, suspicious } =
        check_shape(document, &object, preview);
    if patch.is_some() {
        kustomize::remove_directive_problems(&mut shape);
    }
    let cursor = Cursor::new(&document.tree, file.text, object.node);
    release_fields::adjust_problems(
        file.source.release(),
        object.kind.as_str(),
        cursor,
        &mut shape,
    );
    // The server that stored the object may be newer than cpcap.
    if file.source.is_stored() {
        shape.retain(|problem| !matches!(problem.kind, ShapeKind::UnknownField { .. }));
    } else if let Some(section) = DecodedSection::whole_object(object.kind) {
        unchecked_fields::build_classifier(file.source, object.kind, cursor)
            .retain_rejected(&section, &mut shape);
    }
    let body = ObjectSpec::read(object.kind, cursor);
    let rejected = RejectedFields::from_problems(&shape);
    let unread = UnreadableFields::new(document, object.node, &shape, file.template.is_some());
    DecodedObject {
        file: file.file,
        home: file.home,
        source: file.source,
        text: file.text,
        document,
        object,
        shape,
        suspicious: suspicious.into(),
        refused: rejected,
        unread,
        body,
        patch,
        binding_successor: OnceLock::new(),
        subject: OnceLock::new(),
        sizes: OnceLock::new(),
    }
}
