//! In every layout, each writing command edits the file that `lint` points to, and no other.

use super::embedding::Embedding;
use super::layout::{Layout, read_fixture};
use super::rendered::run;
use crate::common::sweep::check_in_parallel;
use crate::common::{Dir, git};

/// Copies all values, whatever fields a migration adds.
const COPYING_TEMPLATE: &str = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\n\
    metadata: {name: aws}\nspec:\n{{ toYaml DATA | indent 2 }}\n";

const LEGACY: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: aws
spec:
  type: aws
  kubernetes:
    versions:
    - version: 1.35.2
  machineImages:
  - name: linux
    versions:
    - version: 2.0.0
      architectures: [amd64, arm64]
  machineTypes:
  - name: small
    cpu: \"2\"
    gpu: \"0\"
    memory: 8Gi
    architecture: amd64
  regions:
  - name: north
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 2.0.0
        regions:
        - name: north
          ami: ami-0123456789abcdef0
          architecture: amd64
        - name: north
          ami: ami-0123456789abcdef1
          architecture: arm64
";

#[derive(Clone, Copy, Debug)]
enum Source {
    Layout(Layout),
    Embedding(Embedding),
}

impl Source {
    fn create(self) -> (Dir, &'static str) {
        match self {
            Self::Layout(layout) => (layout.create(), layout.file()),
            Self::Embedding(embedding) => (embedding.create(), embedding.file()),
        }
    }

    fn convert(self, profile: &str) -> String {
        match self {
            Self::Layout(layout) => layout.convert(profile),
            Self::Embedding(embedding) => embedding.convert(profile),
        }
    }

    /// Replaces the landscape with a legacy profile, which the chart passes on as it is.
    fn make_legacy(self, dir: &Dir, file: &str) {
        let data = match self {
            Self::Embedding(Embedding::ChartData) => {
                Some("(.Files.Get \"data/aws.yaml\" | fromYaml)")
            }
            Self::Embedding(_) | Self::Layout(Layout::Range) => Some(".Values"),
            Self::Layout(_) => None,
        };
        let template = "chart/templates/profile.yaml";
        if let Some(data) = data.filter(|_| dir.path().join(template).exists()) {
            dir.write(template, COPYING_TEMPLATE.replace("DATA", data));
        }
        for other in ["base/profile.yaml", "chart/values.yaml"] {
            if dir.path().join(other).exists() {
                dir.write(other, if other.starts_with("base") { LEGACY } else { "" });
            }
        }
        dir.write("project.yaml", "");
        dir.write("shoot.yaml", "");
        dir.write(file, self.convert(LEGACY));
        git(dir.path(), &["commit", "-qam", "Use a legacy profile"]);
    }
}

#[test]
#[ignore = "needs helm and kustomize"]
fn every_command_edits_the_file_that_lint_marks() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let mut sources = Vec::from_iter(Layout::RENDERED.map(Source::Layout));
    sources.extend(Embedding::ALL.map(Source::Embedding));
    check_in_parallel(&sources, |source| {
        let (dir, file) = source.create();
        let read = || std::fs::read_to_string(dir.path().join(file)).unwrap();
        let original = read();

        let mistaken = source.convert(&profile.replacen("8Gi", "8GiB", 1));
        let line = mistaken.lines().position(|line| line.contains("8GiB")).unwrap() + 1;
        dir.write(file, &mistaken);
        let (_, findings) = run(&dir, &["lint", "--format", "compact", "--level", "error"]);
        assert!(findings.starts_with(&format!("{file}:{line}:")), "{source:?}: {findings}");
        run(&dir, &["lint", "--fix"]);
        assert_eq!(read(), original, "{source:?}");

        for (command, added) in [
            (["add", "kubernetes", "1.36.0"], "1.36.0"),
            (["retire", "machine-type", "m6g.large"], "usable: false"),
        ] {
            let (_, output) = run(&dir, &[&command[..], &["--write"]].concat());
            assert!(read().contains(added), "{source:?} {command:?}: {output}");
            assert_eq!(git(dir.path(), &["diff", "--name-only"]).trim(), file, "{source:?}");
            dir.write(file, &original);
        }

        // That template names each field of a version, so it cannot render a legacy one.
        if !matches!(source, Source::Layout(Layout::Subchart)) {
            source.make_legacy(&dir, file);
            let (_, output) = run(&dir, &["migrate", "--write"]);
            assert!(read().contains("capabilities"), "{source:?}: {output}");
        }
    });
}
