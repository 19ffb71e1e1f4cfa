//! Puts the values or the patch of a layout into the object of a deployer, a kustomization or a chart.
//! Each line keeps its number.

use super::layout::{HEADER_LINES, Layout, read_fixture};
use crate::common::{Dir, git};

const SOURCE: &str = "{kind: GitRepository, name: flux-system}";
const REPOSITORY: &str = "https://git.example.com/garden.git";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Embedding {
    /// The two separate files with which the others are compared.
    ValuesFile,
    PatchFile,
    Release,
    ConfigMap,
    Secret,
    Generator,
    ApplicationString,
    ApplicationObject,
    ChartData,
    InlinePatch,
    FluxPatch,
}

impl Embedding {
    pub(super) const ALL: [Self; 9] = [
        Self::Release,
        Self::ConfigMap,
        Self::Secret,
        Self::Generator,
        Self::ApplicationString,
        Self::ApplicationObject,
        Self::ChartData,
        Self::InlinePatch,
        Self::FluxPatch,
    ];

    pub(super) fn reference(self) -> Self {
        match self {
            Self::PatchFile | Self::InlinePatch | Self::FluxPatch => Self::PatchFile,
            _ => Self::ValuesFile,
        }
    }

    /// The file that the user edits.
    pub(super) fn file(self) -> &'static str {
        match self {
            Self::ChartData => "chart/data/aws.yaml",
            Self::InlinePatch => "live/kustomization.yaml",
            _ => "live/aws.yaml",
        }
    }

    /// Returns the text of that file.
    pub(super) fn convert(self, profile: &str) -> String {
        let (header, indentation, trailer) = self.describe();
        assert_eq!(header.lines().count(), HEADER_LINES, "{self:?}");
        let indent = |line: &str| format!("{}{line}\n", " ".repeat(indentation));
        header + &String::from_iter(profile.lines().skip(HEADER_LINES).map(indent)) + &trailer
    }

    /// Returns what precedes the fields of `spec`, their further indentation, and what follows them.
    fn describe(self) -> (String, usize, String) {
        let metadata = "metadata: {name: aws, namespace: flux-system}";
        let identity = |indentation: usize| {
            let fields = [
                "apiVersion: core.gardener.cloud/v1beta1",
                "kind: CloudProfile",
                "metadata: {name: aws}",
            ];
            String::from_iter(fields.map(|field| format!("{}{field}\n", " ".repeat(indentation))))
        };
        let application = format!(
            "    path: chart\n    repoURL: {REPOSITORY}\n    targetRevision: main\n  project: default\n  destination: {{name: garden}}\n\
             apiVersion: argoproj.io/v1alpha1\nkind: Application\n{metadata}\n"
        );
        match self {
            Self::ValuesFile | Self::Generator | Self::ChartData => ("\n".repeat(HEADER_LINES), 0, String::new()),
            Self::PatchFile => (identity(0) + "\nspec:\n", 0, String::new()),
            Self::Release => (start_release() + "  values:\n", 2, refer_to_chart()),
            Self::ConfigMap => (format!("apiVersion: v1\nkind: ConfigMap\n{metadata}\ndata:\n  values.yaml: |\n"), 2, String::new()),
            Self::Secret => (format!("apiVersion: v1\nkind: Secret\n{metadata}\nstringData:\n  values.yaml: |\n"), 2, String::new()),
            Self::ApplicationString => ("\nspec:\n  source:\n    helm:\n      values: |\n".to_owned(), 6, application),
            Self::ApplicationObject => ("\nspec:\n  source:\n    helm:\n      valuesObject:\n".to_owned(), 6, application),
            Self::InlinePatch => {
                ("resources: [../base]\npatches:\n- target: {kind: CloudProfile}\n  patch: |\n    spec:\n".to_owned(), 4, identity(4))
            }
            Self::FluxPatch => (
                "spec:\n  patches:\n  - target: {kind: CloudProfile}\n    patch: |\n      spec:\n".to_owned(),
                6,
                identity(6)
                    + &format!(
                        "  path: ./base\n  prune: true\n  interval: 1h\n  sourceRef: {SOURCE}\n\
                         apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n{metadata}\n"
                    ),
            ),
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
        if self.reference() == Self::PatchFile {
            dir.write("base/profile.yaml", Layout::Plain.convert(&profile));
            dir.write("base/kustomization.yaml", "resources: [profile.yaml]\n");
        } else {
            self.write_chart(&dir);
        }
        let source = self.write_source(&dir);
        dir.write(
            ".cpcap.yaml",
            format!("landscapes:\n- name: live\n  sources: [{source}, {{path: project.yaml}}, {{path: shoot.yaml}}]\n"),
        );
        git(dir.path(), &["init", "-q", "-b", "main"]);
        git(dir.path(), &["remote", "add", "origin", REPOSITORY]);
        git(dir.path(), &["add", "-A"]);
        git(dir.path(), &["commit", "-qm", "Add the landscape"]);
        dir
    }

    fn write_chart(self, dir: &Dir) {
        let mut template = read_fixture("layouts/range.tpl");
        if self == Self::ChartData {
            let reading = "{{- $data := .Files.Get \"data/aws.yaml\" | fromYaml }}\n";
            template = reading.to_owned() + &template.replace(".Values", "$data");
        }
        dir.write("chart/Chart.yaml", "apiVersion: v2\nname: garden\nversion: 1.0.0\n");
        dir.write("chart/templates/profile.yaml", template);
    }

    /// Writes the files that refer to the edited one, and returns the item of `sources`.
    fn write_source(self, dir: &Dir) -> &'static str {
        match self {
            Self::ValuesFile => return "{helm: {chart: chart, values: [live/aws.yaml]}}",
            Self::ChartData => return "{helm: {chart: chart}}",
            Self::ApplicationString | Self::ApplicationObject => return "{argo-cd: live}",
            Self::InlinePatch => return "{kustomize: live}",
            Self::PatchFile => {
                let patches = "patches:\n- path: aws.yaml\n  target: {kind: CloudProfile}\n";
                dir.write("live/kustomization.yaml", format!("resources: [../base]\n{patches}"));
                return "{kustomize: live}";
            }
            Self::Release | Self::FluxPatch => return "{flux: live}",
            Self::Generator => dir.write(
                "live/kustomization.yaml",
                "namespace: flux-system\nresources: [release.yaml]\nconfigMapGenerator:\n\
                 - {name: aws, files: [values.yaml=aws.yaml], options: {disableNameSuffixHash: true}}\n",
            ),
            Self::ConfigMap | Self::Secret => {}
        }
        let kind = if self == Self::Secret { "Secret" } else { "ConfigMap" };
        let reference = format!(
            "  valuesFrom: [{{kind: {kind}, name: aws}}]\n  commonMetadata: {{labels: {{stage: live}}}}\n"
        );
        dir.write("live/release.yaml", start_release() + &reference + &refer_to_chart());
        "{flux: live}"
    }
}

fn start_release() -> String {
    "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: aws, namespace: flux-system}\nspec:\n".to_owned()
}

fn refer_to_chart() -> String {
    format!(
        "  interval: 1h\n  chart: {{spec: {{chart: ./chart, reconcileStrategy: Revision, sourceRef: {SOURCE}}}}}\n"
    )
}
