//! Reads what the releases of a helmfile deploy.

use serde_json::{Value, json};

use crate::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::landscapes::deployers::fields::select_fields;
use crate::landscapes::deployers::interface::Deployer;
use crate::landscapes::files::content::{list_at, string_at, strings_in};
use crate::repository::split_path;

const RELEASE: DeployerKind =
    DeployerKind { group: None, name: "release", label: "helmfile release" };

pub(super) struct Helmfile;

impl Deployer for Helmfile {
    fn name(&self) -> &'static str {
        "helmfile"
    }

    fn kinds(&self) -> &'static [DeployerKind] {
        &[RELEASE]
    }

    fn markers(&self) -> &'static [&'static str] {
        &["releases:", "releases\":"]
    }

    fn find_definitions(&self, file: &str, documents: &[Value]) -> Vec<Definition> {
        let mut definitions = Vec::new();
        for document in documents {
            definitions.extend(
                list_at(document, "/releases")
                    .iter()
                    .filter_map(|release| read_release(file, document, release)),
            );
        }
        definitions
    }

    fn classify_template(&self, file: &str, _text: &str) -> Option<DeployerKind> {
        let mut parts = file.split('/');
        parts.any(|part| part.starts_with("helmfile")).then_some(RELEASE)
    }
}

fn read_release(file: &str, helmfile: &Value, release: &Value) -> Option<Definition> {
    let chart = release["chart"].as_str()?;
    let name = string_at(release, "/name");
    let mut definition = Definition::new(RELEASE, file, name);
    let directory = split_path(file).0;
    definition.add_target(directory, chart);
    let shared = select_fields(helmfile, &["environments", "values", "templates", "bases"]);
    for text in strings_in(release).into_iter().chain(strings_in(&shared)) {
        definition.add_values_file(directory, text);
    }
    definition.overrides =
        select_fields(release, &["set", "jsonPatches", "strategicMergePatches", "transformers"]);
    let inline: Vec<&Value> =
        list_at(release, "/values").iter().filter(|values| values.is_object()).collect();
    if !inline.is_empty() {
        definition.overrides["values"] = json!(inline);
    }
    definition.settings = json!([release, shared]);
    Some(definition)
}
