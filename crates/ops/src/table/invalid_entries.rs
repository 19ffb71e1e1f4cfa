//! Builds a table from the valid entries of a profile, and shows the others as unknown.

use std::borrow::Cow;
use std::collections::BTreeMap;

use cpcap_analysis::profile_errors::{AnswerKind, ErrorScope, ProfileErrors, UnknownAnswer};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_gardener::matching::count_occurrence;

use super::filter::matches_any;
use super::summary::find_usual_flavor;
use super::{
    CellDetails, CellLabel, CellValue, ProfileTable, TableColumn, TableError, TableFailure,
    TableKind, TableRequest, TableRow, TableStyle, VersionHeading,
};

impl<'t> TableRequest<'_, 't> {
    /// Returns the valid entries of `core`, and the others that the table would show.
    fn split_entries<'c>(
        self,
        core: &'c CloudProfile<'t>,
        is_regional: bool,
    ) -> (Cow<'c, CloudProfile<'t>>, Vec<UnknownAnswer>) {
        use AnswerKind::{ImageVersion, Kubernetes, MachineType, Region, VolumeType};
        let kinds: &[AnswerKind] = match self.options.kind {
            _ if self.errors.is_empty() => &[],
            TableKind::MachineTypes => &[MachineType, Region, Kubernetes],
            TableKind::VolumeTypes => &[VolumeType, Region],
            TableKind::Regions => &[ImageVersion, Region],
            _ if is_regional => &[MachineType, ImageVersion, Region],
            _ => &[MachineType, ImageVersion],
        };
        let mut valid = Cow::Borrowed(core);
        let removed =
            kinds.iter().flat_map(|kind| self.errors.remove_invalid(*kind, valid.to_mut()));
        let mut unknown: Vec<_> = removed.collect();
        for image in core
            .machine_images
            .iter()
            .filter(|image| kinds.contains(&ImageVersion) && image.versions.is_empty())
        {
            let error = self.errors.for_version(*image.name, "");
            unknown.extend(
                error.map(|error| UnknownAnswer::new(AnswerKind::Image, Some(*image.name), error)),
            );
        }
        // A misspelled list has no entries to remove.
        let lost = self.errors.find(|scope| match scope {
            ErrorScope::Region(_) => kinds.contains(&Region) && core.regions.is_empty(),
            ErrorScope::VolumeType(_) => {
                kinds.contains(&VolumeType) && core.volume_types.is_empty()
            }
            _ => false,
        });
        let name = self.subject.name.qualified();
        unknown
            .extend(lost.map(|error| UnknownAnswer::new(AnswerKind::Profile, Some(&name), error)));
        unknown.retain(|answer| self.selects(answer));
        (valid, unknown)
    }

    /// Applies only the filters for names, because the other fields may be the invalid ones.
    fn selects(self, answer: &UnknownAnswer) -> bool {
        let name = answer.name.as_deref().unwrap_or_default();
        let patterns = &self.filters.versions;
        let has_version = |version: &str| {
            patterns.is_empty()
                || patterns.iter().any(|pattern| {
                    pattern.applies_to(name) && !pattern.among(&[version]).is_empty()
                })
        };
        match answer.kind {
            _ if name.is_empty() => true,
            AnswerKind::MachineType => matches_any(&self.filters.machine_types, name),
            AnswerKind::Image | AnswerKind::ImageVersion => {
                matches_any(&self.filters.images, name)
                    && answer.version.as_deref().is_none_or(has_version)
            }
            _ => true,
        }
    }

    /// Calls `build` with the valid entries of `core`, and adds the others to its table.
    pub(super) fn build_validated(
        self,
        core: &CloudProfile<'t>,
        is_regional: bool,
        build: impl Fn(&CloudProfile<'t>) -> Result<ProfileTable<'t>, TableError>,
    ) -> Result<ProfileTable<'t>, TableFailure> {
        let (valid, unknown) = self.split_entries(core, is_regional);
        if valid.regions.is_empty()
            && (is_regional || !unknown.is_empty() && !self.options.kind.is_compatibility())
        {
            return Err(TableFailure::Unknown(unknown));
        }
        let mut table = build(&valid).map_err(|error| {
            if unknown.is_empty() {
                TableFailure::Unavailable(error)
            } else {
                TableFailure::Unknown(unknown.clone())
            }
        })?;
        table.unknown = unknown;
        if !self.errors.is_empty() && table.kind.is_compatibility() {
            withhold_defaults(&mut table, core, self.errors);
            if table.columns.is_empty() {
                return Err(TableFailure::Unknown(table.unknown));
            }
            if self.style != TableStyle::Data {
                add_unknown_cells(&mut table, core);
            }
        }
        Ok(table)
    }
}

/// Removes the default versions that an invalid version could replace.
fn withhold_defaults<'t>(
    table: &mut ProfileTable<'t>,
    core: &CloudProfile<'t>,
    errors: &ProfileErrors,
) {
    let now = table.now;
    let find_error = |image: &str, chosen: Option<&str>| {
        let image = core.machine_images.iter().find(|entry| *entry.name == image)?;
        errors.for_default_version(image, None, chosen, now)
    };
    if table.kind != TableKind::Images {
        for column in &mut table.columns {
            if let VersionHeading::First { is_default, .. } = &mut column.heading {
                *is_default &= find_error(column.group, column.names.first().copied()).is_none();
            }
        }
        return;
    }
    table.unknown.retain(|answer| answer.kind == AnswerKind::MachineType);
    for column in std::mem::take(&mut table.columns) {
        let error = table.rows.iter().find_map(|row| match table.mark(row, &column) {
            CellValue::Default { version, .. } => find_error(column.group, Some(version)),
            _ => find_error(column.group, None),
        });
        match error {
            Some(error) => table.unknown.push(UnknownAnswer::new(
                AnswerKind::DefaultVersion,
                Some(column.group),
                error,
            )),
            None => table.columns.push(column),
        }
    }
    for index in 0..table.rows.len() {
        table.rows[index].flavor = find_usual_flavor(table, &table.rows[index]);
    }
}

/// Adds one row for the unknown machine types, and one column for the unknown versions of each image.
fn add_unknown_cells<'t>(table: &mut ProfileTable<'t>, core: &CloudProfile<'t>) {
    let column_key = table.column_keys;
    let row_key = table.cells.len() / column_key.max(1);
    let unknown = CellDetails { label: CellLabel::Unknown, ..CellDetails::default() };
    table.cells = extend_grid(&table.cells, column_key, &CellValue::Unfit);
    table.details = extend_grid(&table.details, column_key, &unknown);
    table.column_keys += 1;

    let names = core.machine_types.iter().map(|machine| *machine.name);
    let names = names.filter(|name| {
        table.unknown.iter().any(|answer| answer.is_about(AnswerKind::MachineType, Some(name)))
    });
    let mut occurrences = BTreeMap::new();
    let rows = names.map(|name| TableRow {
        is_unknown: true,
        ..TableRow::new(name, count_occurrence(&mut occurrences, name), row_key)
    });
    table.rows.extend(super::merge_rows(rows, table.is_expanded));

    for image in core.machine_images.iter() {
        let name = *image.name;
        let mut column = TableColumn {
            heading: VersionHeading::Unknown,
            ..TableColumn::new(name, None, column_key)
        };
        for version in image.versions.iter().map(|entry| *entry.version()) {
            if table.unknown.iter().any(|answer| {
                answer.is_about(AnswerKind::ImageVersion, Some(name))
                    && answer.version.as_deref() == Some(version)
            }) {
                column.append(TableColumn::new(name, Some((version, 1)), column_key));
            }
        }
        if !column.names.is_empty()
            || table
                .unknown
                .iter()
                .any(|answer| answer.is_about(AnswerKind::DefaultVersion, Some(name)))
        {
            table.version_count += column.names.len();
            let last = table.columns.iter().rposition(|other| other.group == name);
            table.columns.insert(last.map_or(table.columns.len(), |last| last + 1), column);
        }
    }
}

/// Adds a last column and a last row of `filler` to a grid with `width` columns.
fn extend_grid<T: Clone>(grid: &[T], width: usize, filler: &T) -> Vec<T> {
    let rows = grid.chunks(width.max(1)).flat_map(|row| row.iter().chain([filler]));
    rows.chain(std::iter::repeat_n(filler, width + 1)).cloned().collect()
}
