//! The updates of one Shoot, from which the summary, the project lists and the chart are built.

use std::collections::HashMap;

use cpcap_base::model::time::Time;
use cpcap_ops::maintain::{ShootForecast, UpdateOutcome};
use schemars::JsonSchema;
use serde::Serialize;

use super::document::list_changed_rows;
use crate::Document;

/// An update of one version of a Shoot, in one or more worker pools.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ShootUpdate<'a> {
    /// The result of the update.
    #[schemars(with = "String", extend("enum" = ["fails", "forced", "automatic"]))]
    pub outcome: UpdateOutcome,
    /// The lifecycle date that triggers the update. Null for the first windows.
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// The machine image. Null for Kubernetes.
    pub image: Option<&'a str>,
    /// The current version.
    pub from: &'a str,
    /// The target version. Null if there is none.
    pub to: Option<&'a str>,
    /// The worker pools that set the version. Empty for the control plane.
    pub pools: Vec<&'a str>,
    /// The distinct reasons for a failure.
    pub reasons: Vec<&'a str>,
}

/// What equal updates have in common: outcome, date, image, and both versions.
pub(super) type UpdateKey<'a> =
    (&'static str, Option<i64>, Option<&'a str>, &'a str, Option<&'a str>);

impl<'a> ShootUpdate<'a> {
    pub(super) fn key(&self) -> UpdateKey<'a> {
        (self.outcome.code(), self.date.map(Time::unix), self.image, self.from, self.to)
    }

    pub(crate) fn component(&self) -> &str {
        self.image.unwrap_or("Kubernetes")
    }
}

/// Lists the updates and failures of a Shoot in the order of its windows.
pub(crate) fn list_updates<'a>(shoot: &'a ShootForecast<'a>) -> Vec<ShootUpdate<'a>> {
    let mut updates: Vec<ShootUpdate<'a>> = Vec::new();
    let mut indices = HashMap::new();
    for (window, version) in list_changed_rows(shoot) {
        let outcome = match version.outcome {
            UpdateOutcome::Stays => continue,
            _ if version.moves_to_nothing => UpdateOutcome::Fails,
            outcome => outcome,
        };
        let update = ShootUpdate {
            outcome,
            date: window.date,
            image: version.image,
            from: version.before.version,
            to: version.after.as_ref().map(|after| after.version),
            pools: Vec::new(),
            reasons: Vec::new(),
        };
        let index = *indices.entry(update.key()).or_insert(updates.len());
        if index == updates.len() {
            updates.push(update);
        }
        let update = &mut updates[index];
        update.pools.extend(version.pool);
        if outcome == UpdateOutcome::Fails && !update.reasons.contains(&version.reason.as_str()) {
            update.reasons.push(&version.reason);
        }
    }
    updates
}

/// Names the window in which an update happens.
pub(super) fn describe_date(date: Option<Time>) -> String {
    date.map_or_else(|| "next window".to_owned(), Time::date)
}

/// Counts the rows that a table omits, if any.
pub(super) fn write_omitted(count: usize, out: &mut Document) {
    if count > 0 {
        out.wrapped(1, format!("and {count} more (--expand shows all)"));
    }
}
