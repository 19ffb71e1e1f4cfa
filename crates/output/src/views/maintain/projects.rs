//! Lists the updates of a fleet by project, with the people to notify.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::messages::pluralize;
use cpcap_analysis::projects::Projects;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_ops::maintain::MaintenanceForecast;
use cpcap_ops::maintain::SimulatedShoot;
use schemars::JsonSchema;
use serde::Serialize;

use crate::csv::write_record;
use crate::views::maintain::settings::describe_changed_settings;
use crate::views::maintain::updates::{ShootUpdate, describe_date, list_updates};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, share_layout};

/// The projects that have updates or failures, by name.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ProjectUpdates<'a>(Vec<AffectedProject<'a>>);

/// A project with updates or failures.
#[derive(Debug, Serialize, JsonSchema)]
struct AffectedProject<'a> {
    /// The name of the Project. If that is not in the input, it is derived from the namespace.
    name: String,
    /// The Project's owner. Null if the Project is not in the input.
    owner: Option<String>,
    /// The affected Shoots, by name.
    shoots: Vec<UpdatedShoot<'a>>,
}

/// A Shoot with updates or failures.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct UpdatedShoot<'a> {
    /// Its namespace.
    namespace: &'a str,
    /// Its name.
    name: &'a str,
    /// Its profile, as `NAME` or `NAMESPACE/NAME`.
    profile: String,
    /// Its `gardener.cloud/created-by` annotation.
    created_by: Option<String>,
    /// Its updates, in the order in which they happen.
    updates: Vec<ShootUpdate<'a>>,
    /// What maintenance does to its settings. JSON has this in `settings`.
    #[serde(skip)]
    changes: Vec<String>,
}

impl<'a> ProjectUpdates<'a> {
    pub fn new(forecast: &'a MaintenanceForecast<'_>, projects: &Projects) -> Self {
        let mut by_project: BTreeMap<_, Vec<UpdatedShoot<'a>>> = BTreeMap::new();
        for (shoot, SimulatedShoot { item, .. }) in
            forecast.report.shoots.iter().zip(&forecast.shoots)
        {
            let updates = list_updates(shoot);
            let changes = describe_changed_settings(shoot, item);
            if updates.is_empty() && changes.is_empty() {
                continue;
            }
            let ownership = projects.ownership(item);
            let shoots = by_project.entry((ownership.project, ownership.owner));
            shoots.or_default().push(UpdatedShoot {
                namespace: shoot.namespace.unwrap_or_default(),
                name: shoot.name,
                profile: shoot.profile.qualified(),
                created_by: ownership.created_by,
                updates,
                changes,
            });
        }
        let projects = by_project.into_iter().map(|((name, owner), mut shoots)| {
            shoots.stable_sort_by_key(|shoot| (shoot.namespace, shoot.name));
            AffectedProject { name, owner, shoots }
        });
        Self(projects.collect())
    }

    /// Renders one section per project.
    pub(crate) fn document(&self) -> Document {
        let mut out = Document::default();
        let mut tables: Vec<_> = self.0.iter().map(AffectedProject::table).collect();
        share_layout(&mut tables);
        for (project, table) in self.0.iter().zip(tables) {
            let shoots = pluralize(project.shoots.len(), "Shoot");
            out.blank();
            out.heading(match project.name.as_str() {
                "" => format!("No project: {shoots}"),
                name => format!("Project {name}: {shoots}"),
            });
            if let Some(owner) = &project.owner {
                out.wrapped(0, format!("Owner: {owner}"));
            }
            if project.updates().next().is_some() {
                out.push(DocumentBlock::Table(table));
            }
            if let Some(creators) = project.list_creators() {
                out.wrapped(0, format!("Created by: {creators}"));
            }
            for shoot in &project.shoots {
                for changes in &shoot.changes {
                    out.wrapped(1, format!("{}, {changes}", shoot.name));
                }
            }
            let mut explained = HashSet::new();
            for (_, update) in project.updates() {
                for reason in &update.reasons {
                    if explained.insert((update.image, update.from, *reason)) {
                        let text = format!("{} {}: {reason}", update.component(), update.from);
                        out.remark(|out| out.wrapped(1, text));
                    }
                }
            }
        }
        out
    }

    /// Writes one row per Shoot and update.
    pub fn csv(&self) -> String {
        let mut out = "project,owner,created_by,namespace,shoot,profile,date,component,pools,\
                       version,target,update,reason\n"
            .to_owned();
        for project in &self.0 {
            for (shoot, update) in project.updates() {
                let date = update.date.as_ref().map(Time::to_string);
                write_record(
                    &mut out,
                    &[
                        &project.name,
                        project.owner.as_deref().unwrap_or_default(),
                        shoot.created_by.as_deref().unwrap_or_default(),
                        shoot.namespace,
                        shoot.name,
                        &shoot.profile,
                        &date.unwrap_or_else(|| describe_date(None)),
                        update.component(),
                        &update.pools.join(", "),
                        update.from,
                        update.to.unwrap_or_default(),
                        update.outcome.code(),
                        &update.reasons.join("; "),
                    ],
                );
            }
        }
        out
    }
}

impl<'a> AffectedProject<'a> {
    fn updates(&self) -> impl Iterator<Item = (&UpdatedShoot<'a>, &ShootUpdate<'a>)> {
        self.shoots.iter().flat_map(|shoot| shoot.updates.iter().map(move |update| (shoot, update)))
    }

    /// The creators are no column, because an address can be as wide as all others together.
    fn list_creators(&self) -> Option<String> {
        let creators =
            self.shoots.iter().filter_map(|shoot| Some((shoot.created_by.as_deref()?, shoot.name)));
        let creators: Vec<_> = group_by_key(creators)
            .into_iter()
            .map(|(creator, names)| format!("{creator} ({})", names.join(", ")))
            .collect();
        (!creators.is_empty()).then(|| creators.join(", "))
    }

    fn table(&self) -> DocumentTable {
        let columns = ["Shoot", "Pools", "Date", "Component", "From", "To", "Update"];
        let mut table = DocumentTable::new(columns, ColumnWidths::Within);
        for (shoot, update) in self.updates() {
            let date = describe_date(update.date);
            let pools = match update.pools.as_slice() {
                [] => "—".to_owned(),
                pools => pools.join(", "),
            };
            let cells = [
                shoot.name,
                &pools,
                &date,
                update.component(),
                update.from,
                update.to.unwrap_or("—"),
                update.outcome.code(),
            ];
            table.row(cells);
        }
        table
    }
}
