//! Selects the published builds that continue the flavors of the copied version, and turns them into rows.

mod promises;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::rc::Rc;

use cpcap_analysis::messages::{join_truncated, join_with_and, quoted_list};
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::hardware_words::{GEN1, GENERATION, HOST_TYPE};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::hardware::{ImageIndex, Property};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use super::artifact_table::ArtifactRow;
use super::build_features::BuildFeatures;
use super::copied_variant::{
    CopiedVariant, read_suffix, retain_copied_locations, retain_first_location,
};
use super::flavor_keys::{FlavorKey, format_values};
use super::release_manifest::{BuildFacts, PublishedBuild};
use super::row_flavors::FlavorResolver;

const MAX_LISTED: usize = 5;

pub(super) struct BuildSelector<'a> {
    pub variant: CopiedVariant<'a>,
    pub resolver: &'a FlavorResolver,
    pub index: ImageIndex,
    pub slots: &'a [ImageReferenceField<'a>],
    /// The references of each copied flavor.
    pub references: Vec<Vec<&'a str>>,
    /// The copied flavors for which a list has rows.
    pub listed: Vec<usize>,
    /// The architectures that a new flavor can have.
    pub architectures: &'a [&'a str],
}

#[derive(Default)]
pub(super) struct SelectedBuilds {
    pub rows: Vec<ArtifactRow>,
    /// The facts about each image, by its reference.
    pub facts: HashMap<String, BuildFacts>,
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
}

/// A build, with its facts as capabilities of the profile.
struct Candidate {
    build: PublishedBuild,
    values: FlavorKey,
}

impl Candidate {
    /// Whether it serves the same machine types as `other`, with fewer features.
    fn is_plainer_than(&self, other: &Self) -> bool {
        self.build.facts.features.len() < other.build.facts.features.len()
            && self.build.facts.generation == other.build.facts.generation
            && overlap(&self.values, &other.values)
    }
}

/// A candidate with the copied flavor that it continues. `None` stands for a new flavor.
#[derive(Clone, Copy)]
struct Assignment<'c> {
    candidate: &'c Candidate,
    flavor: Option<usize>,
}

impl Assignment<'_> {
    fn has_same_build(&self, other: &Self) -> bool {
        std::ptr::eq(self.candidate, other.candidate)
    }

    /// Whether some machine type could run either of two different builds.
    fn competes_with(&self, other: &Self) -> bool {
        !self.has_same_build(other) && overlap(&self.candidate.values, &other.candidate.values)
    }
}

fn overlap(first: &FlavorKey, second: &FlavorKey) -> bool {
    first
        .iter()
        .all(|(name, values)| second.get(name).is_none_or(|others| !others.is_disjoint(values)))
}

fn name_build(build: &PublishedBuild) -> String {
    match build.facts.generation.or(build.facts.host_type()) {
        Some(variant) => format!("{} ({variant})", build.file),
        None => build.file.to_string(),
    }
}

impl BuildSelector<'_> {
    /// `builds` are those for the profile's provider. An error has one message for each problem.
    pub(super) fn select(
        &self,
        mut builds: Vec<PublishedBuild>,
    ) -> Result<SelectedBuilds, Vec<String>> {
        self.require_known_region(&builds).map_err(|message| vec![message])?;
        retain_copied_locations(&mut builds, self.slots).map_err(|message| vec![message])?;
        self.select_located(builds)
    }

    /// Like [`Self::select`], for a version that may have no image yet.
    pub(super) fn select_without_template(
        &self,
        mut builds: Vec<PublishedBuild>,
    ) -> Result<SelectedBuilds, Vec<String>> {
        if self.slots.iter().any(|slot| !slot.value.is_empty()) {
            return self.select(builds);
        }
        self.require_known_region(&builds).map_err(|message| vec![message])?;
        retain_first_location(&mut builds, self.variant.profile);
        // Without a capability for it, the second generation needs a version with a suffix.
        if !self.has_capability(&Property::Generation)
            && read_suffix(&GENERATION, self.variant.version).is_none()
        {
            let first_generation =
                builds.iter().filter(|build| build.facts.generation == Some(GEN1));
            let served: Vec<_> = first_generation.map(|build| build.facts.architecture).collect();
            builds.retain(|build| {
                build.facts.generation == Some(GEN1) || !served.contains(&build.facts.architecture)
            });
        }
        self.select_located(builds)
    }

    fn select_located(&self, builds: Vec<PublishedBuild>) -> Result<SelectedBuilds, Vec<String>> {
        let candidates = builds.into_iter().map(|build| Candidate {
            values: build.facts.to_capabilities(&self.resolver.defined, &self.index),
            build,
        });
        let candidates: Vec<_> = candidates.collect();
        let assignments = self.assign(&candidates);
        let errors = self.list_ambiguities(&assignments);
        if !errors.is_empty() {
            return Err(errors);
        }
        let skipped = candidates.iter().filter(|candidate| {
            !assignments.iter().any(|used| std::ptr::eq(used.candidate, *candidate))
        });
        let skipped = join_truncated(
            Vec::from_iter(skipped.map(|candidate| name_build(&candidate.build))),
            MAX_LISTED,
            MAX_LISTED,
        );
        let CopiedVariant { like, version, .. } = self.variant;
        let broken = self.list_broken_promises(&candidates, &assignments);
        if assignments.is_empty() && self.listed.is_empty() && !broken.is_empty() {
            let list = |problem| format!("{problem}; the manifests have {skipped}");
            return Err(broken.iter().map(list).collect());
        }
        if assignments.is_empty() && self.listed.is_empty() {
            return Err(vec![format!(
                "no build is for {version} as a copy of {like}; the manifests have {skipped}. \
                 Pass other manifests, or add another variant"
            )]);
        }
        let mut selected = SelectedBuilds { warnings: broken, ..SelectedBuilds::default() };
        let unknown = self.variant.list_unknown_suffixes();
        selected.warnings.extend((!unknown.is_empty()).then(|| {
            format!(
                "{} in the suffix of {version} names no known feature, so the build is selected as if it were absent",
                quoted_list(unknown)
            )
        }));
        selected.notes.extend((!skipped.is_empty()).then(|| {
            format!(
                "skipped the builds for another architecture or variant than {version}: {skipped}"
            )
        }));
        for assignment in &assignments {
            self.add_rows(assignment, &assignments, &mut selected);
            selected.warnings.extend(self.describe_doubts(assignment));
        }
        selected.warnings.dedup();
        Ok(selected)
    }

    /// Anybody can run OpenStack, so the name of an image means nothing outside the publisher's regions.
    fn require_known_region(&self, builds: &[PublishedBuild]) -> Result<(), String> {
        let published: Vec<_> = builds
            .iter()
            .flat_map(|build| &build.references)
            .filter_map(|reference| reference.region.as_deref())
            .collect();
        let mut offered = self.variant.profile.regions.iter();
        if published.is_empty()
            || offered
                .any(|region| published.iter().any(|name| name.eq_ignore_ascii_case(*region.name)))
        {
            return Ok(());
        }
        Err("the manifests have no image in any region of the profile; pass its images as CSV"
            .to_owned())
    }

    fn assign<'c>(&self, candidates: &'c [Candidate]) -> Vec<Assignment<'c>> {
        let usable = || candidates.iter().filter(|candidate| self.is_usable(candidate));
        let flavors = 0..self.resolver.copied.len();
        let mut assignments = Vec::new();
        for flavor in flavors.clone().map(Some).chain([None]) {
            let promised = self.list_promises(flavor);
            let keeping = || {
                usable().filter(|candidate| candidate.build.facts.list_lacking(promised).is_empty())
            };
            let fitting = keeping().filter(|candidate| match flavor {
                Some(index) => self.fits(candidate, index),
                None => {
                    self.architectures.contains(&candidate.build.facts.architecture)
                        && !flavors.clone().any(|index| self.fits(candidate, index))
                        && !keeping().any(|other| other.is_plainer_than(candidate))
                }
            });
            let narrowed = self.narrow_to_variant(fitting.collect(), flavor);
            let mut fitting = narrowed.clone();
            fitting
                .retain(|candidate| !narrowed.iter().any(|other| other.is_plainer_than(candidate)));
            assignments
                .extend(fitting.into_iter().map(|candidate| Assignment { candidate, flavor }));
        }
        let mut kept = assignments.clone();
        kept.retain(|assignment| !self.is_needed_elsewhere(assignment, &assignments));
        kept
    }

    /// A flavor leaves a build to the flavors that have no alternative to it.
    fn is_needed_elsewhere<'c>(&self, assignment: &Assignment<'c>, all: &[Assignment<'c>]) -> bool {
        !self.resolver.defined.is_empty()
            && self.has_alternative(assignment, all)
            && all
                .iter()
                .any(|other| assignment.has_same_build(other) && !self.has_alternative(other, all))
    }

    fn has_alternative<'c>(&self, assignment: &Assignment<'c>, all: &[Assignment<'c>]) -> bool {
        assignment.flavor.is_some_and(|index| self.listed.contains(&index))
            || all
                .iter()
                .any(|other| other.flavor == assignment.flavor && assignment.competes_with(other))
    }

    /// Whether the profile defines values for a build, and the suffix of the new version allows its hardware.
    fn is_usable(&self, candidate: &Candidate) -> bool {
        let facts = candidate.build.facts;
        let is_allowed = |feature, actual: Option<&str>| {
            let named = read_suffix(feature, self.variant.version);
            named.zip(actual).is_none_or(|(named, actual)| named == actual)
        };
        candidate.values.values().all(|values| !values.is_empty())
            && is_allowed(&GENERATION, facts.generation)
            && is_allowed(&HOST_TYPE, facts.host_type())
    }

    fn fits(&self, candidate: &Candidate, flavor: usize) -> bool {
        let key = &self.resolver.copied[flavor].key;
        let architecture = candidate.build.facts.architecture;
        let supported = key.get(ARCHITECTURE).or(self.resolver.defined.get(ARCHITECTURE));
        overlap(key, &candidate.values)
            && supported.map_or(architecture == DEFAULT_ARCHITECTURE, |values| {
                values.contains(architecture)
            })
    }

    fn has_capability(&self, property: &Property) -> bool {
        !self.resolver.defined.is_empty() && self.index.find_meaning(property).is_some()
    }

    /// Where no capability tells builds apart, keeps those that are like the copied version.
    fn narrow_to_variant<'c>(
        &self,
        mut candidates: Vec<&'c Candidate>,
        flavor: Option<usize>,
    ) -> Vec<&'c Candidate> {
        let references = flavor.map_or(&[][..], |index| &self.references[index]);
        let builds: Vec<_> = candidates.iter().map(|candidate| &candidate.build).collect();
        // Another variant, such as `-usi`, may exist only for other hardware.
        let is_continued = self.variant.has_same_suffix() && flavor.is_some();
        if !self.has_capability(&Property::Generation)
            && !self.slots.is_empty()
            && let Some(wanted) = self.variant.find_generation(references, &builds, &self.index)
        {
            let matches = |candidate: &&Candidate| {
                candidate.build.facts.generation.is_none_or(|generation| generation == wanted)
            };
            if is_continued || candidates.iter().any(matches) {
                candidates.retain(matches);
            }
        }
        if !self.has_capability(&Property::HostType)
            && is_continued
            && self.variant.has_bare_metal_sibling()
            && !self.list_promises(flavor).contains(BuildFeatures::BARE_METAL)
        {
            candidates.retain(|candidate| {
                !candidate.build.facts.features.contains(BuildFeatures::BARE_METAL)
            });
        }
        candidates
    }

    fn list_ambiguities(&self, assignments: &[Assignment<'_>]) -> Vec<String> {
        let mut errors = Vec::new();
        for assignment in assignments {
            let rivals = assignments.iter().filter(|other| {
                other.flavor == assignment.flavor
                    && (assignment.has_same_build(other) || assignment.competes_with(other))
            });
            let rivals: Vec<_> = rivals.map(|other| &other.candidate.build).collect();
            let build = &assignment.candidate.build;
            let error = if rivals.len() > 1 {
                let help = if rivals.iter().all(|other| other.file == build.file) {
                    "the copied version does not show which it is, so pass the image as CSV"
                } else {
                    "pass only one of these files"
                };
                let names: Vec<_> = rivals.into_iter().map(name_build).collect();
                format!(
                    "{} image builds fit the same {} flavor of the new version: {}; {help}",
                    names.len(),
                    build.facts.architecture,
                    join_with_and(&names)
                )
            } else if let Some(other) = assignments.iter().find(|other| {
                assignment.flavor < other.flavor && self.needs_other_image(assignment, other)
            }) {
                let flavors = [assignment, other]
                    .map(|assignment| format_values(&self.inherit_values(assignment)));
                format!(
                    "{} fits the flavors with {}, which have different images; also pass a CSV \
                     file with the rows of the flavor that it is not for",
                    name_build(build),
                    flavors.join(" and with ")
                )
            } else {
                continue;
            };
            if !errors.contains(&error) {
                errors.push(error);
            }
        }
        errors
    }

    /// Whether one build would replace the different images of two flavors, which a capability such as
    /// a GPU sets apart. No manifest says that the build has it.
    fn needs_other_image(&self, first: &Assignment<'_>, second: &Assignment<'_>) -> bool {
        let describe = |assignment: &Assignment<'_>| {
            let mut unstated = self.inherit_values(assignment);
            unstated.retain(|name, _| !assignment.candidate.values.contains_key(name));
            (unstated, assignment.flavor.map(|index| &self.references[index]))
        };
        let (first_values, first_references) = describe(first);
        let (second_values, second_references) = describe(second);
        first.has_same_build(second)
            && first_values != second_values
            && first_references != second_references
    }

    /// Returns the values of the continued flavor. A new flavor gets those on which its nearest relatives agree.
    fn inherit_values(&self, assignment: &Assignment<'_>) -> FlavorKey {
        if let Some(index) = assignment.flavor {
            return self.resolver.copied[index].key.clone();
        }
        let mut keys: Vec<_> = self.resolver.copied.iter().map(|flavor| &flavor.key).collect();
        let has_architecture = |key: &&FlavorKey| {
            key.get(ARCHITECTURE) == assignment.candidate.values.get(ARCHITECTURE)
        };
        if keys.iter().any(has_architecture) {
            keys.retain(has_architecture);
        }
        let mut common = keys.first().copied().cloned().unwrap_or_default();
        common.retain(|name, values| keys.iter().all(|key| key.get(name) == Some(values)));
        common
    }

    /// Returns the capabilities of the new flavor. It keeps a restriction that separates it from another flavor.
    fn state_values(&self, assignment: &Assignment<'_>, all: &[Assignment<'_>]) -> FlavorKey {
        let stated = &assignment.candidate.values;
        let may_widen = assignment.flavor.is_none()
            || all.iter().all(|other| {
                other.flavor == assignment.flavor || !overlap(stated, &other.candidate.values)
            });
        let mut values = self.inherit_values(assignment);
        for (name, supported) in
            stated.iter().filter(|(name, _)| self.resolver.find_capability(name).is_some())
        {
            let kept: BTreeSet<_> = match values.get(name) {
                Some(inherited) if !may_widen => inherited & supported,
                _ => supported.clone(),
            };
            values.insert(name.clone(), kept);
        }
        values
    }

    fn add_rows(
        &self,
        assignment: &Assignment<'_>,
        all: &[Assignment<'_>],
        selected: &mut SelectedBuilds,
    ) {
        let build = &assignment.candidate.build;
        let values = self.state_values(assignment, all).into_iter();
        let values: Vec<_> =
            values.map(|(name, values)| (name, Vec::from_iter(values).join(" "))).collect();
        let regions = assignment.flavor.map(|index| &self.resolver.copied[index].regions);
        let mut seen = HashSet::new();
        for reference in &build.references {
            // OpenStack has both an ID for each region and a global name.
            let has_place = regions.is_none_or(|regions| {
                regions.iter().any(|region| region.is_some() == reference.region.is_some())
            });
            if has_place && seen.insert((&reference.region, &reference.value)) {
                let mut cells = values.clone();
                cells.extend(reference.region.clone().map(|region| ("region".to_owned(), region)));
                cells.push((reference.field.to_owned(), reference.value.clone()));
                selected.rows.push(ArtifactRow {
                    file: Rc::clone(&build.file),
                    line: reference.line,
                    cells,
                });
                selected.facts.insert(reference.value.clone(), build.facts);
            }
        }
    }
}

/// Gives a listed row the values of the published flavor whose missing region it supplies.
pub(super) fn complete_row(
    row: &ArtifactRow,
    published: &[ArtifactRow],
    resolver: &FlavorResolver,
) -> ArtifactRow {
    let stated = resolver.read_values(row);
    let related = published.iter().map(|other| (resolver.read_values(other), other.get("region")));
    let related: Vec<_> = related
        .filter(|(values, _)| stated.iter().all(|(name, wanted)| values.get(name) == Some(wanted)))
        .collect();
    let mut row = row.clone();
    if let Some((values, _)) = related.first()
        && related.iter().all(|(others, region)| others == values && *region != row.get("region"))
    {
        let missing = values.iter().filter(|(name, _)| !stated.contains_key(*name));
        row.cells.extend(
            missing.map(|(name, values)| (name.clone(), Vec::from_iter(values.clone()).join(" "))),
        );
    }
    row
}
