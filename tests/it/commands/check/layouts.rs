//! Applies the changes in `testdata/cases/rendered/check/changes.yaml` to one repository in several layouts.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::Value;

use super::argo_cd::{PRUNE, application};
use super::sources::{flux_kustomization, helm_release};
use super::{commit, failures, failures_with, fixture};
use crate::common::Dir;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Change {
    name: String,
    landscape: Option<String>,
    profile: Vec<(String, String)>,
    shoot: Vec<(String, String)>,
    fails: Option<String>,
}

#[derive(Clone, Copy, Debug)]
enum Layout {
    Plain,
    Kustomize,
    Helm,
    /// `canary` gets its profile from a HelmRelease, and `live` from a patch in a Flux Kustomization.
    Flux,
    /// Like `Flux`, with one destination for each landscape.
    ArgoCd,
    /// Another tool has rendered the files of `Plain`, without git.
    Rendered,
}

const HELM_LANDSCAPES: &str = "\
landscapes:
- name: canary
  sources:
  - helm: {chart: chart, values: [canary/values.yaml]}
  - path: canary/projects
- name: live
  sources:
  - helm: {chart: chart, values: [live/values.yaml]}
  - path: live/projects
";

/// Writes a chart that renders a profile, and returns the values for `profile`.
fn write_chart(dir: &Dir, profile: &str) -> String {
    let (header, spec) = profile.split_once("spec:\n").unwrap();
    dir.write("chart/Chart.yaml", "apiVersion: v2\nname: profiles\nversion: 1.0.0\n");
    dir.write(
        "chart/templates/profile.yaml",
        [header, "spec: {{- toYaml .Values.profile | nindent 2 }}\n"].concat(),
    );
    format!("profile:\n{spec}")
}

impl Layout {
    fn write(self, dir: &Dir, change: &Change) {
        for (landscape, version) in [("canary", "1.33.4"), ("live", "1.32.9")] {
            let apply = |mut text: String, edits: &[(String, String)]| {
                if change.landscape.as_deref().unwrap_or("live") == landscape {
                    for (from, to) in edits {
                        assert!(text.contains(from), "{}: {from}", change.name);
                        text = text.replace(from, to);
                    }
                }
                text
            };
            let shoot = apply(fixture("shoot.yaml").replace("1.32.9", version), &change.shoot);
            dir.write(&format!("{landscape}/projects/web.yaml"), shoot);
            self.write_profile(dir, landscape, &apply(fixture("profile.yaml"), &change.profile));
        }
    }

    fn write_profile(self, dir: &Dir, landscape: &str, profile: &str) {
        match self {
            Self::Plain | Self::Rendered => {
                dir.write(&format!("{landscape}/profile.yaml"), profile);
            }
            Self::Kustomize => {
                dir.write("base/profile.yaml", fixture("profile.yaml"));
                dir.write("base/kustomization.yaml", "resources: [profile.yaml]\n");
                dir.write(&format!("{landscape}/patch.yaml"), profile);
                dir.write(
                    &format!("{landscape}/kustomization.yaml"),
                    "resources: [../base, projects/web.yaml]\npatches: [{path: patch.yaml}]\n",
                );
            }
            Self::Helm => {
                dir.write(".cpcap.yaml", HELM_LANDSCAPES);
                dir.write(&format!("{landscape}/values.yaml"), write_chart(dir, profile));
            }
            Self::ArgoCd => {
                let source = if landscape == "canary" {
                    let values = Value::from(write_chart(dir, profile));
                    format!("path: chart, helm: {{values: {values}}}")
                } else {
                    dir.write("base/profile.yaml", fixture("profile.yaml"));
                    dir.write("base/kustomization.yaml", "resources: [profile.yaml]\n");
                    let patch = Value::from(profile);
                    format!("path: base, kustomize: {{patches: [{{patch: {patch}}}]}}")
                };
                let projects = format!("path: {landscape}/projects");
                let applications =
                    [("profiles", source), ("projects", projects)].map(|(name, source)| {
                        application(&format!("{landscape}-{name}"), &source, PRUNE)
                    });
                let text =
                    applications.concat().replace("{name: live,", &format!("{{name: {landscape},"));
                dir.write(&format!("apps/{landscape}.yaml"), text);
            }
            Self::Flux => {
                let indent = |text: &str| text.replace('\n', "\n      ");
                let source = if landscape == "canary" {
                    let values = format!("values:\n      {}", indent(&write_chart(dir, profile)));
                    helm_release("profiles", "./chart", &values)
                } else {
                    dir.write("base/profile.yaml", fixture("profile.yaml"));
                    let patches = format!("patches:\n  - patch: |\n      {}", indent(profile));
                    flux_kustomization("profiles", "./base", &patches)
                };
                let projects =
                    flux_kustomization("projects", &format!("./{landscape}/projects"), "");
                dir.write(&format!("clusters/{landscape}/profiles.yaml"), source);
                dir.write(&format!("clusters/{landscape}/projects.yaml"), projects);
            }
        }
    }

    /// Asserts the verdict of every change, and returns the reasons.
    fn check_changes(self) -> Vec<(String, BTreeSet<String>)> {
        let changes: Vec<Change> =
            serde_json::from_value(crate::system::ci::yaml(&fixture("changes.yaml"))).unwrap();
        let harmful = changes.iter().filter(|change| change.fails.is_some()).count();
        assert!(harmful >= 15 && changes.len() - harmful >= 15);
        let dir = Dir::new();
        self.write(&dir, &Change::default());
        let old = Dir::new();
        match self {
            Self::Rendered => self.write(&old, &Change::default()),
            _ => commit(&dir),
        }
        let [canary, live] =
            ["canary", "live"].map(|name| format!("{name}={}", old.path().join(name).display()));
        let rendered = ["--rendered", &canary, "canary", "--rendered", &live, "live"];
        let check = |change: Change| {
            self.write(&dir, &change);
            let reasons = match self {
                Self::Rendered => failures_with(&dir, &rendered),
                _ => failures(&dir),
            };
            let is_expected =
                change.fails.map_or(reasons.is_empty(), |reason| reasons.contains(&reason));
            assert!(is_expected, "{self:?}: {}: {reasons:?}", change.name);
            (change.name, reasons)
        };
        changes.into_iter().map(check).collect()
    }
}

/// The reference for all other layouts.
static PLAIN_VERDICTS: LazyLock<Vec<(String, BTreeSet<String>)>> =
    LazyLock::new(|| Layout::Plain.check_changes());

#[test]
fn good_changes_pass_and_harmful_changes_fail() {
    assert_eq!(Layout::Rendered.check_changes(), *PLAIN_VERDICTS);
}

#[test]
#[ignore = "requires helm and kustomize"]
fn all_layouts_get_the_same_verdicts() {
    assert_eq!(Layout::Kustomize.check_changes(), *PLAIN_VERDICTS);
    assert_eq!(Layout::Helm.check_changes(), *PLAIN_VERDICTS);
    assert_eq!(Layout::Flux.check_changes(), *PLAIN_VERDICTS);
    assert_eq!(Layout::ArgoCd.check_changes(), *PLAIN_VERDICTS);
}
