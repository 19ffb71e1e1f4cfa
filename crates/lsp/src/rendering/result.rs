//! Renders and lints the listed sources of a folder, as they are saved.

use std::collections::{BTreeSet, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::{Landscape, parse_files};
use cpcap_base::config::{Preview, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Source, Sources};
use cpcap_host::{CliResult, Io};
use cpcap_input::flags::InputArgs;
use cpcap_input::landscapes::{LandscapePart, list_possible_users};
use cpcap_input::runner::{InputRequest, LoadedInputs, Loader};
use cpcap_input::settings::args::SettingsArgs;
use cpcap_linter::lint::{SearchBudget, move_to_origins};
use cpcap_ops::lint::{LintJob, lint_landscape};

use crate::environment::ServerEnvironment;

/// All paths are absolute.
#[derive(Default)]
pub(crate) struct RenderedFolder {
    pub landscapes: Vec<Arc<RenderedLandscape>>,
    /// The files that are rendered, and not read as they are.
    pub inputs: HashSet<String>,
    /// The inputs that Helm does not read as values.
    pub templates: HashSet<String>,
    pub errors: BTreeSet<String>,
}

/// The result for one landscape, which stays valid until one of its files is saved.
#[derive(Default)]
pub(crate) struct RenderedLandscape {
    name: String,
    /// Its plain manifests and the inputs of its sources.
    pub paths: BTreeSet<String>,
    pub profiles: Vec<Source>,
    /// The findings at their origins, with the texts that they refer to.
    pub findings: Vec<(Vec<Finding>, Sources)>,
    inputs: HashSet<String>,
    templates: HashSet<String>,
    /// The plain manifests with Shoots and nothing else, on which no rendered finding depends.
    plain_shoots: HashSet<String>,
    errors: BTreeSet<String>,
}

/// The part of the [`ServerEnvironment`] that another thread needs.
pub(crate) struct RenderTask {
    options: InputArgs,
    rules: SettingsArgs,
    preview: Preview,
    search_path: Option<String>,
    now: Time,
    /// The result of the last render, and the files that have been saved since.
    previous: Vec<Arc<RenderedLandscape>>,
    saved: BTreeSet<String>,
}

impl RenderTask {
    pub(crate) fn new(environment: ServerEnvironment<'_>) -> Self {
        let mut options = environment.args.input.clone();
        // Saving a file does not read the cluster again.
        options.stored.live = false;
        Self {
            options,
            rules: environment.args.settings.clone(),
            preview: environment.args.preview.enabled(),
            search_path: (environment.env)("PATH"),
            now: (environment.clock)(),
            previous: Vec::new(),
            saved: BTreeSet::new(),
        }
    }

    /// Limits the task to the landscapes that use one of the `saved` files.
    pub(super) fn after(self, previous: &RenderedFolder, saved: BTreeSet<String>) -> Self {
        Self { previous: previous.landscapes.clone(), saved, ..self }
    }

    pub(crate) fn run(&self, root: &Path) -> RenderedFolder {
        let mut io = Io {
            stdin: &mut std::io::empty(),
            stdout: &mut std::io::sink(),
            stderr: &mut std::io::sink(),
            env: &|name| if name == "PATH" { self.search_path.clone() } else { None },
            cwd: root.to_owned(),
            now: self.now,
            stdout_terminal: false,
            stderr_terminal: false,
            width: None,
        };
        self.render(&mut io).unwrap_or_else(|error| RenderedFolder {
            errors: [error.to_string()].into(),
            ..RenderedFolder::default()
        })
    }

    fn render(&self, io: &mut Io<'_>) -> CliResult<RenderedFolder> {
        let request = InputRequest {
            validates_files: true,
            needs_shoots: false,
            ..InputRequest::new(&self.options, &[]).with_rules(&self.rules)
        };
        let loader = Loader::new(&request, io)?;
        let mut landscapes = self.list_current(&loader, io)?;
        let is_outdated = |name: &str| landscapes.iter().all(|landscape| landscape.name != name);
        let budget = &SearchBudget::default();
        for (loaded, part) in loader.load_listed(&is_outdated, io)? {
            let job = LintJob {
                sources: &loaded.sources,
                primary: &loaded.primary,
                context: &loaded.context,
                old: &loaded.old,
                settings: &Settings { preview: self.preview, ..loaded.settings.clone() },
                is_limited: loaded.is_limited,
                target: None,
                is_reported: false,
                coverage: None,
                budget,
            };
            let mut outcome = lint_landscape(&job);
            let mut landscape = RenderedLandscape::new(&loaded, part);
            let mut sources = loaded.sources;
            move_to_origins(&mut outcome, &mut sources);
            landscape.findings.push((outcome.findings, sources));
            landscapes.push(Arc::new(landscape));
        }
        let configured = loader.reader.landscapes();
        landscapes.stable_sort_by_key(|landscape| {
            configured.iter().position(|config| config.name == landscape.name)
        });
        Ok(RenderedFolder::new(landscapes))
    }

    /// Returns the previous results that no saved file can affect.
    fn list_current(
        &self,
        loader: &Loader<'_>,
        io: &Io<'_>,
    ) -> CliResult<Vec<Arc<RenderedLandscape>>> {
        let mut current = self.previous.clone();
        let mut unknown = Vec::new();
        for path in &self.saved {
            if self.previous.iter().any(|landscape| landscape.paths.contains(path)) {
                current.retain(|landscape| !landscape.depends_on(path));
            } else if loader.is_shared_input(Path::new(path), io) {
                current.clear();
            } else {
                unknown.push(path.as_str());
            }
        }
        if !unknown.is_empty() && !current.is_empty() {
            // A new file can match a pattern, or be the one that a source was missing.
            let users = list_possible_users(&loader.reader, &unknown, io)?;
            current.retain(|landscape| {
                landscape.errors.is_empty() && !users.contains(&landscape.name)
            });
        }
        Ok(current)
    }
}

impl RenderedFolder {
    fn new(landscapes: Vec<Arc<RenderedLandscape>>) -> Self {
        let mut folder = Self::default();
        for landscape in &landscapes {
            folder.inputs.extend(landscape.inputs.iter().cloned());
            folder.templates.extend(landscape.templates.iter().cloned());
            folder.errors.extend(landscape.errors.iter().cloned());
        }
        Self { landscapes, ..folder }
    }

    /// Whether saving a file may change the result.
    pub(crate) fn depends_on(&self, path: &str) -> bool {
        let mut users = self.landscapes.iter().filter(|landscape| landscape.paths.contains(path));
        users.clone().next().is_none() || users.any(|landscape| landscape.depends_on(path))
    }
}

impl RenderedLandscape {
    fn new(loaded: &LoadedInputs<'_>, mut part: LandscapePart) -> Self {
        let name = loaded.landscape().unwrap_or_default().to_owned();
        let mut landscape = Self { name, ..Self::default() };
        for mut failure in part.failures {
            landscape.findings.extend(
                failure.error.causes.take().map(|causes| (causes.findings, causes.sources)),
            );
            landscape.errors.insert(failure.error.to_string());
        }
        let files = parse_files(&loaded.sources, &part.manifests.new);
        let objects = Landscape::new(&files);
        let mut profiles = BTreeSet::new();
        let mut shoots = BTreeSet::new();
        for item in &objects.items {
            if item.body.profile().is_some() {
                profiles.insert(item.file);
            } else {
                shoots.insert(item.file);
            }
        }
        for other in &objects.others {
            shoots.remove(&other.file);
        }
        landscape.plain_shoots.extend(
            shoots.difference(&profiles).map(|file| loaded.sources.get(*file).path().to_owned()),
        );
        landscape.inputs.extend(part.input_paths.difference(&part.plain_paths).cloned());
        for rendering in loaded.sources.renderings.iter().filter(|rendering| rendering.is_helm) {
            for file in rendering.inputs.iter() {
                if rendering.data.iter().all(|data| data.file != *file) {
                    landscape.templates.insert(loaded.sources.get(*file).path().to_owned());
                }
            }
        }

        let rendered = loaded.primary.iter().filter(|input| profiles.contains(&input.file));
        landscape.profiles = rendered.map(|input| detach(loaded.sources.get(input.file))).collect();
        part.plain_paths.append(&mut part.input_paths);
        Self { paths: part.plain_paths, ..landscape }
    }

    fn depends_on(&self, path: &str) -> bool {
        self.paths.contains(path)
            && (!self.errors.is_empty()
                || !self.plain_shoots.contains(path)
                || self.inputs.contains(path))
    }
}

/// Returns a copy that refers to no other file.
fn detach(manifest: &Source) -> Source {
    let mut copy = manifest.clone().rendered(Arc::new([]));
    copy.embedding = None;
    copy.helm_feature = None;
    copy
}
