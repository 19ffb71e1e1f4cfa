//! Checks the loaded revisions of each landscape, and collects one report.

use std::collections::HashSet;
use std::io;
use std::path::PathBuf;

use cpcap_base::config::Gates;
use cpcap_base::config::file::{CheckPolicy, Configuration};
use cpcap_base::model::time::Time;
use cpcap_base::progress::Step;
use cpcap_base::source::{Source, Sources};
use cpcap_compare::changed_files::{ChangedFile, Definitions};
use cpcap_compare::duplicates::{Duplicates, LandscapeDefinitions};
use cpcap_compare::plan::ServerDryRun;
use cpcap_compare::verdict::LandscapePolicy;
use cpcap_gardener::flavor_map::comparison::EditTrust;
use cpcap_host::paths::identify_path;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::reader::InputReader;
use cpcap_input::runner::{LoadedInputs, Loader, RevisionManifests};
use cpcap_input::settings;
use cpcap_input::settings::server::{configure_server, selected_release};
use cpcap_linter::lint::SearchBudget;
use cpcap_ops::check::add_unsent_files;
use cpcap_ops::check::mistakes::{LandscapeFiles, LandscapeMistakes, compare_landscapes};
use cpcap_ops::check::{CheckRequest, CheckStorage, UnreadFile, check_change};
use cpcap_output::views::check::CheckReport;

use super::args::CheckArgs;

/// Checks the loaded landscapes against one set of exports.
pub(super) struct LandscapeCheck<'a> {
    pub args: &'a CheckArgs,
    pub base_label: &'a str,
    pub base_settings: Option<&'a Configuration>,
    pub changed_files: &'a [ChangedFile],
    pub unread_files: &'a [UnreadFile],
    pub has_json: bool,
}

pub(super) struct CheckResult {
    pub report: CheckReport,
    pub sources: Sources,
    pub now: Time,
    /// Whether a landscape has only objects that Shoots elsewhere refer to, such as bindings.
    pub has_only_dependencies: bool,
}

impl LandscapeCheck<'_> {
    pub(super) fn run(
        &self,
        loader: &Loader<'_>,
        revisions: RevisionManifests,
        io: &mut Io<'_>,
    ) -> CliResult<CheckResult> {
        let args = self.args;
        let reader = &loader.reader;
        let definitions: Vec<_> = revisions
            .landscapes
            .iter()
            .map(|manifests| {
                if manifests.is_removed { Definitions::default() } else { manifests.definitions() }
            })
            .collect();
        let mut landscapes = loader.load_revisions(revisions, io)?;
        if let Some(failure) = landscapes[0].failures.first() {
            return Err(CliError::input(failure.to_string()));
        }
        let now = landscapes[0].settings.now;
        let mut report = CheckReport::new(self.base_label, args.expand, self.has_json);
        report.call = landscapes[0].settings.call.clone();
        let policy = reader.config().map(|config| &config.file.policy);
        let deny = settings::failing_severity(&args.settings, reader.config());
        let all: Vec<_> = landscapes
            .iter()
            .zip(&definitions)
            .map(|(loaded, definitions)| LandscapeDefinitions {
                name: loaded.landscape().unwrap_or_default(),
                definitions,
                sources: &loaded.sources,
            })
            .collect();
        let duplicates: Vec<_> =
            all.iter().map(|landscape| Duplicates::find(*landscape, &all)).collect();
        let mistakes = find_mistakes(&landscapes, policy);
        let mut neighbor_paths = HashSet::new();
        let mut has_only_dependencies = false;
        let client = loader.create_dry_run_client(io);
        let dry_run = args.server_dry_run.then(|| ServerDryRun::new(&client));
        let total = landscapes.len();
        let budget = SearchBudget::default();
        let inputs = landscapes.iter_mut().zip(duplicates).zip(mistakes);
        for (index, ((loaded, duplicates), mistakes)) in inputs.enumerate() {
            let _step = Step::enter_landscape(loaded.landscape(), index, total);
            // What a rejected copy would do to the original is only a consequence of that error.
            loaded.primary.retain(|input| !duplicates.is_rejected(input.file));
            let base_gates = configure_base(args, reader, self.base_settings, loaded);
            let sources = &loaded.sources;
            let request = CheckRequest {
                trust: EditTrust::None,
                sources,
                old: &loaded.old,
                new: &loaded.primary,
                context: &loaded.context,
                base_gates,
                settings: &loaded.settings,
                deny,
                unread_files: self.unread_files,
                dry_run: dry_run.as_ref(),
                coverage: loaded.coverage_recorder(),
                budget: Some(&budget),
            };
            let policy = LandscapePolicy::new(policy, loaded.landscape(), now);
            let mut storage = CheckStorage::default();
            let (comparison, findings) = check_change(request, &mut storage);
            if let Some(results) = &findings.dry_run {
                report.add_dry_run(results);
            }
            has_only_dependencies |= findings.has_only_dependencies;
            let files = findings.list_neighbor_files();
            neighbor_paths.extend(files.map(|file| PathBuf::from(sources.get(file).path())));
            let mut assessment = findings.assess(&comparison, request, policy);
            if dry_run.is_some() {
                add_unsent_files(&mut assessment, self.unread_files);
            }
            assessment.add_duplicates(duplicates);
            mistakes.add_to(&mut assessment, request);
            report.add_landscape(&assessment, sources)?;
        }
        let mut files = self.changed_files.to_vec();
        for file in &mut files {
            if neighbor_paths.contains(&identify_path(&io.cwd, &file.path)) {
                file.mark_as_neighbor();
            }
        }
        report.add_changed_files(files);
        let sources = add_catalog_report(landscapes.swap_remove(0), &mut report)?;
        Ok(CheckResult { report, sources, now, has_only_dependencies })
    }

    /// Runs without warnings, and returns a result that fails. The change may repair an export that
    /// is unusable in the base, so that is no failure.
    pub(super) fn find_failure(
        &self,
        loader: &Loader<'_>,
        revisions: RevisionManifests,
        io: &Io<'_>,
    ) -> Option<CheckResult> {
        let mut silent = Io {
            stdin: &mut io::empty(),
            stdout: &mut io::sink(),
            stderr: &mut io::sink(),
            env: io.env,
            cwd: io.cwd.clone(),
            now: io.now,
            stdout_terminal: false,
            stderr_terminal: false,
            width: None,
        };
        let result = self.run(loader, revisions, &mut silent).ok()?;
        (result.report.summary.exit_code() != 0).then_some(result)
    }
}

/// Returns the sources that the findings of `report` refer to.
fn add_catalog_report(loaded: LoadedInputs<'_>, report: &mut CheckReport) -> CliResult<Sources> {
    loaded.require_fitting_catalogs()?;
    let catalogs = loaded.review_catalogs();
    let mut sources = loaded.sources;
    report.catalog_coverage = catalogs.coverage;
    for problem in catalogs.catalog_problems {
        report.add_catalog_problem(problem, &mut sources);
    }
    if let Some(config) = loaded.reader.config()
        && !catalogs.setting_problems.is_empty()
    {
        let file = sources.add(Source::new(config.name(), config.text()));
        for problem in &catalogs.setting_problems {
            report.add_ineffective_setting(problem, file, &sources);
        }
    }
    Ok(sources)
}

/// Returns the feature gates of the base revision, and records its release and its gates for
/// Shoots if they differ.
fn configure_base(
    args: &CheckArgs,
    reader: &InputReader<'_>,
    base_config: Option<&Configuration>,
    loaded: &mut LoadedInputs<'_>,
) -> Gates {
    let reader = base_config.map_or_else(|| reader.clone(), |config| reader.with_config(config));
    let reader = reader.for_landscape(loaded.landscape());
    let flags = &args.settings.gates;
    let inputs = [&loaded.old[..], &loaded.context].concat();
    let mut sources = loaded.sources.clone();
    let base = configure_server(flags, reader.config(), &inputs, &mut sources);
    let release = match base {
        Ok(_) => sources.deployment().release,
        Err(_) => selected_release(flags, reader.config()),
    };
    let deployment = loaded.sources.deployment_mut();
    deployment.previous_release = (release != deployment.release).then_some(release);
    let shoot_gates = sources.deployment().shoot_gates();
    deployment.previous_gates = (shoot_gates != deployment.shoot_gates()).then_some(shoot_gates);
    base.map_or(loaded.settings.gates, |(gates, _)| gates)
}

fn find_mistakes(
    landscapes: &[LoadedInputs<'_>],
    policy: Option<&CheckPolicy>,
) -> Vec<LandscapeMistakes> {
    let files = landscapes.iter().map(|loaded| LandscapeFiles {
        name: loaded.landscape().unwrap_or_default(),
        sources: &loaded.sources,
        old: &loaded.old,
        new: &loaded.primary,
        settings: &loaded.settings,
    });
    let stages = policy.iter().flat_map(|policy| &policy.promotion_order);
    let order: Vec<_> = stages.map(|stage| stage.as_str()).collect();
    compare_landscapes(&files.collect::<Vec<_>>(), &order)
}
