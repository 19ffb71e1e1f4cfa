//! `check --live --server-dry-run`, with a stand-in for kubectl and with a real API server.
#![cfg(unix)]

use std::fmt::Write as _;
use std::fs;

use cpcap::cli::Exit;
use serde_json::{Value, json};

use super::live::{definition, install_kubectl, permissions};
use crate::common::cluster::Cluster;
use crate::common::garden_changes::GardenChange;
use crate::common::{Dir, Ran, formats, git, golden, root};

const CHECK: [&str; 4] = ["check", "--base=main", "--live", "--server-dry-run"];
const API_VERSION: &str = "core.gardener.cloud/v1beta1";

pub(super) fn profile(machine_types: &[&str]) -> Value {
    let describe = |name: &&str| json!({"name": name, "cpu": "2", "gpu": "0", "memory": "8Gi"});
    json!({
        "apiVersion": API_VERSION,
        "kind": "CloudProfile",
        "metadata": {"name": "demo"},
        "spec": {
            "type": "demo",
            "kubernetes": {"versions": [{"version": "1.35.4"}, {"version": "1.34.6"}]},
            "machineImages": [{"name": "os", "versions": [{"version": "2.0.0"}]}],
            "machineTypes": Vec::from_iter(machine_types.iter().map(describe)),
            "regions": [{"name": "north", "zones": [{"name": "north-a"}]}],
        },
    })
}

pub(super) fn shoot(name: &str) -> Value {
    let machine = json!({"type": "small", "image": {"name": "os", "version": "2.0.0"}});
    json!({
        "apiVersion": API_VERSION,
        "kind": "Shoot",
        "metadata": {"name": name, "namespace": "garden-shop"},
        "spec": {
            "cloudProfile": {"kind": "CloudProfile", "name": "demo"},
            "credentialsBindingName": "cloud",
            "region": "north",
            "purpose": "evaluation",
            "kubernetes": {"version": "1.34.6"},
            "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
            "provider": {
                "type": "demo",
                "workers": [{"name": "main", "minimum": 1, "maximum": 2, "zones": ["north-a"], "machine": machine}],
            },
        },
    })
}

fn binding(name: &str) -> Value {
    json!({
        "apiVersion": "security.gardener.cloud/v1alpha1",
        "kind": "CredentialsBinding",
        "metadata": {"name": name, "namespace": "garden-shop"},
        "provider": {"type": "demo"},
        "credentialsRef": {"apiVersion": "v1", "kind": "Secret", "name": "cloud"},
    })
}

pub(super) fn edit(mut object: Value, pointer: &str, value: impl Into<Value>) -> Value {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    object.pointer_mut(parent).unwrap()[key] = value.into();
    object
}

fn web(pointer: &str, value: impl Into<Value>) -> Value {
    edit(shoot("web"), pointer, value)
}

/// Commits `profile.yaml` and `web.yaml`, and then writes the edits. Null removes a file.
fn branch(edits: &[(&str, Value)]) -> Dir {
    let dir = Dir::new();
    let write = |name: &str, object: &Value| match object {
        Value::Null => fs::remove_file(dir.path().join(name)).unwrap(),
        _ => dir.write(name, cpcap_base::yaml::write(object).unwrap()),
    };
    write("profile.yaml", &profile(&["small"]));
    write("web.yaml", &shoot("web"));
    git(dir.path(), &["init", "-q", "-b", "main"]);
    git(dir.path(), &["add", "-A"]);
    git(dir.path(), &["commit", "-qm", "Base"]);
    for (name, object) in edits {
        write(name, object);
    }
    dir
}

/// What a stand-in for kubectl was asked to do, other than to get objects.
struct Requests {
    calls: Vec<String>,
    objects: Vec<Value>,
}

/// The cluster has the objects of the base. `answer` is the script that answers each dry run.
fn run_with_answer(dir: &Dir, answer: &str, flags: &[&str]) -> (Ran, Requests) {
    let manager = json!({"manager": "deployer", "operation": "Apply", "fieldsV1": {"f:spec": {"f:region": {}}}});
    let profile = profile(&["small"]);
    let shoot = web("/metadata/managedFields", json!([manager]));
    let tools = install_kubectl(&format!(
        "case \"$*\" in
           'get cloudprofiles'*) echo '{profile}' ;;
           'get shoots'*) echo '{shoot}' ;;
           get*) echo '{{\"apiVersion\": \"v1\", \"items\": [], \"kind\": \"List\"}}' ;;
           *) object=$(cat); printf '%s\\n' \"$object\" >> \"$0.sent\"; {answer} ;;
         esac"
    ));
    let path = format!("{}:{}", tools.path().display(), std::env::var("PATH").unwrap());
    let ran = dir.run_with(&[&CHECK[..], flags].concat(), "", &[("PATH", &path)]);
    let read = |name: &str| fs::read_to_string(tools.path().join(name)).unwrap_or_default();
    let calls = read("kubectl.log");
    let sent = read("kubectl.sent");
    let calls = calls.lines().filter(|call| !call.starts_with("get "));
    let requests = Requests {
        calls: calls.map(str::to_owned).collect(),
        objects: sent.lines().map(|line| line.parse().unwrap()).collect(),
    };
    (ran, requests)
}

fn fail_with(message: &str) -> String {
    format!("cat >&2 <<'END'\n{message}\nEND\nexit 1")
}

#[test]
#[ignore = "slow sweep"]
fn many_objects_share_a_run_of_kubectl() {
    let dir = branch(&[]);
    for number in 100..300 {
        dir.write(&format!("s{number}.json"), shoot(&format!("s{number}")).to_string());
    }
    let run = |answer_for_one: &str| {
        let tools = install_kubectl(&format!(
            r#"case "$*" in
                 get*) echo '{{"apiVersion": "v1", "items": [], "kind": "List"}}' ;;
                 *) names=$(grep -o '"s[0-9][0-9]*"'); echo "$names"
                    case "$names" in *s150*) {answer_for_one} ;; esac ;;
               esac"#
        ));
        let path = format!("{}:{}", tools.path().display(), std::env::var("PATH").unwrap());
        let ran = dir.run_with(&CHECK, "", &[("PATH", &path)]);
        let calls = fs::read_to_string(tools.path().join("kubectl.log")).unwrap();
        (calls.matches("--dry-run=server").count(), ran.stdout)
    };
    let (runs, report) = run(":");
    assert!(runs == 10 && report.contains("Server dry run: 200 accepted"), "{runs}: {report}");

    let (runs, report) =
        run(&fail_with(r#"The Shoot "s150" is invalid: spec.region: Forbidden: closed"#));
    assert!(runs == 30 && report.contains("199 accepted, 1 rejected"), "{runs}: {report}");
    assert!(report.contains("would reject Shoot garden-shop/s150"), "{report}");

    let (runs, report) = run("echo 'Warning: outdated' >&2");
    assert!(runs == 30 && report.matches("outdated").count() == 1, "{runs}: {report}");

    let (_, report) = run(&fail_with("Unable to connect to the server"));
    assert!(report.contains("50 accepted") && report.contains("149 not sent"), "{report}");
}

#[test]
fn each_apply_mode_has_its_request() {
    let dir = branch(&[("web.yaml", web("/spec/purpose", "production"))]);
    let common = "--dry-run=server --filename=- --validate=strict --output=name";
    let apply = format!("apply {common} --prune=false --selector= --force=false");
    let forced = format!("{apply} --server-side --force-conflicts --field-manager=deployer");
    for (mode, call) in [
        ("client", format!("{apply} --server-side=false --force-conflicts=false")),
        (
            "server",
            format!("{apply} --server-side --force-conflicts=false --field-manager=deployer"),
        ),
        ("server-force", forced.clone()),
        ("flux", forced),
        ("replace", format!("replace {common} --force=false")),
    ] {
        let flags = ["--apply-mode", mode, "--context=garden"];
        let (ran, requests) = run_with_answer(&dir, "true", &flags);
        assert_eq!(ran.exit, Exit::Success, "{}{}", ran.stdout, ran.stderr);
        assert_eq!(requests.calls, [call + " --context=garden"]);
        assert_eq!(requests.objects, [web("/spec/purpose", "production")]);
    }
}

#[test]
fn secrets_and_incomplete_objects_are_not_sent() {
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}});
    let list = json!({"apiVersion": "v1", "kind": "List", "items": [secret, shoot("api")]});
    let dir = branch(&[
        ("list.yaml", list),
        ("wrapper.yaml", edit(binding("wrapper"), "/items", json!([secret]))),
        ("variable.yaml", edit(binding("variable"), "/provider/type", "${TYPE}")),
        ("items.yaml", edit(shoot("items"), "/items", json!([secret]))),
        ("unknown.yaml", edit(shoot("unknown"), "/spec/purpose", "${PURPOSE}")),
        ("unplaced.yaml", edit(shoot("unplaced"), "/metadata", json!({"name": "unplaced"}))),
        ("web.yaml", Value::Null),
    ]);
    let (ran, requests) = run_with_answer(&dir, "true", &["--format=json"]);
    assert_eq!(requests.objects, [shoot("api")]);
    let report: Value = ran.stdout.parse().unwrap();
    let not_sent = report["serverDryRun"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|result| result["outcome"] == "notSent");
    let mut names: Vec<_> =
        not_sent.map(|result| result["object"]["name"].as_str().unwrap()).collect();
    names.sort_unstable();
    assert_eq!(names, ["items", "unknown", "unplaced", "variable", "web", "wrapper"]);
}

#[test]
fn only_the_command_line_turns_it_on() {
    let dir = branch(&[]);
    assert_eq!(dir.run_invalid(&["check", "--server-dry-run"]).exit, Exit::Failure);
    dir.write(".cpcap.yaml", "check: {server-dry-run: true}\n");
    let ran = dir.run(&["check", "--base=main"]);
    assert_eq!(ran.exit, Exit::Failure, "{}", ran.stdout);
}

#[test]
fn the_report_weighs_the_answers() {
    let forbidden = |reason: &str| {
        fail_with(&format!(
            "Error from server (Forbidden): shoots.core.gardener.cloud \"web\" is forbidden: {reason}"
        ))
    };
    let only = |kind: &str, answer: String| {
        format!("case $object in *'\"kind\":\"{kind}\",\"metadata'*) {answer};; esac")
    };
    let production = || ("web.yaml", web("/spec/purpose", "production"));
    let big = || ("web.yaml", web("/spec/provider/workers/0/machine/type", "big"));
    let new_type = || ("profile.yaml", profile(&["small", "big"]));
    let without_version = || {
        let versions = json!([{"version": "1.35.4"}]);
        ("profile.yaml", edit(profile(&["small"]), "/spec/kubernetes/versions", versions))
    };
    let namespace =
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "garden-new"}});
    let no_role =
        "User \"ci\" cannot create resource \"shoots\" in API group \"core.gardener.cloud\"";
    let invalid = "The Shoot \"web\" is invalid: \n\
                   * spec.provider.workers[0].machine.type: Unsupported value: \"big\"\n\
                   * spec.region: Forbidden: no Seed";
    let cases = [
        ("Both accept", vec![production()], "true".to_owned()),
        ("Only the server rejects", vec![production()], forbidden("quota exceeded")),
        ("Both reject", vec![big()], fail_with(invalid)),
        ("Only the simulation rejects", vec![big()], "true".to_owned()),
        (
            "An entry and its use",
            vec![new_type(), big()],
            only("Shoot", forbidden("unknown type big")),
        ),
        (
            "An entry that is not used",
            vec![new_type(), production()],
            only("Shoot", forbidden("quota exceeded")),
        ),
        (
            "An entry and its last user",
            vec![without_version(), ("web.yaml", web("/spec/kubernetes/version", "1.35.4"))],
            only("CloudProfile", fail_with("Error from server (Forbidden): 1.34.6 is in use")),
        ),
        (
            "A new Shoot that needs a removed entry",
            vec![
                (
                    "profile.yaml",
                    edit(
                        profile(&["small"]),
                        "/spec/kubernetes/versions",
                        json!([{"version": "1.34.6"}]),
                    ),
                ),
                ("api.yaml", edit(shoot("api"), "/spec/kubernetes/version", "1.35.4")),
            ],
            "true".to_owned(),
        ),
        (
            "A binding and its use",
            vec![
                ("binding.yaml", binding("other")),
                ("web.yaml", web("/spec/credentialsBindingName", "other")),
            ],
            only("Shoot", forbidden("credentialsbindings \"other\" not found")),
        ),
        (
            "A namespace and its first Shoot",
            vec![
                ("namespace.yaml", namespace),
                ("api.yaml", edit(shoot("api"), "/metadata/namespace", "garden-new")),
            ],
            forbidden(no_role),
        ),
        ("No permission", vec![production()], forbidden(no_role)),
        (
            "An admission plugin denies a permission",
            vec![production()],
            forbidden("user \"ci\" is not allowed to set spec.purpose"),
        ),
        (
            "A webhook has a reason of its own",
            vec![production()],
            fail_with(
                "Error from server (Policy: purpose): admission webhook \"demo\" denied the request: no",
            ),
        ),
        (
            "The server warns",
            vec![production()],
            "echo 'Warning: the pool is too small for production' >&2".to_owned(),
        ),
        (
            "No permission for a binding",
            vec![("binding.yaml", binding("other"))],
            forbidden(&no_role.replace("shoots", "credentialsbindings")),
        ),
        (
            "No server",
            vec![new_type(), production()],
            fail_with("Unable to connect to the server: EOF"),
        ),
        (
            "No webhook",
            vec![production()],
            fail_with("Error from server (InternalError): failed calling webhook \"demo\": EOF"),
        ),
    ];
    let mut transcript = String::new();
    for (title, edits, answer) in cases {
        let (ran, _) = run_with_answer(&branch(&edits), &answer, &[]);
        writeln!(transcript, "# {title}: {:?}\n{}{}", ran.exit, ran.stdout, ran.stderr).unwrap();
    }
    golden(root().join("testdata/golden/dry-run.txt"), &transcript);
}

/// Serves the base of a change, and rejects the objects that it has an answer for.
fn install_garden(change: &GardenChange) -> Dir {
    let mut script = "case $1 in get) request=${2%%.*} ;; *) request=$(cat) ;; esac\n".to_owned();
    script += "case $request in\n";
    for kind in
        ["CloudProfile", "CredentialsBinding", "NamespacedCloudProfile", "ResourceQuota", "Shoot"]
    {
        let items: Vec<_> = change.old.values().filter(|object| object["kind"] == kind).collect();
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        writeln!(script, "{}s) echo '{list}' ;;", kind.to_lowercase()).unwrap();
    }
    for (key, answer) in change.entry["answers"].as_object().unwrap() {
        let failure = fail_with(answer.as_str().unwrap());
        writeln!(script, "'{}') {failure} ;;", change.new[key]).unwrap();
    }
    install_kubectl(&(script + "esac"))
}

#[test]
#[ignore = "slow sweep"]
fn a_rejection_counts_unless_it_names_what_the_change_provides() {
    let mut transcript = String::new();
    let mut wrong = Vec::new();
    for file in ["single-object.yaml", "multi-object.yaml"] {
        let changes = GardenChange::read_all(file, |_| "shop".to_owned());
        for change in changes.iter().filter(|change| change.entry["answers"].is_object()) {
            let tools = install_garden(change);
            let path = format!("{}:{}", tools.path().display(), std::env::var("PATH").unwrap());
            let args = [&CHECK[..], &["--apply-mode", change.mode()]].concat();
            let ran = change.create_repository().run_with(&args, "", &[("PATH", &path)]);
            let title = &change.title;
            writeln!(transcript, "# {title}: {:?}\n{}{}", ran.exit, ran.stdout, ran.stderr)
                .unwrap();
            if !ran.stdout.starts_with(change.allowed_verdicts()) {
                wrong.push(title.clone());
            }
        }
    }
    golden(root().join("testdata/golden/dry-run-changes.txt"), &transcript);
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn flux_waits_only_for_an_object_of_another_unit() {
    let answer =
        fail_with("Error from server (Forbidden): credentialsbindings \"other\" not found");
    let answer = format!("case $object in *workers*) {answer};; esac");
    for (file, exit) in
        [("fleet/shoots/binding.yaml", Exit::Findings), ("profiles/binding.yaml", Exit::Success)]
    {
        let dir = flux_repository();
        dir.write(file, binding("other").to_string());
        dir.write(
            "fleet/shoots/web.yaml",
            web("/spec/credentialsBindingName", "other").to_string(),
        );
        let (ran, _) = run_with_answer(&dir, &answer, &[]);
        assert_eq!(ran.exit, exit, "{file}\n{}{}", ran.stdout, ran.stderr);
        assert_eq!(ran.stdout.contains("change/dry-run-order"), exit == Exit::Findings);
    }
}

#[test]
fn a_binding_is_unconfirmed_only_in_a_unit_that_no_shoot_depends_on() {
    for (unit, is_sent) in [("accounts", true), ("spare", false)] {
        let dir = flux_repository();
        dir.write(&format!("flux/{unit}.yaml"), cpcap_base::yaml::write(&flux_unit(unit)).unwrap());
        dir.write(
            &format!("{unit}/other.yaml"),
            cpcap_base::yaml::write(&binding("other")).unwrap(),
        );
        let (ran, _) = run_with_answer(&dir, "true", &[]);
        let expected = if is_sent {
            "Server dry run: 1 accepted"
        } else {
            "the API server has not confirmed spare/other.yaml"
        };
        assert!(ran.stdout.contains(expected), "{}{}", ran.stdout, ran.stderr);
    }
}

fn flux_repository() -> Dir {
    let dir = branch(&[
        ("profile.yaml", Value::Null),
        ("web.yaml", Value::Null),
        ("accounts/cloud.yaml", binding("cloud")),
        ("fleet/shoots/web.yaml", shoot("web")),
        ("flux/accounts.yaml", flux_unit("accounts")),
        ("profiles/demo.yaml", profile(&["small"])),
        ("flux/profiles.yaml", flux_unit("profiles")),
        ("flux/fleet.yaml", flux_unit("fleet")),
        (".cpcap.yaml", json!({"landscapes": [{"name": "live", "sources": [{"flux": "flux"}]}]})),
    ]);
    git(dir.path(), &["add", "-A"]);
    git(dir.path(), &["commit", "-qm", "Deploy with Flux"]);
    dir
}

fn flux_unit(name: &str) -> Value {
    json!({
        "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
        "kind": "Kustomization",
        "metadata": {"name": name, "namespace": "flux-system"},
        "spec": {"path": name, "prune": true, "sourceRef": {"kind": "GitRepository", "name": "flux-system"}},
    })
}

#[test]
fn a_server_that_does_not_answer_is_given_up() {
    let dir = branch(&[("web.yaml", web("/spec/purpose", "production"))]);
    let (ran, _) = run_with_answer(&dir, "exec sleep 600", &["--live-timeout=5", "--format=json"]);
    assert_eq!(ran.exit, Exit::Failure);
    let report: Value = ran.stdout.parse().unwrap();
    assert_eq!(report["exitCode"], 2);
    assert_eq!(report["serverDryRun"][0]["outcome"], "failed");
    assert!(ran.stderr.contains("did not finish within 5s"), "{}", ran.stderr);
}

#[test]
fn text_from_the_server_stays_text() {
    let dir = branch(&[("web.yaml", web("/spec/purpose", "production"))]);
    let answer = fail_with(
        "Error from server: denied \u{1b}[31m\n::error::injected\n<img src=x> [link](https://example.org)",
    );
    for format in formats("check") {
        let (ran, _) = run_with_answer(&dir, &answer, &["--format", &format]);
        let text = ran.stdout + &ran.stderr;
        assert_eq!(ran.exit, Exit::Findings, "{text}");
        assert!(text.contains("injected") && !text.contains('\u{1b}'), "{text}");
        let mut lines = text.lines().map(str::trim_start);
        assert!(!lines.any(|line| line.starts_with("::error::")), "{text}");
        if ["html", "junit", "markdown"].contains(&format.as_str()) {
            assert!(!text.replace("\\<", "").contains("<img"), "{text}");
        }
    }
}

#[test]
#[ignore = "needs kube-apiserver, etcd and kubectl"]
fn asks_a_real_api_server_and_writes_nothing() {
    let cluster = Cluster::start();
    let api = "admissionregistration.k8s.io/v1";
    let rule = json!({"apiGroups": ["core.gardener.cloud"], "apiVersions": ["*"], "operations": ["CREATE", "UPDATE"], "resources": ["shoots"]});
    let validations = json!([
        {"expression": "object.spec.purpose != 'production'", "message": "spec.purpose: no Seed for production", "reason": "Forbidden"},
        {"expression": "object.spec.provider.workers.all(pool, pool.maximum < 10)", "message": "quota exceeded"},
    ]);
    let info = json!({"gardenerAPIServer": "version: v1.149.3\n"});
    cluster.create(&[
        definition("CloudProfile", "Cluster"),
        definition("NamespacedCloudProfile", "Namespaced"),
        definition("Shoot", "Namespaced"),
        json!({"apiVersion": api, "kind": "ValidatingAdmissionPolicy", "metadata": {"name": "limits"}, "spec": {"matchConstraints": {"resourceRules": [rule]}, "validations": validations}}),
        json!({"apiVersion": api, "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "limits"}, "spec": {"policyName": "limits", "validationActions": ["Deny"]}}),
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "garden-shop"}}),
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "gardener-info", "namespace": "gardener-system-public"}, "data": info}),
    ]);
    cluster.create(&permissions());
    let kinds = "cloudprofiles,namespacedcloudprofiles,shoots";
    cluster.wait_for(&["get", kinds]);
    for object in [profile(&["small"]), shoot("web")] {
        let apply = ["apply", "--server-side", "--validate=false", "--filename=-"];
        cluster.kubectl(&apply, &object.to_string()).unwrap();
    }
    // A policy takes effect a moment after it is created.
    let probe = web("/spec/purpose", "production").to_string();
    let is_enforced = |_| {
        std::thread::sleep(std::time::Duration::from_secs(1));
        let result = cluster.kubectl(&["replace", "--dry-run=server", "--filename=-"], &probe);
        result.is_err_and(|error| error.contains("no Seed"))
    };
    assert!((0..120).any(is_enforced));
    let export = ["get", kinds, "--all-namespaces", "--output=json", "--show-managed-fields"];
    let before = cluster.kubectl(&export, "").unwrap();

    let run = |edits: &[(&str, Value)], flags: &[&str]| {
        cluster.run(&branch(edits), &[&CHECK[..], flags].concat())
    };
    let valid = [
        ("profile.yaml", profile(&["small", "big"])),
        ("web.yaml", web("/spec/purpose", "development")),
        ("api.yaml", shoot("api")),
    ];
    let invalid = [
        ("web.yaml", web("/spec/provider/workers/0/maximum", 10)),
        ("api.yaml", edit(shoot("api"), "/spec/purpose", "production")),
    ];
    for mode in ["client", "server", "flux", "replace"] {
        let ran = run(&valid, &["--apply-mode", mode]);
        assert_eq!(ran.exit, Exit::Success, "{}{}", ran.stdout, ran.stderr);
        for line in ["Server dry run: 3 accepted\n", "Gardener 1.149.3"] {
            assert!(ran.stdout.contains(line), "{}", ran.stdout);
        }
        let ran = run(&invalid, &["--apply-mode", mode, "--format=json"]);
        assert_eq!(ran.exit, Exit::Findings, "{}{}", ran.stdout, ran.stderr);
        let report: Value = ran.stdout.parse().unwrap();
        let findings = report["findings"].as_array().unwrap();
        let errors: Vec<_> = findings.iter().filter(|finding| finding["fails"] == true).collect();
        assert_eq!(errors.len(), 2, "{errors:?}");
        for ((name, object), (reason, field)) in invalid
            .iter()
            .zip([("quota exceeded", "maximum"), ("no Seed for production", "purpose")])
        {
            let error = errors.iter().find(|error| error["file"] == *name).unwrap();
            assert!(error["message"].as_str().unwrap().ends_with(reason), "{error}");
            let text = cpcap_base::yaml::write(object).unwrap();
            let line = text.lines().position(|line| line.contains(field)).unwrap();
            assert_eq!(error["line"], line + 1, "{error}");
        }
    }

    // The owner may only list objects, and may not read `gardener-info`.
    for mode in ["client", "server"] {
        let ran = run(&valid[1..2], &["--context=owner", "--apply-mode", mode]);
        assert_eq!(ran.exit, Exit::Failure);
        assert!(ran.stdout.contains("Server dry run: 1 failed\n"), "{}", ran.stdout);
        let start = "cpcap: --server-dry-run: Shoot garden-shop/web: a dry run requires permission";
        assert!(ran.stderr.starts_with(start), "{}", ran.stderr);
    }
    assert_eq!(cluster.kubectl(&export, "").unwrap(), before);
}
