//! `cpcap add`: a new version like another one, and the text with it.

pub(in crate::cli) mod args;

use std::io;
use std::path::{Path, PathBuf};

use crate::analysis::uses::{Key, What};
use crate::base::model::lifecycle::Classification;
use crate::cli::fixes::Change;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::values;
use crate::cli::{CliError, CliResult, Exit, Io, fixes};
use crate::ops::add::{Request, Texts, add};
use crate::ops::diff::Verdict;
use crate::output::json;
use crate::output::views::add::AddReport;
use crate::output::views::diff::Changes;

use args::{AddArgs, AddFormat, AddWhat, NewClassification};

/// The new text, and what is printed.
struct Answer {
    /// What becomes of the profile's file.
    edit: Change,
    text: String,
    /// The artifacts to fill in, each with its place.
    to_fill: Vec<String>,
    /// Whether the version brings errors.
    brings_errors: bool,
    is_refused: bool,
    /// Whether no more than cpcap's own judgement speaks against it.
    is_accepted: bool,
}

pub(in crate::cli) fn run(args: &AddArgs, io: &mut Io<'_>) -> CliResult {
    let (entry, paths) = entry(args, &io.cwd)?;
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, &paths)
    };
    runner::run(&request, io, |loaded, io| execute(args, entry, loaded, io))
}

fn execute(
    args: &AddArgs,
    entry: Key<'_>,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let inputs = loaded.all();

    let broken = check_before_editing(AnalysisCommand::Add, loaded, io);
    let texts = Texts {
        sources,
        inputs: &inputs,
        asked: loaded.primary.len(),
    };
    let request = Request {
        entry,
        like: &args.like,
        classification: args.classification.map(|word| match word {
            NewClassification::Preview => Classification::Preview,
            NewClassification::Supported => Classification::Supported,
        }),
        profile: args
            .profile_name
            .as_deref()
            .or(loaded.selection.single_name()),
    };
    let stdin = loaded.stdin;
    let told = add(texts, request, &loaded.settings, |of| {
        let changes = Changes::new(of.diff, of.sources);
        let report = AddReport::new(of, &changes);
        let document = || report.document(of, &changes);
        let text = match args.format {
            AddFormat::Table => io.page(document(), args.display.quiet, args.display.color),
            AddFormat::Markdown => document().quiet(args.display.quiet).markdown(),
            AddFormat::Json => json::text(&report)?,
        };
        let source = of.sources.get(of.profile.file);
        io::Result::Ok(Answer {
            edit: Change::new(source, of.text, Some(of.profile.file) == stdin),
            text,
            to_fill: report.to_fill(),
            brings_errors: !of.errors.is_empty(),
            is_refused: report.refused,
            is_accepted: of.diff.verdict() != Verdict::Refused,
        })
    });
    let answer = told.map_err(CliError::operation)??;
    if !(args.edit.write || args.edit.diff) {
        io.stdout.write_all(answer.text.as_bytes())?;
    } else {
        hand_out(args, &answer, io)?;
    }
    let is_whole = !broken;
    Ok(match (is_whole, answer.is_refused) {
        (false, _) => Exit::Failure,
        (true, true) => Exit::Findings,
        (true, false) => Exit::Success,
    })
}

/// The version that is meant.
fn entry<'a>(args: &'a AddArgs, cwd: &Path) -> CliResult<(Key<'a>, Vec<PathBuf>)> {
    let what = match args.what {
        AddWhat::Kubernetes => What::KubernetesVersion,
        AddWhat::Image => What::ImageVersion,
    };
    values::entry(
        what,
        &args.names,
        "cpcap add image NAME VERSION --like VERSION",
        cwd,
    )
}

/// Prints or makes the change.
fn hand_out(args: &AddArgs, answer: &Answer, io: &mut Io<'_>) -> CliResult<()> {
    if answer.brings_errors {
        io.complain(if answer.is_accepted {
            "the version brings errors to the profile; run the command without --write and \
                 --diff to see them"
        } else {
            "the server refuses the profile with this version; run the command without \
                 --write and --diff to see why"
        });
    }
    if answer.brings_errors && !args.edit.diff {
        return Ok(());
    }
    let show = args
        .edit
        .diff
        .then(|| io.color(io.stdout_terminal, args.display.color));
    fixes::hand_out(&answer.edit, show, args.display.quiet, io)?;
    // What the profile lacks is no remark, so it is said with --quiet, too.
    for line in &answer.to_fill {
        io.complain(line);
    }
    Ok(())
}
