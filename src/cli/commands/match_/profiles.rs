//! Selects the profiles that `cpcap match` queries.

use std::path::PathBuf;

use crate::analysis::Snapshot;
use crate::analysis::landscape::{DecodedObject, Landscape};
use crate::analysis::resolution::effective_profile::{MissingParent, ProfileObjects};
use crate::base::model::object::ObjectKind;
use crate::base::model::path::FieldPath;
use crate::base::model::version::Version;
use crate::base::sort::StableSort as _;
use crate::cli::commands::match_::args::MatchArgs;
use crate::gardener::matching::Matcher;
use crate::host::{CliError, CliResult, Io};
use crate::input::inputs::has_manifest_extension;
use crate::input::profile_selection::ProfileSelection;
use crate::input::values::ImageSelector;
use crate::ops::match_::COMPATIBILITY_FIELDS;

/// The environment variable that provides the default for `--profile`.
const PROFILE_VARIABLE: &str = "CPCAP_PROFILE";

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
            let variable = (io.env)(PROFILE_VARIABLE).unwrap_or_default();
            profiles.extend(
                std::env::split_paths(&variable).filter(|path| !path.as_os_str().is_empty()),
            );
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

    /// Returns the usable profiles, and the NamespacedCloudProfiles whose parent is missing.
    pub(crate) fn select<'l>(
        &self,
        snapshot: &Snapshot<'l>,
        selection: &ProfileSelection,
        args: &MatchArgs,
        io: &mut Io<'_>,
    ) -> CliResult<(Vec<ProfileObjects<'l>>, Vec<MissingParent<'l>>)> {
        let (mut profiles, orphans) = self.list(snapshot, selection, !self.is_implicit())?;
        let mut items = snapshot.input.items.iter();
        let has_children = items.any(|item| item.object.kind == ObjectKind::NamespacedCloudProfile);
        if !self.is_implicit() || profiles.len() <= 1 && !has_children {
            return Ok((profiles, orphans));
        }
        // An implicit search prefers CloudProfiles to the NamespacedCloudProfiles that extend them.
        let mut matching = list_matching(&profiles, snapshot, args);
        if matching.is_empty() && has_children {
            (profiles, _) = self.list(snapshot, selection, true)?;
            matching = list_matching(&profiles, snapshot, args);
        }
        if profiles.len() <= 1 {
            return Ok((profiles, orphans));
        }
        Ok((choose_among(profiles, matching, snapshot, args, io)?, orphans))
    }

    fn list<'l>(
        &self,
        snapshot: &Snapshot<'l>,
        selection: &ProfileSelection,
        includes_children: bool,
    ) -> CliResult<(Vec<ProfileObjects<'l>>, Vec<MissingParent<'l>>)> {
        let landscape = snapshot.input;
        // An implicit search skips templates and unnamed objects.
        let is_complete = |item: &&DecodedObject<'_>| {
            !item.object.meta.name.is_empty()
                && !item.unread.hides(&"metadata.name".into())
                && !item.unread.hides_any(COMPATIBILITY_FIELDS.iter().copied().map(FieldPath::from))
        };
        let is_candidate = |item: &DecodedObject<'_>| {
            item.object.kind == ObjectKind::CloudProfile && is_complete(&item)
        };
        let skip_incomplete = self.is_implicit() && landscape.items.iter().any(is_candidate);
        let by_kind = |kind: ObjectKind| {
            landscape.items.iter().filter(move |item| {
                item.object.kind == kind
                    && selection.includes(item)
                    && (!skip_incomplete || is_complete(item))
            })
        };
        let children = (includes_children || by_kind(ObjectKind::CloudProfile).next().is_none())
            .then(|| by_kind(ObjectKind::NamespacedCloudProfile));
        let mut profiles = Vec::new();
        let mut orphans = Vec::new();
        for item in by_kind(ObjectKind::CloudProfile).chain(children.into_iter().flatten()) {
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

/// Chooses among the profiles below the current directory by the requested names. If no profile
/// has all of them, returns every profile, so that the unknown names can be reported.
fn choose_among<'a>(
    profiles: Vec<ProfileObjects<'a>>,
    matching: Vec<ProfileObjects<'a>>,
    snapshot: &Snapshot<'a>,
    args: &MatchArgs,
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
        let candidate = |profile: &ProfileObjects<'_>| {
            format!("{} ({})", profile.name().qualified(), profile.item.source.name())
        };
        return Err(CliError::Ambiguous {
            message: format!(
                "{} profiles match; select one by name or path with --profile or {PROFILE_VARIABLE}:",
                matching.len()
            ),
            candidates: matching.iter().map(candidate).collect(),
        });
    }
    let Some(profile) = matching.first() else {
        return Ok(profiles);
    };
    if !args.display.quiet {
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
    args: &MatchArgs,
) -> Vec<ProfileObjects<'a>> {
    let query = args.query();
    let matching = snapshot.visit_profiles(profiles, |profile| {
        let regions = profile.regions();
        let has_names = args.regions.iter().all(|region| regions.contains(&region.as_str()))
            && query.look_up(&Matcher::new(&profile.profile)).missing.is_empty();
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
