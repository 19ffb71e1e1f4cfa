//! Collects and applies suppressions for a line, a file or an object.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::config::selector_specificity;
use cpcap_base::finding::{Finding, Subject, SubjectId};
use cpcap_base::source::{FileId, Place, Source, Sources, Span};
use cpcap_base::yaml::{self, Comment, NodeValue};

use super::directive::{self, Directive, DirectiveError, NAME, SelectorState, SuppressionSelector};

/// The annotation that suppresses findings for an object.
const ANNOTATION: &str = "cpcap/ignore";

/// A suppression comment or annotation.
#[derive(Clone, Debug)]
pub struct Suppression {
    /// The comment, or the value of the annotation.
    pub place: Place,
    /// The index of the document that contains it.
    pub document: usize,
    pub reach: SuppressionScope,
    pub selectors: Vec<SuppressionSelector>,
    /// The reason, or an empty string. Annotations cannot have one.
    pub reason: String,
    /// The syntax error that makes it ineffective, if any.
    pub fault: Option<DirectiveError>,
    /// Whether the comment is on its own line.
    pub alone: bool,
}

impl Suppression {
    /// Records that it is not known whether the selectors without a match are needed.
    pub(crate) fn excuse_unused(&mut self) {
        for selector in &mut self.selectors {
            if selector.state == SelectorState::Unused {
                selector.state = SelectorState::NotJudged;
            }
        }
    }
}

#[derive(Clone, Debug)]
pub enum SuppressionScope {
    /// Findings that start on this zero-based line.
    Line(usize),
    /// All findings in the file.
    File,
    /// All findings about an object or inside its span.
    Object { subject: Arc<Subject>, span: Span },
}

/// All suppressions of a run, indexed by scope.
#[derive(Debug, Default)]
pub struct SuppressionIndex {
    /// In file order.
    pub all: Vec<Suppression>,
    by_line: HashMap<(FileId, usize), Vec<usize>>,
    by_file: HashMap<FileId, Vec<usize>>,
    /// By the identity of the subject, which all findings about an object share.
    by_object: HashMap<SubjectId, usize>,
    /// By where an object begins; objects do not overlap.
    by_byte: BTreeMap<(FileId, u32), usize>,
}

impl SuppressionIndex {
    /// Collects the suppressions in these files and objects.
    #[must_use]
    pub fn new<'f, 't: 'f>(
        files: impl Iterator<Item = &'f ParsedFile<'t>>,
        items: impl Iterator<Item = &'f DecodedObject<'t>>,
        sources: &Sources,
    ) -> Self {
        let mut index = Self::default();
        for file in files {
            for suppression in find_suppression_comments(file, sources.get(file.file)) {
                index.add(suppression);
            }
        }
        for suppression in items.filter_map(parse_annotation) {
            index.add(suppression);
        }
        index
    }

    fn add(&mut self, suppression: Suppression) {
        let index = self.all.len();
        let file = suppression.place.file;
        match &suppression.reach {
            _ if suppression.fault.is_some() => {}
            SuppressionScope::Line(line) => {
                self.by_line.entry((file, *line)).or_default().push(index);
            }
            SuppressionScope::File => self.by_file.entry(file).or_default().push(index),
            SuppressionScope::Object { subject, span } => {
                self.by_object.insert(subject.id, index);
                self.by_byte.insert((file, span.start), index);
            }
        }
        self.all.push(suppression);
    }

    pub fn remove_suppressed(&mut self, findings: &mut Vec<Finding>, sources: &Sources) -> usize {
        let before = findings.len();
        if !self.all.is_empty() {
            findings.retain(|finding| !self.suppresses(finding, finding.place, sources));
        }
        before - findings.len()
    }

    /// Applies the comments in values and patches to the rendered findings that are shown there.
    pub(crate) fn remove_suppressed_at_origins(
        &mut self,
        findings: &mut Vec<Finding>,
        sources: &Sources,
    ) -> usize {
        let before = findings.len();
        let map = SourceMap::new(sources);
        findings.retain(|finding| {
            // Finding the origin can take a render.
            let mut selectors = self.all.iter().flat_map(|suppression| &suppression.selectors);
            if !selectors
                .any(|selector| selector_specificity(&selector.text, finding.rule).is_some())
            {
                return true;
            }
            !map.list_origins(finding)
                .into_iter()
                .any(|place| self.suppresses(finding, place, sources))
        });
        before - findings.len()
    }

    fn suppresses(&mut self, finding: &Finding, place: Place, sources: &Sources) -> bool {
        let Place { file, span } = place;
        let line = sources.get(file).line_index(span.start);
        let preceding =
            self.by_byte.range(..=(file, span.start)).next_back().map(|(_, index)| *index);
        let inside = |index: &usize| {
            let Suppression { place, reach, .. } = &self.all[*index];
            place.file == file
                && matches!(reach, SuppressionScope::Object { span: object, .. } if span.start < object.end)
        };
        let listed = self
            .by_line
            .get(&(file, line))
            .into_iter()
            .chain(self.by_file.get(&file))
            .flatten()
            .copied();
        let object = self.by_object.get(&finding.subject_id()).copied();
        let candidates: Vec<usize> = listed.chain(object).chain(preceding.filter(inside)).collect();
        let mut suppressed = false;
        for index in candidates {
            for selector in &mut self.all[index].selectors {
                if selector_specificity(&selector.text, finding.rule).is_some() {
                    selector.state = SelectorState::Used;
                    suppressed = true;
                }
            }
        }
        suppressed
    }
}

fn find_suppression_comments(file: &ParsedFile<'_>, source: &Source) -> Vec<Suppression> {
    let comments = yaml::comments(file.text, &file.documents, NAME);
    if comments.is_empty() {
        return Vec::new();
    }
    let next_code_lines = find_next_code_lines(source);
    comments
        .iter()
        .filter_map(|comment| parse_comment(comment, file, source, &next_code_lines))
        .collect()
}

fn parse_comment(
    comment: &Comment,
    file: &ParsedFile<'_>,
    source: &Source,
    next_code_lines: &[usize],
) -> Option<Suppression> {
    let text = source.slice(comment.span);
    let name = text.find(NAME)? + NAME.len();
    let directive = match text[name..].strip_prefix(':') {
        Some(rest) => directive::parse_directive(rest, comment.span.start as usize + name + 1)?,
        None if directive::lacks_colon(&text[name..]) => {
            Directive { fault: Some(DirectiveError::NoColon), ..Directive::default() }
        }
        None => return None,
    };
    let line = source.line_index(comment.span.start);
    let document = file
        .documents
        .partition_point(|document| document.span.start <= comment.span.start)
        .saturating_sub(1);
    Some(Suppression {
        place: Place { file: file.file, span: comment.span },
        document,
        reach: if directive.whole_file {
            SuppressionScope::File
        } else {
            SuppressionScope::Line(if comment.alone {
                next_code_lines.get(line).copied().unwrap_or(line)
            } else {
                line
            })
        },
        selectors: directive.selectors,
        reason: directive.reason,
        fault: directive.fault,
        alone: comment.alone,
    })
}

/// For each line, the next line that is not a comment.
fn find_next_code_lines(source: &Source) -> Vec<usize> {
    let lines = source.line_starts().len();
    let mut next_code_lines = vec![lines; lines];
    for line in (0..lines.saturating_sub(1)).rev() {
        let comment = source.slice(source.line_span(line + 1)).trim_start().starts_with('#');
        next_code_lines[line] = if comment { next_code_lines[line + 1] } else { line + 1 };
    }
    next_code_lines
}

fn parse_annotation(item: &DecodedObject<'_>) -> Option<Suppression> {
    let tree = &item.document.tree;
    let value = ["metadata", "annotations", ANNOTATION]
        .into_iter()
        .try_fold(item.object.node, |map, key| Some(tree.get(map, key)?.value))?;
    let NodeValue::String(text) = tree.value(value) else {
        return None;
    };
    let span = tree.span(value);
    // Selectors get individual spans only if the value appears verbatim in the source.
    let offset = tree.raw(value, item.text).find(text);
    let mut selectors =
        directive::parse_selectors(text, offset.map_or(0, |offset| span.start as usize + offset));
    if offset.is_none() {
        selectors.iter_mut().for_each(|selector| selector.span = span);
    }
    Some(Suppression {
        place: Place { file: item.file, span },
        document: item.document.index,
        reach: SuppressionScope::Object {
            subject: Arc::clone(item.subject()),
            span: tree.span(item.object.node),
        },
        fault: selectors.is_empty().then_some(DirectiveError::NoRules),
        selectors,
        reason: String::new(),
        alone: false,
    })
}
