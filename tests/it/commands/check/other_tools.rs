//! Gardener objects in scripts and in the templates of tools that cpcap cannot run.

use super::edits::{Edit, check_edits, fails, messages};
use super::sources::{chart_repository, repository, shoot};
use crate::common::Dir;

#[derive(Debug, PartialEq)]
enum Outcome {
    Green,
    Incomplete,
    Failed,
}

use Outcome::{Failed, Green, Incomplete};

#[track_caller]
fn assert_outcomes(dir: &Dir, cases: &[(Edit<'_>, Outcome)]) {
    for (edit, expected) in cases {
        let report = check_edits(dir, &[*edit]);
        let outcome = match report["coverage"]["complete"] == true {
            _ if fails(&report) => Failed,
            true => Green,
            false => Incomplete,
        };
        assert_eq!(outcome, *expected, "{edit:?}: {}", report["findings"]);
        let files = report["files"].as_array().unwrap();
        // A script whose here-document was read feeds an object, whatever was edited.
        let feeds_objects = outcome != Green || edit.0 == "create.sh";
        assert_eq!(files[0]["feedsObjects"], feeds_objects, "{edit:?}");
    }
}

fn indent(text: &str, prefix: &str) -> String {
    text.lines().map(|line| format!("{prefix}{line}\n")).collect()
}

#[test]
#[ignore = "slow in a debug build"]
fn an_inline_object_is_validated_or_unknown() {
    let object = shoot("${VERSION}").replace("name: web", "name: test");
    let script = format!(
        ". ./settings.sh\nMINOR=33\nVERSION=1.$MINOR.4\nkubectl apply -f - <<END\n{object}END\necho done\n"
    );
    let workflow = format!(
        "name: Test\njobs:\n  test:\n    steps:\n    - uses: actions/checkout@v4\n    - run: |\n        kubectl apply -f - <<END\n{}        END\n",
        indent(&object, "        ")
    );
    let owner = "apiVersion: v1\nkind: Pod\nmetadata:\n  ownerReferences:\n  - apiVersion: core.gardener.cloud/v1beta1\n    kind: Shoot\n    name: web\nspec: {}\n";
    let dir = repository(&[
        ("create.sh", &script),
        ("settings.sh", "export A=1\n"),
        ("Makefile", &format!("define SHOOT\n{object}endef\n")),
        (".github/workflows/test.yml", &workflow),
        (
            "create.py",
            "apply({'apiVersion': 'core.gardener.cloud/v1beta1', 'kind': 'Shoot',\n  'spec': {'region': 'eu'}})\n",
        ),
        ("README.md", &format!("```yaml\n{object}```\n")),
        ("pod.yaml", owner),
    ]);
    assert_outcomes(
        &dir,
        &[
            (("create.sh", "maximum: 2", "maximum: 0"), Failed),
            (("create.sh", "MINOR=33", "MINOR=3"), Incomplete),
            (("create.sh", "echo done", "echo finished"), Incomplete),
            (("create.sh", "echo done", "echo done # A comment."), Green),
            (("settings.sh", "A=1", "A=2"), Incomplete),
            (("Makefile", "spec:", "sepc:"), Failed),
            ((".github/workflows/test.yml", "maximum: 2", "maximum: 0"), Failed),
            ((".github/workflows/test.yml", "@v4", "@v5"), Incomplete),
            (("create.py", "'eu'", "'us'"), Failed),
            (("create.sh", "maximum: 2", "maximum: 3"), Green),
            (("create.sh", "maximum: 2", "maximum: $(cat size)"), Failed),
            (("new.sh", "", &script.replace("name: test", "name: new")), Incomplete),
            (("new.txt", "", &object), Incomplete),
            (("README.md", "maximum: 2", "maximum: 0"), Green),
            (("pod.yaml", "name: web", "name: api"), Green),
        ],
    );
}

#[test]
#[ignore = "slow in a debug build"]
fn an_edit_to_the_variable_of_a_template_is_unknown() {
    let template =
        shoot("{{ shoot_version | quote }}").replace("name: web", "name: {{ item.name }}");
    let terraform = format!(
        "resource \"kubectl_manifest\" \"a\" {{\n  yaml_body = <<END\n{}END\n}}\n",
        shoot("${var.release}")
    );
    let dir = repository(&[
        ("role/templates/shoot.yaml.j2", &template),
        (
            "role/tasks/main.yml",
            "- name: Apply\n  template: {src: shoot.yaml.j2}\n  loop: '{{ clusters }}'\n",
        ),
        ("role/defaults/main.yml", "shoot_version: '1.{{ minor }}.4'\nminor: 33\nretries: 3\n"),
        ("group_vars/all.yml", "clusters:\n- name: api\n"),
        ("terraform/main.tf", &terraform),
        ("terraform/live.tfvars", "release = \"1.33.4\"\nbucket = \"a\"\n"),
        ("package.json", "{\n  \"name\": \"a\",\n  \"release\": 1\n}\n"),
    ]);
    assert_outcomes(
        &dir,
        &[
            (("role/defaults/main.yml", "}}.4", "}}.5"), Failed),
            (("role/defaults/main.yml", "minor: 33", "minor: 3"), Failed),
            (("role/defaults/main.yml", "retries: 3", "retries: 4"), Incomplete),
            (("group_vars/all.yml", "api", "other"), Failed),
            (("role/tasks/main.yml", "name: Apply", "name: Create"), Incomplete),
            (("role/templates/shoot.yaml.j2", "spec:", "{# A comment. #}\nspec:"), Green),
            (("terraform/live.tfvars", "1.33.4", "1.3.4"), Failed),
            (("terraform/live.tfvars", "\"a\"", "\"b\""), Incomplete),
            (("package.json", "1", "2"), Incomplete),
        ],
    );
}

#[test]
#[ignore = "requires helm"]
fn a_changed_parameter_of_an_application_set_is_unknown() {
    let set = "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: shoots}\nspec:\n  \
               goTemplate: true\n  generators: [{git: {files: [{path: clusters/*.yaml}]}}]\n  template:\n    spec:\n      \
               source: {path: chart}\n      destination: {namespace: '{{ .cluster.project | lower }}'}\n";
    let config = "landscapes: [{name: live, sources: [{path: garden}, {helm: {chart: chart, values: [clusters/web.yaml]}}]}]";
    let values = "cluster: {project: garden-shop}\nversion: 1.33.4\n";
    let dir = chart_repository(&[
        (".cpcap.yaml", config),
        ("set.yaml", set),
        ("clusters/web.yaml", values),
    ]);
    let report = check_edits(&dir, &[("clusters/web.yaml", "shop", "store")]);
    assert_eq!(
        messages(&report, "input/not-rendered"),
        [
            "set.yaml deploys `chart` with the Argo CD ApplicationSet `shoots`, which was not rendered"
        ]
    );
    let upgrade = check_edits(&dir, &[("clusters/web.yaml", "1.33.4", "1.34.1")]);
    assert!(!fails(&upgrade));
}

#[test]
#[cfg(unix)]
fn rendered_output_in_another_form_gets_no_tick() {
    let profile = super::fixture("profile.yaml");
    let dir = Dir::with(&[("old/profile.yaml", &profile), ("new/profile.yaml", &profile)]);
    let check = || dir.run(&["check", "--rendered", "old", "new"]);
    dir.write("new/web.yaml.gz", [0x1f, 0x8b, 8, 0]);
    assert!(check().stdout.starts_with("? Passed, but new/web.yaml.gz could not be"));
    let text = format!("\u{feff}{}", shoot("1.99.0"));
    dir.write("new/web.out", text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    assert_eq!(check().exit.code(), 1);
    std::os::unix::fs::symlink("../old", dir.path().join("new/linked")).unwrap();
    assert_eq!(check().exit.code(), 2);
}

#[test]
#[cfg(unix)]
fn a_broken_link_is_not_unrelated() {
    let dir = repository(&[]);
    std::os::unix::fs::symlink("missing", dir.path().join("clusters")).unwrap();
    let report = check_edits(&dir, &[]);
    assert_eq!(report["files"][0]["decision"], "unchecked");
    assert_eq!(report["status"], "attention");
}

#[test]
fn a_change_to_a_binary_file_is_not_formatting() {
    let dir = repository(&[("garden/web.yaml", &shoot("${VERSION}"))]);
    dir.write("settings.gpg", [0x85, 0x90, 0x91]);
    super::commit(&dir);
    dir.write("settings.gpg", [0x85, 0x92, 0x93]);
    assert_eq!(check_edits(&dir, &[])["status"], "attention");
}
