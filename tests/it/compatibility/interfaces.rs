//! Released flags, rule names and JSON fields still exist.

use std::collections::BTreeSet;
use std::fs;

use clap::CommandFactory as _;
use serde_json::Value;

use crate::common::{Dir, files_below, root};

const RELEASES: [&str; 14] = [
    "e5947b3", "48b4a7ca", "099c63f2", "de64ea63", "5f55fd69", "7fc3f477", "abcc3ea6", "33ed94a1",
    "18bdcb15", "bd1ca595", "3261f5dc", "eb4ca989", "ac909bba", "bb4142fe",
];

fn released_lines(file: &str) -> String {
    let path = |release| root().join(format!("testdata/releases/{release}/{file}"));
    RELEASES.map(|release| fs::read_to_string(path(release)).unwrap()).concat()
}

/// Each line has a command, a long flag, its short form and its values.
#[test]
fn flags_and_their_values_exist() {
    let mut cli = cpcap::cli::Cli::command();
    cli.build();
    for line in released_lines("flags.txt").lines() {
        let mut words = line.split(' ');
        let command = cli.find_subcommand(words.next().unwrap()).expect(line);
        let Some(long) = words.next().map(|flag| &flag[2..]) else {
            continue;
        };
        let flag = command
            .get_arguments()
            .find(|flag| {
                flag.get_long() == Some(long)
                    || flag.get_all_aliases().unwrap_or_default().contains(&long)
            })
            .expect(line);
        let values = flag.get_possible_values();
        for word in words {
            match word.strip_prefix('-') {
                Some(short) => assert_eq!(flag.get_short(), short.chars().next(), "{line}"),
                None => assert!(values.iter().any(|value| value.matches(word, false)), "{line}"),
            }
        }
    }
}

#[test]
fn rules_exist() {
    for name in released_lines("rules.txt").lines() {
        assert!(cpcap::rules::find(name).is_some(), "{name}");
    }
}

/// Collects the type and the enumerated values of every field below `node`.
fn collect_fields(schema: &Value, node: &Value, path: &str, fields: &mut BTreeSet<String>) {
    let list = |key: &str| match &node[key] {
        Value::Array(items) => items.as_slice(),
        Value::Null => &[],
        single => std::slice::from_ref(single),
    };
    if let Some(reference) = node["$ref"].as_str() {
        collect_fields(schema, schema.pointer(&reference[1..]).unwrap(), path, fields);
    }
    fields.extend(list("type").iter().map(|name| format!("{path}: {name}")));
    fields.extend(
        ["enum", "const"].into_iter().flat_map(list).map(|value| format!("{path} = {value}")),
    );
    for alternative in ["oneOf", "anyOf", "allOf"].into_iter().flat_map(list) {
        collect_fields(schema, alternative, path, fields);
    }
    for element in ["items", "additionalProperties"].into_iter().flat_map(list) {
        collect_fields(schema, element, &format!("{path}[]"), fields);
    }
    for (name, property) in node["properties"].as_object().into_iter().flatten() {
        collect_fields(schema, property, &format!("{path}.{name}"), fields);
    }
}

#[test]
fn json_fields_keep_their_types_and_values() {
    let fields = |text: &str| {
        let (schema, mut fields) = (serde_json::from_str(text).unwrap(), BTreeSet::new());
        collect_fields(&schema, &schema, "", &mut fields);
        fields
    };
    for release in RELEASES {
        for path in files_below(&format!("testdata/releases/{release}/schemas")) {
            let name = path.file_stem().unwrap().to_str().unwrap();
            let released = fields(&fs::read_to_string(&path).unwrap());
            let current = fields(&Dir::new().run(&["schema", name]).stdout);
            let lost: Vec<_> = released.difference(&current).collect();
            assert!(released.len() > 5 && lost.is_empty(), "{release} {name}: {lost:#?}");
        }
    }
}
