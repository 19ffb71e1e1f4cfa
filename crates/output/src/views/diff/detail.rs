//! The additional lines of an entry, such as `help: …`.

use super::EntryLocation;

#[derive(Clone, Debug, Default)]
pub struct EntryDetail {
    pub label: Option<DetailLabel>,
    pub text: String,
    pub location: Option<EntryLocation>,
    /// Whether it says no more than the entry for the edit at its location.
    pub restates_edit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetailLabel {
    Accepted,
    Affects,
    Also,
    Cause,
    Change,
    Changed,
    ComparedWith,
    Effect,
    Help,
    MachineTypes,
    NotChecked,
    Note,
    Overrides,
    Projects,
    Reason,
    Regions,
    Repair,
    Risk,
    Rule,
    Surge,
    Wakes,
    Warnings,
    When,
    WorkerPools,
}

impl DetailLabel {
    fn as_str(self) -> &'static str {
        match self {
            Self::Accepted => "accepted",
            Self::Affects => "affects",
            Self::Also => "also",
            Self::Cause => "cause",
            Self::Change => "change",
            Self::Changed => "changed",
            Self::ComparedWith => "compared with",
            Self::Effect => "effect",
            Self::Help => "help",
            Self::MachineTypes => "machine types",
            Self::NotChecked => "not checked",
            Self::Note => "note",
            Self::Overrides => "overrides",
            Self::Projects => "projects",
            Self::Reason => "reason",
            Self::Regions => "regions",
            Self::Repair => "repair",
            Self::Risk => "risk",
            Self::Rule => "rule",
            Self::Surge => "surge",
            Self::Wakes => "wakes",
            Self::Warnings => "warnings",
            Self::When => "when",
            Self::WorkerPools => "worker pools",
        }
    }

    /// Whether the line is about the whole entry, and stays at its end.
    pub(super) fn is_closing(self) -> bool {
        matches!(self, Self::Affects | Self::Help | Self::Rule | Self::Risk | Self::Accepted)
    }
}

impl From<String> for EntryDetail {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl EntryDetail {
    pub(super) fn new(label: DetailLabel, text: String) -> Self {
        Self { label: Some(label), ..Self::from(text) }
    }

    pub(crate) fn line(&self) -> String {
        let text = &self.text;
        match (self.label.map(DetailLabel::as_str), &self.location) {
            (None, None) => text.clone(),
            (None, Some(location)) => format!("{location}: {text}"),
            (Some(label), None) => format!("{label}: {text}"),
            (Some(label), Some(location)) => format!("{label}: {text} ({location})"),
        }
    }
}
