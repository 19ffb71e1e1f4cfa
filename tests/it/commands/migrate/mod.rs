//! `cpcap migrate` converts legacy profiles of every supported provider to capabilities without
//! changing the images that workers get.

mod axes;
mod lists;
mod pools;
mod suggested;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;

use crate::common::{Dir, Ran, root};
use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_base::config::{ProviderRules, Settings};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_ops::migrate::{FileRevision, MigrationVerification, VerificationRequest};

const NOW: &str = "2027-01-31T00:00:00Z";
pub(super) const PROVIDERS: [&str; 8] =
    ["aws", "azure", "gcp", "openstack", "alicloud", "local", "ironcore-metal", "stackit"];
const REGIONS: [&str; 3] = ["eu", "us", "ap"];

fn text_of(dir: &Dir, name: &str) -> String {
    fs::read_to_string(dir.path().join(name)).unwrap()
}

fn code(ran: &Ran) -> i32 {
    i32::from(ran.exit.code())
}

/// Looks up the provider image for every machine type, image version and region in a file.
fn artifacts(text: &str) -> BTreeMap<[String; 5], Option<String>> {
    let mut sources = Sources::default();
    let input = [InputFile { file: sources.add(Source::new("profile.yaml", text)), fault: None }];
    let files = parse_files(&sources, &input);
    let landscape = Landscape::new(&files);
    let nothing = Landscape::default();
    let parents = ParentIndex::new(&landscape, &nothing, &ProviderRules::default());
    let mut all = BTreeMap::new();
    for item in &landscape.items {
        let Some(Ok(effective)) = EffectiveProfile::new(item, &parents, &sources) else {
            continue;
        };
        let catalog = effective.artifacts.as_ref().unwrap().catalog(&effective.profile);
        for machine in effective.profile.machine_types.iter() {
            let with_type = machine
                .capabilities
                .iter()
                .find(|entry| *entry.name == "architecture")
                .and_then(|entry| entry.values.first());
            let architecture = with_type
                .map(|value| value.value)
                .or(machine.architecture.value)
                .unwrap_or("amd64");
            for image in effective.profile.machine_images.iter() {
                for version in image.versions.iter() {
                    // Skip architectures that the version does not offer.
                    let mut available =
                        version.architectures.iter().map(|value| value.value).collect::<Vec<_>>();
                    let flavors =
                        version.capability_flavors.iter().flat_map(|flavor| &flavor.capabilities);
                    available.extend(
                        flavors
                            .filter(|entry| *entry.name == "architecture")
                            .flat_map(|entry| entry.values.iter().map(|value| value.value)),
                    );
                    for region in REGIONS {
                        let found = catalog
                            .find(
                                *image.name,
                                *version.version(),
                                region,
                                *machine.name,
                                architecture,
                            )
                            .ok();
                        let text = found.map(|entry| {
                            let names =
                                entry.names().map(|(field, value)| format!("{field} {value}"));
                            let given = effective.artifacts.as_ref().unwrap();
                            let accelerated =
                                given.accelerates(&effective.profile, machine, &entry);
                            names.collect::<String>()
                                + if accelerated { ", accelerated" } else { "" }
                        });
                        let profile = *item.object.meta.name;
                        let key = [profile, *machine.name, *image.name, *version.version(), region]
                            .map(str::to_owned);
                        all.insert(key, text.filter(|_| available.contains(&architecture)));
                    }
                }
            }
        }
    }
    all
}

/// Versions of an image, each with its architectures.
type ImageVersions<'a> = Vec<(&'a str, Vec<&'a str>)>;

/// A generator of random legacy profiles.
struct ProfileGenerator<'r> {
    rng: &'r mut fastrand::Rng,
    provider: &'static str,
    /// How far lists are indented relative to their keys.
    dash: usize,
    count: usize,
}

impl<'r> ProfileGenerator<'r> {
    fn new(rng: &'r mut fastrand::Rng, provider: &'static str, dash: usize) -> Self {
        Self { rng, provider, dash, count: 0 }
    }

    fn one_in(&mut self, n: usize) -> bool {
        self.rng.usize(..n) == 0
    }

    fn comment(&mut self, indent: usize, out: &mut String) {
        if self.one_in(4) {
            self.count += 1;
            writeln!(out, "{:indent$}# remark {}", "", self.count).unwrap();
        }
    }

    fn behind(&mut self) -> String {
        if !self.one_in(4) {
            return String::new();
        }
        self.count += 1;
        format!(" # remark {}", self.count)
    }

    /// Writes a list item in flow or block style.
    fn element(&mut self, indent: usize, fields: &[(&str, String)], out: &mut String) {
        self.comment(indent, out);
        if self.one_in(3) {
            let fields: Vec<String> =
                fields.iter().map(|(name, value)| format!("{name}: {value}")).collect();
            let behind = self.behind();
            writeln!(out, "{:indent$}- {{{}}}{behind}", "", fields.join(", ")).unwrap();
            return;
        }
        for (at, (name, value)) in fields.iter().enumerate() {
            let behind = self.behind();
            writeln!(
                out,
                "{:indent$}{} {name}: {value}{behind}",
                "",
                if at == 0 { "-" } else { " " }
            )
            .unwrap();
        }
    }

    fn artifact(&mut self) -> String {
        self.count += 1;
        let count = self.count;
        match self.rng.usize(..3) {
            0 => format!("\"id-{count}\""),
            1 => format!("'id-{count}'"),
            _ => format!("id-{count}"),
        }
    }

    fn regional(&mut self, version: &str, architectures: &[&str], indent: usize, out: &mut String) {
        let named = if self.provider == "aws" { "ami" } else { "id" };
        let provider = self.provider;
        let mut mappings: Vec<(&str, Option<&str>)> = Vec::new();
        let item: &[&str] = if provider == "alicloud" { &["amd64"] } else { architectures };
        for architecture in item {
            let first = self.rng.usize(..3);
            for (at, region) in REGIONS.into_iter().enumerate() {
                if at == first || self.one_in(2) {
                    let output =
                        *architecture != "amd64" || (provider != "alicloud" && self.one_in(4));
                    mappings.push((region, output.then_some(*architecture)));
                }
            }
        }
        self.rng.shuffle(&mut mappings);
        self.comment(indent, out);
        writeln!(out, "{:indent$}- version: {version}", "").unwrap();
        if ["openstack", "stackit"].contains(&provider) && self.one_in(3) {
            writeln!(out, "{:indent$}  image: {}", "", self.artifact()).unwrap();
        }
        writeln!(out, "{:indent$}  regions:", "").unwrap();
        for (region, architecture) in mappings {
            let mut fields = vec![("name", region.to_owned()), (named, self.artifact())];
            fields
                .extend(architecture.map(|architecture| ("architecture", architecture.to_owned())));
            self.rng.shuffle(&mut fields);
            self.element(indent + 2 + self.dash, &fields, out);
        }
    }

    fn plain(&mut self, version: &str, architectures: &[&str], indent: usize, out: &mut String) {
        let item: &[&str] = if self.provider == "local" { &["amd64"] } else { architectures };
        for architecture in item {
            let both = self.provider == "azure" && self.one_in(4);
            for accelerated in if both {
                vec![true, false]
            } else {
                vec![self.provider == "azure" && self.one_in(3)]
            } {
                let artifact = self.artifact();
                let mut fields = vec![("version", version.to_owned())];
                fields.push((if self.provider == "azure" { "id" } else { "image" }, artifact));
                if *architecture != "amd64" || (self.provider != "local" && self.one_in(3)) {
                    fields.push(("architecture", (*architecture).to_owned()));
                }
                if accelerated {
                    fields.push(("acceleratedNetworking", "true".to_owned()));
                }
                if self.provider == "azure" && self.one_in(5) {
                    fields.push(("skipMarketplaceAgreement", "true".to_owned()));
                }
                self.element(indent, &fields, out);
            }
        }
    }

    fn text(&mut self) -> String {
        let provider = self.provider;
        let dash = self.dash;
        let only_amd64 = self.one_in(3);
        let some = |rng: &mut fastrand::Rng| -> Vec<&'static str> {
            match rng.usize(..3) {
                _ if only_amd64 => vec!["amd64"],
                0 => vec!["amd64"],
                1 => vec!["arm64"],
                _ => vec!["amd64", "arm64"],
            }
        };
        let images: Vec<(&str, ImageVersions<'_>)> = ["linux", "unix"]
            .into_iter()
            .map(|image| {
                (
                    image,
                    ["1.0.0", "1.1.0", "2.0.0"]
                        .into_iter()
                        .map(|version| (version, some(self.rng)))
                        .collect(),
                )
            })
            .collect();
        let mut out = format!(
            "# a profile\napiVersion: core.gardener.cloud/v1beta1\nkind: \
             CloudProfile\nmetadata:\n  name: made\nspec:\n  type: {provider}\n"
        );
        out.push_str("  regions:\n");
        for region in REGIONS {
            writeln!(out, "  {:dash$}- {{name: {region}, zones: [{{name: {region}-1}}]}}", "")
                .unwrap();
        }
        writeln!(out, "  kubernetes:\n    versions:\n    {:dash$}- version: 1.31.4", "").unwrap();
        let architectures: Vec<&str> = images
            .iter()
            .flat_map(|(_, versions)| versions.iter().flat_map(|(_, item)| item.iter().copied()))
            .collect();
        let mut types = String::from("  machineTypes:\n");
        for (at, name) in ["small", "large", "huge"].into_iter().enumerate() {
            let architecture = *self.rng.choice(&architectures).unwrap();
            let mut fields = vec![
                ("name", name.to_owned()),
                ("cpu", format!("\"{}\"", at + 2)),
                ("gpu", "\"0\"".to_owned()),
                ("memory", "8Gi".to_owned()),
            ];
            if architecture != "amd64" || self.one_in(2) {
                let at = self.rng.usize(1..=fields.len());
                fields.insert(at, ("architecture", architecture.to_owned()));
            }
            self.element(2 + dash, &fields, &mut types);
        }
        let mut core = String::from("  machineImages:\n");
        let mut part = String::from("    machineImages:\n");
        for (image, versions) in &images {
            writeln!(core, "  {:dash$}- name: {image}\n    {:dash$}versions:", "", "").unwrap();
            writeln!(part, "    {:dash$}- name: {image}\n      {:dash$}versions:", "", "").unwrap();
            for (version, architectures) in versions {
                let mut fields = vec![
                    ("version", (*version).to_owned()),
                    ("classification", "preview".to_owned()),
                ];
                if architectures != &["amd64"] || self.one_in(2) {
                    let at = self.rng.usize(1..=2);
                    fields.insert(at, ("architectures", format!("[{}]", architectures.join(", "))));
                }
                self.element(4 + 2 * dash, &fields, &mut core);
                if ["aws", "openstack", "stackit", "alicloud"].contains(&provider) {
                    self.regional(version, architectures, 6 + 2 * dash, &mut part);
                } else {
                    self.plain(version, architectures, 6 + 2 * dash, &mut part);
                }
            }
        }
        if self.rng.bool() {
            out.push_str(&types);
            out.push_str(&core);
        } else {
            out.push_str(&core);
            out.push_str(&types);
        }
        writeln!(
            out,
            "  providerConfig:\n    apiVersion: \
             {provider}.provider.extensions.gardener.cloud/v1alpha1\n    kind: CloudProfileConfig"
        )
        .unwrap();
        match provider {
            "azure" => {
                out.push_str(
                    "    countFaultDomains: [{region: eu, count: 3}]\n    \
                    countUpdateDomains: [{region: eu, count: 5}]\n    machineTypes:\n",
                );
                for name in ["small", "large", "huge"] {
                    if self.one_in(2) || name == "small" {
                        writeln!(
                            out,
                            "    - {{name: {name}, acceleratedNetworking: {}}}",
                            self.rng.bool()
                        )
                        .unwrap();
                    }
                }
            }
            "openstack" | "stackit" => {
                out.push_str(
                    "    keystoneURL: https://keystone.example/v3\n    \
                    constraints:\n      floatingPools: [{name: fp}]\n",
                );
            }
            _ => {}
        }
        if provider == "openstack" {
            out.push_str("      loadBalancerProviders: [{name: amphora}]\n");
        }
        out + &part + "---\n# not ours\nkind: ConfigMap\napiVersion: v1\n"
    }
}

impl ProfileGenerator<'_> {
    /// Generates a child that overrides a version and adds a version, an image and machine types.
    fn child(&mut self) -> String {
        let provider = self.provider;
        let dash = self.dash;
        let mut types = String::new();
        for (at, name) in ["own", "other"].into_iter().enumerate() {
            let mut fields = vec![
                ("name", name.to_owned()),
                ("cpu", format!("\"{}\"", at + 2)),
                ("gpu", "\"0\"".to_owned()),
                ("memory", "8Gi".to_owned()),
            ];
            if self.one_in(2) {
                fields.push(("architecture", "amd64".to_owned()));
            }
            self.element(2 + dash, &fields, &mut types);
        }
        let mut core = String::new();
        let mut part = String::new();
        // provider-local does not merge `providerConfig`.
        let images: &[(&str, &str)] = match provider {
            "local" => &[],
            _ => &[("linux", "3.0.0"), ("own", "0.1.0")],
        };
        for (image, version) in images {
            writeln!(
                core,
                "  {:dash$}- name: {image}\n    {:dash$}{}versions:",
                "",
                "",
                if *image == "own" {
                    "updateStrategy: major\n    ".to_owned() + &" ".repeat(dash)
                } else {
                    String::new()
                }
            )
            .unwrap();
            if *image == "linux" {
                let date = "\"2028-01-01T00:00:00Z\"".to_owned();
                let fields = [("version", "1.1.0".to_owned()), ("expirationDate", date)];
                self.element(4 + 2 * dash, &fields, &mut core);
            }
            let fields = [
                ("version", (*version).to_owned()),
                ("cri", "[{name: containerd}]".to_owned()),
                ("architectures", "[amd64]".to_owned()),
            ];
            self.element(4 + 2 * dash, &fields, &mut core);
            writeln!(part, "    {:dash$}- name: {image}\n      {:dash$}versions:", "", "").unwrap();
            if ["aws", "openstack", "stackit", "alicloud"].contains(&provider) {
                self.regional(version, &["amd64"], 6 + 2 * dash, &mut part);
            } else {
                self.plain(version, &["amd64"], 6 + 2 * dash, &mut part);
            }
        }
        let mut out = format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata:\n  \
             name: child\n  namespace: garden-a\nspec:\n  parent: {{kind: CloudProfile, name: \
             made}}\n  machineTypes:\n{types}"
        );
        if !images.is_empty() {
            write!(
                out,
                "  machineImages:\n{core}  providerConfig:\n    apiVersion: \
                 {provider}.provider.extensions.gardener.cloud/v1alpha1\n    kind: \
                 CloudProfileConfig\n    machineImages:\n{part}"
            )
            .unwrap();
        }
        out
    }
}

fn errors_of(dir: &Dir, args: &[&str]) -> serde_json::Value {
    let mut all = vec!["lint", "--now", NOW, "--format", "json"];
    all.extend(args);
    let ran = dir.run(&all);
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    assert!(report["summary"]["errors"].is_u64(), "{}", ran.stderr);
    report
}

/// A child can be migrated in its parent's file, in a separate file, or in a later run.
#[test]
#[ignore = "slow sweep"]
fn children_are_migrated_with_their_parents() {
    let mut rng = fastrand::Rng::with_seed(11);
    let mut found = 0;
    for round in 0..3 {
        for provider in PROVIDERS {
            let dash = if rng.bool() { 0 } else { 2 };
            let mut generator = ProfileGenerator::new(&mut rng, provider, dash);
            let parent = generator.text();
            let child = generator.child();
            let dir = Dir::with(&[("a/parent.yaml", &*parent), ("b/child.yaml", &*child)]);
            let before = errors_of(&dir, &["."]);
            assert_eq!(before["summary"]["errors"], 0, "{before}\n{parent}---\n{child}");
            let mut args = vec!["migrate", "--now", NOW, "--expand", "--write", "."];
            args.extend((round % 2 == 1).then_some("--drop-legacy"));
            let ran = dir.run(&args);
            assert_eq!(code(&ran), 0, "{}\n{parent}---\n{child}", ran.stderr);
            let new_parent = text_of(&dir, "a/parent.yaml");
            let new_child = text_of(&dir, "b/child.yaml");
            let both = |parent: &str, child: &str| artifacts(&format!("{parent}---\n{child}"));
            let was = both(&parent, &child);
            let is = both(&new_parent, &new_child);
            let fixes = unwrap_lines(&ran.stderr).contains("the extension dropped the legacy");
            for (key, before) in &was {
                // Merging legacy lists keeps only one entry per version.
                let fixed = before.is_none() && key[0] == "child" && fixes;
                assert!(fixed || is[key] == *before, "{key:?}{new_parent}---\n{new_child}");
            }
            assert_eq!(was.len(), is.len());
            found += was.iter().filter(|(key, found)| key[0] == "child" && found.is_some()).count();
            let own = ["own", "other"].iter().all(|name| {
                new_child
                    .split(&format!("name: {name}"))
                    .nth(1)
                    .is_some_and(|rest| rest.contains("capabilities"))
            });
            let several = new_parent.contains("values: [amd64, arm64]");
            assert!(own || !several, "{new_child}");
            let after = errors_of(&dir, &["."]);
            assert_eq!(after["summary"]["errors"], 0, "{after}\n{new_child}");
            // The result is the same for a single file, and for an already migrated parent.
            dir.write("one/both.yaml", format!("{parent}---\n{child}"));
            let mut one = vec!["migrate", "--now", NOW, "one/both.yaml"];
            one.extend((round % 2 == 1).then_some("--drop-legacy"));
            let ran = dir.run(&one);
            assert_eq!(code(&ran), 0, "{}", ran.stderr);
            assert_eq!(ran.stdout, format!("{new_parent}---\n{new_child}"));
            dir.write("b/child.yaml", &child);
            let mut later = vec!["migrate", "--now", NOW, "b/child.yaml", "--with", "a"];
            later.extend((round % 2 == 1).then_some("--drop-legacy"));
            let ran = dir.run(&later);
            assert_eq!(code(&ran), 0, "{}", ran.stderr);
            assert_eq!(ran.stdout, new_child);
        }
    }
    assert!(found > 150, "{found}");
}

/// Each stage also verifies the children. A `--with` child whose images would change blocks its
/// parent's migration.
#[test]
#[ignore = "slow sweep"]
fn children_keep_their_images_at_every_stage() {
    let mut rng = fastrand::Rng::with_seed(23);
    let mut held_back = 0;
    for _ in 0..2 {
        let mut generator = ProfileGenerator::new(&mut rng, "azure", 0);
        let parent = generator.text();
        let child = generator.child();
        let both = |parent: &str, child: &str| artifacts(&format!("{parent}---\n{child}"));
        let was = both(&parent, &child);
        let dir = Dir::with(&[("a/parent.yaml", &*parent), ("b/child.yaml", &*child)]);
        let alone = dir.run(&["migrate", "--now", NOW, "a", "--with", "b"]);
        held_back += usize::from(unwrap_lines(&alone.stderr).contains("together with its parent"));
        for stage in ["vocabulary", "machine-types", "images", "provider", "finish"] {
            let ran = dir.run(&["migrate", "--now", NOW, "--write", "--stage", stage, "."]);
            assert_eq!(code(&ran), 0, "{stage}: {}\n{parent}---\n{child}", ran.stderr);
            let is = both(&text_of(&dir, "a/parent.yaml"), &text_of(&dir, "b/child.yaml"));
            for (key, before) in was.iter().filter(|(_, before)| before.is_some()) {
                assert_eq!(is[key], *before, "{stage} {key:?}");
            }
        }
    }
    assert!(held_back > 0);
}

#[test]
fn skips_children_of_unmigrated_parents() {
    let mut rng = fastrand::Rng::with_seed(3);
    let mut generator = ProfileGenerator::new(&mut rng, "aws", 0);
    let parent = generator.text();
    let child = generator.child();
    let dir = Dir::with(&[("parent.yaml", &*parent), ("child.yaml", &*child)]);
    let ran = dir.run(&["migrate", "--write", "child.yaml"]);
    assert_eq!(code(&ran), 2);
    assert!(ran.stderr.contains("pass it with --with"), "{}", ran.stderr);
    let ran = dir.run(&["migrate", "--write", "child.yaml", "--with", "parent.yaml"]);
    assert_eq!(code(&ran), 2);
    assert!(ran.stderr.contains("defines no `machineCapabilities`"), "{}", ran.stderr);
    // An unreadable child may need additional capability values.
    dir.write(
        "broken.yaml",
        "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nspec: [\n",
    );
    let ran = dir.run(&["migrate", "--diff", "parent.yaml", "--with", "broken.yaml"]);
    assert_eq!(code(&ran), 2, "{}", ran.stderr);
    assert!(ran.stderr.contains("broken.yaml"), "{}", ran.stderr);
    // The parent is not migrated because another object in its file fails.
    fs::remove_file(dir.path().join("broken.yaml")).unwrap();
    let broken = child.replace("name: child", "name: broken").replace("cpu: \"2\"", "cpu: x");
    dir.write("parent.yaml", format!("{parent}---\n{broken}"));
    let ran = dir.run(&["migrate", "--write", "."]);
    assert_eq!(code(&ran), 2, "{}", ran.stderr);
    assert!(
        unwrap_lines(&ran.stderr).contains("its parent in parent.yaml was not migrated"),
        "{}",
        ran.stderr
    );
    assert_eq!(text_of(&dir, "child.yaml"), child);
}

/// Each stage is a valid update of the previous one, and the last equals the full migration.
#[test]
#[ignore = "slow sweep"]
fn stages_apply_in_sequence() {
    const STAGES: [&str; 5] = ["vocabulary", "machine-types", "images", "provider", "finish"];
    let mut rng = fastrand::Rng::with_seed(5);
    let mut brought_forward = 0;
    for _ in 0..2 {
        for provider in PROVIDERS {
            let mut generator = ProfileGenerator::new(&mut rng, provider, 0);
            let text = generator.text();
            let dir = Dir::with(&[("before.yaml", text.as_str())]);
            let whole = dir.run(&["migrate", "--now", NOW, "--drop-legacy", "before.yaml"]);
            let original = artifacts(&text);
            for stage in STAGES {
                dir.write("profile.yaml", &text);
                let args = ["migrate", "--now", NOW, "--stage", stage, "profile.yaml"];
                let ran = dir.run(&args);
                assert_eq!(code(&ran), 0, "{provider} {stage}: {}\n{text}", ran.stderr);
                brought_forward += ran.stderr.matches("also includes").count();
                dir.write("after.yaml", &ran.stdout);
                let update = errors_of(&dir, &["--old", "before.yaml", "after.yaml"]);
                assert_eq!(update["summary"]["errors"], 0, "{provider} {stage}: {update}");
                assert_eq!(artifacts(&ran.stdout), original, "{provider} {stage}");
                dir.write("before.yaml", &ran.stdout);
            }
            assert_eq!(text_of(&dir, "before.yaml"), whole.stdout, "{provider}");
        }
    }
    assert!(brought_forward > 0);
}

#[test]
#[ignore = "slow sweep"]
fn migration_preserves_worker_images() {
    let mut rng = fastrand::Rng::with_seed(7);
    let mut profiles = 0;
    let mut found = 0;
    for round in 0..12 {
        for provider in PROVIDERS {
            let dash = if rng.bool() { 0 } else { 2 };
            let mut old = ProfileGenerator::new(&mut rng, provider, dash).text();
            if round % 4 == 3 {
                old = old.replace('\n', "\r\n");
            }
            let dir = Dir::with(&[("profile.yaml", old.as_str())]);
            for drop in [false, true] {
                let mut args = vec!["migrate", "--now", NOW, "profile.yaml"];
                args.extend(drop.then_some("--drop-legacy"));
                let ran = dir.run(&args);
                assert_eq!(code(&ran), 0, "{}\n{old}", ran.stderr);
                let new = ran.stdout;
                assert!(new.contains("machineCapabilities:"), "{new}");
                let legacy =
                    ["architectures:", "architecture: a"].iter().any(|field| new.contains(field));
                assert!(!(legacy && drop), "{new}");
                let before = artifacts(&old);
                let after = artifacts(&new);
                assert_eq!(before, after, "{old}\n{new}");
                found += before.values().flatten().count();
                // Comments and unrelated content are preserved.
                for line in old.lines().filter(|line| line.trim_start().starts_with('#')) {
                    assert!(new.contains(line.trim()), "{line}\n{new}");
                }
                assert_eq!(old.contains("\r\n"), !new.replace("\r\n", "").contains('\n'), "{new}");
                assert!(
                    new.ends_with(if round % 4 == 3 {
                        "apiVersion: v1\r\n"
                    } else {
                        "apiVersion: v1\n"
                    }),
                    "{new}"
                );
                dir.write("new.yaml", &new);
                args[3] = "new.yaml";
                let again = dir.run(&args);
                assert_eq!(
                    (code(&again), again.stdout.as_str()),
                    (0, new.as_str()),
                    "{}",
                    again.stderr
                );
                let update = dir.run(&[
                    "lint",
                    "--now",
                    NOW,
                    "--format",
                    "json",
                    "--old",
                    "profile.yaml",
                    "new.yaml",
                ]);
                let report: serde_json::Value = serde_json::from_str(&update.stdout).unwrap();
                assert_eq!(report["summary"]["errors"], 0, "{}\n{new}", update.stdout);
            }
            profiles += 1;
        }
    }
    assert!(profiles == 96 && found > 500, "{profiles} {found}");
}

#[test]
#[ignore = "requires CPCAP_REAL"]
fn public_files_are_migrated() {
    let directory = crate::common::recorded::required_real_files();
    let mut files: Vec<_> = ["CloudProfile", "rendered", "derived"]
        .iter()
        .flat_map(|dir| fs::read_dir(directory.join(dir)).unwrap())
        .map(|entry| entry.unwrap().path())
        .collect();
    files.sort();
    let mut migrated = 0;
    let mut without_format = 0;
    let mut unknown = 0;
    for path in &files {
        let Ok(text) = fs::read_to_string(path) else {
            continue;
        };
        if !text.contains("CloudProfile") {
            continue;
        }
        let dir = Dir::with(&[("profile.yaml", text.as_str())]);
        let lint = dir.run(&["lint", "--format", "json", "--now", NOW, "profile.yaml"]);
        let Ok(report) = serde_json::from_str::<serde_json::Value>(&lint.stdout) else {
            continue;
        };
        if report["summary"]["errors"] != 0 || text.contains("machineCapabilities") {
            continue;
        }
        let ran = dir.run(&["migrate", "--now", NOW, "profile.yaml"]);
        let message = Vec::from_iter(ran.stderr.split_whitespace()).join(" ");
        match code(&ran) {
            0 => {
                migrated += 1;
                assert_eq!(artifacts(&text), artifacts(&ran.stdout), "{}", path.display());
            }
            _ if message.contains("does not support capability flavors") => without_format += 1,
            _ if message.contains("unknown provider") || message.contains("no CloudProfile") => {
                unknown += 1;
            }
            _ => panic!("{}: {}", path.display(), ran.stderr),
        }
    }
    println!(
        "{} public files: {migrated} migrated, {without_format} of providers without a format, \
         {unknown} of unknown providers",
        files.len()
    );
    assert!(migrated > 15, "{migrated}");
}

/// A small profile of `provider` without capabilities.
pub(super) fn legacy_profile(provider: &str) -> String {
    let path = format!("testdata/cases/edit/migrate-providers/{provider}.yaml");
    fs::read_to_string(root().join(path)).unwrap()
}

#[test]
fn the_example_of_each_provider_keeps_its_images() {
    for provider in PROVIDERS {
        let old = legacy_profile(provider);
        let dir = Dir::with(&[("profile.yaml", old.as_str())]);
        let ran = dir.run(&["migrate", "--now", NOW, "profile.yaml"]);
        assert_eq!(code(&ran), 0, "{}", ran.stderr);
        assert_eq!(artifacts(&old), artifacts(&ran.stdout), "{provider}");
    }
}

fn small(provider: &str, images: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         p}}\nspec:\n  type: {provider}\n  regions: [{{name: eu}}]\n  kubernetes: {{versions: \
         [{{version: 1.31.4}}]}}\n  machineTypes: [{{name: m, cpu: \"2\", gpu: \"0\", memory: \
         8Gi}}, {{name: a, cpu: \"2\", gpu: \"0\", memory: 8Gi, architecture: arm64}}]\n{images}"
    )
}

fn aws(versions: &str) -> String {
    let images = format!(
        "  machineImages:\n  - name: linux\n    versions:\n    - {{version: 1.0.0, architectures: \
         [amd64, arm64]}}\n  providerConfig:\n    apiVersion: \
         aws.provider.extensions.gardener.cloud/v1alpha1\n    kind: CloudProfileConfig\n    \
         machineImages:\n    - name: linux\n      versions:\n{versions}"
    );
    small("aws", &images)
}

#[test]
fn keeps_or_expands_anchors() {
    let versions = "      - version: 1.0.0\n        regions:\n        - &eu \
        {name: eu, ami: ami-1}\n        - {<<: *eu, architecture: arm64, ami: ami-2}\n";
    let old = aws(versions);
    let dir = Dir::with(&[("profile.yaml", old.as_str())]);
    let ran = dir.run(&["migrate", "profile.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert_eq!(artifacts(&old), artifacts(&ran.stdout));
    assert!(
        ran.stdout.contains(
            "{name: m, cpu: \"2\", gpu: \"0\", memory: 8Gi, capabilities: {architecture: [amd64]}}"
        ),
        "{}",
        ran.stdout
    );
}

/// A dropped comment is reported whatever precedes it. A `#` inside a string is not a comment.
#[test]
fn reports_dropped_comments() {
    let versions = "      - version: 1.0.0\n        regions:\n        - name: eu\n          ami: \
        \"a #1\"\n          architecture: arm64BLANK# why arm\n        - {name: eu, ami: ami-2}\n";
    for blank in [" ", "\t", " \t "] {
        let dir = Dir::with(&[("profile.yaml", aws(&versions.replace("BLANK", blank)).as_str())]);
        let ran = dir.run(&["migrate", "profile.yaml"]);
        assert_eq!(code(&ran), 0, "{}", ran.stderr);
        let findings = ran.stderr.matches("dropped: the comment").count();
        assert_eq!(
            findings,
            usize::from(!ran.stdout.contains("# why arm")),
            "{blank:?}: {}{}",
            ran.stdout,
            ran.stderr
        );
        assert!(!ran.stderr.contains("#1"), "{}", ran.stderr);
    }
}

/// Verification needs both the old and the new profile.
#[test]
fn cannot_verify_a_missing_document() {
    let old = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
    let like = Source::new("profile.yaml", "");
    let prove = |new: &str, position| {
        let text = |text| FileRevision { like: &like, text };
        let request = VerificationRequest {
            before: text(&old),
            stored: text(&old),
            after: text(new),
            around: None,
            position,
            united: &[],
            users: &[],
        };
        cpcap_ops::migrate::prove(&request, &settings)
    };
    assert!(prove(&old, 0).is_some_and(|verification| verification.compared > 0 && verification.with_artifact > 0));
    assert!(prove(&old, 1).is_none());
    for new in [
        "",
        "kind: List\n",
        &old.replace(
            "{version: 1.0.0, architectures",
            "{version: 1.0.0}, {version: 1.1.0, architectures",
        ),
        &old.replace("type: aws", "type: none"),
    ] {
        let is_valid = |verification: MigrationVerification| {
            verification.holds_as_update() && verification.create.is_empty()
        };
        assert!(!prove(new, 0).is_some_and(is_valid), "{new}");
    }
}

#[test]
fn json_stays_json() {
    let old = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let tree = &cpcap_base::yaml::read(&old)[0].tree;
    let value = tree.to_json(tree.root().unwrap());
    for text in [value.to_string(), serde_json::to_string_pretty(&value).unwrap()] {
        let dir = Dir::with(&[("profile.json", text.as_str())]);
        let ran = dir.run(&["migrate", "--drop-legacy", "profile.json"]);
        assert_eq!(code(&ran), 0, "{}", ran.stderr);
        assert!(serde_json::from_str::<serde_json::Value>(&ran.stdout).is_ok(), "{}", ran.stdout);
        assert_eq!(artifacts(&text), artifacts(&ran.stdout));
    }
}

#[test]
fn a_profile_that_is_half_migrated_is_completed() {
    let text = aws("      - version: 1.0.0\n        capabilityFlavors:\n        - capabilities: \
         {architecture: [amd64]}\n          regions: [{name: eu, ami: ami-1}]\n        - \
         capabilities: {architecture: [arm64]}\n          regions: \
         [{name: eu, ami: ami-2}]\n      - version: 0.9.0\n        regions: \
         [{name: eu, ami: ami-3}]\n");
    let text = text.replace(
        "    - {version: 1.0.0, architectures: [amd64, arm64]}\n",
        "    - {version: 1.0.0, architectures: [amd64, arm64]}\n    - version: 0.9.0\n",
    );
    let text = text.replace(
        "  machineTypes:",
        "  machineCapabilities: [{name: architecture, values: [arm64, amd64]}]\n  machineTypes:",
    );
    let dir = Dir::with(&[("profile.yaml", text.as_str())]);
    let ran = dir.run(&["migrate", "profile.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert!(
        ran.stdout.contains("machineCapabilities: [{name: architecture, values: [arm64, amd64]}]"),
        "{}",
        ran.stdout
    );
    assert_eq!(ran.stdout.matches("capabilityFlavors").count(), 4, "{}", ran.stdout);
}

#[test]
fn provider_entries_default_to_amd64() {
    let images = "  machineCapabilities: [{name: architecture, values: [amd64, arm64]}]\n  \
        machineImages:\n  - name: linux\n    versions:\n    - version: 1.0.0\n  \
        providerConfig:\n    apiVersion: \
        alicloud.provider.extensions.gardener.cloud/v1alpha1\n    kind: CloudProfileConfig\n    \
        machineImages:\n    - name: linux\n      versions:\n      - \
        {version: 1.0.0, regions: [{name: eu, id: m-1}]}\n";
    let old = small("alicloud", images);
    let dir = Dir::with(&[("profile.yaml", old.as_str())]);
    let ran = dir.run(&["migrate", "profile.yaml"]);
    assert_eq!(code(&ran), 0, "{}", ran.stderr);
    assert_eq!(artifacts(&old), artifacts(&ran.stdout));
    assert!(
        ran.stdout.contains(
            "capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: \
            [{name: eu, id: m-1}]}]"
        ),
        "{}",
        ran.stdout
    );
}

#[test]
fn rejects_unsupported_profiles() {
    let good = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let cases = [
        (good.replace("kind: CloudProfile\n", "kind: CloudProfile\nwrong: 1\n"), "lint"),
        (good.replace("version: 1.31.4", "version: x"), "fix them first"),
        (good.replace("regions: [{name: eu, ami: ami-1}, ", "regions: ["), "fix them first"),
        (good.replace("type: aws", "type: other"), "unknown provider `other`"),
        (small("hcloud", "  machineImages: []\n"), "does not support capability flavors"),
        (
            good.replace(
                "  machineTypes:",
                "  machineCapabilities: [{name: cloud, values: [a]}]\n  machineTypes:",
            ),
            "does not define `architecture`",
        ),
        ("kind: Pod\napiVersion: v1\n".to_owned(), "no CloudProfile"),
        (good.replace("metadata: {", "metadata: {{"), ""),
    ];
    for (text, output) in cases {
        let dir = Dir::with(&[("profile.yaml", text.as_str())]);
        let ran = dir.run(&["migrate", "--write", "profile.yaml"]);
        assert_eq!(code(&ran), 2, "{}\n{text}", ran.stderr);
        assert!(unwrap_lines(&ran.stderr).contains(output), "{output}: {}", ran.stderr);
        // Each error has a line of its own.
        assert!(!ran.stderr.contains("\\n"), "{}", ran.stderr);
        assert_eq!(output == "fix them first", ran.stderr.contains("\n  spec."), "{}", ran.stderr);
        assert_eq!(text_of(&dir, "profile.yaml"), text);
    }
}

#[test]
fn writes_only_verified_migrations() {
    let good = aws("      - {version: 1.0.0, regions: [{name: eu, ami: ami-1}, \
         {name: eu, ami: ami-2, architecture: arm64}]}\n");
    let dir = Dir::with(&[
        ("profile.yaml", good.as_str()),
        ("other.yaml", good.replace("name: p", "name: q").as_str()),
    ]);
    let new = dir.run(&["migrate", "profile.yaml"]).stdout;
    let diff = dir.run(&["migrate", "--diff", "."]);
    assert!(
        diff.stdout.contains("+++ profile.yaml") && diff.stdout.contains("+++ other.yaml"),
        "{}",
        diff.stdout
    );
    assert_eq!(code(&dir.run(&["migrate", "."])), 2, "two texts have no place on standard output");
    let report: serde_json::Value =
        serde_json::from_str(&dir.run(&["migrate", "--format", "json", "."]).stdout).unwrap();
    assert_eq!(
        (
            report["profiles"][0]["proof"]["holds"].as_bool(),
            report["profiles"][1]["machineTypes"].as_u64()
        ),
        (Some(true), Some(2))
    );
    let schema: serde_json::Value =
        serde_json::from_str(&dir.run(&["schema", "migrate"]).stdout).unwrap();
    assert!(jsonschema::validator_for(&schema).unwrap().is_valid(&report));
    assert_eq!(text_of(&dir, "profile.yaml"), good);
    assert_eq!(code(&dir.run(&["migrate", "--write", "."])), 0);
    assert_eq!(text_of(&dir, "profile.yaml"), new);
    // The migrated profile would have two ambiguous flavors.
    let half = new.replace("values: [amd64, arm64]", "values: [amd64, arm64, other]");
    let half =
        half.replace("capabilities: {architecture: [amd64]}}", "x: 1}").replace(", x: 1}", "}");
    dir.write("half.yaml", &half);
    let ran = dir.run(&["migrate", "--write", "half.yaml"]);
    assert_eq!(code(&ran), 1, "{}", ran.stderr);
    assert_eq!(text_of(&dir, "half.yaml"), half);
    assert_eq!(code(&dir.run(&["migrate", "--write", "--force", "half.yaml"])), 1);
    assert_ne!(text_of(&dir, "half.yaml"), half);
}

/// Joins the lines of a wrapped report.
fn unwrap_lines(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
