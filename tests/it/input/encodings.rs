//! Every encoding that kubectl reads gives the same result as UTF-8, and survives edits.

use std::fs::{self, File};
use std::process::Command;

use crate::common::Dir;

const PROFILE: &str = "\
# für alle – Zonen
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.3 # geprüft
    - version: 1.33.7
  machineImages:
  - name: gardenlinux
    updateStrategy: Minor # © Gärtner
    versions: [{version: 1.0.0}]
  machineTypes: [{name: small, cpu: '2', gpu: '0', memory: 8Gi}]
  regions: [{name: eu}]
";

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(to_bytes).collect()
}

fn windows_1252(text: &str) -> Vec<u8> {
    text.replace('–', "\u{96}").chars().map(|character| u8::try_from(character).unwrap()).collect()
}

/// Encodes the first line as UTF-8 and the rest as Windows-1252. Both contain `ü`.
fn mixed(text: &str) -> Vec<u8> {
    let (first_line, rest) = text.split_at(text.find('\n').unwrap());
    [first_line.as_bytes().to_vec(), windows_1252(rest)].concat()
}

const ENCODERS: [fn(&str) -> Vec<u8>; 4] = [
    |text| utf16(text, u16::to_le_bytes),
    |text| utf16(text, u16::to_be_bytes),
    windows_1252,
    mixed,
];

#[test]
fn results_match_utf8_and_edits_keep_the_encoding() {
    for encode in ENCODERS {
        let clean = Dir::with(&[("p.yaml", PROFILE)]);
        let encoded = Dir::new();
        encoded.write("p.yaml", encode(PROFILE));
        for (command, exit_code) in [
            ("lint p.yaml", 1),
            ("lint p.yaml --fix", 0),
            ("add kubernetes 1.34.4 --like 1.34.3 -p p.yaml --write", 0),
            ("retire kubernetes 1.33.7 --notice 90d -p p.yaml --write", 0),
        ] {
            let args: Vec<&str> = command.split(' ').collect();
            let expected = clean.run(&args);
            let actual = encoded.run(&args);
            assert_eq!(
                (actual.exit.code(), actual.stdout, actual.stderr),
                (exit_code, expected.stdout, expected.stderr)
            );
            let text = fs::read_to_string(clean.path().join("p.yaml")).unwrap();
            assert_eq!(
                fs::read(encoded.path().join("p.yaml")).unwrap(),
                encode(&text),
                "{command}"
            );
        }
    }
}

#[test]
fn fixing_stdin_keeps_the_encoding() {
    for encode in ENCODERS {
        let dir = Dir::new();
        dir.write("p.yaml", encode(PROFILE));
        let output = Command::new(env!("CARGO_BIN_EXE_cpcap"))
            .args(["lint", "--fix", "-"])
            .current_dir(dir.path())
            .stdin(File::open(dir.path().join("p.yaml")).unwrap())
            .output()
            .unwrap();
        assert_eq!(output.stdout, encode(&PROFILE.replace("Minor", "minor")));
    }
}

#[test]
fn json_with_a_byte_order_mark_is_still_json_after_a_fix() {
    let documents = cpcap_base::yaml::read(PROFILE);
    let tree = &documents[0].tree;
    let json = format!("\u{feff}{:#}\n", tree.to_json(tree.root().unwrap()));
    let dir = Dir::with(&[("p.json", &json)]);
    assert_eq!(dir.run(&["lint", "--fix", "p.json"]).exit.code(), 0);
    assert_eq!(
        fs::read_to_string(dir.path().join("p.json")).unwrap(),
        json.replace("Minor", "minor")
    );
}
