//! Reads what a CredentialsBinding or SecretBinding refers to.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::qualified_name;
use cpcap_base::source::{Place, Span};
use cpcap_base::yaml::template;

use super::object::{
    CREDENTIALS_BINDING, InputObject, SECRET, SECRET_BINDING, has_placeholder, literal,
};
use super::references::ReferenceTarget;
use crate::landscape::ParsedFile;

/// A Secret, WorkloadIdentity or Quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BoundObject<'a> {
    /// Empty for a Quota.
    pub kind: &'a str,
    /// Empty if neither the reference nor the binding has one.
    pub namespace: &'a str,
    pub name: &'a str,
}

impl BoundObject<'_> {
    /// Whether these are certainly two objects. A deployer may supply a missing namespace.
    pub fn differs_from(self, other: Self) -> bool {
        let has_namespaces = !self.namespace.is_empty() && !other.namespace.is_empty();
        self.kind != other.kind
            || self.name != other.name
            || has_namespaces && self.namespace != other.namespace
    }

    pub fn describe(self) -> String {
        format!("{} `{}`", self.kind, qualified_name(self.namespace, self.name))
    }
}

/// The accessors return `None` if a value is missing, or a placeholder hides it.
impl<'a> InputObject<'a> {
    pub fn credentials_field(self) -> &'static str {
        if self.kind == SECRET_BINDING { "secretRef" } else { "credentialsRef" }
    }

    pub fn read_credentials(self) -> Option<BoundObject<'a>> {
        let reference = self.get(self.credentials_field());
        let kind =
            if self.kind == SECRET_BINDING { SECRET } else { literal(reference.field("kind"))? };
        self.read_bound_object(reference, kind)
    }

    pub fn read_quotas(self) -> Option<Vec<BoundObject<'a>>> {
        let quotas = self.get("quotas");
        if quotas.optional_string().is_some() {
            return None;
        }
        quotas.list(|quota| self.read_bound_object(quota, "")).value.into_iter().collect()
    }

    /// The namespace defaults to that of the binding.
    fn read_bound_object(self, reference: Cursor<'a>, kind: &'a str) -> Option<BoundObject<'a>> {
        let written = *reference.field("namespace").string();
        let namespace = if written.is_empty() { self.namespace } else { written };
        if has_placeholder(reference, namespace) {
            return None;
        }
        Some(BoundObject { kind, namespace, name: literal(reference.field("name"))? })
    }
}

/// A document with a syntax error that may be a binding. The error can hide its kind and name.
#[derive(Clone, Copy, Debug)]
pub struct UnreadableBinding<'a> {
    /// The syntax error, or the kind of a skipped document.
    pub place: Place,
    /// Whether a directory search has passed over it, so that its error is not reported.
    pub is_skipped: bool,
    text: &'a str,
}

impl UnreadableBinding<'_> {
    pub fn may_define(self, target: ReferenceTarget<'_>) -> bool {
        self.has_word(target.kind) && self.has_word(target.name)
    }

    fn has_word(self, word: &str) -> bool {
        let mut words = self.text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.'));
        words.any(|other| other == word)
    }
}

pub(super) fn list_unreadable_bindings<'a>(
    file: &'a ParsedFile<'a>,
) -> impl Iterator<Item = UnreadableBinding<'a>> {
    file.documents.iter().filter_map(|document| {
        let is_skipped = file.strangers.contains(&document.index);
        if !is_skipped && document.readable() && !document.incomplete {
            return None;
        }
        let text = file.source.slice(document.span);
        let kind = text.find(CREDENTIALS_BINDING).or_else(|| text.find(SECRET_BINDING))?;
        // A template that a directory search comes across is no mistake.
        if is_skipped && template(text).is_some() {
            return None;
        }
        let span = match document.problems.last() {
            Some(problem) => problem.span,
            None => Span::at(document.span.range().start + kind),
        };
        Some(UnreadableBinding { place: Place { file: file.file, span }, is_skipped, text })
    })
}
