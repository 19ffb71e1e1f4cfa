//! The `extra-fields` setting: fields that a garden has although cpcap does not know them.

use crate::config::file::read::{ConfigEntry, ConfigParser};
use crate::field_evidence::DeclaredField;
use crate::model::object::ObjectKind;
use crate::yaml::NodeId;

impl ConfigParser<'_, '_> {
    pub(super) fn extra_fields(&mut self, map: NodeId, field: &str) -> Vec<DeclaredField> {
        let kinds = ObjectKind::ALL.map(ObjectKind::as_str);
        let mut declared = Vec::new();
        for ConfigEntry { key, node, .. } in self.entries(map, field, &kinds) {
            let Some(kind) = ObjectKind::from_name(key).map(ObjectKind::as_str) else {
                continue;
            };
            let field = format!("{field}.{key}");
            for path in self.strings(node, &field, "field paths") {
                if let Some(names) = parse_path(&path) {
                    declared.push(DeclaredField { kind, names });
                } else {
                    let message = format!("invalid field path `{}`", path.escape_debug());
                    let help = "write the whole path below `spec`, `status` or `metadata`, such as \
                                `spec.provider.workers[].example`";
                    self.report(path.span, &field, message, Some(help));
                }
            }
        }
        declared
    }
}

/// Returns the names in a path. A list may be followed by `[]`, by an index or by nothing.
fn parse_path(path: &str) -> Option<Vec<String>> {
    let parse_step = |step: &str| {
        let (name, index) = step.split_once('[').unwrap_or((step, "]"));
        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || b"-_/".contains(&byte);
        let is_valid = (name == "*" || !name.is_empty() && name.bytes().all(is_name))
            && index.strip_suffix(']')?.bytes().all(|byte| byte.is_ascii_digit());
        is_valid.then(|| name.to_owned())
    };
    let names: Vec<String> = path.split('.').map(parse_step).collect::<Option<_>>()?;
    let is_valid = matches!(&names[..], [root, .., last]
        if ["spec", "status", "metadata"].contains(&root.as_str()) && last != "*");
    is_valid.then_some(names)
}
