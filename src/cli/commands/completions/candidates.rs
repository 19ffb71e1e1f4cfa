//! Defines the completion candidates of each option.

use std::ffi::{OsStr, OsString};
use std::path::PathBuf;
use std::sync::Arc;

use clap::builder::StyledStr;
use clap::{Arg, Command, ValueEnum};
use clap_complete::engine::{
    ArgValueCandidates, ArgValueCompleter, CompletionCandidate, PathCompleter, ValueCompleter,
    possible_value_candidates,
};
use cpcap_base::config::GATES;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Severity;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::release::GardenerRelease;
use cpcap_compare::verdict::DeniedKind;
use cpcap_gardener::provider;
use cpcap_host::Io;
use cpcap_input::repository::ref_names;
use cpcap_linter::rules;
use cpcap_output::findings::FindingFormat;
use cpcap_output::findings::codes::CODES;

use crate::cli::commands::completions::command_line::CommandLine;
use crate::cli::commands::completions::profile_names;

/// Attaches candidates to the arguments of `cli`. An option means the same in every subcommand.
pub(super) fn attach_candidates(
    cli: Command,
    words: &[OsString],
    cursor: usize,
    io: &Io<'_>,
) -> Command {
    let line = Arc::new(CommandLine::parse(&cli, words, cursor, io));
    let from_line = |complete: fn(&CommandLine) -> Vec<CompletionCandidate>| {
        let line = Arc::clone(&line);
        ArgValueCandidates::new(move || {
            let mut already_listed = line.current_list();
            already_listed.pop();
            let mut candidates = complete(&line);
            candidates.retain(|candidate| {
                !already_listed.iter().any(|item| candidate.get_value() == OsStr::new(item))
            });
            candidates
        })
    };
    let commands: Vec<(String, String)> = cli.get_subcommands().map(describe_command).collect();
    let mut cli = cli.mut_subcommands(|subcommand| {
        let is_lint = subcommand.get_name() == "lint";
        let adds_entries = subcommand.get_name() == "add";
        subcommand.mut_args(|arg: Arg| match arg.get_long() {
            Some("machine-type") => arg.add(from_line(profile_names::complete_machine_types)),
            Some("image") => arg.add(from_line(profile_names::complete_images)),
            // Without a value, `--version` prints the version of cpcap.
            Some("version") if arg.get_action().takes_values() => {
                arg.add(from_line(profile_names::complete_image_versions))
            }
            Some("profile") => {
                let line = Arc::clone(&line);
                arg.add(ArgValueCompleter::new(move |current: &OsStr| {
                    profile_names::complete_profiles(&line, current)
                }))
            }
            Some("like") => arg.add(from_line(profile_names::complete_existing_versions)),
            Some("flavor") => arg.add(from_line(profile_names::complete_flavors)),
            Some("selector") => arg.add(from_line(profile_names::complete_selector)),
            Some("provider-image") => arg.add(from_line(profile_names::complete_provider_images)),
            Some("region") => arg.add(from_line(profile_names::complete_regions)),
            Some("shoot") => arg.add(from_line(profile_names::complete_shoots)),
            Some("landscape") => arg.add(from_line(profile_names::complete_landscapes)),
            Some("select" | "ignore") => arg.add(from_line(|_| complete_selectors())),
            Some("severity") => arg.add(ArgValueCompleter::new(complete_severities)),
            Some("format") if is_lint => {
                arg.add(ArgValueCompleter::new(destination_completer(io.cwd.clone())))
            }
            Some("provider-rules") => arg.add(ArgValueCandidates::new(complete_providers)),
            Some("classification") if arg.get_possible_values().is_empty() => arg.add(
                fixed_candidates(without_help(Classification::ALL.map(Classification::as_str))),
            ),
            Some("git" | "base") => {
                arg.add(ArgValueCompleter::new(revision_completer(io.cwd.clone())))
            }
            Some("deny-impact") => {
                arg.add(fixed_candidates(without_help(DeniedKind::all().map(DeniedKind::code))))
            }
            Some("gardener-version" | "target-gardener") => {
                arg.add(ArgValueCandidates::new(complete_gardener_versions))
            }
            Some("feature-gate") => arg.add(ArgValueCandidates::new(complete_feature_gates)),
            None if arg.get_id() == "names" && adds_entries => {
                arg.add(from_line(profile_names::complete_new_entry))
            }
            None if arg.get_id() == "names" => arg.add(from_line(profile_names::complete_entry)),
            None if arg.get_id() == "command" => arg.add(fixed_candidates(commands.clone())),
            None if arg.get_id() == "rules" => arg.add(ArgValueCandidates::new(complete_selectors)),
            None if arg.get_id() == "rule" => arg.add(ArgValueCandidates::new(complete_topics)),
            _ => arg,
        })
    });
    cli.build();
    let is_option = words.get(cursor).is_some_and(|word| word.as_encoded_bytes().starts_with(b"-"));
    if is_option { cli } else { cli.mut_subcommands(hide_options) }
}

/// Keeps the options from burying the positional arguments. Hidden candidates are still offered if
/// there are no others.
fn hide_options(command: Command) -> Command {
    if command.get_positionals().next().is_none() {
        return command;
    }
    command.mut_args(|arg| if arg.is_positional() { arg } else { arg.hide(true) })
}

fn build_candidate(name: impl Into<OsString>, help: &str) -> CompletionCandidate {
    CompletionCandidate::new(name)
        .help((!help.is_empty()).then(|| StyledStr::from(help.to_owned())))
}

/// Completes the argument of `explain`.
fn complete_topics() -> Vec<CompletionCandidate> {
    let mut topics = complete_selectors();
    topics.push(build_candidate("risks", "All risks"));
    topics.extend(RiskKind::ALL.iter().map(|kind| build_candidate(kind.code(), kind.summary())));
    topics.push(build_candidate("codes", "All codes"));
    topics.extend(CODES.iter().map(|entry| build_candidate(entry.code, entry.title)));
    topics
}

fn complete_selectors() -> Vec<CompletionCandidate> {
    let mut groups: Vec<&str> = rules::all().map(rules::Rule::group).collect();
    groups.dedup();
    let groups = groups.into_iter().map(|group| build_candidate(group, "All rules in this group"));
    groups.chain(rules::all().map(|rule| build_candidate(rule.name, rule.summary))).collect()
}

/// Returns the name and the summary of a command.
fn describe_command(command: &Command) -> (String, String) {
    (
        command.get_name().to_owned(),
        command.get_about().map(ToString::to_string).unwrap_or_default(),
    )
}

fn without_help<'w>(words: impl IntoIterator<Item = &'w str>) -> Vec<(String, String)> {
    words.into_iter().map(|word| (word.to_owned(), String::new())).collect()
}

/// Offers a fixed list of words with their descriptions.
fn fixed_candidates(words: Vec<(String, String)>) -> ArgValueCandidates {
    ArgValueCandidates::new(move || {
        words.iter().map(|(word, help)| build_candidate(word.as_str(), help)).collect()
    })
}

/// Completes `RULE=LEVEL`, one side at a time.
fn complete_severities(current: &OsStr) -> Vec<CompletionCandidate> {
    let current = current.to_string_lossy();
    let candidates: Vec<CompletionCandidate> = match current.split_once('=') {
        Some((rule, _)) => Severity::ALL
            .iter()
            .map(|level| build_candidate(format!("{rule}={level}"), ""))
            .collect(),
        None => {
            let append_equals = |rule: CompletionCandidate| {
                let mut name = rule.get_value().to_owned();
                name.push("=");
                CompletionCandidate::new(name).help(rule.get_help().cloned())
            };
            complete_selectors().into_iter().map(append_equals).collect()
        }
    };
    filter_by_prefix(candidates, &current)
}

/// Completes `BASE`, `BASE..HEAD` and `BASE...HEAD` with branches and tags.
fn revision_completer(cwd: PathBuf) -> impl Fn(&OsStr) -> Vec<CompletionCandidate> {
    move |current| {
        let current = current.to_string_lossy();
        let base = current.rfind("..").map_or("", |dots| &current[..dots + 2]);
        filter_by_prefix(
            ref_names(&cwd)
                .into_iter()
                .map(|name| build_candidate(format!("{base}{name}"), ""))
                .collect(),
            &current,
        )
    }
}

/// Completes `FORMAT` and `FORMAT=FILE`.
fn destination_completer(cwd: PathBuf) -> impl Fn(&OsStr) -> Vec<CompletionCandidate> {
    let files = PathCompleter::any().current_dir(cwd);
    move |current| {
        let current = current.to_string_lossy();
        match current.split_once('=') {
            Some((format, file)) => files
                .complete(OsStr::new(file))
                .into_iter()
                .map(|file| file.add_prefix(format!("{format}=")))
                .collect(),
            None => filter_by_prefix(
                possible_value_candidates(
                    FindingFormat::value_variants()
                        .iter()
                        .filter_map(FindingFormat::to_possible_value),
                ),
                &current,
            ),
        }
    }
}

fn filter_by_prefix(
    mut candidates: Vec<CompletionCandidate>,
    current: &str,
) -> Vec<CompletionCandidate> {
    candidates.retain(|candidate| candidate.get_value().to_string_lossy().starts_with(current));
    candidates
}

fn complete_providers() -> Vec<CompletionCandidate> {
    let off = build_candidate("off", "Skip provider validation");
    std::iter::once(off)
        .chain(provider::ALL.iter().map(|provider| build_candidate(provider.name, "")))
        .collect()
}

fn complete_gardener_versions() -> Vec<CompletionCandidate> {
    let newest = GardenerRelease::NEWEST.minor();
    let oldest = GATES.iter().map(|gate| gate.exists_from).min().unwrap_or(newest);
    (oldest..=newest).rev().map(|minor| build_candidate(format!("1.{minor}"), "")).collect()
}

fn complete_feature_gates() -> Vec<CompletionCandidate> {
    cpcap_base::config::gate_names()
        .flat_map(|gate| {
            ["true", "false"].map(|value| build_candidate(format!("{gate}={value}"), ""))
        })
        .collect()
}
