//! Reads what Argo CD's Applications and ApplicationSets deploy.

use serde_json::{Value, json};

use crate::sources::landscapes::content::{kinds_in, list_at, string_at, strings_in};
use crate::sources::landscapes::deployers::definition::{Definition, DeployerKind};
use crate::sources::landscapes::deployers::fields::select_fields;
use crate::sources::landscapes::deployers::interface::Deployer;
use crate::sources::repository::join_path;

const APPLICATION: DeployerKind = DeployerKind {
    group: Some("argoproj.io"),
    name: "Application",
    label: "Argo CD Application",
};
const APPLICATION_SET: DeployerKind = DeployerKind {
    name: "ApplicationSet",
    ..APPLICATION
};

pub(super) struct ArgoCd;

impl Deployer for ArgoCd {
    fn name(&self) -> &'static str {
        "Argo CD"
    }

    fn kinds(&self) -> &'static [DeployerKind] {
        &[APPLICATION, APPLICATION_SET]
    }

    fn markers(&self) -> &'static [&'static str] {
        &["argoproj.io/"]
    }

    fn read_object(&self, object: &Value, definition: &mut Definition) {
        read_application(definition, &object["spec"]);
    }

    fn classify_template(&self, _file: &str, text: &str) -> Option<DeployerKind> {
        let find = |name| self.kinds().iter().find(|kind| kind.name == name).copied();
        kinds_in(text)
            .find_map(find)
            .filter(|_| text.contains("argoproj.io/"))
    }
}

fn read_application(definition: &mut Definition, spec: &Value) {
    let application = spec.pointer("/template/spec").unwrap_or(spec);
    let sources = list_at(application, "/sources").iter();
    let (mut overrides, mut settings) = (Vec::new(), Vec::new());
    for source in sources.chain(application.get("source")) {
        let path = string_at(source, "/path");
        let is_pinned = string_at(source, "/targetRevision")
            .trim_start_matches('v')
            .starts_with(|first: char| first.is_ascii_digit());
        // Every repository has the path `.`, but only others are pinned to a version.
        if source["chart"].is_string() || is_pinned && join_path("", path) == Some(String::new()) {
            let names = [string_at(source, "/chart"), string_at(source, "/repoURL")];
            definition.remotes.extend(names.map(str::to_owned));
        } else if path.starts_with("{{") {
            for generated in strings_in(&spec["generators"]) {
                if !generated.trim_matches(['.', '/']).is_empty() {
                    definition.add_target("", generated);
                }
            }
        } else if source["path"].is_string() {
            definition.add_target("", path);
        }
        for file in strings_in(&source["helm"]["valueFiles"]) {
            match file.split_once('/') {
                Some((first, rest)) if first.is_empty() || first.starts_with('$') => {
                    definition.add_values_file("", rest);
                }
                _ => definition.add_values_file(path, file),
            }
        }
        let inline = ["values", "valuesObject", "parameters", "fileParameters"];
        overrides.push(select_fields(&source["helm"], &inline));
        overrides.push(select_fields(source, &["kustomize", "plugin"]));
        settings.push(source);
    }
    for generated in strings_in(&spec["generators"]) {
        definition.add_values_file("", generated);
    }
    overrides.retain(|value| !value.is_null());
    if !overrides.is_empty() {
        definition.overrides = overrides.into();
    }
    definition.settings = json!([settings, application["destination"], spec["generators"]]);
}

/// Returns the parameters of an ApplicationSet's generators that decide what it deploys and
/// where, as JSON pointers into a generator's file.
pub(crate) fn list_parameters(definition: &Definition) -> Vec<String> {
    let mut pointers = Vec::new();
    if definition.kind != APPLICATION_SET {
        return pointers;
    }
    for rest in strings_in(&definition.settings)
        .iter()
        .flat_map(|text| text.split("{{").skip(1))
    {
        let expression = rest.split_once("}}").map_or("", |(inside, _)| inside);
        let paths = expression.split(|c: char| !c.is_alphanumeric() && !"_.-".contains(c));
        let paths = paths.map(|path| path.trim_matches(['.', '-']));
        let paths = paths.filter(|path| !path.is_empty());
        pointers.extend(paths.map(|path| format!("/{}", path.replace('.', "/"))));
    }
    pointers
}
