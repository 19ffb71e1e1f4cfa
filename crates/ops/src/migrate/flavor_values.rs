//! Decides the capability values of each flavor. The sources are, in order of authority: `--set-image`,
//! the flavor itself, a name that gives the generation, and the suffixes of versions that are merged.

use std::collections::{BTreeSet, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::config::ProviderRules;
use cpcap_base::model::cloudprofile::{Capabilities, CloudProfile};
use cpcap_gardener::capability::{ARCHITECTURE, Vocabulary, declared_values};
use cpcap_gardener::hardware::{
    CapabilityMeaning, ImageDescription, ImageEvidence, ImageFact, ImageIndex, Property,
};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::{ProviderFlavor, ProviderImages};
use cpcap_gardener::provider::is_built_in;

use super::image_options::{ImageAssignment, ImageBuild, find_image_assignment};
use super::images::DeclaredCapabilities;
use super::selection::SelectedCapabilities;
use super::suggest::VersionMerge;

/// What decides the labels, besides the profile itself.
#[derive(Clone, Copy)]
pub(super) struct LabelSources<'s> {
    pub assignments: &'s [ImageAssignment],
    pub selected: &'s SelectedCapabilities,
    /// The migrated parent of a NamespacedCloudProfile.
    pub parent: Option<&'s CloudProfile<'s>>,
    pub rules: &'s ProviderRules,
}

/// A flavor in either section of the profile.
pub(super) struct WrittenFlavor<'f> {
    pub build: ImageBuild<'f>,
    pub capabilities: &'f Capabilities<'f>,
    pub references: Vec<&'f str>,
}

/// Lists the global and the regional image references of a flavor in `providerConfig`.
pub(super) fn list_references<'f>(flavor: &ProviderFlavor<'f>) -> Vec<&'f str> {
    let global = flavor.references.iter().map(|reference| *reference.value);
    let regional = flavor.regions.iter().map(|region| *region.reference);
    global.chain(regional).collect()
}

/// Identifies a flavor in both sections.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct FlavorIdentity<'f> {
    build: ImageBuild<'f>,
    /// The effective values of each capability.
    values: Vec<BTreeSet<&'f str>>,
}

/// The generation in the reference of each build.
type NamedGenerations<'b> = HashMap<ImageBuild<'b>, Option<&'b str>>;

pub(super) struct FlavorLabeler<'l> {
    sources: LabelSources<'l>,
    vocabulary: Vocabulary<'l>,
    index: ImageIndex,
    config: Option<&'l ProviderImages<'l>>,
}

/// What is known about one capability of one flavor.
struct Evidence<'e, 'l> {
    flavor: &'e WrittenFlavor<'l>,
    stated: Option<&'l ImageAssignment>,
    /// What its names and its architecture show.
    fact: Option<&'e ImageFact>,
    merge: Option<&'l VersionMerge>,
}

impl<'l> FlavorLabeler<'l> {
    /// `root` defines the capabilities, and `own` has the images.
    pub(super) fn new(
        item: &DecodedObject<'_>,
        root: &'l CloudProfile<'l>,
        own: &CloudProfile<'_>,
        sources: LabelSources<'l>,
        config: Option<&'l ProviderImages<'l>>,
    ) -> Self {
        let catalogs = item.source.machine_catalogs.as_deref();
        Self {
            sources,
            config,
            vocabulary: Vocabulary::new(&root.machine_capabilities),
            index: ImageIndex::new(root, own, catalogs.map_or(&[], |catalogs| &catalogs.mappings)),
        }
    }

    pub(super) fn read_flavor(
        &self,
        image: &'l str,
        version: &'l str,
        capabilities: &'l Capabilities<'l>,
    ) -> WrittenFlavor<'l> {
        let architectures = self.vocabulary.defaulted(capabilities, ARCHITECTURE);
        let architecture =
            architectures.filter(|values| values.len() == 1).map(|values| values[0].value);
        WrittenFlavor {
            build: ImageBuild { image, version, architecture },
            capabilities,
            references: Vec::new(),
        }
    }

    /// The result is the same for flavors that differ only in the `ignored` capability.
    pub(super) fn identify(
        &self,
        flavor: &WrittenFlavor<'l>,
        ignored: Option<&str>,
    ) -> FlavorIdentity<'l> {
        let names = self.vocabulary.definitions().iter().map(|definition| *definition.name);
        let values = names.filter(|name| Some(*name) != ignored).map(|name| {
            let values = self.vocabulary.defaulted(flavor.capabilities, name);
            values.unwrap_or_default().iter().map(|value| value.value).collect()
        });
        FlavorIdentity { build: flavor.build, values: values.collect() }
    }

    /// Returns the values to write in each of the flavors of a section.
    pub(super) fn decide(&self, flavors: &[WrittenFlavor<'l>]) -> Vec<DeclaredCapabilities> {
        let facts: Vec<_> = flavors.iter().map(|flavor| self.list_facts(flavor)).collect();
        let builds = flavors
            .iter()
            .zip(&facts)
            .map(|(flavor, facts)| (flavor.build, find_named_generation(facts)));
        let builds: NamedGenerations<'_> = builds.collect();
        let mut labels = vec![DeclaredCapabilities::new(); flavors.len()];
        for meaning in &self.index.meanings {
            let name = meaning.capability.as_str();
            let evidence = flavors.iter().zip(&facts).map(|(flavor, facts)| Evidence {
                flavor,
                stated: self.find_statement(meaning, flavor.build),
                fact: facts.iter().find(|fact| fact.property == meaning.property),
                merge: self.find_merge(name, flavor.build),
            });
            let mut evidence: Vec<_> = evidence.collect();
            for assignment in self.sources.assignments {
                self.limit_statement(assignment, meaning, &mut evidence);
            }
            for (evidence, labels) in evidence.iter().zip(&mut labels) {
                let current = declared_values(evidence.flavor.capabilities, name);
                let values = match evidence.stated {
                    Some(assignment) => assignment.values.clone(),
                    None if current.is_empty() => evidence.infer_values(meaning, &builds),
                    None => continue,
                };
                let current: BTreeSet<&str> = current.iter().map(|value| value.value).collect();
                if !values.is_empty() && current != values.iter().map(String::as_str).collect() {
                    labels.push((name.to_owned(), values));
                }
            }
        }
        labels
    }

    fn list_facts(&self, flavor: &WrittenFlavor<'l>) -> Vec<ImageFact> {
        let ImageBuild { image, version, architecture } = flavor.build;
        let references = flavor.references.clone();
        self.index.list_facts(&ImageDescription {
            image,
            version,
            architecture,
            references,
            capabilities: Vec::new(),
            config: self.config,
        })
    }

    /// If all Arm images have the same value, only a pattern that names their architecture changes it.
    fn find_statement(
        &self,
        meaning: &CapabilityMeaning,
        build: ImageBuild<'_>,
    ) -> Option<&'l ImageAssignment> {
        let assignment =
            find_image_assignment(self.sources.assignments, &meaning.capability, build)?;
        let is_fixed =
            build.architecture.is_some_and(|architecture| architecture != DEFAULT_ARCHITECTURE)
                && meaning.find_row().is_some_and(|row| row.of_arm.is_some());
        (!is_fixed || assignment.architecture.is_some()).then_some(assignment)
    }

    /// Withdraws an assignment from the flavors that its pattern matches, but cannot mean. These are the
    /// builds of a release that only this capability tells apart, and the images with a contrary name
    /// if the pattern also matches others.
    fn limit_statement(
        &self,
        assignment: &ImageAssignment,
        meaning: &CapabilityMeaning,
        evidence: &mut [Evidence<'_, 'l>],
    ) {
        let is_matched = |entry: &&mut Evidence<'_, 'l>| {
            entry.stated.is_some_and(|stated| std::ptr::eq(stated, assignment))
        };
        let matched: Vec<_> = evidence.iter_mut().filter(is_matched).collect();
        let identify = |entry: &Evidence<'_, 'l>| {
            let mut identity = self.identify(entry.flavor, Some(&meaning.capability));
            if let Some(merge) = entry.merge {
                identity.build.version = &merge.version;
            }
            identity
        };
        let mut counts: HashMap<_, usize> = HashMap::new();
        for entry in &matched {
            *counts.entry(identify(entry)).or_default() += 1;
        }
        let has_contrary_name = |entry: &Evidence<'_, 'l>| {
            entry.fact.is_some_and(|fact| {
                fact.evidence != ImageEvidence::Arm
                    && meaning.list_values(&fact.values) != assignment.values
            })
        };
        let is_broad = !matched.iter().all(|entry| has_contrary_name(entry));
        for entry in matched {
            if counts[&identify(entry)] > 1 || is_broad && has_contrary_name(entry) {
                entry.stated = None;
            }
        }
    }

    fn find_merge(&self, capability: &str, build: ImageBuild<'_>) -> Option<&'l VersionMerge> {
        let mut suggestions = self.sources.selected.applied();
        let suggestion = suggestions
            .find(|suggestion| suggestion.axis.name == capability && !is_built_in(capability))?;
        suggestion.united.iter().find(|merge| merge.contains(build.image, build.version))
    }
}

impl Evidence<'_, '_> {
    /// Returns nothing if the values are unknown. `builds` are those of the whole section.
    fn infer_values(
        &self,
        meaning: &CapabilityMeaning,
        builds: &NamedGenerations<'_>,
    ) -> Vec<String> {
        match self.fact {
            Some(fact) => meaning.list_values(&fact.values),
            None => Vec::from_iter(self.read_suffix(meaning, builds)),
        }
    }

    /// A suffix only decides between the versions of a merge. So it says nothing about the only image of
    /// an architecture, which machine types would otherwise lose.
    fn read_suffix(
        &self,
        meaning: &CapabilityMeaning,
        builds: &NamedGenerations<'_>,
    ) -> Option<String> {
        let build = self.flavor.build;
        let members = &self.merge?.members;
        // If the references also differ in their generation, neither image replaces the other.
        let is_alternative = |generation: &Option<&str>| {
            meaning.property == Property::Generation || Some(generation) == builds.get(&build)
        };
        let has_choice = members.iter().any(|(version, _)| {
            version != build.version
                && builds.get(&ImageBuild { version, ..build }).is_some_and(is_alternative)
        });
        let (_, value) = members.iter().find(|(version, _)| version == build.version)?;
        has_choice.then(|| value.clone())
    }
}

fn find_named_generation(facts: &[ImageFact]) -> Option<&str> {
    let mut named = facts.iter().filter(|fact| fact.evidence == ImageEvidence::Reference);
    Some(named.find(|fact| fact.property == Property::Generation)?.values.first()?)
}
