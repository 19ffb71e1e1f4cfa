//! Reads a document again after a shift, and finds what is still wrong with its structure.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{DocumentContent, classify_document};
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema::Shape;
use cpcap_base::model::shape::{self, ShapeKind};
use cpcap_base::source::Span;
use cpcap_base::yaml::{self, ProblemKind};
use cpcap_gardener::field_support::DecodedSection;
use cpcap_gardener::unknown_fields::list_sections;

use super::lines::Lines;

/// The problems of a document, as indices of its lines.
#[derive(Clone, Default)]
pub(super) struct Structure {
    pub syntax_error: Option<usize>,
    /// The unknown fields, duplicate keys and values of the wrong type, in order.
    pub problems: Vec<usize>,
    /// The number of Gardener objects.
    pub objects: usize,
    /// The path of the line that was asked about, if the schema has a place for it there.
    pub known_path: Option<FieldPath>,
}

impl Structure {
    /// Parses `lines`, and looks up the path of the line `asked`.
    pub(super) fn read(lines: &Lines<'_>, asked: usize) -> Self {
        let (text, starts) = lines.render();
        let find_line = |span: Span| {
            starts.partition_point(|start| *start <= span.range().start).saturating_sub(1)
        };
        let mut structure = Self::default();
        let documents = yaml::read(&text);
        let Some((document, line)) = documents.first().zip(lines.get(asked)) else {
            return structure;
        };
        for problem in &document.problems {
            match problem.kind {
                ProblemKind::Syntax(_) | ProblemKind::IgnoredContent => {
                    structure.syntax_error = Some(find_line(problem.span));
                }
                _ => structure.problems.push(find_line(problem.span)),
            }
        }
        let tree = &document.tree;
        let path = FieldPath::at(tree, Span::at(starts[asked] + line.dash_width()).start);
        for content in classify_document(tree, &text) {
            let DocumentContent::Object(object) = content else {
                continue;
            };
            structure.objects += 1;
            for section in list_sections(object.kind, Cursor::new(tree, &text, object.node)) {
                let Some(node) = section.path.find_node(tree, object.node) else {
                    continue;
                };
                for problem in shape::check(tree, node, section.schema) {
                    if let ShapeKind::UnknownField { .. } | ShapeKind::WrongType { .. } =
                        problem.kind
                    {
                        structure.problems.push(find_line(problem.span));
                    }
                }
                let relative = path.strip_prefix(&object.prefix);
                if relative
                    .as_ref()
                    .is_some_and(|path| is_known(&section, path, lines.is_first_entry(asked)))
                {
                    structure.known_path = relative;
                }
            }
        }
        structure.problems.sort_unstable();
        structure.problems.dedup();
        structure
    }
}

/// Whether `path` is a field of the section, a list entry or a capability. A map of strings, such as
/// `labels`, would take any field, so that is evidence only if the map is empty without it.
fn is_known(section: &DecodedSection, path: &FieldPath, is_first_entry: bool) -> bool {
    let Some(steps) = path.below(&section.path) else {
        return false;
    };
    let enter = |shape: Shape, step: &PathStep| match (shape, step) {
        (Shape::Object(owner), PathStep::Name(name)) => Some(owner.field(name)?.shape),
        (Shape::List(item), PathStep::Index(_)) => Some(*item),
        (Shape::Map(value @ Shape::List(_)), PathStep::Name(_)) => Some(*value),
        (Shape::Map(value), PathStep::Name(_)) if is_first_entry => Some(*value),
        _ => None,
    };
    steps.iter().try_fold(Shape::Object(section.schema), enter).is_some()
}
