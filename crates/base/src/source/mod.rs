//! Source files, with lazily computed lines and columns.

mod documents;
mod field_evidence;
mod helm_feature;
mod helm_origin;
mod line_origins;
pub mod rendering;
mod revisions;
pub mod units;

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, OnceLock};

use crate::coverage::GapCode;
use crate::deployment::{Deployment, OwnedObjectKey, ShootGates};
use crate::encoding::FileEncoding;
use crate::field_evidence::FieldEvidence;
use crate::machine_catalog::MachineCatalogs;
use crate::release::GardenerRelease;
use crate::text::{KnownSecrets, Substitution};

use documents::ParsedText;

pub use crate::text::Span;
pub use helm_feature::{HelmFeature, HelmFeatureUse};
pub use line_origins::{FilePosition, LineOrigins};
pub use revisions::FileChange;

/// Identifies a file in [`Sources`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileId(pub u32);

/// A span in a specific file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The file.
    pub file: FileId,
    /// The byte range in that file.
    pub span: Span,
}

/// The default file name for standard input.
pub const STDIN: &str = "<stdin>";

/// A one-based line and column. Columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LineColumn {
    /// Line, from 1. A line ends with LF, CR LF or CR.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
}

/// The name and contents of a source file.
#[derive(Clone, Debug, Default)]
pub struct Source {
    name: String,
    /// The length of the revision prefix in `name`, such as `main:`.
    revision_length: usize,
    path: Option<String>,
    root: Option<String>,
    text: Arc<String>,
    release: GardenerRelease,
    shoot_gates: ShootGates,
    #[doc(hidden)]
    pub field_evidence: FieldEvidence,
    #[doc(hidden)]
    pub machine_catalogs: Option<Arc<MachineCatalogs>>,
    encoding: FileEncoding,
    searched: bool,
    is_escaped: bool,
    patch_of: Option<String>,
    rendered_from: Option<Arc<[FileId]>>,
    #[doc(hidden)]
    pub embedding: Option<Embedding>,
    /// Whether this is the profile of a ManagedCloudProfile whose synchronized entries are unknown.
    #[doc(hidden)]
    pub lacks_synchronized_entries: bool,
    #[doc(hidden)]
    pub pause: Option<ImagePause>,
    /// Any value may be the data of a Secret, so excerpts show only those that they point to.
    #[doc(hidden)]
    pub is_confidential: bool,
    /// A renderer may put any value into a Secret, so not even a syntax error quotes one.
    #[doc(hidden)]
    pub may_feed_secrets: bool,
    /// Whether the file is a template of a chart that is not rendered.
    #[doc(hidden)]
    pub is_chart_template: bool,
    #[doc(hidden)]
    pub substitution: Substitution,
    #[doc(hidden)]
    pub known_secrets: KnownSecrets,
    #[doc(hidden)]
    pub helm_feature: Option<Arc<HelmFeatureUse>>,
    stored: Option<Arc<StoredText>>,
    /// The positions in the file, if the text is an example that was converted to a manifest.
    converted: Option<Arc<LineOrigins>>,
    /// The objects in this file for which another file stands in, so that each counts once.
    superseded: Option<Arc<HashSet<OwnedObjectKey>>>,
    /// The objects in this export that also have a manifest.
    with_manifest: Option<Arc<HashSet<OwnedObjectKey>>>,
    lines: OnceLock<Vec<u32>>,
    /// The character count before each block of bytes, for fast column lookup in very long lines.
    characters: OnceLock<Vec<u32>>,
    parsed: Arc<ParsedText>,
    /// Caches [`Source::may_hold_secrets`].
    pub(super) has_sensitive_words: OnceLock<bool>,
    pub(super) public_names: OnceLock<PublicNames>,
}

/// The names in a file that reports show, even if a Secret has them too.
#[derive(Clone, Debug, Default)]
pub(super) struct PublicNames {
    /// Those that its profiles define.
    pub entries: HashSet<String>,
    /// The namespaces and names of its objects, separated by slashes.
    pub objects: String,
}

/// Describes a text that holds objects from an export.
#[derive(Debug)]
struct StoredText {
    origins: LineOrigins,
    has_shoots: bool,
}

/// Returns `path` relative to `root`.
fn relative_to<'p>(path: &'p str, root: &str) -> Option<&'p str> {
    match root {
        "" | "." if path.starts_with("../") || path.starts_with('/') => None,
        "" | "." => Some(path),
        "/" => path.strip_prefix('/'),
        root => path.strip_prefix(root)?.strip_prefix('/'),
    }
}

/// The number of leading directories that two paths share.
fn common_directories(a: &str, b: &str) -> usize {
    split_directories(a).zip(split_directories(b)).take_while(|(a, b)| a == b).count()
}

fn split_directories(name: &str) -> impl Iterator<Item = &str> {
    let directory = name.rsplit_once('/').map_or("", |(directory, _)| directory);
    directory.split('/').filter(|part| !part.is_empty())
}

/// The block size of [`Source::characters`], in bytes.
const BLOCK: usize = 1024;

/// How a manifest was embedded in the object that it was extracted from.
#[derive(Clone, Copy, Debug)]
pub enum Embedding {
    /// As a YAML map at this location.
    Inline(Place),
    /// As a string. The surrounding lines may be secret, so excerpts do not show them.
    Text,
}

/// What is known about the profile of a ManagedCloudProfile with `machineImagesPaused`.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ImagePause {
    /// Whether its images come from an export. Otherwise they may not be the stored ones.
    pub is_stored: bool,
    /// A field that the change edits, and that the controller leaves as it is.
    pub unapplied_field: Option<&'static str>,
}

impl Source {
    /// The Gardener release that the manifests in this file are validated against.
    #[doc(hidden)]
    pub fn release(&self) -> GardenerRelease {
        self.release
    }

    /// The release and the feature gates of the garden that this file belongs to.
    #[doc(hidden)]
    pub fn server_settings(&self) -> Deployment {
        let mut deployment = Deployment { release: self.release, ..Deployment::default() };
        deployment.set_shoot_gates(self.shoot_gates);
        deployment
    }

    /// Creates the source `NAME#label` for a manifest that was extracted from this one.
    #[doc(hidden)]
    pub fn embedded(&self, label: &str, text: String, embedding: Embedding) -> Self {
        Self {
            name: format!("{}#{label}", self.name),
            path: Some(format!("{}#{}", self.path(), label.replace('/', "_"))),
            embedding: Some(embedding),
            is_confidential: false,
            may_feed_secrets: false,
            is_chart_template: false,
            substitution: self.substitution.max(Substitution::default()),
            ..self.with_text(text)
        }
    }

    /// `file:line:column` of a byte.
    #[must_use]
    pub fn place_of(&self, byte: u32) -> String {
        let position = self.position(byte);
        format!("{}:{}:{}", self.name(), position.line, position.column)
    }

    /// Creates a source with a display name.
    #[must_use]
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self { name: name.into(), text: Arc::new(text.into()), ..Self::default() }
    }

    /// Sets the file path. It can differ from the display name, which may include a revision.
    #[must_use]
    pub fn at(self, path: impl Into<String>) -> Self {
        Self { path: Some(path.into()), ..self }
    }

    /// Records the directory that was searched to find this file.
    #[must_use]
    pub fn below(self, root: Option<String>) -> Self {
        Self { root, ..self }
    }

    /// Records whether a directory search found this file.
    #[must_use]
    pub fn found(self, searched: bool) -> Self {
        Self { searched, ..self }
    }

    /// Records that the display name contains escapes for invalid UTF-8.
    #[must_use]
    pub fn escaped(self, is_escaped: bool) -> Self {
        Self { is_escaped, ..self }
    }

    /// Records the kustomization that lists this file as a patch.
    #[must_use]
    pub fn patch_of(self, by: Option<String>) -> Self {
        Self { patch_of: by, ..self }
    }

    /// Marks the text as cut from an export. It has either all Shoots or all other objects.
    #[doc(hidden)]
    pub fn stored(self, origins: LineOrigins, has_shoots: bool) -> Self {
        Self { stored: Some(Arc::new(StoredText { origins, has_shoots })), ..self }
    }

    /// Whether the objects in the text are facts about a cluster, rather than manifests.
    /// Replaces the text, but keeps reporting the positions in the file.
    #[doc(hidden)]
    pub fn convert(&self, text: String, origins: LineOrigins) -> Self {
        Self { converted: Some(Arc::new(origins)), ..self.with_text(text) }
    }

    #[doc(hidden)]
    pub fn is_converted(&self) -> bool {
        self.converted.is_some()
    }

    #[doc(hidden)]
    pub fn is_stored(&self) -> bool {
        self.stored.is_some()
    }

    /// Whether a command can read this file again by its name.
    #[doc(hidden)]
    pub fn has_own_path(&self) -> bool {
        self.path.is_some()
            && self.rendered_from.is_none()
            && self.embedding.is_none()
            && self.revision_length == 0
            && !self.is_stored()
    }

    #[doc(hidden)]
    pub fn has_stored_shoots(&self) -> bool {
        self.stored.as_ref().is_some_and(|stored| stored.has_shoots) && !self.text.is_empty()
    }

    /// Whether another file stands in for an object of this one.
    #[doc(hidden)]
    pub fn is_superseded(&self, key: impl FnOnce() -> OwnedObjectKey) -> bool {
        self.superseded.as_ref().is_some_and(|keys| keys.contains(&key()))
    }

    /// Whether an object of this export also has a manifest.
    #[doc(hidden)]
    pub fn has_manifest(&self, key: impl FnOnce() -> OwnedObjectKey) -> bool {
        self.with_manifest.as_ref().is_some_and(|keys| keys.contains(&key()))
    }

    /// Records the encoding of the file.
    #[doc(hidden)]
    pub fn with_encoding(self, encoding: FileEncoding) -> Self {
        Self { encoding, ..self }
    }

    /// The encoding in which edits must be written.
    #[doc(hidden)]
    pub fn encoding(&self) -> &FileEncoding {
        &self.encoding
    }

    /// Marks the text as rendered from `inputs`, the first of which is the kustomization or chart.
    /// A file in which variables were substituted has no inputs.
    #[must_use]
    pub fn rendered(self, inputs: Arc<[FileId]>) -> Self {
        Self { rendered_from: Some(inputs), ..self }
    }

    /// Returns the inputs of a rendered text. Such a text must never be written to disk.
    #[must_use]
    pub fn rendered_from(&self) -> Option<&[FileId]> {
        self.rendered_from.as_deref()
    }

    /// Returns a copy with different contents.
    #[must_use]
    pub fn with_text(&self, text: impl Into<String>) -> Self {
        Self {
            name: self.name.clone(),
            revision_length: self.revision_length,
            path: self.path.clone(),
            root: self.root.clone(),
            text: Arc::new(text.into()),
            has_sensitive_words: OnceLock::new(),
            public_names: OnceLock::new(),
            encoding: self.encoding.clone(),
            searched: self.searched,
            is_escaped: self.is_escaped,
            patch_of: self.patch_of.clone(),
            rendered_from: self.rendered_from.clone(),
            embedding: self.embedding,
            lacks_synchronized_entries: self.lacks_synchronized_entries,
            pause: self.pause,
            is_confidential: self.is_confidential,
            may_feed_secrets: self.may_feed_secrets,
            is_chart_template: self.is_chart_template,
            substitution: self.substitution,
            known_secrets: self.known_secrets.clone(),
            helm_feature: self.helm_feature.clone(),
            release: self.release,
            shoot_gates: self.shoot_gates,
            field_evidence: self.field_evidence.clone(),
            machine_catalogs: self.machine_catalogs.clone(),
            stored: self.stored.clone(),
            superseded: self.superseded.clone(),
            with_manifest: self.with_manifest.clone(),
            ..Self::default()
        }
    }

    /// Whether a directory search found this file.
    #[must_use]
    pub fn was_searched(&self) -> bool {
        self.searched
    }

    /// Whether the name contains escapes and therefore cannot be used to open the file.
    #[must_use]
    pub fn is_escaped(&self) -> bool {
        self.is_escaped
    }

    /// The kustomization that lists this file as a patch, if it is not itself part of the input.
    #[must_use]
    pub fn is_patch_of(&self) -> Option<&str> {
        self.patch_of.as_deref()
    }

    /// The display name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Prefixes the display name with a revision.
    #[doc(hidden)]
    pub fn in_revision(self, label: Option<&str>) -> Self {
        let Some(label) = label else { return self };
        Self { name: format!("{label}:{}", self.name), revision_length: label.len() + 1, ..self }
    }

    #[doc(hidden)]
    pub fn name_without_revision(&self) -> &str {
        &self.name[self.revision_length..]
    }

    /// The file path, independent of revision and display name.
    #[must_use]
    pub fn path(&self) -> &str {
        self.path.as_deref().unwrap_or(&self.name)
    }

    /// The directory whose search found this file.
    #[doc(hidden)]
    pub fn search_root(&self) -> Option<&str> {
        self.root.as_deref()
    }

    /// The path relative to the searched directory, or the name of an explicitly listed file.
    #[must_use]
    pub fn place(&self) -> &str {
        self.root.as_deref().and_then(|root| relative_to(self.path(), root)).unwrap_or(&self.name)
    }

    /// Whether the directory search that found this file also covers `other`.
    #[must_use]
    pub fn is_searched_with(&self, other: &Self) -> bool {
        self.root.as_deref().is_some_and(|root| relative_to(other.path(), root).is_some())
    }

    /// A sort key that is greater for nearer files: shared leading directories, then shared
    /// directories below the search roots, then the fewest directories in between.
    #[must_use]
    pub fn nearness(&self, other: &Self) -> (usize, usize, Reverse<usize>) {
        let common = common_directories(self.path(), other.path());
        let depth = |source: &Self| split_directories(source.path()).count();
        (
            common,
            common_directories(self.place(), other.place()),
            Reverse(depth(self) + depth(other) - 2 * common),
        )
    }

    /// Whether the directory of `other` contains this file, at any depth.
    #[doc(hidden)]
    pub fn is_below_directory_of(&self, other: &Self) -> bool {
        common_directories(self.path(), other.path()) == split_directories(other.path()).count()
    }

    /// Whether `other` is in the same directory.
    #[must_use]
    pub fn is_beside(&self, other: &Self) -> bool {
        split_directories(self.path()).eq(split_directories(other.path()))
    }

    /// The contents, with their original line endings.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The text of a span; empty when the span does not lie on character boundaries of this text.
    #[must_use]
    pub fn slice(&self, span: Span) -> &str {
        self.text.get(span.range()).unwrap_or("")
    }

    /// Offsets of the first byte of every line.
    #[must_use]
    pub fn line_starts(&self) -> &[u32] {
        self.lines.get_or_init(|| {
            let bytes = self.text.as_bytes();
            let mut starts = vec![0];
            for offset in memchr::memchr2_iter(b'\n', b'\r', bytes) {
                // CR LF is one line end, counted at its LF.
                if bytes[offset] == b'\r' && bytes.get(offset + 1) == Some(&b'\n') {
                    continue;
                }
                starts.push(Span::at(offset + 1).start);
            }
            starts
        })
    }

    /// The line of a byte offset, from 0.
    #[must_use]
    pub fn line_index(&self, offset: u32) -> usize {
        self.line_starts().partition_point(|start| *start <= offset).saturating_sub(1)
    }

    /// The bytes of a line (from 0), without its line end.
    #[must_use]
    pub fn line_span(&self, line: usize) -> Span {
        let starts = self.line_starts();
        let start = starts.get(line).copied().unwrap_or(0) as usize;
        let end = starts.get(line + 1).map_or(self.text.len(), |next| *next as usize);
        let length = self.text[start..end].trim_end_matches(['\n', '\r']).len();
        Span::new(start, start + length)
    }

    /// Line and column of a byte offset.
    #[must_use]
    pub fn position(&self, offset: u32) -> LineColumn {
        let stored = self.stored.as_ref().map(|stored| &stored.origins);
        if let Some(origins) = stored.or(self.converted.as_deref()) {
            let FilePosition { line, column, .. } = origins.position(&self.text, offset as usize);
            return LineColumn { line, column };
        }
        let line = self.line_index(offset);
        let start = self.line_starts()[line] as usize;
        let end = self.text.floor_char_boundary((offset as usize).max(start));
        // The character index is worth building only for very long lines.
        let before = match self.text.as_bytes().get(start..end) {
            Some(bytes) if bytes.len() <= BLOCK => count_characters(bytes),
            _ => self.characters_before(end) - self.characters_before(start),
        };
        let column = before + 1;
        LineColumn { line: Span::at(line + 1).start, column }
    }

    /// The offset of a byte in the file, from which the text of stored objects is cut.
    #[doc(hidden)]
    pub fn file_offset(&self, offset: u32) -> u32 {
        let stored = self.stored.as_ref();
        stored.map_or(offset, |stored| stored.origins.position(&self.text, offset as usize).byte)
    }

    /// How many characters begin before a byte offset.
    fn characters_before(&self, offset: usize) -> u32 {
        let bytes = self.text.as_bytes();
        let blocks = self.characters.get_or_init(|| {
            let mut before = 0;
            bytes
                .chunks(BLOCK)
                .map(|block| {
                    let start = before;
                    before += count_characters(block);
                    start
                })
                .collect()
        });
        let block = offset / BLOCK;
        match blocks.get(block) {
            Some(before) => before + count_characters(&bytes[block * BLOCK..offset]),
            None => blocks.last().map_or(0, |before| {
                before + count_characters(&bytes[(blocks.len() - 1) * BLOCK..])
            }),
        }
    }
}

/// Counts the UTF-8 characters that start in `bytes`.
fn count_characters(bytes: &[u8]) -> u32 {
    Span::at(bytes.iter().filter(|byte| **byte & 0xC0 != 0x80).count()).start
}

/// When an [`InputGap`] makes the verdict unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapEffect {
    /// Never.
    Note,
    /// If a profile changes in a way that can affect its users.
    MayHideUsers,
    /// Always.
    Blocking,
}

/// A file that may define or modify Gardener objects, but whose effect is missing from the input.
#[derive(Clone, Debug)]
pub struct InputGap {
    /// A source that has the file's name, and blank lines in place of its contents.
    pub file: FileId,
    /// The first line concerned, counted from 1.
    pub line: usize,
    /// Identifies the kind of gap in reports, like a rule name.
    pub code: GapCode,
    pub message: String,
    /// The short form of the message, if it has one.
    pub summary: Option<String>,
    pub help: String,
    pub effect: GapEffect,
    /// Another landscape has the same gap, and lists it if it does not affect the verdict.
    pub is_repeated: bool,
    /// It is due to a template that cpcap cannot evaluate, which `check.allow-missing` can accept.
    pub is_template: bool,
    /// Paths of manifests that were validated against a profile which this file patches.
    pub unreliable_paths: Vec<String>,
}

impl InputGap {
    /// Creates a gap that does not fail the check.
    pub fn note(file: FileId, line: usize, code: GapCode, message: String, help: &str) -> Self {
        Self {
            file,
            line,
            code,
            message,
            summary: None,
            help: help.to_owned(),
            effect: GapEffect::Note,
            is_repeated: false,
            is_template: false,
            unreliable_paths: Vec::new(),
        }
    }
}

/// All source files of a run. Clones share the contents.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    files: Vec<Arc<Source>>,
    deployment: Deployment,
    #[doc(hidden)]
    pub gaps: Vec<InputGap>,
    /// How deployers apply the objects.
    #[doc(hidden)]
    pub units: Arc<units::LandscapeUnits>,
    #[doc(hidden)]
    pub renderings: Arc<Vec<Arc<rendering::Rendering>>>,
    #[doc(hidden)]
    pub probes: Option<Arc<rendering::Probes>>,
    /// The files that differ, if these are two revisions of a repository.
    changes: Option<Arc<BTreeMap<FileId, FileChange>>>,
    /// Whether the new revision is an edit in memory, which was not rendered.
    #[doc(hidden)]
    pub has_planned_edits: bool,
}

impl Sources {
    /// Creates an empty collection of files that belong to `deployment`.
    #[must_use]
    pub fn for_deployment(deployment: Deployment) -> Self {
        Self { deployment, ..Self::default() }
    }

    /// Where and how these files are deployed.
    #[must_use]
    pub fn deployment(&self) -> &Deployment {
        &self.deployment
    }

    /// Gives write access to the deployment options.
    pub fn deployment_mut(&mut self) -> &mut Deployment {
        &mut self.deployment
    }

    /// Selects the Gardener release for all files, including those that are added later. The files
    /// also get the feature gates of the deployment, so set those first.
    pub fn set_release(&mut self, release: GardenerRelease) {
        self.deployment.release = release;
        let gates = self.deployment.shoot_gates();
        for file in &mut self.files {
            if file.release != release || file.shoot_gates != gates {
                let file = Arc::make_mut(file);
                file.release = release;
                file.shoot_gates = gates;
            }
        }
    }

    /// Applies the selected release, gates and evidence. Without them, a copy of another run's file
    /// keeps its own.
    fn adopt(&self, mut source: Source) -> Source {
        if self.deployment.release != GardenerRelease::default() {
            source.release = self.deployment.release;
        }
        let gates = self.deployment.shoot_gates();
        if gates != ShootGates::default() {
            source.shoot_gates = gates;
        }
        if self.deployment.machine_catalogs.is_some() {
            source.machine_catalogs.clone_from(&self.deployment.machine_catalogs);
        }
        if !self.deployment.field_evidence.is_empty() {
            source.field_evidence = self.deployment.field_evidence.clone();
        }
        source
    }

    /// Adds a file and returns its ID.
    pub fn add(&mut self, source: Source) -> FileId {
        self.files.push(Arc::new(self.adopt(source)));
        FileId(Span::at(self.files.len() - 1).start)
    }

    /// Takes the files of a clone to which more have been added, and none of its other state.
    #[doc(hidden)]
    pub fn add_files_of(&mut self, clone: &Self) {
        self.files.clone_from(&clone.files);
    }

    /// Returns a file. `id` must come from this collection.
    #[must_use]
    pub fn get(&self, id: FileId) -> &Source {
        &self.files[id.0 as usize]
    }

    /// The text at a place.
    #[doc(hidden)]
    pub fn slice(&self, place: Place) -> &str {
        self.get(place.file).slice(place.span)
    }

    /// Formats the start of a location as `file:line:column`.
    #[must_use]
    pub fn place_of(&self, place: Place) -> String {
        self.get(place.file).place_of(place.span.start)
    }

    /// Replaces the contents of a file, keeping its ID, name and path.
    pub fn replace(&mut self, id: FileId, text: impl Into<String>) {
        if let Some(source) = self.files.get_mut(id.0 as usize) {
            *source = Arc::new(source.with_text(text));
        }
    }

    /// Replaces the text of a ManagedCloudProfile's profile with one that has synchronized entries.
    #[doc(hidden)]
    pub fn add_synchronized_entries(&mut self, id: FileId, text: String, is_complete: bool) {
        if let Some(source) = self.files.get_mut(id.0 as usize) {
            *source = Arc::new(Source {
                lacks_synchronized_entries: !is_complete,
                ..source.with_text(text)
            });
        }
    }

    #[doc(hidden)]
    pub fn set_pause(&mut self, id: FileId, pause: ImagePause) {
        if let Some(source) = self.files.get_mut(id.0 as usize) {
            Arc::make_mut(source).pause = Some(pause);
        }
    }

    /// Applies to all files, including those that are added later.
    #[doc(hidden)]
    pub fn add_known_secrets(&mut self, id: FileId, values: Vec<String>) {
        if !values.is_empty()
            && let Some(source) = self.files.get_mut(id.0 as usize)
        {
            Arc::make_mut(source).known_secrets.extend(values);
        }
    }

    #[doc(hidden)]
    pub fn mark_as_feeding_secrets(&mut self, id: FileId) {
        if let Some(source) = self.files.get_mut(id.0 as usize)
            && !source.may_feed_secrets
        {
            Arc::make_mut(source).may_feed_secrets = true;
        }
    }

    /// Records that any value of a file may be the data of a Secret.
    #[doc(hidden)]
    pub fn mark_confidential(&mut self, id: FileId) {
        if let Some(source) = self.files.get_mut(id.0 as usize) {
            Arc::make_mut(source).is_confidential = true;
        }
    }

    #[doc(hidden)]
    pub fn set_machine_catalogs(&mut self, catalogs: &Arc<MachineCatalogs>) {
        self.deployment.machine_catalogs = Some(Arc::clone(catalogs));
        for file in &mut self.files {
            Arc::make_mut(file).machine_catalogs = Some(Arc::clone(catalogs));
        }
    }

    /// Leaves objects of a file out of every landscape that is decoded from it.
    #[doc(hidden)]
    pub fn supersede(&mut self, id: FileId, keys: HashSet<OwnedObjectKey>) {
        if let Some(source) = self.files.get_mut(id.0 as usize) {
            Arc::make_mut(source).superseded = Some(Arc::new(keys));
        }
    }

    /// Records the objects of an export that also have a manifest.
    #[doc(hidden)]
    pub fn link_manifests(&mut self, export: FileId, keys: HashSet<OwnedObjectKey>) {
        if let Some(source) = self.files.get_mut(export.0 as usize) {
            Arc::make_mut(source).with_manifest = (!keys.is_empty()).then(|| Arc::new(keys));
        }
    }

    /// Reuses the ID of a file that is no longer needed.
    pub fn reuse(&mut self, id: FileId, source: Source) {
        let source = self.adopt(source);
        if let Some(slot) = self.files.get_mut(id.0 as usize) {
            *slot = Arc::new(source);
        }
    }

    /// All files with their IDs, in insertion order.
    pub fn iter(&self) -> impl Iterator<Item = (FileId, &Source)> {
        self.files
            .iter()
            .enumerate()
            .map(|(index, source)| (FileId(Span::at(index).start), &**source))
    }

    /// The number of files.
    #[must_use]
    pub fn len(&self) -> usize {
        self.files.len()
    }

    /// Whether there are no files.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.files.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_end_with_lf_crlf_or_cr() {
        let source = Source::new("x", "a\r\nbü\rc\n");
        assert_eq!(source.line_starts(), [0, 3, 7, 9]);
        assert_eq!(source.position(6), LineColumn { line: 2, column: 3 });
        assert_eq!(source.slice(source.line_span(1)), "bü");
        assert_eq!(source.position(9), LineColumn { line: 4, column: 1 });
    }

    #[test]
    fn columns_of_long_lines_count_characters() {
        let text = "aü".repeat(3000);
        let source = Source::new("x", text.as_str());
        for (column, (offset, _)) in text.char_indices().chain([(text.len(), ' ')]).enumerate() {
            let offset = u32::try_from(offset).unwrap();
            assert_eq!(source.position(offset).column as usize, column + 1);
        }
    }

    #[test]
    fn a_position_inside_a_character_counts_as_its_start() {
        let source = Source::new("x", "ü");
        assert_eq!(source.position(1), LineColumn { line: 1, column: 1 });
    }
}
