//! Lists the Shoots that retirements affect, by project and with their owners.

use cpcap_analysis::messages::pluralize;
use cpcap_analysis::projects::{Ownership, Projects};
use cpcap_ops::retire::Retirement;

use super::RetireReport;
use super::shoots::{ShootRow, UpdateWindow};
use crate::csv::write_record;
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// One use of a retired entry.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Notification {
    project: String,
    namespace: String,
    shoot: String,
    profile: String,
    /// The version, with the name of its image, or the machine type.
    entry: String,
    ownership: Ownership,
    row: ShootRow,
}

/// The affected Shoots of all plans of one run.
#[derive(Default)]
pub struct Notifications(Vec<Notification>);

impl Notifications {
    pub fn add(&mut self, plan: &Retirement<'_>, report: &RetireReport<'_>, projects: &Projects) {
        let simulated = report.shoot_objects.iter().zip(&report.shoots);
        let simulated = simulated.map(|(shoot, json)| (*shoot, report.shoot_row(json)));
        let unknown = plan.unjudged.iter().chain(&plan.dangling);
        for (shoot, row) in simulated.chain(unknown.map(|shoot| (*shoot, ShootRow::unknown()))) {
            let ownership = projects.ownership(shoot);
            self.0.push(Notification {
                project: ownership.project.clone(),
                namespace: (*shoot.object.meta.namespace).to_owned(),
                shoot: (*shoot.object.meta.name).to_owned(),
                profile: report.profile.name.to_owned(),
                entry: format!("{} {}", report.image, report.name).trim().to_owned(),
                ownership,
                row,
            });
        }
        self.0.sort();
    }

    /// Renders one section per project.
    pub fn document(&self) -> Document {
        let mut out = Document::default();
        let groups = self.0.chunk_by(|left, right| left.project == right.project);
        for (index, group) in groups.enumerate() {
            let first = &group[0];
            let shoots = group
                .chunk_by(|left, right| {
                    (&left.namespace, &left.shoot) == (&right.namespace, &right.shoot)
                })
                .count();
            if index > 0 {
                out.blank();
            }
            let shoots = pluralize(shoots, "Shoot");
            out.heading(match first.project.as_str() {
                "" => format!("No project: {shoots}"),
                project => format!("Project {project}: {shoots}"),
            });
            if let Some(owner) = &first.ownership.owner {
                out.line([format!("Owner: {owner}")]);
            }
            out.push(DocumentBlock::Table(project_table(group)));
        }
        out
    }

    pub fn csv(&self) -> String {
        let mut out =
            "project,owner,created_by,namespace,shoot,profile,entry,pools,date,target,update\n"
                .to_owned();
        for notification in &self.0 {
            let Notification { ownership, row, .. } = notification;
            let date = match row.window {
                UpdateWindow::After(date) => date.to_string(),
                UpdateWindow::Next => "next window".to_owned(),
                UpdateWindow::Never => String::new(),
            };
            write_record(
                &mut out,
                &[
                    &notification.project,
                    ownership.owner.as_deref().unwrap_or_default(),
                    ownership.created_by.as_deref().unwrap_or_default(),
                    &notification.namespace,
                    &notification.shoot,
                    &notification.profile,
                    &notification.entry,
                    &row.pools,
                    &date,
                    row.target.as_deref().unwrap_or_default(),
                    &row.update,
                ],
            );
        }
        out
    }
}

fn project_table(group: &[Notification]) -> DocumentTable {
    let has_creators = group.iter().any(|item| item.ownership.created_by.is_some());
    let columns = ["Shoot", "Uses", "Pools", "Date", "Target", "Update"];
    let columns = columns.into_iter().chain(has_creators.then_some("Created by"));
    let mut table = DocumentTable::new(columns, ColumnWidths::Within);
    for item in group {
        let creator = item.ownership.created_by.as_deref().unwrap_or("—");
        table.row(
            [item.shoot.clone(), item.entry.clone()]
                .into_iter()
                .chain(item.row.cells())
                .chain(has_creators.then(|| creator.to_owned())),
        );
    }
    table
}
