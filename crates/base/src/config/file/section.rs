//! Declares each setting once, for the parser, the JSON Schema and the messages that advise it.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use crate::config::file::NAME;
use crate::config::file::read::{ConfigEntry, ConfigParser};
use crate::yaml::NodeId;

/// A map of the configuration file with fixed keys.
pub trait Section: Default + 'static {
    /// The name of its definition in the schema.
    const NAME: &str;
    const DESCRIPTION: &str;
    /// The way to the map, as messages name it before a key.
    const PREFIX: &str;
    const SETTINGS: &[Setting<Self>];
}

/// Stores the value at a node, which has the given field path.
type Reader<S> = fn(&mut ConfigParser<'_, '_>, NodeId, &str, &mut S);

/// A key of the section `S`. It is displayed as its path, in backticks.
pub struct Setting<S> {
    key: &'static str,
    description: &'static str,
    schema: fn(&mut SchemaGenerator) -> Schema,
    is_required: bool,
    read: Reader<S>,
}

impl<S: Section> Setting<S> {
    /// `T` describes the valid values in the schema.
    pub(super) const fn optional<T: JsonSchema>(
        key: &'static str,
        description: &'static str,
        read: Reader<S>,
    ) -> Self {
        Self { is_required: false, ..Self::required::<Option<T>>(key, description, read) }
    }

    pub(super) const fn required<T: JsonSchema>(
        key: &'static str,
        description: &'static str,
        read: Reader<S>,
    ) -> Self {
        let schema = SchemaGenerator::subschema_for::<T>;
        Self { key, description, schema, is_required: true, read }
    }

    pub fn key(&self) -> &'static str {
        self.key
    }

    /// Says what to write where, as in "`allow-missing: [shoots]` under `check` in .cpcap.yaml".
    /// `value` is YAML in flow style.
    pub fn advise(&self, value: impl fmt::Display) -> String {
        match S::PREFIX.strip_suffix('.') {
            Some(section) => format!("`{}: {value}` under `{section}` in {NAME}", self.key),
            None => format!("`{}: {value}` in {NAME}", self.key),
        }
    }
}

impl<S: Section> fmt::Display for Setting<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}{}`", S::PREFIX, self.key)
    }
}

pub fn list_keys<S: Section>() -> Vec<&'static str> {
    S::SETTINGS.iter().map(Setting::key).collect()
}

impl ConfigParser<'_, '_> {
    /// Reads a section, and reports its unknown and missing keys.
    pub(super) fn section<S: Section>(&mut self, map: NodeId, field: &str) -> S {
        let section = self.partial_section(map, field);
        for setting in S::SETTINGS.iter().filter(|setting| setting.is_required) {
            if self.tree.get(map, setting.key).is_none() {
                self.problem(self.tree.span(map), field, format!("`{}` is required", setting.key));
            }
        }
        section
    }

    /// Like [`Self::section`], but leaves missing keys to the caller.
    pub(super) fn partial_section<S: Section>(&mut self, map: NodeId, field: &str) -> S {
        let mut section = S::default();
        for ConfigEntry { key, node, .. } in self.entries(map, field, &list_keys::<S>()) {
            let path = if field.is_empty() { key.to_owned() } else { format!("{field}.{key}") };
            if let Some(setting) = S::SETTINGS.iter().find(|setting| setting.key == key) {
                (setting.read)(self, node, &path, &mut section);
            }
        }
        section
    }
}

/// The JSON Schema of a section.
#[derive(Debug)]
pub struct SectionSchema<S>(PhantomData<S>);

impl<S: Section> JsonSchema for SectionSchema<S> {
    fn schema_name() -> Cow<'static, str> {
        S::NAME.into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let mut properties = serde_json::Map::new();
        let mut required = Vec::new();
        for setting in S::SETTINGS {
            let mut schema = (setting.schema)(generator);
            schema.insert("description".to_owned(), setting.description.into());
            properties.insert(setting.key.to_owned(), schema.into());
            if setting.is_required {
                required.push(setting.key);
            }
        }
        let mut schema = json_schema!({
            "description": S::DESCRIPTION,
            "type": "object",
            "properties": properties,
            "additionalProperties": false,
        });
        if !required.is_empty() {
            schema.insert("required".to_owned(), required.into());
        }
        schema
    }
}
