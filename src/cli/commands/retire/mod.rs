//! `cpcap retire`: the way out of a profile's entry, and the edit that is due.

pub(in crate::cli) mod args;

use std::io;
use std::path::{Path, PathBuf};

use crate::analysis::uses::{Key, What};
use crate::base::model::time::Time;
use crate::base::source::FileId;
use crate::cli::fixes::Change;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::values::{self, When};
use crate::cli::{CliError, CliResult, Exit, Io, fixes};
use crate::ops::retire::{NOTICE, Request, Retirement, Texts, next_midnight, retire};
use crate::output::json;
use crate::output::views::diff::Changes;
use crate::output::views::retire::{ADD_VERSION, RetireReport, refused_already};

use args::{RetireArgs, RetireFormat, WhatArg};

/// The last midnight that RFC 3339 can say: 9999-12-31.
const LATEST: i64 = 253_402_214_400;

/// The edit that is due, and what is printed.
struct Answer {
    /// The texts that the edit changes that is due.
    edits: Vec<Change>,
    text: String,
    is_editable: bool,
    is_refused: bool,
    /// Why the server refuses an edit that brings no error itself.
    refused_already: Option<String>,
    /// Why no edit is due.
    why_nothing: String,
    /// Why an edit that the server accepts is not made yet.
    held: Option<String>,
    /// The comments that the edit loses.
    lost: Vec<String>,
    /// Maintenance cannot move some Shoot.
    is_stuck: bool,
    is_whole: bool,
}

pub(in crate::cli) fn run(args: &RetireArgs, io: &mut Io<'_>) -> CliResult {
    let (entry, paths) = entry(args, &io.cwd)?;
    let now = When::or_now(args.clock.now, io.now);
    let notice = args.notice.unwrap_or(When::In(NOTICE)).from(now);
    if notice < now {
        return Err(CliError::usage(format!(
            "--notice {} is in the past",
            notice.date()
        )));
    }
    if notice > Time::from_unix(LATEST) {
        return Err(CliError::usage(format!(
            "--notice {} is too late: times end with the year 9999",
            notice.date()
        )));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, &paths)
    };
    runner::run(&request, io, |loaded, io| {
        execute(args, entry, notice, loaded, io)
    })
}

fn execute(
    args: &RetireArgs,
    entry: Key<'_>,
    notice: Time,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let inputs = loaded.all();

    let broken = check_before_editing(AnalysisCommand::Retire, loaded, io);
    let texts = Texts {
        sources,
        inputs: &inputs,
        asked: loaded.primary.len(),
    };
    let request = Request {
        entry,
        profile: args
            .profile_name
            .as_deref()
            .or(loaded.selection.single_name()),
        notice: next_midnight(notice),
        replaces: args.notice.is_some(),
    };
    let stdin = loaded.stdin;
    let told = retire(texts, request, &loaded.settings, |of| {
        let changes = of.diff.map(|diff| Changes::new(diff, of.sources));
        let report = RetireReport::new(of, changes.as_ref(), loaded.settings.now);
        let document = || report.document(of, changes.as_ref());
        let text = match args.format {
            RetireFormat::Table => io.page(document(), args.display.quiet, args.display.color),
            RetireFormat::Markdown => document().quiet(args.display.quiet).markdown(),
            RetireFormat::Json => json::text(&report)?,
        };
        io::Result::Ok(Answer {
            edits: edits(of, stdin),
            text,
            is_editable: of.is_editable,
            is_refused: !of.refused.is_empty()
                || of.removal.as_ref().is_some_and(|of| !of.refused.is_empty()),
            refused_already: refused_already(of.remaining, report.children_removal.is_some()),
            why_nothing: report.why_nothing(),
            held: report.held(),
            lost: of.lost.clone(),
            is_stuck: report.fails,
            // A plan whose edit cpcap cannot make says the same as an attempt to make it.
            is_whole: of.unjudged.is_empty() && of.is_editable,
        })
    });
    let answer = told.map_err(CliError::operation)??;
    if !(args.edit.write || args.edit.diff) {
        io.stdout.write_all(answer.text.as_bytes())?;
    } else {
        hand_out(args, &answer, io)?;
    }
    let is_whole = answer.is_whole && !broken;
    let is_refused = answer.is_refused || answer.refused_already.is_some();
    Ok(match (is_whole, is_refused || answer.is_stuck) {
        (false, _) => Exit::Failure,
        (true, true) => Exit::Findings,
        (true, false) => Exit::Success,
    })
}

/// The entry that is meant.
fn entry<'a>(args: &'a RetireArgs, cwd: &Path) -> CliResult<(Key<'a>, Vec<PathBuf>)> {
    let what = match args.what {
        WhatArg::Kubernetes => What::KubernetesVersion,
        WhatArg::Image => What::ImageVersion,
        WhatArg::MachineType => What::MachineType,
    };
    values::entry(what, &args.names, "cpcap retire image NAME VERSION", cwd)
}

/// The texts that the edit changes that is due.
fn edits(of: &Retirement<'_>, stdin: Option<FileId>) -> Vec<Change> {
    let first = of.text.iter().map(|text| (of.profile.file, text));
    let removed = of.removal.iter().flat_map(|of| of.texts.iter().flatten());
    first
        .chain(removed.map(|(file, text)| (*file, text)))
        .map(|(file, new)| Change::new(of.sources.get(file), new, Some(file) == stdin))
        .collect()
}

/// Prints or makes the edit that is due.
fn hand_out(args: &RetireArgs, answer: &Answer, io: &mut Io<'_>) -> CliResult<()> {
    if !answer.is_editable {
        return Err(CliError::Input(
            "the text of the profile cannot be edited without changing something else, most \
             likely through an anchor; edit it by hand"
                .to_owned(),
        ));
    }
    if answer.edits.is_empty() {
        io.complain(&format!("nothing changes: {}", answer.why_nothing));
        return Ok(());
    }
    if answer.is_refused {
        io.complain(
            "the server refuses the edit; run the command without --write and --diff to see why",
        );
    }
    if let Some(reason) = &answer.refused_already {
        io.complain(reason);
    }
    for comment in &answer.lost {
        io.complain(&format!("not kept: the comment `{comment}`"));
    }
    if !args.edit.diff && answer.is_refused {
        return Ok(());
    }
    if let (false, Some(reason)) = (args.edit.diff, &answer.held) {
        io.complain(&format!(
            "nothing changes: {reason}; first {ADD_VERSION}, or make the edit that --diff prints"
        ));
        return Ok(());
    }
    if !args.edit.diff && answer.is_stuck {
        io.complain(
            "maintenance then fails for some users; run the command without --write to see for whom",
        );
    }
    let show = args
        .edit
        .diff
        .then(|| io.color(io.stdout_terminal, args.display.color));
    for change in &answer.edits {
        fixes::hand_out(change, show, args.display.quiet, io)?;
    }
    Ok(())
}
