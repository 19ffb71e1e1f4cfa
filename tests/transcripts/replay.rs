//! Runs Markdown transcripts and compares their complete output.
//!
//! In a `console` block, each line that starts with `$ ` is a command. Its standard output, its
//! standard error and, unless it is zero, its exit code follow. The commands are `cpcap` (with
//! optional `NAME=value` prefixes and `< FILE`), `cat FILE`, `cp FROM TO`, `rm FILE`, `cd DIR`,
//! `chmod`, `mkdir`, `sed` and `git`.
//! A block opened with a file name, such as `yaml profile.yaml`, creates that file.
//! `replace FILE OLD NEW` replaces every occurrence of a text, in which `\n` is a line break.
//! `generate-profile FILE` writes a profile of real size, and `bad-example RULE` writes the files of
//! the bad example on a rule's page.
//! `paste N [OPTION]...` runs the Nth command that the last output, other than that of a `paste`, advises.
//! Every advised command must parse.
//! cpcap runs in this process, with the clock at 2026-11-27. `COLUMNS=80` sets the width of its
//! terminal. With `CPCAP_MORE_CASES` or `CPCAP_ALL_CASES`, a command that has `--expand` also
//! runs with it.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use clap::CommandFactory;
use cpcap::cli::Exit;

use crate::advice::{check_advice, list_advice};
use crate::full_size::generate_profile;
use crate::rule_pages::write_bad_example;
use crate::support::{Dir, compare_golden, files_below, git, root, run_unchecked};

/// The commands that have the option `--expand`.
static EXPANDING_COMMANDS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let cli = cpcap::cli::Cli::command();
    let commands = cli.get_subcommands().filter(|command| {
        command.get_arguments().any(|argument| argument.get_long() == Some("expand"))
    });
    let names: Vec<String> = commands.map(|command| command.get_name().to_owned()).collect();
    assert!(names.iter().any(|name| name == "check"), "{names:?}");
    names
});

/// Runs a `case.md` in a copy of its directory.
pub fn run_case(case: &Path) -> Result<(), String> {
    let dir = Dir::new();
    let inputs = case.parent().unwrap();
    copy_files(inputs, inputs, &dir);
    compare_golden(case, &replay(&fs::read_to_string(case).unwrap(), &dir))
}

/// Runs the examples of a page, on copies of the `testdata` paths that they name.
pub fn run_page(page: &Path) -> Result<(), String> {
    let dir = Dir::new();
    let text = fs::read_to_string(page).unwrap();
    let commands = text.lines().filter(|line| line.starts_with("$ "));
    for word in commands.flat_map(str::split_whitespace) {
        let path = root().join(word);
        if word.starts_with("testdata/") && path.exists() {
            copy_files(&path, &root(), &dir);
        }
    }
    compare_golden(page, &replay(&text, &dir))
}

fn copy_files(source: &Path, relative_to: &Path, dir: &Dir) {
    let files = if source.is_dir() {
        files_below(source.to_str().unwrap())
    } else {
        vec![source.to_owned()]
    };
    for file in files {
        let name = file.strip_prefix(relative_to).unwrap();
        dir.write(name.to_str().unwrap(), fs::read(&file).unwrap());
    }
}

/// Returns the transcript with the output that its commands print now.
fn replay(transcript: &str, dir: &Dir) -> String {
    let mut cwd = dir.path().to_owned();
    let mut replayed = String::new();
    let mut lines = transcript.lines();
    let mut advice = Vec::new();
    while let Some(line) = lines.next() {
        writeln!(replayed, "{line}").unwrap();
        if !line.starts_with("```") {
            continue;
        }
        let info = line.trim_start_matches('`');
        let fence = &line[..line.len() - info.len()];
        let block: Vec<&str> = lines.by_ref().take_while(|line| *line != fence).collect();
        if info == "console" && block.first().is_some_and(|line| line.starts_with("$ ")) {
            for command in block.iter().filter_map(|line| line.strip_prefix("$ ")) {
                let output = if let Some(rest) = command.strip_prefix("paste ") {
                    let (number, options) = rest.split_at(1);
                    let advised: &String = &advice[number.parse::<usize>().unwrap() - 1];
                    let pasted = format!("{advised}{options}");
                    format!("({pasted})\n{}", execute(&pasted, &mut cwd))
                } else {
                    let output = execute(command, &mut cwd);
                    advice = list_advice(&output);
                    output
                };
                writeln!(replayed, "$ {command}").unwrap();
                for line in output.replace(dir.path().to_str().unwrap(), "[CWD]").lines() {
                    writeln!(replayed, "{line}").unwrap();
                }
            }
        } else {
            let contents: String = block.iter().flat_map(|line| [*line, "\n"]).collect();
            if let Some((_, name)) = info.split_once(' ') {
                dir.write(cwd.join(name).to_str().unwrap(), &contents);
            }
            replayed.push_str(&contents);
        }
        writeln!(replayed, "{fence}").unwrap();
    }
    replayed
}

fn execute(command: &str, cwd: &mut PathBuf) -> String {
    let words = shlex::split(command).expect(command);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let env: Vec<_> = words.iter().map_while(|word| word.split_once('=')).collect();
    let read = |file: &str| fs::read_to_string(cwd.join(file)).expect(command);
    match &words[env.len()..] {
        ["cpcap", args @ .., "<", file] => return cpcap(cwd, args, &read(file), &env),
        ["cpcap", args @ ..] => return cpcap(cwd, args, "", &env),
        ["git", args @ ..] => return git(cwd, args),
        ["cat", file] => return read(file),
        ["cp", from, to] => {
            fs::create_dir_all(cwd.join(to).parent().unwrap()).expect(command);
            fs::write(cwd.join(to), read(from)).expect(command);
        }
        ["replace", file, old, new] => {
            let [old, new] = [old, new].map(|text| text.replace("\\n", "\n"));
            assert!(read(file).contains(&old), "nothing to replace: {command}");
            fs::write(cwd.join(file), read(file).replace(&old, &new)).expect(command);
        }
        ["bad-example", rule] => write_bad_example(rule, cwd),
        ["generate-profile", file] => fs::write(cwd.join(file), generate_profile()).expect(command),
        ["rm", file] => fs::remove_file(cwd.join(file)).expect(command),
        [program @ ("chmod" | "mkdir" | "sed"), args @ ..] => {
            let status = Command::new(program).args(args).current_dir(cwd.as_path()).status();
            assert!(status.expect(command).success(), "{command}");
        }
        ["cd", path] => *cwd = cwd.join(path).canonicalize().expect(command),
        _ => panic!("unsupported command in a transcript: {command}"),
    }
    String::new()
}

fn cpcap(cwd: &Path, args: &[&str], stdin: &str, env: &[(&str, &str)]) -> String {
    let runs_more_cases =
        ["CPCAP_MORE_CASES", "CPCAP_ALL_CASES"].iter().any(|name| std::env::var_os(name).is_some());
    let expanded = if runs_more_cases { run_expanded(cwd, args, stdin, env) } else { None };
    let columns = env.iter().find(|(name, _)| *name == "COLUMNS");
    let ran =
        run_unchecked(cwd, args, stdin, env, columns.map(|(_, width)| width.parse().unwrap()));
    check_advice(&ran.stdout, args);
    check_advice(&ran.stderr, args);
    if let Some(exit) = expanded
        && !args.contains(&"--write")
        && !args.contains(&"--force")
    {
        assert_eq!(exit, ran.exit, "--expand changes the exit code of {args:?}");
    }
    match ran.exit.code() {
        0 => ran.stdout + &ran.stderr,
        code => format!("{}{}[exit code {code}]\n", ran.stdout, ran.stderr),
    }
}

/// Runs a command with `--expand`, if it has that option.
fn run_expanded(cwd: &Path, args: &[&str], stdin: &str, env: &[(&str, &str)]) -> Option<Exit> {
    if !EXPANDING_COMMANDS.iter().any(|name| args.first() == Some(&name.as_str()))
        || args.contains(&"--expand")
        || args.contains(&"--")
    {
        return None;
    }
    // The command of the transcript has to find the files unchanged.
    let mut expanded = args.to_vec();
    expanded.retain(|arg| !["--write", "--force"].contains(arg));
    expanded.push("--expand");
    Some(run_unchecked(cwd, &expanded, stdin, env, None).exit)
}
