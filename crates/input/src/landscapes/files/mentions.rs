//! Finds the API groups that a text mentions.
//!
//! This is the only test that lets cpcap skip a source: one that did not change, and mentions no
//! API group of Gardener or of a deployer. The counts can only make more sources relevant.

use std::iter::Sum;
use std::ops::{Add, AddAssign};

use cpcap_analysis::embedded::MANAGED_PROFILE;
use cpcap_base::model::object::{GROUP, ObjectKind};

use crate::landscapes::files::hunks::{CodeLines, words};

const GARDENER_DOMAIN: &str = "gardener.cloud";
/// The groups in that domain that have Shoots, profiles and bindings.
const READ_GROUPS: [&str; 2] = ["core", "security"];
const MAX_GROUP_BYTES: usize = 253;
const ARGO_DOMAIN: &str = "argoproj.io";
const DEPLOYER_DOMAINS: [&str; 3] = [ARGO_DOMAIN, "fluxcd.io", "fluxcd.controlplane.io"];
/// The kinds in those domains that deploy manifests.
const DEPLOYING_KINDS: [&str; 6] = [
    "Application",
    "ApplicationSet",
    "Kustomization",
    "HelmRelease",
    "FluxInstance",
    "ResourceSet",
];
/// The start of the groups whose objects supply those manifests.
const SOURCE_GROUP: &str = "source.";

#[derive(Clone, Copy, Default)]
pub(crate) struct Mentions {
    /// A text names the API group, or something cannot be read that may name it.
    pub may_have_gardener_group: bool,
    pub has_deployer_group: bool,
    /// Whether that group occurs anywhere but in the header of another kind, such as a Rollout.
    may_deploy: bool,
    /// The parts of a Shoot's or a profile's type.
    pub gardener: TypeCounts,
    /// The parts of an Argo CD Application's type.
    pub applications: TypeCounts,
}

/// How often the API version and the kinds of some objects occur outside comments.
#[derive(Clone, Copy, Default)]
pub(crate) struct TypeCounts {
    api_versions: usize,
    kinds: usize,
}

impl TypeCounts {
    /// Stands for an object in something that cannot be read.
    pub(crate) const ONE_OBJECT: Self = Self { api_versions: 1, kinds: 1 };

    pub(crate) fn suggest_object(self) -> bool {
        self.exceed(Self::default())
    }

    /// Returns whether a source has an API version and a kind that its `output` does not account
    /// for, as in a branch that was not taken.
    pub(crate) fn exceed(self, output: Self) -> bool {
        self.api_versions > output.api_versions && self.have_more_kinds(output)
    }

    pub(crate) fn have_more_kinds(self, output: Self) -> bool {
        self.kinds > output.kinds
    }
}

impl Mentions {
    pub(crate) fn read(text: &str) -> Self {
        let mut mentions = Self::read_groups(text);
        if mentions.has_group() || has_gardener_kind_name(text) || text.contains("Application") {
            let code = CodeLines::new(text).code.join("\n");
            let count =
                |is_kind: fn(&str) -> bool| words(&code).filter(|word| is_kind(word)).count();
            mentions.gardener = TypeCounts {
                api_versions: count_api_versions(&code, GROUP)
                    + count(|word| word == MANAGED_PROFILE),
                kinds: count(is_gardener_kind),
            };
            mentions.applications = TypeCounts {
                api_versions: count_api_versions(&code, ARGO_DOMAIN),
                kinds: count(|word| matches!(word, "Application" | "ApplicationSet")),
            };
        }
        mentions
    }

    /// Like [`Self::read`], without the counts.
    pub(crate) fn read_groups(text: &str) -> Self {
        let has_deployer_group = has_deployer_group(text);
        Self {
            may_have_gardener_group: has_gardener_group(text) || text.contains(MANAGED_PROFILE),
            has_deployer_group,
            may_deploy: has_deployer_group && may_deploy(text),
            ..Self::default()
        }
    }

    pub(crate) fn has_group(self) -> bool {
        self.may_have_gardener_group || self.has_deployer_group
    }

    /// Whether a source that cannot be rendered may make or deploy a Gardener object.
    pub(crate) fn may_lead_to_objects(self) -> bool {
        self.may_have_gardener_group || self.may_deploy || self.applications.suggest_object()
    }

    /// Adds a Gardener object that is assumed to be in something which cannot be read.
    pub(crate) fn assume_gardener_object(&mut self) {
        self.may_have_gardener_group = true;
        self.gardener += TypeCounts::ONE_OBJECT;
    }

    /// The same for an Application.
    pub(crate) fn assume_application(&mut self) {
        self.has_deployer_group = true;
        self.applications += TypeCounts::ONE_OBJECT;
    }
}

impl AddAssign for TypeCounts {
    fn add_assign(&mut self, other: Self) {
        self.api_versions += other.api_versions;
        self.kinds += other.kinds;
    }
}

impl Add for Mentions {
    type Output = Self;

    fn add(mut self, other: Self) -> Self {
        self.may_have_gardener_group |= other.may_have_gardener_group;
        self.has_deployer_group |= other.has_deployer_group;
        self.may_deploy |= other.may_deploy;
        self.gardener += other.gardener;
        self.applications += other.applications;
        self
    }
}

impl Sum for Mentions {
    fn sum<I: Iterator<Item = Self>>(parts: I) -> Self {
        parts.fold(Self::default(), Add::add)
    }
}

/// Returns whether cpcap validates objects of this kind.
pub(crate) fn is_gardener_kind(kind: &str) -> bool {
    kind == MANAGED_PROFILE || ObjectKind::from_name(kind).is_some()
}

pub(crate) fn has_gardener_kind_name(text: &str) -> bool {
    ObjectKind::ALL.iter().any(|kind| text.contains(kind.as_str()))
}

/// The objects of extensions, such as DNS entries and certificates, are common in workloads. Their
/// group does not count if it is spelled out as a whole.
fn has_gardener_group(text: &str) -> bool {
    let is_other_group = |before: &str| {
        let end = before.get(before.len().saturating_sub(MAX_GROUP_BYTES)..).unwrap_or_default();
        let Some(labels) = end.strip_suffix('.') else {
            return false;
        };
        let start = labels.trim_end_matches(|last: char| last.is_ascii_lowercase() || last == '.');
        let name = labels[start.len()..].rsplit('.').next().unwrap_or_default();
        start.ends_with([' ', '"', '\'']) && !name.is_empty() && !READ_GROUPS.contains(&name)
    };
    list_groups(text, GARDENER_DOMAIN).any(|(before, _)| !is_other_group(before))
}

fn has_deployer_group(text: &str) -> bool {
    DEPLOYER_DOMAINS.into_iter().any(|domain| list_groups(text, domain).next().is_some())
}

fn may_deploy(text: &str) -> bool {
    let lines: Vec<&str> = text.lines().collect();
    let mut mentions = lines.iter().enumerate().filter(|(_, line)| has_deployer_group(line));
    mentions.any(|(index, line)| {
        let mut adjacent = lines.iter().take(index + 2).skip(index.saturating_sub(1));
        !adjacent.any(|other| is_header_of_other_kind(line, other))
    })
}

/// Whether two lines of one map spell out the type of an object that deploys nothing.
fn is_header_of_other_kind(version_line: &str, kind_line: &str) -> bool {
    let Some((indentation, version)) = version_line.split_once("apiVersion: ") else {
        return false;
    };
    let kind = kind_line.strip_prefix(indentation).and_then(|rest| rest.strip_prefix("kind: "));
    let kind = kind.unwrap_or_default().trim().trim_matches(['"', '\'']);
    indentation.trim().is_empty()
        && !version.contains(SOURCE_GROUP)
        && !kind.is_empty()
        && kind.chars().all(|letter| letter.is_ascii_alphabetic())
        && !DEPLOYING_KINDS.contains(&kind)
}

/// Returns the text before and after each occurrence of `domain`, except in a label such as
/// `DOMAIN/role`.
fn list_groups<'t>(text: &'t str, domain: &'t str) -> impl Iterator<Item = (&'t str, &'t str)> {
    let is_name =
        |rest: &str| rest.trim_prefix('v').starts_with(|next: char| next.is_ascii_alphabetic());
    let parts = text.match_indices(domain).map(|(start, _)| text.split_at(start));
    parts
        .map(|(before, rest)| (before, &rest[domain.len()..]))
        .filter(move |(_, after)| !after.strip_prefix('/').is_some_and(is_name))
}

/// A policy names a type as `GROUP/VERSION/KIND`, which is no API version.
fn count_api_versions(code: &str, group: &str) -> usize {
    let versions = list_groups(code, group).filter_map(|(_, after)| after.strip_prefix('/'));
    versions.filter(|rest| !rest.trim_start_matches(char::is_alphanumeric).starts_with('/')).count()
}

#[cfg(test)]
mod tests {
    use super::Mentions;

    #[test]
    fn a_group_counts_in_any_form_but_a_label_does_not() {
        for (text, expected) in [
            ("apiVersion: core.gardener.cloud/v1beta1", true),
            ("apiVersion: {{ .group }}.gardener.cloud/{{ .version }}", true),
            ("{\"domain\":\"gardener.cloud\"}", true),
            ("# argoproj.io/v{{ .version }}", true),
            ("apiVersion: co{{ .infix }}e.gardener.cloud/v1beta1", true),
            ("apiVersion: security.gardener.cloud/v1alpha1", true),
            ("apiVersion: dns.gardener.cloud/v1alpha1", false),
            ("worker.gardener.cloud/pool: a\nargocd.argoproj.io/sync-wave: '1'", false),
        ] {
            assert_eq!(Mentions::read(text).has_group(), expected, "{text}");
        }
    }
}
