//! Classifies the files of a Helm release by their paths within the chart.

use super::archives::ARCHIVE_EXTENSION;
use super::requirements::CHART_FILE;
use crate::landscapes::rendering::helmignore::IGNORE_FILE;
use crate::landscapes::rendering::values_schema::SCHEMA_FILE;
use crate::repository::{is_within, split_path};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChartRole {
    Template,
    /// The schema of the values.
    Schema,
    /// `Chart.yaml`, `.helmignore` or documentation.
    Description,
    /// Values, lock and requirements files, and whatever else may hold a secret.
    Data,
}

impl ChartRole {
    /// `path` is where the renderer gets the file. An archive counts as a directory without its
    /// extension. The directories above `chart` have no meaning, whatever their names.
    pub(super) fn classify(chart: &str, path: &str) -> Self {
        let chart = chart.trim_suffix(ARCHIVE_EXTENSION);
        if !is_within(path, chart) || split_path(path).1 == "values.yaml" {
            return Self::Data;
        }
        let mut name = path[chart.len()..].trim_start_matches('/');
        while let Some((_, inner)) =
            name.strip_prefix("charts/").and_then(|subchart| subchart.split_once('/'))
        {
            name = inner;
        }
        if name.starts_with("templates/") {
            Self::Template
        } else if name == SCHEMA_FILE {
            Self::Schema
        } else if [CHART_FILE, IGNORE_FILE, "LICENSE"].contains(&name) || name.ends_with(".md") {
            Self::Description
        } else {
            Self::Data
        }
    }
}

#[cfg(test)]
mod tests {
    use super::ChartRole::{self, Data, Description, Template};

    #[test]
    fn only_the_path_within_the_chart_counts() {
        for (chart, path, role) in [
            ("", "templates/a.yaml", Template),
            ("app.tgz", "app/charts/db-1.0.0/templates/a.yaml", Template),
            ("templates/app", "templates/app/templates/a.yaml", Template),
            ("templates/app", "templates/app/Chart.yaml", Description),
            ("templates/app", "templates/app/live.yaml", Data),
            ("app", "app/charts/templates/live.yaml", Data),
            ("app", "app/files/templates/a.yaml", Data),
            ("app", "app2/templates/a.yaml", Data),
            ("app", "app/Chart.lock", Data),
            ("app", "app/requirements.yaml", Data),
        ] {
            assert_eq!(ChartRole::classify(chart, path), role, "{path}");
        }
    }
}
