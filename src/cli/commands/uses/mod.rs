//! `cpcap uses`: who uses what of the profiles among the inputs.

pub(crate) mod args;

use std::io;

use crate::analysis::landscape::{Item, Landscape, read};
use crate::analysis::messages;
use crate::analysis::resolution::parents::{Parents, namespaced};
use crate::analysis::resolution::references::shoots_near;
use crate::analysis::resolution::tied::Ties;
use crate::analysis::resolution::usable::first_unread;
use crate::analysis::uses::{ProfileUses, Uses, collect_in_full};
use crate::base::config::ProviderRules;
use crate::base::model::path::FieldPath;
use crate::base::source::Sources;
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliResult, Exit, Io, input_errors};
use crate::output::views::uses::{self, View};

use args::{UsesArgs, UsesFormat};

pub(in crate::cli) fn run(args: &UsesArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        now: args.clock.now,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| execute(args, loaded, io))
}

fn execute(args: &UsesArgs, loaded: &LoadedInputs<'_>, io: &mut Io<'_>) -> CliResult {
    let sources = &loaded.sources;

    let [files, context_files] =
        [&loaded.primary, &loaded.context].map(|inputs| read(sources, inputs));
    let (landscape, context) = (Landscape::new(&files), Landscape::new(&context_files));
    let mut uses = collect_in_full(&landscape, &context, sources, loaded.settings.now);
    for profile in &mut uses.profiles {
        profile.asked &= loaded.selection.includes(profile.item);
    }
    uses.mark_strays(sources);
    let what = "cpcap cannot read all of this document, so its uses may be missing";
    let texts: Vec<_> = files.iter().chain(&context_files).collect();
    input_errors::of_broken(&texts, what, sources, io);
    let lost = input_errors::of_lost(&texts, sources, io);
    let unclear = input_errors::of_unclear(&texts, sources, io);
    input_errors::of_unknown(&texts, sources, io);
    let items: Vec<&Item<'_>> = landscape.items.iter().chain(&context.items).collect();
    let ties = Ties::new(&landscape, &context, sources);
    let is_clear = tell_doubts(&uses, &ties, &items, sources, io);
    input_errors::of_references(items.iter().copied(), io);
    // Another message reports Shoots that cpcap cannot read at all.
    let is_told = |item: &&Item<'_>| item.document.readable() || item.body.profile().is_some();
    items
        .iter()
        .copied()
        .filter(is_told)
        .filter_map(input_errors::of_unread_object)
        .for_each(|why| io.complain(&why));
    let asked = uses.profiles.iter().any(|profile| profile.asked);
    if items.iter().any(|item| first_unread(item).is_some()) {
        leave_out_unread(&mut uses, [&landscape, &context], sources);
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
    Ok(if found && !lost && !unclear && is_clear {
        Exit::Success
    } else {
        Exit::Failure
    })
}

/// Says which users of the profiles that were asked for may mean others. Gives back whether there are
/// none.
fn tell_doubts(
    uses: &Uses<'_>,
    ties: &Ties<'_>,
    items: &[&Item<'_>],
    sources: &Sources,
    io: &mut Io<'_>,
) -> bool {
    let asked = || uses.profiles.iter().filter(|of| of.asked);
    let is_shown = |item: &Item<'_>| {
        asked().any(|of| {
            let mut all = std::iter::once(of.item).chain(of.children.iter().copied());
            all.any(|known| known.standing() == item.standing())
        })
    };
    let of_ties = ties.all.iter().filter(|tie| tie.concerns(is_shown));
    let mut doubts: Vec<String> = of_ties.map(|tie| messages::tied(tie, sources)).collect();
    // Where nobody asked about the nearer profile, its Shoots may be meant.
    let has_them =
        |of: &ProfileUses<'_>| !of.asked && of.shoots.iter().any(|of| of.through.is_none());
    let are_elsewhere = |of: &&ProfileUses<'_>| {
        let mut others = uses.profiles.iter().filter(|other| has_them(other));
        others.any(|other| other.item.key() == of.item.key())
            && shoots_near(of.item, items, sources).next().is_none()
    };
    doubts.extend(
        asked()
            .filter(are_elsewhere)
            .map(|of| messages::elsewhere(of.item)),
    );
    doubts.iter().for_each(|why| io.complain(why));
    doubts.is_empty()
}

/// Leaves out what only texts that cpcap read in full say.
fn leave_out_unread<'a>(
    uses: &mut Uses<'a>,
    [landscape, context]: [&'a Landscape<'a>; 2],
    sources: &'a Sources,
) {
    let parents = Parents::new(landscape, context, &ProviderRules::default());
    for profile in &mut uses.profiles {
        let item = profile.item;
        let parent = namespaced(item).and_then(|child| parents.find(item, child, sources));
        // What a profile lacks, and what nobody uses of it, only the whole profile says.
        profile.asked &= std::iter::once(item)
            .chain(parent.map(|found| found.parent.item))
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
