//! `cpcap check`: the pre-merge check of a branch.

pub(in crate::cli) mod args;
mod output;

use std::path::{Path, PathBuf};

use crate::analysis::landscape::InputFile;
use crate::base::config::file::NAME;
use crate::base::config::{Gates, Settings};
use crate::base::source::Sources;
use crate::cli::destination::resolve_destinations;
use crate::cli::landscapes::{LandscapeManifests, Workspace, require_one_landscape};
use crate::cli::paths::normalize_path;
use crate::cli::reader::InputReader;
use crate::cli::repository::{Confinement, FileTree, Repository, find_base};
use crate::cli::settings::server::configure_server;
use crate::cli::values::TimeArg;
use crate::cli::{CliError, CliResult, Exit, Io, baseline, input_errors, settings};
use crate::ops::assessment::LandscapePolicy;
use crate::ops::check::policy::describe_config_changes;
use crate::ops::check::{CheckRequest, check_change};
use crate::output::views::check::CheckReport;

use args::{CheckArgs, CheckFormat};

pub(in crate::cli) fn run(args: &CheckArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = resolve_destinations(&args.format, args.output.clone(), io)?;
    let (reader, cwd) = (InputReader::new(&args.input, io)?, io.cwd.clone());
    let repository = Repository::discover(&cwd)?;
    reject_external_paths(&reader, &repository.root)?;
    let revision = find_base(&repository, args.base.as_deref(), io)?;
    let base = revision.commit;
    let old = FileTree::from_commit(&repository, &base, args.input.max_file_size)?;
    let new = FileTree::from_work_tree(&repository, args.input.max_file_size)?;

    let mut sources = Sources::default();
    let mut with = reader.configured_context_paths(&cwd);
    let mut workspace = Workspace::new((Some(&old), &new), &cwd, &reader, &mut sources, io);
    let mut context = workspace.take_context(&mut with, &cwd)?;
    let outputs = destinations.iter().flat_map(|output| &output.file);
    let named = args.apply.stored.iter().chain(&args.settings.context.with);
    workspace.ignore_files(named.chain(outputs), &cwd);
    workspace.note_newer_commits(revision.newer_commits);
    let landscapes = workspace.load_rendered(&[String::new()])?;
    let base_config = workspace.base_config.take();
    if !args.apply.stored.is_empty() {
        require_one_landscape(landscapes.iter().map(LandscapeManifests::name), "--stored")?;
    }
    output::reject_overwriting_inputs(&destinations, &old, &cwd)?;
    context.extend(read_context(args, with, &reader, &mut sources, io)?);
    let manifests: Vec<InputFile> = landscapes
        .iter()
        .flat_map(|landscape| &landscape.new)
        .copied()
        .collect();
    let rules = rule_settings(args, &reader, &manifests, &mut sources, io)?;

    let has_json = destinations
        .iter()
        .any(|destination| matches!(destination.format, CheckFormat::Json | CheckFormat::Html));
    let mut report = CheckReport::new(&base.label, args.expand, has_json);
    let policy = reader
        .config()
        .map(|config| config.file.policy.clone())
        .unwrap_or_default();
    let deny = settings::failing_severity(&args.settings, reader.config());
    for landscape in &landscapes {
        let context = landscape.additional_context(&context, &sources);
        let base_reader = base_config
            .as_ref()
            .filter(|(_, text)| !text.is_empty())
            .map(|(config, _)| reader.with_config(config));
        let readers = [base_reader.as_ref().unwrap_or(&reader), &reader];
        let (base_gates, settings) = configure_landscape(
            args,
            readers,
            (landscape, &context),
            &rules,
            &mut sources,
            io,
        )?;
        sources.gaps.clone_from(&landscape.gaps);
        let request = CheckRequest {
            sources: &sources,
            old: &landscape.old,
            new: &landscape.new,
            context: &context,
            base_gates,
            settings: &settings,
            deny,
        };
        let policy = LandscapePolicy {
            policy: &policy,
            landscape: landscape.name(),
            now: rules.now,
        };
        check_change(request, |comparison, lint| {
            let diff = &comparison.diff;
            let is_empty =
                !diff.has_objects && diff.unchecked.is_empty() && diff.unreadable.is_empty();
            if lint.objects == 0 && is_empty {
                return Err(nothing_to_check(landscape.name()));
            }
            Ok(report.add_landscape(&lint.assess(comparison, policy), &sources)?)
        })?;
    }
    if let Some((_, old_text)) = &base_config {
        report_config_changes(old_text, &reader, &mut report, &mut sources);
    }
    if let Some(path) = baseline::configured_path(&args.settings, reader.config(), &cwd)
        && new
            .relative_path(&normalize_path(&cwd.join(&path)))
            .is_some_and(|path| !old.is_unchanged(&new, &path))
    {
        report.add_policy_change(
            &path.to_string_lossy(),
            "the baseline of accepted findings changed".to_owned(),
            &mut sources,
        );
    }
    output::write_report(args, &destinations, (&report, &sources), rules.now, io)?;
    Ok(if report.summary.exit_code() == 0 {
        Exit::Success
    } else {
        Exit::Findings
    })
}

/// Selects a landscape's release in `sources`. Returns the gates of the base and the new settings.
fn configure_landscape(
    args: &CheckArgs,
    readers: [&InputReader<'_>; 2],
    (landscape, context): (&LandscapeManifests, &[InputFile]),
    rules: &Settings,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<(Gates, Settings)> {
    let [old, new] = readers.map(|reader| reader.for_landscape(landscape.name()));
    let flags = &args.settings.gates;
    let base = configure_server(
        flags,
        old.config(),
        &[&landscape.old[..], context].concat(),
        sources,
    )
    .ok();
    let base_release = settings::server::selected_release(flags, old.config());
    let server = new.server_settings(
        flags,
        &args.settings.provider,
        rules.now,
        (&[&landscape.new[..], context].concat(), &mut *sources),
        io,
    )?;
    let deployment = sources.deployment_mut();
    deployment.previous_release = (base_release != deployment.release).then_some(base_release);
    let settings = Settings {
        gates: server.gates,
        provider_rules: server.provider_rules,
        ..rules.clone()
    };
    Ok((base.map_or(settings.gates, |(gates, _)| gates), settings))
}

/// Reads the files of `with`, `--with` and `--stored`.
fn read_context(
    args: &CheckArgs,
    mut with: Vec<PathBuf>,
    reader: &InputReader<'_>,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<Vec<InputFile>> {
    with.extend_from_slice(&args.settings.context.with);
    let (mut context, failures) = reader.read_context(&with, sources, io);
    if let Some(failure) = failures.first() {
        return Err(CliError::input(input_errors::of_failure(failure)));
    }
    context.extend(reader.configure_apply(args.apply.mode, &args.apply.stored, sources, io)?);
    Ok(context)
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

fn report_config_changes(
    old_text: &str,
    reader: &InputReader<'_>,
    report: &mut CheckReport,
    sources: &mut Sources,
) {
    let new_text = reader
        .config()
        .and_then(|config| config.sources.iter().next())
        .map_or("", |(_, source)| source.text());
    for change in describe_config_changes(old_text, new_text) {
        report.add_policy_change(
            reader.config().map_or(NAME, |config| config.name()),
            change,
            sources,
        );
    }
}

/// A pull request controls the configuration file, so it must not pull outside files into a report.
fn reject_external_paths(reader: &InputReader<'_>, root: &Path) -> CliResult<()> {
    let Some(config) = reader
        .config()
        .filter(|config| normalize_path(&config.dir).starts_with(root))
    else {
        return Ok(());
    };
    for path in config.file.with.iter().chain(&config.file.baseline) {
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

/// Returns the settings that all landscapes share: the time, rule selection and the baseline.
fn rule_settings(
    args: &CheckArgs,
    reader: &InputReader<'_>,
    manifests: &[InputFile],
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<Settings> {
    let (rules, config) = (&args.settings, reader.config());
    let path = baseline::configured_path(rules, config, &io.cwd);
    Ok(Settings {
        choice: settings::build_rule_selection(rules, config, manifests, sources, &io.cwd),
        level: settings::minimum_severity(rules, config),
        silences: true,
        baseline: path
            .map(|path| baseline::load(&path, manifests, args.input.max_file_size, sources, io))
            .transpose()?,
        ..Settings::at(TimeArg::or_now(args.clock.now, io.now))
    })
}
