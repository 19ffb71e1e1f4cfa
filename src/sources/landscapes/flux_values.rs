//! The ConfigMaps and Secrets that Flux objects read their variables and values from.

use std::collections::HashMap;

use serde_json::Value;

use crate::base::yaml;
use crate::sources::landscapes::content::{list_at, string_at};
use crate::sources::landscapes::variables::{UndefinedVariable, Variables};

/// A ConfigMap or Secret as the cluster receives it.
pub(super) struct ValueObject {
    object: Value,
    pub files: Vec<String>,
}

impl ValueObject {
    pub(crate) fn keys(&self) -> impl Iterator<Item = &String> {
        let fields = ["data", "stringData"].into_iter();
        fields
            .filter_map(|field| self.object[field].as_object())
            .flat_map(|data| data.keys())
    }

    pub(crate) fn is_secret(&self) -> bool {
        self.object["kind"] == "Secret"
    }

    /// Returns `None` if the key is missing or encrypted.
    pub(crate) fn value(&self, key: &str) -> Option<String> {
        let data = self.object["data"][key].as_str();
        match self.object["stringData"][key].as_str() {
            _ if self.object["sops"].is_object() => None,
            Some(text) => Some(text.to_owned()),
            None if self.is_secret() => {
                let encoded = data?.bytes().filter(|byte| !byte.is_ascii_whitespace());
                String::from_utf8(yaml::base64(encoded)?).ok()
            }
            None => data.map(str::to_owned),
        }
    }
}

/// ConfigMaps and Secrets by kind and name.
#[derive(Default)]
pub(super) struct ValueObjects(HashMap<(String, String), Vec<ValueObject>>);

impl ValueObjects {
    pub(crate) fn insert(&mut self, object: Value, files: Vec<String>) {
        let [kind, name] =
            ["/kind", "/metadata/name"].map(|key| string_at(&object, key).to_owned());
        self.0
            .entry((kind, name))
            .or_default()
            .push(ValueObject { object, files });
    }

    /// Looks up an item of the `substituteFrom` or `valuesFrom` of a Flux object.
    pub(crate) fn find(&self, object: &Value, reference: &Value) -> Option<&ValueObject> {
        let [kind, name] = ["/kind", "/name"].map(|key| string_at(reference, key).to_owned());
        self.0.get(&(kind, name))?.iter().rfind(|values| {
            let [own, other] =
                [object, &values.object].map(|object| string_at(object, "/metadata/namespace"));
            own == other || own.is_empty() || other.is_empty()
        })
    }

    /// Returns the names that a Flux object refers to and that were not found.
    pub(crate) fn find_missing<'v>(&self, object: &'v Value) -> Vec<&'v str> {
        let missing = list_value_references(object)
            .filter(|reference| self.find(object, reference).is_none());
        missing
            .map(|reference| string_at(reference, "/name"))
            .collect()
    }

    /// Returns the variables of `postBuild`, unless Flux substitutes nothing, and their files.
    pub(crate) fn variables(
        &self,
        object: &Value,
        configured: Option<&[(String, String)]>,
    ) -> (Option<Variables>, Vec<String>) {
        let (mut variables, mut files) = (Variables::default(), Vec::new());
        variables.undefined = UndefinedVariable::Empty;
        for reference in list_value_references(object) {
            match self.find(object, reference) {
                Some(values) => {
                    files.extend_from_slice(&values.files);
                    for key in values.keys() {
                        let value = values.value(key).filter(|_| !values.is_secret());
                        variables
                            .values
                            .insert(key.clone(), value.map(|value| value.replace('\n', "")));
                    }
                }
                None if reference["optional"] == true => {}
                None => variables.undefined = UndefinedVariable::Unknown,
            }
        }
        let inline = object["spec"]["postBuild"]["substitute"].as_object();
        for (name, value) in inline.into_iter().flatten() {
            let text = value
                .as_str()
                .map_or_else(|| value.to_string(), |text| text.replace('\n', ""));
            variables.values.insert(name.clone(), Some(text));
        }
        let is_enabled =
            !variables.values.is_empty() || variables.undefined == UndefinedVariable::Unknown;
        if configured.is_some()
            && (!is_enabled || variables.undefined == UndefinedVariable::Unknown)
        {
            variables.undefined = UndefinedVariable::DefaultOnly;
        }
        for (name, value) in configured.unwrap_or_default() {
            variables
                .values
                .entry(name.clone())
                .or_default()
                .get_or_insert_with(|| value.clone());
        }
        (
            (is_enabled || configured.is_some()).then_some(variables),
            files,
        )
    }
}

/// Returns the items of `substituteFrom` and `valuesFrom`.
pub(super) fn list_value_references(object: &Value) -> impl Iterator<Item = &Value> {
    list_at(object, "/spec/postBuild/substituteFrom")
        .iter()
        .chain(list_at(object, "/spec/valuesFrom"))
}
