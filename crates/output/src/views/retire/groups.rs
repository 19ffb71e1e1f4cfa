//! Merges the plans that have the same steps, for a version prefix or several profiles.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_analysis::uses::EntryKind;
use cpcap_base::grouping::group_by_key;
use cpcap_ops::retire::Retirement;

use super::shoots::{ShootListing, ShootRow, write_shoots};
use super::steps::StepSubject;
use super::{RetireReport, write_step};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, ListMarker};

/// What is needed to print a plan, alone or in a group.
struct PlanOutline {
    /// The start of the heading, such as `Kubernetes`.
    subject: String,
    name: String,
    profile: String,
    location: String,
    summary: String,
    notes: Vec<String>,
    shoots: Vec<(String, ShootRow)>,
    alone: Document,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey {
    Steps(Vec<String>),
    /// The position of a plan that is printed alone.
    Separate(usize),
}

/// The plans of one landscape.
pub struct PlanGroups {
    listing: ShootListing,
    expand: bool,
    plans: Vec<(GroupKey, PlanOutline)>,
}

impl PlanGroups {
    pub fn new(lists_shoots: bool, expand: bool) -> Self {
        let listing = if !lists_shoots {
            ShootListing::Omitted
        } else if expand {
            ShootListing::Expanded
        } else {
            ShootListing::Grouped
        };
        Self { listing, expand, plans: Vec::new() }
    }

    pub fn add(&mut self, plan: &Retirement<'_>, report: &RetireReport<'_>) {
        let key = if self.expand || !plan.is_editable {
            GroupKey::Separate(self.plans.len())
        } else {
            let steps = report.list_steps(plan, &StepSubject::shared(report.list));
            GroupKey::Steps(steps.into_iter().map(|step| step.text).collect())
        };
        let subject = match report.list {
            EntryKind::KubernetesVersion => "Kubernetes".to_owned(),
            EntryKind::MachineType => "Machine types".to_owned(),
            _ => format!("Image {}", report.image),
        };
        let outline = PlanOutline {
            subject,
            name: report.name.to_owned(),
            profile: report.profile.name.to_owned(),
            location: format!("{}:{}", report.profile.place.file, report.line),
            summary: report.describe_summary(plan),
            notes: [report.list_warnings(), report.caveats(plan)].concat(),
            shoots: report.shoot_rows(),
            alone: report.document(plan, self.listing),
        };
        self.plans.push((key, outline));
    }

    /// Renders one document per group.
    pub fn into_documents(self) -> Vec<Document> {
        let mut documents = Vec::new();
        for (key, plans) in group_by_key(self.plans) {
            match key {
                GroupKey::Steps(steps) if plans.len() > 1 => {
                    documents.push(render_group(&steps, plans, self.listing));
                }
                _ => documents.extend(plans.into_iter().map(|plan| plan.alone)),
            }
        }
        documents
    }
}

fn render_group(steps: &[String], plans: Vec<PlanOutline>, listing: ShootListing) -> Document {
    let mut out = Document::default();
    let names = list_distinct(plans.iter().map(|plan| &plan.name));
    let profiles = match &list_distinct(plans.iter().map(|plan| &plan.profile))[..] {
        [only] => format!("the profile {only}"),
        profiles => pluralize(profiles.len(), "profile"),
    };
    out.heading(format!(
        "{} {} would be retired from {profiles} in {}",
        plans[0].subject,
        join_with_and(&names),
        pluralize(steps.len(), "step")
    ));
    let mut table = DocumentTable::new(["Entry", "Profile", "Status"], ColumnWidths::Within);
    for plan in &plans {
        table.row([
            plan.name.clone(),
            format!("{} ({})", plan.profile, plan.location),
            plan.summary.clone(),
        ]);
    }
    out.push(DocumentBlock::Table(table));
    for (index, step) in steps.iter().enumerate() {
        out.blank();
        out.item(ListMarker::Number(index + 1), |out| write_step(index, step, out));
    }
    out.blank();
    let mut notes = Vec::new();
    for (note, owners) in
        group_by_key(plans.iter().flat_map(|plan| plan.notes.iter().map(move |note| (note, plan))))
    {
        if owners.len() == plans.len() {
            notes.push(note.clone());
        } else {
            let owners: Vec<_> =
                owners.iter().map(|plan| format!("{} in {}", plan.name, plan.profile)).collect();
            notes.push(format!("{}: {note}", join_with_and(&owners)));
        }
    }
    let shoots: Vec<_> = plans.into_iter().flat_map(|plan| plan.shoots).collect();
    write_shoots(&shoots, listing, &mut out);
    for note in notes {
        out.wrapped(0, note);
    }
    out
}

fn list_distinct<'a>(texts: impl Iterator<Item = &'a String>) -> Vec<String> {
    let mut seen = HashSet::new();
    texts.filter(|text| seen.insert(*text)).cloned().collect()
}
