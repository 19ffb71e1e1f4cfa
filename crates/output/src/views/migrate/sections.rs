//! The sections of the report about one profile. Landscapes that share it show them once.

use std::collections::HashMap;

use cpcap_ops::migrate::ProfileMigration;

use super::profile::{ProfileDetails, describe_profile};
use super::remaining::{
    describe_losses, describe_remark, describe_types_without_image, describe_unfinished,
};

#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct ProfileSections {
    pub title: String,
    pub losses: Vec<String>,
    pub summary: Vec<String>,
    pub left_to_do: Vec<String>,
    /// One clause for each entry of `left_to_do`.
    pub open: Vec<String>,
}

impl ProfileSections {
    pub(super) fn new(
        profile: &ProfileMigration,
        details: ProfileDetails<'_>,
        quiet: bool,
    ) -> Self {
        let mut unfinished = describe_unfinished(profile, details);
        unfinished.extend(describe_types_without_image(details.pairs));
        let remarks = unfinished.iter().chain(&details.progress.remarks);
        let (open, notes): (Vec<_>, Vec<_>) = remarks.partition(|remark| remark.is_open);
        let describe = |remark| describe_remark(remark, details.expand);
        let mut summary =
            if quiet && profile.holds() { Vec::new() } else { describe_profile(profile, details) };
        if !quiet {
            summary.extend(notes.into_iter().flat_map(describe));
        }
        Self {
            title: profile.title.clone(),
            losses: describe_losses(details.pairs),
            summary,
            left_to_do: open.iter().copied().flat_map(describe).collect(),
            open: open.iter().map(|remark| remark.summary.clone()).collect(),
        }
    }

    fn is_empty(&self) -> bool {
        self.losses.is_empty() && self.summary.is_empty() && self.left_to_do.is_empty()
    }
}

/// The sections that the reports have shown so far, each with its landscape.
#[derive(Default)]
pub struct ShownSections(HashMap<ProfileSections, String>);

impl ShownSections {
    /// Returns the earlier landscape that has shown the same sections, or else records them.
    pub(super) fn find_or_add(
        &mut self,
        sections: &ProfileSections,
        landscape: Option<&str>,
    ) -> Option<String> {
        let landscape = landscape.filter(|_| !sections.is_empty())?;
        let first = self.0.entry(sections.clone()).or_insert_with(|| landscape.to_owned());
        (first != landscape).then(|| first.clone())
    }
}
