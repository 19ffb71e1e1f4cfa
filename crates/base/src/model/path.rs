//! Field paths as the API server prints them: borrowed ([`Path`]) and owned ([`FieldPath`]). Names
//! can contain dots and brackets, so a printed path is never parsed.

use std::borrow::{Borrow, Cow};
use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, Serializer};

use crate::yaml::EditStep;
use crate::yaml::{NodeId, Tree, TreeStep};

/// A path such as `spec.machineImages[0].versions[3]`: a step and the path before it.
#[derive(Clone, Copy, Debug)]
pub struct Path<'p> {
    parent: Option<&'p Path<'p>>,
    step: BorrowedStep<'p>,
}

#[derive(Clone, Copy, Debug)]
enum BorrowedStep<'p> {
    Root,
    Field(&'p str),
    Index(usize),
}

impl<'p> Path<'p> {
    pub const ROOT: Path<'static> = Path { parent: None, step: BorrowedStep::Root };

    /// A top-level field. `name` is one step, even if it contains dots.
    #[must_use]
    pub const fn new(name: &'p str) -> Self {
        Self { parent: None, step: BorrowedStep::Field(name) }
    }

    /// A field, map key or capability name below this path.
    #[must_use]
    pub const fn field(&'p self, name: &'p str) -> Self {
        Self { parent: Some(self), step: BorrowedStep::Field(name) }
    }

    /// An element of the list at this path.
    #[must_use]
    pub const fn index(&'p self, index: usize) -> Self {
        Self { parent: Some(self), step: BorrowedStep::Index(index) }
    }

    /// Appends all steps to `path`, starting at the root.
    fn push_onto(&self, path: &mut FieldPath) {
        if let Some(parent) = self.parent {
            parent.push_onto(path);
        }
        match self.step {
            BorrowedStep::Root => {}
            BorrowedStep::Field(name) => path.0.push(PathStep::Name(name.into())),
            BorrowedStep::Index(index) => path.0.push(PathStep::Index(index)),
        }
    }
}

/// An owned field path. Paths sort by their steps, so descendants directly follow their ancestor.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FieldPath(Vec<PathStep>);

/// One step of a [`FieldPath`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PathStep {
    /// An element of a list.
    Index(usize),
    /// A field, map key or capability name.
    Name(Box<str>),
}

/// Allows prefix lookups in an ordered set of paths.
impl Borrow<[PathStep]> for FieldPath {
    fn borrow(&self) -> &[PathStep] {
        &self.0
    }
}

impl PathStep {
    /// The node that this step leads to from another one.
    #[must_use]
    pub fn node(&self, tree: &Tree<'_>, from: NodeId) -> Option<NodeId> {
        match self {
            Self::Index(index) => tree.items(from).get(*index).copied(),
            Self::Name(name) => tree.get(from, name).map(|entry| entry.value),
        }
    }
}

impl EditStep for PathStep {
    fn key(&self) -> Option<&str> {
        self.name()
    }

    fn index(&self) -> Option<usize> {
        self.position()
    }
}

impl FieldPath {
    pub const ROOT: Self = Self(Vec::new());

    /// Whether the path is empty.
    #[must_use]
    pub fn is_root(&self) -> bool {
        self.0.is_empty()
    }

    /// A field, map key or capability name below this path.
    #[must_use]
    pub fn field(mut self, name: &str) -> Self {
        self.0.push(PathStep::Name(name.into()));
        self
    }

    /// An element of the list at this path.
    #[must_use]
    pub fn index(mut self, index: usize) -> Self {
        self.0.push(PathStep::Index(index));
        self
    }

    /// Any element of the list at this path: printed as `[]`.
    #[must_use]
    pub fn any(self) -> Self {
        self.field("")
    }

    /// Replaces every index with a wildcard.
    #[must_use]
    pub fn pattern(&self) -> Self {
        self.0.iter().fold(Self::ROOT, |path, step| match step {
            PathStep::Index(_) => path.any(),
            PathStep::Name(name) => path.field(name),
        })
    }

    /// The node that the path leads to from `root`.
    pub fn find_node(&self, tree: &Tree<'_>, root: NodeId) -> Option<NodeId> {
        self.0.iter().try_fold(root, |node, step| step.node(tree, node))
    }

    /// The path of the key or value at an offset, from the root of its document.
    pub fn at(tree: &Tree<'_>, offset: u32) -> Self {
        tree.way_to(offset).into_iter().fold(Self::ROOT, |path, step| match step {
            TreeStep::Key(key, _) => path.field(tree.key(key)),
            TreeStep::Item(index, _) => path.index(index),
        })
    }

    /// Returns the JSON pointer of the field.
    pub fn to_pointer(&self) -> String {
        self.0.iter().fold(String::new(), |pointer, step| match step {
            PathStep::Name(name) => extend_pointer(&pointer, name),
            PathStep::Index(index) => format!("{pointer}/{index}"),
        })
    }

    /// Appends a relative path.
    #[must_use]
    pub fn join(mut self, below: &Self) -> Self {
        self.0.extend_from_slice(&below.0);
        self
    }

    /// The steps, from the root on.
    #[must_use]
    pub fn steps(&self) -> &[PathStep] {
        &self.0
    }

    /// A path of these steps.
    #[must_use]
    pub fn of(steps: &[PathStep]) -> Self {
        Self(steps.to_vec())
    }

    /// The parent path, or `None` for the root.
    #[must_use]
    pub fn parent(&self) -> Option<Self> {
        self.0.split_last().map(|(_, rest)| Self::of(rest))
    }

    /// Strips the prefix `above`.
    #[must_use]
    pub fn below(&self, above: &Self) -> Option<&[PathStep]> {
        self.0.strip_prefix(above.0.as_slice())
    }

    /// Like [`Self::below`], as a path.
    pub fn strip_prefix(&self, prefix: &Self) -> Option<Self> {
        Some(Self(self.below(prefix)?.to_vec()))
    }

    /// The steps after these names, where the path begins with them.
    #[must_use]
    pub fn after<const N: usize>(&self, names: [&str; N]) -> Option<&[PathStep]> {
        let (first, rest) = self.0.split_at_checked(N)?;
        let same = |(step, name): (&PathStep, &str)| step.name() == Some(name);
        first.iter().zip(names).all(same).then_some(rest)
    }

    /// The last field name, ignoring indices. Empty if there is none.
    #[must_use]
    pub fn last_name(&self) -> &str {
        let mut names = self.0.iter().rev().filter_map(PathStep::name);
        names.next().unwrap_or_default()
    }

    /// Whether it leads to an element of a list.
    #[must_use]
    pub fn is_element(&self) -> bool {
        matches!(self.0.last(), Some(PathStep::Index(_)))
    }
}

impl PathStep {
    /// The name of a step to a field.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Name(name) => Some(name),
            Self::Index(_) => None,
        }
    }

    /// The position of a step to an element of a list.
    #[must_use]
    pub fn position(&self) -> Option<usize> {
        match self {
            Self::Index(index) => Some(*index),
            Self::Name(_) => None,
        }
    }
}

/// Returns the JSON pointer of a key in the map at `pointer`.
pub fn extend_pointer(pointer: &str, key: &str) -> String {
    format!("{pointer}/{}", key.replace('~', "~0").replace('/', "~1"))
}

/// Splits a leading `list[N]` into the index and the remaining steps.
#[must_use]
pub fn element<'s>(steps: &'s [PathStep], list: &str) -> Option<(usize, &'s [PathStep])> {
    match steps {
        [PathStep::Name(name), PathStep::Index(index), rest @ ..] if **name == *list => {
            Some((*index, rest))
        }
        _ => None,
    }
}

impl From<&Path<'_>> for FieldPath {
    fn from(path: &Path<'_>) -> Self {
        let mut owned = Self::ROOT;
        path.push_onto(&mut owned);
        owned
    }
}

impl From<Path<'_>> for FieldPath {
    fn from(path: Path<'_>) -> Self {
        Self::from(&path)
    }
}

impl From<&Self> for FieldPath {
    fn from(path: &Self) -> Self {
        path.clone()
    }
}

/// Names with dots between them, as source code writes a path; the empty text is the root.
impl From<&'static str> for FieldPath {
    fn from(names: &'static str) -> Self {
        let names = names.split('.').filter(|name| !name.is_empty());
        names.fold(Self::ROOT, Self::field)
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, step) in self.0.iter().enumerate() {
            write_step(f, step, index == 0)?;
        }
        Ok(())
    }
}

/// Prints a step as the API server does. The `first` step has no leading dot.
fn write_step(f: &mut fmt::Formatter<'_>, step: &PathStep, first: bool) -> fmt::Result {
    match step {
        PathStep::Index(index) => write!(f, "[{index}]"),
        // An empty name is printed like an index without a number
        // (`docs/gardener/README.md#how-to-read-the-rules`).
        PathStep::Name(name) if name.is_empty() => f.write_str("[]"),
        PathStep::Name(name) if first => f.write_str(name),
        PathStep::Name(name) => write!(f, ".{name}"),
    }
}

impl Serialize for FieldPath {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl JsonSchema for FieldPath {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "FieldPath".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        String::json_schema(generator)
    }
}

/// Compared with what is printed.
impl PartialEq<str> for FieldPath {
    fn eq(&self, printed: &str) -> bool {
        let text = self.to_string();
        text == printed
    }
}

impl PartialEq<&str> for FieldPath {
    fn eq(&self, printed: &&str) -> bool {
        self == *printed
    }
}

impl fmt::Display for Path<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        FieldPath::from(self).fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::{FieldPath, Path};

    #[test]
    fn prints_as_the_server_does() {
        let spec = Path::new("spec");
        let capabilities = spec.field("machineCapabilities");
        assert_eq!(
            capabilities.index(2).field("name").to_string(),
            "spec.machineCapabilities[2].name"
        );
        assert_eq!(capabilities.field("").index(0).to_string(), "spec.machineCapabilities[][0]");
        assert_eq!(Path::ROOT.field("spec").field("type").to_string(), "spec.type");
    }

    #[test]
    fn names_may_hold_dots_and_brackets() {
        let labels = Path::new("labels");
        let last = |path: Path<'_>| {
            let path = FieldPath::from(path);
            (path.last_name().to_owned(), path.is_element())
        };
        assert_eq!(
            last(labels.field("seed.gardener.cloud/eu-access")),
            ("seed.gardener.cloud/eu-access".to_owned(), false)
        );
        assert_eq!(last(labels.field("a.b[0]").index(3)), ("a.b[0]".to_owned(), true));
        assert_eq!(last(Path::ROOT), (String::new(), false));
    }
}
