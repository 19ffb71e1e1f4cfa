//! The fields of the extensions' configurations, read from `schemas.json` here and in `addons`.
//!
//! A file maps each extension to its Go types, in the notation of `testdata/schema.json`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value as Json;

use super::Extension;
use super::addons::ADDONS;
use super::decoding::ConfigSection;
use crate::base::model::schema::{Field, Omit, Shape, Type};
use crate::gardener::provider::{self, part::OTHER_KIND};

/// The types of one extension, by name.
type TypeTable = BTreeMap<&'static str, &'static Type>;

/// The extension, kind and type of each configuration.
type ConfigTypes = Vec<(&'static str, &'static str, &'static Type)>;

static CONFIGS: LazyLock<ConfigTypes> =
    LazyLock::new(|| build_configs(include_str!("schemas.json"), super::EXTENSIONS, "v1alpha1"));

/// These are separate, so that only a Shoot that configures an add-on pays for parsing them.
static ADDON_CONFIGS: LazyLock<ConfigTypes> =
    LazyLock::new(|| build_configs(include_str!("addons/schemas.json"), ADDONS, "addon"));

/// `package` is the prefix of the type names in `text`.
fn build_configs(text: &str, extensions: &[&Extension], package: &str) -> ConfigTypes {
    let definitions: Json = serde_json::from_str(text).expect("schemas.json is valid JSON");
    let definitions: &'static Json = Box::leak(Box::new(definitions));
    let mut configs = Vec::new();
    for extension in extensions {
        let mut table = TypeTable::new();
        for kind in extension.sections().map(ConfigSection::kind) {
            let name = format!("{package}.{kind}");
            let schema = build_type(&definitions[extension.name], &name, &mut table)
                .or_else(|| find_provider_type(extension.name, kind));
            configs.extend(schema.map(|schema| (extension.name, kind, schema)));
        }
    }
    configs
}

pub(super) fn find_schema(extension: &str, section: ConfigSection) -> Option<&'static Type> {
    let configs = match section {
        ConfigSection::Addon(_) => &ADDON_CONFIGS,
        _ => &CONFIGS,
    };
    configs
        .iter()
        .find(|config| (config.0, config.1) == (extension, section.kind()))
        .map(|config| config.2)
}

/// Looks up a kind that the provider's profile decoder also knows, and so already has a table.
fn find_provider_type(name: &str, kind: &str) -> Option<&'static Type> {
    let kinds = provider::find(name)?.others;
    kinds
        .iter()
        .find(|(other, schema)| *other == kind && schema.name != OTHER_KIND.name)
        .map(|(_, schema)| *schema)
}

/// Types are leaked, because the decoder takes static tables and they are built only once.
fn build_type(
    definitions: &'static Json,
    name: &str,
    table: &mut TypeTable,
) -> Option<&'static Type> {
    if let Some(known) = table.get(name) {
        return Some(*known);
    }
    let (name, fields) = definitions.as_object()?.get_key_value(name)?;
    let fields = fields.as_array()?.iter().map(|field| {
        Some(Field {
            name: field[0].as_str()?,
            shape: build_shape(definitions, &field[1], table)?,
            omit: find_omit_rule(&field[1], field[2].as_bool()?),
        })
    });
    let fields = fields.collect::<Option<Vec<_>>>()?.leak();
    let built: &Type = Box::leak(Box::new(Type { name, fields }));
    table.insert(name, built);
    Some(built)
}

fn build_shape(definitions: &'static Json, shape: &Json, table: &mut TypeTable) -> Option<Shape> {
    if let Some(scalar) = shape.as_str() {
        return match scalar.trim_start_matches('?') {
            "string" => Some(Shape::String),
            "bool" => Some(Shape::Bool),
            "int32" => Some(Shape::Int32),
            // There is no unsigned shape, so the extension's hook checks the range of a `uint32`.
            "int64" | "uint32" => Some(Shape::Int64),
            "float64" => Some(Shape::Float64),
            "Quantity" => Some(Shape::Quantity),
            "Duration" => Some(Shape::Duration),
            "RawExtension" => Some(Shape::Raw),
            _ => None,
        };
    }
    if let Some(name) = shape["ref"].as_str() {
        return build_type(definitions, name, table).map(Shape::Object);
    }
    let (wrapper, inner) = ["optional", "list", "map"]
        .into_iter()
        .find_map(|wrapper| Some((wrapper, shape.get(wrapper)?)))?;
    let inner = build_shape(definitions, inner, table)?;
    Some(match wrapper {
        "list" => Shape::List(Box::leak(Box::new(inner))),
        "map" => Shape::Map(Box::leak(Box::new(inner))),
        _ => inner,
    })
}

/// Go's `omitempty` omits nil pointers and zero values, but never structs.
fn find_omit_rule(shape: &Json, omit_empty: bool) -> Omit {
    let is_pointer =
        shape.get("optional").is_some() || shape.as_str().is_some_and(|name| name.starts_with('?'));
    if !omit_empty || shape.get("ref").is_some() {
        Omit::Never
    } else if is_pointer {
        Omit::Unset
    } else {
        Omit::Empty
    }
}
