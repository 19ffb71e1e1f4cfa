//! `cpcap check`: the pre-merge check of a branch.

pub(in crate::cli) mod args;
mod exports;
mod output;

use std::io;

use crate::base::config::Gates;
use crate::base::config::file::{Configuration, LandscapeConfig, NAME};
use crate::base::model::time::Time;
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;
use crate::cli::destination::resolve_destinations;
use crate::host::{CliError, CliResult, Exit, Io, memory};
use crate::ops::assessment::LandscapePolicy;
use crate::ops::changed_files::{Definitions, PolicyChange};
use crate::ops::check::policy::describe_config_changes;
use crate::ops::check::{CheckRequest, check_change};
use crate::ops::duplicates::{Duplicates, LandscapeDefinitions};
use crate::output::views::check::CheckReport;
use crate::sources::landscapes::Workspace;
use crate::sources::reader::InputReader;
use crate::sources::repository::{FileTree, Repository, find_base};
use crate::sources::runner::{InputRequest, LoadedInputs, Loader, RevisionManifests};
use crate::sources::settings::server::{configure_server, selected_release};
use crate::sources::{baseline, settings};

use args::{CheckArgs, CheckFormat};
use exports::{ExportChange, ExportComparison};

pub(in crate::cli) fn run(args: &CheckArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = resolve_destinations(&args.format, args.output.clone(), io)?;
    let request = InputRequest {
        apply: args.apply,
        validates_files: true,
        now: args.clock.now,
        memory_factor: memory::LINT_FACTOR,
        ..InputRequest::new(&args.input, &[]).with_rules(&args.settings)
    };
    let mut loader = Loader::new(&request, io)?;
    let (reader, cwd) = (&loader.reader.clone(), io.cwd.clone());
    let repository = Repository::discover(&cwd)?;
    let revision = find_base(&repository, args.base.as_deref(), io)?;
    let base = revision.commit;
    let old = FileTree::from_commit(&repository, &base, args.input.max_file_size)?;
    let new = FileTree::from_work_tree(&repository, args.input.max_file_size)?;
    loader.ensure_memory_for(&new)?;

    let mut revisions = RevisionManifests {
        context_paths: reader.configured_context_paths(&cwd),
        are_complete: true,
        ..RevisionManifests::default()
    };
    let trees = (Some(&old), &new);
    let mut workspace = Workspace::new(trees, &cwd, reader, &mut revisions.sources, io);
    let plan = reader.exports();
    let deleted = ExportComparison::new(&old, &new, plan, &workspace, &cwd).list_deleted();
    workspace.ignore_paths(deleted);
    revisions.context = workspace.take_context(&mut revisions.context_paths, &cwd)?;
    let outputs = destinations.iter().flat_map(|output| &output.file);
    workspace.ignore_files(args.settings.context.with.iter().chain(outputs), &cwd);
    workspace.note_newer_commits(revision.newer_commits);
    revisions.landscapes = workspace.load_rendered(&[String::new()])?;
    let mut review = workspace.review_change(&mut revisions.landscapes);
    // Loading has paired the renamed landscapes, whose exports are compared too.
    let exports = ExportComparison::new(&old, &new, plan, &workspace, &cwd);
    let ExportChange {
        policy_changes: export_changes,
        base_requests,
    } = exports.compare();
    if let Some((config, _)) = &workspace.base_config {
        for landscape in &config.landscapes {
            let mut loaded = revisions.landscapes.iter();
            if loaded.any(|loaded| loaded.is_removed && loaded.name() == Some(&landscape.name)) {
                restore_landscape(&mut loader.reader, landscape, &exports);
            }
        }
    }
    let base_config = workspace.base_config.take();
    output::reject_overwriting_inputs(&destinations, &old, &cwd)?;

    let config_name = reader.config().map_or(NAME, |config| config.name());
    let mut add_policy_change = |file: &str, description: String| {
        let file = file.to_owned();
        review
            .policy_changes
            .push(PolicyChange { file, description });
    };
    if let Some((_, old_text)) = &base_config {
        let new_text = reader.config().map_or("", |config| config.text());
        for change in describe_config_changes(old_text, new_text) {
            add_policy_change(config_name, change);
        }
    }
    if let Some(path) = baseline::configured_path(&args.settings, reader.config(), &cwd)
        && new
            .locate(&path, &cwd)
            .is_some_and(|path| !old.is_unchanged(&new, &path))
    {
        let message = "the baseline of accepted findings changed".to_owned();
        add_policy_change(&path.to_string_lossy(), message);
    }
    let export_name = export_changes
        .first()
        .map_or(config_name, |change| &change.file)
        .to_owned();
    for change in export_changes {
        add_policy_change(&change.file, change.description);
    }

    let base_settings = base_config.as_ref().filter(|(_, text)| !text.is_empty());
    let check = LandscapeCheck {
        args,
        base_label: &base.label,
        base_settings: base_settings.map(|(config, _)| config),
        has_json: destinations
            .iter()
            .any(|destination| matches!(destination.format, CheckFormat::Json | CheckFormat::Html)),
    };
    let repetition = base_requests.map(|requests| (requests, revisions.clone()));
    let mut result = check.run(&loader, revisions, io)?;
    // An edited export must not be the reason why the objects of the same change pass.
    if let Some((mut requests, revisions)) = repetition
        && result.report.summary.exit_code() == 0
        && revisions
            .landscapes
            .iter()
            .any(|landscape| landscape.old != landscape.new)
    {
        let landscapes = loader.reader.landscapes();
        let is_known = |name: &String| landscapes.iter().any(|landscape| landscape.name == *name);
        requests.retain(|request| request.landscape.as_ref().is_none_or(is_known));
        loader.reader.exports_mut().requests = requests;
        if let Some(failed) = check.find_failure(&loader, revisions, io) {
            result = failed;
            let message = format!(
                "the change fails with the exports of {}, which this report uses; update them in a \
                 separate change first",
                base.label
            );
            add_policy_change(&export_name, message);
        }
    }

    let CheckResult {
        mut report,
        mut sources,
        now,
    } = result;
    report.files = review.files;
    for change in review.policy_changes {
        report.add_policy_change(&change.file, change.description, &mut sources);
    }
    output::write_report(args, &destinations, (&report, &sources), now, io)?;
    Ok(Exit::from_findings(report.summary.exit_code() != 0))
}

/// Adds the settings and exports that the base has for a removed landscape.
fn restore_landscape(
    reader: &mut InputReader<'_>,
    landscape: &LandscapeConfig,
    exports: &ExportComparison<'_>,
) {
    let Some(mut config) = reader.config().map(|config| config.file.clone()) else {
        return;
    };
    config.landscapes.push(landscape.clone());
    *reader = reader.with_config(&config);
    let requests = &mut reader.exports_mut().requests;
    requests.extend(exports.list_former(&landscape.name));
    requests.stable_sort_by_key(|request| request.precedence);
}

/// Checks the loaded landscapes against one set of exports.
struct LandscapeCheck<'a> {
    args: &'a CheckArgs,
    base_label: &'a str,
    base_settings: Option<&'a Configuration>,
    has_json: bool,
}

struct CheckResult {
    report: CheckReport,
    sources: Sources,
    now: Time,
}

impl LandscapeCheck<'_> {
    fn run(
        &self,
        loader: &Loader<'_>,
        revisions: RevisionManifests,
        io: &mut Io<'_>,
    ) -> CliResult<CheckResult> {
        let (args, reader) = (self.args, &loader.reader);
        let manifests = revisions.landscapes.iter();
        let definitions: Vec<_> = manifests
            .map(|manifests| match manifests.is_removed {
                true => Definitions::default(),
                false => manifests.definitions(),
            })
            .collect();
        let mut landscapes = loader.load_revisions(revisions, io)?;
        if let Some(failure) = landscapes[0].failures.first() {
            return Err(CliError::input(failure.to_string()));
        }
        let now = landscapes[0].settings.now;
        let mut report = CheckReport::new(self.base_label, args.expand, self.has_json);
        let policy = reader.config().map(|config| &config.file.policy);
        let deny = settings::failing_severity(&args.settings, reader.config());
        let all: Vec<_> = (landscapes.iter().zip(&definitions))
            .map(|(loaded, definitions)| LandscapeDefinitions {
                name: loaded.landscape().unwrap_or_default(),
                definitions,
                sources: &loaded.sources,
            })
            .collect();
        let duplicates: Vec<_> = all.iter().map(|own| Duplicates::find(*own, &all)).collect();
        for (loaded, duplicates) in landscapes.iter_mut().zip(duplicates) {
            // What a rejected copy would do to the original is only a consequence of that error.
            loaded
                .primary
                .retain(|input| !duplicates.is_rejected(input.file));
            let base_gates = configure_base(args, reader, self.base_settings, loaded);
            let sources = &loaded.sources;
            let request = CheckRequest {
                sources,
                old: &loaded.old,
                new: &loaded.primary,
                context: &loaded.context,
                base_gates,
                settings: &loaded.settings,
                deny,
            };
            let policy = LandscapePolicy::new(policy, loaded.landscape(), now);
            check_change(request, |comparison, lint| {
                let mut assessment = lint.assess(comparison, sources, policy);
                assessment.add_duplicates(duplicates);
                report.add_landscape(&assessment, sources)
            })?;
        }
        let sources = landscapes.swap_remove(0).sources;
        Ok(CheckResult {
            report,
            sources,
            now,
        })
    }

    /// Runs without warnings, and returns a result that fails. The change may repair an export that
    /// is unusable in the base, so that is no failure.
    fn find_failure(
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

/// Returns the feature gates of the base revision, and records its release if that differs.
fn configure_base(
    args: &CheckArgs,
    reader: &InputReader<'_>,
    base_config: Option<&Configuration>,
    loaded: &mut LoadedInputs<'_>,
) -> Gates {
    let reader = base_config.map_or_else(|| reader.clone(), |config| reader.with_config(config));
    let (reader, flags) = (
        reader.for_landscape(loaded.landscape()),
        &args.settings.gates,
    );
    let inputs = [&loaded.old[..], &loaded.context].concat();
    let base = configure_server(flags, reader.config(), &inputs, &mut loaded.sources.clone());
    let release = selected_release(flags, reader.config());
    let deployment = loaded.sources.deployment_mut();
    deployment.previous_release = (release != deployment.release).then_some(release);
    base.map_or(loaded.settings.gates, |(gates, _)| gates)
}
