//! Collects the files of a Helm chart and its dependencies.

use crate::base::model::cursor::Cursor;
use crate::base::yaml;
use crate::cli::landscapes::error::RenderError;
use crate::cli::repository::{FileTree, join_path};

pub(super) const CHART_FILE: &str = "Chart.yaml";
const MAX_LOCAL_DEPENDENCIES: usize = 256;

/// A file that a renderer reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RenderInput {
    /// The path in the repository.
    pub path: String,
    /// The path at which the renderer expects it.
    pub destination: String,
}

impl RenderInput {
    pub fn in_place(path: &str) -> Self {
        Self {
            path: path.to_owned(),
            destination: path.to_owned(),
        }
    }
}

/// Lists the files of a chart as `helm dependency build` would arrange them, without downloading.
///
/// A `file://` dependency comes from the same revision. Other dependencies are usually ignored by
/// git, so their archives come from the work tree if it has the locked version.
pub(super) fn chart_inputs(tree: &FileTree, chart: &str) -> Result<Vec<RenderInput>, RenderError> {
    let join = |directory: &str, path: &str| {
        join_path(directory, path).ok_or_else(|| RenderError::OutsideRepository(path.to_owned()))
    };
    let mut inputs = Vec::new();
    let mut pending = vec![RenderInput::in_place(chart)];
    for _ in 0..MAX_LOCAL_DEPENDENCIES {
        let Some(RenderInput { path, destination }) = pending.pop() else {
            return Ok(inputs);
        };
        let files = tree.files_in(&path);
        if files.is_empty() {
            return Err(RenderError::Missing(path));
        }
        for file in files {
            inputs.push(RenderInput {
                path: file.to_owned(),
                destination: join(&destination, file[path.len()..].trim_start_matches('/'))?,
            });
        }
        let locked = read_dependencies(tree, &join(&path, "Chart.lock")?);
        for [name, version, repository] in read_dependencies(tree, &join(&path, CHART_FILE)?) {
            let version = locked
                .iter()
                .find(|lock| lock[0] == name)
                .map_or(&version, |lock| &lock[1]);
            let (unpacked, archive) = (
                format!("charts/{name}"),
                format!("charts/{name}-{version}.tgz"),
            );
            let archive_path = join(&path, &archive)?;
            if tree.contains(&archive_path) || !tree.files_in(&join(&path, &unpacked)?).is_empty() {
                continue;
            }
            if let Some(local) = repository.strip_prefix("file://") {
                pending.push(RenderInput {
                    path: join(&path, local)?,
                    destination: join(&destination, &unpacked)?,
                });
            } else if tree.root.join(&archive_path).is_file() {
                inputs.push(RenderInput {
                    path: archive_path,
                    destination: join(&destination, &archive)?,
                });
            }
        }
    }
    Err(RenderError::TooManyDependencies)
}

/// Returns the name, version and repository of each dependency in `Chart.yaml` or `Chart.lock`.
fn read_dependencies(tree: &FileTree, path: &str) -> Vec<[String; 3]> {
    let text = tree.read_lossy(path);
    let documents = yaml::read(&text);
    let root = documents
        .first()
        .and_then(|document| Some(Cursor::new(&document.tree, &text, document.tree.root()?)));
    let read = |entry: Cursor<'_>| {
        ["name", "version", "repository"].map(|key| entry.field(key).string().value.to_owned())
    };
    root.map(|root| root.field("dependencies").list(read).value)
        .unwrap_or_default()
}
