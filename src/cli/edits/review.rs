//! Runs `check` on the pending edits of a landscape, and prints its result.

use cpcap_base::config::Settings;
use cpcap_base::config::file::{ACCEPT, NAME};
use cpcap_base::sanitize::escape_line;
use cpcap_base::source::Sources;
use cpcap_compare::impact::ImpactKind;
use cpcap_gardener::flavor_map::comparison::EditTrust;
use cpcap_host::{Exit, Io};
use cpcap_input::runner::LoadedInputs;
use cpcap_input::settings;
use cpcap_input::settings::args::SettingsArgs;
use cpcap_linter::rules::provider::shared_artifact;
use cpcap_ops::editing::{EditObstacle, EditedFiles, ReviewRequest, ReviewStorage};
use cpcap_output::runner_commands::escape_runner_commands;
use cpcap_output::views::diff::ChangeReport;
use cpcap_output::views::edit_review::{EditReview, ReviewDetail, WriteObstacle};
use cpcap_output::{Document, TerminalOptions};

use super::draft::list_next_steps;
use super::{EditCommand, PendingEdits, ReportFormat, WarningLine, landscape_policy};

/// The indentation of the lines below a message on stderr.
const DETAIL_INDENT: usize = 2;
/// A longer report, with the lines that follow it, does not fit a terminal of 24 rows.
const MAX_REPORT_LINES: usize = 18;

impl EditCommand {
    /// Records the result of `check`, and blocks an unsafe edit unless it is forced.
    pub(super) fn review(
        &self,
        loaded: &LoadedInputs<'_>,
        edits: &mut PendingEdits,
        io: &Io<'_>,
    ) -> Exit {
        if edits.descriptions.is_empty() {
            return Exit::Success;
        }
        let check = |revision, flags| self.check(loaded, edits, revision, &flags, io);
        let (mut review, mut obstacle) = check(&edits.sources, SettingsArgs::default());
        // Blank image references are expected, so the decision is about the completed edit.
        if let Some(completed) = &edits.completed {
            // The references that complete it are copies, which the user will not write.
            let ignore = vec![shared_artifact::RULE.name.to_owned()];
            let (completed, remaining) =
                check(completed, SettingsArgs { ignore, ..SettingsArgs::default() });
            obstacle = remaining;
            match obstacle {
                None => review.blame_blank_references(completed),
                Some(_) if self.force => {}
                Some(_) => review = completed,
            }
        }
        if let Some(missing) = &edits.missing_entries
            && obstacle.is_none()
            && (!missing.is_empty() || review.fails)
        {
            for step in list_next_steps(missing, &review.missing_fields, &loaded.settings.call) {
                edits.epilogue += &format!("cpcap: {}\n", escape_line(&step));
            }
            return Exit::Success;
        }
        let hints = &mut edits.hints;
        if let Some(obstacle) = obstacle
            && !self.force
        {
            edits.is_blocked = true;
            review.accept_entries.clear();
            hints.push(describe_obstacle(obstacle).to_owned());
        }
        if !review.accept_entries.is_empty() {
            hints.push(format!("help: if this is intended, add to the list {ACCEPT} in {NAME}:"));
        }
        // An edit is reviewed in one landscape at a time.
        let is_staged = self.may_promote && has_earlier_stage(loaded);
        if is_staged {
            let check = loaded.settings.call.advise("check").without("landscape");
            hints.push(format!(
                "note: this does not cover `check.promotion-order`; run {check} after the edit"
            ));
        }
        let is_notable =
            review.is_notable() || review.has_warnings() || obstacle.is_some() || is_staged;
        if is_notable || self.reports_review() || edits.migration.is_some() {
            edits.review = Some(review);
        }
        Exit::from_findings(obstacle.is_some())
    }

    /// Whether the review is part of the report on stdout.
    fn reports_review(&self) -> bool {
        self.is_preview() && self.format != ReportFormat::Data
    }

    /// Adds the review to the output, once it is known whether the edit is written.
    pub(super) fn present_review(
        &self,
        loaded: &LoadedInputs<'_>,
        edits: &mut PendingEdits,
        obstacle: Option<WriteObstacle>,
        io: &mut Io<'_>,
    ) {
        let obstacle = if edits.is_blocked { Some(WriteObstacle::Plan) } else { obstacle };
        let hints = std::mem::take(&mut edits.hints);
        let review = edits.review.take();
        if let Some(mut report) = edits.migration.take() {
            if let Some(obstacle) = obstacle {
                report.refuse(obstacle, self.mode.write);
            }
            let entries =
                review.as_ref().map(|review| review.accept_entries.clone()).unwrap_or_default();
            edits.epilogue =
                self.present_report(report.render(review, &hints), &entries, loaded, io);
            return;
        }
        let Some(mut review) = review else {
            return;
        };
        if let Some(obstacle) = obstacle
            && !review.fails
        {
            review.headline = obstacle.describe("This edit");
        }
        if self.reports_review() {
            let text = self.render_review(&review, &hints, io);
            if let Some(last) = edits.reports.last_mut()
                && !text.is_empty()
            {
                *last = format!("{}\n\n{text}", last.trim_end());
            }
        } else {
            add_warnings(&review, &hints, edits, io);
        }
    }

    /// A report goes to stderr, because stdout is reserved for the manifest or the diff. Returns the
    /// part of it that must follow that output, so that the verdict is on the last screen.
    fn present_report(
        &self,
        report: Document,
        accept_entries: &[String],
        loaded: &LoadedInputs<'_>,
        io: &mut Io<'_>,
    ) -> String {
        if report.is_empty() {
            return String::new();
        }
        let options = io.render_options(io.color(io.stderr_terminal, self.display.color));
        let render = |document: Document| {
            format!("{}\n", document.in_landscape(&loaded.sources).text(options).trim_end())
        };
        let verdict = render(report.headline());
        let entries = accept_entries.iter().flat_map(|entry| ["  ", entry, "\n"]).collect();
        let mut text = render(report) + &escape_runner_commands(entries);
        let scrolls = io.stderr_terminal && text.lines().count() > MAX_REPORT_LINES;
        if self.mode.write {
            drop(io.stderr.write_all(std::mem::take(&mut text).as_bytes()));
        }
        if scrolls { format!("{text}\n{verdict}") } else { text }
    }

    /// Checks the edited files of `revision` with the rules and the policy of the configuration.
    fn check(
        &self,
        loaded: &LoadedInputs<'_>,
        edits: &PendingEdits,
        revision: &Sources,
        flags: &SettingsArgs,
        io: &Io<'_>,
    ) -> (EditReview, Option<EditObstacle>) {
        let files = edits.descriptions.keys();
        let texts = files.map(|file| (*file, revision.get(*file).text()));
        let mut edited = EditedFiles::new(&loaded.sources, texts);
        let mut inputs = loaded.current_files();
        inputs.extend(edited.copies.values());
        let config = loaded.reader.config();
        settings::mark_create_only(config, &inputs, &mut edited.sources);
        let settings = Settings {
            choice: settings::build_rule_selection(
                flags,
                config,
                &inputs,
                &edited.sources,
                &io.cwd,
            ),
            level: settings::minimum_severity(flags, config),
            silences: true,
            ..loaded.settings.clone()
        };
        let request = ReviewRequest {
            manifests: &loaded.primary,
            context: &loaded.context,
            settings: &settings,
            deny: settings::failing_severity(flags, config),
            policy: landscape_policy(loaded),
            may_need_server_side: self.may_need_server_side,
            is_draft: edits.missing_entries.is_some(),
            finds_mistakes: edits.migration.is_none(),
            trust: if edits.migration.is_some() {
                EditTrust::Capabilities
            } else {
                EditTrust::None
            },
        };
        let mut storage = ReviewStorage::default();
        let (assessment, mut obstacle) = edited.review(request, &mut storage);
        let mut impacts = assessment.comparison.objects.iter().flat_map(|object| &object.impacts);
        let removes_entry = impacts
            .any(|impact| matches!(impact.kind(), ImpactKind::Removed | ImpactKind::Impossible));
        if !self.needs_all_users && !removes_entry {
            obstacle.take_if(|obstacle| *obstacle == EditObstacle::UnreadInput);
        }
        let review = EditReview::new(
            &assessment,
            ChangeReport::from_assessment(&assessment, &edited.sources, self.expand),
            &edited.sources,
            &self.purpose,
            loaded.is_partial,
            obstacle.is_some(),
        );
        (review, obstacle)
    }

    /// Renders the review as the last part of a report on stdout.
    fn render_review(&self, review: &EditReview, hints: &[String], io: &Io<'_>) -> String {
        let mut document = Document::default();
        if review.fails || !self.display.quiet {
            document.wrapped(0, format!("{}.", review.headline));
            document.blank();
        }
        document.append(review.details(ReviewDetail::Changes));
        for hint in hints {
            document.wrapped(0, hint.as_str());
        }
        // The entries are not wrapped or escaped, so that they can be pasted.
        let entries = escape_runner_commands(
            review.accept_entries.iter().flat_map(|line| [line, "\n"]).collect(),
        );
        let text = match self.format {
            ReportFormat::Markdown if entries.is_empty() => document.markdown(),
            ReportFormat::Markdown => format!("{}\n```yaml\n{entries}```", document.markdown()),
            _ => io.render(document, false, self.display.color) + &entries,
        };
        match text.trim_end() {
            "" => String::new(),
            text => format!("{text}\n"),
        }
    }
}

fn has_earlier_stage(loaded: &LoadedInputs<'_>) -> bool {
    let stages = &landscape_policy(loaded).policy.promotion_order;
    let mut later = stages.iter().skip(1);
    later.any(|stage| Some(stage.as_str()) == loaded.landscape())
}

fn add_warnings(review: &EditReview, hints: &[String], edits: &mut PendingEdits, io: &Io<'_>) {
    edits.warnings.push(WarningLine::Verdict(review.headline.clone()));
    let options =
        TerminalOptions { width: io.columns() - DETAIL_INDENT, ..io.render_options(false) };
    let details = review.details(ReviewDetail::Warnings).text(options);
    let others = hints.iter().chain(&review.accept_entries);
    for line in details.lines().chain(others.map(String::as_str)) {
        if !line.is_empty() {
            edits.add_detail(line);
        }
    }
}

fn describe_obstacle(obstacle: EditObstacle) -> &'static str {
    match obstacle {
        EditObstacle::Rejected => {
            "help: the API server would reject this edit, so --write requires --force"
        }
        EditObstacle::NewError => "help: this edit causes an error, so --write requires --force",
        EditObstacle::BreaksMaintenance => {
            "help: this edit breaks maintenance, so --write requires --force"
        }
        EditObstacle::UnreadInput => {
            "help: this edit may harm a Shoot that was not read, so --write requires --force"
        }
    }
}
