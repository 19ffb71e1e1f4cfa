//! `cpcap rules`: lists the lint rules.

pub(in crate::cli) mod args;

use cpcap_host::{CliResult, Exit, Io};
use cpcap_linter::rules::{self, Rule};
use cpcap_output::TerminalOptions;
use cpcap_output::views;

use args::{RulesArgs, RulesFormat};

pub(in crate::cli) fn run(args: &RulesArgs, io: &mut Io<'_>) -> CliResult {
    let wanted = |rule: &&'static Rule| {
        args.rules.is_empty()
            || args.rules.iter().any(|selector| {
                cpcap_base::config::selector_specificity(selector, rule.name).is_some()
            })
    };
    let rules: Vec<&'static Rule> = rules::all().filter(wanted).collect();
    let color = io.color(io.stdout_terminal, args.display.color);
    let text = match args.format {
        RulesFormat::Table if args.display.quiet => views::rules::names(&rules),
        RulesFormat::Table => views::rules::render_table(&rules)
            .text(TerminalOptions { width: io.width.unwrap_or(140), color }),
        RulesFormat::Markdown => views::rules::markdown(&rules),
        RulesFormat::Json => {
            io.print_json(&views::rules::json(&rules))?;
            return Ok(Exit::Success);
        }
    };
    io.stdout.write_all(text.as_bytes())?;
    Ok(Exit::Success)
}
