//! Finds the rejections that depend on other objects than profiles.

use cpcap_analysis::neighbors::Neighbors;
use cpcap_apply::{check_reference_order, is_rejection};
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;
use cpcap_linter::neighbors::{NeighborScope, check_neighbors};
use cpcap_linter::suppress::anchor_findings;

use super::pairing::PairedRevisions;

pub(super) fn find_rejections(
    paired: &PairedRevisions<'_>,
    settings: &Settings,
    has_server_dry_run: bool,
) -> Vec<Finding> {
    let base: Vec<_> = paired.old.all_files().collect();
    let current: Vec<_> = paired.new.all_files().collect();
    let neighbors = Neighbors::new(paired.sources, &current, Some(&base));
    let changed = paired.pairs.iter().filter(|pair| pair.is_selected_change());
    let objects = changed.filter_map(|pair| pair.new);
    let mut findings = check_neighbors(objects, &neighbors, NeighborScope::Change, settings);
    findings.extend(
        check_reference_order(&neighbors, has_server_dry_run)
            .into_iter()
            .filter(|finding| paired.selection.contains(finding.place.file)),
    );
    findings.retain(|finding| {
        is_rejection(finding) && settings.choice.shows(finding.rule, finding.place.file)
    });
    anchor_findings(&mut findings, current.iter().copied());
    findings
}
