//! Explains individual combinations, for `resolve --explain` and the detail panel of HTML tables.

use cpcap_analysis::messages::answers::{describe_answer, summarize_answer};
use cpcap_analysis::messages::capitalize;
use cpcap_analysis::messages::kubelets::{NO_KUBERNETES, describe_restriction};
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::flavor_map::{Answer, MissingImage};
use cpcap_gardener::matching::{ImageAnswer, MachineGroup, VersionGroup};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::comparison::{self, ComparisonTable};
use crate::views::match_::printer::{MatchStatus, write_status_line};
use crate::views::match_::versions::default_index;
use crate::views::match_::{MatchDisplayOptions, MatchView, artifacts, pairs};
use crate::{Document, StyledText};

/// Disables wrapping and abbreviation.
const UNABRIDGED: MatchDisplayOptions =
    MatchDisplayOptions { width: usize::MAX / 2, expand: true, explain: false };

/// A group of equivalent machine types with a group of equivalent versions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct GroupPair<'p, 'm, 'a, 't> {
    group: &'p MachineGroup<'m, 'a, 't>,
    image: &'p ImageAnswer<'m, 'a, 't>,
    versions: &'p VersionGroup,
}

/// Returns all combinations, ordered by machine type.
pub(crate) fn list_pairs<'p, 'm, 'a, 't>(
    view: &'p MatchView<'m, 'a, 't>,
) -> impl Iterator<Item = GroupPair<'p, 'm, 'a, 't>> {
    view.answers.machines.iter().flat_map(|group| {
        group.images.iter().flat_map(move |image| {
            let pair = move |versions| GroupPair { group, image, versions };
            image.groups.iter().map(pair)
        })
    })
}

impl GroupPair<'_, '_, '_, '_> {
    /// Returns indexes into `Matcher::machines`.
    pub(crate) fn machines(&self) -> &[usize] {
        &self.group.machines
    }

    /// Writes the comparison, the tie-break and the provider image, for a terminal of this width.
    pub(crate) fn write_selection(
        &self,
        view: &MappedResult<'_>,
        width: usize,
        out: &mut Document,
    ) {
        let options = MatchDisplayOptions { width, ..UNABRIDGED };
        pairs::write_selection(view, self.group, self.versions, options, out);
    }

    /// Explains the answers in the regions of `view`, each with the versions that have it. No text
    /// names a version or a region, unless that version is the default.
    pub(crate) fn explain(&self, view: &MappedResult<'_>) -> Vec<(Document, Vec<usize>)> {
        let machine = self.group.machines[0];
        let default = default_index(view.matcher, &self.image.default);
        let keyed = self.versions.versions.iter().map(|&version| {
            let state = view.matcher.current(version, view.answers.now);
            let key = (
                view.answer(machine, version),
                view.name_flavor(machine, version),
                artifacts::has_fallback_flavor(view, machine, &[version]),
                (!state.is_active()).then(|| state.as_str()),
                view.find_restriction(version).map(|restriction| restriction.constraint),
                default == Some(version),
            );
            (key, version)
        });
        let mut explanations = Vec::new();
        for ((answer, .., is_default), versions) in group_by_key(keyed) {
            let mut out = Document::default();
            self.write_answer(view, &answer, versions[0], &mut out);
            if is_default && self.group.usable {
                let image = view.image_name(self.image.image);
                pairs::write_default(
                    view,
                    self.group,
                    Some(image),
                    &self.image.default,
                    0,
                    &mut out,
                );
            }
            explanations.push((out, versions));
        }
        explanations
    }

    fn write_answer(
        &self,
        view: &MappedResult<'_>,
        answer: &Answer<'_>,
        version: usize,
        out: &mut Document,
    ) {
        let machine = self.group.machines[0];
        let (status, verdict) = if self.group.usable {
            describe_verdict(view, answer, (machine, version))
        } else {
            (MatchStatus::No, pairs::UNUSABLE.to_owned())
        };
        let text = format!("{} {}.", status.symbol(), capitalize(&verdict));
        out.paragraph(0, StyledText::new(text, status.style()));
        if let Answer::NoImage(_) = answer {
            // Gardener selects no flavor, so there are no steps to explain.
            let compared = view.matcher.compare(view.origins, machine, version);
            if !compared.flavors.is_empty() {
                let entry = &view.matcher.versions()[version];
                let table = ComparisonTable::new(view.matcher, entry, &compared, false);
                comparison::write(&table, UNABRIDGED, out);
            }
            return;
        }
        let single = VersionGroup { versions: vec![version], verdict: self.versions.verdict };
        pairs::write_comparison(view, self.group, &single, UNABRIDGED, out);
        if answer.creates_machine()
            && let Some(restriction) = view.find_restriction(version)
        {
            let text = format!("{}.", capitalize(&describe_restriction(restriction, true)));
            write_status_line(out, 0, status.max(MatchStatus::Caveat), &text);
        }
    }
}

/// Says what a new worker pool gets for a usable machine type and a version.
fn describe_verdict(
    view: &MappedResult<'_>,
    answer: &Answer<'_>,
    (machine, version): (usize, usize),
) -> (MatchStatus, String) {
    let status = MatchStatus::for_answer(answer);
    let state = view.matcher.current(version, view.answers.now);
    let result = match view.name_flavor(machine, version) {
        Some(flavor) => format!("gets the flavor {flavor}"),
        None => "compatible".to_owned(),
    };
    match answer {
        Answer::NoImage(MissingImage::Lookup(_)) => {
            let effect = if artifacts::is_rejected_by_webhook(view, machine, version) {
                "The provider webhook rejects the Shoot"
            } else {
                "Machine creation fails"
            };
            (status, format!("{}. {effect}", describe_answer(answer)))
        }
        Answer::NoImage(_) => (status, describe_answer(answer)),
        Answer::Incompatible(_) | Answer::Ambiguous(_) => (status, summarize_answer(answer)),
        _ if !state.is_active() => (
            MatchStatus::Inactive,
            format!("compatible, but the version is {state}, so new worker pools are rejected"),
        ),
        _ if view.lacks_kubernetes(version) => (MatchStatus::No, NO_KUBERNETES.to_owned()),
        Answer::Doubtful(_) => (status, format!("{result}, but does not boot")),
        Answer::Runs => (status, result),
    }
}

/// Describes the artifact lookup for a machine type and a version in each group of regions.
pub(crate) fn artifacts_by_region<'m>(
    view: &MappedResult<'m>,
    machine: usize,
    version: usize,
) -> Vec<(Vec<&'m str>, MatchStatus, String)> {
    let placed = artifacts::look_up_artifacts(view, machine, version).iter().map(|regional| {
        let (status, text) = artifacts::describe_lookup(view, (machine, version), regional);
        (regional.regions.clone(), status, text)
    });
    placed.collect()
}
