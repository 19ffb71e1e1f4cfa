//! `--live`, with a stand-in for kubectl and with a real API server on the loopback interface.
#![cfg(unix)]

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::PathBuf;
use std::process::Command;

use cpcap::cli::Exit;
use cpcap_base::model::time::Time;
use serde_json::{Value, json};

use super::exports::shoot;
use crate::common::cluster::Cluster;
use crate::common::{Dir, Ran, root};

const EMPTY_LIST: &str = r#"{"apiVersion": "v1", "items": [], "kind": "List"}"#;
const HUGE: &str = "  - {name: huge, cpu: '8', gpu: '0', memory: 32Gi}";

fn profile() -> String {
    fs::read_to_string(root().join("testdata/cases/rendered/check/profile.yaml")).unwrap()
}

/// Returns a directory whose `kubectl` is a shell script that logs its calls.
pub(super) fn install_kubectl(script: &str) -> Dir {
    let text = format!("#!/bin/sh\n[ $# = 0 ] && exit\necho \"$*\" >> \"$0.log\"\n{script}\n");
    let tools = Dir::with(&[("kubectl", &text)]);
    let path = tools.path().join("kubectl");
    fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
    // A process that another test has just forked may still have the script open for writing.
    assert!((0..1000).any(|_| Command::new(&path).status().is_ok()));
    tools
}

/// Runs a command with `--live` and a shell script as the only kubectl. Returns its calls too.
fn run_with_script(script: &str, args: &[&str]) -> (Ran, String) {
    let tools = install_kubectl(script);
    let dir = Dir::with(&[("profile.yaml", &profile())]);
    let env = [("PATH", tools.path().to_str().unwrap())];
    let ran = dir.run_with(&[args, &["--live"]].concat(), "", &env);
    let calls = fs::read_to_string(tools.path().join("kubectl.log")).unwrap();
    (ran, calls)
}

#[test]
fn kubectl_only_gets_objects() {
    let (ran, calls) = run_with_script(
        &format!("echo '{EMPTY_LIST}'"),
        &["uses", "--context=-a b", "--namespace=garden-a"],
    );
    // The empty selectors override the defaults of a kuberc file.
    let options = "--output=json --show-managed-fields --selector= --field-selector= \
                   --ignore-not-found=false --watch=false --context=-a b";
    assert_eq!(
        calls,
        format!(
            "get cloudprofiles.core.gardener.cloud {options}\n\
             get shoots.core.gardener.cloud --namespace=garden-a {options}\n\
             get namespacedcloudprofiles.core.gardener.cloud --namespace=garden-a {options}\n\
             get controllerregistrations.core.gardener.cloud {options}\n\
             get configmap gardener-info --namespace=gardener-system-public {options}\n"
        )
    );
    assert_eq!(ran.exit, Exit::Success, "{}", ran.stderr);
}

#[test]
fn the_garden_supplies_its_version_unless_the_user_does() {
    let info = json!({
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "gardener-info", "namespace": "gardener-system-public"},
        "data": {"gardenerAPIServer": "version: v1.149.3-dev"},
    });
    let shoot = shoot("garden-shop", "web", "1.32.9");
    let run = |answer: &str, flags: &[&str]| {
        let script = format!(
            "case \"$2\" in configmap) {answer} ;; shoots*) echo '{shoot}' ;; *) echo '{EMPTY_LIST}' ;; esac"
        );
        let (ran, calls) = run_with_script(&script, &[&["uses"], flags].concat());
        assert_eq!(ran.exit, Exit::Success, "{}", ran.stderr);
        (ran.stderr, calls.contains("gardener-info"))
    };
    let counts = "cpcap: read 1 Shoot: 1 in the cluster";
    let answer = format!("echo '{info}'");
    let version = "Gardener 1.149.3, according to gardener-info";
    assert_eq!(run(&answer, &[]), (format!("{counts}; {version}\n"), true));
    let chosen = run(&answer, &["--gardener-version=1.150"]);
    assert_eq!(chosen, (format!("{counts}\n"), false));
    for reason in ["Forbidden", "NotFound"] {
        let answer = format!("echo 'Error from server ({reason}): no' >&2; exit 1");
        assert_eq!(run(&answer, &[]), (format!("{counts}\n"), true));
    }
}

#[test]
fn an_error_on_the_line_of_a_prompt_is_recognized() {
    let error = "Error from server (Forbidden): cannot list shoots in the namespace garden-a";
    for script in [
        format!("echo 'Code: {error}' >&2; exit 1"),
        format!("printf 'Code: ' >&2; /bin/sleep 0.1; echo '{error}' >&2; exit 1"),
    ] {
        let (ran, _) = run_with_script(&script, &["uses", "--namespace=garden-a"]);
        assert_eq!(
            ran.stderr,
            format!("kubectl: Code: \ncpcap: --live: kubectl failed: {error}\n")
        );
    }
}

#[test]
fn a_failure_of_kubectl_is_an_error() {
    for (script, message) in [
        (
            "echo 'error: not logged in' >&2; exit 1".to_owned(),
            "kubectl failed: error: not logged in",
        ),
        (
            format!("echo '{EMPTY_LIST}'; echo 'error: lost' >&2; exit 1"),
            "kubectl failed: error: lost",
        ),
        (
            "echo '{\"items\": ['".to_owned(),
            "cannot use the output of kubectl: it is truncated at line 1; export it again",
        ),
        (
            "printf 'Please enter Username: '; exit 1".to_owned(),
            "the kubeconfig context has no credentials; select another with --context",
        ),
        (
            "exec /bin/sleep 60".to_owned(),
            "kubectl did not finish within 2s; raise the limit with --live-timeout",
        ),
    ] {
        let (ran, _) = run_with_script(&script, &["uses", "--live-timeout=2"]);
        assert_eq!((ran.exit, ran.stdout.as_str()), (Exit::Failure, ""), "{script}");
        assert_eq!(ran.stderr, format!("cpcap: --live: {message}\n"));
    }
}

/// A kubectl for a member of one project, whose namespace is that of the context.
fn member_script() -> String {
    let shoot = shoot("garden-shop", "web", "1.32.9");
    format!(
        "case \"$*\" in
           *--all-namespaces*) echo 'Error from server (Forbidden): denied' >&2; exit 1 ;;
           'get shoots'*) echo '{shoot}' ;;
           *) echo '{EMPTY_LIST}' ;;
         esac"
    )
}

#[test]
fn a_project_member_reads_the_namespace_of_the_context() {
    let (ran, _) = run_with_script(&member_script(), &["uses"]);
    assert_eq!(ran.exit, Exit::Success);
    assert_eq!(
        ran.stderr,
        "cpcap: read 1 Shoot: 1 in the cluster; the fleet is incomplete, because \
         only garden-shop could be read\n"
    );
}

/// Runs a command as a project member, with `new.yaml` as the edited `profile.yaml`.
fn run_as_member(new: &str, args: &[&str]) -> Ran {
    let tools = install_kubectl(&member_script());
    let dir = Dir::with(&[("profile.yaml", &profile()), ("new.yaml", new)]);
    let env = [("PATH", tools.path().to_str().unwrap())];
    dir.run_with(&[args, &["--live"]].concat(), "", &env)
}

#[test]
fn one_project_does_not_vouch_for_a_removal() {
    let diff = |new: &str| {
        let args = ["diff", "profile.yaml", "new.yaml", "--format=json"];
        let report: Value = serde_json::from_str(&run_as_member(new, &args).stdout).unwrap();
        let is_open = report.to_string().contains("input/partial-fleet");
        (report["verdict"].as_str().unwrap().to_owned(), is_open)
    };
    let removal = diff(&profile().replace("1.31.7", "1.31.8"));
    assert_eq!(removal, ("notKnown".to_owned(), true));
    let addition =
        diff(&profile().replace("  machineTypes:\n", &format!("  machineTypes:\n{HUGE}\n")));
    assert_eq!(addition, ("accepted".to_owned(), false));
}

#[test]
fn a_forced_upgrade_in_other_projects_needs_notice() {
    for (date, exit) in [("2026-12-01", Exit::Findings), ("2027-06-01", Exit::Success)] {
        let expiring = format!("1.31.7, expirationDate: '{date}T00:00:00Z'");
        let args = ["diff", "profile.yaml", "new.yaml", "--deny-unchecked", "--now=2026-11-27"];
        let ran = run_as_member(&profile().replace("1.31.7", &expiring), &args);
        assert_eq!(ran.exit, exit, "{}{}", ran.stdout, ran.stderr);
    }
}

#[test]
fn retire_does_not_remove_what_only_one_project_has_stopped_using() {
    let ran =
        run_as_member("", &["retire", "kubernetes", "1.31.7", "profile.yaml", "--format=json"]);
    let plan: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(plan["state"], "announce", "{}", ran.stdout);
}

#[test]
fn commands_about_profiles_do_not_list_shoots() {
    for args in [&["table"][..], &["table", "--namespace=garden-shop"]] {
        let (ran, calls) = run_with_script(&member_script(), args);
        assert_eq!(ran.exit, Exit::Success, "{}", ran.stderr);
        let resources = calls.lines().filter_map(|call| call.split([' ', '.']).nth(1));
        assert_eq!(
            Vec::from_iter(BTreeSet::from_iter(resources)),
            ["cloudprofiles", "configmap", "namespacedcloudprofiles"]
        );
    }
}

/// Creates a file as soon as a prompt has been written, as a user would then log in.
struct User {
    screen: Vec<u8>,
    token: PathBuf,
}

impl std::io::Write for User {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.screen.extend_from_slice(bytes);
        if self.screen.ends_with(b"Code: ") {
            fs::write(&self.token, "")?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

#[test]
fn a_login_prompt_is_shown_while_kubectl_waits() {
    let tools = install_kubectl(&format!(
        "[ -e \"$0.token\" ] || printf 'Open https://login.example.org\\033\\nCode: ' >&2
         until [ -e \"$0.token\" ]; do /bin/sleep 0.05; done
         echo '{EMPTY_LIST}'"
    ));
    let dir = Dir::with(&[("profile.yaml", &profile())]);
    let mut user = User { screen: Vec::new(), token: tools.path().join("kubectl.token") };
    let args = ["cpcap", "table", "--live", "--live-timeout=60"];
    let exit = cpcap::cli::run(
        args.map(Into::into),
        &mut cpcap::cli::Io {
            stdin: &mut std::io::empty(),
            stdout: &mut std::io::sink(),
            stderr: &mut user,
            env: &|name| (name == "PATH").then(|| tools.path().display().to_string()),
            cwd: dir.path().to_owned(),
            now: Time::from_unix(1_800_000_000),
            stdout_terminal: false,
            stderr_terminal: false,
            width: None,
        },
    );
    assert_eq!(
        String::from_utf8(user.screen).unwrap(),
        "kubectl: Open https://login.example.org\\u{1b}\nkubectl: Code: \n\
         cpcap: warning: the cluster has no CloudProfile, NamespacedCloudProfile or Shoot; check \
         that it is from the garden cluster\n"
    );
    assert_eq!(exit, Exit::Success);
}

#[test]
fn other_messages_of_kubectl_precede_its_failure() {
    let (ran, _) = run_with_script("echo 'The token has expired' >&2; exit 1", &["uses"]);
    assert_eq!(
        ran.stderr,
        "kubectl: The token has expired\ncpcap: --live: kubectl failed with the message above\n"
    );
}

/// A CustomResourceDefinition that stands in for one of Gardener's kinds.
pub(super) fn definition(kind: &str, scope: &str) -> Value {
    let plural = kind.to_lowercase() + "s";
    let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
    json!({
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{plural}.core.gardener.cloud")},
        "spec": {
            "group": "core.gardener.cloud",
            "scope": scope,
            "names": {"kind": kind, "plural": plural},
            "versions": [{"name": "v1beta1", "served": true, "storage": true, "schema": schema}],
        },
    })
}

/// Everybody may list CloudProfiles, and `owner` the other kinds in `garden-shop`.
pub(super) fn permissions() -> Vec<Value> {
    let api = "rbac.authorization.k8s.io/v1";
    let role = |name: &str, resources: &[&str]| {
        let rule = json!({"apiGroups": ["core.gardener.cloud"], "resources": resources, "verbs": ["list"]});
        json!({"apiVersion": api, "kind": "ClusterRole", "metadata": {"name": name}, "rules": [rule]})
    };
    let binding = |kind: &str, role: &str, subject: Value| {
        let metadata = json!({"name": role, "namespace": "garden-shop"});
        let role = json!({"kind": "ClusterRole", "name": role});
        json!({"apiVersion": api, "kind": kind, "metadata": metadata, "roleRef": role, "subjects": [subject]})
    };
    vec![
        role("profiles", &["cloudprofiles"]),
        role("project", &["shoots", "namespacedcloudprofiles"]),
        binding(
            "ClusterRoleBinding",
            "profiles",
            json!({"kind": "Group", "name": "system:authenticated"}),
        ),
        binding("RoleBinding", "project", json!({"kind": "User", "name": "owner"})),
    ]
}

#[test]
#[ignore = "needs kube-apiserver, etcd and kubectl"]
fn reads_a_real_api_server() {
    let cluster = Cluster::start();
    cluster.create(&[
        definition("CloudProfile", "Cluster"),
        definition("NamespacedCloudProfile", "Namespaced"),
        definition("Shoot", "Namespaced"),
    ]);
    cluster.create(&permissions());
    cluster.wait_for(&["get", "cloudprofiles,namespacedcloudprofiles,shoots"]);
    cluster.kubectl(&["create", "--validate=false", "--filename=-"], &profile()).unwrap();
    // kubectl asks for 500 objects at a time. The last Shoot is on the second page.
    let mut shoots: Vec<Value> =
        (0..510).map(|number| shoot("garden-fleet", &format!("s{number}"), "1.33.4")).collect();
    shoots.push(shoot("garden-shop", "web", "1.32.9"));
    cluster.create(&shoots);

    let operator = Dir::with(&[
        ("old.yaml", &profile()),
        ("new.yaml", &profile().replace("- {version: 1.32.9}", "")),
    ]);
    let ran = cluster
        .run(&operator, &["lint", "new.yaml", "--old=old.yaml", "--live", "--format=compact"]);
    assert_eq!(ran.exit, Exit::Findings, "{}", ran.stderr);
    assert!(
        ran.stdout.contains("change/removed-in-use") && ran.stdout.contains("garden-shop/web"),
        "{}",
        ran.stdout
    );
    assert!(ran.stderr.ends_with("cpcap: read 511 Shoots: 511 in the cluster\n"), "{}", ran.stderr);

    // The profile and the running version come from the cluster.
    let owner = Dir::with(&[
        ("web.yaml", &shoot("garden-shop", "web", "1.31.7").to_string()),
        ("other.yaml", &shoot("garden-other", "api", "1.33.4").to_string()),
    ]);
    let ran = cluster.run(&owner, &["lint", "--live", "--context=owner", "--format=compact"]);
    assert!(
        ran.stdout.contains("shoot/kubernetes-version-step")
            && !ran.stdout.contains("unknown-profile"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
    let coverage = "cpcap: read 2 Shoots: 2 in manifests, 1 in cluster owner, 1 in both; the fleet is incomplete, because only garden-shop could be read\n";
    assert!(ran.stderr.ends_with(coverage), "{}", ran.stderr);

    let ran =
        cluster.run(&Dir::new(), &["maintain", "--summary", "--live", "--namespace=garden-shop"]);
    assert!(
        ran.stdout.starts_with("1 Shoot,") && ran.stderr.contains("the fleet is incomplete"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );

    // Without manifests, only the context shows the namespace.
    let ran = cluster.run(&Dir::new(), &["uses", "--live", "--context=owner"]);
    assert_eq!(
        ran.stderr,
        "cpcap: read 1 Shoot: 1 in cluster owner; the fleet is incomplete, because \
         only garden-shop could be read\n"
    );

    for (args, message) in [
        (&["--context=stranger"][..], "User \"stranger\" cannot list resource \"shoots\""),
        (&["--context=owner", "--namespace=garden-fleet"], "in the namespace \"garden-fleet\""),
        (&["--context=missing"], "missing"),
    ] {
        let ran = cluster.run(&owner, &[&["uses", "--live"], args].concat());
        assert_eq!((ran.exit, ran.stdout.as_str()), (Exit::Failure, ""), "{args:?}");
        assert!(
            ran.stderr.starts_with("cpcap: --live: kubectl failed: ")
                && ran.stderr.contains(message),
            "{}",
            ran.stderr
        );
    }
}

/// Lints one object against a cluster that has only the profile `aws`.
fn lint_against_cluster(manifest: &str, forbids_projects: bool, flags: &[&str]) -> (Exit, String) {
    let stored = Dir::with(&[("profile.yaml", &profile())]);
    let projects = if forbids_projects {
        "echo 'Error from server (Forbidden): no' >&2; exit 1".to_owned()
    } else {
        format!("echo '{EMPTY_LIST}'")
    };
    let tools = install_kubectl(&format!(
        "case \"$2\" in cloudprofiles*) /bin/cat {}/profile.yaml ;; namespacedcloudprofiles*) {projects} ;; *) echo '{EMPTY_LIST}' ;; esac",
        stored.path().display()
    ));
    let dir = Dir::with(&[("object.yaml", manifest)]);
    let rules = "--select=shoot/unknown-profile,namespaced/unknown-parent";
    let args = [&["lint", "--live", "-f", "compact", rules], flags].concat();
    let ran = dir.run_with(&args, "", &[("PATH", tools.path().to_str().unwrap())]);
    (ran.exit, ran.stdout)
}

#[test]
fn a_profile_that_the_cluster_lacks_is_an_error() {
    let object = |kind: &str, field: &str, reference: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: {kind}\n\
             metadata: {{name: web, namespace: garden-a}}\nspec: {{{field}: {{{reference}}}}}\n"
        )
    };
    let shoot = |reference: &str| object("Shoot", "cloudProfile", reference);
    let child = |reference: &str| object("NamespacedCloudProfile", "parent", reference);
    let own = shoot("kind: NamespacedCloudProfile, name: own");
    for (manifest, forbids_projects, flags, is_error) in [
        (shoot("kind: CloudProfile, name: aws"), false, &[][..], false),
        (shoot("kind: CloudProfile, name: other"), false, &[], true),
        (shoot("kind: CloudProfile, name: other"), true, &[], true),
        (child("kind: CloudProfile, name: aws"), false, &[], false),
        (child("kind: CloudProfile, name: other"), false, &[], true),
        (own.clone(), false, &[], true),
        (own.clone(), false, &["--namespace=garden-a"], true),
        // The profiles of its namespace were not read.
        (own.clone(), false, &["--namespace=garden-b"], false),
        (own, true, &[], false),
    ] {
        let (exit, output) = lint_against_cluster(&manifest, forbids_projects, flags);
        let expected = if is_error { Exit::Findings } else { Exit::Success };
        assert_eq!(exit, expected, "{manifest} {flags:?}: {output}");
        assert_eq!(output.contains("does not exist in the cluster"), is_error, "{output}");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn the_time_limit_ends_the_processes_of_kubectl() {
    let tools = install_kubectl("/bin/sleep 60 & echo $! > \"$0.helper\"; wait");
    let dir = Dir::with(&[("profile.yaml", &profile())]);
    let env = [("PATH", tools.path().to_str().unwrap())];
    let ran = dir.run_with(&["uses", "--live", "--live-timeout=2"], "", &env);
    assert_eq!(ran.exit, Exit::Failure);
    let helper = fs::read_to_string(tools.path().join("kubectl.helper")).unwrap();
    // A process that has ended has no command line, even before it is reaped.
    let has_ended = |_| {
        std::thread::sleep(std::time::Duration::from_millis(50));
        fs::read(format!("/proc/{}/cmdline", helper.trim())).unwrap_or_default().is_empty()
    };
    assert!((0..100).any(has_ended));
}
