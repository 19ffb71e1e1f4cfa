//! Runs gardener-apiserver behind kube-apiserver's aggregator, without any controller.

use std::process::Command;
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::common::Dir;
use crate::common::cluster::{Cluster, find_free_ports};
use crate::common::garden_changes::{Manifests, read_file};

const API_VERSIONS: [(&str, &str); 2] =
    [("core.gardener.cloud", "v1beta1"), ("security.gardener.cloud", "v1alpha1")];
/// The kinds that others depend on, in the order of their creation.
const FIRST_KINDS: [&str; 5] = ["Namespace", "Project", "Secret", "Quota", "CloudProfile"];
/// Admission plugins read caches, which follow a write with a delay.
const CACHE_DELAY: Duration = Duration::from_millis(500);

pub(super) struct Garden {
    pub cluster: Cluster,
    _keys: Dir,
}

impl Garden {
    pub(super) fn start() -> Self {
        // One certificate identifies both the aggregator and Gardener.
        let keys = create_certificate();
        let certificate = keys.path().join("tls.crt").display().to_string();
        let key = keys.path().join("tls.key").display().to_string();
        let proxy_flags = format!(
            "--requestheader-client-ca-file={certificate} --requestheader-allowed-names=garden \
             --requestheader-username-headers=X-Remote-User --requestheader-group-headers=X-Remote-Group \
             --requestheader-extra-headers-prefix=X-Remote-Extra-"
        );
        let mut cluster = Cluster::start_with(&format!(
            "{proxy_flags} --proxy-client-cert-file={certificate} --proxy-client-key-file={key}"
        ));
        let [port] = find_free_ports();
        let flags = format!(
            "{proxy_flags} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port={port} \
             --etcd-servers={} --tls-cert-file={certificate} --tls-private-key-file={key} \
             --kubeconfig=kubeconfig --authentication-kubeconfig=kubeconfig \
             --authorization-kubeconfig=kubeconfig --authentication-skip-lookup \
             --cluster-identity=test --enable-priority-and-fairness=false \
             --workload-identity-token-issuer=https://127.0.0.1 --workload-identity-signing-key-file={key}",
            cluster.etcd_url
        );
        cluster.spawn("gardener-apiserver", &flags);
        cluster.wait_for(&["get", "--raw=/readyz", &format!("--server=https://127.0.0.1:{port}")]);
        cluster.create(&describe_services(port));
        for (group, version) in API_VERSIONS {
            // kubectl needs the schema to merge lists by key.
            cluster.wait_for(&["get", &format!("--raw=/openapi/v3/apis/{group}/{version}")]);
        }
        cluster.wait_for(&["get", "shoots,credentialsbindings"]);
        cluster.wait_for(&["explain", "shoots"]);
        cluster.create(read_file("defaults.yaml")["shared"].as_array().unwrap());
        Self { cluster, _keys: keys }
    }

    /// Applies a revision over `old` as the deployer of an apply mode does.
    pub(super) fn deploy(
        &self,
        old: &Manifests,
        new: &Manifests,
        mode: &str,
    ) -> Result<(), String> {
        let changed = new.iter().filter(|(key, object)| old.get(*key) != Some(object));
        let mut objects: Vec<&Value> = changed.map(|(_, object)| object).collect();
        objects.sort_by_key(|object| {
            FIRST_KINDS.iter().position(|kind| object["kind"] == *kind).unwrap_or(usize::MAX)
        });
        // kubectl would validate a List itself, instead of leaving that to the server.
        let input = objects.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
        let mut apply = vec!["apply", "--filename=-"];
        if mode != "client" {
            apply.extend(["--server-side", "--force-conflicts"]);
        }
        if mode == "flux" && !old.is_empty() {
            self.cluster.kubectl(&[&apply[..], &["--dry-run=server"]].concat(), &input)?;
        }
        for (_, removed) in old.iter().filter(|(key, _)| !new.contains_key(*key)) {
            self.cluster
                .kubectl(&["delete", "--wait=false", "--filename=-"], &removed.to_string())?;
            thread::sleep(CACHE_DELAY);
        }
        // Each attempt stores at least one more object, if there is an order that works.
        let mut result = Ok(());
        for _ in &objects {
            result = self.cluster.kubectl(&apply, &input).map(drop);
            thread::sleep(CACHE_DELAY);
            if result.is_ok() {
                break;
            }
        }
        result
    }

    /// Returns all objects of the kinds that a dry run sends.
    pub(super) fn export(&self) -> Vec<Value> {
        let kinds =
            "cloudprofiles,namespacedcloudprofiles,shoots,credentialsbindings,secretbindings";
        let output = self.cluster.kubectl(&["get", kinds, "--all-namespaces", "--output=json"], "");
        let list: Value = output.unwrap().parse().unwrap();
        list["items"].as_array().unwrap().clone()
    }
}

fn create_certificate() -> Dir {
    let dir = Dir::new();
    let args =
        "req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=garden -keyout tls.key -out tls.crt";
    let output = Command::new("openssl").args(args.split(' ')).current_dir(dir.path()).output();
    let output = output.expect("openssl");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    dir
}

/// With any other type of Service, the aggregator would connect to a cluster IP.
fn describe_services(port: u16) -> Vec<Value> {
    let mut objects = vec![json!({
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "gardener", "namespace": "default"},
        "spec": {"type": "ExternalName", "externalName": "127.0.0.1"},
    })];
    for (group, version) in API_VERSIONS {
        objects.push(json!({
            "apiVersion": "apiregistration.k8s.io/v1",
            "kind": "APIService",
            "metadata": {"name": format!("{version}.{group}")},
            "spec": {
                "group": group,
                "version": version,
                "service": {"name": "gardener", "namespace": "default", "port": port},
                "insecureSkipTLSVerify": true,
                "groupPriorityMinimum": 1000,
                "versionPriority": 10,
            },
        }));
    }
    objects
}
