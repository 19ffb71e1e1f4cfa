//! Decides whether a run would have reported the finding of a baseline entry.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use cpcap_analysis::probes::{list_data_files, list_renderer_inputs};
use cpcap_base::config::baseline::BaselineEntry;
use cpcap_base::config::file::{LandscapeConfig, ManifestSource};
use cpcap_base::source::FileId;
use cpcap_host::paths::{identify_path, normalize_path};
use cpcap_input::baseline::relative_input_names;
use cpcap_input::runner::LoadedInputs;
use cpcap_linter::lint::Implications;
use cpcap_linter::rules::{self, Rule, RuleCheck};

use super::args::LintArgs;

pub(super) struct BaselineCoverage<'a> {
    landscapes: &'a [LoadedInputs<'a>],
    /// The files whose findings the run reports, by their name in the baseline.
    linted: HashMap<String, FileId>,
    /// The files in which checks were skipped, for example for lack of a profile.
    incomplete: &'a BTreeSet<FileId>,
    /// The configured landscapes that the run leaves out.
    skipped: Vec<&'a LandscapeConfig>,
    /// The paths in which the run has looked for manifests.
    searched: Vec<PathBuf>,
    baseline_directory: PathBuf,
    config_directory: PathBuf,
}

impl<'a> BaselineCoverage<'a> {
    pub(super) fn new(
        args: &LintArgs,
        landscapes: &'a [LoadedInputs<'a>],
        implications: &'a Implications,
        baseline: &Path,
        cwd: &Path,
    ) -> Self {
        let first = &landscapes[0];
        let config = first.reader.config();
        let mut skipped: Vec<_> =
            config.iter().flat_map(|config| &config.file.landscapes).collect();
        skipped.retain(|other| {
            landscapes.iter().all(|loaded| loaded.landscape() != Some(other.name.as_str()))
        });
        let mut inputs: Vec<_> =
            landscapes.iter().flat_map(|loaded| loaded.primary.iter().copied()).collect();
        inputs.extend(list_data_files(&first.sources));
        inputs.extend(list_renderer_inputs(&first.sources));
        let names = relative_input_names(baseline, &inputs, &first.sources, cwd);
        let config_directory =
            config.map_or_else(|| cwd.to_owned(), |config| find_directory(cwd, config.name()));
        let mut searched: Vec<_> = args.paths.iter().map(|path| identify_path(cwd, path)).collect();
        if searched.is_empty() {
            let is_configured = first.landscape().is_some();
            searched.push(identify_path(cwd, if is_configured { &config_directory } else { cwd }));
        }
        Self {
            landscapes,
            linted: names.into_iter().map(|(file, name)| (name, file)).collect(),
            incomplete: &implications.incomplete_files,
            skipped,
            searched,
            baseline_directory: find_directory(cwd, baseline),
            config_directory,
        }
    }

    pub(super) fn covers(&self, entry: &BaselineEntry) -> bool {
        if self.is_shared_with_skipped(&entry.file) {
            return false;
        }
        let Some(file) = self.linted.get(&entry.file) else {
            return self.is_gone(&entry.file);
        };
        // A run over more files may be able to do the checks that this one has skipped.
        let lacks_input = self.landscapes[0].is_partial && self.incomplete.contains(file);
        !lacks_input && rules::find(&entry.rule).is_none_or(|rule| self.has_run(rule, *file))
    }

    fn has_run(&self, rule: &Rule, file: FileId) -> bool {
        self.landscapes.iter().any(|loaded| {
            let settings = &loaded.settings;
            let severity = settings.choice.severity(rule.name, file).unwrap_or(rule.severity);
            let has_inputs = match rule.check {
                RuleCheck::Used(_) => !loaded.is_partial,
                RuleCheck::Silence(_) => settings.silences,
                _ => rule.is_conclusive(settings, !loaded.old.is_empty()),
            };
            has_inputs
                && settings.choice.shows(rule.name, file)
                && (severity >= settings.level || settings.choice.selects(rule.name, file))
        })
    }

    /// Whether the run has looked for a file or a rendered object, and has not found it.
    fn is_gone(&self, name: &str) -> bool {
        let path = self.locate(name);
        if !self.searched.iter().any(|searched| path.starts_with(searched)) {
            return false;
        }
        let source = split_name(name);
        let has_read_source = || self.linted.keys().any(|linted| split_name(linted) == source);
        let is_landscape_removed = source.1.is_some_and(|landscape| {
            self.landscapes[0].landscape().is_some()
                && self.landscapes.iter().all(|loaded| loaded.landscape() != Some(landscape))
        });
        !path.exists() || is_landscape_removed || has_read_source()
    }

    /// Whether a landscape that the run leaves out may have findings under a name.
    fn is_shared_with_skipped(&self, name: &str) -> bool {
        if let (_, Some(landscape)) = split_name(name) {
            return self.skipped.iter().any(|other| other.name == landscape);
        }
        let path = self.locate(name);
        let sources = self.skipped.iter().flat_map(|landscape| &landscape.sources);
        sources.into_iter().any(|source| match source {
            ManifestSource::Path(listed) | ManifestSource::Kustomize(listed) => {
                self.includes(listed, &path)
            }
            ManifestSource::Helm(release) => {
                release.values.iter().chain([&release.chart]).any(|file| self.includes(file, &path))
            }
            // Only a render tells what they deploy.
            ManifestSource::Flux(_) | ManifestSource::ArgoCd { .. } => true,
        })
    }

    /// Whether a path or a pattern of the settings includes a file.
    fn includes(&self, listed: &str, file: &Path) -> bool {
        let listed = normalize_path(&self.config_directory.join(listed));
        let pattern = glob::Pattern::new(&listed.to_string_lossy());
        file.starts_with(&listed)
            || pattern.is_ok_and(|pattern| file.ancestors().any(|path| pattern.matches_path(path)))
    }

    fn locate(&self, name: &str) -> PathBuf {
        normalize_path(&self.baseline_directory.join(split_name(name).0))
    }
}

/// Splits the name of a rendered object, such as `chart@live#Shoot/web`, into its path and landscape.
fn split_name(name: &str) -> (&str, Option<&str>) {
    let Some((source, _)) = name.split_once('#') else {
        return (name, None);
    };
    match source.rsplit_once('@') {
        Some((path, landscape)) => (path, Some(landscape)),
        None => (source, None),
    }
}

fn find_directory(cwd: &Path, file: impl AsRef<Path>) -> PathBuf {
    identify_path(cwd, file.as_ref()).parent().unwrap_or(cwd).to_owned()
}
