//! A project that shares the work on its parent gets the answers and findings of the whole merge.

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::parents::{MergedChild, ParentIndex, as_namespaced};
use cpcap_base::config::{ProviderRules, Settings};
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_gardener::capability::architecture;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::merge;
use fastrand::Rng;

use super::{ValidationMode, validate_in_stages};

const MACHINE_TYPES: &[&str] = &[
    "Standard_A4_v2",
    "Standard_D2s_v5",
    "Standard_D2ps_v5",
    "Standard_D2s_v6",
    "Standard_D4s_v6",
    "own",
];

fn pick<'v>(random: &mut Rng, values: &[&'v str]) -> &'v str {
    values[random.usize(..values.len())]
}

/// Mostly distinct names, because a duplicate makes a parent invalid.
fn pick_names<'v>(random: &mut Rng, names: &[&'v str]) -> Vec<&'v str> {
    let mut picked: Vec<_> = names.iter().copied().filter(|_| random.bool()).collect();
    if picked.is_empty() || random.u8(..12) == 0 {
        picked.push(pick(random, names));
    }
    random.shuffle(&mut picked);
    picked
}

fn write_capabilities(random: &mut Rng) -> String {
    let generation = pick(random, &["", ", generation: [gen1]", ", generation: [gen2]"]);
    format!("{{architecture: [{}]{generation}}}", pick(random, &["amd64", "amd64", "arm64"]))
}

fn write_entries(random: &mut Rng, has_capabilities: bool) -> String {
    let mut text = String::from("  machineTypes:\n");
    for name in pick_names(random, MACHINE_TYPES) {
        let hardware = match random.u8(..30) {
            0 => "architecture: sparc".to_owned(),
            1 => "usable: false".to_owned(),
            _ if has_capabilities => format!("capabilities: {}", write_capabilities(random)),
            _ => format!("architecture: {}", pick(random, &["amd64", "arm64"])),
        };
        let cpu = if random.u8(..30) == 0 { "-2" } else { "2" };
        text += &format!("  - {{name: {name}, cpu: '{cpu}', gpu: '0', memory: 8Gi, {hardware}}}\n");
    }
    text += "  machineImages:\n";
    for image in pick_names(random, &["linux", "other"]) {
        text += &format!("  - name: {image}\n    updateStrategy: minor\n    versions:\n");
        for version in pick_names(random, &["1.0.0", "1.1.0", "2.0.0"]) {
            let fields = match random.u8(..8) {
                0 => "expirationDate: '2090-01-01T00:00:00Z'".to_owned(),
                _ if has_capabilities => {
                    format!(
                        "cri: [{{name: containerd}}], capabilityFlavors: [{}]",
                        write_capabilities(random)
                    )
                }
                _ => "cri: [{name: containerd}], architectures: [amd64, arm64]".to_owned(),
            };
            text += &format!("    - {{version: {version}, {fields}}}\n");
        }
    }
    text
}

fn write_family(random: &mut Rng) -> String {
    let has_capabilities = random.bool();
    let mut text = String::from(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: parent}\nspec:\n  \
         type: azure\n  regions: [{name: eu}]\n  kubernetes: {versions: [{version: 1.34.2}]}\n",
    );
    if has_capabilities {
        text += "  machineCapabilities: [{name: architecture, values: [amd64, arm64]}, \
                 {name: generation, values: [gen2, gen1]}]\n";
    }
    text += &write_entries(random, has_capabilities);
    for project in 0..3 {
        text += &format!(
            "---\napiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
             metadata: {{name: own, namespace: garden-p{project}}}\n\
             spec:\n  parent: {{kind: CloudProfile, name: parent}}\n"
        );
        text += pick(
            random,
            &["", "  limits: {maxNodesTotal: 5}\n", "  volumeTypes: [{name: a, class: b}]\n"],
        );
        let has_capabilities = has_capabilities ^ (random.u8(..6) == 0);
        text += &write_entries(random, has_capabilities);
    }
    text
}

fn compare_answers(effective: &EffectiveProfile<'_>) {
    let matcher = Matcher::new(&effective.profile);
    let shared = effective.index_hardware(&matcher);
    let whole = BootIndex::new(&matcher, &effective.item.hardware(&effective.profile));
    for machine in matcher.machines() {
        let entry = machine.machine_type;
        assert_eq!(*machine.row, matcher.layout().machine_row(&entry.capabilities));
        assert_eq!(
            machine.architecture,
            architecture::resolve_for_machine_type(entry, matcher.vocabulary())
        );
        assert!(entry.architecture.is_some());
        assert_eq!(shared.limits(machine), whole.limits(machine));
        for other in matcher.machines() {
            let is_equal = (&machine.row, machine.architecture) == (&other.row, other.architecture);
            assert_eq!(machine.class == other.class, is_equal);
            assert_eq!(
                shared.group(machine) == shared.group(other),
                whole.group(machine) == whole.group(other)
            );
        }
    }
    for version in matcher.versions() {
        let flavors = version.version.capability_flavors.iter();
        let rows = flavors.map(|flavor| matcher.encode_flavor(version, &flavor.capabilities));
        assert_eq!(*version.flavors, rows.collect::<Vec<_>>());
        assert_eq!(
            *version.architectures,
            architecture::list_for_version(version.version, matcher.vocabulary())
        );
    }
    let (inherited, own) = effective.copy_machine_type_names();
    let names = effective.profile.machine_types.iter().map(|entry| *entry.name);
    assert!(inherited.iter().chain(own.iter()).eq(names));
}

#[test]
fn a_project_has_the_answers_sizes_and_findings_of_the_whole_merge() {
    let settings = Settings::at(Time::parse("2027-01-01T00:00:00Z").unwrap());
    let mut shortened = 0;
    for seed in 0..300 {
        let text = write_family(&mut Rng::with_seed(seed));
        let mut sources = Sources::default();
        let file = sources.add(Source::new("profiles.yaml", text.clone()));
        let files = parse_files(&sources, &[InputFile { file, fault: None }]);
        let landscape = Landscape::new(&files);
        let context = Landscape::default();
        let [shared, whole] =
            [(); 2].map(|()| ParentIndex::new(&landscape, &context, &ProviderRules::Off));
        for item in &landscape.items[1..] {
            let child = as_namespaced(item).unwrap();
            compare_answers(&EffectiveProfile::new(item, &shared, &sources).unwrap().unwrap());

            let parent = whole.find(item, child, &sources).unwrap().parent;
            let MergedChild { uniform, merged } = MergedChild::new(&child.spec, parent);
            let rendered = merge::render(&merged, parent.item.raw(), item.raw());
            let difference = merge::measure_difference(
                item.release(),
                (&parent.profile, parent.item.raw()),
                (&uniform, item.raw()),
            );
            assert_eq!(
                merge::measure_alone(&parent.profile, parent.item.raw())
                    .saturating_add_signed(difference),
                serde_json::to_string(&rendered).unwrap().len() as u64,
                "{text}"
            );

            // The children of an invalid parent are validated as a whole.
            parent.inherited.is_valid(|_| false);
            let [shared_findings, whole_findings] = [&shared, &whole].map(|parents| {
                let found = (parents.find(item, child, &sources), parents);
                let mode = ValidationMode::default();
                format!("{:?}", validate_in_stages(item, child, None, None, found, &settings, mode))
            });
            assert_eq!(shared_findings, whole_findings, "{text}");
            let parent = shared.find(item, child, &sources).unwrap().parent;
            shortened += usize::from(parent.inherited.is_valid(|_| false));
        }
    }
    assert!(shortened > 200, "only {shortened} projects had a valid parent");
}
