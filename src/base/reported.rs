//! The form in which findings pass through `lint`, the simulated API server and `check`.
//!
//! The released [`Finding`] cannot gain a field, so it is built from this type at the public entry points.

use std::borrow::Borrow;
use std::ops::{Deref, DerefMut};

use crate::base::finding::{Edit, Finding, Fix, Origin, Severity, Stage};
use crate::base::message::Message;
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Place};

/// A finding, with the short form of its message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reported {
    finding: Finding,
    /// `None` if the whole message is the summary.
    summary: Option<String>,
    /// Set if the finding says only that checks were skipped for lack of this.
    pub missing_input: Option<MissingInput>,
    /// The names of the entries that have the problem, if the rule groups them.
    pub members: Vec<String>,
    /// The edits that would remove the mistake. Unlike a fix, they may be a guess.
    pub repair: Option<Repair>,
    /// The name that an unresolved reference may mean. It becomes the fix only with evidence.
    pub candidate: Option<Box<NameCandidate>>,
    /// The rule and place under which stored suppressions and baselines may know the finding.
    pub former: Option<(&'static str, Place)>,
    /// A more general rule whose settings apply to the finding too.
    pub general_rule: Option<&'static str>,
    /// The place that identifies the finding in baselines and fingerprints, if it marks another one.
    pub identity: Option<Place>,
    /// The anchor with the values that it hides, as baselines of earlier releases have it.
    pub unmasked_anchor: Option<String>,
    /// The user's files whose settings apply to a finding in rendered text.
    pub origin_files: Vec<FileId>,
    /// Its position among the unfiltered findings of its run, if it can be compared with another run.
    pub ordinal: Option<usize>,
}

/// Edits that are only applied in memory, to see which findings follow from a mistake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Repair {
    pub file: FileId,
    pub edits: Vec<Edit>,
}

/// The defined name that is nearest to a reference. Either of the two can be the misspelled one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NameCandidate {
    pub written: String,
    /// The position of the reference.
    pub offset: u32,
    pub defined: String,
    /// Changes the reference to the defined name.
    pub fix: Fix,
}

/// What cpcap needs to run the checks that it skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MissingInput {
    /// The profile of a Shoot, or the parent of a NamespacedCloudProfile.
    Profile(ObjectKind, String),
    /// The output of a template.
    Rendering,
    /// The values of placeholders.
    Variables,
}

impl Reported {
    /// Creates a finding that a command reports itself. `code` takes the place of a rule name.
    pub(crate) fn without_rule(
        code: &'static str,
        severity: Severity,
        origin: Origin,
        place: Place,
        message: impl Into<Message>,
    ) -> Self {
        let Message { text, summary } = message.into();
        Self { summary, ..Finding::without_rule(code, severity, origin, place, text).into() }
    }

    /// The short form of the message, for the first line of a report.
    pub(crate) fn summary(&self) -> &str {
        self.summary.as_deref().unwrap_or(&self.finding.message)
    }

    /// The fix, or else the one that lacks evidence.
    pub(crate) fn proposed_fix(&self) -> Option<&Fix> {
        self.fix.as_ref().or(self.candidate.as_ref().map(|candidate| &candidate.fix))
    }

    /// The rules under which settings may know the finding. Usually each is the finding's own.
    pub(crate) fn list_rule_names(&self) -> [&'static str; 3] {
        let former = self.former.map_or(self.rule, |(rule, _)| rule);
        [self.rule, former, self.general_rule.unwrap_or(self.rule)]
    }

    /// Returns a copy of the message with its summary.
    pub(crate) fn to_message(&self) -> Message {
        Message { text: self.finding.message.clone(), summary: self.summary.clone() }
    }

    pub(crate) fn set_message(&mut self, message: impl Into<Message>) {
        Message { text: self.finding.message, summary: self.summary } = message.into();
    }

    pub(crate) fn with_message(mut self, message: impl Into<Message>) -> Self {
        self.set_message(message);
        self
    }

    /// Adds sentences to the message, but not to its summary.
    pub(crate) fn explain(&mut self, sentences: impl AsRef<str>) {
        self.set_message(self.to_message().explain(sentences));
    }

    /// Replaces fields of the finding, and keeps the summary.
    pub(crate) fn map(self, update: impl FnOnce(Finding) -> Finding) -> Self {
        Self { finding: update(self.finding), ..self }
    }

    /// See [`Finding::deferred`].
    pub(crate) fn deferred(self) -> Self {
        self.map(Finding::deferred)
    }

    /// See [`Finding::at_stage`].
    pub(crate) fn at_stage(self, stage: Stage) -> Self {
        self.map(|finding| finding.at_stage(stage))
    }

    pub(crate) fn into_finding(self) -> Finding {
        self.finding
    }
}

impl From<Finding> for Reported {
    fn from(finding: Finding) -> Self {
        Self {
            finding,
            summary: None,
            missing_input: None,
            members: Vec::new(),
            repair: None,
            candidate: None,
            former: None,
            general_rule: None,
            identity: None,
            unmasked_anchor: None,
            origin_files: Vec::new(),
            ordinal: None,
        }
    }
}

impl Deref for Reported {
    type Target = Finding;

    fn deref(&self) -> &Finding {
        &self.finding
    }
}

impl DerefMut for Reported {
    fn deref_mut(&mut self) -> &mut Finding {
        &mut self.finding
    }
}

impl Borrow<Finding> for Reported {
    fn borrow(&self) -> &Finding {
        &self.finding
    }
}

/// Drops the summaries, for a released type or function.
pub(crate) fn to_released(findings: Vec<Reported>) -> Vec<Finding> {
    findings.into_iter().map(Reported::into_finding).collect()
}

/// Makes the whole message of each finding its summary.
pub(crate) fn from_released(findings: &[Finding]) -> Vec<Reported> {
    findings.iter().cloned().map(Reported::from).collect()
}

/// Applies a step of the pipeline to the findings that a caller of the library passes in.
pub(crate) fn edit_released(findings: &mut [Finding], edit: impl FnOnce(&mut [Reported])) {
    let mut reported = from_released(findings);
    edit(&mut reported);
    for (finding, edited) in findings.iter_mut().zip(reported) {
        *finding = edited.finding;
    }
}

#[cfg(test)]
mod tests {
    use super::Reported;
    use crate::base::finding::{Finding, Origin, Severity};
    use crate::base::message::Message;
    use crate::base::source::{FileId, Place, Span};

    #[test]
    fn a_new_field_keeps_the_summary() {
        let place = Place { file: FileId(0), span: Span::at(0) };
        let message = Message::new("short").explain("Long");
        let mut finding =
            Reported::without_rule("a/b", Severity::Note, Origin::Input, place, message);
        finding.field = "spec.type".into();
        let finding = finding.map(|base| Finding { field: "spec.regions".into(), ..base });
        assert_eq!((finding.summary(), finding.message.as_str()), ("short", "short. Long"));
    }
}
