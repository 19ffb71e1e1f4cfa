//! Pairs the files of two rendered outputs by their objects. Tools number their files, or put a hash
//! of the checkout's path into the names, so a name only decides between equal candidates.

use std::collections::HashMap;
use std::path::Path;

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::object::GROUP;
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml::{self, NodeValue, YamlDocument};
use cpcap_compare::changed_files::{ChangedFile, Evidence, FileRole, Obstacle, Reach};

use crate::inputs;
use crate::landscapes::find_syntax_error;

/// One side of `--rendered`.
pub(super) struct RenderedOutput {
    /// The absolute name of the directory or file.
    root: String,
    is_directory: bool,
    files: Vec<OutputFile>,
}

struct OutputFile {
    input: InputFile,
    /// The end of the path, after the root.
    suffix: String,
    objects: Vec<OwnedObjectKey>,
    /// Whether it has a Gardener object, even if that cannot be read.
    is_relevant: bool,
    has_readable_object: bool,
    /// The first line that is still a template, and keeps a Gardener object from being read.
    template_line: Option<usize>,
}

impl RenderedOutput {
    pub(super) fn new(path: &Path, inputs: &[InputFile], sources: &Sources) -> Self {
        let root = inputs::absolute_name(path);
        let describe = |input: &InputFile| {
            let source = sources.get(input.file);
            let parsed = if source.text().contains(GROUP) {
                parse_files(sources, &[*input])
            } else {
                Vec::new()
            };
            let landscape = Landscape::new(&parsed);
            let objects: Vec<_> =
                landscape.all().into_iter().map(|item| item.object.owned_key()).collect();
            let suffix = source.path().strip_prefix(&root).unwrap_or_default();
            OutputFile {
                input: *input,
                suffix: suffix.to_owned(),
                is_relevant: !objects.is_empty()
                    || parsed.iter().any(|file| !file.syntax_problems().is_empty()),
                has_readable_object: landscape.items.iter().any(|item| item.document.readable()),
                template_line: parsed
                    .iter()
                    .find_map(|file| file.template.filter(|template| template.broken))
                    .map(|template| source.position(template.marker.span.start).line as usize),
                objects,
            }
        };
        Self { files: inputs.iter().map(describe).collect(), is_directory: path.is_dir(), root }
    }

    pub(super) fn has_objects(&self) -> bool {
        self.files.iter().any(|file| file.is_relevant)
    }

    pub(super) fn has_readable_objects(&self) -> bool {
        self.files.iter().any(|file| file.has_readable_object)
    }
}

/// The files of both outputs. A file that did not change has the same ID in both.
#[derive(Default)]
pub(super) struct PairedFiles {
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    pub changed: Vec<ChangedFile>,
}

/// What two revisions of a file can have in common.
#[derive(PartialEq, Eq, Hash)]
enum Trait<'a> {
    NameAndText(&'a str, &'a str),
    NameAndObject(&'a str, &'a OwnedObjectKey),
    Text(&'a str),
    Object(&'a OwnedObjectKey),
    Name(&'a str),
}

type ListTraits = for<'a> fn(&'a OutputFile, &'a str) -> Vec<Trait<'a>>;

/// The criteria for pairing a file with a given text, most reliable first.
const CRITERIA: [ListTraits; 5] = [
    |file, text| vec![Trait::NameAndText(&file.suffix, text)],
    |file, _| file.objects.iter().map(|key| Trait::NameAndObject(&file.suffix, key)).collect(),
    |_, text| vec![Trait::Text(text)],
    |file, _| file.objects.iter().map(Trait::Object).collect(),
    |file, _| vec![Trait::Name(&file.suffix)],
];

/// Returns the position in `new` of the successor of each `old` file.
fn find_successors(
    old: &[OutputFile],
    new: &[OutputFile],
    sources: &Sources,
) -> Vec<Option<usize>> {
    let text = |file: &OutputFile| sources.get(file.input.file).text();
    let mut successors = vec![None; old.len()];
    let mut is_taken = vec![false; new.len()];
    for list_traits in CRITERIA {
        let mut candidates: HashMap<Trait<'_>, Vec<usize>> = HashMap::new();
        for (position, file) in new.iter().enumerate().rev() {
            if !is_taken[position] {
                for key in list_traits(file, text(file)) {
                    candidates.entry(key).or_default().push(position);
                }
            }
        }
        let files = old.iter().zip(&mut successors);
        for (file, successor) in files.filter(|(_, successor)| successor.is_none()) {
            *successor = list_traits(file, text(file)).iter().find_map(|key| {
                let positions = candidates.get_mut(key)?;
                std::iter::from_fn(|| positions.pop()).find(|position| !is_taken[*position])
            });
            if let Some(position) = *successor {
                is_taken[position] = true;
            }
        }
    }
    successors
}

/// Records the changes in `sources`, and gives each old file the path of its successor, because
/// the revisions of a file are recognized by their common path.
pub(super) fn pair_files(
    old: &RenderedOutput,
    new: &RenderedOutput,
    sources: &mut Sources,
) -> PairedFiles {
    let mut paired = PairedFiles::default();
    let mut predecessors = vec![None; new.files.len()];
    let mut removed = Vec::new();
    let successors = find_successors(&old.files, &new.files, sources);
    for (file, position) in old.files.iter().zip(successors) {
        let source = sources.get(file.input.file);
        let successor = position.map(|position| new.files[position].input);
        let path = match successor {
            Some(successor) => sources.get(successor.file).path().to_owned(),
            None => format!("{}{}", new.root, file.suffix),
        };
        match position {
            Some(position) => predecessors[position] = Some(file),
            None => removed.push(file),
        }
        if let Some(successor) = successor
            && sources.get(successor.file).text() == source.text()
            && successor.fault.is_some() == file.input.fault.is_some()
        {
            paired.old.push(successor);
            continue;
        }
        let root = new.is_directory.then(|| new.root.clone());
        let moved = source.clone().at(path).below(root);
        sources.reuse(file.input.file, moved);
        sources.record_change(Some(file.input.file), successor.map(|input| input.file));
        paired.old.push(file.input);
    }
    for (file, predecessor) in new.files.iter().zip(predecessors) {
        if predecessor.is_none() {
            sources.record_change(None, Some(file.input.file));
        }
        let source = sources.get(file.input.file);
        let is_changed = sources.change_of(file.input.file).is_some();
        if !file.is_relevant
            && let Some(obstacle) = find_missing_object(source, is_changed)
        {
            paired.changed.push(ChangedFile {
                path: source.name().to_owned(),
                reach: Reach::Unreached(obstacle),
            });
        } else if is_changed {
            let had_objects = predecessor.is_some_and(|old| old.is_relevant);
            let change = describe_change(file, had_objects, sources);
            paired.changed.push(change);
        } else if let Some(line) = file.template_line {
            // Its text stays the same whatever happens to its variables.
            let problem = format!("is still a template (line {line})");
            paired.changed.push(ChangedFile {
                path: sources.get(file.input.file).name().to_owned(),
                reach: Reach::Unreached(Obstacle::Unread { line, problem }),
            });
        }
        paired.new.push(file.input);
    }
    paired.changed.extend(removed.into_iter().map(|file| describe_change(file, false, sources)));
    paired
}

/// A renderer that fails leaves an empty file, or one with its error message.
fn find_missing_object(source: &Source, is_changed: bool) -> Option<Obstacle> {
    let documents = yaml::read(source.text());
    let is_other_content = |document: &&YamlDocument<'_>| {
        let tree = &document.tree;
        document.readable()
            && tree.root().is_some_and(|root| {
                tree.value(root) != NodeValue::Null && tree.get(root, "kind").is_none()
            })
    };
    if let Some(document) = documents.iter().find(is_other_content) {
        let line = source.position(document.span.start).line as usize;
        let problem = format!("has a document that is not a Kubernetes object (line {line})");
        return Some(Obstacle::Unread { line, problem });
    }
    (is_changed && documents.is_empty())
        .then(|| Obstacle::Unread { line: 1, problem: "has no Kubernetes object".to_owned() })
}

fn describe_change(file: &OutputFile, had_objects: bool, sources: &Sources) -> ChangedFile {
    let source = sources.get(file.input.file);
    let syntax_error = || find_syntax_error(source.text()).or(file.input.fault.map(|_| 1));
    let reach = if had_objects || file.is_relevant {
        Reach::Reached(FileRole::Manifest)
    } else if let Some(line) = syntax_error() {
        Reach::Unreached(Obstacle::invalid_syntax(line))
    } else {
        Reach::Unrelated(Evidence::OtherKinds)
    };
    ChangedFile { path: source.name().to_owned(), reach }
}
