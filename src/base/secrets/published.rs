//! Decides which values of Secrets the reports about a set of files hide. The names of a profile's
//! entries are public, even if a repository keeps all of its values in a Secret.

use std::collections::HashSet;

use serde_json::Value;

use super::HIDDEN;
use super::keys::is_public_section;
use crate::base::source::{FileId, Source, Sources};
use crate::base::text::KnownSecrets;
use crate::base::yaml;

impl Sources {
    /// Returns the values of Secrets that a file has, or that have arrived in it.
    pub(crate) fn find_known_secrets(&self, file: FileId) -> KnownSecrets {
        let source = self.get(file);
        let mut secrets = source.known_secrets.clone();
        if source.rendered_from().is_none() && yaml::has_sops_metadata(source.text()) {
            secrets.extend(self.list_rendered_secrets().values().to_vec());
        }
        secrets.without(|value| self.is_profile_name(value))
    }

    /// Returns the values of Secrets that have arrived in any rendered object.
    pub(crate) fn list_rendered_secrets(&self) -> KnownSecrets {
        let rendered = self.iter().filter(|(_, source)| source.rendered_from().is_some());
        let values = rendered.flat_map(|(_, source)| source.known_secrets.values());
        let mut secrets = KnownSecrets::default();
        secrets.extend(values.cloned().collect());
        secrets.without(|value| self.is_profile_name(value))
    }

    /// Hides those values in a finished report, where they may be the name of a pool, for example.
    pub(crate) fn hide_rendered_secrets(&self, report: Vec<u8>) -> Vec<u8> {
        let secrets = self.list_rendered_secrets();
        if secrets.is_empty() {
            return report;
        }
        secrets.replace_distinctive(&String::from_utf8_lossy(&report), HIDDEN).into_bytes()
    }

    fn is_profile_name(&self, value: &str) -> bool {
        self.iter().any(|(_, source)| source.list_profile_names().contains(value))
    }
}

impl KnownSecrets {
    /// Returns the name of an entry, unless it has a secret.
    pub(crate) fn mask_name<'n>(&self, name: &'n str) -> &'n str {
        if self.occur_in(name) { HIDDEN } else { name }
    }
}

impl Source {
    fn list_profile_names(&self) -> &HashSet<String> {
        self.profile_names.get_or_init(|| {
            let mut names = HashSet::new();
            if self.text().contains("CloudProfile") && !self.text().contains("{{") {
                for document in yaml::read(self.text()) {
                    add_profile_names(&document.to_json().unwrap_or_default(), &mut names);
                }
            }
            names
        })
    }
}

fn add_profile_names(object: &Value, names: &mut HashSet<String>) {
    for item in object["items"].as_array().into_iter().flatten() {
        add_profile_names(item, names);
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
            Value::String(name) => drop(names.insert(name.clone())),
            _ => {}
        }
    }
}
