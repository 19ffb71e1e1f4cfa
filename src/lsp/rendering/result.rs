//! Renders and lints the listed sources of a folder, as they are saved.

use std::collections::{BTreeSet, HashSet};
use std::path::Path;
use std::sync::Arc;

use crate::analysis::landscape::{Landscape, parse_files};
use crate::base::config::{Preview, Settings};
use crate::base::finding::Finding;
use crate::base::model::time::Time;
use crate::base::source::{Source, Sources};
use crate::host::{CliResult, Io};
use crate::input::flags::InputArgs;
use crate::input::landscapes::LandscapePart;
use crate::input::runner::{InputRequest, LoadedInputs, Loader};
use crate::input::settings::args::SettingsArgs;
use crate::linter::lint::{Implications, LintOutcome, SearchBudget, move_to_origins};
use crate::lsp::environment::ServerEnvironment;
use crate::ops::lint::{LintJob, lint_landscape};

/// All paths are absolute.
#[derive(Default)]
pub(in crate::lsp) struct RenderedFolder {
    pub landscapes: Vec<RenderedProfiles>,
    /// The findings at their origins, with the texts that they refer to.
    pub findings: Vec<(Vec<Finding>, Sources)>,
    /// The files that are rendered, and not read as they are.
    pub inputs: HashSet<String>,
    /// The inputs that Helm does not read as values.
    pub templates: HashSet<String>,
    /// The plain manifests with Shoots and nothing else, on which no rendered finding depends.
    pub plain_shoots: HashSet<String>,
    pub errors: BTreeSet<String>,
}

/// What one landscape has for the manifests that are being edited.
pub(in crate::lsp) struct RenderedProfiles {
    /// Its plain manifests and the inputs of its sources.
    pub paths: BTreeSet<String>,
    pub profiles: Vec<Source>,
}

/// The part of the [`ServerEnvironment`] that another thread needs.
pub(in crate::lsp) struct RenderTask {
    options: InputArgs,
    rules: SettingsArgs,
    preview: Preview,
    search_path: Option<String>,
    now: Time,
}

impl RenderTask {
    pub(in crate::lsp) fn new(environment: ServerEnvironment<'_>) -> Self {
        let mut options = environment.args.input.clone();
        // Saving a file does not read the cluster again.
        options.stored.live = false;
        Self {
            options,
            rules: environment.args.settings.clone(),
            preview: environment.args.preview.enabled(),
            search_path: (environment.env)("PATH"),
            now: (environment.clock)(),
        }
    }

    pub(in crate::lsp) fn run(&self, root: &Path) -> RenderedFolder {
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
        let mut folder = RenderedFolder::default();
        let mut outcome = LintOutcome::default();
        let mut sources = Sources::default();
        let budget = &SearchBudget::default();
        for (loaded, part) in Loader::new(&request, io)?.load_listed(io)? {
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
            outcome.merge(lint_landscape(&job).0);
            folder.add_landscape(&loaded, part);
            sources = loaded.sources;
        }
        move_to_origins(&mut outcome, &mut Implications::default(), &mut sources);
        folder.findings.push((outcome.findings, sources));
        Ok(folder)
    }
}

impl RenderedFolder {
    fn add_landscape(&mut self, loaded: &LoadedInputs<'_>, mut part: LandscapePart) {
        for mut failure in part.failures {
            self.findings.extend(
                failure.error.causes.take().map(|causes| (causes.findings, causes.sources)),
            );
            self.errors.insert(failure.error.to_string());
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
        self.plain_shoots.extend(
            shoots.difference(&profiles).map(|file| loaded.sources.get(*file).path().to_owned()),
        );
        self.inputs.extend(part.input_paths.difference(&part.plain_paths).cloned());
        for rendering in loaded.sources.renderings.iter().filter(|rendering| rendering.is_helm) {
            for file in rendering.inputs.iter() {
                if rendering.data.iter().all(|data| data.file != *file) {
                    self.templates.insert(loaded.sources.get(*file).path().to_owned());
                }
            }
        }

        let rendered = loaded.primary.iter().filter(|input| profiles.contains(&input.file));
        let profiles = rendered.map(|input| detach(loaded.sources.get(input.file))).collect();
        part.plain_paths.append(&mut part.input_paths);
        self.landscapes.push(RenderedProfiles { paths: part.plain_paths, profiles });
    }

    /// Whether saving a file may change the result.
    pub(in crate::lsp) fn depends_on(&self, path: &str) -> bool {
        !self.errors.is_empty() || !self.plain_shoots.contains(path) || self.inputs.contains(path)
    }
}

/// Returns a copy that refers to no other file.
fn detach(manifest: &Source) -> Source {
    let mut copy = manifest.clone().rendered(Arc::new([]));
    copy.embedding = None;
    copy.helm_feature = None;
    copy
}
