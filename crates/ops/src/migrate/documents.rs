//! Splits files into documents, so that migrating one profile does not reparse the others.

use std::collections::HashMap;
use std::ops::Range;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, parse_files};
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_base::yaml::{self, YamlDocument};

use super::MigrationChanges;
use super::list_items::split_list;

/// A revision of a file.
#[derive(Clone, Copy, Debug)]
pub struct FileRevision<'a> {
    /// The original, which provides the name and path.
    pub like: &'a Source,
    pub text: &'a str,
}

impl<'a> FileRevision<'a> {
    pub(super) fn original(source: &'a Source) -> Self {
        Self { like: source, text: source.text() }
    }

    pub(super) fn with_text(self, text: &'a str) -> Self {
        Self { text, ..self }
    }

    pub(super) fn add_to(self, sources: &mut Sources) -> InputFile {
        let file = sources.add(self.like.with_text(self.text));
        InputFile { file, fault: None }
    }
}

/// The input files.
#[derive(Clone, Copy, Debug)]
pub struct MigrationInputs<'s> {
    pub sources: &'s Sources,
    pub inputs: &'s [InputFile],
    /// The files that only provide parents and Shoots.
    pub context: &'s [InputFile],
}

/// The input, split into one unit per document, or per item of a list of profiles. A file stays whole
/// if splitting would change its meaning.
pub(super) struct SplitDocuments {
    pub sources: Sources,
    pub inputs: Vec<InputFile>,
    origins: Vec<DocumentOrigin>,
    /// For each original file, the offset at which each of its units starts, and that unit's index.
    starts: HashMap<FileId, Vec<(usize, usize)>>,
}

/// A part of an input.
#[derive(Default)]
struct DocumentOrigin {
    input: usize,
    /// The position in the input of its first document.
    document: usize,
    /// The text of the input between the previous unit and this one.
    before: String,
    /// The text of the input after the last item of a list.
    after: String,
    /// What the unit has before its part of the input. With `tail`, it makes an item a whole list.
    head: String,
    /// What the unit has after its part of the input.
    tail: String,
}

impl SplitDocuments {
    pub(crate) fn new(sources: &Sources, inputs: &[InputFile]) -> Self {
        let mut units = Self {
            sources: sources.clone(),
            inputs: Vec::new(),
            origins: Vec::new(),
            starts: HashMap::new(),
        };
        for (index, input) in inputs.iter().enumerate() {
            let source = sources.get(input.file);
            let text = source.text();
            let documents = yaml::read(text);
            let parts = input.fault.is_none().then(|| split_documents(text, &documents)).flatten();
            let origin = |document| DocumentOrigin { input: index, document, ..Default::default() };
            let Some(parts) = parts else {
                let items = match &documents[..] {
                    [only] if input.fault.is_none() => split_list(text, only),
                    _ => None,
                };
                if let Some(items) = items {
                    units.add_items(input.file, (0, text), &items, &origin(0));
                } else {
                    units.add(input.file, 0, *input, origin(0));
                }
                continue;
            };
            let mut start = 0;
            for (document, part) in parts.into_iter().enumerate() {
                if let Some(items) = part.items {
                    units.add_items(input.file, (start, part.text), &items, &origin(document));
                } else {
                    let unit = units.add_source(source, part.text, &document.to_string());
                    units.add(input.file, start, unit, origin(document));
                }
                start += part.text.len();
            }
        }
        units
    }

    fn add(&mut self, file: FileId, start: usize, unit: InputFile, origin: DocumentOrigin) {
        self.starts.entry(file).or_default().push((start, self.inputs.len()));
        self.inputs.push(unit);
        self.origins.push(origin);
    }

    /// Creates a source with a unique path for one unit.
    fn add_source(&mut self, source: &Source, text: &str, label: &str) -> InputFile {
        let path = format!("{}#{label}", source.path());
        InputFile { file: self.sources.add(source.with_text(text).at(path)), fault: None }
    }

    /// Adds a unit for each of the `items` of the list in `text`.
    fn add_items(
        &mut self,
        file: FileId,
        (start, text): (usize, &str),
        items: &[Range<usize>],
        list: &DocumentOrigin,
    ) {
        let source = self.sources.get(file).with_text("");
        let head = &text[..items[0].start];
        let tail = &text[items[items.len() - 1].end..];
        let mut end = 0;
        for (index, item) in items.iter().enumerate() {
            let item_text = [head, &text[item.clone()], tail].concat();
            let unit = self.add_source(&source, &item_text, &format!("{}.{index}", list.document));
            let origin = DocumentOrigin {
                before: text[end..item.start].to_owned(),
                after: if index + 1 == items.len() { tail.to_owned() } else { String::new() },
                head: head.to_owned(),
                tail: tail.to_owned(),
                ..*list
            };
            self.add(file, start + end, unit, origin);
            end = item.end;
        }
    }

    /// Returns the unit that contains an original object.
    pub(crate) fn find(&self, item: &DecodedObject<'_>) -> Option<usize> {
        let offset = item.document.tree.span(item.object.node).start as usize;
        let starts = self.starts.get(&item.file)?;
        let (_, unit) = starts[..starts.partition_point(|(start, _)| *start <= offset)].last()?;
        Some(*unit)
    }

    /// The input of a unit.
    pub(crate) fn input(&self, unit: usize) -> usize {
        self.origins[unit].input
    }

    /// Returns the index of a unit's first document in its file.
    pub(crate) fn document(&self, unit: usize) -> usize {
        self.origins[unit].document
    }

    /// Returns the part of a unit's text that goes into the file, unless an edit reached beyond it.
    pub(crate) fn strip_frame<'t>(&self, unit: usize, text: &'t str) -> Option<&'t str> {
        let DocumentOrigin { head, tail, .. } = &self.origins[unit];
        text.strip_circumfix(head, tail)
    }

    /// Reassembles the files from their units, which must pass [`Self::strip_frame`].
    pub(crate) fn join_files(&self, texts: &[String], inputs: usize) -> Vec<String> {
        let mut joined = vec![String::new(); inputs];
        for (unit, (origin, text)) in self.origins.iter().zip(texts).enumerate() {
            let text = self.strip_frame(unit, text).expect("each edit was checked");
            joined[origin.input].extend([&origin.before, text, &origin.after]);
        }
        joined
    }
}

/// Lists the objects of each file in their order.
pub(super) fn index_objects<'a>(
    landscape: &'a Landscape<'a>,
) -> HashMap<FileId, Vec<&'a DecodedObject<'a>>> {
    let mut objects: HashMap<_, Vec<_>> = HashMap::new();
    for item in landscape.all() {
        objects.entry(item.file).or_default().push(item);
    }
    objects
}

/// One of several documents in a file.
struct DocumentPart<'s> {
    text: &'s str,
    /// The ranges of its items, if it is a list that can be split.
    items: Option<Vec<Range<usize>>>,
}

/// Splits a text into documents, provided that each parses the same on its own.
fn split_documents<'s>(
    text: &'s str,
    documents: &[YamlDocument<'_>],
) -> Option<Vec<DocumentPart<'s>>> {
    let whole = |document: &YamlDocument<'_>| {
        let is_sound = !document.incomplete && !document.json && document.problems.is_empty();
        if !is_sound {
            return None;
        }
        Some(document.tree.to_json(document.tree.root()?))
    };
    if documents.len() < 2 {
        return None;
    }
    let starts = documents.iter().skip(1).map(|document| document.span.start as usize);
    let ends = starts.clone().chain([text.len()]);
    let ranges = [0].into_iter().chain(starts).zip(ends);
    let parts = ranges.zip(documents).map(|((start, end), original)| {
        let text = text.get(start..end)?;
        let [document] = <[_; 1]>::try_from(yaml::read(text)).ok()?;
        let is_unchanged = whole(&document)? == whole(original)?;
        is_unchanged.then(|| DocumentPart { text, items: split_list(text, &document) })
    });
    parts.collect()
}

/// A profile that several passes edit, each of which parses the result of the previous one.
#[derive(Clone, Copy)]
pub(super) struct EditedProfile<'e> {
    pub original: FileRevision<'e>,
    /// Its position among the objects of its text.
    pub position: usize,
    /// The text before the first pass.
    pub current: &'e str,
}

/// The new text, and descriptions of what it drops.
type EditedText = (String, Vec<String>);

impl EditedProfile<'_> {
    /// Runs one pass. Returns `None`, and leaves `changes` alone, if it fails.
    pub(super) fn edit(
        self,
        changes: &mut MigrationChanges,
        pass: &dyn Fn(&DecodedObject<'_>) -> Option<EditedText>,
    ) -> Option<()> {
        let mut sources = Sources::default();
        let text = changes.text.as_deref().unwrap_or(self.current);
        let input = self.original.with_text(text).add_to(&mut sources);
        let files = parse_files(&sources, &[input]);
        let landscape = Landscape::new(&files);
        let (text, mut lost) = pass(landscape.all().get(self.position)?)?;
        changes.lost.append(&mut lost);
        if text != sources.get(input.file).text() {
            changes.text = Some(text);
        }
        Some(())
    }
}
