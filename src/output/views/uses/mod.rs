//! Renders the results of `cpcap uses`: the objects that use each profile entry.

mod csv;
mod json;
mod markdown;
mod text;
mod words;

use crate::analysis::uses::{Entry, ProfileUses, Uses};
use crate::base::source::Sources;
use crate::output::Document;

pub use csv::csv;
pub use json::{SCHEMA_VERSION, UsesReport, json};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Filter {
    #[default]
    All,
    Used,
    Unused,
}

#[derive(Clone, Copy, Debug)]
pub struct View<'v> {
    pub uses: &'v Uses<'v>,
    pub sources: &'v Sources,
    pub filter: Filter,
    /// Print lists of names in full.
    pub expand: bool,
}

impl<'v> View<'v> {
    /// Renders usage for a terminal.
    pub(crate) fn text(self) -> Document {
        text::document(self)
    }

    /// Describes the usage of one entry in a sentence.
    pub(crate) fn sentence(self, entry: &Entry<'_>) -> String {
        words::sentence(entry, self)
    }

    pub(crate) fn markdown(self) -> Document {
        markdown::document(self)
    }

    /// Returns the requested profiles, excluding context.
    fn profiles(&self) -> impl Iterator<Item = &'v ProfileUses<'v>> + use<'v> {
        self.uses.profiles.iter().filter(|profile| profile.asked)
    }

    /// Returns the entries that match the filter.
    fn entries(
        &self,
        profile: &'v ProfileUses<'v>,
    ) -> impl Iterator<Item = &'v Entry<'v>> + use<'v> {
        let filter = self.filter;
        profile.entries.iter().filter(move |entry| match filter {
            Filter::All => true,
            Filter::Used => !entry.users.is_empty(),
            Filter::Unused => entry.users.is_empty(),
        })
    }
}
