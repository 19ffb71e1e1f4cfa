//! Builds findings. A rule fills in a [`FindingBuilder`], and the [`Reporter`] adds the rule's metadata.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{
    Edit, ErrorType, Finding, Fix, Label, MissingInput, NameCandidate, Origin, Repair, Severity,
    Subject,
};
use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::{FieldPath, element};
use cpcap_base::source::{FileId, Place, Span};
use cpcap_edit::{remove_enclosing_item, remove_field, replace_name};

use crate::rules::Rule;
use crate::rules::finding_sink::FindingSink;
use crate::rules::lookalike;

/// A finding under construction.
#[derive(Clone, Debug)]
pub struct FindingBuilder {
    span: Span,
    focus: Option<Span>,
    field: FieldPath,
    message: Message,
    error_type: Option<ErrorType>,
    severity: Option<Severity>,
    origin: Option<Origin>,
    value: Option<String>,
    help: Option<String>,
    related: Vec<(Option<FileId>, Span, String)>,
    fix: Option<Fix>,
    intended_field: Option<FieldPath>,
    needs: Vec<FieldPath>,
    follows: bool,
    removal: Option<Removal>,
    missing_input: Option<MissingInput>,
    members: Vec<String>,
    repair: Option<Edit>,
    candidate: Option<Box<NameCandidate>>,
    general_rule: Option<&'static str>,
}

impl FindingBuilder {
    /// Starts a finding. `field` is the path as the API server prints it, or empty for a problem
    /// with the file itself.
    #[must_use]
    #[allow(private_bounds, reason = "other crates pass a string")]
    pub fn new(span: Span, field: impl Into<FieldPath>, message: impl Into<Message>) -> Self {
        Self {
            span,
            focus: None,
            field: field.into(),
            message: message.into(),
            error_type: None,
            severity: None,
            origin: None,
            value: None,
            help: None,
            related: Vec::new(),
            fix: None,
            intended_field: None,
            needs: Vec::new(),
            follows: false,
            removal: None,
            missing_input: None,
            members: Vec::new(),
            repair: None,
            candidate: None,
            general_rule: None,
        }
    }

    /// Lets the settings for a more general rule apply to the finding too.
    pub(crate) fn special_case_of(self, rule: &'static Rule) -> Self {
        Self { general_rule: Some(rule.name), ..self }
    }

    /// Starts a finding at the location of another finding about `item`.
    pub(crate) fn for_finding(
        item: &DecodedObject<'_>,
        finding: &Finding,
        message: impl Into<Message>,
    ) -> Self {
        let steps = finding.field.below(&item.object.prefix).unwrap_or_default();
        Self::new(finding.place.span, FieldPath::of(steps), message)
    }

    /// Words the short form of the message, which the first line of `check` shows.
    pub fn summary(mut self, summary: impl Into<String>) -> Self {
        self.message = self.message.summarize(summary);
        self
    }

    /// Shows the finding where the mistake most likely is. Its own span still identifies it, so
    /// stored suppressions and baselines keep their effect.
    pub(crate) fn focus(self, span: Span) -> Self {
        Self { focus: Some(span), ..self }
    }

    /// Marks a finding that only asks for more input. `lint` lists it in the summary, without an excerpt.
    pub(crate) fn missing_input(mut self, input: MissingInput) -> Self {
        self.missing_input = Some(input);
        self
    }

    /// The API server would report a field error of this type here.
    pub(crate) fn error(mut self, error_type: ErrorType) -> Self {
        self.error_type = Some(error_type);
        self
    }

    /// Overrides the rule's default severity.
    #[must_use]
    pub fn severity(mut self, severity: Severity) -> Self {
        self.severity = Some(severity);
        self
    }

    /// Overrides the rule's default origin.
    #[must_use]
    pub fn origin(mut self, origin: Origin) -> Self {
        self.origin = Some(origin);
        self
    }

    #[must_use]
    pub fn value(mut self, value: impl Display) -> Self {
        self.value = Some(value.to_string());
        self
    }

    #[must_use]
    pub fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// The path that the author most likely meant.
    pub(crate) fn intended_field(mut self, path: impl Into<FieldPath>) -> Self {
        self.intended_field = Some(path.into());
        self
    }

    /// Records a field that the finding depends on. May be called several times.
    pub(crate) fn needs(mut self, path: impl Into<FieldPath>) -> Self {
        self.needs.push(path.into());
        self
    }

    /// Adds a label in the same file.
    #[must_use]
    pub fn also(mut self, span: Span, text: impl Into<String>) -> Self {
        self.related.push((None, span, text.into()));
        self
    }

    /// Adds a label in another file.
    #[must_use]
    pub fn also_in(mut self, place: Place, text: impl Into<String>) -> Self {
        self.related.push((Some(place.file), place.span, text.into()));
        self
    }

    /// Adds a label in the file of another object.
    pub(crate) fn also_in_object(
        mut self,
        item: &DecodedObject<'_>,
        span: Span,
        text: impl Into<String>,
    ) -> Self {
        self.related.push((Some(item.file), span, text.into()));
        self
    }

    /// Adds a label in the same file, if there is a span.
    pub(crate) fn maybe_also(self, span: Option<Span>, text: impl Into<String>) -> Self {
        match span {
            Some(span) => self.also(span, text),
            None => self,
        }
    }

    /// Attaches a fix that preserves the author's intent.
    pub(crate) fn safe_fix(self, title: impl Into<String>, edits: Vec<Edit>) -> Self {
        self.fix(title, true, edits)
    }

    /// Attaches a fix that needs review.
    pub(crate) fn unsafe_fix(self, title: impl Into<String>, edits: Vec<Edit>) -> Self {
        self.fix(title, false, edits)
    }

    /// Attaches a safe fix, if the source could be edited.
    pub(crate) fn maybe_safe_fix(self, title: impl Into<String>, edit: Option<Edit>) -> Self {
        match edit {
            Some(edit) => self.safe_fix(title, vec![edit]),
            None => self,
        }
    }

    /// Attaches an unsafe fix, if the source could be edited.
    pub(crate) fn maybe_unsafe_fix(self, title: impl Into<String>, edit: Option<Edit>) -> Self {
        match edit {
            Some(edit) => self.unsafe_fix(title, vec![edit]),
            None => self,
        }
    }

    /// Proposes to change a reference to a name that the user has defined. `lint::fix_evidence`
    /// decides whether that is a fix.
    pub(super) fn propose_name(
        mut self,
        title: String,
        text: &str,
        written: Spanned<&str>,
        defined: &str,
    ) -> Self {
        if let Some(edit) = replace_name(text, written.span, written.value, defined) {
            self.candidate = Some(Box::new(NameCandidate {
                written: written.value.to_owned(),
                offset: written.span.start,
                defined: defined.to_owned(),
                fix: Fix { title, safe: false, edits: vec![edit] },
            }));
        }
        self
    }

    /// Attaches a guess that is no fix, and only shows which findings follow from this one.
    pub(crate) fn repair(self, edit: Option<Edit>) -> Self {
        Self { repair: edit, ..self }
    }

    /// Names the entries that have the problem, if one finding stands for all of them.
    pub(crate) fn members<'n>(self, names: impl Iterator<Item = &'n str>) -> Self {
        Self { members: names.map(str::to_owned).collect(), ..self }
    }

    /// Adds an unsafe fix that removes the reported field, if the manifest has it at that path.
    pub(crate) fn removable(self) -> Self {
        Self { removal: Some(Removal::Field), ..self }
    }

    /// Like [`Self::removable`], for the list item that contains the reported field.
    pub(crate) fn removable_item(self) -> Self {
        Self { removal: Some(Removal::Item), ..self }
    }

    fn fix(mut self, title: impl Into<String>, safe: bool, edits: Vec<Edit>) -> Self {
        self.fix = Some(Fix { title: title.into(), safe, edits });
        self
    }
}

/// What the fix of a finding removes.
#[derive(Clone, Copy, Debug)]
enum Removal {
    Field,
    Item,
}

/// What the findings of a rule are about.
#[derive(Clone, Copy, Debug)]
pub(super) enum FindingTarget<'a> {
    /// The subject is built lazily, because most objects have no findings.
    Object(&'a DecodedObject<'a>),
    Text(&'a Arc<Subject>),
}

/// Collects one rule's findings for one object.
#[derive(Debug)]
pub struct Reporter<'a> {
    rule: &'static Rule,
    file: FileId,
    target: FindingTarget<'a>,
    prefix: &'a FieldPath,
    parent: Option<ParentContext<'a>>,
    mutation: Option<&'a WebhookMutation>,
    findings: FindingSink<'a>,
}

/// The parent CloudProfile, when a NamespacedCloudProfile is validated against it.
#[derive(Clone, Copy, Debug)]
pub struct ParentContext<'a> {
    /// The parent's file, which marked spans point into.
    pub file: FileId,
    pub parent: &'a str,
    /// The span of the parent reference.
    pub reference: Span,
    /// How the object relates to its parent. Set for general rules, whose findings then become
    /// admission errors.
    pub how: Option<&'static str>,
    /// Whether `spec` paths refer to the merged spec in the status.
    merged: bool,
}

impl<'a> ParentContext<'a> {
    /// Creates the context for a rule that is specific to NamespacedCloudProfiles.
    #[must_use]
    pub fn new(parent: &'a DecodedObject<'a>, reference: Span) -> Self {
        Self {
            file: parent.file,
            parent: *parent.object.meta.name,
            reference,
            how: None,
            merged: false,
        }
    }

    /// Marks the merged profile as the one being validated.
    pub(crate) fn merged(self) -> Self {
        Self { merged: true, ..self }
    }

    /// Reports the findings of general rules as admission errors. Unless `how` is empty, their
    /// messages start with it, as in "after merging with the parent".
    pub(crate) fn how(self, how: &'static str) -> Self {
        Self { how: Some(how), ..self }
    }
}

/// Changes that a mutating webhook makes to the flavors, which are not visible in the manifest.
#[derive(Clone, Debug)]
pub struct WebhookMutation {
    /// The provider's display name.
    pub title: &'static str,
    /// The `providerConfig` that the flavors are derived from, if any.
    pub part: Option<Place>,
    /// The flavor lists that the webhook clears.
    pub emptied: BTreeSet<FieldPath>,
}

impl WebhookMutation {
    /// Returns a message suffix if the webhook changed this field, or an empty string.
    fn message_suffix(&self, field: &FieldPath) -> String {
        if !self.emptied.contains(field) {
            return String::new();
        }
        let title = self.title;
        format!(
            ". The {title} webhook removed the profile's flavors because `providerConfig` lists none"
        )
    }
}

impl<'a> Reporter<'a> {
    pub(super) fn new(
        rule: &'static Rule,
        file: FileId,
        target: FindingTarget<'a>,
        prefix: &'a FieldPath,
        out: FindingSink<'a>,
    ) -> Self {
        Self { rule, file, target, prefix, parent: None, mutation: None, findings: out }
    }

    /// Sets the parent that a NamespacedCloudProfile is validated against.
    #[must_use]
    pub fn among(self, among: Option<ParentContext<'a>>) -> Self {
        Self { parent: among, ..self }
    }

    /// Sets the changes that a webhook made before validation.
    pub(crate) fn rewritten(self, rewriting: Option<&'a WebhookMutation>) -> Self {
        Self { mutation: rewriting, ..self }
    }

    /// Resolves a span to a location. Marked spans belong to the parent's file.
    fn place(&self, file: Option<FileId>, span: Span) -> Place {
        let file = file.unwrap_or(self.file);
        match self.parent {
            Some(context) if span.is_elsewhere() => {
                Place { file: context.file, span: span.unmarked() }
            }
            _ => Place { file, span },
        }
    }

    /// Moves a report located in the parent to its first label in the child. Returns true if there
    /// is no such label, meaning that the problem is inherited.
    fn relocate_to_child(&self, report: &mut FindingBuilder) -> bool {
        if !report.span.is_elsewhere() {
            return false;
        }
        report.fix = None;
        report.candidate = None;
        let is_in_child = |(file, span, _): &(Option<FileId>, Span, String)| {
            file.is_none() && !span.is_elsewhere() && !span.is_empty()
        };
        match report.related.iter_mut().find(|related| is_in_child(related)) {
            Some((_, span, text)) => {
                std::mem::swap(span, &mut report.span);
                "in the parent CloudProfile".clone_into(text);
                false
            }
            None => {
                if let Some(context) = self.parent {
                    report.related.push((None, context.reference, "inherited here".to_owned()));
                }
                true
            }
        }
    }

    /// Returns the help for an error in a value with a character that only looks like a space.
    fn explain_lookalike(&self, place: Place) -> Option<String> {
        let FindingTarget::Object(item) = self.target else {
            return None;
        };
        if self.rule.severity != Severity::Error || place.file != item.file {
            return None;
        }
        lookalike::suggest_replacement(item.text.get(place.span.range())?)
    }

    /// Translates the path of a machine type in the merged profile, if the child defines it.
    fn find_written_path(&self, report: &FindingBuilder) -> Option<FieldPath> {
        let FindingTarget::Object(item) = self.target else {
            return None;
        };
        if !self.parent?.merged || report.span.is_elsewhere() {
            return None;
        }
        let field = &report.field;
        let steps =
            field.after(["spec"]).or_else(|| field.after(["status", "cloudProfileSpec"]))?;
        let (_, below) = element(steps, "machineTypes")?;
        let position = item.body.profile()?.machine_types.iter().position(|entry| {
            let span = entry.node.map(|node| item.document.tree.span(node));
            span.is_some_and(|span| (span.start..span.end).contains(&report.span.start))
        })?;
        Some(FieldPath::from("spec.machineTypes").index(position).join(&FieldPath::of(below)))
    }

    pub fn report(&mut self, mut report: FindingBuilder) {
        if let FindingTarget::Object(item) = self.target
            && let Some(removal) = report.removal
        {
            let field = &report.field;
            let (title, edit) = match removal {
                Removal::Field => {
                    (format!("remove `{}`", field.last_name()), remove_field(field, item))
                }
                Removal::Item => {
                    ("remove the entry".to_owned(), remove_enclosing_item(field, item))
                }
            };
            // The API server's path can have other indexes than the manifest.
            let edit = edit.filter(|edit| edit.span.range().contains(&report.span.range().start));
            report = report.maybe_unsafe_fix(title, edit);
        }
        let written_path = self.find_written_path(&report);
        let inherited = self.relocate_to_child(&mut report);
        let relation = self.parent.and_then(|context| Some((context.how?, context.parent)));
        let place = self.place(None, report.span);
        let related: Vec<Label> = report
            .related
            .into_iter()
            // The entries of a CloudProfile's projects are in files that are not known here.
            .filter(|(file, span, _)| {
                file.is_some() || self.parent.is_some() || !span.is_elsewhere()
            })
            .map(|(file, span, text)| Label { place: self.place(file, span), text })
            .collect();
        let origin = if relation.is_some() {
            Origin::Admission
        } else {
            report.origin.unwrap_or(self.rule.origin)
        };
        let merged = self.parent.is_some_and(|context| context.merged);
        let to_merged_path = |field: FieldPath| match field.after(["spec"]) {
            Some(below) if merged => {
                FieldPath::from("status.cloudProfileSpec").join(&FieldPath::of(below))
            }
            _ => field,
        };
        // Paths of List items start at the document root.
        let prefixed = |field: FieldPath| self.prefix.clone().join(&to_merged_path(field));
        let mut message = match relation {
            None | Some(("", _)) => report.message,
            Some((relation, parent)) => {
                report.message.prepend(&format!("{relation} the parent `{parent}`, "))
            }
        };
        if inherited {
            message = message.append("; inherited from the parent");
        }
        if let Some(mutation) = self.mutation {
            let field = to_merged_path(report.field.clone());
            message = message.append(mutation.message_suffix(&field));
        }
        let mut finding = Finding {
            rule: self.rule.name,
            severity: report.severity.unwrap_or(self.rule.severity),
            origin,
            stage: self.rule.check.stage(origin),
            subject: Arc::clone(match self.target {
                FindingTarget::Object(item) => item.subject(),
                FindingTarget::Text(subject) => subject,
            }),
            place,
            field: match written_path {
                Some(path) => self.prefix.clone().join(&path),
                None => prefixed(report.field),
            },
            error_type: report.error_type,
            value: report.value,
            message: message.text,
            summary: message.summary,
            help: self.explain_lookalike(place).or(report.help),
            related,
            fix: report.fix,
            anchor: String::new(),
            meant: report.intended_field.map(prefixed),
            needs: report.needs.into_iter().map(prefixed).collect(),
            follows: report.follows,
            inherited,
            cause: None,
            afterwards: false,
            missing_input: report.missing_input,
            members: report.members,
            repair: report.repair.map(|edit| Repair { file: place.file, edits: vec![edit] }),
            candidate: report.candidate,
            former: None,
            general_rule: report.general_rule,
            identity: None,
            unmasked_anchor: None,
            origin_files: Vec::new(),
            ordinal: None,
        };
        if let Some(span) = report.focus
            && !span.is_elsewhere()
            && place.file == self.file
        {
            finding.former = Some((finding.rule, place));
            finding.identity = Some(place);
            finding.place.span = span;
        }
        let item = match self.target {
            FindingTarget::Object(item) => Some(item),
            FindingTarget::Text(_) => None,
        };
        self.findings.push(finding, item, self.rule.summary);
    }
}
