//! The lint pipeline: decodes the input, runs the rules on each object and collects the findings.
//!
//! `pipeline.rs` lists the stages.

mod by_profile;
pub(crate) mod causes;
mod clean_shoots;
mod cloud_profile;
mod conflicts;
mod cross_object;
pub mod decisions;
mod decoding;
mod document_rules;
mod fix_evidence;
pub mod hidden_profiles;
mod implications;
mod indentation;
mod input_settings;
mod inputs;
pub mod namespaced;
mod object;
mod origins;
mod outcome;
mod patched_fields;
mod pipeline;
mod postprocess;
mod profile_errors;
mod projects;
mod provider;
mod public;
mod render_failures;
mod request;
mod search_budget;
mod shoot;
mod shoot_forecast;
mod shoot_hazards;
mod shoot_validation;
mod stages;
pub mod stored;
mod uncertainty;
mod unreadable;
mod update;
mod upgrade;
mod validation;
mod verdicts;

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::rejected_fields::RejectedFields;
use cpcap_analysis::resolution::ambiguity::ProfileAmbiguities;
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_analysis::uses::dependents::ShootsByProfile;
use cpcap_base::config::Settings;
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shape::{ActualValue, ShapeKind, ShapeProblem};
use cpcap_base::source::{FileId, Sources, Span};

use self::decisions::Purpose;
use crate::lint::conflicts::UpdateConflicts;
use crate::lint::patched_fields::ShootPatches;

pub use causes::{apply_repairs, link_by_rule_pairs};
pub(crate) use decisions::Conditions;
pub use decisions::{Condition, Decision, DecisionLookup, ObjectDecision};
pub use decoding::{DecodingCheck, find_syntax_errors, find_unknown_kinds};
pub use implications::{Implication, Implications, reports_gap};
pub use indentation::explain_indentation;
pub use input_settings::record_origin_files;
pub use origins::move_to_origins;
pub use outcome::{FixCounts, Fixable, LintOutcome, SkippedDocument, Summary, UnreadableUser};
pub(crate) use outcome::{NotShown, ParserCounts};
pub use postprocess::sort_findings;
pub use profile_errors::{ValidatedProfiles, validate_profiles};
pub use public::{lint, lint_parsed, lint_with_context};
pub use render_failures::explain_render_failure;
pub use request::{LintRequest, LintedUpdate, lint_snapshot};
pub use search_budget::SearchBudget;
pub use uncertainty::describe_uncertainty;
pub use update::{introduced_errors, lint_as_update};
pub use upgrade::take_upgrade_findings;
pub use validation::validate_objects;
pub(crate) use verdicts::LintVerdicts;
pub use verdicts::{FilteredCounts, LintVerdict};

/// The result for some objects.
#[derive(Default)]
struct BatchResult {
    findings: Vec<Finding>,
    conditions: Conditions,
    /// The documents that were only partly validated.
    partial: Vec<(FileId, usize)>,
    possible_users: Vec<UnreadableUser>,
}

/// The data shared by all objects in a lint run.
#[derive(Clone, Copy)]
struct LintContext<'a> {
    sources: &'a Sources,
    parents: &'a ParentIndex<'a>,
    ambiguities: &'a ProfileAmbiguities<'a>,
    /// `None` if only profiles are validated, each on its own.
    fleet: Option<FleetContext<'a>>,
    /// Whether an unreadable document may contain a stored object.
    hides_stored: bool,
    purpose: Purpose,
    settings: &'a Settings,
    /// The settings for a Shoot that a change creates.
    creation_settings: &'a Settings,
}

/// What the Shoots and the stored objects add to a lint run.
#[derive(Clone, Copy)]
struct FleetContext<'a> {
    /// The input and its context.
    objects: &'a [&'a DecodedObject<'a>],
    dependents: &'a ShootsByProfile<'a>,
    conflicts: &'a UpdateConflicts<'a>,
    shoots: shoot::ShootLintContext<'a>,
    patches: &'a ShootPatches<'a>,
}

/// Drops follow-up errors of values that strict decoding rejects, such as "missing" for a list that
/// was read as an empty string. A mistyped scalar is read as intended, so only findings on its own
/// path are dropped.
fn drop_follow_up_errors(
    findings: &mut Vec<Finding>,
    item: &DecodedObject<'_>,
    rejected: &RejectedFields,
) {
    let unreadable_values = item.shape.iter().filter(|problem| is_unexpected_collection(problem));
    let spans: HashSet<Span> = unreadable_values.map(|problem| problem.span).collect();
    findings.retain(|finding| {
        if finding.origin == Origin::Decode {
            return true;
        }
        let is_follow_up =
            spans.contains(&finding.place.span) || reads_rejected_field(finding, item, rejected);
        !is_follow_up || unreadable::is_about_presence(finding, item)
    });
}

/// Whether a list or map stands where the schema expects another type.
fn is_unexpected_collection(problem: &ShapeProblem) -> bool {
    matches!(problem.kind, ShapeKind::WrongType { found: ActualValue::List | ActualValue::Map, .. })
}

/// Whether a finding is about a `rejected` field, or depends on one.
fn reads_rejected_field(
    finding: &Finding,
    item: &DecodedObject<'_>,
    rejected: &RejectedFields,
) -> bool {
    let is_rejected = |path: &FieldPath| rejected.covers(relative_path(path, item).steps());
    is_rejected(&finding.field) || finding.needs.iter().any(is_rejected)
}

/// Makes a path relative to its object by removing any `items[n]` prefix.
fn relative_path(path: &FieldPath, item: &DecodedObject<'_>) -> FieldPath {
    FieldPath::of(path.below(&item.object.prefix).unwrap_or(path.steps()))
}
