//! `cpcap render`: merges NamespacedCloudProfiles with their parents.

pub(in crate::cli) mod args;

use std::collections::BTreeMap;
use std::io;

use cpcap_analysis::landscape::pairing::{ObjectId, StoredObjects};
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::messages;
use cpcap_analysis::resolution::effective_profile::ProfileObjects;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::resolution::rendered::{
    ProviderConfigMerge, RenderError, RenderedProfile, render_sharing,
};
use cpcap_analysis::{Manifests, Snapshot, Uncertainty};
use cpcap_base::config::Preview;
use cpcap_base::config::Settings;
use cpcap_base::finding::{Finding, Origin, Severity, Subject};
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::spelling;
use cpcap_base::progress::{Count, Step};
use cpcap_base::source::FileId;
use cpcap_base::yaml::NodeId;
use cpcap_gardener::merge::DroppedVersions;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::input_errors;
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_linter::lint::{LintOutcome, LintRequest, describe_uncertainty};
use cpcap_output::findings::rendered::{self as report, RenderOutput};
use cpcap_output::shared_values::{DataFormat, SharedValues};
use cpcap_output::views::render;

use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};

use args::{RenderArgs, RenderFormat};

pub(in crate::cli) fn run(args: &RenderArgs, io: &mut Io<'_>) -> CliResult {
    if args.provenance && args.format == RenderFormat::Json {
        return Err(CliError::usage(
            "--provenance requires YAML output, because JSON has no comments",
        ));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        old: &args.old,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        subject: CommandSubject::Profiles,
        needs_shoots: false,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Render, Preview::default());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
        render_profiles(args, loaded, snapshot, problems, io)
    })
}

fn render_profiles(
    args: &RenderArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let old_files = parse_files(sources, &loaded.old);
    let landscape = snapshot.input;
    let stored = Manifests::new(&old_files, &[]).input;
    // A broken context file matters only if it hides a parent, which is reported separately.
    problems.add_old_objects(&stored, loaded);

    let settings = Settings { operation: args.operation.into(), ..loaded.settings.clone() };
    let pairs = StoredObjects::new(landscape, &stored);
    let outcome = LintRequest::new(sources, landscape.files(), snapshot.context.files(), &settings)
        .updating(stored.files())
        .run();
    let rejection_counts = count_rejections(&outcome);
    let mut has_ambiguous_parent = false;
    let mut rendered = Vec::new();
    let mut missing_parents = Vec::new();
    let inherited = SharedValues::new(match args.format {
        RenderFormat::Yaml => DataFormat::Yaml,
        RenderFormat::Json => DataFormat::Json,
    });
    // An unparsable file may contain a NamespacedCloudProfile.
    let mut unreadable: Vec<FileId> =
        input_errors::files_with_syntax_problems(&[landscape, &stored]);
    let selected = landscape.items.iter().filter(|item| loaded.selection.includes(item));
    let children: Vec<_> = selected.filter_map(|item| Some((item, as_namespaced(item)?))).collect();
    let step = Step::start("merging profiles");
    for (index, &(item, child)) in children.iter().enumerate() {
        step.set_count(Count::Of(index + 1, children.len()));
        if let Err(reason) = snapshot.require_unambiguous(item) {
            problems.report(&reason);
            has_ambiguous_parent = true;
            continue;
        }
        let old = pairs.of(item).and_then(as_namespaced);
        let result = render_sharing(
            (item, child),
            old,
            snapshot.parents(),
            sources,
            &settings,
            &|parent, node, encode| inherited.refer_to((parent.object_id(), node), encode),
        );
        match result {
            Ok(mut profile) => {
                print_profile(args, &mut profile, &inherited, rendered.is_empty(), loaded, io)?;
                let errors = rejection_counts.get(&(item.file, (**item.subject()).clone()));
                rendered.push(RenderedObject {
                    objects: ProfileObjects { item, parent: Some(profile.parent.item) },
                    notes: list_notes(&profile, loaded, args.diff),
                    errors: errors.copied().unwrap_or_default(),
                });
            }
            Err(RenderError::BreaksOff(file)) => unreadable.push(file),
            Err(RenderError::NoParent) => {
                missing_parents.push(describe_missing_parent(item, child, snapshot));
            }
        }
    }
    io.stdout.flush()?;
    for object in &rendered {
        print_diagnostics(object, loaded, args, io);
    }
    let exit = Exit::from_findings(rendered.iter().any(RenderedObject::is_rejected));
    let ambiguous = input_errors::print_ambiguous_pairings(&outcome.ambiguous, sources, io);
    let mut failed = ambiguous
        || has_ambiguous_parent
        || !loaded.failures.is_empty()
        || !missing_parents.is_empty()
        || !unreadable.is_empty();
    // A syntax error in the context may explain a missing parent.
    if !missing_parents.is_empty() {
        unreadable.extend(input_errors::files_with_syntax_problems(&[snapshot.context]));
    }
    problems.explained_files = input_errors::print_decoding_errors(
        (snapshot, &stored),
        &settings,
        Some(&unreadable),
        false,
        io,
    );
    missing_parents.iter().for_each(|message| io.complain(message));
    if rendered.is_empty() && !failed {
        input_errors::print_missing_namespaced_profile(landscape, io);
        if landscape.items.iter().any(|item| item.object.kind == ObjectKind::CloudProfile) {
            io.print_detail(&format!(
                "help: `render` merges a project's profile into its parent. {} shows what a \
                 CloudProfile offers, and `helm template` or `kustomize build` prints its manifest",
                loaded.settings.call.advise("table")
            ));
        }
        failed = true;
    }
    Ok(if failed { Exit::Failure } else { exit })
}

/// Counts the API server errors of each object.
fn count_rejections(outcome: &LintOutcome) -> BTreeMap<(FileId, Subject), usize> {
    let mut rejection_counts = BTreeMap::new();
    // cpcap's own rules do not cause a rejection, and the API server stops at the first failing
    // validation stage.
    let rejects = |finding: &&Finding| {
        !finding.afterwards
            && matches!(
                finding.origin,
                Origin::Decode | Origin::Static | Origin::Admission | Origin::Provider
            )
    };
    for finding in outcome
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Error)
        .filter(rejects)
    {
        *rejection_counts.entry((finding.place.file, (*finding.subject).clone())).or_default() += 1;
    }
    rejection_counts
}

/// What remains to be said about a profile once it is printed.
struct RenderedObject<'a> {
    /// The profile and its parent.
    objects: ProfileObjects<'a>,
    notes: Vec<String>,
    /// The number of errors that the API server would report.
    errors: usize,
}

impl RenderedObject<'_> {
    fn is_rejected(&self) -> bool {
        self.errors > 0 || self.objects.parent.is_some_and(|parent| !parent.shape.is_empty())
    }
}

fn describe_missing_parent(
    item: &DecodedObject<'_>,
    child: &NamespacedCloudProfile<'_>,
    snapshot: &Snapshot<'_>,
) -> String {
    let objects = snapshot.input.items.iter().chain(&snapshot.context.items);
    let names = objects
        .filter(|item| item.object.kind == ObjectKind::CloudProfile)
        .map(|item| *item.object.meta.name);
    let hint = spelling::near(*child.parent.name, names)
        .map_or_else(String::new, |name| format!("; did you mean `{name}`?"));
    describe_uncertainty(&Uncertainty::MissingProfile(item), snapshot.sources) + &hint
}

fn print_profile(
    args: &RenderArgs,
    rendered: &mut RenderedProfile<'_, '_>,
    inherited: &SharedValues<(ObjectId<'_>, NodeId)>,
    is_first: bool,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let sources = &loaded.sources;
    let shape = args.shape.into();
    let text = match args.format {
        _ if args.diff => render::render_overrides(rendered, sources)
            .text(io.render_options(io.color(io.stdout_terminal, args.display.color))),
        RenderFormat::Yaml => {
            let document = inherited.serialize(&rendered.take_value(shape))?;
            let printed = RenderOutput { rendered, sources, shape, provenance: args.provenance };
            report::comment_yaml(&printed, document)
        }
        RenderFormat::Json => inherited.serialize(&rendered.take_value(shape))?,
    };
    let separator = match args.format {
        _ if is_first => "",
        _ if args.diff => "\n",
        RenderFormat::Yaml => "---\n",
        RenderFormat::Json => "",
    };
    io.stdout.write_all(separator.as_bytes())?;
    io.stdout.write_all(text.as_bytes())
}

/// Prints the notes and errors of an object to stderr.
fn print_diagnostics(
    object: &RenderedObject<'_>,
    loaded: &LoadedInputs<'_>,
    args: &RenderArgs,
    io: &mut Io<'_>,
) {
    let name = report::name(object.objects.item, &loaded.sources);
    if !args.display.quiet {
        for note in &object.notes {
            io.complain(&format!("{name}: {note}"));
        }
    }
    for item in object.objects.iter() {
        input_errors::print_decoding_error(item, &loaded.sources, io);
    }
    if object.errors > 0 {
        let errors = messages::pluralize(object.errors, "error");
        let lint = loaded.settings.call.advise("lint");
        io.complain(&format!(
            "{name}: the API server would reject the object with {errors}; run {lint} for details"
        ));
    }
}

/// Describes the chosen parent, an omitted `providerConfig` and dropped versions.
fn list_notes(
    rendered: &RenderedProfile<'_, '_>,
    loaded: &LoadedInputs<'_>,
    diff: bool,
) -> Vec<String> {
    let mut notes = Vec::new();
    if rendered.namesakes > 0 {
        let parent = *rendered.parent.item.object.meta.name;
        let file = loaded.sources.get(rendered.parent.item.file).name();
        notes.push(format!(
            "{} CloudProfiles are named `{parent}`; using the nearest one, in {file}",
            rendered.namesakes + 1
        ));
    }
    if rendered.provider_part == ProviderConfigMerge::Unknown && !diff {
        notes.push(
            "`providerConfig` is omitted, because cpcap cannot merge it for this provider"
                .to_owned(),
        );
    }
    if let Some(dropped) = describe_dropped(&rendered.dropped) {
        notes.push(format!("the API server drops {dropped} at {}", loaded.settings.now));
    }
    notes
}

fn describe_dropped(dropped: &DroppedVersions) -> Option<String> {
    let count = |number: usize, noun: &str| (number > 0).then(|| messages::pluralize(number, noun));
    let parts = [
        count(dropped.kubernetes.len(), "Kubernetes version"),
        count(dropped.versions.len(), "image version"),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    let several = dropped.kubernetes.len() + dropped.versions.len() > 1;
    (!parts.is_empty()).then(|| {
        let are = if several { "are" } else { "is" };
        format!("{}, which {are} inactive", parts.join(" and "))
    })
}
