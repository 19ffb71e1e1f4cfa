//! `cpcap uses`: shows which objects use each entry of a profile.

pub(crate) mod args;

use std::collections::HashSet;
use std::io;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::pool_images::PoolImages;
use cpcap_analysis::pool_images::filter::{PoolFilter, PoolSelection};
use cpcap_analysis::resolution::effective_profile::first_unreadable_field;
use cpcap_analysis::resolution::references::shoots_near;
use cpcap_analysis::uses::{ProfileUses, UsageIndex};
use cpcap_analysis::{Snapshot, Uncertainty, messages};
use cpcap_base::config::Preview;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::{CliError, CliResult, Exit, Io, memory};
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_output::views::uses::{self, UsesView};

use crate::cli::problems::{AnalysisCommand, ProblemReporter};

use args::{UsesArgs, UsesFormat};

/// A warning names about this many pools.
const NAMED_POOLS: usize = 5;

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
        needs_users: true,
        notes_missing_export: args.format == Default::default() && io.are_directories(&args.paths),
        reports_coverage: !args.display.quiet,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Uses, Preview::default());
    let parse = |text| NamePattern::new(text).map(|pattern| (text, pattern));
    let provider_image = args.provider_image.as_deref().map(parse).transpose();
    let provider_image = provider_image.map_err(|error| CliError::usage(error.to_string()))?;
    let filter = PoolFilter { flavors: &args.flavor, provider_image };
    // One landscape may lack what another has, so only a name that all of them lack is an error.
    let mut unknown_name = None;
    let mut is_known = false;
    let exit = args.shoots.run(command, &request, io, |loaded, snapshot, problems, io| {
        let Some(message) = filter.find_unknown_name(snapshot) else {
            is_known = true;
            return show_uses(args, &filter, loaded, snapshot, problems, io);
        };
        if let Some(landscape) = loaded.landscape() {
            io.complain(&format!("note: in landscape `{landscape}`, {message}"));
        }
        unknown_name = Some(message);
        Ok(Exit::Success)
    })?;
    unknown_name.filter(|_| !is_known).map_or(Ok(exit), |message| Err(CliError::input(message)))
}

fn show_uses(
    args: &UsesArgs,
    filter: &PoolFilter<'_>,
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
        let now = loaded.settings.now;
        let (images, searched_pools) = if filter.is_empty() {
            (PoolImages::new(snapshot, &list_shoots(&uses), now), None)
        } else {
            let selection = filter.apply(&mut uses, snapshot, now);
            warn_about_undecided(&selection, args.expand, io);
            (selection.images, Some(selection.searched))
        };
        let view = UsesView {
            uses: &uses,
            sources,
            filter: args.filter(),
            expand: args.expand,
            images: Some(&images),
            searched_pools,
        };
        print_uses(args, view, io)?;
    } else if loaded.failures.is_empty() && !has_selection {
        io.complain(if args.shoots.is_set() {
            "the input has no profile that the selected Shoots use"
        } else {
            "the input has no CloudProfile or NamespacedCloudProfile"
        });
    }
    let may_miss_users = args.unused && !sources.gaps.is_empty();
    if may_miss_users {
        io.complain("these entries may be in use, because an input was not read");
    }
    Ok(if has_results && is_unambiguous && !may_miss_users { Exit::Success } else { Exit::Failure })
}

/// Lists the Shoots whose pools use an entry of a selected profile.
fn list_shoots<'a>(uses: &UsageIndex<'a>) -> Vec<&'a DecodedObject<'a>> {
    let entries =
        uses.profiles.iter().filter(|profile| profile.asked).flat_map(|profile| &profile.entries);
    let users = entries.flat_map(|entry| &entry.users);
    let mut seen = HashSet::new();
    users
        .map(|user| user.item)
        .filter(|item| item.is_shoot() && seen.insert(item.object_id()))
        .collect()
}

fn warn_about_undecided(pools: &PoolSelection<'_>, expand: bool, io: &mut Io<'_>) {
    let reasons = [
        (&pools.unknown, "their image is not known"),
        (
            &pools.maintained,
            "maintenance has probably updated them; pass --live or --stored to be sure",
        ),
    ];
    for (names, reason) in reasons.into_iter().filter(|(names, _)| !names.is_empty()) {
        let limit = if expand { names.len() } else { NAMED_POOLS };
        let names = messages::join_truncated(names, NAMED_POOLS, limit);
        io.complain(&format!("warning: {names} may match too, because {reason}"));
    }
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
    if view.searched_pools.is_some() && matches!(args.format, UsesFormat::Csv | UsesFormat::Json) {
        io.complain(&format!("note: {}", uses::EARLIER_FLAVORS));
    }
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
