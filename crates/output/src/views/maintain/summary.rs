//! Summarises the maintenance of many Shoots on one screen.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use cpcap_analysis::messages::{format_date, join_truncated, pluralize};
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_base::limit::Limit;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_ops::maintain::{
    MaintenanceForecast, NodesOnDate, SCHEMA_VERSION, UpdateOutcome, VARIANT_REMARK, VariantChange,
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::maintain::nodes::write_nodes;
use crate::views::maintain::projects::ProjectUpdates;
use crate::views::maintain::settings::{ChangedSetting, list_changed_settings, write_settings};
use crate::views::maintain::updates::{describe_date, list_updates, write_omitted};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// The maximum number of rows per section on a terminal.
const MAX_ROWS: usize = 6;

/// The output of `cpcap maintain --summary --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MaintenanceSummary<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The number of Shoots by their most severe result.
    shoots: ShootCounts,
    /// Failures, then forced updates, then automatic updates, each ordered by date and size.
    groups: Vec<UpdateGroup<'a>>,
    /// The first expiration after these windows. Omitted for a timeline, or if no version expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_expiration: Option<NextExpiration>,
    /// The nodes that the updates drain, by date.
    nodes: Vec<NodesOnDate>,
    /// The settings that maintenance removes or rewrites, by date.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    settings: Vec<ChangedSetting>,
    /// The answers that are left out, because they depend on an entry that Gardener rejects.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unknown: &'a [UnknownAnswer],
    /// With `--group-by project`: the projects that have updates, failures or changed settings, by name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub projects: Option<ProjectUpdates<'a>>,
}

/// The number of Shoots with each result.
#[derive(Debug, Serialize, JsonSchema)]
struct ShootCounts {
    /// Maintenance fails.
    failed: usize,
    /// At least one update is forced.
    forced: usize,
    /// All updates are automatic.
    automatic: usize,
    /// Nothing is updated.
    unchanged: usize,
    /// The Shoot could not be simulated.
    unknown: usize,
}

/// The first date on which a version in use expires.
#[derive(Debug, Serialize, JsonSchema)]
struct NextExpiration {
    /// The expiration date.
    #[schemars(with = "String")]
    date: Time,
    /// The affected Shoots, as `NAMESPACE/NAME`.
    shoots: Vec<String>,
    /// Those of them whose maintenance then fails. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    failing: Vec<String>,
}

impl NextExpiration {
    fn find(forecast: &MaintenanceForecast<'_>) -> Option<Self> {
        let expirations =
            forecast.shoots.iter().filter_map(|shoot| Some((shoot.item, shoot.next_expiration?)));
        let date = expirations.clone().map(|(_, expiration)| expiration.date).min()?;
        let mut next = Self { date, shoots: Vec::new(), failing: Vec::new() };
        for (item, expiration) in expirations.filter(|(_, expiration)| expiration.date == date) {
            next.shoots.push(item.object.qualified());
            if expiration.fails {
                next.failing.push(item.object.qualified());
            }
        }
        Some(next)
    }

    fn describe(&self) -> String {
        let mut effects = Vec::new();
        if !self.failing.is_empty() {
            let shoots = pluralize(self.failing.len(), "Shoot");
            effects.push(format!("makes maintenance fail for {shoots}"));
        }
        let updated = self.shoots.len() - self.failing.len();
        if updated > 0 {
            effects.push(format!("forces an update of {}", pluralize(updated, "Shoot")));
        }
        format!(
            "The next expiration, on {}, {} (--until shows later windows)",
            format_date(self.date),
            effects.join(" and ")
        )
    }
}

/// The Shoots that get the same update on the same date.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct UpdateGroup<'a> {
    /// The result of the update.
    #[schemars(with = "String", extend("enum" = ["fails", "forced", "automatic"]))]
    outcome: UpdateOutcome,
    /// The lifecycle date that triggers the update. Null for the first windows.
    #[schemars(with = "Option<String>")]
    date: Option<Time>,
    /// The machine image. Null for Kubernetes.
    image: Option<&'a str>,
    /// The current version.
    from: &'a str,
    /// The target version. Null if there is none.
    to: Option<&'a str>,
    /// The number of affected worker pools.
    worker_pools: usize,
    /// The affected Shoots, as `NAMESPACE/NAME`.
    shoots: Vec<String>,
    /// The distinct reasons for a failure.
    reasons: Vec<&'a str>,
    /// Whether the target is a variant of the image for other hardware. Omitted if it is not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    changes_variant: bool,
}

impl<'a> MaintenanceSummary<'a> {
    pub fn new(forecast: &'a MaintenanceForecast<'a>) -> Self {
        let shoots = &forecast.report.shoots;
        let unknown = forecast.unanswered.len() + forecast.unknown.len();
        let mut groups: Vec<UpdateGroup<'a>> = Vec::new();
        let mut indices = HashMap::new();
        let mut reasons = HashSet::new();
        for (shoot, simulated) in shoots.iter().zip(&forecast.shoots) {
            for update in list_updates(shoot) {
                let index = *indices.entry(update.key()).or_insert(groups.len());
                if index == groups.len() {
                    groups.push(UpdateGroup {
                        outcome: update.outcome,
                        date: update.date,
                        image: update.image,
                        from: update.from,
                        to: update.to,
                        worker_pools: 0,
                        shoots: Vec::new(),
                        reasons: Vec::new(),
                        changes_variant: false,
                    });
                }
                let group = &mut groups[index];
                group.worker_pools += update.pools.len();
                group.shoots.push(shoot.qualified_name());
                let is_update = |change: &VariantChange| {
                    update.image == Some(&change.image)
                        && update.from == change.from
                        && update.to == Some(&change.to)
                };
                group.changes_variant |= simulated.variant_changes.iter().any(is_update);
                let is_new = |reason: &&'a str| reasons.insert((index, *reason));
                group.reasons.extend(update.reasons.into_iter().filter(is_new));
            }
        }
        groups.stable_sort_by_key(|group| {
            (Reverse(group.outcome), group.date, Reverse(group.shoots.len()))
        });
        let count =
            |outcome| shoots.iter().filter(|shoot| shoot.worst_outcome() == outcome).count();
        let shoots = ShootCounts {
            failed: count(UpdateOutcome::Fails),
            forced: count(UpdateOutcome::Forced),
            automatic: count(UpdateOutcome::Automatic),
            unchanged: count(UpdateOutcome::Stays),
            unknown,
        };
        Self {
            schema_version: SCHEMA_VERSION,
            shoots,
            groups,
            next_expiration: NextExpiration::find(forecast),
            nodes: forecast.nodes_by_date(),
            settings: list_changed_settings(forecast),
            unknown: &forecast.unknown,
            projects: None,
        }
    }

    /// Counts the Shoots by their most severe result.
    pub(crate) fn headline(&self) -> Document {
        let ShootCounts { failed, forced, automatic, unchanged, unknown } = self.shoots;
        let total = pluralize(failed + forced + automatic + unchanged + unknown, "Shoot");
        let unknown =
            if unknown > 0 { format!(", {unknown} not simulated") } else { String::new() };
        let mut out = Document::default();
        out.wrapped(
            0,
            format!(
                "{total}, by worst outcome: {failed} failing, {forced} force-updated, \
                 {automatic} updated automatically, {unchanged} unchanged{unknown}"
            ),
        );
        if let Some(expiration) = &self.next_expiration {
            out.wrapped(0, expiration.describe());
        }
        out
    }

    /// Renders the summary. `abbreviate` limits the rows of each section, unless they are projects.
    pub fn document(&self, abbreviate: bool) -> Document {
        let mut out = self.headline();
        out.append(match &self.projects {
            Some(projects) => projects.document(),
            None => self.tables(abbreviate),
        });
        out
    }

    /// Renders one table for each outcome, one for the changed settings and one for the nodes.
    pub(crate) fn tables(&self, abbreviate: bool) -> Document {
        let mut out = Document::default();
        let limit = Limit::unless(!abbreviate, MAX_ROWS);
        for section in self.groups.chunk_by(|left, right| left.outcome == right.outcome) {
            out.blank();
            out.heading(match section[0].outcome {
                UpdateOutcome::Fails => "Failures",
                UpdateOutcome::Forced => "Forced updates",
                UpdateOutcome::Automatic | UpdateOutcome::Stays => "Automatic updates",
            });
            let (shown, omitted) = section.split_at(limit.apply(section.len()));
            let mut table = DocumentTable::new(
                ["Date", "Component", "From", "To", "Shoots", "Example Shoot"],
                ColumnWidths::Within,
            );
            for group in shown {
                let date = describe_date(group.date);
                table.row([
                    date.as_str(),
                    group.component(),
                    group.from,
                    group.to.unwrap_or("—"),
                    &group.shoots.len().to_string(),
                    &group.shoots[0],
                ]);
            }
            out.push(DocumentBlock::Table(table));
            write_omitted(omitted.len(), &mut out);
            for group in shown.iter().filter(|group| !group.reasons.is_empty()) {
                let reasons = join_truncated(&group.reasons, 1, 1);
                let text = format!("{} {}: {reasons}", group.component(), group.from);
                out.remark(|out| out.wrapped(1, text));
            }
            for group in section.iter().filter(|group| group.changes_variant) {
                let to = group.to.unwrap_or_default();
                let text = format!("{} {} → {to}: {VARIANT_REMARK}", group.component(), group.from);
                out.remark(|out| out.wrapped(1, text));
            }
        }
        write_settings(&self.settings, limit, &mut out);
        write_nodes(&self.nodes, limit, &mut out);
        out
    }
}

impl UpdateGroup<'_> {
    fn component(&self) -> &str {
        self.image.unwrap_or("Kubernetes")
    }
}
