//! Loads the files of `--machine-catalog` and of its setting.

use std::collections::BTreeSet;
use std::fs::File;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_analysis::machine_catalog::coverage::{CatalogCoverage, CoverageRecorder};
use cpcap_analysis::machine_catalog::read_catalog;
use cpcap_analysis::machine_catalog::unused::CatalogProblem;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::file::ConfigProblem;
use cpcap_base::machine_catalog::{MachineCatalog, MachineCatalogs};
use cpcap_host::paths::normalize_path;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_linter::rules::design::catalog_mismatch;

use super::{InputRequest, LoadedInputs};
use crate::reader::InputReader;
use crate::repository::Confinement;

/// A catalog that is yet to be read.
#[derive(Clone)]
pub struct CatalogFile {
    pub name: String,
    pub path: PathBuf,
    is_configured: bool,
}

/// The flag adds to the setting.
pub(super) fn list_catalogs(
    flags: &[PathBuf],
    reader: &InputReader<'_>,
    io: &Io<'_>,
) -> Vec<CatalogFile> {
    let mut files = Vec::new();
    let mut add = |name: String, path: PathBuf, is_configured| {
        let path = normalize_path(&path);
        if files.iter().all(|file: &CatalogFile| file.path != path) {
            files.push(CatalogFile { name, path, is_configured });
        }
    };
    for path in flags {
        add(path.display().to_string(), io.cwd.join(path), false);
    }
    if let Some(config) = reader.config() {
        for path in &config.file.machine_catalogs {
            add(path.value.clone(), config.dir.join(&path.value), true);
        }
    }
    files
}

/// Lists the machine types of the readable catalogs, for completion.
pub fn list_catalog_types(
    flags: &[PathBuf],
    reader: &InputReader<'_>,
    io: &Io<'_>,
) -> BTreeSet<String> {
    if reader.config().is_some_and(|config| config.confine_catalogs(&io.cwd).is_err()) {
        return BTreeSet::new();
    }
    let files = list_catalogs(flags, reader, io);
    let catalogs: Vec<_> = files
        .iter()
        .filter(|file| file.path.is_file())
        .filter_map(|file| read_file(file, io).ok())
        .collect();
    catalogs.iter().flat_map(|catalog| catalog.types.keys().cloned()).collect()
}

/// Gives every landscape the catalogs.
pub(super) fn load_catalogs(
    files: &[CatalogFile],
    landscapes: &mut [LoadedInputs<'_>],
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
) -> CliResult<()> {
    let is_required = request.machine_catalogs.is_some();
    let is_wanted = !files.is_empty() && (is_required || request.consults_catalogs);
    if !is_wanted {
        return Ok(());
    }
    let Some(first) = landscapes.first() else {
        return Ok(());
    };
    let catalogs = match read_catalogs(files, first, io) {
        Ok(catalogs) => Arc::new(catalogs),
        Err(CliError::Input(message) | CliError::Config(message)) if !is_required => {
            io.complain(&format!("warning: {message}; continuing without catalogs"));
            return Ok(());
        }
        Err(error) => return Err(error),
    };
    // The setting also serves the profiles that this run leaves out.
    let is_whole = !first.is_partial
        && !first.is_limited
        && request.profiles.is_empty()
        && request.options.landscapes.landscape.is_none();
    let audit = Arc::new(CatalogAudit {
        files: files.to_vec(),
        catalogs: Arc::clone(&catalogs),
        is_whole,
        landscapes: landscapes.len(),
        recorder: CoverageRecorder::default(),
    });
    for loaded in landscapes {
        loaded.sources.set_machine_catalogs(&catalogs);
        loaded.catalog_audit = is_required.then(|| Arc::clone(&audit));
    }
    Ok(())
}

fn read_catalogs(
    files: &[CatalogFile],
    loaded: &LoadedInputs<'_>,
    io: &Io<'_>,
) -> CliResult<MachineCatalogs> {
    let config = loaded.reader.config();
    config.map_or(Ok(()), |config| config.confine_catalogs(&io.cwd))?;
    let read = |file: &CatalogFile| {
        read_file(file, io).map_err(|error| {
            CliError::input(format!("cannot read the machine catalog {}: {error}", file.name))
        })
    };
    let settings = config.iter().flat_map(|config| &config.file.catalog_capabilities);
    Ok(MachineCatalogs {
        files: files.iter().map(read).collect::<CliResult<_>>()?,
        mappings: settings.map(|setting| setting.mapping.clone()).collect(),
    })
}

fn read_file(file: &CatalogFile, io: &Io<'_>) -> io::Result<MachineCatalog> {
    Confinement::new(&io.cwd).check(&file.path).map_err(io::Error::other)?;
    read_catalog(&file.name, File::open(&file.path)?)
}

/// Compares the catalogs with the profiles of all landscapes.
pub(super) struct CatalogAudit {
    /// In the order of `catalogs.files`.
    files: Vec<CatalogFile>,
    catalogs: Arc<MachineCatalogs>,
    /// Whether the run has all profiles that the settings serve.
    is_whole: bool,
    landscapes: usize,
    recorder: CoverageRecorder,
}

/// What the catalogs verify, and which parts of them and of their settings are ignored.
#[derive(Default)]
pub struct CatalogReport {
    pub coverage: Option<String>,
    pub catalog_problems: Vec<CatalogProblem>,
    pub setting_problems: Vec<ConfigProblem>,
}

impl CatalogAudit {
    fn has_all_profiles(&self, coverage: &CatalogCoverage) -> bool {
        !coverage.is_uncertain && self.is_whole && coverage.has_profiles
    }

    /// Whether `coverage` has every profile that a catalog is meant for.
    fn is_complete_for(&self, file: &CatalogFile, coverage: &CatalogCoverage) -> bool {
        if file.is_configured { self.has_all_profiles(coverage) } else { !coverage.is_uncertain }
    }
}

impl LoadedInputs<'_> {
    /// Returns where the command records the profiles of this landscape, if there are catalogs.
    pub fn coverage_recorder(&self) -> Option<&CoverageRecorder> {
        self.catalog_audit.as_ref().map(|audit| &audit.recorder)
    }

    /// Records what the catalogs say about a landscape.
    pub fn record_catalog_use(&self, snapshot: &Snapshot<'_>) {
        if let Some(recorder) = self.coverage_recorder() {
            recorder.record(snapshot, &self.settings.choice, catalog_mismatch::RULE.name);
        }
    }

    /// Checks the catalogs of `--machine-catalog` against a landscape. `has_effect` is whether the
    /// output can show what they say.
    pub fn audit_catalogs(
        &self,
        snapshot: &Snapshot<'_>,
        has_effect: bool,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        self.record_catalog_use(snapshot);
        if !has_effect && self.finish_audit().is_some() {
            io.complain(
                "warning: --machine-catalog has no effect, because this output says only what \
                 Gardener does",
            );
        }
        self.require_fitting_catalogs()
    }

    /// Returns `None` until every landscape is recorded.
    fn finish_audit(&self) -> Option<(&CatalogAudit, CatalogCoverage)> {
        let audit = self.catalog_audit.as_deref()?;
        let coverage = audit.recorder.coverage();
        (coverage.landscapes >= audit.landscapes).then(|| (audit, coverage.clone()))
    }

    /// Once every landscape is recorded, fails if a catalog describes none of their profiles.
    pub fn require_fitting_catalogs(&self) -> CliResult<()> {
        let Some((audit, coverage)) = self.finish_audit() else {
            return Ok(());
        };
        let unused = audit.files.iter().find(|file| {
            audit.is_complete_for(file, &coverage)
                && !coverage.catalogs.contains(&file.name)
                && coverage.coincidences.iter().all(|(name, _)| *name != file.name)
        });
        unused.map_or(Ok(()), |file| {
            Err(CliError::input(format!(
                "the machine catalog {} fits no profile: no CloudProfile in the input has its \
                 provider or its machine types",
                file.name
            )))
        })
    }

    pub fn review_catalogs(&self) -> CatalogReport {
        let Some((audit, coverage)) = self.finish_audit() else {
            return CatalogReport::default();
        };
        let usage = &coverage.usage;
        let catalogs = audit.files.iter().zip(&audit.catalogs.files);
        let config = self.reader.config();
        let settings = config.iter().flat_map(|config| &config.file.catalog_capabilities);
        let check_catalog = |(file, catalog): (&CatalogFile, &MachineCatalog)| {
            if !coverage.catalogs.contains(&file.name) {
                return Vec::from_iter(coverage.describe_coincidence(&file.name));
            }
            coverage.list_problems(catalog, audit.is_complete_for(file, &coverage))
        };
        CatalogReport {
            coverage: coverage.describe(),
            catalog_problems: catalogs.flat_map(check_catalog).collect(),
            setting_problems: settings
                .flat_map(|setting| usage.check_setting(setting, audit.has_all_profiles(&coverage)))
                .collect(),
        }
    }

    pub(super) fn print_catalog_warnings(&self, report: &CatalogReport, io: &mut Io<'_>) {
        for CatalogProblem { file, line, message } in &report.catalog_problems {
            io.complain(&format!("warning: {file}:{line}: {message}"));
        }
        let Some(config) = self.reader.config() else {
            return;
        };
        for ConfigProblem { span, field, message, .. } in &report.setting_problems {
            let location = config.format_location(*span);
            io.complain(&format!("warning: {location}: {field}: {message}"));
        }
    }

    /// Audits the catalogs for the language server, which builds no snapshot when it loads a folder.
    pub(super) fn audit_folder(&self, io: &mut Io<'_>) -> CliResult<()> {
        let Some(recorder) = self.coverage_recorder() else {
            return Ok(());
        };
        let sources = &self.sources;
        let parse = |inputs: &[InputFile]| {
            let may_have_profile = |input: &InputFile| !sources.get(input.file).has_stored_shoots();
            parse_files(sources, &Vec::from_iter(inputs.iter().copied().filter(may_have_profile)))
        };
        let input = parse(&self.primary);
        let context = parse(&self.context);
        let manifests = Manifests::new(&input, &context);
        let settings = &self.settings;
        recorder.record(
            &manifests.snapshot(sources, &settings.provider_rules),
            &settings.choice,
            catalog_mismatch::RULE.name,
        );
        self.print_catalog_warnings(&self.review_catalogs(), io);
        self.require_fitting_catalogs()
    }
}
