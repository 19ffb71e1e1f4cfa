//! Selects the profiles to edit.

use std::collections::{BTreeMap, HashSet};
use std::fmt;

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec};
use cpcap_analysis::uses::{EntryKey, EntryKind, may_list, sibling_versions};
use cpcap_analysis::{Snapshot, messages};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Sources};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::matching::{CapabilitySelector, NamePattern};

/// The input files.
#[derive(Clone, Copy, Debug)]
pub struct EditInputs<'s> {
    /// The file contents.
    pub sources: &'s Sources,
    /// The files that may contain the profile, followed by the context files.
    pub inputs: &'s [InputFile],
    /// The number of leading `inputs` that may contain the profile.
    pub asked: usize,
}

impl EditInputs<'_> {
    /// Whether a file may contain the profile.
    pub(crate) fn is_primary(&self, file: FileId) -> bool {
        let mut primary = self.inputs.iter().take(self.asked);
        primary.any(|input| input.file == file)
    }
}

/// Why a profile cannot be edited. Objects and entries are formatted for messages.
#[derive(Debug)]
pub enum EditError {
    NoProfile {
        kind: &'static str,
        name: Option<String>,
    },
    /// No profile lists the entry. `hint` starts with its own punctuation.
    Unlisted {
        kind: &'static str,
        entry: String,
        hint: String,
    },
    AlreadyListed {
        profile: String,
        entry: String,
        classification: Classification,
        /// Whether `preview` was requested.
        wants_preview: bool,
    },
    /// The version is neither in preview nor supported.
    NotPromotable {
        profile: String,
        entry: String,
        classification: String,
    },
    /// A promotion would ignore the option.
    OptionNeedsNewVersion {
        profile: String,
        entry: String,
        option: &'static str,
    },
    /// Only `providerConfig` lists the version to add.
    PartlyListed {
        profile: String,
        entry: String,
    },
    /// The profile, its parent or one of its children is not uniquely determined.
    Unresolved {
        reason: String,
    },
    /// The insertion would also change other values.
    Uneditable {
        profile: String,
    },
}

impl EditError {
    pub(crate) fn undecodable(item: &DecodedObject<'_>) -> Self {
        Self::Unresolved { reason: messages::describe_unreadable(item) }
    }
}

impl fmt::Display for EditError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoProfile { kind, name } => match name {
                Some(name) => write!(f, "no {kind} `{name}` found in the input"),
                None => write!(f, "no {kind} found in the input"),
            },
            Self::Unlisted { kind, entry, hint } => {
                write!(f, "no {kind} in the input lists {entry}{hint}")
            }
            Self::AlreadyListed { profile, entry, classification, wants_preview } => {
                let advice = match classification {
                    Classification::Preview if *wants_preview => "nothing to do",
                    _ if *wants_preview => "`add` does not demote a version, so edit it by hand",
                    Classification::Preview => "use --classification supported to promote it",
                    _ => "nothing to do",
                };
                write!(f, "{profile} already lists {entry} as {classification}; {advice}")
            }
            Self::NotPromotable { profile, entry, classification } => write!(
                f,
                "{profile} lists {entry} as {classification}; only a preview version can be \
                 promoted"
            ),
            Self::OptionNeedsNewVersion { profile, entry, option } => write!(
                f,
                "{profile} already lists {entry}, and {option} only applies to a new version; \
                 omit it"
            ),
            Self::PartlyListed { profile, entry } => write!(
                f,
                "`providerConfig` of {profile} already lists {entry}, but `spec.machineImages` \
                 does not; remove it from `providerConfig`, or add the version manually"
            ),
            Self::Unresolved { reason } => f.write_str(reason),
            Self::Uneditable { profile } => write!(
                f,
                "cannot edit {profile} without changing other values, as happens with a YAML \
                 anchor or an unusual layout; make the edit manually"
            ),
        }
    }
}

impl std::error::Error for EditError {}

/// Fails if a profile is unreadable, or if its file defines it several times.
pub(crate) fn require_editable<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Result<(), EditError> {
    if !item.is_editable() {
        return Err(EditError::undecodable(item));
    }
    match snapshot.input.unclear_with(item) {
        Some(copies) => Err(EditError::Unresolved {
            reason: messages::describe_duplicates(&copies, snapshot.sources),
        }),
        None => Ok(()),
    }
}

/// Fails if the controller of a ManagedCloudProfile would not apply an edit of `entry`.
pub(crate) fn require_unpaused(
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
) -> Result<(), EditError> {
    if item.source.pause.is_none() || entry.image.is_empty() {
        return Ok(());
    }
    let reason = format!(
        "{} has `machineImagesPaused`, so an edit of its images would not be applied; \
         end the pause first",
        messages::describe_object(item)
    );
    Err(EditError::Unresolved { reason })
}

/// A profile that an edit may apply to.
pub struct EditTarget {
    pub file: FileId,
    /// For a NamespacedCloudProfile, with its namespace.
    pub name: String,
    pub is_namespaced: bool,
    /// The names in the edited list, highest version first.
    pub entries: Vec<String>,
    /// The expiration dates of those entries that have one.
    pub expiration_dates: BTreeMap<String, Time>,
    /// Whether part of that list is unreadable.
    pub is_incomplete: bool,
}

impl EditTarget {
    /// Keeps only the machine types that a selector selects. Returns those of them that it selects
    /// only because they omit a capability.
    pub fn narrow(
        &mut self,
        selector: &CapabilitySelector,
        snapshot: &Snapshot<'_>,
    ) -> HashSet<String> {
        let mut items = snapshot.input.items.iter();
        let item = items.find(|item| {
            item.file == self.file && item.body.profile().is_some() && item.is_called(&self.name)
        });
        let Some(effective) = item.and_then(|item| snapshot.profile_for(item).ok()) else {
            self.entries.clear();
            return HashSet::new();
        };
        let profile = &effective.profile;
        let vocabulary = Vocabulary::new(&profile.machine_capabilities);
        let selected =
            profile.machine_types.iter().filter(|entry| selector.selects(entry, &vocabulary));
        let names: HashSet<&str> = selected.clone().map(|entry| *entry.name).collect();
        self.entries.retain(|name| names.contains(name.as_str()));
        let omitting = selected.filter(|entry| selector.relies_on_omission(entry));
        omitting.map(|entry| (*entry.name).to_owned()).collect()
    }

    /// Returns `entry` if the profile lists it, and otherwise the versions that it is a prefix of,
    /// or the machine types that it matches as a glob.
    pub fn matching_entries(&self, entry: EntryKey<'_>) -> Vec<&str> {
        let names = self.entries.iter().map(String::as_str);
        if let Some(exact) = names.clone().find(|name| *name == entry.name) {
            return vec![exact];
        }
        if entry.what == EntryKind::MachineType
            && let Ok(pattern) = NamePattern::new(entry.name)
        {
            return names.filter(|name| pattern.matches(name)).collect();
        }
        // A Kubernetes major version would match everything.
        let is_prefix = entry.what == EntryKind::ImageVersion
            || (entry.what == EntryKind::KubernetesVersion && entry.name.contains('.'));
        let prefix = format!("{}.", entry.name);
        names.filter(|name| is_prefix && name.starts_with(&prefix)).collect()
    }
}

/// Lists the selected profiles in `input`, with their entries of the same kind as `entry`.
pub fn list_edit_targets(
    input: &Landscape<'_>,
    entry: EntryKey<'_>,
    is_selected: &dyn Fn(&DecodedObject<'_>) -> bool,
) -> Vec<EditTarget> {
    let mut targets = Vec::new();
    for item in input.items.iter().filter(|item| is_selected(item)) {
        let Some(spec) = item.body.profile() else {
            continue;
        };
        let mut names: Vec<&str> = match entry.what {
            EntryKind::MachineType => {
                spec.machine_types.iter().map(|machine| *machine.name).collect()
            }
            _ => sibling_versions(spec, entry).map(|version| *version.version).collect(),
        };
        names.stable_sort_by(|left, right| Version::parse(right).cmp(&Version::parse(left)));
        let is_namespaced = !matches!(item.body, ObjectSpec::CloudProfile(_));
        let (_, namespace, name) = item.key();
        targets.push(EditTarget {
            file: item.file,
            name: if is_namespaced && !namespace.is_empty() {
                format!("{namespace}/{name}")
            } else {
                name.to_owned()
            },
            is_namespaced,
            entries: names.into_iter().map(str::to_owned).collect(),
            expiration_dates: sibling_versions(spec, entry)
                .filter_map(|version| Some(((*version.version).to_owned(), version.expiration()?)))
                .collect(),
            is_incomplete: may_list(item, entry),
        });
    }
    targets
}
