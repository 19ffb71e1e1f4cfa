//! `cpcap match`: finds compatible machine types and images.

pub(in crate::cli) mod args;
mod profiles;

use std::collections::BTreeSet;
use std::io;

use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::analysis::messages::artifacts;
use crate::analysis::resolution::effective_profile::{
    EffectiveProfile, IMAGE_REFERENCE_FIELDS, first_incomplete_field,
};
use crate::analysis::resolution::extension;
use crate::analysis::resolution::parents::ParentIndex;
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Settings;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Sources};
use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::{Matcher, QueriedKind, Query, ResolvedQuery, UnmatchedName};
use crate::gardener::provider::lookup::Catalog;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::input::values::TimeArg;
use crate::input::{input_errors, values};
use crate::output::views::match_::{
    self as view, MatchDisplayOptions, MatchQuery, MatchView, QuietColumns,
};

use args::{MatchArgs, MatchFormat};

/// The profile fields that determine compatibility.
const COMPATIBILITY_FIELDS: &[&str] =
    &["spec.machineCapabilities", "spec.machineImages", "spec.machineTypes"];

pub(in crate::cli) fn run(args: &MatchArgs, io: &mut Io<'_>) -> CliResult {
    let source = profiles::ProfileSource::new(args, io);
    let requirements = parse_worker_requirements(args)?.filter(|_| !args.bastion);
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: source.profiles(),
        with: &args.context.with,
        provider: Some(&args.provider),
        now: args.clock.now,
        per_landscape: args.format == Default::default(),
        subject: CommandSubject::Profiles,
        needs_shoots: false,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Match, args.preview.enabled());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
        show_matches(args, &source, requirements, loaded, snapshot, problems, io)
    })
}

fn show_matches(
    args: &MatchArgs,
    source: &profiles::ProfileSource,
    requirements: Option<WorkerRequirements>,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = snapshot.sources;
    let parents = snapshot.parents();
    let preview = args.preview.enabled();
    let mut selected = select_profiles(args, source, loaded, snapshot, problems, io)?;
    if selected.is_empty() {
        return Ok(Exit::Failure);
    }
    for profile in &selected {
        if let Some(path) = artifacts::unreadable_lookup_field(profile) {
            io.complain(&format!(
                "{}: cannot read {path}; image references are omitted",
                profile.name()
            ));
        }
    }
    selected.iter_mut().for_each(|profile| profile.add(preview));
    let matchers: Vec<Matcher<'_, '_>> = selected
        .iter()
        .map(|profile| Matcher::new(&profile.profile).with_requirements(requirements))
        .collect();
    let query = args.query();
    let resolve_query = |matcher| {
        if args.bastion { ResolvedQuery::default() } else { query.look_up(matcher) }
    };
    let resolved: Vec<ResolvedQuery> = matchers.iter().map(resolve_query).collect();
    let missing = find_unknown_names(&resolved);
    if !missing.is_empty() {
        for missing in &missing {
            io.complain(&describe_unknown_name(missing, &query, &matchers));
        }
        return Ok(Exit::Failure);
    }

    let catalogs: Vec<Option<Catalog<'_, '_>>> =
        selected.iter().map(|profile| image_catalog(profile, requirements, args.bastion)).collect();
    let regions: Vec<Vec<&str>> =
        selected.iter().map(|profile| requested_regions(&args.regions, profile)).collect();
    if let Some(unknown) =
        args.regions.iter().find(|region| !regions.iter().flatten().any(|known| known == region))
    {
        return Err(CliError::input(describe_unknown_region(unknown, &selected)));
    }
    let written: Vec<CloudProfile<'_>> =
        selected.iter().map(|profile| profile.written(parents, sources)).collect();
    let mut views = Vec::new();
    for (((resolved, matcher), (profile, written)), (catalog, regions)) in resolved
        .into_iter()
        .zip(&matchers)
        .zip(selected.iter().zip(&written))
        .zip(catalogs.iter().zip(&regions))
    {
        // Skip profiles that lack one of the requested names.
        if !resolved.missing.is_empty() {
            continue;
        }
        let match_query = MatchQuery {
            asked: query.queried_side(),
            version: query.version(),
            regions,
            in_regions: !args.regions.is_empty(),
            bastion: args.bastion,
            now: loaded.settings.now,
        };
        let lookup = (matcher, catalog.as_ref());
        let file = sources.get(profile.item.file).name();
        let profile = (profile, written);
        views.push(MatchView::new(profile, lookup, resolved, match_query, file));
    }
    if views.is_empty() {
        io.complain(
            "no single profile has all of the requested machine types, images and versions",
        );
        if source.is_implicit() {
            return Ok(Exit::Failure);
        }
    }
    print_matches(args, &query, &views, selected.len() > 1, io)?;
    let is_compatible = views.iter().any(MatchView::any_compatible);
    Ok(Exit::from_findings(!is_compatible))
}

/// Returns the provider's image references as a bastion or a worker pool sees them.
fn image_catalog<'p, 'a>(
    profile: &'p EffectiveProfile<'a>,
    requirements: Option<WorkerRequirements>,
    bastion: bool,
) -> Option<Catalog<'p, 'a>> {
    let catalog = profile.catalog()?;
    Some(match requirements {
        _ if bastion => catalog.for_bastion(),
        Some(requirements) => catalog.for_worker(requirements),
        None => catalog,
    })
}

/// Finds the first unreadable field that the result depends on.
fn find_unreadable_field<'a>(
    profile: &EffectiveProfile<'a>,
    args: &MatchArgs,
    parents: &ParentIndex<'a>,
    sources: &Sources,
) -> Option<(&'a DecodedObject<'a>, FieldPath)> {
    let unreadable_in = |item: &'a DecodedObject<'a>| {
        let provided = parents.provided(item, sources);
        let unread = extension::unreadable_profile_fields(item, provided.as_ref());
        Some((item, first_incomplete_field(item, &unread, COMPATIBILITY_FIELDS)?))
    };
    // Even without image references, `spec.regions` determines machine type availability.
    let in_regions = || {
        let by_artifact = artifacts::unreadable_lookup_field(profile).is_some();
        profile.unsettled(if by_artifact { IMAGE_REFERENCE_FIELDS } else { &["spec.regions"] })
    };
    std::iter::once(profile.item)
        .chain(profile.parent)
        .find_map(unreadable_in)
        .or_else(|| (args.bastion || !args.regions.is_empty()).then(in_regions).flatten())
        .or_else(|| args.bastion.then(|| profile.unsettled(&["spec.bastion"])).flatten())
}

/// Returns the worker pool requirements, or `None` if the preview is disabled.
fn parse_worker_requirements(args: &MatchArgs) -> CliResult<Option<WorkerRequirements>> {
    let flags = [
        (args.secure_boot, "--secure-boot"),
        (args.in_place, "--in-place"),
        (args.gpu.is_some(), "--gpu"),
    ];
    if args.preview.enabled().worker_capabilities {
        let gpu = args.gpu.as_deref().map(WorkerRequirements::gpu);
        return Ok(Some(WorkerRequirements {
            secure_boot: args.secure_boot,
            in_place: args.in_place,
            gpu,
            trusted_launch: false,
        }));
    }
    match flags.into_iter().find(|(is_given, _)| *is_given) {
        Some((_, flag)) => Err(CliError::usage(format!(
            "{flag} is a proposed Gardener feature; enable it with --preview worker-capabilities"
        ))),
        None => Ok(None),
    }
}

fn print_matches(
    args: &MatchArgs,
    query: &Query,
    views: &[MatchView<'_, '_, '_>],
    multiple_profiles: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let options = MatchDisplayOptions {
        color: io.color(io.stdout_terminal, args.display.color),
        width: io.columns(),
        expand: args.expand,
        explain: args.explain,
    };
    let text = match args.format {
        MatchFormat::Human if args.display.quiet => view::quiet(
            views,
            QuietColumns {
                profile: multiple_profiles,
                machine_type: !query.names_one_machine_type(),
            },
        ),
        MatchFormat::Human => {
            io.render(view::render_text(views, options), false, args.display.color)
        }
        MatchFormat::Json => {
            let now = TimeArg::or_now(args.clock.now, io.now);
            return io.print_json(&view::json(views, now, options));
        }
    };
    io.stdout.write_all(text.as_bytes())
}

/// Returns the profile's regions that match `--region`.
fn requested_regions<'p>(requested: &[String], profile: &'p EffectiveProfile<'_>) -> Vec<&'p str> {
    let mut regions = profile.regions();
    regions.retain(|region| requested.is_empty() || requested.iter().any(|name| name == region));
    regions
}

fn describe_unknown_region(region: &str, profiles: &[EffectiveProfile<'_>]) -> String {
    let mut names: Vec<&str> = profiles
        .iter()
        .flat_map(|profile| profile.profile.regions.iter().map(|region| *region.name))
        .collect();
    names.sort_unstable();

    format!("unknown region `{region}`{}", values::format_suggestion(region, names.into_iter()))
}

/// Returns the requested names that none of the profiles has.
fn find_unknown_names(resolved: &[ResolvedQuery]) -> BTreeSet<UnmatchedName> {
    let mut sets = resolved.iter().map(|resolved| resolved.missing.clone());
    let first = sets.next().unwrap_or_default();
    sets.fold(first, |common, next| common.intersection(&next).cloned().collect())
}

fn describe_unknown_name(
    missing: &UnmatchedName,
    query: &Query,
    matchers: &[Matcher<'_, '_>],
) -> String {
    let UnmatchedName { what: kind, text } = missing;
    let label = match kind {
        QueriedKind::MachineType => "machine type",
        QueriedKind::Image => "image",
        QueriedKind::Version => "version",
    };
    let mut names: Vec<&str> = Vec::new();
    for matcher in matchers {
        if *kind != QueriedKind::Version {
            names.extend(matcher.names(*kind));
            continue;
        }
        for image in matcher.profile().machine_images.iter() {
            let versions: Vec<&str> =
                image.versions.iter().map(|version| *version.version()).collect();
            let is_requested = query.images.is_empty()
                || query.images.iter().any(|pattern| pattern.matches(*image.name));
            let lacks_version = query.versions.iter().any(|pattern| {
                pattern.text() == text
                    && pattern.applies_to(*image.name)
                    && pattern.among(&versions).is_empty()
            });
            if is_requested && lacks_version {
                names.extend(versions);
            }
        }
    }

    let lead = if text.contains(['*', '?', '[']) {
        format!("no {label} matches `{text}`")
    } else {
        format!("unknown {label} `{text}`")
    };
    lead + &values::format_suggestion(text, names.into_iter())
}

/// Selects the profiles to query, and reports those that cannot be queried.
fn select_profiles<'a>(
    args: &MatchArgs,
    source: &profiles::ProfileSource,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult<Vec<EffectiveProfile<'a>>> {
    let sources = snapshot.sources;
    let parents = snapshot.parents();
    let settings = Settings { preview: args.preview.enabled(), ..Settings::at(io.now) };
    let decoded = (snapshot, Landscape::empty());
    let selection = source.select(snapshot.input, parents, sources, &loaded.selection);
    let is_cloud_profile =
        |item: &DecodedObject<'_>| matches!(item.body, ObjectSpec::CloudProfile(_));
    if selection.is_err() && !snapshot.input.items.iter().any(is_cloud_profile) {
        problems.explained_files =
            input_errors::print_decoding_errors(decoded, &settings, None, false, io);
    }
    let (mut selected, orphans) = selection?;
    if source.is_implicit() && selected.len() > 1 {
        selected = profiles::narrow_by_query(selected, args, io)?;
    }
    for orphan in orphans {
        problems.report(&Uncertainty::MissingProfile(orphan.item));
    }
    let objects: Vec<&DecodedObject<'_>> = selected
        .iter()
        .flat_map(|profile| std::iter::once(profile.item).chain(profile.parent))
        .collect();
    let files: Vec<FileId> = objects.iter().map(|item| item.file).collect();
    // A profile with a syntax error is still usable if the relevant lists end before the error.
    selected.retain(|profile| {
        let result = match find_unreadable_field(profile, args, parents, sources) {
            Some((item, path)) => Err(Uncertainty::UnreadableField(item, path)),
            None => snapshot.require_unambiguous(profile.item),
        };
        result.inspect_err(|reason| problems.report(reason)).is_ok()
    });
    problems.explained_files = input_errors::print_decoding_errors(
        decoded,
        &settings,
        Some(&files),
        !selected.is_empty(),
        io,
    );
    for item in objects {
        if !problems.explained_files.contains(&item.file) {
            input_errors::print_decoding_error(item, sources, io);
        }
    }
    // The user did not ask about the other files that an implicit search finds.
    if source.is_implicit() {
        problems
            .input
            .retain(|problem| problem.place().is_some_and(|place| files.contains(&place.file)));
    }
    problems.required_files = Some(files);
    Ok(selected)
}
