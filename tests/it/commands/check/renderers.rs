//! How renderers are invoked and restricted. `PATH` contains only mock renderers.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::os::unix::process::ExitStatusExt as _;

use crate::common::Dir;

const KUSTOMIZE: &str = "landscapes: [{name: live, sources: [{kustomize: live}]}]\n";
const PRINT_ARGUMENTS: &str = "echo \"$@\" >&2; exit 1";

/// Runs `cpcap lint` with one mock program, and returns the reason why the landscape failed to load.
fn load_error(dir: &Dir, (program, script): (&str, &str), args: &[&str]) -> String {
    let bin = Dir::with(&[("script", &format!("#!/bin/sh\n{script}\n"))]);
    // A file that this process wrote can still be open in a child that another test has forked.
    let copied =
        std::process::Command::new("cp").args(["script", program]).current_dir(bin.path()).status();
    assert!(copied.unwrap().success());
    fs::set_permissions(bin.path().join(program), fs::Permissions::from_mode(0o755)).unwrap();
    let ran =
        dir.run_with(&[&["lint"], args].concat(), "", &[("PATH", bin.path().to_str().unwrap())]);
    assert_eq!((ran.exit.code(), ran.stdout.as_str()), (2, ""));
    ran.stderr
        .strip_prefix("cpcap: cannot load landscape `live`: ")
        .expect(&ran.stderr)
        .trim_end()
        .to_owned()
}

fn overlay(kustomization: &str) -> Dir {
    Dir::with(&[(".cpcap.yaml", KUSTOMIZE), ("live/kustomization.yaml", kustomization)])
}

#[test]
fn kustomize_falls_back_to_kubectl() {
    let dir = overlay("resources: []");
    for (installed, expected) in [
        ("kustomize", "`kustomize` failed: build ./live"),
        ("kubectl", "`kubectl` failed: kustomize ./live"),
        ("helm", "`kustomize` was not found in PATH"),
    ] {
        assert_eq!(load_error(&dir, (installed, PRINT_ARGUMENTS), &[]), expected);
    }
}

#[test]
fn helm_gets_a_fixed_argument_list() {
    let dir = Dir::with(&[("--chart/Chart.yaml", "name: chart"), ("a.yaml", ""), ("a,b.yaml", "")]);
    for (values, expected) in [
        (
            "a.yaml",
            "`helm` failed: template ./--chart --name-template=release-name --namespace=default \
         --skip-tests --skip-schema-validation --api-versions=core.gardener.cloud/v1beta1,\
         core.gardener.cloud/v1beta1/CloudProfile,core.gardener.cloud/v1beta1/NamespacedCloudProfile,\
         core.gardener.cloud/v1beta1/Shoot,example.com/v1 --kube-version=1.33.0 --values=./a.yaml",
        ),
        ("a,b.yaml", "Helm does not support commas or quotes in the file name `a,b.yaml`"),
        ("../a.yaml", "`../a.yaml` is absolute or outside the repository"),
    ] {
        dir.write(
            ".cpcap.yaml",
            format!(
                "landscapes:\n- name: live\n  sources:\n  - helm: {{chart: --chart, \
        values: ['{values}'], kube-version: 1.33.0, api-versions: [example.com/v1]}}\n"
            ),
        );
        assert_eq!(load_error(&dir, ("helm", PRINT_ARGUMENTS), &[]), expected);
    }
}

#[test]
fn time_and_output_are_limited() {
    let dir = overlay("resources: []");
    assert_eq!(
        load_error(&dir, ("kustomize", "exec /bin/sleep 60"), &["--render-timeout", "0"]),
        "`kustomize` did not finish within 0s; raise the limit with --render-timeout"
    );
    assert_eq!(
        load_error(
            &dir,
            ("kustomize", "while :; do echo text; done"),
            &["--max-file-size", "1KiB"]
        ),
        "`kustomize` exceeded the output limit; raise it with --max-file-size"
    );
}

#[test]
fn remote_references_require_a_flag() {
    let url = "https://example.invalid/base";
    let mock = ("kustomize", PRINT_ARGUMENTS);
    for kustomization in [
        "resources: ['URL']",
        "Components: ['URL']",
        "patches: [{path: 'URL'}]",
        "configMapGenerator: [{files: ['key=URL']}]",
        "transformers:\n- |\n  kind: PatchTransformer\n  path: URL\n",
        "resources: [../base]",
    ] {
        let dir = overlay(&kustomization.replace("URL", url));
        dir.write("base/kustomization.yaml", format!("bases: ['{url}']"));
        assert_eq!(
            load_error(&dir, mock, &[]),
            format!("`{url}` is remote; use --allow-remote if you trust it")
        );
        assert_eq!(load_error(&dir, mock, &["--allow-remote"]), "`kustomize` failed: build ./live");
    }
}

#[test]
fn files_outside_the_repository_are_never_passed_to_a_renderer() {
    let mock = ("kustomize", PRINT_ARGUMENTS);
    let outside = Dir::with(&[("file.yaml", "")]);
    let file = outside.path().join("file.yaml").display().to_string();
    for path in ["../../base", &file, &format!("file://{file}")] {
        let dir = overlay(&format!("resources: ['{path}']"));
        assert_eq!(
            load_error(&dir, mock, &["--allow-remote"]),
            format!("`{path}` is absolute or outside the repository")
        );
    }
    let dir = overlay("resources: [link.yaml]");
    symlink(file, dir.path().join("live/link.yaml")).unwrap();
    assert_eq!(
        load_error(&dir, mock, &[]),
        "cannot read live/link.yaml: \
        the symbolic link is broken or leaves the repository; link to \
         a file in the repository"
    );
}

#[test]
fn copies_are_private_and_do_not_survive_a_signal() {
    let dir = overlay("resources: []");
    let modes = load_error(&dir, ("kustomize", "/bin/ls -ld .. >&2; exit 1"), &[]);
    assert!(modes.contains("drwx------"), "{modes}");
    // The mock signals the cpcap that started it.
    let bin = Dir::new();
    let temporary = Dir::new();
    bin.write("script", "#!/bin/sh\nkill -TERM $PPID\nexec /bin/sleep 60\n");
    let installed = std::process::Command::new("install")
        .args(["script", "kustomize"])
        .current_dir(bin.path())
        .status();
    assert!(installed.unwrap().success());
    let status = std::process::Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .arg("lint")
        .current_dir(dir.path())
        .env("PATH", bin.path())
        .env("TMPDIR", temporary.path())
        .status();
    assert_eq!(status.unwrap().signal(), Some(15));
    assert_eq!(fs::read_dir(temporary.path()).unwrap().count(), 0);
}
