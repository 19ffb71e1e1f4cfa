//! The short way into the library, for the two most common tasks.

pub(crate) mod comparison;
mod image;
pub(crate) mod modules;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_linter::lint::lint;

pub use image::{ImageError, ImageQuery, SelectedImage};

/// YAML or JSON files with profiles and Shoots, which may refer to each other.
///
/// See the [crate's page](crate) for examples.
#[derive(Clone, Debug, Default)]
pub struct ManifestSet {
    sources: Sources,
    files: Vec<InputFile>,
}

impl ManifestSet {
    /// Creates an empty set.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds the text of a file. `name` appears only in locations.
    #[must_use]
    pub fn with_file(mut self, name: &str, text: &str) -> Self {
        let file = self.sources.add(Source::new(name, text));
        self.files.push(InputFile { file, fault: None });
        self
    }

    /// Validates all files with the default settings, and returns errors, warnings and notes.
    /// `now` decides which versions have expired.
    ///
    /// For other settings, or to validate an update, use [`lint`].
    #[must_use]
    pub fn lint(&self, now: Time) -> Vec<Finding> {
        lint(&self.sources, &self.files, &[], &Settings::at(now)).findings
    }

    /// Returns `FILE:LINE:COLUMN` for a finding.
    ///
    /// # Panics
    ///
    /// May panic if the finding comes from another set.
    #[must_use]
    pub fn location(&self, finding: &Finding) -> String {
        self.sources.place_of(finding.place)
    }

    /// Returns the flavor and provider image that a machine type gets, as `cpcap match --region` does.
    ///
    /// It does not validate the profile, or check whether the version has expired.
    ///
    /// # Errors
    ///
    /// Fails if the profile is missing, ambiguous or unreadable, if it lacks one of the names, or if
    /// the machine type cannot start with that image in the region.
    pub fn select_image(&self, query: &ImageQuery<'_>) -> Result<SelectedImage, ImageError> {
        image::select_image(self, query)
    }
}
