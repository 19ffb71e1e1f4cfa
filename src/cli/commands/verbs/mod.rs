//! `cpcap verbs`: which custom verbs objects need, and who gets them.

pub(in crate::cli) mod args;

use crate::analysis::landscape::pairing::{Rivals, Stored};
use crate::analysis::landscape::{Landscape, ReadFile, read};
use crate::analysis::resolution::parents::{Parents, namespaced};
use crate::base::config::{ProviderRules, Settings};
use crate::check::lint::Reading;
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliResult, Exit, Io, input_errors};
use crate::gardener::merge;
use crate::output::json;
use crate::output::views::verbs::{self as table, Needs, Subject};

use args::{VerbsArgs, VerbsFormat};

pub(in crate::cli) fn run(args: &VerbsArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        old: &args.old,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| execute(args, loaded, io))
}

fn execute(args: &VerbsArgs, loaded: &LoadedInputs<'_>, io: &mut Io<'_>) -> CliResult {
    let sources = &loaded.sources;

    let [files, old_files] = [&loaded.primary, &loaded.old].map(|inputs| read(sources, inputs));
    let [landscape, stored] = [&files, &old_files].map(|files| Landscape::new(files));
    let pairs = Stored::new(&landscape, &stored);
    let broken = input_errors::broken(&files)
        .chain(input_errors::broken(&old_files))
        .collect::<Vec<_>>();
    let objects = landscape.items.iter().filter(|item| {
        namespaced(item).is_some() && item.document.readable() && loaded.selection.includes(item)
    });
    let needs: Vec<Needs<'_>> = objects
        .map(|item| {
            let old = pairs.of(item);
            let verbs = merge::verbs(item.raw(), old.map(|old| old.raw()));
            Needs {
                item,
                file: sources.get(item.file).name(),
                update: old.is_some(),
                verbs,
            }
        })
        .collect();
    let text = if args.rbac {
        let subjects: Vec<&Subject> = args
            .users
            .iter()
            .chain(&args.groups)
            .chain(&args.service_accounts)
            .collect();
        table::rbac(&needs, &args.role_name, &subjects)?
    } else {
        match args.format {
            VerbsFormat::Table => io.page(
                table::document(&needs),
                args.display.quiet,
                args.display.color,
            ),
            VerbsFormat::Json => json::text(&table::json(&needs))?,
        }
    };
    io.stdout.write_all(text.as_bytes())?;
    io.stdout.flush()?;
    let texts: Vec<&ReadFile<'_>> = files.iter().chain(&old_files).collect();
    let (parents, settings) = (
        Parents::new(&landscape, &stored, &ProviderRules::default()),
        Settings::at(io.now),
    );
    let reading = Reading {
        files: &texts,
        landscapes: &[&landscape, &stored],
        parents: &parents,
        settings: &settings,
    };
    input_errors::of_files(reading, sources, Some(&broken), false, io);
    let rivals: Vec<Rivals> = pairs.ambiguous.iter().map(Rivals::new).collect();
    let ambiguous = input_errors::of_rivals(&rivals, sources, io);
    if needs.is_empty() && loaded.failures.is_empty() && broken.is_empty() {
        input_errors::of_nothing(&landscape, io);
    } else if args.rbac && !needs.is_empty() && text.is_empty() {
        io.complain("the objects need no custom verb: there is nothing to grant");
    }
    Ok(if ambiguous || !broken.is_empty() || needs.is_empty() {
        Exit::Failure
    } else {
        Exit::Success
    })
}
