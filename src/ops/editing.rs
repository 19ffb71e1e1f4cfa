//! Shared by the editing commands: selects the profiles to edit, and validates an edit.

use std::collections::BTreeMap;

use crate::analysis::Manifests;
use crate::analysis::landscape::{DecodedObject, InputFile, ObjectSpec, ParsedFile, parse_files};
use crate::analysis::uses::{EntryKey, EntryKind, may_list, sibling_versions};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::source::{FileId, Sources};
use crate::check::apply::rejections_caused_by;
use crate::ops::assessment::{Assessment, ExitPolicy, LandscapePolicy};
use crate::ops::diff::{Revisions, compare};

/// A CloudProfile that an edit may apply to.
pub(crate) struct EditTarget {
    pub file: FileId,
    pub name: String,
    /// The names in the edited list, highest version first.
    pub entries: Vec<String>,
    /// The expiration dates of those entries that have one.
    pub expiration_dates: BTreeMap<String, Time>,
    /// Whether part of that list is unreadable.
    pub is_incomplete: bool,
}

impl EditTarget {
    /// Returns `entry` if the profile lists it, and otherwise the versions that it is a prefix of.
    pub(crate) fn matching(&self, entry: EntryKey<'_>) -> Vec<&str> {
        let names = self.entries.iter().map(String::as_str);
        if let Some(exact) = names.clone().find(|name| *name == entry.name) {
            return vec![exact];
        }
        // A Kubernetes major version would match everything.
        let is_prefix = entry.what == EntryKind::ImageVersion
            || (entry.what == EntryKind::KubernetesVersion && entry.name.contains('.'));
        let prefix = format!("{}.", entry.name);
        names
            .filter(|name| is_prefix && name.starts_with(&prefix))
            .collect()
    }
}

/// Lists the selected CloudProfiles in `inputs`, with their entries of the same kind as `entry`.
pub(crate) fn edit_targets(
    sources: &Sources,
    inputs: &[InputFile],
    entry: EntryKey<'_>,
    is_selected: &dyn Fn(&DecodedObject<'_>) -> bool,
) -> Vec<EditTarget> {
    let files = parse_files(sources, inputs);
    let manifests = Manifests::new(&files, &[]);
    let mut targets = Vec::new();
    for item in manifests
        .input
        .items
        .iter()
        .filter(|item| is_selected(item))
    {
        let ObjectSpec::CloudProfile(spec) = &item.body else {
            continue;
        };
        let mut names: Vec<&str> = match entry.what {
            EntryKind::MachineType => spec
                .machine_types
                .iter()
                .map(|machine| *machine.name)
                .collect(),
            _ => sibling_versions(spec, entry)
                .map(|version| *version.version)
                .collect(),
        };
        names.sort_unstable_by(|left, right| Version::parse(right).cmp(&Version::parse(left)));
        targets.push(EditTarget {
            file: item.file,
            name: (*item.object.meta.name).to_owned(),
            entries: names.into_iter().map(str::to_owned).collect(),
            expiration_dates: sibling_versions(spec, entry)
                .filter_map(|version| {
                    Some(((*version.version).to_owned(), expiration_date(version)?))
                })
                .collect(),
            is_incomplete: may_list(item, entry),
        });
    }
    targets
}

/// The date at which a version expires.
pub(super) fn expiration_date(version: &ExpirableVersion<'_>) -> Option<Time> {
    let mut transitions = version.transitions().into_iter();
    transitions
        .find(|(_, to)| *to == Classification::Expired)
        .map(|(date, _)| date)
}

/// The original files, together with edited copies of some of them.
pub(crate) struct EditedFiles {
    pub sources: Sources,
    /// The edited copies, by the ID of their original.
    pub copies: BTreeMap<FileId, InputFile>,
}

impl EditedFiles {
    pub(crate) fn new<'t>(
        original: &Sources,
        texts: impl IntoIterator<Item = (FileId, &'t str)>,
    ) -> Self {
        let (mut sources, mut copies) = (original.clone(), BTreeMap::new());
        for (id, text) in texts {
            let file = sources.add(original.get(id).with_text(text));
            copies.insert(id, InputFile { file, fault: None });
        }
        Self { sources, copies }
    }

    /// Parses the edited copies.
    pub(crate) fn parse(&self) -> Vec<ParsedFile<'_>> {
        parse_files(
            &self.sources,
            &self.copies.values().copied().collect::<Vec<_>>(),
        )
    }

    /// Returns the errors that applying the edit to the deployed `files` causes, in any object.
    pub(crate) fn new_errors(&self, files: &[ParsedFile<'_>], settings: &Settings) -> Vec<Finding> {
        let edited = self.parse();
        rejections_caused_by(
            &self.sources,
            files,
            &edited.iter().collect::<Vec<_>>(),
            |file| self.copies.contains_key(&file),
            settings,
        )
    }

    /// Formats errors, with the location of those outside the edited files.
    pub(crate) fn describe(&self, errors: &[Finding]) -> Vec<String> {
        let describe = |error: &Finding| {
            if self
                .copies
                .values()
                .any(|copy| copy.file == error.place.file)
            {
                error.field_and_message()
            } else {
                format!(
                    "{}: {}",
                    self.sources.place_of(error.place),
                    error.field_and_message()
                )
            }
        };
        errors.iter().map(describe).collect()
    }

    /// Assesses the edit of `inputs`. Without a `policy`, the default one applies.
    pub(crate) fn assess<T>(
        &self,
        inputs: &[InputFile],
        policy: Option<LandscapePolicy<'_>>,
        settings: &Settings,
        consume: impl FnOnce(&Assessment<'_>) -> T,
    ) -> T {
        let policy = policy.unwrap_or_else(|| LandscapePolicy::new(None, None, settings.now));
        compare(self.revisions(inputs), settings, |comparison| {
            consume(&Assessment::new(comparison, policy, ExitPolicy::Edit))
        })
    }

    fn revisions(&self, inputs: &[InputFile]) -> Revisions<'_> {
        let (old, context): (Vec<InputFile>, Vec<InputFile>) = inputs
            .iter()
            .partition(|input| self.copies.contains_key(&input.file));
        Revisions {
            sources: &self.sources,
            old: parse_files(&self.sources, &old),
            new: self.parse(),
            context: parse_files(&self.sources, &context),
            are_files: false,
            asked: None,
        }
    }
}
