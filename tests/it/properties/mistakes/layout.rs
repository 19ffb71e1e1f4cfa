//! Writes one landscape as plain files, as charts and as overlays. The user's file has each line
//! of the profile's `spec` at the same line number.

use std::process::Command;

use crate::common::{Dir, git, root};

/// The number of lines above the fields of `spec`.
pub(super) const HEADER_LINES: usize = 5;

const CHART: &str = "apiVersion: v2\nname: aws\nversion: 1.0.0\n";

const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: profiles, namespace: garden}\ndata:\n  profile.yaml: {{ tpl (.Files.Get \"profile.tpl\") . | b64enc }}\n";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Layout {
    Plain,
    ToYaml,
    Range,
    Secret,
    /// Versions are the keys of a map.
    Subchart,
    MergePatch,
    JsonPatch,
}

/// One version gets two parts, so that it is a number without its quotes.
pub(super) fn read_fixture(path: &str) -> String {
    let text = std::fs::read_to_string(root().join("testdata/fixtures").join(path)).unwrap();
    text.replace("1592.9.0", "\"1592.90\"")
}

impl Layout {
    pub(super) const RENDERED: [Self; 6] = [
        Self::ToYaml,
        Self::Range,
        Self::Secret,
        Self::Subchart,
        Self::MergePatch,
        Self::JsonPatch,
    ];

    /// The file that the user edits.
    pub(super) fn file(self) -> &'static str {
        match self {
            Self::Plain => "profile.yaml",
            Self::MergePatch | Self::JsonPatch => "live/patch.yaml",
            _ => "live.yaml",
        }
    }

    /// Returns the text of that file.
    pub(super) fn convert(self, profile: &str) -> String {
        let header = match self {
            Self::Plain | Self::MergePatch => return profile.to_owned(),
            Self::ToYaml | Self::Secret => "\n\n\n\nprofile:\n",
            Self::Range => "\n\n\n\n\n",
            Self::Subchart => "\n\n\n\naws:\n",
            Self::JsonPatch => "\n\n- op: replace\n  path: /spec\n  value:\n",
        };
        let lines = profile.lines().skip(HEADER_LINES).map(|line| self.convert_line(line) + "\n");
        header.to_owned() + &String::from_iter(lines)
    }

    fn convert_line(self, line: &str) -> String {
        match (self, line.split_once("- version: ")) {
            (Self::Range, _) => line.strip_prefix("  ").unwrap_or(line).to_owned(),
            (Self::Subchart, Some((indentation, version))) => format!("{indentation} {version}:"),
            (Self::JsonPatch, _) => format!("  {line}"),
            _ => line.to_owned(),
        }
    }

    /// Creates a repository in which the clean landscape is committed.
    pub(super) fn create(self) -> Dir {
        let profile = read_fixture("mistakes/aws/profile.yaml");
        let dir = Dir::new();
        for file in ["project.yaml", "shoot.yaml"] {
            dir.write(file, read_fixture(&format!("mistakes/aws/{file}")));
        }
        dir.write(self.file(), self.convert(&profile));
        let source = match self {
            Self::Plain => "{path: profile.yaml}",
            Self::MergePatch | Self::JsonPatch => {
                dir.write("base/profile.yaml", &profile);
                dir.write("base/kustomization.yaml", "resources: [profile.yaml]\n");
                dir.write("live/kustomization.yaml", "resources: [../base]\npatches:\n- path: patch.yaml\n  target: {kind: CloudProfile}\n");
                "{kustomize: live}"
            }
            _ => {
                self.write_chart(&dir, &profile);
                "{helm: {chart: chart, values: [live.yaml]}}"
            }
        };
        dir.write(
            ".cpcap.yaml",
            format!("landscapes:\n- name: live\n  sources: [{source}, {{path: project.yaml}}, {{path: shoot.yaml}}]\n"),
        );
        git(dir.path(), &["init", "-q", "-b", "main"]);
        git(dir.path(), &["add", "-A"]);
        git(dir.path(), &["commit", "-qm", "Add the landscape"]);
        dir
    }

    fn write_chart(self, dir: &Dir, profile: &str) {
        let header = String::from_iter(profile.split_inclusive('\n').take(HEADER_LINES));
        let copied = header + "{{ toYaml .Values.profile | indent 2 }}\n";
        let range = read_fixture("layouts/range.tpl");
        dir.write("chart/Chart.yaml", CHART.replace("aws", "garden"));
        match self {
            Self::Range => {
                dir.write("chart/templates/profile.yaml", range);
                // Each value is in two files, and only one of them counts.
                dir.write("chart/values.yaml", self.convert(profile));
            }
            Self::Subchart => {
                dir.write("chart/charts/aws/Chart.yaml", CHART);
                dir.write(
                    "chart/charts/aws/templates/profile.yaml",
                    range.replace(" .version ", " $version "),
                );
            }
            Self::Secret => {
                dir.write("chart/profile.tpl", copied);
                dir.write("chart/templates/secret.yaml", SECRET);
            }
            _ => dir.write("chart/templates/profile.yaml", copied),
        }
    }

    /// Returns what the real renderer prints, which is nothing if it fails.
    pub(super) fn render(self, dir: &Dir) -> Vec<u8> {
        let command: &[&str] = match self {
            Self::MergePatch | Self::JsonPatch => &["kustomize", "build", "./live"],
            _ => &["helm", "template", "./chart", "--values", "live.yaml"],
        };
        Command::new(command[0])
            .args(&command[1..])
            .current_dir(dir.path())
            .output()
            .unwrap()
            .stdout
    }
}
