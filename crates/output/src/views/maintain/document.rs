//! Renders the maintenance report as terminal text and Markdown.

use cpcap_analysis::messages::{self, QuoteStyle, join_truncated};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_gardener::maintenance::Transition;
use cpcap_ops::maintain::{FlavorNames, SimulatedShoot, list_cleanups};
use cpcap_ops::maintain::{
    MaintainReport, MissingUpgradePath, ProfileForecast, ShootForecast, SimulationMode,
    UPDATE_REJECTED, UpdateOutcome, VersionDetails, VersionForecast, WindowForecast,
};

use crate::profile_order::order_parents_first;
use crate::views::short_artifact_name;
use crate::{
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

/// Renders the report for a terminal. `explain` disables the abbreviation of lists.
/// `shoots` has an entry for each Shoot.
pub fn render_text(
    report: &MaintainReport<'_>,
    shoots: &[SimulatedShoot<'_>],
    explain: bool,
) -> Document {
    let mut out = Document::default();
    for (index, (shoot, simulated)) in report.shoots.iter().zip(shoots).enumerate() {
        if index > 0 {
            out.blank();
        }
        write_shoot(shoot, simulated, explain, &mut out);
    }
    for (index, profile) in order_profiles(report).into_iter().enumerate() {
        if index > 0 {
            out.blank();
        }
        write_profile(profile, explain, &mut out);
    }
    out
}

fn order_profiles<'r>(report: &'r MaintainReport<'_>) -> Vec<&'r ProfileForecast<'r>> {
    order_parents_first(&report.profiles, |profile| profile.name.into())
}

pub fn render_markdown(report: &MaintainReport<'_>, shoots: &[SimulatedShoot<'_>]) -> Document {
    let mut out = Document::default();
    for (shoot, simulated) in report.shoots.iter().zip(shoots) {
        write_shoot_markdown(shoot, &simulated.flavor_names, &mut out);
    }
    order_profiles(report)
        .into_iter()
        .for_each(|profile| write_profile_markdown(profile, &mut out));
    out.blank();
    out
}

pub(crate) fn write_shoot(
    shoot: &ShootForecast<'_>,
    simulated: &SimulatedShoot<'_>,
    explain: bool,
    out: &mut Document,
) {
    let [title, introduction] = describe_heading(shoot);
    out.heading(title);
    out.wrapped(0, introduction);
    if shoot.windows.is_empty() {
        return;
    }
    out.blank();
    let changed = list_changed_rows(shoot);
    let several = shoot.windows.len() > 1;
    let mut rows = Vec::new();
    let mut last = None;
    for (window, version) in select_rows(shoot, &changed, simulated, explain) {
        if several && last.replace(window.at) != Some(window.at) {
            rows.push(GridRow::Between(DocumentBlock::Heading(describe_time(window))));
        }
        rows.push(GridRow::Cells(build_cells(version, &simulated.flavor_names)));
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
    let first = shoot.windows.first();
    let in_first = first.is_none_or(|first| first.versions.len() == changed.len());
    let is_rejected = changed.iter().any(|(_, version)| version.fault == Some(UPDATE_REJECTED));
    if in_first && !is_rejected && shoot.windows_are != SimulationMode::Next {
        let text = match shoot.later {
            _ if shoot.windows_are == SimulationMode::Timeline => {
                "The result does not change later.".to_owned()
            }
            Some(date) => format!("No further updates until {}.", messages::format_date(date)),
            None => "No further updates.".to_owned(),
        };
        out.wrapped(0, text);
    }
    for (window, version) in changed.iter().filter(|(_, version)| explain || version.fails()) {
        let when = if several { describe_time(window) + ": " } else { String::new() };
        out.remark(|out| list_candidates(version, &when, explain, out));
    }
}

/// Drops the rows of a timeline in which nothing happens, unless that leaves none.
fn select_rows<'r>(
    shoot: &ShootForecast<'_>,
    rows: &[WindowRow<'r>],
    simulated: &SimulatedShoot<'_>,
    explain: bool,
) -> Vec<WindowRow<'r>> {
    let mut selected = rows.to_vec();
    if explain || shoot.windows.iter().all(|window| window.date.is_none()) {
        return selected;
    }
    // The row of the control plane lists the settings that a window without updates changes.
    let cleanups = list_cleanups(shoot, simulated.item);
    let has_cleanup = |window: &WindowForecast<'_>| {
        cleanups
            .iter()
            .any(|cleanup| !cleanup.has_update && shoot.windows[cleanup.window].at == window.at)
    };
    selected.retain(|(window, version)| {
        !is_idle(version) || version.pool.is_none() && has_cleanup(window)
    });
    if selected.is_empty() { rows.to_vec() } else { selected }
}

fn write_shoot_markdown(shoot: &ShootForecast<'_>, names: &FlavorNames<'_>, out: &mut Document) {
    let [title, introduction] = describe_heading(shoot);
    out.heading(title);
    out.paragraph(0, introduction);
    if shoot.windows.is_empty() {
        return;
    }
    let mut table = DocumentTable::new(
        ["Date", "Pool", "Component", "Before", "Flavor", "After", "Flavor", "Update", "Reason"],
        ColumnWidths::Natural,
    );
    for (window, version) in list_changed_rows(shoot) {
        let after = version.after.as_ref();
        table.row([
            describe_time(window),
            messages::numbered_name(version.pool.unwrap_or("control plane"), version.nth)
                .into_owned(),
            component_label(version),
            version_label(&version.before),
            name_flavor(version, names, &version.before),
            after.map_or_else(String::new, version_label),
            after.map_or_else(String::new, |after| name_flavor(version, names, after)),
            outcome_label(version).to_owned(),
            version.reason.clone(),
        ]);
    }
    out.push(DocumentBlock::Table(table));
}

/// Returns the heading and the introduction.
fn describe_heading(shoot: &ShootForecast<'_>) -> [String; 2] {
    let title = messages::describe_shoot(
        shoot.namespace.unwrap_or_default(),
        shoot.name,
        shoot.place.file,
        shoot.place.document,
    );
    let kubernetes = shoot.auto_update.kubernetes_version;
    let images = shoot.auto_update.machine_image_version;
    let [kubernetes_state, images_state] =
        [kubernetes, images].map(|is_on| if is_on { "on" } else { "off" });
    let updates = if !shoot.has_pools {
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
        shoot.profile,
        messages::format_document(shoot.profile_place.file, shoot.profile_place.document)
    );
    let Some(first) = shoot.windows.first().map(|window| format_start(window.at)) else {
        let text = "The Shoot is being deleted, so it is not maintained.";
        return [title, text.to_owned()];
    };
    let windows = match shoot.windows_are {
        SimulationMode::Next => format!("Maintenance window of {first}:"),
        SimulationMode::Timeline => {
            format!("Timeline from {first}. Each date starts from the versions in the manifest:")
        }
        SimulationMode::Settled => {
            format!("Consecutive maintenance windows from {first}:")
        }
    };
    [title, format!("{}; {updates}. {windows}", escape_name(&profile))]
}

/// Returns all rows of the first window, and the later rows that differ from the preceding
/// window. Consecutive windows only contribute updates and failures.
pub(super) fn list_changed_rows<'r>(shoot: &'r ShootForecast<'_>) -> Vec<WindowRow<'r>> {
    let mut changed = Vec::new();
    let mut before: &[VersionForecast<'_>] = &[];
    for window in &shoot.windows {
        // The control plane's row has the settings that the rejected windows held back.
        let only_cleans_up = shoot.windows_are == SimulationMode::Settled
            && before.iter().any(|version| version.fault == Some(UPDATE_REJECTED))
            && window.versions.iter().all(|version| version.outcome == UpdateOutcome::Stays);
        for (index, version) in window.versions.iter().enumerate() {
            let as_before = |before: &VersionForecast<'_>| {
                before.before.version == version.before.version && before.becomes == version.becomes
            };
            let same = before.get(index).is_some_and(as_before);
            let idle = shoot.windows_are == SimulationMode::Settled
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

fn describe_time(window: &WindowForecast<'_>) -> String {
    window.date.map_or_else(
        || format_start(window.at),
        |date| format!("after {}", messages::format_date(date)),
    )
}

/// Formats the start of a period, without the time if that is midnight.
fn format_start(time: Time) -> String {
    if time.is_midnight() { time.date() } else { time.to_string() }
}

fn is_idle(version: &VersionForecast<'_>) -> bool {
    version.outcome == UpdateOutcome::Stays && !version.moves_to_nothing
}

/// Labels the outcome. An update without an image reference counts as a failure.
fn outcome_label(version: &VersionForecast<'_>) -> &'static str {
    if version.moves_to_nothing {
        "no image ID"
    } else if version.outcome == UpdateOutcome::Stays {
        "none"
    } else {
        version.outcome.code()
    }
}

/// Names the flavor of the row's version before or after the window.
fn name_flavor(
    version: &VersionForecast<'_>,
    names: &FlavorNames<'_>,
    side: &VersionDetails<'_>,
) -> String {
    escape_line(names.get(version.image, side).unwrap_or_default()).into_owned()
}

fn component_label(version: &VersionForecast<'_>) -> String {
    match (version.image, version.strategy) {
        (None, _) => "Kubernetes".to_owned(),
        (Some(name), None) => escape_name(name).into_owned(),
        (Some(name), Some(strategy)) => format!("{} ({strategy})", escape_name(name)),
    }
}

fn build_cells(version: &VersionForecast<'_>, names: &FlavorNames<'_>) -> Vec<StyledText> {
    let after = version.after.as_ref();
    let change = |before: String, after: Option<String>| match after {
        Some(after) if before != after => format!("{before} → {after}"),
        _ => before,
    };
    let flavor = |side: &VersionDetails<'_>| name_flavor(version, names, side);
    let artifact = |side: &VersionDetails<'_>| short_artifact_name(&artifact_cell(side)).to_owned();
    let style = match version.outcome {
        _ if version.moves_to_nothing => TextStyle::new(Color::Red).bold(),
        UpdateOutcome::Fails => TextStyle::new(Color::Red).bold(),
        UpdateOutcome::Forced => TextStyle::new(Color::Yellow),
        UpdateOutcome::Automatic => TextStyle::new(Color::Green),
        UpdateOutcome::Stays => TextStyle::PLAIN,
    };
    vec![
        version
            .pool
            .map_or_else(
                || "control plane".to_owned(),
                |pool| messages::numbered_name(&escape_name(pool), version.nth).into_owned(),
            )
            .into(),
        component_label(version).into(),
        version_label(&version.before).into(),
        after.map_or_else(String::new, version_label).into(),
        change(flavor(&version.before), after.map(flavor)).into(),
        change(artifact(&version.before), after.map(artifact)).into(),
        StyledText::new(outcome_label(version), style),
    ]
}

/// Lists the image's versions, grouped by the reason that rules them out.
fn list_candidates(version: &VersionForecast<'_>, when: &str, explain: bool, out: &mut Document) {
    let Some(pool) = version.pool else {
        return;
    };
    if version.candidates.is_empty() {
        return;
    }
    let versions = messages::pluralize(version.candidates.len(), "version");
    out.blank();
    out.wrapped(
        0,
        format!(
            "{when}pool {}: considered {versions} of {}",
            messages::numbered_name(&escape_name(pool), version.nth),
            escape_name(version.image.unwrap_or_default())
        ),
    );
    for (reason, versions) in group_by_key(
        version.candidates.iter().map(|candidate| (candidate.message.as_str(), candidate.version)),
    ) {
        let most = if explain { versions.len() } else { MAX_VERSIONS + 1 };
        let each = if versions.len() > 1 { "each " } else { "" };
        out.wrapped(
            2,
            format!("{}: {each}{reason}", join_truncated(&versions, MAX_VERSIONS, most)),
        );
    }
}

/// `1.30.5`, `1.30.5 (deprecated)`: with the classification unless it is supported.
fn version_label(details: &VersionDetails<'_>) -> String {
    match details.classification.filter(|state| *state != Classification::Supported.as_str()) {
        None => escape_name(details.version).into_owned(),
        Some(state) => format!("{} ({})", escape_name(details.version), escape_name(state)),
    }
}

/// A CSV field with the index of the selected flavor, or `tie` if ambiguous.
pub(super) fn flavor_cell(details: &VersionDetails<'_>) -> String {
    let tie = if details.tied_flavors.is_empty() { "" } else { "tie" };
    details.flavor.map_or_else(|| tie.to_owned(), |flavor| flavor.to_string())
}

/// The image reference, or why there is none.
pub(super) fn artifact_cell(details: &VersionDetails<'_>) -> String {
    match (&details.artifact, &details.no_artifact) {
        (Some(name), _) => escape_name(name).into_owned(),
        (None, Some(reason)) => format!("none: {}", escape_name(reason)),
        (None, None) => String::new(),
    }
}

fn write_profile(profile: &ProfileForecast<'_>, explain: bool, out: &mut Document) {
    out.heading(describe_profile(profile));
    out.wrapped(0, describe_range(profile) + ".");
    write_dates(profile, explain, out);
}

/// Lists the classification changes and the missing upgrade paths.
pub(super) fn write_dates(profile: &ProfileForecast<'_>, explain: bool, out: &mut Document) {
    if profile.transitions.is_empty() {
        out.wrapped(0, "No classification changes in this period.");
    } else {
        out.blank();
        out.push(DocumentBlock::Table(transition_table(profile, ColumnWidths::Within)));
    }
    out.blank();
    if profile.stuck.is_empty() {
        out.wrapped(0, describe_no_missing_paths(profile));
        return;
    }
    out.wrapped(
        0,
        "These versions expire without an upgrade path, so maintenance will fail for the \
         Shoots that use them:",
    );
    out.blank();
    out.push(DocumentBlock::Table(missing_path_table(profile, ColumnWidths::Within, explain)));
}

fn write_profile_markdown(profile: &ProfileForecast<'_>, out: &mut Document) {
    out.heading(describe_profile(profile));
    out.paragraph(0, describe_range(profile) + ".");
    if !profile.transitions.is_empty() {
        out.push(DocumentBlock::Table(transition_table(profile, ColumnWidths::Natural)));
    }
    if profile.stuck.is_empty() {
        out.paragraph(0, describe_no_missing_paths(profile));
        return;
    }
    out.paragraph(0, "Versions without an upgrade path:");
    out.push(DocumentBlock::Table(missing_path_table(profile, ColumnWidths::Natural, true)));
}

pub(crate) fn describe_profile(profile: &ProfileForecast<'_>) -> String {
    escape_name(&format!(
        "{} ({})",
        profile.name,
        messages::format_document(profile.place.file, profile.place.document)
    ))
    .into_owned()
}

/// States that no upgrade path is missing.
fn describe_no_missing_paths(profile: &ProfileForecast<'_>) -> &'static str {
    if profile.expires {
        "Every expiring version has an upgrade path."
    } else {
        "No version expires."
    }
}

/// Describes the time range.
pub(crate) fn describe_range(profile: &ProfileForecast<'_>) -> String {
    match profile.range {
        (Time::MIN, Time::MAX) => {
            format!("All classification changes, as of {}", profile.now)
        }
        (Time::MIN, until) => {
            format!("Classification changes until {until}, as of {}", profile.now)
        }
        (from, Time::MAX) => format!("Classification changes from {from}"),
        (from, until) => format!("Classification changes from {from} to {until}"),
    }
}

/// Labels the reference time.
pub(crate) fn start_label(profile: &ProfileForecast<'_>) -> &'static str {
    match profile.range.0 {
        Time::MIN => "now",
        _ => "start",
    }
}

fn transition_table(profile: &ProfileForecast<'_>, widths: ColumnWidths) -> DocumentTable {
    let mut table = DocumentTable::new(TRANSITIONS, widths);
    // Show duplicate versions once.
    let same = |a: &Transition<'_>, b: &Transition<'_>| {
        (a.date, a.image, a.version, a.from, a.to) == (b.date, b.image, b.version, b.from, b.to)
    };
    for transition in profile.transitions.chunk_by(same).map(|same| &same[0]) {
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

fn missing_path_table(
    profile: &ProfileForecast<'_>,
    widths: ColumnWidths,
    expand: bool,
) -> DocumentTable {
    let mut table = DocumentTable::new(MISSING_PATHS, widths);
    for missing in &profile.stuck {
        let [component, version] = version_cells(missing.image, missing.version);
        let date =
            missing.date.map_or_else(|| start_label(profile).to_owned(), |date| date.to_string());
        let version = TableCell::new(version, TextStyle::new(Color::Red));
        table.row([
            date.into(),
            component.into(),
            version,
            describe_missing_scope(missing, expand).into(),
            missing.reason.as_str().into(),
        ]);
    }
    table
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

pub(crate) fn describe_missing_scope(missing: &MissingUpgradePath<'_>, expand: bool) -> String {
    describe_scope(
        missing.image,
        &missing.machine_types,
        (missing.of_every_machine_type, missing.in_place),
        &missing.kubernetes,
        expand,
    )
}
