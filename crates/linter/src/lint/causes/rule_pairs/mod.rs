//! Links follow-up errors to their likely cause in the same object or its parent, mostly by both
//! being in the same list entry. The API server reports all of them, so they remain findings.
//!
//! This is for the mistakes that cannot be repaired. The trials find the consequences of the
//! others, and overrule these links.

mod table;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use crate::rules::namespaced::invalid_overrides::InvalidOverrides;
use crate::rules::namespaced::overridden_field;
use crate::rules::schema::wrong_type;
use crate::rules::yaml::syntax_error;
use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_base::finding::{ErrorType, Finding, FindingCause, Severity, SubjectId};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::spelling::differs_by_one_typo;
use cpcap_base::source::{FileId, Place};
use table::{CAUSES, CauseRelation};

/// Maximum number of edit distance comparisons per object.
const MAX_COMPARISONS: usize = 100_000;

/// The files of a run.
type Files<'f, 's> = BTreeMap<FileId, &'f ParsedFile<'s>>;

/// Sets each finding's cause to the closest error of the most certain matching rule. `files` must
/// include every file that the findings point into.
pub fn link_by_rule_pairs<'f, 's: 'f>(
    findings: &mut [Finding],
    files: impl Iterator<Item = &'f ParsedFile<'s>>,
    items: impl Iterator<Item = &'f DecodedObject<'s>>,
) {
    let items: HashMap<SubjectId, &DecodedObject<'_>> =
        items.filter_map(|item| Some((item.known_subject()?.id, item))).collect();
    let files: Files<'_, '_> = files.map(|file| (file.file, file)).collect();
    let mut objects: BTreeMap<SubjectId, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings.iter().enumerate() {
        if finding.severity == Severity::Error {
            let object = finding.subject_id();
            objects.entry(object).or_default().push(index);
        }
    }
    for (object, positions) in objects.iter().filter(|(_, errors)| errors.len() > 1) {
        let origin = items.get(object).map(|item| item.file);
        let errors = positions.iter().filter_map(|index| findings.get(*index));
        let mut object_errors = ObjectErrors::new(
            errors.map(|error| LocatedError::new(error, origin, &files)).collect(),
        );
        let causes: Vec<Option<FindingCause>> = (0..positions.len())
            .map(|index| object_errors.find_cause(index).map(to_cause))
            .collect();
        for (index, cause) in positions.iter().zip(causes) {
            if let Some(finding) = findings.get_mut(*index) {
                finding.cause = cause;
            }
        }
    }
    link_to_invalid_overrides(findings, &items);
    link_to_syntax_errors(findings);
    link_inherited(findings);
}

/// Links the errors of Shoots to the invalid override that they point at.
fn link_to_invalid_overrides(
    findings: &mut [Finding],
    items: &HashMap<SubjectId, &DecodedObject<'_>>,
) {
    let mut invalid = InvalidOverrides::default();
    for finding in findings.iter() {
        if let Some(item) = items.get(&finding.subject_id()) {
            invalid.add(item, finding);
        }
    }
    if invalid.is_empty() {
        return;
    }
    for finding in findings {
        let is_shoot = finding.subject.kind() == ObjectKind::Shoot.as_str();
        if is_shoot && finding.severity == Severity::Error && finding.cause.is_none() {
            let error = finding.related.iter().find_map(|label| invalid.find(label.place));
            finding.cause = error.map(|error| FindingCause {
                subject: Some(Arc::clone(&error.subject)),
                ..to_cause(error)
            });
        }
    }
}

/// Links a value of the wrong type to a syntax error inside it.
fn link_to_syntax_errors(findings: &mut [Finding]) {
    let causes: BTreeMap<Place, FindingCause> = findings
        .iter()
        .filter(|finding| finding.rule == syntax_error::RULE.name)
        .map(|finding| (finding.place, to_cause(finding)))
        .collect();
    for finding in findings.iter_mut().filter(|finding| finding.rule == wrong_type::RULE.name) {
        if let Some((place, cause)) = causes.range(finding.place..).next()
            && place.file == finding.place.file
            && place.span.end <= finding.place.span.end
        {
            finding.cause = Some(cause.clone());
        }
    }
}

/// Links inherited errors of a merged profile to the same error in the parent, if that was linted
/// too.
fn link_inherited(findings: &mut [Finding]) {
    let is_error = |finding: &&Finding| finding.severity == Severity::Error;
    if !findings.iter().any(|finding| finding.inherited) {
        return;
    }
    let mut parent_errors: HashMap<(&str, Place), Vec<usize>> = HashMap::new();
    for (index, finding) in findings.iter().enumerate() {
        if is_error(&finding) && !finding.inherited {
            let key = (finding.rule, finding.place);
            parent_errors.entry(key).or_default().push(index);
        }
    }
    let find_cause = |finding: &Finding| {
        let same = parent_errors.get(&(finding.rule, finding.place))?;
        let candidates = || same.iter().filter_map(|index| findings.get(*index));
        let mut alike = candidates()
            .filter(|other| spec_relative(&other.field) == spec_relative(&finding.field));
        let cause = alike.next().or_else(|| candidates().next())?;
        Some(FindingCause { subject: Some(Arc::clone(&cause.subject)), ..to_cause(cause) })
    };
    let causes: Vec<(usize, FindingCause)> = findings
        .iter()
        .enumerate()
        .filter(|(_, finding)| finding.inherited && is_error(finding))
        .filter_map(|(index, finding)| Some((index, find_cause(finding)?)))
        .collect();
    for (index, cause) in causes {
        if let Some(finding) = findings.get_mut(index) {
            finding.cause = Some(cause);
        }
    }
}

/// Refers to `finding` as a cause in the same object.
fn to_cause(finding: &Finding) -> FindingCause {
    FindingCause {
        subject: None,
        rule: finding.rule,
        field: finding.field.clone(),
        place: finding.place,
    }
}

/// An error with the paths of its source locations.
struct LocatedError<'f> {
    finding: &'f Finding,
    /// The document and path of the primary location, then those of the labels.
    locations: Vec<(SourceDocument, FieldPath)>,
}

/// A document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SourceDocument {
    /// The document that contains the object.
    Own,
    Other(FileId, usize),
}

impl<'f> LocatedError<'f> {
    fn new(finding: &'f Finding, origin: Option<FileId>, files: &Files<'_, '_>) -> Self {
        let related = finding.related.iter().map(|label| label.place);
        let path = |place: Place| {
            let file = files.get(&place.file)?;
            let start = place.span.start;
            let document = file.document_at(start)?;
            let is_same_document =
                Some(place.file) == origin && document.index == finding.subject.document;
            let text = if is_same_document {
                SourceDocument::Own
            } else {
                SourceDocument::Other(place.file, document.index)
            };
            Some((text, file.path_at(start)))
        };
        Self {
            finding,
            locations: [finding.place].into_iter().chain(related).filter_map(path).collect(),
        }
    }

    fn field(&self) -> &'f [PathStep] {
        spec_relative(&self.finding.field)
    }

    fn value(&self) -> Option<&'f str> {
        self.finding.value.as_deref().filter(|value| !value.is_empty())
    }

    /// The fields that the error depends on.
    fn dependencies(&self) -> Vec<SharedLocation> {
        let paths = self.finding.needs.iter().cloned();
        paths.map(SharedLocation::At).collect()
    }

    /// Returns the entries of `list` that the error is in. With `related`, its labels count too.
    fn elements(&self, list: &str, related: bool) -> Vec<SharedLocation> {
        let by_bytes = self.locations.iter().take(if related { self.locations.len() } else { 1 });
        let by_bytes = by_bytes.filter_map(|(text, path)| {
            let path = match text {
                SourceDocument::Own => spec_relative(path),
                SourceDocument::Other(..) => path.steps(),
            };
            Some(SharedLocation::Bytes(*text, find_element_path(path, list)?))
        });
        // Indices in a merged profile differ from those in the manifest.
        let is_status = |step: &PathStep| step.name() == Some("status");
        let is_merged = self.finding.field.steps().iter().any(is_status);
        let by_field = if is_merged { None } else { find_element_path(self.field(), list) };
        by_field
            .map(|path| SharedLocation::Bytes(SourceDocument::Own, path))
            .into_iter()
            .chain(by_bytes)
            .collect()
    }
}

/// What a cause and its consequence have in common.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SharedLocation {
    Any,
    /// The same name.
    Name(String),
    At(FieldPath),
    /// Something below a path.
    Below(FieldPath),
    /// A path in a document.
    Bytes(SourceDocument, FieldPath),
}

type RelationKey<'f> = (SharedLocation, Option<&'f str>);

/// The errors of one rule, sorted by location.
type Errors = Vec<(Place, usize)>;

/// The errors of one object.
struct ObjectErrors<'f> {
    errors: Vec<LocatedError<'f>>,
    by_rule: BTreeMap<&'static str, Errors>,
    /// The first `Required` error for each field and location.
    missing: HashMap<(&'f [PathStep], Place), usize>,
    /// The first `Invalid` error for each field, location and rule.
    unreadable: HashMap<(&'f [PathStep], Place, &'static str), usize>,
    /// Each rule's errors, indexed by what they can share with a consequence.
    indexes: HashMap<(&'static str, CauseRelation), BTreeMap<RelationKey<'f>, Errors>>,
    /// The remaining budget of edit distance comparisons.
    remaining_comparisons: usize,
}

impl<'f> ObjectErrors<'f> {
    fn new(all: Vec<LocatedError<'f>>) -> Self {
        let mut object_errors = Self {
            errors: Vec::new(),
            by_rule: BTreeMap::new(),
            missing: HashMap::new(),
            unreadable: HashMap::new(),
            indexes: HashMap::new(),
            remaining_comparisons: MAX_COMPARISONS,
        };
        for (index, located) in all.iter().enumerate() {
            let finding = located.finding;
            let field = located.field();
            let place = finding.place;
            let rule_errors = object_errors.by_rule.entry(finding.rule).or_default();
            rule_errors.push((place, index));
            match finding.error_type {
                Some(ErrorType::Required) => {
                    object_errors.missing.entry((field, place)).or_insert(index);
                }
                Some(ErrorType::Invalid) => {
                    let key = (field, place, finding.rule);
                    object_errors.unreadable.entry(key).or_insert(index);
                }
                _ => {}
            }
        }
        object_errors.by_rule.values_mut().for_each(|errors| errors.sort());
        object_errors.errors = all;
        object_errors
    }

    fn find_cause(&mut self, index: usize) -> Option<&'f Finding> {
        let finding = self.errors.get(index)?.finding;
        if let Some(cause) = self.same_field_cause(index).or_else(|| self.derivation_cause(index)) {
            return Some(cause);
        }
        let (_, rows) = CAUSES.iter().find(|(rule, _)| rule.name == finding.rule)?;
        rows.iter().find_map(|(rule, place)| self.find_nearest(index, rule.name, *place))
    }

    /// Finds a more basic error on the same field: `Required` explains any other error, and
    /// `Invalid` explains `NotSupported`.
    fn same_field_cause(&self, index: usize) -> Option<&'f Finding> {
        let located = self.errors.get(index)?;
        let finding = located.finding;
        let field = located.field();
        let missing = if finding.error_type == Some(ErrorType::Required) {
            None
        } else {
            self.missing.get(&(field, finding.place))
        };
        let unreadable = if finding.error_type == Some(ErrorType::NotSupported) {
            self.unreadable.get(&(field, finding.place, finding.rule))
        } else {
            None
        };
        let cause = self.errors.get(*missing.or(unreadable)?)?.finding;
        // The error that knows the correction is the better one to show.
        (finding.proposed_fix().is_none() || cause.proposed_fix().is_some()).then_some(cause)
    }

    /// The API server rejects a field again as the field or label that it derives from it. Finds the
    /// first error at that place.
    fn derivation_cause(&self, index: usize) -> Option<&'f Finding> {
        let finding = self.errors.get(index)?.finding;
        if !finding.follows && finding.rule != overridden_field::RULE.name {
            return None;
        }
        let errors = self.by_rule.get(finding.rule)?;
        let start = errors.partition_point(|(place, _)| *place < finding.place);
        let same_place = errors[start..].iter().take_while(|(place, _)| *place == finding.place);
        let mut candidates =
            same_place.map(|(_, position)| (*position, self.errors[*position].finding));
        let (position, cause) = candidates.find(|(_, error)| !error.follows)?;
        (position != index).then_some(cause)
    }

    /// Returns the closest error of `rule` with the given relation.
    fn find_nearest(
        &mut self,
        position: usize,
        rule: &'static str,
        relation: CauseRelation,
    ) -> Option<&'f Finding> {
        let rule_errors = self.by_rule.get(rule)?;
        let all = &self.errors;
        let located = all.get(position)?;
        let index = self.indexes.entry((rule, relation)).or_insert_with(|| {
            let mut index: BTreeMap<RelationKey<'f>, Errors> = BTreeMap::new();
            for error in rule_errors {
                let keys = all.get(error.1).map(|cause| relation.cause_keys(cause));
                for key in keys.into_iter().flatten() {
                    index.entry(key).or_default().push(*error);
                }
            }
            index
        });
        let here = located.finding.place;
        let mut closest: Option<(Place, usize)> = None;
        for key in relation.consequence_keys(located) {
            let Some(errors) = index.get(&key) else {
                continue;
            };
            let candidate = if relation == CauseRelation::OneTypo {
                let is_similar = |(_, cause): &&(Place, usize)| {
                    let values = all.get(*cause).and_then(LocatedError::value).zip(located.value());
                    self.remaining_comparisons = self.remaining_comparisons.saturating_sub(1);
                    self.remaining_comparisons > 0
                        && values.is_some_and(|(cause_value, value)| {
                            differs_by_one_typo(cause_value, value)
                        })
                };
                errors.iter().filter(is_similar).min_by_key(|error| measure_distance(error.0, here))
            } else {
                let after = errors.partition_point(|error| error.0 < here);
                let around = errors.iter().skip(after.saturating_sub(1)).take(2);
                around.min_by_key(|error| measure_distance(error.0, here))
            };
            closest = closest
                .into_iter()
                .chain(candidate.copied())
                .min_by_key(|error| measure_distance(error.0, here));
        }
        Some(all.get(closest?.1)?.finding)
    }
}

fn measure_distance(a: Place, b: Place) -> (bool, u32) {
    (a.file != b.file, a.span.start.abs_diff(b.span.start))
}

/// The path relative to the spec, whether written or merged.
fn spec_relative(field: &FieldPath) -> &[PathStep] {
    let is = |step: &PathStep, name: &str| step.name() == Some(name);
    let mut steps = field.steps();
    while let [list, PathStep::Index(_), rest @ ..] = steps
        && is(list, "items")
    {
        steps = rest;
    }
    match steps {
        [status, spec, rest @ ..] if is(status, "status") && is(spec, "cloudProfileSpec") => rest,
        [spec, rest @ ..] if is(spec, "spec") => rest,
        _ => steps,
    }
}

/// The path up to the element of a list.
fn find_element_path(steps: &[PathStep], list: &str) -> Option<FieldPath> {
    let index = steps
        .windows(2)
        .position(|pair| pair[0].name() == Some(list) && matches!(pair[1], PathStep::Index(_)))?;
    Some(FieldPath::of(&steps[..index + 2]))
}

fn list_prefixes(steps: &[PathStep]) -> impl Iterator<Item = FieldPath> {
    (0..=steps.len()).map(|end| FieldPath::of(&steps[..end]))
}

impl CauseRelation {
    /// The index keys of a potential cause. Empty if it cannot have this relation.
    fn cause_keys<'f>(self, cause: &LocatedError<'f>) -> Vec<RelationKey<'f>> {
        let field = cause.field();
        let last = || field.last().and_then(PathStep::name);
        let is_missing = cause.finding.error_type == Some(ErrorType::Required);
        let any = |applies: bool| applies.then_some(SharedLocation::Any).into_iter().collect();
        let locations: Vec<SharedLocation> = match self {
            Self::Near => list_prefixes(field)
                .map(SharedLocation::Below)
                .chain([SharedLocation::At(FieldPath::of(field))])
                .collect(),
            Self::Beside => field
                .split_last()
                .map(|(_, entry)| SharedLocation::At(FieldPath::of(entry)))
                .into_iter()
                .collect(),
            Self::At(path) => {
                let steps = cause.finding.field.steps();
                any(steps.ends_with(FieldPath::from(path).steps()))
            }
            Self::Definition => {
                let name = last().map(|name| SharedLocation::Name(name.to_owned()));
                name.into_iter().collect()
            }
            Self::Labelled => {
                let bytes = cause.locations.first().cloned();
                let location = bytes.map(|(text, path)| SharedLocation::Bytes(text, path));
                location.into_iter().collect()
            }
            Self::Place(list) => {
                find_element_path(field, list).map(SharedLocation::At).into_iter().collect()
            }
            Self::Entry(list) => cause.elements(list, false),
            Self::Nameless(list) => {
                let names = ["name", "version", "versions"];
                let is_name = last().is_some_and(|last| names.contains(&last));
                if is_name && is_missing { cause.elements(list, false) } else { Vec::new() }
            }
            Self::Value | Self::OneTypo | Self::Unnamed | Self::Ending(_) => any(true),
            Self::Needs => cause.dependencies(),
            Self::Empty => any(cause.value().is_none()),
            Self::In(list) => any(field.first().and_then(PathStep::name) == Some(list)),
            Self::Lacks(name) => any(is_missing && last() == Some(name)),
        };
        self.with_value(locations, cause)
    }

    /// The keys under which a consequence looks up its cause.
    fn consequence_keys<'f>(self, located: &LocatedError<'f>) -> Vec<RelationKey<'f>> {
        let field = located.field();
        let any = |applies: bool| applies.then_some(SharedLocation::Any).into_iter().collect();
        let locations: Vec<SharedLocation> = match self {
            Self::Near => list_prefixes(field)
                .map(SharedLocation::At)
                .chain([SharedLocation::Below(FieldPath::of(field))])
                .collect(),
            Self::Beside => list_prefixes(field).map(SharedLocation::At).collect(),
            Self::Definition => {
                let names = field.iter().filter_map(PathStep::name).chain(located.value());
                names.map(|name| SharedLocation::Name(name.to_owned())).collect()
            }
            Self::Labelled => located
                .locations
                .iter()
                .cloned()
                .map(|(text, path)| SharedLocation::Bytes(text, path))
                .collect(),
            Self::Place(list) => located
                .locations
                .iter()
                .filter_map(|(_, path)| {
                    find_element_path(spec_relative(path), list).map(SharedLocation::At)
                })
                .collect(),
            Self::Entry(list) | Self::Nameless(list) => located.elements(list, true),
            Self::Needs => located.dependencies(),
            Self::Unnamed => any(located.finding.value.as_deref() == Some("")),
            Self::Ending(end) => any(field.ends_with(FieldPath::from(end).steps())),
            Self::At(_)
            | Self::Value
            | Self::OneTypo
            | Self::Empty
            | Self::In(_)
            | Self::Lacks(_) => any(true),
        };
        self.with_value(locations, located)
    }

    /// Adds the value to the keys, for relations that require equal values.
    fn with_value<'f>(
        self,
        locations: Vec<SharedLocation>,
        located: &LocatedError<'f>,
    ) -> Vec<RelationKey<'f>> {
        let value = match self {
            Self::Value => {
                let Some(value) = located.value() else {
                    return Vec::new();
                };
                Some(value)
            }
            _ => None,
        };
        locations.into_iter().map(|location| (location, value)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::table::CAUSES;

    #[test]
    fn no_rules_cause_each_other() {
        let pairs: Vec<(&str, &str)> = CAUSES
            .iter()
            .flat_map(|(rule, causes)| causes.iter().map(move |(cause, _)| (rule.name, cause.name)))
            .collect();
        for &(rule, cause) in &pairs {
            assert!(!pairs.contains(&(cause, rule)), "{rule} and {cause} cause each other");
        }
    }
}
