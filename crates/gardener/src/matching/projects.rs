//! Lets the rules for a CloudProfile see what its NamespacedCloudProfiles add to it.

use std::collections::HashMap;

use super::Matcher;
use crate::base::model::cloudprofile::{Capabilities, MachineType};

/// The entries that the NamespacedCloudProfiles of one parent define themselves.
#[derive(Debug, Default)]
pub(crate) struct ProjectEntries<'t> {
    /// In the parent's format, with spans that are marked as belonging to another file.
    pub machine_types: Vec<MachineType<'t>>,
    /// The first NamespacedCloudProfile that defines each machine type.
    pub owners: HashMap<&'t str, String>,
    pub flavors: Vec<Capabilities<'t>>,
}

/// A CloudProfile together with its projects.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Projects<'a, 't> {
    pub entries: &'a ProjectEntries<'t>,
    /// The parent without the machine types of `entries`.
    pub parent: &'a Matcher<'a, 't>,
}

impl<'a, 't> Matcher<'a, 't> {
    pub(crate) fn with_projects(self, projects: Option<Projects<'a, 't>>) -> Self {
        Self { projects, ..self }
    }

    /// Returns the matcher that has only the profile's own machine types.
    pub(crate) fn without_projects(&self) -> &Self {
        self.projects.map_or(self, |projects| projects.parent)
    }

    /// Returns `None` unless this is a parent that is linted with its children.
    pub(crate) fn projects(&self) -> Option<Projects<'a, 't>> {
        self.projects
    }
}
