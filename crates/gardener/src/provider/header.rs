//! Reads the `apiVersion` and `kind` of a `providerConfig` as the Kubernetes decoder does
//! (`docs/gardener/providers/README.md#decoding`). Keys are case-insensitive, and values must be
//! strings.

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::schema::{self, Field, Omit, Shape, Type};
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

use crate::provider::{Provider, value_formats};

/// The expected kind of a profile's `providerConfig`.
pub const CONFIG_KIND: &str = "CloudProfileConfig";

const VERSION: &str = "v1alpha1";
/// The API version of an extension's internal types.
const INTERNAL: &str = "__internal";
/// Gardener's core API group and version, which every extension registers.
const CORE: (&str, &str) = ("core.gardener.cloud", "v1beta1");

/// A placeholder schema for kinds that share no fields with `CloudProfileConfig`. It also covers
/// internal types, whose field names differ in case.
pub(crate) static OTHER_KIND: Type = Type {
    name: "another kind",
    fields: &[
        Field { name: "apiVersion", shape: Shape::String, omit: Omit::Empty },
        Field { name: "kind", shape: Shape::String, omit: Omit::Empty },
    ],
};

/// The `apiVersion` and `kind` of a `providerConfig`.
#[derive(Clone, Copy, Debug)]
pub struct ConfigHeader<'t> {
    pub api_version: Spanned<Option<&'t str>>,
    pub kind: Spanned<Option<&'t str>>,
    /// Whether `providerConfig` is an object whose header fields are strings.
    readable: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum HeaderField {
    /// The expected kind, either explicit or defaulted.
    Config,
    /// A different kind registered by the extension.
    Other(&'static Type),
    /// The internal version of the expected kind.
    Internal,
    Unknown,
    /// A malformed `apiVersion`.
    Malformed,
}

impl<'t> ConfigHeader<'t> {
    pub(crate) fn read(config: Cursor<'t>) -> Self {
        let api_version = read_string(config, "apiVersion");
        let kind = read_string(config, "kind");
        let readable = config.value() == NodeValue::Mapping && api_version.is_ok() && kind.is_ok();
        let absent = |span: Span| Spanned::new(None, span);
        Self {
            api_version: api_version.unwrap_or_else(absent),
            kind: kind.unwrap_or_else(absent),
            readable,
        }
    }

    /// Whether `providerConfig` is an object, any header fields are strings, and `apiVersion` is
    /// well-formed.
    pub(crate) fn is_readable(&self) -> bool {
        self.readable && self.group_version().is_some()
    }

    /// Whether both a version and a kind are specified.
    pub(crate) fn is_complete(&self) -> bool {
        self.has_version() && !self.kind.unwrap_or_default().is_empty()
    }

    /// Whether its `apiVersion` has a version.
    pub(crate) fn has_version(&self) -> bool {
        self.group_version().is_some_and(|(_, version)| !version.is_empty())
    }

    /// Resolves the header, applying the extension's defaults for omitted fields.
    pub(crate) fn names(&self, provider: &Provider) -> HeaderField {
        if !self.readable {
            return HeaderField::Config;
        }
        let own_group = provider.api_version.split('/').next().unwrap_or_default();
        let kind = self.kind.filter(|kind| !kind.is_empty()).unwrap_or(CONFIG_KIND);
        let (group, version) = match self.group_version() {
            None => return HeaderField::Malformed,
            Some(("", "")) => (own_group, VERSION),
            Some((group, "")) if group == own_group => (own_group, VERSION),
            Some(known) => known,
        };
        if (group, version) == CORE {
            return schema::root(kind).map_or(HeaderField::Unknown, HeaderField::Other);
        }
        let other = provider
            .others
            .iter()
            .find(|(name, _)| kind == *name)
            .map(|(_, schema_type)| *schema_type);
        match (group == own_group, version, kind, other) {
            (true, VERSION, CONFIG_KIND, _) => HeaderField::Config,
            (true, INTERNAL, CONFIG_KIND, _) => HeaderField::Internal,
            (true, VERSION, _, Some(schema_type)) => HeaderField::Other(schema_type),
            (true, INTERNAL, _, Some(_)) => HeaderField::Other(&OTHER_KIND),
            _ => HeaderField::Unknown,
        }
    }

    /// Returns the schema that the header refers to.
    pub(crate) fn named_type(&self, provider: &Provider) -> Option<&'static Type> {
        match self.names(provider) {
            HeaderField::Config => provider.config,
            HeaderField::Other(schema_type) => Some(schema_type),
            HeaderField::Internal => Some(&OTHER_KIND),
            HeaderField::Unknown | HeaderField::Malformed => None,
        }
    }

    /// Splits `apiVersion` into group and version. Returns `None` if it has more than two parts.
    fn group_version(&self) -> Option<(&'t str, &'t str)> {
        let text = self.api_version.unwrap_or_default();
        let (group, version) = text.split_once('/').unwrap_or(("", text));
        (!version.contains('/')).then_some((group, version))
    }
}

/// Reads a string field case-insensitively, ignoring nulls. If several keys match, the last in byte
/// order wins, because kubectl sorts keys.
///
/// # Errors
/// Returns the span of a non-string value.
fn read_string<'t>(config: Cursor<'t>, name: &str) -> Result<Spanned<Option<&'t str>>, Span> {
    let tree = config.tree();
    let mapping = if config.value() == NodeValue::Mapping { config.node() } else { None };
    let entries = mapping.into_iter().flat_map(|node| tree.entries(node));
    let mut keys: Vec<&str> = entries
        .map(|entry| tree.key(entry.key))
        .filter(|key| value_formats::equals_ignoring_case(key, name))
        .collect();
    keys.sort_unstable();
    let mut declared = Spanned::new(None, config.field(name).span());
    for value in keys.into_iter().map(|key| config.field(key)).filter(|value| value.is_set()) {
        match value.value() {
            NodeValue::String(text) => declared = Spanned::new(Some(text), value.span()),
            _ => return Err(value.span()),
        }
    }
    Ok(declared)
}
