//! `cpcap render`: merges NamespacedCloudProfiles with their parents.

pub(in crate::cli) mod args;

use std::collections::BTreeMap;

use crate::analysis::landscape::pairing::StoredObjects;
use crate::analysis::landscape::{DecodedObject, Landscape, parse_files};
use crate::analysis::messages;
use crate::analysis::resolution::parents::{ParentIndex, as_namespaced};
use crate::analysis::resolution::rendered::{
    ProviderConfigMerge, RenderError, RenderedProfile, render,
};
use crate::analysis::{Manifests, Snapshot, Uncertainty};
use crate::base::config::Preview;
use crate::base::config::Settings;
use crate::base::finding::{Finding, Origin, Severity, Subject};
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Sources};
use crate::check::lint::{LintOutcome, LintRequest, describe_uncertainty};
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs, StoredRole};
use crate::cli::{CliError, CliResult, Exit, Io, input_errors, values};
use crate::gardener::merge::DroppedVersions;
use crate::output::findings::rendered::{self as report, RenderOutput};
use crate::output::views::render;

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
        stored: StoredRole::Profiles,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Render,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| execute(args, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &RenderArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let old_files = parse_files(sources, &loaded.old);
    let (landscape, stored) = (snapshot.input, Manifests::new(&old_files, &[]).input);
    problems.input.append(&mut stored.input_problems());
    // A broken context file matters only if it hides a parent, which is reported separately.
    problems.required_files = Some(
        loaded
            .primary
            .iter()
            .chain(&loaded.old)
            .map(|input| input.file)
            .collect(),
    );

    let settings = Settings {
        operation: args.operation.into(),
        ..loaded.settings.clone()
    };
    let pairs = StoredObjects::new(landscape, &stored);
    let outcome = LintRequest::new(
        sources,
        landscape.files(),
        snapshot.context.files(),
        &settings,
    )
    .updating(stored.files())
    .run();
    let context = RenderContext {
        landscape,
        context: snapshot.context,
        pairs: &pairs,
        parents: snapshot.parents(),
        sources,
        rejection_counts: rejection_counts(&outcome),
        settings,
    };
    let mut has_ambiguous_parent = false;
    let (mut rendered, mut missing_parents) = (Vec::new(), Vec::new());
    // An unparsable file may contain a NamespacedCloudProfile.
    let mut unreadable: Vec<FileId> =
        input_errors::files_with_syntax_problems(&[landscape, &stored]);
    for (item, child) in landscape
        .items
        .iter()
        .filter(|item| loaded.selection.includes(item))
        .filter_map(|item| Some((item, as_namespaced(item)?)))
    {
        if let Err(reason) = snapshot.require_unambiguous(item) {
            problems.report(&reason);
            has_ambiguous_parent = true;
            continue;
        }
        match context.render(item, child) {
            Ok(object) => rendered.push(object),
            Err(RenderError::BreaksOff(file)) => unreadable.push(file),
            Err(RenderError::NoParent) => {
                missing_parents.push(context.describe_missing_parent(item, child));
            }
        }
    }
    let exit = print(args, &rendered, &context, io)?;
    let ambiguous = input_errors::print_ambiguous_pairings(&outcome.ambiguous, sources, io);
    let mut failed = ambiguous
        || has_ambiguous_parent
        || !loaded.failures.is_empty()
        || !missing_parents.is_empty()
        || !unreadable.is_empty();
    // A syntax error in the context may explain a missing parent.
    if !missing_parents.is_empty() {
        unreadable.extend(input_errors::files_with_syntax_problems(
            &[snapshot.context],
        ));
    }
    problems.explained_files = input_errors::print_decoding_errors(
        (snapshot, &stored),
        &context.settings,
        Some(&unreadable),
        false,
        io,
    );
    missing_parents
        .iter()
        .for_each(|message| io.complain(message));
    if rendered.is_empty() && !failed {
        input_errors::print_missing_namespaced_profile(landscape, io);
        failed = true;
    }
    Ok(if failed { Exit::Failure } else { exit })
}

/// Counts the API server errors of each object.
fn rejection_counts(outcome: &LintOutcome) -> BTreeMap<(FileId, Subject), usize> {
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
        *rejection_counts
            .entry((finding.place.file, (*finding.subject).clone()))
            .or_default() += 1;
    }
    rejection_counts
}

/// The inputs and settings that all rendered objects share.
struct RenderContext<'a> {
    landscape: &'a Landscape<'a>,
    context: &'a Landscape<'a>,
    pairs: &'a StoredObjects<'a>,
    parents: &'a ParentIndex<'a>,
    sources: &'a Sources,
    rejection_counts: BTreeMap<(FileId, Subject), usize>,
    settings: Settings,
}

struct RenderedObject<'a> {
    rendered: RenderedProfile<'a, 'a>,
    /// The number of errors that the API server would report.
    errors: usize,
}

impl<'a> RenderContext<'a> {
    fn render(
        &'a self,
        item: &'a DecodedObject<'a>,
        child: &'a NamespacedCloudProfile<'a>,
    ) -> Result<RenderedObject<'a>, RenderError> {
        let stored = self.pairs.of(item).and_then(as_namespaced);
        let rendered = render(
            item,
            child,
            stored,
            self.parents,
            self.sources,
            &self.settings,
        )?;
        Ok(RenderedObject {
            rendered,
            errors: self
                .rejection_counts
                .get(&(item.file, (**item.subject()).clone()))
                .copied()
                .unwrap_or_default(),
        })
    }

    fn name(&self, item: &DecodedObject<'_>) -> String {
        report::name(item, self.sources)
    }

    fn describe_missing_parent(
        &self,
        item: &DecodedObject<'_>,
        child: &NamespacedCloudProfile<'_>,
    ) -> String {
        let wanted = *child.parent.name;

        let profiles = self
            .landscape
            .items
            .iter()
            .chain(&self.context.items)
            .filter(|item| item.object.kind == ObjectKind::CloudProfile);
        let near = values::closest_name(wanted, profiles.map(|item| *item.object.meta.name));
        let hint = near.map_or_else(String::new, |near| format!("; did you mean `{near}`?"));
        describe_uncertainty(&Uncertainty::MissingProfile(item), self.sources) + &hint
    }
}

fn print(
    args: &RenderArgs,
    all: &[RenderedObject<'_>],
    context: &RenderContext<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let mut exit = Exit::Success;
    for (index, object) in all.iter().enumerate() {
        let printed = RenderOutput {
            rendered: &object.rendered,
            sources: context.sources,
            shape: args.shape.into(),
            provenance: args.provenance,
        };
        let text = match args.format {
            _ if args.diff => render::document(&object.rendered, context.sources)
                .text(io.render_options(io.color(io.stdout_terminal, args.display.color))),
            RenderFormat::Yaml => report::yaml(&printed)?,
            RenderFormat::Json => report::json(&printed)?,
        };
        let separator = match args.format {
            _ if index == 0 => "",
            _ if args.diff => "\n",
            RenderFormat::Yaml => "---\n",
            RenderFormat::Json => "",
        };
        io.stdout.write_all(separator.as_bytes())?;
        io.stdout.write_all(text.as_bytes())?;
    }
    io.stdout.flush()?;
    for object in all {
        if object.errors > 0 || !object.rendered.parent.item.shape.is_empty() {
            exit = Exit::Findings;
        }
        print_diagnostics(object, context, args, io);
    }
    Ok(exit)
}

/// Prints the notes and errors of an object to stderr.
fn print_diagnostics(
    object: &RenderedObject<'_>,
    context: &RenderContext<'_>,
    args: &RenderArgs,
    io: &mut Io<'_>,
) {
    let (rendered, name) = (&object.rendered, context.name(object.rendered.item));
    if !args.display.quiet {
        print_notes(rendered, &name, context, args.diff, io);
    }
    let objects = [rendered.item, rendered.parent.item];
    objects
        .into_iter()
        .for_each(|item| input_errors::print_decoding_error(item, context.sources, io));
    if object.errors > 0 {
        let errors = messages::pluralize(object.errors, "error");
        io.complain(&format!(
            "{name}: the API server would reject the object with {errors}; run `cpcap lint` for \
             details"
        ));
    }
}

/// Reports the chosen parent, an omitted `providerConfig` and dropped versions.
fn print_notes(
    rendered: &RenderedProfile<'_, '_>,
    name: &str,
    context: &RenderContext<'_>,
    diff: bool,
    io: &mut Io<'_>,
) {
    if rendered.namesakes > 0 {
        let (parent, file) = (
            *rendered.parent.item.object.meta.name,
            context.sources.get(rendered.parent.item.file).name(),
        );
        io.complain(&format!(
            "{name}: {} CloudProfiles are named `{parent}`; using the nearest one, in {file}",
            rendered.namesakes + 1
        ));
    }
    if rendered.provider_part == ProviderConfigMerge::Unknown && !diff {
        io.complain(&format!(
            "{name}: `providerConfig` is omitted, because cpcap cannot merge it for this provider"
        ));
    }
    if let Some(dropped) = describe_dropped(&rendered.dropped) {
        io.complain(&format!(
            "{name}: the API server drops {dropped} at {}",
            context.settings.now
        ));
    }
}

fn describe_dropped(dropped: &DroppedVersions) -> Option<String> {
    let count = |number: usize, what: &str| (number > 0).then(|| messages::pluralize(number, what));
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
