//! `cpcap render`: from files to merged objects on a stream.

pub(in crate::cli) mod args;

use std::collections::BTreeMap;

use crate::analysis::landscape::pairing::Stored;
use crate::analysis::landscape::{Item, Landscape, read};
use crate::analysis::messages;
use crate::analysis::resolution::parents::{Parents, namespaced};
use crate::analysis::resolution::rendered::{Failure, ProviderPart, Rendered, render};
use crate::analysis::{Manifests, Snapshot, Uncertainty};
use crate::base::config::Preview;
use crate::base::config::Settings;
use crate::base::finding::{Finding, Origin, Severity, Subject};
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Sources};
use crate::check::lint::{Outcome, describe_uncertainty, lint_read};
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliError, CliResult, Exit, Io, input_errors, values};
use crate::gardener::merge::Dropped;
use crate::output::findings::rendered::{self as report, Printed};
use crate::output::views::changes;

use args::{RenderArgs, RenderFormat};

pub(in crate::cli) fn run(args: &RenderArgs, io: &mut Io<'_>) -> CliResult {
    if args.provenance && args.format == RenderFormat::Json {
        return Err(CliError::usage(
            "--provenance writes comments, which JSON does not have: remove --format json, or see \
             the changes with --diff",
        ));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        old: &args.old,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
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
    let server = loaded.settings.clone();
    let old_files = read(sources, &loaded.old);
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
        ..server
    };
    let pairs = Stored::new(landscape, &stored);
    let outcome = lint_read(
        sources,
        [landscape.files(), snapshot.context.files(), stored.files()],
        &settings,
        &mut |_, _| {},
    );
    let job = Job {
        landscape,
        context: snapshot.context,
        pairs: &pairs,
        parents: snapshot.parents(),
        sources,
        refused: refused(&outcome),
        settings,
    };
    let mut has_ambiguous_parent = false;
    let (mut rendered, mut complaints) = (Vec::new(), Vec::new());
    // A text in which nothing could be read may have held an object.
    let mut unreadable: Vec<FileId> =
        input_errors::files_with_syntax_problems(&[landscape, &stored]);
    for (item, child) in landscape
        .items
        .iter()
        .filter(|item| loaded.selection.includes(item))
        .filter_map(|item| Some((item, namespaced(item)?)))
    {
        if let Err(reason) = snapshot.require_unambiguous(item) {
            problems.report(&reason);
            has_ambiguous_parent = true;
            continue;
        }
        match job.render(item, child) {
            Ok(done) => rendered.push(done),
            Err(Failure::BreaksOff(file)) => unreadable.push(file),
            Err(Failure::NoParent) => complaints.push(job.no_parent(item, child)),
        }
    }
    let exit = print(args, &rendered, &job, io)?;
    let ambiguous = input_errors::of_rivals(&outcome.ambiguous, sources, io);
    let mut failed = ambiguous
        || has_ambiguous_parent
        || !loaded.failures.is_empty()
        || !complaints.is_empty()
        || !unreadable.is_empty();
    // Faults of the surroundings matter only where the command searches there.
    if !complaints.is_empty() {
        unreadable.extend(input_errors::files_with_syntax_problems(
            &[snapshot.context],
        ));
    }
    problems.explained_files = input_errors::print_decoding_errors(
        (snapshot, &stored),
        &job.settings,
        Some(&unreadable),
        false,
        io,
    );
    complaints
        .iter()
        .for_each(|complaint| io.complain(complaint));
    if rendered.is_empty() && !failed {
        input_errors::of_nothing(landscape, io);
        failed = true;
    }
    Ok(if failed { Exit::Failure } else { exit })
}

/// How many errors there are about each object.
fn refused(outcome: &Outcome) -> BTreeMap<(FileId, Subject), usize> {
    let mut refused = BTreeMap::new();
    // Judgements of cpcap alone do not keep the server from writing a status, and findings of later
    // stages do not count yet.
    let refuses = |finding: &&Finding| {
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
        .filter(refuses)
    {
        *refused
            .entry((finding.place.file, (*finding.subject).clone()))
            .or_default() += 1;
    }
    refused
}

/// Everything that objects are rendered with.
struct Job<'a> {
    landscape: &'a Landscape<'a>,
    context: &'a Landscape<'a>,
    pairs: &'a Stored<'a>,
    parents: &'a Parents<'a>,
    sources: &'a Sources,
    refused: BTreeMap<(FileId, Subject), usize>,
    settings: Settings,
}

/// An object that was rendered.
struct Done<'a> {
    rendered: Rendered<'a, 'a>,
    /// How many errors the server would report.
    errors: usize,
}

impl<'a> Job<'a> {
    fn render(
        &'a self,
        item: &'a Item<'a>,
        child: &'a NamespacedCloudProfile<'a>,
    ) -> Result<Done<'a>, Failure> {
        let stored = self.pairs.of(item).and_then(namespaced);
        let rendered = render(
            item,
            child,
            stored,
            self.parents,
            self.sources,
            &self.settings,
        )?;
        Ok(Done {
            rendered,
            errors: self
                .refused
                .get(&(item.file, (**item.subject()).clone()))
                .copied()
                .unwrap_or_default(),
        })
    }

    fn name(&self, item: &Item<'_>) -> String {
        report::name(item, self.sources)
    }

    fn no_parent(&self, item: &Item<'_>, child: &NamespacedCloudProfile<'_>) -> String {
        let wanted = *child.parent.name;

        let profiles = self
            .landscape
            .items
            .iter()
            .chain(&self.context.items)
            .filter(|item| item.object.kind == ObjectKind::CloudProfile);
        let near = values::near(wanted, profiles.map(|item| *item.object.meta.name));
        let hint = near.map_or_else(String::new, |near| format!("; did you mean `{near}`?"));
        describe_uncertainty(&Uncertainty::MissingProfile(item), self.sources) + &hint
    }
}

fn print(args: &RenderArgs, all: &[Done<'_>], job: &Job<'_>, io: &mut Io<'_>) -> CliResult {
    let mut exit = Exit::Success;
    for (index, done) in all.iter().enumerate() {
        let printed = Printed {
            rendered: &done.rendered,
            sources: job.sources,
            shape: args.shape.into(),
            provenance: args.provenance,
        };
        let text = match args.format {
            _ if args.diff => changes::document(&done.rendered, job.sources)
                .text(io.look(io.color(io.stdout_terminal, args.display.color))),
            RenderFormat::Yaml => report::yaml(&printed)?,
            RenderFormat::Json => report::json(&printed)?,
        };
        let between = match args.format {
            _ if index == 0 => "",
            _ if args.diff => "\n",
            RenderFormat::Yaml => "---\n",
            RenderFormat::Json => "",
        };
        io.stdout.write_all(between.as_bytes())?;
        io.stdout.write_all(text.as_bytes())?;
    }
    io.stdout.flush()?;
    for done in all {
        if done.errors > 0 || !done.rendered.parent.item.shape.is_empty() {
            exit = Exit::Findings;
        }
        remark(done, job, args, io);
    }
    Ok(exit)
}

/// The remark on an object beside the printed result.
fn remark(done: &Done<'_>, job: &Job<'_>, args: &RenderArgs, io: &mut Io<'_>) {
    let (rendered, name) = (&done.rendered, job.name(done.rendered.item));
    if !args.display.quiet {
        note(rendered, &name, job, args.diff, io);
    }
    let objects = [rendered.item, rendered.parent.item];
    objects
        .into_iter()
        .for_each(|item| input_errors::of_shape(item, job.sources, io));
    if done.errors > 0 {
        let errors = messages::count(done.errors, "error");
        io.complain(&format!(
            "{name}: the server refuses the object with {errors}, and writes no \
            status; `cpcap lint` shows why"
        ));
    }
}

/// Notes on choices, gaps and dropped versions.
fn note(rendered: &Rendered<'_, '_>, name: &str, job: &Job<'_>, diff: bool, io: &mut Io<'_>) {
    if rendered.namesakes > 0 {
        let (parent, file) = (
            *rendered.parent.item.object.meta.name,
            job.sources.get(rendered.parent.item.file).name(),
        );
        io.complain(&format!(
            "{name}: {} CloudProfiles have the name `{parent}`; cpcap takes the nearest, in {file}",
            rendered.namesakes + 1
        ));
    }
    if rendered.provider_part == ProviderPart::Unknown && !diff {
        io.complain(&format!(
            "{name}: cpcap leaves out `providerConfig`, which it cannot merge like the provider \
             extension"
        ));
    }
    if let Some(dropped) = dropped(&rendered.dropped) {
        io.complain(&format!(
            "{name}: the server first drops {dropped} at {}",
            job.settings.now
        ));
    }
}

fn dropped(dropped: &Dropped) -> Option<String> {
    let count = |number: usize, what: &str| (number > 0).then(|| messages::count(number, what));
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
