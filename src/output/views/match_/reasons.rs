//! Explains individual combinations, for the detail panel of HTML tables.

use crate::gardener::matching::{ImageAnswer, MachineGroup, VersionGroup};
use crate::output::views::match_::pen::{Mark, Pen};
use crate::output::views::match_::{Look, ProfileView, artifacts, pairs};
use crate::output::{Document, Span};

/// Disables wrapping and abbreviation.
const PEN: Pen = Pen {
    look: Look {
        color: false,
        width: usize::MAX / 2,
        expand: true,
        explain: false,
    },
};

/// A group of equivalent machine types with a group of equivalent versions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pair<'p, 'm, 'a, 't> {
    group: &'p MachineGroup<'m, 'a, 't>,
    image: &'p ImageAnswer<'m, 'a, 't>,
    versions: &'p VersionGroup,
}

/// Returns all combinations, ordered by machine type.
pub(crate) fn pairs<'p, 'm, 'a, 't>(
    profile: &'p ProfileView<'m, 'a, 't>,
) -> impl Iterator<Item = Pair<'p, 'm, 'a, 't>> {
    profile.answers.machines.iter().flat_map(|group| {
        group.images.iter().flat_map(move |image| {
            let pair = move |versions| Pair {
                group,
                image,
                versions,
            };
            image.groups.iter().map(pair)
        })
    })
}

impl Pair<'_, '_, '_, '_> {
    /// Returns indexes into `Matcher::machines`.
    pub fn machines(&self) -> &[usize] {
        &self.group.machines
    }

    /// Returns indexes into `Matcher::versions`.
    pub fn versions(&self) -> &[usize] {
        &self.versions.versions
    }

    /// Explains the compatibility result and the flavor selection.
    pub fn reasons(&self, profile: &ProfileView<'_, '_, '_>) -> Document {
        let mut out = Document::default();
        if self.group.usable {
            pairs::compared(profile, self.group, self.versions, PEN, &mut out);
            let image = *profile.matcher.profile().machine_images[self.image.image].name;
            let default = &self.image.default;
            pairs::sentence(profile, self.group, Some(image), default, 0, &mut out);
        } else {
            let text = format!("{} {}", Mark::No.symbol(), pairs::UNUSABLE);
            out.paragraph(0, Span::new(text, Mark::No.style()));
            pairs::compared(profile, self.group, self.versions, PEN, &mut out);
        }
        out
    }
}

/// Describes the artifact lookup for a machine type and a version in each group of regions.
pub(crate) fn placed<'m>(
    profile: &ProfileView<'m, '_, '_>,
    machine: usize,
    version: usize,
) -> Vec<(Vec<&'m str>, Mark, String)> {
    let answers = artifacts::of(profile, machine, version).into_iter();
    let placed = answers.map(|answer| {
        let (mark, text) = artifacts::said(profile, (machine, version), &answer);
        (answer.regions, mark, text)
    });
    placed.collect()
}
