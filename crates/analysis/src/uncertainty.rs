//! The reasons why cpcap cannot determine an answer from its input.

use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Place;

use crate::landscape::duplicates::DuplicateObjects;
use crate::landscape::{DecodedObject, Landscape, OtherKind, ParsedFile};
use crate::resolution::ambiguity::Tie;
use crate::resolution::prepared::UnresolvedShoot;

/// Why an answer is unknown or may be incomplete.
#[derive(Clone, Debug)]
pub enum Uncertainty<'a> {
    /// A document cannot be parsed, so it may contain any object.
    UnreadableDocument(Place),
    /// Two manifests have no `---` between them, so kubectl reads only one.
    MissingSeparator {
        /// The start of the second manifest.
        place: Place,
        /// Whether the second manifest is ignored. Otherwise it overwrites the first.
        ignores_second: bool,
    },
    /// A document may be a Shoot or a profile with a mistake in `apiVersion` or `kind`.
    UnknownKind(Place),
    /// A field that the answer depends on is malformed, templated or missing.
    UnreadableField(&'a DecodedObject<'a>, FieldPath),
    /// A file defines an object several times, and any of the definitions may take effect.
    DuplicateObject(DuplicateObjects),
    /// The profile of this Shoot, or the parent of this NamespacedCloudProfile, is not in the input.
    MissingProfile(&'a DecodedObject<'a>),
    /// A reference matches several different profiles equally well.
    AmbiguousProfile(&'a Tie<'a>),
    /// This Shoot omits a version or gives only a prefix, so the stored version is unknown.
    PartialVersion(&'a DecodedObject<'a>),
    /// The input has no Shoots from this profile's landscape, so any entry may be in use.
    NoShoots(&'a DecodedObject<'a>),
}

impl Uncertainty<'_> {
    /// Whether whole objects may be missing from the analysis.
    #[must_use]
    pub fn hides_objects(&self) -> bool {
        matches!(
            self,
            Self::UnreadableDocument(_) | Self::MissingSeparator { .. } | Self::UnknownKind(_)
        )
    }

    /// The location of the problem, or of the first object involved.
    #[must_use]
    pub fn place(&self) -> Option<Place> {
        match self {
            Self::UnreadableDocument(place)
            | Self::MissingSeparator { place, .. }
            | Self::UnknownKind(place) => Some(*place),
            Self::UnreadableField(object, _)
            | Self::MissingProfile(object)
            | Self::PartialVersion(object)
            | Self::NoShoots(object) => Some(object.name_at()),
            Self::DuplicateObject(copies) => copies.places.first().copied(),
            Self::AmbiguousProfile(tie) => tie.profiles.first().map(|profile| profile.name_at()),
        }
    }
}

impl<'a> From<UnresolvedShoot<'a>> for Uncertainty<'a> {
    fn from(reason: UnresolvedShoot<'a>) -> Self {
        match reason {
            UnresolvedShoot::Unread(object, path) => Self::UnreadableField(object, path),
            UnresolvedShoot::NoParent(orphan) => Self::MissingProfile(orphan.item),
            UnresolvedShoot::NoProfile(shoot) => Self::MissingProfile(shoot),
            UnresolvedShoot::Tied(tie) => Self::AmbiguousProfile(tie),
        }
    }
}

impl Landscape<'_> {
    /// The problems that leave it unclear which objects the files contain.
    #[must_use]
    #[doc(hidden)]
    pub fn input_problems(&self) -> Vec<Uncertainty<'static>> {
        let mut problems = Vec::new();
        for file in self.files() {
            problems.append(&mut file.syntax_problems());
        }
        for other in &self.others {
            let span = match &other.what {
                OtherKind::Unknown(unknown) => unknown.api_version.span,
                OtherKind::Foreign(foreign) => foreign.at,
                OtherKind::List(_) => continue,
            };
            if other.document.readable() && other.may_be_ours() {
                let file = other.file;
                problems.push(Uncertainty::UnknownKind(Place { file, span }));
            }
        }
        problems.extend(self.unclear().into_iter().map(Uncertainty::DuplicateObject));
        problems
    }
}

impl ParsedFile<'_> {
    /// The unparsable documents and missing separators in this file.
    #[must_use]
    #[doc(hidden)]
    pub fn syntax_problems(&self) -> Vec<Uncertainty<'static>> {
        let mut problems = Vec::new();
        let place = |span| Place { file: self.file, span };
        for document in &self.documents {
            if let Some(error) = document.problems.iter().find(|problem| problem.kind.rejects()) {
                problems.push(Uncertainty::UnreadableDocument(place(error.span)));
            } else if self.is_broken_template(document) {
                problems.push(Uncertainty::UnreadableDocument(place(document.span)));
            }
            if let Some(separator) = self.lost_manifest(document) {
                problems.push(Uncertainty::MissingSeparator {
                    place: place(separator.key),
                    ignores_second: separator.is_second,
                });
            }
        }
        problems
    }
}
