//! `cpcap migrate`: which texts are migrated, and where to they go.

pub(in crate::cli) mod args;

use std::collections::BTreeSet;

use crate::cli::fixes::Change;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliError, CliResult, Exit, Io, fixes};
use crate::ops::migrate::{Plan, Request, Step, Suggested, Texts, plan};
use crate::output::views::migrate as table;

use args::{MigrateArgs, MigrateFormat};

pub(in crate::cli) fn run(args: &MigrateArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| execute(args, loaded, io))
}

fn execute(args: &MigrateArgs, loaded: &LoadedInputs<'_>, io: &mut Io<'_>) -> CliResult {
    loaded.selection.require_whole_files()?;
    let sources = &loaded.sources;
    let (inputs, context, settings) = (&loaded.primary, &loaded.context, &loaded.settings);

    // A NamespacedCloudProfile that cannot be read may need more of the vocabulary.
    let broken = check_before_editing(AnalysisCommand::Migrate, loaded, io);
    let texts = Texts {
        sources,
        inputs,
        context,
    };
    let request = Request {
        axes: &args.capability,
        given: &args.set,
        suggested: match &args.suggested {
            None => Suggested::Nothing,
            Some(names) if names.is_empty() => Suggested::All,
            Some(names) => Suggested::Named(names),
        },
        drop_legacy: args.drop_legacy,
        stage: args.stage.map(Step::from),
        force: args.force,
    };
    let plan = plan(texts, request, settings).map_err(CliError::operation)?;
    let name = |input: usize| {
        inputs
            .get(input)
            .map_or("", |input| sources.get(input.file).name())
    };
    for (input, refusal) in &plan.refused {
        io.complain(&format!("{}: {}", name(*input), refusal.why));
        refusal
            .details
            .iter()
            .for_each(|line| io.complain(&format!("  {line}")));
    }
    let failed = !plan.refused.is_empty() || broken || !loaded.failures.is_empty();
    if plan.profiles.is_empty() && !failed {
        io.complain("the inputs have no CloudProfile and no NamespacedCloudProfile");
    }
    if plan.profiles.is_empty() && args.format != MigrateFormat::Json {
        return Ok(Exit::Failure);
    }
    let holds = plan.holds();
    for of in plan
        .profiles
        .iter()
        .filter(|of| !args.display.quiet || !of.holds())
    {
        io.complain(&format!("{}: {}", name(of.input), of.title));
        table::lines(of)
            .iter()
            .for_each(|line| io.complain(&format!("  {line}")));
    }
    if let Some(pools) = &plan.pools {
        let lines = if args.display.quiet && pools.holds() {
            // What the proof does not cover is no part of a success.
            table::unjudged_line(pools).into_iter().collect()
        } else {
            table::pool_lines(pools)
        };
        lines.iter().for_each(|line| io.complain(line));
    }
    if args.format == MigrateFormat::Json {
        io.json(&table::json(&plan, name))?;
    } else if !holds && !args.force {
        io.complain("cpcap writes nothing, because the proof fails; --force writes it anyway");
    } else {
        hand_out(args, &plan, loaded, io)?;
    }
    Ok(match (failed || plan.profiles.is_empty(), holds) {
        (true, _) => Exit::Failure,
        (false, false) => Exit::Findings,
        (false, true) => Exit::Success,
    })
}

/// Prints or writes the texts.
fn hand_out(
    args: &MigrateArgs,
    plan: &Plan,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> CliResult<()> {
    let (inputs, sources, stdin) = (&loaded.primary, &loaded.sources, loaded.stdin);
    let inputs_with: BTreeSet<usize> = plan.profiles.iter().map(|of| of.input).collect();
    let texts: Vec<(usize, &str)> = inputs_with
        .into_iter()
        .filter_map(|input| Some((input, plan.texts.get(input)?.as_str())))
        .collect();
    let source = |file: usize| inputs.get(file).map(|input| sources.get(input.file));
    if !args.edit.diff && !args.edit.write {
        let [(_, text)] = texts[..] else {
            return Err(CliError::Input(format!(
                "there are {} files with profiles; show the changes with --diff, or make \
                 them with --write",
                texts.len()
            )));
        };
        return Ok(io.stdout.write_all(text.as_bytes())?);
    }

    let show = args
        .edit
        .diff
        .then(|| io.color(io.stdout_terminal, args.display.color));
    for (file, text) in texts {
        let Some(source) = source(file).filter(|source| source.text() != text) else {
            continue;
        };
        let is_stdin = inputs.get(file).map(|input| input.file) == stdin;
        let change = Change::new(source, text, is_stdin);
        // A summary names all files.
        fixes::hand_out(&change, show, true, io)?;
    }
    Ok(())
}
