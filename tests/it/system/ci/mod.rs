//! Runs the pre-commit hooks, the GitHub action and the recipes in `docs/ci.md` and
//! `docs/reference/ci.md`.

pub(crate) mod action;
mod comments;
mod first_gate;
mod gitlab;
mod outcomes;
mod runner;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Output};

use crate::common::{Dir, root};
use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::source::{Source, Sources};
use serde_json::Value;

/// Parses a YAML document.
pub(crate) fn yaml(text: &str) -> Value {
    let mut sources = Sources::default();
    let inputs = [InputFile { file: sources.add(Source::new("file.yaml", text)), fault: None }];
    let files = parse_files(&sources, &inputs);
    let document = &files[0].documents[0];
    assert!(document.readable() && document.problems.is_empty(), "{:?}\n{text}", document.problems);
    document.tree.to_json(document.tree.root().unwrap())
}

fn file(path: &str) -> String {
    std::fs::read_to_string(root().join(path)).unwrap()
}

/// Returns the pages of the guide and the reference that have the recipes.
fn ci_pages() -> String {
    file("docs/ci.md") + &file("docs/reference/ci.md")
}

/// Returns the code blocks of a page by file name. The name ends the line before the block.
fn example_files(page: &str) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    let mut name = None;
    let mut lines = page.lines();
    while let Some(line) = lines.next() {
        if let Some(language) = line.strip_prefix("```") {
            let block: String = lines
                .by_ref()
                .take_while(|line| *line != "```")
                .map(|line| format!("{line}\n"))
                .collect();
            if language != "console"
                && let Some(name) = name.take()
            {
                files.insert(name, block);
            }
            name = None;
        } else if !line.is_empty() {
            let last = line
                .rsplit('`')
                .nth(1)
                .filter(|_| line.ends_with(':'))
                .filter(|name| name.contains(['/', '.']));
            name = last.map(str::to_owned);
        }
    }
    files
}

/// A profile whose only mistake is the classification `suported`.
fn misspelled_profile() -> String {
    file("testdata/fixtures/ci/misspelled.yaml")
}

/// Creates the files of a page, and a landscape with a mistake for them to find.
fn directory(page: &str) -> Dir {
    let dir = Dir::new();
    dir.write("landscape/profile.yaml", misspelled_profile());
    for (name, text) in example_files(page) {
        dir.write(&name, text);
    }
    dir
}

fn bash(dir: &Path, line: &str, env: &[(&str, &str)]) -> Output {
    let binary = Path::new(env!("CARGO_BIN_EXE_cpcap")).parent().unwrap();
    let path = format!("{}:{}", binary.display(), std::env::var("PATH").unwrap_or_default());
    let mut command = Command::new("bash");
    command
        .args(["-eo", "pipefail", "-c", line])
        .current_dir(dir)
        .env("PATH", path)
        .env_remove("GITHUB_ACTIONS");
    command.envs(env.iter().copied()).output().unwrap()
}

fn text(output: &Output) -> String {
    format!(
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    )
}

#[test]
fn inline_examples_run() {
    let page = ci_pages();
    let dir = directory(&page);
    assert!(example_files(&page).len() >= 5, "{:?}", example_files(&page).keys());
    // Commands in inline code.
    let inline = page
        .split('`')
        .skip(1)
        .step_by(2)
        .filter(|text| text.starts_with("cpcap lint ") && !text.contains('\n'));
    let mut ran = 0;
    for line in inline {
        let output = bash(dir.path(), line, &[]);
        assert_eq!(output.status.code(), Some(1), "{line}: {}", text(&output));
        ran += 1;
    }
    assert!(ran > 0);
    // The editor settings are valid JSON.
    let settings: Value = serde_json::from_str(
        &example_files(&file("docs/reference/editors.md"))[".vscode/settings.json"],
    )
    .unwrap();
    assert!(settings["yaml.schemas"].is_object());
}

/// The hook rejects the invalid example, and allows a commit without manifests.
#[test]
fn the_git_hook_prevents_a_commit() {
    let page = ci_pages();
    let dir = Dir::new();
    let git = |line: &str| {
        bash(
            dir.path(),
            line,
            &[
                ("GIT_AUTHOR_NAME", "a"),
                ("GIT_AUTHOR_EMAIL", "a@example.org"),
                ("GIT_COMMITTER_NAME", "a"),
                ("GIT_COMMITTER_EMAIL", "a@example.org"),
                ("HOME", dir.path().to_str().unwrap()),
            ],
        )
    };
    assert!(git("git init -q .").status.success());
    for (name, text) in example_files(&page) {
        dir.write(&name, text);
    }
    dir.write("profile.yaml", misspelled_profile());
    let committed = git(
        "chmod +x .git/hooks/pre-commit && echo x > note.txt && git add note.txt && git commit \
         -qm note",
    );
    assert!(committed.status.success(), "{}", text(&committed));
    let committed = git("git add profile.yaml && git commit -qm profile");
    assert!(!committed.status.success());
    assert!(text(&committed).contains("suported"), "{}", text(&committed));
    dir.write("profile.yaml", misspelled_profile().replace("suported", "supported"));
    let committed = git("git add profile.yaml && git commit -qm profile");
    assert!(committed.status.success(), "{}", text(&committed));
}

/// Creates a branch that adds a typo, and a mock `curl` that records its arguments.
fn pull_request() -> (Dir, Vec<(&'static str, String)>) {
    let dir = Dir::new();
    let binary = Path::new(env!("CARGO_BIN_EXE_cpcap")).parent().unwrap();
    let path = format!(
        "{}/bin:{}:{}",
        dir.path().display(),
        binary.display(),
        std::env::var("PATH").unwrap_or_default()
    );
    let mut env = vec![("PATH", path), ("HOME", dir.path().display().to_string())];
    for subject in
        ["GIT_AUTHOR_NAME", "GIT_COMMITTER_NAME", "GIT_AUTHOR_EMAIL", "GIT_COMMITTER_EMAIL"]
    {
        env.push((subject, "a@example.org".to_owned()));
    }
    let profile = misspelled_profile();
    dir.write("landscape/profile.yaml", profile.replace("suported", "supported"));
    dir.write("bin/curl", "#!/bin/sh\necho \"$@\" >> posted.txt\n");
    let line = "chmod +x bin/* && git init -q . && git add landscape && git commit -qm base && \
        git update-ref refs/remotes/origin/main HEAD";
    assert!(run(&dir, line, &env).status.success());
    dir.write("landscape/profile.yaml", profile);
    assert!(run(&dir, "git commit -qam change", &env).status.success());
    (dir, env)
}

/// Replaces `curl` and `cargo` with mocks. Downloads come from the directory `release`, and a build
/// links the test binary and records its arguments in the file `built`.
fn mock_installers(dir: &Dir) {
    let top = dir.path().display();
    dir.write(
        "bin/curl",
        format!(
            "#!/bin/bash\nwhile [ \"$1\" != -o ]; do shift; done\necho \"$3\" >> '{top}/downloaded'\n\
             cp '{top}/release/'\"${{3##*/}}\" \"$2\"\n"
        ),
    );
    dir.write(
        "bin/cargo",
        format!(
            "#!/bin/bash\necho \"$@\" >> '{top}/built'\nwhile [ \"$1\" != --root ]; do shift; done\n\
             ln -sf '{}' \"$2/bin/cpcap\"\n",
            env!("CARGO_BIN_EXE_cpcap")
        ),
    );
    assert!(bash(dir.path(), "chmod +x bin/*", &[]).status.success());
}

/// Creates a release whose binary prints `released`.
fn publish_release(dir: &Dir, architecture: &str) {
    let script = format!(
        "name=cpcap-{architecture}-unknown-linux-musl; mkdir -p release/$name; cd release
         printf '#!/bin/sh\\necho released\\n' > $name/cpcap; chmod +x $name/cpcap
         tar -czf $name.tar.gz $name; sha256sum $name.tar.gz > SHA256SUMS"
    );
    let output = bash(dir.path(), &script, &[]);
    assert!(output.status.success(), "{}", text(&output));
}

fn run(dir: &Dir, line: &str, env: &[(&str, String)]) -> Output {
    let env: Vec<(&str, &str)> = env.iter().map(|(name, value)| (*name, value.as_str())).collect();
    bash(dir.path(), line, &env)
}

#[test]
fn documented_shell_commands_fail_on_a_bad_branch() {
    let (dir, env) = pull_request();
    let page = ci_pages();
    let shell = page
        .split("```sh\n")
        .find_map(|block| block.strip_prefix("git fetch origin +main:refs/remotes/origin/main\n"))
        .unwrap();
    let ran = run(&dir, shell.split("```").next().unwrap(), &env);
    assert_eq!(ran.status.code(), Some(1), "{}", text(&ran));
    let line = page.split('`').find(|text| text.starts_with("cpcap diff --git ")).unwrap();
    let ran = run(&dir, line, &env);
    assert!(ran.status.code() == Some(1) && text(&ran).starts_with("### ❌"), "{}", text(&ran));
}

#[test]
#[ignore = "requires jq"]
fn the_documented_jq_rule_fails_only_the_changes_that_break_it() {
    let page = ci_pages();
    let section = page.split_once("## Your own rules").unwrap().1;
    let block = section.split_once("```sh\n").unwrap().1;
    let script = block.split_once("```").unwrap().0;
    let violation = "garden-prod/web: pool blue may only roll in its maintenance window\n";
    for (namespace, is_confined, new_values, expected) in [
        ("garden-prod", false, "size: 80Gi}\n      minimum: 2", violation),
        ("garden-prod", true, "size: 80Gi}\n      minimum: 2", ""),
        ("garden-prod", false, "size: 50Gi}\n      minimum: 3", ""),
        ("garden-dev", false, "size: 80Gi}\n      minimum: 2", ""),
    ] {
        let (dir, env) = pull_request();
        let shoot = file("testdata/fixtures/diff/shoot.yaml").replace("garden-shop", namespace)
            + "  maintenance:\n    confineSpecUpdateRollout: "
            + if is_confined { "true\n" } else { "false\n" };
        dir.write("landscape/profile.yaml", file("testdata/fixtures/diff/old.yaml"));
        dir.write("landscape/web.yaml", &shoot);
        let merge = "git add landscape && git commit -qm shoot && \
            git update-ref refs/remotes/origin/main HEAD";
        assert!(run(&dir, merge, &env).status.success());
        let edited = shoot.replacen("size: 50Gi}\n      minimum: 2", new_values, 1);
        assert_ne!(edited, shoot);
        dir.write("landscape/web.yaml", edited);
        let ran = run(&dir, script, &env);
        assert!(text(&ran).contains(" Passed"), "{}", text(&ran));
        assert_eq!(String::from_utf8_lossy(&ran.stderr), expected);
        assert_eq!(ran.status.code(), Some(i32::from(!expected.is_empty())));
    }
}

#[test]
fn hooks_have_what_pre_commit_needs() {
    let hooks = yaml(&file(".pre-commit-hooks.yaml"));
    let hooks = hooks.as_array().unwrap();
    let ids: Vec<&str> = hooks.iter().map(|hook| hook["id"].as_str().unwrap()).collect();
    assert_eq!(ids, ["cpcap-lint", "cpcap-fix"]);
    for hook in hooks {
        for key in ["name", "description", "entry", "language"] {
            assert!(hook[key].as_str().is_some_and(|text| !text.is_empty()), "{hook}");
        }
        assert_eq!(hook["language"], "rust");
        let files = regex::Regex::new(hook["files"].as_str().unwrap()).unwrap();
        for name in
            ["a.yaml", "a.yml", "a.json", "chart/templates/_helpers.tpl", "live/Kustomization"]
        {
            assert!(files.is_match(name), "{name}");
        }
        assert!(!files.is_match("README.md"));
        assert!(hook["require_serial"].as_bool().unwrap());
    }
    // As pre-commit calls it: the entry, the arguments, the files.
    let page = ci_pages();
    let dir = directory(&page);
    let config = yaml(&example_files(&page)[".pre-commit-config.yaml"]);
    for used in config["repos"][0]["hooks"].as_array().unwrap() {
        let hook =
            hooks.iter().find(|hook| hook["id"] == used["id"]).expect("a hook of this repository");
        let args: Vec<&str> = used["args"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|arg| arg.as_str().unwrap())
            .collect();
        let line = format!(
            "{} {} landscape/profile.yaml",
            hook["entry"].as_str().unwrap(),
            args.join(" ")
        );
        let output = bash(dir.path(), &line, &[]);
        assert_eq!(output.status.code(), Some(1), "{line}: {}", text(&output));
        assert!(text(&output).contains("suported"));
    }
    dir.write(
        ".vscode/settings.json",
        "{\n  // A comment\n  \"path\": \"${workspaceFolder}\"\n}\n",
    );
    dir.write(".cpcap.yaml", "exclude: [landscape/]\n");
    for hook in hooks {
        for file in [".vscode/settings.json", "landscape/profile.yaml"] {
            let output =
                bash(dir.path(), &format!("{} {file}", hook["entry"].as_str().unwrap()), &[]);
            assert!(output.status.success(), "{}", text(&output));
        }
    }
}

/// Every documented command line uses existing commands and flags.
#[test]
fn documented_command_lines_parse() {
    use clap::CommandFactory;
    let mut pages: Vec<_> = crate::common::files_below("docs")
        .into_iter()
        .filter(|path| path.extension().is_some_and(|end| end == "md"))
        .collect();
    pages.push(root().join("README.md"));
    let mut understood = 0;
    let mut wrong = Vec::new();
    for page in pages {
        let page = std::fs::read_to_string(&page).unwrap();
        let mut block = None;
        for line in page.lines() {
            if let Some(language) = line.strip_prefix("```") {
                block = if block.is_none() { Some(language.to_owned()) } else { None };
                continue;
            }
            let lines: Vec<&str> = match block.as_deref() {
                Some("sh") => vec![line],
                Some("console") => line.strip_prefix("$ ").into_iter().collect(),
                Some("text") => line.strip_prefix("  ").into_iter().collect(),
                Some(_) => continue,
                None => line.split('`').skip(1).step_by(2).collect(),
            };
            for command in lines
                .iter()
                .flat_map(|line| line.split(['|', ';', '&']))
                .map(|command| command.trim().trim_start_matches("$ "))
            {
                let command = command.strip_prefix("kubectl ").unwrap_or(command);
                let command = command
                    .split(" #")
                    .next()
                    .unwrap()
                    .split("  ")
                    .next()
                    .unwrap()
                    .split(" >")
                    .next()
                    .unwrap();
                let is_prose = ["…", "[", "$("].iter().any(|mark| command.contains(mark))
                    || command.ends_with(':');
                if !command.starts_with("cpcap ")
                    || is_prose
                    || command.starts_with("cpcap COMMAND")
                    || command.contains("says")
                {
                    continue;
                }
                let words: Vec<String> = command
                    .split_whitespace()
                    .map(|word| word.trim_matches(['\'', '"', ')']).to_owned())
                    .collect();
                let parsed = cpcap::cli::Cli::command().try_get_matches_from(&words);
                if let Err(error) = parsed {
                    use clap::error::ErrorKind;
                    // Prose may omit required arguments and use placeholders.
                    let fine = match error.kind() {
                        ErrorKind::DisplayHelp
                        | ErrorKind::DisplayVersion
                        | ErrorKind::MissingRequiredArgument => true,
                        ErrorKind::InvalidValue | ErrorKind::ValueValidation => {
                            words.iter().any(|word| word.chars().any(char::is_uppercase))
                                || words.last().is_some_and(|word| word.starts_with("--"))
                        }
                        _ => false,
                    };
                    if !fine {
                        wrong.push(format!("{command}: {error}"));
                    }
                }
                understood += 1;
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(understood > 300, "{understood}");
}
