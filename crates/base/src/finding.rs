//! Findings as plain data. `linter::rules` produces them and `output::findings` prints them. Their
//! fields are described in `docs/reference/output-formats.md`.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use crate::coverage::UNRENDERED;
use crate::message::Message;
use crate::model::object::ObjectKind;
use crate::model::object::{list_item_path, qualified_name};
use crate::model::path::FieldPath;
use crate::source::FileId;
use crate::source::{Place, Sources, Span};

/// The severity of a finding. The highest severity determines the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Informational and often intentional. Hidden by default.
    Note,
    /// Accepted today, but likely to cause a problem.
    Warning,
    /// Rejected by the API server, or breaks dependent objects.
    Error,
}

/// The component that reports a problem (`docs/reference/output-formats.md`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Origin {
    /// The API server's strict decoding.
    Decode,
    /// The API server's validation of the object alone.
    Static,
    /// The API server's validation against other objects, including the stored version.
    Admission,
    /// The webhook of the provider extension.
    Provider,
    /// Gardener's documentation forbids it, but the API server accepts it.
    Documented,
    /// cpcap's analysis of flavor selection.
    Selection,
    /// cpcap's advice on profile design.
    Design,
    /// cpcap's analysis of expiration dates and lifecycles.
    Time,
    /// cpcap's size checks.
    Size,
    /// cpcap's analysis of a change.
    Change,
    /// kubectl or cpcap, before a request is sent.
    Input,
}

/// The stage at which a request is rejected, in the API server's order
/// (`docs/gardener/README.md#admission-stages`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// The API server's strict decoding.
    Decoding,
    /// Mutating webhooks and Gardener's mutating admission plugins.
    Mutation,
    /// The API server's validation of the object alone, or of an update against the stored one.
    Validation,
    /// The API server's validation against other objects.
    Admission,
    /// The provider extension's validating webhook.
    Extension,
}

/// The type of an API server field error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ErrorType {
    /// A required value is missing.
    Required,
    /// A value that is malformed or contradicts another.
    Invalid,
    /// A value that is not one of the supported values.
    NotSupported,
    /// A value that must be unique is repeated.
    Duplicate,
    /// A field that must not be set.
    Forbidden,
    /// A value that exceeds its size limit.
    TooLong,
    /// A reference to an object or entry that does not exist.
    NotFound,
    /// A value of the wrong type.
    TypeInvalid,
    /// A list with too many entries.
    TooMany,
    /// A value that makes the API server's validation itself fail.
    Internal,
}

/// A labelled source location that explains a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The bytes that the label points at.
    pub place: Place,
    /// Describes the location, such as "first defined here".
    pub text: String,
}

/// One replacement of bytes in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// The bytes to replace; an empty span inserts.
    pub span: Span,
    /// The replacement text; empty for a deletion.
    pub text: String,
}

impl Edit {
    #[doc(hidden)]
    pub fn new(span: Span, text: impl Into<String>) -> Self {
        Self { span, text: text.into() }
    }

    #[doc(hidden)]
    pub fn deletion(span: Span) -> Self {
        Self::new(span, "")
    }
}

/// An automatic fix for a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    /// The effect of the fix, as an imperative.
    pub title: String,
    /// Whether the fix preserves the intended meaning.
    pub safe: bool,
    /// The edits, in the finding's own file.
    pub edits: Vec<Edit>,
}

/// Which object a finding is about.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct Subject {
    #[serde(skip)]
    #[doc(hidden)]
    pub id: SubjectId,
    /// Position of the document in the file, from 0.
    pub document: usize,
    /// The object's kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// The object's namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    /// The object's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// Subjects are compared by what they show.
impl Ord for Subject {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}

impl PartialOrd for Subject {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Subject {}

impl Hash for Subject {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

/// Identifies the object of a finding. Equal subjects can belong to different objects, and a finding
/// can point into another object's file. The order depends on thread scheduling.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SubjectId(usize);

/// Each default is a new ID.
impl Default for SubjectId {
    fn default() -> Self {
        static NEXT: AtomicUsize = AtomicUsize::new(0);
        Self(NEXT.fetch_add(1, Relaxed))
    }
}

impl Subject {
    fn key(&self) -> (usize, [Option<&str>; 3]) {
        (self.document, [&self.kind, &self.namespace, &self.name].map(Option::as_deref))
    }

    /// The object's kind, or an empty string if unknown.
    #[must_use]
    pub fn kind(&self) -> &str {
        self.kind.as_deref().unwrap_or_default()
    }

    /// `garden-x/name`, or `name` without a namespace.
    #[must_use]
    pub fn qualified(&self) -> String {
        qualified_name(
            self.namespace.as_deref().unwrap_or_default(),
            self.name.as_deref().unwrap_or_default(),
        )
    }

    /// `Shoot garden-x/name`.
    #[doc(hidden)]
    pub fn kind_and_name(&self) -> String {
        format!("{} {}", self.kind(), self.qualified())
    }
}

/// The finding that probably causes another finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingCause {
    /// The object of the cause, if it is a different object.
    pub subject: Option<Arc<Subject>>,
    /// The rule of the other finding.
    pub rule: &'static str,
    /// The path of the other finding.
    pub field: FieldPath,
    /// The location of the other finding.
    pub place: Place,
}

/// Identifies a finding as the cause of others.
pub type CauseKey<'f> = (&'static str, &'f FieldPath, Place);

impl FindingCause {
    /// Refers to `cause` from `consequence`.
    #[doc(hidden)]
    pub fn new(cause: &Finding, consequence: &Finding) -> Self {
        // A syntax error is about the document of its consequences, and names no object.
        let is_same_object = cause.subject_id() == consequence.subject_id()
            || cause.subject.kind.is_none() && cause.place.file == consequence.place.file;
        Self {
            subject: (!is_same_object).then(|| Arc::clone(&cause.subject)),
            rule: cause.rule,
            field: cause.field.clone(),
            place: cause.place,
        }
    }

    #[doc(hidden)]
    pub fn key(&self) -> CauseKey<'_> {
        (self.rule, &self.field, self.place)
    }
}

/// The message suffix for errors that the API server reports only once earlier errors are fixed.
const DEFERRED_SUFFIX: &str =
    " (the API server reports this only after the other errors are fixed)";

/// A problem or observation about a manifest.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// The name of the rule, as `group/name`.
    pub rule: &'static str,
    /// The effective severity, after configured overrides.
    pub severity: Severity,
    /// The source of the check. Only API server errors have an `error_type`.
    pub origin: Origin,
    /// The stage at which the API server rejects the object, if it does.
    pub stage: Option<Stage>,
    /// The object that the finding is about.
    pub subject: Arc<Subject>,
    /// The source location. For a missing field, this is the nearest enclosing key.
    pub place: Place,
    /// The field path as the API server prints it; empty for syntax problems.
    pub field: FieldPath,
    /// The type of the field error, if the server would report one.
    pub error_type: Option<ErrorType>,
    /// The value that is wrong, as the server prints it.
    pub value: Option<String>,
    /// The problem and its consequence. Use [`Finding::display_message`] for display.
    pub message: String,
    /// Advice for the author, as an imperative.
    pub help: Option<String>,
    /// Other locations that explain the finding.
    pub related: Vec<Label>,
    /// The automatic fix, if the rule has one.
    pub fix: Option<Fix>,
    /// The intended path of a misspelt field. Other rules do not report that field as missing.
    pub meant: Option<FieldPath>,
    /// Identifies the location by keys, list item names and value, so that it survives moved lines.
    /// Set once all findings are known.
    pub anchor: String,
    /// The fields that the finding depends on. It is dropped if one of them is unreadable or
    /// misspelt.
    pub needs: Vec<FieldPath>,
    /// The finding is a consequence of another at the same location, and is sorted after it.
    pub follows: bool,
    /// The finding concerns a merged profile and is caused only by the parent.
    pub inherited: bool,
    /// The finding that this one follows from, which may be about another object. Set once all findings are known.
    pub cause: Option<FindingCause>,
    /// The API server reports this error only once the errors of earlier stages are fixed.
    pub afterwards: bool,
    /// The short form of the message. `None` if that is the whole message.
    #[doc(hidden)]
    pub summary: Option<String>,
    /// Set if the finding says only that checks were skipped for lack of this.
    #[doc(hidden)]
    pub missing_input: Option<MissingInput>,
    /// The names of the entries that have the problem, if the rule groups them.
    #[doc(hidden)]
    pub members: Vec<String>,
    /// The edits that would remove the mistake. Unlike a fix, they may be a guess.
    #[doc(hidden)]
    pub repair: Option<Repair>,
    /// The name that an unresolved reference may mean. It becomes the fix only with evidence.
    #[doc(hidden)]
    pub candidate: Option<Box<NameCandidate>>,
    /// The rule and place under which stored suppressions and baselines may know the finding.
    #[doc(hidden)]
    pub former: Option<(&'static str, Place)>,
    /// A more general rule whose settings apply to the finding too.
    #[doc(hidden)]
    pub general_rule: Option<&'static str>,
    /// The place that identifies the finding in baselines and fingerprints, if it marks another one.
    #[doc(hidden)]
    pub identity: Option<Place>,
    /// The anchor with the values that it hides, as a stored baseline may have it.
    #[doc(hidden)]
    pub unmasked_anchor: Option<String>,
    /// The user's files whose settings apply to a finding in rendered text.
    #[doc(hidden)]
    pub origin_files: Vec<FileId>,
    /// Its position among the unfiltered findings of its run, if it can be compared with another run.
    #[doc(hidden)]
    pub ordinal: Option<usize>,
}

/// Edits that are only applied in memory, to see which findings follow from a mistake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub file: FileId,
    pub edits: Vec<Edit>,
}

/// The defined name that is nearest to a reference. Either of the two can be the misspelled one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameCandidate {
    pub written: String,
    /// The position of the reference.
    pub offset: u32,
    pub defined: String,
    /// Changes the reference to the defined name.
    pub fix: Fix,
}

/// What cpcap needs to run the checks that it skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MissingInput {
    /// The profile of a Shoot, or the parent of a NamespacedCloudProfile.
    Profile(ObjectKind, String),
    /// The output of a template.
    Rendering,
    /// The values of placeholders.
    Variables,
}

impl Finding {
    #[doc(hidden)]
    pub fn subject_id(&self) -> SubjectId {
        self.subject.id
    }

    #[doc(hidden)]
    pub fn key(&self) -> CauseKey<'_> {
        (self.rule, &self.field, self.place)
    }

    /// Creates the error at the line because of which a renderer fails.
    #[doc(hidden)]
    pub fn for_failed_render(place: Place, message: &str, help: String) -> Self {
        let finding =
            Self::without_rule(UNRENDERED.name, Severity::Error, Origin::Input, place, message);
        Self { help: Some(help), ..finding }
    }

    /// Creates a finding that a command reports itself. `code` takes the place of a rule name.
    #[doc(hidden)]
    pub fn without_rule(
        code: &'static str,
        severity: Severity,
        origin: Origin,
        place: Place,
        message: impl Into<Message>,
    ) -> Self {
        let Message { text, summary } = message.into();
        Self {
            rule: code,
            severity,
            origin,
            stage: None,
            subject: Arc::default(),
            place,
            field: FieldPath::ROOT,
            error_type: None,
            value: None,
            message: text,
            help: None,
            related: Vec::new(),
            fix: None,
            meant: None,
            anchor: String::new(),
            needs: Vec::new(),
            follows: false,
            inherited: false,
            cause: None,
            afterwards: false,
            summary,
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

    /// The short form of the message, for the first line of a report.
    #[doc(hidden)]
    pub fn summary(&self) -> &str {
        self.summary.as_deref().unwrap_or(&self.message)
    }

    /// The fix, or else the one that lacks evidence.
    #[doc(hidden)]
    pub fn proposed_fix(&self) -> Option<&Fix> {
        self.fix.as_ref().or(self.candidate.as_ref().map(|candidate| &candidate.fix))
    }

    /// The rules under which settings may know the finding. Usually each is the finding's own.
    pub(crate) fn list_rule_names(&self) -> [&'static str; 3] {
        let former = self.former.map_or(self.rule, |(rule, _)| rule);
        [self.rule, former, self.general_rule.unwrap_or(self.rule)]
    }

    /// Returns a copy of the message with its summary.
    #[doc(hidden)]
    pub fn to_message(&self) -> Message {
        Message { text: self.message.clone(), summary: self.summary.clone() }
    }

    #[doc(hidden)]
    pub fn set_message(&mut self, message: impl Into<Message>) {
        Message { text: self.message, summary: self.summary } = message.into();
    }

    /// Calls `edit` with each text that may quote a value.
    #[doc(hidden)]
    pub fn edit_texts(&mut self, edit: &dyn Fn(&mut String)) {
        edit(&mut self.message);
        self.summary.iter_mut().chain(&mut self.help).chain(&mut self.value).for_each(edit);
        self.related.iter_mut().for_each(|label| edit(&mut label.text));
        self.fix.iter_mut().for_each(|fix| edit(&mut fix.title));
    }

    #[doc(hidden)]
    pub fn with_message(mut self, message: impl Into<Message>) -> Self {
        self.set_message(message);
        self
    }

    /// Adds sentences to the message, but not to its summary.
    #[doc(hidden)]
    pub fn explain(&mut self, sentences: impl AsRef<str>) {
        self.set_message(self.to_message().explain(sentences));
    }

    /// Marks the finding as reported only once earlier errors are fixed.
    #[must_use]
    pub fn deferred(mut self) -> Self {
        self.afterwards = true;
        self
    }

    /// Overrides the stage that the rule declares.
    #[must_use]
    pub fn at_stage(mut self, stage: Stage) -> Self {
        self.stage = Some(stage);
        self
    }

    /// The message prefix, such as `spec.type: `. Empty if the finding has no field.
    #[must_use]
    pub fn lead(&self) -> String {
        if self.field.is_root() { String::new() } else { format!("{}: ", self.field) }
    }

    /// Like [`Self::lead`], but without the position of the object in a List.
    #[doc(hidden)]
    pub fn relative_prefix(&self) -> String {
        match self.field.below(&list_item_path(&self.field)) {
            Some(steps) if self.subject.name.is_some() && steps.is_empty() => String::new(),
            Some(steps) if self.subject.name.is_some() => format!("{}: ", FieldPath::of(steps)),
            _ => self.lead(),
        }
    }

    /// Whether the object is in an export or a List, where its name says more than its location.
    #[doc(hidden)]
    pub fn is_in_export(&self, sources: &Sources) -> bool {
        self.subject.name.is_some()
            && (!list_item_path(&self.field).is_root() || sources.get(self.place.file).is_stored())
    }

    /// Like [`Self::lead`], but names an object in an export or a List.
    #[doc(hidden)]
    pub fn named_prefix(&self, sources: &Sources) -> String {
        if !self.is_in_export(sources) {
            return self.lead();
        }
        format!("{}: {}", self.subject.kind_and_name(), self.relative_prefix())
    }

    /// The message, with a suffix if [`Finding::afterwards`] is set.
    #[must_use]
    pub fn display_message(&self) -> Cow<'_, str> {
        self.marked(Cow::Borrowed(&self.message))
    }

    /// The field and the message.
    #[doc(hidden)]
    pub fn field_and_message(&self) -> String {
        format!("{}: {}", self.field, self.display_message())
    }

    /// Appends the suffix of [`Finding::display_message`] to a different message.
    #[must_use]
    pub fn marked<'m>(&self, message: Cow<'m, str>) -> Cow<'m, str> {
        if self.afterwards { message + DEFERRED_SUFFIX } else { message }
    }
}

impl Severity {
    /// All severities, most severe first.
    pub const ALL: [Self; 3] = [Self::Error, Self::Warning, Self::Note];

    /// The name used in output and flags.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warning => "warning",
            Self::Note => "note",
        }
    }
}

impl Origin {
    /// The name used in output.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Decode => "decode",
            Self::Static => "static",
            Self::Admission => "admission",
            Self::Provider => "provider",
            Self::Documented => "documented",
            Self::Selection => "selection",
            Self::Design => "design",
            Self::Time => "time",
            Self::Size => "size",
            Self::Change => "change",
            Self::Input => "input",
        }
    }
}

impl ErrorType {
    /// The API server's name for it.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Required => "FieldValueRequired",
            Self::Invalid => "FieldValueInvalid",
            Self::NotSupported => "FieldValueNotSupported",
            Self::Duplicate => "FieldValueDuplicate",
            Self::Forbidden => "FieldValueForbidden",
            Self::TooLong => "FieldValueTooLong",
            Self::NotFound => "FieldValueNotFound",
            Self::TypeInvalid => "FieldValueTypeInvalid",
            Self::TooMany => "FieldValueTooMany",
            Self::Internal => "InternalError",
        }
    }
}

impl fmt::Display for Severity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Serialize for Severity {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl Serialize for Origin {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl Serialize for ErrorType {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}
