//! Reads what the `helmCharts` of a kustomization deploy.

use serde_json::Value;

use crate::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::landscapes::deployers::fields::select_fields;
use crate::landscapes::deployers::interface::Deployer;
use crate::landscapes::files::content::{list_at, string_at, strings_in};
use crate::repository::split_path;

const CHART: DeployerKind =
    DeployerKind { group: None, name: "helmCharts", label: "`helmCharts` entry" };

pub(super) struct KustomizeCharts;

impl Deployer for KustomizeCharts {
    fn name(&self) -> &'static str {
        "Kustomize"
    }

    fn kinds(&self) -> &'static [DeployerKind] {
        &[CHART]
    }

    fn markers(&self) -> &'static [&'static str] {
        &["helmCharts"]
    }

    fn find_definitions(&self, file: &str, documents: &[Value]) -> Vec<Definition> {
        let mut definitions = Vec::new();
        for document in documents {
            definitions.extend(
                list_at(document, "/helmCharts")
                    .iter()
                    .map(|chart| read_chart(file, document, chart)),
            );
        }
        definitions
    }
}

fn read_chart(file: &str, kustomization: &Value, chart: &Value) -> Definition {
    let directory = split_path(file).0;
    let name = string_at(chart, "/name");
    let mut definition = Definition::new(CHART, file, name);
    let home = kustomization["helmGlobals"]["chartHome"].as_str().unwrap_or("charts");
    definition.add_target(directory, &format!("{home}/{name}"));
    for text in strings_in(chart) {
        definition.add_values_file(directory, text);
    }
    definition.overrides = select_fields(chart, &["valuesInline"]);
    definition.settings = chart.clone();
    definition
}
