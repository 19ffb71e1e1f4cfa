//! Splits files into documents, so that migrating one profile does not reparse the others.

use std::collections::HashMap;

use crate::analysis::landscape::InputFile;
use crate::base::source::{FileId, Source, Sources};
use crate::base::yaml::{self, YamlDocument};

/// The input files.
#[derive(Clone, Copy, Debug)]
pub struct MigrationInputs<'s> {
    pub sources: &'s Sources,
    pub inputs: &'s [InputFile],
    /// The files that only provide parents and Shoots.
    pub context: &'s [InputFile],
}

/// The input, split into one unit per document. A file stays whole if splitting would change its
/// meaning.
pub(super) struct SplitDocuments {
    pub sources: Sources,
    pub inputs: Vec<InputFile>,
    origins: Vec<DocumentOrigin>,
    /// The unit index for each original file and document.
    units: HashMap<(FileId, usize), usize>,
}

/// A part of an input.
#[derive(Clone, Copy)]
struct DocumentOrigin {
    input: usize,
    /// The position in the input of its first document.
    document: usize,
}

impl SplitDocuments {
    pub(crate) fn new(sources: &Sources, inputs: &[InputFile]) -> Self {
        let mut units = Self {
            sources: sources.clone(),
            inputs: Vec::new(),
            origins: Vec::new(),
            units: HashMap::new(),
        };
        for (index, input) in inputs.iter().enumerate() {
            let source = sources.get(input.file);
            let documents = yaml::read(source.text());
            let parts = match input.fault {
                None => split_documents(source.text(), &documents),
                Some(_) => None,
            };
            for document in 0..documents.len().max(1) {
                let unit = units.origins.len();
                match &parts {
                    Some(parts) => {
                        let part = document_source(source, parts[document], document);
                        let file = units.sources.add(part);
                        units.inputs.push(InputFile { file, fault: None });
                    }
                    None if document == 0 => units.inputs.push(*input),
                    None => {
                        units.units.insert((input.file, document), unit - 1);
                        continue;
                    }
                }
                units.units.insert((input.file, document), unit);
                units.origins.push(DocumentOrigin { input: index, document });
            }
        }
        units
    }

    /// Returns the unit that contains an original document.
    pub(crate) fn find(&self, file: FileId, document: usize) -> Option<usize> {
        self.units.get(&(file, document)).copied()
    }

    /// The input of a unit.
    pub(crate) fn input(&self, unit: usize) -> usize {
        self.origins[unit].input
    }

    /// Returns the index of a unit's first document in its file.
    pub(crate) fn document(&self, unit: usize) -> usize {
        self.origins[unit].document
    }

    /// Reassembles the files from their units.
    pub(crate) fn join_files(&self, texts: &[String], inputs: usize) -> Vec<String> {
        let mut joined = vec![String::new(); inputs];
        for (unit, text) in self.origins.iter().zip(texts) {
            joined[unit.input].push_str(text);
        }
        joined
    }
}

/// Creates a source with a unique path for one document.
fn document_source(source: &Source, text: &str, document: usize) -> Source {
    let path = format!("{}#{document}", source.path());
    source.with_text(text).at(path)
}

/// Splits a text into documents, provided that each parses the same on its own.
fn split_documents<'s>(text: &'s str, documents: &[YamlDocument<'_>]) -> Option<Vec<&'s str>> {
    let whole = |document: &YamlDocument<'_>| {
        let is_sound = !document.incomplete && !document.json && document.problems.is_empty();
        Some(document.tree.to_json(document.tree.root().filter(|_| is_sound)?))
    };
    if documents.len() < 2 {
        return None;
    }
    let starts = documents.iter().skip(1).map(|document| document.span.start as usize);
    let ends = starts.clone().chain([text.len()]);
    let parts: Option<Vec<&str>> =
        [0].into_iter().chain(starts).zip(ends).map(|(start, end)| text.get(start..end)).collect();
    let parts = parts?;
    let are_equivalent = parts.iter().zip(documents).all(|(part, document)| {
        let alone = yaml::read(part);
        matches!(&alone[..], [only] if whole(only).is_some() && whole(only) == whole(document))
    });
    are_equivalent.then_some(parts)
}
