//! Lays out the help: groups the commands by task, shortens the descriptions of options, and wraps
//! examples to the terminal width.

use std::borrow::Cow;
use std::collections::HashMap;

use clap::builder::PossibleValue;
use clap::{Arg, Command};
use cpcap_output::wrap::display_width;

/// Longer lines are hard to read.
pub(super) const MAX_WIDTH: usize = 100;
const MIN_WIDTH: usize = 40;
/// The space that `-h` has for an option's description at [`MAX_WIDTH`].
const DESCRIPTION_WIDTH: usize = 62;
/// The number of examples in `-h`.
const SHORT_EXAMPLES: usize = 2;
/// With more options than this, `-h` only names [`RARE_OPTIONS`] to stay within 60 lines, and `--help` also
/// summarizes the options under [`SECONDARY_HEADINGS`].
const MANY_OPTIONS: usize = 35;
const RARE_OPTIONS: [&str; 6] =
    ["allow-remote", "max-file-size", "no-config", "no-ignore", "skip-unrelated", "stdin-filename"];
/// The options that each editing command lists first.
const COMMON_OPTIONS: [(&str, &[&str]); 3] = [
    ("add", &["artifacts", "deprecate-previous", "notice", "all-profiles", "diff", "write"]),
    ("retire", &["notice", "all-profiles", "diff", "write"]),
    ("migrate", &["suggested", "machine-catalog", "stored", "diff", "write"]),
];
const SECONDARY_HEADINGS: [&str; 2] = ["Output", "Rules"];
/// `--help` summarizes an option that at least this many commands have.
const MIN_SHARING_COMMANDS: usize = 3;
/// The indentation of an example's first line and of its continuation lines.
const INDENTS: [&str; 2] = ["  ", "      "];
const LINE_CONTINUATION: &str = " \\";

const COMMAND_TEMPLATE: &str =
    "{about-with-newline}\n{usage-heading} {usage}\n\n{before-help}{all-args}{after-help}";

/// The headings of `cpcap --help`. Commands that are not listed here appear under "Set up".
const COMMAND_GROUPS: [(&str, &[&str]); 6] = [
    ("Validate and match", &["lint", "match", "table"]),
    ("Check pull requests", &["init", "check"]),
    ("Follow running Shoots", &["maintain", "uses"]),
    ("Edit profiles", &["add", "retire", "migrate"]),
    ("Inspect and compare", &["diff", "resolve", "render", "verbs", "report"]),
    ("Reference", &["rules", "explain", "schema", "man"]),
];

/// Prepares the help of `cli` and its subcommands. `short` selects the layout of `-h`.
pub(super) fn lay_out(cli: Command, columns: usize, short: bool) -> Command {
    let columns = columns.clamp(MIN_WIDTH, MAX_WIDTH);
    let header = *cli.get_styles().get_header();
    let commands = list_commands(&cli, columns);
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n\
         {{before-help}}{commands}{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    let mut uses: HashMap<String, usize> = HashMap::new();
    for option in cli.get_subcommands().flat_map(Command::get_arguments) {
        *uses.entry(identify_option(option)).or_default() += 1;
    }
    let is_shared = |option: &Arg| {
        !option.is_positional() && uses[&identify_option(option)] >= MIN_SHARING_COMMANDS
    };
    let cli = wrap_footer(cli.term_width(columns).help_template(template), columns);
    move_examples_up(cli).mut_subcommands(|command| {
        let command = list_common_options_first(command);
        let command =
            if short { shorten_help(command) } else { summarize_options(command, &is_shared) };
        move_examples_up(wrap_footer(command, columns)).help_template(COMMAND_TEMPLATE)
    })
}

/// Moves the examples from the end of the footer to `{before-help}`. The manual pages keep them last.
fn move_examples_up(command: Command) -> Command {
    let footer = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let Some(start) = footer.find("Examples:\n") else { return command };
    let (others, examples) = footer.split_at(start);
    let command = command.before_help(examples.to_owned());
    match others.trim_end() {
        "" => command.after_help(None::<&str>),
        others => command.after_help(others.to_owned()),
    }
}

fn list_common_options_first(command: Command) -> Command {
    let Some((_, common)) = COMMON_OPTIONS.iter().find(|(name, _)| *name == command.get_name())
    else {
        return command;
    };
    command.mut_args(|option| {
        match common.iter().position(|name| option.get_long() == Some(name)) {
            Some(position) => option.help_heading(None::<&str>).display_order(position),
            None if option.is_positional() => option,
            None => {
                let order = option.get_display_order() + common.len();
                option.display_order(order)
            }
        }
    })
}

/// Commands can give one name to different options.
fn identify_option(option: &Arg) -> String {
    let help = option.get_long_help().or(option.get_help());
    format!("{} {}", option.get_id(), help.map(ToString::to_string).unwrap_or_default())
}

fn has_many_options(command: &Command) -> bool {
    command.get_arguments().count() > MANY_OPTIONS
}

/// Leaves the explanation of the shared and the secondary options to the manual, and refers to it.
fn summarize_options(command: Command, is_shared: &dyn Fn(&Arg) -> bool) -> Command {
    let is_long = has_many_options(&command);
    let is_summarized = |option: &Arg| {
        // A summary would drop the descriptions of the possible values.
        let has_values =
            option.get_action().takes_values() && !option.get_possible_values().is_empty();
        let is_secondary = !has_values
            && option.get_help_heading().is_some_and(|name| SECONDARY_HEADINGS.contains(&name));
        is_shared(option) || (is_long && is_secondary)
    };
    let loses_text = |option: &Arg| is_summarized(option) && option.get_long_help().is_some();
    if !command.get_arguments().any(loses_text) {
        return command;
    }
    let footer = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let reference = format!(
        "For the full description of each option, run `cpcap man {} | man -l -`.",
        command.get_name()
    );
    command
        .after_help(format!("{reference}\n\n{footer}"))
        .mut_args(|option| if is_summarized(&option) { summarize_option(option) } else { option })
}

/// Reduces the help to its first sentence, the possible values and the default.
fn summarize_option(option: Arg) -> Arg {
    let mut help = option.get_help().map(ToString::to_string).unwrap_or_default();
    if option.get_action().takes_values() {
        let values = option.get_possible_values();
        let values = values.iter().filter(|value| !value.is_hide_set());
        let names: Vec<_> = values.map(PossibleValue::get_name).collect();
        if !names.is_empty() {
            help += &format!(": {}", names.join(", "));
        }
        // A default that depends on the settings is only stated in the text.
        let text = option.get_long_help().map(ToString::to_string).unwrap_or_default();
        let stated = text.rsplit_once("[default: ").and_then(|(_, rest)| rest.strip_suffix(']'));
        let declared = option.get_default_values().first().and_then(|value| value.to_str());
        if let Some(default) = declared.or(stated) {
            help += &format!(" [default: {default}]");
        }
        return option.long_help(help).hide_possible_values(true).hide_default_value(true);
    }
    option.long_help(help)
}

fn list_commands(cli: &Command, columns: usize) -> String {
    let header = cli.get_styles().get_header();
    let literal = cli.get_styles().get_literal();
    let mut ungrouped: Vec<&str> = cli.get_subcommands().map(Command::get_name).collect();
    let name_width = ungrouped.iter().map(|name| name.len()).max().unwrap_or_default();
    ungrouped.retain(|name| !COMMAND_GROUPS.iter().any(|(_, names)| names.contains(name)));
    let mut groups: Vec<(&str, &[&str])> = COMMAND_GROUPS.to_vec();
    groups.push(("Set up", &ungrouped[..]));
    let indent = " ".repeat(name_width + 4);
    let mut list = String::new();
    for (heading, names) in groups {
        list += &format!("{header}{heading}:{header:#}\n");
        for command in names.iter().filter_map(|name| cli.find_subcommand(name)) {
            let about = command.get_about().map(ToString::to_string).unwrap_or_default();
            let mut description = String::new();
            wrap_line(&about, [&indent, &indent], "", columns, &mut description);
            let name = command.get_name();
            list +=
                &format!("  {literal}{name:name_width$}{literal:#}  {}", description.trim_start());
        }
        list.push('\n');
    }
    list
}

/// Reduces the help to one line per option and the first few examples.
fn shorten_help(command: Command) -> Command {
    let footer = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let examples = footer.lines().skip_while(|line| *line != "Examples:");
    let examples: Vec<&str> = examples.take(1 + SHORT_EXAMPLES).collect();
    let examples = examples.join("\n");
    if !has_many_options(&command) {
        return command.after_help(examples).mut_args(shorten_option);
    }
    let is_rare = |option: &Arg| option.get_long().is_some_and(|name| RARE_OPTIONS.contains(&name));
    let rare = command.get_arguments().filter(|option| is_rare(option)).filter_map(Arg::get_long);
    let names: Vec<String> = rare.map(|name| format!("--{name}")).collect();
    command.after_help(format!("Also: {}\n\n{examples}", names.join(", "))).mut_args(|option| {
        if is_rare(&option) { option.hide(true) } else { shorten_option(option) }
    })
}

/// Hides the default value, and lists as many possible values as fit on the line.
fn shorten_option(option: Arg) -> Arg {
    if !option.get_action().takes_values() {
        return option;
    }
    let mut help = option.get_help().map(ToString::to_string).unwrap_or_default();
    let mut values = option.get_possible_values();
    values.retain(|value| !value.is_hide_set());
    for (index, value) in values.iter().enumerate() {
        let separator = if index == 0 { ": " } else { ", " };
        let ellipsis = if index + 1 < values.len() { ", ..." } else { "" };
        if help.len() + separator.len() + value.get_name().len() + ellipsis.len()
            > DESCRIPTION_WIDTH
        {
            if index > 0 {
                help += ", ...";
            }
            break;
        }
        help.extend([separator, value.get_name()]);
    }
    option.help(help).hide_possible_values(true).hide_default_value(true)
}

fn wrap_footer(command: Command, columns: usize) -> Command {
    match command.get_after_help().map(ToString::to_string) {
        Some(text) => command.after_help(wrap_examples(&text, columns).into_owned()),
        None => command,
    }
}

/// Wraps long examples with shell line continuations, so that they can still be copied.
fn wrap_examples(text: &str, columns: usize) -> Cow<'_, str> {
    let is_wide = |line: &str| line.starts_with(INDENTS[0]) && display_width(line) > columns;
    if !text.lines().any(is_wide) {
        return Cow::Borrowed(text);
    }
    let mut out = String::new();
    for line in text.lines() {
        match line.strip_prefix(INDENTS[0]) {
            None => {
                out.push_str(line);
                out.push('\n');
            }
            Some(example) => match example.split_once("  ") {
                // A single word is a term, such as a shell or an exit code.
                Some((term, right)) if !term.contains(' ') => {
                    let text = right.trim_start();
                    let lead = &line[..line.len() - text.len()];
                    let hanging = " ".repeat(display_width(lead));
                    let end = if term.parse::<u8>().is_ok() { "" } else { LINE_CONTINUATION };
                    wrap_line(text, [lead, &hanging], end, columns, &mut out);
                }
                Some((left, right)) => {
                    wrap_line(left, INDENTS, LINE_CONTINUATION, columns, &mut out);
                    wrap_line(right.trim(), [INDENTS[1]; 2], "", columns, &mut out);
                }
                None => wrap_line(example, INDENTS, LINE_CONTINUATION, columns, &mut out),
            },
        }
    }
    Cow::Owned(out.trim_end().to_owned())
}

/// Appends `text` to `out`, wrapped to `columns`. All lines but the last end with `end`.
fn wrap_line(text: &str, indents: [&str; 2], end: &str, columns: usize, out: &mut String) {
    let mut line = indents[0].to_owned();
    let mut words = split_words(text).into_iter().peekable();
    let mut has_words = false;
    while let Some(word) = words.next() {
        let available = if words.peek().is_some() { columns - end.len() } else { columns };
        if has_words && display_width(&line) + 1 + display_width(word) > available {
            out.push_str(&line);
            out.push_str(end);
            out.push('\n');
            indents[1].clone_into(&mut line);
            has_words = false;
        }
        if has_words {
            line.push(' ');
        }
        line.push_str(word);
        has_words = true;
    }
    out.push_str(&line);
    out.push('\n');
}

/// Splits a command at spaces, except within quotes.
fn split_words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut quote = None;
    for (index, character) in text.char_indices() {
        match (quote, character) {
            (None, ' ') => {
                words.push(&text[start..index]);
                start = index + 1;
            }
            (None, '\'' | '"') => quote = Some(character),
            (Some(open), close) if open == close => quote = None,
            _ => {}
        }
    }
    words.push(&text[start..]);
    words
}

#[cfg(test)]
mod tests {
    use super::wrap_examples;

    #[test]
    fn wrapped_examples_remain_valid_commands() {
        let text = "Examples:\n  cpcap lint --old stored.yaml 'a b.yaml'    # Validate an update";
        assert_eq!(wrap_examples(text, 100), text);
        assert_eq!(
            wrap_examples(text, 40),
            "Examples:\n  cpcap lint --old stored.yaml \\\n      'a b.yaml'\n      # Validate an update"
        );
    }
}
