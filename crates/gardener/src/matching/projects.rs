//! Lets the rules for a CloudProfile see what its NamespacedCloudProfiles add to it.

use std::collections::HashMap;

use cpcap_base::model::cloudprofile::{Capabilities, MachineType};

use super::Matcher;

/// The entries that the NamespacedCloudProfiles of one parent define themselves.
#[derive(Debug, Default)]
pub struct ProjectEntries<'t> {
    /// In the parent's format, with spans that are marked as belonging to another file.
    pub machine_types: Vec<MachineType<'t>>,
    /// The first NamespacedCloudProfile that defines each machine type.
    pub owners: HashMap<&'t str, String>,
    pub flavors: Vec<Capabilities<'t>>,
}

/// A CloudProfile together with its projects.
#[derive(Clone, Copy, Debug)]
pub struct Projects<'a, 't> {
    pub entries: &'a ProjectEntries<'t>,
    /// The parent without the machine types of `entries`.
    pub parent: &'a Matcher<'a, 't>,
}

impl<'a, 't> Matcher<'a, 't> {
    #[doc(hidden)]
    pub fn with_projects(self, projects: Option<Projects<'a, 't>>) -> Self {
        Self { projects, ..self }
    }

    /// Returns the matcher that has only the profile's own machine types.
    #[doc(hidden)]
    pub fn without_projects(&self) -> &Self {
        self.projects.map_or(self, |projects| projects.parent)
    }

    /// Returns `None` unless this is a parent that is linted with its children.
    #[doc(hidden)]
    pub fn projects(&self) -> Option<Projects<'a, 't>> {
        self.projects
    }
}
