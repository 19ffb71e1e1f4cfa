//! The texts of the panel behind each cell of a compatibility table. They come from the flavor map
//! that `match` reads, and `panel.js` only looks them up.

use std::collections::HashMap;

use cpcap_analysis::messages::artifacts::describe_unavailable_lookup;
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::sanitize::escape_line;
use cpcap_gardener::flavor_map::{Answer, MapCell};
use cpcap_gardener::matching::{Matcher, QueriedSide, ResolvedQuery};
use cpcap_ops::match_::{HardwareSplit, MappedResult, MatchQuery, MatchResult, QueryResult};
use serde::Serialize;

use super::entries::display_name;
use crate::StyledText;
use crate::html::{DocumentInterner, ValueInterner};
use crate::views::match_::explanations::{artifacts_by_region, list_pairs};
use crate::views::match_::{MatchStatus, describe_lifecycle};

/// Above this number of distinct combinations, explanations are omitted so that the page opens
/// quickly.
const MAX_EXPLAINED_PAIRS: usize = 10_000;

/// A profile of which `match` is asked about every pair.
#[derive(Clone, Copy)]
pub(super) struct MatchedProfile<'p, 't> {
    pub profile: &'p EffectiveProfile<'t>,
    /// The profile before defaulting.
    pub written: &'p CloudProfile<'t>,
    pub matcher: &'p Matcher<'p, 't>,
    pub errors: &'p ProfileErrors,
    pub now: Time,
}

impl<'t> MatchedProfile<'_, 't> {
    /// Passes the answers for some regions to `read`.
    pub(super) fn ask<T>(
        self,
        regions: &[&'t str],
        read: impl FnOnce(&MappedResult<'_>) -> T,
    ) -> T {
        let Self { profile, written, matcher, errors, now } = self;
        let catalog = profile.catalog();
        let entries = ResolvedQuery {
            machines: (0..matcher.machines().len()).collect(),
            images: (0..profile.profile.machine_images.len()).collect(),
            versions: (0..matcher.versions().len()).collect(),
            ..ResolvedQuery::default()
        };
        // The tables say which machine types a region offers.
        let query = MatchQuery {
            asked: QueriedSide::Pairs,
            version: None,
            regions,
            in_regions: false,
            bastion: false,
            now,
        };
        let file = profile.item.source.name();
        let result =
            QueryResult::new((profile, written), (matcher, catalog.as_ref()), entries, query, file);
        let split = HardwareSplit::MachineTypesAndVersions;
        let result =
            MatchResult::new(result, errors.clone(), profile.index_hardware(matcher), split);
        read(&result.to_mapped())
    }
}

/// The panels of a profile. Machine types and versions are indexes in profile order.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Panels {
    /// The first one covers all regions of the page.
    scopes: Vec<Scope>,
    /// The classification and the dates of each version.
    lifecycles: Vec<String>,
    /// The distinct provider images of each version, as alternating results and region sets.
    artifacts: Vec<Vec<Vec<OutcomeElement>>>,
    /// The index into `artifacts`, by the first scope's group and by version.
    outcomes: Vec<Vec<usize>>,
    region_sets: Vec<RegionSet>,
    /// Why explanations or provider images are omitted.
    notes: Vec<String>,
    #[serde(flatten)]
    shared: DocumentInterner,
}

/// The explanations for regions that have the same answers.
#[derive(Serialize)]
struct Scope {
    /// The group of each machine type. An invalid one has none.
    groups: Vec<Option<usize>>,
    /// The index of a document, by group and version.
    documents: Vec<Vec<Option<usize>>>,
}

#[derive(Serialize)]
struct RegionSet {
    label: String,
    names: Vec<String>,
}

/// An element of a lookup outcome.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
enum OutcomeElement {
    /// A provider image.
    Artifact(String),
    /// The index of a message or a region set.
    At(usize),
}

impl Panels {
    /// `view` has the answers for all regions of the page.
    pub(super) fn new(view: &MappedResult<'_>, profile: &EffectiveProfile<'_>) -> Self {
        let mut panels = Self::default();
        for entry in view.matcher.versions() {
            let lifecycle = describe_lifecycle(&entry.version.expirable, view.answers.now);
            panels.lifecycles.push(escape_line(&lifecycle).into_owned());
        }
        panels.add_scope(view);
        panels.look_up_artifacts(view);
        let unknown = describe_unavailable_lookup(profile);
        panels.notes.extend(unknown.map(|reason| escape_line(&reason).into_owned()));
        panels
    }

    /// Explains every pair in the regions of `view`, and returns the index of that scope.
    pub(super) fn add_scope(&mut self, view: &MappedResult<'_>) -> usize {
        let mut scope = Scope {
            groups: vec![None; view.matcher.machines().len()],
            documents: vec![Vec::new(); view.answers.machines.len()],
        };
        for (index, group) in view.answers.machines.iter().enumerate() {
            group.machines.iter().for_each(|machine| scope.groups[*machine] = Some(index));
        }
        let count = list_pairs(view).count();
        if count <= MAX_EXPLAINED_PAIRS {
            self.explain_pairs(view, &mut scope);
        } else if self.notes.is_empty() {
            self.notes.push(format!(
                "The profile has {count} distinct combinations of machine type and version, too \
                 many to explain on this page. Use `cpcap match --explain` instead."
            ));
        }
        self.scopes.push(scope);
        self.scopes.len() - 1
    }

    fn explain_pairs(&mut self, view: &MappedResult<'_>, scope: &mut Scope) {
        for pair in list_pairs(view) {
            let Some(group) = scope.groups[pair.machines()[0]] else {
                continue;
            };
            let documents = &mut scope.documents[group];
            documents.resize(view.matcher.versions().len(), None);
            for (document, versions) in pair.explain(view) {
                let index = self.shared.add(&document);
                versions.into_iter().for_each(|version| documents[version] = Some(index));
            }
        }
    }

    /// Looks up the provider images for one machine type of each group.
    fn look_up_artifacts(&mut self, view: &MappedResult<'_>) {
        let mut sets = ValueInterner::default();
        self.outcomes = vec![Vec::new(); view.answers.machines.len()];
        for version in 0..view.matcher.versions().len() {
            let mut distinct = ValueInterner::default();
            let mut by_cell = HashMap::new();
            for (index, group) in view.answers.machines.iter().enumerate() {
                let machine = group.machines[0];
                let answer =
                    view.map.answer_if_compatible(&view.matcher.machines()[machine], version);
                let cell = match answer {
                    None | Some(Answer::Ambiguous(_)) => None,
                    Some(_) => view.cell(machine, version).map(MapCell::id),
                };
                let outcome = *by_cell.entry(cell).or_insert_with(|| {
                    distinct.add(match cell {
                        Some(_) => self.describe_lookups(view, (machine, version), &mut sets),
                        None => Vec::new(),
                    })
                });
                self.outcomes[index].push(outcome);
            }
            self.artifacts.push(distinct.values);
        }
        for regions in sets.values {
            let names: Vec<String> = regions.into_iter().map(display_name).collect();
            let is_all = names.len() == view.regions.len() && names.len() != 1;
            let label = if is_all { "all regions".to_owned() } else { names.join(", ") };
            self.region_sets.push(RegionSet { label, names });
        }
    }

    fn describe_lookups<'v>(
        &mut self,
        view: &MappedResult<'v>,
        (machine, version): (usize, usize),
        sets: &mut ValueInterner<Vec<&'v str>>,
    ) -> Vec<OutcomeElement> {
        let mut elements = Vec::new();
        for (regions, status, text) in artifacts_by_region(view, machine, version) {
            elements.push(if status == MatchStatus::Yes {
                OutcomeElement::Artifact(escape_line(&text).into_owned())
            } else {
                let text = StyledText::new(format!("{} {text}", status.symbol()), status.style());
                OutcomeElement::At(self.shared.intern_span(&text))
            });
            elements.push(OutcomeElement::At(sets.add(regions)));
        }
        elements
    }
}
