use cpcap_analysis::landscape::kustomize::PatchEvidence;
use cpcap_base::finding::{Finding, Severity};

use crate::rules::{FindingBuilder, ObjectView, Reporter, messages};

rule! {
    name: "schema/kustomize-patch",
    summary: "The file is a Kustomize patch, so only field names and types are checked.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    verdict: Gap(UndeterminedValue),
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let evidence = match &view.item.patch {
        Some(PatchEvidence::Listed(kustomization)) => {
            format!("{} lists this file as a patch", messages::quoted(kustomization))
        }
        Some(PatchEvidence::Directive(key)) => {
            format!("{} marks this as a Kustomize patch", messages::quoted(key))
        }
        None => return,
    };
    let tree = &view.item.document.tree;
    let key =
        tree.get(view.item.object.node, "kind").map_or(view.item.object.node, |entry| entry.value);
    let message = format!(
        "{evidence}: a patch is not a complete object, so cpcap checked only field names and types"
    );
    reporter.report(
        FindingBuilder::new(tree.span(key), "", message)
            .help("to validate the patched objects, lint the overlay's directory"),
    );
}

/// Raises the notes on Shoot patches to warnings, because a patch can add an upgrade blocker.
pub(crate) fn warn_about_unchecked_upgrade(findings: &mut [Finding]) {
    for finding in findings {
        if finding.rule == RULE.name && finding.subject.kind() == "Shoot" {
            finding.severity = Severity::Warning;
            finding.explain("Settings that block the Kubernetes upgrade were not checked");
        }
    }
}
