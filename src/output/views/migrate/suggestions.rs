//! Renders suggested capabilities.

use schemars::JsonSchema;
use serde::Serialize;

use super::MAX_NAMES;
use crate::analysis::messages;
use crate::ops::migrate::{CapabilitySuggestion, VersionMerge};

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
    let limit = if expand { usize::MAX } else { MAX_NAMES };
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
        // Versions that are in use need the operator, so they come first.
        let (used, unused): (Vec<_>, Vec<_>) =
            suggestion.united.iter().partition(|merge| !merge.users.is_empty());
        for merge in used.into_iter().chain(unused).take(limit) {
            describe_merge(merge, lines);
        }
        if suggestion.united.len() > limit {
            let omitted = messages::pluralize(suggestion.united.len() - limit, "more version");
            lines.push(format!("  and {omitted} (use --expand)"));
        }
        lines
            .extend(suggestion.hurdles.iter().map(|ambiguity| format!("  ambiguous: {ambiguity}")));
    }
}

fn describe_merge(merge: &VersionMerge, lines: &mut Vec<String>) {
    let members: Vec<String> =
        merge.members.iter().map(|(version, value)| format!("`{version}` ({value})")).collect();
    lines.push(format!(
        "  image {}: {} become flavors of `{}`",
        messages::quoted(&merge.image),
        messages::join_with_and(&members),
        merge.version
    ));
    if merge.users.is_empty() {
        return;
    }
    let users = messages::join_truncated(&merge.users, MAX_USERS, MAX_USERS);
    lines.push(if merge.keeps_variants() {
        format!(
            "    in use: {users}; the suffixed version remains until they use `{}` and you migrate \
             again",
            merge.version
        )
    } else {
        format!(
            "    in use: {users}; update them first, because a version in use cannot be removed"
        )
    });
}
