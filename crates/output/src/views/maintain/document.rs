//! Renders the maintenance report as terminal text and Markdown.

use crate::analysis::messages::{self, QuoteStyle, join_truncated};
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::sanitize::{escape_line, escape_name};
use crate::gardener::maintenance::Transition;
use crate::ops::maintain::{FlavorNames, SimulatedShoot, list_cleanups};
use crate::ops::maintain::{
    MaintainReport, MissingUpgradePath, ProfileForecast, ShootForecast, SimulationMode,
    UPDATE_REJECTED, UpdateOutcome, VersionDetails, VersionForecast, WindowForecast,
};
use crate::output::profile_order::order_parents_first;
use crate::output::views::short_artifact_name;
use crate::output::{
    Color, ColumnWidths, Document, DocumentBlock, DocumentTable, Grid, GridRow, Paragraph,
    StyledText, TableCell, TextStyle,
};

/// The maximum number of versions listed per reason.
const MAX_VERSIONS: usize = 4;
const HEADING: [&str; 7] = ["Pool", "Component", "Before", "After", "Flavor", "Image ID", "Update"];
const TRANSITIONS: [&str; 5] = ["Date", "Component", "Version", "From", "To"];
const MISSING_PATHS: [&str; 5] = ["Date", "Component", "Version", "Applies to", "Reason"];
/// The indentation of each level.
const INDENT: usize = 2;

/// A version, and its window.
type WindowRow<'v> = (&'v WindowForecast<'v>, &'v VersionForecast<'v>);

impl MaintainReport<'_> {
    /// Renders the report for a terminal. `explain` disables the abbreviation of lists.
    /// `shoots` has an entry for each Shoot.
    pub(crate) fn text(&self, shoots: &[SimulatedShoot<'_>], explain: bool) -> Document {
        let mut out = Document::default();
        for (index, (shoot, simulated)) in self.shoots.iter().zip(shoots).enumerate() {
            if index > 0 {
                out.blank();
            }
            shoot.text(simulated, explain, &mut out);
        }
        for (index, profile) in self.ordered_profiles().into_iter().enumerate() {
            if index > 0 {
                out.blank();
            }
            profile.text(explain, &mut out);
        }
        out
    }

    fn ordered_profiles(&self) -> Vec<&ProfileForecast<'_>> {
        order_parents_first(&self.profiles, |profile| profile.name.into())
    }

    pub(crate) fn markdown(&self, shoots: &[SimulatedShoot<'_>]) -> Document {
        let mut out = Document::default();
        for (shoot, simulated) in self.shoots.iter().zip(shoots) {
            shoot.markdown(&simulated.flavor_names, &mut out);
        }
        self.ordered_profiles().into_iter().for_each(|profile| profile.markdown(&mut out));
        out.blank();
        out
    }
}

impl ShootForecast<'_> {
    pub(crate) fn text(&self, simulated: &SimulatedShoot<'_>, explain: bool, out: &mut Document) {
        let [title, introduction] = self.describe_heading();
        out.heading(title);
        out.wrapped(0, introduction);
        if self.windows.is_empty() {
            return;
        }
        out.blank();
        let changed = self.changed_rows();
        let several = self.windows.len() > 1;
        let mut rows = Vec::new();
        let mut last = None;
        for (window, version) in self.select_rows(&changed, simulated, explain) {
            if several && last.replace(window.at) != Some(window.at) {
                rows.push(GridRow::Between(DocumentBlock::Heading(window.describe_time())));
            }
            rows.push(GridRow::Cells(version.cells(&simulated.flavor_names)));
            let text = version.reason.as_str().into();
            let remark = Paragraph {
                text,
                first: 2 * INDENT,
                rest: 2 * INDENT,
                breaks: true,
                ..Paragraph::default()
            };
            let remark = DocumentBlock::Remark(vec![DocumentBlock::Paragraph(remark)]);
            rows.push(GridRow::Between(remark));
        }
        out.push(DocumentBlock::Grid(Grid {
            heading: &HEADING,
            optional: &[4, 5],
            names: 5,
            folds: true,
            indent: INDENT,
            rows,
        }));
        // The first window contributes all its rows.
        let first = self.windows.first();
        let in_first = first.is_none_or(|first| first.versions.len() == changed.len());
        let is_rejected = changed.iter().any(|(_, version)| version.fault == Some(UPDATE_REJECTED));
        if in_first && !is_rejected && self.windows_are != SimulationMode::Next {
            let text = match self.later {
                _ if self.windows_are == SimulationMode::Timeline => {
                    "The result does not change later.".to_owned()
                }
                Some(date) => format!("No further updates until {}.", messages::format_date(date)),
                None => "No further updates.".to_owned(),
            };
            out.wrapped(0, text);
        }
        for (window, version) in changed.iter().filter(|(_, version)| explain || version.fails()) {
            let when = if several { window.describe_time() + ": " } else { String::new() };
            out.remark(|out| version.list_candidates(&when, explain, out));
        }
    }

    /// Drops the rows of a timeline in which nothing happens, unless that leaves none.
    fn select_rows<'r>(
        &self,
        rows: &[WindowRow<'r>],
        simulated: &SimulatedShoot<'_>,
        explain: bool,
    ) -> Vec<WindowRow<'r>> {
        let mut selected = rows.to_vec();
        if explain || self.windows.iter().all(|window| window.date.is_none()) {
            return selected;
        }
        // The row of the control plane lists the settings that a window without updates changes.
        let cleanups = list_cleanups(self, simulated.item);
        let has_cleanup = |window: &WindowForecast<'_>| {
            cleanups
                .iter()
                .any(|cleanup| !cleanup.has_update && self.windows[cleanup.window].at == window.at)
        };
        selected.retain(|(window, version)| {
            !version.is_idle() || version.pool.is_none() && has_cleanup(window)
        });
        if selected.is_empty() { rows.to_vec() } else { selected }
    }

    fn markdown(&self, names: &FlavorNames<'_>, out: &mut Document) {
        let [title, introduction] = self.describe_heading();
        out.heading(title);
        out.paragraph(0, introduction);
        if self.windows.is_empty() {
            return;
        }
        let mut table = DocumentTable::new(
            [
                "Date",
                "Pool",
                "Component",
                "Before",
                "Flavor",
                "After",
                "Flavor",
                "Update",
                "Reason",
            ],
            ColumnWidths::Natural,
        );
        for (window, version) in self.changed_rows() {
            let after = version.after.as_ref();
            table.row([
                window.describe_time(),
                messages::numbered_name(version.pool.unwrap_or("control plane"), version.nth)
                    .into_owned(),
                version.component_label(),
                version.before.version_label(),
                version.name_flavor(names, &version.before),
                after.map_or_else(String::new, VersionDetails::version_label),
                after.map_or_else(String::new, |after| version.name_flavor(names, after)),
                version.outcome_label().to_owned(),
                version.reason.clone(),
            ]);
        }
        out.push(DocumentBlock::Table(table));
    }

    /// Returns the heading and the introduction.
    fn describe_heading(&self) -> [String; 2] {
        let title = messages::describe_shoot(
            self.namespace.unwrap_or_default(),
            self.name,
            self.place.file,
            self.place.document,
        );
        let kubernetes = self.auto_update.kubernetes_version;
        let images = self.auto_update.machine_image_version;
        let [kubernetes_state, images_state] =
            [kubernetes, images].map(|is_on| if is_on { "on" } else { "off" });
        let updates = if !self.has_pools {
            format!("automatic Kubernetes updates are {kubernetes_state}")
        } else if kubernetes == images {
            format!("automatic Kubernetes and image updates are {kubernetes_state}")
        } else {
            format!(
                "automatic Kubernetes updates are {kubernetes_state}, image updates are \
                 {images_state}"
            )
        };
        let profile = format!(
            "{} ({})",
            self.profile,
            messages::format_document(self.profile_place.file, self.profile_place.document)
        );
        let Some(first) = self.windows.first().map(|window| format_start(window.at)) else {
            let text = "The Shoot is being deleted, so it is not maintained.";
            return [title, text.to_owned()];
        };
        let windows = match self.windows_are {
            SimulationMode::Next => format!("Maintenance window of {first}:"),
            SimulationMode::Timeline => format!(
                "Timeline from {first}. Each date starts from the versions in the manifest:"
            ),
            SimulationMode::Settled => {
                format!("Consecutive maintenance windows from {first}:")
            }
        };
        [title, format!("{}; {updates}. {windows}", escape_name(&profile))]
    }

    /// Returns all rows of the first window, and the later rows that differ from the preceding
    /// window. Consecutive windows only contribute updates and failures.
    pub(super) fn changed_rows(&self) -> Vec<WindowRow<'_>> {
        let mut changed = Vec::new();
        let mut before: &[VersionForecast<'_>] = &[];
        for window in &self.windows {
            // The control plane's row has the settings that the rejected windows held back.
            let only_cleans_up = self.windows_are == SimulationMode::Settled
                && before.iter().any(|version| version.fault == Some(UPDATE_REJECTED))
                && window.versions.iter().all(|version| version.outcome == UpdateOutcome::Stays);
            for (index, version) in window.versions.iter().enumerate() {
                let as_before = |before: &VersionForecast<'_>| {
                    before.before.version == version.before.version
                        && before.becomes == version.becomes
                };
                let same = before.get(index).is_some_and(as_before);
                let idle = self.windows_are == SimulationMode::Settled
                    && !version.is_updated()
                    && !version.fails();
                if before.is_empty() || !(same || idle) || only_cleans_up && index == 0 {
                    changed.push((window, version));
                }
            }
            before = &window.versions;
        }
        changed
    }
}

impl WindowForecast<'_> {
    fn describe_time(&self) -> String {
        self.date.map_or_else(
            || format_start(self.at),
            |date| format!("after {}", messages::format_date(date)),
        )
    }
}

/// Formats the start of a period, without the time if that is midnight.
fn format_start(time: Time) -> String {
    if time.is_midnight() { time.date() } else { time.to_string() }
}

impl VersionForecast<'_> {
    fn is_idle(&self) -> bool {
        self.outcome == UpdateOutcome::Stays && !self.moves_to_nothing
    }

    /// Labels the outcome. An update without an image reference counts as a failure.
    fn outcome_label(&self) -> &'static str {
        if self.moves_to_nothing {
            "no image ID"
        } else if self.outcome == UpdateOutcome::Stays {
            "none"
        } else {
            self.outcome.code()
        }
    }

    /// Names the flavor of the row's version before or after the window.
    fn name_flavor(&self, names: &FlavorNames<'_>, side: &VersionDetails<'_>) -> String {
        escape_line(names.get(self.image, side).unwrap_or_default()).into_owned()
    }

    fn component_label(&self) -> String {
        match (self.image, self.strategy) {
            (None, _) => "Kubernetes".to_owned(),
            (Some(name), None) => escape_name(name).into_owned(),
            (Some(name), Some(strategy)) => format!("{} ({strategy})", escape_name(name)),
        }
    }

    fn cells(&self, names: &FlavorNames<'_>) -> Vec<StyledText> {
        let after = self.after.as_ref();
        let change = |before: String, after: Option<String>| match after {
            Some(after) if before != after => format!("{before} → {after}"),
            _ => before,
        };
        let flavor = |side: &VersionDetails<'_>| self.name_flavor(names, side);
        let artifact =
            |side: &VersionDetails<'_>| short_artifact_name(&side.artifact_cell()).to_owned();
        let style = match self.outcome {
            _ if self.moves_to_nothing => TextStyle::new(Color::Red).bold(),
            UpdateOutcome::Fails => TextStyle::new(Color::Red).bold(),
            UpdateOutcome::Forced => TextStyle::new(Color::Yellow),
            UpdateOutcome::Automatic => TextStyle::new(Color::Green),
            UpdateOutcome::Stays => TextStyle::PLAIN,
        };
        vec![
            self.pool
                .map_or_else(
                    || "control plane".to_owned(),
                    |pool| messages::numbered_name(&escape_name(pool), self.nth).into_owned(),
                )
                .into(),
            self.component_label().into(),
            self.before.version_label().into(),
            after.map_or_else(String::new, VersionDetails::version_label).into(),
            change(flavor(&self.before), after.map(flavor)).into(),
            change(artifact(&self.before), after.map(artifact)).into(),
            StyledText::new(self.outcome_label(), style),
        ]
    }

    /// Lists the image's versions, grouped by the reason that rules them out.
    fn list_candidates(&self, when: &str, explain: bool, out: &mut Document) {
        let Some(pool) = self.pool else {
            return;
        };
        if self.candidates.is_empty() {
            return;
        }
        let versions = messages::pluralize(self.candidates.len(), "version");
        out.blank();
        out.wrapped(
            0,
            format!(
                "{when}pool {}: considered {versions} of {}",
                messages::numbered_name(&escape_name(pool), self.nth),
                escape_name(self.image.unwrap_or_default())
            ),
        );
        for (reason, versions) in messages::group_by_key(
            self.candidates.iter().map(|candidate| (candidate.message.as_str(), candidate.version)),
        ) {
            let most = if explain { versions.len() } else { MAX_VERSIONS + 1 };
            let each = if versions.len() > 1 { "each " } else { "" };
            out.wrapped(
                2,
                format!("{}: {each}{reason}", join_truncated(&versions, MAX_VERSIONS, most)),
            );
        }
    }
}

impl VersionDetails<'_> {
    /// `1.30.5`, `1.30.5 (deprecated)`: with the classification unless it is supported.
    fn version_label(&self) -> String {
        match self.classification.filter(|state| *state != Classification::Supported.as_str()) {
            None => escape_name(self.version).into_owned(),
            Some(state) => format!("{} ({})", escape_name(self.version), escape_name(state)),
        }
    }

    /// A CSV field with the index of the selected flavor, or `tie` if ambiguous.
    pub(super) fn flavor_cell(&self) -> String {
        let tie = if self.tied_flavors.is_empty() { "" } else { "tie" };
        self.flavor.map_or_else(|| tie.to_owned(), |flavor| flavor.to_string())
    }

    /// The image reference, or why there is none.
    pub(super) fn artifact_cell(&self) -> String {
        match (&self.artifact, &self.no_artifact) {
            (Some(name), _) => escape_name(name).into_owned(),
            (None, Some(reason)) => format!("none: {}", escape_name(reason)),
            (None, None) => String::new(),
        }
    }
}

impl ProfileForecast<'_> {
    fn text(&self, explain: bool, out: &mut Document) {
        out.heading(self.title());
        out.wrapped(0, self.describe_range() + ".");
        self.write_dates(explain, out);
    }

    /// Lists the classification changes and the missing upgrade paths.
    pub(super) fn write_dates(&self, explain: bool, out: &mut Document) {
        if self.transitions.is_empty() {
            out.wrapped(0, "No classification changes in this period.");
        } else {
            out.blank();
            out.push(DocumentBlock::Table(self.transition_table(ColumnWidths::Within)));
        }
        out.blank();
        if self.stuck.is_empty() {
            out.wrapped(0, self.describe_no_missing_paths());
            return;
        }
        out.wrapped(
            0,
            "These versions expire without an upgrade path, so maintenance will fail for the \
             Shoots that use them:",
        );
        out.blank();
        out.push(DocumentBlock::Table(self.missing_path_table(ColumnWidths::Within, explain)));
    }

    fn markdown(&self, out: &mut Document) {
        out.heading(self.title());
        out.paragraph(0, self.describe_range() + ".");
        if !self.transitions.is_empty() {
            out.push(DocumentBlock::Table(self.transition_table(ColumnWidths::Natural)));
        }
        if self.stuck.is_empty() {
            out.paragraph(0, self.describe_no_missing_paths());
            return;
        }
        out.paragraph(0, "Versions without an upgrade path:");
        out.push(DocumentBlock::Table(self.missing_path_table(ColumnWidths::Natural, true)));
    }

    pub(crate) fn title(&self) -> String {
        escape_name(&format!(
            "{} ({})",
            self.name,
            messages::format_document(self.place.file, self.place.document)
        ))
        .into_owned()
    }

    /// States that no upgrade path is missing.
    fn describe_no_missing_paths(&self) -> &'static str {
        if self.expires {
            "Every expiring version has an upgrade path."
        } else {
            "No version expires."
        }
    }

    /// Describes the time range.
    pub(crate) fn describe_range(&self) -> String {
        match self.range {
            (Time::MIN, Time::MAX) => {
                format!("All classification changes, as of {}", self.now)
            }
            (Time::MIN, until) => {
                format!("Classification changes until {until}, as of {}", self.now)
            }
            (from, Time::MAX) => format!("Classification changes from {from}"),
            (from, until) => format!("Classification changes from {from} to {until}"),
        }
    }

    /// Labels the reference time.
    pub(crate) fn start_label(&self) -> &'static str {
        match self.range.0 {
            Time::MIN => "now",
            _ => "start",
        }
    }

    fn transition_table(&self, widths: ColumnWidths) -> DocumentTable {
        let mut table = DocumentTable::new(TRANSITIONS, widths);
        // Show duplicate versions once.
        let same = |a: &Transition<'_>, b: &Transition<'_>| {
            (a.date, a.image, a.version, a.from, a.to) == (b.date, b.image, b.version, b.from, b.to)
        };
        for transition in self.transitions.chunk_by(same).map(|same| &same[0]) {
            let [component, version] = version_cells(transition.image, transition.version);
            table.row([
                transition.date.to_string(),
                component,
                version,
                transition.from.as_str().to_owned(),
                transition.to.as_str().to_owned(),
            ]);
        }
        table
    }

    fn missing_path_table(&self, widths: ColumnWidths, expand: bool) -> DocumentTable {
        let mut table = DocumentTable::new(MISSING_PATHS, widths);
        for missing in &self.stuck {
            let [component, version] = version_cells(missing.image, missing.version);
            let date =
                missing.date.map_or_else(|| self.start_label().to_owned(), |date| date.to_string());
            let version = TableCell::new(version, TextStyle::new(Color::Red));
            table.row([
                date.into(),
                component.into(),
                version,
                missing.describe_scope(expand).into(),
                missing.reason.as_str().into(),
            ]);
        }
        table
    }
}

/// Describes the affected Shoots or worker pools. `is_for_all` stands for every machine type.
pub(super) fn describe_scope(
    image: Option<&str>,
    machine_types: &[&str],
    (is_for_all, in_place): (bool, bool),
    kubernetes: &[&str],
    expand: bool,
) -> String {
    if image.is_none() {
        return "every Shoot".to_owned();
    }
    let mut text = if is_for_all {
        "every machine type".to_owned()
    } else if machine_types.len() <= 4 || expand {
        QuoteStyle::Plain.format_list(machine_types)
    } else {
        join_truncated(machine_types, 3, 4)
    };
    if in_place {
        text.push_str(", updated in place");
    }
    if !kubernetes.is_empty() {
        text.push_str(&format!(", with Kubernetes {}", QuoteStyle::Plain.format_list(kubernetes)));
    }
    text
}

/// Returns the component and version cells.
pub(super) fn version_cells(image: Option<&str>, version: &str) -> [String; 2] {
    [image.unwrap_or("Kubernetes"), version].map(|name| escape_name(name).into_owned())
}

impl MissingUpgradePath<'_> {
    pub(crate) fn describe_scope(&self, expand: bool) -> String {
        describe_scope(
            self.image,
            &self.machine_types,
            (self.of_every_machine_type, self.in_place),
            &self.kubernetes,
            expand,
        )
    }
}
