//! `cpcap check`: the pre-merge check of a branch.

pub(in crate::cli) mod args;
mod output;

use std::path::Path;

use crate::base::config::Gates;
use crate::base::config::file::{Configuration, NAME};
use crate::base::source::GapEffect;
use crate::cli::destination::resolve_destinations;
use crate::cli::landscapes::Workspace;
use crate::cli::paths::normalize_path;
use crate::cli::reader::InputReader;
use crate::cli::repository::{Confinement, FileTree, Repository, find_base};
use crate::cli::runner::{InputRequest, LoadedInputs, Loader, RevisionManifests};
use crate::cli::settings::server::{configure_server, selected_release};
use crate::cli::{CliError, CliResult, Exit, Io, baseline, memory, settings};
use crate::ops::assessment::LandscapePolicy;
use crate::ops::check::policy::describe_config_changes;
use crate::ops::check::{CheckRequest, check_change};
use crate::output::views::check::CheckReport;

use args::{CheckArgs, CheckFormat};

pub(in crate::cli) fn run(args: &CheckArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = resolve_destinations(&args.format, args.output.clone(), io)?;
    let request = InputRequest {
        apply: args.apply,
        validates_files: true,
        now: args.clock.now,
        memory_factor: memory::LINT_FACTOR,
        ..InputRequest::new(&args.input, &[]).with_rules(&args.settings)
    };
    let loader = Loader::new(&request, io)?;
    let (reader, cwd) = (&loader.reader, io.cwd.clone());
    let repository = Repository::discover(&cwd)?;
    reject_external_paths(reader, &repository.root)?;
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
    revisions.context = workspace.take_context(&mut revisions.context_paths, &cwd)?;
    let outputs = destinations.iter().flat_map(|output| &output.file);
    workspace.ignore_files(args.settings.context.with.iter().chain(outputs), &cwd);
    workspace.note_newer_commits(revision.newer_commits);
    revisions.landscapes = workspace.load_rendered(&[String::new()])?;
    let review = workspace.review_change(&revisions.landscapes);
    let base_config = workspace.base_config.take();
    output::reject_overwriting_inputs(&destinations, &old, &cwd)?;
    let mut landscapes = loader.load_revisions(revisions, io)?;
    if let Some(failure) = landscapes[0].failures.first() {
        return Err(CliError::input(failure.to_string()));
    }
    let now = landscapes[0].settings.now;

    let has_json = destinations
        .iter()
        .any(|destination| matches!(destination.format, CheckFormat::Json | CheckFormat::Html));
    let mut report = CheckReport::new(&base.label, args.expand, has_json);
    let policy = reader.config().map(|config| &config.file.policy);
    let deny = settings::failing_severity(&args.settings, reader.config());
    let base_settings = base_config.as_ref().filter(|(_, text)| !text.is_empty());
    // One of several landscapes may be empty, and a source that does not render may have objects.
    let mut has_input = args.input.landscapes.landscape.is_some() && reader.landscapes().len() > 1;
    for loaded in &mut landscapes {
        let base_settings = base_settings.map(|(config, _)| config);
        let base_gates = configure_base(args, reader, base_settings, loaded);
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
            let diff = &comparison.diff;
            has_input |= lint.objects > 0
                || diff.has_objects
                || !diff.unreadable.is_empty()
                || sources.gaps.iter().any(|gap| gap.effect != GapEffect::Note);
            report.add_landscape(&lint.assess(comparison, sources, policy), sources)
        })?;
    }
    if !has_input {
        return Err(nothing_to_check(
            landscapes[0].landscape().filter(|_| landscapes.len() == 1),
        ));
    }
    let mut sources = landscapes.swap_remove(0).sources;
    report.files = review.files;
    for change in review.policy_changes {
        report.add_policy_change(&change.file, change.description, &mut sources);
    }
    if let Some((_, old_text)) = &base_config {
        let (name, new_text) = reader
            .config()
            .map_or((NAME, ""), |config| (config.name(), config.text()));
        for change in describe_config_changes(old_text, new_text) {
            report.add_policy_change(name, change, &mut sources);
        }
    }
    let in_tree = |path: &Path| new.locate(path, &cwd);
    if let Some(path) = baseline::configured_path(&args.settings, reader.config(), &cwd)
        && in_tree(&path).is_some_and(|path| !old.is_unchanged(&new, &path))
    {
        let message = "the baseline of accepted findings changed".to_owned();
        report.add_policy_change(&path.to_string_lossy(), message, &mut sources);
    }
    for path in reader.exports().paths() {
        if in_tree(path).is_some_and(|path| old.contains(&path) && !old.is_unchanged(&new, &path)) {
            let name = settings::relative_path(&cwd, path);
            let message = "the committed export of the live objects changed".to_owned();
            report.add_policy_change(&name.to_string_lossy(), message, &mut sources);
        }
    }
    output::write_report(args, &destinations, (&report, &sources), now, io)?;
    Ok(Exit::from_findings(report.summary.exit_code() != 0))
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

fn nothing_to_check(landscape: Option<&str>) -> CliError {
    let scope = landscape.map_or_else(
        || "the repository".to_owned(),
        |name| format!("landscape `{name}`"),
    );
    CliError::input(format!(
        "nothing to check: {scope} has no CloudProfile, NamespacedCloudProfile or Shoot"
    ))
}

/// A pull request controls the configuration file, so it must not pull outside files into a report.
fn reject_external_paths(reader: &InputReader<'_>, root: &Path) -> CliResult<()> {
    let Some(config) = reader
        .config()
        .filter(|config| normalize_path(&config.dir).starts_with(root))
    else {
        return Ok(());
    };
    let file = &config.file;
    for path in file
        .with
        .iter()
        .chain(&file.baseline)
        .chain(config.stored_paths())
    {
        Confinement::at(root)
            .require_inside(&config.dir.join(&path.value))
            .map_err(|error| {
                CliError::Config(format!(
                    "{}: cannot read `{}`: {error}",
                    config.name(),
                    path.value
                ))
            })?;
    }
    Ok(())
}
