//! Renders suggested capabilities.

use cpcap_analysis::messages;
use cpcap_base::limit::Limit;
use cpcap_ops::migrate::{CapabilitySuggestion, VersionMerge};
use schemars::JsonSchema;
use serde::Serialize;

use super::MAX_NAMES;

const MAX_USERS: usize = 3;

/// A capability that could replace a naming convention.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct SuggestionReport<'a> {
    /// Its name.
    pub name: &'a str,
    /// Its values, the preferred one first.
    pub values: &'a [String],
    /// Whether it is applied.
    pub taken: bool,
    /// For each value, the machine types whose names imply it.
    pub machine_types: Vec<MachineTypesReport<'a>>,
    /// The versions that become flavors of one version.
    pub united: Vec<UnitedReport<'a>>,
    /// The ambiguities that prevent applying it.
    pub hurdles: &'a [String],
}

/// Machine types with a value.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MachineTypesReport<'a> {
    /// The value.
    pub value: &'a str,
    /// Their names.
    pub names: &'a [String],
}

/// Versions that become flavors of one version.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct UnitedReport<'a> {
    /// The image.
    pub image: &'a str,
    /// The resulting version.
    pub version: &'a str,
    /// The original versions.
    pub members: Vec<MemberReport<'a>>,
    /// The objects that use a suffixed version. If there is an unsuffixed one, the suffixed version
    /// then remains.
    pub users: &'a [String],
}

/// A version that becomes a flavor.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MemberReport<'a> {
    /// The version.
    pub version: &'a str,
    /// The value that its flavors get.
    pub value: &'a str,
}

impl<'a> SuggestionReport<'a> {
    pub(super) fn new(suggestion: &'a CapabilitySuggestion) -> Self {
        Self {
            name: &suggestion.axis.name,
            values: &suggestion.axis.values,
            taken: suggestion.is_taken,
            machine_types: suggestion
                .machine_types
                .iter()
                .map(|(value, names)| MachineTypesReport { value, names })
                .collect(),
            united: suggestion.united.iter().map(UnitedReport::new).collect(),
            hurdles: &suggestion.hurdles,
        }
    }
}

impl<'a> UnitedReport<'a> {
    fn new(group: &'a VersionMerge) -> Self {
        Self {
            image: &group.image,
            version: &group.version,
            members: group
                .members
                .iter()
                .map(|(version, value)| MemberReport { version, value })
                .collect(),
            users: &group.users,
        }
    }
}

/// Describes the suggestions as text.
pub(super) fn describe_suggestions(
    suggestions: &[CapabilitySuggestion],
    expand: bool,
    lines: &mut Vec<String>,
) {
    let limit = Limit::unless(expand, MAX_NAMES);
    for suggestion in suggestions {
        let name = &suggestion.axis.name;
        let definition = format!("{name} [{}]", suggestion.axis.values.join(", "));
        lines.push(if suggestion.is_taken {
            format!("suggestion applied: {definition}")
        } else {
            format!("suggestion: {definition}; apply it with --suggested={name}")
        });
        for (value, names) in &suggestion.machine_types {
            lines.push(format!(
                "  {value} for machine types {}",
                messages::quoted_short_list(names.iter().map(String::as_str), limit)
            ));
        }
        let merges = suggestion.united.iter().map(describe_merge);
        if !suggestion.united.is_empty() {
            lines.push(format!("  merges {}", messages::join_truncated(merges, limit, limit)));
        }
        lines.extend(suggestion.united.iter().filter_map(describe_users));
        lines
            .extend(suggestion.hurdles.iter().map(|ambiguity| format!("  ambiguous: {ambiguity}")));
    }
}

/// Returns `linux 2.1.0-gen2 into 2.1.0`.
fn describe_merge(merge: &VersionMerge) -> String {
    let others = merge.members.iter().map(|(version, _)| version.as_str());
    let others: Vec<&str> = others.filter(|version| *version != merge.version).collect();
    format!("{} {} into {}", merge.image, messages::join_with_and(&others), merge.version)
}

fn describe_users(merge: &VersionMerge) -> Option<String> {
    let users = messages::join_truncated(&merge.users, MAX_USERS, MAX_USERS);
    let version = messages::image_version(&merge.image, &merge.version);
    (!merge.users.is_empty()).then(|| {
        if merge.keeps_variants() {
            format!(
                "  in use: {users}; the suffixed version remains until its users switch to \
                 {version} and you migrate again"
            )
        } else {
            format!(
                "  in use: {users}; update them first, because a version in use cannot be removed"
            )
        }
    })
}
