//! Selects the profiles that `cpcap match` queries.

use std::path::PathBuf;

use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use cpcap_analysis::resolution::effective_profile::{MissingParent, ProfileObjects};
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_base::config::Settings;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::FileId;
use cpcap_gardener::matching::Matcher;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::flags::{PROFILE_VARIABLE, list_default_profiles};
use cpcap_input::input_errors;
use cpcap_input::inputs::has_manifest_extension;
use cpcap_input::profile_selection::ProfileSelection;
use cpcap_input::runner::LoadedInputs;
use cpcap_input::values::ImageSelector;
use cpcap_linter::lint::ValidatedProfiles;
use cpcap_ops::match_::{COMPATIBILITY_FIELDS, MatchOptions};

use super::MatchCommand;
use super::args::MatchArgs;
use crate::cli::problems::ProblemReporter;

/// Selects and validates the profiles to query, and reports those that lack their parent.
pub(super) fn select_and_validate<'a>(
    command: &MatchCommand<'_>,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult<(Vec<ProfileObjects<'a>>, ValidatedProfiles<'a>)> {
    let is_quiet = command.output.display.quiet;
    let selection =
        command.source.select(snapshot, &loaded.selection, &command.options, is_quiet, io);
    let mut items = snapshot.input.items.iter();
    if selection.is_err() && !items.any(|item| matches!(item.body, ObjectSpec::CloudProfile(_))) {
        print_decoding_errors(snapshot, None, false, problems, io);
    }
    let (selected, orphans) = selection?;
    for orphan in &orphans {
        problems.report(&Uncertainty::MissingProfile(orphan.item));
    }
    let objects = selected.iter().flat_map(|profile| profile.iter());
    let objects = objects.chain(orphans.iter().map(|orphan| orphan.item));
    let validated = problems.validate(snapshot, objects, &loaded.settings);
    Ok((selected, validated))
}

/// Prints the decoding errors in `files`, or else in all files.
fn print_decoding_errors(
    snapshot: &Snapshot<'_>,
    files: Option<&[FileId]>,
    has_result: bool,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) {
    let settings = Settings { preview: snapshot.preview, ..Settings::at(io.now) };
    let decoded = (snapshot, Landscape::empty());
    problems.explained_files =
        input_errors::print_decoding_errors(decoded, &settings, files, has_result, io);
}

/// The profiles that the user specified.
pub(super) struct ProfileSource {
    /// The values of `--profile`, or else those of the environment variable.
    profiles: Vec<PathBuf>,
    /// These values and the positional paths.
    paths: Vec<PathBuf>,
}

impl ProfileSource {
    pub(crate) fn new(args: &MatchArgs, io: &Io<'_>) -> Self {
        let mut profiles = args.profile.profiles.clone();
        if profiles.is_empty() && args.paths.is_empty() {
            profiles = list_default_profiles(io);
        }
        let paths = args.paths.iter().chain(&profiles).cloned().collect();
        Self { profiles, paths }
    }

    pub(crate) fn profiles(&self) -> &[PathBuf] {
        &self.profiles
    }

    /// Whether nothing was specified, so that the current directory is searched.
    pub(crate) fn is_implicit(&self) -> bool {
        self.paths.is_empty()
    }

    /// Prints the decoding errors in the files of the `selected` profiles.
    pub(super) fn report_unreadable_files(
        &self,
        snapshot: &Snapshot<'_>,
        selected: &[ProfileObjects<'_>],
        has_result: bool,
        problems: &mut ProblemReporter<'_>,
        io: &mut Io<'_>,
    ) {
        let objects = selected.iter().flat_map(|profile| profile.iter());
        let files: Vec<FileId> = objects.map(|item| item.file).collect();
        let mut unreadable =
            input_errors::files_with_syntax_problems(&[snapshot.input, snapshot.context]);
        unreadable.retain(|file| files.contains(file));
        print_decoding_errors(snapshot, Some(&unreadable), has_result, problems, io);
        // The user did not ask about the other files that an implicit search finds.
        if self.is_implicit() {
            problems
                .input
                .retain(|problem| problem.place().is_some_and(|place| files.contains(&place.file)));
        }
        problems.required_files = Some(files);
    }

    /// Returns the usable profiles, and the NamespacedCloudProfiles whose parent is missing.
    fn select<'l>(
        &self,
        snapshot: &Snapshot<'l>,
        selection: &ProfileSelection,
        options: &MatchOptions<'_>,
        is_quiet: bool,
        io: &mut Io<'_>,
    ) -> CliResult<(Vec<ProfileObjects<'l>>, Vec<MissingParent<'l>>)> {
        let (mut profiles, orphans) = self.list(snapshot, selection, !self.is_implicit())?;
        let mut items = snapshot.input.items.iter();
        let has_children = items.any(|item| item.object.kind == ObjectKind::NamespacedCloudProfile);
        if !self.is_implicit() || profiles.len() <= 1 && !has_children {
            return Ok((profiles, orphans));
        }
        // An implicit search prefers CloudProfiles to the NamespacedCloudProfiles that extend them.
        let mut matching = list_matching(&profiles, snapshot, options);
        if matching.is_empty() && has_children {
            (profiles, _) = self.list(snapshot, selection, true)?;
            matching = list_matching(&profiles, snapshot, options);
        }
        if profiles.len() <= 1 {
            return Ok((profiles, orphans));
        }
        Ok((choose_among(profiles, matching, snapshot, is_quiet, io)?, orphans))
    }

    fn list<'l>(
        &self,
        snapshot: &Snapshot<'l>,
        selection: &ProfileSelection,
        includes_children: bool,
    ) -> CliResult<(Vec<ProfileObjects<'l>>, Vec<MissingParent<'l>>)> {
        let landscape = snapshot.input;
        // An implicit search skips templates and unnamed objects.
        let skips_incomplete = self.is_implicit()
            && landscape
                .items
                .iter()
                .any(|item| item.object.kind == ObjectKind::CloudProfile && is_complete(item));
        let mut items =
            list_objects(snapshot, ObjectKind::CloudProfile, selection, skips_incomplete);
        if includes_children || items.is_empty() {
            let kind = ObjectKind::NamespacedCloudProfile;
            items.extend(list_objects(snapshot, kind, selection, skips_incomplete));
        }
        let mut profiles = Vec::new();
        let mut orphans = Vec::new();
        for item in items {
            match snapshot.nearest_profile(item) {
                Some(Ok(profile)) => profiles.push(profile),
                Some(Err(orphan)) => orphans.push(orphan),
                None => {}
            }
        }
        // Restore the input order.
        profiles.stable_sort_by_key(|profile| (profile.item.file, profile.item.document.index));
        if profiles.is_empty() && orphans.is_empty() {
            return Err(CliError::input(self.describe_no_profile(landscape)));
        }
        Ok((profiles, orphans))
    }

    fn describe_no_profile(&self, landscape: &Landscape<'_>) -> String {
        let location = match &self.paths[..] {
            _ if self.is_implicit() => "below the current directory".to_owned(),
            [path] => format!("in {}", path.display()),
            _ => "in the input".to_owned(),
        };
        let others: Vec<String> = landscape
            .items
            .iter()
            .take(3)
            .map(|item| item.object.kind.as_str().to_owned())
            .collect();
        let instead = if others.is_empty() {
            String::new()
        } else {
            format!(" (only {})", others.join(", "))
        };
        format!(
            "no CloudProfile found {location}{instead}; specify one with --profile or {PROFILE_VARIABLE}"
        )
    }
}

fn list_objects<'a>(
    snapshot: &Snapshot<'a>,
    kind: ObjectKind,
    selection: &ProfileSelection,
    skips_incomplete: bool,
) -> Vec<&'a DecodedObject<'a>> {
    let items = snapshot.input.items.iter();
    items
        .filter(|item| item.object.kind == kind && selection.includes(item))
        .filter(|item| !skips_incomplete || is_complete(item))
        .collect()
}

/// Whether an object has a name, and readable fields for matching.
fn is_complete(item: &DecodedObject<'_>) -> bool {
    !item.object.meta.name.is_empty()
        && !item.unread.hides(&"metadata.name".into())
        && !item.unread.hides_any(COMPATIBILITY_FIELDS.iter().copied().map(FieldPath::from))
}

fn describe_candidate(profile: &ProfileObjects<'_>) -> String {
    format!("{} ({})", profile.name().qualified(), profile.item.source.name())
}

/// Chooses among the profiles below the current directory by the requested names. If no profile
/// has all of them, returns every profile, so that the unknown names can be reported.
fn choose_among<'a>(
    profiles: Vec<ProfileObjects<'a>>,
    matching: Vec<ProfileObjects<'a>>,
    snapshot: &Snapshot<'a>,
    is_quiet: bool,
    io: &mut Io<'_>,
) -> CliResult<Vec<ProfileObjects<'a>>> {
    let total = profiles.len();
    // Several projects can add the same entry, and each has its own answer.
    let has_parents =
        snapshot.input.items.iter().any(|item| item.object.kind == ObjectKind::CloudProfile);
    if has_parents
        && !matching.is_empty()
        && matching.iter().all(|profile| profile.parent.is_some())
    {
        return Ok(matching);
    }
    if matching.len() > 1 {
        return Err(CliError::Ambiguous {
            message: format!(
                "{} profiles match; select one by name or path with --profile or {PROFILE_VARIABLE}:",
                matching.len()
            ),
            candidates: matching.iter().map(describe_candidate).collect(),
        });
    }
    let Some(profile) = matching.first() else {
        return Ok(profiles);
    };
    if !is_quiet {
        io.complain(&format!(
            "using `{}` ({}), the only one of {total} profiles with the requested names",
            profile.name().qualified(),
            profile.item.source.name()
        ));
    }
    Ok(matching)
}

/// Returns the profiles that have all of the requested names.
fn list_matching<'a>(
    profiles: &[ProfileObjects<'a>],
    snapshot: &Snapshot<'a>,
    options: &MatchOptions<'_>,
) -> Vec<ProfileObjects<'a>> {
    let matching = snapshot.visit_profiles(profiles, |profile| {
        let regions = profile.regions();
        let has_names = options.regions.iter().all(|region| regions.contains(&region.as_str()))
            && options.look_up(&Matcher::new(&profile.profile)).missing.is_empty();
        has_names.then(|| profile.objects())
    });
    matching.into_iter().flatten().flatten().collect()
}

/// Fails for `--image NAME VERSION`, which would be answered for another version.
pub(super) fn reject_version_as_path(args: &MatchArgs, io: &Io<'_>) -> CliResult<()> {
    let Some(image) = ImageSelector::names(&args.images).pop() else {
        return Ok(());
    };
    for path in args.paths.iter().filter(|path| !has_manifest_extension(path)) {
        let text = path.to_string_lossy();
        if Version::parse(&text).is_some() && !io.cwd.join(path).exists() {
            return Err(CliError::usage(format!(
                "there is no file {text}; to select a version, write `--image {}:{text}`",
                image.text()
            )));
        }
    }
    Ok(())
}
