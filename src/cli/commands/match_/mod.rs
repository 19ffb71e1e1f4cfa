//! `cpcap match`: from names and profiles to an answer on a stream.

pub(in crate::cli) mod args;
mod profiles;

use std::collections::BTreeSet;
use std::io;

use crate::analysis::landscape::{Body, Item, Landscape};
use crate::analysis::messages::artifacts;
use crate::analysis::resolution::parents::Parents;
use crate::analysis::resolution::provided;
use crate::analysis::resolution::usable::{ARTIFACTS, Usable, unsettled};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Settings;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Sources};
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::values::When;
use crate::cli::{CliError, CliResult, Exit, Io, input_errors, values};
use crate::gardener::capability::Demand;
use crate::gardener::matching::{Matcher, Missing, Named, Query, Thing};
use crate::gardener::provider::lookup::Catalog;
use crate::output::views::match_::{self as table, Asking, Columns, Look, ProfileView};

use args::{MatchArgs, MatchFormat};

/// The parts of a profile that decide what fits what.
const MATCHED: &[&str] = &[
    "spec.machineCapabilities",
    "spec.machineImages",
    "spec.machineTypes",
];

/// Maximum number of names listed where none is near.
const LISTED_NAMES: usize = 6;

pub(in crate::cli) fn run(args: &MatchArgs, io: &mut Io<'_>) -> CliResult {
    let chosen = profiles::chosen(args, io);
    let demand = match demand(args) {
        Ok(demand) => demand.filter(|_| !args.bastion),
        Err(flag) => {
            return Err(CliError::usage(format!(
                "{flag} asks for a worker capability, which Gardener does not have yet; add \
                 --preview worker-capabilities"
            )));
        }
    };
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, chosen.paths())
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Match,
            loaded,
            args.preview.chosen(),
            io,
            |snapshot, problems, io| execute(args, &chosen, demand, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &MatchArgs,
    chosen: &profiles::Chosen,
    demand: Option<Demand>,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let (sources, parents, preview) = (snapshot.sources, snapshot.parents(), args.preview.chosen());
    let mut found = select_profiles(args, chosen, loaded, snapshot, problems, io)?;
    if found.is_empty() {
        return Ok(Exit::Failure);
    }
    for profile in &found {
        if let Some(path) = artifacts::unread(profile) {
            io.complain(&format!(
                "{}: cpcap could not read {path}, so the answer leaves out artifacts",
                profile.name()
            ));
        }
    }
    found.iter_mut().for_each(|profile| profile.add(preview));
    let matchers: Vec<Matcher<'_, '_>> = found
        .iter()
        .map(|profile| Matcher::new(&profile.profile).asked_by(demand))
        .collect();
    let query = Query {
        machine_types: args.machine_types.clone(),
        images: args.images.clone(),
        versions: args.versions.clone(),
    };
    let look_up = |matcher| {
        if args.bastion {
            Named::default()
        } else {
            query.look_up(matcher)
        }
    };
    let named: Vec<Named> = matchers.iter().map(look_up).collect();
    let missing = missing(&named);
    if !missing.is_empty() {
        for missing in &missing {
            io.complain(&unknown(missing, &query, &matchers));
        }
        return Ok(Exit::Failure);
    }
    let now = loaded.settings.now;
    let catalogs: Vec<Option<Catalog<'_, '_>>> = found
        .iter()
        .map(|profile| {
            let catalog = profile.catalog()?;
            Some(match demand {
                _ if args.bastion => catalog.for_bastion(),
                Some(demand) => catalog.for_worker(demand),
                None => catalog,
            })
        })
        .collect();
    let regions: Vec<Vec<&str>> = found
        .iter()
        .map(|profile| asked_regions(&args.regions, profile))
        .collect();
    if let Some(unknown) = args
        .regions
        .iter()
        .find(|region| !regions.iter().flatten().any(|known| known == region))
    {
        return Err(CliError::input(unknown_region(unknown, &found)));
    }
    let written: Vec<CloudProfile<'_>> = found
        .iter()
        .map(|profile| profile.written(parents, sources))
        .collect();
    let mut views = Vec::new();
    for (((named, matcher), (profile, written)), (catalog, regions)) in named
        .into_iter()
        .zip(&matchers)
        .zip(found.iter().zip(&written))
        .zip(catalogs.iter().zip(&regions))
    {
        // Profiles that have nothing of the question are left out.
        if !named.missing.is_empty() {
            continue;
        }
        let asking = Asking {
            asked: query.asked(),
            version: query.version(),
            regions,
            in_regions: !args.regions.is_empty(),
            bastion: args.bastion,
            now,
        };
        let about = (matcher, catalog.as_ref());
        let file = sources.get(profile.item.file).name();
        let profile = (profile, written);
        views.push(ProfileView::new(profile, about, named, asking, file));
    }
    print(args, &query, &views, found.len() > 1, io)?;
    Ok(if views.iter().any(ProfileView::any_fits) {
        Exit::Success
    } else {
        Exit::Findings
    })
}

/// The first part of a profile that decides the question, and that cpcap could not read.
fn undecided<'a>(
    profile: &Usable<'a>,
    args: &MatchArgs,
    parents: &Parents<'a>,
    sources: &Sources,
) -> Option<(&'a Item<'a>, FieldPath)> {
    let of = |item: &'a Item<'a>| {
        let provided = parents.provided(item, sources);
        let unread = provided::unread(item, provided.as_ref());
        Some((item, unsettled(item, &unread, MATCHED)?))
    };
    // Where nothing is told of artifacts, the regions still say where machine types are.
    let in_regions = || {
        let by_artifact = artifacts::unread(profile).is_some();
        profile.unsettled(if by_artifact {
            ARTIFACTS
        } else {
            &["spec.regions"]
        })
    };
    std::iter::once(profile.item)
        .chain(profile.parent)
        .find_map(of)
        .or_else(|| {
            (args.bastion || !args.regions.is_empty())
                .then(in_regions)
                .flatten()
        })
        .or_else(|| {
            args.bastion
                .then(|| profile.unsettled(&["spec.bastion"]))
                .flatten()
        })
}

/// The demand of the worker pool; none without the preview.
///
/// # Errors
/// The flag that needs the preview.
fn demand(args: &MatchArgs) -> Result<Option<Demand>, &'static str> {
    let asked = [
        (args.secure_boot, "--secure-boot"),
        (args.in_place, "--in-place"),
        (args.gpu.is_some(), "--gpu"),
    ];
    if args.preview.chosen().worker_capabilities {
        let gpu = args.gpu.as_deref().map(Demand::gpu);
        return Ok(Some(Demand {
            secure_boot: args.secure_boot,
            in_place: args.in_place,
            gpu,
            trusted_launch: false,
        }));
    }
    asked
        .into_iter()
        .find(|(given, _)| *given)
        .map_or(Ok(None), |(_, flag)| Err(flag))
}

fn print(
    args: &MatchArgs,
    query: &Query,
    views: &[ProfileView<'_, '_, '_>],
    several: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let look = Look {
        color: io.color(io.stdout_terminal, args.display.color),
        width: io.columns(),
        expand: args.expand,
        explain: args.explain,
    };
    let text = match args.format {
        MatchFormat::Human if args.display.quiet => table::quiet(
            views,
            Columns {
                profile: several,
                machine_type: !query.names_one_machine_type(),
            },
        ),
        MatchFormat::Human => io.page(table::text(views, look), false, args.display.color),
        MatchFormat::Json => {
            let now = When::or_now(args.clock.now, io.now);
            return io.json(&table::json(views, now, look));
        }
    };
    io.stdout.write_all(text.as_bytes())
}

/// The regions of a profile that were asked for, each once.
fn asked_regions<'p>(asked: &[String], profile: &'p Usable<'_>) -> Vec<&'p str> {
    let mut regions = profile.regions();
    regions.retain(|region| asked.is_empty() || asked.iter().any(|name| name == region));
    regions
}

fn unknown_region(region: &str, profiles: &[Usable<'_>]) -> String {
    let mut names: Vec<&str> = profiles
        .iter()
        .flat_map(|profile| profile.profile.regions.iter().map(|region| *region.name))
        .collect();
    names.sort_unstable();
    names.dedup();
    match values::near(region, names.iter().copied()) {
        Some(near) => format!("there is no region `{region}`; did you mean `{near}`?"),
        None if names.is_empty() => format!("there is no region `{region}`; the profile has none"),
        None if names.len() <= LISTED_NAMES => format!(
            "there is no region `{region}`; there is {}",
            names.join(", ")
        ),
        None => {
            let shown = LISTED_NAMES / 2;
            format!(
                "there is no region `{region}`; there is {} … and {} more",
                names[..shown].join(", "),
                names.len() - shown
            )
        }
    }
}

fn missing(named: &[Named]) -> BTreeSet<Missing> {
    let mut sets = named.iter().map(|named| named.missing.clone());
    let first = sets.next().unwrap_or_default();
    sets.fold(first, |all, next| {
        all.intersection(&next).cloned().collect()
    })
}

fn unknown(missing: &Missing, query: &Query, matchers: &[Matcher<'_, '_>]) -> String {
    let Missing { what, text } = missing;
    let thing = match what {
        Thing::MachineType => "machine type",
        Thing::Image => "image",
        Thing::Version => "version",
    };
    let mut names: Vec<&str> = Vec::new();
    for matcher in matchers {
        let of_image = |version: &&crate::gardener::matching::Version<'_, '_>| {
            query.images.is_empty()
                || query
                    .images
                    .iter()
                    .any(|image| image.matches(&version.image.name))
        };
        let all = match what {
            Thing::MachineType | Thing::Image => matcher.names(*what),
            Thing::Version => matcher
                .versions()
                .iter()
                .filter(of_image)
                .map(|version| *version.version.version())
                .collect(),
        };
        names.extend(all);
    }
    let mut seen = BTreeSet::new();
    names.retain(|name| seen.insert(*name));
    let lead = if text.contains(['*', '?', '[']) {
        format!("no {thing} matches `{text}`")
    } else {
        format!("there is no {thing} `{text}`")
    };
    match values::near(text, names.iter().copied()) {
        Some(near) => format!("{lead}; did you mean `{near}`?"),
        None if names.is_empty() => format!("{lead}; there are none"),
        None if names.len() <= LISTED_NAMES => format!("{lead}; there is {}", names.join(", ")),
        None => format!(
            "{lead}; there is {} … and {} more",
            names[..LISTED_NAMES / 2].join(", "),
            names.len() - LISTED_NAMES / 2
        ),
    }
}

/// Selects the profiles to query, and reports those that cannot be queried.
fn select_profiles<'a>(
    args: &MatchArgs,
    chosen: &profiles::Chosen,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult<Vec<Usable<'a>>> {
    let (sources, parents) = (snapshot.sources, snapshot.parents());
    let settings = Settings {
        preview: args.preview.chosen(),
        ..Settings::at(io.now)
    };
    let decoded = (snapshot, Landscape::empty());
    let picked = chosen.pick(snapshot.input, parents, sources, &loaded.selection);
    let is_cloud_profile = |item: &Item<'_>| matches!(item.body, Body::CloudProfile(_));
    if picked.is_err() && !snapshot.input.items.iter().any(is_cloud_profile) {
        problems.explained_files =
            input_errors::print_decoding_errors(decoded, &settings, None, false, io);
    }
    let (mut found, orphans) = picked?;
    for orphan in orphans {
        problems.report(&Uncertainty::MissingProfile(orphan.item));
    }
    let objects: Vec<&Item<'_>> = found
        .iter()
        .flat_map(|profile| std::iter::once(profile.item).chain(profile.parent))
        .collect();
    let files: Vec<FileId> = objects.iter().map(|item| item.file).collect();
    // A profile with a syntax error is still usable if the relevant lists end before the error.
    found.retain(|profile| {
        let usable = match undecided(profile, args, parents, sources) {
            Some((item, path)) => Err(Uncertainty::UnreadableField(item, path)),
            None => snapshot.require_unambiguous(profile.item),
        };
        usable.inspect_err(|reason| problems.report(reason)).is_ok()
    });
    problems.explained_files = input_errors::print_decoding_errors(
        decoded,
        &settings,
        Some(&files),
        !found.is_empty(),
        io,
    );
    for item in objects {
        if !problems.explained_files.contains(&item.file) {
            input_errors::of_shape(item, sources, io);
        }
    }
    // The user did not ask about the other files that an implicit search finds.
    if chosen.searched() {
        problems.input.retain(|problem| {
            problem
                .place()
                .is_some_and(|place| files.contains(&place.file))
        });
    }
    problems.required_files = Some(files);
    Ok(found)
}
