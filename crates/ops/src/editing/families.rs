//! Assigns files to the CloudProfile that their objects depend on, so that the edit of one profile
//! does not read all others.

use std::collections::HashMap;

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::config::ProviderRules;
use cpcap_base::grouping::group_by_key;
use cpcap_base::source::{FileId, Sources};

/// The names of the CloudProfiles in each file, and of those that its other objects use. A file that
/// could concern any profile is not listed.
#[derive(Default)]
pub struct ProfileFamilies(HashMap<FileId, Vec<String>>);

impl ProfileFamilies {
    pub fn new(sources: &Sources, inputs: &[InputFile], rules: &ProviderRules) -> Self {
        let files = parse_files(sources, inputs);
        let manifests = Manifests::new(&files, &[]);
        let snapshot = manifests.snapshot(sources, rules);
        let mut families = HashMap::new();
        for (file, items) in group_by_key(snapshot.input.items.iter().map(|item| (item.file, item)))
        {
            let roots = items.iter().map(|item| {
                let root = snapshot.locate_profile(item).ok()?.iter().last()?;
                item.is_decoded().then(|| (*root.object.meta.name).to_owned())
            });
            // An export shows that the fleet is known, whichever profiles it uses.
            if let Some(mut roots) = roots.collect::<Option<Vec<_>>>()
                && !sources.get(file).is_stored()
            {
                roots.dedup();
                families.insert(file, roots);
            }
        }
        for other in &snapshot.input.others {
            families.remove(&other.file);
        }
        Self(families)
    }

    /// Whether a file may have an object that depends on the CloudProfile `name`.
    pub fn concerns(&self, file: FileId, name: &str) -> bool {
        self.0.get(&file).is_none_or(|roots| roots.iter().any(|root| root == name))
    }
}
