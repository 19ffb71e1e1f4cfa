//! The Visual Studio Code extension: package contents and integration with cpcap.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use super::{PROFILE, SHOOT};
use crate::common::{Dir, root};

/// Runs an npm or Node program and returns its output.
fn run(program: &str, args: &[&str], cwd: &Path) -> String {
    let bin = extension().join("node_modules/.bin");
    let path = std::env::var("PATH").unwrap_or_default();
    let ran = Command::new(program)
        .args(args)
        .current_dir(cwd)
        .env("PATH", format!("{}:{path}", bin.display()))
        .env("npm_config_offline", "true")
        .env("npm_config_update_notifier", "false")
        .env("npm_config_logs_max", "0")
        .output()
        .unwrap_or_else(|error| panic!("{program}: {error}"));
    let output = String::from_utf8_lossy(&ran.stdout).into_owned();
    assert!(
        ran.status.success(),
        "{program} {args:?}:\n{output}{}",
        String::from_utf8_lossy(&ran.stderr)
    );
    output
}

fn extension() -> PathBuf {
    root().join("editors/vscode")
}

/// Builds the extension package and its test program, once for all tests.
fn package() -> &'static Path {
    static PACKAGE: OnceLock<(Dir, PathBuf)> = OnceLock::new();
    let made = PACKAGE.get_or_init(|| {
        let dir = Dir::new();
        let file = dir.path().join("cpcap.vsix");
        let out = file.to_str().unwrap();
        run("npm", &["run", "--silent", "package", "--", "--out", out], &extension());
        run("npm", &["run", "--silent", "build-test"], &extension());
        (dir, file)
    });
    &made.1
}

/// Unpacks the package and returns its file names.
fn unpacked(package: &Path, to: &Dir) -> Vec<String> {
    let script = extension().join("out/unpack.js");
    let args = [script.to_str().unwrap(), package.to_str().unwrap()];
    let output = run("node", &args, to.path());
    let mut names: Vec<String> = output.lines().map(str::to_owned).collect();
    names.sort();
    names
}

#[test]
#[ignore = "requires npm ci --prefix editors/vscode"]
fn the_package_contains_exactly_the_required_files() {
    let package = package();
    let dir = Dir::new();
    assert_eq!(
        unpacked(package, &dir),
        [
            "[Content_Types].xml",
            "extension.vsixmanifest",
            "extension/LICENSE.txt",
            "extension/changelog.md",
            "extension/dist/extension.js",
            "extension/package.json",
            "extension/readme.md",
        ]
    );
    let read = |name: &str| std::fs::read_to_string(dir.path().join(name)).unwrap();
    let findings: serde_json::Value =
        serde_json::from_str(&read("extension/package.json")).unwrap();
    assert_eq!(findings["version"], env!("CARGO_PKG_VERSION"));
    assert_eq!(findings["license"], env!("CARGO_PKG_LICENSE"));
    assert!(findings["dependencies"].is_null(), "{findings}");
    let licence = std::fs::read_to_string(root().join("LICENSE")).unwrap();
    assert_eq!(read("extension/LICENSE.txt"), licence);
    // Other languages do not activate the extension.
    let manifest = read("extension.vsixmanifest");
    assert!(manifest.contains("<Categories>Linters,Programming Languages</Categories>"));
    for event in findings["activationEvents"].as_array().unwrap() {
        let event = event.as_str().unwrap();
        assert!(event.contains("yaml") || event.contains("json"), "{event}");
    }
    for language in ["yaml", "json", "jsonc"] {
        let event = format!("onLanguage:{language}");
        let mut all = findings["activationEvents"].as_array().unwrap().iter();
        assert!(all.any(|value| *value == event), "{event}");
    }
    // Everything that the README and the extension's messages refer to exists.
    let names = |value: &serde_json::Value| -> Vec<String> {
        value.as_object().unwrap().keys().cloned().collect()
    };
    let readme = read("extension/readme.md");
    for name in names(&findings["contributes"]["configuration"]["properties"]) {
        assert!(readme.contains(&format!("| `{name}` |")), "{name}");
    }
    for command in findings["contributes"]["commands"].as_array().unwrap() {
        let title = command["title"].as_str().unwrap();
        assert!(readme.contains(&format!("**cpcap: {title}**")), "{title}");
    }
}

/// Runs the packaged extension against cpcap with a mock `vscode` module.
#[test]
#[ignore = "requires npm ci --prefix editors/vscode"]
fn the_extension_shows_fixes_completes_renames_and_restarts() {
    let package = package();
    let dir = Dir::with(&[("work/profile.yaml", PROFILE), ("work/web.yaml", SHOOT)]);
    unpacked(package, &dir);
    let script = extension().join("out/main.js");
    let main = dir.path().join("extension/dist/extension.js");
    let args = [&script, &main].map(|path| path.to_str().unwrap());
    let args = [args[0], args[1], env!("CARGO_BIN_EXE_cpcap")];
    let output = run("node", &args, &dir.path().join("work"));
    let node = run("node", &["-p", "process.execPath"], dir.path());
    let output = output.replace(dir.path().to_str().unwrap(), "DIR").replace(node.trim(), "node");
    assert_eq!(
        output,
        "starts that the editor waits for: 0\n\
         44:7 schema/unknown-field\n\
         restarts with other settings: 2\n\
         rename to `classification` (unsafe: review the result): classification: supported\n\
         values: fast, slow\n\
         profile.yaml: - name: tiny\n\
         web.yaml: type: tiny\n\
         restarts by command: 1\n\
         shown: the output\n\
         shown: cpcap is not in PATH. Install it, or set \"cpcap.path\".\n\
         shown: /no/such/cpcap does not exist. Check the setting \"cpcap.path\", or clear it to use the cpcap in PATH.\n\
         shown: DIR/work cannot be run: it is a directory or not executable. Make it executable, or set \"cpcap.path\".\n\
         shown: node has no language server: it is too old or not cpcap. Install a newer cpcap, or set \"cpcap.path\".\n\
         shown: Check the setting \"cpcap.arguments\": error: unexpected argument '--no-such-option' found.\n\
         texts that nobody edits, with findings: 0\n\
         the end\n"
    );
}
