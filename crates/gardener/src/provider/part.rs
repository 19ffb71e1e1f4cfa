//! Decodes a `providerConfig` as the extension's webhooks do
//! (`docs/gardener/providers/README.md#decoding`). Decoding continues after errors and tracks which
//! webhook would reject them.

use std::sync::Arc;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::schema::Type;
use cpcap_base::model::shape::{self, ShapeKind, ShapeProblem};
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, Tree};

use crate::field_support::DecodedSection;
use crate::provider::Provider;
use crate::provider::checks::Decoding;
use crate::provider::config::ProviderImages;
pub use crate::provider::header::CONFIG_KIND;
pub(crate) use crate::provider::header::OTHER_KIND;
use crate::provider::header::{ConfigHeader, HeaderField};

/// A `providerConfig` with its position in the object.
#[derive(Debug)]
pub struct ProviderConfigSection<'t> {
    pub provider: &'static Provider,
    pub cursor: Cursor<'t>,
    /// The `apiVersion` and `kind`.
    pub header: ConfigHeader<'t>,
    /// Decoding errors for the type in the header, with paths relative to the object root.
    pub problems: Vec<ShapeProblem>,
    pub config: Arc<ProviderImages<'t>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Webhook {
    /// The mutating webhook, which decodes into a known type and needs no header.
    Mutator,
    /// The validating webhook.
    Validator,
    /// The controllers that look up images. They decode into the internal type, so no field is
    /// recognized unless `apiVersion` is set.
    Controller,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Undecodable {
    /// `apiVersion` or `kind` is missing or not recognized by the provider.
    Kind,
    /// A value has the wrong type or invalid syntax.
    Value,
    /// Unknown fields, as paths relative to `providerConfig`.
    UnknownFields(Vec<String>),
}

impl<'t> ProviderConfigSection<'t> {
    /// Reads an object's `providerConfig`. Returns `None` if it is absent or null.
    #[must_use]
    pub fn read(
        tree: &'t Tree<'t>,
        text: &'t str,
        object: NodeId,
        provider: &'static Provider,
    ) -> Option<Self> {
        Self::at(Cursor::new(tree, text, object), provider)
    }

    /// Reads an object's `providerConfig`. Returns `None` if it is absent or null.
    #[must_use]
    pub fn at(object: Cursor<'t>, provider: &'static Provider) -> Option<Self> {
        let cursor = object.field("spec").field("providerConfig");
        if !cursor.is_set() {
            return None;
        }
        let node = cursor.node()?;
        let header = ConfigHeader::read(cursor);
        let schema_type = header.named_type(provider);
        let spec_path = Path::new("spec");
        let mut problems = schema_type.map_or_else(Vec::new, |schema_type| {
            shape::ShapeOptions::default().check(
                cursor.tree(),
                node,
                schema_type,
                &spec_path.field("providerConfig"),
            )
        });
        if provider.checks.decoding == Decoding::Lenient {
            problems.retain(|problem| !matches!(problem.kind, ShapeKind::UnknownField { .. }));
        }
        let mut config = ProviderImages::read(cursor, &provider.fields);
        if let Some(adjust) = provider.adjust {
            adjust(&mut config, cursor);
        }
        Some(Self { provider, cursor, header, problems, config: Arc::new(config) })
    }

    /// Returns the decoding error that a webhook would report, if any.
    #[must_use]
    pub fn undecodable(&self, webhook: Webhook) -> Option<Undecodable> {
        if self.provider.checks.decoding == Decoding::Nobody {
            return None;
        }
        let by_header = webhook == Webhook::Validator && !self.provider.tolerates_missing_header;
        let header_type = self.header.names(self.provider);
        if !self.header.is_readable() {
            return Some(Undecodable::Value);
        }
        if matches!(header_type, HeaderField::Unknown) || by_header && !self.header.is_complete() {
            return Some(Undecodable::Kind);
        }
        if self
            .problems
            .iter()
            .any(|problem| !matches!(problem.kind, ShapeKind::UnknownField { .. }))
        {
            return Some(Undecodable::Value);
        }
        let is_other_kind = matches!(header_type, HeaderField::Other(_));
        // Unless the header determines the type, converting a different kind fails before unknown
        // fields are reported.
        if is_other_kind && (!by_header || self.problems.is_empty()) {
            return Some(Undecodable::Kind);
        }
        if webhook == Webhook::Controller
            && !self.provider.tolerates_missing_header
            && !self.header.has_version()
        {
            let tree = self.cursor.tree();
            let keys = self
                .cursor
                .node()
                .into_iter()
                .flat_map(|node| tree.entries(node))
                .map(|entry| tree.key(entry.key));
            let fields: Vec<String> = keys
                .filter(|key| !["apiVersion", "kind"].contains(key))
                .map(str::to_owned)
                .collect();
            return (!fields.is_empty()).then_some(Undecodable::UnknownFields(fields));
        }
        let relative_path = |problem: &ShapeProblem| {
            let steps = problem.field.after(["spec", "providerConfig"]);
            FieldPath::of(steps.unwrap_or(problem.field.steps())).to_string()
        };
        (!self.problems.is_empty())
            .then(|| Undecodable::UnknownFields(self.problems.iter().map(relative_path).collect()))
    }

    /// Whether the header specifies a type other than this provider's `CloudProfileConfig`.
    #[must_use]
    pub fn is_foreign(&self) -> bool {
        self.provider.checks.decoding != Decoding::Nobody
            && !matches!(self.header.names(self.provider), HeaderField::Config)
    }

    /// Returns the schema used for decoding.
    #[must_use]
    pub fn named_type(&self) -> Option<&'static Type> {
        self.header.named_type(self.provider)
    }

    pub fn decoded_section(&self) -> Option<DecodedSection> {
        Some(DecodedSection {
            path: "spec.providerConfig".into(),
            schema: self.named_type()?,
            extension: Some(self.provider.name),
        })
    }

    /// Returns the span of the `providerConfig` key.
    #[must_use]
    pub fn span(&self) -> Span {
        self.cursor.at()
    }
}
