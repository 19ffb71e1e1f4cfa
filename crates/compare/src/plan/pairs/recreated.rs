//! Presents the edit of a create-only Shoot as an edit, although it is validated as a creation.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::config::Settings;
use cpcap_base::source::Sources;
use cpcap_gardener::shoot::unknown_extensions::find_unknown_extensions;

use crate::plan::fields::field_edits::list_value_edits;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::{ChangeState, ChangedObject, FieldEdit};

/// The old manifests of the edited create-only Shoots, by their new ones.
pub(crate) struct RecreatedShoots<'a>(HashMap<ObjectId<'a>, &'a DecodedObject<'a>>);

impl<'a> RecreatedShoots<'a> {
    /// `previous` are the create-only Shoots of the old revision.
    pub(crate) fn new(
        pairs: &[ObjectPair<'a>],
        previous: &'a [DecodedObject<'a>],
        sources: &Sources,
    ) -> Self {
        let mut by_key: HashMap<_, Vec<_>> = HashMap::new();
        for item in previous {
            by_key.entry(item.key()).or_default().push(item);
        }
        let added = pairs.iter().filter(|pair| pair.state == ChangeState::Added);
        let edited = added.filter_map(|pair| {
            let new = pair.new.filter(|new| new.is_create_only(sources))?;
            let candidates = by_key.get(&new.key())?;
            let old = candidates.iter().find(|old| old.source.place() == new.source.place());
            Some((new.object_id(), *old.or(candidates.first())?))
        });
        Self(edited.collect())
    }

    /// The old manifest of an edited create-only Shoot.
    pub(crate) fn previous(&self, new: &'a DecodedObject<'a>) -> Option<&'a DecodedObject<'a>> {
        self.0.get(&new.object_id()).copied()
    }

    /// The pairs whose change reaches a cluster by being applied.
    pub(crate) fn exclude_from(&self, pairs: &[ObjectPair<'a>]) -> Vec<ObjectPair<'a>> {
        let is_recreated = |new: &DecodedObject<'a>| self.0.contains_key(&new.object_id());
        let mut pairs = pairs.to_vec();
        pairs.retain(|pair| !pair.new.is_some_and(is_recreated));
        pairs
    }

    pub(crate) fn add_edits(&self, objects: &mut [ChangedObject<'a>], settings: &Settings) {
        for object in objects {
            if let Some(old) = self.0.get(&object.item.object_id()) {
                object.state = ChangeState::Changed;
                let unchecked = list_unchecked_sections(object.item, settings);
                let edits = list_value_edits(old, object.item).into_iter();
                // A new Shoot can have any valid setting, so only what was not validated is left.
                (object.unanalyzed, object.other_edits) = edits.partition(|edit| {
                    let is_unchecked = unchecked.iter().any(|section| overlaps(edit, section));
                    edit.values.new.is_some() && (is_unchecked || is_reference(edit))
                });
            }
        }
    }
}

/// Lists the names and configurations of extensions that cpcap has no rules for, by their paths in a report.
fn list_unchecked_sections(shoot: &DecodedObject<'_>, settings: &Settings) -> Vec<String> {
    let spec = shoot.cursor().field("spec");
    let provider = settings.provider_rules.of(*spec.field("provider").field("type").string());
    let extensions = find_unknown_extensions(spec, provider);
    let mut sections = Vec::new();
    for extension in extensions {
        sections.push(extension.type_path);
        sections.extend(extension.configs.into_iter().map(|(path, _)| path));
    }
    sections
}

/// Whether an edit names another object, which need not be in the input.
fn is_reference(edit: &FieldEdit) -> bool {
    let fields = edit.path.list_fields();
    ShootReference::ALL.iter().any(|reference| reference.list_fields().starts_with(&fields))
}

/// Whether an edit is within a section, or adds something that contains it.
fn overlaps(edit: &FieldEdit, section: &str) -> bool {
    edit.path.is_within(section) || edit.path.encloses(section)
}
