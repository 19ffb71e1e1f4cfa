//! What is kept of a run of Helm or Kustomize, in order to repeat it with edited inputs.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

use super::{FileId, Place, Sources, Span};

/// Repeats one render, within the limits of the first one. It never writes to the user's files.
pub(crate) trait Rerender: Debug + Send + Sync + RefUnwindSafe {
    /// Returns the rendered documents, or `None` if the renderer fails. `edited` replaces the texts in `sources`.
    /// Without `validates`, Helm skips the values schema.
    fn render(
        &self,
        sources: &Sources,
        edited: &BTreeMap<FileId, String>,
        validates: bool,
    ) -> Option<Vec<String>>;
}

/// One Helm release or Kustomize build of the newer revision.
#[derive(Debug)]
pub(crate) struct Rendering {
    /// The chart or the kustomization.
    pub target: String,
    pub is_helm: bool,
    /// What its manifests have as [`super::Source::rendered_from`].
    pub inputs: Arc<[FileId]>,
    /// The inputs that the renderer parses as YAML: values, patches and bases.
    pub data: Vec<DataFile>,
    /// The rendered documents, before variables are substituted.
    pub output: Vec<FileId>,
    pub renderer: Box<dyn Rerender>,
}

#[derive(Clone, Debug)]
pub(crate) struct DataFile {
    pub file: FileId,
    /// Set for the `values.yaml` of a chart: the name of a subchart, or an empty string.
    pub defaults_of: Option<String>,
    /// The charts to which the settings pass the file, whether or not they were rendered.
    pub charts: Vec<String>,
    /// Whether another landscape may use it too.
    pub is_shared: bool,
}

/// What further renders have shown about the inputs. Only commands that report findings ask for it.
#[derive(Debug, Default)]
pub(crate) struct Probes {
    pub mistakes: Vec<InputMistake>,
    /// By the position of the rendering. It is filled when a finding needs it.
    pub marked: Vec<OnceLock<Option<MarkedOutput>>>,
    /// The positions of the renderings, by the first of their inputs.
    pub by_entry: HashMap<FileId, Vec<usize>>,
}

/// The Gardener objects that are rendered if each string of the inputs ends with a marker.
#[derive(Debug)]
pub(crate) struct MarkedOutput {
    /// A marker is this prefix, a number and an `x`.
    pub prefix: String,
    /// The marked strings, by their number.
    pub places: Vec<Place>,
    /// The texts of the objects, by their kind, namespace and name without markers.
    pub objects: HashMap<[String; 3], String>,
}

/// Something in a values file or patch that the renderer loses.
#[derive(Clone, Debug)]
pub(crate) struct InputMistake {
    pub place: Place,
    pub kind: InputMistakeKind,
    /// The position of the rendering that confirms it.
    pub rendering: usize,
    /// An object as it is rendered, and as it would be without the mistakes.
    pub correction: Option<(String, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum InputMistakeKind {
    DuplicateKey {
        first: Span,
        lacks_dash: bool,
    },
    ChangedNumber,
    MisspelledKey {
        intended: String,
    },
    /// A part of the `path` of a JSON patch, because of which Kustomize fails.
    MisspelledPath {
        intended: String,
    },
    /// `owner` is the key of the map or list in which it is read, and empty for the top level.
    MisplacedKey {
        owner: String,
        is_too_deep: bool,
    },
    /// A value in the `target` of a Kustomize patch, because of which it selects no object.
    UnmatchedTarget {
        intended: String,
    },
    /// Only reported if the renderer fails because of it.
    ScalarForList,
}

impl Sources {
    pub(crate) fn has_input_mistake(&self, place: Place) -> bool {
        self.probes
            .as_ref()
            .is_some_and(|probes| probes.mistakes.iter().any(|mistake| mistake.place == place))
    }

    /// Lists the renderings that may have produced a manifest, with their positions. There are
    /// none unless the inputs have been probed.
    pub(crate) fn list_renderings(
        &self,
        manifest: FileId,
    ) -> impl Iterator<Item = (usize, &Rendering)> {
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
