//! Finds the charts whose objects depend on the name or namespace of the release.
//! The repository records neither, so `init` guesses the name and asks for the namespace.

use std::collections::BTreeSet;

use cpcap_base::config::file::ManifestSource;
use cpcap_base::model::object::ObjectKind;

use crate::landscapes::files::content::ObjectIdentity;
use crate::landscapes::scanning::charts::Chart;

/// What Helm renders for a source without `release`.
const DEFAULT_RELEASE: &str = "release-name";
/// YAML does not read these as strings.
const KEYWORDS: [&str; 9] = ["false", "n", "no", "null", "off", "on", "true", "y", "yes"];

/// Returns a release name for the values file of a cluster. Values that also yield a CloudProfile
/// are those of a garden, whose name says nothing about the release.
pub(crate) fn guess_release(stem: &str, objects: &BTreeSet<ObjectIdentity>) -> Option<String> {
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    let name = stem.trim_matches(is_separator).replace(is_separator, "-");
    let name = name.to_ascii_lowercase();
    let is_named_shoot = |(kind, _, name): &ObjectIdentity| {
        *kind == ObjectKind::Shoot && name.contains(DEFAULT_RELEASE)
    };
    let is_cluster = objects.iter().any(is_named_shoot)
        && objects.iter().all(|object| object.0 != ObjectKind::CloudProfile);
    let is_plain = name.starts_with(|character: char| character.is_ascii_lowercase())
        && !KEYWORDS.contains(&name.as_str());
    (is_cluster && is_plain).then_some(name)
}

/// How the proposed sources of one chart depend on their releases.
#[derive(Default)]
pub(crate) struct ReleaseUse {
    has_guessed_name: bool,
    has_default_name: bool,
    has_default_namespace: bool,
}

impl ReleaseUse {
    pub(crate) fn add(&mut self, source: &ManifestSource, objects: &BTreeSet<ObjectIdentity>) {
        self.has_guessed_name |=
            matches!(source, ManifestSource::Helm(release) if release.release.is_some());
        for (kind, namespace, name) in objects {
            self.has_default_name |=
                name.contains(DEFAULT_RELEASE) || namespace.contains(DEFAULT_RELEASE);
            self.has_default_namespace |=
                *kind != ObjectKind::CloudProfile && namespace == "default";
        }
    }

    /// Returns a warning for each setting that has to be added or verified.
    pub(crate) fn describe(&self, chart: &Chart) -> Vec<String> {
        let label = match chart.directory.as_str() {
            "" => ".",
            directory => directory,
        };
        let mut warnings = Vec::new();
        if self.has_guessed_name {
            warnings.push(format!(
                "chart `{label}` names its Shoots after the release, so each `release` was guessed \
                 from the values file; verify it against the name that you deploy with"
            ));
        }
        if self.has_default_name {
            warnings.push(format!(
                "chart `{label}` uses `.Release.Name`, so its objects are named after \
                 `{DEFAULT_RELEASE}`; set `release` in each of its `helm` sources"
            ));
        }
        if self.has_default_namespace && chart.has_word("Release.Namespace") {
            warnings.push(format!(
                "chart `{label}` uses `.Release.Namespace`, so its objects are in the namespace \
                 `default`; add `namespace: garden-PROJECT` to each of its `helm` sources"
            ));
        }
        warnings
    }
}
