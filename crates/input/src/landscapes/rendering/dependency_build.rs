//! Lets `helm dependency build` package the `file://` dependencies of a chart.

use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Mutex;
use std::{fs, io, mem, slice};

use cpcap_base::threads::lock;
use cpcap_host::process::ProcessError;
use serde_json::{Value, json};

use super::render_input::RenderInput;
use super::requirements::{CHART_FILE, DEPENDENCY_FILES, Dependency, LOCAL_SCHEME};
use super::resolve_path;
use super::sandbox::{Sandbox, SandboxOptions};
use crate::landscapes::error::RenderError;
use crate::repository::{is_within, split_path};

const BUILD_COMMAND: &str = "helm dependency build";
/// Unlike `*`, this range includes pre-releases.
const ANY_VERSION: &str = ">=0.0.0-0";

/// The contents of files by path.
pub(super) type Files = BTreeMap<String, Vec<u8>>;

/// The texts of a chart's `Chart.yaml` and lock file by name.
type Definition = BTreeMap<String, String>;

/// The result of each build, by the hash of what it reads. Releases and revisions share them.
pub(super) type BuildCache = Mutex<HashMap<u64, BuildOutput>>;

#[derive(Clone, Debug)]
pub(super) enum BuildOutput {
    Built {
        /// The archives by file name.
        archives: Files,
        /// Why Helm rejects the chart's own files, although it can package the dependencies.
        rejection: Option<String>,
    },
    /// The chart of this name meets its declared range, but does not have the locked version.
    StaleLock(String),
    InvalidDependency {
        source: String,
        message: String,
    },
}

/// One run of `helm dependency build`.
#[derive(Clone, Debug)]
pub(crate) struct DependencyBuild {
    /// The directory to which the `file://` paths are relative.
    pub chart: String,
    /// The directory in which the renderer expects the archives.
    pub destination: String,
    /// The directories of the dependencies.
    pub sources: Vec<RenderInput>,
    pub(super) entries: Vec<BuildEntry>,
    /// The lock file, which need not exist.
    pub(super) lock: String,
    /// The chart's own definition, if it lists nothing but `entries`.
    pub(super) own_files: Option<Definition>,
    /// Whether a dependency without a version is packaged, although Helm would refuse it.
    pub(super) allows_missing_versions: bool,
    /// Whether the chart's `.helmignore` matches the archives. The renderer does not get it then.
    pub ignores_archives: bool,
    /// The names of the tracked archives that the build replaces with another version.
    pub outdated_archives: Vec<String>,
    /// The names of the tracked archives that the build deletes, because no dependency declares them.
    pub undeclared_archives: Vec<String>,
}

/// A local dependency.
#[derive(Clone, Debug, Hash)]
pub(super) struct BuildEntry {
    pub declared: Dependency,
    /// The directory of its chart.
    pub source: String,
    /// The locked version or, without a lock file, the declared range.
    pub version: String,
}

/// The archives that replace the sources of the dependencies.
#[derive(Default)]
pub(super) struct BuiltDependencies {
    pub files: Files,
    /// Helm's message for each rejected chart, by [`DependencyBuild::destination`].
    pub rejections: BTreeMap<String, String>,
}

impl BuiltDependencies {
    /// Runs `builds`, which have the innermost first, because Helm's build is not recursive. `files`
    /// are those of their sources, by destination.
    pub(super) fn build(
        builds: &[DependencyBuild],
        files: Files,
        options: SandboxOptions<'_>,
        cache: &BuildCache,
    ) -> Result<Self, RenderError> {
        let mut built = Self { files, ..Self::default() };
        for build in builds {
            let sources = build.take_sources(&mut built.files)?;
            let mut hasher = DefaultHasher::new();
            (
                &build.chart,
                &build.own_files,
                &build.entries,
                build.allows_missing_versions,
                &sources,
            )
                .hash(&mut hasher);
            let key = hasher.finish();
            let cached = lock(cache).get(&key).cloned();
            let output = cached.map_or_else(|| build.run(&sources, options), Ok)?;
            lock(cache).insert(key, output.clone());
            match output {
                BuildOutput::Built { archives, rejection } => {
                    for (name, bytes) in archives {
                        built.files.insert(resolve_path(&build.destination, &name)?, bytes);
                    }
                    let rejection = rejection.map(|message| (build.destination.clone(), message));
                    built.rejections.extend(rejection);
                }
                BuildOutput::StaleLock(name) => {
                    return Err(RenderError::StaleLock(build.lock.clone(), name));
                }
                BuildOutput::InvalidDependency { source, message } => {
                    return Err(RenderError::InvalidDependency { source, message });
                }
            }
        }
        Ok(built)
    }
}

impl DependencyBuild {
    /// Packages a chart that no other chart declares. Its archive is put into `destination`.
    pub(super) fn for_chart(source: RenderInput, destination: &str) -> Self {
        let declared = Dependency {
            name: split_path(&source.destination).1.to_owned(),
            version: String::new(),
            repository: format!("{LOCAL_SCHEME}../{}", source.path),
        };
        let entry = BuildEntry { declared, source: source.path.clone(), version: String::new() };
        Self {
            chart: ".cpcap-build".to_owned(),
            destination: destination.to_owned(),
            sources: vec![source],
            entries: vec![entry],
            lock: String::new(),
            own_files: None,
            allows_missing_versions: true,
            ignores_archives: false,
            outdated_archives: Vec::new(),
            undeclared_archives: Vec::new(),
        }
    }

    /// Whether Helm sees the chart's lock file.
    pub(crate) fn verifies_lock(&self) -> bool {
        self.own_files.is_some()
    }

    /// Whether the file at `destination` reaches the renderer in an archive of this build.
    pub(super) fn packages(&self, destination: &str) -> bool {
        self.sources.iter().any(|source| is_within(destination, &source.destination))
    }

    /// Removes the files of the sources from `files`, and returns them by their own paths.
    fn take_sources(&self, files: &mut Files) -> Result<Files, RenderError> {
        let mut sources = Files::new();
        for RenderInput { path, destination } in &self.sources {
            let (taken, kept): (Files, Files) =
                mem::take(files).into_iter().partition(|(file, _)| is_within(file, destination));
            *files = kept;
            for (file, bytes) in taken {
                let name = file[destination.len()..].trim_start_matches('/');
                sources.insert(resolve_path(path, name)?, bytes);
            }
        }
        Ok(sources)
    }

    /// Helm builds from the chart's own files, unless they name a remote dependency. If it rejects
    /// them, it tries a list of the dependencies: not every deployment needs a valid lock file.
    fn run(
        &self,
        sources: &Files,
        options: SandboxOptions<'_>,
    ) -> Result<BuildOutput, RenderError> {
        let build = |definition: &Definition| {
            Sandbox::enter(options, |sandbox| self.run_in(sandbox, sources, definition))
        };
        let rejection = match self.own_files.as_ref().map(build) {
            Some(Ok(archives)) => return Ok(BuildOutput::Built { archives, rejection: None }),
            Some(Err(RenderError::Renderer(_, ProcessError::Failed(message)))) => Some(message),
            Some(Err(error)) => return Err(error),
            None => None,
        };
        match build(&define_chart(&self.entries, self.allows_missing_versions)) {
            Ok(archives) => Ok(BuildOutput::Built { archives, rejection }),
            Err(error) if error.is_defect() => self.find_cause(build).ok_or(error),
            Err(error) => Err(error),
        }
    }

    /// Builds each dependency alone, because Helm's errors name neither it nor the lock file.
    fn find_cause(
        &self,
        build: impl Fn(&Definition) -> Result<Files, RenderError>,
    ) -> Option<BuildOutput> {
        let find_error = |entry: &BuildEntry| {
            build(&define_chart(slice::from_ref(entry), self.allows_missing_versions)).err()
        };
        let entry = self.entries.iter().find(|entry| find_error(entry).is_some())?;
        let Dependency { name, version: range, .. } = &entry.declared;
        match find_error(&BuildEntry { version: range.clone(), ..entry.clone() }) {
            None => Some(BuildOutput::StaleLock(name.clone())),
            Some(RenderError::Renderer(_, ProcessError::Failed(message))) => {
                Some(BuildOutput::InvalidDependency { source: entry.source.clone(), message })
            }
            Some(_) => None,
        }
    }

    fn run_in(
        &self,
        sandbox: &Sandbox<'_>,
        sources: &Files,
        definition: &Definition,
    ) -> Result<Files, RenderError> {
        sources.iter().try_for_each(|(path, bytes)| sandbox.write(path, bytes))?;
        // A dependency can contain the chart itself, with files that name a remote repository.
        for name in DEPENDENCY_FILES {
            let path = resolve_path(&self.chart, name)?;
            match fs::remove_file(sandbox.locate(&path)?) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => {
                    return Err(RenderError::Export(error));
                }
                _ => {}
            }
            if let Some(text) = definition.get(name) {
                sandbox.write(&path, text.as_bytes())?;
            }
        }
        let mut command =
            sandbox.command("helm", &["dependency", "build", "--skip-refresh"], &self.chart);
        // Helm must neither know the user's repositories nor write to the user's cache.
        for name in ["HELM_CACHE_HOME", "HELM_REPOSITORY_CACHE", "HELM_REPOSITORY_CONFIG"] {
            command.env(name, sandbox.private_path(name));
        }
        sandbox.run(BUILD_COMMAND, &mut command)?;
        let directory = sandbox.locate(&resolve_path(&self.chart, "charts")?)?;
        let read_archives = || {
            let mut archives = Files::new();
            for entry in fs::read_dir(directory)? {
                let entry = entry?;
                if entry.file_type()?.is_file() {
                    let name = entry.file_name().to_string_lossy().into_owned();
                    archives.insert(name, fs::read(entry.path())?);
                }
            }
            Ok(archives)
        };
        read_archives().map_err(RenderError::Export)
    }
}

/// Returns the definition of a chart that has no other dependencies than `entries`.
fn define_chart(entries: &[BuildEntry], allows_missing_versions: bool) -> Definition {
    let describe = |(index, entry): (usize, &BuildEntry)| {
        let Dependency { name, repository, .. } = &entry.declared;
        let version = if allows_missing_versions && entry.version.is_empty() {
            ANY_VERSION
        } else {
            &entry.version
        };
        // A chart can be listed twice only under different names.
        let alias = format!("dependency-{index}");
        json!({"name": name, "version": version, "repository": repository, "alias": alias})
    };
    let entries: Vec<Value> = entries.iter().enumerate().map(describe).collect();
    let chart =
        json!({"apiVersion": "v2", "name": "cpcap", "version": "1.0.0", "dependencies": entries});
    Definition::from([(CHART_FILE.to_owned(), chart.to_string())])
}
