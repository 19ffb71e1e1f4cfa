//! `cpcap uses`: shows which objects use each entry of a profile.

pub(crate) mod args;

use std::io;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::effective_profile::first_unreadable_field;
use crate::analysis::resolution::references::shoots_near;
use crate::analysis::uses::{ProfileUses, UsageIndex};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Preview;
use crate::base::model::path::FieldPath;
use crate::cli::problems::{AnalysisCommand, ProblemReporter};
use crate::host::{CliResult, Exit, Io, memory};
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::output::views::uses::{self, UsesView};

use args::{UsesArgs, UsesFormat};

pub(in crate::cli) fn run(args: &UsesArgs, io: &mut Io<'_>) -> CliResult {
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: &args.profile.profiles,
        with: &args.context.with,
        now: args.clock.now,
        per_landscape: args.format == Default::default(),
        memory_factor: memory::INDEX_FACTOR,
        subject: CommandSubject::Profiles,
        notes_missing_export: args.format == Default::default() && io.are_directories(&args.paths),
        reports_coverage: !args.display.quiet,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Uses, Preview::default());
    args.shoots.run(command, &request, io, |loaded, snapshot, problems, io| {
        show_uses(args, loaded, snapshot, problems, io)
    })
}

fn show_uses(
    args: &UsesArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let mut uses = snapshot.uses(loaded.settings.now);
    uses.mark_maintenance_targets(snapshot, loaded.settings.now);
    for profile in &mut uses.profiles {
        profile.asked &= loaded.selection.includes(profile.item);
    }
    if args.shoots.is_set() {
        keep_shoot_usage(&mut uses);
    }
    let items = snapshot.objects();
    let is_unambiguous = report_ambiguities(&uses, snapshot, problems, io);
    problems.report_invalid_references(snapshot);
    // An unparsable Shoot is already reported as an input problem.
    for item in
        items.iter().filter(|item| item.document.readable() || item.body.profile().is_some())
    {
        if let Some(path) = first_unreadable_field(item) {
            problems.report(&Uncertainty::UnreadableField(item, path));
        }
    }
    let has_selection = uses.profiles.iter().any(|profile| profile.asked);
    if items.iter().any(|item| first_unreadable_field(item).is_some()) {
        drop_incomplete_results(&mut uses, snapshot);
    }
    let has_results = uses.profiles.iter().any(|profile| profile.asked);
    if has_results {
        print_uses(
            args,
            UsesView { uses: &uses, sources, filter: args.filter(), expand: args.expand },
            io,
        )?;
    } else if loaded.failures.is_empty() && !has_selection {
        io.complain(if args.shoots.is_set() {
            "the input has no profile that the selected Shoots use"
        } else {
            "the input has no CloudProfile or NamespacedCloudProfile"
        });
    }
    Ok(if has_results && is_unambiguous { Exit::Success } else { Exit::Failure })
}

/// Hides the profiles that no Shoot uses, and the entries that only other profiles refer to.
fn keep_shoot_usage(uses: &mut UsageIndex<'_>) {
    for profile in &mut uses.profiles {
        profile.asked &= !profile.shoots.is_empty();
        for entry in &mut profile.entries {
            entry.users.retain(|user| user.item.body.profile().is_none());
        }
    }
}

/// Reports users that may belong to a different profile with the same name. Returns `false` if all
/// Shoots of a selected profile are nearer to such a profile.
fn report_ambiguities(
    uses: &UsageIndex<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> bool {
    let selected = || uses.profiles.iter().filter(|profile| profile.asked);
    let is_shown = |item: &DecodedObject<'_>| {
        selected().any(|profile| {
            let mut objects = std::iter::once(profile.item).chain(profile.children.iter().copied());
            objects.any(|object| object.object_id() == item.object_id())
        })
    };
    for tie in snapshot.ties().all.iter().filter(|tie| tie.concerns(is_shown)) {
        problems.report(&Uncertainty::AmbiguousProfile(tie));
    }
    // If the nearer profile is only context, the user probably expects its Shoots to be counted.
    let is_context_with_shoots = |profile: &ProfileUses<'_>| {
        !profile.asked && profile.shoots.iter().any(|shoot| shoot.through.is_none())
    };
    let is_shadowed = |profile: &&ProfileUses<'_>| {
        let mut others = uses.profiles.iter().filter(|other| is_context_with_shoots(other));
        others.any(|other| other.item.key() == profile.item.key())
            && shoots_near(profile.item, snapshot.objects(), snapshot.sources).next().is_none()
    };
    let warnings: Vec<String> = selected()
        .filter(is_shadowed)
        .map(|profile| messages::describe_shadowed_profile(profile.item))
        .collect();
    warnings.iter().for_each(|warning| io.complain(warning));
    warnings.is_empty()
}

/// Removes the results that depend on unreadable fields.
fn drop_incomplete_results<'a>(uses: &mut UsageIndex<'a>, snapshot: &Snapshot<'a>) {
    for profile in &mut uses.profiles {
        let item = profile.item;
        let parent = snapshot.candidates(item);
        // Missing and unused entries can only be determined from the complete profile.
        profile.asked &=
            std::iter::once(item).chain(parent).all(|item| first_unreadable_field(item).is_none());
    }
    // An unreadable reference is not necessarily dangling.
    uses.dangling.retain(|user| {
        let reference = ["spec.parent", "spec.cloudProfile", "spec.cloudProfileName"];
        !user.name.is_empty() || !user.item.unread.hides_any(reference.map(FieldPath::from))
    });
}

fn print_uses(args: &UsesArgs, view: UsesView<'_>, io: &mut Io<'_>) -> io::Result<()> {
    let text = match args.format {
        UsesFormat::Table => io.render(view.text(), args.display.quiet, args.display.color),
        UsesFormat::Markdown => {
            view.markdown().in_landscape(view.sources).quiet(args.display.quiet).markdown()
        }
        UsesFormat::Csv => uses::csv(view),
        UsesFormat::Json => return io.print_json(&uses::json(view)),
    };
    io.stdout.write_all(text.as_bytes())
}
