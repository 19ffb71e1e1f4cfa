//! Reports the placeholders in changed objects: those that the result depends on, and those that
//! reach the API server as text.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::{ObjectId, ObjectKey};
use cpcap_analysis::landscape::placeholders::{PLACEHOLDER_HELP, PlaceholderValue};
use cpcap_analysis::messages::{describe_object, join_with_and, truncate_list};
use cpcap_base::coverage::{CoverageGap, PLACEHOLDER, UNCHANGED_PLACEHOLDER};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::path::FieldPath;
use cpcap_base::text::Substitution;

use crate::plan::fields::field_edits::list_value_edits;
use crate::plan::gaps::stored_coverage::report_gap;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::pairs::recreated::RecreatedShoots;
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};

const MAX_LISTED: usize = 3;

/// Shoot fields that are validated only against each other.
struct FieldGroup {
    fields: &'static [&'static str],
    /// The other fields that their validation reads.
    reads: &'static [&'static str],
}

const fn group(fields: &'static [&'static str]) -> FieldGroup {
    FieldGroup { fields, reads: &[] }
}

/// The fields that decide how many nodes an edit reaches.
const POOL_SIZE: &[&str] = &["spec.provider.workers.maximum", "spec.provider.workers.minimum"];

/// An edit to any other field may depend on every placeholder outside these groups.
const GROUPS: [FieldGroup; 9] = [
    group(&["metadata"]),
    FieldGroup {
        fields: &[
            "spec.provider.workers.maxSurge",
            "spec.provider.workers.maxUnavailable",
            "spec.provider.workers.maximum",
            "spec.provider.workers.minimum",
        ],
        reads: &[
            "spec.cloudProfile",
            "spec.cloudProfileName",
            "spec.provider.workers.updateStrategy",
        ],
    },
    group(&["spec.provider.workers.annotations"]),
    group(&["spec.provider.workers.labels"]),
    group(&["spec.provider.workers.taints"]),
    FieldGroup { fields: &["spec.hibernation"], reads: POOL_SIZE },
    group(&["spec.maintenance.timeWindow"]),
    group(&["spec.monitoring"]),
    FieldGroup {
        fields: &["spec.credentialsBindingName", "spec.secretBindingName"],
        reads: &["spec.kubernetes.version"],
    },
];

/// Accounts for the placeholders of the changed objects.
pub(crate) struct PlaceholderReview<'r, 'a> {
    recreated: &'r RecreatedShoots<'a>,
    stored: HashSet<ObjectKey<'a>>,
    /// The profile whose placeholders the result for a changed object depends on.
    profiles: HashMap<ObjectId<'a>, &'a DecodedObject<'a>>,
    /// The objects that are reported as rejected or unknown.
    failed: HashSet<ObjectId<'a>>,
}

impl<'r, 'a> PlaceholderReview<'r, 'a> {
    pub(crate) fn new(
        recreated: &'r RecreatedShoots<'a>,
        exports: &'a [DecodedObject<'a>],
    ) -> Self {
        Self {
            recreated,
            stored: exports.iter().map(DecodedObject::key).collect(),
            profiles: HashMap::new(),
            failed: HashSet::new(),
        }
    }

    /// Whether replacing a value of the object with an unknown one could harm something that runs.
    /// A Shoot whose name is a placeholder is a pattern for new ones.
    pub(crate) fn may_exist(&self, pair: &ObjectPair<'a>) -> bool {
        pair.new.is_none_or(|new| match pair.old {
            None => self.stored.contains(&new.key()),
            Some(_) => !(new.is_shoot() && new.unread.hides(&"metadata.name".into())),
        })
    }

    pub(crate) fn add_profile(
        &mut self,
        item: &'a DecodedObject<'a>,
        profile: &'a DecodedObject<'a>,
    ) {
        self.profiles.entry(item.object_id()).or_insert(profile);
    }

    pub(crate) fn add_failure(&mut self, item: &'a DecodedObject<'a>) {
        self.failed.insert(item.object_id());
    }

    fn find_previous(&self, pair: &ObjectPair<'a>) -> Option<&'a DecodedObject<'a>> {
        pair.old.or_else(|| self.recreated.previous(pair.new?))
    }

    /// Reports the new placeholders that nothing replaces. If the API server rejects one, its error
    /// gets the explanation.
    pub(crate) fn report_literal_placeholders(
        &self,
        pairs: &[ObjectPair<'a>],
        errors: &mut Vec<Finding>,
        notes: &mut Vec<Diagnostic>,
    ) {
        let positions: HashMap<_, usize> =
            errors.iter().map(|error| error.place).zip(0..).collect();
        for pair in pairs.iter().filter(|pair| pair.is_selected_change()) {
            let is_limited =
                |new: &&DecodedObject<'_>| new.document.tree.substitution < Substitution::Markers;
            let Some(new) = pair.new.filter(is_limited) else {
                continue;
            };
            let old = self.find_previous(pair);
            let old = old.map(DecodedObject::list_placeholder_syntax);
            let old = KnownValues::new(&old.unwrap_or_default());
            let is_deployed = new.document.tree.substitution < Substitution::Expressions;
            let (cause, help) = if is_deployed {
                (
                    "nothing replaces this placeholder when the manifest is deployed",
                    "write the value, or define the variable where the deployer reads it",
                )
            } else {
                (
                    "no file in the repository replaces this placeholder",
                    "write the value. If a pipeline supplies it, set it in the `variables` of a \
                     landscape in .cpcap.yaml",
                )
            };
            for value in new.list_placeholder_syntax() {
                if new.document.tree.is_unknown_text(value.text) {
                    continue;
                }
                if let Some(position) = positions.get(&value.place) {
                    errors[*position].help = Some(format!("{cause}; {help}"));
                } else if (value.level <= Substitution::Markers || value.text.contains('<'))
                    && !is_annotation(&value)
                    && old.lacks(&value)
                {
                    let message = format!("{}: {cause}, so it is sent as text", value.path);
                    let finding = Finding {
                        place: value.place,
                        ..report_gap(PLACEHOLDER, new, message, help)
                    };
                    // An extension may evaluate templates in its configuration.
                    let mut names = value.path.steps().iter().filter_map(|step| step.name());
                    if is_deployed && !names.any(|name| name == "providerConfig") {
                        let severity = Severity::Error;
                        errors.push(Finding { severity, ..finding });
                    } else {
                        notes.push(Diagnostic::gap(CoverageGap::Placeholder, finding));
                    }
                }
            }
        }
    }

    /// Says which values were not checked. Only those that the change depends on rule out a green
    /// verdict.
    pub(crate) fn report_unknown_values(
        &self,
        pairs: &[ObjectPair<'a>],
        errors: &[Finding],
        gaps: &mut Diagnostics,
    ) {
        let rejected: HashSet<_> =
            errors.iter().map(cpcap_base::finding::Finding::subject_id).collect();
        let mut explained = HashSet::new();
        for pair in pairs.iter().filter(|pair| pair.is_selected_change()) {
            let Some(new) = pair.new.filter(|new| !self.failed.contains(&new.object_id())) else {
                continue;
            };
            let profile = self.profiles.get(&new.object_id()).copied();
            explained.extend(profile.map(|_| new.subject_id()));
            if rejected.is_empty() || !rejected.contains(&new.subject_id()) {
                gaps.notes.extend(self.report_object(pair, new, profile));
            }
        }
        gaps.unknown.retain(|unknown| {
            !unknown.is_gap(CoverageGap::MissingProfile)
                || !explained.contains(&unknown.finding.subject_id())
        });
    }

    fn report_object(
        &self,
        pair: &ObjectPair<'a>,
        new: &'a DecodedObject<'a>,
        profile: Option<&'a DecodedObject<'a>>,
    ) -> Option<Diagnostic> {
        let after = new.list_placeholders();
        let old = self.find_previous(pair);
        let before = old.map(DecodedObject::list_placeholders).unwrap_or_default();
        if after.is_empty() && before.is_empty() && profile.is_none() {
            return None;
        }
        let edits = old.map(|old| list_value_edits(old, new)).into_iter().flatten();
        // Labels and annotations are validated one by one.
        let edits = edits.filter(|edit| !edit.path.is_within("metadata"));
        let mut edited: Vec<_> = edits.map(|edit| find_group(&edit.path.list_fields())).collect();
        edited.sort_unstable();
        edited.dedup();
        let old_values = KnownValues::new(&before);
        let new_values = KnownValues::new(&after);
        let is_read = |value: &PlaceholderValue<'a>| {
            let names = value.path.steps().iter().filter_map(|step| step.name());
            let field = Vec::from_iter(names);
            new.is_shoot() && edited.iter().any(|group| depends_on(*group, &field))
        };
        let is_edited_profile = profile.is_some_and(|profile| std::ptr::eq(profile, new));
        let mut relevant: Vec<_> = after.iter().collect();
        relevant.retain(|value| {
            !is_annotation(value)
                && (is_edited_profile || old_values.lacks(value) || is_read(value))
        });
        let report = |code, message, place| Finding {
            place,
            ..report_gap(code, new, message, PLACEHOLDER_HELP)
        };
        let (message, place) = if let Some(first) = relevant.first() {
            let message = format!(
                "{}, so the checks that need {} were skipped",
                describe_values(&relevant, None),
                if relevant.len() == 1 { "its value" } else { "their values" }
            );
            (message, first.place)
        } else if let Some(profile) = profile
            && !is_edited_profile
        {
            let values = profile.list_placeholders();
            let message = format!(
                "{}, so the change was checked only against the rest of that profile",
                describe_values(&Vec::from_iter(&values), Some(profile))
            );
            (message, values.first()?.place)
        } else if let Some(replaced) = pair.old.and(before.iter().find(|value| {
            !is_metadata(value) && new_values.lacks(value) && new.find_node(&value.path).is_some()
        })) {
            let message = format!(
                "{} was a placeholder, so its new value was not compared with the old one",
                replaced.path
            );
            (message, new.name_at())
        } else {
            let place = after.first()?.place;
            let values = describe_values(&Vec::from_iter(&after), None);
            let message = format!("{values}, which the change does not depend on");
            return Some(Diagnostic::remark(report(UNCHANGED_PLACEHOLDER, message, place)));
        };
        Some(Diagnostic::gap(CoverageGap::Placeholder, report(PLACEHOLDER, message, place)))
    }
}

fn is_metadata(value: &PlaceholderValue<'_>) -> bool {
    value.path.after(["metadata"]).is_some()
}

/// The API server accepts any text in an annotation.
fn is_annotation(value: &PlaceholderValue<'_>) -> bool {
    let mut names = value.path.steps().iter().rev().filter_map(|step| step.name());
    names.nth(1) == Some("annotations")
}

/// The placeholders of one revision of an object. Their positions in lists do not count.
struct KnownValues<'t>(HashSet<(FieldPath, &'t str)>);

impl<'t> KnownValues<'t> {
    fn new(values: &[PlaceholderValue<'t>]) -> Self {
        Self(values.iter().map(|value| (value.path.pattern(), value.text)).collect())
    }

    fn lacks(&self, value: &PlaceholderValue<'t>) -> bool {
        !self.0.contains(&(value.path.pattern(), value.text))
    }
}

/// Returns `a is a placeholder` or `a and b are placeholders`.
fn describe_values(values: &[&PlaceholderValue<'_>], owner: Option<&DecodedObject<'_>>) -> String {
    let paths = values.iter().map(|value| value.path.to_string());
    let paths = join_with_and(&truncate_list(paths, MAX_LISTED, ""));
    let owner = owner.map(|owner| format!(" of {}", describe_object(owner)));
    let predicate = match values.len() {
        1 => "is a placeholder",
        _ => "are placeholders",
    };
    format!("{paths}{} {predicate}", owner.unwrap_or_default())
}

/// Returns the position of a field's group in [`GROUPS`].
fn find_group(field: &[&str]) -> Option<usize> {
    GROUPS.iter().position(|group| is_within_any(field, group.fields))
}

/// Whether the validity of an edit to a group of a Shoot may depend on the value of `field`.
fn depends_on(group: Option<usize>, field: &[&str]) -> bool {
    let reads = group.map_or(POOL_SIZE, |group| GROUPS[group].reads);
    find_group(field) == group || is_within_any(field, reads)
}

/// `field` lists the names on a path, without those of list entries.
fn is_within_any(field: &[&str], sections: &[&str]) -> bool {
    sections.iter().any(|section| field.starts_with(&Vec::from_iter(section.split('.'))))
}
