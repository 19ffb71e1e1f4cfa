//! Says what a first profile still lacks. The API server rejects it until then, whatever the edit.

use cpcap_analysis::messages::join_truncated;
use cpcap_analysis::uses::EntryKind;
use cpcap_base::advice::Call;

const NAMED_FIELDS: usize = 4;

/// `fields` are those that the API server requires, which `add` cannot know.
pub(super) fn list_next_steps(
    missing: &[EntryKind],
    fields: &[String],
    call: &Call,
) -> Vec<String> {
    if missing.is_empty() {
        let problem = match fields {
            [] => "has errors".to_owned(),
            _ => format!("lacks {}", join_truncated(fields, NAMED_FIELDS, NAMED_FIELDS)),
        };
        return vec![format!(
            "note: the profile still {problem}; run {} for details",
            call.advise("lint")
        )];
    }
    let describe = |kind: &EntryKind| {
        let add = call.advise("add").flag("write");
        let (noun, command) = match kind {
            EntryKind::KubernetesVersion => {
                ("a Kubernetes version", add.word("kubernetes").word("VERSION"))
            }
            EntryKind::MachineType => (
                "machine types",
                add.word("machine-type").word("NAME").option("machine-catalog", "FILE"),
            ),
            _ => (
                "an image",
                add.word("image").word("NAME").word("VERSION").option("artifacts", "FILE"),
            ),
        };
        format!("note: the profile still lacks {noun}: {command}")
    };
    missing.iter().map(describe).collect()
}
