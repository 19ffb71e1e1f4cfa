//! Copies that keep the name of their original, and files that nothing lists.

use std::collections::BTreeSet;

use super::edits::{check_edits, fails, messages};
use super::failures;
use super::sources::{CHART, UNKNOWN, flux_kustomization, helm_release, repository, shoot};

const DUPLICATE: &str = "check/duplicate-object";

/// An export with the Shoot fixture.
pub(super) fn export(shoot: &str) -> String {
    shoot.replace("  name: web\n", "  name: web\n  uid: a\n  resourceVersion: \"1\"\n")
}

#[test]
fn a_copy_of_a_stored_shoot_is_one_error() {
    let original = shoot("1.33.4");
    for copy in [original.clone(), original.replace("maximum: 2", "maximum: 3")] {
        let dir =
            repository(&[(".cpcap.yaml", "stored: live.yaml"), ("live.yaml", &export(&original))]);
        dir.write("garden/qa.yaml", copy);
        assert_eq!(failures(&dir), BTreeSet::from([DUPLICATE.to_owned()]));
    }
}

#[test]
fn landscapes_that_share_an_export_are_one_garden() {
    let landscapes = "landscapes:\n- {name: live, sources: [{path: garden}]}\n";
    let web = shoot("1.33.4");
    let added = "landscapes:\n- {name: qa, sources: [{path: garden/profile.yaml}, {path: qa}]}\n";
    let copy = [(".cpcap.yaml", "landscapes:\n", added), ("qa/web.yaml", "", &web)];
    let separate = check_edits(&repository(&[(".cpcap.yaml", landscapes)]), &copy);
    assert!(messages(&separate, DUPLICATE).is_empty() && !fails(&separate));

    let config = format!("stored: live.yaml\n{landscapes}");
    let dir = repository(&[(".cpcap.yaml", &config), ("live.yaml", &export(&web))]);
    let shared = check_edits(&dir, &copy);
    assert!(messages(&shared, DUPLICATE)[0].contains("the landscape `live`") && fails(&shared));
    let same_file = "landscapes:\n- {name: qa, sources: [{path: garden}]}\n";
    let overlap = check_edits(&dir, &[(".cpcap.yaml", "landscapes:\n", same_file)]);
    assert!(messages(&overlap, DUPLICATE).is_empty());
}

#[test]
#[ignore = "requires helm and kustomize"]
fn releases_are_told_from_the_sources_that_lead_to_them() {
    let release = |name| helm_release(name, "./chart", "values: {version: \"${VERSION}\"}");
    let variables = "postBuild: {substitute: {VERSION: 1.33.4}}";
    let config =
        "landscapes: [{name: live, sources: [{path: garden/profile.yaml}, {flux: cluster}]}]";
    let dir = repository(&[
        (".cpcap.yaml", config),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &shoot("{{ quote .Values.version }}")),
        ("cluster/shoots.yaml", &flux_kustomization("shoots", "./shoots", variables)),
        ("shoots/kustomization.yaml", "resources: [web.yaml]\n"),
        ("shoots/web.yaml", &release("web")),
    ]);
    let overlap = check_edits(&dir, &[(".cpcap.yaml", "{flux:", "{flux: shoots}, {flux:")]);
    assert!(messages(&overlap, DUPLICATE).is_empty() && !fails(&overlap));

    let copy = ("shoots/qa.yaml", "", &*release("qa"));
    let unlisted = check_edits(&dir, &[copy]).to_string();
    assert!(unlisted.contains("add `qa.yaml` to `resources` in shoots/kustomization.yaml"));
    let listed = check_edits(&dir, &[copy, ("shoots/kustomization.yaml", "]", ", qa.yaml]")]);
    assert!(messages(&listed, DUPLICATE)[0].ends_with("with the same contents"));
    assert_eq!(listed["coverage"]["complete"], false);
}

#[test]
fn an_unlisted_overlay_is_one_problem() {
    let dir =
        repository(&[(".cpcap.yaml", "landscapes: [{name: live, sources: [{path: garden}]}]")]);
    let kustomization =
        "resources: [web.yaml]\npatches: [{path: patch.yaml, target: {kind: Shoot}}]\n";
    let report = check_edits(
        &dir,
        &[
            ("qa/kustomization.yaml", "", kustomization),
            ("qa/patch.yaml", "", "- {op: replace, path: /metadata/name, value: qa}\n"),
            ("qa/web.yaml", "", &shoot("1.33.4")),
        ],
    );
    assert_eq!(messages(&report, UNKNOWN).len(), 1);
    assert!(fails(&report));
}
