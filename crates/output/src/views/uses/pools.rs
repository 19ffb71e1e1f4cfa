//! The result of `uses --flavor` and `--provider-image`: one row for each worker pool.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_analysis::pool_images::PoolProblem;
use cpcap_analysis::uses::{EntryKind, EntryUsage, EntryUser, ProfileUses};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::sort::StableSort as _;

use crate::views::uses::UsesView;
use crate::views::uses::messages::{self, ObjectNamer};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

pub const EARLIER_FLAVORS: &str = "running nodes can still have an earlier flavor or provider \
    image, because a change of the profile does not replace them";

const MAX_NAMED: usize = 3;

const HEADING: [&str; 7] =
    ["Shoot", "Pool", "Region", "Machine type", "Image", "Flavor", "Provider image"];

/// A pool as the user of an image version.
pub(super) struct PoolRow<'v> {
    pub profile: &'v ProfileUses<'v>,
    pub entry: &'v EntryUsage<'v>,
    pub user: &'v EntryUser<'v>,
}

/// Lists each pool once, even if both a project and its parent define its version.
pub(super) fn list_rows(view: UsesView<'_>) -> Vec<PoolRow<'_>> {
    let mut seen = HashSet::new();
    let mut rows = Vec::new();
    for profile in view.ordered_profiles() {
        let entries = profile.entries.iter();
        for entry in entries.filter(|entry| entry.key.what == EntryKind::ImageVersion) {
            for user in &entry.users {
                if seen.insert((user.item.object_id(), messages::pool_name(user))) {
                    rows.push(PoolRow { profile, entry, user });
                }
            }
        }
    }
    rows.stable_sort_by(|left, right| {
        let [left, right] = [left, right].map(|row| &row.user.item.object);
        compare_naturally(left.namespace(), right.namespace())
            .then_with(|| compare_naturally(*left.meta.name, *right.meta.name))
    });
    rows
}

/// `searched` is the number of pools that were compared with the filter.
pub(super) fn build_document(view: UsesView<'_>, searched: usize) -> Document {
    let rows = list_rows(view);
    let mut document = Document::default();
    document.paragraph(0, describe_result(rows.len(), searched));
    if !rows.is_empty() {
        let mut seen = HashSet::new();
        let mut shoots: Vec<_> = rows.iter().map(|row| row.user.item).collect();
        shoots.retain(|shoot| seen.insert(shoot.object_id()));
        let namer = ObjectNamer::new(view, &shoots);
        document.blank();
        // A row stays on one line, so that its names can be searched for and copied.
        let mut table = DocumentTable::new(HEADING, ColumnWidths::Fixed(vec![None; HEADING.len()]));
        for cells in rows.iter().filter_map(|row| format_row(row, &namer, view)) {
            table.row(cells);
        }
        document.push(DocumentBlock::Table(table));
        write_problems(&rows, &namer, view, &mut document);
    }
    document.blank();
    if searched > 0 {
        document.paragraph(0, format!("This applies to new nodes; {EARLIER_FLAVORS}."));
    }
    if let Some(text) = messages::describe_dangling(&view) {
        document.paragraph(0, text);
    }
    document.remark(|document| document.paragraph(0, messages::CAVEAT));
    document
}

/// Names the pools whose nodes do not start, once for each reason.
fn write_problems<'v>(
    rows: &[PoolRow<'v>],
    namer: &ObjectNamer<'v>,
    view: UsesView<'v>,
    document: &mut Document,
) {
    let problems = rows.iter().filter_map(|row| {
        let (shoot, pool) = row.user.pool()?;
        let problem = view.images?.find(shoot, pool)?.problem.as_ref()?;
        let key = (select_mark(problem), problem.reason.as_str());
        Some((key, format!("{pool} of {}", namer.name_and_location(shoot).0)))
    });
    for ((mark, reason), pools) in group_by_key(problems) {
        let subject = match &pools[..] {
            [pool] => format!("Pool {pool}"),
            _ => format!("Pools {}", join_truncated(&pools, MAX_NAMED, MAX_NAMED)),
        };
        document.blank();
        document.paragraph(0, format!("{mark} {subject}: {reason}."));
    }
}

fn select_mark(problem: &PoolProblem) -> char {
    if problem.lacks_image { '✗' } else { '!' }
}

fn describe_result(matching: usize, searched: usize) -> String {
    let pools = pluralize(searched, "worker pool");
    match matching {
        _ if searched == 0 => {
            "The input has no worker pool of the selected profiles, so the image's users are unknown."
                .to_owned()
        }
        0 => "No worker pool in the input is known to get the selected image.".to_owned(),
        1 => format!("1 of {pools} gets the selected image."),
        _ => format!("{matching} of {pools} get the selected image."),
    }
}

fn format_row<'v>(
    row: &PoolRow<'v>,
    namer: &ObjectNamer<'v>,
    view: UsesView<'v>,
) -> Option<[String; 7]> {
    let (shoot, pool) = row.user.pool()?;
    let choice = view.images?.find(shoot, pool)?;
    let image = choice.chosen.as_ref()?;
    let name = match namer.name_and_location(shoot) {
        (name, Some(place)) => format!("{name} ({place})"),
        (name, None) => name,
    };
    let references = match &image.references[..] {
        _ if choice.problem.as_ref().is_some_and(|problem| problem.lacks_image) => {
            "none".to_owned()
        }
        [] => "unknown".to_owned(),
        names => names.join(" "),
    };
    let provider_image = match &choice.problem {
        Some(problem) => format!("{} {references}", select_mark(problem)),
        None => references,
    };
    Some([
        name,
        pool.to_owned(),
        choice.region.clone(),
        choice.machine_type.clone(),
        messages::entry_name(row.entry),
        image.flavor.clone(),
        provider_image,
    ])
}
