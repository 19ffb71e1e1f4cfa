//! Finds the versions that have the same provider image. What one says about it holds for all.

use std::collections::HashMap;

use crate::gardener::provider::config::{ImageReference, ProviderImages};

/// A version that has a provider image.
#[derive(Debug)]
struct ImageUser {
    image: String,
    version: String,
    /// The capabilities of which its flavor has exactly one value.
    values: Vec<String>,
}

/// The users of each global image reference.
#[derive(Debug, Default)]
pub(crate) struct SharedNames(HashMap<String, Vec<ImageUser>>);

impl SharedNames {
    pub(crate) fn new(config: &ProviderImages<'_>) -> Self {
        let mut users: HashMap<String, Vec<ImageUser>> = HashMap::new();
        for (_, image, entry) in config.entries() {
            let mut add = |references: &[ImageReference<'_>], values: Vec<String>| {
                for reference in references.iter().filter(|reference| !reference.value.is_empty()) {
                    users.entry((*reference.value).to_owned()).or_default().push(ImageUser {
                        image: (*image.name).to_owned(),
                        version: (*entry.version).to_owned(),
                        values: values.clone(),
                    });
                }
            };
            add(&entry.references, Vec::new());
            for flavor in entry.flavors.iter() {
                let single =
                    flavor.capabilities.iter().filter(|capability| capability.values.len() == 1);
                add(
                    &flavor.references,
                    single.map(|capability| capability.values[0].value.to_owned()).collect(),
                );
            }
        }
        users.retain(|_, users| users.len() > 1);
        Self(users)
    }

    /// Lists the names and capability values of the other versions that have one of `references`.
    pub(crate) fn list(&self, image: &str, version: &str, references: &[&str]) -> Vec<&str> {
        let mut names = Vec::new();
        for user in references.iter().filter_map(|reference| self.0.get(*reference)).flatten() {
            if user.image != image || user.version != version {
                names.push(user.image.as_str());
                names.push(user.version.as_str());
                names.extend(user.values.iter().map(String::as_str));
            }
        }
        names
    }
}
