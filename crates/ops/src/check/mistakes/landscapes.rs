//! Pairs each edited CloudProfile with its counterparts in the other landscapes.

use std::collections::HashSet;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec};
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::{FileId, Place, Sources, Span};

/// The manifests of one landscape. A file that did not change has the same ID in both revisions, and
/// a manifest has the same ID in the sources of every landscape.
pub struct LandscapeFiles<'a> {
    pub name: &'a str,
    pub sources: &'a Sources,
    pub old: &'a [InputFile],
    pub new: &'a [InputFile],
    pub settings: &'a Settings,
}

/// One revision of a CloudProfile.
#[derive(Clone, Copy)]
pub(super) struct ProfileManifest<'a> {
    pub item: &'a DecodedObject<'a>,
    pub spec: &'a CloudProfile<'a>,
}

/// A CloudProfile of one landscape.
#[derive(Clone, Copy)]
pub(super) struct LandscapeProfile<'a> {
    pub landscape: &'a str,
    pub settings: &'a Settings,
    pub new: ProfileManifest<'a>,
    /// `None` if the change adds the profile.
    pub old: Option<ProfileManifest<'a>>,
    pub is_edited: bool,
}

impl<'a> LandscapeFiles<'a> {
    /// The manifests among `inputs` that may have a CloudProfile. This saves parsing the Shoots.
    pub(super) fn list_profile_files(
        &self,
        inputs: &[InputFile],
        except: &[InputFile],
    ) -> Vec<InputFile> {
        let except: HashSet<FileId> = except.iter().map(|input| input.file).collect();
        let is_wanted = |input: &&InputFile| {
            let source = self.sources.get(input.file);
            !except.contains(&input.file)
                && !source.is_stored()
                && source.text().contains("machineTypes")
        };
        inputs.iter().filter(is_wanted).copied().collect()
    }

    /// `old` has only the files that the change edits or removes.
    pub(super) fn pair_revisions(
        &self,
        old: &'a Landscape<'a>,
        new: &'a Landscape<'a>,
    ) -> Vec<LandscapeProfile<'a>> {
        let pair = |new: ProfileManifest<'a>| {
            let is_edited = self.old.iter().all(|input| input.file != new.item.file);
            let old = if is_edited {
                list_profiles(old).find(|old| old.name() == new.name())
            } else {
                Some(new)
            };
            LandscapeProfile { landscape: self.name, settings: self.settings, new, old, is_edited }
        };
        list_profiles(new).map(pair).collect()
    }
}

fn list_profiles<'a>(landscape: &'a Landscape<'a>) -> impl Iterator<Item = ProfileManifest<'a>> {
    landscape.items.iter().filter_map(|item| match &item.body {
        ObjectSpec::CloudProfile(spec) if item.document.readable() => {
            Some(ProfileManifest { item, spec })
        }
        _ => None,
    })
}

impl<'a> ProfileManifest<'a> {
    fn name(self) -> &'a str {
        *self.item.object.meta.name
    }

    pub(super) fn place(self, span: Span) -> Place {
        let file = self.item.file;
        Place { file, span }
    }
}

impl LandscapeProfile<'_> {
    /// The profile of the same type and name. The name may differ if both landscapes have only one
    /// profile of the type.
    pub(super) fn find_counterpart(&self, siblings: &[Self], candidates: &[Self]) -> Option<Self> {
        let has_type =
            |other: &&Self| *other.new.spec.provider_type == *self.new.spec.provider_type;
        let candidates: Vec<_> = candidates.iter().filter(has_type).copied().collect();
        match candidates[..] {
            [only] if siblings.iter().filter(has_type).count() == 1 => Some(only),
            _ => candidates.into_iter().find(|other| other.new.name() == self.new.name()),
        }
    }
}
