//! What is kept of a run of Helm or Kustomize, in order to repeat it with edited inputs.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

use super::{FileId, Place, Sources, Span};

/// Repeats one render, within the limits of the first one. It never writes to the user's files.
pub trait Rerender: Debug + Send + Sync + RefUnwindSafe {
    /// Returns the rendered documents. `edited` replaces the texts in `sources`. Without `validates`,
    /// Helm skips the values schema.
    fn render(
        &self,
        sources: &Sources,
        edited: &BTreeMap<FileId, String>,
        validates: bool,
    ) -> Result<Vec<String>, RenderFailure>;

    /// Whether [`Self::render`] takes another text for a file.
    fn can_edit(&self, file: FileId) -> bool;

    /// Whether two renders of the same input may differ.
    fn find_volatility(&self) -> Volatility;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RenderFailure {
    /// The renderer rejects the input.
    Broken,
    /// It could not run, or reached a limit.
    Undetermined,
}

/// Why the output of a chart may vary from run to run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Volatility {
    #[default]
    None,
    Random,
    /// Two renders differ only once the clock has moved on.
    Clock,
}

/// One Helm release or Kustomize build of the newer revision.
#[derive(Debug)]
pub struct Rendering {
    /// The chart or the kustomization.
    pub target: String,
    pub is_helm: bool,
    /// What its manifests have as [`super::Source::rendered_from`].
    pub inputs: Arc<[FileId]>,
    /// The files with YAML that the renderer parses: values, patches, bases and the data of a chart.
    pub data: Vec<DataFile>,
    /// The rendered documents, before variables are substituted.
    pub output: Vec<FileId>,
    pub renderer: Box<dyn Rerender>,
}

#[derive(Clone, Debug)]
pub struct DataFile {
    pub file: FileId,
    pub extent: DataExtent,
    /// The values and patches in the objects that the file defines.
    pub selectors: Arc<[TextSelector]>,
    /// Set for the `values.yaml` of a chart: the name of a subchart, or an empty string.
    pub defaults_of: Option<String>,
    /// The charts to which the settings pass the file, whether or not they were rendered.
    pub charts: Vec<String>,
    /// Whether another landscape may use it too.
    pub is_shared: bool,
}

/// How a renderer gets a file as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataExtent {
    /// As values, or as an input of a build.
    Input,
    /// A template reads it, and may parse it.
    ChartData,
    /// A deployer passes it on as values.
    Supplied,
    /// It gets only the parts that the selectors name.
    Parts,
}

/// The field of a deployer's object, ConfigMap or Secret that has values or a patch, as a map or in a string.
#[derive(Clone, Debug)]
pub struct TextSelector {
    pub kind: String,
    /// As the object is rendered. An overlay may have added a prefix or a suffix.
    pub name: String,
    /// The keys that lead to the field. `*` stands for each item of a list.
    pub path: Vec<String>,
    pub is_patch: bool,
}

impl TextSelector {
    /// `path` has dots between its keys.
    pub fn for_values(kind: &str, name: &str, path: &str) -> Self {
        let path = path.split('.').map(str::to_owned).collect();
        Self { kind: kind.to_owned(), name: name.to_owned(), path, is_patch: false }
    }

    pub fn for_patch(kind: &str, name: &str, path: &str) -> Self {
        Self { is_patch: true, ..Self::for_values(kind, name, path) }
    }
}

/// What further renders have shown about the inputs. Only commands that report findings ask for it.
#[derive(Debug, Default)]
pub struct Probes {
    pub mistakes: Vec<InputMistake>,
    /// By the position of the rendering.
    pub marked: Vec<MarkedRenders>,
    /// The positions of the renderings, by the first of their inputs.
    pub by_entry: HashMap<FileId, Vec<usize>>,
}

impl Probes {
    pub fn list_confirmed(&self) -> impl Iterator<Item = &InputMistake> {
        let mistakes = self.mistakes.iter();
        mistakes.filter(|mistake| !matches!(mistake.kind, InputMistakeKind::Unchecked { .. }))
    }
}

/// The renders of one source that show origins. Each is made when a finding needs it.
#[derive(Debug, Default)]
pub struct MarkedRenders {
    pub strings: OnceLock<MarkedOutput>,
    /// Once all are used, the other guesses stay untested.
    pub trials: [OnceLock<MarkedOutput>; 16],
}

/// What is rendered if some keys and values of the inputs end with a marker.
#[derive(Debug)]
pub struct MarkedOutput {
    /// What a trial was asked to test.
    pub guesses: Vec<Place>,
    /// What has a marker, with the number of objects that it reaches.
    pub places: BTreeMap<Place, usize>,
    /// By kind, namespace and name. There are none if the render failed.
    pub objects: BTreeMap<[String; 3], MarkedObject>,
}

#[derive(Debug)]
pub struct MarkedObject {
    /// The manifest without the markers.
    pub text: String,
    /// The offset at which each marker has arrived, in ascending order, and what it stands for.
    pub markers: Vec<(usize, Place)>,
}

impl MarkedObject {
    /// Whether a marked text inside `place` reaches it.
    pub fn has_arrival(&self, place: Place) -> bool {
        let mut origins = self.markers.iter().map(|(_, origin)| origin);
        origins.any(|origin| origin.file == place.file && place.span.contains(origin.span))
    }

    /// Lists the marked inputs that have reached a key or value.
    pub fn list_origins(&self, span: Span) -> Vec<Place> {
        let count = |end: usize| self.markers.partition_point(|(offset, _)| *offset <= end);
        let inside = &self.markers[count(span.range().start)..count(span.range().end)];
        inside.iter().map(|(_, place)| *place).collect()
    }
}

/// Something in a values file or patch that the renderer loses.
#[derive(Clone, Debug)]
pub struct InputMistake {
    pub place: Place,
    pub kind: InputMistakeKind,
    /// The position of the rendering that confirms it.
    pub rendering: usize,
    /// An object as it is rendered, and as it would be without the mistakes.
    pub correction: Option<(String, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum InputMistakeKind {
    DuplicateKey {
        first: Span,
        lacks_dash: bool,
        /// Kustomize keeps the first value in a merge patch, and every renderer the last one elsewhere.
        keeps_first: bool,
    },
    /// `<<` overwrites these keys, the first of which is at `first`.
    LateMerge { keys: Vec<String>, first: Option<Span> },
    /// A template gets an error in place of the file's data, and carries on.
    SyntaxError,
    /// `rendered` is what the object has instead, and is empty until that is known.
    ChangedScalar {
        rendered: String,
        /// Whether a template prints it without quotes, even if the values have them.
        loses_quotes: bool,
    },
    /// A template's `default` takes `false` or `0` for a missing value.
    ReplacedScalar { rendered: String },
    MisspelledKey {
        intended: String,
        /// Whether Gardener has a field with the written name, and none with the `intended` one.
        is_gardener_name: bool,
    },
    /// A part of the `path` of a JSON patch, because of which Kustomize fails.
    MisspelledPath { intended: String },
    /// `owner` is the key of the map or list in which it is read, and empty for the top level.
    MisplacedKey { owner: String, is_too_deep: bool },
    /// A key that has dots where it needs levels.
    DottedKey,
    /// The name of a subchart, which its alias replaces.
    AliasedSubchart { alias: String },
    /// A value in the `target` of a Kustomize patch, because of which it selects no object. `intended`
    /// is the value of the most similar object, and is empty if that has none.
    UnmatchedTarget { field: &'static str, intended: String },
    /// The first of `count` suspicions about which the renderer has not decided.
    Unchecked { count: usize },
    /// Only reported if the renderer fails because of it.
    ScalarForList,
}

impl Sources {
    /// A finding marks only the start of a secret.
    #[doc(hidden)]
    pub fn has_input_mistake(&self, place: Place) -> bool {
        let mut mistakes = self.probes.iter().flat_map(|probes| probes.list_confirmed());
        mistakes.any(|mistake| {
            mistake.place.file == place.file && mistake.place.span.start == place.span.start
        })
    }

    /// Lists the renderings that may have produced a manifest, with their positions. There are
    /// none unless the inputs have been probed.
    #[doc(hidden)]
    pub fn list_renderings(&self, manifest: FileId) -> impl Iterator<Item = (usize, &Rendering)> {
        let inputs = self.get(manifest).rendered_from().unwrap_or_default();
        let positions =
            self.probes.as_ref().and_then(|probes| probes.by_entry.get(inputs.first()?));
        let renderings = positions
            .into_iter()
            .flatten()
            .map(|position| (*position, &*self.renderings[*position]));
        renderings.filter(move |(_, rendering)| {
            std::ptr::eq(&*rendering.inputs, inputs) || *rendering.inputs == *inputs
        })
    }
}
