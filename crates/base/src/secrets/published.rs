//! Decides which values of Secrets the reports about a set of files hide. The names of a profile's
//! entries, of objects and of files are public, even if a repository keeps all of its values in a Secret.

use serde_json::Value;

use super::keys::is_public_section;
use super::{HIDDEN, SecretInputs};
use crate::model::object::GROUP;
use crate::source::{FileId, PublicNames, Source, Sources};
use crate::text::KnownSecrets;
use crate::yaml;

impl Sources {
    /// Returns the values of Secrets that a file has, or that have arrived in it.
    #[doc(hidden)]
    pub fn find_known_secrets(&self, file: FileId) -> KnownSecrets {
        self.get(file).known_secrets.without(|value| self.is_profile_name(value))
    }

    /// Returns the values of Secrets in all files.
    #[doc(hidden)]
    pub fn list_known_secrets(&self) -> KnownSecrets {
        let values = self.iter().flat_map(|(_, source)| source.known_secrets.values());
        let mut secrets = KnownSecrets::default();
        secrets.extend(values.cloned().collect());
        secrets.without(|value| self.is_profile_name(value))
    }

    /// Returns the secrets to replace in a message, where one may be the name of a pool, for example.
    /// None of them is part of the name of a file or an object, which a message has to show.
    #[doc(hidden)]
    pub fn list_message_secrets(&self) -> KnownSecrets {
        self.list_known_secrets().keep_distinctive().without(|value| {
            self.iter().any(|(_, source)| {
                source.name().contains(value) || source.list_public_names().objects.contains(value)
            })
        })
    }

    fn is_profile_name(&self, value: &str) -> bool {
        self.iter().any(|(_, source)| source.list_public_names().entries.contains(value))
    }
}

impl KnownSecrets {
    /// Returns the name of an entry, unless it has a secret.
    pub fn mask_name<'n>(&self, name: &'n str) -> &'n str {
        if self.occur_in(name) { HIDDEN } else { name }
    }

    /// Replaces each secret in a message.
    pub fn hide_in(&self, message: &mut String) {
        for value in self.values() {
            if message.contains(value) {
                *message = message.replace(value, HIDDEN);
            }
        }
    }
}

impl Source {
    /// With `is_secret`, makes every value of the file count as the data of a Secret.
    #[doc(hidden)]
    pub fn secret(mut self, is_secret: bool) -> Self {
        if is_secret {
            let mut values = SecretInputs::default();
            values.add_secret_file(self.text());
            self.known_secrets.extend(values.to_vec());
            self.is_confidential = true;
        }
        self
    }

    fn list_public_names(&self) -> &PublicNames {
        self.public_names.get_or_init(|| {
            let mut names = PublicNames::default();
            if self.text().contains(GROUP) && !self.text().contains("{{") {
                for document in yaml::read(self.text()) {
                    add_names(&document.to_json().unwrap_or_default(), &mut names);
                }
            }
            names
        })
    }
}

fn add_names(object: &Value, names: &mut PublicNames) {
    for item in object["items"].as_array().into_iter().flatten() {
        add_names(item, names);
    }
    for key in ["namespace", "name"] {
        names.objects.extend([object["metadata"][key].as_str().unwrap_or_default(), "/"]);
    }
    if !object["kind"].as_str().is_some_and(|kind| kind.ends_with("CloudProfile")) {
        return;
    }
    let fields = object["spec"].as_object().into_iter().flatten();
    let sections = fields.filter(|(key, _)| is_public_section(key)).map(|(_, section)| section);
    let mut pending: Vec<&Value> = sections.collect();
    pending.extend([&object["metadata"]["name"], &object["spec"]["type"]]);
    while let Some(value) = pending.pop() {
        match value {
            Value::Object(fields) => pending.extend(fields.values()),
            Value::Array(items) => pending.extend(items),
            Value::String(name) => drop(names.entries.insert(name.clone())),
            _ => {}
        }
    }
}
