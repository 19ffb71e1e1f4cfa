//! Writes running versions to random repositories whose Shoots share files, and compares what Helm
//! and Kustomize render before and after.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use cpcap::cli::Exit;
use cpcap_base::yaml;
use fastrand::Rng;
use serde_json::{Value, json};

use crate::common::recorded::all_cases;
use crate::common::sweep::Sample;
use crate::common::{Dir, files_below};

/// The Kubernetes version and the image version.
type Versions = [String; 2];

const POINTERS: [&str; 2] =
    ["/spec/kubernetes/version", "/spec/provider/workers/0/machine/image/version"];
const VALUE_KEYS: [&str; 2] = ["kubernetes", "image"];

fn list_versions(steps: [usize; 2]) -> Versions {
    [format!("1.33.{}", steps[0]), format!("2.{}.0", steps[1])]
}

fn format_shoot(name: &str, namespace: &str, [kubernetes, image]: &Versions) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: {name}
  namespace: {namespace}
spec:
  cloudProfile: {{name: demo}}
  region: eu
  kubernetes:
    version: {kubernetes}
  provider:
    type: demo
    workers:
    - name: main
      machine:
        type: large
        image:
          name: linux
          version: {image}
"
    )
}

#[derive(Clone, Copy, PartialEq)]
enum Layout {
    Overlay,
    Release,
    /// The base of the overlays, applied as it is.
    Plain,
}

struct Cluster {
    namespace: String,
    layout: Layout,
    /// `None` if the configuration omits it.
    landscape: Option<&'static str>,
    /// Whether it has a file that can take an override.
    can_override: bool,
    running: Versions,
}

impl Cluster {
    fn generate(index: usize, layout: Layout, dir: &Dir, rng: &mut Rng) -> Self {
        let namespace =
            if layout == Layout::Plain { "garden-base".into() } else { format!("garden-{index}") };
        let can_override = layout == Layout::Release || layout == Layout::Overlay && rng.bool();
        let mut values = format!("project: {namespace}\n");
        let mut overlay = format!("resources: [../base]\nnamespace: {namespace}\n");
        if can_override {
            overlay += "patches:\n- target: {kind: Shoot}\n  patch: |-\n";
            overlay += "    - {op: add, path: /spec/purpose, value: production}\n";
            for (field, version) in list_versions([1, 1]).iter().enumerate() {
                if rng.usize(..4) == 0 {
                    let pointer = POINTERS[field];
                    values += &format!("{}: {version}\n", VALUE_KEYS[field]);
                    overlay +=
                        &format!("    - {{op: replace, path: {pointer}, value: {version}}}\n");
                }
            }
        }
        match layout {
            Layout::Overlay => dir.write(&format!("{namespace}/kustomization.yaml"), overlay),
            Layout::Release => dir.write(&format!("{namespace}.yaml"), values),
            Layout::Plain => {}
        }
        let landscape = match rng.usize(..5) {
            _ if index == 0 => Some("dev"),
            _ if layout == Layout::Plain => Some("live"),
            0 => Some("live"),
            1 => None,
            _ => Some("dev"),
        };
        let running = list_versions([rng.usize(1..4), rng.usize(2..4)]);
        Self { namespace, layout, landscape, can_override, running }
    }

    fn source(&self) -> Value {
        let values = format!("{}.yaml", self.namespace);
        match self.layout {
            Layout::Overlay => json!({"kustomize": self.namespace}),
            Layout::Release => {
                json!({"helm": {"chart": "chart", "values": ["common.yaml", values]}})
            }
            Layout::Plain => json!({"path": "base/shoot.yaml"}),
        }
    }

    fn render(&self, dir: &Dir) -> Value {
        let run = |program: &str, args: &[&str]| {
            let output = Command::new(program).args(args).current_dir(dir.path()).output().unwrap();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            String::from_utf8(output.stdout).unwrap()
        };
        let values = format!("--values=common.yaml,{}.yaml", self.namespace);
        let text = match self.layout {
            Layout::Overlay => run("kustomize", &["build", &self.namespace]),
            Layout::Release => run("helm", &["template", "chart", &values]),
            Layout::Plain => fs::read_to_string(dir.path().join("base/shoot.yaml")).unwrap(),
        };
        let documents = yaml::read(&text);
        let tree = &documents[0].tree;
        tree.to_json(tree.root().unwrap())
    }
}

fn generate_repository(dir: &Dir, rng: &mut Rng) -> Vec<Cluster> {
    let layouts: &[Layout] = if rng.usize(..3) == 0 {
        let references = VALUE_KEYS.map(|key| format!("{{{{ .Values.{key} }}}}"));
        let template = format_shoot("web", "{{ .Values.project }}", &references);
        dir.write("chart/Chart.yaml", "apiVersion: v2\nname: shoot\nversion: 1.0.0\n");
        dir.write("chart/templates/shoot.yaml", template);
        dir.write("chart/values.yaml", "kubernetes: 1.33.1\nimage: 2.1.0\n");
        dir.write("common.yaml", if rng.bool() { "image: 2.1.0\n" } else { "team: shop\n" });
        &[Layout::Release]
    } else {
        dir.write("base/kustomization.yaml", "resources: [shoot.yaml]\n");
        dir.write("base/shoot.yaml", format_shoot("web", "garden-base", &list_versions([1, 1])));
        &[Layout::Overlay, Layout::Overlay, Layout::Plain]
    };
    let clusters: Vec<_> = (0..rng.usize(2..5))
        .map(|index| Cluster::generate(index, layouts[rng.usize(..layouts.len())], dir, rng))
        .collect();
    let mut sources: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
    for cluster in &clusters {
        if let Some(name) = cluster.landscape {
            sources.entry(name).or_default().push(cluster.source());
        }
    }
    let landscapes: Vec<_> =
        sources.iter().map(|(name, sources)| json!({"name": name, "sources": sources})).collect();
    dir.write(".cpcap.yaml", json!({"landscapes": landscapes}).to_string());
    clusters
}

fn read_files(dir: &Dir) -> BTreeMap<PathBuf, String> {
    files_below(dir.path().to_str().unwrap())
        .into_iter()
        .map(|path| (path.clone(), fs::read_to_string(path).unwrap()))
        .collect()
}

/// Returns the number of Shoots that changed.
fn check_seed(seed: u64) -> usize {
    let dir = Dir::new();
    let clusters = generate_repository(&dir, &mut Rng::with_seed(seed));
    let stored: Vec<_> = clusters
        .iter()
        .filter(|cluster| cluster.landscape == Some("dev"))
        .map(|cluster| format_shoot("web", &cluster.namespace, &cluster.running))
        .collect();
    let garden = Dir::with(&[("stored.yaml", &stored.join("---\n"))]);
    let export = format!("--stored={}", garden.path().join("stored.yaml").display());
    let fix = |scope: &str| {
        dir.run(&[
            "lint",
            "--fix",
            "--select=change/version-drift",
            "--deny=warning",
            &export,
            scope,
        ])
    };
    let before: Vec<Value> = clusters.iter().map(|cluster| cluster.render(&dir)).collect();
    if clusters[0].layout == Layout::Plain {
        fix("base/shoot.yaml");
        if clusters.iter().any(|cluster| cluster.layout == Layout::Overlay) {
            fix("--no-config");
        }
    }
    let ran = fix("--landscape=dev");
    let files = read_files(&dir);
    let context = format!("seed {seed}\n{}{}{files:#?}", ran.stdout, ran.stderr);
    let mut changed = 0;
    let mut has_drift = false;
    for (cluster, mut expected) in clusters.iter().zip(before) {
        let after = cluster.render(&dir);
        changed += usize::from(after != expected);
        for (pointer, running) in POINTERS.iter().zip(&cluster.running) {
            if cluster.landscape != Some("dev") {
                continue;
            }
            if cluster.can_override || after.pointer(pointer).unwrap() == running {
                *expected.pointer_mut(pointer).unwrap() = json!(running);
            } else {
                has_drift = true;
            }
        }
        assert_eq!(after, expected, "{context}");
    }
    assert_eq!(ran.exit, if has_drift { Exit::Findings } else { Exit::Success }, "{context}");
    assert_eq!(ran.stderr.contains("cannot fix"), has_drift, "{context}");
    assert_eq!(fix("--landscape=dev").exit, ran.exit, "{context}");
    assert_eq!(read_files(&dir), files, "the second run edits files: {context}");
    changed
}

#[test]
#[ignore = "requires helm and kustomize"]
fn each_shoot_is_unchanged_or_gets_its_own_running_version() {
    let seeds = if all_cases() { 0..120 } else { 0..20 };
    let changed: usize = Sample::one_in(6).select(seeds).into_iter().map(check_seed).sum();
    assert!(changed >= 10, "only {changed} Shoots were fixed");
}
