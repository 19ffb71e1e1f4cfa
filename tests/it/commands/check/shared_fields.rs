//! Server-side apply does not remove what another field manager also owns.

use serde_json::json;

use super::{commit, fixture, report_with};
use crate::common::Dir;

#[test]
fn a_removal_has_no_effect_while_another_manager_owns_the_field() {
    let new = fixture("shoot.yaml");
    let pool = new.split_once("workers:\n").unwrap().1.replace("main", "batch");
    let old = format!("{new}{pool}  purpose: production\n");
    let entry = |fields| json!({"f:provider": {"f:workers": {r#"k:{"name":"batch"}"#: fields}}});
    let whole_pool = entry(json!({".": {}}));
    for (mode, manager, owned, kept) in [
        ("flux", "dashboard", &whole_pool, Some("spec.provider.workers[batch]")),
        ("server", "kubectl-create", &whole_pool, Some("spec.provider.workers[batch]")),
        ("server", "dashboard", &json!({"f:purpose": {}}), Some("spec.purpose")),
        ("flux", "kubectl-create", &whole_pool, None),
        ("client", "dashboard", &whole_pool, None),
        ("flux", "gardener", &entry(json!({"f:machine": {"f:image": {"f:version": {}}}})), None),
    ] {
        let managers = json!([
            {"manager": manager, "operation": "Update", "fieldsV1": {"f:spec": owned}},
            {"manager": "deployer", "operation": "Apply", "fieldsV1": {"f:spec": {"f:region": {}}}},
        ]);
        let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml")), ("shoot.yaml", &old)]);
        commit(&dir);
        dir.write("shoot.yaml", &new);
        dir.write(
            "live.yaml",
            old.replace("metadata:", &format!("metadata:\n  managedFields: {managers}"))
                .replace("production", "development"),
        );
        let report = report_with(&dir, &["--stored", "live.yaml", "--apply-mode", mode]);
        let named = report.split_once("also owns `").and_then(|(_, rest)| rest.split('`').next());
        assert_eq!(named, kept, "{report}");
        assert!(!report.contains("conflict"), "{report}");
        let keeps_pool = kept.is_some_and(|field| field.contains("batch"));
        assert_eq!(report.contains("pool batch: removes"), !keeps_pool, "{report}");
    }
}
