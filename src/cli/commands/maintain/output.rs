//! Selects the view of a forecast for the requested format.

use std::io;

use cpcap_analysis::landscape::Landscape;
use cpcap_analysis::profile_errors::AnswerKind;
use cpcap_analysis::projects::Projects;
use cpcap_analysis::uses::collect_in_full;
use cpcap_host::Io;
use cpcap_input::flags::DisplayArgs;
use cpcap_ops::maintain::{MaintenanceForecast, build_calendars};
use cpcap_output::pages::{self, MaintainPageOptions};
use cpcap_output::views::maintain::{self as view, MaintenanceSummary, ProjectUpdates};
use cpcap_output::views::maintain::{render_markdown, render_text};
use cpcap_output::views::unknown::append_unknown;

use super::MaintainCommand;
use super::args::MaintainFormat;
use super::period::Period;
use crate::cli::commands::retire::args::GroupBy;

impl MaintainCommand<'_, '_> {
    /// Renders the HTML report, with a calendar for each profile.
    fn render_page(&self, forecast: &MaintenanceForecast<'_>) -> String {
        let mut uses = collect_in_full(
            self.snapshot.input,
            self.snapshot.context,
            self.snapshot.sources,
            self.now,
        );
        uses.mark_orphaned_users(self.snapshot.sources);
        for profile in &mut uses.profiles {
            profile.asked = forecast.profiles.contains(&profile.item.object_id());
        }
        let Period { start, range, .. } = self.period;
        let mut withheld = forecast.unknown.clone();
        let mut calendars = Vec::new();
        for result in build_calendars(self.snapshot, forecast, self.validated, start, range) {
            match result {
                Ok(calendar) => calendars.push(calendar),
                Err(unknown) => withheld.push(*unknown),
            }
        }
        let extent = MaintainPageOptions {
            summary: &self.summary(forecast),
            shoots: &forecast.shoots,
            lists_shoots: !self.args.is_summary(),
            explain: self.args.explain,
            quiet: self.args.display.quiet,
        };
        let json = view::MaintainJson::new(forecast, &withheld);
        pages::render_maintain_page(
            &json,
            &calendars,
            &uses,
            self.snapshot.sources,
            self.period.start,
            extent,
        )
    }

    fn summary<'a>(&self, forecast: &'a MaintenanceForecast<'_>) -> MaintenanceSummary<'a> {
        let mut summary = MaintenanceSummary::new(forecast);
        summary.projects = self.args.group_by.map(|GroupBy::Project| self.projects(forecast));
        summary
    }

    fn projects<'a>(&self, forecast: &'a MaintenanceForecast<'_>) -> ProjectUpdates<'a> {
        let files =
            [self.snapshot.input, self.snapshot.context].into_iter().flat_map(Landscape::files);
        ProjectUpdates::new(forecast, &Projects::new(files.copied()))
    }

    pub(super) fn print(
        &self,
        forecast: &MaintenanceForecast<'_>,
        io: &mut Io<'_>,
    ) -> io::Result<()> {
        let args = self.args;
        let MaintenanceForecast { report, shoots, unknown, .. } = forecast;
        let summary = || self.summary(forecast);
        let with_unknown = |document| {
            let mut document = append_unknown(document, unknown);
            if !unknown.is_empty() && !report.profiles.is_empty() {
                document.paragraph(0, "The dates and upgrade paths above leave these entries out.");
            }
            document
        };
        let DisplayArgs { color, quiet } = args.display;
        let text = match args.format {
            MaintainFormat::Table if args.is_summary() => {
                io.render(append_unknown(summary().document(!args.explain), unknown), quiet, color)
            }
            MaintainFormat::Markdown if args.is_summary() => {
                append_unknown(summary().document(false), unknown)
                    .in_landscape(self.snapshot.sources)
                    .quiet(quiet)
                    .markdown()
            }
            MaintainFormat::Json if args.is_summary() => return io.print_json(&summary()),
            MaintainFormat::Csv if args.is_summary() => self.projects(forecast).csv(),
            MaintainFormat::Table => {
                io.render(with_unknown(render_text(report, shoots, args.explain)), quiet, color)
            }
            MaintainFormat::Html => self.render_page(forecast),
            MaintainFormat::Markdown => with_unknown(render_markdown(report, shoots))
                .in_landscape(self.snapshot.sources)
                .markdown(),
            MaintainFormat::Csv
                if forecast.shoots.is_empty()
                    && unknown.iter().all(|answer| answer.kind != AnswerKind::Shoot) =>
            {
                view::profiles_csv(&report.profiles)
            }
            MaintainFormat::Csv => view::shoots_csv(&report.shoots),
            MaintainFormat::Json => {
                return io.print_json(&view::MaintainJson::new(forecast, unknown));
            }
        };
        io.stdout.write_all(text.as_bytes())
    }
}
