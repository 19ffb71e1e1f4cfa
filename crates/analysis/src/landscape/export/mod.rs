//! Reads the output of `kubectl get -o yaml` or `-o json` one object at a time.
//!
//! Every byte is either read or refused. Each object becomes a document of its own, so the rest of
//! cpcap never sees the List, the encoding, or a second copy of an object.

mod copies;
pub(crate) mod decode;
mod detect;
mod document;
mod error;
mod foreign_lines;
mod section;
mod split;
mod unused_fields;

use std::fmt;
use std::io::{self, BufReader, Read};

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::source::{FilePosition, LineColumn, Source};
use cpcap_base::text::LONGEST;
use cpcap_base::yaml::{self, TextError};

pub use copies::{KnownRevisions, merge_files};
pub use detect::{decode_head, is_compressed_export, is_export};
pub use error::ExportError;
pub use foreign_lines::KUBECTL_ERRORS;
pub use section::ExportSection;

use copies::ObjectState;
use document::{LocatedDocument, ObjectCollector};
use section::ObjectText;
use split::{Part, PartKind, split_stream};

/// The kinds that Shoots are checked against.
const NEIGHBOR_KINDS: [&str; 6] = [
    "ConfigMap",
    "ControllerRegistration",
    "CredentialsBinding",
    "ExtensionProfile",
    "Quota",
    "SecretBinding",
];
/// The maximum number of objects in one export.
const MAX_OBJECTS: usize = 200_000;
/// The maximum size of one export, after decompression.
pub const MAX_BYTES: u64 = 16 << 30;
/// The maximum size of one object. etcd stores far less by default.
const MAX_OBJECT_BYTES: usize = 32 << 20;
/// An export below this size may use any YAML syntax, such as aliases across items.
pub const HEAD_BYTES: u64 = 8 << 20;

/// The objects of one file or cluster, before [`merge_files`] removes the outdated copies.
pub struct ExportFile {
    objects: Vec<StoredObject>,
    warnings: Vec<ExportWarning>,
}

struct StoredObject {
    key: OwnedObjectKey,
    line: u32,
    state: ObjectState,
    text: ObjectText,
}

impl StoredObject {
    fn sort_key(&self) -> (&str, &str, &str) {
        (self.key.kind, &self.key.namespace, &self.key.name)
    }
}

/// The objects that one file or cluster contributes.
pub struct Export {
    pub shoots: ExportSection,
    /// The profiles, and the objects of other kinds that cpcap reads.
    pub profiles: ExportSection,
    pub objects: Vec<ExportedObject>,
    pub warnings: Vec<ExportWarning>,
    /// Whether other files supply all of its objects.
    pub is_replaced: bool,
}

#[derive(Clone)]
pub struct ExportedObject {
    pub key: OwnedObjectKey,
    /// A hash of the UID or else the text. It differs between same-named objects of two clusters.
    pub identity: u64,
}

/// Something to tell the user about a usable export. It is displayed after the name of the file.
pub enum ExportWarning {
    NoObjects,
    LogLines { count: usize, line: u32, message: String },
    UnterminatedLine { line: u32 },
    OutdatedCopies { count: usize },
}

impl fmt::Display for ExportWarning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoObjects => f.write_str(
                "has no CloudProfile, NamespacedCloudProfile or Shoot; check that it is from the \
                 garden cluster",
            ),
            Self::LogLines { count: 1, line, message } => {
                write!(f, "has a message from kubectl at line {line}: {message}")
            }
            Self::LogLines { count, line, message } => {
                write!(f, "has {count} messages from kubectl, the first at line {line}: {message}")
            }
            Self::UnterminatedLine { line } => write!(
                f,
                "ends within line {line}, unlike the output of kubectl; check that it is complete"
            ),
            Self::OutdatedCopies { count } => write!(
                f,
                "has {count} outdated {}; the newest copies are used, but objects that were \
                 deleted since still count",
                if *count == 1 { "object" } else { "objects" }
            ),
        }
    }
}

/// Reads streams into one [`ExportFile`].
pub struct ExportReader<'a> {
    has_manifest: &'a dyn Fn(&OwnedObjectKey) -> bool,
    observe: &'a mut dyn FnMut(usize, usize) -> io::Result<()>,
    collector: ObjectCollector<'a>,
    warnings: Vec<ExportWarning>,
    documents: usize,
}

impl<'a> ExportReader<'a> {
    /// Only the objects for which `has_manifest` is true keep all of their fields. `observe` gets
    /// the number and size of the objects after each one, and stops the reader with an error.
    pub fn new(
        has_manifest: &'a dyn Fn(&OwnedObjectKey) -> bool,
        observe: &'a mut dyn FnMut(usize, usize) -> io::Result<()>,
    ) -> Self {
        Self {
            has_manifest,
            observe,
            collector: ObjectCollector::new(has_manifest),
            warnings: Vec::new(),
            documents: 0,
        }
    }

    /// Returns what was read, and starts over.
    pub fn finish(&mut self) -> ExportFile {
        let collector = ObjectCollector::new(self.has_manifest);
        ExportFile {
            objects: std::mem::replace(&mut self.collector, collector).objects,
            warnings: std::mem::take(&mut self.warnings),
        }
    }

    /// The namespace of each object that has been read, in order.
    pub fn namespaces(&self) -> impl ExactSizeIterator<Item = &str> {
        self.collector.objects.iter().map(|object| object.key.namespace.as_str())
    }

    /// Whether an object that may be of use has been read.
    pub fn has_objects(&self) -> bool {
        self.collector.count() > self.collector.others
    }

    /// Reads a whole file, in any encoding and any syntax that kubectl accepts.
    pub fn read(&mut self, input: &mut dyn Read) -> Result<(), ExportError> {
        let mut input = decode::decode(input)?;
        let mut head = Vec::new();
        input.by_ref().take(HEAD_BYTES).read_to_end(&mut head)?;
        match self.append(&mut head.as_slice().chain(input)) {
            Err(error) if error.is_malformed() && (head.len() as u64) < HEAD_BYTES => {
                self.collector = self.read_unsplit(head).ok_or(error)?;
                Ok(())
            }
            result => result,
        }
    }

    /// Adds the objects of a UTF-8 stream whose List items do not depend on each other.
    pub fn append(&mut self, input: &mut dyn Read) -> Result<(), ExportError> {
        let known = self.collector.objects.len();
        let others = self.collector.others;
        self.documents = 0;
        let mut input = BufReader::with_capacity(64 << 10, input);
        let mut warnings = split_stream(&mut input, &mut |kind, part| self.add_part(kind, part))?;
        if self.documents == 0 {
            return Err(match warnings.pop() {
                Some(ExportWarning::LogLines { message, .. }) => ExportError::Kubectl(message),
                _ => ExportError::Empty,
            });
        }
        if self.collector.others > others && self.collector.objects.len() == known {
            return Err(ExportError::OnlyOtherKinds);
        }
        self.warnings.append(&mut warnings);
        Ok(())
    }

    /// Parses a small export as a whole, because its items depend on their List.
    fn read_unsplit(&self, bytes: Vec<u8>) -> Option<ObjectCollector<'a>> {
        let source = Source::new("", yaml::decode_text(bytes).ok()?);
        let mut collector = ObjectCollector::new(self.has_manifest);
        for document in &yaml::read(source.text()) {
            let document = LocatedDocument {
                document,
                text: source.text(),
                origins: None,
                locate: &|byte| {
                    let LineColumn { line, column } = source.position(byte);
                    FilePosition { line, column, byte }
                },
            };
            collector.add_document(&document).ok()?;
            collector.end_list(None).ok()?;
        }
        (!collector.objects.is_empty()).then_some(collector)
    }

    fn add_part(&mut self, kind: PartKind, part: Part) -> Result<(), ExportError> {
        let Part { bytes, origins, .. } = part;
        let text = yaml::decode_text(bytes).map_err(|(error, text)| {
            let offset = match error {
                TextError::Utf8 { offset } => offset,
                TextError::Utf16 { .. } => 0,
            };
            let line = origins.position(&text, offset).line;
            ExportError::Binary { line }
        })?;
        let locate = |offset: u32| origins.position(&text, offset as usize);
        match &yaml::read(&text)[..] {
            // The parser drops null, which `jq` prints for a missing field.
            [] if kind == PartKind::Item || text.trim() == "null" => {
                let line = locate(0).line;
                return Err(ExportError::NotAnObject { line });
            }
            [] => {}
            [document] => {
                self.documents += 1;
                self.collector.add_document(&LocatedDocument {
                    document,
                    text: &text,
                    origins: Some(&origins),
                    locate: &locate,
                })?;
            }
            [_, second, ..] => return Err(ExportError::Syntax(locate(second.span.start))),
        }
        if kind != PartKind::Item {
            self.collector.end_list(None)?;
        }
        if self.collector.count() > MAX_OBJECTS {
            return Err(ExportError::TooManyObjects);
        }
        // Each object may still get a separator and a kind.
        if self.collector.size + 128 * self.collector.count() > LONGEST as usize {
            return Err(ExportError::TooLarge);
        }
        Ok((self.observe)(self.collector.count(), self.collector.size)?)
    }
}
