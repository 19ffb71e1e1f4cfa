//! Reads the changes in `testdata/conformance/garden`. The README there describes their format.

use std::collections::BTreeMap;
use std::fs;

use cpcap_base::yaml;
use serde_json::Value;

use super::{Dir, git, root};

/// Manifests by `KIND/NAME`.
pub type Manifests = BTreeMap<String, Value>;

pub struct GardenChange {
    pub title: String,
    /// The entry of the file, for its options and expectations.
    pub entry: Value,
    pub old: Manifests,
    pub new: Manifests,
}

impl GardenChange {
    /// `name_project` returns the replacement of `PROJECT` for the position of a change.
    pub fn read_all(file: &str, name_project: impl Fn(usize) -> String) -> Vec<Self> {
        let defaults = read_file("defaults.yaml");
        let mut changes = Vec::new();
        for (position, entry) in read_file(file).as_array().unwrap().iter().enumerate() {
            let substitute = |value: &Value| -> Value {
                value.to_string().replace("PROJECT", &name_project(position)).parse().unwrap()
            };
            let defaults = substitute(&defaults);
            let entry = substitute(entry);
            let mut old = Manifests::new();
            apply_edits(&mut old, &defaults["base"], &defaults["templates"]);
            apply_edits(&mut old, &entry["base"], &defaults["templates"]);
            let mut new = old.clone();
            apply_edits(&mut new, &entry["change"], &defaults["templates"]);
            let title = entry["title"].as_str().unwrap().to_owned();
            changes.push(Self { title, entry, old, new });
        }
        changes
    }

    pub fn mode(&self) -> &str {
        self.entry["mode"].as_str().unwrap_or("client")
    }

    /// Commits the old manifests to `main`, and leaves the new ones in the work tree.
    pub fn create_repository(&self) -> Dir {
        let dir = Dir::new();
        let write = |manifests: &Manifests| {
            for (key, object) in manifests {
                dir.write(&format!("{}.yaml", key.to_lowercase()), yaml::write(object).unwrap());
            }
        };
        write(&self.old);
        git(dir.path(), &["init", "-q", "-b", "main"]);
        git(dir.path(), &["add", "-A"]);
        git(dir.path(), &["commit", "-qm", "Base"]);
        for key in self.old.keys() {
            fs::remove_file(dir.path().join(format!("{}.yaml", key.to_lowercase()))).unwrap();
        }
        write(&self.new);
        dir
    }

    /// The marks that the report of `check --server-dry-run` may start with.
    pub fn allowed_verdicts(&self) -> &'static [char] {
        match (self.entry["unconfirmed"] == true, self.is_accepted()) {
            (true, _) => &['?', '!'],
            (false, true) => &['✓', '?', '!'],
            (false, false) => &['✗'],
        }
    }

    pub fn is_accepted(&self) -> bool {
        self.entry["apply"] == "succeeds"
    }
}

pub fn read_file(name: &str) -> Value {
    let text = fs::read_to_string(root().join("testdata/conformance/garden").join(name)).unwrap();
    let document = yaml::read(&text).remove(0);
    assert!(document.readable(), "{name}");
    document.tree.to_json(document.tree.root().unwrap())
}

fn apply_edits(manifests: &mut Manifests, edits: &Value, templates: &Value) {
    for (key, fields) in edits.as_object().into_iter().flatten() {
        let Some(fields) = fields.as_object() else {
            manifests.remove(key).unwrap();
            continue;
        };
        let (kind, name) = key.split_once('/').unwrap();
        let object = manifests.entry(key.clone()).or_insert_with(|| templates[kind].clone());
        object["kind"] = kind.into();
        object["metadata"]["name"] = name.into();
        for (path, value) in fields {
            *path.split('.').fold(&mut *object, select_child) = value.clone();
        }
    }
}

/// The index after the last entry of a list appends a copy of the first.
fn select_child<'v>(parent: &'v mut Value, step: &str) -> &'v mut Value {
    let Value::Array(entries) = parent else {
        return &mut parent[step];
    };
    let index: usize = step.parse().unwrap();
    if index == entries.len() {
        entries.push(entries[0].clone());
    }
    &mut entries[index]
}
