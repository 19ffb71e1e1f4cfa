//! Explains individual combinations, for `resolve --explain` and the detail panel of HTML tables.

use cpcap_gardener::matching::{ImageAnswer, MachineGroup, VersionGroup};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::printer::MatchStatus;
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

    /// Returns indexes into `Matcher::versions`.
    pub(crate) fn versions(&self) -> &[usize] {
        &self.versions.versions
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

    /// Explains the compatibility result and the flavor selection.
    pub(crate) fn explain(&self, view: &MappedResult<'_>) -> Document {
        let mut out = Document::default();
        if self.group.usable {
            pairs::write_comparison(view, self.group, self.versions, UNABRIDGED, &mut out);
            let image = view.image_name(self.image.image);
            let default = &self.image.default;
            pairs::write_default(view, self.group, Some(image), default, 0, &mut out);
        } else {
            let text = format!("{} {}", MatchStatus::No.symbol(), pairs::UNUSABLE);
            out.paragraph(0, StyledText::new(text, MatchStatus::No.style()));
            pairs::write_comparison(view, self.group, self.versions, UNABRIDGED, &mut out);
        }
        out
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
