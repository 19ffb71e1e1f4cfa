//! Checks the contents of release packages, and that they run.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;

use regex::bytes;
use serde_json::{Value, json};

use super::{
    TARGET, built, combined_output, file, json, metadata, names, package, passed, ran, smoke_test,
};
use crate::common::{Dir, root};
use crate::system::ci::action::download_release;
use crate::system::ci::yaml;

fn texts(value: &Value) -> Vec<&str> {
    value.as_array().unwrap().iter().map(|item| item.as_str().unwrap()).collect()
}

/// Loads the CycloneDX schema or one of the two schemas that it references.
fn schema(name: &str) -> Value {
    let path = root().join(format!("testdata/fixtures/cyclonedx/{name}.SNAPSHOT.schema.json.zst"));
    let file = std::fs::File::open(path).unwrap();
    serde_json::from_reader(ruzstd::decoding::StreamingDecoder::new(file).unwrap()).unwrap()
}

/// The crates linked into the binary, detected by the source paths in panic locations.
fn linked() -> BTreeSet<(String, String)> {
    let binary = std::fs::read(env!("CARGO_BIN_EXE_cpcap")).unwrap();
    let place = bytes::Regex::new(
        r"registry[/\\]src[/\\][^/\\]+[/\\]([a-zA-Z0-9_-]+)-([0-9]+\.[0-9]+\.[0-9]+)[/\\]",
    )
    .unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    place.captures_iter(&binary).map(|found| (text(&found[1]), text(&found[2]))).collect()
}

#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn the_bill_of_materials_lists_what_is_in_the_binary() {
    let text = package(&["sbom", TARGET]);
    assert_eq!(text, package(&["sbom", TARGET]), "two runs differ");
    let bom = json(&text);

    let registry = ["spdx", "jsf-0.82"]
        .into_iter()
        .fold(jsonschema::Registry::new(), |registry, name| {
            let uri = format!("http://cyclonedx.org/schema/{name}.SNAPSHOT.schema.json");
            registry.add(uri, schema(name)).unwrap()
        })
        .prepare()
        .unwrap();
    let validator =
        jsonschema::options().with_registry(&registry).build(&schema("bom-1.5")).unwrap();
    if let Err(error) = validator.validate(&bom) {
        panic!("{}: {error}", error.instance_path());
    }
    let mut broken = bom.clone();
    broken["components"][0]["type"] = json!("crate");
    assert!(!validator.is_valid(&broken), "the schema accepts an invalid document");

    let components = names(&bom["components"]);
    let linked = linked();
    let missing: Vec<_> = linked.difference(&components).collect();
    assert!(missing.is_empty(), "in the binary alone: {missing:?}");
    assert!(linked.len() > 10, "{linked:?}");
    assert!(!text.contains(root().to_str().unwrap()), "contains the checkout path");
    // Direct dependencies are listed. Those of tests are not, unless the binary uses them too.
    let metadata = metadata();
    let packages = metadata["packages"].as_array().unwrap();
    let members = packages.iter().filter(|package| package["source"].is_null());
    let dependencies = members.flat_map(|package| package["dependencies"].as_array().unwrap());
    let (direct, of_tests): (Vec<_>, Vec<_>) =
        dependencies.partition(|dependency| dependency["kind"].is_null());
    for dependency in direct.iter().chain(&of_tests) {
        let name = dependency["name"].as_str().unwrap();
        let listed = components.iter().any(|(component, _)| component == name);
        let is_direct = direct.iter().any(|dependency| dependency["name"] == name);
        assert_eq!(listed, is_direct || ["fastrand", "shlex"].contains(&name), "{name}");
    }
    // The dependency graph lists exactly these components, once each.
    let refs: Vec<&str> = bom["components"]
        .as_array()
        .unwrap()
        .iter()
        .chain([&bom["metadata"]["component"]])
        .map(|component| component["bom-ref"].as_str().unwrap())
        .collect();
    let unique: BTreeSet<&str> = refs.iter().copied().collect();
    assert_eq!(unique.len(), refs.len());
    let mut reached = BTreeSet::new();
    for node in bom["dependencies"].as_array().unwrap() {
        assert!(unique.contains(node["ref"].as_str().unwrap()), "{node}");
        reached.extend(node.get("dependsOn").map(texts).unwrap_or_default());
    }
    let root = bom["metadata"]["component"]["bom-ref"].as_str().unwrap();
    reached.insert(root);
    assert_eq!(reached, unique);
}

/// MIT and similar licences require their text to be distributed with the binary.
#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn every_linked_crate_has_its_licence_included() {
    let text = package(&["licences", TARGET]);
    let (list, texts) = text.split_once("\n=====").unwrap();
    let crates: BTreeSet<_> = list
        .lines()
        .filter_map(|line| line.split_once(": ")?.0.split_once(' '))
        .filter(|(_, version)| version.starts_with(|first: char| first.is_ascii_digit()))
        .map(|(name, version)| (name.to_owned(), version.to_owned()))
        .collect();
    let mut without = Vec::new();
    for (name, version) in crates.union(&linked()) {
        let crate_name = name.clone();
        let name = format!("{name} {version}");
        assert!(list.contains(&format!("\n{name}: ")), "{name}");
        let heads = texts.lines().any(|line| {
            let mut names = line.split(", ");
            names.any(|found| found == name)
        });
        if !heads {
            without.push(crate_name);
        }
    }
    // maud ships no licence text. It is used under Apache-2.0, cpcap's own licence.
    assert_eq!(without, ["maud"]);
}

fn listed(archive: &Path) -> Vec<String> {
    let module = if archive.extension().unwrap() == "gz" { "tarfile" } else { "zipfile" };
    let output = passed(Command::new("python3").args(["-m", module, "-l"]).arg(archive));
    String::from_utf8(output)
        .unwrap()
        .lines()
        .map(|line| line.split_whitespace().next().unwrap_or_default().to_owned())
        .collect()
}

/// Packages a small placeholder instead of the binary, for every target.
#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn archives_checksums_and_the_krew_manifest_agree() {
    let workflow = yaml(&file(".github/workflows/release.yml"));
    let targets = built(&workflow);
    let dir = Dir::with(&[("cpcap", "#!/bin/sh\necho \"$@\"\n"), ("out/none", "")]);
    std::fs::remove_file(dir.path().join("out/none")).unwrap();
    let binary = dir.path().join("cpcap").display().to_string();
    let out = dir.path().join("out");
    let place = out.display().to_string();
    let mut archives = BTreeMap::new();
    for target in targets {
        let name = package(&["archive", &binary, target, &place]);
        let path = PathBuf::from(name.trim_end());
        let bytes = std::fs::read(&path).unwrap();
        // A .tar.gz and a .zip.
        if target == TARGET || target.contains("windows") {
            package(&["archive", &binary, target, &place]);
            assert_eq!(std::fs::read(&path).unwrap(), bytes, "two runs differ");
        }
        let listed = listed(&path);
        let exe = if target.contains("windows") { "cpcap.exe" } else { "cpcap" };
        for file in [
            exe,
            "LICENSE",
            "README.md",
            "CHANGELOG.md",
            "THIRD-PARTY-LICENCES.txt",
            "cpcap.cdx.json",
            "completions/cpcap.bash",
            "man/cpcap-lint.1",
        ] {
            let file = format!("cpcap-{target}/{file}");
            assert!(listed.contains(&file), "{file}: {listed:#?}");
        }
        archives.insert(path.file_name().unwrap().to_str().unwrap().to_owned(), listed);
    }

    // The unpacked program runs.
    let archive = format!("cpcap-{TARGET}.tar.gz");
    passed(Command::new("tar").args(["-xzf", &archive]).current_dir(&out));
    let unpacked = out.join(format!("cpcap-{TARGET}"));
    let printed = passed(Command::new(unpacked.join("cpcap")).arg("hello"));
    assert_eq!(printed, b"hello\n");
    std::fs::remove_dir_all(unpacked).unwrap();

    let manifest = package(&["krew", &place, "https://git.example/cpcap", "v1.2.3"]);
    let sums = package(&["checksums", &place]);
    dir.write("out/SHA256SUMS", &sums);
    let check = || {
        let mut command = Command::new("sha256sum");
        ran(command.args(["--check", "SHA256SUMS"]).current_dir(&out))
    };
    assert!(check().status.success(), "{sums}");
    assert_eq!(sums.lines().count(), archives.len());

    assert!(!manifest.contains(['{', '}']), "{manifest}");
    let manifest = yaml(&manifest);
    assert_eq!(manifest["spec"]["version"], "v1.2.3");
    assert_eq!(manifest["metadata"]["name"], "cpcap");
    let platforms = manifest["spec"]["platforms"].as_array().unwrap();
    let mut systems = BTreeSet::new();
    for platform in platforms {
        systems.insert(platform["selector"]["matchLabels"].to_string());
        let (from, name) = platform["uri"].as_str().unwrap().rsplit_once('/').unwrap();
        assert_eq!(from, "https://git.example/cpcap/releases/download/v1.2.3");
        let line = format!("{}  {name}", platform["sha256"].as_str().unwrap());
        assert!(sums.lines().any(|sum| sum == line), "{line}\n{sums}");
        let bin = platform["bin"].as_str().unwrap();
        let files = platform["files"].as_array().unwrap();
        for file in files {
            let from = file["from"].as_str().unwrap();
            assert!(archives[name].iter().any(|file| file == from), "{from}");
        }
        let first = files[0]["from"].as_str().unwrap();
        assert!(first.ends_with(&format!("/{bin}")), "{first}");
    }
    assert_eq!((platforms.len(), systems.len()), (5, 5));

    dir.write(&format!("out/{archive}"), "something else");
    assert!(!check().status.success());
}

#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn the_archive_runs_when_unpacked_or_downloaded_by_the_action() {
    let dir = Dir::new();
    let version = env!("CARGO_PKG_VERSION");
    let release = dir.path().join(format!("example/cpcap/releases/download/v{version}"));
    std::fs::create_dir_all(&release).unwrap();
    // The action asks for this target on Linux. The binary inside is the one under test.
    let target = "x86_64-unknown-linux-musl";
    let archive =
        package(&["archive", env!("CARGO_BIN_EXE_cpcap"), target, release.to_str().unwrap()]);
    let checksums = package(&["checksums", release.to_str().unwrap()]);
    std::fs::write(release.join("SHA256SUMS"), checksums).unwrap();

    passed(Command::new("tar").args(["-xzf", archive.trim_end()]).current_dir(dir.path()));
    smoke_test(&dir.path().join(format!("cpcap-{target}/cpcap")));
    smoke_test(&download_release(&dir, &serve_files(dir.path().to_owned()), version));
}

/// Serves a directory on 127.0.0.1 until the tests end, and returns its URL.
fn serve_files(directory: PathBuf) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map(Result::unwrap) {
            let request: Vec<_> = BufReader::new(&stream)
                .lines()
                .map(Result::unwrap)
                .take_while(|line| !line.is_empty())
                .collect();
            let path = request[0].split(' ').nth(1).unwrap().trim_start_matches('/');
            let body = std::fs::read(directory.join(path)).unwrap();
            write!(stream, "HTTP/1.0 200 OK\r\nContent-Length: {}\r\n\r\n", body.len()).unwrap();
            stream.write_all(&body).unwrap();
        }
    });
    url
}

/// pip installs the wheel offline and without Rust, and its output matches the binary's.
#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn the_wheel_installs_and_runs() {
    let dir = Dir::new();
    let binary = env!("CARGO_BIN_EXE_cpcap");
    passed(
        super::tool("maturin")
            .args(["build", "--profile", "dev", "--compression-level", "1", "--out"])
            .arg(dir.path()),
    );
    let venv = dir.path().join("venv");
    passed(Command::new("python3").args(["-m", "venv"]).arg(&venv));
    let bin = venv.join("bin");
    passed(
        Command::new(bin.join("pip"))
            .args(["install", "--quiet", "--no-index", "cpcap", "--find-links"])
            .arg(dir.path())
            .env("PATH", &bin),
    );
    smoke_test(&bin.join("cpcap"));
    let lint = |program: &Path| {
        let mut command = Command::new(program);
        command
            .current_dir(root())
            .args(["lint", "--now=2026-11-27T00:00:00Z", "--format=json"])
            .arg("testdata/examples/profile.yaml")
            .env_clear();
        let output = ran(&mut command);
        (output.status.code(), combined_output(&output))
    };
    let installed = lint(&bin.join("cpcap"));
    assert_eq!(installed.0, Some(1), "{}", installed.1);
    assert_eq!(installed, lint(Path::new(binary)));
    let show =
        passed(Command::new(bin.join("pip")).args(["show", "--files", "cpcap"]).env("PATH", &bin));
    let show = String::from_utf8(show).unwrap();
    for line in [concat!("Version: ", env!("CARGO_PKG_VERSION")), "licenses/LICENSE"] {
        assert!(show.contains(line), "{line}\n{show}");
    }
}

/// ZIP cannot represent times before 1980.
#[test]
#[ignore = "requires the tools of `.ci/run packages`"]
fn packaging_accepts_any_timestamp_and_reports_errors_in_one_line() {
    let dir = Dir::with(&[("cpcap", "no binary")]);
    let run = |args: &[&str], epoch: &str| {
        let mut command = Command::new(root().join("tools/package"));
        command
            .current_dir(dir.path())
            .args(args)
            .env("CARGO_NET_OFFLINE", "true")
            .env("SOURCE_DATE_EPOCH", epoch);
        ran(&mut command)
    };
    let musl = "x86_64-unknown-linux-musl";
    for (args, epoch, wanted) in [
        (["archive", "none", musl, "."], "1", "`tools/build x86_64"),
        (["archive", "cpcap", "x86-linux", "."], "1", "target-list"),
        (["archive", "cpcap", musl, "."], "now", "seconds since 1970"),
        (["krew", "missing", "cpcap", "v1"], "1", "No such file"),
    ] {
        let output = run(&args, epoch);
        assert_eq!(output.status.code(), Some(2), "{args:?}: {}", combined_output(&output));
        let text = String::from_utf8_lossy(&output.stderr);
        // Cargo may first report that it is waiting for a lock.
        let last = text.lines().last().unwrap_or_default();
        assert!(last.contains(wanted), "{wanted}: {text}");
        assert!(!text.contains("Traceback"), "{text}");
    }
    let output = run(&["archive", "cpcap", "x86_64-pc-windows-msvc", "."], "0");
    assert!(output.status.success(), "{}", combined_output(&output));
}

/// Runs the release scripts on a placeholder program, which builds in seconds.
#[test]
#[ignore = "requires maturin and cargo-cyclonedx"]
fn release_wheels_are_reproducible_and_complete() {
    let manifest = "[package]\nname = 'cpcap'\nversion = '0.2.0-rc.1'\nedition = '2024'\n\
                    [profile.dist]\ninherits = 'release'\nstrip = true\n";
    let dir = Dir::with(&[("Cargo.toml", manifest), ("src/main.rs", "fn main() {}")]);
    let files = "tools pyproject.toml LICENSE README.md CHANGELOG.md completions docs/man";
    passed(
        Command::new("cp")
            .args(["-r", "--parents"])
            .args(files.split(' '))
            .arg(dir.path())
            .current_dir(root()),
    );
    let script = "cargo generate-lockfile --offline && git init -q && git add . && \
                  git -c user.name=test -c user.email=test@example.com commit -qm release && \
                  tools/reproducible --keep out >&2 && ls out/cpcap-0.2.0rc1-*.whl";
    let wheel = passed(Command::new("bash").args(["-c", script]).current_dir(dir.path()));
    let contents = listed(&dir.path().join(String::from_utf8(wheel).unwrap().trim()));
    for name in ["scripts/cpcap", "licenses/LICENSE-THIRD-PARTY.txt", "sboms/cpcap.cdx.json"] {
        assert!(contents.iter().any(|path| path.ends_with(name)), "{name}: {contents:?}");
    }
}
