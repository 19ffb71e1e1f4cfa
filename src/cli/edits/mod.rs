//! Collects edits in memory and checks them, then prints them for `--diff` or writes them for
//! `--write`.

mod checksums;
mod draft;
mod outcome;
mod patch;
mod preview;
mod protection;
mod refusals;
mod resolution;
mod review;
mod scope;
pub(super) mod verifier;

use crate::cli::terminal_guard::print_data;
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

use clap::Args;
use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages;
use cpcap_analysis::uses::EntryKind;
use cpcap_base::model::time::Time;
use cpcap_base::progress::Step;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_compare::verdict::LandscapePolicy;
use cpcap_edit::{FileTexts, KeptComments, Protection, TransferObstacle};
use cpcap_host::disk::replace_input;
use cpcap_host::lock::EditLock;
use cpcap_host::signals::with_signals_deferred;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::flags::{
    ApplyModeArgs, ContextArgs, DisplayArgs, EditArgs, InputArgs, ProviderArgs,
};
use cpcap_input::runner::{self, InputRequest, LoadedInputs};
use cpcap_input::settings::args::GateArgs;
use cpcap_input::values::TimeArg;
use cpcap_ops::editing::EditTarget;
use cpcap_ops::retire::next_midnight;
use cpcap_output::views::edit_review::{EditReview, WriteObstacle};
use cpcap_output::views::migrate::MigrationReport;

pub(super) use outcome::{EditOutcome, NO_FILES_CHANGED};
pub(super) use patch::{PatchedFile, print_patch};
pub(super) use protection::print_refused_edit;
pub(super) use refusals::Refusals;
use resolution::{Cause, FileEdits, LandscapeEdits, SourceEditError};

/// The last midnight that RFC 3339 can represent, 9999-12-31.
const LAST_MIDNIGHT: i64 = 253_402_214_400;

/// Converts `--notice` to an expiration date.
pub(super) fn expiration_date(notice: TimeArg, now: Time) -> CliResult<Time> {
    let date = notice.resolve(now);
    let problem = if date < now {
        "is in the past"
    } else if date > Time::from_unix(LAST_MIDNIGHT) {
        "is after the year 9999"
    } else {
        return Ok(next_midnight(date));
    };
    Err(CliError::usage(format!("--notice {} {problem}", date.date())))
}

/// Returns the policy by which `check` would assess an edit.
pub(super) fn landscape_policy<'a>(loaded: &'a LoadedInputs<'_>) -> LandscapePolicy<'a> {
    let policy = loaded.reader.config().map(|config| &config.file.policy);
    LandscapePolicy::new(policy, loaded.landscape(), loaded.settings.now)
}

/// Returns the inputs and the number of primary ones. With a `target`, only its file is primary.
pub(super) fn focus_inputs(
    mut inputs: Vec<InputFile>,
    primary: usize,
    target: Option<&EditTarget>,
) -> (Vec<InputFile>, usize) {
    match target.and_then(|target| inputs.iter().position(|input| input.file == target.file)) {
        Some(index) => {
            inputs[..=index].rotate_right(1);
            (inputs, 1)
        }
        None => (inputs, primary),
    }
}

#[derive(PartialEq)]
enum WarningLine {
    Message(String),
    /// It counts the Shoots of one landscape, so an equal line of another is no repetition.
    Count(String),
    /// What `check` would say. Its counts are those of one landscape.
    Verdict(String),
    /// Indented below the previous message.
    Detail(String),
}

/// The planned edits of a command in one landscape. Each edit builds on the previous ones.
pub(super) struct PendingEdits {
    pub sources: Sources,
    /// The files once the user has filled in the blank image references, if there are any. The
    /// references of the copied version stand in for those.
    pub completed: Option<Sources>,
    descriptions: BTreeMap<FileId, Vec<String>>,
    /// The output without `--write` and `--diff`.
    pub reports: Vec<String>,
    /// The report that presents the review, if the edits are a migration.
    pub migration: Option<MigrationReport>,
    /// The result of `check`, if it is worth presenting.
    review: Option<EditReview>,
    /// The rendered text for stderr that follows all other output.
    epilogue: String,
    /// The messages to print with `--write` and `--diff`, even under `--quiet`.
    warnings: Vec<WarningLine>,
    /// Advice on the errors and risks that the review will find.
    hints: Vec<String>,
    /// Whether an edit is unsafe or impossible, so that none may be written.
    pub is_blocked: bool,
    /// The comments of values and patches that must survive.
    pub kept_comments: KeptComments,
    /// The source files of the landscape from which the edits promote an entry.
    pub models: Vec<String>,
    /// Set while a first profile is written: the kinds of entry that it still lacks.
    missing_entries: Option<Vec<EntryKind>>,
}

impl PendingEdits {
    pub(crate) fn new(original: &Sources) -> Self {
        Self {
            sources: original.clone(),
            completed: None,
            descriptions: BTreeMap::new(),
            reports: Vec::new(),
            migration: None,
            review: None,
            epilogue: String::new(),
            warnings: Vec::new(),
            hints: Vec::new(),
            is_blocked: false,
            kept_comments: KeptComments::default(),
            models: Vec::new(),
            missing_entries: None,
        }
    }

    pub(crate) fn record(&mut self, file: FileId, text: &str, descriptions: Vec<String>) {
        if self.sources.get(file).text() != text {
            self.record_shared(file, text, descriptions);
        }
    }

    /// Like [`Self::record`], for a part of an edit whose text may already be recorded.
    pub(crate) fn record_shared(&mut self, file: FileId, text: &str, descriptions: Vec<String>) {
        if self.sources.get(file).text() != text {
            self.sources.replace(file, text);
        }
        self.descriptions.entry(file).or_default().extend(descriptions);
    }

    /// Records that a profile lacked some kinds of entry, and now has the `added` one.
    pub(crate) fn mark_draft(&mut self, missing: &[EntryKind], added: EntryKind) {
        if !missing.is_empty() {
            self.missing_entries =
                Some(missing.iter().copied().filter(|kind| *kind != added).collect());
        }
    }

    pub(crate) fn warn(&mut self, message: String) {
        self.warnings.push(WarningLine::Message(message));
    }

    /// Adds a warning that counts Shoots.
    pub(crate) fn warn_with_count(&mut self, message: String) {
        self.warnings.push(WarningLine::Count(message));
    }

    /// Adds a line below the previous warning.
    pub(crate) fn add_detail(&mut self, detail: &str) {
        self.warnings.push(WarningLine::Detail(detail.to_owned()));
    }

    pub(crate) fn add_hint(&mut self, hint: &str) {
        if !self.hints.iter().any(|known| known == hint) {
            self.hints.push(hint.to_owned());
        }
    }

    /// Combines the reports, which must be JSON, into one array.
    pub(crate) fn combine_json_reports(&mut self) {
        let items: Vec<&str> = self.reports.iter().map(|report| report.trim_end()).collect();
        self.reports = vec![format!("[{}]\n", items.join(", "))];
    }

    /// Returns the edited files that are, or are not, rendered output.
    fn files(&self, is_rendered: bool) -> impl Iterator<Item = FileId> {
        let files = self.descriptions.keys().copied();
        files.filter(move |file| self.sources.get(*file).rendered_from().is_some() == is_rendered)
    }
}

// The input flags that all editing commands share.
#[derive(Debug, Args)]
pub(super) struct EditInputArgs {
    #[command(flatten)]
    pub context: ContextArgs,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    gates: GateArgs,
    #[command(flatten)]
    apply: ApplyModeArgs,
    #[command(flatten)]
    provider: ProviderArgs,
}

impl EditInputArgs {
    pub(crate) fn request<'a>(&'a self, paths: &'a [PathBuf]) -> InputRequest<'a> {
        InputRequest {
            with: &self.context.with,
            gates: Some(&self.gates),
            apply: self.apply,
            needs_users: true,
            provider: Some(&self.provider),
            ..InputRequest::new(&self.input, paths)
        }
    }
}

/// The format of a command's output without `--write` and `--diff`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReportFormat {
    Text,
    Markdown,
    /// JSON, CSV or a manifest, which leaves the review to stderr.
    Data,
}

/// A command that edits manifests.
pub(super) struct EditCommand {
    pub mode: EditArgs,
    pub display: DisplayArgs,
    pub format: ReportFormat,
    /// Whether the review shows whole lists.
    pub expand: bool,
    /// Whether landscapes with separate sources are all edited.
    pub edit_all: bool,
    /// Whether to write an edit that is rejected or breaks maintenance.
    pub force: bool,
    /// Whether the edit is expected to outgrow client-side apply, so that this is only reported.
    pub may_need_server_side: bool,
    /// Whether the edit may make a version supported, which the promotion order restricts.
    pub may_promote: bool,
    /// Whether the edit relies on knowing every user of an entry, even if it removes none.
    pub needs_all_users: bool,
    /// Whether an unused entry is removed, which `--notice` prevents.
    pub may_remove_at_once: bool,
    /// What the edit does, as the reason for accepting its risks.
    pub purpose: String,
}

impl EditCommand {
    /// Whether the command prints its reports instead of the edit.
    fn is_preview(&self) -> bool {
        !self.mode.write && !self.mode.diff
    }

    /// Calls `plan` for each landscape and reviews its edits, then prints the reports, prints the
    /// diff, or writes the files. The last line says what was written.
    pub(crate) fn run(
        &self,
        request: &InputRequest<'_>,
        io: &mut Io<'_>,
        mut plan: impl FnMut(&LoadedInputs<'_>, &mut PendingEdits, &mut Io<'_>) -> CliResult,
    ) -> CliResult {
        let mut outcome = EditOutcome::NoEdit;
        let exit = self.plan_and_apply(request, &mut outcome, io, &mut plan)?;
        if !self.display.quiet || (self.mode.write && outcome == EditOutcome::Blocked) {
            io.stdout.flush()?;
            io.complain(&outcome.describe());
        }
        Ok(exit)
    }

    fn plan_and_apply(
        &self,
        request: &InputRequest<'_>,
        outcome: &mut EditOutcome,
        io: &mut Io<'_>,
        plan: &mut dyn FnMut(&LoadedInputs<'_>, &mut PendingEdits, &mut Io<'_>) -> CliResult,
    ) -> CliResult {
        let mut plan = |loaded: &LoadedInputs<'_>, edits: &mut PendingEdits, io: &mut Io<'_>| {
            let planned = plan(loaded, edits, io)?;
            // A report contains the warnings of its plan.
            if self.is_preview() {
                edits.warnings.clear();
            }
            let blocked = self.block_unseen_effects(loaded, edits);
            let planned = std::cmp::max_by_key(planned, blocked, |exit| exit.code());
            let reviewed = self.review(loaded, edits, io);
            CliResult::Ok(std::cmp::max_by_key(planned, reviewed, |exit| exit.code()))
        };
        if self.is_preview() {
            return runner::run_all(request, io, |landscapes, io| {
                self.preview(request, landscapes, outcome, io, &mut plan)
            });
        }
        runner::run_all(request, io, |landscapes, io| {
            let mut plans = Vec::new();
            let mut worst = Exit::Success;
            let mut refusals = Refusals::new(landscapes.len(), "landscapes");
            for (index, loaded) in landscapes.iter().enumerate() {
                let _step = Step::enter_landscape(loaded.landscape(), index, landscapes.len());
                let mut edits = PendingEdits::new(&loaded.sources);
                let exit = match plan(loaded, &mut edits, io) {
                    Ok(exit) => exit,
                    Err(error) => {
                        if let Some(name) = loaded.landscape()
                            && landscapes.len() > 1
                        {
                            io.complain(&format!("cannot edit landscape `{name}`:"));
                        }
                        refusals.add(error, io)?;
                        continue;
                    }
                };
                worst = std::cmp::max_by_key(worst, exit, |exit| exit.code());
                outcome.add_plan(&edits);
                plans.push((loaded, edits));
            }
            if let Err(error) = refusals.finish() {
                self.present_reviews(&mut plans, Some(WriteObstacle::OtherLandscape), io);
                return Err(error);
            }
            Ok(if self.finish(&mut plans, outcome, io)? { worst } else { Exit::Failure })
        })
    }

    /// Prints the diff or writes the files. Returns `false` if the source files cannot be edited.
    fn finish(
        &self,
        plans: &mut [LandscapeEdits<'_>],
        outcome: &mut EditOutcome,
        io: &mut Io<'_>,
    ) -> CliResult<bool> {
        if self.mode.write && plans.iter().any(|(_, edits)| edits.is_blocked) {
            self.present_reviews(plans, Some(WriteObstacle::OtherLandscape), io);
            print_warnings(plans, &[], io);
            return Ok(true);
        }
        let loaded = plans[0].0;
        let color = Io::color(io, io.stdout_terminal, self.display.color);
        let resolved = FileEdits::resolve(plans, self.edit_all, io);
        if resolved.is_err() {
            self.present_reviews(plans, Some(WriteObstacle::Sources), io);
        }
        let resolved = match resolved {
            Ok(resolved) => resolved,
            // The edit of the rendered output shows what to do by hand.
            Err(errors) if self.mode.diff && plans.len() == 1 => {
                let edits = &plans[0].1;
                let text = |file: &FileId| (*file, edits.sources.get(*file).text().to_owned());
                let texts = edits.descriptions.keys().map(text).collect();
                print_diffs(&loaded.sources, &texts, color, io)?;
                let prefix = "warning: this diff shows rendered output: ";
                let warnings = errors.iter().map(|error| format!("{prefix}{}", error.message));
                print_warnings(plans, &Vec::from_iter(warnings), io);
                *outcome = EditOutcome::Blocked;
                return Ok(true);
            }
            Err(errors) => {
                // They explain why the plans differ.
                let plans_differ = errors.iter().any(|SourceEditError { cause, .. }| {
                    matches!(cause, Cause::Conflict) || find_idle_landscape(cause, plans).is_some()
                });
                if plans_differ || self.mode.diff {
                    print_warnings(plans, &[], io);
                }
                self.print_refusal("", &errors, plans, io);
                *outcome = EditOutcome::Blocked;
                return Ok(false);
            }
        };
        if self.mode.diff {
            self.present_reviews(plans, None, io);
            print_diffs(&loaded.sources, &resolved.texts, color, io)?;
        } else {
            let written = write_files(&loaded.sources, &resolved.texts, loaded.stdin, io);
            self.present_reviews(plans, written.is_err().then_some(WriteObstacle::WriteError), io);
            written?;
            let files = resolved.texts.keys().filter(|file| Some(**file) != loaded.stdin);
            let names = files.map(|file| loaded.sources.get(*file).name());
            *outcome = EditOutcome::Written(names.map(str::to_owned).collect());
            if !self.display.quiet {
                print_summary(&resolved, plans, io);
            }
        }
        print_warnings(plans, &resolved.warnings, io);
        Ok(true)
    }

    fn present_reviews(
        &self,
        plans: &mut [LandscapeEdits<'_>],
        obstacle: Option<WriteObstacle>,
        io: &mut Io<'_>,
    ) {
        for (loaded, edits) in plans {
            self.present_review(loaded, edits, obstacle, io);
        }
    }

    /// Prints each reason why the source files cannot be edited, and each advice once.
    fn print_refusal(
        &self,
        prefix: &str,
        errors: &[SourceEditError],
        plans: &[LandscapeEdits<'_>],
        io: &mut Io<'_>,
    ) {
        let mut advice = Vec::new();
        for SourceEditError { message, cause } in errors {
            io.complain(&format!("{prefix}{message}"));
            advice.extend(self.advise(cause, plans, io));
        }
        for (index, line) in advice.iter().enumerate() {
            if !advice[..index].contains(line) {
                io.print_detail(line);
            }
        }
    }

    /// Returns the lines that say how to get past an error. Following them must not lead back to it.
    fn advise(&self, cause: &Cause, plans: &[LandscapeEdits<'_>], io: &Io<'_>) -> Vec<String> {
        let can_edit_all = || !self.edit_all && FileEdits::resolve(plans, true, io).is_ok();
        if let Some(name) = find_idle_landscape(cause, plans)
            && !can_edit_all()
        {
            return vec![format!(
                "help: landscape `{name}` shares the source, so the edit has to be possible there \
                 too; resolve the reason above (if its Shoots are missing, pass `--stored \
                 {name}=FILE`), or make the edit by hand"
            )];
        }
        let mut landscapes = plans.iter().map(|(loaded, _)| loaded.landscape());
        let help = match cause {
            Cause::SeparateSources => {
                let flags = landscapes.flatten().map(|name| format!("--landscape {name}"));
                let all = can_edit_all().then_some("help: use --all-profiles to edit all of them");
                return flags.chain(all.map(str::to_owned)).collect();
            }
            Cause::SideEffect(name) if landscapes.all(|planned| planned != name.as_deref()) => {
                "to change only this landscape, put the edit into a patch or values file of its own; \
                 --diff shows it. To change all that share the source, omit --landscape, and pass \
                 their directories or no path"
            }
            Cause::SideEffect(_) if self.edit_all => {
                "if a path, --profile or --profile-name excludes a profile that shares the source, \
                 omit it; otherwise make the edit by hand"
            }
            Cause::SideEffect(_) => {
                "if profiles share the source, edit them together with --all-profiles; otherwise \
                 make the edit by hand"
            }
            Cause::UnplannedChange => {
                "a patch may address a list item by an index that the edit shifts; make the edit \
                 by hand, and update the patch"
            }
            Cause::Conflict if can_edit_all() => {
                "use --all-profiles to also edit the files that the landscapes do not share"
            }
            Cause::Conflict if self.may_remove_at_once => {
                "if only some landscapes use the entry, add --notice to keep it in all of them"
            }
            // Such a report is only available for one landscape at a time.
            Cause::Conflict if self.format == ReportFormat::Data => {
                "make the edit by hand; --diff with --landscape shows what each landscape needs"
            }
            Cause::Conflict if self.is_preview() => "compare the plans of the landscapes above",
            Cause::Conflict => {
                "run the command without --write and --diff to compare the plans of the landscapes"
            }
            Cause::Embedded | Cause::Protected => "--diff shows the edit",
            Cause::Untraceable(TransferObstacle::ShiftedPatch, _) => {
                "make the edit by hand, and update the index in the patch; --diff for one \
                 landscape shows the intended result"
            }
            Cause::Untraceable(obstacle, _) if obstacle.is_in_template() => {
                "edit the template so that it passes the field on or writes the new form, and \
                 repeat the command; --diff for one landscape shows the intended result"
            }
            Cause::Untraceable(..) if plans.len() > 1 => {
                "a template or patch may drop or override the field; --diff with --landscape \
                 shows the intended result"
            }
            Cause::Untraceable(..) => {
                "a template or patch may drop or override the field; --diff shows the intended \
                 result"
            }
            Cause::Render => return Vec::new(),
        };
        vec![format!("help: {help}")]
    }
}

fn print_summary(edits: &FileEdits, plans: &[LandscapeEdits<'_>], io: &mut Io<'_>) {
    for description in &edits.descriptions {
        io.complain(&scope::name_landscapes(description, plans));
    }
    if !edits.verified.is_empty() {
        let plural = if edits.verified.len() == 1 { "" } else { "s" };
        let names = messages::quoted_list(edits.verified.iter().map(String::as_str));
        io.complain(&format!("verified by rendering landscape{plural} {names}"));
    }
}

/// Prints each landscape's warnings, or one copy if they are all the same, followed by `others`.
fn print_warnings(plans: &[LandscapeEdits<'_>], others: &[String], io: &mut Io<'_>) {
    drop(io.stdout.flush());
    plans.iter().for_each(|(_, edits)| drop(io.stderr.write_all(edits.epilogue.as_bytes())));
    let has_count = plans[0].1.warnings.iter().any(|line| matches!(line, WarningLine::Count(_)));
    let is_repetition =
        |(_, edits): &LandscapeEdits<'_>| !has_count && edits.warnings == plans[0].1.warnings;
    let are_equal = plans[1..].iter().all(is_repetition);
    for (loaded, edits) in plans.iter().take(if are_equal { 1 } else { plans.len() }) {
        let prefix = match loaded.landscape() {
            Some(name) if !are_equal => format!("landscape `{name}`: "),
            _ => String::new(),
        };
        for warning in &edits.warnings {
            match warning {
                WarningLine::Message(message) | WarningLine::Count(message) => {
                    io.complain(&format!("{prefix}{message}"));
                }
                WarningLine::Verdict(verdict) if are_equal && plans.len() > 1 => {
                    io.complain(&format!("in each of {} landscapes: {verdict}", plans.len()));
                }
                WarningLine::Verdict(verdict) => io.complain(&format!("{prefix}{verdict}")),
                WarningLine::Detail(detail) => io.print_detail(detail),
            }
        }
    }
    for message in others {
        let line = WarningLine::Message(message.clone());
        if plans.iter().all(|(_, edits)| !edits.warnings.contains(&line)) {
            io.complain(message);
        }
    }
}

fn print_diffs(
    sources: &Sources,
    texts: &FileTexts,
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let files = texts.iter().map(|(file, new)| PatchedFile { source: sources.get(*file), new });
    print_patch(files, color, io).map(drop)
}

/// Writes all files or none. If one cannot be written, the earlier ones are restored, and a
/// termination signal takes effect after the last.
fn write_files(
    sources: &Sources,
    texts: &FileTexts,
    stdin: Option<FileId>,
    io: &mut Io<'_>,
) -> CliResult<()> {
    let files = || texts.iter().filter(|(file, _)| Some(**file) != stdin);
    if let Some((file, protection)) =
        files().find_map(|(file, _)| Some((file, Protection::find(sources, *file)?)))
    {
        files().for_each(|(file, new)| print_refused_edit(sources, *file, new, io));
        let error = io::Error::other(protection.describe());
        return Err(CliError::write(sources.get(*file).name(), error));
    }
    let paths: Vec<_> = files().map(|(file, _)| io.cwd.join(sources.get(*file).name())).collect();
    let lock = EditLock::acquire(&paths).map_err(|error| CliError::write("the edit", error))?;
    with_signals_deferred(|| {
        let mut written: Vec<(&Source, &str)> = Vec::new();
        for (file, new) in files() {
            let old = sources.get(*file);
            match replace_source(old, new, &io.cwd, &lock) {
                Ok(true) => written.push((old, new)),
                // The same edit by another run is not this run's to restore.
                Ok(false) => {}
                Err(error) => {
                    restore_files(&written, &lock, io);
                    return Err(CliError::write(old.name(), error));
                }
            }
        }
        Ok(())
    })?;
    drop(lock);
    if let Some((file, text)) = stdin.and_then(|file| texts.get_key_value(&file)) {
        print_data(io, &sources.get(*file).encoding().encode(text))?;
    }
    Ok(())
}

/// Undoes the writes of an edit. Each item has a file as it was read, and its new text.
fn restore_files(written: &[(&Source, &str)], lock: &EditLock, io: &mut Io<'_>) {
    for &(old, new) in written {
        if replace_source(&old.with_text(new), old.text(), &io.cwd, lock).is_err() {
            io.complain(&format!("changed {} and could not restore it", old.name()));
        }
    }
}

/// Writes one file, unless it is protected.
pub(super) fn write_source(
    sources: &Sources,
    file: FileId,
    new: &str,
    cwd: &Path,
) -> io::Result<()> {
    if let Some(protection) = Protection::find(sources, file) {
        return Err(io::Error::other(protection.describe()));
    }
    let source = sources.get(file);
    let lock = EditLock::acquire(&[cwd.join(source.name())])?;
    replace_source(source, new, cwd, &lock)?;
    Ok(())
}

/// Replaces the file that `source` was read from, keeping its encoding. Returns whether it differed.
fn replace_source(source: &Source, new: &str, cwd: &Path, lock: &EditLock) -> io::Result<bool> {
    if source.rendered_from().is_some() {
        return Err(io::Error::other("it is rendered output"));
    }
    if source.is_stored() {
        return Err(io::Error::other("it is an export of live objects; edit their manifests"));
    }
    if source.is_escaped() {
        return Err(io::Error::other("its name is not UTF-8; rename it first"));
    }
    let encoding = source.encoding();
    let path = cwd.join(source.name());
    replace_input(&path, &encoding.encode(source.text()), &encoding.encode(new), lock)
}

/// Returns the landscape that an edit would change, if its own plan says why it has no edit.
fn find_idle_landscape<'e>(cause: &'e Cause, plans: &[LandscapeEdits<'_>]) -> Option<&'e str> {
    let Cause::SideEffect(Some(name)) = cause else { return None };
    let (_, edits) = plans.iter().find(|(loaded, _)| loaded.landscape() == Some(name))?;
    (edits.descriptions.is_empty() && !edits.warnings.is_empty()).then_some(name)
}
