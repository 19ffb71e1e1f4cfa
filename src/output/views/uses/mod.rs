//! Renders the results of `cpcap uses`: the objects that use each profile entry.

mod csv;
mod json;
mod markdown;
mod messages;
mod text;

use crate::analysis::uses::{EntryUsage, ProfileUses, UsageIndex};
use crate::base::source::Sources;
use crate::output::Document;
use crate::output::profile_order::{Kinship, order_parents_first};

pub(crate) use csv::csv;
pub(crate) use json::{UsesReport, json};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum UsageFilter {
    #[default]
    All,
    Used,
    Unused,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct UsesView<'v> {
    pub uses: &'v UsageIndex<'v>,
    pub sources: &'v Sources,
    pub filter: UsageFilter,
    /// Print lists of names in full.
    pub expand: bool,
}

impl<'v> UsesView<'v> {
    /// Renders usage for a terminal.
    pub(crate) fn text(self) -> Document {
        text::build_document(self)
    }

    /// Describes the usage of one entry in a sentence.
    pub(crate) fn describe_usage(self, entry: &EntryUsage<'_>) -> String {
        messages::describe_usage(entry, self)
    }

    pub(crate) fn markdown(self) -> Document {
        markdown::build_document(self)
    }

    /// Returns the requested profiles, excluding context.
    fn profiles(&self) -> impl Iterator<Item = &'v ProfileUses<'v>> + use<'v> {
        self.uses.profiles.iter().filter(|profile| profile.asked)
    }

    /// Returns the requested profiles in the order for a reader.
    fn ordered_profiles(&self) -> Vec<&'v ProfileUses<'v>> {
        order_parents_first(self.profiles(), |profile| Kinship {
            family: profile.parent.or(Some(*profile.item.object.meta.name)),
            is_child: profile.parent.is_some(),
        })
    }

    /// Returns the entries that match the filter.
    fn entries(
        &self,
        profile: &'v ProfileUses<'v>,
    ) -> impl Iterator<Item = &'v EntryUsage<'v>> + use<'v> {
        let filter = self.filter;
        profile.entries.iter().filter(move |entry| match filter {
            UsageFilter::All => true,
            UsageFilter::Used => !entry.users.is_empty(),
            UsageFilter::Unused => entry.users.is_empty(),
        })
    }
}
