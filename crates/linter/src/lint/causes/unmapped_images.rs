//! Finds the worker pools that fail because of a provider image that their profile is rejected for.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::{FieldPath, element};
use cpcap_gardener::capability::ARCHITECTURE;

use super::invalidation::{find_empty_list, find_machine_type, find_marked_path, find_pool};
use crate::lint::relative_path;
use crate::rules::provider::unmapped_flavor;
use crate::rules::shoot::no_artifact;
use crate::rules::{Invalidation, find_invalidation};

/// An image, one of its versions, or one architecture of a version.
pub(super) struct ImageEntry<'a> {
    image: &'a str,
    version: Option<&'a str>,
    architecture: Option<String>,
}

impl<'a> ImageEntry<'a> {
    /// Returns the entry that `providerConfig` lacks according to an error.
    pub(super) fn find_unmapped(error: &Finding, profile: &'a DecodedObject<'a>) -> Option<Self> {
        if let Some(list) =
            find_empty_list(error, profile).filter(|list| list.last_name() == "regions")
        {
            return Self::read(profile, &list);
        }
        let is_flavor = error.rule == unmapped_flavor::RULE.name;
        if !is_flavor && find_invalidation(error.rule) != Invalidation::UnmappedName {
            return None;
        }
        let mut entry = Self::read(profile, &find_marked_path(error, profile))?;
        if is_flavor && entry.architecture.is_none() {
            entry.architecture.clone_from(&error.value);
        }
        Some(entry)
    }

    /// Returns the entry for which a pool finds no provider image. The version may be a default, so
    /// it is read where the finding labels it in a profile.
    pub(super) fn find_requested(
        finding: &Finding,
        lineage: &[&'a DecodedObject<'a>],
    ) -> Option<Self> {
        if finding.rule != no_artifact::RULE.name {
            return None;
        }
        let (shoot, profiles) = lineage.split_last()?;
        let label = finding.related.first()?.place;
        let profile = profiles.iter().find(|profile| {
            let span = profile.document.tree.span(profile.object.node);
            profile.file == label.file && span.contains(label.span)
        })?;
        let path = relative_path(&FieldPath::at(&profile.document.tree, label.span.start), profile);
        let machine = find_machine_type(find_pool(finding, shoot)?, profiles);
        let architecture = machine.and_then(read_architecture);
        Some(Self { architecture, ..Self::read(profile, &path)? })
    }

    pub(super) fn includes(&self, requested: &Self) -> bool {
        let architecture = requested.architecture.as_deref().unwrap_or("amd64");
        self.image == requested.image
            && self.version.is_none_or(|version| Some(version) == requested.version)
            && self.architecture.as_ref().is_none_or(|unmapped| unmapped == architecture)
    }

    fn read(profile: &'a DecodedObject<'a>, path: &FieldPath) -> Option<Self> {
        let mut steps = path.after(["spec"])?;
        let mut cursor = profile.cursor().field("spec");
        if let Some(below) = path.after(["spec", "providerConfig"]) {
            steps = below;
            cursor = cursor.field("providerConfig");
        }
        let [image, version, flavor] =
            ["machineImages", "versions", "capabilityFlavors"].map(|list| {
                let (index, below) = element(steps, list)?;
                cursor = *cursor.field(list).list(|entry| entry).get(index)?;
                steps = below;
                Some(cursor)
            });
        Some(Self {
            image: *image?.field("name").string(),
            version: version.map(|version| *version.field("version").string()),
            architecture: flavor.and_then(|flavor| {
                read_capability(flavor).or_else(|| read_capability(flavor.field("capabilities")))
            }),
        })
    }
}

fn read_architecture(machine_type: Cursor<'_>) -> Option<String> {
    match *machine_type.field(ARCHITECTURE).string() {
        "" => read_capability(machine_type.field("capabilities")),
        architecture => Some(architecture.to_owned()),
    }
}

fn read_capability(capabilities: Cursor<'_>) -> Option<String> {
    let values = capabilities.field(ARCHITECTURE).list(|value| *value.string());
    values.first().map(|value| (*value).to_owned())
}
