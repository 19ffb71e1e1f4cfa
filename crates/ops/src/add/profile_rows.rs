//! Selects the rows and the published builds that are meant for one profile.

use std::collections::HashSet;

use cpcap_analysis::messages::quoted;
use cpcap_base::hardware_words::GENERATION;
use cpcap_base::model::schema::extensions::openstack;

use super::artifact_cells::find_other_version;
use super::artifact_matching::{ArtifactRequest, MatchedArtifacts, match_artifacts};
use super::artifact_table::{ArtifactError, ArtifactRow};
use super::build_features::BuildFeatures;
use super::copied_variant::{read_suffix, read_suffix_features};
use super::release_manifest::{PublishedBuild, is_published_for};

impl<'a> ArtifactRequest<'a> {
    pub(super) fn run(self) -> MatchedArtifacts {
        let rows = self.select_rows();
        let builds = self.select_builds(&rows);
        match self.find_error(&rows, &builds) {
            Some(error) => MatchedArtifacts { errors: vec![error], ..MatchedArtifacts::default() },
            None => match_artifacts(self, &rows, builds),
        }
    }

    /// Whether there are only release manifests for the profile, and none can have its provider.
    pub(super) fn is_unpublished(self) -> bool {
        self.table.has_manifests()
            && !is_published_for(self.provider)
            && self.select_rows().is_empty()
    }

    /// Whether the version is a new variant, such as `-gen2` or `-usi`, that the release has only for
    /// other providers.
    pub(super) fn is_variant_of_other_provider(self) -> bool {
        let rows = self.select_rows();
        let selected_builds = self.select_builds(&rows);
        if !self.table.has_manifests() || !rows.is_empty() {
            return false;
        }
        let has_new_generation = read_suffix(&GENERATION, self.version).is_some()
            && read_suffix(&GENERATION, self.like).is_none();
        let features = read_suffix_features(self.version).without(read_suffix_features(self.like));
        let has_features = |build: &PublishedBuild| {
            build.facts.features.with(build.facts.unknown_features).contains(features)
        };
        let mut all = self.table.manifests.iter().flat_map(|manifest| &manifest.builds);
        let is_elsewhere = features.contains(BuildFeatures::BARE_METAL)
            && self.provider != openstack::NAME
            || !features.is_empty() && all.any(has_features);
        has_new_generation && selected_builds.iter().all(|build| build.facts.generation.is_none())
            || is_elsewhere && !selected_builds.iter().any(has_features)
    }

    /// Of several files, one without the profile's reference column is for another cloud.
    fn select_rows(self) -> Vec<&'a ArtifactRow> {
        let profile = *self.item.object.meta.name;
        let rows =
            self.table.rows.iter().filter(|row| {
                row.get("profile").is_none_or(|name| name.eq_ignore_ascii_case(profile))
            });
        let fields: HashSet<_> = self.slots.iter().map(|slot| slot.field).collect();
        let with_reference =
            rows.clone().filter(|row| fields.iter().any(|field| row.get(field).is_some()));
        let files: HashSet<&str> = with_reference.map(|row| &*row.file).collect();
        let has_no_choice = files.is_empty() && !self.table.has_manifests();
        rows.filter(|row| has_no_choice || files.contains(&*row.file)).collect()
    }

    /// The rows that name a profile take the place of the manifests.
    pub(super) fn select_builds(self, rows: &[&ArtifactRow]) -> Vec<PublishedBuild> {
        if rows.iter().any(|row| row.get("profile").is_some()) {
            return Vec::new();
        }
        let builds = self.table.manifests.iter().flat_map(|manifest| &manifest.builds);
        builds.filter(|build| build.facts.provider == self.provider).cloned().collect()
    }

    fn find_error(self, rows: &[&ArtifactRow], builds: &[PublishedBuild]) -> Option<ArtifactError> {
        let has_images = !rows.is_empty() || !builds.is_empty();
        let message = if self.slots.is_empty() && (has_images || self.table.has_manifests()) {
            "the copied version has no image references in `providerConfig`, or the provider is \
             not supported"
                .to_owned()
        } else if has_images || self.slots.is_empty() {
            return rows.iter().find_map(|row| {
                let other = quoted(find_other_version(row, self.version)?);
                Some(row.error(format!(
                    "the row is for version {other}; keep only the rows for {}",
                    quoted(self.version)
                )))
            });
        } else if self.table.has_manifests() {
            format!(
                "no manifest has an image for the provider `{}`; add its manifests, or limit \
                 --all-profiles with one --profile for each other profile",
                self.provider
            )
        } else {
            format!("no row has `{}` in the column `profile`", *self.item.object.meta.name)
        };
        Some(self.table.error(None, message))
    }
}
