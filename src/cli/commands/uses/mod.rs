//! `cpcap uses`: who uses what of the profiles among the inputs.

pub(crate) mod args;

use std::io;

use crate::analysis::landscape::Item;
use crate::analysis::messages;
use crate::analysis::resolution::references::shoots_near;
use crate::analysis::resolution::usable::first_unread;
use crate::analysis::uses::{ProfileUses, Uses};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Preview;
use crate::base::model::path::FieldPath;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliResult, Exit, Io};
use crate::output::views::uses::{self, View};

use args::{UsesArgs, UsesFormat};

pub(in crate::cli) fn run(args: &UsesArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        now: args.clock.now,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Uses,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| execute(args, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &UsesArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let mut uses = snapshot.uses(loaded.settings.now);
    for profile in &mut uses.profiles {
        profile.asked &= loaded.selection.includes(profile.item);
    }
    let items = snapshot.objects();
    let is_clear = report_ambiguities(&uses, snapshot, problems, io);
    problems.report_invalid_references(snapshot);
    // An unparsable Shoot is already reported as an input problem.
    for item in items
        .iter()
        .filter(|item| item.document.readable() || item.body.profile().is_some())
    {
        if let Some(path) = first_unread(item) {
            problems.report(&Uncertainty::UnreadableField(item, path));
        }
    }
    let asked = uses.profiles.iter().any(|profile| profile.asked);
    if items.iter().any(|item| first_unread(item).is_some()) {
        leave_out_unread(&mut uses, snapshot);
    }
    let found = uses.profiles.iter().any(|profile| profile.asked);
    if found {
        print(
            args,
            View {
                uses: &uses,
                sources,
                filter: args.filter(),
                expand: args.expand,
            },
            io,
        )?;
    } else if loaded.failures.is_empty() && !asked {
        io.complain(
            "the inputs have no CloudProfile and no NamespacedCloudProfile; name one, or a \
             directory with some",
        );
    }
    Ok(if found && is_clear {
        Exit::Success
    } else {
        Exit::Failure
    })
}

/// Reports users that may belong to a different profile with the same name. Returns `false` if all
/// Shoots of a selected profile are nearer to such a profile.
fn report_ambiguities(
    uses: &Uses<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> bool {
    let asked = || uses.profiles.iter().filter(|of| of.asked);
    let is_shown = |item: &Item<'_>| {
        asked().any(|of| {
            let mut all = std::iter::once(of.item).chain(of.children.iter().copied());
            all.any(|known| known.standing() == item.standing())
        })
    };
    for tie in snapshot
        .ties()
        .all
        .iter()
        .filter(|tie| tie.concerns(is_shown))
    {
        problems.report(&Uncertainty::AmbiguousProfile(tie));
    }
    // Where nobody asked about the nearer profile, its Shoots may be meant.
    let has_them =
        |of: &ProfileUses<'_>| !of.asked && of.shoots.iter().any(|of| of.through.is_none());
    let are_elsewhere = |of: &&ProfileUses<'_>| {
        let mut others = uses.profiles.iter().filter(|other| has_them(other));
        others.any(|other| other.item.key() == of.item.key())
            && shoots_near(of.item, snapshot.objects(), snapshot.sources)
                .next()
                .is_none()
    };
    let doubts: Vec<String> = asked()
        .filter(are_elsewhere)
        .map(|profile| messages::elsewhere(profile.item))
        .collect();
    doubts.iter().for_each(|why| io.complain(why));
    doubts.is_empty()
}

/// Leaves out what only texts that cpcap read in full say.
fn leave_out_unread<'a>(uses: &mut Uses<'a>, snapshot: &Snapshot<'a>) {
    for profile in &mut uses.profiles {
        let item = profile.item;
        let parent = snapshot.candidates(item);
        // What a profile lacks, and what nobody uses of it, only the whole profile says.
        profile.asked &= std::iter::once(item)
            .chain(parent)
            .all(|item| first_unread(item).is_none());
    }
    // A reference that cpcap could not read may well lead to a profile of the files.
    uses.dangling.retain(|of| {
        let reference = ["spec.parent", "spec.cloudProfile", "spec.cloudProfileName"];
        !of.name.is_empty() || !of.item.unread.hides_any(reference.map(FieldPath::from))
    });
}

fn print(args: &UsesArgs, view: View<'_>, io: &mut Io<'_>) -> io::Result<()> {
    let text = match args.format {
        UsesFormat::Table => io.page(view.text(), args.display.quiet, args.display.color),
        UsesFormat::Markdown => view.markdown().quiet(args.display.quiet).markdown(),
        UsesFormat::Csv => uses::csv(view),
        UsesFormat::Json => return io.json(&uses::json(view)),
    };
    io.stdout.write_all(text.as_bytes())
}
