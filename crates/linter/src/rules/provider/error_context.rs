//! The input of the rules that report provider extension errors.

use std::cell::OnceCell;

use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_gardener::provider::checks::ValidatingComponent;
use cpcap_gardener::provider::fault::WebhookError;

use crate::rules::{FindingBuilder, ProviderConfigView};

use super::mapping_index::MappingIndex;
use super::names::{self, EnclosingEntries};

/// An extension error and the profile that has it.
pub(super) struct ErrorContext<'c, 'a> {
    pub view: &'c ProviderConfigView<'a>,
    pub error: &'a WebhookError<'a>,
    /// Shared by all errors of the profile, and built lazily because few of them need it.
    pub index: &'c OnceCell<MappingIndex<'a>>,
}

impl<'c, 'a> ErrorContext<'c, 'a> {
    pub(super) fn index(&self) -> &'c MappingIndex<'a> {
        self.index.get_or_init(|| MappingIndex::new(self.view))
    }

    /// The `providerConfig` entries along the error's path.
    pub(super) fn entries(&self) -> EnclosingEntries<'a> {
        names::enclosing_entries(self.view, &self.error.field)
    }

    /// The enclosing image or version as an ` of version ...` suffix, or an empty string.
    pub(super) fn owner_suffix(&self) -> String {
        let name = self.entries().name();
        name.map_or_else(String::new, |name| format!(" of {name}"))
    }

    /// The extension, as the subject of a sentence.
    pub(super) fn extension(&self) -> String {
        names::describe_extension(self.view)
    }

    /// Starts the report for the error.
    pub(super) fn report(&self, message: impl Into<Message>) -> FindingBuilder {
        self.report_at(self.error.span, message)
    }

    /// Starts the report for the error at a better location.
    pub(super) fn report_at(&self, span: Span, message: impl Into<Message>) -> FindingBuilder {
        let provider = self.view.provided.provider;
        let path = &self.error.field;
        let extension = self.extension();
        let kind = names::object_kind(self.view);
        let message = message.into().append(match provider.checks.judge {
            ValidatingComponent::Webhook | ValidatingComponent::WebhookInWords => String::new(),
            ValidatingComponent::Controller => {
                format!(
                    "; the {kind} is admitted, but {extension} reconciles no Shoot that uses it"
                )
            }
            ValidatingComponent::Nobody => {
                format!("; {extension} has a rule against it, but does not enforce it")
            }
        });
        let error_type = provider.error_type(&self.error.what);
        let absolute =
            provider.checks.relative.then(|| FieldPath::from("spec.providerConfig").join(path));
        let field = match &absolute {
            Some(absolute) if error_type.is_none() => absolute,
            _ => path,
        };
        let mut report = FindingBuilder::new(span, field, message);
        // Undecodable fields are tracked by absolute path.
        for field in absolute.into_iter().chain((provider.settings.in_text)(path)) {
            report = report.needs(field);
        }
        if provider.checks.judge == ValidatingComponent::Nobody {
            report = report.severity(Severity::Warning);
        }
        error_type.into_iter().fold(report, FindingBuilder::error)
    }

    /// Starts the report for a missing legacy field. If the version has flavors, they would be used
    /// instead had the capability definitions been decoded.
    pub(super) fn report_legacy_field(&self, message: impl Into<Message>) -> FindingBuilder {
        let report = self.report(message);
        let version = self.entries().version;
        if self.view.parent.is_none() && version.is_some_and(|entry| !entry.flavors.is_empty()) {
            report.needs("spec.machineCapabilities")
        } else {
            report
        }
    }

    /// A message suffix if the error's path ends in none of the `actual` fields, or an empty
    /// string.
    pub(super) fn field_name_note(&self, actual: &[&str]) -> String {
        let name = self.error.field.last_name();
        // A list index cannot be mistaken for a field name.
        if actual.is_empty() || actual.contains(&name) || self.error.field.is_element() {
            return String::new();
        }
        format!("; the API server's error calls this field `{name}`")
    }
}
