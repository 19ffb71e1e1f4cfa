//! Generates JSON Schemas for editors from the strict decoding tables. A schema never rejects what
//! decoding accepts, and leaves semantic checks such as invalid dates to `cpcap lint`.

mod descriptions;

use std::collections::BTreeMap;

use cpcap_base::model::schema::{ROOTS, Shape, Type, root};
use cpcap_base::yaml::{NodeId, Tree};
use cpcap_gardener::provider;
use cpcap_gardener::provider::checks::Decoding;
use cpcap_gardener::provider::part::CONFIG_KIND;
use cpcap_gardener::shoot::validation::{ConfigSection, Extension};
use serde_json::{Map, Value as Json, json};

const API_VERSION: &str = "core.gardener.cloud/v1beta1";
/// The name of the schema that covers every kind.
const MANIFEST: &str = "manifest";

/// Returns the name and a one-line description of each schema.
#[must_use]
pub fn names() -> Vec<(String, String)> {
    let kinds = root_kinds()
        .map(|kind| (kind.to_lowercase(), format!("Editor schema for {kind} manifests")));
    let manifest =
        (MANIFEST.to_owned(), "Editor schema for any manifest, selected by its kind".to_owned());
    let parts = config_kinds().map(|config| {
        let description = format!("Editor schema for {} ({})", config.kind, config.title);
        (config.schema_name(), description)
    });
    kinds.chain([manifest]).chain(parts).collect()
}

/// Returns the named schema, in draft 2020-12 format.
#[must_use]
pub fn find(name: &str) -> Option<Json> {
    let mut schema = SchemaBuilder::default();
    let (title, description, body) = if name == MANIFEST {
        let description = "Validates CloudProfiles, NamespacedCloudProfiles, Shoots and lists of \
                           them. Other objects are not checked.";
        ("Gardener manifest".to_owned(), description.to_owned(), schema.manifest())
    } else if let Some(kind) = root_kinds().find(|kind| kind.to_lowercase() == name) {
        (kind.to_owned(), descriptions::describe_kind(kind).to_owned(), schema.kind(kind))
    } else {
        let config = config_kinds().find(|config| config.schema_name() == name)?;
        let description = match config.kind {
            CONFIG_KIND => "The `spec.providerConfig` of a profile.",
            _ if Extension::find_addon(config.extension).is_some() => {
                "The `providerConfig` of an entry of a Shoot's `spec.extensions`."
            }
            _ => "A provider-specific configuration in a Shoot.",
        };
        let mut body = vec![schema.config(config)];
        if !config.api_version.is_empty() {
            body.push(header_schema(config.api_version, config.kind));
        }
        (format!("{} of {}", config.kind, config.title), description.to_owned(), Json::Array(body))
    };
    Some(json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": title,
        "description": description,
        "allOf": body,
        "$defs": schema.definitions,
    }))
}

/// Returns the top-level kinds, excluding List kinds.
fn root_kinds() -> impl Iterator<Item = &'static str> {
    ROOTS.iter().map(|(kind, _)| *kind).filter(|kind| !kind.ends_with("List"))
}

/// A configuration of an extension whose fields are known.
#[derive(Clone, Copy)]
struct ConfigKind {
    extension: &'static str,
    title: &'static str,
    api_version: &'static str,
    kind: &'static str,
    source: TypeSource,
    is_lenient: bool,
}

/// Listing the configurations must not load the types of those in Shoots.
#[derive(Clone, Copy)]
enum TypeSource {
    Profile(&'static Type),
    Shoot(&'static Extension, ConfigSection),
}

impl ConfigKind {
    fn in_shoot(extension: &'static Extension, section: ConfigSection) -> Self {
        Self {
            extension: extension.name,
            title: provider::find(extension.name).map_or(extension.name, |provider| provider.title),
            api_version: extension.api_version,
            kind: section.kind(),
            source: TypeSource::Shoot(extension, section),
            is_lenient: extension.reads_plain_json(section),
        }
    }

    fn api_type(self) -> Option<&'static Type> {
        match self.source {
            TypeSource::Profile(api_type) => Some(api_type),
            TypeSource::Shoot(extension, section) => extension.schema(section),
        }
    }

    fn schema_name(self) -> String {
        format!("{}-{}", self.extension, self.kind.to_lowercase())
    }
}

/// Returns the configurations in profiles, followed by those in Shoots.
fn config_kinds() -> impl Iterator<Item = ConfigKind> {
    let decoding =
        provider::ALL.iter().filter(|provider| provider.checks.decoding != Decoding::Nobody);
    let in_profiles = decoding.filter_map(|provider| {
        Some(ConfigKind {
            extension: provider.name,
            title: provider.title,
            api_version: provider.api_version,
            kind: CONFIG_KIND,
            source: TypeSource::Profile(provider.config?),
            is_lenient: provider.checks.decoding == Decoding::Lenient,
        })
    });
    let extensions = Extension::all().chain(Extension::addons());
    in_profiles.chain(extensions.flat_map(|extension| {
        let sections = extension.sections();
        sections.map(move |section| ConfigKind::in_shoot(extension, section))
    }))
}

/// Looks up the type of a provider configuration by its `apiVersion` and `kind`.
#[must_use]
pub fn provider_config_type(tree: &Tree<'_>, node: NodeId) -> Option<&'static Type> {
    let text = |name: &str| tree.string(tree.get(node, name)?.value);
    let api_version = text("apiVersion")?;
    let kind = text("kind")?;
    config_kinds()
        .find(|config| config.api_version == api_version && config.kind == kind)
        .and_then(ConfigKind::api_type)
}

/// Returns the description of a field.
#[must_use]
pub fn description(api_type: &Type, field: &str) -> Option<&'static str> {
    descriptions::describe_field(api_type, field)
}

/// Returns the allowed values of an enumerated field.
#[must_use]
pub fn values(api_type: &Type, field: &str) -> &'static [&'static str] {
    descriptions::allowed_values(api_type, field).unwrap_or_default()
}

/// The namespace of a type name. Different providers reuse the same names.
#[derive(Clone, Copy)]
enum TypeNamespace {
    Core,
    Extension(ConfigKind),
}

impl TypeNamespace {
    fn name(self, api_type: &Type) -> String {
        match self {
            Self::Core => api_type.name.to_owned(),
            Self::Extension(config) => format!(
                "{}.{}",
                config.extension,
                api_type.name.rsplit('.').next().unwrap_or(api_type.name)
            ),
        }
    }
}

#[derive(Default)]
struct SchemaBuilder {
    definitions: BTreeMap<String, Json>,
}

impl SchemaBuilder {
    /// Returns the `allOf` subschemas for a kind.
    fn kind(&mut self, kind: &str) -> Json {
        let Some(api_type) = root(kind) else {
            return json!([]);
        };
        let mut schemas =
            vec![self.object(TypeNamespace::Core, api_type), header_schema(API_VERSION, kind)];
        // Only profiles have their `providerConfig` checked. A NamespacedCloudProfile gets its
        // provider type from its parent, so it cannot be required to match.
        if api_type.at(&["spec"]).is_some_and(|spec| spec.field("machineImages").is_some()) {
            schemas.extend(self.provider_parts(kind == "CloudProfile"));
        }
        if kind == "Shoot" {
            schemas.extend(self.shoot_configs());
        }
        Json::Array(schemas)
    }

    /// Returns the subschemas that select a Shoot's configurations by the `type` next to them.
    fn shoot_configs(&mut self) -> Vec<Json> {
        let field = |name: &str, schema: Json| json!({"type": "object", "properties": {name: schema}, "required": [name]});
        let mut schemas = Vec::new();
        for extension in Extension::all() {
            let mut sections = json!({});
            for section in extension.sections() {
                let schema = self.shoot_config(extension, section);
                match section {
                    ConfigSection::Worker => {
                        sections["workers"] =
                            json!({"items": {"properties": {section.field(): schema}}});
                    }
                    _ => sections[section.field()] = schema,
                }
            }
            let owner = if extension.is_network() { "networking" } else { "provider" };
            let in_owner = |schema: Json| field("spec", field(owner, schema));
            let condition = in_owner(field("type", json!({"const": extension.name})));
            schemas
                .push(json!({"if": condition, "then": in_owner(json!({"properties": sections}))}));
        }
        let mut addons = Vec::new();
        for addon in Extension::addons() {
            let is_enabled = json!({
                "properties": {"type": {"const": addon.name}, "disabled": {"enum": [false, null]}},
                "required": ["type"],
            });
            for section in addon.sections() {
                let config =
                    json!({"properties": {section.field(): self.shoot_config(addon, section)}});
                addons.push(json!({"if": is_enabled, "then": config}));
            }
        }
        let extensions = json!({"extensions": {"items": {"allOf": addons}}});
        schemas.push(json!({"properties": {"spec": {"properties": extensions}}}));
        schemas
    }

    fn shoot_config(&mut self, extension: &'static Extension, section: ConfigSection) -> Json {
        let object = self.config(ConfigKind::in_shoot(extension, section));
        // Where a mistake is only a warning, the schema completes fields but accepts anything.
        let alternative = if extension.rejects_unknown_fields(section) {
            json!({"type": "null"})
        } else {
            json!({})
        };
        json!({"anyOf": [object, alternative]})
    }

    fn config(&mut self, config: ConfigKind) -> Json {
        match config.api_type() {
            Some(api_type) => self.object(TypeNamespace::Extension(config), api_type),
            None => json!({}),
        }
    }

    /// Returns one conditional subschema per provider. They are separate from the `spec` type,
    /// which also appears in `status`, where `providerConfig` is not decoded.
    fn provider_parts(&mut self, has_type: bool) -> Vec<Json> {
        let parts = config_kinds().filter(|config| config.kind == CONFIG_KIND);
        let build = |config: ConfigKind| {
            let header = header_schema(config.api_version, config.kind);
            let spec = if has_type {
                json!({
                    "properties": {"type": {"const": config.extension}, "providerConfig": header},
                    "required": ["type", "providerConfig"],
                })
            } else {
                json!({"properties": {"providerConfig": header}, "required": ["providerConfig"]})
            };
            let then = self.config(config);
            json!({
                "if": {"properties": {"spec": spec}, "required": ["spec"]},
                "then": {"properties": {"spec": {"properties": {"providerConfig": then}}}},
            })
        };
        parts.map(build).collect()
    }

    fn manifest(&mut self) -> Json {
        let mut schemas = Vec::new();
        for (kind, api_type) in ROOTS {
            let then = if kind.ends_with("List") {
                self.object(TypeNamespace::Core, api_type)
            } else {
                let body = self.kind(kind);
                self.definitions.insert(
                    (*kind).to_owned(),
                    json!({"description": descriptions::describe_kind(kind), "allOf": body}),
                );
                reference_schema(kind)
            };
            schemas.push(json!({"if": header_schema(API_VERSION, kind), "then": then}));
        }
        let items = json!({"properties": {"items": {"items": {"$ref": "#"}}}});
        schemas.push(json!({"if": header_schema("v1", "List"), "then": items}));
        Json::Array(schemas)
    }

    /// Returns a reference to a type, adding its definition on first use.
    fn object(&mut self, owner: TypeNamespace, api_type: &'static Type) -> Json {
        let name = owner.name(api_type);
        if !self.definitions.contains_key(&name) {
            // The placeholder stops the recursion for self-referential types.
            self.definitions.insert(name.clone(), Json::Null);
            let fields = api_type.fields.iter().map(|field| {
                let mut schema = self.shape(owner, &field.shape);
                if let Some(values) = descriptions::allowed_values(api_type, field.name) {
                    // The enum only drives completion. Decoding accepts other values, and `cpcap
                    // lint` reports them.
                    let suggest = |schema: &Json| json!({"anyOf": [{"enum": values}, schema]});
                    match field.shape {
                        Shape::List(_) => {
                            let item = self.shape(owner, &Shape::String);
                            schema["items"] = suggest(&item);
                        }
                        _ => schema = suggest(&schema),
                    }
                }
                if let Some(text) = descriptions::describe_field(api_type, field.name) {
                    schema["description"] = json!(text);
                }
                (field.name.to_owned(), schema)
            });
            let properties: Map<String, Json> = fields.collect();
            let mut object = json!({"type": ["object", "null"], "properties": properties});
            if !matches!(owner, TypeNamespace::Extension(config) if config.is_lenient) {
                object["additionalProperties"] = json!(false);
            }
            self.definitions.insert(name.clone(), object);
        }
        reference_schema(&name)
    }

    /// Converts a field type. Every field accepts null, which means unset.
    fn shape(&mut self, owner: TypeNamespace, shape: &Shape) -> Json {
        match shape {
            Shape::String => json!({"type": ["string", "null"]}),
            Shape::Bool => json!({"type": ["boolean", "null"]}),
            Shape::Int32 => {
                json!({"type": ["integer", "null"], "minimum": i32::MIN, "maximum": i32::MAX})
            }
            Shape::Int64 => json!({"type": ["integer", "null"]}),
            Shape::Float64 => json!({"type": ["number", "null"]}),
            Shape::IntOrString => json!({"type": ["integer", "string", "null"]}),
            Shape::Quantity => json!({"type": ["string", "number", "null"], "pattern": QUANTITY}),
            Shape::Time => json!({"type": ["string", "null"], "pattern": TIME}),
            Shape::Duration => json!({"type": ["string", "null"], "pattern": DURATION}),
            Shape::Raw => json!({}),
            Shape::List(inner) => {
                json!({"type": ["array", "null"], "items": self.shape(owner, inner)})
            }
            Shape::Map(inner) => {
                json!({"type": ["object", "null"], "additionalProperties": self.shape(owner, inner)})
            }
            Shape::Object(api_type) => self.object(owner, api_type),
        }
    }
}

/// The whitespace that the decoder trims from a quantity.
macro_rules! blanks {
    () => {
        "[ \\x85\\xA0\u{1680}\u{2000}-\u{200A}\u{202F}\u{205F}\u{3000}]*"
    };
}

/// Matches every valid quantity, without checking the exponent's range. Patterns must work in
/// ECMAScript, RE2 (kubeconform) and Rust, so they use no lookaround or named classes.
const QUANTITY: &str = concat!(
    "^",
    blanks!(),
    "(",
    r"[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?",
    // The API server parses a quantity without digits as 0.
    r"|[+-]?\.?([KMGT]i|[numkMGTPE]|[eE](\+?[0-9]+|-0*[0-9]))",
    r"|[+-]\.?|\.",
    ")",
    blanks!(),
    "$",
);
/// Matches every timestamp that Go accepts, without checking that the date exists.
const TIME: &str = r"^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{1,2}:[0-9]{2}:[0-9]{2}([.,][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$";
const DURATION: &str = r"^[+-]?(0|(([0-9]+\.?[0-9]*|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+)$";

fn reference_schema(name: &str) -> Json {
    json!({"$ref": format!("#/$defs/{name}")})
}

/// Returns a schema that requires the given `apiVersion` and `kind`.
fn header_schema(api_version: &str, kind: &str) -> Json {
    json!({
        "type": "object",
        "properties": {"apiVersion": {"const": api_version}, "kind": {"const": kind}},
        "required": ["apiVersion", "kind"],
    })
}

#[cfg(test)]
mod tests {
    use cpcap_base::model::schema::{Shape, Type, root};

    use super::{SchemaBuilder, TypeNamespace, config_kinds, descriptions, find, names};

    /// Collects all reachable types, skipping `status` and `metadata`.
    fn below(api_type: &'static Type, types: &mut Vec<&'static Type>) {
        // Types are statics without an ID, and different providers reuse their names.
        if types.iter().any(|other| std::ptr::eq(*other, api_type)) {
            return;
        }
        types.push(api_type);
        for field in
            api_type.fields.iter().filter(|field| !matches!(field.name, "status" | "metadata"))
        {
            let mut shape = &field.shape;
            while let Shape::List(inner) | Shape::Map(inner) = shape {
                shape = inner;
            }
            if let Shape::Object(inner) = shape {
                below(inner, types);
            }
        }
    }

    #[test]
    fn every_field_of_profiles_is_described() {
        let mut types = Vec::new();
        for kind in ["CloudProfile", "NamespacedCloudProfile"] {
            below(root(kind).expect("a kind"), &mut types);
        }
        for name in ["aws", "azure", "gcp", "openstack", "alicloud"] {
            let provider = cpcap_gardener::provider::find(name).expect("a provider");
            below(provider.config.expect("a type"), &mut types);
        }
        let fields = types
            .iter()
            .flat_map(|api_type| api_type.fields.iter().map(|field| (*api_type, field.name)));
        let silent: Vec<_> = fields
            .filter(|(api_type, field)| descriptions::describe_field(api_type, field).is_none())
            .map(|(api_type, field)| (api_type.name, field))
            .collect();
        assert!(silent.is_empty(), "{silent:?}");
    }

    /// Types with the same name collapse into one definition.
    #[test]
    fn types_with_the_same_name_are_equal() {
        let mut definitions = std::collections::BTreeMap::new();
        for config in config_kinds() {
            let mut types = Vec::new();
            below(config.api_type().expect("a type"), &mut types);
            for api_type in types {
                let name = TypeNamespace::Extension(config).name(api_type);
                let fields = format!("{api_type:?}");
                assert_eq!(*definitions.entry(name).or_insert(fields.clone()), fields);
            }
        }
    }

    #[test]
    fn every_name_has_a_schema() {
        assert!(names().len() > 15);
        assert!(names().iter().all(|(name, _)| find(name).is_some()));
        assert!(find("pod").is_none());
        assert!(SchemaBuilder::default().definitions.is_empty());
    }
}
