//! `--machine-catalog`: its formats, its findings and their fixes.

use std::fmt::Write as _;
use std::io::Write as _;

use serde_json::{Value, json};

use crate::common::{Dir, Ran, root};
use crate::lsp::client::Client;

const RULE: &str = "design/catalog-mismatch";

fn fixture(name: &str) -> String {
    std::fs::read_to_string(root().join("testdata/fixtures/hardware").join(name)).unwrap()
}

fn prepare(profile: &str, catalog: impl AsRef<[u8]>) -> Dir {
    let dir = Dir::with(&[("profile.yaml", profile)]);
    dir.write("catalog", catalog);
    dir
}

fn lint(dir: &Dir, args: &[&str]) -> Ran {
    dir.run(
        &[&["lint", "profile.yaml", "--machine-catalog", "catalog", "--select", RULE], args]
            .concat(),
    )
}

/// Returns the reported fields, below `spec.machineTypes`.
fn wrong_fields(dir: &Dir) -> Vec<String> {
    let ran = lint(dir, &["-f", "json"]);
    assert_eq!(ran.exit.code(), 0, "{}{}", ran.stdout, ran.stderr);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .map(|finding| finding["field"].as_str().unwrap().replace("spec.machineTypes", ""))
        .collect()
}

fn compress(text: &str) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn reads_a_catalog_however_it_was_saved() {
    let text = fixture("skus.json");
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let other_region = text.replace("Standard_D4s_v6", "Standard_D8s_v6");
    for (form, catalog) in [
        ("gzip", compress(&text)),
        ("UTF-16", windows.encode_utf16().flat_map(u16::to_le_bytes).collect()),
        ("byte order mark", windows.into()),
        ("joined", format!("{other_region}{text}").into()),
        ("joined by jq", format!("[{other_region},{text}]").into()),
        ("joined gzip", [compress(&other_region), compress(&text)].concat()),
        ("REST", format!("{{\"value\": {text}}}").into()),
        (
            "spreadsheet",
            "Name;RAM;generation\r\nStandard_D4s_v5;16384;\r\nStandard_D4s_v6;16384;gen2\r\n"
                .into(),
        ),
    ] {
        let dir = prepare(&fixture("azure.yaml"), catalog);
        assert_eq!(wrong_fields(&dir), ["[2].capabilities.generation"], "{form}");
    }
}

#[test]
fn refuses_a_catalog_that_it_cannot_use() {
    let text = fixture("skus.json");
    let compressed = compress(&text);
    let mut many = "name,cpu\n".to_owned();
    for number in 0..=50_000 {
        writeln!(many, "m{number},1").unwrap();
    }
    for (catalog, error) in [
        (&text.as_bytes()[..text.len() / 2], "cut off"),
        (&compressed[..compressed.len() / 2], "truncated"),
        (b"", "it is empty"),
        (b"[]", "describes no machine type"),
        (b"ERROR: Please log in\n", "expected the JSON of"),
        (b"name,cpu\nStandard_A4_v2,four\n", "line 2: `four` is not a number"),
        (b"name,cpu\nStandard_A4", "line 2: expected 2 columns"),
        (b"Title\n\nname,cpu\nStandard_A4_v2,\"4\n", "line 4: unclosed quote"),
        (b"name,memory\nStandard_A4_v2,7,5\n", "line 2: expected 2 columns, but found 3"),
        (b"name;memory\nStandard_A4_v2;1,53,6\n", "line 2: `1,53,6` is not an amount"),
        (b"name,cpu\nm5.large,2\n", "fits no profile"),
        (many.as_bytes(), "too large"),
        (format!("[{{\"name\": \"{}\"}}]", "a".repeat(2 << 20)).as_bytes(), "too large"),
    ] {
        let ran = lint(&prepare(&fixture("azure.yaml"), catalog), &[]);
        let message = ran.stderr.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(ran.exit.code() == 2 && message.contains(error), "{error}: {message}");
    }
}

/// Each row is a machine type in flow style, and the field that is wrong, if any.
fn assert_findings_and_fixes(
    provider: &str,
    capabilities: &str,
    catalog: &str,
    rows: &[(&str, &str)],
) {
    for (entry, field) in rows {
        let profile = format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: p}}\n\
             spec:\n  type: {provider}\n  machineCapabilities: [{capabilities}]\n  \
             machineTypes:\n  - {{name: {entry}}}\n"
        );
        let dir = prepare(&profile, catalog);
        let expected = (!field.is_empty()).then(|| format!("[0].{field}"));
        assert_eq!(wrong_fields(&dir), Vec::from_iter(expected), "{entry}");
        lint(&dir, &["--fix", "--unsafe-fixes"]);
        assert!(wrong_fields(&dir).is_empty(), "{entry}");
    }
}

#[test]
fn verifies_and_fixes_azure_sizes() {
    let rows = [
        ("Standard_D4s_v5, cpu: 4, memory: 15Gi", ""),
        ("Standard_D4s_v5, cpu: 4, memory: 32Gi", "memory"),
        ("Standard_E8-2s_v5, cpu: 2, memory: 64Gi", ""),
        ("Standard_E8-2s_v5, cpu: 8, memory: 64Gi", "cpu"),
        ("Standard_NC4as_T4_v3, cpu: 4, gpu: 1, memory: 28Gi", ""),
        ("Standard_NC4as_T4_v3, cpu: 4, memory: 28Gi", "gpu"),
        ("Standard_D4ps_v6, cpu: 4, memory: 16Gi, architecture: arm64", ""),
        ("Standard_D4ps_v6, cpu: 4, memory: 16Gi", "architecture"),
        ("Standard_D4ps_v6, cpu: 4, memory: 16Gi, usable: false", ""),
    ];
    assert_findings_and_fixes("azure", "", &fixture("skus.json"), &rows);
}

#[test]
fn recognizes_aws_capabilities_by_their_values() {
    let record = |name: &str, is_metal: bool, modes: &[&str]| {
        json!({
            "InstanceType": name,
            "BareMetal": is_metal,
            "SupportedBootModes": modes,
        })
    };
    let catalog = json!({"InstanceTypes": [
        record("m5.large", false, &["legacy-bios", "uefi"]),
        record("m5.metal", true, &["legacy-bios"]),
    ]});
    let capabilities = "{name: architecture, values: [amd64]}, {name: boot, values: [UEFI, BIOS]}, \
                        {name: host, values: [virtualized, metal]}";
    let rows = [
        ("m5.large, capabilities: {host: [virtualized]}", ""),
        ("m5.large, capabilities: {host: [virtualized], boot: [UEFI]}", ""),
        ("m5.large", "capabilities.host"),
        ("m5.metal, capabilities: {host: [metal], boot: [BIOS]}", ""),
        ("m5.metal, capabilities: {host: [metal], boot: [UEFI]}", "capabilities.boot"),
        ("m5.metal, capabilities: {host: [metal]}", "capabilities.boot"),
    ];
    assert_findings_and_fixes("aws", capabilities, &catalog.to_string(), &rows);
}

#[test]
fn the_editor_obeys_the_setting() {
    let profile = fixture("azure.yaml");
    let dir = prepare(&profile, fixture("skus.json"));
    dir.write(".cpcap.yaml", "machine-catalog: [catalog]");
    let mut client = Client::new(dir.path(), &json!({"textDocument": {"diagnostic": {}}}));
    let uri = client.open(&dir.path().join("profile.yaml"), &profile);
    let response = client.call("textDocument/diagnostic", &json!({"textDocument": {"uri": uri}}));
    let items = response["result"]["items"].as_array().unwrap();
    assert!(items.iter().any(|item| item["code"] == RULE), "{response}");
}

#[test]
fn the_editor_notices_a_changed_catalog_with_or_without_a_watcher() {
    for watches in [false, true] {
        let profile = fixture("azure.yaml");
        let dir = prepare(&profile, "name,cpu\nStandard_A4_v2,16\n");
        dir.write(".cpcap.yaml", "machine-catalog: [catalog]");
        let capabilities = json!({
            "textDocument": {"diagnostic": {}},
            "workspace": {"didChangeWatchedFiles": {"dynamicRegistration": watches}},
        });
        let mut client = Client::new(dir.path(), &capabilities);
        if watches {
            let requests = [(); 2].map(|()| client.wait_for_request("client/registerCapability"));
            assert!(json!(requests).to_string().contains("\"**/catalog\""), "{requests:?}");
        }
        let uri = client.open(&dir.path().join("profile.yaml"), &profile);
        let mut has_mismatch = || {
            let response =
                client.call("textDocument/diagnostic", &json!({"textDocument": {"uri": uri}}));
            response["result"]["items"].as_array().unwrap().iter().any(|item| item["code"] == RULE)
        };
        assert!(has_mismatch());
        dir.write("catalog", "name,cpu\nStandard_A4_v2,4\n");
        assert!(!has_mismatch());
    }
}

#[test]
fn reads_the_json_and_the_csv_of_gcloud() {
    let record = |name: &str, cpus: u32, accelerators: Option<u32>| {
        let mut record = json!({
            "kind": "compute#machineType", "name": name, "guestCpus": cpus, "memoryMb": cpus * 4096,
        });
        if let Some(count) = accelerators {
            record["accelerators"] = json!([{"guestAcceleratorCount": count}]);
        }
        record
    };
    let json = json!([
        record("n1-standard-4", 4, None),
        record("n2-standard-4", 4, None),
        record("g2-standard-24", 24, Some(2)),
        record("ct5lp-hightpu-1t", 24, Some(1)),
    ]);
    let csv = "name,zone,cpus,memory_gb,is_shared_cpu,guest_accelerator_count\n\
               n1-standard-4,a,4,16.00,False,\nn2-standard-4,a,4,16.00,False,\n\
               g2-standard-24,a,24,96.00,False,2\nct5lp-hightpu-1t,a,24,96.00,False,1\n";
    let rows = [
        ("n2-standard-4, cpu: 4, memory: 16Gi", ""),
        ("n2-standard-4, cpu: 8, memory: 16Gi", "cpu"),
        ("n2-standard-4, cpu: 4, memory: 8Gi", "memory"),
        ("n1-standard-4, cpu: 4, gpu: 1, memory: 16Gi", ""),
        ("g2-standard-24, cpu: 24, gpu: 2, memory: 96Gi", ""),
        ("g2-standard-24, cpu: 24, gpu: 1, memory: 96Gi", "gpu"),
        ("ct5lp-hightpu-1t, cpu: 24, memory: 96Gi", ""),
    ];
    assert_findings_and_fixes("gcp", "", &json.to_string(), &rows);
    assert_findings_and_fixes("gcp", "", csv, &rows);
    let rows = [("n2-standard-4, cpu: 4, gpu: 1, memory: 16Gi", "gpu")];
    assert_findings_and_fixes("gcp", "", &json.to_string(), &rows);
}

#[test]
fn reads_every_format_of_openstack() {
    let rows = [
        ("m1.large, cpu: 4, gpu: 1, memory: 8Gi", ""),
        ("m1.large, cpu: 2, memory: 8Gi", "cpu"),
        ("m1.large, cpu: 4, memory: 8Mi", "memory"),
    ];
    for catalog in [
        r#"[{"ID": "4", "Name": "m1.large", "RAM": 8192, "VCPUs": 4, "Is Public": true}]"#,
        "\"ID\",\"Name\",\"RAM\",\"VCPUs\",\"Is Public\"\n\"4\",\"m1.large\",8192,4,True\n",
        "+------+\n| Name | RAM | VCPUs |\n+------+\n| m1.large | 8192 | 4 |\n+------+\n",
    ] {
        for provider in ["openstack", "stackit"] {
            assert_findings_and_fixes(provider, "", catalog, &rows);
        }
    }
}

#[test]
fn a_share_of_a_gpu_counts_as_one() {
    let json = json!([{
        "InstanceType": "g6f.large",
        "GpuInfo": {"Gpus": [{"Count": 0, "LogicalGpuCount": 1}]},
    }]);
    let rows = [
        ("g6f.large, cpu: 2, gpu: 1, memory: 8Gi", ""),
        ("g6f.large, cpu: 2, gpu: 0, memory: 8Gi", "gpu"),
    ];
    for catalog in [&json.to_string(), "name,gpu\ng6f.large,0.125", "name,gpu\ng6f.large,1/8"] {
        assert_findings_and_fixes("aws", "", catalog, &rows);
    }
}

#[test]
fn the_memory_of_a_gpu_is_not_taken_for_a_count() {
    let rows = [("t4, cpu: 4, gpu: 1, memory: 16Gi", "")];
    assert_findings_and_fixes("local", "", "name,cpu,GPU\nt4,4,16\n", &rows);
}

#[test]
fn an_azure_size_has_only_scsi_if_only_others_list_their_controllers() {
    let record = |name: &str, key: &str| {
        let capabilities = [("vCPUs", "4"), (key, "NVMe")];
        let capabilities = capabilities.map(|(name, value)| json!({"name": name, "value": value}));
        json!({"name": name, "capabilities": capabilities})
    };
    let capabilities = "{name: architecture, values: [amd64]}, {name: disk, values: [nvme, scsi]}";
    for (key, field) in [("DiskControllerTypes", "capabilities.disk"), ("Other", "")] {
        let catalog = json!([record("Standard_D4s_v3", "Other"), record("Standard_D4s_v6", key)]);
        let rows = [
            ("Standard_D4s_v3, cpu: 4", field),
            ("Standard_D4s_v3, cpu: 4, capabilities: {disk: [scsi]}", ""),
        ];
        assert_findings_and_fixes("azure", capabilities, &catalog.to_string(), &rows);
    }
}

#[test]
fn a_similar_model_is_other_hardware_and_not_a_typo() {
    let capabilities =
        "{name: architecture, values: [amd64]}, {name: card, values: [nvidia-a100, none]}";
    let catalog = "name,card\nhopper,nvidia-h100 none\nampere,nvidia-a100 none\ntypo,nvidai-a100\n";
    let rows = [("hopper", "capabilities.card"), ("ampere", ""), ("typo", "")];
    assert_findings_and_fixes("local", capabilities, catalog, &rows);
}

#[test]
fn a_profile_with_unreadable_values_is_not_called_verified() {
    for (old, new) in [
        ("type: azure", "type: [azure"),
        ("type: azure", "type: [azure]"),
        ("memory: 8Gi", "memory: ${MEMORY}"),
    ] {
        let dir = prepare(&fixture("azure.yaml").replace(old, new), fixture("skus.json"));
        let ran = dir.run(&["lint", "profile.yaml", "--machine-catalog", "catalog"]);
        assert!(ran.stdout.contains("profile.yaml:"), "{new}: {}", ran.stderr);
        assert!(ran.stderr.contains("unreadable values prevent"), "{new}: {}", ran.stderr);
    }
}
