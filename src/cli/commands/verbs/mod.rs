//! `cpcap verbs`: shows the custom RBAC verbs that NamespacedCloudProfiles require.

pub(in crate::cli) mod args;

use cpcap_analysis::landscape::pairing::{AmbiguousPairing, StoredObjects};
use cpcap_analysis::landscape::parse_files;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::Preview;
use cpcap_gardener::merge;
use cpcap_host::{CliResult, Exit, Io, memory};
use cpcap_input::input_errors;
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_output::json;
use cpcap_output::views::verbs::{self as table, RbacSubject, RequiredVerbs};

use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};

use args::{VerbsArgs, VerbsFormat};

pub(in crate::cli) fn run(args: &VerbsArgs, io: &mut Io<'_>) -> CliResult {
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: &args.profile.profiles,
        old: &args.old,
        per_landscape: args.format == Default::default(),
        memory_factor: memory::INDEX_FACTOR,
        subject: CommandSubject::Profiles,
        needs_shoots: false,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Verbs, Preview::default());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
        show_verbs(args, loaded, snapshot, problems, io)
    })
}

fn show_verbs(
    args: &VerbsArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let old_files = parse_files(sources, &loaded.old);
    let landscape = snapshot.input;
    let stored = Manifests::new(&old_files, &[]).input;
    // The verbs do not depend on the context.
    problems.add_old_objects(&stored, loaded);

    let pairs = StoredObjects::new(landscape, &stored);
    let broken = input_errors::files_with_syntax_problems(&[landscape, &stored]);
    let objects = landscape.items.iter().filter(|item| {
        as_namespaced(item).is_some() && item.document.readable() && loaded.selection.includes(item)
    });
    let mut objects: Vec<_> = objects.collect();
    let has_objects = !objects.is_empty();
    let validated = problems.validate(snapshot, objects.iter().copied(), &loaded.settings);
    objects.retain(|item| {
        let errors = validated.errors_of(item);
        errors.for_sections().inspect(|error| problems.reject_profile(item, error)).is_none()
    });
    let requirements: Vec<RequiredVerbs<'_>> = objects
        .into_iter()
        .map(|item| {
            if let Err(reason) = snapshot.require_unambiguous(item) {
                problems.report(&reason);
            }
            let old = pairs.of(item);
            let mut verbs = merge::verbs(item.raw(), old.map(|old| old.raw()));
            let parent = snapshot.parent_of(item).ok().map(|parent| &parent.profile);
            let stored = old.and_then(|old| old.body.profile());
            verbs.extend(
                item.body
                    .profile()
                    .and_then(|new| merge::Verb::for_limits(item.release(), new, stored, parent)),
            );
            RequiredVerbs {
                item,
                file: sources.get(item.file).name(),
                update: old.is_some(),
                verbs,
            }
        })
        .collect();
    let text = if args.rbac {
        let subjects: Vec<&RbacSubject> =
            args.users.iter().chain(&args.groups).chain(&args.service_accounts).collect();
        table::rbac(&requirements, &args.role_name, &subjects)?
    } else {
        match args.format {
            VerbsFormat::Table => io.render(
                table::render_table(&requirements),
                args.display.quiet,
                args.display.color,
            ),
            VerbsFormat::Json => json::to_pretty_string(&table::json(&requirements))?,
        }
    };
    io.stdout.write_all(text.as_bytes())?;
    io.stdout.flush()?;
    problems.explained_files = input_errors::print_decoding_errors(
        (snapshot, &stored),
        &loaded.settings,
        Some(&broken),
        false,
        io,
    );
    let pairing: Vec<AmbiguousPairing> =
        pairs.ambiguous.iter().map(AmbiguousPairing::new).collect();
    let ambiguous = input_errors::print_ambiguous_pairings(&pairing, sources, io);
    if !has_objects && loaded.failures.is_empty() && broken.is_empty() {
        input_errors::print_missing_namespaced_profile(landscape, io);
    } else if args.rbac && !requirements.is_empty() && text.is_empty() {
        io.complain("no custom verbs are required, so there is nothing to grant");
    }
    Ok(if ambiguous || requirements.is_empty() { Exit::Failure } else { Exit::Success })
}
