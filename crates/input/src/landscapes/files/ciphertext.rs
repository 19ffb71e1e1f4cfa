//! Recognizes the values that SOPS has encrypted, and replaces them with stand-ins of their types.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher as _};

use cpcap_base::yaml::{self, YamlDocument};
use serde_json::Value;

const PREFIX: &str = "ENC[AES256_GCM,";
/// A template can also convert it to a number, a version or bytes.
const OTHER_TEXT: &str = "00000000000000000000000000000002";
const MAX_TRIALS: usize = 8;

/// How to give cpcap the values that it cannot decrypt.
pub(crate) const CLEAR_TEXT_HELP: &str = "leave the values that Gardener objects use unencrypted \
    (`unencrypted_regex` in .sops.yaml), or render the decrypted files and use `cpcap check --rendered OLD NEW`";

pub(crate) fn has_ciphertext(text: &str) -> bool {
    text.contains(PREFIX)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ValueType {
    Text,
    Boolean,
    Number,
    /// Text that is parsed like a value of Helm's `--set`.
    Any,
}

impl ValueType {
    /// Returns the type that SOPS has recorded, if `text` is one encrypted value.
    fn read(text: &str) -> Option<Self> {
        let (_, name) = text.strip_circumfix(PREFIX, ']')?.rsplit_once("type:")?;
        Some(match name {
            "bool" => Self::Boolean,
            "int" | "float" => Self::Number,
            "any" => Self::Any,
            _ => Self::Text,
        })
    }

    /// Returns a placeholder in the syntax of SOPS, which changes if `cause` does.
    pub(crate) fn create_placeholder(self, cause: &impl Hash) -> String {
        let name = match self {
            Self::Text => "str",
            Self::Boolean => "bool",
            Self::Number => "int",
            Self::Any => "any",
        };
        format!("{PREFIX}data:{},type:{name}]", digest(cause))
    }
}

/// Returns a placeholder for the `expression` of a variable whose value is `ciphertext`.
pub(crate) fn create_variable_placeholder(expression: &str, ciphertext: &str) -> String {
    format!("{PREFIX}variable:{expression},data:{},type:any]", digest(&ciphertext))
}

/// Returns the text that stands for an encrypted value in an object. For a variable, that is its
/// expression.
fn read_placeholder(ciphertext: &str) -> &str {
    let variable = ciphertext.strip_prefix(PREFIX).and_then(|rest| rest.strip_prefix("variable:"));
    let parts = variable.and_then(|rest| rest.rsplit_once(",data:"));
    parts.map_or(ciphertext, |(expression, _)| expression)
}

pub(crate) fn digest(value: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("{:08x}", hasher.finish() >> 32)
}

/// Removes the block that SOPS adds to a document, as decryption does.
pub(crate) fn remove_sops_metadata(document: &mut Value) {
    if let Value::Object(entries) = document
        && entries.get("sops").is_some_and(|sops| sops["mac"].is_string())
    {
        entries.remove("sops");
    }
}

/// SOPS stores a comment in a list as an item, which decryption turns back into a comment.
fn remove_comments(value: &mut Value) {
    let is_comment = |text: &str| text.starts_with(PREFIX) && text.ends_with("type:comment]");
    match value {
        Value::Array(items) => {
            items.retain(|item| !item.as_str().is_some_and(is_comment));
            items.iter_mut().for_each(remove_comments);
        }
        Value::Object(entries) => entries.values_mut().for_each(remove_comments),
        _ => {}
    }
}

/// The values files of one release that have ciphertext.
#[derive(Default)]
pub(crate) struct EncryptedValues {
    /// The documents of each file, by the path at which Helm gets it.
    files: BTreeMap<String, Vec<Value>>,
    /// The type of each encrypted value.
    pub types: BTreeMap<String, ValueType>,
    /// The keys of the encrypted values, and of the maps and lists around them.
    pub keys: BTreeSet<String>,
}

impl EncryptedValues {
    /// Skips a file that does not parse, because Helm explains what is wrong with it.
    pub(crate) fn add_file(&mut self, path: &str, text: &str) {
        let parsed = yaml::read(text);
        if !parsed.iter().all(YamlDocument::readable) {
            return;
        }
        let mut documents: Vec<Value> = parsed.iter().filter_map(YamlDocument::to_json).collect();
        for document in &mut documents {
            remove_sops_metadata(document);
            remove_comments(document);
            self.collect(document);
        }
        self.files.insert(path.to_owned(), documents);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// Returns whether `value` has an encrypted value.
    fn collect(&mut self, value: &Value) -> bool {
        let mut is_encrypted = false;
        match value {
            Value::String(text) => {
                if let Some(value_type) = ValueType::read(text) {
                    self.types.insert(text.clone(), value_type);
                    is_encrypted = true;
                }
            }
            Value::Array(items) => {
                for item in items {
                    is_encrypted |= self.collect(item);
                }
            }
            Value::Object(entries) => {
                for (key, entry) in entries {
                    if self.collect(entry) {
                        self.keys.insert(key.clone());
                        is_encrypted = true;
                    }
                }
            }
            _ => {}
        }
        is_encrypted
    }

    /// Returns the stand-ins for each render. Each value has at least two different ones.
    pub(crate) fn plan_trials(&self) -> Vec<StandIns<'_>> {
        let count_values = |wanted| self.types.values().filter(|found| **found == wanted).count();
        // Two more trials for each bit give any two booleans all four combinations.
        let bits = count_values(ValueType::Boolean).next_power_of_two().ilog2() as usize;
        let mut count = if self.types.is_empty() { 1 } else { 2 + 2 * bits };
        if count_values(ValueType::Any) > 0 {
            count = count.max(4);
        } else if count_values(ValueType::Number) > 0 {
            count = count.max(3);
        }
        (0..count.min(MAX_TRIALS)).map(|trial| self.choose_stand_ins(trial)).collect()
    }

    fn choose_stand_ins(&self, trial: usize) -> StandIns<'_> {
        let mut stand_ins = StandIns::new();
        let mut booleans = 0_usize;
        for (ciphertext, value_type) in &self.types {
            let stand_in = match (value_type, trial) {
                (ValueType::Text | ValueType::Any, 0) => read_placeholder(ciphertext).into(),
                (ValueType::Boolean, 0) => true.into(),
                (ValueType::Boolean | ValueType::Any, 1) => false.into(),
                (ValueType::Boolean, _) => ((booleans >> (trial / 2 - 1)) % 2 == trial % 2).into(),
                (ValueType::Number, _) => [1, 0, 1000][trial % 3].into(),
                (ValueType::Any, 3) => 1000.into(),
                (ValueType::Text | ValueType::Any, _) => OTHER_TEXT.into(),
            };
            booleans += usize::from(*value_type == ValueType::Boolean);
            stand_ins.insert(ciphertext, stand_in);
        }
        stand_ins
    }

    /// Returns the text of each file with the `stand_ins`.
    pub(crate) fn fill(&self, stand_ins: &StandIns<'_>) -> BTreeMap<String, String> {
        let mut texts = BTreeMap::new();
        for (path, documents) in &self.files {
            let mut filled = Vec::new();
            for mut document in documents.iter().cloned() {
                replace(&mut document, stand_ins);
                filled.push(document.to_string());
            }
            texts.insert(path.clone(), filled.join("\n---\n"));
        }
        texts
    }
}

/// A value for each ciphertext.
pub(crate) type StandIns<'e> = BTreeMap<&'e str, Value>;

fn replace(value: &mut Value, stand_ins: &StandIns<'_>) {
    match value {
        Value::String(text) => {
            if let Some(stand_in) = stand_ins.get(text.as_str()) {
                *value = stand_in.clone();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| replace(item, stand_ins)),
        Value::Object(entries) => entries.values_mut().for_each(|entry| replace(entry, stand_ins)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::json;

    use super::{EncryptedValues, ValueType};

    #[test]
    fn an_encrypted_comment_is_no_item() {
        let mut values = EncryptedValues::default();
        values
            .add_file("values.yaml", "users:\n- ENC[AES256_GCM,data:x,type:comment]\n- name: a\n");
        let filled = values.fill(&values.plan_trials()[0]);
        assert_eq!(filled["values.yaml"], r#"{"users":[{"name":"a"}]}"#);
    }

    #[test]
    fn any_two_booleans_get_all_combinations() {
        let switches: Vec<String> =
            (0..5).map(|index| ValueType::Boolean.create_placeholder(&index)).collect();
        let mut values = EncryptedValues::default();
        values.add_file("values.yaml", &json!({"switches": switches}).to_string());
        let trials = values.plan_trials();
        for (index, first) in switches.iter().enumerate() {
            for second in &switches[..index] {
                let pairs = trials
                    .iter()
                    .map(|trial| [first, second].map(|switch| trial[switch.as_str()] == true));
                assert_eq!(pairs.collect::<BTreeSet<_>>().len(), 4);
            }
        }
    }
}
