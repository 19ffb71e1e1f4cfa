//! Runs a Kubernetes API server on the loopback interface.

use std::fs::{self, File};
use std::io::Write as _;
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::{Dir, Ran};

pub fn find_free_ports<const N: usize>() -> [u16; N] {
    let listeners = [(); N].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    listeners.map(|listener| listener.local_addr().unwrap().port())
}

/// A server process that is stopped when the test ends.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// A kube-apiserver with etcd. Its kubeconfig has the contexts `admin`, `owner` and `stranger`.
pub struct Cluster {
    servers: Vec<(&'static str, Server)>,
    pub etcd_url: String,
    dir: Dir,
}

impl Cluster {
    pub fn start() -> Self {
        Self::start_with("")
    }

    /// `flags` are additional flags of kube-apiserver.
    pub fn start_with(flags: &str) -> Self {
        let [client, peer, port] = find_free_ports();
        let users = ["admin", "owner", "stranger"];
        let kubeconfig = json!({
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "admin",
            "clusters": [{"name": "test", "cluster": {"server": format!("https://127.0.0.1:{port}"), "insecure-skip-tls-verify": true}}],
            "users": users.map(|name| json!({"name": name, "user": {"token": name}})),
            "contexts": users.map(|name| json!({"name": name, "context": {"cluster": "test", "user": name, "namespace": "garden-shop"}})),
        });
        let dir = Dir::with(&[
            ("kubeconfig", &kubeconfig.to_string()),
            ("tokens.csv", "admin,admin,1,system:masters\nowner,owner,2\nstranger,stranger,3\n"),
        ]);
        let [client, peer] = [client, peer].map(|port| format!("http://127.0.0.1:{port}"));
        let etcd = format!(
            "--data-dir=etcd --listen-client-urls={client} --advertise-client-urls={client} \
             --listen-peer-urls={peer} --initial-advertise-peer-urls={peer} --initial-cluster=default={peer}"
        );
        // The generated serving key also signs service account tokens, which no test uses.
        let api_server = format!(
            "--etcd-servers={client} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 \
             --secure-port={port} --endpoint-reconciler-type=none --cert-dir=certs \
             --token-auth-file=tokens.csv --authorization-mode=RBAC \
             --service-account-issuer=https://127.0.0.1 --service-account-key-file=certs/apiserver.key \
             --service-account-signing-key-file=certs/apiserver.key --service-cluster-ip-range=10.0.0.0/24 \
             --disable-admission-plugins=NamespaceLifecycle --enable-priority-and-fairness=false {flags}"
        );
        let mut cluster = Self { servers: Vec::new(), etcd_url: client, dir };
        cluster.spawn("etcd", &etcd);
        cluster.spawn("kube-apiserver", &api_server);
        cluster.wait_for(&["get", "--raw=/readyz"]);
        cluster
    }

    /// Starts a server in the directory that has the file `kubeconfig`.
    pub fn spawn(&mut self, program: &'static str, flags: &str) {
        let log = File::create(self.dir.path().join(format!("{program}.log"))).unwrap();
        let mut command = Command::new(program);
        command.args(flags.split_whitespace()).current_dir(self.dir.path());
        let child = command.stdout(Stdio::null()).stderr(log).spawn().expect(program);
        self.servers.push((program, Server(child)));
    }

    fn env(&self) -> [(&'static str, String); 2] {
        let path = |name: &str| self.dir.path().join(name).to_str().unwrap().to_owned();
        [("KUBECONFIG", path("kubeconfig")), ("HOME", path("home"))]
    }

    pub fn kubectl(&self, args: &[&str], input: &str) -> Result<String, String> {
        let mut command = Command::new("kubectl");
        command.args(args).envs(self.env()).stdin(Stdio::piped());
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        if output.status.success() {
            Ok(String::from_utf8(output.stdout).unwrap())
        } else {
            Err(String::from_utf8(output.stderr).unwrap())
        }
    }

    pub fn wait_for(&self, args: &[&str]) {
        let started = Instant::now();
        while let Err(error) = self.kubectl(args, "") {
            let (program, _) = self.servers.last().unwrap();
            let log =
                || fs::read_to_string(self.dir.path().join(format!("{program}.log"))).unwrap();
            assert!(started.elapsed() < Duration::from_secs(180), "{error}\n{}", log());
            std::thread::sleep(Duration::from_secs(1));
        }
    }

    pub fn create(&self, items: &[Value]) {
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        self.kubectl(&["create", "--validate=false", "--filename=-"], &list.to_string()).unwrap();
    }

    pub fn run(&self, dir: &Dir, args: &[&str]) -> Ran {
        let env = self.env();
        dir.run_with(args, "", &env.each_ref().map(|(name, value)| (*name, value.as_str())))
    }
}
