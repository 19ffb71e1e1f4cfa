//! Reads the output of `kubectl get -o yaml` or `-o json` one object at a time.
//!
//! Each object becomes a document of its own, so the rest of cpcap never sees the List.

mod error;
mod section;
mod split;

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::{self, BufReader, Read};

use crate::base::deployment::OwnedObjectKey;
use crate::base::model::cursor::Cursor;
use crate::base::model::object::{
    DocumentContent, ObjectKind, RecognizedObject, classify_document,
};
use crate::base::source::LineOrigins;
use crate::base::source::{FilePosition, LONGEST, LineColumn, Source};
use crate::base::yaml::{self, YamlDocument};

pub(crate) use error::ExportError;
pub(crate) use section::ExportSection;

use section::find_unused_fields;
use split::{Part, PartKind, split_stream};

/// The maximum number of objects in one export.
const MAX_OBJECTS: usize = 200_000;
/// The maximum size of one export.
pub(crate) const MAX_BYTES: u64 = 16 << 30;
/// The maximum size of one object. etcd stores far less by default.
const MAX_OBJECT_BYTES: usize = 32 << 20;
/// An export below this size may use any YAML syntax, such as aliases across items.
pub(crate) const HEAD_BYTES: u64 = 8 << 20;
/// UTF-16, which Windows PowerShell writes, is converted in memory.
const MAX_UTF16_BYTES: u64 = 1 << 30;
/// The kinds that are kept besides the three: they have feature gates and the owners of Shoots.
const RELATED_KINDS: [&str; 2] = ["Garden", "Project"];

/// The objects of an export.
#[derive(Default)]
pub(crate) struct Export {
    pub shoots: ExportSection,
    /// The profiles, and the objects of [`RELATED_KINDS`].
    pub profiles: ExportSection,
    pub objects: Vec<ExportedObject>,
}

#[derive(Clone)]
pub(crate) struct ExportedObject {
    pub key: OwnedObjectKey,
    /// A hash of the UID or else the text. It differs between same-named objects of two clusters.
    pub identity: u64,
}

/// Reads exports into one [`Export`].
pub(crate) struct ExportReader<'a> {
    pub export: Export,
    /// Whether an object has a manifest. Only such objects keep all of their fields.
    pub has_manifest: &'a dyn Fn(&OwnedObjectKey) -> bool,
    /// Called with the objects read so far, after each one. An error stops the reader.
    pub observe: &'a mut dyn FnMut(&Export) -> io::Result<()>,
}

impl ExportReader<'_> {
    /// Reads a whole export in any syntax that kubectl accepts. Replaces what was read before.
    pub(crate) fn read(&mut self, input: &mut dyn Read) -> Result<(), ExportError> {
        let mut head = Vec::new();
        (&mut *input).take(HEAD_BYTES).read_to_end(&mut head)?;
        if matches!(head[..], [0xFF, 0xFE, ..] | [0xFE, 0xFF, ..]) {
            (&mut *input).take(MAX_UTF16_BYTES).read_to_end(&mut head)?;
            let text =
                yaml::decode_text(head).map_err(|_| ExportError::Syntax(FilePosition::START))?;
            head = text.into_bytes();
        }
        self.export = Export::default();
        let Err(error) = self.append(&mut head.as_slice().chain(input)) else {
            return Ok(());
        };
        let may_be_valid = matches!(
            error,
            ExportError::Syntax(_) | ExportError::NotAnObject(_) | ExportError::InvalidObject(_)
        );
        if !may_be_valid || head.len() as u64 >= HEAD_BYTES {
            return Err(error);
        }
        self.read_unsplit(head).ok_or(error)
    }

    /// Adds the objects of a stream that has kubectl's layout.
    pub(crate) fn append(&mut self, input: &mut dyn Read) -> Result<(), ExportError> {
        let (known, mut counts) = (self.export.objects.len(), PartCounts::default());
        let mut input = BufReader::with_capacity(64 << 10, input);
        split_stream(&mut input, &mut |kind, part, is_json| {
            self.add_part(kind, part, is_json, &mut counts)
        })?;
        match counts {
            PartCounts { documents: 0, .. } => Err(ExportError::Empty),
            PartCounts { others: 1.., .. } if self.export.objects.len() == known => {
                Err(ExportError::OnlyOtherKinds)
            }
            _ => Ok(()),
        }
    }

    /// Parses a small export as a whole, because its items depend on their List.
    fn read_unsplit(&mut self, bytes: Vec<u8>) -> Option<()> {
        let text = yaml::decode_text(bytes).ok()?;
        let lines = Source::new("", text);
        self.export = Export::default();
        for document in yaml::read(lines.text()) {
            let locate = |byte: u32| {
                let LineColumn { line, column } = lines.position(byte);
                FilePosition { line, column, byte }
            };
            self.add_document(&document, lines.text(), None, &locate, false)
                .ok()?;
        }
        (!self.export.objects.is_empty()).then_some(())
    }

    fn add_part(
        &mut self,
        kind: PartKind,
        part: Part,
        is_json: bool,
        counts: &mut PartCounts,
    ) -> Result<(), ExportError> {
        let Part { bytes, origins, .. } = part;
        let text = yaml::decode_text(bytes)
            .map_err(|(_, text)| ExportError::Syntax(origins.position(&text, 0)))?;
        if kind != PartKind::Item
            && let Some(error) = ExportError::from_kubectl_output(&text)
        {
            return Err(error);
        }
        let locate = |offset: u32| origins.position(&text, offset as usize);
        let documents = yaml::read(&text);
        for document in &documents {
            if is_json && !document.json || documents.len() > 1 {
                return Err(ExportError::Syntax(locate(document.span.start)));
            }
            let root = document.tree.root();
            let root = root.map(|root| Cursor::new(&document.tree, &text, root));
            if kind == PartKind::Envelope
                && !root.is_some_and(|root| root.field("kind").string().ends_with("List"))
            {
                return Err(ExportError::Truncated);
            }
            counts.documents += 1;
            counts.others +=
                self.add_document(document, &text, Some(&origins), &locate, is_json)?;
        }
        if self.export.objects.len() + counts.others > MAX_OBJECTS {
            return Err(ExportError::TooManyObjects);
        }
        if self.export.shoots.size() + self.export.profiles.size() > LONGEST as usize {
            return Err(ExportError::TooLarge);
        }
        Ok((self.observe)(&self.export)?)
    }

    /// Returns the number of objects of other kinds. With `origins`, the document is all of `text`.
    fn add_document(
        &mut self,
        document: &YamlDocument<'_>,
        text: &str,
        origins: Option<&LineOrigins>,
        locate: &dyn Fn(u32) -> FilePosition,
        is_json: bool,
    ) -> Result<usize, ExportError> {
        let tree = &document.tree;
        let mut problems = document.problems.iter();
        if let Some(problem) = problems.find(|problem| problem.kind.rejects()) {
            return Err(ExportError::Syntax(locate(problem.span.start)));
        }
        let root = tree.root().map(|root| Cursor::new(tree, text, root));
        if root.is_some_and(|root| !root.field("metadata").field("continue").string().is_empty()) {
            return Err(ExportError::Paginated);
        }
        let mut others = 0;
        for content in classify_document(tree, text) {
            let object = match content {
                DocumentContent::Object(object) => object,
                DocumentContent::List(_) => continue,
                DocumentContent::Foreign(other) if other.kind.is_none() => {
                    return Err(ExportError::NotAnObject(locate(other.at.start)));
                }
                DocumentContent::Foreign(other) if other.may_be_ours() => {
                    return Err(ExportError::InvalidObject(locate(other.at.start)));
                }
                DocumentContent::Unknown(other) if ObjectKind::is_meant_by(*other.kind) => {
                    return Err(ExportError::InvalidObject(locate(other.kind.span.start)));
                }
                DocumentContent::Foreign(other) => {
                    let is_related = RELATED_KINDS.contains(&other.kind.unwrap_or_default());
                    if let Some(origins) = origins.filter(|_| is_related && other.prefix.is_root())
                    {
                        let profiles = &mut self.export.profiles;
                        profiles.push_verbatim((text, origins), &[], is_json);
                    }
                    others += usize::from(!is_related);
                    continue;
                }
                // A newer Gardener may have more kinds.
                DocumentContent::Unknown(_) => {
                    others += 1;
                    continue;
                }
            };
            let start = locate(tree.span(object.node).start);
            if object.meta.name.is_empty() || tree.get(object.node, "spec").is_none() {
                return Err(ExportError::InvalidObject(start));
            }
            let key = object.owned_key();
            let section = match object.kind {
                ObjectKind::Shoot => &mut self.export.shoots,
                _ => &mut self.export.profiles,
            };
            match origins.filter(|_| object.prefix.is_root()) {
                Some(origins) if (self.has_manifest)(&key) => {
                    section.push_verbatim((text, origins), &[], is_json);
                }
                Some(origins) => {
                    let unused = find_unused_fields(document, text, object.node);
                    section.push_verbatim((text, origins), &unused, is_json);
                }
                None => section.push_reformatted(tree, &object, start, is_json),
            }
            let identity = hash_identity(&object, tree.raw(object.node, text));
            self.export.objects.push(ExportedObject { key, identity });
        }
        Ok(others)
    }
}

#[derive(Default)]
struct PartCounts {
    documents: usize,
    /// The objects of kinds that cpcap does not read.
    others: usize,
}

fn hash_identity(object: &RecognizedObject<'_>, text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    object.meta.uid().unwrap_or(text).hash(&mut hasher);
    hasher.finish()
}

/// Whether `head` starts with a List whose first profile or Shoot was read from an API server.
pub(crate) fn is_export(mut head: &[u8]) -> bool {
    if memchr::memmem::find(head, b"items").is_none() {
        return false;
    }
    let mut is_stored = false;
    // The error only ends the search.
    drop(split_stream(&mut head, &mut |kind, part, _| {
        if kind != PartKind::Item {
            return Err(ExportError::Empty);
        }
        let text = String::from_utf8_lossy(&part.bytes);
        for document in yaml::read(&text) {
            if let [DocumentContent::Object(object)] = &classify_document(&document.tree, &text)[..]
            {
                let metadata = Cursor::new(&document.tree, &text, object.node).field("metadata");
                is_stored =
                    metadata.field("uid").is_set() || metadata.field("resourceVersion").is_set();
                return Err(ExportError::Empty);
            }
        }
        Ok(())
    }));
    is_stored
}
