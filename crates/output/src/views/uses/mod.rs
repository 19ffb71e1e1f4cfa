//! Renders the results of `cpcap uses`: the objects that use each profile entry.

mod csv;
mod json;
mod markdown;
mod messages;
mod pools;
mod text;

use cpcap_analysis::pool_images::{ChosenImage, PoolImages};
use cpcap_analysis::uses::{EntryKind, EntryUsage, EntryUser, ProfileUses, UsageIndex};
use cpcap_base::grouping::group_by_key;
use cpcap_base::source::Sources;

use crate::Document;
use crate::profile_order::{Kinship, order_parents_first};

pub use csv::csv;
pub use json::{UsesReport, json};
pub use pools::EARLIER_FLAVORS;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UsageFilter {
    #[default]
    All,
    Used,
    Unused,
}

#[derive(Clone, Copy, Debug)]
pub struct UsesView<'v> {
    pub uses: &'v UsageIndex<'v>,
    pub sources: &'v Sources,
    pub filter: UsageFilter,
    /// Print lists of names in full.
    pub expand: bool,
    /// `None` if the images of the pools are not shown.
    pub images: Option<&'v PoolImages<'v>>,
    /// If the users are only the pools that get some flavor or provider image, the number of pools
    /// that were searched.
    pub searched_pools: Option<usize>,
}

impl<'v> UsesView<'v> {
    /// Renders usage for a terminal.
    pub fn text(self) -> Document {
        match self.searched_pools {
            Some(searched) => pools::build_document(self, searched),
            None => text::build_document(self),
        }
    }

    /// Describes the usage of one entry in a sentence.
    pub fn describe_usage(self, entry: &EntryUsage<'_>) -> String {
        messages::describe_usage(entry, self)
    }

    pub fn markdown(self) -> Document {
        match self.searched_pools {
            Some(searched) => pools::build_document(self, searched),
            None => markdown::build_document(self),
        }
    }

    /// Returns the image that a pool gets in the version `entry`.
    fn find_image(&self, entry: &EntryUsage<'v>, user: &EntryUser<'v>) -> Option<&'v ChosenImage> {
        let (shoot, pool) = user.pool()?;
        if entry.key.what != EntryKind::ImageVersion {
            return None;
        }
        self.images?.find(shoot, pool)?.chosen.as_ref()
    }

    /// Groups the pools of an image version by flavor, unless that says nothing more than the version.
    fn list_flavors(&self, entry: &EntryUsage<'v>) -> Vec<(&'v str, Vec<EntryUser<'v>>)> {
        let users = entry.users.iter();
        let flavors = group_by_key(
            users.filter_map(|user| Some((self.find_image(entry, user)?.flavor.as_str(), *user))),
        );
        if flavors.len() > 1 { flavors } else { Vec::new() }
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
