//! Tests of shell completion, and checks that the committed scripts and man pages are up to date.

use std::collections::BTreeSet;
use std::process::Command;

use crate::common::{Dir, golden};
use clap::CommandFactory;

const PROFILE: &str = include_str!("../../../testdata/examples/valid.yaml");
/// The file of each shell's script, as packages install it.
const SCRIPTS: [(&str, &str); 5] = [
    ("bash", "cpcap.bash"),
    ("zsh", "_cpcap"),
    ("fish", "cpcap.fish"),
    ("powershell", "_cpcap.ps1"),
    ("elvish", "cpcap.elv"),
];

#[test]
fn scripts() {
    let dir = Dir::new();
    for (shell, file) in SCRIPTS {
        let ran = dir.run(&["completions", shell]);
        assert!(ran.stdout.contains("CPCAP_COMPLETE"), "{shell}: {}", ran.stdout);
        golden(format!("completions/{file}"), &ran.stdout);
    }
    assert!(dir.run_invalid(&["completions", "bsh"]).stderr.contains("bash"));
}

#[test]
fn manual_pages() {
    let dir = Dir::new();
    let commands: Vec<String> = cpcap::cli::Cli::command()
        .get_subcommands()
        .map(|command| command.get_name().to_owned())
        .collect();
    assert!(commands.len() > 5);
    let mut files = BTreeSet::from(["cpcap.1".to_owned()]);
    golden("docs/man/cpcap.1", &dir.run(&["man"]).stdout);
    for command in &commands {
        let page = dir.run(&["man", command]).stdout;
        assert!(page.contains(&format!(".TH cpcap-{command} 1")), "{page}");
        golden(format!("docs/man/cpcap-{command}.1"), &page);
        files.insert(format!("cpcap-{command}.1"));
    }
    let found: BTreeSet<String> = crate::common::files_below("docs/man")
        .iter()
        .map(|path| path.file_name().unwrap().to_str().unwrap().to_owned())
        .collect();
    assert_eq!(found, files, "a page without a command");
    let ran = dir.run(&["man", "lnt"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(ran.stderr.contains("did you mean `lint`?"), "{}", ran.stderr);
}

/// The candidates for the last word of a line.
fn complete(dir: &Dir, line: &[&str], env: &[(&str, &str)]) -> Vec<String> {
    let args: Vec<&str> = ["--", "cpcap"].into_iter().chain(line.iter().copied()).collect();
    let ran = dir.run_with(&args, "", &[&[("CPCAP_COMPLETE", "fish")], env].concat());
    assert_eq!((ran.exit.code(), ran.stderr.as_str()), (0, ""));
    ran.stdout.lines().map(|line| line.split('\t').next().unwrap().to_owned()).collect()
}

#[test]
fn completes_shoots_and_landscapes() {
    let fleet = include_str!("../../../testdata/cases/views/fleet/fleet.yaml");
    let config = "landscapes:\n- {name: live, sources: [{path: live}]}\n- {name: canary, sources: [{path: canary}]}\n";
    let dir = Dir::with(&[("live/fleet.yaml", fleet), (".cpcap.yaml", config)]);
    assert_eq!(
        complete(&dir, &["resolve", "--shoot", "garden-s"], &[]),
        ["garden-shop/api", "garden-shop/web"]
    );
    assert_eq!(
        complete(&dir, &["maintain", "live/fleet.yaml", "--shoot", "garden-l"], &[]),
        ["garden-lab/idle", "garden-lab/web"]
    );
    assert_eq!(complete(&dir, &["check", "--landscape", ""], &[]), ["canary", "live"]);
}

#[test]
fn completes_names_from_exports() {
    let fleet = include_str!("../../../testdata/cases/views/fleet/fleet.yaml");
    let config = "landscapes:\n- {name: dev, stored: dev.yaml, sources: [{helm: {chart: chart}}]}\n\
                  - {name: live, stored: live.yaml, sources: [{helm: {chart: chart}}]}\n";
    let renamed = |name: &str| PROFILE.replace("general-medium", name);
    let dir = Dir::with(&[
        (".cpcap.yaml", config),
        (".gitignore", "*.yaml\n"),
        ("dev.yaml", &renamed("general-dev")),
        ("live.yaml", &renamed("general-live")),
        ("own.txt", &renamed("general-own")),
        ("fleet.txt", fleet),
    ]);
    let machine_types =
        |options: &[&str]| complete(&dir, &[&["match"], options, &["-m", "gen"]].concat(), &[]);
    assert_eq!(machine_types(&[]), ["general-dev", "general-live"]);
    assert_eq!(machine_types(&["--landscape", "live"]), ["general-live"]);
    assert_eq!(machine_types(&["--profile", "own.txt"]), ["general-own"]);
    assert_eq!(
        machine_types(&["--landscape", "dev", "--stored", "dev=own.txt"]),
        ["general-own", "general-dev"]
    );
    assert_eq!(
        complete(&dir, &["resolve", "--stored", "fleet.txt", "--shoot", "garden-s"], &[]),
        ["garden-shop/api", "garden-shop/web"]
    );
}

#[test]
fn completes_names_from_the_profile() {
    let other = PROFILE.replace("general-medium", "special-medium");
    let dir =
        Dir::with(&[("profile.yaml", PROFILE), ("far/other.yaml", &other), ("empty/none.txt", "")]);
    let here = Dir::with(&[("profile.yaml", PROFILE)]);
    assert_eq!(
        complete(&here, &["match", "--machine-type", ""], &[]),
        ["general-medium", "metal-medium", "arm-medium"]
    );
    assert_eq!(complete(&here, &["match", "-m", "me"], &[]), ["metal-medium"]);
    assert_eq!(complete(&here, &["table", "--image", ""], &[]), ["local"]);
    assert_eq!(complete(&here, &["match", "-l", "architecture=ar"], &[]), ["architecture=arm64"]);
    assert_eq!(
        complete(&here, &["retire", "machine-type", "-l", "architecture,architecture!=am"], &[]),
        ["architecture,architecture!=amd64"]
    );
    assert_eq!(complete(&here, &["match", "--image", "local", "--version", ""], &[]), ["1.0.0"]);
    assert_eq!(
        complete(&here, &["table", "--machine-type", "general-medium,me"], &[]),
        ["general-medium,metal-medium"]
    );
    assert_eq!(
        complete(&dir, &["match", "--profile", "far/other.yaml", "--machine-type", "s"], &[]),
        ["special-medium"]
    );
    assert_eq!(
        complete(&dir, &["match", "--machine-type", "s"], &[("CPCAP_PROFILE", "far/other.yaml")]),
        ["special-medium"]
    );
    // An unparsable document yields no candidates and no errors.
    here.write("profile.yaml", "a: b: c");
    assert_eq!(complete(&here, &["match", "-m", ""], &[]), [""; 0]);
}

#[test]
fn completes_rule_and_setting_names() {
    let dir = Dir::new();
    assert_eq!(
        complete(&dir, &["lint", "--select", "suppression/un"], &[]),
        ["suppression/unused"]
    );
    assert_eq!(complete(&dir, &["lint", "--ignore", "yaml,desi"], &[])[0], "yaml,design");
    assert_eq!(complete(&dir, &["explain", "suppression/mi"], &[]), ["suppression/missing-reason"]);
    assert_eq!(complete(&dir, &["lint", "--gardener-version", "1.14"], &[]).len(), 10);
    assert_eq!(
        complete(&dir, &["lint", "--feature-gate", "In"], &[]),
        ["InPlaceNodeUpdates=true", "InPlaceNodeUpdates=false"]
    );
    assert_eq!(complete(&dir, &["lint", "--format", "s"], &[]), ["sarif"]);
    assert_eq!(complete(&dir, &["compl"], &[]), ["completions"]);
    assert_eq!(complete(&dir, &["man", "comp"], &[]), ["completions"]);
    assert_eq!(
        complete(&dir, &["lint", "--severity", "suppression/un"], &[]),
        ["suppression/unused="]
    );
    let levels = ["error", "warning", "note"].map(|level| format!("size=note,yaml={level}"));
    assert_eq!(complete(&dir, &["lint", "--severity", "size=note,yaml="], &[]), levels);
    assert_eq!(complete(&dir, &["config", "--severity=yaml=n"], &[]), ["--severity=yaml=note"]);
    assert_eq!(complete(&dir, &["lint", "--provider-rules", "o"], &[]), ["off", "openstack"]);
    assert_eq!(
        complete(&dir, &["table", "--classification", "supported,pre"], &[]),
        ["supported,preview"]
    );
    assert_eq!(complete(&dir, &["diff", "--deny-impact", "an"], &[]), ["any"]);
    assert_eq!(complete(&dir, &["config", "--format", ""], &[]), ["yaml", "json"]);
}

/// After `--git`: branches and tags, on both sides of the dots.
#[test]
fn revisions_of_the_repository_are_offered() {
    let dir = Dir::with(&[("a.yaml", "")]);
    assert!(complete(&dir, &["diff", "--git", ""], &[]).is_empty(), "no repository");
    let git = |args: &[&str]| {
        let subject = ["-c", "user.name=a", "-c", "user.email=a@example.org"];
        assert!(
            Command::new("git")
                .args(subject)
                .args(args)
                .current_dir(dir.path())
                .status()
                .unwrap()
                .success()
        );
    };
    for args in [
        &["init", "-q", "-b", "main"][..],
        &["add", "."],
        &["commit", "-qm", "first"],
        &["branch", "topic"],
        &["tag", "v1"],
    ] {
        git(args);
    }
    assert_eq!(complete(&dir, &["diff", "--git", ""], &[]), ["main", "topic", "v1"]);
    assert_eq!(complete(&dir, &["diff", "--git", "main...t"], &[]), ["main...topic"]);
    assert_eq!(complete(&dir, &["diff", "--git", "v1..m"], &[]), ["v1..main"]);
}

#[test]
fn completes_files_after_a_format() {
    let dir = Dir::with(&[("findings.sarif", ""), ("other.txt", "")]);
    assert_eq!(complete(&dir, &["lint", "--format", "sarif=f"], &[]), ["sarif=findings.sarif"]);
    assert_eq!(
        complete(&dir, &["lint", "--format=sarif=f"], &[]),
        ["--format=sarif=findings.sarif"]
    );
    assert!(complete(&dir, &["lint", "--baseline", ""], &[]).contains(&"other.txt".to_owned()));
}

/// Every flag of every command, from the definition of the arguments.
fn flags() -> Vec<(String, Vec<String>)> {
    let mut cli = cpcap::cli::Cli::command();
    cli.build();
    let long = |command: &clap::Command| {
        let visible = command.get_arguments().filter(|arg| !arg.is_hide_set());
        visible.filter_map(|arg| arg.get_long()).map(|name| format!("--{name}")).collect::<Vec<_>>()
    };
    let commands = cli.get_subcommands().filter(|command| command.get_name() != "help");
    commands.map(|command| (command.get_name().to_owned(), long(command))).collect()
}

#[test]
fn every_flag_is_in_help_completions_and_manual_pages() {
    let dir = Dir::new();
    let mut count = 0;
    for (command, flags) in flags() {
        let help = dir.run(&[&command, "--help"]).stdout;
        let short = dir.run(&[&command, "-h"]).stdout;
        let page = dir.run(&["man", &command]).stdout.replace("\\-", "-");
        let available = complete(&dir, &[&command, "--"], &[]);
        // The help shows all known names, and no others.
        let word = |line: &str| {
            line.split_whitespace().find_map(|word| word.strip_prefix("--")).map(str::to_owned)
        };
        let lines = help.lines().skip_while(|line| *line != "Options:").filter(|line| {
            line.trim_start().starts_with('-') && !line.trim_start().starts_with("- ")
        });
        let shown: BTreeSet<String> = lines
            .filter_map(word)
            .map(|name| format!("--{}", name.split(['[', '=', ',']).next().unwrap()))
            .collect();
        assert_eq!(shown, flags.iter().cloned().collect(), "{command}");
        for flag in &flags {
            // These only refine another flag, and would not fit on the short page. For `--output`,
            // it shows `--format FORMAT=FILE`.
            let refinements =
                ["--context", "--namespace", "--live-timeout", "--render-timeout", "--output"];
            assert!(
                short.contains(flag.as_str()) || refinements.contains(&flag.as_str()),
                "{command} -h does not show {flag}"
            );
            assert!(
                page.contains(flag.as_str()),
                "the manual page of {command} does not show {flag}"
            );
            assert!(available.contains(flag), "{command} {flag} is not offered: {available:?}");
            count += 1;
        }
    }
    assert!(count > 100, "{count}");
}

/// Every value listed in the help is also a completion candidate.
#[test]
fn completes_every_schema_name() {
    let available = complete(&Dir::new(), &["schema", ""], &[]);
    let known = cpcap_output::schemas::names()
        .into_iter()
        .map(|(name, _)| name)
        .chain(["lint".to_owned(), "config".to_owned()]);
    known.for_each(|name| assert!(available.contains(&name), "{name}: {available:?}"));
}

/// Runs a real shell in a directory that contains a profile and the completion script.
fn in_shell(shell: &str, args: &[&str], script: &str) -> String {
    let special = PROFILE.replace("arm-medium", &format!("\"{SPECIAL_NAME}\""));
    let dir = Dir::with(&[("profile.yaml", PROFILE), ("my profile.txt", &special)]);
    let binary = std::path::Path::new(env!("CARGO_BIN_EXE_cpcap")).parent().unwrap();
    let path = format!("{}:{}", binary.display(), std::env::var("PATH").unwrap_or_default());
    dir.write(script, dir.run(&["completions", shell]).stdout);
    let mut command = std::process::Command::new(shell);
    command
        .args(args)
        .current_dir(dir.path())
        .env("PATH", path)
        .env("HOME", dir.path())
        .env("TERM", "dumb");
    let ran = command.output().expect(shell);
    assert!(ran.status.success(), "{shell}: {}", String::from_utf8_lossy(&ran.stderr));
    String::from_utf8(ran.stdout).unwrap()
}

/// Runs the script in Bash, loaded as the help describes.
#[test]
fn bash_completes() {
    let line = "source ./cpcap.bash; COMP_WORDS=(cpcap match -m arm); COMP_CWORD=3; COMP_TYPE=9; \
        _clap_complete_cpcap cpcap arm -m; echo \"${COMPREPLY[@]}\"; complete -p cpcap";
    let out = in_shell("bash", &["--norc", "-c", line], "cpcap.bash");
    assert!(out.starts_with("arm-medium\n") && out.contains("_clap_complete_cpcap"), "{out}");
}

/// Bash splits words at `=` and completes only the last part.
#[test]
fn bash_completes_after_equals_signs() {
    for (words, current, expected) in [
        ("cpcap lint --format = sar", "sar", "sarif"),
        ("cpcap lint --severity yaml/duplicate-key =", "", "error warning note"),
        ("cpcap lint --severity = size = no", "no", "note"),
        ("cpcap match -m arm", "arm", "arm-medium"),
    ] {
        let line = format!(
            "source ./cpcap.bash; COMP_WORDS=({words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); \
             COMP_TYPE=9; _clap_complete_cpcap cpcap '{current}' x; IFS=' '; echo \
             \"${{COMPREPLY[*]}}\""
        );
        let out = in_shell("bash", &["--norc", "-c", &line], "cpcap.bash");
        assert_eq!(out.trim_end(), expected, "{words}");
    }
}

/// Runs the script in Zsh's completion system and prints the candidates.
#[test]
#[ignore = "requires zsh"]
fn zsh_completes() {
    let line = "autoload -Uz compinit; compinit -u -d ./dump; source ./_cpcap; [[ -n \
        ${_comps[cpcap]} ]] || exit 3; _describe() { print -l -- ${(P)3} }; words=(cpcap match -m \
        arm); CURRENT=4; ${_comps[cpcap]}";
    let out = in_shell("zsh", &["-f", "-c", line], "_cpcap");
    assert!(out.contains("arm-medium") && !out.contains("metal-medium"), "{out}");
}

#[test]
#[ignore = "requires zsh"]
fn zsh_adds_no_space_after_an_equals_sign() {
    let line = "autoload -Uz compinit; compinit -u -d ./dump; source ./_cpcap; _describe() \
        { print -- \"${(P)3}\" ${@[4,-1]} }; words=(cpcap lint --severity suppression/un); \
        CURRENT=4; ${_comps[cpcap]}; words[4]=suppression/unused=n; ${_comps[cpcap]}";
    let out = in_shell("zsh", &["-f", "-c", line], "_cpcap");
    let lines: Vec<&str> = out.lines().collect();
    assert!(lines[0].starts_with("suppression/unused=:") && lines[0].ends_with(" -S"), "{out}");
    assert_eq!(lines[1..], ["suppression/unused=note"], "{out}");
}

/// Types into an interactive Zsh that has run nothing but the documented set-up.
#[test]
#[ignore = "requires zsh"]
fn a_bare_zsh_completes_in_the_home_directory() {
    let script = r"
        zmodload zsh/zpty
        wait_for() { repeat 600; do while zpty -rt shell line; do :; done; [[ -s $1 ]] && return; sleep 0.1; done; exit 3 }
        mkdir empty; cd empty
        zpty -b shell zsh -fi
        zpty -w shell 'bindkey -e; source <(cpcap completions zsh); zle-line-init() { echo yes >ready }; zle -N zle-line-init'
        wait_for ready
        zpty -w shell $'cpcap match ~/prof\t -m arm\t --with=~/prof\t \x01\edecho >out'
        wait_for out
        print -r -- ${$(<out)/$HOME/HOME}";
    let out = in_shell("zsh", &["-f", "-c", script], "unused");
    assert_eq!(out, "match HOME/profile.yaml -m arm-medium --with=~/profile.yaml\n");
}

/// Tab closes the quote after the only candidate.
#[test]
#[ignore = "requires zsh"]
fn zsh_completes_after_an_open_quote() {
    let script = r#"
        zmodload zsh/zpty
        wait_for() { repeat 600; do while zpty -rt shell line; do :; done; [[ -s $1 ]] && return; sleep 0.1; done; exit 3 }
        mkdir empty; cd empty
        zpty -b shell zsh -fi
        zpty -w shell 'bindkey -e; source <(cpcap completions zsh); zle-line-init() { echo yes >ready }; zle -N zle-line-init'
        wait_for ready
        zpty -w shell $'cpcap match $HOME/profile.yaml -m \'arm\t -m "met\t \x01\edecho >out'
        wait_for out
        print -r -- ${$(<out)/$HOME/HOME}"#;
    let out = in_shell("zsh", &["-f", "-c", script], "unused");
    assert_eq!(out, "match HOME/profile.yaml -m arm-medium -m metal-medium\n");
}

#[test]
#[ignore = "requires fish"]
fn fish_completes_after_an_open_quote() {
    let line = r#"mkdir empty; cd empty; complete -C 'cpcap match $HOME/profile.yaml -m "arm';
        complete -C "cpcap match ../profile.yaml -m 'met""#;
    let out = in_shell("fish", &["-c", line], ".config/fish/completions/cpcap.fish");
    assert_eq!(out.split_whitespace().collect::<Vec<_>>(), ["arm-medium", "metal-medium"]);
}

#[test]
fn reads_a_profile_that_a_variable_names() {
    let dir = Dir::with(&[("elsewhere/profile.txt", PROFILE)]);
    let env = [("PLACE", "elsewhere")];
    for path in ["$PLACE/profile.txt", "${PLACE}/profile.txt", "\"$PLACE\"/profile.txt"] {
        assert_eq!(complete(&dir, &["match", "-p", path, "-m", "arm"], &env), ["arm-medium"]);
    }
    let unset = complete(&dir, &["match", "-p", "$OTHER/profile.txt", "-m", "arm"], &env);
    assert_eq!(unset, [""; 0]);
}

#[test]
fn bash_completes_in_the_home_directory() {
    let line = "source ./cpcap.bash; mkdir empty; cd empty; COMP_TYPE=9; \
        COMP_WORDS=(cpcap lint '~/prof'); COMP_CWORD=2; _clap_complete_cpcap cpcap '~/prof' lint; \
        echo \"${COMPREPLY[@]}\"; COMP_WORDS=(cpcap match '~/profile.yaml' -m arm); COMP_CWORD=4; \
        _clap_complete_cpcap cpcap arm -m; echo \"${COMPREPLY[@]}\"";
    let out = in_shell("bash", &["--norc", "-c", line], "cpcap.bash");
    assert_eq!(out, "~/profile.yaml\narm-medium\n");
}

#[test]
#[ignore = "requires fish"]
fn fish_completes_in_the_home_directory() {
    let line = "mkdir empty; cd empty; complete -C 'cpcap lint ~/prof'; \
        complete -C 'cpcap match -p ~/profile.yaml -m arm'";
    let out = in_shell("fish", &["-c", line], ".config/fish/completions/cpcap.fish");
    assert_eq!(out.split_whitespace().collect::<Vec<_>>(), ["~/profile.yaml", "arm-medium"]);
}

/// Runs the script in Fish, installed as the help describes.
#[test]
#[ignore = "requires fish"]
fn fish_completes() {
    let line = "complete -C 'cpcap match -m arm'; echo; complete -C 'cpcap lint --max-f'";
    let out = in_shell("fish", &["-c", line], ".config/fish/completions/cpcap.fish");
    assert!(out.starts_with("arm-medium\n") || out.starts_with("arm-medium\t"), "{out}");
    assert!(out.contains("--max-findings"), "{out}");
}

#[test]
fn omits_entries_that_are_already_listed() {
    let dir = Dir::with(&[("profile.yaml", PROFILE)]);
    let all = complete(&dir, &["lint", "--select", "lifecycle,"], &[]);
    assert!(
        all.contains(&"lifecycle,yaml".to_owned())
            && !all.contains(&"lifecycle,lifecycle".to_owned()),
        "{all:?}"
    );
    assert_eq!(
        complete(&dir, &["lint", "--select=yaml,size,siz"], &[])
            .iter()
            .filter(|name| name.ends_with(",size"))
            .count(),
        0
    );
    assert_eq!(
        complete(&dir, &["table", "--machine-type", "metal-medium,"], &[]),
        ["metal-medium,general-medium", "metal-medium,arm-medium"]
    );
}

#[test]
fn completes_versions_of_the_selected_image() {
    let dir = Dir::with(&[(
        "landscape/profile.yaml",
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: a}\nspec:\n  \
         machineImages:\n  - {name: linux, versions: [{version: 1.0.0}, {version: 2.0.0}]}\n  - {name: \
         other, versions: [{version: 2.0.0}, {version: 3.0.0}]}\n  machineTypes: [{name: small}]\n",
    )]);
    for (line, wanted) in [
        (&["match", "-i", "linux", "--version", ""][..], &["1.0.0", "2.0.0"][..]),
        (&["match", "--image=other", "--version", ""], &["2.0.0", "3.0.0"]),
        (&["table", "-i", "'oth*'", "--version", ""], &["2.0.0", "3.0.0"]),
        (&["match", "-m", "small", "--version", ""], &["1.0.0", "2.0.0", "3.0.0"]),
        (&["match", "-p", "landscape", "-m", ""], &["small"]),
    ] {
        assert_eq!(complete(&dir, line, &[]), wanted, "{line:?}");
    }
}

#[test]
fn every_completion_of_explain_has_an_explanation() {
    let dir = Dir::new();
    let names = complete(&dir, &["explain", ""], &[]);
    assert!(names.iter().any(|name| name == "lifecycle"), "{names:?}");
    for name in names.iter().filter(|name| !name.starts_with('-')) {
        assert_eq!(dir.run(&["explain", name]).exit.code(), 0, "{name}");
    }
}

/// A machine type name that is full of shell syntax.
const SPECIAL_NAME: &str = "x4;echo $(echo a) `echo b` 'c' *";

#[test]
fn bash_reads_each_candidate_back_as_one_literal_word() {
    for (words, current, expected) in [
        ("cpcap match -p 'my\\ profile.txt' -m x4", "x4", SPECIAL_NAME),
        ("cpcap lint my", "my", "my profile.txt"),
        ("cpcap lint 'my\\ p'", "my\\ p", "my profile.txt"),
    ] {
        let line = format!(
            "source ./cpcap.bash; COMP_WORDS=({words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); \
             _clap_complete_cpcap cpcap '{current}' x; eval \"printf '<%s>' ${{COMPREPLY[*]}}\""
        );
        let output = in_shell("bash", &["--norc", "-c", &line], "cpcap.bash");
        assert_eq!(output, format!("<{expected}>"));
    }
}

#[test]
#[ignore = "requires fish"]
fn fish_reads_the_candidate_back_as_one_literal_word() {
    let line = "eval printf %s. (complete --escape -C 'cpcap match -p \"my profile.txt\" -m x4')";
    let output = in_shell("fish", &["-c", line], ".config/fish/completions/cpcap.fish");
    assert_eq!(output, format!("{SPECIAL_NAME}."));
}

/// Zsh quotes what `_describe` receives, unless it is called with `-Q`.
#[test]
#[ignore = "requires zsh"]
fn zsh_receives_the_candidate_unevaluated() {
    let line = "compdef() { }; source ./_cpcap; _describe() { print -r -- \"${(P)3}\" ${@[4,-1]} }; \
        words=(cpcap match -p 'my\\ profile.txt' -m x4); CURRENT=6; _clap_dynamic_completer_cpcap";
    let output = in_shell("zsh", &["-f", "-c", line], "_cpcap");
    assert_eq!(output, format!("{SPECIAL_NAME}\n"));
}
